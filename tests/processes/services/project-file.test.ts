// Tests `up --file` on a real cluster. The first start is killed while it writes the seed records, and the next start
// uses a changed project file.

import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { ProjectReport } from '../../../main/project/project-report.ts';
import { createTemporaryDirectory, eventually, TestCluster, type ClusterReadyJson } from '../../support/cluster.ts';
import { createTestMessageHandlers, readPartition } from '../../support/messages.ts';

const directory = createTemporaryDirectory();
let cluster: TestCluster | null = null;

afterAll(async () => {
  await cluster?.down();
  directory.remove();
});

const write = (name: string, text: string) => writeFileSync(join(directory.path, name), text);

async function up(text: string): Promise<{ running: TestCluster; report: ProjectReport | undefined }> {
  write('highwater.yaml', text);
  cluster = await TestCluster.up(
    '--file',
    join(directory.path, 'highwater.yaml'),
    '--data',
    join(directory.path, 'data'),
  );
  const ready: ClusterReadyJson & { project?: ProjectReport } = cluster.ready;
  return { running: cluster, report: ready.project };
}

async function valuesOf(running: TestCluster, topic: string): Promise<string[]> {
  const { messages, close } = createTestMessageHandlers(running);
  const records = await readPartition(messages, topic).finally(close);
  return records.map(({ value }) => Buffer.from(value ?? []).toString('hex'));
}

const project = `cluster: { brokerIds: [0], racks: [a] }
topics:
  orders: { schema: order.avsc, seed: orders.jsonl }
  clicks: { generate: { count: 600, rate: 1 } }
  wide: { replicaAssignment: [[0], [0]], configs: { retention.ms: 1000 } }
users: { alice: secret }
acls: [{ principal: 'User:alice', topic: orders, operations: [Read] }]
`;

test('a restart applies a changed project file, warns about unsupported changes, and finishes writing the seed records', async () => {
  write('order.avsc', '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}');
  write('orders.jsonl', '{"id":1}\n{"id":2}\n');
  const first = await up(project);
  expect(first.running.ready.brokers.map(({ id }) => id)).toEqual([0]);
  expect((await first.running.status()).brokers).toMatchObject([{ rack: 'a' }]);
  expect(first.report?.warnings).toEqual([]);
  expect(first.report?.changes).toEqual(expect.arrayContaining(['added 1 ACL', 'seeded orders with 2 records']));
  await eventually('a record is generated', async () => (await valuesOf(first.running, 'clicks')).length > 0);
  await first.running.end('SIGKILL');

  write('order.avsc', '{"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}');
  write('orders.jsonl', '{"id":"3"}\n');
  const { running, report } = await up(
    project
      .replace('brokerIds: [0]', 'brokerIds: [0, 1]')
      .replace(', rate: 1 } }', ' } }\n  reference: { generate: { count: 600 } }')
      .replace('[[0], [0]], configs: { retention.ms: 1000', '[[0], [0], [0]], configs: { retention.ms: 2000'),
  );
  expect(report?.changes).toEqual([
    'created topic reference',
    'increased the partitions of wide to 3',
    'set retention.ms=2000 on wide',
    'finished seeding clicks with 600 records',
    'seeded reference with 600 records',
  ]);
  expect(report?.warnings).toEqual([
    expect.stringContaining('line 1: the number of brokers stays 1'),
    expect.stringContaining('line 3: orders-value is not changed: the schema is incompatible'),
    expect.stringContaining('line 3: the seed of orders has changed and is not written'),
  ]);
  expect(await valuesOf(running, 'orders')).toEqual(['000000000102', '000000000104']);
  const reference = await valuesOf(running, 'reference');
  expect(reference).toHaveLength(600);
  expect(await valuesOf(running, 'clicks')).toEqual(reference);
});

test("another project's retention is not applied to a cluster, whether or not the cluster remembers its project", async () => {
  await cluster?.down();
  const data = join(directory.path, 'shared');
  const start = async (folder: string, topic: string, ...options: string[]) => {
    mkdirSync(join(directory.path, folder), { recursive: true });
    write(`${folder}/highwater.yaml`, `cluster: { brokers: 1 }\ntopics: { orders: ${topic} }`);
    cluster = await TestCluster.up(
      '--file',
      join(directory.path, folder, 'highwater.yaml'),
      '--data',
      data,
      ...options,
    );
    const ready: ClusterReadyJson & { project?: ProjectReport } = cluster.ready;
    await cluster.down();
    return ready.project;
  };
  const shortLived = '{ configs: { retention.ms: 1000 } }';
  const withheld = expect.stringContaining('retention.ms of orders is not applied');
  await start('one', '{ generate: { count: 3 } }');
  expect(await start('two', shortLived)).toEqual({
    changes: [],
    warnings: [expect.stringContaining('was set up by another project file'), withheld],
  });
  // Earlier Highwater versions did not write this file.
  rmSync(join(data, 'highwater', 'origin.json'));
  expect(await start('two', shortLived)).toEqual({ changes: [], warnings: [withheld] });
  expect(existsSync(join(data, 'highwater', 'origin.json'))).toBe(false);
  expect((await start('two', shortLived, '--yes'))?.changes).toEqual(['set retention.ms=1000 on orders']);
});

test("a project's own shorter retention waits for --yes if the topic has records, and the rest is applied", async () => {
  const start = async (text: string, ...options: string[]) => {
    write('own.yaml', text);
    const paths = ['--file', join(directory.path, 'own.yaml'), '--data', join(directory.path, 'own')];
    cluster = await TestCluster.up(...paths, ...options);
    const ready: ClusterReadyJson & { report?: ProjectReport } = cluster.ready;
    await cluster.down();
    return ready.report;
  };
  await start('cluster: { brokers: 1 }\ntopics: { orders: { generate: { count: 3 } }, empty: {} }');
  const pulled = `cluster: { brokers: 1, configs: { log.retention.hours: 1 } }
topics:
  orders: { configs: { retention.ms: 60000, cleanup.policy: compact, max.message.bytes: 2000 } }
  empty: { configs: { retention.ms: 60000 } }`;
  expect(await start(pulled)).toEqual({
    changes: ['set max.message.bytes=2000 on orders', 'set retention.ms=60000 on empty'],
    warnings: ['log.retention.hours=1', 'retention.ms=60000', 'cleanup.policy=compact'].map((setting) =>
      expect.stringMatching(`${setting} is not applied.*--yes`),
    ),
  });
  const confirmed = await start(pulled, '--yes');
  expect(confirmed?.changes).toContain('set retention.ms=60000, cleanup.policy=compact on orders');
  expect(confirmed?.warnings).toEqual([]);
});
