import { expect, test } from 'vitest';
import { runInTimeSlices } from './time-slices.ts';
import { SimulatedWorld } from './simulated/simulated-world.ts';

/** Sets up a clock on which each step of work takes `stepMs`. */
function setUp(stepMs: number) {
  const world = new SimulatedWorld({ seed: 1 });
  const { clock: simulated } = world.runtimeFor(1);
  let workedMs = 0;
  const done: string[] = [];
  const clock = { ...simulated, monotonicMs: () => simulated.monotonicMs() + workedMs };
  const work = function* (name: string, steps: number): Generator {
    for (let step = 1; step <= steps; step++) {
      workedMs += stepMs;
      yield done.push(`${name}${step}`);
    }
  };
  return { world, clock, done, work };
}

test('work that fits in one time slice completes synchronously', () => {
  const { clock, done, work } = setUp(1);
  expect(runInTimeSlices(clock, work('a', 3))).toBeUndefined();
  expect(done).toEqual(['a1', 'a2', 'a3']);
});

test('a long task yields to other callbacks and alternates with other long tasks', async () => {
  const { world, clock, done, work } = setUp(4);
  const first = runInTimeSlices(clock, work('a', 5));
  clock.soon(() => done.push('somebody else'));
  const second = runInTimeSlices(clock, work('b', 3));
  expect(done).toEqual(['a1', 'a2', 'b1']);
  await world.settle(Promise.all([first, second]));
  expect(done).toEqual(['a1', 'a2', 'b1', 'a3', 'a4', 'somebody else', 'b2', 'b3', 'a5']);
});

test('a time slice ends after stepsPerSlice steps if the clock does not advance', async () => {
  const { world, clock, done, work } = setUp(0);
  const rest = runInTimeSlices(clock, work('a', 5), 2);
  expect(done).toEqual(['a1', 'a2']);
  await world.settle(Promise.resolve(rest));
  expect(done).toHaveLength(5);
});

test('a failing task rejects its own promise without affecting other tasks', async () => {
  const { world, clock, done, work } = setUp(10);
  const failing = function* (): Generator {
    yield* work('a', 2);
    throw new Error('the disk is gone');
  };
  const failed = Promise.resolve(runInTimeSlices(clock, failing())).catch((error: unknown) => String(error));
  const other = runInTimeSlices(clock, work('b', 2));
  expect(await world.settle(failed)).toBe('Error: the disk is gone');
  await world.settle(Promise.resolve(other));
  expect(done).toEqual(['a1', 'b1', 'a2', 'b2']);
});
