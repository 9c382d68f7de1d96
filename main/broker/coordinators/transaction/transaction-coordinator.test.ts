// Tests the transaction coordinator on an in-memory log: fencing, epochs, both transaction versions, markers and
// failover.

import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { TransactionHarness, type Producer } from './transactions.test-kit.ts';

const shortWaitMs = 200;
const fenced = { errorCode: ErrorCode.PRODUCER_FENCED };
const invalidState = { errorCode: ErrorCode.INVALID_TXN_STATE };
const concurrent = { errorCode: ErrorCode.CONCURRENT_TRANSACTIONS };
const noError = { errorCode: ErrorCode.NONE };

/** Creates a coordinator with an open transaction on one partition. */
async function withOpenTransaction(version = 2): Promise<{ harness: TransactionHarness; producer: Producer }> {
  const harness = await TransactionHarness.create();
  const producer = await harness.init();
  expect(await harness.add(producer, 'orders', 0, version)).toBe(ErrorCode.NONE);
  return { harness, producer };
}

describe('InitProducerId', () => {
  it('allocates one producer id per transactional id and bumps the epoch on each later call', async () => {
    const harness = await TransactionHarness.create();
    expect(await harness.init()).toEqual({ ...noError, producerId: 1000, producerEpoch: 0 });
    expect(await harness.init()).toEqual({ ...noError, producerId: 1000, producerEpoch: 1 });
    expect(await harness.init(null, 60_000, 'other')).toEqual({ ...noError, producerId: 1001, producerEpoch: 0 });
  });

  it('rejects an out-of-range timeout and an empty transactional id', async () => {
    const harness = await TransactionHarness.create();
    expect(await harness.init(null, 900_001)).toMatchObject({ errorCode: ErrorCode.INVALID_TRANSACTION_TIMEOUT });
    expect(await harness.init(null, 0)).toMatchObject({ errorCode: ErrorCode.INVALID_TRANSACTION_TIMEOUT });
    expect(await harness.init(null, 1000, '')).toMatchObject({ errorCode: ErrorCode.INVALID_REQUEST });
  });

  it("bumps the current producer's epoch once even if the request is retried, and fences other producers", async () => {
    const harness = await TransactionHarness.create();
    const first = await harness.init();
    const second = await harness.init(first);
    expect(second).toMatchObject({ producerEpoch: 1 });
    expect(await harness.init(first)).toMatchObject({ ...noError, producerEpoch: 1 });
    await harness.init();
    expect(await harness.init(second)).toMatchObject(fenced);
    expect(await harness.init({ producerId: 7, producerEpoch: 0 })).toMatchObject(fenced);
  });

  it('aborts an open transaction first and fences the old producer', async () => {
    const { harness, producer } = await withOpenTransaction();
    expect(await harness.init()).toMatchObject(concurrent);
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers).toEqual(['ABORT orders-0 by 1000/1 v2']);
    expect(await harness.init()).toMatchObject({ ...noError, producerEpoch: 2 });
    expect(await harness.add(producer)).toBe(ErrorCode.PRODUCER_FENCED);
    expect(await harness.end(producer, true)).toMatchObject(fenced);
  });

  it('returns a producer id that EndTxn replaces once its epoch is exhausted', async () => {
    const harness = await TransactionHarness.create();
    const { producerId } = await harness.init();
    const last = { producerId, producerEpoch: 0x7ffe };
    harness.writeEpoch(last.producerEpoch);
    await harness.failOver();
    expect(await harness.add(last)).toBe(ErrorCode.NONE);
    const next = { producerId: 1001, producerEpoch: 0 };
    expect(await harness.end(last, true)).toMatchObject({ ...noError, ...next });
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers.at(-1)).toBe('COMMIT orders-0 by 1000/32767 v2');
    expect(harness.states().at(-1)).toMatchObject({ ...next, previousProducerId: 1000 });
    // Retry the same EndTxn, as if its response had been lost.
    expect(await harness.end(last, true)).toMatchObject({ ...noError, ...next });
    expect(await harness.add(next)).toBe(ErrorCode.NONE);
    expect(await harness.end(next, true)).toMatchObject({ ...noError, producerId: 1001, producerEpoch: 1 });
  });
});

