// Tests drills (scripted fault scenarios) on real processes. The record counts in a drill's verdict must match what
// kafkajs reads. `highwater drill` must print the verdict, write its reports, and exit with code 1 if an expectation
// fails.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { runDrillOnFreshCluster } from '../../../main/host/run-drill.ts';
import { fetchProducerQuota, setQuota } from '../../../main/drills/running/drill-admin.ts';
import { DrillRun } from '../../../main/drills/running/drill-run.ts';
import { removeLeftoverDrillTopic } from '../../../main/drills/user-cluster/earlier-run.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import {
  brokerScript,
  eventually,
  runHighwaterCli,
  isAlive,
  createTemporaryDirectory,
  TestCluster,
} from '../../support/cluster.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';
import { createTopic, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';

const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

function directory(): string {
  const temporary = createTemporaryDirectory();
  cleanUps.push(temporary.remove);
  return temporary.path;
}

test('a drill reports lost records with acks=1 and none with acks=all, and kafkajs confirms the counts', async () => {
  const engine = await Engine.prepare({ dataDir: join(directory(), 'data'), ephemeral: true, port: 0, brokerScript });
  cleanUps.push(() => engine.stop());
  await engine.start();
  const run = await engine.runDrill('acks-one-loses', 3);
  expect(run.verdict?.failure).toBeNull();
  expect(run.state).toBe('passed');
  const records = await readAllRecords(createKafkaJsClient(engine.view().bootstrap), 'drill-payments');
  for (const name of ['quick', 'safe']) {
    const verdict = run.verdict?.producers.find((each) => each.producer === name);
    const values = records.map((record) => record.value).filter((value) => value.startsWith(`${name}#`));
    const names = new Set(values.map((value) => value.slice(0, value.indexOf(';'))));
    expect(verdict?.duplicated).toBe(values.length - names.size);
    expect((verdict?.acknowledged ?? 0) - (verdict?.lost ?? 0) + (verdict?.failedButWritten ?? 0)).toBe(names.size);
  }
  expect(run.verdict?.measures['lost.quick']).toBeGreaterThan(0);
  expect(run.verdict?.measures['lost.safe']).toBe(0);
  // The run's result must include the cluster state changes and the leader election of drill-payments-0, because the
  // replay screen shows them.
  expect(run.deltas.length).toBeGreaterThan(10);
  expect(run.verdict?.elections.some((each) => each.of === 'drill-payments-0' && each.totalMs !== null)).toBe(true);
  // Running a second failure scenario deletes the topics that the first one created.
  expect((await engine.runDrill('offset-reset', 3)).state).toBe('passed');
  const topics = engine.view().topics.map(({ topic }) => topic);
  expect(topics.filter((topic) => topic.startsWith('drill-'))).toEqual(['drill-orders']);
});

test('the delivery-semantics drill counts the same lost and duplicated records as a read_committed consumer', async () => {
  const engine = await Engine.prepare({ dataDir: join(directory(), 'data'), ephemeral: true, port: 0, brokerScript });
  cleanUps.push(() => engine.stop());
  await engine.start();
  const run = await engine.runDrill('delivery-semantics', 5);
  expect(run.verdict?.failure).toBeNull();
  expect(run.state).toBe('passed');
  // kafkajs uses read_committed by default.
  const kafka = createKafkaJsClient(engine.view().bootstrap);
  const inputs = await readAllRecords(kafka, 'drill-payments');
  const origins = new Set(inputs.map(({ partition, offset }) => `copy of drill-payments ${partition} ${offset}`));
  for (const [program, topic] of [
    ['most', 'drill-once-at-most'],
    ['least', 'drill-once-at-least'],
    ['exact', 'drill-once-exactly'],
  ] as const) {
    const values = (await readAllRecords(kafka, topic)).map((record) => record.value);
    const found = new Set(values);
    const measure = (name: string) => run.verdict?.measures[`${name}.${program}`];
    expect([...found].every((value) => origins.has(value))).toBe(true);
    expect(measure('copies')).toBe(values.length);
    expect(measure('copiesLost')).toBe(origins.size - found.size);
    expect(measure('copiesDuplicated')).toBe(values.length - found.size);
  }
});

test('a lossy, low-bandwidth link delays responses but loses no record', async () => {
  const file = join(directory(), 'narrow.yaml');
  writeFileSync(
    file,
    `name: narrow
title: A narrow link that loses
teaches: TCP sends again what is lost.
story: The leader is reached over a bad link.
topics: { payments: {} }
producers: { checkout: { topic: payments, rate: 50 } }
steps:
  - loss: { of: leader of payments-0, from: clients, percent: 50, direction: in }
  - bandwidth: { of: leader of payments-0, bytesPerSecond: 40000 }
  - wait: { acknowledged: { by: checkout, more: 100 } }
expect:
  lost: 0
  latencyP99Ms: { atLeast: 200 }
`,
  );
  const { stdout } = await runHighwaterCli('drill', 'run', file, '--json');
  expect(JSON.parse(stdout)).toMatchObject({ state: 'passed' });
});

test('no registered schema is lost when the leader of _schemas crashes', async () => {
  const options = { dataDir: join(directory(), 'data'), ephemeral: true, port: 0, brokerScript, schemaRegistry: true };
  const engine = await Engine.prepare(options);
  cleanUps.push(() => engine.stop());
  await engine.start();
  const run = await engine.runDrill('schemas-leader-crash', 4);
  expect(run.verdict?.failure).toBeNull();
  expect(run.state).toBe('passed');
  expect(run.verdict?.elections.some((each) => each.of === '_schemas-0')).toBe(true);
  const url = `${engine.view().schemaRegistryUrl ?? ''}/subjects/drill-payments-value/versions`;
  const versions = (await (await fetch(url)).json()) as number[];
  expect(versions.length).toBeGreaterThanOrEqual(run.verdict?.measures['registered'] ?? Infinity);
});

test('`highwater drill run` saves JUnit, HTML and journal files, and `highwater drill replay` can read the journal', async () => {
  const out = directory();
  const file = (name: string) => join(out, name);
  const result = await runHighwaterCli(
    ...['drill', 'run', 'leader-crash', '--seed', '7', '--json'],
    ...['--junit', file('run.xml'), '--report', file('run.html'), '--journal', file('run.jsonl')],
  );
  expect(result.stderr).toBe('');
  const summary = JSON.parse(result.stdout) as { state: string; verdict: { measures: Record<string, number> } };
  expect(summary.state).toBe('passed');
  expect(result.code).toBe(0);
  expect(summary.verdict.measures['lost']).toBe(0);
  expect(summary.verdict.measures['elections']).toBeGreaterThan(0);
  expect(readFileSync(file('run.xml'), 'utf8')).toContain('<testsuite name="leader-crash"');
  const report = readFileSync(file('run.html'), 'utf8');
  expect(report).toContain('A leader dies');
  expect(report).not.toMatch(/(src|href)="/);
  const replay = await runHighwaterCli('drill', 'replay', file('run.jsonl'));
  expect(replay.stdout).toContain('was killed');
  expect(replay.stdout).toContain('PASSED');
});

test('`highwater drill run` exits with code 1 on a failed expectation or an invalid scenario file', async () => {
  const out = directory();
  const mine = join(out, 'mine.yaml');
  const drill = (extra: string) => `name: mine
title: Mine
teaches: Nothing.
story: None.
cluster: { brokers: 1 }
topics: { payments: { replicationFactor: 1, configs: { min.insync.replicas: 1 } } }
producers: { checkout: { topic: payments, rate: 100 } }
steps:
  - wait: { acknowledged: { by: checkout, more: 20 } }
${extra}expect: { lost: { atLeast: 1 } }
`;
  writeFileSync(mine, drill(''));
  const broken = await runHighwaterCli('drill', 'run', mine);
  expect(broken.stdout).toContain('✗ lost: 0');
  expect(broken.code).toBe(1);
  writeFileSync(mine, drill('  - kil: leader of payments-0\n'));
  const invalidRun = await runHighwaterCli('drill', 'run', mine);
  expect(invalidRun.code).toBe(1);
  expect(invalidRun.stderr).toContain('line 10');
  expect(invalidRun.stderr).toContain('kil');
});

test('a new drill finds its program beside the file, and fails at once if the program exits and is not restarted', async () => {
  const folder = directory();
  const [file, junit] = [join(folder, 'Shop Outage.yaml'), join(folder, 'junit.xml')];
  expect(await runHighwaterCli('drill', 'new', file)).toMatchObject({ code: 0 });
  expect((await runHighwaterCli('drill', 'new', file)).stderr).toContain('already exists');
  const withProgram = readFileSync(file, 'utf8').replaceAll(/^#> /gm, '');
  writeFileSync(file, withProgram.replace('to: invoices', 'to: invoices, restarts: false'));
  writeFileSync(join(folder, 'service.js'), 'console.log("\\x1b[31mERROR\\x1b[0m no database"); process.exit(3);');
  const { code, stdout, stderr } = await runHighwaterCli('drill', 'run', file, '--junit', junit);
  expect(stdout).toContain('(shop-outage, seed');
  expect(stderr).toContain(`program service runs in ${folder}: node service.js '{bootstrap}'`);
  expect(stdout).toContain('the program exited (exit code 3)');
  expect(readFileSync(junit, 'utf8')).toContain('  ERROR no database');
  expect(code).toBe(1);
});

test('the program under test is stopped even if the final check of its results fails', async () => {
  const folder = directory();
  const [pidFile, overFile] = [join(folder, 'pid'), join(folder, 'over')];
  // The `check` command of this drill lists the ids of the records that the program has handled. It is a fake: it
  // prints fixed ids, and exits with code 1 once `overFile` exists. The test creates that file after the drill's last
  // step.
  const file = {
    name: 'found',
    title: 'A check that fails',
    teaches: 'Nothing.',
    story: 'Nothing.',
    topics: { orders: {} },
    programs: {
      service: {
        command: ['sh', '-c', `echo $$ > ${pidFile}; exec sleep 1000`],
        from: 'orders',
        ids: 'sequential',
        check: ['sh', '-c', `test -e ${overFile} && exit 1; test -e ${pidFile} || exit 0; seq -f record-%05g 1 3000`],
      },
    },
    steps: [{ programWorks: 'service' }],
  };
  const { verdict } = await runDrillOnFreshCluster({
    plan: planDrill(JSON.stringify(file), 'the drill'),
    seed: 1,
    dataDir: join(folder, 'data'),
    brokerScript,
    onProgress: ({ state }) => void (state === 'settling' && writeFileSync(overFile, '')),
  });
  expect(verdict?.failure).toContain('the check command failed with exit code 1');
  // The fake `check` command reports records as processed before they are produced. Those records must still count as
  // `handled`.
  expect(verdict?.measures['handled']).toBeGreaterThan(0);
  expect(isAlive(Number(readFileSync(pidFile, 'utf8')))).toBe(false);
});

test('removeLeftoverDrillTopic keeps a topic if a leader is down, since the topic may hold a user’s records', async () => {
  const engineOptions = { dataDir: join(directory(), 'data'), ephemeral: true, port: 0, brokers: 3, brokerScript };
  const engine = await Engine.prepare(engineOptions);
  cleanUps.push(() => engine.stop());
  await engine.start();
  const kafka = createKafkaJsClient(engine.view().bootstrap);
  await createTopic(kafka, 'drill-payments', 3, 1);
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic: 'drill-payments', messages: [{ partition: 1, value: 'a payment of ours' }] });
  await producer.disconnect();
  const runtime = nodeRuntime();
  const bootstrap = engine.supervisor.topology.brokers.map(({ port }) => ({ host: '127.0.0.1', port }));
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'test' });
  cleanUps.push(() => client.close());
  await client.refresh(['drill-payments']);
  const leader = client.leaderOf('drill-payments', 1);
  await engine.supervisor.kill(leader);
  await expect(removeLeftoverDrillTopic(client, runtime.clock, 'drill-payments')).rejects.toThrow(
    /its contents are unknown/,
  );
  await engine.supervisor.start(leader);
  expect((await readAllRecords(kafka, 'drill-payments')).map(({ value }) => value)).toEqual(['a payment of ours']);
});

