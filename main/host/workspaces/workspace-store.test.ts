// Tests creating, reading, copying, resetting and deleting workspaces on a simulated disk.

import { expect, test } from 'vitest';
import { LockedDirectory } from '../../cluster/supervisor/locked-directory.ts';
import type { ExternalWorkspace, LocalClusterSettings, LocalWorkspace } from '../../contract/workspace-views.ts';
import type { Processes } from '../../runtime/processes.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { parseWorkspaceFile, deriveUniqueWorkspaceId, serializeWorkspaceFile } from './workspace-file.ts';
import { WorkspaceStore } from './workspace-store.ts';

const root = '/highwater';

function localWorkspace(changes: Partial<LocalClusterSettings> = {}): LocalWorkspace {
  return { kind: 'local', brokers: 2, racks: ['a', 'b'], profile: 'laptop', port: null, configs: {}, ...changes };
}

/** Opens a store on a simulated disk. `lockedBy` is the pid that holds the lock of every directory. */
function open({ alive = [], lockedBy = null }: { alive?: readonly number[]; lockedBy?: number | null } = {}) {
  const world = new SimulatedWorld({ seed: 1 });
  const runtime = world.runtimeFor(1);
  const isAlive = (pid: number): boolean => alive.includes(pid);
  const processes = { pid: 1, isAlive, lockHolder: () => lockedBy } as unknown as Processes;
  const write = (path: string, text: string) => runtime.disk.writeFileAtomic(path, Buffer.from(text));
  const store = new WorkspaceStore({ root, runtime, processes, home: null });
  return { world, runtime, store, write, processes };
}

test('each new workspace is saved with its settings and gets its own port range', async () => {
  const { store, runtime, processes } = open();
  const first = await store.create({
    name: 'Orders dev',
    settings: localWorkspace({ configs: { 'num.partitions': '2' } }),
  });
  const second = await store.create({ name: 'Staging', settings: localWorkspace() });
  expect([first, second]).toEqual(['orders-dev', 'staging']);
  const reloaded = new WorkspaceStore({ root, runtime, processes, home: null }).list();
  expect(reloaded.damaged).toEqual([]);
  expect(reloaded.workspaces).toMatchObject([
    { name: 'Orders dev', settings: localWorkspace({ port: 19092, configs: { 'num.partitions': '2' } }) },
    { name: 'Staging', settings: localWorkspace({ port: 19292 }) },
  ]);
});

test('the data directory that the app started with is listed under a default name until the user renames it', async () => {
  const { runtime, processes } = open();
  runtime.disk.makeDirectory('/tmp/highwater-EtcXmz/highwater');
  const home = '/tmp/highwater-EtcXmz';
  const store = new WorkspaceStore({ root, runtime, processes, home, homeName: 'Ephemeral cluster' });
  const id = store.idOf(home) ?? '';
  expect(store.get(id).name).toBe('Ephemeral cluster');
  await store.update(id, { name: 'Try-out', settings: localWorkspace() });
  expect(store.get(id).name).toBe('Try-out');
});

test('a Windows home path with mixed slashes is not listed as a second workspace', async () => {
  const { runtime, processes } = open();
  const storeOptions = { root: 'C:\\Users\\a\\.highwater', runtime, processes };
  await new WorkspaceStore({ ...storeOptions, home: null }).create({ name: 'default', settings: localWorkspace() });
  const store = new WorkspaceStore({ ...storeOptions, home: 'C:\\Users\\a\\.highwater\\default' });
  expect(store.list().workspaces.map(({ id }) => id)).toEqual(['default']);
  expect(store.idOf('C:\\Users\\a\\.highwater\\default')).toBe('default');
  expect(store.isAdopted('default')).toBe(false);
});

test('a port or name used by another workspace is rejected', async () => {
  const { store } = open();
  await store.create({ name: 'one', settings: localWorkspace({ port: 20000 }) });
  await expect(store.create({ name: 'two', settings: localWorkspace({ port: 20001 }) })).rejects.toMatchObject({
    code: 'PORT_TAKEN',
    message: 'port 20001 belongs to the cluster one',
  });
  await expect(store.create({ name: 'one', settings: localWorkspace() })).rejects.toMatchObject({ code: 'NAME_TAKEN' });
});

