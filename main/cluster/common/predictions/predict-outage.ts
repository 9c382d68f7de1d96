// Predicts what stops when brokers or racks go down. The Check screen, `highwater check --without` and the previews of
// local faults all use this calculation, and tests/simulation/predictions/outage-prediction.test.ts compares it with a simulated
// cluster.

import type { OutageTarget } from '../../../contract/outage-views.ts';
import { offsetsTopic } from '../../../core/partitions/internal-topics.ts';
import { predictGroupOutcome, type StoppedGroup, type TopicOutageOutcome } from './group-outcome.ts';
import type { ClusterBeforeOutage, PartitionBeforeOutage } from './outage-cluster.ts';
import { findNodesInOutageTarget } from './outage-targets.ts';
import {
  acceptsWrites,
  mayPredateKafka37,
  predictPartitionOutcome,
  type UnreadableOutageInput,
  type OutageConditions,
  type PartitionOutageOutcome,
} from './partition-outcome.ts';

/** The state of the cluster during an outage. Partitions are named `topic-partition`. */
export type OutageEffects = {
  /** Partitions without a live leader. They can be neither read nor written. */
  readonly offline: readonly string[];
  /** Partitions that have a leader, but on which writes with acks=all fail. */
  readonly writesRefused: readonly string[];
  /**
   * Partitions that elect a leader from outside both the ISR and the eligible leader replicas, which can lose
   * acknowledged records.
   */
  readonly uncleanElections: readonly string[];
  /** The ids of the groups that cannot commit their progress, or that read an offline partition. */
  readonly groupsStopped: readonly string[];
  /** The reason for each entry of `groupsStopped`, in the same order. */
  readonly groupCauses: readonly StoppedGroup[];
  /** The ids of the groups that keep running, but get no new records from a partition because writes to it fail. */
  readonly groupsStarved: readonly string[];
  /**
   * `stopped` counts the partitions of `__transaction_state` that accept no writes. Producers whose transactional id
   * maps to one of them cannot begin or end a transaction. `total` is the topic's partition count, or 0 if the cluster
   * does not list it.
   */
  readonly transactionCoordinators: { readonly stopped: number; readonly total: number };
  /** The number of partitions that get another leader. */
  readonly leaderChanges: number;
  /** The number of partitions that still have a leader, but fewer in-sync replicas than before. */
  readonly isrShrinks: number;
  /**
   * The partitions and groups whose outcome cannot be predicted. `reasons` explains why the prediction is uncertain.
   * There may be reasons even if `partitions` and `groups` are both empty.
   */
  readonly unknown: {
    readonly partitions: readonly string[];
    readonly groups: readonly string[];
    readonly reasons: readonly string[];
  };
};

export type OutagePrediction = OutageEffects & {
  /** The ids of the brokers that the outage stops, with racks resolved to their brokers. */
  readonly stoppedBrokers: readonly number[];
  /** Whether the quorum loses its majority. If this is unknown (null), the other fields assume that it does not. */
  readonly quorumLost: boolean | null;
  /** Present if brokers may be older than Kafka 3.7. Consumers then see acks=1 writes below the minimum ISR size. */
  readonly mayPredateKafka37?: true;
  /** The partitions and groups that are already unavailable before the outage. */
  readonly already: Pick<OutageEffects, 'offline' | 'writesRefused' | 'groupsStopped'>;
};

export function predictOutage(cluster: ClusterBeforeOutage, targets: readonly OutageTarget[]): OutagePrediction {
  const { stoppedBrokers, unreachableBrokers, quorum, conditions } = determineOutageConditions(cluster, targets);
  const effects = predictOutageEffects(cluster, conditions);
  const before =
    targets.length === 0 ? effects : predictOutageEffects(cluster, determineOutageConditions(cluster, []).conditions);
  return {
    stoppedBrokers,
    quorumLost: quorum.isLost,
    ...(cluster.topics.some(mayPredateKafka37) && { mayPredateKafka37: true }),
    ...effects,
    unknown: {
      ...effects.unknown,
      reasons: [
        ...unreachableBrokers.map(
          (id) => `Broker ${id} is listed as live but did not respond. The result assumes that it is running.`,
        ),
        ...(quorum.isLost === null ? [quorum.reason] : []),
        ...effects.unknown.reasons,
      ],
    },
    already: { offline: before.offline, writesRefused: before.writesRefused, groupsStopped: before.groupsStopped },
  };
}

