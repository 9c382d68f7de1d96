// Runs every pair of operations from two processes. The result must be that of running the accepted ones in some order.

import { expect, test } from 'vitest';
import { Laptop } from './laptop.ts';
import { stoppedClusterExamples, type Example } from './operations.ts';

const serialStates = new Map<string, string>();
const succeeds = (work: Promise<unknown>) =>
  work.then(
    () => true,
    () => false,
  );

/** Returns the state after the operations have run one after the other, or a text that equals no state if one fails. */
async function runInOrder(examples: readonly Example[]): Promise<string> {
  const key = examples.map(({ title }) => title).join();
  if (!serialStates.has(key)) {
    const laptop = await Laptop.create();
    const results = [];
    for (const { run } of examples) results.push(await laptop.settle(succeeds(run(laptop.launch().api))));
    serialStates.set(key, results.includes(false) ? 'refused' : laptop.snapshot());
  }
  return serialStates.get(key) ?? '';
}

async function countWrites({ run }: Example): Promise<number> {
  const laptop = await Laptop.create();
  let count = 0;
  await laptop.settle(run(laptop.launch(() => count++).api));
  return count;
}

/** Returns the writes at which the second operation begins. HIGHWATER_EVERY_WRITE=1 selects all of them. */
function chooseWrites(count: number): number[] {
  if (process.env['HIGHWATER_EVERY_WRITE'] === '1') return [...Array(count).keys()];
  return [1, Math.floor(count / 2), count - 2];
}

test.each(stoppedClusterExamples)('no operation of another process disturbs $title', async (first) => {
  for (const write of chooseWrites(await countWrites(first))) {
    for (const second of stoppedClusterExamples) {
      const laptop = await Laptop.create();
      const other = laptop.launch();
      let count = 0;
      let secondResult = Promise.resolve(false);
      const { api } = laptop.launch(() => {
        if (count++ === write) secondResult = succeeds(second.run(other.api));
      });
      const results = [await laptop.settle(succeeds(first.run(api))), await laptop.settle(secondResult)];
      const accepted = [first, second].filter((_, index) => results[index]);
      const context = `${second.title} at write ${write}`;
      expect(accepted, context).not.toEqual([]);
      const reversed = await runInOrder(accepted.toReversed());
      const state = laptop.snapshot();
      expect(state, context).toBe(state === reversed ? reversed : await runInOrder(accepted));
    }
  }
});
