// Tests a drill's clients, such as producers, consumer groups and copiers (clients that copy one topic to another),
// against one simulated broker.

import { expect, onTestFinished, test, vi } from 'vitest';
import { singleBrokerSettings } from '../../../tests/in-process/fuzz/answers/single-broker.ts';
import { clientPortOf } from '../../../tests/simulation/ports.ts';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { describeTransactionsApi } from '../../wire/protocol/messages/describe-transactions.ts';
import { listTransactionsApi } from '../../wire/protocol/messages/list-transactions.ts';
import { updateFeaturesApi } from '../../wire/protocol/messages/update-features.ts';
import type { FinalLog } from '../guarantees/history.ts';
import { InputRecordFeed } from '../program-under-test/input/input-record-feed.ts';
import { ProgramUnderTest } from '../program-under-test/program-under-test.ts';
import type { DrillPlan } from '../planning/drill-plan.ts';
import { buildDrillResultHeadline } from '../../results/words/verdict-headline.ts';
import { planDrill } from '../planning/plan-drill.ts';
import type { DrillEnvironment } from './drill-environment.ts';
import { DrillClients } from './drill-clients.ts';
import { readFinalLogs } from '../clients/read-topic.ts';
import { computeVerdict } from '../verdict/verdict.ts';
import { verdictText } from '../report/verdict-text.ts';

const plan = planDrill(
  `name: loads
title: Loads
teaches: Nothing.
story: Nothing happens.
topics: { orders: { partitions: 1 }, copies: { partitions: 1 }, archive: { partitions: 1 } }
producers: { shop: { topic: orders, rate: 20, preset: kafka-defaults } }
groups:
  mailer: { topic: orders, members: 1, background: true }
  auditor: { topic: copies, members: 1, isolation: read_committed }
copiers:
  ledger: { from: orders, to: copies, mode: at-least-once }
  eager: { from: orders, to: copies, mode: at-most-once }
  exact: { from: orders, to: copies, mode: exactly-once }
  hasty: { from: orders, to: copies, mode: exactly-once, transactionTimeout: 1s }
  archiver: { from: copies, to: archive, mode: at-least-once }
steps:
  - poison: mailer
  - crashCopier: ledger
  - freezeCopier: eager
`,
  'loads.yaml',
);

/** Starts one broker, creates the given topics, and starts the `shop` producer. */
async function start(topicNames: readonly string[], drillPlan = plan) {
  const cluster = new SimulatedCluster(1, 1, singleBrokerSettings);
  await cluster.startAll();
  const topics = topicNames.map((name) => ({ name, numPartitions: 1, replicationFactor: 1 }));
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  const { world } = cluster;
  const environment: Pick<DrillEnvironment, 'runtime' | 'bootstrap' | 'prefix'> = {
    runtime: world.runtimeFor(50),
    bootstrap: [{ host: 'node-1', port: clientPortOf(1) }],
    prefix: '',
  };
  const clients = new DrillClients(drillPlan, environment as DrillEnvironment, 1, 0);
  await world.settle(clients.startProducer('shop'));
  return { cluster, world, clients, bootstrap: environment.bootstrap };
}

test('a read-process-write client can be stopped while its output topic is missing', async () => {
  const { world, clients } = await start(['orders']);
  clients.startCopier('ledger');
  await world.runUntil(() => clients.marks.some(({ text }) => text.startsWith('Produce: ')), 20_000);
  clients.stopSending();
  await world.settle(clients.stopCopiers(), 10_000);
  expect(clients.copiers.get('ledger')?.activeProcess).toBeNull();
});

test('an at-least-once read-process-write client processes no record twice when it is restarted gracefully', async () => {
  const { world, clients } = await start(['orders', 'copies']);
  clients.startCopier('ledger');
  const copied = () => clients.copiers.get('ledger')?.copied ?? 0;
  await world.runUntil(() => copied() >= 5, 20_000);
  await world.settle(clients.restart('ledger'));
  const before = copied();
  await world.runUntil(() => copied() >= before + 20, 20_000);
  expect(clients.copiers.get('ledger')?.reprocessedCount).toBe(0);
});