type QuorumOutcome = { readonly isLost: boolean } | { readonly isLost: null; readonly reason: string };

/** Determines which brokers an outage stops and whether a controller remains. */
export function determineOutageConditions(
  cluster: ClusterBeforeOutage,
  targets: readonly OutageTarget[],
): {
  readonly stoppedBrokers: readonly number[];
  /** The brokers that should keep running during the outage, but that did not respond and may be down already. */
  readonly unreachableBrokers: readonly number[];
  readonly quorum: QuorumOutcome;
  readonly conditions: OutageConditions;
} {
  // Use a broker id as given, without checking `cluster.brokers`: the id may belong to a dedicated controller, which is
  // not listed there.
  const stopped = new Set(
    targets.flatMap((target) => (target.kind === 'broker' ? [target.id] : findNodesInOutageTarget(cluster, target))),
  );
  const losesRack = targets.some(({ kind }) => kind === 'rack');
  const quorum = predictQuorum(cluster, stopped, losesRack);
  const lostBrokers = new Set([...stopped, ...cluster.brokers.filter(({ isUp }) => !isUp).map(({ id }) => id)]);
  return {
    stoppedBrokers: [...stopped].sort((a, b) => a - b),
    unreachableBrokers: (cluster.unreachableBrokers ?? []).filter((id) => !stopped.has(id)),
    quorum,
    conditions: {
      lostBrokers,
      hasController: quorum.isLost !== true,
      survivingBroker: cluster.brokers.find(({ id }) => !lostBrokers.has(id))?.id,
    },
  };
}

function predictQuorum(
  { brokers, voters, isQuorumUnreachable, zooKeeper, unreachableBrokers = [] }: ClusterBeforeOutage,
  stopped: ReadonlySet<number>,
  losesRack: boolean,
): QuorumOutcome {
  if (isQuorumUnreachable === true) return { isLost: true };
  if (voters === null || voters.length === 0) {
    // ZooKeeper's servers are not brokers, so stopping brokers leaves its quorum intact.
    if (zooKeeper?.hasController === true) return { isLost: false };
    if (zooKeeper !== undefined)
      return { isLost: null, reason: 'No broker is the active controller. The result assumes that one is elected.' };
    return {
      isLost: null,
      reason: 'The voters of the quorum could not be read. The result assumes that a controller remains.',
    };
  }
  const isMajority = (count: number): boolean => count > voters.length / 2;
  const possible = voters.filter(({ id, isCaughtUp }) => !stopped.has(id) && isCaughtUp !== false);
  if (!isMajority(possible.length)) return { isLost: true };
  // Do not count a voter whose broker is down or unreachable, because DescribeQuorum still reports a voter that has just
  // died as caught up.
  const doubtful = new Set([...unreachableBrokers, ...brokers.filter(({ isUp }) => !isUp).map(({ id }) => id)]);
  const caughtUp = possible.filter(({ id, isCaughtUp }) => isCaughtUp === true && !doubtful.has(id));
  // A rack outage may take down any voter whose rack is unknown. That includes dedicated controllers, because
  // DescribeQuorum reports no racks, unless the user has stated them.
  const placed = new Set(brokers.filter(({ isRackKnown }) => isRackKnown !== false).map(({ id }) => id));
  const certain = losesRack ? caughtUp.filter(({ id, rack }) => placed.has(id) || rack !== undefined) : caughtUp;
  if (isMajority(certain.length)) return { isLost: false };
  const cause = isMajority(caughtUp.length)
    ? 'Kafka does not report the racks of controllers that are not brokers, and they have not been stated.'
    : 'It is unknown whether enough voters have caught up.';
  return { isLost: null, reason: `${cause} The result assumes that a controller remains.` };
}

