// Starts real programs without a client id, and checks that the engine names them after their files.

import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { listServiceWrites, nameWriter } from '../../../main/contract/service-views.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';

const producerSource = `
  const { Kafka } = require(${JSON.stringify(createRequire(import.meta.url).resolve('kafkajs'))});
  const producer = new Kafka({ brokers: [process.env.BROKERS], logLevel: 0 }).producer();
  const send = () => producer.send({ topic: 'orders', messages: [{ value: 'item' }] }).then(() => setTimeout(send, 100));
  producer.connect().then(send);`;

test('programs that share a default client id appear by name, also after an exit and a restart', async () => {
  const directory = createTemporaryDirectory();
  const firstTopics = { topics: [{ name: 'orders', partitions: 1 }] };
  const location = { dataDir: join(directory.path, 'data'), ephemeral: true, port: 0, brokerScript };
  const engine = await Engine.prepare({ ...location, brokers: 1, profile: 'kafka', firstTopics });
  onTestFinished(() => engine.stop().finally(directory.remove));
  await engine.start();
  const start = (file: string) => {
    const path = join(directory.path, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, producerSource);
    const env = { ...process.env, BROKERS: engine.view().bootstrap, KAFKAJS_NO_PARTITIONER_WARNING: '1' };
    const child = spawn(process.execPath, [path, '--password=hunter2'], { env, stdio: 'ignore' });
    onTestFinished(() => void child.kill('SIGKILL'));
    return child;
  };
  const readView = async () => (await engine.api().handlers['cluster.snapshot']({})).view;
  const waitForProcesses = (expected: Readonly<Record<string, readonly unknown[]>>) =>
    eventually(`the services are ${JSON.stringify(expected)}`, async () => {
      const { services = [] } = await readView();
      const found = services.map(({ name, processIds }) => [name, processIds]);
      return JSON.stringify(found.sort()) === JSON.stringify(Object.entries(expected).sort());
    });

  const [checkout, fraud] = [start('checkout.cjs'), start('fraud/index.cjs')];
  await waitForProcesses({ checkout: [checkout.pid], fraud: [fraud.pid] });
  await eventually('both have written', async () => listServiceWrites(await readView()).length === 2);
  const view = await readView();
  expect(listServiceWrites(view).map(nameWriter)).toEqual(['checkout', 'fraud']);
  expect(view.producers).toMatchObject([{ clientId: 'kafkajs', topic: 'orders' }]);
  expect(JSON.stringify(view)).not.toContain('hunter2');
  expect(JSON.stringify(view.services)).not.toContain(directory.path);

  checkout.kill('SIGKILL');
  await waitForProcesses({ checkout: [], fraud: [fraud.pid] });
  await waitForProcesses({ checkout: [start('checkout.cjs').pid], fraud: [fraud.pid] });
});

test('a reset of offsets removes a member whose process has exited, but never a living one', async () => {
  const directory = createTemporaryDirectory();
  const firstTopics = { topics: [{ name: 'orders', partitions: 1 }] };
  const location = { dataDir: join(directory.path, 'data'), ephemeral: true, port: 0, brokerScript };
  const engine = await Engine.prepare({ ...location, brokers: 1, firstTopics });
  onTestFinished(() => engine.stop().finally(directory.remove));
  await engine.start();
  const script = fileURLToPath(new URL('killed-consumer.mjs', import.meta.url));
  const consumer = spawn(process.execPath, [script, engine.view().bootstrap], { stdio: 'ignore' });
  onTestFinished(() => void consumer.kill('SIGKILL'));
  const { handlers } = engine.api();
  const input = { groupId: 'restarted', topic: 'orders', partitions: null, target: { to: 'latest' } } as const;
  await eventually('the member has a service', async () => {
    const group = (await handlers['cluster.snapshot']({})).view.groups.find(({ groupId }) => groupId === 'restarted');
    return group?.state === 'Stable' && group.members[0]?.service !== undefined;
  });
  await expect(handlers['groups.reset'](input)).rejects.toMatchObject({ code: 'NON_EMPTY_GROUP' });

  consumer.kill('SIGKILL');
  await eventually('the exit is known', async () => (await handlers['groups.previewReset'](input)).exitedMembers === 1);
  expect((await handlers['groups.describe'](input)).members).toHaveLength(1);
  expect((await handlers['groups.reset'](input)).rows).toMatchObject([{ after: 0, error: null }]);
  expect((await handlers['groups.describe'](input)).state).toBe('Empty');
});
