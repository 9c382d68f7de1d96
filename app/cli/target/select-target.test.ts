import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { ExternalSettings } from '../../../main/contract/connection-views.ts';
import { serializeWorkspaceFile } from '../../../main/host/workspaces/workspace-file.ts';
import { commands } from '../command-table.ts';
import { run as cluster } from '../commands/cluster.ts';
import { run as topic } from '../commands/topic.ts';
import { runAndCaptureOutput } from '../console.test-kit.ts';
import { parseArguments } from '../parse-options.ts';
import { plaintextConnection } from './login-options.ts';
import { resolveTargetConnection, selectLocalDataDir, selectTarget } from './select-target.ts';
import { ClusterDirectory } from '../../../main/cluster/supervisor/cluster-directory.ts';
import { fetchRunningClusterView } from '../running.ts';
import { desktopRoots } from './desktop-clusters.ts';

let home: string;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'highwater-test-'));
  for (const name of ['HIGHWATER_DATA', 'HIGHWATER_CLUSTER', 'HIGHWATER_PASSWORD']) vi.stubEnv(name, '');
  vi.stubEnv('HIGHWATER_HOME', home);
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

const select = (...args: string[]) => selectTarget(parseArguments(args, commands.mcp));

function save(directory: string, name: string, settings: Partial<ExternalSettings> = {}): void {
  const path = join(home, directory, 'highwater');
  mkdirSync(path, { recursive: true });
  const all = { ...plaintextConnection('kafka.test:9092').settings, ...settings, kind: 'external' } as const;
  writeFileSync(join(path, 'workspace.json'), serializeWorkspaceFile({ name, settings: all }));
  writeFileSync(join(path, 'secrets.json'), '{"password":"secret","privateKey":null,"registryPassword":"token"}');
}

function configFile(text: string): string {
  writeFileSync(join(home, 'client.properties'), text);
  return join(home, 'client.properties');
}

test('--cluster, --data and $HIGHWATER_CLUSTER each select a saved connection with its credentials', () => {
  save('staging-eu', 'Staging EU', { protocol: 'SASL_SSL', user: 'ann' });
  const saved = { name: 'Staging EU', connection: { settings: { user: 'ann' }, secrets: { password: 'secret' } } };
  expect(select('--cluster', 'Staging EU')).toMatchObject(saved);
  expect(select('--cluster', 'staging-eu')).toMatchObject(saved);
  expect(select('--data', join(home, 'staging-eu'))).toMatchObject(saved);
  vi.stubEnv('HIGHWATER_CLUSTER', 'staging-eu');
  expect(select()).toMatchObject(saved);
  expect(select('--data', home)).toMatchObject({ kind: 'local', dataDir: home });
  expect(() => select('--cluster', 'Stagin EU')).toThrow('did you mean "Staging EU"?');
});

test('selectLocalDataDir throws if $HIGHWATER_CLUSTER names an external cluster and --data is not given', () => {
  save('staging-eu', 'Staging EU', {});
  vi.stubEnv('HIGHWATER_CLUSTER', 'staging-eu');
  expect(() => selectLocalDataDir(parseArguments([], commands.quorum))).toThrow(
    'names the external cluster Staging EU',
  );
  expect(selectLocalDataDir(parseArguments(['--data', home], commands.quorum))).toBe(home);
});

test.each(['broker', 'fault', 'quorum'] as const)('%s takes --cluster, and rejects an external one', (name) => {
  save('staging-eu', 'Staging EU', {});
  const parsed = parseArguments(['--cluster', 'staging-eu'], commands[name]);
  expect(() => selectLocalDataDir(parsed)).toThrow('--cluster names the external cluster Staging EU');
});

test.runIf(process.platform === 'linux')(
  'finds the desktop app’s connections, and rejects a name that two connections share',
  () => {
    vi.stubEnv('HIGHWATER_HOME', '');
    vi.stubEnv('HOME', home);
    vi.stubEnv('XDG_CONFIG_HOME', '');
    save('.config/Highwater/clusters/shop', 'shop');
    expect(select('--cluster', 'shop').kind).toBe('external');
    save('.highwater/shop', 'shop');
    expect(() => select('--cluster', 'shop')).toThrow('2 clusters are named "shop"');
  },
);

test.each([
  ['--user ann', '--user needs --bootstrap HOST:PORT'],
  ['--cluster a --user ann', '--user needs --bootstrap HOST:PORT'],
  ['--cluster a --bootstrap b:1', '--cluster and --bootstrap cannot be used together'],
  ['--config-file a --user ann', '--user and --config-file cannot be used together'],
  ['--cluster=', 'there is no saved cluster ""'],
])('rejects "%s" instead of silently selecting a different cluster', (args, message) => {
  expect(() => select(...args.split(' '))).toThrow(message);
});

test('reads the address, login and registry from a client configuration', () => {
  const file = configFile(
    [
      'bootstrap.servers=kafka.test:9093',
      'security.protocol=SASL_SSL',
      'sasl.mechanism=PLAIN',
      'sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="ann" password="a b";',
      'schema.registry.url=https://registry.test',
      'basic.auth.credentials.source=USER_INFO',
      'basic.auth.user.info=key:token',
    ].join('\r\n'),
  );
  expect(select('--config-file', file)).toMatchObject({
    connection: {
      settings: { bootstrap: 'kafka.test:9093', protocol: 'SASL_SSL', user: 'ann', registry: { user: 'key' } },
      secrets: { password: 'a b', registryPassword: 'token' },
    },
  });
  expect(select('--config-file', file, '--bootstrap', 'other.test:1').name).toBe('other.test:1');
  expect(select('--config-file', configFile('#bootstrap.servers=old.test:1\nbootstrap.servers=a.test:1')).name).toBe(
    'a.test:1',
  );
  expect(() => select('--config-file', configFile('acks=all'))).toThrow('has no bootstrap.servers');
});

