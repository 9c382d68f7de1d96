// Tests how a broker behaves when closed log segments are corrupted, or are removed by retention or compaction.

import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { alterReplicaLogDirsApi } from '../../wire/protocol/messages/alter-replica-log-dirs.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteRecordsApi } from '../../wire/protocol/messages/delete-records.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';

const topic = 'orders';
const directories = ['/data', '/data-b'];
const valueBytes = 600_000;

/** Starts one broker with one partition of three segments. Each segment holds one record, and all keys are equal. */
async function start(settings: Readonly<Record<string, string>> = {}): Promise<SimulatedCluster> {
  const cluster = new SimulatedCluster(1, 1, {
    'log.dirs': directories.join(','),
    'log.segment.bytes': String(1024 * 1024),
    'log.retention.check.interval.ms': '1000',
  });
  await cluster.startAll();
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  const topics = [{ name: topic, numPartitions: 1, replicationFactor: 1, assignments: [], configs }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.world.runFor(500);
  const { topicId } = await cluster.metadata(1, topic);
  const timestamp = cluster.world.runtimeFor(1).clock.wallMs();
  const record = { key: Buffer.from('key'), value: Buffer.alloc(valueBytes), timestamp };
  for (let count = 0; count < 3; count++) {
    const topicData = [{ topicId, partitionData: [{ index: 0, records: buildBatch({}, [record]) }] }];
    const { responses } = await cluster.send(1, produceApi, { acks: -1, timeoutMs: 1000, topicData });
    expect(responses[0]?.partitionResponses[0]?.errorCode).toBe(ErrorCode.NONE);
  }
  await cluster.world.runFor(500);
  return cluster;
}

describe('replica telemetry for an idle partition', () => {
  it('reports the new start offset and size after retention', async () => {
    const cluster = await start({ 'retention.ms': '10000' });
    expect(cluster.replicaReports.at(-1)?.sizeBytes).toBeGreaterThan(3 * valueBytes);
    await cluster.world.runFor(45_000);
    expect(cluster.replicaReports.at(-1)).toMatchObject({ logStartOffset: 3, sizeBytes: 0 });
    const { length } = cluster.replicaReports;
    await cluster.world.runFor(5000);
    expect(cluster.replicaReports).toHaveLength(length);
  });

  it('reports the new size after compaction', async () => {
    const cluster = await start({ 'cleanup.policy': 'compact' });
    expect(cluster.replicaReports.at(-1)?.sizeBytes).toBeGreaterThan(3 * valueBytes);
    await cluster.world.runFor(45_000);
    expect(cluster.replicaReports.at(-1)?.sizeBytes).toBeLessThan(3 * valueBytes);
  });
});

it.each([
  { part: 'batch length', position: 8 },
  { part: 'record value', position: 1000 },
])('a move between log directories stalls at a corrupted $part until the batch is deleted', async ({ position }) => {
  const cluster = await start();
  await cluster.stop(1);
  const holdsReplica = (path: string): boolean => cluster.world.runtimeFor(1).disk.exists(`${path}/${topic}-0`);
  const source = directories.find(holdsReplica) ?? '';
  const target = directories.find((path) => path !== source) ?? '';
  const file = cluster.world.runtimeFor(1).disk.open(`${source}/${topic}-0/${'0'.repeat(20)}.log`, 'write');
  file.write(Buffer.alloc(4, 0xff), position);
  file.close();
  await cluster.start(1);
  const dirs = [{ path: target, topics: [{ name: topic, partitions: [0] }] }];
  await cluster.sendWithRetry(1, alterReplicaLogDirsApi, { dirs });
  await cluster.world.runFor(12_000);
  expect(cluster.world.failures).toEqual([]);
  expect(directories.filter(holdsReplica)).toEqual([source]);
  expect(cluster.logs.filter((line) => line.includes(`Cannot copy ${topic}-0`))).toHaveLength(1);
  const topics = [{ name: topic, partitions: [{ partitionIndex: 0, offset: 1 }] }];
  await cluster.send(1, deleteRecordsApi, { topics, timeoutMs: 1000 });
  await cluster.world.runFor(6000);
  expect(directories.filter(holdsReplica)).toEqual([target]);
});
