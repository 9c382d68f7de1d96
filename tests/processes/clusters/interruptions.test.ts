// Tests that an experiment or an interrupted start leaves the user's cluster as it was.

import { fork } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { brokerScript, cliPath, createTemporaryDirectory, eventually } from '../../support/cluster.ts';
import { createKafkaJsClient, createTopic, readAllRecords } from '../../support/kafkajs.ts';
import { buildDrillResultHeadline } from '../../../main/results/words/verdict-headline.ts';
import { launchApp } from '../../campaigns/settings/running-app.ts';
import { runBesideUser } from '../../campaigns/user-data/beside-user.ts';

async function startEngine(brokers: number) {
  const { path: dataDir, remove } = createTemporaryDirectory();
  const engine = await Engine.prepare({ dataDir, brokers, port: 0, brokerScript });
  onTestFinished(() => engine.stop().finally(remove));
  await engine.start();
  return engine;
}

test('a power loss drill spares the user’s topic by default, and counts its losses after a confirmation', async () => {
  const engine = await startEngine(3);
  const { handlers } = engine.api();
  const source = readFileSync('main/drills/catalog/power-loss-replicated.yaml', 'utf8');
  expect((await runBesideUser(engine, source, 'payments')).verdict).toMatchObject({ failure: null });

  const here = { onTemporaryCluster: false };
  const refusal = { code: 'DESTROYS_RECORDS' };
  await expect(async () => handlers['drill.run']({ source, ...here })).rejects.toMatchObject(refusal);
  await expect(async () => handlers['incident.start'](here)).rejects.toMatchObject(refusal);

  const kafka = createKafkaJsClient(engine.view().bootstrap);
  await createTopic(kafka, 'orders', 3, 1);
  const producer = kafka.producer();
  await producer.connect();
  const messages = Array.from({ length: 300 }, (_, index) => ({ partition: index % 3, value: String(index) }));
  await producer.send({ topic: 'orders', messages });
  await producer.disconnect();
  const { runId } = await handlers['drill.run']({ source, ...here, mayDestroyRecords: true });
  await eventually('the drill ends', () => !engine.jobs.isRunning('drill'), 120_000);
  const { verdict } = await handlers['drill.get']({ runId });
  const lost = 300 - new Set((await readAllRecords(kafka, 'orders')).map(({ value }) => value)).size;
  expect(lost).toBeGreaterThan(0);
  expect(verdict?.userImpact?.topics).toContainEqual({ topic: 'orders', lost: { least: lost, most: lost } });
  expect(verdict?.userImpact?.clients[0]?.lost?.least).toBeGreaterThanOrEqual(lost);
  const headline = verdict && buildDrillResultHeadline(verdict);
  expect(headline).toMatchObject({ tone: 'lost', sentence: expect.stringMatching(/^Your topic.* orders.* lost /) });
  expect(JSON.stringify(headline)).not.toContain('No acknowledged record was lost');
});

test('a preset trial that kills one of the user’s brokers does not become the cluster’s last result', async () => {
  const engine = await startEngine(3);
  const { handlers } = engine.api();
  await createTopic(createKafkaJsClient(engine.view().bootstrap), 'orders', 3);
  await handlers['producers.measure']({
    presets: ['durable'],
    withKill: true,
    seconds: 0.5,
    recordBytes: 120,
    onTemporaryCluster: false,
  });
  await eventually('the trial ends', () => !engine.jobs.isRunning('measurement'), 120_000);
  expect(await handlers['producers.measurements']({})).toMatchObject({
    problem: null,
    results: [{ kill: { brokerId: expect.any(Number) } }],
    userImpact: { lost: { most: 0 } },
  });
  expect(engine.view().results).toEqual([]);
});

