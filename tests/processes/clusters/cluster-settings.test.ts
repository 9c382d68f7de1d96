// Tests that changes to an existing cluster take effect, or are reported. tests/campaigns/settings has the long run.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import type { Topology } from '../../../main/cluster/supervisor/topology.ts';
import { runLife } from '../../campaigns/settings/cluster-life.ts';
import { launchApp, type RunningApp } from '../../campaigns/settings/running-app.ts';
import { lives, type Step } from '../../campaigns/settings/steps.ts';
import { cliPath, createTemporaryDirectory, eventually } from '../../support/cluster.ts';

const timeoutMs = 480_000;

test(
  'a cluster matches the model after each generated change',
  async () => {
    const longLives = lives(24).filter(({ steps }) => steps.length >= 16);
    const property = fc.property(longLives, (life) => runLife(life, { cli: cliPath }));
    // The suite's summary has only the message, which must therefore name the step and the difference.
    const plugins = [fc.unbiased(), fc.defaultReporter({ includeErrorInReport: true })];
    const options = { seed: 1, numRuns: 1, plugins, endOnFailure: true };
    await expect(fc.assert(property, options)).resolves.toBeUndefined();
  },
  timeoutMs,
);

test(
  'an edited file, a deleted user, a new minimum ISR, a saved address, an added rack and added voters all stay in effect',
  async () => {
    const steps: Step[] = [
      { kind: 'editFile', file: { configs: {}, users: {}, racks: ['a'], retention: { orders: '-1', payments: '-1' } } },
      { kind: 'deleteUser', user: 'bob' },
      { kind: 'setPassword', user: 'alice', password: 'two' },
      {
        kind: 'editForm',
        configs: { 'min.insync.replicas': '2', 'log.retention.ms': '-1', 'log.retention.hours': '24' },
        rack: undefined,
        address: 'localhost',
      },
      { kind: 'checkpoint' },
      { kind: 'deleteUser', user: 'alice' },
      { kind: 'restore' },
      { kind: 'failedStart' },
      { kind: 'addBroker', rack: 'b' },
      { kind: 'relaunch', flags: { configs: {}, users: {}, host: 'localhost', logDirs: 2 }, withFile: true },
      { kind: 'removeBroker' },
      { kind: 'duplicate', withData: true },
      { kind: 'export' },
      { kind: 'replicate' },
      { kind: 'reset' },
    ];
    const checked: Step[] = [];
    await runLife({ brokers: 1, steps }, { cli: cliPath, onStep: (step) => checked.push(step) });
    expect(checked).toEqual(steps);
  },
  timeoutMs,
);

function createHome() {
  const { path, remove } = createTemporaryDirectory();
  let app: RunningApp | undefined;
  onTestFinished(async () => {
    await app?.quit();
    remove();
  });
  return {
    file: join(path, 'highwater.yaml'),
    read: (name: string) => readFileSync(join(path, name), 'utf8'),
    write: (name: string, text: string) => writeFileSync(join(path, name), text),
    async launch(id: string, ...args: string[]) {
      await app?.quit();
      app = await launchApp(cliPath, path, [
        '--data',
        join(path, id),
        '--brokers',
        '1',
        '--cluster-port',
        '0',
        ...args,
      ]);
      return app;
    },
  };
}

async function retentionOf(app: RunningApp, topic: string) {
  const { configs } = await app.request('topic.configs', { topic });
  return configs.find(({ name }) => name === 'retention.ms')?.value;
}

test(
  'a directory of 0.7.0 keeps its effective values, and the start reports the differences',
  async () => {
    const home = createHome();
    const first = await home.launch(
      'old',
      '--user',
      'alice:new',
      '--config',
      'metadata.log.max.record.bytes.between.snapshots=1',
      '--topic',
      't:1',
    );
    await first.quit();
    const stored = JSON.parse(home.read('old/highwater/cluster.json')) as Topology;
    const outdated = {
      configs: { 'min.insync.replicas': '2' },
      secured: { users: { alice: 'old', bob: 'deleted' } },
      advertise: 'localhost',
    };
    home.write('old/highwater/cluster.json', JSON.stringify({ ...stored, ...outdated }));
    const app = await home.launch('old', '--topic', 't:8');
    expect(app.report).toEqual({
      changes: [],
      warnings: [
        expect.stringContaining('topic t already exists and keeps 1 partition, not 8'),
        expect.stringContaining('is not in effect: min.insync.replicas=1 takes precedence'),
        expect.stringContaining('the saved password of user alice is not in effect'),
        expect.stringContaining('user bob was deleted'),
      ],
    });
    expect(await app.request('access.users', {})).toMatchObject([{ user: 'alice' }]);
    expect((await app.home()).figures).not.toHaveProperty('externalBootstrap');
  },
  timeoutMs,
);

