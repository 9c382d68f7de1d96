// Opens a project in the app, and changes its files while its cluster runs.

import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ProjectChanges } from '../../../main/contract/project-link.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { prepareApp } from '../../../main/host/app.ts';
import type { WorkspaceManager } from '../../../main/host/workspaces/workspace-manager.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';

const temporary = createTemporaryDirectory();
const folder = join(temporary.path, 'shop');
const file = join(folder, 'highwater.yaml');
let app: WorkspaceManager;

async function launch(): Promise<void> {
  const root = join(temporary.path, 'clusters');
  const engine = { dataDir: join(root, 'default'), brokers: 1, port: 0, brokerScript };
  app = (await prepareApp({ engine, root, isRootEphemeral: false })).workspaces;
  await app.releaseHome();
}

/** Replaces the file, as editors and `git checkout` do. */
function writeProject(topics: string, rest = ''): void {
  writeFileSync(`${file}.new`, `name: shop\ncluster: { brokers: 1 }\ntopics: { ${topics} }\n${rest}`);
  renameSync(`${file}.new`, file);
}

const readRow = () =>
  assertDefined(
    app.list().workspaces.find(({ id }) => id === 'shop'),
    'the cluster',
  );
const handlers = () => app.cluster('shop').handlers;
const listTopics = async () => (await handlers()['cluster.snapshot']({})).view.partitions.map(({ topic }) => topic);
const apply = async ({ token }: ProjectChanges) => handlers()['project.apply']({ token });

async function start(): Promise<void> {
  await app.handlers['workspaces.start']({ id: 'shop' });
  await eventually('the start ends', () => readRow().state !== 'starting', 90_000);
  expect(readRow()).toMatchObject({ state: 'running', problem: null });
}

async function waitForChanges(text: string): Promise<ProjectChanges> {
  await eventually(`the preview has "${text}"`, () => JSON.stringify(readRow().project?.changes ?? '').includes(text));
  return assertDefined(readRow().project?.changes, 'the preview');
}

const waitForProblem = (pattern: RegExp) =>
  eventually(`the problem matches ${pattern}`, () => pattern.test(readRow().project?.problem ?? ''));

beforeAll(async () => {
  mkdirSync(folder);
  writeFileSync(join(folder, 'orders.jsonl'), '{"id":1}\n');
  writeProject('orders: { seed: orders.jsonl }, coupons: {}');
  await launch();
});

afterAll(() => app.close().finally(temporary.remove));

