import { expect, test } from 'vitest';
import type { ProducerReport, WriteOutcome } from '../../broker/contract.ts';
import { maxRememberedProducers } from '../../contract/producer-views.ts';
import { measurePause } from '../../contract/write-gaps.ts';
import { atLeast, between, unknown, upTo } from '../../core/interval.ts';
import { maxObservedProducers } from '../../core/clients/own-clients.ts';
import { ownedByDemo } from '../../contract/ownership.test-kit.ts';
import { ServiceDirectory } from '../services/service-directory.ts';
import { KnownProducers } from './known-producers.ts';

type Sent = Partial<WriteOutcome>;
type Changes = Partial<ProducerReport> & { readonly sent?: readonly Sent[] };

/** Partition 0 of `orders` is led by broker 1, and partition 1 by broker 2. */
function setUp({ isFrozen = false, directory = new ServiceDirectory() } = {}) {
  const leaders = [1, 2];
  const down = new Set<number>();
  const producers = new KnownProducers(
    {
      assignmentOf: (_, partition) => {
        const leader = leaders[partition];
        return leader === undefined ? undefined : { leader, leaderEpoch: 0, replicas: [1, 2, 3] };
      },
      ownership: () => ({ owned: ownedByDemo() }),
      replicaOf: () => undefined,
      readBatches: () => null,
      isReachable: (brokerId) => brokerId >= 0 && !down.has(brokerId),
      isAlive: (brokerId) => isFrozen || !down.has(brokerId),
      isHealthy: (brokerId) => !down.has(brokerId),
      isRefusing: () => !isFrozen,
      hasClientFault: () => false,
    },
    directory,
  );
  let connectedMs: number | undefined;
  const at = (nowMs: number) => producers.update(nowMs)[0];
  const apply = (monotonicMs: number, brokerId: number, changes: Partial<Parameters<KnownProducers['apply']>[1]>) =>
    producers.apply(brokerId, { monotonicMs, producers: [], removedReplicas: [], ...changes });
  const send = (atMs: number, brokerId: number, { sent = [], ...changes }: Changes) => {
    const plain = { kind: 'accepted', connectionId: 0, partition: 0, records: 1, error: null, ids: null } as const;
    const times = { receivedMs: atMs, atMs };
    const outcomes = sent.map((each) => ({ ...plain, ...times, isFirstError: 'error' in each, ...each }));
    const failedRequests = outcomes.filter(({ isFirstError }) => isFirstError).length;
    const client = { clientId: 'checkout', topic: 'orders', acks: -1, isConnected: true };
    if (sent.length > 0) connectedMs ??= atMs;
    const connection = { id: 0, acks: changes.acks ?? -1, producerId: null, timeoutMs: 30_000, lastRequestMs: atMs };
    const connections = [{ ...connection, connectedMs: connectedMs ?? atMs, isConnected: changes.isConnected ?? true }];
    apply(atMs, brokerId, {
      producers: [{ ...client, connections, failedRequests, outcomes, receipts: [], ...changes }],
    });
  };
  const report = (nowMs: number, brokerId: number, changes: Changes) => {
    send(nowMs, brokerId, changes);
    return at(nowMs);
  };
  const writeSteadily = () => {
    for (let nowMs = 100; nowMs <= 1000; nowMs += 100) {
      report(nowMs, 1, { sent: [{ records: 5 }] });
      report(nowMs, 2, { sent: [{ records: 5, partition: 1 }] });
    }
  };
  /** Broker 1 fails after a second of steady writes, and broker 2 takes over. */
  const failOver = () => {
    writeSteadily();
    down.add(1);
    at(1000);
    leaders[0] = 2;
  };
  const costs = () => {
    const { gaps, ...others } = producers.findCosts(0, Infinity);
    return { ...others, pauses: gaps.map(({ gap, scope }) => ({ ...gap, scope, durationMs: measurePause(gap) })) };
  };
  return { producers, leaders, down, at, send, report, writeSteadily, failOver, costs };
}

const refusal = (ids: number[]): Sent => ({
  kind: 'retriable',
  error: 'NOT_ENOUGH_REPLICAS',
  records: ids.length,
  ids,
});

