// Sends every changing endpoint through a connection whose permission or target has changed since it was opened.

import * as v from 'valibot';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { bindings } from '../../contract/bindings.ts';
import { classifyImpactOnCluster } from '../../contract/changes.ts';
import { endpointInputSchemas, type ClusterEndpoint, type InputOf, type OutputOf } from '../../contract/contract.ts';
import { toErrorResponse } from '../../contract/host.ts';
import type { Previewed, PreviewedFact } from '../../contract/previewed.ts';
import type { ExternalWorkspace } from '../../contract/workspace-views.ts';
import { createRemoteRegistryHandlers } from '../../cluster/registry/client/open-registry.ts';
import {
  createTestRegistryConnectionOptions,
  startTestRegistry,
  stopTestRegistries,
} from '../../cluster/registry/client/registry.test-kit.ts';
import { ExternalCluster, type ExternalClusterOptions } from './external-cluster.ts';
import { SavedConnectionGuard } from './saved-connection.ts';
import { serializeWorkspaceFile } from '../workspaces/workspace-file.ts';

afterEach(stopTestRegistries);

/** Only compared, and never contacted: the connection is given the handlers of a test registry. */
const registry = { url: 'http://127.0.0.1:1', login: 'none', user: '', readOnly: false } as const;
const settings: ExternalWorkspace = {
  kind: 'external',
  bootstrap: 'node-1:19092',
  protocol: 'PLAINTEXT',
  mechanism: 'PLAIN',
  user: '',
  authority: null,
  certificate: null,
  environment: 'test',
  readOnly: false,
  registry,
};
const changingEndpoints = Object.keys(endpointInputSchemas).filter(
  (name) => (classifyImpactOnCluster(name, {}) ?? 'none') !== 'none',
);
const topic = 'orders';

async function connect(overrides: Partial<ExternalClusterOptions> = {}) {
  const cluster = new SimulatedCluster(1, 1, {
    'offsets.topic.replication.factor': '1',
    'offsets.topic.num.partitions': '1',
  });
  await cluster.startAll();
  const { world } = cluster;
  const runtime = world.runtimeFor(200);
  const file = '/saved/highwater/workspace.json';
  const save = (edit: Partial<ExternalWorkspace> | null): void => {
    if (edit === null) return runtime.disk.remove(file);
    runtime.disk.writeFileAtomic(
      file,
      Buffer.from(serializeWorkspaceFile({ name: 'saved', settings: { ...settings, ...edit } })),
    );
  };
  runtime.disk.makeDirectory('/saved/highwater');
  save({});
  const { url } = await startTestRegistry();
  const schemas = createRemoteRegistryHandlers(createTestRegistryConnectionOptions(url));
  const saved = new SavedConnectionGuard(runtime.disk, '/saved');
  const secrets = { password: null, privateKey: null };
  const connected = await world.settle(
    ExternalCluster.open({ runtime, settings, secrets, path: null, saved, schemas, ...overrides }),
  );
  onTestFinished(() => connected.stop());
  const call = async (endpoint: string, input: object): Promise<unknown> =>
    connected.api().handlers[endpoint as ClusterEndpoint](input as never);
  const request = <Name extends ClusterEndpoint>(endpoint: Name, input: InputOf<Name>) =>
    world.settle(call(endpoint, input)) as Promise<OutputOf<Name>>;
  const codeOf = (endpoint: string, input: object = {}) =>
    call(endpoint, input).then(
      () => 'ACCEPTED',
      (error: unknown) => toErrorResponse(error).code,
    );
  const produce = (name: string, count: number) =>
    request('messages.produce', {
      topic: name,
      partition: 0,
      key: null,
      value: '',
      headers: [],
      compression: 'none',
      acks: -1,
      count,
    });
  const createTopic = async (name: string) => {
    const { topicId } = await request('topic.create', {
      topic: name,
      partitions: 1,
      replicationFactor: 1,
      configs: {},
    });
    await produce(name, 10);
    return topicId;
  };
  return { cluster, world, runtime, secrets, connected, url, schemas, save, request, codeOf, produce, createTopic };
}

