// Damages and deletes each file of a stopped cluster in turn, follows the advice of the next start, and compares the data.
// tests/processes/clusters/data-folder.test.ts does the same for the files that only a real engine writes.

import { expect, test } from 'vitest';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { errorMessage } from '../../core/error-message.ts';
import { readTopic } from '../../drills/clients/read-topic.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { SimulatedCluster, type SimulatedClusterOptions } from './simulated-cluster.ts';

const topic = 'orders';
const recordCounts = [5, 6];

function listFiles(disk: Disk, path: string): string[] {
  return disk.isDirectory(path) ? disk.list(path).flatMap((name) => listFiles(disk, `${path}/${name}`)) : [path];
}

/** Returns a stopped cluster with records. Its later launches get no options, like a plain `highwater up`. */
async function createStoppedCluster(shape: Partial<SimulatedClusterOptions>) {
  const options: SimulatedClusterOptions = {
    seed: 1,
    ...shape,
    firstTopics: { topics: [{ name: topic, partitions: 2 }] },
  };
  const cluster = new SimulatedCluster(options);
  await cluster.settle(cluster.start());
  for (const name of Object.keys(options)) Reflect.deleteProperty(options, name);
  const runtime = cluster.createClientRuntime();
  const withClient = <Result>(use: (client: ClusterClient) => Promise<Result>): Promise<Result> => {
    const client = new ClusterClient({ runtime, bootstrap: cluster.bootstrap, clientId: 'shop' });
    return cluster
      .settle(
        client.refresh([topic]).then(() => use(client)),
        10_000,
      )
      .finally(() => client.close());
  };
  for (const [index, length] of recordCounts.entries()) {
    const record = { key: null, value: Buffer.from('order'), timestamp: runtime.clock.wallMs() };
    const topicData = [
      {
        name: topic,
        partitionData: [
          {
            index,
            records: buildBatch(
              {},
              Array.from({ length }, () => record),
            ),
          },
        ],
      },
    ];
    const request = { acks: -1, timeoutMs: 5000, topicData };
    await withClient((client) => client.send(client.leaderOf(topic, index), produceApi, request, { version: 12 }));
  }
  await cluster.settle(cluster.stop());
  const countRecords = () => withClient((client) => readTopic(client, runtime.clock, topic, () => undefined));
  return { cluster, disk: runtime.disk, countRecords };
}

type StoppedCluster = Awaited<ReturnType<typeof createStoppedCluster>>;

/** Starts the cluster, follows the advice if that fails, and describes the outcome. */
async function startAndCompare({ cluster, disk, countRecords }: StoppedCluster, path: string, original: Uint8Array) {
  const start = () =>
    cluster.settle(cluster.start()).then(
      () => null,
      (error: unknown) => error,
    );
  const refusal = await start();
  if (refusal !== null) {
    const text = refusal instanceof ClusterError ? `${refusal.message}: ${refusal.advice}` : errorMessage(refusal);
    if (!text.includes(path.split('/').slice(0, 3).join('/'))) return `the error does not name the directory: ${text}`;
    if (/\b(delete|remove) (it|the file)/i.test(text)) disk.remove(path);
    else if (/\brestore/i.test(text)) disk.writeFileAtomic(path, original);
    else return `no usable advice: ${text}`;
    const second = await start();
    if (second !== null) return `still refused after "${text}": ${errorMessage(second)}`;
  }
  await cluster.world.runFor(2000);
  // The controller elects a replica in a directory with a new id only at the second start.
  if (path.endsWith('meta.properties')) await cluster.settle(cluster.stop().then(() => cluster.start()));
  const counts = await countRecords().then(String, errorMessage);
  return counts === String(recordCounts) ? 'intact' : `found ${counts}`;
}

// The later cases skip the files whose damage the first case covers.
test.each([
  ['one broker with two log directories', { brokers: 1, logDirs: 2 }, /./],
  ['three brokers', { brokers: 3 }, /node-[12]\/(orders|meta|__cluster.*(log|state))|cluster.json/],
  ['two brokers and a controller', { brokers: 2, controllers: 1 }, /node-101|cluster.json/],
])(
  'no damaged or deleted file costs a record in a cluster of %s',
  async (_name, shape, tried) => {
    const stopped = await createStoppedCluster(shape);
    const { cluster, disk } = stopped;
    const files = new Map(
      listFiles(disk, cluster.directory.path).map((path) => [path, Buffer.from(disk.readFile(path))]),
    );
    expect(files.size).toBeGreaterThan(20);
    const problems: string[] = [];
    for (const [path, original] of [...files].filter(([each]) => tried.test(each))) {
      for (const damage of ['zero-filled', 'deleted']) {
        disk.removeTree(cluster.directory.path);
        for (const [each, bytes] of files) {
          disk.makeDirectory(each.replace(/\/[^/]*$/, ''));
          disk.writeFileAtomic(each, bytes);
        }
        if (damage === 'deleted') disk.remove(path);
        else disk.writeFileAtomic(path, new Uint8Array(original.length));
        const outcome = await startAndCompare(stopped, path, original);
        cluster.kill();
        if (outcome !== 'intact') problems.push(`${path} ${damage}: ${outcome}`);
      }
    }
    expect(problems).toEqual([]);
  },
  240_000,
);

test('a launch refuses replicas that have lost records, and finds all records once intact folders are copied', async () => {
  const { cluster, disk, countRecords } = await createStoppedCluster({
    brokers: 3,
    configs: { 'default.replication.factor': '3' },
  });
  const folderOf = (node: number, partition: number): string =>
    `${cluster.directory.logDir(node)}/${topic}-${partition}`;
  const damaged = [
    [1, 0],
    [2, 0],
    [3, 1],
  ] as const;
  for (const [node, partition] of damaged) disk.remove(`${folderOf(node, partition)}/00000000000000000000.log`);
  await expect(cluster.settle(cluster.start())).rejects.toThrow(
    /records are missing from .*node-1\/orders-0, .*node-2\/orders-0 and .*node-3\/orders-1/,
  );
  for (const [node, partition] of damaged) {
    const intact = folderOf(partition === 0 ? 3 : 1, partition);
    for (const name of disk.list(intact))
      disk.writeFileAtomic(`${folderOf(node, partition)}/${name}`, disk.readFile(`${intact}/${name}`));
  }
  await cluster.settle(cluster.start());
  await cluster.world.runFor(2000);
  expect(await countRecords()).toEqual(recordCounts);
});

test('a launch refuses a cluster whose only controller has lost its directory, until that is back', async () => {
  const { cluster, disk, countRecords } = await createStoppedCluster({ brokers: 1, controllers: 1 });
  const path = cluster.directory.logDir(101);
  disk.rename(path, `${cluster.directory.path}/aside`);
  await expect(cluster.settle(cluster.start())).rejects.toThrow(/metadata is missing from .*node-101/);
  disk.rename(`${cluster.directory.path}/aside`, path);
  await cluster.settle(cluster.start());
  await cluster.world.runFor(2000);
  expect(await countRecords()).toEqual(recordCounts);
});
