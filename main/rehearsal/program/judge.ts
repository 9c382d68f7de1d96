// Determines whether the program lost, duplicated or reordered each input record of a trial.

import type { DeliveryGuarantee, RecordOutcome } from '../../contract/probe-views.ts';
import type { InputRecord } from './record-feed.ts';
import type { ProgramResult } from './results.ts';

export type OutcomeCounts = {
  readonly records: number;
  readonly lost: readonly RecordOutcome[];
  readonly twice: readonly RecordOutcome[];
  readonly outOfOrder: number;
  readonly slowestMs: number | null;
};

/**
 * Counts the lost, duplicated and reordered records of a trial. `before` maps each input record from before the trial
 * to the number of results that it had then, because the trial may cause such a record to be processed again.
 */
export function countOutcomes(
  fed: readonly InputRecord[],
  copies: ReadonlyMap<string, readonly ProgramResult[]>,
  before: ReadonlyMap<string, number>,
): OutcomeCounts {
  const lost: RecordOutcome[] = [];
  const twice: RecordOutcome[] = [];
  let slowestMs: number | null = null;
  let records = 0;
  for (const record of fed) {
    const found = copies.get(record.id) ?? [];
    const known = before.get(record.id);
    const fate = fateOf(record, found);
    if (known === undefined) {
      records += 1;
      // An unacknowledged input record may never have been written, so it does not count as lost.
      if (found.length === 0 && record.offset !== null) lost.push(fate);
      if (fate.handledMs !== null) slowestMs = Math.max(slowestMs ?? 0, fate.handledMs);
    }
    if (found.length > Math.max(1, known ?? 1)) twice.push(fate);
  }
  return { records, lost, twice, slowestMs, outOfOrder: outOfOrder(fed, copies, before) };
}

function fateOf({ id, partition, offset, sentMs }: InputRecord, copies: readonly ProgramResult[]): RecordOutcome {
  const first = copies[0];
  const handledMs = first === undefined ? null : Math.max(0, first.atMs - sentMs);
  return { id, partition, offset, copies: copies.length, handledMs };
}

/** Counts the results that are stored after the result of a later record from the same partition. */
function outOfOrder(
  fed: readonly InputRecord[],
  copies: ReadonlyMap<string, readonly ProgramResult[]>,
  before: ReadonlyMap<string, number>,
): number {
  const last = new Map<string, number>();
  let count = 0;
  for (const { id, partition } of fed) {
    const first = copies.get(id)?.[0];
    if (first === undefined || first.partition < 0 || before.has(id)) continue;
    const lane = `${partition} ${first.partition}`;
    const newest = last.get(lane) ?? -1;
    if (first.offset < newest) count += 1;
    last.set(lane, Math.max(newest, first.offset));
  }
  return count;
}

export function meetsGuarantee(
  promise: DeliveryGuarantee,
  { lost, twice }: Pick<OutcomeCounts, 'lost' | 'twice'>,
): boolean {
  if (promise !== 'at-most-once' && lost.length > 0) return false;
  return promise === 'at-least-once' || twice.length === 0;
}
