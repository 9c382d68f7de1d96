import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { buildTestClusterShape, buildTestTopic } from '../../../main/contract/cluster-shape.test-kit.ts';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import type { FixAction } from '../../../main/contract/findings.ts';
import { applyFix } from './apply-fix.ts';
import { listFixSteps } from './fix-steps.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const shapeOf = (partitions: Parameters<typeof buildTestTopic>[1], minimum = '1') =>
  buildTestClusterShape({
    topics: [{ ...buildTestTopic('t', partitions, { 'min.insync.replicas': minimum }), topicId: 'id' }],
  });
const actions: FixAction[] = [
  { kind: 'move-replicas', moves: [{ topic: 't', partition: 0, replicas: [1, 2, 3] }] },
  { kind: 'set-topic-settings', topic: 't', settings: { 'min.insync.replicas': '2' } },
];

/** Applies the fix until its reassignment has been in progress for ten minutes. */
async function startFix() {
  const shape = shapeOf([[1]]);
  const cluster = { shape, alterations: [] as unknown[] };
  async function request(endpoint: string, input: unknown): Promise<unknown> {
    if (endpoint === 'check.shape') return cluster.shape;
    if (endpoint === 'partitions.move') {
      cluster.shape = shapeOf([{ replicas: [1, 2, 3], inSyncReplicas: [1], move: { adding: [2, 3], removing: [] } }]);
      return { refused: [] };
    }
    cluster.alterations.push(input);
    cluster.shape = shapeOf([[1, 2, 3]], '2');
    return null;
  }
  const outcome = applyFix({ request } as Pick<EngineTransport, 'request'>, {
    shape,
    steps: listFixSteps(shape, actions, 't'),
  }).then(() => 'applied', String);
  await vi.advanceTimersByTimeAsync(600_000);
  return { cluster, outcome };
}

test('the minimum ISR rises only after the reassignment, bound to the topic id and the previewed value', async () => {
  const { cluster, outcome } = await startFix();
  expect(cluster.alterations).toEqual([]);
  cluster.shape = shapeOf([[1, 2, 3]]);
  await vi.runAllTimersAsync();
  expect(await outcome).toBe('applied');
  expect(cluster.alterations).toMatchObject([
    { previewed: { topics: [{ topicId: 'id' }], configs: [{ value: '1' }] } },
  ]);
});

test('a canceled reassignment ends the fix without raising the minimum ISR', async () => {
  const { cluster, outcome } = await startFix();
  cluster.shape = shapeOf([[1]]);
  await vi.runAllTimersAsync();
  expect(await outcome).toContain('no further step was taken');
  expect(cluster.alterations).toEqual([]);
});