test('concurrently created workspaces get distinct names and ports', async () => {
  const { store } = open();
  const names = ['one', 'two', 'one'];
  const results = await Promise.allSettled(names.map((name) => store.create({ name, settings: localWorkspace() })));
  expect(results).toMatchObject([{ value: 'one' }, { value: 'two' }, { reason: { code: 'NAME_TAKEN' } }]);
  expect(store.list().workspaces).toMatchObject([{ settings: { port: 19092 } }, { settings: { port: 19292 } }]);
});

test('duplicating a workspace assigns new ports, and resetting one deletes only its data', async () => {
  const { store, runtime, write } = open();
  const id = await store.create({ name: 'one', settings: localWorkspace() });
  runtime.disk.makeDirectory(`${root}/${id}/node-1/orders-0`);
  write(`${root}/${id}/node-1/meta.properties`, 'version=1\ncluster.id=old\nnode.id=1\n');
  write(`${root}/${id}/node-1/orders-0/00000000000000000000.log`, 'records');
  write(`${root}/${id}/node-1/orders-0/00000000000000000000.index`, '\0'.repeat(1000));
  const before = store.get(id);

  const copy = await store.duplicate(id, 'two', false);
  expect(store.get(copy).settings).toEqual({ ...before.settings, port: 19292 });
  expect(store.dataBytes(copy)).toBe(0);

  await expect(store.update(id, { name: 'one', settings: localWorkspace({ brokers: 3 }) })).rejects.toMatchObject({
    code: 'WORKSPACE_HAS_DATA',
  });
  expect(await store.reset(id)).toBe('version=1\ncluster.id=old\nnode.id=1\n'.length + 'records'.length);
  expect(runtime.disk.exists(`${root}/${id}/node-1`)).toBe(false);
  expect(store.get(id).settings).toEqual(before.settings);
  await store.update(id, { name: 'one', settings: localWorkspace({ brokers: 3, racks: [] }) });
  expect(store.get(id).settings).toMatchObject({ brokers: 3 });
  await store.remove(id);
  expect(store.list().workspaces.map((each) => each.id)).toEqual([copy]);
});

test.each([
  ['in use while another process runs it', 4711],
  // After a crash and reboot, another program may have the same pid. It does not hold the directory's lock.
  ['free when its owner has exited and the process id was reused', null],
])('reports that a cluster directory created by `highwater up` is %s', (_what, lockedBy) => {
  const { store, write, runtime } = open({ alive: [4711], lockedBy });
  runtime.disk.makeDirectory(`${root}/mine/highwater`);
  const brokers = [{ id: 1, port: 19500, controllerPort: 19600, rack: null }];
  const topology = { formatVersion: 1, clusterId: 'x', profile: 'kafka', host: '127.0.0.1', brokers, configs: {} };
  write(`${root}/mine/highwater/cluster.json`, JSON.stringify(topology));
  const running = { supervisorPid: 4711, controlPort: 1, token: 't', uiUrl: null, brokers: [] };
  write(`${root}/mine/highwater/running.json`, JSON.stringify(running));
  expect(store.get('mine')).toMatchObject({
    name: 'mine',
    runBy: lockedBy,
    settings: { port: 19500, profile: 'kafka' },
  });
});

const externalWorkspace: ExternalWorkspace = {
  kind: 'external',
  bootstrap: 'kafka-1:9093,kafka-2:9093',
  protocol: 'SASL_SSL',
  mechanism: 'SCRAM-SHA-512',
  user: 'alice',
  authority: null,
  certificate: null,
  environment: 'production',
  readOnly: true,
};

test('a connection stores its secrets in a separate file', async () => {
  const { store, runtime } = open();
  const secrets = { password: 'pa,ss', privateKey: null };
  const id = await store.create({ name: 'Shop', settings: externalWorkspace, secrets });
  expect(store.get(id)).toMatchObject({ settings: externalWorkspace, secrets: ['password'] });
  expect(store.secretsOf(id)).toEqual(secrets);
  const stored = Buffer.from(runtime.disk.readFile(`${root}/${id}/highwater/workspace.json`)).toString('utf8');
  expect(stored).not.toContain('pa,ss');
  const copy = await store.duplicate(id, 'Shop 2', false);
  expect(store.secretsOf(copy)).toEqual(secrets);
  await store.update(id, { name: 'Shop', settings: { ...externalWorkspace, protocol: 'SSL' } });
  expect(store.get(id).secrets).toEqual([]);
  await expect(store.update(id, { name: 'Shop', settings: localWorkspace() })).rejects.toMatchObject({
    code: 'ANOTHER_KIND',
  });
  await expect(
    store.create({ name: 'nowhere', settings: { ...externalWorkspace, bootstrap: 'a b' } }),
  ).rejects.toMatchObject({
    code: 'BAD_ADDRESS',
  });
  await store.remove(copy);
  expect(runtime.disk.exists(`${root}/${copy}`)).toBe(false);
});

