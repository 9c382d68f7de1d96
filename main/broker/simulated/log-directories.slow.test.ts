// Simulates brokers with two log directories each, to test replica placement, moves between directories and directory
// failures.

import { describe, expect, it, vi } from 'vitest';
import { DiskError } from '../../runtime/runtime.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { alterReplicaLogDirsApi } from '../../wire/protocol/messages/alter-replica-log-dirs.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteRecordsApi } from '../../wire/protocol/messages/delete-records.ts';
import { deleteTopicsApi } from '../../wire/protocol/messages/delete-topics.ts';
import { describeLogDirsApi } from '../../wire/protocol/messages/describe-log-dirs.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';

const [first, second] = ['/data', '/data-b'];
const topic = 'orders';

async function start(
  seed: number,
  brokers: number,
  partitions: number,
  replicationFactor: number,
  properties: Readonly<Record<string, string>> = {},
) {
  const cluster = new SimulatedCluster(seed, brokers, { 'log.dirs': `${first},${second}`, ...properties });
  await cluster.startAll();
  await create(cluster, topic, partitions, replicationFactor);
  return cluster;
}

async function create(cluster: SimulatedCluster, name: string, numPartitions: number, replicationFactor: number) {
  const topics = [{ name, numPartitions, replicationFactor, assignments: [], configs: [] }];
  const created = await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  expect(created.topics[0]?.errorCode).toBe(ErrorCode.NONE);
  for (const id of cluster.ids) {
    await cluster.waitForPartitions(
      id,
      name,
      (each) => each.length === numPartitions && each.every(({ leaderId }) => leaderId > 0),
    );
  }
  await cluster.world.runFor(500);
}

type ReplicaLocation = { readonly partition: number; readonly isFuture: boolean; readonly lag: number };

/** Returns the test topic's replicas on a broker, by log directory. The value is null for an offline directory. */
async function describeLocations(
  cluster: SimulatedCluster,
  id: number,
): Promise<Record<string, readonly ReplicaLocation[] | null>> {
  const { results } = await cluster.sendWithRetry(id, describeLogDirsApi, { topics: null });
  return Object.fromEntries(
    results.map(({ logDir, errorCode, topics }) => [
      logDir,
      errorCode === ErrorCode.KAFKA_STORAGE_ERROR
        ? null
        : topics
            .filter(({ name }) => name === topic)
            .flatMap(({ partitions }) => partitions)
            .map(({ partitionIndex, isFutureKey, offsetLag }) => ({
              partition: partitionIndex,
              isFuture: isFutureKey,
              lag: offsetLag,
            })),
    ]),
  );
}

const indexesIn = (locations: readonly ReplicaLocation[] | null | undefined): number[] =>
  (locations ?? []).map(({ partition }) => partition).sort((one, other) => one - other);

async function alter(cluster: SimulatedCluster, id: number, path: string, partitions: readonly number[], name = topic) {
  const dirs = [{ path, topics: [{ name, partitions }] }];
  const { results } = await cluster.sendWithRetry(id, alterReplicaLogDirsApi, { dirs });
  return results.flatMap((each) => each.partitions.map(({ errorCode }) => errorCode));
}

/** Waits until the broker has finished all moves between log directories, and returns the replica locations. */
async function untilMoved(
  cluster: SimulatedCluster,
  id: number,
): Promise<Record<string, readonly ReplicaLocation[] | null>> {
  for (let tries = 0; tries < 200; tries++) {
    const locations = await describeLocations(cluster, id);
    if (!Object.values(locations).some((each) => each?.some(({ isFuture }) => isFuture) === true)) return locations;
    await cluster.world.runFor(50);
  }
  throw new Error(`seed ${cluster.world.seed}: replicas of broker ${id} are still being moved`);
}

async function readAll(cluster: SimulatedCluster, writer: ReturnType<SimulatedCluster['writer']>): Promise<number[][]> {
  const values: number[][] = [];
  for (const partition of writer.acknowledged.keys()) {
    values.push(await cluster.world.settle(writer.readAll(partition), 30_000));
  }
  return values;
}

