// Tests clients that send requests but never read the responses. The broker's memory must stay bounded, and other
// clients must still be served.

import { connect, type Socket } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { encodeRequest } from '../../../main/wire/protocol/headers.ts';
import { describeConfigsApi } from '../../../main/wire/protocol/messages/describe-configs.ts';
import { fetchApi } from '../../../main/wire/protocol/messages/fetch.ts';
import type { Api, Encodable } from '../../../main/wire/protocol/schema.ts';
import { eventually, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { createTopic, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';

const mebibyte = 1024 * 1024;
const residentBytesMax = 300 * mebibyte;
const recordBytes = 500_000;
const recordCount = 120;
const pipelinedFetchCount = 50;
/** The last Fetch version that identifies topics by name. */
const fetchVersion = 12;

let cluster: TestCluster;
const silent: Socket[] = [];

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1');
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, 'heavy', 1, 1);
  const producer = kafka.producer();
  await producer.connect();
  const value = Buffer.alloc(recordBytes, 'x');
  for (let count = 0; count < recordCount; count++) await producer.send({ topic: 'heavy', messages: [{ value }] });
  await producer.disconnect();
});

afterAll(async () => {
  for (const socket of silent) socket.destroy();
  await cluster.down();
});

/** Opens a connection, sends the request `times` times in one write, and never reads. */
async function sendAndNeverRead<Q, P>(
  api: Api<Q, P>,
  version: number,
  request: Encodable<Q>,
  times = 1,
): Promise<Socket> {
  const [host = '', port = ''] = cluster.ready.bootstrap.split(':');
  const socket = connect({ host, port: Number(port) });
  silent.push(socket);
  socket.on('error', () => undefined);
  await new Promise((resolve) => socket.once('connect', resolve));
  socket.pause();
  const frames = Array.from({ length: times }, (_, correlationId) =>
    Buffer.concat(encodeRequest(api, version, { correlationId, clientId: 'silent' }, request).chunks),
  );
  await new Promise((resolve) => socket.write(Buffer.concat(frames), resolve));
  return socket;
}

/** Starts to read from a paused connection. Resolves with false if it is closed before a whole response has arrived. */
function receivesWholeResponse(socket: Socket): Promise<boolean> {
  return new Promise((resolve) => {
    if (socket.destroyed) return resolve(false);
    let frameBytes: number | null = null;
    let receivedBytes = 0;
    socket.on('data', (chunk: Buffer) => {
      frameBytes ??= 4 + chunk.readInt32BE(0);
      receivedBytes += chunk.length;
      if (receivedBytes >= frameBytes) resolve(true);
    });
    socket.on('close', () => resolve(false));
    socket.resume();
  });
}

/** A Fetch request for 50 MB of records. */
const records = {
  replicaId: -1,
  maxWaitMs: 500,
  minBytes: 1,
  maxBytes: 50 * mebibyte,
  topics: [{ topic: 'heavy', partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 50 * mebibyte }] }],
};

/** A small DescribeConfigs request whose response is several megabytes. */
const settings = {
  includeSynonyms: true,
  includeDocumentation: true,
  resources: Array.from({ length: 1000 }, () => ({ resourceType: 2, resourceName: 'heavy', configurationKeys: null })),
};

async function residentBytes(): Promise<number> {
  const { brokers } = await cluster.status();
  return brokers[0]?.rss ?? Infinity;
}

/** Expects that a well-behaved consumer can read the topic and that the broker's memory is below the limit. */
async function expectBoundedMemoryAndServing(): Promise<void> {
  let read: readonly unknown[] = [];
  // Retry the read, because kafkajs can fail if a busy broker takes more than a second to accept a connection.
  await eventually('the topic is read', async () => {
    read = await readAllRecords(createKafkaJsClient(cluster.ready.bootstrap), 'heavy').catch(() => []);
    return read.length > 0;
  });
  expect(read).toHaveLength(recordCount);
  expect(await residentBytes()).toBeLessThan(residentBytesMax);
}

test('memory stays bounded with 100 consumers that never read and one that pipelines 50 fetches', async () => {
  await sendAndNeverRead(fetchApi, fetchVersion, records, pipelinedFetchCount);
  for (let count = 0; count < 100; count++) await sendAndNeverRead(fetchApi, fetchVersion, records);
  await expectBoundedMemoryAndServing();
});

test('memory stays bounded with 30 clients that never read large DescribeConfigs responses', async () => {
  const sockets: Socket[] = [];
  for (let count = 0; count < 30; count++) sockets.push(await sendAndNeverRead(describeConfigsApi, 4, settings));
  await eventually('every response is sent', () => sockets.every((each) => each.readableLength > 0 || each.destroyed));
  await expectBoundedMemoryAndServing();
  // The responses must exceed the broker's limit for unread responses, or the test proves nothing. The broker then
  // closes some of these connections and keeps the others.
  const outcomes = await Promise.all(sockets.map(receivesWholeResponse));
  expect(new Set(outcomes)).toEqual(new Set([true, false]));
});
