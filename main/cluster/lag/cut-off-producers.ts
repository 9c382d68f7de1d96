// Finds the producers that wait for a broker that a fault has cut off. No broker refuses them, so `judge-clients.ts`
// has no evidence of them. The module does no I/O.

import { isExperimentTopic, type Ownership } from '../../contract/ownership.ts';
import type { StuckClient } from '../../contract/stuck-clients.ts';
import type { ClusterView, PartitionView, ProducerView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import { computeLinkCondition, type LinkEnd } from '../../core/faults/link-conditions.ts';
import { describeClient } from '../common/group-services.ts';

type Partition = Pick<PartitionView, 'partition' | 'leader'> & {
  readonly replicas: readonly { readonly brokerId: number }[];
};
type Facts = Pick<ClusterView, 'faults'> &
  Ownership & {
    readonly producers:
      | readonly Pick<ProducerView, 'clientId' | 'service' | 'topic' | 'partitions' | 'blockedMs'>[]
      | undefined;
    /** Set during a drill or a repetition, which a repair by hand would spoil. */
    readonly isRepairPlanned?: boolean;
  };

/** A shorter wait is an ordinary failover. */
const waitMsMin = 3000;
const clientsMax = 50;

export function findCutOffProducers(
  facts: Facts,
  partitionsOf: (topic: string) => readonly Partition[],
): StuckClient[] {
  const { faults, producers = [] } = facts;
  if (faults.length === 0) return [];
  const isCut = (one: LinkEnd, other: LinkEnd): boolean =>
    computeLinkCondition(faults, one, other).isCut || computeLinkCondition(faults, other, one).isCut;
  const advise = (advice: string): string =>
    facts.isRepairPlanned === true ? 'Highwater has caused this failure on purpose, and will repair it.' : advice;
  const explain = (topic: string, { partition, leader, replicas }: Partition): string | [] => {
    const name = partitionName(topic, partition);
    if (leader < 0) return [];
    if (isCut(leader, 'clients'))
      return `Broker ${leader} leads ${name}, and is cut off from the clients. ${advise('Heal its links, or stop it so that another replica takes over.')}`;
    const followers = replicas.filter(({ brokerId }) => brokerId !== leader);
    const isFaulty = (id: number): boolean => faults.some(({ fault }) => fault.brokerId === id);
    if (isFaulty(leader) && followers.some(({ brokerId }) => isCut(brokerId, leader)))
      return `Broker ${leader} leads ${name}, and is cut off from a follower, for which writes with acks=all can wait. ${advise('Heal its links.')}`;
    const former = followers.find(({ brokerId }) => isCut(brokerId, leader) || isCut(brokerId, 'clients'));
    return former === undefined
      ? []
      : `Broker ${former.brokerId} has a replica of ${name}, and is cut off. A producer that still takes it for the leader waits until its request times out. ${advise('Heal its links, or restart the producer.')}`;
  };
  return producers
    .filter(({ topic, blockedMs }) => blockedMs >= waitMsMin && !isExperimentTopic(facts, topic))
    .slice(0, clientsMax)
    .flatMap(({ clientId, service, topic, partitions }): StuckClient | [] => {
      const used = partitionsOf(topic).filter(({ partition }) => partitions.includes(partition));
      // An unreachable leader is a certain obstacle, so it comes first.
      const isUnreachable = ({ leader }: Partition): number => Number(leader >= 0 && isCut(leader, 'clients'));
      const [cause] = used
        .toSorted((one, other) => isUnreachable(other) - isUnreachable(one))
        .flatMap((each) => explain(topic, each));
      if (cause === undefined) return [];
      const client = describeClient({ clientId, service });
      const sentence = `${client} gets no acknowledgements from a part of topic ${topic}. ${cause}`;
      return {
        clientId,
        subject: { kind: 'topic', name: topic },
        reason: 'no-leader',
        api: null,
        error: null,
        sentence,
      };
    });
}
