import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LockedDirectory } from '../cluster/supervisor/locked-directory.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { loadProject, standardAuthorizer } from './load-project.ts';
import { mergeProjectOptions } from './project-launch.ts';
import { decideTopology } from '../cluster/supervisor/decide-topology.ts';
import { listDefinitionChanges } from '../cluster/supervisor/definition-changes.ts';
import { FreePortAllocator } from '../cluster/supervisor/free-ports.ts';
import type { Topology } from '../cluster/supervisor/topology.ts';
import { SimulatedWorld } from '../runtime/simulated/simulated-world.ts';

/**
 * Merges a project file with the stored settings of a cluster that has one broker in rack a, and returns the reported
 * changes and warnings.
 */
async function laterStart(text: string, configs: Record<string, string>) {
  const { disk } = nodeRuntime();
  const dataDir = mkdtempSync(join(tmpdir(), 'project-launch-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  disk.makeDirectory(join(dataDir, 'highwater'));
  const directory = LockedDirectory.lock(disk, dataDir);
  const stored: Topology = {
    formatVersion: 1,
    clusterId: '5qLDh2JrS5SXfaJKRhPYAg',
    profile: 'laptop',
    host: '127.0.0.1',
    brokers: [{ id: 1, port: 9092, controllerPort: 9192, rack: 'a' }],
    configs,
  };
  directory.writeTopology(stored);
  const project = loadProject({ where: 'highwater.yaml', text, read: () => new Uint8Array() });
  const options = mergeProjectOptions(disk, { dataDir, brokerScript: '', socketDirectory: '' }, project);
  const runtime = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const topology = await decideTopology(runtime, new FreePortAllocator(runtime), directory, stored, options);
  const changes = listDefinitionChanges(stored, topology).map((change) => change.text);
  return { changes, warnings: options.project.launch?.warnings };
}

test('starting an existing cluster reports exactly the settings that the project file changes', async () => {
  expect((await laterStart('cluster: { racks: [a], port: 9092, profile: laptop }', {})).changes).toEqual([]);
  expect((await laterStart('cluster: { ports: [9092] }', {})).changes).toEqual([]);
  expect((await laterStart('cluster: { ports: [29092] }', {})).changes).toEqual(['changed the port to 29092']);
  expect((await laterStart('cluster: { host: 127.0.0.1 }', {})).changes).toEqual([]);
  expect((await laterStart('cluster: { host: localhost }', {})).changes).toEqual([
    'changed the advertised host to localhost',
  ]);
  const changed = 'cluster: { racks: [b], port: 9093, profile: kafka, logDirs: 2, schemaRegistry: true, tls: true }';
  expect((await laterStart(changed, {})).changes).toEqual([
    'moved broker 1 to rack b',
    'changed the port to 9093',
    'changed the profile to kafka',
    'increased the log directories per broker to 2',
    'turned the schema registry on',
    'turned TLS on',
  ]);
});

test('warns about a broker setting that the cluster has but the project file lacks, unless Kafka ignores it', async () => {
  const stored = { 'log.retention.hourz': '1', 'num.partitions': '2', 'authorizer.class.name': standardAuthorizer };
  expect((await laterStart('cluster: {}', stored)).warnings).toEqual([
    expect.stringContaining('the cluster keeps its racks, which the file does not have'),
    'highwater.yaml: the authorizer stays on, although the file has no ACLs',
    expect.stringMatching(/line 1: .* does not have: num\.partitions; /),
  ]);
});
