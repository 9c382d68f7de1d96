// Searches the drill library.

import type { DrillSummary } from '../../../main/contract/drill-views.ts';
import { containsEveryWord } from '../../text/word-search.ts';

type Searchable = Pick<DrillSummary, 'name' | 'title' | 'situation' | 'teaches' | 'story' | 'tags'>;

/**
 * Whether a drill matches the search text. The drill's lesson and explanation are searched too, although the list does
 * not show them.
 */
export function matchesDrill({ name, title, situation, teaches, story, tags }: Searchable, search: string): boolean {
  return containsEveryWord([name, title, situation ?? '', teaches, story, ...tags].join(' '), search);
}
