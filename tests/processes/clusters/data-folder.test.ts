// Tests commands on data directories that were copied, moved or linked, or that have lost files.
// main/host/simulation/damaged-files.slow.test.ts damages the files of the log directories.

import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { sendRequestToRunningCluster } from '../../../app/cli/running.ts';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { listHighwaterFiles } from '../../../main/cluster/supervisor/own-files.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import type { EngineOptions } from '../../../main/host/local-cluster/engine-options.ts';
import { readTopic } from '../../../main/drills/clients/read-topic.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import {
  brokerScript,
  createTemporaryDirectory,
  eventually,
  runHighwaterCli,
  TestCluster,
} from '../../support/cluster.ts';

function createRoot(): string {
  const root = createTemporaryDirectory();
  onTestFinished(root.remove);
  return root.path;
}

async function startWithRecord(dataDir: string, ...options: string[]): Promise<TestCluster> {
  const cluster = await TestCluster.up('--data', dataDir, '--topic', 'orders:1', ...options);
  onTestFinished(async () => void (await cluster.down()));
  expect(await runHighwaterCli('produce', 'orders', '--value', 'x', '--data', dataDir)).toMatchObject({ code: 0 });
  return cluster;
}

/** Launches the cluster in a directory, counts the records of `orders`, and stops it again. */
async function launchAndCount(dataDir: string, options: Partial<EngineOptions> = {}): Promise<number | undefined> {
  const engine = await Engine.prepare({ dataDir, brokerScript, port: 0, ...options });
  const runtime = nodeRuntime();
  const { host, brokers } = engine.supervisor.topology;
  const client = new ClusterClient({
    runtime,
    bootstrap: brokers.map(({ port }) => ({ host, port })),
    clientId: 'audit',
  });
  try {
    await engine.start();
    await client.refresh(['orders']);
    return (await readTopic(client, runtime.clock, 'orders', () => undefined))[0];
  } finally {
    client.close();
    await engine.stop();
  }
}

/** Removes what releases up to 0.5.0 did not write. */
function revertToOlderFiles(dataDir: string): void {
  rmSync(join(dataDir, 'highwater/cluster-backup.json'), { force: true });
  const path = join(dataDir, 'highwater/broker-1.json');
  writeFileSync(path, JSON.stringify({ ...(JSON.parse(readFileSync(path, 'utf8')) as object), dataDir: undefined }));
}

test.each(['this release', 'an older release'])(
  'a copy of a running cluster of %s is a stopped cluster of its own',
  async (release) => {
    const root = createRoot();
    const [original, copy, link] = [join(root, 'original'), join(root, 'copy'), join(root, 'link')];
    await startWithRecord(original, '--brokers', '1', '--log-dirs', '2');
    if (release !== 'this release') revertToOlderFiles(original);
    cpSync(original, copy, { recursive: true });
    symlinkSync(original, link, 'junction');
    const deletion = await runHighwaterCli('topic', 'delete', 'orders', '--data', copy, '--yes');
    expect(deletion.stderr).toContain(`no cluster is running in ${copy}`);
    expect(await runHighwaterCli('checkpoint', 'save', 'mine', '--data', copy)).toMatchObject({ code: 0 });
    expect(existsSync(join(original, 'highwater/checkpoints'))).toBe(false);
    expect(await launchAndCount(copy)).toBe(1);
    expect((await runHighwaterCli('topic', 'list', '--data', link)).stdout).toContain('orders');
    await expect(launchAndCount(link)).rejects.toMatchObject({ code: 'DIRECTORY_IN_USE' });
  },
  90_000,
);

// Windows does not rename a directory with open files.
test.skipIf(process.platform === 'win32')(
  'a running cluster whose directory was moved says so, and starts again in the new one',
  async () => {
    const root = createRoot();
    const [before, after, alias] = [join(root, 'before'), join(root, 'after'), join(root, 'alias')];
    const cluster = await startWithRecord(before, '--brokers', '1');
    // The app keeps its connection to the engine when the directory moves. A directory with only these files does too.
    for (const name of ['lock', 'running.json'])
      cpSync(join(before, 'highwater', name), join(alias, 'highwater', name));
    renameSync(before, after);
    const start = await runHighwaterCli('broker', 'start', '1', '--data', after);
    expect(start.stderr).toContain(`was started in ${before}, and that directory was moved`);
    // The broker exits by itself at its next write to the old path.
    const pid = cluster.ready.brokers[0]?.pid ?? NaN;
    try {
      process.kill(pid, 'SIGKILL');
    } catch (error) {
      expect(error).toMatchObject({ code: 'ESRCH' });
    }
    await eventually('the exit is explained', () => cluster.output.includes('was moved or deleted'));
    expect(cluster.output).not.toContain('broker start');
    const restart = sendRequestToRunningCluster(alias, 'broker.start', { brokerId: 1 });
    await expect(restart).rejects.toMatchObject({ code: 'DIRECTORY_MOVED' });
    expect(await cluster.down()).toBe(0);
    expect(await launchAndCount(after)).toBe(1);
  },
  60_000,
);

