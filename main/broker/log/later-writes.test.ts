import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { LaterWrites } from './later-writes.ts';

function setUp() {
  const world = new SimulatedWorld({ seed: 1 });
  const writes = new LaterWrites(world.runtimeFor(1).clock);
  let written = 0;
  const add = (count: number): void => {
    for (let index = 0; index < count; index++) writes.add({ writeLate: () => void written++ });
  };
  return { world, add, written: () => written };
}

test('files follow a second later, also those of a log that comes when all others are written', async () => {
  const { world, add, written } = setUp();
  for (const total of [100, 200]) {
    add(100);
    await world.runFor(900);
    expect(written()).toBe(total - 100);
    await world.runFor(400);
    expect(written()).toBe(total);
  }
});

test('a flood of new logs is waited out, and then all get their files', async () => {
  const { world, add, written } = setUp();
  for (let step = 0; step < 30; step++) {
    add(100);
    await world.runFor(100);
  }
  expect(written()).toBe(0);
  await world.runFor(6000);
  expect(written()).toBe(3000);
});
