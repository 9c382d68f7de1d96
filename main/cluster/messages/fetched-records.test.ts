import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { batchesIn } from '../../wire/records/record-batch.ts';
import { type FetchedRecords, Leftovers } from './fetched-records.ts';
import { transactionsIn } from './transactions.ts';

/** Offsets 0 and 2 are transactions of one producer, and 1 and 3 are their markers. The first one was aborted. */
function twoTransactions(lastStableOffset: number): FetchedRecords {
  const record = { key: Buffer.alloc(4), value: Buffer.alloc(6), headers: [], timestamp: 1 };
  const producer = { producerId: 7, producerEpoch: 0, baseSequence: 0, isTransactional: true };
  const batches = [0, 1, 2, 3].map((baseOffset) =>
    buildBatch({ ...producer, baseOffset, isControl: baseOffset % 2 === 1 }, [record]),
  );
  const abortedTransactions = [{ producerId: 7, firstOffset: 0 }];
  return { partition: 0, records: Buffer.concat(batches), bounds: null, lastStableOffset, abortedTransactions };
}

function setUp() {
  const world = new SimulatedWorld({ seed: 1 });
  return { world, leftovers: new Leftovers(world.runtimeFor(1).clock) };
}

test('leftovers after an abort marker do not mark later transactions as aborted', () => {
  const { leftovers } = setUp();
  leftovers.keep('log', 2, twoTransactions(4));
  const kept = leftovers.take('log', 2) ?? expect.unreachable();
  const transactions = transactionsIn(kept);
  const states = [...batchesIn(kept.records)].map((batch) => transactions.stateOf(batch, batch.lastOffset));
  expect(states).toEqual(['committed', 'committed']);
});

test('leftovers with an open transaction are not kept', () => {
  const { leftovers } = setUp();
  leftovers.keep('log', 2, twoTransactions(2));
  expect(leftovers.take('log', 2)).toBeNull();
});

test('leftovers are returned only at the same offset, and expire', async () => {
  const { world, leftovers } = setUp();
  leftovers.keep('log', 2, twoTransactions(4));
  expect(leftovers.take('log', 3)).toBeNull();
  await world.runFor(61_000);
  expect(leftovers.take('log', 2)).toBeNull();
});