test('a poison record crashes a consumer that processes records in the background', async () => {
  const { world, clients } = await start(['orders']);
  clients.startGroup('mailer');
  const group = clients.groups.get('mailer');
  group?.poison();
  await world.runUntil(() => group !== undefined && group.crashes + group.consumed > 0, 20_000);
  expect({ crashes: group?.crashes, consumed: group?.consumed }).toEqual({ crashes: 1, consumed: 0 });
});

test('the steps and the timeline state that an at-most-once copier commits before it writes', async () => {
  expect(plan.steps.slice(1).map(({ text }) => text)).toEqual([
    'Crash the process of “ledger” between writing and committing',
    'Freeze the process of “eager” between committing and writing',
  ]);
  const { world, clients } = await start(['orders', 'copies']);
  clients.startCopier('eager');
  const copier = clients.copiers.get('eager')?.activeProcess ?? expect.fail('the copier is not running');
  await world.settle(copier.freeze());
  copier.thaw();
  await world.settle(copier.crash());
  expect(clients.marks.map(({ text }) => text).filter((text) => text.includes('between'))).toEqual([
    'frozen between committing and writing',
    'crashed between committing and writing',
  ]);
});

test.each(['crash', 'freeze'] as const)(
  'a copier’s %s fails if the copier ends before its next batch',
  async (fault) => {
    const { world, clients } = await start(['orders', 'copies']);
    clients.startCopier('ledger');
    const copier = clients.copiers.get('ledger')?.activeProcess ?? expect.fail('the copier is not running');
    const [isInjected] = await world.settle(Promise.all([copier[fault](), copier.stop()]));
    expect(isInjected).toBe(false);
  },
);

test.each([0, 2])('a copier uses the protocol that transaction.version=%i enables', async (maxVersionLevel) => {
  const { cluster, world, clients } = await start(['orders', 'copies']);
  const featureUpdates = [{ feature: 'transaction.version', maxVersionLevel, upgradeType: 2 }];
  await cluster.sendWithRetry(1, updateFeaturesApi, { featureUpdates, timeoutMs: 5000 });
  clients.startCopier('exact');
  await world.runUntil(() => (clients.copiers.get('exact')?.copied ?? 0) >= 20, 20_000);
  const listed = await cluster.sendWithRetry(1, listTransactionsApi, {});
  const transactionalIds = listed.transactionStates.map(({ transactionalId }) => transactionalId);
  const { transactionStates } = await cluster.sendWithRetry(1, describeTransactionsApi, { transactionalIds });
  // Only version 2 raises the epoch at the end of every transaction.
  expect(transactionStates.map(({ producerEpoch }) => producerEpoch > 0)).toEqual([maxVersionLevel === 2]);
});

test('a copier skips the transaction markers and aborted records in its input', async () => {
  const { world, clients } = await start(['orders', 'copies', 'archive']);
  clients.startCopier('exact');
  const exact = clients.copiers.get('exact') ?? expect.fail('the copier is not running');
  // The crash leaves a transaction open, and the next process aborts it.
  await world.settle(exact.activeProcess?.crash() ?? expect.fail('the copier has no process'));
  clients.startCopier('exact');
  await world.runUntil(() => exact.copied >= 5, 20_000);
  await world.settle(exact.stop());
  clients.startCopier('archiver');
  const archiver = clients.copiers.get('archiver') ?? expect.fail('the copier is not running');
  await world.runUntil(() => archiver.copied >= exact.copied, 20_000);
  archiver.beginDrain();
  await world.runUntil(() => archiver.isDrained, 20_000);
  expect(archiver.copied).toBe(exact.copied);
});

test('the counts of a copier include the input that another copier wrote', async () => {
  const { world, clients, bootstrap } = await start(['orders', 'copies', 'archive']);
  clients.startCopier('ledger');
  clients.startCopier('archiver');
  const ledger = clients.copiers.get('ledger') ?? expect.fail('the copier is not running');
  const archiver = clients.copiers.get('archiver') ?? expect.fail('the copier is not running');
  await world.runUntil(() => archiver.copied >= 5, 20_000);
  await world.settle(archiver.stop());
  await world.runUntil(() => ledger.copied >= archiver.copied + 5, 20_000);
  await world.settle(ledger.stop());
  const runtime = world.runtimeFor(51);
  await world.settle(archiver.countCopies(new ClusterClient({ runtime, bootstrap, clientId: 'count' }), runtime.clock));
  expect(archiver.count).toEqual({ copies: archiver.copied, lost: ledger.copied - archiver.copied, duplicated: 0 });
});

