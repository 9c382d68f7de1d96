// Searches the drill library.

import type { DrillSummary } from '../../../main/contract/drill-views.ts';
import { containsEveryWord } from '../../text/word-search.ts';

type Searchable = Pick<DrillSummary, 'name' | 'title' | 'situation' | 'teaches' | 'story' | 'tags'>;

/** Also searches the lesson and the story, although the list does not show them. */
export function matchesDrill({ name, title, situation, teaches, story, tags }: Searchable, search: string): boolean {
  return containsEveryWord([name, title, situation ?? '', teaches, story, ...tags].join(' '), search);
}