describe('EndTxn with transaction version 2', () => {
  it('writes the markers with a bumped epoch and returns the same response to a retry', async () => {
    const { harness, producer } = await withOpenTransaction();
    expect(await harness.end(producer, true)).toEqual({ ...noError, producerId: 1000, producerEpoch: 1 });
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers).toEqual(['COMMIT orders-0 by 1000/1 v2']);
    expect(await harness.state()).toBe('CompleteCommit');
    expect(await harness.end(producer, true)).toEqual({ ...noError, producerId: 1000, producerEpoch: 1 });
    expect(await harness.end(producer, false)).toMatchObject(invalidState);
    const next = { producerId: 1000, producerEpoch: 1 };
    expect(await harness.end(next, true)).toMatchObject(invalidState);
    expect(await harness.end(next, false)).toMatchObject({ ...noError, producerEpoch: 2 });
    await harness.world.runFor(shortWaitMs);
    expect(await harness.state()).toBe('CompleteAbort');
    expect(harness.markers).toHaveLength(1);
  });

  it('allows an abort but not a commit when no transaction is open', async () => {
    const harness = await TransactionHarness.create();
    const producer = await harness.init();
    expect(await harness.end(producer, true)).toMatchObject(invalidState);
    expect(await harness.end(producer, false)).toMatchObject({ ...noError, producerEpoch: 1 });
  });

  it('returns CONCURRENT_TRANSACTIONS for any epoch while the previous transaction is completing', async () => {
    const { harness, producer } = await withOpenTransaction();
    harness.leader = null;
    await harness.end(producer, true);
    expect(await harness.end({ ...producer, producerEpoch: 1 }, false)).toMatchObject(concurrent);
    expect(await harness.end(producer, true)).toMatchObject(concurrent);
    expect(await harness.add({ ...producer, producerEpoch: 1 })).toBe(ErrorCode.CONCURRENT_TRANSACTIONS);
    expect(await harness.init()).toMatchObject(concurrent);
    harness.leader = 2;
    await harness.world.runFor(shortWaitMs);
    expect(await harness.end({ ...producer, producerEpoch: 1 }, false)).toMatchObject(noError);
  });

  it('rejects a wrong producer id, epoch or transactional id', async () => {
    const { harness, producer } = await withOpenTransaction();
    const mapping = { errorCode: ErrorCode.INVALID_PRODUCER_ID_MAPPING };
    expect(await harness.end({ ...producer, producerId: 7 }, true)).toMatchObject(mapping);
    expect(await harness.end({ ...producer, producerEpoch: 5 }, true)).toMatchObject(fenced);
    expect(await harness.add(producer, 'orders', 0, 2, 'unknown')).toBe(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
  });
});

describe('EndTxn before transaction version 2', () => {
  it('keeps the producer epoch, and accepts a retry only if it repeats the same commit or abort', async () => {
    const { harness, producer } = await withOpenTransaction(0);
    expect(await harness.end(producer, true, 0)).toMatchObject(noError);
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers).toEqual(['COMMIT orders-0 by 1000/0 v0']);
    expect(await harness.end(producer, true, 0)).toMatchObject(noError);
    expect(await harness.end(producer, false, 0)).toMatchObject(invalidState);
    expect(await harness.add(producer, 'orders', 1, 0)).toBe(ErrorCode.NONE);
    expect(await harness.end(producer, false, 0)).toMatchObject(noError);
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers.at(-1)).toBe('ABORT orders-1 by 1000/0 v0');
  });

  it('returns INVALID_TXN_STATE when no transaction is open', async () => {
    const harness = await TransactionHarness.create();
    const producer = await harness.init();
    expect(await harness.end(producer, false, 0)).toMatchObject(invalidState);
  });
});

