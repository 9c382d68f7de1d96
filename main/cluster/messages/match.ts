// Decides whether a record matches a search: it must contain the search text and satisfy the filter expression. Pure.

import type { StoredRecord } from '../../wire/records/record.ts';
import { compileFilter } from './filter-expression.ts';
import { decodersOf, type RecordDecoders, SearchableRecord } from './record-scope.ts';

type Place = { readonly topic: string; readonly partition: number };
export type Verdict = 'yes' | 'no' | 'failed';
export type Match = (place: Place, record: StoredRecord) => Verdict;

/** Throws FilterError if the expression is invalid. */
export function compileMatch(
  text: string,
  expression: string,
  decoders: RecordDecoders = decodersOf(undefined),
): Match {
  const wanted = text.toLowerCase();
  const filter = expression.trim() === '' ? null : compileFilter(expression);
  return (place, record) => {
    if (wanted === '' && filter === null) return 'yes';
    const shown = new SearchableRecord(place, record, decoders);
    if (wanted !== '' && !shown.holds(wanted)) return 'no';
    if (filter === null) return 'yes';
    try {
      return filter(shown) ? 'yes' : 'no';
    } catch {
      // A record on which the expression throws is counted as failed and is not shown.
      return 'failed';
    }
  };
}
