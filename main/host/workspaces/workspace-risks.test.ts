// Tests that a cluster from another person's file is not opened before the user has accepted its risks.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ExternalWorkspace, LocalWorkspace, WorkspaceSettings } from '../../contract/workspace-views.ts';
import type { Processes } from '../../runtime/processes.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import type { LocalOrExternalCluster } from './hosted-cluster.ts';
import { serializeWorkspaceFile } from './workspace-file.ts';
import { WorkspaceManager } from './workspace-manager.ts';

const local = {
  kind: 'local',
  brokers: 1,
  racks: [],
  profile: 'laptop',
  port: null,
  configs: {},
} satisfies LocalWorkspace;
const external: ExternalWorkspace = {
  kind: 'external',
  bootstrap: 'kafka.example:9093',
  protocol: 'SASL_SSL',
  mechanism: 'OAUTHBEARER',
  user: 'ann',
  token: { url: 'https://id.example', scope: '', extensions: {} },
  authority: null,
  certificate: null,
  environment: 'test',
  readOnly: true,
};
const fromVariable: ExternalWorkspace = { ...external, loginFrom: { from: 'environment', variable: 'API_KEY' } };

function createApp() {
  const runtime = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const cluster = {
    api: () => ({ handlers: {}, subscribe: () => () => undefined }),
    figures: () => null,
    start: () => Promise.resolve({ readyMs: 1 }),
    stop: () => Promise.resolve(),
  } as unknown as LocalOrExternalCluster;
  const open = vi.fn(() => Promise.resolve(cluster));
  const launch = () =>
    new WorkspaceManager({
      runtime,
      processes: { pid: 1, isAlive: () => false, lockHolder: () => null } as unknown as Processes,
      root: '/highwater',
      isRootEphemeral: false,
      brokerScript: 'broker.js',
      home: { dataDir: '/highwater/home', ephemeral: false, cluster: null, reopen: open },
      open,
      checkConfigs: () => [],
    });
  const { handlers } = launch();
  /** Starts a cluster in a new launch of the app, and returns the question that kept it from being opened, if any. */
  const start = async (id: string, confirmed?: string) => {
    const app = launch();
    open.mockClear();
    await app.handlers['workspaces.start']({ id, confirmed });
    const question = app.list().workspaces.find((each) => each.id === id)?.riskQuestion;
    expect(open).toHaveBeenCalledTimes(question === undefined ? 1 : 0);
    return question;
  };
  const add = async (settings: WorkspaceSettings) =>
    handlers['workspaces.import']({ text: serializeWorkspaceFile({ name: 'theirs', settings }), name: null });
  return { handlers, start, add, runtime };
}

test.each<[RegExp, WorkspaceSettings]>([
  [/Java code in .*their-jars/, { ...local, engine: 'apache-kafka@their-jars' }],
  [/all network interfaces/, { ...local, advertise: 'laptop.example' }],
  [/metadata log to .*outside/, { ...local, configs: { 'metadata.log.dir': '../outside' } }],
  [/variable API_KEY.*id\.example and kafka\.example/, fromVariable],
  [/your file ~\/note.*id\.example/, { ...external, loginFrom: { from: 'file', path: '~/note', profile: '' } }],
  [/runs ssh.*jump\.example/, { ...external, route: { kind: 'ssh', value: 'jump.example' } }],
  [/proxy proxy\.example/, { ...external, route: { kind: 'socks', value: 'proxy.example:1080' } }],
  [/other\.example/, { ...external, route: { kind: 'map', value: 'kafka.example:9093=other.example:1' } }],
])('an import with the risk %s, and its duplicate, are asked for until they are accepted', async (risk, settings) => {
  const { handlers, start, add } = createApp();
  const { id } = await add(settings);
  const question = await start(id);
  expect(question?.risks).toEqual([expect.stringMatching(risk)]);
  expect(await start(id, 'another token')).toEqual(question);
  const copy = await handlers['workspaces.duplicate']({ id, name: 'copy', withData: false });
  expect(await start(copy.id)).toEqual(question);
  expect(await start(id, question?.token)).toBeUndefined();
  expect(await start(id)).toBeUndefined();
});

test('the user’s own cluster and an import without risks start without a question', async () => {
  const { handlers, start, add } = createApp();
  const own = await handlers['workspaces.create']({ name: 'mine', settings: fromVariable });
  expect(await start(own.id)).toBeUndefined();
  expect(await start((await add(external)).id)).toBeUndefined();
});

test('a dropped project’s jar needs an acceptance, which ends when the jar changes', async () => {
  const jars = mkdtempSync(join(tmpdir(), 'highwater-test-'));
  onTestFinished(() => rmSync(jars, { recursive: true }));
  writeFileSync(join(jars, 'kafka.jar'), 'one');
  const { handlers, start } = createApp();
  const upload = { fileName: 'highwater.yaml', text: `cluster: { engine: 'apache-kafka@${jars}' }`, files: [] };
  const { id } = await handlers['workspaces.createFromProject']({ name: 'shop', upload });
  const question = await start(id);
  expect(question?.risks).toEqual([
    `the brokers run the Java code in ${jars}, even if it changes while the cluster runs`,
  ]);
  expect(await start(id, question?.token)).toBeUndefined();
  writeFileSync(join(jars, 'kafka.jar'), 'two');
  expect((await start(id, question?.token))?.risks).toEqual(question?.risks);
});

test('an acceptance ends when the secret gets another destination, or when its record is damaged', async () => {
  const { handlers, start, add, runtime } = createApp();
  const { id } = await add(fromVariable);
  await start(id, (await start(id))?.token);
  await handlers['workspaces.update']({
    id,
    name: 'theirs',
    settings: { ...fromVariable, bootstrap: 'new.example:1' },
  });
  const question = await start(id);
  expect(question?.risks.join()).toContain('new.example');
  await start(id, question?.token);
  runtime.disk.writeFileAtomic(`/highwater/${id}/highwater/accepted-risks.json`, Buffer.from('{'));
  expect(await start(id)).toEqual(question);
});

test('a connection cannot be tested before its risks are accepted', async () => {
  const { handlers, add } = createApp();
  const { id } = await add(fromVariable);
  const edited = { ...fromVariable, bootstrap: 'mine.example:9093' };
  expect(() => handlers['workspaces.testConnection']({ id, settings: edited })).toThrow('have not accepted');
});