test(
  'a start warns about an earlier schema and a removed profile',
  async () => {
    const home = createHome();
    const start = (cluster: string, fields: readonly object[]) => {
      home.write('highwater.yaml', `cluster: ${cluster}\ntopics: { orders: { schema: order.avsc } }`);
      home.write('order.avsc', JSON.stringify({ type: 'record', name: 'Order', fields }));
      return home.launch('shop', '--file', home.file);
    };
    await start('{}', []);
    await start('{ profile: kafka }', [{ name: 'id', type: 'int', default: 0 }]);
    expect((await start('{}', [])).report?.warnings).toEqual([
      expect.stringContaining('the cluster keeps the profile kafka'),
      expect.stringContaining('is version 1 of orders-value, but version 2 stays the latest'),
    ]);
  },
  timeoutMs,
);

test(
  'neither a checkpoint during seeding nor an unconfirmed start shortens a retention',
  async () => {
    const home = createHome();
    const id = 'shop';
    const topics = (retentionMs: number) =>
      `topics: { clicks: { generate: { count: 9999, rate: 1 } }, orders: { generate: { count: 1 }, configs: { retention.ms: ${retentionMs} } } }`;
    home.write('highwater.yaml', topics(7_200_000));
    const app = await home.launch(id, '--file', home.file);
    await app.request('topic.alterConfigs', {
      topic: 'orders',
      set: { 'retention.ms': '-1' },
      unset: [],
      validateOnly: false,
    });
    await app.request('checkpoints.save', { name: 'one', replace: false });
    expect(await retentionOf(app, 'orders')).toBe('-1');

    await app.request('workspaces.stop', { id });
    await app.request('workspaces.start', { id });
    const confirmed = (await app.home()).retentionQuestion;
    expect(confirmed).toBe('retention.ms of orders changes from unlimited to 7200000 (2 h)');
    home.write('highwater.yaml', `cluster: { configs: { log.retention.ms: 1 } }\n${topics(1)}`);
    await app.request('workspaces.start', { id, confirmed });
    expect(await app.home()).toMatchObject({
      state: 'stopped',
      retentionQuestion: expect.stringMatching(/unlimited to 1 \(/),
    });
    home.write('highwater.yaml', 'topics: [');
    await expect(app.request('workspaces.start', { id })).rejects.toThrow('highwater.yaml');

    home.write('highwater.yaml', topics(-1));
    await app.request('workspaces.start', { id });
    await eventually('the cluster runs', async () => (await app.home()).state === 'running');
    expect([await retentionOf(app, 'orders'), await retentionOf(app, 'clicks')]).toEqual(['-1', '604800000']);
  },
  timeoutMs,
);

test(
  'a dropped project returns after a reset, and its copies keep its presets',
  async () => {
    const home = createHome();
    const text = `cluster: { brokers: 1, tls: true }
topics: { orders: {} }
presets: { mine: { acks: all } }
users: { alice: hush }
acls: [{ principal: 'User:alice', topic: orders, operations: [All] }]`;
    const first = await home.launch('default');
    const { id } = await first.request('workspaces.createFromProject', {
      name: 'shop',
      upload: { fileName: 'highwater.yaml', text, files: [] },
    });
    const app = await home.launch(id);
    for (const verb of ['stop', 'reset', 'start'] as const) await app.request(`workspaces.${verb}`, { id });
    await eventually('the cluster runs', async () => (await app.home()).state === 'running');
    expect((await app.home()).report?.changes).toEqual(['added 1 ACL', 'created topic orders']);

    await app.request('workspaces.duplicate', { id, name: 'copy', withData: false });
    for (const name of ['tls/ca.pem', 'presets.json'])
      expect(home.read(`copy/highwater/${name}`)).toBe(home.read(`shop/highwater/${name}`));
    const exported = await app.request('workspaces.export', { id, withSecrets: true });
    expect(exported.text).not.toMatch(/hush|PRIVATE KEY/);
    const { omitted } = await app.request('workspaces.import', { text: exported.text, name: 'imported' });
    expect(omitted).toEqual(
      expect.arrayContaining(['the users and their passwords (alice)', 'the TLS certificates and keys']),
    );
    expect(JSON.parse(home.read('imported/highwater/presets.json'))).toHaveProperty('saved.mine');
  },
  timeoutMs,
);

test('a misspelled setting from the form is reported as ignored, and not as set', { timeout: timeoutMs }, async () => {
  const id = 'shop';
  const app = await createHome().launch(id);
  await app.request('workspaces.stop', { id });
  const { name, settings } = await app.home();
  if (settings.kind !== 'local') expect.fail('the cluster is local');
  await app.request('workspaces.update', {
    id,
    name,
    settings: { ...settings, racks: [], configs: { 'log.retension.ms': '5' } },
  });
  await app.request('workspaces.start', { id });
  await eventually('the start has a report', async () => (await app.home()).report !== undefined);
  expect((await app.home()).report).toEqual({ changes: [], warnings: [expect.stringContaining('and ignores it')] });
});