test('a steady producer is blocked from the death of its leader until the new leader acknowledges a write', () => {
  const { leaders, down, at, report, writeSteadily } = setUp();
  writeSteadily();
  expect(at(1000)).toMatchObject({ blockedMs: 0, partitions: [0, 1] });
  down.add(1);
  at(1000);
  expect(report(2000, 2, { sent: [{ partition: 1 }] })?.blockedMs).toBe(1000);
  leaders[0] = 2;
  expect(at(2500)?.blockedMs).toBe(1500);
  expect(report(2800, 2, { sent: [{}] })).toMatchObject({ blockedMs: 0 });
});

test('a producer stays blocked until its request to a frozen leader times out', () => {
  const { leaders, down, at, report, writeSteadily } = setUp({ isFrozen: true });
  writeSteadily();
  down.add(1);
  at(1000);
  leaders[0] = 2;
  expect(report(40_000, 2, { sent: [{ partition: 1 }] })?.blockedMs).toBe(39_000);
  expect(report(61_000, 2, { sent: [{}] })).toMatchObject({ blockedMs: 0 });
});

test('the producers of a deleted topic are not listed for a new topic with the same name', () => {
  const { producers, at, writeSteadily } = setUp();
  writeSteadily();
  producers.forgetTopic('payments');
  expect(at(1000)).toBeDefined();
  producers.forgetTopic('orders');
  expect(at(1000)).toBeUndefined();
});

test('a producer that has exited, or has not written for a while, is not blocked by the death of a leader', () => {
  const exited = setUp();
  exited.report(100, 1, { sent: [{ partition: 0 }], isConnected: false });
  const silent = setUp();
  silent.report(100, 1, { sent: [{ partition: 0 }] });
  for (const [{ down, at }, killMs] of [
    [exited, 200],
    [silent, 9000],
  ] as const) {
    down.add(1);
    at(killMs);
    expect(at(killMs + 2000)).toMatchObject({ blockedMs: 0 });
  }
});

test('a block ends when the producer exits during the outage', () => {
  const { down, at, report, writeSteadily } = setUp();
  writeSteadily();
  down.add(1);
  at(1000);
  at(1900);
  expect(report(2000, 2, { isConnected: false })).toMatchObject({ blockedMs: 0 });
  expect(at(70_000)).toBeUndefined();
});

test('retriable errors block a producer until the last error, if no write ever succeeds', () => {
  const { at, report, costs } = setUp();
  const failure = { sent: [refusal([1])] };
  report(100, 1, failure);
  expect(report(1100, 1, failure)).toMatchObject({
    blockedMs: 1000,
    failedRequests: 2,
    lastError: 'NOT_ENOUGH_REPLICAS',
  });
  expect(at(9000)).toMatchObject({ blockedMs: 0 });
  expect(costs().pauses).toMatchObject([{ hasEnded: false, durationMs: atLeast(1000) }]);
});

test('the rate adds up the records of all brokers, and the demo workload is not listed', () => {
  const { report } = setUp();
  expect(report(0, 1, { clientId: 'highwater-demo', sent: [{ partition: 0 }] })).toBeUndefined();
  expect(report(0, 1, { sent: [{ records: 7, partition: 0 }] })?.recordsPerSecond).toBeNull();
  report(500, 1, { sent: [{ records: 30, partition: 0 }] });
  expect(report(1000, 2, { sent: [{ records: 20, partition: 1 }] })?.recordsPerSecond).toBe(50);
});

test('reports a replaced leader that still acknowledges writes, until the producer finds the new one', () => {
  const { leaders, at, report, writeSteadily } = setUp();
  writeSteadily();
  leaders[0] = 2;
  expect(at(1050)?.staleLeaders).toBeUndefined();
  expect(report(1100, 1, { acks: 1, sent: [{}] })?.staleLeaders).toEqual([{ partition: 0, brokerId: 1 }]);
  expect(report(1200, 2, { acks: 1, sent: [{}] })?.staleLeaders).toBeUndefined();
});

test('a late acknowledgement from a replaced leader puts no record at risk with acks=all', () => {
  const { leaders, report, writeSteadily } = setUp();
  writeSteadily();
  leaders[0] = 2;
  expect(report(1100, 1, { sent: [{}] })?.staleLeaders).toBeUndefined();
});

test('a producer has paused if its only broker closed the connection and then restarted', () => {
  const { down, at, report, costs } = setUp();
  for (let nowMs = 100; nowMs <= 1000; nowMs += 100) report(nowMs, 1, { sent: [{}] });
  report(1050, 1, { isConnected: false });
  down.add(1);
  at(1100);
  down.delete(1);
  const connection = { id: 0, acks: -1, producerId: null, timeoutMs: 30_000, isConnected: true };
  report(2000, 1, { sent: [{}], connections: [{ ...connection, connectedMs: 1050, lastRequestMs: 2000 }] });
  expect(costs().pauses).toMatchObject([{ scope: 'partition', durationMs: { least: 900, most: 1000 } }]);
});

