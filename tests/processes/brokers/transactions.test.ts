// Tests delivery semantics with a kafkajs program that copies one topic to another. It counts lost and duplicated
// records after the program is killed mid-batch, and checks exactly-once copying while brokers are killed.

import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Kafka } from 'kafkajs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually, TestCluster } from '../../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';

const program = fileURLToPath(new URL('./delivery-program.mjs', import.meta.url));
const count = 300;
const batchSize = 30;
const dieAt = 150;

let cluster: TestCluster;
let kafka: Kafka;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral');
  kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, 'numbers', 1);
  const producer = await startRetryingProducer(kafka);
  for (let first = 0; first < count; first += batchSize) {
    const messages = Array.from({ length: batchSize }, (_, index) => ({ value: String(first + index) }));
    await producer.send({ topic: 'numbers', acks: -1, messages });
  }
  await producer.disconnect();
});

afterAll(async () => {
  await cluster.down();
});

type ExitResult = { readonly signal: string | null; readonly code: number; readonly error: string };

/** Runs delivery-program.mjs once to copy the topic `numbers` to `output`, and resolves with how it exited. */
function copyNumbers(output: string, at: number, semantics = output): Promise<ExitResult> {
  const args = [program, cluster.ready.bootstrap, semantics, 'numbers', output, String(count), String(at)];
  return new Promise((resolve) => {
    const child = execFile(process.execPath, args, (error, _stdout, stderr) => {
      resolve({ signal: error?.signal ?? null, code: child.exitCode ?? 0, error: stderr });
    });
  });
}

/**
 * Runs the program, and restarts it whenever it exits with an error code. Resolves with the signal that killed it, or
 * with null if it finished.
 */
async function copyWithRestarts(output: string, at: number, semantics = output): Promise<string | null> {
  for (;;) {
    const { signal, code, error } = await copyNumbers(output, at, semantics);
    if (signal !== null || code === 0) return signal;
    console.log(`the program gave up and is started again: ${error}`);
  }
}

/** Counts how many of the input records are missing from `topic`, and how many extra copies it holds. */
async function countsOf(topic: string): Promise<{ lost: number; repeated: number }> {
  const values = (await readAllRecords(kafka, topic)).map(({ value }) => Number(value));
  const distinct = new Set(values);
  return { lost: count - distinct.size, repeated: values.length - distinct.size };
}

async function countsAfterCrash(kind: string): Promise<{ lost: number; repeated: number }> {
  await createTopic(kafka, kind, 1);
  expect(await copyWithRestarts(kind, dieAt)).toBe('SIGKILL');
  expect(await copyWithRestarts(kind, -1)).toBe(null);
  return countsOf(kind);
}

test('a crash mid-batch causes loss with at-most-once, duplicates with at-least-once, and neither with exactly-once', async () => {
  const [atMostOnce, atLeastOnce, exactly] = await Promise.all(
    ['at-most-once', 'at-least-once', 'exactly-once'].map((kind) => countsAfterCrash(kind)),
  );
  console.log(`of ${count}:`, { most: atMostOnce, least: atLeastOnce, exactly });
  expect(atMostOnce?.lost).toBeGreaterThan(0);
  expect(atMostOnce?.repeated).toBe(0);
  expect(atLeastOnce?.lost).toBe(0);
  expect(atLeastOnce?.repeated).toBeGreaterThan(0);
  expect(exactly).toEqual({ lost: 0, repeated: 0 });
});

test('a read_committed reader reaches the end of a partition that holds only an aborted transaction', async () => {
  await createTopic(kafka, 'aborted', 1);
  const producer = kafka.producer({ transactionalId: 'aborting', idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  const transaction = await producer.transaction();
  await transaction.send({ topic: 'aborted', messages: [{ value: 'never committed' }] });
  await transaction.abort();
  await producer.disconnect();
  const admin = kafka.admin();
  await admin.connect();
  await eventually('the abort marker is written', async () => {
    const [partition] = await admin.fetchTopicOffsets('aborted');
    return partition?.high === '2';
  });
  await admin.disconnect();
  expect(await readAllRecords(kafka, 'aborted')).toEqual([]);
});

test('exactly-once copying delivers every record once while the brokers are killed one after another', async () => {
  await createTopic(kafka, 'under-fire', 1);
  let isDone = false;
  const copying = copyWithRestarts('under-fire', -1, 'exactly-once').finally(() => (isDone = true));
  for (let id = 1; id <= 3 && !isDone; id++) {
    await cluster.broker('kill', id);
    await cluster.broker('start', id);
    await cluster.until('all replicas are in sync', ({ partitions }) =>
      partitions.every((each) => each.isr.length === 3),
    );
  }
  await copying;
  expect(await countsOf('under-fire')).toEqual({ lost: 0, repeated: 0 });
});