test('a drill replaces a topic left by an earlier drill, but not a topic with a user’s records', async () => {
  const engineOptions = { dataDir: join(directory(), 'data'), ephemeral: true, port: 0, brokers: 1, brokerScript };
  const engine = await Engine.prepare({ ...engineOptions, firstTopics: { topics: [{ name: 'drill-payments' }] } });
  cleanUps.push(() => engine.stop());
  await engine.start();
  const producer = createKafkaJsClient(engine.view().bootstrap).producer();
  await producer.connect();
  await producer.send({ topic: 'drill-payments', messages: [{ value: 'a payment of ours' }] });
  await producer.disconnect();
  const file = {
    name: 'short',
    title: 'Short',
    teaches: 'Nothing.',
    story: 'Nothing.',
    topics: { payments: { replicationFactor: 1 }, orders: { replicationFactor: 1 } },
    cluster: { brokers: 1 },
    producers: { shop: { topic: 'orders' } },
    steps: [{ wait: { acknowledged: { by: 'shop', more: 20 } } }],
  };
  const path = join(directory(), 'short.yaml');
  writeFileSync(path, JSON.stringify(file));
  const refused = await engine.runDrill(path, 1);
  expect(refused.verdict?.failure).toContain('needs the name drill-payments, but you already have a topic');
  const kept = await readAllRecords(createKafkaJsClient(engine.view().bootstrap), 'drill-payments');
  expect(kept.map(({ value }) => value)).toEqual(['a payment of ours']);
  // Run the drill twice without the payments topic. The second of these runs must replace the orders topic that the
  // first left behind.
  writeFileSync(path, JSON.stringify({ ...file, topics: { orders: { replicationFactor: 1 } } }));
  expect((await engine.runDrill(path, 1)).state).toBe('passed');
  expect((await engine.runDrill(path, 1)).state).toBe('passed');
});

