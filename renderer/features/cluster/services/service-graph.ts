// Builds the content of the Services screen: services, other clients and topics, with their figures and problems.

import type { DeclaredService } from '../../../../main/contract/declared-services.ts';
import { isExperimentTopic } from '../../../../main/contract/ownership.ts';
import { isUnderReplicated } from '../../../../main/contract/partition-health.ts';
import type { TopicView } from '../../../../main/contract/views.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import { formatRateSum, sumKnownRates } from '../../../state/rate-sum.ts';
import { isOnlineButUnderMinIsr } from '../../../state/replica-rows.ts';
import { plural } from '../../../text/format.ts';
import { LiveStageBuilder } from '../../stage/model/live-stage.ts';
import type { StageCard } from '../../stage/model/stage-state.ts';
import type { ServiceWrites } from '../../topics/active-producers/writes-by-service.ts';
import { ClientIdMatcher } from './client-id-matcher.ts';
import { CommitRates } from './commit-rates.ts';
import { buildConsumers } from './consumer-nodes.ts';
import { joinServices } from './join-services.ts';
import { type MapClient, type MapProblem, type MapTopic, type ServiceGraph, topicNodeId } from './map-nodes.ts';
import { findOutage, type Outage } from './outage.ts';
import { buildProducers } from './write-links.ts';
import { listTroubles } from '../../../state/declared-troubles.ts';

export class ServiceGraphBuilder {
  readonly #rates: CommitRates;
  readonly #stage = new LiveStageBuilder();
  readonly #matcher = new ClientIdMatcher();

  constructor(rates = new CommitRates()) {
    this.#rates = rates;
  }

  at(cluster: ClusterModel, writes: readonly ServiceWrites[], declared: readonly DeclaredService[] = []): ServiceGraph {
    this.#rates.add(cluster.facts.monotonicMs, cluster.groups);
    const outage = findOutage(cluster);
    const names = cluster.topics.map(({ topic }) => topic);
    const { cards } = this.#stage.at(cluster, { topic: '', topics: names, chosenPartition: null, ageMs: 0 });
    const cardsByName = new Map(cards.map((card) => [`${card.role} ${card.name}`, card]));
    const named = new Set(listTroubles(cluster, declared).map(({ client }) => `${client.role} ${client.name}`));
    const parts = [...buildProducers(cluster, writes, outage), ...buildConsumers(cluster, outage, this.#rates)].map(
      (part) => {
        const key = `${part.kind} ${part.name}`;
        // A service that the headline names is affected, even if its state has no color.
        return takeState(named.has(key) ? { ...part, wasAffected: true } : part, cardsByName.get(key));
      },
    );
    const { services, others } = joinServices(parts, cluster, declared);
    const clients = [...services, ...this.#matcher.join(others)];
    const [inUse, missing] = [new Set<string>(), new Set<string>()];
    for (const { links } of clients) {
      for (const { topic, isWrite, perSecond } of links) {
        if (!isWrite || perSecond !== 0) inUse.add(topic);
        if (!cluster.partitions.has(topic)) missing.add(topic);
      }
    }
    const topics = cluster.topics.map((topic) => buildTopic(topic, cluster, outage, inUse.has(topic.topic)));
    return { topics: [...topics, ...[...missing].map(buildMissingTopic)], clients };
  }
}

/** Gives a client the state of its card on the Overview. A drill's client can have the name of one of the user's. */
function takeState(part: MapClient, card: StageCard | undefined): MapClient {
  if (card === undefined || card.state.text === '') return part;
  const isSameClient = part.kind === 'group' || part.links.some(({ topic }) => card.topics.includes(topic));
  return isSameClient || card.topics.length === 0 ? { ...part, state: card.state } : part;
}

function buildMissingTopic(name: string): MapTopic {
  const problem = { tone: 'degraded', text: 'does not exist' } as const;
  return { id: topicNodeId(name), name, isInternal: false, detail: '', rate: null, problem };
}

function buildTopic({ topic, internal }: TopicView, cluster: ClusterModel, outage: Outage, isInUse: boolean): MapTopic {
  const partitions = cluster.partitions.get(topic) ?? [];
  const count = (affected: number, tone: MapProblem['tone'], state: string): MapProblem | null =>
    affected === 0 ? null : { tone, text: `${affected} of ${partitions.length} ${state}` };
  return {
    id: topicNodeId(topic),
    name: topic,
    isInternal: internal || (isExperimentTopic(cluster.facts, topic) && !isInUse),
    detail: plural(partitions.length, 'partition'),
    rate: formatRateSum(sumKnownRates(partitions.map(({ messagesInPerSecond }) => messagesInPerSecond))),
    problem:
      count(outage.partitions.get(topic)?.length ?? 0, 'lost', 'unavailable') ??
      count(partitions.filter(isOnlineButUnderMinIsr).length, 'lost', 'below min ISR') ??
      count(partitions.filter(isUnderReplicated).length, 'degraded', 'under-replicated'),
  };
}
