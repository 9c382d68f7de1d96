import { expect, test } from 'vitest';
import type { ClusterShapeTopic } from '../../contract/cluster-shape.ts';
import type { JobOf, JobView } from '../../contract/job-views.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { summarizeMoveJob } from '../common/move-job-words.ts';
import { JobRunner } from '../operations/job-runner.ts';
import { SavedJobs } from '../operations/saved-jobs.ts';
import { StoppedMoveReader } from './stopped-moves.ts';

const interrupted: JobOf<'move'> = {
  kind: 'move',
  id: 'a',
  clusterId: null,
  state: 'running',
  problem: null,
  topics: [{ topic: 'm3', topicId: 'id' }],
  isFix: false,
  lowered: [],
  moves: [{ topic: 'm3', partition: 0, before: [1], replicas: [2], status: 'accepted' }],
  settings: [],
  isRestoring: false,
  bytesPerSecond: 300_000,
  limitedBefore: [],
};

/** Opens a connection after a launch that ended during the move. The cluster has finished the move since. */
function relaunch(job = interrupted) {
  const world = new SimulatedWorld({ seed: 1 });
  const runtime = world.runtimeFor(1);
  const state = { stored: [job] as readonly JobView[], replicas: [2], isThrottled: false, isReachable: true, reads: 0 };
  const store = { read: () => state.stored, write: (jobs: readonly JobView[]) => void (state.stored = jobs) };
  const jobs = new SavedJobs({ runtime, runner: new JobRunner(), store, clusterId: () => null, push() {} });
  new StoppedMoveReader({
    clock: runtime.clock,
    jobs,
    isThrottled: () => state.isThrottled,
    async readTopics() {
      state.reads++;
      if (!state.isReachable) throw new Error('the cluster is unreachable');
      const partitions = [{ replicas: state.replicas, inSyncReplicas: state.replicas, move: null }];
      return new Map([['m3', { partitions } as unknown as ClusterShapeTopic]]);
    },
  }).start();
  function describe(): string {
    const [shown] = jobs.list();
    const { title = '', account = [] } = shown?.kind === 'move' ? summarizeMoveJob(shown) : {};
    return [`${title}.`, ...account].join(' ');
  }
  return { world, state, describe };
}

test('an interrupted job is done once its move has ended and its throttle is removed', async () => {
  const { world, state, describe } = relaunch();
  state.isThrottled = true;
  await world.runFor(60_000);
  expect(state.stored).not.toMatchObject([{ state: 'done' }]);
  state.isThrottled = false;
  await world.runFor(3000);
  expect(describe()).toBe('The move of m3 has ended. The replicas of m3-0 have moved.');
  expect(state.stored).toMatchObject([{ state: 'done', problem: null }]);
  const { reads } = state;
  await world.runFor(60_000);
  expect(state.reads).toBe(reads);
});

test('a move that could not be read back is described in the past tense', async () => {
  const { world, state, describe } = relaunch();
  state.isReachable = false;
  await world.runFor(60_000);
  expect(describe()).toMatch(/^The job that moves m3 was stopped\. The move of m3-0 was started, and /);
  expect(describe()).not.toMatch(/is not finished|finishes it|removes the throttle of/);
  state.isReachable = true;
  await world.runFor(3000);
  expect(state.stored).toMatchObject([{ state: 'done' }]);
});

test('a job with a step left stays stopped, and reports the end of its move', async () => {
  const setting = { topic: 'm3', name: 'min.insync.replicas', before: '1', after: '2', status: 'left' } as const;
  const settings = [{ ...setting, wasInherited: false, isInherited: false }];
  const { world, state, describe } = relaunch({ ...interrupted, settings });
  await world.runFor(3000);
  expect(state.stored).toMatchObject([{ state: 'stopped' }]);
  expect(describe()).toMatch(/^The job that moves m3 is not finished\./);
  expect(describe()).toContain('has yet to be set to 2. The replicas of m3-0 have moved.');
  expect(describe()).not.toContain('throttle');
});

test('a move that was cancelled in the meantime does not complete its job', async () => {
  const { world, state, describe } = relaunch();
  state.replicas = [1];
  await world.runFor(60_000);
  expect(state.stored).toMatchObject([{ state: 'stopped' }]);
  expect(describe()).toContain('The move of m3-0 was cancelled.');
});
