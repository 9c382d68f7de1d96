// Computes the state of the animated cluster diagram from the cluster's event history and periodic snapshots of its
// state, without side effects.

import { buildDiagramCaption } from './captions.ts';
import { deriveClusterStateFromEvents } from './journal-facts.ts';
import { activeController, buildDiagramBrokers } from './stage-brokers.ts';
import { buildDiagramLinks } from './stage-links.ts';
import { buildDiagramPartition } from './stage-partitions.ts';
import {
  type DiagramConsumerGroup,
  type ClusterDiagramInput,
  type DiagramNetworkLink,
  type DiagramProducer,
  type ClusterDiagramState,
  diagramPartitionsMax,
} from './stage-state.ts';

export function buildClusterDiagramState(input: ClusterDiagramInput): ClusterDiagramState {
  const { cluster, topic, nowMs, first, producers, groups } = input;
  const facts = deriveClusterStateFromEvents(input);
  const partitions = (cluster.partitions.get(topic) ?? []).map((view) => buildDiagramPartition(view, facts, nowMs));
  const scene = {
    topic,
    partitionCount: partitions.length,
    isExternal: cluster.facts.external !== null,
    controllerId: activeController(facts),
    brokers: buildDiagramBrokers(input, facts, partitions),
    partitions,
    producers,
    groups,
  };
  const links = buildDiagramLinks(input, facts, partitions);
  // Show a rate of zero as soon as all of a client's links are blocked or cut. The measured rate is an average and
  // would take a moment to fall.
  const withRate = <Client extends DiagramProducer | DiagramConsumerGroup>(
    client: Client,
    kind: DiagramNetworkLink['kind'],
  ): Client => {
    const clientLinks = links.filter((link) => link.kind === kind && link.peer === client.name);
    const isDead = clientLinks.length > 0 && clientLinks.every(({ state }) => state === 'blocked' || state === 'cut');
    return isDead && client.perSecond !== null ? { ...client, perSecond: 0 } : client;
  };
  return {
    ...scene,
    producers: producers.map((producer) => withRate(producer, 'produce')),
    groups: groups.map((group) => withRate(group, 'fetch')),
    partitions: partitions.slice(first, first + diagramPartitionsMax),
    links,
    caption: buildDiagramCaption(input, scene),
  };
}