/**
 * Predicts how an outage affects partitions, groups and transactions. `conditions` specifies which brokers are lost and
 * whether the controller quorum survives. `onPartition` is called with the outcome of every partition.
 */
export function predictOutageEffects(
  cluster: ClusterBeforeOutage,
  conditions: OutageConditions,
  onPartition?: (partition: PartitionBeforeOutage, outcome: PartitionOutageOutcome) => void,
): OutageEffects {
  const offline: string[] = [];
  const writesRefused: string[] = [];
  const uncleanElections: string[] = [];
  const unknownPartitions: string[] = [];
  const missingFacts = new Set<UnreadableOutageInput>();
  const topics = new Map<string, TopicOutageOutcome>();
  let leaderChanges = 0;
  let isrShrinks = 0;
  for (const topic of cluster.topics) {
    const impaired = new Map<number, PartitionOutageOutcome>();
    topics.set(topic.name, { topic, impaired });
    for (const partition of topic.partitions) {
      const outcome = predictPartitionOutcome(topic, partition, conditions);
      onPartition?.(partition, outcome);
      if ('leader' in outcome) {
        if (outcome.leader !== partition.leader) leaderChanges += 1;
        if (outcome.inSyncReplicas.length < partition.inSyncReplicas.length) isrShrinks += 1;
        if (outcome.isUnclean) uncleanElections.push(`${topic.name}-${partition.partition}`);
      }
      if (outcome.state === 'available') continue;
      impaired.set(partition.partition, outcome);
      const isUnknown = acceptsWrites(outcome) === null;
      if ('missing' in outcome) missingFacts.add(outcome.missing);
      const list = isUnknown ? unknownPartitions : outcome.state === 'offline' ? offline : writesRefused;
      list.push(`${topic.name}-${partition.partition}`);
    }
  }
  const groups = predictGroups(cluster, topics);
  const transactionState = topics.get('__transaction_state');
  return {
    offline,
    writesRefused,
    uncleanElections,
    groupsStopped: groups.stopped.map(({ groupId }) => groupId),
    groupCauses: groups.stopped,
    groupsStarved: groups.starved,
    transactionCoordinators: {
      stopped: [...(transactionState?.impaired.values() ?? [])].filter((each) => acceptsWrites(each) === false).length,
      total: transactionState?.topic.partitions.length ?? 0,
    },
    leaderChanges,
    isrShrinks,
    unknown: {
      partitions: unknownPartitions,
      groups: groups.unknown,
      reasons: [
        ...[...missingFacts].map((fact) => `The ${fact} of some partitions could not be read.`),
        ...groups.reasons,
      ],
    },
  };
}

function predictGroups(cluster: ClusterBeforeOutage, topics: ReadonlyMap<string, TopicOutageOutcome>) {
  const stopped: StoppedGroup[] = [];
  const starved: string[] = [];
  const unknown: string[] = [];
  for (const group of cluster.groups) {
    const outcome = predictGroupOutcome(group, topics);
    if (outcome === 'starved') starved.push(group.groupId);
    else if (outcome === 'unknown') unknown.push(group.groupId);
    else if (outcome !== 'running') stopped.push(outcome);
  }
  const reasons: string[] = [];
  if (cluster.incomplete?.includes('topics')) reasons.push('Some topics could not be read and are not included.');
  if (cluster.incomplete?.includes('groups')) reasons.push('Some groups could not be read and are not included.');
  if (isOffsetsTopicMissingFromMetadata(cluster))
    reasons.push(`${offsetsTopic} is not visible, so the groups’ coordinators are unknown.`);
  else if (unknown.length > 0) reasons.push('Some groups depend on partitions that could not be read or predicted.');
  return { stopped, starved, unknown, reasons };
}

/**
 * Whether the cluster has groups but does not list `__consumer_offsets`. This usually means that the user is not
 * authorized to describe that topic.
 */
export function isOffsetsTopicMissingFromMetadata({ groups, topics }: ClusterBeforeOutage): boolean {
  return groups.length > 0 && !topics.some(({ name }) => name === offsetsTopic);
}