test('the saved registry’s password is not sent to the address in --registry', async () => {
  save('shop', 'shop', { registry: { url: 'https://registry.test', login: 'bearer', user: '', readOnly: true } });
  expect(await resolveTargetConnection(select('--cluster', 'shop', '--registry', 'https://other.test'))).toMatchObject({
    settings: { registry: { url: 'https://other.test', login: 'none', readOnly: true } },
    secrets: { registryPassword: '' },
  });
});

test('topic delete fails without contacting the cluster when the saved connection is read-only', async () => {
  save('shop', 'shop', { readOnly: true });
  expect(await runAndCaptureOutput(topic, ['delete', 'orders', '--yes', '--cluster', 'shop'])).toMatchObject({
    code: 1,
    stderr: 'shop is read-only: nothing was changed',
  });
});

test('cluster list omits secrets, and fails if a saved cluster is unreadable', async () => {
  save('shop', 'shop', { readOnly: true });
  save('broken', 'broken');
  writeFileSync(join(home, 'broken', 'highwater', 'workspace.json'), '{');
  const { code, stdout, stderr } = await runAndCaptureOutput(cluster, ['list', '--json']);
  expect(JSON.parse(stdout)).toMatchObject([{ name: 'shop', kind: 'external', readOnly: true }]);
  expect(stdout).not.toContain('secret');
  expect([code, stderr]).toEqual([1, expect.stringContaining('is not JSON')]);
});

test('warns that --data is ignored when --bootstrap is also given', () => {
  const warn = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const target = select('--data', home, '--bootstrap', 'kafka.test:9092');
  const warnings = warn.mock.calls.flat();
  warn.mockRestore();
  expect(target.name).toBe('kafka.test:9092');
  expect(warnings).toEqual(['highwater: --data is ignored because --bootstrap selects the cluster']);
});

test('no login option is silently ignored', () => {
  const address = ['--bootstrap', 'kafka.test:9098'];
  for (const protocol of [[], ['--protocol', 'SASL_SSL']])
    expect(() => select(...address, ...protocol, '--mechanism', 'AWS_MSK_IAM')).toThrow(/use --config-file/);
  const warn = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  select(...address, '--mechanism', 'PLAIN', '--password-file', 'password');
  const warnings = warn.mock.calls.flat();
  warn.mockRestore();
  expect(warnings).toEqual([
    'highwater: --mechanism is ignored without --user',
    'highwater: --password-file is ignored without --user',
  ]);
});

test('a command addresses the running desktop app, unless the command line has a default cluster of its own', async () => {
  for (const name of ['HOME', 'USERPROFILE', 'XDG_CONFIG_HOME', 'APPDATA']) vi.stubEnv(name, home);
  vi.stubEnv('HIGHWATER_HOME', '');
  const [own, desktop] = [join(home, '.highwater', 'default'), join(desktopRoots()[0] ?? '', 'default')];
  expect(select()).toMatchObject({ dataDir: own });
  const live = vi.spyOn(ClusterDirectory.prototype, 'readLiveSupervisor').mockImplementation(function (
    this: ClusterDirectory,
  ) {
    return this.path === desktop ? ({} as never) : null;
  });
  onTestFinished(() => live.mockRestore());
  expect(select()).toMatchObject({ dataDir: desktop });
  mkdirSync(join(own, 'highwater'), { recursive: true });
  expect(select()).toMatchObject({ dataDir: own });
  await expect(fetchRunningClusterView(own)).rejects.toMatchObject({ advice: expect.stringContaining(desktop) });
});

test.each([
  ['operation.reset.0', 'the next start finishes or undoes it'],
  ['unfinished-clone.json', 'This clone is incomplete'],
])('cluster list calls a cluster interrupted if it has %s', async (marker, note) => {
  const path = join(home, 'shop', 'highwater');
  mkdirSync(path, { recursive: true });
  const settings = { kind: 'local', brokers: 1, racks: [], profile: 'laptop', port: null, configs: {} } as const;
  writeFileSync(
    join(path, 'workspace.json'),
    serializeWorkspaceFile({ name: 'shop', settings: { ...settings, racks: [] } }),
  );
  writeFileSync(join(path, marker), '');
  expect(await runAndCaptureOutput(cluster, ['list'])).toMatchObject({
    stdout: expect.stringMatching(/shop +local +interrupted/),
    stderr: expect.stringContaining(note),
  });
});

test("a script cannot use an imported connection's route or the user's secrets until they are accepted", async () => {
  save('shop', 'shop', { loginFrom: { from: 'environment', variable: 'API_KEY' } });
  writeFileSync(join(home, 'shop', 'highwater', 'accepted-risks.json'), '{"accepted":[]}');
  await expect(resolveTargetConnection(select('--cluster', 'shop'))).rejects.toMatchObject({
    code: 'RISKS_NOT_ACCEPTED',
    advice: expect.stringContaining('highwater cluster accept --cluster shop --yes'),
  });
  const confirmed = selectTarget(parseArguments(['--cluster', 'shop', '--yes'], commands.clone));
  expect((await resolveTargetConnection(confirmed)).settings.bootstrap).toBe('kafka.test:9092');
});
