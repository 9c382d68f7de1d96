// Divides the sequences of a search into families, so that a campaign can remove one at a time.

import { assertDefined } from '../../../../../main/core/assert.ts';
import { effectOf, type FailureKind } from '../../../../../main/drills/common/explore/failures.ts';
import { columnOf, type Schedule } from '../../../../../main/drills/common/explore/schedules.ts';
import type { Search } from '../../../../../main/drills/common/explore/search.ts';

/** Each kind of failure of a single node is a family. Pairs are divided by the effect of their first failure. */
export type Family = FailureKind | 'rack' | 'removedPair' | 'behindPair' | 'destroyedPair' | 'staleReturn' | 'three';

export function familyOf(schedule: Schedule): Family {
  const first = assertDefined(schedule[0], 'the first failure');
  const column = columnOf(schedule);
  if (first.returnsFirst) return 'staleReturn';
  if (column === 'rack' || column === 'three') return column;
  if (column !== 'two') return first.kind;
  const effect = effectOf(first);
  return effect === 'behind' || effect === 'destroyed' ? `${effect}Pair` : 'removedPair';
}

/** The sequences stay in the list without their harm, so that the report still considers the search complete. */
export function withoutFamilies(search: Search, families: readonly Family[]): Search {
  const outcome = { harms: [], measures: {}, problem: null };
  const trials = search.trials.map((trial) =>
    families.includes(familyOf(trial.schedule)) ? { ...trial, outcome } : trial,
  );
  return { ...search, trials };
}
