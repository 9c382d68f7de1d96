// Tests that an experiment or an interrupted start leaves the user's cluster as it was.

import { fork } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { Engine } from '../../main/host/engine.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../support/cluster.ts';
import { createKafkaJsClient, createTopic, readAllRecords } from '../support/kafkajs.ts';

async function startEngine(brokers: number) {
  const { path: dataDir, remove } = createTemporaryDirectory();
  const engine = await Engine.prepare({ dataDir, brokers, port: 0, brokerScript });
  onTestFinished(() => engine.stop().finally(remove));
  await engine.start();
  return engine;
}

test('a power loss drill in the app leaves the user’s topic with one replica whole', async () => {
  const engine = await startEngine(3);
  const kafka = createKafkaJsClient(engine.view().bootstrap);
  await createTopic(kafka, 'orders', 3, 1);
  const producer = kafka.producer();
  await producer.connect();
  const messages = Array.from({ length: 300 }, (_, index) => ({ partition: index % 3, value: String(index) }));
  await producer.send({ topic: 'orders', messages });
  await producer.disconnect();

  const { handlers } = engine.api();
  const readDrill = (name: string) => ({ source: readFileSync(`main/drills/catalog/${name}.yaml`, 'utf8') });
  const { runId } = await handlers['drill.run'](readDrill('power-loss-replicated'));
  await eventually('the drill ends', () => !engine.jobs.isRunning('drill'), 120_000);
  expect(await handlers['drill.get']({ runId })).toMatchObject({ verdict: { failure: null } });
  expect(new Set((await readAllRecords(kafka, 'orders')).map(({ value }) => value)).size).toBe(300);

  const explain = async (name: string) => (await handlers['drill.placement'](readDrill(name))).temporaryBecause;
  expect(await explain('power-loss')).toContain('unflushed records');
  expect(await explain('clock-skew')).toContain('retention');
  expect(await explain('leader-crash')).toBeNull();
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