test('every change is refused once the saved connection is read-only, edited or deleted, or its cluster is replaced', async () => {
  const { world, save, codeOf, createTopic } = await connect();
  expect(Object.keys(bindings)).toEqual(expect.arrayContaining(changingEndpoints));
  const cases = [
    [{ readOnly: true }, {}, 'READ_ONLY'],
    [{ bootstrap: 'node-2:19092' }, {}, 'CONNECTION_CHANGED'],
    [{ environment: 'production' }, {}, 'CONNECTION_CHANGED'],
    [null, {}, 'CONNECTION_CHANGED'],
    [{}, { previewed: { clusterId: 'earlier' } }, 'PREVIEW_OUTDATED'],
  ] as const;
  for (const [edit, input, expected] of cases) {
    save(edit);
    expect(await world.settle(codeOf('topics.delete', input))).toBe(expected);
    for (const endpoint of changingEndpoints)
      expect([expected, 'NEEDS_LOCAL_CLUSTER'], endpoint).toContain(await world.settle(codeOf(endpoint, input)));
  }
  for (const endpoint of changingEndpoints.filter((name) => name.startsWith('schemas.'))) {
    save({ registry: { ...registry, readOnly: true } });
    expect(await codeOf(endpoint)).toBe('READ_ONLY');
    save({ registry: { ...registry, url: 'http://127.0.0.1:2' } });
    expect(await codeOf(endpoint)).toBe('CONNECTION_CHANGED');
  }
  await expect(createTopic(topic)).resolves.toBeTypeOf('string');
});

test('the registry is not changed once another cluster responds, although no poll has noticed that', async () => {
  const { cluster, world, codeOf } = await connect({ needsView: false });
  world.kill(1);
  cluster.clusterId = 'simulated-cluster-id-2';
  await world.settle(cluster.launch(1, { 'log.dirs': '/other' }), 30_000);
  await world.runFor(2000);
  const input = { subject: 'orders-value', kind: 'AVRO', text: '"string"', references: [] };
  expect(await world.settle(codeOf('schemas.register', input))).toBe('DIFFERENT_CLUSTER');
});

test('every endpoint is refused if a fact that it is bound to has changed', async () => {
  const { world, url, schemas, request, codeOf, createTopic } = await connect();
  const oldId = await createTopic(topic);
  await request('topics.delete', { topics: [topic] });
  const topicId = await createTopic(topic);
  const subject = 'orders-value';
  await schemas['schemas.register']({ subject, kind: 'AVRO', text: '"string"', references: [] });
  const oldSchema = await schemas['schemas.forWriting']({ subject });
  expect(await schemas['schemas.resolve']({ subject, reference: oldSchema.id })).toMatchObject({
    text: oldSchema.text,
  });
  for (const query of ['', '?permanent=true'])
    await fetch(`${url}/subjects/${subject}${query}`, {
      method: 'DELETE',
      headers: { authorization: 'Bearer my-token' },
    });
  const otherClient = createRemoteRegistryHandlers(createTestRegistryConnectionOptions(url));
  await otherClient['schemas.register']({ subject, kind: 'AVRO', text: '"int"', references: [] });
  const outdated: { [Fact in Exclude<PreviewedFact, 'clusterId'>]: Previewed[Fact] } = {
    topics: [{ topic, topicId: oldId }],
    configs: [{ topic, name: 'retention.ms', value: '1' }],
    brokerConfigs: [{ brokerId: 1, name: 'log.retention.ms', value: '1' }],
    records: [{ topic, partition: 0, offset: 1, leaderEpoch: 7 }],
    candidates: [{ topic, partition: 0, brokerId: 1 }],
    schemas: [oldSchema],
    latestVersions: [oldSchema],
    offsets: [{ topic, partition: 0, before: 3, after: 5 }],
  };
  const reset = { groupId: 'billing', topic, partitions: null, target: { to: 'latest' } };
  for (const [endpoint, facts] of Object.entries(bindings)) {
    for (const fact of facts) {
      const code = codeOf(endpoint, { ...reset, previewed: { [fact]: outdated[fact] } });
      if (fact === 'configs' || fact === 'brokerConfigs') {
        // The broker imports the documentation of configs on demand, and simulated time must not run out meanwhile.
        await world.runFor(1000);
        await import('../../core/settings/texts/index.ts');
      }
      const usesRealNetwork = fact === 'schemas' || fact === 'latestVersions';
      // The cluster's id is verified on the simulated network first.
      if (usesRealNetwork) await world.runFor(100);
      expect(await (usesRealNetwork ? code : world.settle(code)), `${endpoint} ${fact}`).toBe('PREVIEW_OUTDATED');
    }
  }
  const previewed = { topics: [{ topic, topicId }], records: [{ topic, partition: 0, offset: 1, leaderEpoch: 0 }] };
  const copy = {
    topic,
    target: topic,
    places: [{ partition: 0, offset: 1 }],
    samePartition: true,
    sameTimestamp: true,
    origin: false,
  };
  expect(await request('messages.copy', { ...copy, previewed })).toEqual({ results: [{ partition: 0, offset: 10 }] });
});

