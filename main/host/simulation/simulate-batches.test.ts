import { expect, test } from 'vitest';
import { defaultBatchSetup, type BatchSetup } from '../../contract/batch-views.ts';
import { simulateBatches } from './simulate-batches.ts';

const simulate = (changes: Partial<BatchSetup>) => simulateBatches({ ...defaultBatchSetup, ...changes });

test('the sticky partitioner lets a batch fill before it moves on, as in Java', async () => {
  const { batches } = await simulate({ lingerMs: 20 });
  expect(batches.map(({ partition, recordsMs, reason }) => [partition, recordsMs.length, reason])).toEqual([
    [1, 16, 'full'],
    [1, 16, 'full'],
    [2, 16, 'lingered'],
  ]);
});

test('batches grow at linger.ms=0 only while max.in.flight holds them back', async () => {
  expect((await simulate({})).figures).toMatchObject({ requests: 48, medianWaitMs: 2 });
  const { batches } = await simulate({ maxInFlight: 1, roundTripMs: 10 });
  expect(batches[1]).toMatchObject({
    reason: 'held',
    recordsMs: { length: 10 },
    attempts: [{ sentMs: 10, endMs: 20 }],
  });
});

test.each([
  [true, 0],
  [false, 6],
])('with idempotence %s, a lost response causes %i duplicates', async (isIdempotent, duplicates) => {
  const { figures, dropped } = await simulate({ lingerMs: 5, losesResponse: true, isIdempotent });
  expect(figures).toMatchObject({ retries: 1, failed: 0, duplicates });
  expect(dropped?.log.slice(0, 2)).toMatchObject([
    { firstRecord: 1, records: 6, baseSequence: isIdempotent ? 1 : null, isDuplicate: false },
    isIdempotent ? { firstRecord: 7, baseSequence: 7, isDuplicate: false } : { firstRecord: 1, isDuplicate: true },
  ]);
});

test('with acks=0, a batch waits for the dropped connection, and nothing is retried', async () => {
  const { batches, figures, dropped } = await simulate({
    acks: 0,
    lingerMs: 5,
    compression: 'lz4',
    losesResponse: true,
    isIdempotent: false,
  });
  expect(new Set(batches.map(({ reason }) => reason))).toEqual(new Set(['lingered', 'disconnected']));
  expect(figures.retries).toBe(0);
  expect(dropped?.log.slice(0, 2).map(({ firstRecord }) => firstRecord)).toEqual([1, 7]);
});

test('lz4 shrinks full batches of orders to about 40 %', async () => {
  const { figures } = await simulate({ lingerMs: 20, compression: 'lz4' });
  expect(figures.sentBytes / figures.recordBytes).toBeCloseTo(0.4, 1);
});