test('a workspace file round-trips with and without secrets', () => {
  const secrets = { password: 'pa,ss', privateKey: null };
  const plain = serializeWorkspaceFile({ name: 'Shop', settings: externalWorkspace });
  expect(parseWorkspaceFile(plain, 'the file')).toEqual({ name: 'Shop', settings: externalWorkspace });
  expect(
    parseWorkspaceFile(serializeWorkspaceFile({ name: 'Shop', settings: externalWorkspace, secrets }), 'it').secrets,
  ).toEqual(secrets);
});

test('a damaged workspace is reported without hiding the others', async () => {
  const { store, write } = open();
  await store.create({ name: 'good', settings: localWorkspace() });
  const bad = await store.create({ name: 'bad', settings: localWorkspace() });
  write(`${root}/${bad}/highwater/workspace.json`, '{');
  const { workspaces, damaged } = store.list();
  expect(workspaces.map(({ name }) => name)).toEqual(['good']);
  expect(damaged[0]?.problem).toContain('workspace.json is not JSON');
});

test.each([
  ['nothing', '', 'WORKSPACE_DAMAGED', /not JSON/],
  ['another file', '{"name":"x"}', 'WORKSPACE_DAMAGED', /not a workspace file/],
  ['a newer one', '{"format":"highwater-workspace","version":2}', 'WORKSPACE_TOO_NEW', /version 2/],
  [
    'a wrong value',
    serializeWorkspaceFile({ name: 'x', settings: localWorkspace({ brokers: 99 }) }),
    'WORKSPACE_DAMAGED',
    /settings\.brokers/,
  ],
])('a file that holds %s is rejected with the reason', (_what, text, code, message) => {
  expect(() => parseWorkspaceFile(text, 'the file')).toThrowError(
    expect.objectContaining({ code, message: expect.stringMatching(message) as string }) as Error,
  );
});

test('deriveUniqueWorkspaceId derives a unique directory name', () => {
  expect(deriveUniqueWorkspaceId('Bestellungen für Köln', new Set())).toBe('bestellungen-fur-koln');
  expect(deriveUniqueWorkspaceId('a', new Set(['a', 'a-2']))).toBe('a-3');
  expect(deriveUniqueWorkspaceId('漢字', new Set())).toBe('workspace');
  // On a case-insensitive file system, `orders` would be the same folder as an existing `Orders`.
  expect(deriveUniqueWorkspaceId('orders', new Set(['Orders']))).toBe('orders-2');
  expect(deriveUniqueWorkspaceId('AUX', new Set())).toBe('aux-1');
});

test('duplicating a workspace copies all log directories, and resetting it deletes them but keeps unrelated files', async () => {
  const { world, store, runtime, write } = open();
  const { disk } = runtime;
  const id = await store.create({ name: 'one', settings: localWorkspace() });
  const path = store.pathOf(id);
  for (const node of ['node-1', 'node-1-disk-2']) {
    disk.makeDirectory(`${path}/${node}`);
    write(`${path}/${node}/meta.properties`, 'version=1\ncluster.id=old\nnode.id=1\n');
  }
  disk.makeDirectory(`${path}/node-20`);
  write(`${path}/node-20/index.js`, 'a project for Node.js 20');
  const topology = JSON.parse(Buffer.from(disk.readFile(`${path}/highwater/cluster.json`)).toString()) as object;
  write(`${path}/highwater/cluster.json`, JSON.stringify({ ...topology, logDirs: 2 }));

  const copy = store.pathOf(await world.settle(store.duplicate(id, 'two', true)));
  expect(disk.list(copy)).toEqual(['highwater', 'node-1', 'node-1-disk-2']);
  expect(JSON.parse(Buffer.from(disk.readFile(`${copy}/highwater/cluster.json`)).toString())).toMatchObject({
    logDirs: 2,
  });

  await store.reset(id);
  expect(disk.list(path)).toEqual(['highwater', 'node-20']);
  await store.remove(id);
  expect(disk.list(path)).toEqual(['node-20']);
  expect(store.list().workspaces.map(({ name }) => name)).toEqual(['two']);
});

