// Checks the bar of a linked project against the cluster, after each step of a seeded random sequence.

import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { prepareApp } from '../../../main/host/app.ts';
import type { WorkspaceManager } from '../../../main/host/workspaces/workspace-manager.ts';
import { readLogRanges } from '../../../main/project/clean/empty-logs.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';

type Topic = { readonly partitions: number; readonly configs?: Record<string, string>; readonly seed?: string };
type Branch = Readonly<Record<string, Topic>>;

const shipments = { partitions: 1, seed: 'seed.jsonl' };
const main: Branch = { orders: { partitions: 1 } };
const branches: readonly Branch[] = [
  main,
  { ...main, shipments },
  { orders: { partitions: 2, configs: { 'segment.ms': '3600000' } }, refunds: { partitions: 1 } },
  { orders: { partitions: 1, configs: { 'segment.ms': '7200000' } }, refunds: { partitions: 2 }, shipments },
];
const seeds = (process.env['HIGHWATER_BAR_SEEDS'] ?? '1,2').split(',').map(Number);
const stepCount = 25;

const temporary = createTemporaryDirectory();
const file = join(temporary.path, 'shop', 'highwater.yaml');
let app: WorkspaceManager;
let branch = main;
const dismissed = new Set<string>();

const readRow = () =>
  assertDefined(
    app.list().workspaces.find(({ id }) => id === 'shop'),
    'the cluster',
  );
const handlers = () => app.cluster('shop').handlers;
const waitUntilRunning = () => eventually('the cluster runs', () => readRow().state === 'running', 90_000);

function checkOut(next: Branch): void {
  branch = next;
  writeFileSync(`${file}.new`, JSON.stringify({ name: 'shop', cluster: { brokers: 1 }, topics: next }));
  renameSync(`${file}.new`, file);
}

/** Reads the number of records in each partition of the branches' topics through the Kafka protocol. */
async function readTopics(): Promise<Map<string, number[]>> {
  const { settings } = readRow();
  const bootstrap = [{ host: '127.0.0.1', port: settings.kind === 'local' ? (settings.port ?? 0) : 0 }];
  const client = new ClusterClient({ runtime: nodeRuntime(), bootstrap, clientId: 'highwater' });
  try {
    const names = (await client.metadata(10_000)).topics.flatMap(({ name, isInternal }) =>
      isInternal ? [] : (name ?? []),
    );
    const byTopic = Map.groupBy(await readLogRanges(client, names), ({ topic }) => topic);
    return new Map([...byTopic].map(([topic, ranges]) => [topic, ranges.map(({ start, end }) => end - start)]));
  } finally {
    client.close();
  }
}

/** Lists what Apply would change, without the code that computes the preview. */
async function listDifferences(): Promise<string[]> {
  const topics = await readTopics();
  const found: string[] = [];
  for (const [topic, { partitions, configs = {}, seed }] of Object.entries(branch)) {
    const counts = topics.get(topic);
    if (seed !== undefined && !counts?.some((count) => count > 0)) found.push(`seed ${topic}`);
    if (counts === undefined) {
      found.push(`create ${topic} ${partitions} ${JSON.stringify(configs)}`);
      continue;
    }
    if (counts.length < partitions) found.push(`widen ${topic} ${counts.length} ${partitions}`);
    for (const { name, value } of (await handlers()['topic.configs']({ topic })).configs)
      if (name in configs && configs[name] !== value) found.push(`set ${topic} ${name} ${value} ${configs[name]}`);
  }
  return found;
}

const steps: Readonly<Record<string, (pick: <Item>(items: readonly Item[]) => Item) => Promise<unknown>>> = {
  checkout: async (pick) => checkOut(pick(branches)),
  apply: async () => {
    const { changes } = assertDefined(readRow().project, 'the link');
    if (changes === undefined) return;
    const hasDifferences = (await listDifferences()).length > 0;
    const report = await handlers()['project.apply']({ token: changes.token });
    expect(report.changes.length > 0).toBe(hasDifferences);
    expect(await listDifferences()).toEqual([]);
  },
  dismiss: async () => {
    for (const difference of await listDifferences()) dismissed.add(difference);
    await handlers()['project.dismiss']({ ids: [...(readRow().project?.changes?.undismissed ?? [])] });
  },
  delete: async (pick) => {
    const names = [...(await readTopics()).keys()].sort();
    if (names.length === 0) return;
    const topic = pick(names);
    await handlers()['topics.delete']({ topics: [topic] });
    await eventually('the topic is gone', async () => !(await readTopics()).has(topic));
  },
  restore: async () => {
    await handlers()['checkpoints.restore']({ name: 'main' });
    await waitUntilRunning();
  },
  clean: async () => {
    const { token } = await handlers()['cluster.previewClean']({});
    await handlers()['cluster.clean']({ token, deletedTopics: [] });
    expect(await listDifferences()).toEqual([]);
  },
};
const weightedSteps = [
  'checkout',
  'checkout',
  'checkout',
  'apply',
  'apply',
  'dismiss',
  'dismiss',
  'delete',
  'delete',
  'restore',
  'clean',
];

beforeAll(async () => {
  mkdirSync(join(temporary.path, 'shop'));
  writeFileSync(join(temporary.path, 'shop', 'seed.jsonl'), '{"id":1}\n');
  checkOut(main);
  const root = join(temporary.path, 'clusters');
  const engine = { dataDir: join(root, 'default'), brokers: 1, port: 0, brokerScript };
  app = (await prepareApp({ engine, root, isRootEphemeral: false })).workspaces;
  await app.releaseHome();
  await app.handlers['workspaces.start']({ id: await app.openProject(file) });
  await waitUntilRunning();
  await handlers()['checkpoints.save']({ name: 'main', replace: false });
  await waitUntilRunning();
}, 120_000);

afterAll(() => app.close().finally(temporary.remove));

test.each(seeds)(
  'the bar is present exactly if Apply would change something that was not dismissed (seed %i)',
  { timeout: 300_000 },
  async (seed) => {
    const random = seededRandom(seed, 'project bar');
    const pick = <Item>(items: readonly Item[]) => assertDefined(items[random.below(items.length)], 'an item');
    const history: string[] = [];
    const seen = new Set<boolean>();
    while (history.length < stepCount) {
      const name = pick(weightedSteps);
      await assertDefined(steps[name], 'the step')(pick);
      history.push(name);
      // An empty dismissal waits for a new comparison, so that the bar of the previous step cannot pass for this one.
      await handlers()['project.dismiss']({ ids: [] });
      const differences = await listDifferences();
      for (const each of dismissed) if (!differences.includes(each)) dismissed.delete(each);
      const expected = differences.some((each) => !dismissed.has(each));
      const { changes, problem } = assertDefined(readRow().project, 'the link');
      const hasBar = problem ?? (changes?.undismissed.length ?? 0) > 0;
      expect(hasBar, `after ${history.join(', ')}, with ${differences.join(', ')}`).toBe(expected);
      seen.add(expected);
    }
    expect(seen.size).toBe(2);
  },
);
