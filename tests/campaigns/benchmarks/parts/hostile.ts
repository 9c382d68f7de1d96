// Measures how misbehaving clients affect the brokers' memory and CPU and the latency of other clients. Some clients
// request records or configs and never read the responses, and others send corrupted requests. For Highwater, it also
// measures the CPU cost of the response memory limit.

import type { Socket } from 'node:net';
import { seededRandom } from '../../../../main/runtime/simulated/seeded-random.ts';
import { encodeRequest } from '../../../../main/wire/protocol/headers.ts';
import { describeConfigsApi } from '../../../../main/wire/protocol/messages/describe-configs.ts';
import { fetchApi } from '../../../../main/wire/protocol/messages/fetch.ts';
import { listOffsetsApi } from '../../../../main/wire/protocol/messages/list-offsets.ts';
import { produceApi } from '../../../../main/wire/protocol/messages/produce.ts';
import type { Api, Encodable } from '../../../../main/wire/protocol/schema.ts';
import { buildBatch } from '../../../../main/wire/records/batch-builder.ts';
import { mutateBytes } from '../../../in-process/fuzz/mutate.ts';
import type { NodeAddress } from '../clusters/cluster.ts';
import { pause } from '../clusters/cluster.ts';
import { measureLongestResponseWaitMs, openSocket } from '../load/bystander.ts';
import { connectClient } from '../observer.ts';
import { readCpuSeconds, readPssBytes } from '../processes.ts';
import { measureResponseLimiterOverhead } from './bound-cost.ts';
import type { BenchmarkMetric, Benchmark, BenchmarkContext } from './figures.ts';

const mebibyte = 1024 * 1024;
const silentClients = 100;
const records = 120;
const recordBytes = 500_000;
const damagedRequests = 2000;
const concurrency = 50;
/**
 * The time to wait before measuring memory, so that the broker can finish building responses for the clients that never
 * read.
 */
const settleMs = 5000;
/** The last Fetch version that identifies topics by name. */
const fetchVersion = 12;

const figure = (key: string, title: string, unit: BenchmarkMetric['unit']): BenchmarkMetric => ({
  key,
  title,
  unit,
  better: 'less',
});
const silentFetchMemory = figure('silent-fetch', `largest broker, ${silentClients} consumers that never read`, 'MB');
const silentConfigsMemory = figure(
  'silent-configs',
  `the same with ${silentClients} clients that asked for settings`,
  'MB',
);
const waitBesideSilent = figure('beside-silent', 'another client: longest wait for Metadata', 'ms');
const damagedCpu = figure('damaged-cpu', `${damagedRequests} damaged requests`, 'CPU s');
const waitBesideDamaged = figure('beside-damaged', 'another client: longest wait', 'ms');

const bounded = figure('answers-bounded', 'responses with the memory limit', 'CPU s/GB');
const unbounded = figure('answers-unbounded', 'responses without the memory limit', 'CPU s/GB');

function framesOf<Q, P>(api: Api<Q, P>, version: number, request: Encodable<Q>): Buffer {
  return Buffer.concat(encodeRequest(api, version, { correlationId: 1, clientId: 'hostile' }, request).chunks);
}

async function fill(node: NodeAddress, name: string, topicId: string): Promise<void> {
  const client = await connectClient(node);
  const row = { key: null, value: Buffer.alloc(recordBytes, 'x'), timestamp: Date.now() };
  for (let count = 0; count < records; count++) {
    const partitionData = [{ index: 0, records: buildBatch({}, [row]) }];
    await client.send(produceApi, { acks: -1, timeoutMs: 30_000, topicData: [{ name, topicId, partitionData }] });
  }
  client.close();
}

/**
 * Opens connections that each send the request once and never read the response. Returns the highest memory use of any
 * broker, in MB.
 */
async function measureNonReadingClients(
  { cluster }: BenchmarkContext,
  node: NodeAddress,
  request: Buffer,
): Promise<number> {
  const sockets: Socket[] = [];
  for (let count = 0; count < silentClients; count++) {
    const socket = await openSocket(node);
    socket.pause();
    socket.write(request);
    sockets.push(socket);
  }
  await pause(settleMs);
  const bytes = Math.max(...[...cluster.brokerPids().values()].map((pid) => readPssBytes([pid])));
  for (const socket of sockets) socket.destroy();
  return bytes / 1e6;
}

async function sendCorruptedRequests(node: NodeAddress): Promise<void> {
  const random = seededRandom(1, 'damaged requests');
  // Use ListOffsets rather than Metadata, where a corrupted topic name would create a topic.
  const topicQuery = { name: 'heavy', partitions: [{ partitionIndex: 0, timestamp: -1 }] };
  const validRequest = framesOf(listOffsetsApi, 7, { replicaId: -1, topics: [topicQuery] });
  for (let count = 0; count < damagedRequests; count += concurrency) {
    const sockets = await Promise.all(Array.from({ length: concurrency }, () => openSocket(node)));
    await Promise.all(
      sockets.map(
        (socket) =>
          new Promise<void>((resolve) => {
            const end = (): void => {
              socket.destroy();
              resolve();
            };
            // The broker may close the connection, respond, or keep waiting for the rest of a truncated request.
            socket.once('data', end).once('close', end).setTimeout(200, end);
            socket.write(mutateBytes(validRequest, random));
          }),
      ),
    );
  }
}

export const hostileClientsBenchmark: Benchmark = {
  name: 'hostile',
  table: 'hostile',
  profile: 'kafka',
  figures: [
    silentFetchMemory,
    silentConfigsMemory,
    waitBesideSilent,
    damagedCpu,
    waitBesideDamaged,
    bounded,
    unbounded,
  ],
  run: async (input) => {
    const { cluster, observer, recordSample: note, log } = input;
    const topic = 'heavy';
    const { topicId, partitions: topicPartitions } = await observer.createTopic(topic, 1);
    const node = cluster.nodes.find(({ id }) => id === topicPartitions[0]?.leaderId);
    if (node === undefined) throw new Error('the topic has no leader');
    await fill(node, topic, topicId);
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 50 * mebibyte }];
    const all = {
      replicaId: -1,
      maxWaitMs: 500,
      minBytes: 1,
      maxBytes: 50 * mebibyte,
      topics: [{ topic, partitions }],
    };
    const resources = Array.from({ length: 1000 }, () => ({ resourceType: 2, resourceName: topic }));
    const settings = { includeSynonyms: true, includeDocumentation: true, resources };
    log('clients that never read');
    const waitedMs = await measureLongestResponseWaitMs([node], async () => {
      note(silentFetchMemory, await measureNonReadingClients(input, node, framesOf(fetchApi, fetchVersion, all)));
      note(silentConfigsMemory, await measureNonReadingClients(input, node, framesOf(describeConfigsApi, 4, settings)));
    });
    note(waitBesideSilent, waitedMs);
    log('damaged requests');
    const before = readCpuSeconds(cluster.brokerPids().values());
    note(waitBesideDamaged, await measureLongestResponseWaitMs([node], () => sendCorruptedRequests(node)));
    note(damagedCpu, readCpuSeconds(cluster.brokerPids().values()) - before);
    await observer.deleteTopic(topic);
    if (cluster.name !== 'highwater') return;
    const cost = await measureResponseLimiterOverhead();
    note(bounded, cost.bounded);
    note(unbounded, cost.unbounded);
  },
};
