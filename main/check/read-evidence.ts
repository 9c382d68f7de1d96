// Reads all data that the checks need, with read-only requests. To bound the load on the cluster, expensive
// requests cover only a limited number of partitions.

import type { GroupPartitionView } from '../contract/views.ts';
import type { ClusterShape, ClusterShapeTopic } from '../contract/cluster-shape.ts';
import type { HangingTransaction } from '../contract/endpoints/transactions.ts';
import { findHangingTransactionsInPartitions } from '../cluster/admin/hanging-transactions.ts';
import type { ClusterClient } from '../cluster/client/cluster-client.ts';
import { describeProducers } from '../cluster/client/open-producers.ts';
import type { TopicPartition } from '../cluster/client/partition-leaders.ts';
import { OldestUnreadRecordCache } from '../cluster/lag/unread-records.ts';
import { readOffsets } from '../cluster/inventory/read-offsets.ts';
import { readClusterSnapshot, refreshClusterSnapshot } from '../cluster/inventory/read-shape.ts';
import { describeErrorCode, MissingClusterDataCollector } from '../cluster/inventory/shape-gaps.ts';
import { splitIntoChunks } from '../core/collections/chunks.ts';
import { partitionName } from '../core/ids.ts';
import { commitStallMsMin } from '../core/clients/pauses.ts';
import type { Clock } from '../runtime/runtime.ts';
import { listOffsetsSpecialTimestamps } from '../wire/protocol/messages/list-offsets.ts';
import {
  maxBrokerSetting,
  producersPerPartitionMax,
  retentionOf,
  retentionLagWarningFraction,
  type CheckInput,
  type CheckDataKind,
} from './evidence.ts';
import { groupPositionKey, listGroupPositions, type GroupPosition } from './group-positions.ts';
import { readHeldGroups } from './read-holds.ts';

/**
 * The default time between the check's two reads of the cluster. It is slightly longer than the consumers'
 * default auto-commit interval.
 */
const observeMsDefault = 5500;
const transactionTimeoutMsDefault = 15 * 60_000;
const readCommitted = 1;
const openTransactionPartitionsMax = 2000;
/**
 * The number of partitions per DescribeProducers request is small, because the response lists every producer of each
 * partition and can be very large.
 */
const producerPartitionsPerRequest = 20;
const producerPartitionsMax = 200;
/**
 * A small lag may consist only of transaction markers and aborted records. For a lag up to this size, a fetch checks
 * whether a real record is waiting.
 */
const markerLagMax = 10;
const recordLookupsMax = 20;

export type ReadCheckInputOptions = {
  readonly clock: Clock;
  /**
   * The time between the two reads of the cluster, or 0 to read it only once. The default is `observeMsDefault` if
   * there is something to observe, such as lag or recent writes, and 0 otherwise.
   */
  readonly observeMs?: number | undefined;
  /** Waits for the given time. The implementation can cancel the check by rejecting the returned promise. */
  pause(ms: number): Promise<void>;
};

type ReadContext = {
  readonly client: ClusterClient;
  readonly shape: ClusterShape;
  readonly gaps: MissingClusterDataCollector<CheckDataKind>;
};

/** Throws ClusterError if no broker responds. */
export async function readCheckInput(client: ClusterClient, options: ReadCheckInputOptions): Promise<CheckInput> {
  const { clock } = options;
  const first = await readClusterSnapshot(client, clock);
  const gaps = new MissingClusterDataCollector<CheckDataKind>();
  const reading = { client, shape: first.shape, gaps };
  const nowMs = first.shape.readWallMs;
  const lagging = listGroupPositions(first.shape).filter(({ next, highWatermark }) => next < highWatermark);
  const maxTimestamps = await readMaxTimestamps(reading);
  const unread = new OldestUnreadRecordCache(client, clock);
  const expiringBelow = await readExpiringOffsets(reading, unread, lagging);
  const waitingBelow = await readOffsetsByAge(reading, lagging, () => commitStallMsMin);
  const nextRecords = await readNextRecords(unread, lagging);
  const hangingTransactions = await readHangingTransactions(reading);
  const sampled = chooseProducerSample(reading, maxTimestamps);
  const firstCounts = await countProducers(reading, sampled);

  const crowded = sampled.filter((each) => (firstCounts.get(nameOf(each)) ?? 0) >= producersPerPartitionMax);
  const isWritten = [...maxTimestamps.values()].some((timestamp) => timestamp > nowMs - commitStallMsMin);
  const isActive = isWritten || lagging.length > 0 || crowded.length > 0 || hasUnassignedPartitions(first.shape);
  const { observeMs = isActive ? observeMsDefault : 0 } = options;
  if (observeMs > 0) await options.pause(Math.min(observeMs, Math.max(0, nowMs + observeMs - clock.wallMs())));
  else if (isActive) gaps.add('progress', 'only one sample was taken');
  const second = observeMs > 0 ? await refreshClusterSnapshot(client, clock, first.shape) : null;
  const secondCounts = second === null ? null : await countProducers(reading, crowded);
  const heldGroups =
    options.observeMs === 0
      ? undefined
      : await readHeldGroups(client, [first.shape, (second ?? first).shape], nextRecords, (ms) => options.pause(ms));
  // If data is missing from only the first snapshot, the two snapshots cannot be fully compared. Report the comparison
  // as incomplete. Data missing from both snapshots is already reported.
  for (const { part, reason, subjects } of second === null ? [] : first.shape.gaps) {
    const isRepeated = second?.shape.gaps.some((gap) => gap.part === part && gap.reason === reason) === true;
    if (!isRepeated) gaps.add('progress', reason, subjects);
  }
  return {
    ...(second ?? first),
    earlier: second === null ? null : first,
    maxTimestamps,
    expiringBelow,
    waitingBelow,
    nextRecords,
    heldGroups,
    producerCounts: new Map(
      [...firstCounts].map(([name, count]) => [name, { first: count, now: secondCounts?.get(name) ?? null }]),
    ),
    hangingTransactions,
    gaps: gaps.list(),
  };
}

