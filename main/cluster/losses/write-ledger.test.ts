import { expect, test } from 'vitest';
import type { WriteReceipt } from '../../broker/contract.ts';
import { comparedBytesMax } from '../../contract/producer-views.ts';
import { atLeast, exactly, none, unknown, upTo } from '../../core/interval.ts';
import type { JournalEntry } from '../../core/journal.ts';
import type { StoredBatch } from '../inspection/stored-batches.ts';
import { WriteLedger } from './write-ledger.ts';

/** Every batch of the one partition has one record. By default, every record is different. */
const shop = { clientId: 'shop', origin: 'hidden' } as const;

function setUp({ batchBytes = 100, hasEqualRecords = false, log = [] as readonly Partial<StoredBatch>[] } = {}) {
  const state = { nowMs: 0, leader: 1, leaderEpoch: 0, replicas: [1, 2, 3], endOffset: 0, unreported: 0 };
  const ledger = new WriteLedger({
    assignmentOf: () => state,
    replicaOf: () => ({ role: 'follower', highWatermark: state.endOffset, logEndOffset: state.endOffset }),
    readBatches: (_, from) =>
      from < state.endOffset + state.unreported
        ? [
            {
              from,
              to: from + 1,
              leaderEpoch: 0,
              bytes: batchBytes,
              isIdempotent: false,
              producerId: -1,
              producerEpoch: -1,
              ids: [hasEqualRecords ? 8192 : from * 8192],
              ...log[from],
            },
          ]
        : [],
  });
  const record = (brokerId: number, entry: JournalEntry) =>
    ledger.addEvent({
      id: 'broker-1:1',
      source: `broker-${brokerId}`,
      sequence: 1,
      wallMs: 0,
      monotonicMs: (state.nowMs += 100),
      cause: null,
      entry,
    });
  const lead = (leader: number, leaderEpoch: number, logEndOffset: number) => {
    Object.assign(state, { leader, leaderEpoch, endOffset: logEndOffset });
    record(leader, { kind: 'replica.leading', topic: 'orders', partition: 0, leaderEpoch, logEndOffset });
  };
  const write = (records: number, changes: Partial<WriteReceipt> = {}, discardedRecords?: number) => {
    const [from, atMs] = [state.endOffset, (state.nowMs += 100)];
    const range = { partition: 0, from, to: (state.endOffset += records), lastFrom: from, firstMs: atMs, lastMs: atMs };
    const receipts = [{ state: 'acknowledged', ...range, isIdempotent: false, ids: null, ...changes } as const];
    const times = { timeoutMs: 30_000, connectedMs: 0, lastRequestMs: atMs };
    const connections = [
      { id: 0, acks: 1, producerId: changes.isIdempotent ? 1 : null, ...times, isConnected: true, discardedRecords },
    ];
    ledger.addReport(
      state.leader,
      {
        clientId: 'shop',
        topic: 'orders',
        acks: 1,
        failedRequests: 0,
        outcomes: [],
        receipts,
        connections,
        isConnected: true,
      },
      () => shop,
      atMs,
    );
  };
  const findHarm = (fromMs = 0) =>
    ledger.findHarm({
      fromMs,
      toMs: Infinity,
      nowMs: state.nowMs,
      topics: new Set(['orders']),
      mayLoseCommitted: true,
      isLast: true,
    });
  return { ledger, state, record, lead, write, findHarm };
}

test('losses are unknown from the death of a leader until the next one has reported its log', () => {
  const { state, record, lead, write, findHarm } = setUp();
  lead(1, 0, 0);
  write(10);
  state.nowMs += 1000;
  record(1, { kind: 'process.killed', brokerId: 1, pid: 1 });
  record(1, { kind: 'process.exited', brokerId: 1, pid: 1, code: null, signal: 'SIGKILL', wanted: true });
  expect(findHarm().lost).toEqual(unknown);
  lead(2, 1, 7);
  expect(findHarm().lost).toEqual(exactly(3));
});

test('a loss is counted although the report of a recreated topic has erased its first takeover', () => {
  const { ledger, state, lead, write, findHarm } = setUp();
  lead(1, 0, 0);
  ledger.forgetTopic('orders');
  write(10);
  const failureMs = (state.nowMs += 1000);
  lead(2, 1, 4);
  expect(findHarm(failureMs).lost).toEqual(exactly(6));
});

test('the loss of records whose receipts were released is an upper bound', () => {
  const { ledger, state, lead, write, findHarm } = setUp();
  lead(1, 0, 0);
  write(10);
  const failureMs = (state.nowMs += 120_000);
  ledger.release(failureMs, Infinity);
  lead(2, 1, 4);
  expect(findHarm(failureMs)).toMatchObject({ lost: upTo(6), clients: [] });
});

