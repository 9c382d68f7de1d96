// Names the first few of many topics or groups.

import { formatCount, formatList } from './format.ts';

export function formatShortList(names: readonly string[], namesMax = 12): string {
  if (names.length <= namesMax) return formatList(names);
  return `${names.slice(0, namesMax).join(', ')} and ${formatCount(names.length - namesMax)} more`;
}
