// Tests quick rejoin, and the explanations of why a consumer gets nothing, with kafkajs on a real cluster.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { makeTemporaryDirectory } from '../../../main/cluster/supervisor/ephemeral-marker.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { brokerScript, eventually } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';

const consumerScript = fileURLToPath(new URL('killed-consumer.mjs', import.meta.url));
const location = () => ({ dataDir: makeTemporaryDirectory('highwater-'), ephemeral: true, port: 0, brokerScript });
let engine: Engine;

beforeAll(async () => {
  const firstTopics = { topics: ['orders', 'ordrs'].map((name) => ({ name, partitions: 1 })), offsetsTopic: true };
  // Kafka's timeouts keep a busy machine from fencing the broker, which would reload the coordinator.
  const configs = { 'group.initial.rebalance.delay.ms': '0' };
  engine = await Engine.prepare({ ...location(), brokers: 1, profile: 'kafka', configs, firstTopics });
  await engine.start();
  const producer = createKafkaJsClient(engine.view().bootstrap).producer();
  await producer.connect();
  await producer.send({ topic: 'orders', messages: [{ value: 'a' }, { value: 'b' }, { value: 'c' }] });
  await producer.disconnect();
});
afterAll(() => engine.stop());

function startConsumer() {
  const child = spawn(process.execPath, [consumerScript, engine.view().bootstrap], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  return { kill: () => child.kill('SIGKILL'), hasRead: once(child.stdout, 'data') };
}

function diagnosisOf(groupId: string): string {
  const { groups, absentGroups = [] } = engine.view();
  return [...groups, ...absentGroups].find((each) => each.groupId === groupId)?.diagnosis?.sentence ?? '';
}

test('a restarted consumer waits for its killed predecessor until quick rejoin is turned on', async () => {
  expect(engine.view().quickRejoin).toEqual({ isOn: false, isSuspended: false });
  const first = startConsumer();
  await first.hasRead;
  first.kill();
  const second = startConsumer();
  await eventually('the group waits for the killed member', () =>
    diagnosisOf('restarted').includes('waits for a member'),
  );
  await engine.api().handlers['groups.setQuickRejoin']({ isOn: true });
  await second.hasRead;
  expect(engine.directory.readTopology()?.quickRejoin).toBe(true);

  second.kill();
  await startConsumer().hasRead;
  const removals = () =>
    engine.view().events.flatMap(({ entry }) => (entry.kind === 'group.memberRemoved' ? entry.reason : []));
  await eventually('both removals are reported', () => removals().length === 2);
  expect(removals()).toEqual(Array(2).fill(expect.stringMatching(/Kafka would have waited another \d+ m/)));
});

test('the diagnosis counts the records that a start at the end skipped', async () => {
  const consumer = createKafkaJsClient(engine.view().bootstrap, 'late').consumer({
    groupId: 'late',
    maxWaitTimeInMs: 100,
  });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topic: 'orders' });
  await consumer.run({ eachMessage: () => Promise.resolve() });
  await eventually('the start is explained', () => diagnosisOf('late') !== '');
  expect(diagnosisOf('late')).toContain('started at the end and skipped 3 records');
});

test('the diagnosis suggests the likely name of an empty, misspelled topic', async () => {
  const consumer = createKafkaJsClient(engine.view().bootstrap, 'typo').consumer({
    groupId: 'typo',
    maxWaitTimeInMs: 100,
  });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topic: 'ordrs' });
  await consumer.run({ eachMessage: () => Promise.resolve() });
  await eventually('the topic is explained', () =>
    diagnosisOf('typo').endsWith('never had a record; did you mean orders?'),
  );
});

test('drills and network faults suspend quick rejoin', async () => {
  const isSuspended = () => engine.view().quickRejoin?.isSuspended;
  expect(await engine.drillEnvironment('').withoutQuickRejoin(() => Promise.resolve(isSuspended()))).toBe(true);
  expect(isSuspended()).toBe(false);
  const { id } = await engine.supervisor.addFault({ kind: 'cut', brokerId: 1, peer: 'clients', direction: 'both' });
  expect(isSuspended()).toBe(true);
  await engine.supervisor.clearFault(id);
  expect(isSuspended()).toBe(false);
});

test('Apache Kafka refuses quick rejoin', async () => {
  const prepared = Engine.prepare({ ...location(), engine: 'apache-kafka', quickRejoin: true });
  await expect(prepared).rejects.toThrow('quick rejoin is not available on Apache Kafka');
});