test.each([
  { name: 'ledger', frozenMs: 2000, processes: 1, fenced: 0 },
  { name: 'exact', frozenMs: 2000, processes: 1, fenced: 0 },
  // The transaction times out during the freeze, so the resumed process is fenced and needs a replacement.
  { name: 'hasty', frozenMs: 15_000, processes: 2, fenced: 1 },
])('draining the frozen copier $name copies each record once', async ({ name, frozenMs, processes, fenced }) => {
  const { world, clients, bootstrap } = await start(['orders', 'copies']);
  clients.startCopier(name);
  const copier = clients.copiers.get(name) ?? expect.fail('the copier is not running');
  await world.settle(copier.activeProcess?.freeze() ?? expect.fail('the copier has no process'));
  await world.runFor(frozenMs);
  clients.stopSending();
  await world.settle(clients.closeProducers());
  copier.beginDrain();
  await world.runUntil(() => copier.isDrained, 20_000);
  await world.settle(copier.stop());
  const runtime = world.runtimeFor(51);
  await world.settle(copier.countCopies(new ClusterClient({ runtime, bootstrap, clientId: 'count' }), runtime.clock));
  expect(copier.count).toMatchObject({ lost: 0, duplicated: 0 });
  expect(clients.marks.filter(({ text }) => text === 'started')).toHaveLength(processes);
  expect(copier.fenced).toBe(fenced);
});

test('a read_committed group counts the committed records in a copier’s output topic', async () => {
  const { world, clients } = await start(['orders', 'copies']);
  clients.startCopier('exact');
  const exact = clients.copiers.get('exact') ?? expect.fail('the copier is not running');
  // The crash leaves a transaction open, and the next process aborts it.
  await world.settle(exact.activeProcess?.crash() ?? expect.fail('the copier has no process'));
  clients.startCopier('exact');
  await world.runUntil(() => exact.copied >= 5, 20_000);
  await world.settle(exact.stop());
  clients.startGroup('auditor');
  const group = clients.groups.get('auditor') ?? expect.fail('the group is not running');
  await world.runUntil(() => group.partitionPositions().some(({ nextOffset }) => nextOffset > 0), 20_000);
  await world.runFor(1000);
  expect(group.consumed).toBe(exact.copied);
});

test('a producer’s records in a dead letter topic are not lost, and the dead letters are not duplicates', async () => {
  const sharedPlan = planDrill(
    `{ name: shared, title: Shared, teaches: Nothing., story: Nothing., steps: [wait: 1s],
       topics: { orders: { partitions: 1 }, dead: { partitions: 1 } },
       producers: { shop: { topic: orders, rate: 20 }, support: { topic: dead, rate: 20 } },
       groups: { mailer: { topic: orders, members: 1, deadLetters: dead }, auditor: { topic: dead, members: 1 } } }`,
    'shared.yaml',
  );
  const topics = ['orders', 'dead'];
  const { world, clients, bootstrap } = await start(topics, sharedPlan);
  await world.settle(clients.startProducer('support'));
  for (const { name } of sharedPlan.groups) clients.startGroup(name);
  clients.groups.get('mailer')?.sendDeadLetters();
  clients.groups.get('mailer')?.poison();
  const hasReadDeadLetter = () =>
    clients.history.some(
      (event) =>
        event.type === 'read' && event.topic === 'dead' && event.records.some(({ producer }) => producer === 'shop'),
    );
  await world.runUntil(hasReadDeadLetter, 20_000);
  clients.stopSending();
  await world.settle(clients.closeProducers());
  await world.settle(clients.stopGroups());
  const runtime = world.runtimeFor(51);
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'read-back' });
  const logs = await world.settle(readFinalLogs(client, runtime.clock, topics, Infinity));
  expect(verdictOf(sharedPlan, clients, logs)).toMatchObject({ measures: { lost: 0, duplicated: 0 }, violations: [] });
});

