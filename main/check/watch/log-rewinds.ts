// Detects the loss of committed records in any topic, in the way that a consumer does (KIP-320). After a leader change,
// it requests the end offset of the previous epoch from the new leader. An end below a high watermark of that epoch
// proves a loss. Comparing high watermarks alone would miss it, because producers refill the log before the next poll.

import type { LogRewind } from '../../contract/watch-views.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { mayBeSameTopic } from '../../cluster/client/topic-address.ts';
import type { ClusterObservation } from '../../cluster/external/observation.ts';
import { partitionName } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { offsetForLeaderEpochApi } from '../../wire/protocol/messages/offset-for-leader-epoch.ts';

const rewindsMax = 100;
/** A partition is given up after this many requests without a usable response. */
const attemptsMax = 10;

/** A high watermark and the leader epoch in which it was read. The epoch is null if there is nothing left to check. */
type KnownEnd = { readonly topicId: string; readonly end: number; readonly epoch: number | null };

type Check = {
  readonly topic: string;
  readonly partition: number;
  readonly known: KnownEnd & { readonly epoch: number };
  /** The time of the poll that first showed the new leader. */
  readonly atMs: number;
  leader: number;
  currentLeaderEpoch: number;
  attempts: number;
};

export class RewindDetector {
  readonly rewinds: LogRewind[] = [];
  /** A lower bound, because records that were committed after the last poll of an epoch are not counted. */
  rewoundOffsets = 0;
  #ends = new Map<string, KnownEnd>();
  #checks = new Map<string, Check>();
  #abandoned = 0;
  #running: Promise<unknown> | null = null;

  /** The number of leader changes after which the log could not be checked. */
  get uncheckedCount(): number {
    return this.#abandoned + this.#checks.size;
  }

  /** Returns the last known high watermark of a `topic-partition`. */
  endOf(name: string): number | undefined {
    return this.#ends.get(name)?.end;
  }

  add({ topics, ends }: Pick<ClusterObservation, 'topics' | 'ends'>, atMs: number): void {
    const [knownEnds, checks] = [new Map<string, KnownEnd>(), new Map<string, Check>()];
    for (const { topic, topicId, partitions } of topics.values()) {
      for (const { partition, leader, leaderEpoch: currentLeaderEpoch } of partitions) {
        const name = partitionName(topic, partition);
        const { end = -1, endEpoch = null } = ends.get(name) ?? {};
        let known = mayBeSameTopic(this.#ends.get(name)?.topicId, topicId) ? this.#ends.get(name) : undefined;
        const open = known && this.#checks.get(name);
        // A partition has one check at a time, so that no offset is counted twice.
        if (open !== undefined) checks.set(name, Object.assign(open, { leader, currentLeaderEpoch }));
        else if (known !== undefined && known.epoch !== null && known.epoch < currentLeaderEpoch && leader >= 0) {
          const check = { topic, partition, atMs, leader, currentLeaderEpoch, attempts: 0 };
          checks.set(name, { ...check, known: { ...known, epoch: known.epoch } });
          known = { ...known, epoch: null };
        }
        if (end >= 0) known = { topicId, end, epoch: endEpoch };
        if (known !== undefined) knownEnds.set(name, known);
      }
    }
    [this.#ends, this.#checks] = [knownEnds, checks];
  }

  /** Sends one request to each new leader, unless the previous requests are still in flight. Never rejects. */
  async check(client: Pick<ClusterClient, 'send'>): Promise<void> {
    const byLeader = Map.groupBy(
      [...this.#checks.values()].filter(({ leader }) => leader >= 0),
      ({ leader }) => leader,
    );
    this.#running ??= Promise.all([...byLeader].map(([id, checks]) => this.#checkOn(client, id, checks))).finally(
      () => (this.#running = null),
    );
    await this.#running;
  }

  async #checkOn(client: Pick<ClusterClient, 'send'>, leader: number, checks: readonly Check[]): Promise<void> {
    const topics = [...Map.groupBy(checks, ({ topic }) => topic)].map(([topic, own]) => ({
      topic,
      partitions: own.map(({ partition, currentLeaderEpoch, known }) => {
        return { partition, currentLeaderEpoch, leaderEpoch: known.epoch };
      }),
    }));
    // A failed request counts as an attempt, and is repeated after the next poll.
    const response = await client.send(leader, offsetForLeaderEpochApi, { replicaId: -1, topics }).catch(() => null);
    const epochEnds = new Map<string, number>();
    for (const { topic, partitions } of response?.topics ?? [])
      for (const { partition, errorCode, endOffset } of partitions)
        if (errorCode === ErrorCode.NONE && endOffset >= 0) epochEnds.set(partitionName(topic, partition), endOffset);
    for (const check of checks) {
      const partition = partitionName(check.topic, check.partition);
      const [fromOffset, toOffset] = [check.known.end, epochEnds.get(partition)];
      // The check is obsolete if its topic was deleted in the meantime.
      if (this.#checks.get(partition) !== check || (toOffset === undefined && ++check.attempts < attemptsMax)) continue;
      this.#checks.delete(partition);
      if (toOffset === undefined) this.#abandoned += 1;
      if (toOffset === undefined || toOffset >= fromOffset) continue;
      this.rewoundOffsets += fromOffset - toOffset;
      if (this.rewinds.length < rewindsMax) this.rewinds.push({ partition, atMs: check.atMs, fromOffset, toOffset });
    }
  }
}