test('the start after a kill removes what a key lab or a trial left, and reports an unfinished seed', async () => {
  const { path, remove } = createTemporaryDirectory();
  const launch = (...args: string[]) =>
    launchApp(cliPath, path, ['--data', `${path}/shop`, '--brokers', '1', '--cluster-port', '0', ...args]);
  writeFileSync(`${path}/highwater.yaml`, 'topics: { clicks: { generate: { count: 9999, rate: 2 } } }');
  let app = await launch('--file', `${path}/highwater.yaml`);
  onTestFinished(() => app.quit().finally(remove));
  const listLeftovers = async () => {
    const admin = createKafkaJsClient((await app.home()).figures?.bootstrap ?? '').admin();
    await admin.connect();
    const names = [...(await admin.listTopics()), ...(await admin.listGroups()).groups.map(({ groupId }) => groupId)];
    await admin.disconnect();
    return names.filter((name) => name.startsWith('highwater-'));
  };
  const killAndRelaunch = async (...args: string[]) => {
    await expect.poll(listLeftovers, { timeout: 30_000 }).toHaveLength(2);
    await app.quit('SIGKILL');
    app = await launch(...args);
    await expect.poll(listLeftovers, { timeout: 30_000 }).toEqual([]);
    expect(app.report?.warnings).toContainEqual(expect.stringContaining('experiment on this cluster was interrupted'));
  };
  const common = { recordBytes: 120, onTemporaryCluster: false };
  const layout = { partitions: 1, members: 1, keying: { kind: 'plain' } } as const;
  const lab = { stream: { kind: 'uniform', keys: 9 }, layout, perSecond: 9, workMs: 0, recordBytes: 120 } as const;
  const waitForLab = (state: string) =>
    eventually(`the lab is ${state}`, async () => (await app.request('labs.keys', {}))?.state === state);
  // By default, the lab creates nothing on this cluster.
  await app.request('labs.runKeys', { ...lab, brokers: { ids: [7], bytesPerSecond: 100_000 } });
  await waitForLab('running');
  expect(await listLeftovers()).toEqual([]);
  await app.request('labs.endKeys', {});
  await waitForLab('ended');
  await app.request('labs.runKeys', { ...lab, ...common });
  await waitForLab('running');
  await killAndRelaunch('--config', 'offsets.topic.num.partitions=7');
  expect(app.report?.warnings).toContainEqual(expect.stringContaining('the seed of clicks is incomplete'));
  expect(app.report?.warnings).toContainEqual(expect.stringContaining('__consumer_offsets already exists and keeps'));
  await app.request('producers.measure', { ...common, presets: ['durable', 'leader-only'], withKill: false });
  await killAndRelaunch();
  await app.request('labs.runKeys', { ...lab, ...common });
  await waitForLab('running');
  await app.quit();
  app = await launch();
  expect(app.report?.warnings).toContainEqual(expect.stringContaining('experiment on this cluster was interrupted'));
});

test('a suspension that outlasts the start timeout does not fail the start', async () => {
  const { path: dataDir, remove } = createTemporaryDirectory();
  const engine = await Engine.prepare({ dataDir, brokers: 1, port: 0, brokerScript });
  onTestFinished(() => engine.stop().finally(remove));
  const now = performance.now.bind(performance);
  const starting = engine.supervisor.startAll();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 120_000);
  onTestFinished(() => clock.mockRestore());
  await starting;
  expect(engine.view().state).not.toBe('failed');
});

test('the settings of a canceled start are not kept for the next one', async () => {
  const first = await startEngine(1);
  await first.stop();
  const configs = { 'log.retention.ms': '1000' };
  const engine = await Engine.prepare({ dataDir: first.directory.path, brokerScript, configs });
  const startAll = engine.supervisor.startAll.bind(engine.supervisor);
  const spawned = new Promise<void>((resolve) => {
    engine.supervisor.startAll = () => {
      resolve();
      return startAll();
    };
  });
  const outcome = engine.start().catch(() => 'canceled');
  await spawned;
  await engine.stop();
  expect(await outcome).toBe('canceled');
  expect(engine.directory.readTopology()?.configs).toEqual({});
});

test('a broker exits if its supervisor is gone before the broker has loaded', async () => {
  const engine = await startEngine(1);
  await engine.stop();
  const untilDisconnected = "if (process.connected) await new Promise((done) => process.once('disconnect', done));";
  const broker = fork(brokerScript, [engine.directory.file('broker-1.json')], {
    execArgv: ['--import', `data:text/javascript,${untilDisconnected}`],
    stdio: 'ignore',
  });
  onTestFinished(() => void broker.kill('SIGKILL'));
  broker.disconnect();
  await eventually('the broker exits', () => broker.exitCode !== null);
  expect(broker.exitCode).toBe(0);
});