const nameOf = ({ topic, partition }: TopicPartition): string => partitionName(topic, partition);

function hasUnassignedPartitions({ groups, topics }: ClusterShape): boolean {
  const counts = new Map(topics.map(({ name, partitions }) => [name, partitions.length]));
  return groups.some(({ subscribedTopics, assignment }) => {
    const assigned = assignment.reduce((sum, { partitions }) => sum + partitions.length, 0);
    return assigned < subscribedTopics.reduce((sum, topic) => sum + (counts.get(topic) ?? 0), 0);
  });
}

/** Lists the partitions that hold records. Internal topics are included only if `withInternal` is set. */
function nonEmptyPartitions({ topics }: ClusterShape, withInternal = false) {
  return topics
    .filter(({ isInternal }) => withInternal || !isInternal)
    .flatMap(({ name: topic, partitions }) =>
      partitions.flatMap(({ partition, logStartOffset, highWatermark }) =>
        highWatermark !== null && highWatermark > (logStartOffset ?? 0) ? [{ topic, partition, highWatermark }] : [],
      ),
    );
}

async function readMaxTimestamps({ client, shape, gaps }: ReadContext): Promise<ReadonlyMap<string, number>> {
  const queries = nonEmptyPartitions(shape).map((each) => ({
    ...each,
    timestamp: listOffsetsSpecialTimestamps.maxTimestamp,
  }));
  const found = await readOffsets(client, queries, { gaps, part: 'timestamps' });
  return new Map([...found].flatMap(([name, { timestamp }]) => (timestamp < 0 ? [] : [[name, timestamp]])));
}

/**
 * Returns, for each partition, the offset below which all records are older than `ageMsOf(position)`. It uses
 * ListOffsets by timestamp instead of Fetch, so it needs only one lookup per partition and no Read permission.
 */
async function readOffsetsByAge(
  { client, shape, gaps }: ReadContext,
  positions: readonly GroupPosition<ClusterShapeTopic>[],
  ageMsOf: (position: GroupPosition<ClusterShapeTopic>) => number | null,
): Promise<ReadonlyMap<string, number>> {
  const distinct = new Map(positions.map((position) => [position.name, position]));
  const queries = [...distinct.values()].flatMap((position) => {
    const timestamp = Math.floor(shape.readWallMs - (ageMsOf(position) ?? Infinity));
    return timestamp > 0 ? [{ topic: position.topic.name, partition: position.partition.partition, timestamp }] : [];
  });
  const found = await readOffsets(client, queries, { gaps, part: 'record-ages' });
  return new Map(
    [...found].map(([name, { offset }]) => [name, offset >= 0 ? offset : (distinct.get(name)?.highWatermark ?? 0)]),
  );
}

function expiryWarningAgeMs({ topic }: GroupPosition<ClusterShapeTopic>): number | null {
  const retention = retentionOf(topic);
  return retention?.deletes === true && retention.retentionMs >= 0
    ? retention.retentionMs * retentionLagWarningFraction
    : null;
}

/**
 * Returns, for each partition, the offset below which records are close to expiry. An old record is kept as long as the
 * newest one in its batch, so the batches of up to `recordLookupsMax` positions are fetched to rule out false alarms.
 */
async function readExpiringOffsets(
  reading: ReadContext,
  unread: OldestUnreadRecordCache,
  lagging: readonly GroupPosition<ClusterShapeTopic>[],
): Promise<ReadonlyMap<string, number>> {
  const below = new Map(await readOffsetsByAge(reading, lagging, expiryWarningAgeMs));
  const suspects = lagging.filter(({ name, next }) => next < (below.get(name) ?? 0)).slice(0, recordLookupsMax);
  await unread.lookUp(suspects.map(toPartitionView));
  for (const position of suspects) {
    const result = unread.get(toPartitionView(position));
    const oldestSafeTimestamp = reading.shape.readWallMs - (expiryWarningAgeMs(position) ?? 0);
    if (result?.kind === 'record' && result.batchMaxTimestamp >= oldestSafeTimestamp)
      below.set(position.name, Math.min(position.next, below.get(position.name) ?? Infinity));
  }
  return below;
}

