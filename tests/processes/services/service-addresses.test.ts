// Checks that a declared service is recognized by its address or by its processes.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import type { EngineOptions } from '../../../main/host/local-cluster/engine-options.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { ContainerAccess } from '../../../main/host/services/container-access.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { findCoordinatorApi } from '../../../main/wire/protocol/messages/find-coordinator.ts';
import { metadataApi } from '../../../main/wire/protocol/messages/metadata.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';
import { createKafkaJsClient, startRetryingProducer } from '../../support/kafkajs.ts';
import { RawClient } from '../../support/raw-client.ts';

const firstTopics = { topics: [{ name: 'orders', partitions: 1 }] };

async function startEngine(dataDir: string, options: Partial<EngineOptions> = {}) {
  const engine = await Engine.prepare({ dataDir, port: 0, brokerScript, brokers: 1, ephemeral: true, ...options });
  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= engine.stop());
  onTestFinished(stop);
  await engine.start();
  const readView = async () => (await engine.api().handlers['cluster.snapshot']({})).view;
  return { engine, stop, readView, declared: engine.supervisor.declaredServices };
}

function createDataDirectory(): string {
  const directory = createTemporaryDirectory();
  onTestFinished(directory.remove);
  return join(directory.path, 'data');
}

async function ask<Result>(address: string, request: (client: RawClient) => Promise<Result>): Promise<Result> {
  const client = await RawClient.connect(address);
  return request(client).finally(() => client.close());
}

async function listAdvertised(address: string): Promise<string> {
  const { brokers } = await ask(address, (client) => client.request(metadataApi, 12, { topics: [] }));
  return brokers
    .toSorted((a, b) => a.nodeId - b.nodeId)
    .map(({ host, port }) => `${host}:${port}`)
    .join(',');
}

async function writeOrder(kafka: Kafka): Promise<void> {
  const producer = await startRetryingProducer(kafka);
  await producer.send({ topic: 'orders', messages: [{ value: 'item' }] }).finally(() => producer.disconnect());
}