test('a block that returns after its deadline continues the wait that the result measures', () => {
  const { at, report, writeSteadily, costs } = setUp();
  writeSteadily();
  report(1100, 1, { sent: [refusal([1])] });
  expect(at(20_000)?.blockedMs).toBe(0);
  const { blockedMs } = report(21_100, 1, { sent: [refusal([1])] }) ?? {};
  expect([blockedMs, costs().pauses[0]?.durationMs.least]).toEqual([20_000, 20_000]);
});

test('the history keeps a producer that has exited until its topic is deleted', () => {
  const { producers, at, report } = setUp();
  report(100, 1, { sent: [{ kind: 'rejected', error: 'MESSAGE_TOO_LARGE', records: 4 }] });
  report(200, 1, { sent: [{ records: 2, partition: 0 }] });
  report(300, 2, { sent: [{ records: 3, partition: 1 }] });
  report(9000, 2, { isConnected: false });
  expect(at(100_000)).toBeUndefined();
  expect(producers.history.view().producers).toMatchObject([
    {
      records: 5,
      failedRequests: 1,
      rejectedRecords: 4,
      lastSentMs: 300,
      lastError: { name: 'MESSAGE_TOO_LARGE', atMs: 100 },
    },
  ]);
  producers.forgetTopic('orders');
  expect(producers.history.view()).toEqual({ producers: [], isTruncated: false });
});

test('a full history drops the producer that has been silent for the longest time', () => {
  const { producers, send } = setUp();
  const write = (clientId: string) => send(0, 1, { clientId, sent: [{}] });
  for (let index = 0; index < maxRememberedProducers; index++) write(`client-${index}`);
  write('client-0');
  write('new');
  const { producers: kept, isTruncated } = producers.history.view();
  expect([kept.length, isTruncated]).toEqual([maxRememberedProducers, true]);
  expect(kept.map(({ clientId }) => clientId).filter((id) => /^(client-[01]|new)$/.test(id))).toEqual([
    'client-0',
    'new',
  ]);
});

test('a failover is a gap between two acknowledgements, with the usual interval before it', () => {
  const { at, report, failOver, costs } = setUp();
  failOver();
  expect(at(5000)).toMatchObject({ blockedMs: 4000, isBlockAssumed: true });
  report(5100, 2, { sent: [{}] });
  expect(costs().pauses).toMatchObject([
    { fromMs: 1000, toMs: 5100, usualIntervalMs: 100, durationMs: between(4000, 4100) },
  ]);
});

test('a gap of the usual length is only an upper bound', () => {
  const { report, leaders, costs } = setUp();
  for (const nowMs of [0, 2500, 5000]) report(nowMs, 1, { sent: [{}] });
  leaders[0] = 2;
  report(7600, 2, { sent: [{}] });
  expect(costs().pauses).toMatchObject([{ usualIntervalMs: 2500, durationMs: upTo(2600) }]);
});

test('a producer that turns to another partition for a while has no gap', () => {
  const { report, costs } = setUp();
  for (let nowMs = 0; nowMs < 9000; nowMs += 100) {
    const partition = Math.floor(nowMs / 3000) % 2;
    report(nowMs, partition + 1, { sent: [{ partition }] });
  }
  expect(costs().pauses).toEqual([]);
});

test('a silence on all partitions is no pause without an obstacle', () => {
  const { report, writeSteadily, costs } = setUp();
  writeSteadily();
  report(4000, 1, { sent: [{}] });
  expect(costs().pauses).toEqual([]);
});

test('the gap of a producer that dies of an error has no end, until its client id writes again', () => {
  const { at, report, failOver, costs } = setUp();
  failOver();
  const error = 'OUT_OF_ORDER_SEQUENCE_NUMBER';
  report(2000, 2, { sent: [{ kind: 'retriable', error }], isConnected: false });
  expect(at(100_000)).toBeUndefined();
  expect(costs().pauses).toMatchObject([{ hasEnded: false, lastError: error, durationMs: unknown }]);
  report(101_000, 2, { sent: [{}] });
  expect(costs().pauses).toMatchObject([{ hasEnded: true, fromMs: 1000, toMs: 101_000 }]);
});

