// Tests clusters in a data directory that also holds the user's own files. No matter how a cluster ends, Highwater must
// remove only the files that it created.

import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import {
  brokerScript,
  cliPath,
  runHighwaterCli,
  isAlive,
  createTemporaryDirectory,
  TestCluster,
} from '../../support/cluster.ts';

let project: ReturnType<typeof createTemporaryDirectory>;
const oneBroker = ['--brokers', '1'];

beforeEach(() => {
  project = createTemporaryDirectory();
});
afterEach(() => project.remove());

/** Fills the directory with a typical project, including folders whose names Highwater also uses. */
function writeFiles(): Record<string, string> {
  const files = {
    'package.json': '{}',
    'src/main.ts': 'export {}',
    'node-1/notes.txt': 'mine',
    'node-7/index.html': 'mine, too',
    'highwater/README.md': 'a checkout',
    'highwater/logs/today.txt': 'a log of mine',
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(project.path, name, '..'), { recursive: true });
    writeFileSync(join(project.path, name), text);
  }
  return files;
}

function contents(directory = project.path, prefix = ''): Record<string, string> {
  const found: Record<string, string> = {};
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) Object.assign(found, contents(path, `${prefix}${entry.name}/`));
    else found[`${prefix}${entry.name}`] = readFileSync(path, 'utf8');
  }
  return found;
}

test('an ephemeral cluster in a project directory leaves the project’s files unchanged', async () => {
  const files = writeFiles();
  const cluster = await TestCluster.up('--ephemeral', '--data', project.path, '--brokers', '2');
  expect(existsSync(join(project.path, 'node-2/meta.properties'))).toBe(true);
  await cluster.down();
  expect(contents()).toEqual(files);
});

test('`highwater up` leaves the user’s files unchanged when it refuses to start or restarts after a crash', async () => {
  const files = writeFiles();
  const refused = await runHighwaterCli('up', '--ephemeral', '--data', project.path, '--brokers', '99');
  expect(refused.code).not.toBe(0);
  expect(contents()).toEqual(files);

  const crashed = await TestCluster.up('--ephemeral', '--data', project.path, ...oneBroker);
  await crashed.end('SIGKILL');
  const next = await TestCluster.up('--ephemeral', '--data', project.path, ...oneBroker);
  await next.down();
  expect(contents()).toEqual(files);
});

test('a data directory created by `highwater up --ephemeral` is removed unless it contains user files', async () => {
  const path = join(project.path, 'made');
  await (await TestCluster.up('--ephemeral', '--data', path, ...oneBroker)).down();
  expect(existsSync(path)).toBe(false);

  const secondCluster = await TestCluster.up('--ephemeral', '--data', path, ...oneBroker);
  writeFileSync(join(path, 'result.txt'), '42');
  await secondCluster.down();
  expect(contents(path)).toEqual({ 'result.txt': '42' });
});

test('up --ephemeral never deletes a cluster that already existed in the data directory', async () => {
  const first = await TestCluster.up('--data', project.path, ...oneBroker);
  const { clusterId } = first.ready;
  await first.down();
  const other = await runHighwaterCli('up', '--ephemeral', '--data', project.path, '--brokers', '3');
  expect(other.stderr).toContain('holds a cluster of 1 brokers');

  const ephemeral = await TestCluster.up('--ephemeral', '--data', project.path);
  const inUse = await runHighwaterCli('up', '--ephemeral', '--data', project.path);
  expect(inUse.stderr).toContain('in use');
  expect((await ephemeral.status()).state).toBe('ready');
  await ephemeral.down();

  const resumed = await TestCluster.up('--data', project.path);
  expect(resumed.ready.clusterId).toBe(clusterId);
  await resumed.down();
});

test('the up command prints whether the data directory will be deleted', async () => {
  const start = async (): Promise<string> => {
    const child = spawn(process.execPath, [
      cliPath,
      'up',
      '--ephemeral',
      '--port',
      '0',
      '--data',
      project.path,
      ...oneBroker,
    ]);
    let text = '';
    child.stdout.on('data', (chunk: Buffer) => {
      text += chunk.toString();
      // Send SIGTERM only once. A second signal could make `up` exit immediately, while its brokers are still writing.
      if (!child.killed && text.includes('Ctrl-C')) child.kill('SIGTERM');
    });
    await new Promise((resolve) => child.on('close', resolve));
    return text;
  };
  expect(await start()).toContain(`${project.path} (deleted on shutdown)`);
  await (await TestCluster.up('--data', project.path, ...oneBroker)).down();
  expect(await start()).toContain(`${project.path} (kept: it already held a cluster)`);
});

test('no broker can be started or added after the cluster has stopped', async () => {
  const dataDir = join(project.path, 'kept');
  const engine = await Engine.prepare({ dataDir, port: 0, brokers: 1, brokerScript });
  await engine.start();
  await engine.stop();
  await expect(engine.supervisor.start(1)).rejects.toMatchObject({ code: 'CLUSTER_STOPPED' });
  await expect(engine.supervisor.addBroker(null)).rejects.toMatchObject({ code: 'CLUSTER_STOPPED' });
  expect(engine.supervisor.brokers().filter(({ pid }) => isAlive(pid))).toEqual([]);
});
