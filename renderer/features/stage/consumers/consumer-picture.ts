// The model of the stage's Consumers view. It is built from a drill's recording or from the brokers' view of a group.

import type { GroupReading, PartitionReading } from '../../../../main/contract/reading-views.ts';
import { formatCount } from '../../../text/format.ts';
import { compareNames } from '../../../text/name-order.ts';
import type { StageStatusLabel } from '../model/stage-state.ts';

export type ConsumerRow = PartitionReading & {
  /** The log start offset, or 0 if it is unknown. */
  readonly start: number;
  /** A drill counts its lag from the processed offset, and the brokers count it from the committed one. */
  readonly lag: number | null;
  readonly arrivingPerSecond: number | null;
  /** The records from this offset on are newer than the report of `fetched`, so they may have been fetched since. */
  readonly recentFrom?: number | undefined;
  /** An offset that is fetched again and again. */
  readonly stuckAt?: number | undefined;
  readonly notes: readonly StageStatusLabel[];
  /** True if the member's status is known to come from its other partitions. */
  readonly isUnaffected?: boolean;
};

export type ConsumerMember = {
  /** Null for the entry that holds the partitions without an owner. */
  readonly id: string | null;
  readonly name: string;
  /** The start of `name`, without the suffix that distinguishes the instances of one service. */
  readonly shortName?: string;
  readonly status: StageStatusLabel;
  readonly isAbsent: boolean;
  readonly rows: readonly ConsumerRow[];
};

/** One group or copier, on one topic. */
export type ConsumerPicture = {
  readonly name: string;
  readonly topic: string;
  readonly mode?: GroupReading['mode'];
  /** Set if the rows count from the processed offset. That figure is not Kafka's lag, so it has another label. */
  readonly countsUnprocessed?: true;
  /** A copier's counts from the logs that were read back after the run. */
  readonly finalCounts?: { readonly missing: number; readonly twice: number } | undefined;
  /** True if the run has ended without those counts, so that only the copier's own account is known. */
  readonly isUnconfirmed?: boolean;
  /** The number of records that a row has room for at least, which keeps the scale steady as the lag changes. */
  readonly extent: number;
  readonly members: readonly ConsumerMember[];
};

export const listRows = ({ members }: ConsumerPicture): readonly ConsumerRow[] => members.flatMap(({ rows }) => rows);

/** Returns null if any value is unknown. */
export function sumKnown(values: readonly (number | null)[]): number | null {
  return values.reduce<number | null>((sum, value) => (sum === null || value === null ? null : sum + value), 0);
}

export function findLargest(values: readonly (number | null | undefined)[]): number {
  return values.reduce<number>((largest, value) => Math.max(largest, value ?? 0), 0);
}

/** Puts each row under its owner. The rows without an owner come first. */
export function arrangeMembers(
  rows: readonly ConsumerRow[],
  memberIds: readonly string[],
  describe: (id: string | null, rows: readonly ConsumerRow[]) => Omit<ConsumerMember, 'id' | 'rows'>,
): readonly ConsumerMember[] {
  const owned = Map.groupBy(
    rows.toSorted((one, other) => one.partition - other.partition),
    ({ owner }) => owner,
  );
  return [...new Set([...memberIds, ...owned.keys()])]
    .map((id) => ({ id, rows: owned.get(id) ?? [], ...describe(id, owned.get(id) ?? []) }))
    .sort((one, other) => Number(other.id === null) - Number(one.id === null) || compareNames(one.name, other.name));
}

export function describeRow(row: ConsumerRow, topic: string, owner: string, lagLabel: string): string {
  const offsets = (['committed', 'processed', 'fetched', 'end'] as const).flatMap((name) =>
    row[name] === null ? [] : `${name} ${formatCount(row[name])}`,
  );
  const lag = `${lagLabel.toLowerCase()} ${row.lag === null ? 'unknown' : formatCount(row.lag)}`;
  return `${topic}-${row.partition} (${owner}): ${[...offsets, lag, ...row.notes.map(({ text }) => text)].join(', ')}`;
}
