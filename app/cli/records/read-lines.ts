// Reads an offset range by sending `messages.lines` requests repeatedly. The end is detected from the fetch position,
// not from the last record, because a partition's last offsets may be transaction markers or may have been compacted
// away.

import { setImmediate as nextIteration, setTimeout as pause } from 'node:timers/promises';
import { ClusterError, isAuthorizationError } from '../../../main/cluster/cluster-error.ts';
import type { EngineTransport, OutputOf } from '../../../main/contract/contract.ts';
import type { LineFormat, PartitionOffset } from '../../../main/contract/endpoints/records.ts';
import { offsetsByPartition, type ReadRange, type TopicReadOptions } from '../../../main/records/io/read-range.ts';

export type ConsumeQuery = TopicReadOptions & {
  readonly expression: string;
  readonly format: LineFormat;
  readonly count: number | null;
  /** If true, the read continues past the end of the range and waits for new records and new partitions. */
  readonly follows: boolean;
};
export type RecordLinesResponse = OutputOf<'messages.lines'>;

const followWaitMs = 1000;
const newPartitionsPollIntervalMs = 5000;
/**
 * A read fails after this long without progress, unless --follow was given. The limit is long enough to wait out a
 * leader election.
 */
const stallTimeoutMs = 15_000;
const stallRetryMs = 200;

/**
 * Reads the range and yields each `messages.lines` response. Throws ClusterError if access is denied or, unless
 * `follows` is set, if the read stalls or only corrupt batches are left.
 */
export async function* readRecordLines(
  client: EngineTransport,
  query: ConsumeQuery,
  range: ReadRange,
): AsyncGenerator<RecordLinesResponse> {
  const { topic, isolation, expression, format, follows } = query;
  const ends = offsetsByPartition(follows ? [] : range.until);
  const isOpen = ({ partition, offset }: PartitionOffset): boolean => offset < (ends.get(partition) ?? Infinity);
  let positions = range.positions.filter(isOpen);
  let countMax = query.count;
  const request = (): Promise<RecordLinesResponse> | null => {
    if (positions.length === 0 || countMax === 0) return null;
    const until = Array.from(ends, ([partition, offset]) => ({ partition, offset }));
    const waitMs = follows ? followWaitMs : 0;
    const input = { topic, isolation, expression, format, positions, until, countMax, waitMs };
    const response = client.request('messages.lines', input);
    // Prevent an unhandled rejection. If the caller stops early, this request is never awaited and fails when the
    // connection closes.
    response.catch(() => undefined);
    return response;
  };
  let [lastProgressMs, checkedMs] = [performance.now(), performance.now()];
  for (let next = request(); next !== null;) {
    const read: RecordLinesResponse = await next;
    const before = offsetsByPartition(positions);
    const hasMoved = read.positions.some(({ partition, offset }) => before.get(partition) !== offset);
    if (hasMoved) lastProgressMs = performance.now();
    for (const gap of read.gaps) if (gap.cause === 'truncated' && !follows) ends.set(gap.partition, gap.fromOffset);
    positions = read.positions.filter(isOpen);
    if (countMax !== null) countMax -= read.count;
    const isDenied = read.problems.some(({ message }) => isAuthorizationError(message));
    const isAtCorruptBatch = !hasMoved && read.problems.some(({ isCorrupt }) => isCorrupt);
    if (isDenied || (!follows && (isAtCorruptBatch || performance.now() - lastProgressMs > stallTimeoutMs))) {
      yield read;
      throw readStalledError(topic, read, positions);
    }
    if (!hasMoved && (!follows || read.problems.length > 0)) await pause(stallRetryMs);
    if (follows && performance.now() - checkedMs > newPartitionsPollIntervalMs) {
      positions = [...positions, ...(await fetchNewPartitions(client, query, positions))];
      checkedMs = performance.now();
    }
    // Send the next fetch first, so that the broker works while the caller writes these lines.
    next = request();
    await nextIteration();
    const pausedMs = performance.now();
    yield read;
    // Exclude the time spent in the caller from the stall timeout, so that slow output is not mistaken for a stalled
    // read.
    lastProgressMs += performance.now() - pausedMs;
  }
}

/**
 * Returns the start offset of each partition that was added during the read, or nothing if the cluster is unreachable.
 * Throws for other errors, for example if the topic has been deleted.
 */
async function fetchNewPartitions(
  client: EngineTransport,
  { topic, partitions, isolation }: TopicReadOptions,
  known: readonly PartitionOffset[],
): Promise<readonly PartitionOffset[]> {
  try {
    const from = { kind: 'oldest' } as const;
    const { positions } = await client.request('messages.positions', { topic, partitions, isolation, from });
    const offsets = offsetsByPartition(known);
    return positions.filter(({ partition }) => !offsets.has(partition));
  } catch (error) {
    if (error instanceof ClusterError && error.code === 'CLUSTER_UNREACHABLE') return [];
    throw error;
  }
}

function readStalledError(
  topic: string,
  { problems }: RecordLinesResponse,
  open: readonly PartitionOffset[],
): ClusterError {
  const reasons = new Map(problems.map(({ partition, message }) => [partition, message]));
  const failed = open.find(({ partition }) => reasons.has(partition)) ?? open[0];
  const reason = reasons.get(failed?.partition ?? -1) ?? 'its leader returns no further records';
  const others = open.length > 1 ? `; ${open.length} partitions are incomplete` : '';
  return new ClusterError(
    'NOT_READ',
    `${topic}-${failed?.partition} could not be read from offset ${failed?.offset}: ${reason}${others}`,
  );
}
