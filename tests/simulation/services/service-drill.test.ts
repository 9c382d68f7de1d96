// Drills simulated services, and holds each verdict to their own counts and to the brokers' logs.

import { expect, test } from 'vitest';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import type { InputOf } from '../../../main/contract/contract.ts';
import { isRestart, type ServiceDrill } from '../../../main/contract/service-drill.ts';
import { openFailureRunStore } from '../../../main/host/failure-runs/failure-runs.ts';
import { SimulatedCluster, type SimulatedClusterOptions } from '../../../main/host/simulation/simulated-cluster.ts';
import { listDrillChanges } from '../../../main/service-drill/common/changes.ts';
import { describeDrill, describePlan } from '../../../main/service-drill/common/headline.ts';
import { summarizeDrill } from '../../../main/service-drill/common/reports.ts';
import { buildDrillTable } from '../../../main/service-drill/common/result-table.ts';
import { findReadableEnds } from '../../../main/service-drill/inputs/read-logs.ts';
import { hostSimulatedFailures } from './hosted-failures.ts';
import { LogWitness } from '../statements/witnesses/log-witness.ts';
import { Reader } from '../statements/readers.ts';
import type { WriterPlan } from '../statements/scenario.ts';
import { TransactionSender } from '../statements/transaction-sender.ts';
import { toProgram } from '../statements/with-services.ts';
import { Writer } from '../statements/writers.ts';

const topics = [
  { name: 'orders', partitions: 3, replicationFactor: 3 },
  { name: 'refunds', partitions: 1, replicationFactor: 3 },
  { name: 'single', partitions: 1, replicationFactor: 1 },
];

async function launch(options: Partial<SimulatedClusterOptions> = {}) {
  const configs = { 'min.insync.replicas': '2' };
  const cluster = new SimulatedCluster({ seed: 1, configs, firstTopics: { topics }, ...options });
  await cluster.settle(cluster.start());
  const { handlers, runs } = hostSimulatedFailures(cluster);
  const latest = () => handlers['serviceDrill.list']()[0] ?? expect.fail('no drill');
  async function runUntil(holds: (drill: ServiceDrill) => boolean) {
    for (let seconds = 0; !holds(latest()); seconds++) {
      expect(seconds, 'the length of the drill').toBeLessThan(900);
      await cluster.world.runFor(1000);
    }
    return latest();
  }
  return {
    cluster,
    handlers,
    runs,
    runUntil,
    finish: () => runUntil(({ phase }) => phase === 'over'),
    start: (input: InputOf<'serviceDrill.start'> = {}) => cluster.settle(handlers['serviceDrill.start'](input)),
    /** Without a name, the process is hidden, as in a container. */
    async write(name: string | undefined, settings: Partial<WriterPlan> = {}) {
      const runtime = cluster.createClientRuntime(toProgram(name));
      const plan: WriterPlan = {
        ...(name !== undefined && { application: name }),
        clientId: 'producer-1',
        library: 'java',
        topic: 'orders',
        partition: null,
        acks: -1,
        isIdempotent: true,
        intervalMs: 700,
        requestTimeoutMs: 30_000,
        deliveryTimeoutMs: 120_000,
        compression: 'none',
        hasEqualRecords: false,
        role: 'writer',
        ...settings,
      };
      const writer = new Writer(plan, runtime, cluster.bootstrap);
      await cluster.settle(writer.start());
      return { writer, runtime, exit: () => cluster.world.kill(runtime.pid) };
    },
    read(name: string, topic = 'orders', runtime = cluster.createClientRuntime(toProgram(name))) {
      const plan = { groupId: `${name}-group`, protocol: 'classic', clientId: 'rdkafka', topic } as const;
      return new Reader(plan, runtime, cluster.bootstrap);
    },
  };
}

const verdictsOf = (drill: ServiceDrill) =>
  Object.fromEntries(summarizeDrill(drill).services.map(({ name, verdict }) => [name, verdict]));
const brokersOf = (drill: ServiceDrill, kind: string) =>
  drill.failures.flatMap((each) => (each.kind === kind && !isRestart(each) ? each.brokerIds : []));
const isInFirstFailure = ({ phase }: ServiceDrill) => phase === 'failing';