async function setBrokerConfig(cluster: SimulatedCluster, name: string, value: string): Promise<void> {
  const configs = [{ name, configOperation: 0, value }];
  const resources = [{ resourceType: 4, resourceName: '1', configs }];
  const { responses } = await cluster.send(1, incrementalAlterConfigsApi, { resources, validateOnly: false });
  expect(responses[0]?.errorCode).toBe(ErrorCode.NONE);
  await cluster.world.runFor(200);
}

describe('new replicas', () => {
  it('are placed in the log directory with the fewest replicas', async () => {
    const cluster = await start(1, 3, 6, 3);
    for (const id of cluster.ids) {
      const locations = await describeLocations(cluster, id);
      expect([locations[first]?.length, locations[second]?.length]).toEqual([3, 3]);
    }
    // After a restart, the broker still has each replica exactly once.
    await cluster.stop(2);
    await cluster.start(2);
    const locations = await describeLocations(cluster, 2);
    expect([...indexesIn(locations[first]), ...indexesIn(locations[second])].sort()).toEqual([0, 1, 2, 3, 4, 5]);
    await cluster.waitForPartitions(1, topic, (each) => each.every(({ isrNodes }) => isrNodes.length === 3));
  });

  it('are placed in the directory that AlterReplicaLogDirs requested before the topic existed', async () => {
    const cluster = await start(2, 1, 1, 1);
    expect(await alter(cluster, 1, second, [0, 1, 2], 'later')).toEqual([
      ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
      ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
      ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
    ]);
    await create(cluster, 'later', 3, 1);
    const { results } = await cluster.send(1, describeLogDirsApi, {
      topics: [{ topic: 'later', partitions: [0, 1, 2] }],
    });
    expect(results.map(({ topics }) => topics.flatMap(({ partitions }) => partitions).length)).toEqual([0, 3]);
  });
});

