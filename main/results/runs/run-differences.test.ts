import { expect, test } from 'vitest';
import { describeCircumstances, type RecordedRun } from './run-differences.ts';

/** Builds a run whose only producer had this rate when the failure began. Null leaves the producer out. */
function createRun(recordsPerSecond: number | null): RecordedRun {
  const producers = recordsPerSecond === null ? [] : [{ clientId: 'payments', topic: 'orders', recordsPerSecond }];
  const episode = { startMs: 0, failures: [{ kind: 'killed', brokerId: 1, atMs: 0, repairedAtMs: 5000 }] };
  const snapshot = { topics: [], partitions: [], groups: [], quorum: { leaderId: 2 }, producers };
  return { recording: { episode, snapshot } } as unknown as RecordedRun;
}

const compare = (before: number | null, now: number | null): string[] =>
  describeCircumstances(createRun(before), createRun(now), ['payments']);

test('different traffic is stated for the moment at which it was measured', () => {
  expect(compare(20, 6)).toEqual(['Just before the failure, payments wrote 6 records/s instead of 20.']);
  expect(compare(null, 6)).toEqual(['Just before the failure, payments wrote 6 records/s instead of 0.']);
});

test('the traffic of a producer that was between two bursts is not compared', () => {
  expect(compare(0, 6)).toEqual([]);
});
