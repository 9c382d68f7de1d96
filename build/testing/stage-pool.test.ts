import { expect, onTestFinished, test, vi } from 'vitest';
import { runInPool, type PooledStage } from './stage-pool.mjs';

/** Runs the stages in a pool of two on a fake clock, and returns the second at which each one started. */
async function findStarts(plans: Record<string, Partial<PooledStage>>): Promise<Record<string, number>> {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const stages = Object.entries(plans).map(([name, plan]) => ({ name, seconds: 0, load: 1, after: [], ...plan }));
  const starts: Record<string, number> = {};
  const run = runInPool(stages, 2, (name) => {
    starts[name] = Date.now() / 1000;
    return new Promise((resolve) => setTimeout(resolve, 1000 * (plans[name]?.seconds ?? 0)));
  });
  await Promise.all([run, vi.runAllTimersAsync()]);
  return starts;
}

test('the longest stages start first, and the next one starts as soon as there is room', async () => {
  const starts = await findStarts({ format: { seconds: 1 }, lint: { seconds: 3 }, unit: { seconds: 9 } });
  expect(starts).toEqual({ unit: 0, lint: 0, format: 3 });
});

test('a short stage starts first if a long one waits for it', async () => {
  const starts = await findStarts({
    lint: { seconds: 3 },
    unit: { seconds: 4 },
    build: { seconds: 1 },
    pages: { seconds: 9, after: ['build'] },
  });
  expect(starts).toEqual({ build: 0, unit: 0, pages: 1, lint: 4 });
});

test('a stage that exceeds the capacity runs alone, and does not wait for a stage outside the run', async () => {
  const starts = await findStarts({ pages: { seconds: 9, load: 3, after: ['build'] }, lint: { seconds: 3 } });
  expect(starts).toEqual({ pages: 0, lint: 9 });
});
