// Collects the newest messages of a topic for the page. The search stops when it has enough messages, or reaches the log
// start or the search limit.

import { BackwardScan, type BackwardScanSource } from '../../../main/records/common/search/backward-scan.ts';
import type {
  RecordEndpointOutputs,
  RecordView,
  PartitionBounds,
  PartitionOffset,
} from '../../../main/contract/endpoints/records.ts';
import {
  accumulateTopicReadWarnings,
  noReadWarnings,
  type TopicReadWarnings,
} from '../../../main/records/common/search/read-obstacles.ts';
import { mergeRecordsByTimestamp } from '../../../main/core/collections/merge-by-time.ts';
import { mergeDecodeFailureCounts } from '../../../main/contract/undecoded.ts';

type ReadResponse = RecordEndpointOutputs['messages.read'];

export type NewestRecordsQuery = BackwardScanSource & {
  readonly count: number;
  /** The search limit: roughly how many of the newest offsets to scan, summed over all partitions. */
  readonly backMax: number;
};

export type NewestRecordsState = {
  /** In the order of `orderByWrite`. */
  readonly messages: readonly RecordView[];
  /** The number of matching messages that were dropped because only the newest `count` are kept. */
  readonly older: number;
  readonly bounds: readonly PartitionBounds[];
  readonly unanswered: readonly number[];
  /** The start of each partition's fully scanned range. The range extends up to the partition's offset in `ends`. */
  readonly started: readonly PartitionOffset[];
  readonly ends: readonly PartitionOffset[];
  readonly problems: ReadResponse['problems'];
  readonly scanned: number;
  readonly scannedBytes: number;
  readonly failed: number;
  readonly failedReason?: string | undefined;
  readonly undecoded: ReadResponse['undecoded'];
  readonly warnings: TopicReadWarnings;
  readonly isDone: boolean;
  /**
   * True if the search gave up on a partition because a read made no progress. `messages` may then include messages
   * from before the fully scanned range (`started`). Continuing from this state would add those messages a second time.
   */
  readonly isStuck: boolean;
  /** How many offsets back from the log end the search has requested so far. */
  readonly back: number;
};

/** The factor by which the scanned range grows in each round. */
const depthGrowthFactor = 8;

/**
 * Searches backwards for the newest messages, and yields the results so far after each read response. Pass `known` to
 * continue an earlier search and add to its results.
 */
export async function* readNewestRecords(
  query: NewestRecordsQuery,
  known: NewestRecordsState | null = null,
): AsyncGenerator<NewestRecordsState> {
  const { count, backMax } = query;
  let depth = Math.min(known === null ? count : known.back * depthGrowthFactor, backMax);
  let begin = await query.positions(depth);
  const { bounds, unanswered } = begin;
  const ends = bounds
    .map(({ partition, endOffset }) => ({ partition, offset: endOffset }))
    .toSorted((a, b) => a.partition - b.partition);
  let state: NewestRecordsState = known ?? {
    messages: [],
    older: 0,
    problems: [],
    scanned: 0,
    scannedBytes: 0,
    failed: 0,
    undecoded: [],
    warnings: noReadWarnings,
    isDone: false,
    isStuck: false,
    back: 0,
    bounds,
    unanswered,
    started: ends,
    ends,
  };
  const scan = new BackwardScan(query, state.started);
  for (;;) {
    for await (const response of scan.extendTo(begin.positions)) {
      const all = orderByWrite([...state.messages, ...response.messages]);
      const messages = keepNewest(all, count);
      state = {
        ...state,
        messages,
        older: state.older + all.length - messages.length,
        problems: [...state.problems.filter((one) => !scan.isReadable(one)), ...response.problems],
        scanned: state.scanned + response.scanned,
        scannedBytes: state.scannedBytes + response.scannedBytes,
        failed: state.failed + response.failed,
        failedReason: state.failedReason ?? response.failedReason,
        undecoded: mergeDecodeFailureCounts(state.undecoded, response.undecoded),
        warnings: accumulateTopicReadWarnings(state.warnings, response),
      };
      if (!response.atEnd) yield { ...state, isDone: false };
    }
    state = { ...state, started: scan.started, back: depth, isStuck: scan.stuckPartitions.size > 0 };
    const isWhole = bounds.filter(scan.isReadable).every((each) => scan.hasReachedStart(each));
    const isDone = isWhole || state.messages.length >= count || depth >= backMax;
    yield { ...state, isDone };
    if (isDone) return;
    depth = Math.min(depth * depthGrowthFactor, backMax);
    begin = await query.positions(depth);
  }
}

/** The number of each partition's last records that are listed whatever their timestamps, if there is room. */
const lastPerPartition = 10;

/**
 * Keeps `count` of the `ordered` records. Timestamps cannot show which partition was written last, because an import
 * or a replay keeps old ones. The last records of every partition therefore come before the newest of the rest.
 */
export function keepNewest<Row extends RecordView>(ordered: readonly Row[], count: number): readonly Row[] {
  if (ordered.length <= count) return ordered;
  const partitions = [...Map.groupBy(ordered, ({ partition }) => partition).values()];
  const share = Math.max(1, Math.min(lastPerPartition, Math.floor(count / partitions.length / 2)));
  const last = new Set(partitions.flatMap((records) => records.slice(-share)));
  const ranked = [...ordered.filter((each) => !last.has(each)), ...ordered.filter((each) => last.has(each))];
  const kept = new Set(ranked.slice(-count));
  return ordered.filter((each) => kept.has(each));
}

/** Returns the partitions that have offsets, but no record in the list. */
export function listLeftOutPartitions(bounds: readonly PartitionBounds[], records: readonly RecordView[]): number[] {
  const listed = new Set(records.map(({ partition }) => partition));
  return bounds.flatMap(({ partition, logStartOffset, endOffset }) =>
    endOffset > logStartOffset && !listed.has(partition) ? partition : [],
  );
}

/** A timestamp that is further ahead cannot be the time of a write, even with a skewed clock. */
const aheadMsMax = 3_600_000;

/**
 * Orders records as they were written, oldest first. Each partition keeps the order of its offsets, and timestamps only
 * interleave the partitions. A replayed record with an old timestamp therefore stays after its predecessor.
 */
export function orderByWrite<Row extends RecordView>(records: readonly Row[], nowMs = Date.now()): Row[] {
  const timed = records
    .toSorted((a, b) => a.partition - b.partition || a.offset - b.offset)
    .map((record) => {
      const timestamp = Number(record.timestamp);
      return { record, partition: record.partition, timestamp: timestamp > nowMs + aheadMsMax ? 0 : timestamp };
    });
  return mergeRecordsByTimestamp(timed).map(({ record }) => record);
}
