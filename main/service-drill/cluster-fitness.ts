// Decides whether a cluster is ready for a failure, and whether it can survive one. No service is blamed for a cluster that cannot.

import { isBrokerUp } from '../contract/broker-status.ts';
import type { ClusterView, PartitionView } from '../contract/views.ts';
import { listNodes } from '../core/nodes.ts';
import { formatList, plural } from '../core/text/format.ts';

const brokersMin = 3;

export const healingAdvice = 'heal its faults, start its brokers, and wait until all replicas are in sync';

export function isClusterHealthy(view: ClusterView): boolean {
  const isInSync = ({ leader, inSyncReplicas, replicas }: PartitionView): boolean =>
    leader >= 0 && inSyncReplicas.length >= replicas.length;
  return (
    view.faults.length === 0 &&
    view.quorum.leaderId !== null &&
    listNodes(view).every(isBrokerUp) &&
    view.partitions.every(isInSync)
  );
}

/** A result that only follows a waiting service already has its counts, and the next failure ends that wait. */
export function isCountingFailure({ results }: ClusterView): boolean {
  const latest = results?.at(-1);
  return latest?.isFinal === false && latest.isCounted !== true;
}

/** Returns the brokers of each rack that has several. If all brokers share a rack, its loss would be that of the cluster. */
export function listSharedRacks({ brokers }: ClusterView): { readonly rack: string; readonly brokerIds: number[] }[] {
  return [...Map.groupBy(brokers, ({ rack }) => rack)].flatMap(([rack, own]) =>
    rack === null || own.length < 2 || own.length === brokers.length
      ? []
      : { rack, brokerIds: own.map(({ id }) => id) },
  );
}

/** On Apache Kafka, an added broker cannot become a voter, so only dedicated controllers keep a quorum there. */
export const canGrow = ({ brokers, controllers, engine }: ClusterView): boolean =>
  brokers.filter(({ isAdded }) => !isAdded).length < brokersMin &&
  (engine?.name !== 'apache-kafka' || controllers !== undefined);

/** Returns the topics that cannot take writes in one of the outages. By default, each broker fails alone. */
export function listWeakTopics(
  { brokers, partitions }: ClusterView,
  outages: readonly (readonly number[])[] = brokers.map(({ id }) => [id]),
): string[] {
  const weak = partitions.filter(({ replicas, inSyncMin = 1 }) =>
    outages.some((failed) => replicas.filter(({ brokerId }) => !failed.includes(brokerId)).length < inSyncMin),
  );
  return [...new Set(weak.map(({ topic }) => topic))];
}

/** Returns the reasons why the cluster, or one of these topics, cannot survive a failure of the drill. */
export function listWeaknesses(view: ClusterView, topics: ReadonlySet<string>): string[] {
  if (view.brokers.length < brokersMin)
    return [`The cluster has ${plural(view.brokers.length, 'broker')}, and a drill needs at least ${brokersMin}.`];
  const voterIds = view.quorum.voterIds ?? (view.controllers ?? view.brokers).map(({ id }) => id);
  const keepsQuorum = (failed: readonly number[]): boolean =>
    voterIds.filter((id) => !failed.includes(id)).length > voterIds.length / 2;
  const describe = (failure: string, outages: readonly (readonly number[])[], advice: string): string[] => {
    const weak = listWeakTopics(view, outages).filter((topic) => topics.has(topic));
    return [
      ...(outages.every(keepsQuorum) ? [] : [`The controllers have no majority after ${failure}.`]),
      ...(weak.length > 0 ? [`${formatList(weak)} cannot take writes after ${failure}. ${advice}`] : []),
    ];
  };
  const ofBrokers = describe(
    'the failure of one broker',
    view.brokers.map(({ id }) => [id]),
    'A topic needs more replicas than its min.insync.replicas, such as 3 and 2.',
  );
  if (ofBrokers.length > 0) return ofBrokers;
  return listSharedRacks(view).flatMap(({ rack, brokerIds }) =>
    describe(`the loss of rack ${rack}`, [brokerIds], 'Spread the replicas over more racks.'),
  );
}
