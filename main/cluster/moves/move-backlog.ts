// Notices that a move is falling behind, as it does when its topics are written faster than its throttle allows to copy.

import type { BacklogGrowth, MoveStep } from '../../contract/move-views.ts';
import { partitionName } from '../../core/ids.ts';
import { listAddedReplicas, type TopicReading } from '../common/predictions/move-steps.ts';
import { describeLogDirsApi } from '../../wire/protocol/messages/describe-log-dirs.ts';
import type { ClusterClient } from '../client/cluster-client.ts';

const sampleIntervalMs = 4000;
/** A throttled replica copies in bursts, so the window spans more than two of Kafka's quota windows of 11 s. */
const windowMs = 30_000;
/** A smaller increase can be the pause between two fetches, which by default copy up to this much of a partition. */
const growthBytesMin = 1024 * 1024;
const timeoutMs = 2000;

export class BacklogTrend {
  #samples: { readonly atMs: number; readonly bytes: number }[] = [];
  #dueMs: number;

  constructor(nowMs: number) {
    this.#dueMs = nowMs + sampleIntervalMs;
  }

  isDue(nowMs: number): boolean {
    return nowMs >= this.#dueMs;
  }

  /** Adds a measurement, and returns the growth over the last window, if any. `bytes` is null if it is unknown. */
  add(atMs: number, bytes: number | null): BacklogGrowth | undefined {
    this.#dueMs = atMs + sampleIntervalMs;
    if (bytes === null) return undefined;
    const start = this.#samples.findLastIndex((each) => atMs - each.atMs >= windowMs);
    const earlier = this.#samples[start];
    this.#samples = [...this.#samples.slice(Math.max(0, start)), { atMs, bytes }];
    if (earlier === undefined || bytes - earlier.bytes < growthBytesMin) return undefined;
    return { bytes, addedBytes: bytes - earlier.bytes, overMs: atMs - earlier.atMs };
  }
}

/** Returns the bytes that the new replicas still lack, or null if any size is unknown. */
export async function measureBacklog(
  client: ClusterClient,
  moves: readonly MoveStep[],
  reading: TopicReading,
): Promise<number | null> {
  const copies = moves.flatMap((move) => {
    const { leader = -1, inSyncReplicas = [] } = reading.get(move.topic)?.partitions[move.partition] ?? {};
    const followers = listAddedReplicas(move).filter((id) => !inSyncReplicas.includes(id));
    return followers.map((follower) => ({ name: partitionName(move.topic, move.partition), leader, follower }));
  });
  const topics = [...Map.groupBy(moves, ({ topic }) => topic)].map(([topic, ofTopic]) => ({
    topic,
    partitions: ofTopic.map(({ partition }) => partition),
  }));
  const sizes = new Map<string, number>();
  const readSizes = async (id: number): Promise<void> => {
    const { results } = await client.send(id, describeLogDirsApi, { topics }, { timeoutMs });
    for (const { name, partitions } of results.flatMap((each) => each.topics))
      for (const each of partitions.filter(({ isFutureKey }) => !isFutureKey))
        sizes.set(`${id} ${partitionName(name, each.partitionIndex)}`, each.partitionSize);
  };
  // A broker that is down, or that refuses the request, leaves its sizes unknown. That must not stop the move.
  const involved = new Set(copies.flatMap(({ leader, follower }) => [leader, follower]));
  await Promise.allSettled(client.nodeIds.filter((id) => involved.has(id)).map(readSizes));
  let bytes = 0;
  for (const { name, leader, follower } of copies) {
    const [whole, copied] = [sizes.get(`${leader} ${name}`), sizes.get(`${follower} ${name}`)];
    if (whole === undefined || copied === undefined) return null;
    bytes += Math.max(0, whole - copied);
  }
  return bytes;
}
