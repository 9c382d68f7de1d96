import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { BrokerHealthCheck } from './broker-health-check.ts';

function start(responseMs: () => number | null) {
  const world = new SimulatedWorld({ seed: 1 });
  const { clock } = world.runtimeFor(1);
  const told: boolean[] = [];
  const pulse: BrokerHealthCheck = new BrokerHealthCheck({
    clock,
    ask: () =>
      new Promise<void>((resolve) => {
        const takes = responseMs();
        if (takes !== null) clock.at(clock.monotonicMs() + takes, resolve);
      }),
    everyMs: () => 1500,
    onChange: (id) => told.push(pulse.isSilent(id)),
  });
  pulse.follow([1]);
  return { world, told, pulse };
}

test('a broker with a slow first connection is not reported as unresponsive', async () => {
  let count = 0;
  // The first request waits for TCP, TLS and SASL over a slow link. Later ones are fast.
  const { world, told, pulse } = start(() => (count++ === 0 ? 6000 : 200));
  await world.runFor(20_000);
  expect(told).toEqual([]);
  expect(pulse.lastResponseWallMs(1)).not.toBeNull();
});

test('a broker is reported as unresponsive within 5 s of freezing, or after 10 s if it never responded', async () => {
  const state = { answers: true };
  const known = start(() => (state.answers ? 10 : null));
  await known.world.runFor(5000);
  state.answers = false;
  await known.world.runFor(5000);
  expect(known.told).toEqual([true]);
  const never = start(() => null);
  await never.world.runFor(9000);
  expect(never.told).toEqual([]);
  await never.world.runFor(2000);
  expect(never.told).toEqual([true]);
});