function toPartitionView({
  topic,
  partition,
  next,
  highWatermark,
}: GroupPosition<ClusterShapeTopic>): GroupPartitionView {
  return {
    topic: topic.name,
    partition: partition.partition,
    committedOffset: next,
    logEndOffset: highWatermark,
    lag: highWatermark - next,
    memberId: null,
  };
}

/**
 * Fetches the offset of the next unread record for each group position whose lag is small. At most `recordLookupsMax`
 * positions are looked up. A failed fetch is ignored, because `hasUnreadRecordsBeforeOffset` can fall back to comparing
 * offsets.
 */
async function readNextRecords(
  unread: OldestUnreadRecordCache,
  lagging: readonly GroupPosition<ClusterShapeTopic>[],
): Promise<CheckInput['nextRecords']> {
  const small = lagging.filter(({ next, highWatermark }) => highWatermark - next <= markerLagMax);
  const views = [...new Map(small.map((position) => [groupPositionKey(position), position]))]
    .slice(0, recordLookupsMax)
    .map(([key, position]) => ({ key, ...toPartitionView(position) }));
  await unread.lookUp(views);
  return new Map(
    views.flatMap((view) => {
      const result = unread.get(view);
      if (result === null || result.kind === 'failed') return [];
      return [[view.key, result.kind === 'record' ? result.offset : Infinity]];
    }),
  );
}

/**
 * Finds hanging transactions. Only partitions whose last stable offset is below the high watermark can have one, and at
 * most `openTransactionPartitionsMax` of them are searched.
 */
async function readHangingTransactions({ client, shape, gaps }: ReadContext): Promise<readonly HangingTransaction[]> {
  const partitions = nonEmptyPartitions(shape, true);
  const queries = partitions.map((each) => ({ ...each, timestamp: listOffsetsSpecialTimestamps.latest }));
  const stable = await readOffsets(client, queries, { gaps, part: 'transactions', isolationLevel: readCommitted });
  const blocked = partitions
    .map((each) => ({ ...each, unstable: each.highWatermark - (stable.get(nameOf(each))?.offset ?? Infinity) }))
    .filter(({ unstable }) => unstable > 0)
    .sort((a, b) => b.unstable - a.unstable);
  const skipped = blocked.splice(openTransactionPartitionsMax).map(({ topic }) => topic);
  if (skipped.length > 0) gaps.add('transactions', 'too many partitions have open transactions', skipped);
  const timeoutMs = maxBrokerSetting(shape, 'transaction.max.timeout.ms') ?? transactionTimeoutMsDefault;
  const topics = blocked.map(({ topic }) => topic);
  const search = findHangingTransactionsInPartitions(client, blocked, shape.readWallMs - timeoutMs);
  const result = await gaps.attempt('transactions', topics, search);
  if (result !== null) noteProblems(gaps, 'transactions', blocked, result.problems);
  return result?.found ?? [];
}

/**
 * Chooses the partitions in which to count producer ids: one per topic, preferring recently written topics. A partition
 * whose high watermark is below `producersPerPartitionMax` is skipped, because it cannot have that many producers.
 */
function chooseProducerSample(
  { shape, gaps }: ReadContext,
  maxTimestamps: CheckInput['maxTimestamps'],
): TopicPartition[] {
  const candidates = shape.topics
    .filter(({ isInternal }) => !isInternal)
    .flatMap(({ name: topic, partitions }) => {
      const [fullest] = partitions.toSorted((a, b) => (b.highWatermark ?? 0) - (a.highWatermark ?? 0));
      if (fullest === undefined || (fullest.highWatermark ?? 0) < producersPerPartitionMax) return [];
      return [{ topic, partition: fullest.partition }];
    })
    .sort((a, b) => (maxTimestamps.get(nameOf(b)) ?? 0) - (maxTimestamps.get(nameOf(a)) ?? 0));
  const skipped = candidates.splice(producerPartitionsMax).map(({ topic }) => topic);
  const reason = `only the ${producerPartitionsMax} most recently written topics are sampled`;
  if (skipped.length > 0) gaps.add('producer-sample', reason, skipped);
  return candidates;
}

async function countProducers(
  { client, gaps }: ReadContext,
  partitions: readonly TopicPartition[],
): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>();
  const byLeader = Map.groupBy(partitions, ({ topic, partition }) => client.leaderOf(topic, partition));
  await Promise.all(
    [...byLeader.values()].map(async (leaderPartitions) => {
      for (const chunk of splitIntoChunks(leaderPartitions, producerPartitionsPerRequest)) {
        const { producers, problems } = await describeProducers(client, chunk);
        noteProblems(gaps, 'producers', chunk, problems);
        for (const [name, partitionProducers] of Map.groupBy(producers, nameOf))
          counts.set(name, partitionProducers.length);
      }
    }),
  );
  return counts;
}

function noteProblems(
  gaps: ReadContext['gaps'],
  part: CheckDataKind,
  partitions: readonly TopicPartition[],
  problems: ReadonlyMap<string, string>,
): void {
  for (const each of partitions) {
    const problem = problems.get(nameOf(each));
    if (problem !== undefined) gaps.add(part, describeErrorCode(problem), [each.topic]);
  }
}
