// Records when the followers of a simulated cluster wait before they fetch a partition again. Such a follower is
// behind, although its broker works and it stays in the ISR.

import { ReplicaFetcher } from '../../../../../main/broker/replication/replica-fetcher.ts';
import type { SimulatedWorld } from '../../../../../main/runtime/simulated/simulated-world.ts';

type Backoff = {
  readonly topic: string;
  readonly partition: number;
  readonly leader: number;
  readonly brokerId: number;
  readonly fromMs: number;
  readonly toMs: number;
};

export class BackoffWitness {
  readonly #backoffs: Backoff[] = [];
  /** Stops recording. The witness replaces a method of every fetcher, so this must precede the next simulation. */
  readonly close: () => void;

  constructor(world: SimulatedWorld) {
    const pauseEntry = ReplicaFetcher.prototype['pauseEntry'];
    const backoffs = this.#backoffs;
    ReplicaFetcher.prototype['pauseEntry'] = function (this: ReplicaFetcher, entry, pauseMs) {
      pauseEntry.call(this, entry, pauseMs);
      const { topic, partition } = entry.partition;
      const { leader, nodeId } = this['options'];
      backoffs.push({ topic, partition, leader, brokerId: nodeId, fromMs: world.nowMs, toMs: world.nowMs + pauseMs });
    };
    this.close = () => (ReplicaFetcher.prototype['pauseEntry'] = pauseEntry);
  }

  /** Returns the followers that wait before their next fetch from this leader. `atMs` is on the world's clock. */
  findWaitingFollowers(topic: string, partition: number, leader: number, atMs: number): Set<number> {
    const own = this.#backoffs.filter((each) => each.topic === topic && each.partition === partition);
    const current = own.filter((each) => each.leader === leader && each.fromMs <= atMs && atMs < each.toMs);
    return new Set(current.map(({ brokerId }) => brokerId));
  }
}
