import { expect, test } from 'vitest';
import type { SchedulerReading } from '../../runtime/processes.ts';
import { ControllerHarness } from './controller.test-kit.ts';

type Behavior = (silentMs: number, pid: number) => SchedulerReading | null;

const starved: Behavior = (ms) => ({ state: 'runnable', cpuMs: ms / 100, waitedMs: ms * 0.99 });

/** Starts broker 2 with the default profile's timeouts, and stops its heartbeats. */
async function silenceBroker(behavior: Behavior, sessionMsMax: number | null = 9000) {
  const process = { pid: 100, readings: 0 };
  const harness = new ControllerHarness(
    1,
    { 'broker.session.timeout.ms': '1000', 'broker.heartbeat.interval.ms': '300' },
    {
      sessionMsMax,
      findProcess: () => process.pid,
      readScheduling: (pid) => {
        process.readings++;
        return behavior(silentMs(), pid);
      },
    },
  );
  await harness.start();
  const epoch = await harness.startBroker(2);
  const heartbeat = () => harness.heartbeat(2, epoch).then(() => harness.stopHeartbeats(2));
  await heartbeat();
  const { clock } = harness.world.runtimeFor(1);
  const startMs = clock.monotonicMs();
  const silentMs = (): number => clock.monotonicMs() - startMs;
  const fencing = () => harness.events.map(({ entry }) => entry).find((entry) => entry.kind === 'broker.fenced');
  const untilFenced = async () => {
    await harness.world.runUntil(() => fencing() !== undefined, 20_000);
    return { afterMs: Math.round(silentMs()), starvation: fencing()?.starvation };
  };
  return { world: harness.world, process, heartbeat, fencing, untilFenced };
}

test('a starved broker stays unfenced through repeated gaps of several sessions', async () => {
  const { world, heartbeat, fencing } = await silenceBroker(starved);
  for (let gap = 0; gap < 3; gap++) {
    await world.runFor(8000);
    await heartbeat();
  }
  expect(fencing()).toBeUndefined();
});

test.each<[string, Behavior]>([
  ['reports its waits', starved],
  ['has not yet reported one long wait', () => ({ state: 'runnable', cpuMs: 5, waitedMs: 0 })],
  ['does not report waits', () => ({ state: 'runnable', cpuMs: 5, waitedMs: null })],
])("a starved broker is fenced at Kafka's timeout with its measured wait if the system %s", async (_, behavior) => {
  const { afterMs, starvation } = await (await silenceBroker(behavior)).untilFenced();
  expect([afterMs, starvation?.silentMs]).toEqual([9000, 9000]);
  expect(starvation?.waitedMs).toBeGreaterThan(8000);
});

test.each<[string, Behavior]>([
  ['has been killed', () => null],
  ['is frozen', () => ({ state: 'stopped', cpuMs: 5, waitedMs: 5 })],
  ['is frozen while starved', (ms) => ({ state: ms < 900 ? 'runnable' : 'stopped', cpuMs: 5, waitedMs: ms })],
  ['is in an endless loop', (ms) => ({ state: 'runnable', cpuMs: ms, waitedMs: 0 })],
  ['is cut off', (ms) => ({ state: 'sleeping', cpuMs: ms / 100, waitedMs: ms / 10 })],
])('a broker that %s is fenced after one session, and load is not blamed', async (_, behavior) => {
  expect(await (await silenceBroker(behavior)).untilFenced()).toEqual({ afterMs: 1000, starvation: undefined });
});

test('an endless loop that shares its core is fenced after one session', async () => {
  const { untilFenced } = await silenceBroker((ms) => ({ state: 'runnable', cpuMs: ms / 2, waitedMs: ms / 2 }));
  expect((await untilFenced()).afterMs).toBe(1000);
});

test('the starved successor of a killed broker does not extend its session', async () => {
  const { process, untilFenced } = await silenceBroker((ms, pid) => (pid === 100 ? null : starved(ms, pid)));
  process.pid = 101;
  expect((await untilFenced()).afterMs).toBe(1000);
});

test('an explicit timeout is kept exactly, and the fencing still records the starvation', async () => {
  const { untilFenced } = await silenceBroker(starved, null);
  expect(await untilFenced()).toEqual({ afterMs: 1000, starvation: { silentMs: 1000, waitedMs: 495 } });
});

test('no process is inspected while its heartbeats arrive in time', async () => {
  const { world, heartbeat, process } = await silenceBroker(starved);
  for (let count = 0; count < 20; count++) {
    await world.runFor(300);
    await heartbeat();
  }
  expect(process.readings).toBe(0);
});
