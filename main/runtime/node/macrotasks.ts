// Runs steps one at a time and drains all microtasks between them. The simulation's scheduler is built on this.

/**
 * The number of `step` calls queued per event-loop iteration, each in its own `setImmediate`. They are batched because
 * an iteration costs more than a typical call.
 */
const stepsPerIteration = 64;

/**
 * Calls `step` until it returns false, each time in its own macrotask. Node drains promises and ticks between
 * immediates, so each step sees all effects of the previous one.
 */
export function repeatInMacrotasks(step: () => boolean): Promise<void> {
  return new Promise((resolve, reject) => {
    let done = false;
    const runOne = (): void => {
      if (done) return;
      try {
        if (step()) return;
        done = true;
        resolve();
      } catch (error) {
        done = true;
        reject(error instanceof Error ? error : new Error(String(error)));
      }
    };
    const queueBatch = (): void => {
      if (done) return;
      for (let index = 0; index < stepsPerIteration; index++) setImmediate(runOne);
      setImmediate(queueBatch);
    };
    queueBatch();
  });
}
