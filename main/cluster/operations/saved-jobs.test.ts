import { expect, test } from 'vitest';
import type { JobDetails, JobView } from '../../contract/job-views.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { JobRunner } from './job-runner.ts';
import { SavedJobs } from './saved-jobs.ts';

const details = {} as JobDetails<'records'>;
const fail = () => Promise.reject(new Error('denied'));

/** Opens the same connection in two apps. */
function openTwice() {
  let stored: readonly JobView[] = [];
  const store = { read: () => stored, write: (jobs: readonly JobView[]) => void (stored = jobs) };
  const open = (seed: number) => {
    const runtime = { random: seededRandom(seed) };
    return new SavedJobs({ runtime, runner: new JobRunner(), store, clusterId: () => null, push() {} });
  };
  return { store, first: open(1), second: open(2) };
}

test('two apps on one connection keep each other’s jobs', async () => {
  const { store, first, second } = openTwice();
  expect([first.list(), second.list()]).toEqual([[], []]);
  const ids = [first.start('records', details, fail), second.start('records', details, fail)];
  await expect.poll(() => store.read()).toMatchObject(ids.map((id) => ({ id, state: 'stopped' })));
});

test('a job that another app has finished cannot be continued again', async () => {
  const { first, second } = openTwice();
  const id = first.start('records', details, fail);
  await first.stop(id);
  second.start('records', details, () => Promise.resolve(), id);
  await second.stop(id);
  expect(() => first.start('records', details, fail, id)).toThrow('another Highwater app has changed this job');
  expect(first.list()).toMatchObject([{ id, state: 'done' }]);
});
