// Tests that a launch with an unusable directory or setting does not affect other directories or later starts.

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { prepareCluster } from '../../../main/cluster/supervisor/launch.ts';
import { nodeProcesses } from '../../../main/runtime/node/node-processes.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { brokerScript, createTemporaryDirectory } from '../../support/cluster.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';

function createHome(): string {
  const { path, remove } = createTemporaryDirectory();
  onTestFinished(remove);
  return path;
}

async function prepare(dataDir: string, configs: Record<string, string> = {}) {
  const options = { dataDir, configs, brokers: 1, port: 0, brokerScript, socketDirectory: join(dataDir, 'sockets') };
  const { supervisor, directory } = await prepareCluster(nodeRuntime(), nodeProcesses(), options);
  return { supervisor, directory, stop: () => supervisor.stopAll().finally(() => directory.release()) };
}

test('a data directory with a comma in its path is rejected, and nothing is created', async () => {
  const home = createHome();
  await expect(prepare(join(home, 'acme,old'))).rejects.toMatchObject({ code: 'BAD_OPTION' });
  expect(readdirSync(home)).toEqual([]);
});

test('an existing single-broker cluster with a comma in its data directory path can still be resumed', async () => {
  const home = createHome();
  const { supervisor, stop } = await prepare(join(home, 'new'));
  await stop();
  for (const name of ['acme', 'acme,old/highwater']) mkdirSync(join(home, name), { recursive: true });
  writeFileSync(join(home, 'acme,old/highwater/cluster.json'), JSON.stringify(supervisor.topology));
  writeFileSync(join(home, 'acme/meta.properties'), '');
  const resumed = await prepare(join(home, 'acme,old'));
  await resumed.stop();
  expect(resumed.supervisor.topology.clusterId).toBe(supervisor.topology.clusterId);
});

test('a setting that a broker rejects at startup is not stored', async () => {
  const home = createHome();
  await (await prepare(home, { 'num.partitions': '2' })).stop();
  const engine = await Engine.prepare({ dataDir: home, port: 0, brokerScript, configs: { 'num.partitions': 'abc' } });
  await expect(engine.start().finally(() => engine.stop())).rejects.toMatchObject({ code: 'BROKER_FAILED' });
  expect(engine.directory.readTopology()?.configs).toEqual({ 'num.partitions': '2' });
});
