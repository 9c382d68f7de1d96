import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { nodeProcesses } from '../../runtime/node/node-processes.ts';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import type { Processes } from '../../runtime/processes.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ClusterDirectory } from './cluster-directory.ts';
import { LockedDirectory } from './locked-directory.ts';
import type { Topology } from './topology.ts';

const topology: Topology = {
  formatVersion: 1,
  clusterId: 'abc',
  profile: 'laptop',
  host: '127.0.0.1',
  brokers: [{ id: 1, port: 19092, controllerPort: 19192, rack: null }],
  configs: { 'log.retention.ms': '1000' },
};

function runtimeWith(name: string, text: string) {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  disk.makeDirectory('/d/highwater');
  disk.writeFileAtomic(`/d/highwater/${name}`, Buffer.from(text));
  return { disk, clock: nodeRuntime().clock };
}

const directoryWith = (name: string, text: string) => LockedDirectory.lock(runtimeWith(name, text).disk, '/d');

test('a topology round-trips through cluster.json', () => {
  const directory = directoryWith('running.json', '{}');
  expect(directory.readTopology()).toBeNull();
  directory.writeTopology(topology);
  expect(directory.readTopology()).toEqual(topology);
});

test('a replicated broker still counts for the defaults after 0.7.0 has rewritten cluster.json', () => {
  const { disk } = runtimeWith('running.json', '{}');
  const directory = LockedDirectory.lock(disk, '/d');
  const added = { id: 2, port: 19093, controllerPort: 19193, rack: null, isObserver: true };
  const grown = { ...topology, brokers: [...topology.brokers, added] };
  const replicated = { ...topology, brokers: [...topology.brokers, { ...added, countsForDefaults: true }] };
  directory.writeTopology(replicated);
  disk.writeFileAtomic(directory.file('cluster.json'), Buffer.from(JSON.stringify(grown)));
  expect(directory.readTopology()).toEqual(replicated);
  directory.writeTopology(grown);
  expect(directory.readTopology()).toEqual(grown);
});

test.each([
  ['brokers', null],
  ['brokers', [null]],
  ['brokers', {}],
  ['brokers', []],
  ['profile', 'constructor'],
  ['configs', { a: 1 }],
  ['host', 7],
])('reading a cluster.json whose %s is %j fails with an error that names the file', (field, value) => {
  const directory = directoryWith('cluster.json', JSON.stringify({ ...topology, [field]: value }));
  expect(() => directory.readTopology()).toThrow(`/d/highwater/cluster.json is damaged: ${field}`);
});

test('reading cluster.json gives different errors for a newer format, invalid JSON and invalid contents', () => {
  const later = directoryWith('cluster.json', JSON.stringify({ formatVersion: 2, all: 'new' }));
  expect(() => later.readTopology()).toThrow('has format 2, but this version of Highwater reads format 1');
  expect(() => directoryWith('cluster.json', 'null').readTopology()).toThrow('is damaged');
  expect(() => directoryWith('cluster.json', '{').readTopology()).toThrow('is not JSON');
  expect(() => directoryWith('running.json', '{"supervisorPid":0}').readRunningFile()).toThrow(
    'is damaged: supervisorPid',
  );
});

test('a damaged running.json is ignored if no supervisor is alive', async () => {
  const runtime = runtimeWith('running.json', '');
  const processes = { ...nodeProcesses(), lockHolder: () => null };
  expect(new ClusterDirectory('/d', runtime.disk).readLiveSupervisor(processes)).toBeNull();
  await expect(LockedDirectory.acquire(runtime, processes, '/d', { ephemeral: false })).resolves.toMatchObject({
    isHeld: true,
  });
});

test('startup waits for a suspected orphaned broker instead of killing it when its command line cannot be read', async () => {
  const brokers = [{ id: 1, pid: 308 }];
  const running = { supervisorPid: 300, controlPort: 1, token: 'token', uiUrl: null, brokers };
  const runtime = runtimeWith('running.json', JSON.stringify(running));
  const holders = [308, 308, 308];
  const signal = vi.fn<Processes['signal']>();
  const processes: Processes = {
    ...nodeProcesses(),
    signal,
    commandLine: () => null,
    lockHolder: (path) => (path === '/d/highwater/node-1.lock' ? (holders.pop() ?? null) : null),
  };
  await LockedDirectory.acquire(runtime, processes, '/d', { ephemeral: false });
  expect(holders).toEqual([]);
  expect(signal).not.toHaveBeenCalled();
});

test('abandon() removes a newly created directory but keeps one that holds a cluster', async () => {
  const home = mkdtempSync(join(tmpdir(), 'highwater-test-'));
  try {
    const { disk, clock } = nodeRuntime();
    const acquire = () =>
      LockedDirectory.acquire({ disk, clock }, nodeProcesses(), join(home, 'clusters/one'), { ephemeral: false });
    (await acquire()).abandon();
    expect(disk.list(home)).toEqual([]);
    const directory = await acquire();
    directory.writeTopology(topology);
    directory.abandon();
    expect(directory.readTopology()).toEqual(topology);
  } finally {
    rmSync(home, { recursive: true });
  }
});

test('deleting an ephemeral cluster keeps the certificates that were in its directory before it started', async () => {
  const home = mkdtempSync(join(tmpdir(), 'highwater-test-'));
  try {
    const { disk, clock } = nodeRuntime();
    const directory = new ClusterDirectory(home, disk);
    disk.makeDirectory(directory.tls.path);
    const existingFiles = [directory.tls.authorityFile, directory.tls.clientFile('billing')];
    for (const file of existingFiles) disk.writeFileAtomic(file, Buffer.from('made before'));
    const locked = await LockedDirectory.acquire({ disk, clock }, nodeProcesses(), home, { ephemeral: true });
    locked.writeTopology(topology);
    disk.writeFileAtomic(directory.tls.brokerFile, Buffer.from('made for this run'));
    locked.release();
    expect(disk.list(directory.tls.path).toSorted()).toEqual(['ca.pem', 'client-billing.pem']);
    expect(disk.list(directory.file(''))).toEqual(['tls']);
  } finally {
    rmSync(home, { recursive: true });
  }
});

test.each([
  { inForm: 'a.example', advertise: 'a.example', saved: 'a.example' },
  { inForm: undefined, advertise: 'a.example', saved: null },
  { inForm: 'a.example', advertise: undefined, saved: undefined },
])(
  'a directory of 0.7.0 with $inForm in the form that last advertised $advertise has the saved address $saved',
  ({ inForm, advertise, saved }) => {
    const directory = directoryWith('workspace.json', JSON.stringify({ settings: { advertise: inForm } }));
    directory.writeTopology({ ...topology, advertise });
    expect(directory.readTopology()?.savedAddress).toBe(saved);
  },
);