test('the verdict lists the shortened producer timeouts that expired during a network partition', async () => {
  const cutPlan = planDrill(
    `{ name: cut, title: Cut, teaches: Nothing., story: Nothing., steps: [wait: 1s],
       topics: { orders: { partitions: 1 } }, producers: { shop: { topic: orders, rate: 20 } } }`,
    'cut.yaml',
  );
  const { world, clients } = await start(['orders'], cutPlan);
  const shop = clients.producers.get('shop') ?? expect.fail('the producer is not running');
  const listSettings = () => verdictOf(cutPlan, clients, []).shortTimeouts?.map(({ setting }) => setting);
  await world.runUntil(() => shop.acknowledged > 0, 20_000);
  expect(listSettings()).toEqual([]);
  world.cutBoth(1, 50);
  await world.runUntil(() => shop.sendErrorCounts.size > 0, 20_000);
  expect(listSettings()).toEqual(['request.timeout.ms']);
  // Without stored claims, they are made from the measures below.
  const { claims: _claims, ...measured } = verdictOf(cutPlan, clients, []);
  const verdict = { ...measured, gaps: [], measures: { 'writesUnavailableMs.shop': 1600 } };
  const producers = verdict.producers.map((each) => ({ ...each, unavailableMs: 1600 }));
  expect(buildDrillResultHeadline({ ...verdict, producers }).notes.join()).toContain('used short timeouts');
  expect(verdictText({ ...verdict, producers })).toContain(
    'for 1.6 s (with request.timeout.ms shortened from 30 s to 1.5 s)',
  );
  await world.runUntil(() => shop.failed > 0, 60_000);
  expect(listSettings()).toEqual(['request.timeout.ms', 'delivery.timeout.ms']);
});

test('the timeline warns about a program whose number of results varies without a fault', async () => {
  const programPlan = planDrill(
    `{ name: varies, title: Varies, teaches: Nothing., story: Nothing., steps: [wait: 1s],
       topics: { orders: { partitions: 1 }, invoices: { partitions: 1 } },
       programs: { billing: { command: [billing], from: orders, to: invoices } } }`,
    'varies.yaml',
  );
  const startProgram = vi.spyOn(ProgramUnderTest.prototype, 'start');
  vi.spyOn(InputRecordFeed.prototype, 'startProducing').mockReturnValue();
  onTestFinished(() => void vi.restoreAllMocks());
  const runtime = new SimulatedCluster(1, 1, singleBrokerSettings).world.runtimeFor(50);
  const environment: unknown = {
    runtime,
    bootstrap: [{ host: 'node-1', port: clientPortOf(1) }],
    programSetup: {},
    requests: { follow: () => () => undefined },
  };
  const marksAfterStart = async (irregularity: string | null) => {
    startProgram.mockResolvedValue({
      records: [],
      patterns: [],
      irregularity,
      earlyCommits: [],
      commitsOutOfOrder: false,
    });
    const clients = new DrillClients(programPlan, environment as DrillEnvironment, 1, 0);
    await clients.startProgram('billing', () => undefined);
    return clients.marks.map(({ client, text }) => `${client}: ${text}`);
  };
  expect(await marksAfterStart(null)).toEqual([]);
  expect(await marksAfterStart('r2 had no result')).toEqual([
    'billing: the counts of lost and duplicated records are unreliable: without a fault, r2 had no result',
  ]);
});

function verdictOf(drillPlan: DrillPlan, clients: DrillClients, logs: readonly FinalLog[]) {
  return computeVerdict({
    plan: drillPlan,
    prefix: '',
    originMs: 0,
    failure: null,
    logs,
    clients,
    steps: [],
    samples: [],
    events: [],
    deltas: [],
    predictions: [],
    incident: null,
    timeoutsMs: undefined,
  });
}

test('a stopped producer resumes at its rate when it is started, and does not catch up on the time that it was stopped', async () => {
  const { world, clients } = await start(['orders']);
  const shop = clients.producers.get('shop') ?? expect.fail('the producer is not running');
  shop.stop();
  await world.runFor(2000);
  const sentBefore = shop.sentRecords.length;
  await world.settle(clients.startProducer('shop'));
  await world.settle(clients.startProducer('shop'));
  await world.runFor(1000);
  expect(shop.sentRecords.length - sentBefore).toBeGreaterThanOrEqual(19);
  expect(shop.sentRecords.length - sentBefore).toBeLessThanOrEqual(21);
  // The repeated start must not leave a second timer that survives the stop.
  shop.stop();
  const sentAtStop = shop.sentRecords.length;
  await world.runFor(1000);
  expect(shop.sentRecords).toHaveLength(sentAtStop);
});
