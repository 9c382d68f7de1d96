// Runs the services of a project file with `up`, `service`, `run` and the app.

import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sendRequestToRunningCluster } from '../../../app/cli/running.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { prepareApp } from '../../../main/host/app.ts';
import {
  brokerScript,
  createTemporaryDirectory,
  eventually,
  isAlive,
  runHighwaterCli,
  TestCluster,
} from '../../support/cluster.ts';

const node = JSON.stringify(process.execPath);
const greeter = (greeting: string) => `greeter: { command: '${node} service.mjs', env: { GREETING: ${greeting} } }`;
const marker = `marker: { command: [${node}, -e, 'fs.writeFileSync("ran", "")'] }`;

function createProject(...services: string[]) {
  const temporary = createTemporaryDirectory();
  onTestFinished(temporary.remove);
  const folder = join(temporary.path, 'shop');
  const file = join(folder, 'highwater.yaml');
  const write = (...lines: string[]) =>
    writeFileSync(file, `name: shop\ncluster: { brokers: 1 }\nservices:\n  ${lines.join('\n  ')}\n`);
  mkdirSync(folder);
  copyFileSync(new URL('declared-service.mjs', import.meta.url), join(folder, 'service.mjs'));
  write(...services);
  const data = join(temporary.path, 'data');
  return {
    root: temporary.path,
    file,
    data,
    write,
    hasMarkerRun: () => existsSync(join(folder, 'ran')),
    cli: (...args: string[]) => runHighwaterCli(...args, '--data', data),
    list: async () => (await sendRequestToRunningCluster(data, 'services.list', {})).services,
    async up(...options: string[]) {
      const cluster = await TestCluster.up('--file', file, '--data', data, ...options);
      onTestFinished(async () => void (await cluster.down()));
      return cluster;
    },
  };
}

async function waitForGreeter(cluster: TestCluster, greeting: string): Promise<number> {
  const find = () => new RegExp(`^greeter \\| ${greeting} from (\\d+) at 127`, 'm').exec(cluster.output);
  await eventually(`the greeter prints ${greeting}`, () => find() !== null);
  return Number(find()?.[1]);
}