test('an address names its service, advertises itself, and follows restarted and added brokers', async () => {
  const { engine, declared, readView } = await startEngine(createDataDirectory(), { firstTopics });
  await declared.declare([
    { name: 'checkout', instances: 2 },
    { name: 'idle', instances: 1 },
  ]);
  const [first, second] = [1, 2].map((instance) => declared.addressOf('checkout', instance).bootstrap) as [
    string,
    string,
  ];
  expect(new Set([first, second, engine.view().bootstrap]).size).toBe(3);
  expect(await listAdvertised(first)).toBe(first);
  expect(await listAdvertised(engine.view().bootstrap)).toBe(engine.view().bootstrap);
  for (const version of [2, 4])
    await eventually(`FindCoordinator version ${version} returns the service's port`, async () => {
      const body = version < 4 ? { key: 'billing' } : { coordinatorKeys: ['billing'] };
      const found = await ask(second, (client) => client.request(findCoordinatorApi, version, body));
      return second.endsWith(`:${(found.coordinators[0] ?? found).port}`);
    });

  // No process has these pids, and a lookup would find the engine's own process, which is hidden.
  declared.markStarted('checkout', 1, -1);
  declared.markStarted('checkout', 2, -2);
  declared.markStarted('idle', 1, -3);
  await writeOrder(createKafkaJsClient(first, 'one-id'));
  await writeOrder(createKafkaJsClient(second, 'another-id'));
  await eventually('both have written', async () => (await readView()).producers?.length === 2);
  expect(await readView()).toMatchObject({
    services: [{ name: 'checkout', isDeclared: true, processIds: [-1, -2], writtenTopics: ['orders'] }],
    declaredServices: [
      { name: 'checkout', bootstrap: first, hasConnected: true },
      { name: 'idle', processIds: [-3], hasConnected: false },
    ],
  });

  await (
    await engine.supervisor.addBroker(null)
  ).serving;
  const grown = declared.addressOf('checkout', 1).bootstrap;
  const [, added = ''] = grown.split(',');
  expect([await listAdvertised(first), await listAdvertised(added)]).toEqual([grown, grown]);
  await engine.api().handlers['broker.restart']({ brokerId: 2 });
  await eventually('the restarted broker serves the address', async () => (await listAdvertised(added)) === grown);

  await engine.supervisor.stop(2);
  const squatter = createServer().listen(Number(added.split(':')[1]), '127.0.0.1');
  onTestFinished(() => void squatter.close());
  await once(squatter, 'listening');
  await engine.supervisor.start(2);
  await eventually('the taken port is replaced', async () => {
    const { bootstrap } = declared.addressOf('checkout', 1);
    return bootstrap !== grown && (await listAdvertised(bootstrap.split(',')[1] ?? '').catch(() => '')) === bootstrap;
  });

  await declared.declare([{ name: 'checkout', instances: 1 }]);
  await expect(RawClient.connect(second.split(',')[0] ?? '')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
});

test('a descendant on the usual address gets the declared name, whose topics survive a relaunch', async () => {
  const dataDir = createDataDirectory();
  const { engine, declared, readView, stop } = await startEngine(dataDir, { firstTopics, ephemeral: false });
  const services = [{ name: 'intake', instances: 1 }];
  await declared.declare(services);
  const producerSource = `
    const { Kafka } = require(${JSON.stringify(createRequire(import.meta.url).resolve('kafkajs'))});
    const producer = new Kafka({ brokers: [process.env.BROKERS], clientId: 'other-name', logLevel: 0 }).producer();
    producer.connect().then(() => producer.send({ topic: 'orders', messages: [{ value: 'item' }] }));
    process.stdin.resume().on('end', () => process.exit());`;
  const wrapperSource = `require('child_process').spawn(process.execPath, ['-e', process.env.SOURCE], { stdio: 'inherit' })`;
  const env = { ...process.env, BROKERS: engine.view().bootstrap, SOURCE: producerSource };
  const wrapper = spawn(process.execPath, ['-e', wrapperSource], { env, stdio: ['pipe', 'ignore', 'ignore'] });
  onTestFinished(() => void wrapper.stdin.end());
  declared.markStarted('intake', 1, wrapper.pid ?? 0);
  await eventually('it has written', async () => (await readView()).services?.[0]?.writtenTopics.length === 1);
  expect((await readView()).services).toMatchObject([{ name: 'intake', processIds: [wrapper.pid], exitedMs: null }]);
  wrapper.stdin.end();
  await once(wrapper, 'exit');
  declared.markExited('intake', 1);
  expect((await readView()).services).toMatchObject([{ name: 'intake', processIds: [], exitedMs: expect.any(Number) }]);
  await stop();

  const relaunched = await startEngine(dataDir, { ephemeral: false });
  await relaunched.declared.declare(services);
  const expected = { name: 'intake', processIds: [], hasConnected: false, writtenTopics: ['orders'] };
  expect((await relaunched.readView()).declaredServices).toMatchObject([expected]);
});

test('the address requires a login if the plaintext port is closed', async () => {
  const secured = { users: { alice: 'secret' }, isOnlyWay: true };
  const { declared, engine } = await startEngine(createDataDirectory(), { firstTopics, secured });
  await declared.declare([{ name: 'checkout', instances: 1 }]);
  const { bootstrap, secured: securedBootstrap } = declared.addressOf('checkout', 1);
  expect([bootstrap === engine.view().bootstrap, securedBootstrap]).toEqual([false, bootstrap]);
  await expect(listAdvertised(bootstrap)).rejects.toThrow(/closed/);
  const sasl = { mechanism: 'plain', username: 'alice', password: 'secret' } as const;
  await writeOrder(new Kafka({ brokers: [bootstrap], sasl, logLevel: logLevel.NOTHING }));
  await eventually(
    'the stopped service has the write',
    () => engine.view().declaredServices?.[0]?.writtenTopics[0] === 'orders',
  );
});

test('containers have addresses only while access is open, and an old address leads to them', async () => {
  const options = { firstTopics, schemaRegistry: true };
  const { declared, engine } = await startEngine(createDataDirectory(), options);
  const access = new ContainerAccess({ runtime: nodeRuntime(), supervisor: engine.supervisor });
  onTestFinished(() => access.close());
  await declared.declare([
    { name: 'checkout', instances: 1, compose: {} },
    { name: 'audit', instances: 1 },
  ]);
  const ofCommand = declared.addressOf('audit', 1).bootstrap;
  expect([declared.addressOf('checkout', 1).bootstrap, access.registryUrl()]).toEqual([engine.view().bootstrap, null]);

  const hostName = 'host.docker.internal';
  const toLocal = (address: string | null) => String(address).replace(hostName, '127.0.0.1');
  await access.open({ hostName, gateways: [] });
  const { bootstrap } = declared.addressOf('checkout', 1);
  await access.open({ hostName, gateways: ['172.18.0.1'] });
  expect(bootstrap).toMatch(/^host\.docker\.internal:\d+$/);
  expect(await listAdvertised(toLocal(bootstrap))).toBe(bootstrap);
  expect(await listAdvertised(ofCommand)).toBe(ofCommand);
  expect(await listAdvertised(toLocal(await access.singleAddress({ name: 'checkout', instance: 1 })))).toBe(bootstrap);
  const subjectsUrl = `${toLocal(access.registryUrl())}/subjects`;
  expect(await (await fetch(subjectsUrl)).json()).toEqual([]);

  const other = createServer().listen(0, '127.0.0.1');
  await once(other, 'listening');
  const old = { host: '127.0.0.1', port: (other.address() as AddressInfo).port, to: 'brokers' } as const;
  expect(await access.forward(old)).toContain(`Port ${old.port} of this machine cannot be opened`);
  await once(other.close(), 'close');
  expect(await access.forward(old)).toBeNull();
  const shared = await listAdvertised(`127.0.0.1:${old.port}`);
  expect([shared.startsWith(hostName), shared === bootstrap]).toEqual([true, false]);
  await access.forward({ ...old, identify: () => Promise.resolve({ name: 'checkout', instance: 1 }) });
  expect(await listAdvertised(`127.0.0.1:${old.port}`)).toBe(bootstrap);

  await access.close();
  for (const address of [toLocal(bootstrap), toLocal(shared), `127.0.0.1:${old.port}`])
    await expect(listAdvertised(address)).rejects.toThrow(/refused|ECONNREFUSED/);
  await expect(fetch(subjectsUrl)).rejects.toThrow('fetch failed');
  expect(await listAdvertised(ofCommand)).toBe(ofCommand);
});