test('a producer with acks=1 fails with the loss that the logs show, and the drill is one entry in the runs', async () => {
  const app = await launch();
  const { writer } = await app.write('checkout', { acks: 1, isIdempotent: false });
  await app.write('billing', { partition: 0 });
  const migration = await app.write('migration');
  app.read('shipping');
  app.read('audit', 'refunds');
  await app.cluster.world.runFor(15_000);
  const plan = await app.cluster.settle(app.handlers['serviceDrill.plan']({}));
  expect(describePlan(plan).risk).toBe('checkout can lose records that it writes to orders.');
  await expect(app.start({ confirmed: [] })).rejects.toMatchObject({ code: 'PREVIEW_OUTDATED' });
  await app.start({ confirmed: ['checkout'] });
  await app.runUntil(({ elapsedMs }) => elapsedMs > 4000);
  migration.exit();
  const drill = await app.finish();

  expect(verdictsOf(drill)).toEqual({
    checkout: 'failed',
    billing: 'passed',
    shipping: 'undecided',
    migration: 'notTested',
    audit: 'notTested',
  });
  const copies = new LogWitness(app.cluster).countCopies();
  const lost = writer.writes.filter(({ id, outcome }) => outcome === 'acknowledged' && !copies.has(id)).length;
  expect(summarizeDrill(drill).services.find(({ name }) => name === 'checkout')?.lost).toEqual({
    least: lost,
    most: lost,
  });
  expect(describeDrill(drill).detail).toContain(`checkout lost ${lost} acknowledged records. shipping is undecided.`);
  expect(describeDrill(drill).detail).toContain('migration was not tested (ended before the first failure).');
  expect(listDrillChanges(drill)[0]?.subjects).toMatchObject([
    { service: { name: 'checkout' }, action: { kind: 'fix' } },
  ]);
  app.handlers['serviceDrill.leaveUnchecked']({ drillId: drill.drillId, names: ['shipping'], isUnchecked: true });
  expect(verdictsOf(app.handlers['serviceDrill.get']({ drillId: drill.drillId }).drill).shipping).toBe('passed');
  expect((await app.cluster.settle(app.handlers['serviceDrill.plan']({}))).drill.criteria.unchecked).toEqual([
    'shipping',
  ]);

  const view = app.cluster.view();
  const coordinator = view.groups.find(({ groupId }) => groupId === 'shipping-group')?.coordinator;
  const leader = view.partitions.find(({ topic, partition }) => topic === 'orders' && partition === 0)?.leader;
  expect(brokersOf(drill, 'restart')).toEqual([1, 2, 3]);
  for (const kind of ['crash', 'cut', 'freeze'])
    expect(new Set(brokersOf(drill, kind)), kind).toEqual(new Set([leader, coordinator]));
  expect(view.partitions.filter((each) => each.leader !== each.replicas[0]?.brokerId)).toEqual([]);

  const restart = app.runs.read(drill.failures[0]?.runIds[0] ?? '').result?.sentences.join(' ');
  expect(restart).toMatch(/^Broker 1 was shut down\. Brokers? [23][^1]* took over/);

  expect(app.handlers['failure.list']()).toEqual([]);
  expect(app.runs.list().map(({ runId }) => runId)).toEqual(
    expect.arrayContaining(drill.failures.flatMap(({ runIds }) => runIds)),
  );
  app.handlers['serviceDrill.delete']({ drillId: drill.drillId });
  expect([app.runs.list(), app.handlers['serviceDrill.list']()]).toEqual([[], []]);
});

test('a service fails if it exits, stops writing or stops reading during a failure, and a restarted one does not', async () => {
  const app = await launch();
  await app.write('source');
  const [crashing, silent, restarted] = [
    await app.write('crashing'),
    await app.write('silent'),
    await app.write('restarted'),
  ];
  const stalled = app.read('stalled');
  await app.start();
  await app.runUntil(isInFirstFailure);
  crashing.exit();
  restarted.exit();
  await app.cluster.settle(Promise.all([silent.writer.end(), stalled.end()]));
  await app.runUntil(({ phase }) => phase === 'recovering');
  await app.write('restarted');
  await app.runUntil(({ failures }) => failures.length === 2);
  await app.cluster.settle(app.handlers['serviceDrill.stop']());
  const drill = await app.finish();
  expect(
    summarizeDrill(drill)
      .services.flatMap(({ verdict, reason }) => (verdict === 'failed' ? reason : []))
      .sort(),
  ).toEqual([
    'crashing exited after a restart of broker 1, and did not come back within two minutes.',
    'silent stopped writing after a restart of broker 1, and did not come back within two minutes.',
    'stalled stopped reading after a restart of broker 1, and did not come back within two minutes.',
  ]);
  expect(verdictsOf(drill)).toMatchObject({ source: 'undecided', restarted: 'undecided' });
});