describe('transaction markers', () => {
  it.each([ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.NOT_ENOUGH_REPLICAS, null])(
    'are sent again after a failed WriteTxnMarkers request (error code %s)',
    async (code) => {
      const { harness, producer } = await withOpenTransaction();
      harness.markerCode = code;
      expect(await harness.end(producer, true)).toMatchObject(noError);
      await harness.world.runFor(shortWaitMs);
      expect(await harness.state()).toBe('PrepareCommit');
      harness.markerCode = ErrorCode.NONE;
      await harness.world.runFor(shortWaitMs);
      expect(await harness.state()).toBe('CompleteCommit');
    },
  );

  it('are skipped for deleted partitions', async () => {
    const { harness, producer } = await withOpenTransaction();
    harness.leader = 'gone';
    await harness.end(producer, true);
    await harness.world.runFor(shortWaitMs);
    expect(await harness.state()).toBe('CompleteCommit');
    expect(harness.markers).toEqual([]);
  });

  it('are abandoned after TRANSACTION_COORDINATOR_FENCED', async () => {
    const { harness, producer } = await withOpenTransaction();
    harness.markerCode = ErrorCode.TRANSACTION_COORDINATOR_FENCED;
    await harness.end(producer, true);
    await harness.world.runFor(shortWaitMs);
    const count = harness.markers.length;
    harness.markerCode = ErrorCode.NONE;
    await harness.world.runFor(1000);
    expect(harness.markers).toHaveLength(count);
  });

  it('are written by the next coordinator if the prepare record is in the log', async () => {
    const { harness, producer } = await withOpenTransaction();
    harness.markerCode = null;
    await harness.end(producer, true);
    harness.markerCode = ErrorCode.NONE;
    await harness.failOver();
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers).toEqual(['COMMIT orders-0 by 1000/1 v2']);
    expect(await harness.state()).toBe('CompleteCommit');
  });

  it('are not sent until the prepare record is committed, even after a failover', async () => {
    const { harness, producer } = await withOpenTransaction();
    harness.log.commitsAtOnce = false;
    const committed = harness.log.highWatermark;
    const request = { transactionalId: 'id', ...producer, committed: true };
    void harness.coordinator.endTransaction(request, 2);
    await harness.world.runFor(shortWaitMs);
    expect(harness.log.logEndOffset).toBe(committed + 1);
    expect(harness.markers).toEqual([]);
    await harness.failOver();
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers).toEqual([]);
    harness.log.commitsAtOnce = true;
    harness.log.commit();
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers).toEqual(['COMMIT orders-0 by 1000/1 v2']);
  });

  it('are never sent for a prepare record that the next leader does not have', async () => {
    const { harness, producer } = await withOpenTransaction();
    harness.log.commitsAtOnce = false;
    const kept = harness.log.logEndOffset;
    void harness.coordinator.endTransaction({ transactionalId: 'id', ...producer, committed: true }, 2);
    await harness.world.runFor(shortWaitMs);
    harness.log.commitsAtOnce = true;
    await harness.failOver(kept);
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers).toEqual([]);
    expect(await harness.end(producer, false)).toMatchObject(noError);
    await harness.world.runFor(shortWaitMs);
    expect(harness.markers).toEqual(['ABORT orders-0 by 1000/1 v2']);
  });
});

describe('timeouts, expiry and write failures', () => {
  it('aborts a transaction that exceeds its timeout and fences the producer', async () => {
    const harness = await TransactionHarness.create();
    const producer = await harness.init(null, 2000);
    await harness.add(producer);
    await harness.world.runFor(1500);
    expect(await harness.state()).toBe('Ongoing');
    await harness.world.runFor(2000);
    expect(await harness.state()).toBe('CompleteAbort');
    expect(harness.markers).toEqual(['ABORT orders-0 by 1000/1 v2']);
    // As in Kafka, committing the timed-out transaction fails with INVALID_TXN_STATE, not PRODUCER_FENCED. The abort
    // bumped the epoch, but EndTxn still accepts the previous epoch to allow for retries.
    expect(await harness.end(producer, true)).toMatchObject(invalidState);
    expect(await harness.add(producer)).toBe(ErrorCode.PRODUCER_FENCED);
  });

  it('bumps the epoch when a transaction times out under transaction version 0', async () => {
    const harness = await TransactionHarness.create();
    harness.transactionVersion = 0;
    const producer = await harness.init(null, 1000);
    await harness.add(producer, 'orders', 0, 0);
    await harness.world.runFor(3000);
    expect(harness.markers).toEqual(['ABORT orders-0 by 1000/1 v0']);
    expect(await harness.end(producer, true, 0)).toMatchObject(fenced);
  });

  it('expires idle transactional ids', async () => {
    const harness = await TransactionHarness.create({
      'transactional.id.expiration.ms': '5000',
      'transaction.remove.expired.transaction.cleanup.interval.ms': '1000',
    });
    await harness.init();
    const { producerId, producerEpoch } = await harness.init(null, 60_000, 'open');
    await harness.add({ producerId, producerEpoch }, 'orders', 0, 2, 'open');
    await harness.world.runFor(10_000);
    expect(harness.list().ids).toEqual(['open']);
    expect(await harness.init()).toMatchObject({ producerEpoch: 0 });
    await harness.failOver();
    expect(harness.list().ids?.sort()).toEqual(['id', 'open']);
  });

  it('expires transactional ids whose tombstones do not fit into one batch', async () => {
    const harness = await TransactionHarness.create({
      'transactional.id.expiration.ms': '5000',
      'transaction.remove.expired.transaction.cleanup.interval.ms': '10000',
    });
    for (let index = 0; index < 40; index++) await harness.init(null, 60_000, String(index).padEnd(30_000, 'x'));
    expect(harness.list().ids?.length).toBe(40);
    await harness.world.runFor(11_000);
    expect(harness.list().ids?.length).toBe(0);
  });

  it('rolls back a state change whose append fails', async () => {
    const { harness, producer } = await withOpenTransaction();
    harness.log.appendError = ErrorCode.NOT_ENOUGH_REPLICAS;
    expect(await harness.end(producer, true)).toEqual({ errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE });
    harness.log.appendError = null;
    expect(await harness.state()).toBe('Ongoing');
    expect(await harness.end(producer, true)).toMatchObject({ ...noError, producerEpoch: 1 });
  });
});