test('nothing is lost if two takeovers are reported in reverse order', () => {
  const { state, lead, write, findHarm } = setUp();
  lead(2, 1, 10);
  lead(1, 0, 4);
  write(6);
  Object.assign(state, { leader: 2, leaderEpoch: 1 });
  expect(findHarm().lost).toEqual(none);
});

test.each([
  [1000, ['shop']],
  [50_000, []],
])('if the only producer was idle for %i ms, the suspects for an unreported write are %j', (idleMs, suspects) => {
  const { state, record, lead, write, findHarm } = setUp();
  lead(1, 0, 0);
  write(10);
  const failureMs = (state.nowMs += idleMs);
  state.unreported = 1;
  record(1, { kind: 'process.killed', brokerId: 1, pid: 1 });
  record(1, { kind: 'process.exited', brokerId: 1, pid: 1, code: null, signal: 'SIGKILL', wanted: true });
  state.unreported = 0;
  lead(2, 1, 10);
  const harmed = findHarm(failureMs).clients.filter(({ lost }) => lost.most !== 0);
  expect(harmed.map(({ clientId }) => clientId)).toEqual(suspects);
});

test('a removed leader discards the acknowledged records that its successor lacks', () => {
  const { ledger, state, lead, write } = setUp();
  lead(1, 0, 0);
  write(17);
  lead(2, 1, 15);
  ledger.closeReplica(1, 'orders-0');
  expect(ledger.takeDiscards()).toEqual([]);
  state.replicas = [2, 3];
  expect(ledger.takeDiscards()).toMatchObject([{ brokerId: 1, from: 17, to: 15 }]);
  expect(ledger.takeDiscards()).toEqual([]);
});

test.each([
  [100, none, []],
  [comparedBytesMax / 4, atLeast(0), ['bytes']],
])('with batches of %i bytes after a failed write, the duplicates are %o', (batchBytes, duplicated, limits) => {
  const { lead, write, findHarm } = setUp({ batchBytes });
  lead(1, 0, 0);
  write(1, { state: 'failed' });
  write(10);
  expect(findHarm()).toMatchObject({ duplicated, limits });
});

test.each(['late', 'uncertain', 'failed', 'unanswered'] as const)(
  'an earlier %s write of equal records counts for a failure only if it cannot have been retried before',
  (doubt) => {
    const countDuplicates = (writesBetween: number) => {
      const { state, lead, write, findHarm } = setUp({ hasEqualRecords: true });
      lead(1, 0, 0);
      write(5);
      write(1, { state: doubt });
      write(1, { state: doubt, firstMs: state.nowMs });
      if (writesBetween > 0) write(writesBetween);
      const failureMs = (state.nowMs += 2000);
      write(10);
      return findHarm(failureMs).duplicated;
    };
    expect([0, 1, 2, 9].map(countDuplicates)).toEqual([upTo(2), upTo(1), none, none]);
  },
);

test('a loss belongs to the period of its election, even if the new leader recorded its takeover first', () => {
  const { state, record, lead, write, findHarm } = setUp();
  lead(1, 0, 0);
  write(10);
  lead(2, 1, 4);
  const election = { topic: 'orders', partition: 0, leader: 2, previousLeader: 1, leaderEpoch: 1 };
  record(3, { kind: 'partition.leaderElected', ...election, inSyncReplicas: [2, 3], unclean: false });
  expect([findHarm(state.nowMs - 1).lost, findHarm(state.nowMs + 1).lost]).toEqual([exactly(6), none]);
});

test('records that a broker discarded as a retry may be lost, but only in the period of their write', () => {
  const { state, lead, write, findHarm } = setUp();
  lead(1, 0, 0);
  write(3, { isIdempotent: true }, 3);
  expect(findHarm()).toMatchObject({ lost: upTo(3), clients: [{ clientId: 'shop', lost: upTo(3) }] });
  expect(findHarm(state.nowMs + 1).lost).toEqual(none);
});

test.each([
  ['abort', 'commit', none],
  ['commit', 'abort', none],
  ['commit', 'commit', exactly(1)],
  ['commit', null, upTo(1)],
] as const)('two copies in transactions that end with %s and %s are %j duplicates', (first, second, duplicated) => {
  const producer = { isIdempotent: true, producerId: 1 };
  const data = (id: number) => ({ ...producer, transaction: 'records', ids: [id * 8192] }) as const;
  const marker = (transaction: 'commit' | 'abort') => ({ ...producer, transaction, ids: [] });
  const log = [data(1), data(2), marker('commit'), data(3), marker(first), data(3), second ? marker(second) : data(4)];
  const { state, lead, write, findHarm } = setUp({ log });
  lead(1, 0, 0);
  for (const [offset, { transaction }] of log.entries()) {
    if (transaction !== 'records') state.endOffset += 1;
    else write(1, { isIdempotent: true, transactionalId: 'count', state: offset === 3 ? 'failed' : 'acknowledged' });
  }
  expect(findHarm()).toMatchObject({ duplicated, lost: none });
});
