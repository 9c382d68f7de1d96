// The stage's model: events and samples in, the state of the picture out. Pure.

import { buildStageCaption } from './captions.ts';
import { extractJournalFacts } from './journal-facts.ts';
import { activeController, buildStageBrokers } from './stage-brokers.ts';
import { buildStageLinks } from './stage-links.ts';
import { buildStagePartition } from './stage-partitions.ts';
import {
  type StageGroup,
  type StageInput,
  type StageLink,
  type StageProducer,
  type StageState,
  stripsMax,
} from './stage-state.ts';

export function buildStage(input: StageInput): StageState {
  const { cluster, topic, nowMs, first, producers, groups } = input;
  const facts = extractJournalFacts(input);
  const partitions = (cluster.partitions.get(topic) ?? []).map((view) => buildStagePartition(view, facts, nowMs));
  const scene = {
    topic,
    partitionCount: partitions.length,
    isExternal: cluster.facts.external !== null,
    controllerId: activeController(facts),
    brokers: buildStageBrokers(input, facts, partitions),
    partitions,
    producers,
    groups,
  };
  const links = buildStageLinks(input, facts, partitions);
  // Rates are averages and take a moment to fall. A client whose links are all dead moves no records.
  const withRate = <Client extends StageProducer | StageGroup>(client: Client, kind: StageLink['kind']): Client => {
    const own = links.filter((link) => link.kind === kind && link.peer === client.name);
    const isDead = own.length > 0 && own.every(({ state }) => state === 'blocked' || state === 'cut');
    return isDead && client.perSecond !== null ? { ...client, perSecond: 0 } : client;
  };
  return {
    ...scene,
    producers: producers.map((producer) => withRate(producer, 'produce')),
    groups: groups.map((group) => withRate(group, 'fetch')),
    partitions: partitions.slice(first, first + stripsMax),
    links,
    caption: buildStageCaption(input, scene),
  };
}
