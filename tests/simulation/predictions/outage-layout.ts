// Generates a random cluster layout and a random outage for outage-prediction.test.ts.

import type { OutageTarget } from '../../../main/contract/outage-views.ts';
import type { Random } from '../../../main/runtime/runtime.ts';

type TopicLayout = {
  readonly name: string;
  readonly minInSyncReplicas: number;
  readonly allowsUncleanElection: boolean;
  readonly assignment: readonly (readonly number[])[];
};

export type OutageScenario = {
  /** The first `voterCount` brokers are also the voters of the metadata quorum. */
  readonly brokers: readonly { readonly id: number; readonly rack: string }[];
  readonly voterCount: number;
  /**
   * The brokers that are prevented from fetching from other brokers. They stay alive, but drop out of the ISR of the
   * partitions that they follow.
   */
  readonly lagging: readonly number[];
  readonly topics: readonly TopicLayout[];
  readonly offsetsTopic: { readonly replicationFactor: number; readonly minInSyncReplicas: number };
  readonly transactionTopic: { readonly replicationFactor: number; readonly minInSyncReplicas: number };
  readonly groups: readonly { readonly groupId: string; readonly topic: string; readonly partition: number }[];
  readonly targets: readonly OutageTarget[];
};

export function randomOutageScenario(random: Random): OutageScenario {
  const between = (min: number, max: number): number => min + random.below(max - min + 1);
  const ids = Array.from({ length: between(3, 6) }, (_, index) => index + 1);
  const randomIds = (count: number): number[] =>
    ids
      .map((id) => ({ id, order: random.next() }))
      .sort((a, b) => a.order - b.order)
      .slice(0, count)
      .map(({ id }) => id);
  const rackCount = between(2, 3);
  const brokers = ids.map((id) => ({ id, rack: `rack-${id <= rackCount ? id : between(1, rackCount)}` }));
  const topics = Array.from({ length: 8 }, (_, index): TopicLayout => {
    const replicationFactor = between(1, Math.min(4, ids.length));
    return {
      name: `topic-${index}`,
      minInSyncReplicas: between(1, 3),
      allowsUncleanElection: random.below(2) === 0,
      assignment: [0, 1, 2].map(() => randomIds(replicationFactor)),
    };
  });
  const internalTopic = () => ({ replicationFactor: between(1, 3), minInSyncReplicas: between(1, 2) });
  return {
    brokers,
    voterCount: ids.length >= 5 && random.below(2) === 0 ? 5 : 3,
    lagging: randomIds(between(0, 2)),
    topics,
    offsetsTopic: internalTopic(),
    transactionTopic: internalTopic(),
    groups: topics.map(({ name }) => ({
      groupId: `reader-${random.below(1e6)}-of-${name}`,
      topic: name,
      partition: between(0, 2),
    })),
    targets:
      random.below(3) === 0
        ? [{ kind: 'rack', name: `rack-${between(1, rackCount)}` }]
        : randomIds(between(1, 2)).map((id) => ({ kind: 'broker', id })),
  };
}
