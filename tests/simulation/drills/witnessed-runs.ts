// Simulates each drill once for all the falsehoods that are planted in its statements.

import { generateSimulatedDrill } from './generate-drill.ts';
import { runWitnessedDrill, type Judge, type WitnessedDrill } from './witnessed-drill.ts';

const slowLinkAndCrash = `name: slow-link-and-crash
title: A slow link, then a consumer's crash
cluster: { configs: { offsets.topic.num.partitions: 1 } }
topics: { payments: { partitions: 3, rotateLeaders: true } }
producers: { checkout: { topic: payments, rate: 40, keys: 60, settings: { compression.type: none } } }
groups: { billing: { topic: payments } }
steps:
  - wait: { consumed: { by: billing, more: 20 } }
  - delay: { of: leader of payments-0, from: clients, direction: out, by: 300ms }
  - wait: 1500ms
  - heal: all
  - wait: 700ms
  - crashMember: billing
  - addMember: billing
  - wait: { consumed: { by: billing, more: 20 } }`;

const coordinatorKilled = `name: coordinator-killed
title: The coordinator fails, and has no replica of the topic
cluster: { controllers: 1, offsetsReplicas: [2, 3, 1], configs: { offsets.topic.num.partitions: 1, broker.session.timeout.ms: 7000 } }
topics: { payments: { replicas: [[1, 3], [3, 1], [1, 3]] } }
producers: { checkout: { topic: payments, rate: 10, keys: 60, settings: { compression.type: none } } }
groups: { billing: { topic: payments } }
steps: [wait: 2s, kill: coordinator of billing, wait: 9s]`;

/** These drills reach situations that the generator rarely does. */
const sources = { 'slow link and crash': slowLinkAndCrash, 'coordinator killed': coordinatorKilled };

/** The seed of a generated drill, or the name of a written one. */
export type RunName = number | keyof typeof sources;

const runs = new Map<RunName, Promise<WitnessedDrill>>();

export function simulateOnce(name: RunName): Promise<WitnessedDrill> {
  const run =
    runs.get(name) ??
    (typeof name === 'number'
      ? runWitnessedDrill(generateSimulatedDrill(name), name)
      : runWitnessedDrill(sources[name], 1));
  runs.set(name, run);
  return run;
}

/** Returns the names of the rules that object during a check. */
export async function listObjections(check: (judge: Judge) => void | Promise<void>): Promise<readonly string[]> {
  const rules: string[] = [];
  await check((rule, isTrue) => void (isTrue || rules.push(rule)));
  return rules;
}