test.each([
  ['', []],
  // Highwater 0.1.0 did not record which topics its drills created. An empty topic left by that version could be the
  // user's, so it is kept.
  [', which was Highwater 0.1.0', ['drill-unused']],
])('a drill keeps the user’s topics and groups when it cleans up after the previous app session%s', async (_, left) => {
  const dataDir = join(directory(), 'data');
  const start = async () => {
    const engine = await Engine.prepare({ dataDir, port: 0, brokers: 1, brokerScript });
    cleanUps.push(() => engine.stop());
    await engine.start();
    return engine;
  };
  const path = join(directory(), 'short.yaml');
  const single = { replicationFactor: 1 };
  const file = {
    name: 'short',
    title: 'Short',
    teaches: 'Nothing.',
    story: 'Nothing.',
    cluster: { brokers: 1 },
    topics: { orders: single, unused: single },
    producers: { shop: { topic: 'orders' } },
    groups: { billing: { topic: 'orders' } },
    steps: [{ wait: { consumed: { by: 'billing', more: 50 } } }],
  };
  writeFileSync(path, JSON.stringify(file));
  const first = await start();
  expect((await first.runDrill(path, 1)).verdict?.failure).toBeNull();
  const kafka = createKafkaJsClient(first.view().bootstrap);
  await createTopic(kafka, 'drill-ours', 1, 1);
  await createTopic(kafka, 'drill-empty', 1, 1);
  const admin = kafka.admin();
  await admin.connect();
  await admin.setOffsets({
    groupId: 'drill-readers',
    topic: 'drill-ours',
    partitions: [{ partition: 0, offset: '0' }],
  });
  await admin.disconnect();
  await first.stop();
  if (left.length > 0) rmSync(join(dataDir, 'highwater/drills/owned.json'));

  const second = await start();
  const groups = () => second.view().groups.map(({ groupId }) => groupId);
  await eventually('both groups are seen', () => groups().length === 2);
  writeFileSync(
    path,
    JSON.stringify({
      ...file,
      topics: { payments: single },
      producers: { shop: { topic: 'payments' } },
      groups: {},
      steps: [{ wait: { acknowledged: { by: 'shop', more: 5 } } }],
    }),
  );
  expect((await second.runDrill(path, 1)).verdict?.failure).toBeNull();
  const topics = second.view().topics.map(({ topic }) => topic);
  expect(topics.filter((topic) => topic.startsWith('drill-'))).toHaveLength(3 + left.length);
  expect(topics).toEqual(expect.arrayContaining(['drill-empty', 'drill-ours', 'drill-payments', ...left]));
  await eventually('the group of the drill is gone', () => groups().join() === 'drill-readers');
});

