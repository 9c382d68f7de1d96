// Runs long tasks in short time slices, so that the event loop can handle heartbeats, client requests and Raft traffic
// in between. A task's first slice runs immediately. Unfinished tasks then share 8 ms per event-loop iteration. Each
// Clock has its own task queue, so simulated nodes in one process do not share one.

import type { Clock } from './runtime.ts';

const sliceMs = 8;
/** The length of a new task's first time slice if other tasks are already queued. */
const contendedSliceMs = 2;

type Task = {
  readonly steps: Iterator<unknown>;
  readonly stepsPerSlice: number;
  resolve(): void;
  reject(error: unknown): void;
};

const queueByClock = new WeakMap<Clock, Task[]>();

/**
 * Runs an iterator's steps in time slices. Other code runs between slices, and may change any state that the steps
 * read. Returns undefined instead of a promise if the first slice finishes the work.
 *
 * `stepsPerSlice` also ends a slice after that many steps. Simulated tests need this limit, because their clock does
 * not advance while code runs.
 */
export function runInTimeSlices(
  clock: Clock,
  steps: Iterable<unknown>,
  stepsPerSlice = Infinity,
): Promise<void> | undefined {
  const left = steps[Symbol.iterator]();
  const isContended = (queueByClock.get(clock)?.length ?? 0) > 0;
  const endMs = clock.monotonicMs() + (isContended ? contendedSliceMs : sliceMs);
  if (runSlice(clock, left, stepsPerSlice, endMs)) return undefined;
  return new Promise((resolve, reject) => enqueue(clock, { steps: left, stepsPerSlice, resolve, reject }));
}

/** Ends `steps` early, before the first step at which `isWanted` returns false. */
export function* stepsWhile(isWanted: () => boolean, steps: Iterable<unknown>): Generator {
  const left = steps[Symbol.iterator]();
  while (isWanted() && left.next().done !== true) yield;
}

function enqueue(clock: Clock, work: Task): void {
  const waiting = queueByClock.get(clock);
  if (waiting !== undefined) return void waiting.push(work);
  queueByClock.set(clock, [work]);
  clock.soon(() => runQueuedTasks(clock));
}

/**
 * Runs queued tasks until `sliceMs` has passed or each task has had one slice. An unfinished task moves to the back of
 * the queue.
 */
function runQueuedTasks(clock: Clock): void {
  const waiting = queueByClock.get(clock) ?? [];
  const endMs = clock.monotonicMs() + sliceMs;
  for (let count = waiting.length; count > 0 && clock.monotonicMs() < endMs; count--) {
    const work = waiting.shift();
    if (work === undefined) break;
    try {
      if (runSlice(clock, work.steps, work.stepsPerSlice, endMs)) work.resolve();
      else waiting.push(work);
    } catch (error) {
      work.reject(error);
    }
  }
  if (waiting.length === 0) queueByClock.delete(clock);
  else clock.soon(() => runQueuedTasks(clock));
}

/** Runs one time slice. Returns true if the iterator has finished. */
function runSlice(clock: Clock, steps: Iterator<unknown>, stepsMax: number, endMs: number): boolean {
  let count = 0;
  do {
    if (steps.next().done === true) return true;
  } while (++count < stepsMax && clock.monotonicMs() < endMs);
  return false;
}
