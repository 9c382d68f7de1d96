// Follows a producer from its loss to the repeated failure. The witnesses are the client's own count and the segment files.

import { expect, test } from 'vitest';
import { exactly, none } from '../../../main/core/interval.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { writeCaseHeadline } from '../../../renderer/features/producers/fix/case-words.ts';
import { listCases } from '../../../renderer/features/producers/fix/producer-cases.ts';
import { hostSimulatedFailures } from './hosted-failures.ts';
import { LogWitness } from '../statements/witnesses/log-witness.ts';
import { Writer } from '../statements/writers.ts';

const billing = { clientId: 'Billing_API', topic: 'invoices' };
const topics = [
  { name: 'invoices', partitions: 3, replicationFactor: 3 },
  { name: 'clicks', partitions: 3, replicationFactor: 3 },
  { name: 'scratch', partitions: 3, replicationFactor: 1 },
];

async function launch(cluster: SimulatedCluster) {
  await cluster.settle(cluster.start());
  const { handlers, pid } = hostSimulatedFailures(cluster);
  const read = async () =>
    (await cluster.settle(handlers['producers.losses']())).find(({ producer }) => producer.topic === billing.topic) ??
    expect.fail('no loss');
  const plan = () => cluster.settle(handlers['producers.planRepetition'](billing));
  return {
    read,
    plan,
    readHeadline: async () => listCases([], [await read()]).map(writeCaseHeadline)[0],
    stop: () => cluster.settle(handlers['producers.stopRepetition']()),
    crash: () => [cluster.world.kill(pid), cluster.kill()],
    async repeat(change = {}) {
      const shown = await plan();
      const confirmed = {
        brokerId: shown.brokerId,
        topics: shown.topics.map(({ topic }) => topic),
        producers: [...shown.producers],
        ...change,
      };
      await cluster.settle(handlers['producers.repeatFailure']({ ...billing, confirmed }));
      expect(handlers['failure.repetition']()?.ofRunId, 'the run that the proof repeats').toMatch(/^failure\./);
    },
  };
}

/** Cuts off a leader under a producer with acks=1, and then applies the second failure if there is one. */
async function loseRecords(seed: number, second?: 'kill' | 'pause' | 'stop' | 'powerLoss') {
  const cluster = new SimulatedCluster({ seed, configs: { 'min.insync.replicas': '2' }, firstTopics: { topics } });
  const app = await launch(cluster);
  const { supervisor, world } = cluster;
  async function write(acks: 1 | -1, names = billing, library: 'java' | 'librdkafka' = 'java') {
    const writer = new Writer(
      {
        ...names,
        acks,
        application: `${names.topic} ${acks} ${library}`,
        isIdempotent: acks === -1,
        library,
        partition: null,
        intervalMs: 50,
        requestTimeoutMs: 3000,
        deliveryTimeoutMs: 120_000,
        compression: 'none',
        hasEqualRecords: false,
        role: 'writer',
      },
      cluster.createClientRuntime(),
      cluster.bootstrap,
    );
    await cluster.settle(writer.start());
    await world.runFor(3000);
    return writer;
  }
  async function recover() {
    for (let waited = 0; waited < 2 || cluster.view().results?.at(-1)?.isFinal !== true; waited++) {
      expect(waited, 'the seconds until the result is final').toBeLessThan(120);
      await world.runFor(1000);
    }
  }
  const unsafe = await write(1);
  await write(1, { ...billing, topic: 'clicks' });
  const brokerId = 1 + (seed % 3);
  await cluster.settle(supervisor.addFault({ kind: 'cut', brokerId, peer: 'brokers', direction: 'both' }));
  await world.runFor(600);
  if (second) await cluster.settle(supervisor[second](brokerId));
  await world.runFor(6000);
  await cluster.settle(supervisor.clearFaults());
  if (second) await cluster.settle(second === 'pause' ? supervisor.resume(brokerId) : supervisor.start(brokerId));
  await recover();
  const countLost = ({ writes }: Writer) => {
    const copies = new LogWitness(cluster).countCopies();
    return writes.filter(({ id, outcome }) => outcome === 'acknowledged' && !copies.has(id)).length;
  };
  const fix = () => cluster.settle(unsafe.end()).then(() => write(-1));
  return { cluster, app, write, unsafe, brokerId, fix, recover, countLost };
}

