import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { planThrottle } from './throttle-plan.ts';

type Row = [topic: string, partition: number, replicas: number[], adding: number[] | null, target: number[] | null];

test('the throttles equal those of kafka-reassign-partitions on generated, overlapping moves', () => {
  const file = new URL('../../../tests/campaigns/throttles/kafka-4.3.1.jsonl', import.meta.url);
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  expect(lines).toHaveLength(100);
  for (const line of lines) {
    const [rows, ...expected] = JSON.parse(line) as [Row[], ...unknown[]];
    const { topics, brokerIds } = planThrottle(
      rows.map(([topic, partition, replicas, adding]) => ({ topic, partition, replicas, adding })),
      rows.flatMap(([topic, partition, , , replicas]) => (replicas === null ? [] : { topic, partition, replicas })),
    );
    const lists = [0, 1].map((side) => Object.fromEntries([...topics].map(([topic, pair]) => [topic, pair[side]])));
    expect([...lists, brokerIds], line).toEqual(expected);
  }
});
