import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { JobRunner } from '../../cluster/operations/job-runner.ts';
import { SavedJobs } from '../../cluster/operations/saved-jobs.ts';
import type { InputOf } from '../../contract/contract.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { summarizeJob } from '../common/job-words.ts';
import type { Request } from './record-job.ts';
import { runGeneration, startGeneration } from './run-generation.ts';

const plan = {
  value: { kind: 'template', template: 'x' },
  key: { kind: 'none' },
  keyCount: 1,
  skew: 'even',
  seed: '1',
} as const;
const options = { topic: 'orders', plan, partitioner: 'murmur2', previewed: {}, perSecond: 100, forMs: null } as const;
const clock: Clock = {
  wallMs: () => Date.now(),
  monotonicMs: () => Date.now(),
  at(deadlineMs, action) {
    const timer = setTimeout(action, deadlineMs - Date.now());
    return { cancel: () => clearTimeout(timer) };
  },
  soon: (action) => clock.at(Date.now(), action),
};

/** `interfere` can delay or fail a request, whose number it receives. */
function createCluster(interfere: (call: number) => unknown = () => null) {
  const runner = new JobRunner();
  const jobs = new SavedJobs({
    runtime: { random: seededRandom(1) },
    runner,
    store: null,
    clusterId: () => null,
    push: () => undefined,
  });
  const starts: number[] = [];
  const request = async (_: string, { from, count, atLeastMs }: InputOf<'messages.generate'>) => {
    await interfere(starts.push(from));
    if (atLeastMs > 0) await pause(clock, atLeastMs);
    return { written: count, failed: 0, bytes: count, problem: null };
  };
  return { runner, jobs, clock, starts, request: request as Request };
}

const failAt = (failing: number, code: string) => (call: number) =>
  call === failing && Promise.reject(new ClusterError(code, 'refused'));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a generator writes at the requested rate for the requested duration, and numbers records consecutively', async () => {
  const cluster = createCluster();
  await startGeneration(cluster, { ...options, forMs: 2000 });
  await vi.advanceTimersByTimeAsync(1900);
  expect(cluster.jobs.list()).toMatchObject([{ state: 'running', measuredPerSecond: 100 }]);
  await vi.advanceTimersByTimeAsync(1000);
  expect(cluster.jobs.list()).toMatchObject([{ state: 'done', written: 200 }]);
  expect(cluster.starts).toEqual([0, 1, 51, 101, 151]);
});

test("a generator without a partitioner keeps the one that the topic's keys prove", async () => {
  const cluster = createCluster();
  const request = vi.fn((name: string, input: InputOf<'messages.generate'>) =>
    name === 'messages.keyPlacement'
      ? Promise.resolve({ detected: 'crc32' })
      : cluster.request('messages.generate', input),
  );
  await startGeneration(
    { ...cluster, request: request as Request },
    { ...options, partitioner: undefined, forMs: 500 },
  );
  await vi.advanceTimersByTimeAsync(1000);
  expect(new Set(request.mock.calls.slice(1).map(([, input]) => input.partitioner))).toEqual(new Set(['crc32']));
  expect(cluster.jobs.list()).toMatchObject([{ state: 'done', options: { partitioner: 'crc32' } }]);
});

test('a generator does not start if its first request is rejected', async () => {
  const cluster = createCluster(failAt(1, 'CLUSTER_UNREACHABLE'));
  await expect(startGeneration(cluster, options)).rejects.toThrow('refused');
  expect(cluster.jobs.list()).toEqual([]);
});

test('a generator continues after a later rejection, until another one for its topic replaces it', async () => {
  const cluster = createCluster(failAt(3, 'CLUSTER_UNREACHABLE'));
  await startGeneration(cluster, options);
  await vi.advanceTimersByTimeAsync(2900);
  await Promise.all([startGeneration(cluster, options), vi.advanceTimersByTimeAsync(1000)]);
  expect(cluster.jobs.list()).toMatchObject([{ state: 'done', failed: 50, written: 251 }, { state: 'running' }]);
});

test.each(['WORKSPACE_STOPPED', 'PREVIEW_OUTDATED', 'READ_ONLY'])(
  'a generator does not retry after %s',
  async (code) => {
    const cluster = createCluster(failAt(2, code));
    await startGeneration(cluster, options);
    await vi.advanceTimersByTimeAsync(5000);
    expect(cluster.starts).toHaveLength(2);
    expect(cluster.jobs.list()).toMatchObject([{ state: 'stopped', problem: { code } }]);
  },
);

test('a closing cluster gives up a request that hangs, and the generator continues after its records', async () => {
  const cluster = createCluster((call) => call === 2 && new Promise(() => undefined));
  await startGeneration(cluster, options);
  await Promise.all([cluster.runner.stop(), vi.advanceTimersByTimeAsync(2000)]);
  const job = cluster.jobs.requireStopped('generation', cluster.jobs.list()[0]?.id ?? '');
  expect(summarizeJob(job).account).toEqual(['1 record written.', '50 more records may have been written.']);
  await runGeneration(cluster, job, job.id);
  expect(cluster.starts).toEqual([0, 1, 51]);
});

test('the rate of a generator becomes unknown while a request hangs', async () => {
  const cluster = createCluster((call) => call === 4 && new Promise(() => undefined));
  await startGeneration(cluster, options);
  await vi.advanceTimersByTimeAsync(7000);
  expect(cluster.jobs.list()).toMatchObject([{ written: 101, measuredPerSecond: null }]);
});