test.each([
  [1, undefined],
  [2, 'kill'],
  [3, 'pause'],
  [4, 'stop'],
] as const)(
  'with seed %i and the second failure %s, the present leader fails again and both results survive a crash',
  async (seed, second) => {
    const { cluster, app, unsafe, brokerId, fix, recover, countLost } = await loseRecords(seed, second);
    const before = await app.read();
    expect(countLost(unsafe)).toBeGreaterThan(0);
    expect(before.cost.lost).toMatchObject({ bounds: exactly(countLost(unsafe)), cause: { kind: 'unreplicated' } });
    await expect(app.plan()).rejects.toThrow('still writes without acks=all');

    const fixed = await fix();
    const plan = await app.plan();
    expect(plan.brokerId).not.toBe(brokerId);
    expect(plan.producers).toMatchObject([{ ...billing, topic: 'clicks', risk: 'loss' }]);
    expect(plan.topics).toContainEqual({ topic: 'scratch', risk: 'offline' });
    await app.repeat();
    await recover();
    const { cost, repetition } = await app.read();
    expect(repetition).toMatchObject({ doubt: null, cost: { lost: { bounds: none }, duplicated: { bounds: none } } });
    expect([cost, countLost(fixed)]).toEqual([before.cost, 0]);
    expect(repetition?.cost?.failure).toBe(cost.failure.replaceAll(`broker ${brokerId}`, `broker ${plan.brokerId}`));
    const waitsMs = fixed.writes
      .filter(({ outcome }) => outcome === 'acknowledged')
      .map(({ sentMs, doneMs }) => doneMs - sentMs);
    expect(Math.abs((repetition?.cost?.pause.bounds.least ?? 0) - Math.max(...waitsMs))).toBeLessThan(500);

    app.crash();
    const relaunched = await launch(cluster);
    expect(await relaunched.read()).toMatchObject({ cost, repetition });
    expect(await relaunched.readHeadline()).toEqual({
      text: 'With the fix, Billing_API kept every acknowledged record.',
      tone: 'ok',
    });
  },
);

test.each(['kill', 'pause'] as const)(
  'an interrupted repetition with a %s repairs the broker, and proves nothing',
  async (second) => {
    const { cluster, app, fix, recover } = await loseRecords(5, second);
    await fix();
    await app.repeat();
    await cluster.world.runFor(3000);
    await expect(app.plan()).rejects.toThrow('a failure is being repeated');
    await app.stop();
    expect(cluster.view()).toMatchObject({ faults: [], brokers: Array(3).fill({ process: 'running' }) });
    await recover();
    const interrupted = { text: 'There is no proof yet. The repetition was interrupted.', tone: 'degraded' };
    expect(await app.readHeadline()).toEqual(interrupted);

    await app.repeat();
    await cluster.world.runFor(3000);
    app.crash();
    expect(await (await launch(cluster)).readHeadline()).toMatchObject({ tone: 'degraded' });
    expect(cluster.view().faults).toEqual([]);
  },
);

test('a repetition proves nothing if the producer rests, and is refused if it is unconfirmed or the cluster is unhealthy', async () => {
  const { cluster, app, fix, recover } = await loseRecords(6);
  const fixed = await fix();
  for (const change of [{ brokerId: 9 }, { producers: [] }, { topics: ['invoices'] }])
    await expect(app.repeat(change)).rejects.toMatchObject({ code: 'PREVIEW_OUTDATED' });
  fixed.isSending = false;
  await cluster.world.runFor(100);
  await app.repeat();
  await recover();
  expect((await app.readHeadline())?.text).toMatch(/^There is no proof yet/);
  await cluster.settle(cluster.supervisor.kill(1));
  await expect(app.plan()).rejects.toThrow('the cluster is not healthy');
});

test('the writes of another program with the same client id prove nothing', async () => {
  const { cluster, app, write, fix, recover } = await loseRecords(8);
  const fixed = await fix();
  await write(-1, billing, 'librdkafka');
  expect((await app.plan()).producers).toContainEqual(expect.objectContaining({ ...billing, risk: 'pause' }));
  fixed.isSending = false;
  await cluster.world.runFor(3000);
  await app.repeat();
  await recover();
  expect((await app.readHeadline())?.text).toMatch(/^There is no proof yet/);
});

test('an interrupted repetition keeps the earlier proof', async () => {
  const { app, fix, recover } = await loseRecords(9);
  await fix();
  await app.repeat();
  await recover();
  await app.repeat();
  await app.stop();
  expect(await app.readHeadline()).toMatchObject({ tone: 'ok' });
});

test('a power loss is never repeated', async () => {
  const { app, fix } = await loseRecords(7, 'powerLoss');
  await fix();
  await expect(app.plan()).rejects.toThrow('only a kill, stop, freeze or cut');
});
