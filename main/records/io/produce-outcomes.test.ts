// Checks the outcome reported for a record when its leader is unreachable or does not respond.

import { expect, test, vi } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import type { InputOf } from '../../contract/contract.ts';
import { addOutcome, emptyAccount } from '../../contract/write-account.ts';
import { encodeBase64 } from '../../core/encoding/bytes.ts';
import { RecordPacker } from '../../serde/records/packed-records.ts';
import { NetworkError, type Runtime } from '../../runtime/runtime.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { RecordEndpointHandlers } from './record-handlers.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';

const clientNode = 200;
const apiKeyOffset = 4;
const topic = 'fates';
const leader = 3;

/**
 * Creates a topic hosted only on broker 3, and a client whose connections to that broker are refused while `isClosed`
 * is set.
 */
async function clusterWithBlockableLeader(seed: number) {
  const cluster = new SimulatedCluster(seed, 3, { 'min.insync.replicas': '1' });
  await cluster.startAll();
  const { world } = cluster;
  const assignments = [{ partitionIndex: 0, brokerIds: [leader] }];
  await cluster.sendWithRetry(1, createTopicsApi, {
    topics: [{ name: topic, numPartitions: -1, replicationFactor: -1, assignments }],
    timeoutMs: 5000,
  });
  await cluster.waitForPartitions(1, topic, ([partition]) => partition?.leaderId === leader);
  const leaderPort = { isClosed: false };
  const baseRuntime = world.runtimeFor(clientNode);
  const runtime: Runtime = {
    ...baseRuntime,
    network: {
      ...baseRuntime.network,
      connect: (options) =>
        leaderPort.isClosed && options.host === `node-${leader}`
          ? Promise.reject(new NetworkError('refused', `${options.host} refused the connection`))
          : baseRuntime.network.connect(options),
    },
  };
  const bootstrap = [1, 2].map((id) => ({ host: `node-${id}`, port: 19091 + id }));
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'page' });
  return { cluster, world, leaderPort, client, messages: new RecordEndpointHandlers(client, runtime).handlers() };
}

const singleRecordInput: InputOf<'messages.produce'> = {
  topic,
  partition: 0,
  key: null,
  value: encodeBase64(Buffer.from('a')),
  headers: [],
  compression: 'none',
  acks: -1,
  count: 1,
};

function packValues(...values: string[]): string {
  const packer = new RecordPacker();
  for (const value of values) {
    packer.add({ key: null, value: Buffer.from(value), headers: [], timestamp: 1, partition: 0 });
  }
  return encodeBase64(packer.take());
}

test('a record without a key goes to a partition that has a leader', async () => {
  const { cluster, world, messages } = await clusterWithBlockableLeader(1);
  const assignments = [1, 2, 3].map((id) => ({ partitionIndex: id - 1, brokerIds: [id] }));
  await cluster.sendWithRetry(1, createTopicsApi, {
    topics: [{ name: 'spread', numPartitions: -1, replicationFactor: -1, assignments }],
    timeoutMs: 5000,
  });
  await cluster.stop(3);
  for (const id of [1, 2]) await cluster.waitForPartitions(id, 'spread', (all) => all[2]?.leaderId === -1);
  const partitions = new Set<number>();
  const packer = new RecordPacker();
  packer.add({ key: null, value: Buffer.from('a'), headers: [], timestamp: null, partition: null });
  const bulk = { topic: 'spread', records: encodeBase64(packer.take()), firstTold: 0 };
  for (let round = 0; round < 12; round++) {
    const single = messages['messages.produce']({ ...singleRecordInput, topic: 'spread', partition: null });
    partitions.add((await world.settle(Promise.resolve(single))).partition);
    expect(await world.settle(Promise.resolve(messages['messages.import'](bulk)))).toMatchObject({ written: 1 });
  }
  expect(partitions).toEqual(new Set([0, 1]));
});

test('records are reported as definitely not written when the leader refuses connections', async () => {
  const { world, leaderPort, messages } = await clusterWithBlockableLeader(1);
  leaderPort.isClosed = true;
  const notWritten = {
    code: 'LEADER_NOT_AVAILABLE',
    message: expect.stringContaining('nothing was written') as string,
  };
  const startedMs = world.nowMs;
  const importResult = await world.settle(
    Promise.resolve(messages['messages.import']({ topic, records: packValues('a', 'b'), firstTold: 1 })),
  );
  expect(importResult).toMatchObject({ written: 0, refused: 0, left: [0, 1], unconfirmed: 0, refusal: notWritten });
  expect(world.nowMs - startedMs).toBeLessThan(15_000);
  for (const acks of [-1, 1, 0] as const) {
    await expect(
      world.settle(Promise.resolve(messages['messages.produce']({ ...singleRecordInput, acks }))),
    ).rejects.toMatchObject({
      ...notWritten,
      advice: expect.stringContaining(`Start broker ${leader}`) as string,
    });
  }
});

