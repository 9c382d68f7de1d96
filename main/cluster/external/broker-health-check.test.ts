import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { BrokerHealthCheck } from './broker-health-check.ts';

function start(responseMs: () => number | null) {
  const world = new SimulatedWorld({ seed: 1 });
  const { clock } = world.runtimeFor(1);
  const changes: boolean[] = [];
  const healthCheck: BrokerHealthCheck = new BrokerHealthCheck({
    clock,
    ping: () =>
      new Promise<void>((resolve) => {
        const delayMs = responseMs();
        if (delayMs !== null) clock.at(clock.monotonicMs() + delayMs, resolve);
      }),
    intervalMs: () => 1500,
    onChange: (id) => changes.push(healthCheck.isUnresponsive(id)),
  });
  healthCheck.setBrokers([1]);
  return { world, changes, healthCheck };
}

test('a broker with a slow first connection is not reported as unresponsive', async () => {
  let count = 0;
  // The first request waits for TCP, TLS and SASL over a slow link. Later ones are fast.
  const { world, changes, healthCheck } = start(() => (count++ === 0 ? 6000 : 200));
  await world.runFor(20_000);
  expect(changes).toEqual([]);
  expect(healthCheck.lastResponseWallMs(1)).not.toBeNull();
});

test('reports a frozen broker as unresponsive within 5 s, but allows 10 s for a broker’s first response', async () => {
  const state = { answers: true };
  const known = start(() => (state.answers ? 10 : null));
  await known.world.runFor(5000);
  state.answers = false;
  await known.world.runFor(5000);
  expect(known.changes).toEqual([true]);
  const never = start(() => null);
  await never.world.runFor(9000);
  expect(never.changes).toEqual([]);
  await never.world.runFor(2000);
  expect(never.changes).toEqual([true]);
});