test('an acknowledgement that a frozen broker reports late shortens the gap that contains it', () => {
  const { report, failOver, costs } = setUp({ isFrozen: true });
  failOver();
  report(5000, 2, { sent: [{}] });
  report(9000, 1, { sent: [{ receivedMs: 1400, atMs: 1400 }] });
  expect(costs().pauses).toMatchObject([{ fromMs: 1400, durationMs: between(3500, 3600) }]);
});

test('an acknowledgement from before a freeze does not end the gap that the freeze caused', () => {
  const { at, report, down, writeSteadily, costs } = setUp({ isFrozen: true });
  writeSteadily();
  down.add(1);
  at(1100);
  down.delete(1);
  report(4000, 1, { sent: [{ receivedMs: 1050, atMs: 1050 }] });
  expect(costs().pauses).toMatchObject([{ fromMs: 1050, hasEnded: false }]);
});

test('an acknowledgement that the client may have missed lowers only the lower bound', () => {
  const { report, failOver, costs } = setUp();
  failOver();
  report(2000, 1, { sent: [{ kind: 'abandoned', isStored: true, mayBeUnread: true }] });
  report(5000, 2, { sent: [{}] });
  expect(costs().pauses).toMatchObject([{ durationMs: between(2900, 4000) }]);
});

test('a record counts as retried once, however often it is rejected and however it is batched', () => {
  const { report, writeSteadily, costs } = setUp();
  writeSteadily();
  report(1100, 1, { sent: [refusal([1]), refusal([2])] });
  report(2100, 1, { sent: [refusal([1, 2, 3])] });
  report(3100, 1, { sent: [{ records: 4, ids: [1, 2, 3, 4] }] });
  expect(costs()).toMatchObject({
    pauses: [{ fromMs: 1000, durationMs: between(2000, 2100) }],
    rejections: [
      { requests: 2, retried: 2, unconfirmed: 0, final: 0 },
      { requests: 1, retried: 1, unconfirmed: 0, final: 0 },
    ],
  });
});

test('a record with a retriable error that is never sent again is not counted as retried', () => {
  const { at, report, costs } = setUp();
  report(100, 1, { sent: [refusal([1, 2])] });
  report(200, 1, { sent: [{ records: 2, ids: [2, 3] }] });
  for (const nowMs of [5000, 100_000]) {
    at(nowMs);
    expect(costs().rejections).toMatchObject([{ retried: 1, unconfirmed: 1 }]);
  }
});

test.each([
  [false, 0],
  [true, 19_000],
])('if the lost leader is frozen (%s), a silent producer is assumed to be blocked for %i ms', (isFrozen, blockedMs) => {
  const { at, failOver } = setUp({ isFrozen });
  failOver();
  expect(at(20_000)?.blockedMs).toBe(blockedMs);
});

test('a record counts as retried if the new leader reports its retry before the old one reports its rejection', () => {
  const { at, report, costs } = setUp();
  report(200, 2, { sent: [{ ids: [1] }] });
  report(250, 1, { sent: [{ ...refusal([1]), atMs: 120 }] });
  expect(at(1000)?.blockedMs).toBe(0);
  at(9000);
  expect(costs()).toMatchObject({ pauses: [], rejections: [{ retried: 1, unconfirmed: 0 }] });
});

test('a record that is sent again but never accepted counts as rejected in every view, until it is accepted', () => {
  const { producers, at, report, costs } = setUp();
  for (const nowMs of [100, 1000, 3000]) report(nowMs, 1, { sent: [refusal([1, 2])] });
  const countsAt = (nowMs: number) => [
    at(nowMs)?.rejectedRecords,
    producers.history.view().producers[0]?.rejectedRecords,
    costs().rejections[0]?.unconfirmed,
    costs().rejections[0]?.retried,
  ];
  expect(countsAt(8000)).toEqual([2, 2, 2, 0]);
  report(9000, 1, { sent: [{ ids: [2] }] });
  expect(countsAt(9000)).toEqual([1, 1, 1, 1]);
  expect([at(9000), ...producers.history.view().producers].map((each) => each?.unconfirmedRecords)).toEqual([1, 1]);
  expect(countsAt(100_000)).toEqual([undefined, 1, 1, 1]);
});