test('on a user’s cluster, a drill leaves existing faults, stopped brokers and quotas unchanged', async () => {
  const engine = await Engine.prepare({ dataDir: join(directory(), 'data'), ephemeral: true, port: 0, brokerScript });
  cleanUps.push(() => engine.stop());
  await engine.start();
  const { supervisor } = engine;
  const runtime = nodeRuntime();
  const client = new ClusterClient({ runtime, bootstrap: engine.drillEnvironment('').bootstrap, clientId: 'test' });
  cleanUps.push(() => client.close());
  const { brokerId, serving } = await supervisor.addBroker(null);
  await serving;
  await supervisor.stop(brokerId);
  await supervisor.addFault({ kind: 'slow-disk', brokerId: 1, syncMs: 1, writeMs: 0 });
  await setQuota(client, 'shop', 900_000);
  const path = join(directory(), 'short.yaml');
  const file = {
    name: 'short',
    title: 'Short',
    teaches: 'Nothing.',
    story: 'Nothing.',
    topics: { orders: {} },
    producers: { shop: { topic: 'orders' } },
    steps: [
      { slowDisk: { of: 'leader of orders-0', by: '2ms' } },
      { quota: { of: 'shop', bytesPerSecond: 800_000 } },
      { freeze: 'follower of orders-0' },
      { heal: null },
      { wait: { acknowledged: { by: 'shop', more: 20 } } },
      { kill: 'follower of orders-0' },
    ],
  };
  writeFileSync(path, JSON.stringify(file));
  const { verdict } = await engine.runDrill(path, 1);
  expect(verdict?.failure).toBeNull();
  expect(supervisor.listFaults()).toMatchObject([{ fault: { brokerId: 1, syncMs: 1 } }]);
  expect(engine.view().brokers.map(({ process }) => process)).toEqual(['running', 'running', 'running', 'stopped']);
  expect(await fetchProducerQuota(client, 'shop')).toBe(900_000);
});

