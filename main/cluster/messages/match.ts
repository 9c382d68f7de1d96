// Whether a record is what a person looks for: a text anywhere in it, and an expression that holds. Pure.

import type { StoredRecord } from '../../wire/records/record.ts';
import { compileFilter } from './filter-expression.ts';
import { decodersOf, type RecordDecoders, SearchableRecord } from './record-scope.ts';

type Place = { readonly topic: string; readonly partition: number };
export type Verdict = 'yes' | 'no' | 'failed';
export type Match = (place: Place, record: StoredRecord) => Verdict;

/** Throws FilterError when the expression is not one. */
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
      // A record that the expression can't be asked of is counted, not shown.
      return 'failed';
    }
  };
}