test('a retry that is stored just before its producer exits does not count as rejected', () => {
  const { producers, at, report } = setUp();
  for (const nowMs of [100, 300]) report(nowMs, 1, { sent: [refusal([1, 2])] });
  report(700, 1, { sent: [{ kind: 'abandoned', ids: [1], isStored: true }], isConnected: false });
  for (const nowMs of [5000, 100_000]) {
    at(nowMs);
    expect(producers.history.view().producers).toMatchObject([{ rejectedRecords: 1 }]);
  }
});

test('the costs are incomplete once there are more producers than the account follows', () => {
  const { send, costs } = setUp();
  for (let index = 0; index < maxObservedProducers; index++)
    send(100, 1, { clientId: `client-${index}`, sent: [refusal([1])] });
  expect([costs().isComplete, costs().rejections.length]).toEqual([true, maxObservedProducers]);
  send(200, 1, { clientId: 'one-more', sent: [refusal([1])] });
  expect(costs().isComplete).toBe(false);
});

test('a block is only an upper bound once no broker has seen the producer wait for a while', () => {
  const { at, down, report, writeSteadily } = setUp({ isFrozen: true });
  writeSteadily();
  report(1400, 1, { sent: [{ kind: 'waiting' }] });
  down.add(1);
  expect([at(2000)?.isBlockAssumed, at(30_000)?.isBlockAssumed]).toEqual([undefined, true]);
});

test('a request that is served after its producer has exited does not extend the pause', () => {
  const { report, writeSteadily, costs } = setUp();
  writeSteadily();
  report(4100, 1, { sent: [{ kind: 'waiting', receivedMs: 1100 }] });
  report(4200, 1, { sent: [{ kind: 'abandoned', receivedMs: 1100 }], isConnected: false });
  report(18_000, 1, { sent: [{ kind: 'abandoned', receivedMs: 3000 }], isConnected: false });
  expect(costs().pauses).toMatchObject([{ durationMs: atLeast(3000) }]);
});

test('a rare producer has an average rate between its writes, until its next write is overdue', () => {
  const { report, at } = setUp();
  for (const nowMs of [0, 5000, 10_000]) report(nowMs, 1, { sent: [{ records: 30 }] });
  expect(at(14_000)).toMatchObject({ recordsPerSecond: 0, averagePerSecond: 6 });
  expect(at(20_000)?.averagePerSecond).toBeUndefined();
});

test.each([true, false])('the batches of a producer show whether it is idempotent (%s)', (isIdempotent) => {
  const range = { partition: 0, from: 0, to: 1, lastFrom: 0, firstMs: 0, lastMs: 0 };
  const receipts = [{ ...range, state: 'acknowledged', ids: null, isIdempotent } as const];
  expect(setUp().report(0, 1, { sent: [{}], receipts })).toMatchObject({ isIdempotent });
});

test('producers that have exited make room for a new one', () => {
  const { producers, send, costs } = setUp();
  for (let index = 0; index < 1200; index++)
    send(100, 1, { clientId: `test-${index}`, sent: [{}], isConnected: false });
  send(200, 1, { sent: [{}] });
  expect(producers.update(200).map(({ clientId }) => clientId)).toContain('checkout');
  expect(costs().isComplete).toBe(true);
});

test('a connection that closed before its lookup is a finished command, unless its producer id is known', () => {
  const directory = new ServiceDirectory();
  const { producers, send, at } = setUp({ directory });
  const program = { name: 'shop', file: 'shop.py', identity: 'shop' };
  for (const [id, producerId] of [5, 5, null].entries()) {
    const [socketId, times] = [String(id), { connectedMs: 100, lastRequestMs: 100, timeoutMs: 30_000 }];
    const connection = directory.open(1, socketId, 'rdkafka', 100);
    connection.writtenTopics.add('orders');
    const connections = [{ id, socketId, acks: -1, producerId, isConnected: id === 0, ...times }];
    send(100, 1, { clientId: 'rdkafka', connections, sent: [{ connectionId: id }] });
    directory.setOwner(
      connection,
      id === 0 ? { kind: 'process', pid: 7, startTime: '', program } : { kind: 'missing' },
      100,
    );
  }
  at(20_000);
  expect(producers.listServiceWrites().map((each) => [each.service, each.isFinishedCommand])).toEqual([
    [undefined, true],
    ['shop', undefined],
  ]);
  expect(directory.findSender(1, '1', 'rdkafka').origin).toMatchObject({ service: 'shop' });
});
