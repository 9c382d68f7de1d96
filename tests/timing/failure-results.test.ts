// Causes failures on real brokers while no page is open, and checks the results that the engine stores.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { fetchRunningClusterView, sendRequestToRunningCluster } from '../../app/cli/running.ts';
import { isBrokerUp } from '../../main/contract/broker-status.ts';
import type { ClusterView } from '../../main/contract/views.ts';
import { eventually, TestCluster } from '../support/cluster.ts';

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await TestCluster.up('--ephemeral');
});
afterEach(() => cluster.down());

async function until(description: string, condition: (view: ClusterView) => boolean): Promise<ClusterView> {
  let view = await fetchRunningClusterView(cluster.ready.dataDir);
  const isMet = async () => condition((view = await fetchRunningClusterView(cluster.ready.dataDir)));
  await eventually(description, isMet, 60_000);
  return view;
}

const isHealthy = ({ brokers, partitions }: ClusterView): boolean =>
  brokers.every(isBrokerUp) && partitions.every(({ inSyncReplicas }) => inSyncReplicas.length === 3);
const finalResultsOf = ({ results = [] }: ClusterView) => results.filter(({ isFinal }) => isFinal);

async function createOrders(partitions: number): Promise<number> {
  await sendRequestToRunningCluster(cluster.ready.dataDir, 'topic.create', {
    topic: 'orders',
    partitions,
    replicationFactor: 3,
  });
  const view = await until(
    'the topic is ready',
    (each) =>
      each.partitions.length === partitions && each.partitions.every(({ highWatermark }) => highWatermark !== null),
  );
  return view.partitions[0]?.leader ?? NaN;
}

async function kill(brokerId: number): Promise<void> {
  await cluster.broker('kill', brokerId);
  await until('the broker has left every ISR', ({ partitions }) =>
    partitions.every(({ inSyncReplicas }) => !inSyncReplicas.includes(brokerId)),
  );
}

async function restart(brokerId: number): Promise<ClusterView> {
  await cluster.broker('start', brokerId);
  return until('the episode has ended', (view) => isHealthy(view) && view.results?.at(-1)?.episode.endMs !== null);
}

test('partitions that are added after a kill do not change its result', async () => {
  const leader = await createOrders(1);
  await kill(leader);
  const { results } = await restart(leader);
  const sentences = results?.[0]?.sentences;
  expect(sentences?.join(' ')).toContain('1 partition of orders was offline');
  await sendRequestToRunningCluster(cluster.ready.dataDir, 'topic.addPartitions', {
    topic: 'orders',
    count: 7,
    validateOnly: false,
  });
  const view = await until(
    'the result is final',
    (each) => each.partitions.length === 7 && finalResultsOf(each).length > 0,
  );
  expect(view.results?.map((each) => each.sentences)).toEqual([sentences]);
}, 120_000);