describe('moving a replica between log directories', () => {
  it.each([1, 2, 3])('loses no records while producers and followers stay active (seed %i)', async (seed) => {
    const cluster = await start(seed, 3, 4, 3);
    const writer = cluster.writer(topic, 4);
    writer.start();
    await cluster.world.runFor(1000);
    for (const id of cluster.ids) {
      expect(await alter(cluster, id, second, [0, 1, 2, 3])).toEqual([0, 0, 0, 0]);
    }
    for (const id of cluster.ids) {
      const locations = await untilMoved(cluster, id);
      expect([indexesIn(locations[first]), indexesIn(locations[second])]).toEqual([[], [0, 1, 2, 3]]);
    }
    await cluster.world.runFor(1000);
    await cluster.world.settle(writer.stop(), 30_000);
    expect(writer.count).toBeGreaterThan(50);
    const read = await readAll(cluster, writer);
    for (const [partition, values] of writer.acknowledged.entries()) {
      expect(read[partition]).toEqual(expect.arrayContaining(values));
    }
    // After a restart, the replicas must still be in the new directory.
    for (const id of cluster.ids) {
      await cluster.stop(id);
      await cluster.start(id);
      const locations = await describeLocations(cluster, id);
      expect([indexesIn(locations[first]), indexesIn(locations[second])]).toEqual([[], [0, 1, 2, 3]]);
    }
    expect(await readAll(cluster, writer)).toEqual(read);
  });

  it.each(Array.from({ length: 15 }, (_, index) => index + 1))(
    'survives a crash at any point without losing records of the only replica (seed %i)',
    async (seed) => {
      const losesPower = seed % 3 === 0;
      // With only one replica, a power loss destroys unflushed records, so flush after every record.
      const cluster = await start(seed, 1, 2, 1, losesPower ? { 'log.flush.interval.messages': '1' } : {});
      const writer = cluster.writer(topic, 2);
      writer.start();
      await cluster.world.runFor(2000);
      await cluster.world.settle(writer.stop(), 30_000);
      const [from, to] = seed % 2 === 0 ? [first, second] : [second, first];
      expect(await alter(cluster, 1, to, [0, 1])).toEqual([0, 0]);
      await cluster.world.runFor(cluster.world.random.next() * 20);
      if (losesPower) cluster.world.crash(1, { torn: seed % 2 === 0 });
      else cluster.world.kill(1);
      await cluster.start(1);
      const locations = await untilMoved(cluster, 1);
      expect(indexesIn([...(locations[from] ?? []), ...(locations[to] ?? [])])).toEqual([0, 1]);
      const read = await readAll(cluster, writer);
      for (const [partition, values] of writer.acknowledged.entries()) {
        expect(read[partition]).toEqual(expect.arrayContaining(values));
      }
    },
  );

  it('the former leader rejoins the ISR after the new leader moves an empty replica to another log directory', async () => {
    const cluster = await start(4, 3, 1, 3);
    const { partitions } = await cluster.waitForPartitions(1, topic, (each) => each.length === 1);
    const former = partitions[0]?.leaderId ?? 0;
    cluster.world.isolate(former);
    const survivor = cluster.ids.find((id) => id !== former) ?? 0;
    const now = await cluster.waitForPartitions(
      survivor,
      topic,
      ([each]) => each !== undefined && each.leaderId !== former,
    );
    const leader = now.partitions[0]?.leaderId ?? 0;
    const locations = await describeLocations(cluster, leader);
    await alter(cluster, leader, locations[first]?.length === 1 ? second : first, [0]);
    await untilMoved(cluster, leader);
    cluster.world.healAll();
    // The former leader's first fetch has its old leader epoch as `lastFetchedEpoch`. It must still be able to rejoin
    // the ISR.
    await cluster.waitForPartitions(leader, topic, ([each]) => each?.isrNodes.length === 3);
  });

  it('leaves the replica only in the original directory if the move is reversed while in progress', async () => {
    const cluster = await start(4, 1, 1, 1);
    const [home = first, destination = second] =
      (await describeLocations(cluster, 1))[first]?.length === 1 ? [first, second] : [second, first];
    expect(await alter(cluster, 1, destination, [0])).toEqual([0]);
    expect(await alter(cluster, 1, home, [0])).toEqual([0]);
    const locations = await untilMoved(cluster, 1);
    expect(indexesIn(locations[home])).toEqual([0]);
    expect(indexesIn(locations[destination])).toEqual([]);
  });

  it('keeps the producer state, so that a retry of an older batch is still deduplicated', async () => {
    const cluster = await start(8, 1, 1, 1);
    const { topicId } = await cluster.metadata(1, topic);
    const produce = async (baseSequence: number) => {
      const value = Buffer.from(`record ${baseSequence}`);
      const records = buildBatch({ producerId: 7, producerEpoch: 0, baseSequence }, [
        { key: null, value, timestamp: 1 },
      ]);
      const topicData = [{ topicId, partitionData: [{ index: 0, records }] }];
      const response = await cluster.send(1, produceApi, { acks: -1, timeoutMs: 1000, topicData });
      const { errorCode, baseOffset } = response.responses[0]?.partitionResponses[0] ?? {};
      return { errorCode, baseOffset };
    };
    for (let sequence = 0; sequence < 5; sequence++) await produce(sequence);
    const home = (await describeLocations(cluster, 1))[first]?.length === 1 ? first : second;
    expect(await alter(cluster, 1, home === first ? second : first, [0])).toEqual([0]);
    expect((await untilMoved(cluster, 1))[home]).toEqual([]);
    expect(await produce(1)).toEqual({ errorCode: ErrorCode.NONE, baseOffset: 1 });
  });

  it('is rejected for a path that is not a log directory', async () => {
    const cluster = await start(5, 1, 1, 1);
    expect(await alter(cluster, 1, '/elsewhere', [0])).toEqual([ErrorCode.LOG_DIR_NOT_FOUND]);
  });
});