test('after the app is killed during a drill, the next start reverts only the quotas that the drill set', async () => {
  const args = ['--data', join(directory(), 'data'), '--brokers', '1', '--ui'];
  const started = async () => {
    const cluster = await TestCluster.up(...args);
    const bootstrap = cluster.ready.brokers.map(({ host, port }) => ({ host, port }));
    const client = new ClusterClient({ runtime: nodeRuntime(), bootstrap, clientId: 'test' });
    cleanUps.push(
      () => cluster.down(),
      () => client.close(),
    );
    return { cluster, client };
  };
  const first = await started();
  await setQuota(first.client, 'shop', 900_000);
  const ids = ['shop', 'support', 'billing'];
  const source = JSON.stringify({
    name: 'long',
    title: 'Long',
    teaches: 'Nothing.',
    story: 'Nothing.',
    cluster: { brokers: 1 },
    topics: { orders: { replicationFactor: 1 } },
    producers: Object.fromEntries(ids.map((id) => [id, { topic: 'orders' }])),
    steps: [...ids.map((clientId) => ({ quota: { of: clientId, bytesPerSecond: 8000 } })), { wait: '60s' }],
  });
  const page = await WebSocketApiClient.connect(first.cluster.ready.uiUrl ?? '');
  cleanUps.push(() => page.close());
  await page.request('drill.run', { source, onTemporaryCluster: false });
  await eventually(
    'the drill has set its quotas',
    async () => (await fetchProducerQuota(first.client, 'billing')) === 8000,
  );
  await setQuota(first.client, 'support', 70_000);
  await first.cluster.end('SIGKILL');
  await eventually('the broker has ended', () => first.cluster.ready.brokers.every(({ pid }) => !isAlive(pid)));

  const { client } = await started();
  await eventually(
    'the quota of the drill is gone',
    async () => (await fetchProducerQuota(client, 'billing')) === null,
  );
  expect([await fetchProducerQuota(client, 'shop'), await fetchProducerQuota(client, 'support')]).toEqual([
    900_000, 70_000,
  ]);
});

test('an abort marks a run as aborted only if it interrupts the run', async () => {
  const dataDir = join(directory(), 'data');
  const engine = await Engine.prepare({ dataDir, ephemeral: true, port: 0, brokers: 1, brokerScript });
  cleanUps.push(() => engine.stop());
  await engine.start();
  const file = {
    name: 'short',
    title: 'Short',
    teaches: 'Nothing.',
    story: 'Nothing.',
    cluster: { brokers: 1 },
    topics: { orders: { replicationFactor: 1 } },
    producers: { shop: { topic: 'orders' } },
    steps: [{ wait: { acknowledged: { by: 'shop', more: 5 } } }],
  };
  const abortIn = async (abortedState: DrillRunRecord['state'], drill: object = file, prefix = `${abortedState}-`) => {
    const run: DrillRun = new DrillRun({
      plan: planDrill(JSON.stringify(drill), 'the drill'),
      world: engine.drillEnvironment(prefix),
      runId: abortedState,
      seed: 1,
      onProgress: ({ state, marks }) => {
        const hasProgramStarted = marks.some(({ text }) => text === 'started');
        if (state === abortedState && (state !== 'preparing' || hasProgramStarted)) run.abort();
      },
    });
    const { state, verdict } = await run.run();
    return { state, passed: verdict?.passed };
  };
  expect(await abortIn('running')).toEqual({ state: 'aborted', passed: false });
  expect(await abortIn('settling')).toEqual({ state: 'passed', passed: true });
  // This program never processes a record, so the run remains in the `preparing` state until the abort.
  const idle = { command: [process.execPath, '-e', 'setInterval(() => null, 1000)'], from: 'orders', to: 'invoices' };
  const withProgram = { ...file, topics: { ...file.topics, invoices: { replicationFactor: 1 } }, programs: { idle } };
  // A program uses its exact topic names, so the run must not add a prefix.
  expect(await abortIn('preparing', withProgram, '')).toEqual({ state: 'aborted', passed: false });
});