describe('declared services', { timeout: 120_000 }, () => {
  test('run only after consent, which a changed variable ends, and stop before the brokers', async () => {
    const project = createProject(greeter('first-secret'));
    const cluster = await project.up();
    await eventually('up says why', () => cluster.output.includes('only the cluster is started'));
    const status = JSON.parse((await project.cli('status', '--json')).stdout) as { services: unknown };
    expect(status.services).toMatchObject([{ name: 'greeter', state: 'stopped', processIds: [] }]);
    expect(await project.cli('service', 'start', '--yes')).toMatchObject({ code: 0 });
    const first = await waitForGreeter(cluster, 'first-secret');
    if (process.platform !== 'win32') expect(await project.list()).toMatchObject([{ processIds: [first] }]);

    project.write(greeter('second-secret'));
    expect(await project.cli('service', 'restart')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('add --yes'),
    });
    expect(isAlive(first)).toBe(true);
    await project.cli('service', 'restart', 'greeter', '--yes');
    const second = await waitForGreeter(cluster, 'second-secret');
    expect(isAlive(first)).toBe(false);
    expect((await project.cli('service', 'logs')).stdout).toMatch(
      /first-secret[^]*greeter \* Stopped[^]*second-secret/,
    );
    const snapshot = await sendRequestToRunningCluster(project.data, 'cluster.snapshot', {});
    expect(JSON.stringify([snapshot, await project.list()])).not.toContain('-secret');

    await cluster.down();
    expect(isAlive(second)).toBe(false);
    if (process.platform !== 'win32')
      await eventually('both stops are clean', () => cluster.output.split('the broker outlasted me').length === 3);
    const files = readdirSync(project.data, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
    expect(files.filter((each) => readFileSync(join(each.parentPath, each.name)).includes('-secret'))).toEqual([]);
  });

  test('report why they cannot run, return after a checkpoint, and die with a killed Highwater', async () => {
    const project = createProject(
      greeter('hello'),
      marker,
      'program: { command: [no-such-program] }',
      'script: { command: no-such-program }',
      `folder: { command: [${node}], directory: missing }`,
      `port: { command: [${node}, -e, 'net.createServer().listen("{bootstrap}".split(":")[1], "127.0.0.1")'] }`,
      `load: { command: [${node}], traffic: true }`,
    );
    const cluster = await project.up('--yes');
    const listOutcomes = async () => (await project.list()).map(({ state, problem }) => problem ?? state);
    await expect
      .poll(listOutcomes, { timeout: 60_000 })
      .toEqual([
        'running',
        'finished',
        'The program no-such-program was not found.',
        expect.stringContaining('A program of its command was not found.'),
        expect.stringMatching(/^The folder .*missing does not exist/),
        expect.stringMatching(/port \d+ is taken/),
        'stopped',
      ]);
    const first = await waitForGreeter(cluster, 'hello');
    await sendRequestToRunningCluster(project.data, 'checkpoints.save', { name: 'saved', replace: false });
    const listPids = () => [...cluster.output.matchAll(/hello from (\d+)/g)].map(([, pid]) => Number(pid));
    await eventually('the greeter is started again', () => listPids().length === 2);
    expect(listPids().map(isAlive)).toEqual([false, true]);
    expect(listPids()[0]).toBe(first);
    await cluster.end('SIGKILL');
    await eventually('the greeter is gone', () => !listPids().some(isAlive));
  });

  test('are started by `run` only with --services', async () => {
    const { file, hasMarkerRun } = createProject(marker);
    const listStates = `child_process.execSync('highwater service list', { stdio: 'inherit' })`;
    const run = (option: string) =>
      runHighwaterCli('run', '--file', file, option, '--', process.execPath, '-e', listStates);
    expect((await run('--yes')).stdout).toMatch(/marker +stopped/);
    expect(hasMarkerRun()).toBe(false);
    expect((await run('--services')).stdout).toMatch(/marker +(running|finished)/);
  });

  test('do not start when the app opens their folder or the file changes, and Apply restarts one', async () => {
    const other = `other: { command: [${node}, service.mjs] }`;
    const project = createProject(greeter('hello'), other);
    const root = join(project.root, 'clusters');
    const engine = { dataDir: join(root, 'default'), brokers: 1, port: 0, brokerScript };
    const { workspaces: app } = await prepareApp({ engine, root, isRootEphemeral: false });
    onTestFinished(async () => void (await app.close()));
    await app.releaseHome();
    const id = await app.openProject(project.file);
    const readRow = () => app.list().workspaces.find((each) => each.id === id);
    await app.handlers['workspaces.start']({ id });
    await eventually('the cluster runs', () => readRow()?.state === 'running' && !!readRow()?.project?.hasServices);
    const { handlers } = app.cluster(id);
    const { question, services: opened } = await handlers['services.start']({});
    expect(opened).toMatchObject([{ state: 'stopped' }, { state: 'stopped' }]);
    const { services: before } = await handlers['services.start']({ token: question?.token });

    project.write(greeter('changed'), other);
    await eventually('the bar appears', () => readRow()?.project?.changes !== undefined);
    const changes = assertDefined(readRow()?.project?.changes, 'the preview');
    expect(changes).toMatchObject({ actions: ['restarts the service greeter'], runsServices: true });
    expect(changes.risks).toEqual([expect.stringContaining('GREETING=changed')]);
    expect((await handlers['services.list']({})).services).toEqual(before);
    const report = await handlers['project.apply']({ token: changes.token });
    expect(report.changes).toEqual(['restarted the service greeter']);
    const { services: after } = await handlers['services.list']({});
    expect(after[0]).toMatchObject({
      state: 'running',
      processIds: [expect.not.toBeOneOf([before[0]?.processIds[0]])],
    });
    expect(after[1]).toEqual(before[1]);
    expect(readRow()?.project?.changes).toBeUndefined();
  });
});