test('a transactional service meets every failure at its coordinator, a shared rack fails as a whole, and a rare side flow does not matter', async () => {
  const app = await launch({ brokers: 4, controllers: 1, racks: ['a', 'a', 'b', 'c'] });
  const ledger = await app.write('ledger', { topic: 'refunds', transactions: 'commit' });
  app.read('letters', 'orders', ledger.runtime);
  await app.write('unnamed', { acks: 1, isIdempotent: false, intervalMs: 55_000 });
  await app.start({ names: ['ledger'], unchecked: ['ledger'] });
  const drill = await app.finish();
  const { partitions, serviceWrites } = app.cluster.view();
  const [index] = serviceWrites?.find(({ service }) => service === 'ledger')?.transactionPartitions ?? [];
  const coordinator = partitions.find(
    ({ topic, partition }) => topic === '__transaction_state' && partition === index,
  )?.leader;
  for (const kind of ['crash', 'cut', 'freeze']) expect(brokersOf(drill, kind), kind).toContain(coordinator);
  expect(brokersOf(drill, 'rack')).toEqual([1, 2]);
  expect(summarizeDrill(drill)).toMatchObject({ verdict: 'passed', services: [{ name: 'ledger', lost: { most: 0 } }] });
});

test('a stop repairs the failure and gives no pass, and so does the file that a kill would leave', async () => {
  const app = await launch();
  await app.write('checkout');
  await app.start();
  await app.runUntil(isInFirstFailure);
  const { disk } = app.cluster.createClientRuntime();
  const [left] = openFailureRunStore(disk, app.cluster.directory).drills.list();
  expect(left && summarizeDrill(left)).toMatchObject({
    verdict: 'undecided',
    problem: 'Highwater ended during the drill.',
  });
  await app.cluster.settle(app.handlers['serviceDrill.stop']());
  expect(app.cluster.view().brokers.map(({ process }) => process)).toEqual(['running', 'running', 'running']);
  expect(summarizeDrill(await app.finish())).toMatchObject({
    verdict: 'undecided',
    problem: 'The drill was stopped.',
    services: [{ verdict: 'undecided', lost: { least: 0, most: null } }],
  });
});

test('another failure ends the drill without a verdict', async () => {
  const app = await launch();
  const { supervisor } = app.cluster;
  await app.write('checkout');
  await app.start();
  await app.runUntil(isInFirstFailure);
  await app.cluster.settle(supervisor.pause(3).then(() => supervisor.resume(3)));
  const problem = 'Another failure overlapped with one of the drill.';
  expect(summarizeDrill(await app.finish())).toMatchObject({ verdict: 'undecided', problem });
  expect(app.cluster.view().brokers.map(({ process }) => process)).toEqual(['running', 'running', 'running']);
});

test('a failure with a gap in the observations is tried once more, and a second gap blames no service', async () => {
  const app = await launch();
  const suspendIn = async (count: number) => {
    await app.runUntil(({ phase, failures }) => phase === 'failing' && failures.length === count);
    app.cluster.supervisor.record({ kind: 'cluster.suspended', durationMs: 60_000 });
  };
  await app.write('checkout');
  const silent = await app.write('silent');
  await app.start();
  await suspendIn(1);
  await suspendIn(3);
  await app.cluster.settle(silent.writer.end());
  await suspendIn(4);
  const drill = await app.finish();
  expect(summarizeDrill(drill).failures.map(({ brokerIds, state }) => `${brokerIds.join()} ${state}`)).toEqual([
    '1 unobserved',
    '1 finished',
    '2 unobserved',
    '2 unobserved',
  ]);
  expect(drill.problem).toMatch(/^The computer was busy or asleep/);
  expect(verdictsOf(drill)).toEqual({ checkout: 'undecided', silent: 'undecided' });
  expect(app.cluster.view().brokers.map(({ process }) => process)).toEqual(['running', 'running', 'running']);
});

test('a failure ends early once every service works again, and an exit in it is described by its time', async () => {
  const app = await launch();
  await app.write('checkout', { intervalMs: 100 });
  const crashing = await app.write('crashing');
  await app.start();
  const failing = await app.runUntil(isInFirstFailure);
  const repaired = await app.runUntil(({ phase }) => phase === 'recovering');
  expect(repaired.elapsedMs - failing.elapsedMs).toBeLessThan(9000);
  await app.runUntil(({ failures }) => failures.length === 2);
  crashing.exit();
  await app.cluster.world.runFor(4000);
  await app.cluster.settle(app.handlers['serviceDrill.stop']());
  expect(summarizeDrill(await app.finish()).services).toContainEqual(
    expect.objectContaining({ verdict: 'undecided', reason: 'crashing ended during a restart of broker 2.' }),
  );
});

test('a repetition runs only the failures that did harm, shows the fix, and is no pass', async () => {
  const app = await launch();
  const unsafe = await app.write('checkout', { acks: 1, isIdempotent: false, topic: 'refunds' });
  await app.start();
  const first = await app.finish();
  unsafe.exit();
  await app.write('checkout', { topic: 'refunds' });
  await app.cluster.world.runFor(5000);
  await app.start({ repeats: first.drillId });
  const compared = app.handlers['serviceDrill.get']({ drillId: (await app.finish()).drillId });
  const harmful = first.failures.filter(({ effects }) => effects.some(({ lost }) => lost?.most !== 0));
  expect(compared.drill.failures.map(({ kind }) => kind)).toEqual(harmful.map(({ kind }) => kind));
  expect(buildDrillTable(compared).rows).toMatchObject([
    {
      label: 'Partly tested',
      cells: harmful.map(({ effects }) => ({ text: `Nothing lost, was ${effects[0]?.lost?.least}` })),
    },
  ]);
  expect(summarizeDrill(compared.drill).verdict).toBe('undecided');
});

