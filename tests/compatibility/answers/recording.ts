// Reads and writes the recorded responses of Apache Kafka 4.3.1, which allow a comparison without running Kafka. In the
// file, a line starting with `#` begins a scenario, and each following line holds a step name and its response,
// separated by a tab.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findProjectRoot } from '../../benchmarks/clusters/cluster.ts';
import type { RecordedStep } from './side.ts';

export type RecordedStepsByScenario = ReadonlyMap<string, readonly RecordedStep[]>;

export const resolveRecordingPath = (): string =>
  join(findProjectRoot(), 'tests/compatibility/answers/kafka-4.3.1.txt');

export function readRecording(file: string): RecordedStepsByScenario {
  const recording = new Map<string, RecordedStep[]>();
  let notes: RecordedStep[] = [];
  for (const line of readFileSync(file, 'utf8').split('\n')) {
    if (line.startsWith('# ')) {
      notes = [];
      recording.set(line.slice(2), notes);
    } else if (line !== '') {
      const [step = '', responseJson = ''] = line.split('\t');
      notes.push({ step, answer: JSON.parse(responseJson) as unknown });
    }
  }
  return recording;
}

export function writeRecording(file: string, recording: RecordedStepsByScenario): void {
  const lines = [...recording].flatMap(([scenario, notes]) => [
    `# ${scenario}`,
    ...notes.map(({ step, answer }) => `${step}\t${JSON.stringify(answer)}`),
  ]);
  writeFileSync(file, `${lines.join('\n')}\n`);
}