test('the loss in a producer’s row equals the acknowledged records that are missing from the log', async () => {
  const { dataDir } = cluster.ready;
  const leader = await createOrders(1);
  const kafka = new Kafka({ clientId: 'web-shop', brokers: cluster.brokerAddresses, logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  const send = (acks: number, count: number) =>
    producer.send({ topic: 'orders', acks, messages: Array.from({ length: count }, () => ({ value: 'order' })) });
  await send(-1, 10);
  const fault = { kind: 'cut', brokerId: leader, peer: 'brokers', direction: 'both' } as const;
  await sendRequestToRunningCluster(dataDir, 'fault.add', { fault });
  await send(1, 52);
  await producer.disconnect();
  await until('another broker leads', ({ partitions }) => ![leader, -1].includes(partitions[0]?.leader ?? -1));
  await sendRequestToRunningCluster(dataDir, 'fault.clearAll', {});
  const view = await until('the result is final', (each) => finalResultsOf(each).length > 0);
  expect(view.partitions[0]?.highWatermark).toBe(10);
  const [result] = finalResultsOf(view);
  expect(result?.sentences.at(-1)).toBe('“web-shop” lost 52 acknowledged records.');
  expect(result?.summary).toMatch(/^“web-shop” lost 52 acknowledged records after broker \d was cut off from/);
  expect(result?.clients).toMatchObject([
    { name: 'web-shop', role: 'producer', failed: 0, lost: { least: 52, most: 52 } },
  ]);
}, 120_000);

test('injected errors lead the result of the client that got them, and the results survive a relaunch', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'highwater-results-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true, force: true }));
  await cluster.down();
  cluster = await TestCluster.up('--data', dataDir);
  const leader = await createOrders(1);
  const kafka = new Kafka({ clientId: 'tracker', brokers: cluster.brokerAddresses, logLevel: logLevel.NOTHING });
  const producer = kafka.producer({
    createPartitioner: Partitioners.DefaultPartitioner,
    retry: { initialRetryTime: 1000 },
  });
  await producer.connect();
  const send = (...values: string[]) =>
    producer.send({ topic: 'orders', messages: values.map((value) => ({ value })) });
  const failRequests = (code: string, count: number | null) =>
    sendRequestToRunningCluster(dataDir, 'fault.add', {
      fault: { kind: 'error', brokerId: leader, api: 'Produce', code, clientId: 'tracker', count },
    });
  await failRequests('NOT_ENOUGH_REPLICAS', 2);
  const sentMs = performance.now();
  await send('a', 'b', 'c');
  const waitedMs = performance.now() - sentMs;
  await until('the first result is final', (view) => finalResultsOf(view).length === 1);
  await failRequests('MESSAGE_TOO_LARGE', null);
  await expect(send('d', 'e')).rejects.toMatchObject({ type: 'MESSAGE_TOO_LARGE' });
  const { producers } = await until(
    'the rejection is in the account',
    (view) => view.results?.[1]?.clients[0]?.rejected?.least === 2 && view.producers?.[0]?.rejectedRecords === 2,
  );
  await producer.disconnect();
  expect(producers).toMatchObject([{ clientId: 'tracker', failedRequests: 3, lastError: 'MESSAGE_TOO_LARGE' }]);
  const { results } = await cluster.status();
  expect(results[0]?.summary).toMatch(/^“tracker” paused for .* with NOT_ENOUGH_REPLICAS\.$/);
  expect(results[0]?.lossNote).toBe('No acknowledged record was lost.');
  expect(results[1]?.summary).toMatch(/^2 writes from “tracker” were rejected after .* with MESSAGE_TOO_LARGE/);
  expect(results[0]?.clients).toMatchObject([
    { name: 'tracker', failed: 2, rejected: 0, retried: 3, lost: 0, duplicated: 0 },
  ]);
  // The first backoff takes at least 800 ms, and the brokers cannot have seen a longer wait than the client did.
  expect(results[0]?.clients[0]?.pauseMs).toBeGreaterThan(750);
  expect(results[0]?.clients[0]?.pauseMs).toBeLessThan(waitedMs + 100);

  await cluster.down();
  cluster = await TestCluster.up('--data', dataDir);
  const [first, interrupted, ...others] = (await cluster.status()).results;
  expect([first, others]).toEqual([results[0], []]);
  expect(interrupted).toMatchObject({ summary: results[1]?.summary, isFinal: true });
  expect(interrupted?.caveat).toMatch(/^The cluster was stopped before this result was complete\./);
}, 120_000);

test('the brokers measure the demo’s pause within half a second of its own count', async () => {
  await sendRequestToRunningCluster(cluster.ready.dataDir, 'workload.start', { messagesPerSecond: 200 });
  await until('the demo has shown its rhythm', ({ workload }) => workload.acknowledged > 1200);
  await kill(1);
  const { events, results } = await until('the demo has resumed', (view) => {
    const isStated = view.results?.[0]?.summary.startsWith('The demo paused for') === true;
    return isStated && view.workload.unavailableForMs === null;
  });
  const ownMs = Math.max(...events.map(({ entry }) => (entry.kind === 'client.recovered' ? entry.unavailableMs : 0)));
  const row = results?.[0]?.clients.find(({ role }) => role === 'workload');
  expect(Math.abs((row?.pauseMs.least ?? NaN) - ownMs)).toBeLessThan(500);
}, 120_000);
