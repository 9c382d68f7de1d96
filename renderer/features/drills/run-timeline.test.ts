import { expect, test } from 'vitest';
import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
import { testPartition, testTopic, testClusterView } from '../../state/fixtures.test-data.ts';
import { RunReplay } from './run-timeline.ts';

const topic = 'drill-payments';

function aRun(changes: Partial<DrillRunRecord>): DrillRunRecord {
  return {
    runId: 'r',
    drill: 'leader-crash',
    title: 'A leader dies',
    seed: 1,
    state: 'passed',
    startedWallMs: 0,
    originMs: 0,
    elapsedMs: 1_000,
    narration: '',
    steps: [],
    samples: [],
    marks: [],
    topics: [topic],
    verdict: null,
    source: '',
    profile: 'laptop',
    brokers: 3,
    snapshot: testClusterView(),
    deltas: [],
    events: [],
    ...changes,
  };
}

test("a replay ignores an earlier run's topic of the same name until the drill creates the topic", () => {
  const left = { ...testTopic(topic, 1), topicId: 'of the run before' };
  const replay = new RunReplay(
    aRun({
      snapshot: testClusterView({
        topics: [left, testTopic('orders', 1)],
        partitions: [testPartition(topic, 0), testPartition('orders', 0)],
      }),
      deltas: [
        { atMs: 100, delta: { number: 1, removedTopics: [topic] } },
        { atMs: 200, delta: { number: 2, topics: [testTopic(topic, 1)], partitions: [testPartition(topic, 0)] } },
      ],
    }),
  );
  expect([...replay.at(0).partitions.keys()]).toEqual(['orders']);
  expect(replay.at(300).partitions.get(topic)).toHaveLength(1);
});
