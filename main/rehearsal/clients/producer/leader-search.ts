// Tracks how a producer recovers after an error, for the timeline: the leader it last knew, the leader in each metadata
// response, and the first acknowledgement afterwards. Holds at most one entry per partition.

export type LeaderDiscoveryEvent =
  /** A metadata response arrived. `leader` is −1 if the partition has no leader. */
  | {
      readonly type: 'refreshed';
      readonly topic: string;
      readonly partition: number;
      readonly leader: number;
      readonly isNew: boolean;
    }
  | { readonly type: 'recovered'; readonly topic: string; readonly partition: number };

type Search = { readonly topic: string; readonly partition: number; leader: number };

export class LeaderDiscoveryTracker {
  readonly #searches = new Map<string, Search>();

  /** Records a failed attempt. `leader` is the broker that the client believed to be the leader. */
  failed(topic: string, partition: number, leader: number): void {
    const key = `${topic}-${partition}`;
    if (!this.#searches.has(key)) this.#searches.set(key, { topic, partition, leader });
  }

  /** Returns an event for each recovering partition after a metadata refresh. */
  refreshed(leaderOf: (topic: string, partition: number) => number): LeaderDiscoveryEvent[] {
    return [...this.#searches.values()].map((search) => {
      const { topic, partition } = search;
      const leader = leaderOf(topic, partition);
      const isNew = leader >= 0 && leader !== search.leader;
      search.leader = leader;
      return { type: 'refreshed', topic, partition, leader, isNew };
    });
  }

  acknowledged(topic: string, partition: number): LeaderDiscoveryEvent[] {
    return this.#searches.delete(`${topic}-${partition}`) ? [{ type: 'recovered', topic, partition }] : [];
  }
}
