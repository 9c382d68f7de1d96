// Turns an untidy world into a scenario. Its failures are generated ones, or those of a drill beside the user's clients.

import { generateUntidyWorld, type UntidyProducer } from '../../support/untidy-world.ts';
import { runScenario, type ScenarioOutcome } from './run-scenario.ts';
import { generateScenario, type Act, type Scenario, type WriterPlan } from './scenario.ts';

const drillFailures = [
  ['kill: broker 1', 'start: broker 1'],
  ['cutOff: broker 1', 'heal: all'],
  ['freeze: broker 1', 'resume: broker 1'],
] as const;

/** The drill's producer has the same client id as some of the user's services. */
const writeDrill = ([failure, repair]: readonly [string, string]): string => `
name: beside
title: A drill beside the user's clients
topics: { payments: { partitions: 3 } }
producers: { checkout: { topic: payments, preset: leader-only, rate: 10 } }
steps:
  - wait: 1s
  - ${failure}
  - wait: 4s
  - ${repair}
  - wait: 8s
`;

function planAct(seed: number): Act {
  const drillFailure = seed % 5 === 0 ? drillFailures[seed % drillFailures.length] : undefined;
  if (drillFailure !== undefined) return { before: 'nothing', failures: [], drill: writeDrill(drillFailure) };
  return { before: 'nothing', failures: generateScenario(seed).acts[0]?.failures ?? [] };
}

export const toWriterPlan = ({ hasShortTimeouts, ...producer }: UntidyProducer): WriterPlan => ({
  ...producer,
  partition: null,
  requestTimeoutMs: hasShortTimeouts ? 2000 : 10_000,
  deliveryTimeoutMs: hasShortTimeouts ? 4000 : 120_000,
  compression: 'none',
  hasEqualRecords: false,
  role: 'writer',
});

export function generateUntidyScenario(seed: number): Scenario {
  const { topics, producers, groups, leftoverTopics, leftoverGroupIds } = generateUntidyWorld(seed);
  return {
    brokers: 3,
    topics: [...topics, ...leftoverTopics],
    hasRetention: false,
    writers: producers.map(toWriterPlan),
    readers: groups.map((group) => ({ ...group, protocol: seed % 2 === 0 ? 'classic' : 'consumer' })),
    leftoverGroupIds,
    acts: [planAct(seed)],
  };
}

/**
 * Changes a name so that it resembles none of Highwater's own. It keeps its length and its first letters, because the
 * sizes and the order of messages decide the simulation's timing.
 */
const rename = (name: string): string => `${name.slice(0, 2)}x${name.slice(3)}`;

const renameScenario = (scenario: Scenario): Scenario => ({
  ...scenario,
  topics: scenario.topics.map((topic) => ({ ...topic, name: rename(topic.name) })),
  writers: scenario.writers.map((each) => ({ ...each, clientId: rename(each.clientId), topic: rename(each.topic) })),
  readers: (scenario.readers ?? []).map(({ groupId, clientId = '', topic = '', ...reader }) => ({
    ...reader,
    groupId: rename(groupId),
    clientId: rename(clientId),
    topic: rename(topic),
  })),
});

/** Runs a scenario again with other names, and returns the figures that differ. */
export async function checkRenaming(seed: number, scenario: Scenario, outcome: ScenarioOutcome): Promise<string[]> {
  const listFigures = ({ clients }: ScenarioOutcome): string[] =>
    clients.map(({ name, role, pauseMs, lost, duplicated, rejected }) =>
      JSON.stringify([rename(name), role, pauseMs, lost, duplicated, rejected]),
    );
  const [before, after] = [listFigures(outcome), listFigures(await runScenario(seed, renameScenario(scenario)))];
  return [...before, ...after]
    .filter((row) => !before.includes(row) || !after.includes(row))
    .map((row) => `renaming changes ${row}`);
}
