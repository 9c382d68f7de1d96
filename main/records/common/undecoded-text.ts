// Builds the warnings about records that could not be decoded, have a defect, or made the filter expression fail.

import type { RecordView } from '../../contract/endpoints/records.ts';
import { type DecodeFailureCount, mergeDecodeFailureCounts, sumDecodeFailureCounts } from '../../contract/undecoded.ts';
import { formatCount, plural } from '../../core/text/format.ts';

export function countUndecodedRecords(records: readonly Pick<RecordView, 'decoded'>[]): readonly DecodeFailureCount[] {
  const failures = records.flatMap(({ decoded: { failure } }) =>
    failure === null ? [] : [{ reason: failure, count: 1 }],
  );
  return mergeDecodeFailureCounts([], failures);
}

/** Describes how many records could not be decoded and why. Returns an empty string if there are none. */
export function describeUndecodedRecords(counts: readonly DecodeFailureCount[]): string {
  if (counts.length === 0) return '';
  const reasons = counts.map(({ reason, count }) =>
    counts.length === 1 ? reason : `${reason} (${formatCount(count)})`,
  );
  return `${plural(sumDecodeFailureCounts(counts), 'record')} could not be decoded. ${reasons.join('; ')}.`;
}

/** Returns a sentence about the records on which the filter threw an error. */
export function describeFilterFailures(failed: number, reason: string | undefined): string {
  return `The filter could not be evaluated for ${plural(failed, 'record')}${reason === undefined ? '' : `: ${reason}`}.`;
}

/** Returns the defect of a decoded key or value that other readers do not tolerate, or undefined if there is none. */
export function findRecordFlaw({ key, value }: RecordView['decoded']): string | undefined {
  return value?.flaw ?? key?.flaw;
}

export function describeFlawedRecords({ reason, count }: DecodeFailureCount): string {
  return `${plural(count, 'record')} decoded despite a defect. ${reason}`;
}
