// The stage's model: events and samples in, the state of the picture out. Pure.

import { writeCaption } from './captions.ts';
import { readJournal } from './journal-facts.ts';
import { activeController, buildStageBrokers } from './stage-brokers.ts';
import { buildStageLinks } from './stage-links.ts';
import { buildStagePartition } from './stage-partitions.ts';
import { type StageInput, type StageState, stripsMax } from './stage-state.ts';

export function buildStage(input: StageInput): StageState {
  const { cluster, topic, nowMs, first, producers, groups } = input;
  const facts = readJournal(input);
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
  return {
    ...scene,
    partitions: partitions.slice(first, first + stripsMax),
    links: buildStageLinks(input, facts, partitions),
    caption: writeCaption(input, scene),
  };
}
