import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { DeferredWriteQueue } from './deferred-writes.ts';

function setUp() {
  const world = new SimulatedWorld({ seed: 1 });
  const writes = new DeferredWriteQueue(world.runtimeFor(1).clock);
  let written = 0;
  const add = (count: number): void => {
    for (let index = 0; index < count; index++) writes.add({ writeDeferred: () => void written++ });
  };
  return { world, add, written: () => written };
}

test('deferred writes run after one second, including those added after the queue has drained', async () => {
  const { world, add, written } = setUp();
  for (const total of [100, 200]) {
    add(100);
    await world.runFor(900);
    expect(written()).toBe(total - 100);
    await world.runFor(400);
    expect(written()).toBe(total);
  }
});

test('postpones queued file writes while new ones keep arriving in bulk', async () => {
  const { world, add, written } = setUp();
  for (let step = 0; step < 30; step++) {
    add(100);
    await world.runFor(100);
  }
  expect(written()).toBe(0);
  await world.runFor(6000);
  expect(written()).toBe(3000);
});
