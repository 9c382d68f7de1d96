import { mkdirSync, mkdtempSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { buildTopology, defaultDefinition } from '../../../main/cluster/supervisor/cluster-definition.ts';
import { commands } from '../command-table.ts';
import { parseArguments } from '../parse-options.ts';
import {
  locateClusterOfProject,
  selectDataDirOfFolder,
  selectProjectCluster,
  selectTargetOfFolder,
  warnAboutOtherCluster,
} from './project-cluster.ts';

let root: string;
let folder: string;

beforeEach(() => {
  root = realpathSync.native(mkdtempSync(join(tmpdir(), 'highwater-test-')));
  folder = join(root, 'shop');
  mkdirSync(join(folder, 'src'), { recursive: true });
  mkdirSync(join(root, '.git'));
  writeFileSync(join(folder, 'highwater.yaml'), 'name: shop\n');
  for (const name of ['HIGHWATER_DATA', 'HIGHWATER_CLUSTER']) vi.stubEnv(name, '');
  vi.stubEnv('HIGHWATER_HOME', join(root, 'home'));
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

function saveCluster(name: string, file?: string): void {
  const path = join(root, 'home', name, 'highwater');
  mkdirSync(path, { recursive: true });
  const brokers = [1, 2, 3].map((id) => ({ id, port: 19091 + id, controllerPort: 19191 + id, rack: null }));
  const topology = buildTopology(defaultDefinition, { clusterId: 'MkU3OEVBNTcwNTJENDM2Qk', brokers, controllers: [] });
  writeFileSync(join(path, 'cluster.json'), JSON.stringify(topology));
  if (file !== undefined)
    writeFileSync(join(path, 'origin.json'), JSON.stringify({ file, checksum: '', confirmedAccess: [] }));
}

const select = (from: string, ...args: string[]) =>
  selectProjectCluster('reset', parseArguments(args, commands.mcp), from);

test('the default cluster is refused in the folder of another cluster’s project, and in its subfolders', () => {
  saveCluster('default');
  saveCluster('shop', join(folder, 'highwater.yaml'));
  const refusal = /addresses the cluster default, but .* belongs to shop; add --cluster shop or --cluster default$/;
  expect(() => select(folder)).toThrow(refusal);
  expect(() => select(join(folder, 'src'))).toThrow(refusal);
  expect(select(folder, '--cluster', 'shop').label).toBe(`shop (${join(root, 'home', 'shop')})`);
  expect(select(folder, '--cluster', 'default').name).toBe('default');
  expect(select(root).name).toBe('default');
});

test('the default cluster is accepted in a project’s folder only if that project set it up', () => {
  saveCluster('default');
  expect(() => select(folder)).toThrow('which was not started with');
  saveCluster('default', join(folder, 'highwater.yaml'));
  expect(select(folder).name).toBe('default');
});

test('services are addressed on the cluster of the folder’s project, unless another cluster is selected', () => {
  saveCluster('default');
  saveCluster('shop', join(folder, 'highwater.yaml'));
  const locate = (from: string, ...args: string[]) =>
    locateClusterOfProject('service', parseArguments(args, commands.service), from);
  expect(locate(join(folder, 'src'))).toBe(join(root, 'home', 'shop'));
  expect(locate(root)).toBe(join(root, 'home', 'default'));
  expect(locate(folder, '--cluster', 'default')).toBe(join(root, 'home', 'default'));
  vi.stubEnv('HIGHWATER_DATA', join(root, 'other'));
  expect(locate(folder)).toBe(join(root, 'other'));
});

test('a connected cluster is refused', () => {
  expect(() => select(root, '--bootstrap', 'kafka.test:9092')).toThrow('kafka.test:9092 is a connected cluster');
});

test('the guard also covers highwater.yml, a submodule and $HIGHWATER_CLUSTER', () => {
  saveCluster('default');
  saveCluster('billing');
  saveCluster('shop', join(folder, 'highwater.yml'));
  renameSync(join(folder, 'highwater.yaml'), join(folder, 'highwater.yml'));
  writeFileSync(join(folder, 'src', '.git'), 'gitdir: ../../.git/modules/src\n');
  for (const from of [folder, join(folder, 'src')]) expect(() => select(from)).toThrow('belongs to shop');
  vi.stubEnv('HIGHWATER_CLUSTER', 'billing');
  expect(() => select(folder)).toThrow('addresses the cluster billing');
  expect(select(root).name).toBe('billing');
  vi.stubEnv('HIGHWATER_CLUSTER', 'shop');
  expect(select(folder).name).toBe('shop');
});

test('status and broker address the cluster of the folder’s project, unless another cluster is selected', () => {
  saveCluster('default');
  saveCluster('shop', join(folder, 'highwater.yaml'));
  const locate = (from: string, ...args: string[]) => {
    const parsed = parseArguments(args, commands.status);
    expect(selectTargetOfFolder(parsed, from).dataDir).toBe(selectDataDirOfFolder(parsed, from));
    return selectDataDirOfFolder(parsed, from);
  };
  expect(locate(join(folder, 'src'))).toBe(join(root, 'home', 'shop'));
  expect(locate(root)).toBe(join(root, 'home', 'default'));
  expect(locate(folder, '--cluster', 'default')).toBe(join(root, 'home', 'default'));
  vi.stubEnv('HIGHWATER_CLUSTER', 'default');
  expect(locate(folder)).toBe(join(root, 'home', 'default'));
});

test('the status of the default cluster is not mistaken for that of a project that has failed to start', () => {
  const warn = (from: string, ...args: string[]) =>
    warnAboutOtherCluster(parseArguments(args, commands.status), join(root, 'home', 'default'), from);
  saveCluster('default');
  expect(warn(folder)).toContain("the default cluster, and not this folder's project");
  expect([warn(root), warn(folder, '--cluster', 'default')]).toEqual([null, null]);
  saveCluster('default', join(folder, 'highwater.yaml'));
  expect(warn(folder)).toBeNull();
});
