import { expect, test } from 'vitest';
import type { FirstTopic } from '../../cluster/topics/first-topic.ts';
import { planClean } from './plan-clean.ts';

const brokers = ['a', 'a', 'b'].map((rack, index) => ({ id: index + 1, rack }));

test.each<[Omit<FirstTopic, 'name'>, number[][], number[][] | null]>([
  [{ partitions: 3, replicationFactor: 1 }, [[1], [2]], null],
  [
    { replicationFactor: 2 },
    [[1], [3]],
    [
      [1, 3],
      [3, 1],
    ],
  ],
  [{ replicationFactor: 1 }, [[2, 1, 3]], [[2]]],
  [{ replicaAssignment: [[3], [1], [2]] }, [[1], [1]], [[3], [1]]],
])('a topic that should have %j keeps its log, and its replicas %j become %j', (wanted, assignment, reassignment) => {
  const { topics } = planClean([{ name: 'orders', topicId: '', assignment }], [{ name: 'orders', ...wanted }], brokers);
  expect(topics).toMatchObject([{ recreation: null, reassignment }]);
});

test('only a topic with too many partitions is created again', () => {
  const existing = [{ name: 'orders', topicId: '', assignment: [[1], [2]] }];
  const { topics } = planClean(existing, [{ name: 'orders', partitions: 1, replicationFactor: 2 }], brokers);
  expect(topics).toMatchObject([{ recreation: 'it has 2 partitions instead of 1', reassignment: null }]);
});
