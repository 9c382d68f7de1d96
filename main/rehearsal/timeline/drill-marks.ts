// Merges client marks. A mark that is published again with a higher count replaces its earlier version.

import type { ClientMark } from '../../contract/drill-views.ts';

const keyOf = ({ client, atMs, text }: ClientMark): string => `${client} ${atMs} ${text}`;

export function joinMarks(known: readonly ClientMark[], added: readonly ClientMark[]): readonly ClientMark[] {
  if (added.length === 0) return known;
  const newer = new Map(added.map((mark) => [keyOf(mark), mark]));
  const joined = known.map((mark) => {
    const key = keyOf(mark);
    const again = newer.get(key);
    newer.delete(key);
    return again ?? mark;
  });
  return [...joined, ...newer.values()];
}