test('a service without a process is undecided, a job that has finished is not blamed, and one that recurs is tested', async () => {
  const app = await launch();
  const { world } = app.cluster;
  const settings = { topic: 'refunds', intervalMs: 300 };
  await app.write('patient', settings);
  await app.write(undefined, { ...settings, clientId: 'rdkafka' });
  const seed = await app.write(undefined, { ...settings, clientId: 'seed' });
  await app.start();
  await app.runUntil(({ elapsedMs }) => elapsedMs > 8000);
  seed.exit();
  const crashed = await app.write('crashed', settings);
  await world.runFor(2000);
  crashed.exit();
  while (app.handlers['serviceDrill.list']()[0]?.phase !== 'over') {
    const job = await app.write('job', settings);
    await world.runFor(3000);
    await app.cluster.settle(job.writer.end());
    job.exit();
    await world.runFor(3000);
  }
  expect((await app.finish()).problem).toBeNull();
  const verdicts = verdictsOf(await app.finish());
  expect(verdicts).toMatchObject({
    patient: 'passed',
    rdkafka: 'undecided',
    seed: 'notTested',
    crashed: 'notTested',
  });
  expect(verdicts.job).toMatch(/passed|undecided/);
});

test('a steady writer whose sends expire just before a failover ends does not pass', async () => {
  const app = await launch();
  const timeouts = { requestTimeoutMs: 1000, deliveryTimeoutMs: 1100 };
  const { writer } = await app.write('impatient', {
    topic: 'refunds',
    library: 'librdkafka',
    intervalMs: 80,
    ...timeouts,
  });
  await app.start();
  const verdict = verdictsOf(await app.finish()).impatient;
  const hasDropped = writer.writes.some(({ outcome }) => outcome === 'abandoned');
  expect({ hasDropped, verdict }).toEqual({ hasDropped: true, verdict: 'undecided' });
});

test('a mark leaves out the markers and aborted records at the end of a log', async () => {
  const { cluster } = await launch();
  const runtime = cluster.createClientRuntime();
  const client = new ClusterClient({ runtime, bootstrap: cluster.bootstrap, clientId: 'ledger' });
  await cluster.settle(client.refresh(['refunds']));
  const ignore = () => undefined;
  const plan = { clientId: 'ledger', topic: 'refunds', requestTimeoutMs: 3000 };
  const sender = new TransactionSender(plan, runtime.clock, client, ignore, ignore);
  await cluster.settle(sender.start());
  for (const isCommitted of [false, false, true, false])
    await cluster.settle(sender.send(0, { key: null, value: Buffer.from('a refund') }, isCommitted));
  await cluster.world.runFor(1000);
  const ends = await cluster.settle(findReadableEnds(client, ['refunds'], {}, new AbortController().signal));
  expect(ends).toEqual({ 'refunds-0': 5 });
});

test('a topic that cannot survive a failure is reported before any broker fails, even if its service starts late', async () => {
  const app = await launch();
  await app.start();
  await app.write('fragile', { topic: 'single' });
  const drill = await app.finish();
  const weakness = /^single cannot take writes after the failure of one broker\./;
  expect(summarizeDrill(drill)).toMatchObject({
    verdict: 'undecided',
    failures: [],
    problem: expect.stringMatching(weakness),
  });
  await expect(app.start()).rejects.toMatchObject({ code: 'CLUSTER_UNFIT', message: expect.stringMatching(weakness) });
});

test('the fix for an unknown library is a sentence, and is not shown as code', async () => {
  const app = await launch();
  await app.write('checkout', { library: 'kafkajs', acks: 1, isIdempotent: false });
  await app.cluster.world.runFor(15_000);
  await app.start({ confirmed: ['checkout'] });
  expect(listDrillChanges(await app.finish())[0]).toMatchObject({
    settings: [],
    advice: 'Wait for all in-sync replicas (acks=all, or -1).',
  });
});

test('the first failure waits for a steady writer that has paused', async () => {
  const app = await launch();
  const { runtime } = await app.write('source', { intervalMs: 100 });
  await app.start();
  await app.cluster.world.runFor(6500);
  app.cluster.world.pause(runtime.pid);
  await app.cluster.world.runFor(15_000);
  expect(describeDrill(await app.runUntil(() => true)).title).toBe('Waiting for source to write again.');
  app.cluster.world.resume(runtime.pid);
  await app.runUntil(isInFirstFailure);
});
