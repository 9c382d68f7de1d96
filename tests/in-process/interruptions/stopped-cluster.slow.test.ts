// Ends every operation on a stopped cluster after each of its disk writes, and fails each write with a full disk. The
// witness is the content of all files: it must equal that before the operation, or that after an undisturbed one.

import { expect, test } from 'vitest';
import { operationKinds } from '../../../main/cluster/operations/operation-kinds.ts';
import { DiskError } from '../../../main/runtime/runtime.ts';
import { Laptop } from './laptop.ts';
import type { WriteObserver } from './observed-disk.ts';
import { runningClusterKinds, stoppedClusterExamples, type Example } from './operations.ts';

function killAfter(writes: number): WriteObserver {
  return () => {
    if (writes-- <= 0) throw new Error('killed');
  };
}

function fillDiskAfter(writes: number): WriteObserver {
  return (needsSpace) => {
    if (needsSpace && writes-- <= 0) throw new DiskError('no-space', '/home', 'no space left on the disk');
  };
}

async function attempt({ run }: Example, beforeWrite?: WriteObserver) {
  const laptop = await Laptop.create();
  const { api, end } = laptop.launch(beforeWrite);
  const error = await laptop.settle(
    run(api).then(
      () => null,
      (thrown: Error & { code?: string }) => thrown,
    ),
  );
  end();
  return { laptop, error };
}

async function recordStates(example: Example) {
  const writes: boolean[] = [];
  const { laptop, error } = await attempt(example, (needsSpace) => writes.push(needsSpace));
  expect(error).toBeNull();
  const [before, after] = [(await Laptop.create()).snapshot(), laptop.snapshot()];
  expect(after).not.toBe(before);
  expect(after).toContain('a file of the user');
  return { before, after, writes };
}

test('every kind of operation has an example', () => {
  // An experiment writes nothing but its entry. tests/processes/clusters/interruptions.test.ts kills one.
  // tests/processes/services/start-clean.test.ts interrupts `clean`.
  const covered = ['experiment', 'clean', ...stoppedClusterExamples.map(({ kind }) => kind), ...runningClusterKinds];
  expect(new Set(covered)).toEqual(new Set(Object.keys(operationKinds)));
});

test.each(stoppedClusterExamples)('after a kill at any write, $title is finished or undone', async (example) => {
  const { before, after, writes } = await recordStates(example);
  for (const count of writes.keys()) {
    const { laptop } = await attempt(example, killAfter(count));
    const interrupted = laptop.snapshot();
    // The recovery is interrupted too.
    await laptop.reopen(killAfter(count % 3)).catch(() => undefined);
    const wasPending = laptop.snapshot().includes('/operation.');
    const { workspaces, notices = [], damaged } = await laptop.reopen();
    const state = laptop.snapshot();
    expect(state, `write ${count}`).toBe(state === before ? before : after);
    expect(damaged).toEqual([]);
    if (!wasPending || interrupted.match(/operation\.\w+/g)?.join() === 'operation.duplicate') continue;
    const said = [...notices, ...workspaces.map(({ obstacle }) => obstacle?.text)].join();
    expect(said, `write ${count}`).toContain(state === before ? 'has been undone' : 'has been finished');
  }
});

test.each(stoppedClusterExamples)('with a full disk at any write, $title reports its outcome', async (example) => {
  const { before, after, writes } = await recordStates(example);
  for (const count of writes.filter(Boolean).keys()) {
    const { laptop, error } = await attempt(example, fillDiskAfter(count));
    const isUnfinished = error?.code === 'OPERATION_UNFINISHED';
    if (isUnfinished) await laptop.reopen();
    expect(laptop.snapshot(), `write ${count}`).toBe(isUnfinished ? after : before);
    expect(error?.message).toContain('no space left');
  }
});

test.each(stoppedClusterExamples.filter(({ kind }) => ['delete', 'deleteCheckpoint', 'reset'].includes(kind)))(
  '$title needs no free space',
  async ({ run }) => {
    const laptop = await Laptop.create();
    laptop.write('shop/node-1/orders-0/1.log', 'x'.repeat(10_000));
    const disk = laptop.world.disk(1);
    disk.capacityBytes = disk.usedBytes;
    await laptop.settle(run(laptop.launch().api));
    expect(disk.usedBytes).toBeLessThan(disk.capacityBytes);
  },
);

test.each(stoppedClusterExamples.filter(({ kind }) => /duplicate|save|restore/i.test(kind)))(
  '$title is refused if it would fill the disk',
  async ({ run }) => {
    const laptop = await Laptop.create();
    const before = laptop.snapshot();
    const disk = laptop.world.disk(1);
    disk.capacityBytes = disk.usedBytes + 100_000;
    const refusal = await laptop.settle(run(laptop.launch().api).catch((error: unknown) => error));
    expect(refusal).toMatchObject({ code: 'NO_SPACE', message: expect.stringContaining('is free') });
    expect(laptop.snapshot()).toBe(before);
  },
);