describe('dynamic log directory configs', () => {
  it('replica.alter.log.dirs.io.max.bytes.per.second throttles a move', async () => {
    const cluster = await start(8, 1, 2, 1);
    const writer = cluster.writer(topic, 2);
    writer.start();
    await cluster.world.runFor(3000);
    await cluster.world.settle(writer.stop(), 30_000);
    await setBrokerConfig(cluster, 'replica.alter.log.dirs.io.max.bytes.per.second', '100');
    expect(await alter(cluster, 1, second, [0, 1])).toEqual([0, 0]);
    await cluster.world.runFor(5000);
    const locations = Object.values(await describeLocations(cluster, 1)).flatMap((each) => each ?? []);
    expect(locations.some(({ isFuture }) => isFuture)).toBe(true);
    await setBrokerConfig(cluster, 'replica.alter.log.dirs.io.max.bytes.per.second', '100000000');
    expect(indexesIn((await untilMoved(cluster, 1))[second])).toEqual([0, 1]);
  });

  it('a throttled move completes after DeleteRecords removes records that were not copied yet', async () => {
    const cluster = await start(8, 1, 1, 1);
    const { topicId } = await cluster.metadata(1, topic);
    // Each batch holds two records, and is large enough that the move copies only one batch per step.
    const record = { key: null, value: Buffer.alloc(300_000), timestamp: 1 };
    for (let batch = 0; batch < 4; batch++) {
      const topicData = [{ topicId, partitionData: [{ index: 0, records: buildBatch({}, [record, record]) }] }];
      await cluster.send(1, produceApi, { acks: -1, timeoutMs: 1000, topicData });
    }
    const destination = (await describeLocations(cluster, 1))[first]?.length === 1 ? second : first;
    await setBrokerConfig(cluster, 'replica.alter.log.dirs.io.max.bytes.per.second', '100');
    expect(await alter(cluster, 1, destination, [0])).toEqual([0]);
    await cluster.world.runFor(100);
    expect((await describeLocations(cluster, 1))[destination]).toEqual([{ partition: 0, isFuture: true, lag: 6 }]);
    const topics = [{ name: topic, partitions: [{ partitionIndex: 0, offset: 5 }] }];
    const deleted = await cluster.send(1, deleteRecordsApi, { topics, timeoutMs: 1000 });
    expect(deleted.topics[0]?.partitions[0]?.lowWatermark).toBe(5);
    await setBrokerConfig(cluster, 'replica.alter.log.dirs.io.max.bytes.per.second', '100000000');
    expect(indexesIn((await untilMoved(cluster, 1))[destination])).toEqual([0]);
    const topicData = [{ topicId, partitionData: [{ index: 0, records: buildBatch({}, [record]) }] }];
    const produced = await cluster.send(1, produceApi, { acks: -1, timeoutMs: 1000, topicData });
    expect(produced.responses[0]?.partitionResponses[0]).toMatchObject({ baseOffset: 8, logStartOffset: 5 });
  });

  it('a cordoned directory receives no new replicas and keeps its existing ones', async () => {
    const cluster = await start(9, 1, 4, 1);
    await setBrokerConfig(cluster, 'cordoned.log.dirs', first);
    await create(cluster, 'later', 4, 1);
    const { results } = await cluster.send(1, describeLogDirsApi, { topics: null });
    const counts = results.map(({ isCordoned, topics }) => [
      isCordoned,
      topics.find(({ name }) => name === topic)?.partitions.length ?? 0,
      topics.find(({ name }) => name === 'later')?.partitions.length ?? 0,
    ]);
    expect(counts).toEqual([
      [true, 2, 0],
      [false, 2, 4],
    ]);
    expect(await alter(cluster, 1, first, [0, 1, 2, 3])).toEqual(
      Array.from({ length: 4 }, () => ErrorCode.INVALID_REPLICA_ASSIGNMENT),
    );
    // With every directory cordoned, the controller cannot place a new topic.
    await setBrokerConfig(cluster, 'cordoned.log.dirs', '*');
    await cluster.world.runFor(1000);
    const topics = [{ name: 'none', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
    const refused = await cluster.send(1, createTopicsApi, { topics, timeoutMs: 5000 });
    expect(refused.topics[0]?.errorCode).toBe(ErrorCode.INVALID_REPLICATION_FACTOR);
    await setBrokerConfig(cluster, 'cordoned.log.dirs', '');
    await cluster.world.runFor(1000);
    const allowed = await cluster.send(1, createTopicsApi, { topics, timeoutMs: 5000 });
    expect(allowed.topics[0]?.errorCode).toBe(ErrorCode.NONE);
  });
});

describe('a metadata.log.dir outside log.dirs', () => {
  const separate = { 'metadata.log.dir': first, 'log.dirs': second };

  it('receives no new replicas, even if all of log.dirs is cordoned', async () => {
    const cluster = await start(13, 1, 2, 1, separate);
    expect(indexesIn((await describeLocations(cluster, 1))[second])).toEqual([0, 1]);
    await setBrokerConfig(cluster, 'cordoned.log.dirs', second);
    await cluster.world.runFor(1000);
    const topics = [{ name: 'none', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
    const refused = await cluster.send(1, createTopicsApi, { topics, timeoutMs: 5000 });
    expect(refused.topics[0]?.errorCode).toBe(ErrorCode.INVALID_REPLICATION_FACTOR);
  });

  it('still serves the replicas that it already holds, which can be moved out', async () => {
    const cluster = await start(14, 1, 2, 1);
    const writer = cluster.writer(topic, 2);
    writer.start();
    await cluster.world.runFor(500);
    await cluster.world.settle(writer.stop(), 30_000);
    const [locations, records] = [await describeLocations(cluster, 1), await readAll(cluster, writer)];
    expect(locations[first]).toHaveLength(1);
    expect(records.map((values) => values.length > 0)).toEqual([true, true]);
    await cluster.stop(1);
    await cluster.world.settle(cluster.launch(1, separate), 30_000);
    await cluster.waitForPartitions(1, topic, (each) => each.every(({ leaderId }) => leaderId === 1));
    expect(await describeLocations(cluster, 1)).toEqual(locations);
    expect(await readAll(cluster, writer)).toEqual(records);
    expect(await alter(cluster, 1, second, indexesIn(locations[first]))).toEqual([ErrorCode.NONE]);
    expect(indexesIn((await untilMoved(cluster, 1))[second])).toEqual([0, 1]);
  });
});

it('a broker starts without its second log directory if the operating system denies access to it', async () => {
  const cluster = await start(14, 1, 2, 1);
  await cluster.stop(1);
  const { disk } = cluster.world.runtimeFor(1);
  const list = disk.list.bind(disk);
  vi.spyOn(disk, 'list').mockImplementation((path) => {
    if (path === second) throw new DiskError('denied', path, `${path}: permission denied`, new Error('EACCES'));
    return list(path);
  });
  await cluster.start(1);
  const { results } = await cluster.sendWithRetry(1, describeLogDirsApi, { topics: null });
  expect(results.map(({ logDir, errorCode }) => [logDir, errorCode])).toEqual([
    [first, ErrorCode.NONE],
    [second, ErrorCode.KAFKA_STORAGE_ERROR],
  ]);
});

describe('a missing metadata log', () => {
  it('prevents startup after metadata.log.dir changes, and the old setting still finds the replicas', async () => {
    const cluster = await start(11, 1, 2, 1);
    const before = await describeLocations(cluster, 1);
    await cluster.stop(1);
    await expect(cluster.world.settle(cluster.launch(1, { 'metadata.log.dir': '/new' }), 30_000)).rejects.toThrow(
      'the metadata log is in /data, but the settings place it in /new',
    );
    cluster.world.kill(1);
    await cluster.start(1);
    expect(await describeLocations(cluster, 1)).toEqual(before);
  });

  it.each([first, `${first}/__cluster_metadata-0`])(
    'prevents startup of the only voter if %s is lost',
    async (lost) => {
      const cluster = await start(12, 1, 2, 1);
      await cluster.stop(1);
      cluster.world.runtimeFor(1).disk.removeTree(lost);
      await expect(cluster.start(1)).rejects.toThrow('/data has no metadata log');
      expect(cluster.world.runtimeFor(1).disk.list(second)).toContainEqual(expect.stringMatching(/^orders-\d$/));
    },
  );

  it('is fetched from the other voters if there are any', async () => {
    const cluster = await start(13, 3, 2, 3);
    await cluster.stop(3);
    cluster.world.runtimeFor(3).disk.removeTree(first);
    await cluster.start(3);
    expect(indexesIn((await describeLocations(cluster, 3))[second])).not.toEqual([]);
  });
});

describe('a log directory failure', () => {
  it.each([1, 2, 3])(
    'takes only the failed directory’s replicas offline until the broker restarts (seed %i)',
    async (seed) => {
      const cluster = await start(seed, 3, 6, 3);
      const [victim = 1] = cluster.ids.filter((id) => id !== cluster.controllerId);
      const [witness = 1] = cluster.ids.filter((id) => id !== victim);
      const writer = cluster.writer(topic, 6);
      writer.start();
      await cluster.world.runFor(500);
      const before = await describeLocations(cluster, victim);
      const lost = indexesIn(before[second]);
      const kept = indexesIn(before[first]);
      expect(lost.length).toBe(3);
      const disk = cluster.world.disk(victim);
      disk.faultUnder = second;
      disk.fault = 'io';
      await cluster.waitForPartitions(witness, topic, (partitions) =>
        partitions.every(({ partitionIndex, leaderId, isrNodes, offlineReplicas }) =>
          lost.includes(partitionIndex)
            ? leaderId !== victim && !isrNodes.includes(victim) && offlineReplicas.includes(victim)
            : isrNodes.includes(victim) && !offlineReplicas.includes(victim),
        ),
      );
      const failed = { kind: 'log.directoryFailed', directory: second };
      expect(cluster.events.map(({ entry }) => entry)).toContainEqual(expect.objectContaining(failed));
      const locations = await describeLocations(cluster, victim);
      expect(locations[second]).toBeNull();
      expect(indexesIn(locations[first])).toEqual(kept);
      expect(await alter(cluster, victim, second, [0])).toEqual([ErrorCode.KAFKA_STORAGE_ERROR]);
      const [readable = 0] = kept;
      expect(await alter(cluster, victim, first, [lost[0] ?? 0])).toEqual([ErrorCode.KAFKA_STORAGE_ERROR]);
      expect(await alter(cluster, victim, first, [readable])).toEqual([ErrorCode.NONE]);
      await cluster.world.runFor(1000);
      // Repair the disk and restart the broker.
      disk.fault = null;
      cluster.world.kill(victim);
      await cluster.start(victim);
      await cluster.waitForPartitions(witness, topic, (partitions) =>
        partitions.every(({ isrNodes, offlineReplicas }) => isrNodes.length === 3 && offlineReplicas.length === 0),
      );
      await cluster.world.settle(writer.stop(), 30_000);
      const read = await readAll(cluster, writer);
      for (const [partition, values] of writer.acknowledged.entries()) {
        expect(read[partition]).toEqual(expect.arrayContaining(values));
      }
    },
  );

  it('the broker survives a directory failure at the end of a move and takes the moved replica offline', async () => {
    const cluster = new SimulatedCluster(9, 1, { 'log.dirs': `${first},${second}` });
    const simulated = cluster.world.disk(1);
    cluster.wrapRuntime = (runtime) => {
      const { disk } = runtime;
      const rename = disk.rename.bind(disk);
      disk.rename = (from, to) => {
        // Make the disk fail just as the future replica is renamed to replace the current log.
        if (from.startsWith(second) && from.endsWith('-future'))
          Object.assign(simulated, { faultUnder: second, fault: 'io' });
        rename(from, to);
      };
      return runtime;
    };
    await cluster.startAll();
    await create(cluster, topic, 2, 1);
    const writer = cluster.writer(topic, 2);
    writer.start();
    const [moved = 0] = indexesIn((await describeLocations(cluster, 1))[first]);
    expect(await alter(cluster, 1, second, [moved])).toEqual([ErrorCode.NONE]);
    await cluster.waitForPartitions(1, topic, (each) => each.every(({ leaderId }) => leaderId !== 1));
    await cluster.world.runFor(1000);
    const { topicId } = await cluster.metadata(1, topic);
    const partitions = [{ partition: moved, fetchOffset: 0, partitionMaxBytes: 1024 }];
    const read = await cluster.send(1, fetchApi, { maxWaitMs: 0, minBytes: 0, topics: [{ topicId, partitions }] });
    expect(read.responses[0]?.partitions[0]?.errorCode).toBe(ErrorCode.KAFKA_STORAGE_ERROR);
  });

  it('a disk error during DeleteRecords returns KAFKA_STORAGE_ERROR and takes the directory offline', async () => {
    const cluster = await start(8, 1, 2, 1, { 'replica.high.watermark.checkpoint.interval.ms': '600000' });
    const writer = cluster.writer(topic, 2);
    writer.start();
    await cluster.world.runFor(500);
    await cluster.world.settle(writer.stop(), 30_000);
    const [broken = 0] = indexesIn((await describeLocations(cluster, 1))[second]);
    Object.assign(cluster.world.disk(1), { faultUnder: second, fault: 'io' });
    const topics = [{ name: topic, partitions: [{ partitionIndex: broken, offset: 1 }] }];
    const deleted = await cluster.send(1, deleteRecordsApi, { topics, timeoutMs: 1000 });
    expect(deleted.topics[0]?.partitions[0]?.errorCode).toBe(ErrorCode.KAFKA_STORAGE_ERROR);
    expect((await describeLocations(cluster, 1))[second]).toBeNull();
  });

  it('a read error takes the directory offline', async () => {
    const cluster = await start(8, 1, 4, 1, { 'replica.high.watermark.checkpoint.interval.ms': '600000' });
    const writer = cluster.writer(topic, 4);
    writer.start();
    await cluster.world.runFor(500);
    await cluster.world.settle(writer.stop(), 30_000);
    // Restart the broker, so that the fetch below reads from disk instead of from memory.
    await cluster.stop(1);
    await cluster.start(1);
    const broken = indexesIn((await describeLocations(cluster, 1))[second]);
    const isLedByBroker1 = ({ leaderId }: { leaderId: number }): boolean => leaderId === 1;
    await cluster.waitForPartitions(1, topic, (each) => each.length === 4 && each.every(isLedByBroker1));
    const disk = cluster.world.disk(1);
    disk.faultUnder = second;
    disk.fault = 'io';
    await cluster.world.runFor(300);
    expect((await cluster.metadata(1, topic)).partitions.every(isLedByBroker1)).toBe(true);
    const { topicId } = await cluster.metadata(1, topic);
    const partitions = [{ partition: broken[0] ?? 0, fetchOffset: 0, partitionMaxBytes: 1024 }];
    const read = await cluster.send(1, fetchApi, { maxWaitMs: 0, minBytes: 0, topics: [{ topicId, partitions }] });
    expect(read.responses[0]?.partitions[0]?.errorCode).toBe(ErrorCode.KAFKA_STORAGE_ERROR);
    await cluster.waitForPartitions(1, topic, (each) =>
      each.every((one) => isLedByBroker1(one) !== broken.includes(one.partitionIndex)),
    );
  });

  it('a directory that fails at startup is skipped, and its replicas are not recreated elsewhere', async () => {
    const cluster = await start(6, 3, 6, 3);
    const victim = 3;
    const before = await describeLocations(cluster, victim);
    await cluster.stop(victim);
    const disk = cluster.world.disk(victim);
    disk.faultUnder = second;
    disk.fault = 'io';
    await cluster.start(victim);
    const locations = await describeLocations(cluster, victim);
    expect(locations[second]).toBeNull();
    expect(indexesIn(locations[first])).toEqual(indexesIn(before[first]));
    const { partitions } = await cluster.waitForPartitions(1, topic, (each) =>
      each.every(
        ({ partitionIndex, isrNodes }) =>
          indexesIn(before[second]).includes(partitionIndex) || isrNodes.includes(victim),
      ),
    );
    for (const { partitionIndex, isrNodes } of partitions) {
      if (indexesIn(before[second]).includes(partitionIndex)) expect(isrNodes).not.toContain(victim);
    }
    // New replicas are placed in the remaining directory.
    await create(cluster, 'later', 3, 3);
    disk.fault = null;
    cluster.world.kill(victim);
    await cluster.start(victim);
    await cluster.waitForPartitions(1, topic, (each) => each.every(({ isrNodes }) => isrNodes.length === 3));
  });

  it.each([
    { when: 'had failed before the topic was deleted', failsBefore: true },
    { when: 'fails as the topic is deleted', failsBefore: false },
  ])('the broker keeps running and can restart if one log directory $when', async ({ failsBefore }) => {
    const cluster = await start(7, 3, 4, 3);
    const victim = 3;
    const disk = cluster.world.disk(victim);
    disk.faultUnder = second;
    disk.fault = 'io';
    // With `failsBefore`, write records so that the broker detects the fault before the topic is deleted.
    const writer = cluster.writer(topic, 4);
    if (failsBefore) {
      writer.start();
      await cluster.waitForPartitions(1, topic, (each) =>
        each.some(({ offlineReplicas }) => offlineReplicas.includes(victim)),
      );
      await cluster.world.settle(writer.stop(), 30_000);
    }
    const deleted = await cluster.sendWithRetry(1, deleteTopicsApi, {
      topics: [{ name: topic }],
      topicNames: [],
      timeoutMs: 5000,
    });
    expect(deleted.responses[0]?.errorCode).toBe(ErrorCode.NONE);
    await cluster.world.runFor(1000);
    expect(cluster.world.failures).toEqual([]);
    expect((await describeLocations(cluster, victim))[second]).toBeNull();
    // Recreate the topic. The broker with the failed directory places all of its replicas in the other directory.
    await create(cluster, topic, 4, 3);
    disk.fault = null;
    disk.faultUnder = null;
    await cluster.stop(victim);
    await cluster.start(victim);
    await cluster.waitForPartitions(1, topic, (each) => each.every(({ isrNodes }) => isrNodes.length === 3));
    const locations = await describeLocations(cluster, victim);
    expect([indexesIn(locations[first]), indexesIn(locations[second])]).toEqual([[0, 1, 2, 3], []]);
  });

  it('the logs are kept as stray logs, with a warning, if all voters lose their metadata log', async () => {
    const cluster = await start(11, 3, 1, 3);
    const { topicId } = await cluster.metadata(1, topic);
    const records = buildBatch({}, [{ key: null, value: Buffer.from('precious'), timestamp: 1 }]);
    const topicData = [{ name: topic, topicId, partitionData: [{ index: 0, records }] }];
    const leader = (await cluster.metadata(1, topic)).partitions[0]?.leaderId ?? -1;
    await cluster.send(leader, produceApi, { transactionalId: null, acks: -1, timeoutMs: 5000, topicData });
    for (const id of cluster.ids) cluster.world.kill(id);
    for (const id of cluster.ids) cluster.world.runtimeFor(id).disk.removeTree(`${first}/__cluster_metadata-0`);
    await cluster.startAll();
    await cluster.world.runFor(120_000);
    for (const id of cluster.ids) {
      const { disk } = cluster.world.runtimeFor(id);
      const paths = [first, second].flatMap((parent) => disk.list(parent).map((name) => `${parent}/${name}`));
      const strays = paths.filter((path) => /orders-0\.[0-9a-f]{32}-stray$/.test(path));
      expect(strays).toHaveLength(1);
      expect(Buffer.from(disk.readFile(`${strays[0]}/00000000000000000000.log`)).includes('precious')).toBe(true);
      expect(cluster.events.map(({ entry }) => entry)).toContainEqual(
        expect.objectContaining({ kind: 'log.stray', brokerId: id, topics: [topic], replicaCount: 1 }),
      );
    }
  });

  it('the broker survives a directory failure while it renames stray logs at startup', async () => {
    const cluster = await start(10, 3, 4, 3);
    const victim = 3;
    await cluster.stop(victim);
    const deletion = { topics: [{ name: topic }], topicNames: [], timeoutMs: 5000 };
    expect((await cluster.sendWithRetry(1, deleteTopicsApi, deletion)).responses[0]?.errorCode).toBe(ErrorCode.NONE);
    const started = cluster.launch(victim);
    // Fail the disk after the broker has opened its logs, but before it learns that the topic was deleted.
    const disk = cluster.world.disk(victim);
    disk.faultUnder = second;
    disk.fault = 'io';
    await cluster.world.settle(started, 30_000);
    await cluster.world.runFor(1000);
    expect(cluster.world.failures).toEqual([]);
    const locations = await describeLocations(cluster, victim);
    expect([locations[first], locations[second]]).toEqual([[], null]);
  });

  it('the broker survives a directory failure during a leader election', async () => {
    const cluster = await start(9, 3, 12, 3);
    const victim = 3;
    const disk = cluster.world.disk(victim);
    disk.faultUnder = second;
    disk.fault = 'io';
    // Force leader elections. A new leader writes its leader epoch checkpoint, which hits the disk fault even though no
    // records are produced.
    cluster.world.kill(1);
    await cluster.waitForPartitions(victim, topic, (each) =>
      each.every(({ leaderId }) => leaderId === 2 || leaderId === victim),
    );
    await cluster.world.runFor(10_000);
    expect(cluster.world.failures).toEqual([]);
    expect((await describeLocations(cluster, victim))[second]).toBeNull();
  });
});