test('a reset commits the previewed offsets, although the log has grown and the group has another topic', async () => {
  const { request, produce, createTopic } = await connect();
  const input = { groupId: 'billing', topic: null, partitions: null, target: { to: 'latest' } } as const;
  const commit = (name: string, offset: number) =>
    request('groups.reset', { ...input, topic: name, target: { to: 'offset', offset } });
  const readCommitted = async () =>
    Object.fromEntries((await request('groups.previewReset', input)).rows.map((row) => [row.topic, row.before]));
  await createTopic(topic);
  await createTopic('other');
  await commit(topic, 4);
  const previewed = { offsets: (await request('groups.previewReset', input)).rows };
  await produce(topic, 90);
  await commit('other', 1);
  expect((await request('groups.reset', { ...input, previewed })).rows).toMatchObject([{ topic, skipped: 6 }]);
  expect(await readCommitted()).toEqual({ orders: 10, other: 1 });

  await commit(topic, 4);
  await request('topic.deleteRecords', { topic, before: [{ partition: 0, offset: 20 }] });
  await expect(request('groups.reset', { ...input, previewed })).rejects.toThrow('offset 10 is no longer in the log');
  await request('groups.reset', input);
  expect(await readCommitted()).toEqual({ orders: 100, other: 10 });
});

test('a watch ends when its connection becomes read-only', async () => {
  let revocations = 0;
  const { world, connected, save, request } = await connect({ onWatchRevoked: () => void revocations++ });
  await request('watch.start', { clusterName: 'saved', canaryTopic: null });
  await world.runFor(5000);
  expect(connected.jobs.isRunning('watch')).toBe(true);
  save({ readOnly: true });
  await world.runFor(30_000);
  expect([connected.jobs.isRunning('watch'), revocations]).toEqual([false, 1]);
});

test('a connection that was opened as read-only becomes writable only when the user allows it', async () => {
  const { connected, save, codeOf, createTopic, request } = await connect({
    settings: { ...settings, readOnly: true },
  });
  save({ readOnly: true });
  connected.applySavedPermission();
  save({ readOnly: false });
  expect(await codeOf('topic.create')).toBe('READ_ONLY');
  connected.applySavedPermission();
  expect((await request('cluster.snapshot', {})).view.external?.isReadOnly).toBe(false);
  await expect(createTopic(topic)).resolves.toBeTypeOf('string');
});

test('the view shows whether the saved connection is read-only now', async () => {
  const { world, connected, save, request } = await connect();
  connected.api().subscribe('cluster.delta', () => undefined);
  for (const readOnly of [true, false]) {
    save({ readOnly });
    await world.runFor(3000);
    const { view } = await request('cluster.snapshot', {});
    expect(view.external?.isReadOnly).toBe(readOnly);
  }
});

test('a read that finds its topic recreated updates the view before it returns', async () => {
  const { world, runtime, secrets, request, createTopic } = await connect();
  await createTopic(topic);
  const reader = await world.settle(ExternalCluster.open({ runtime, settings, secrets, path: null }));
  onTestFinished(() => reader.stop());
  const api = reader.api();
  const input = v.parse(endpointInputSchemas['messages.read'], {
    topic,
    positions: [{ partition: 0, offset: 5 }],
    until: [],
    isolation: 'read_uncommitted',
    limit: 10,
    scanMax: 10,
    waitMs: 0,
    previewBytes: 256,
    control: false,
    text: '',
    expression: '',
  });
  const readTopicId = async () => {
    await api.handlers['messages.read'](input);
    const { view } = await api.handlers['cluster.snapshot']({});
    return view.topics.find((each) => each.topic === topic)?.topicId;
  };
  await world.settle(readTopicId());
  await request('topics.delete', { topics: [topic] });
  const newId = await createTopic(topic);
  api.subscribe('cluster.delta', () => undefined);
  expect(await world.settle(readTopicId())).toBe(newId);
});
