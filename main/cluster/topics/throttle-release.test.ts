import { expect, it } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ThrottleRemover } from './throttle-release.ts';

function start(remembered: readonly string[] = []) {
  const world = new SimulatedWorld({ seed: 1 });
  const state = {
    moving: new Set<string>(),
    released: [] as string[],
    isReachable: true,
    onRelease: (): void => undefined,
  };
  const release = new ThrottleRemover({
    clock: world.runtimeFor(1).clock,
    remembered,
    listReassigningTopics: () =>
      state.isReachable ? Promise.resolve(state.moving) : Promise.reject(new Error('nobody answers')),
    release: (topic, moving) => {
      state.released.push(`${topic} beside ${moving.size}`);
      state.onRelease();
      return Promise.resolve();
    },
  });
  return { world, state, release };
}

it('a throttle is released when its reassignment finishes', async () => {
  const { world, state, release } = start();
  for (const topic of ['orders', 'payments']) {
    release.onThrottleSet(topic);
    state.moving.add(topic);
    release.onReassignmentRequested(topic);
  }
  await world.runFor(5000);
  expect(state.released).toEqual([]);
  state.moving.delete('orders');
  await world.runFor(1500);
  expect(state.released).toEqual(['orders beside 1']);
  state.moving.clear();
  await world.runFor(1500);
  expect(state.released).toEqual(['orders beside 1', 'payments beside 0']);
});

it('a throttle is removed after 30 s if no reassignment is requested for the topic', async () => {
  const { world, state, release } = start();
  release.onThrottleSet('orders');
  await world.runFor(20_000);
  expect(state.released).toEqual([]);
  await world.runFor(15_000);
  expect(state.released).toEqual(['orders beside 0']);
});

it('a throttle set before the app restarted is removed once the cluster responds', async () => {
  const { world, state } = start(['orders']);
  state.isReachable = false;
  await world.runFor(5000);
  expect(state.released).toEqual([]);
  state.isReachable = true;
  await world.runFor(1500);
  expect(state.released).toEqual(['orders beside 0']);
});

it('does not forget a new throttle that is set during the removal of the old one', async () => {
  const { world, state, release } = start();
  const move = (): void => {
    release.onThrottleSet('orders');
    release.onReassignmentRequested('orders');
  };
  state.onRelease = () => {
    state.onRelease = () => undefined;
    move();
  };
  move();
  await world.runFor(5000);
  expect(state.released).toEqual(['orders beside 0', 'orders beside 0']);
});

it('a closed ThrottleRemover removes no throttles', async () => {
  const { world, state, release } = start(['orders']);
  release.close();
  await world.runFor(5000);
  expect(state.released).toEqual([]);
});
