// Stores the figures that real clients counted on Apache Kafka, as one line of observed.jsonl for each run.

import { appendFileSync, readFileSync } from 'node:fs';
import type { Samples } from './count.ts';

type Observation = {
  readonly scenario: string;
  /** The machine's load average at the end of the run. */
  readonly load: number;
  readonly java: Samples;
  readonly librdkafka: Samples;
};

const file = new URL('observed.jsonl', import.meta.url);

export function saveObservation(observation: Observation): void {
  appendFileSync(file, `${JSON.stringify(observation)}\n`);
}

export function readObservations(scenario: string): Observation[] {
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  return lines.map((line) => JSON.parse(line) as Observation).filter((each) => each.scenario === scenario);
}
