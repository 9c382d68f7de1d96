// Checks that the app's backend keeps answering other requests while it runs an expensive filter over many large
// messages.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { TestCluster } from '../support/cluster.ts';
import { WebSocketApiClient } from '../support/contract-client.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';

const recordCount = 40;
const termCount = 60;
const stallMsMax = 500;
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', '--brokers', '1', '--ui');
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, 'heavy', 1, 1);
  const producer = kafka.producer();
  await producer.connect();
  const value = JSON.stringify({ text: 'lorem ipsum '.repeat(70_000) });
  for (let count = 0; count < recordCount; count++) await producer.send({ topic: 'heavy', messages: [{ value }] });
  await producer.disconnect();
});

afterAll(() => cluster.down());

test('the backend stays responsive while an expensive message filter runs', async () => {
  const page = await WebSocketApiClient.connect(cluster.ready.uiUrl ?? '');
  const expression = Array.from({ length: termCount }, (_, word) => `lower(value) contains "x${word}"`).join(' or ');
  const read = {
    topic: 'heavy',
    until: [],
    isolation: 'read_uncommitted' as const,
    limit: 100,
    scanMax: 1000,
    waitMs: 0,
    text: '',
    positions: [{ partition: 0, offset: 0 }],
    expression,
    control: false,
    previewBytes: 100,
  };
  let isOver = false;
  const searched = page.request('messages.read', read).finally(() => (isOver = true));
  let [longestMs, requestCount] = [0, 0];
  while (!isOver) {
    const startMs = performance.now();
    await page.request('messages.checkExpression', { expression: 'key == 1' });
    longestMs = Math.max(longestMs, performance.now() - startMs);
    requestCount++;
  }
  const { scanned, failed } = await searched;
  page.close();
  expect({ isSearched: scanned > 0, failed }).toEqual({ isSearched: true, failed: 0 });
  expect(requestCount).toBeGreaterThan(1);
  expect(longestMs).toBeLessThan(stallMsMax);
});