describe('transaction verification', () => {
  it('returns the partitions of an open transaction, and rejects a wrong producer id or epoch', async () => {
    const { harness, producer } = await withOpenTransaction();
    const send = (change: object) =>
      harness.world.settle(harness.coordinator.verify({ transactionalId: 'id', ...producer, ...change }));
    expect(await send({})).toMatchObject({ partitions: new Map([['orders', new Set([0])]]) });
    expect(await send({ producerEpoch: 4 })).toMatchObject(fenced);
    expect(await send({ producerId: 4 })).toMatchObject({ errorCode: ErrorCode.INVALID_PRODUCER_ID_MAPPING });
  });
});

describe('ListTransactions', () => {
  it('filters by state, producer, duration and pattern', async () => {
    const harness = await TransactionHarness.create();
    const producer = await harness.init(null, 60_000, 'shop-1');
    await harness.init(null, 60_000, 'stock-2');
    await harness.add(producer, 'orders', 0, 2, 'shop-1');
    await harness.world.runFor(5000);
    expect(harness.list().ids).toEqual(['shop-1', 'stock-2']);
    expect(harness.list({ stateFilters: ['Ongoing', 'Sleeping'] })).toEqual({
      ...noError,
      unknownStateFilters: ['Sleeping'],
      ids: ['shop-1'],
    });
    expect(harness.list({ stateFilters: ['Sleeping'] }).ids).toEqual([]);
    expect(harness.list({ producerIdFilters: [1001] }).ids).toEqual(['stock-2']);
    expect(harness.list({ durationFilter: 60_000_000 }).ids).toEqual(['stock-2']);
    expect(harness.list({ transactionalIdPattern: 's(h|t)op-.*' }).ids).toEqual(['shop-1']);
    expect(harness.list({ transactionalIdPattern: 'shop' }).ids).toEqual([]);
    expect(harness.list({ transactionalIdPattern: '(' })).toMatchObject({
      errorCode: ErrorCode.INVALID_REGULAR_EXPRESSION,
    });
  });
});

describe('a coordinator that has lost contact with the controller', () => {
  async function withoutController(roles: string) {
    const harness = await TransactionHarness.create({ 'process.roles': roles });
    const producer = await harness.init();
    harness.isLeadershipCertain = false;
    const verify = () => harness.world.settle(harness.coordinator.verify({ transactionalId: 'id', ...producer }));
    return { harness, producer, verify };
  }

  it('keeps serving transactions on a broker-only node, and its no-op records load as no transaction', async () => {
    const { harness, producer, verify } = await withoutController('broker');
    expect(await harness.add(producer)).toBe(ErrorCode.NONE);
    expect(await verify()).toEqual({ ...noError, partitions: new Map([['orders', new Set([0])]]) });
    await harness.failOver();
    expect(harness.list().ids).toEqual(['id']);
    expect(await harness.end(producer, true)).toMatchObject(noError);
  });

  it('does not confirm an open transaction from its own state once its followers have stopped replicating', async () => {
    const { harness, producer, verify } = await withoutController('broker');
    await harness.add(producer);
    harness.log.commitsAtOnce = false;
    expect(await harness.add(producer)).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    expect(await verify()).toEqual({ errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE, partitions: null });
  });

  it('reports a commit without a transaction as fatal only if it can prove that it is still the coordinator', async () => {
    const { harness, producer } = await withoutController('broker');
    expect(await harness.end(producer, true)).toMatchObject({ errorCode: ErrorCode.INVALID_TXN_STATE });
    harness.log.commitsAtOnce = false;
    expect(await harness.end(producer, true)).toMatchObject({ errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE });
  });

  it('rejects the requests on a node that is also a controller', async () => {
    const { harness, producer } = await withoutController('broker,controller');
    expect(await harness.add(producer)).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
  });
});
