// Computes the state of the animated cluster diagram from the cluster's event history and periodic snapshots of its
// state, without side effects.

import { buildStageCaption } from '../captions/captions.ts';
import { deriveClusterStateFromEvents } from './state-from-events.ts';
import { buildStageTopics } from './replica-marks.ts';
import { activeController, buildStageBrokers, findRecentElection } from './stage-brokers.ts';
import { buildStageCards } from '../clients/stage-cards.ts';
import { findMostAffectedPartition } from './stage-focus.ts';
import { buildStageLinks } from './stage-links.ts';
import { buildStagePartition } from './stage-partitions.ts';
import {
  type StageConsumerGroup,
  type StageInput,
  type StageLink,
  type StageProducer,
  type StageState,
} from './stage-state.ts';
import { findClusterEpisodes } from './cluster-episodes.ts';
import { addWaits } from '../clients/client-waits.ts';

export function buildStageState(source: StageInput): StageState {
  const { cluster, topic, nowMs, chosenPartition } = source;
  const { producers, groups } = addWaits(source, source);
  const input = { ...source, producers, groups };
  const otherClients = input.otherClients.map((each) => addWaits(each, input));
  const facts = deriveClusterStateFromEvents(input);
  const partitions = (cluster.partitions.get(topic) ?? []).map((view) => buildStagePartition(view, facts, nowMs));
  const chosen = partitions.find(({ partition }) => partition === chosenPartition);
  const subject = partitions.find(({ partition }) => partition === input.subjectPartition);
  const episode = findClusterEpisodes(input).at(-1);
  const used = new Set(input.subjectPartitions);
  const candidates = partitions.filter(({ partition }) => used.has(partition));
  const focus =
    chosen ?? subject ?? findMostAffectedPartition(topic, candidates.length > 0 ? candidates : partitions, facts);
  const links = focus === null ? [] : buildStageLinks(input, facts, partitions, focus);
  const nodes = buildStageBrokers(input, facts, partitions, links, episode?.failures ?? []);
  const scene = {
    topic,
    partitionCount: partitions.length,
    isExternal: cluster.facts.external !== null,
    controllerId: activeController(facts),
    election: findRecentElection(facts, nowMs),
    brokers: nodes.filter((node) => !node.isDedicatedController),
    controllers: nodes.filter((node) => node.isDedicatedController),
    partitions,
    focus,
    producers,
    groups,
  };
  // Show a rate of zero as soon as a client's link to the topic's only leader is blocked or cut. The measured rate is an
  // average and would take a moment to fall.
  const hasOneLeader = partitions.every(({ leader }) => leader === focus?.leader);
  const withRate = <Client extends StageProducer | StageConsumerGroup>(
    client: Client,
    kind: StageLink['kind'],
  ): Client => {
    const state = links.find((link) => link.kind === kind && link.peer === client.name)?.state;
    // A client that is paused on the displayed partition may still be using the others.
    const isPartial = partitions.length > 1 && state === 'blocked' && focus?.health !== 'offline';
    const isDead = hasOneLeader && !isPartial && (state === 'blocked' || state === 'cut');
    return isDead && client.perSecond !== null ? { ...client, perSecond: 0 } : client;
  };
  const clients = {
    producers: producers.map((producer) => withRate(producer, 'produce')),
    groups: groups.map((group) => withRate(group, 'fetch')),
  };
  const allClients = [{ topic, ...clients }, ...otherClients];
  const topics = buildStageTopics(input, facts, allClients);
  const { cards, idleCards } = buildStageCards(allClients, topics, {
    ...input,
    result: cluster.facts.results?.at(-1),
    services: cluster.facts.services,
  });
  return {
    ...scene,
    ...clients,
    topics,
    cards,
    idleCards,
    busyTopics: cluster.facts.busyTopics ?? [],
    links,
    caption: buildStageCaption(input, { ...scene, cards, episode }),
  };
}