describe('a linked project', { timeout: 120_000 }, () => {
  const orders = 'orders: { partitions: 2, seed: orders.jsonl }';

  test('gets one cluster, however often it is opened, and its seed is found beside it', async () => {
    expect([await app.openProject(file), await app.openProject(file)]).toEqual(['shop', 'shop']);
    await start();
    expect(readRow().report?.changes).toContain('seeded orders with 1 record');
    expect(readRow().project?.fileName).toBe('highwater.yaml');
  });

  test('does not take the cluster of another project with the same name', async () => {
    writeFileSync(join(temporary.path, 'highwater.yaml'), 'name: shop\n');
    expect(await app.openProject(join(temporary.path, 'highwater.yaml'))).toBe('shop-2');
  });

  test('takes the cluster of a missing file with the same name only if the user agrees', async () => {
    const [first = '', second = '', moved = ''] = ['a', 'b', 'c'].map((name) => join(temporary.path, `${name}.yaml`));
    for (const each of [first, second, moved]) writeFileSync(each, 'name: bank\n');
    expect(await app.openProject(first)).toBe('bank');
    renameSync(first, `${first}.away`);
    expect(await app.openProject(second, async () => false)).toBe('bank-2');
    expect(await app.openProject(moved, async ({ name }) => name === 'bank')).toBe('bank');
  });

  test('is previewed after a change, and applied only on request, without deleting a topic', async () => {
    writeProject(`${orders}, refunds: {}`);
    const changes = await waitForChanges('refunds');
    expect(changes).toMatchObject({
      actions: ['adds refunds', 'gives orders 2 partitions'],
      unlistedTopics: ['coupons'],
      restartSettings: [],
      notes: [],
    });
    expect(await listTopics()).not.toContain('refunds');
    await apply(changes);
    expect(readRow().project?.changes).toBeUndefined();
    await expect.poll(async () => (await listTopics()).sort()).toEqual(['coupons', 'orders', 'orders', 'refunds']);
  });

  test('refuses a preview that lacks a retention cut or a path outside the repository', async () => {
    writeProject(`${orders}, refunds: {}, gifts: {}`);
    const harmless = await waitForChanges('gifts');
    writeFileSync(join(temporary.path, 'private.jsonl'), '{}\n');
    writeProject('orders: { configs: { retention.ms: 1000 } }, gifts: { seed: ../private.jsonl }');
    await expect(apply(harmless)).rejects.toMatchObject({ code: 'PROJECT_CHANGED' });
    expect(await waitForChanges('retention.ms')).toMatchObject({
      retentionCuts: [expect.stringMatching(/^retention\.ms of orders changes from 604800000 .* to 1000 /)],
      risks: [expect.stringContaining('private.jsonl')],
    });
  });

  test('reports an invalid file with its line, a missing folder, and a changed seed', async () => {
    writeProject('orders: { partitons: 2 }');
    await waitForProblem(/^highwater\.yaml is not valid: line 3: /);
    expect(readRow().project?.changes).toBeUndefined();
    writeProject(`${orders}, refunds: {}`);
    renameSync(folder, `${folder}-away`);
    await waitForProblem(/^highwater\.yaml is missing from /);
    renameSync(`${folder}-away`, folder);
    await waitForProblem(/^$/);
    expect(readRow().project?.changes).toBeUndefined();
    writeFileSync(join(folder, 'orders.jsonl'), '{"id":2}\n');
    expect((await waitForChanges('new seed')).actions).toEqual([]);
    writeFileSync(join(folder, 'orders.jsonl'), '{"id":2}\n{"id":3}\n{"id":\n');
    await waitForProblem(/topic orders can't be seeded: .*line 3/i);
    writeFileSync(join(folder, 'orders.jsonl'), '{"id":1}\n');
  });

  test('is still followed after Start clean has applied another branch', async () => {
    writeFileSync(join(folder, 'gift.avsc'), '"string"');
    writeProject(`${orders}, gifts: { schema: gift.avsc }`);
    await waitForChanges('starts the schema registry');
    const { token } = await handlers()['cluster.previewClean']({});
    await handlers()['cluster.clean']({ token, deletedTopics: ['refunds'] });
    expect(readRow().cleanCount).toBe(1);
    await eventually('the preview is gone', () => readRow().project?.changes === undefined);
    writeProject(`${orders}, refunds: {}`);
    await apply(await waitForChanges('adds refunds'));
  });

  test('gets a schema at once, and its first ACL with the next start, also after a relaunch', async () => {
    writeFileSync(join(folder, 'refund.avsc'), '"string"');
    const acls = "acls: [{ principal: 'User:a', topic: orders, operations: [Read] }]";
    writeProject(`${orders}, refunds: { schema: refund.avsc }`, acls);
    const { changes } = await apply(await waitForChanges('refunds-value'));
    expect(changes).toEqual(['registered refunds-value version 1']);
    expect(readRow().project?.changes).toMatchObject({ actions: [], restartSettings: ['the ACLs’ authorizer'] });
    await app.close();
    await launch();
    await start();
    expect(readRow().report?.changes).toContain('added 1 ACL');
  });

  test('offers a deleted topic again, although the file has not changed', async () => {
    await handlers()['topics.delete']({ topics: ['refunds'] });
    const changes = await waitForChanges('adds refunds');
    expect(changes.undismissed).toHaveLength(1);
    await apply(changes);
  });

  test('names a topic that cannot be created, and applies the others', async () => {
    writeProject('order.events: {}');
    await apply(await waitForChanges('order.events'));
    writeProject('order_events: {}, good: {}');
    const changes = await waitForChanges('adds good');
    expect(changes.notes[0]).toMatch(
      /^order_events can’t be created: .* collides with existing topic: order\.events\.$/,
    );
    const { token } = await handlers()['cluster.previewClean']({});
    await expect(handlers()['cluster.clean']({ token, deletedTopics: [] })).rejects.toThrow('nothing was deleted');
    const report = await apply(changes);
    expect([report.changes, report.warnings[0]]).toEqual([['created topic good'], expect.stringContaining('collides')]);
    expect(readRow().project?.changes?.undismissed).toEqual([]);
  });

  test('reports its changes if Apply fails part of the way', async () => {
    // The size of a generated record is known only when it is written.
    writeProject('late: { generate: { count: 1 }, configs: { max.message.bytes: 1 } }');
    await expect(apply(await waitForChanges('adds late'))).rejects.toThrow(/Before that, Apply created topic late\b/);
  });

  test('refuses Start clean if a seed is too large or its schema is incompatible', async () => {
    writeProject('late: { seed: orders.jsonl, configs: { max.message.bytes: 1 } }');
    await expect(handlers()['cluster.previewClean']({})).rejects.toThrow('is larger than max.message.bytes');
    writeFileSync(join(folder, 'refund.avsc'), '"int"');
    writeProject('refunds: { schema: refund.avsc, generate: { count: 1 } }');
    await expect(handlers()['cluster.previewClean']({})).rejects.toThrow(
      'incompatible with version 1 of refunds-value',
    );
    expect((await waitForChanges('incompatible')).actions).toEqual([]);
  });

  test('is updated by an upload after a preview', async () => {
    const upload = { fileName: 'highwater.yaml', text: 'topics: { uploaded: {} }', files: [] };
    const { token, actions } = await handlers()['project.preview']({ upload });
    expect(actions).toEqual(['adds uploaded']);
    expect((await handlers()['project.apply']({ token, upload })).changes).toEqual(['created topic uploaded']);
  });

  test('gets the file’s number of brokers from a wipe, and other replicas from Start clean', async () => {
    const write = (factor: number) =>
      writeFileSync(
        file,
        `name: shop\ncluster: { brokers: 2 }\ntopics: { orders: { partitions: 2, replicationFactor: ${factor} } }`,
      );
    write(1);
    await app.handlers['workspaces.stop']({ id: 'shop' });
    await app.handlers['workspaces.reset']({ id: 'shop' });
    await start();
    expect(readRow().brokerIds).toEqual([1, 2]);
    const readOrders = async () =>
      (await handlers()['cluster.snapshot']({})).view.topics.find(({ topic }) => topic === 'orders');
    const topicId = assertDefined(await readOrders(), 'the topic').topicId;
    write(2);
    const { token } = await handlers()['cluster.previewClean']({});
    expect((await handlers()['cluster.clean']({ token, deletedTopics: [] })).warnings).toEqual([]);
    await expect.poll(readOrders).toMatchObject({ topicId, replicationFactor: 2 });
  });
});