test('renaming a workspace keeps the ids, ports and quorum roles of added brokers', async () => {
  const { world, store, runtime, write } = open();
  const id = await store.create({ name: 'one', settings: localWorkspace({ brokers: 3, racks: [] }) });
  const path = store.pathOf(id);
  const readTopology = (directory: string) =>
    JSON.parse(Buffer.from(runtime.disk.readFile(`${directory}/highwater/cluster.json`)).toString()) as Record<
      string,
      unknown
    >;
  const topologyBroker = (broker: number, changes: object = {}) => ({
    id: broker,
    port: 20_000 + 5 * broker,
    controllerPort: 20_001 + 5 * broker,
    metricsPort: 20_002 + 5 * broker,
    securedPort: 20_003 + 5 * broker,
    rack: null,
    ...changes,
  });
  // The topology of a cluster started with `up --port 0 --sasl --user alice:secret --schema-registry`. Brokers 4 and 5
  // were added later, and then broker 4 was removed.
  const before = {
    ...readTopology(path),
    schemaRegistryPort: 21_000,
    securedSchemaRegistryPort: 21_001,
    secured: { users: { alice: 'secret' } },
    brokers: [topologyBroker(1), topologyBroker(2), topologyBroker(3), topologyBroker(5, { isObserver: true })],
  };
  write(`${path}/highwater/cluster.json`, JSON.stringify(before));
  for (const node of [1, 2, 3, 5]) {
    runtime.disk.makeDirectory(`${path}/node-${node}`);
    write(`${path}/node-${node}/meta.properties`, `version=1\ncluster.id=old\nnode.id=${node}\n`);
  }
  const { settings } = store.get(id);
  await store.update(id, { name: 'another', settings });
  expect(readTopology(path)).toEqual(before);

  const copy = store.pathOf(await world.settle(store.duplicate(id, 'two', true)));
  expect(readTopology(copy)).toMatchObject({
    brokers: [{ id: 1 }, { id: 2 }, { id: 3 }, { id: 5, isObserver: true }],
    // The copy requires the same authentication as the original.
    secured: { users: { alice: 'secret' } },
  });
});

test('a cluster with a non-default port layout reserves the ports that it actually uses', async () => {
  const { store, runtime } = open();
  const id = await store.create({ name: 'one', settings: localWorkspace({ port: 20000, brokers: 3, racks: [] }) });
  const directory = LockedDirectory.lock(runtime.disk, store.pathOf(id));
  const topology = directory.readTopology() ?? expect.fail('the workspace has no topology');
  directory.writeTopology({ ...topology, brokers: topology.brokers.filter(({ port }) => port !== 20001) });
  directory.release();
  const createAt = (port: number) =>
    store.create({ name: `at ${port}`, settings: localWorkspace({ port, brokers: 1, racks: [] }) });
  await expect(createAt(20002)).rejects.toMatchObject({ message: 'port 20002 belongs to the cluster one' });
  await createAt(20001);
  await store.update(id, { name: 'renamed', settings: localWorkspace({ port: 20000, racks: [] }) });
  expect(store.get(id).name).toBe('renamed');
});

test.each(['one copy', 'bücher'])('a cluster whose folder was renamed to "%s" stays in the list', async (folder) => {
  const { store, runtime } = open();
  runtime.disk.rename(
    store.pathOf(await store.create({ name: 'one', settings: localWorkspace() })),
    `${root}/${folder}`,
  );
  const { workspaces } = store.list();
  expect(workspaces).toMatchObject([{ id: expect.stringMatching(/^[\w-]+$/), name: 'one', path: `${root}/${folder}` }]);
  await store.remove(workspaces[0]?.id ?? '');
  expect(runtime.disk.list(root)).toEqual([]);
});