test('without cluster.json or its backup, a launch changes nothing until it has the options that it names', async () => {
  const dataDir = createRoot();
  await (await startWithRecord(dataDir, '--brokers', '1', '--controllers', '1', '--log-dirs', '2')).down();
  revertToOlderFiles(dataDir);
  rmSync(join(dataDir, 'highwater/cluster.json'));
  const listAll = () => readdirSync(dataDir, { recursive: true, encoding: 'utf8' }).sort();
  const before = listAll();
  for (const options of [
    {},
    { brokers: 1 },
    { brokers: 1, controllers: 1 },
    { brokers: 2, controllers: 1, logDirs: 2 },
  ]) {
    await expect(launchAndCount(dataDir, options)).rejects.toMatchObject({
      advice: expect.stringContaining('--brokers 1 --controllers 1 --log-dirs 2'),
    });
  }
  expect(listAll()).toEqual(before);
  expect(await launchAndCount(dataDir, { brokers: 1, controllers: 1, logDirs: 2 })).toBe(1);
}, 60_000);

test('following the advice for each damaged or deleted file in highwater/ keeps the records and the settings', async () => {
  const root = createRoot();
  const [intact, dataDir] = [join(root, 'intact'), join(root, 'damaged')];
  const options = ['--brokers', '1', '--log-dirs', '2', '--tls', '--config', 'log.retention.hours=-1'];
  const cluster = await startWithRecord(intact, ...options);
  await sendRequestToRunningCluster(intact, 'checkpoints.save', { name: 'one', replace: false });
  await cluster.down();
  const written = [
    ...listHighwaterFiles(nodeRuntime().disk, intact),
    'highwater/checkpoints/1.hwcheckpoint/checkpoint.json',
  ];
  const optional =
    'connect running throttles offsets cordons seeds project origin restored issued-ids sent-letters presets results clone-checkpoint clone-job workspace secrets preferences lag-history watched-groups ephemeral drills/owned drills/made-topics drills/changed-quotas';
  const others = ['lock', 'node-1.lock', ...optional.split(' ').map((name) => `${name}.json`)].map(
    (name) => `highwater/${name}`,
  );
  /** Damages the files in a copy, and follows each piece of advice until the cluster starts. */
  const expectRecovery = async (files: readonly string[], damage: 'zero-filled' | 'deleted'): Promise<void> => {
    rmSync(dataDir, { recursive: true, force: true });
    cpSync(intact, dataDir, { recursive: true });
    for (const path of files.map((file) => join(dataDir, file))) {
      nodeRuntime().disk.makeDirectory(join(path, '..'));
      if (damage === 'deleted') rmSync(path);
      else writeFileSync(path, Buffer.alloc(statSync(path, { throwIfNoEntry: false })?.size ?? 100));
    }
    const launch = async (damaged: readonly string[]): Promise<unknown> =>
      launchAndCount(dataDir).catch((error: unknown) => {
        const text = error instanceof ClusterError ? `${error.message}: ${error.advice}` : String(error);
        const named = damaged.find((file) => new RegExp(`(?<![\\w-])${basename(file)}.*(delete|remove)`).test(text));
        if (named === undefined) return text;
        const path = join(dataDir, named);
        rmSync(text.includes('remove its directory') ? join(path, '..') : path, { force: true, recursive: true });
        return launch(damaged.filter((file) => file !== named));
      });
    expect.soft(await launch(files), `${files.join(', ')} ${damage}`).toBe(1);
    expect.soft(readFileSync(join(dataDir, 'highwater/cluster.json'), 'utf8')).toContain('log.retention.hours');
  };
  const files = [...new Set([...written, ...others])];
  const present = files.filter((file) => existsSync(join(intact, file)));
  for (const file of present) {
    await expectRecovery([file], 'zero-filled');
    await expectRecovery([file], 'deleted');
  }
  // The other files belong to independent features, so one cluster can have all of them damaged.
  await expectRecovery(
    files.filter((file) => !present.includes(file)),
    'zero-filled',
  );
}, 300_000);

test('an oversized project file is refused by its size', async () => {
  const file = join(createRoot(), 'highwater.yaml');
  writeFileSync(file, '');
  truncateSync(file, 20 * 1024 * 1024);
  expect((await runHighwaterCli('up', '--ephemeral', '--port', '0', '--file', file)).stderr).toContain(
    'it is too large',
  );
});