test('a message whose Produce request gets no response is reported as possibly written', async () => {
  const { world, leaderPort, client, messages } = await clusterWithBlockableLeader(2);
  world.network.onData = (from, to, bytes) => {
    if (from !== clientNode || bytes.length < 6 || bytes.readInt16BE(apiKeyOffset) !== produceApi.key) return;
    leaderPort.isClosed = true;
    world.network.setDelay(to, clientNode, { minMs: 60_000, maxMs: 60_000 });
  };
  const open = { code: 'REQUEST_TIMED_OUT', message: expect.stringContaining('may have been written') as string };
  await expect(world.settle(Promise.resolve(messages['messages.produce'](singleRecordInput)))).rejects.toMatchObject(
    open,
  );
  world.network.setDelay(leader, clientNode, null);
  client.close();
});

test("copying a record fails with LEADER_NOT_AVAILABLE while its partition's leader is unreachable", async () => {
  const { world, leaderPort, client, messages } = await clusterWithBlockableLeader(3);
  await world.settle(Promise.resolve(messages['messages.produce'](singleRecordInput)));
  const copy = {
    topic,
    target: topic,
    places: [{ partition: 0, offset: 0 }],
    samePartition: true,
    sameTimestamp: true,
    origin: false,
  };
  leaderPort.isClosed = true;
  client.setUnresponsive(leader, true);
  const leaderUnavailable = { code: 'LEADER_NOT_AVAILABLE' };
  expect(await world.settle(Promise.resolve(messages['messages.copy'](copy)))).toMatchObject({
    results: [leaderUnavailable],
  });
  const read = messages['messages.one']({ topic, partition: 0, offset: 0 });
  await expect(world.settle(Promise.resolve(read))).rejects.toMatchObject(leaderUnavailable);
  leaderPort.isClosed = false;
  client.setUnresponsive(leader, false);
  expect(await world.settle(Promise.resolve(messages['messages.copy'](copy)))).toMatchObject({
    results: [{ offset: 1 }],
  });
});

test.each([
  { ageDays: 0, copies: 1, resent: 0 },
  { ageDays: 2, copies: 2, resent: 1 },
])(
  'a retry across a restart of a record that is $ageDays days old counts $resent as resent',
  async ({ ageDays, copies, resent }) => {
    const { cluster, world, leaderPort, messages } = await clusterWithBlockableLeader(2);
    const packer = new RecordPacker();
    const timestamp = world.runtimeFor(clientNode).clock.wallMs() - ageDays * 86_400_000;
    packer.add({ key: null, value: Buffer.from('a'), headers: [], timestamp, partition: 0 });
    const sent = new Promise<void>((resolve) => {
      world.network.onData = (from, to, bytes) => {
        if (from !== clientNode || bytes.length < 6 || bytes.readInt16BE(apiKeyOffset) !== produceApi.key) return;
        leaderPort.isClosed = true;
        world.network.setDelay(to, clientNode, { minMs: 60_000, maxMs: 60_000 });
        world.network.onData = () => undefined;
        resolve();
      };
    });
    const writing = messages['messages.import']({ topic, records: encodeBase64(packer.take()), firstTold: 1 });
    await world.settle(sent);
    await cluster.stop(leader);
    await cluster.start(leader);
    world.network.setDelay(leader, clientNode, { minMs: 1, maxMs: 1 });
    leaderPort.isClosed = false;
    const outcome = await world.settle(Promise.resolve(writing));
    expect(outcome.told).toMatchObject([{ result: { offset: copies - 1 } }]);
    expect(addOutcome(emptyAccount, [0], outcome)).toMatchObject({ written: 1, resent });
    expect(addOutcome({ ...emptyAccount, unknown: [[0, 1]] }, [0], outcome).resent).toBe(1);
  },
);

test('an import sends a batch again that the broker rejects as corrupt', async () => {
  const { world, client, messages } = await clusterWithBlockableLeader(1);
  const { topicId } = await world.settle(
    Promise.resolve(messages['messages.checkAccess']({ topic, operation: 'write' })),
  );
  const send = client.send.bind(client);
  const rejections = [
    { responses: [{ partitionResponses: [{ errorCode: ErrorCode.CORRUPT_MESSAGE, baseOffset: -1 }] }] },
  ];
  vi.spyOn(client, 'send').mockImplementation(
    async (...args) => (args[1].key === produceApi.key && rejections.pop()) || send(...args),
  );
  const delivery = { id: 'import', timeoutMs: 60_000, topics: [{ topic, topicId }], partitioner: 'murmur2' as const };
  const writing = messages['messages.import']({ topic, records: packValues('a'), firstTold: 0, delivery });
  expect(await world.settle(Promise.resolve(writing))).toMatchObject({ written: 1 });
  expect(rejections).toEqual([]);
});
