import { expect, test } from 'vitest';
import type { ProducerReport, WriteOutcome } from '../../broker/contract.ts';
import { maxRememberedProducers } from '../../contract/producer-views.ts';
import { findPauses } from '../../contract/waits.ts';
import { atLeast, between, exactly, upTo } from '../../core/interval.ts';
import { maxObservedProducers } from '../../core/own-clients.ts';
import { KnownProducers } from './known-producers.ts';

type Sent = Partial<WriteOutcome>;
type Changes = Partial<ProducerReport> & { readonly sent?: readonly Sent[] };

/** Partition 0 of `orders` is led by broker 1, and partition 1 by broker 2. The wall clock equals the monotonic clock. */
function setUp({ software = 'librdkafka', acks = -1, isFrozen = false } = {}) {
  const leaders = [1, 2];
  const down = new Set<number>();
  const producers = new KnownProducers({
    assignmentOf: (_, partition) => {
      const leader = leaders[partition];
      return leader === undefined ? undefined : { leader, leaderEpoch: 0, replicas: [1, 2, 3] };
    },
    replicaOf: () => undefined,
    readBatches: () => null,
    isReachable: (brokerId) => brokerId >= 0 && !down.has(brokerId),
    isRefusing: () => !isFrozen,
  });
  const at = (nowMs: number) => producers.update(nowMs)[0];
  const apply = (monotonicMs: number, brokerId: number, changes: Partial<Parameters<KnownProducers['apply']>[1]>) =>
    producers.apply(brokerId, { monotonicMs, producers: [], removedReplicas: [], ...changes }, monotonicMs);
  const send = (atMs: number, brokerId: number, { sent = [], ...changes }: Changes) => {
    const plain = { kind: 'accepted', partition: 0, records: 1, error: null, ids: null } as const;
    const times = { createdWallMs: atMs, receivedMs: atMs, atMs };
    const outcomes = sent.map((each) => ({ ...plain, ...times, isFirstError: 'error' in each, ...each }));
    const failedRequests = outcomes.filter(({ isFirstError }) => isFirstError).length;
    const client = { clientId: 'checkout', topic: 'orders', acks, software, isConnected: true };
    apply(atMs, brokerId, { producers: [{ ...client, failedRequests, outcomes, receipts: [], ...changes }] });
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
  const lookUp = (...timesMs: number[]) => {
    for (const lookupMs of timesMs)
      apply(lookupMs, 2, { producers: [{ clientId: 'checkout', topic: 'orders', lookupMs }] });
  };
  const costs = () => {
    const { blocks, ...others } = producers.findCosts(0, Infinity);
    return { ...others, pauses: findPauses(blocks.flatMap(({ waits }) => waits)) };
  };
  return { producers, leaders, down, at, send, report, writeSteadily, failOver, lookUp, costs };
}

const refusal = (ids: number[], createdWallMs: number): Sent => ({
  kind: 'retriable',
  error: 'NOT_ENOUGH_REPLICAS',
  records: ids.length,
  ids,
  createdWallMs,
});

test('a steady producer is blocked from the death of its leader until the new leader acknowledges a write', () => {
  const { leaders, down, at, report, writeSteadily } = setUp();
  writeSteadily();
  expect(at(1000)).toMatchObject({ blockedMs: 0, lastBlockedMs: null, partitions: [0, 1] });
  down.add(1);
  at(1000);
  expect(report(2000, 2, { sent: [{ partition: 1 }] })?.blockedMs).toBe(1000);
  leaders[0] = 2;
  expect(at(2500)?.blockedMs).toBe(1500);
  expect(report(2800, 2, { sent: [{ createdWallMs: 1000 }] })).toMatchObject({ blockedMs: 0, lastBlockedMs: 1800 });
});

test('a producer stays blocked until its request to a frozen leader times out', () => {
  const { leaders, down, at, report, writeSteadily } = setUp({ isFrozen: true });
  writeSteadily();
  down.add(1);
  at(1000);
  leaders[0] = 2;
  expect(report(40_000, 2, { sent: [{ partition: 1 }] })?.blockedMs).toBe(39_000);
  expect(report(61_000, 2, { sent: [{ createdWallMs: 1000 }] })).toMatchObject({ blockedMs: 0, lastBlockedMs: 60_000 });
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
    expect(at(killMs + 2000)).toMatchObject({ blockedMs: 0, lastBlockedMs: null });
  }
});

test('a block ends when the producer exits during the outage', () => {
  const { down, at, report, writeSteadily } = setUp();
  writeSteadily();
  down.add(1);
  at(1000);
  at(1900);
  expect(report(2000, 2, { isConnected: false })).toMatchObject({ blockedMs: 0, lastBlockedMs: 900 });
  expect(at(70_000)).toBeUndefined();
});

test('retriable errors block a producer until the last error, if no write ever succeeds', () => {
  const { at, report } = setUp();
  const failure = { sent: [refusal([1], 100)] };
  report(100, 1, failure);
  expect(report(1100, 1, failure)).toMatchObject({
    blockedMs: 1000,
    failedRequests: 2,
    lastError: 'NOT_ENOUGH_REPLICAS',
  });
  expect(at(9000)).toMatchObject({ blockedMs: 0, lastBlockedMs: 1000 });
});

test('the rate adds up the records of all brokers, and the demo workload is not listed', () => {
  const { report } = setUp();
  expect(report(0, 1, { clientId: 'highwater-demo', sent: [{ partition: 0 }] })).toBeUndefined();
  expect(report(0, 1, { sent: [{ records: 7, partition: 0 }] })?.recordsPerSecond).toBeNull();
  report(500, 1, { sent: [{ records: 30, partition: 0 }] });
  expect(report(1000, 2, { sent: [{ records: 20, partition: 1 }] })?.recordsPerSecond).toBe(50);
});

test('a short block after a resume does not replace the longest block of the failure, but the next failure does', () => {
  const { leaders, down, at, report, writeSteadily } = setUp();
  writeSteadily();
  down.add(1);
  at(1000);
  leaders[0] = 2;
  down.delete(1);
  report(30_000, 1, { sent: [{ createdWallMs: 1000 }] });
  report(30_100, 1, { sent: [refusal([1], 30_100)] });
  expect(report(31_100, 2, { sent: [{ partition: 0 }] })?.lastBlockedMs).toBe(29_000);
  report(31_200, 2, { sent: [{ partition: 0 }] });
  down.add(2);
  at(31_200);
  leaders[0] = 1;
  expect(report(32_000, 1, { sent: [{ createdWallMs: 31_200 }] })?.lastBlockedMs).toBe(800);
});

test('reports a replaced leader that still acknowledges writes, until the producer finds the new one', () => {
  const { leaders, at, report, writeSteadily } = setUp();
  writeSteadily();
  leaders[0] = 2;
  expect(at(1050)?.staleLeaders).toBeUndefined();
  expect(report(1100, 1, { sent: [{ partition: 0 }] })?.staleLeaders).toEqual([{ partition: 0, brokerId: 1 }]);
  expect(report(1200, 2, { sent: [{ partition: 0 }] })?.staleLeaders).toBeUndefined();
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

test('a producer with nothing to send during an outage has no pause', () => {
  const { at, report, failOver, costs } = setUp();
  failOver();
  expect(at(5000)).toMatchObject({ blockedMs: 4000, isBlockAssumed: true });
  expect(report(12_800, 2, { sent: [{ createdWallMs: 12_790 }] })).toMatchObject({ blockedMs: 0, lastBlockedMs: null });
  expect(costs().pauses).toEqual([]);
});

test('the pause is an interval if a steady producer may have dropped its oldest records', () => {
  const { report, failOver, costs } = setUp();
  failOver();
  report(12_000, 2, { sent: [{ createdWallMs: 9000 }] });
  expect(costs().pauses).toMatchObject([{ fromMs: 1000, toMs: 12_000, durationMs: between(3000, 11_000) }]);
});

test('timestamps that the application has set in the past do not make a pause', () => {
  const { report, costs } = setUp();
  for (const nowMs of [100_000, 100_100]) report(nowMs, 1, { sent: [{ createdWallMs: nowMs - 60_000 }] });
  expect(costs().pauses).toEqual([]);
});

test('a client that stamps each attempt again is paused from its first search for the new leader', () => {
  const { report, failOver, lookUp, costs } = setUp({ software: 'sarama' });
  failOver();
  lookUp(4000, 4300, 4900, 6100);
  report(8500, 2, { sent: [{}] });
  expect(costs().pauses).toMatchObject([{ fromMs: 4000, durationMs: atLeast(4500) }]);
});

test('a search for the leader is a pause even after a planned handover', () => {
  const { report, leaders, writeSteadily, lookUp, costs } = setUp({ software: 'sarama' });
  writeSteadily();
  leaders[0] = 2;
  lookUp(1100, 1400);
  report(2000, 2, { sent: [{}] });
  expect(costs().pauses).toMatchObject([{ fromMs: 1100, durationMs: atLeast(900) }]);
});

test('the first attempt that a resumed broker finds belongs to the pause that its retry has ended', () => {
  const { report, down, failOver, lookUp, costs } = setUp({ software: 'sarama', isFrozen: true });
  failOver();
  lookUp(4700);
  report(5000, 2, { sent: [{}] });
  expect(costs().pauses).toMatchObject([{ fromMs: 1000, toMs: 5000, durationMs: atLeast(300) }]);
  down.delete(1);
  expect(report(11_000, 1, { sent: [{ kind: 'abandoned', createdWallMs: 1700 }] })?.blockedMs).toBe(0);
  expect(costs().pauses).toMatchObject([{ fromMs: 1000, toMs: 5000, durationMs: atLeast(300) }]);
});

test('a record counts as retried once, however often it is rejected and however it is batched', () => {
  const { report, writeSteadily, costs } = setUp();
  writeSteadily();
  report(1100, 1, { sent: [refusal([1], 1100), refusal([2], 1100)] });
  report(2100, 1, { sent: [refusal([1, 2, 3], 1100)] });
  report(3100, 1, { sent: [{ records: 4, ids: [1, 2, 3, 4], createdWallMs: 1100 }] });
  expect(costs()).toMatchObject({
    pauses: [{ fromMs: 1100, durationMs: exactly(2000) }],
    rejections: [
      { requests: 2, retried: 2, unconfirmed: 0, final: 0 },
      { requests: 1, retried: 1, unconfirmed: 0, final: 0 },
    ],
  });
});

test('a long backoff between two attempts does not split a pause', () => {
  const { at, report, costs } = setUp({ software: 'sarama' });
  report(100, 1, { sent: [refusal([1], 100)] });
  at(4000);
  report(5000, 1, { sent: [refusal([1], 5000)] });
  report(5100, 1, { sent: [{ ids: [2] }] });
  expect(costs().pauses).toMatchObject([{ fromMs: 100, durationMs: atLeast(4900) }]);
});

test('a record with a retriable error that is never sent again is not counted as retried', () => {
  const { at, report, costs } = setUp();
  report(100, 1, { sent: [refusal([1, 2], 100)] });
  report(200, 1, { sent: [{ records: 2, ids: [2, 3] }] });
  for (const nowMs of [5000, 100_000]) {
    at(nowMs);
    expect(costs().rejections).toMatchObject([{ retried: 1, unconfirmed: 1 }]);
  }
});

test('a late acknowledgement on an open connection neither ends nor makes a pause if the record was sent again', () => {
  const { report, down, failOver, costs } = setUp({ acks: 1, isFrozen: true });
  failOver();
  report(5000, 2, { sent: [{ ids: [7], createdWallMs: 1000 }] });
  down.delete(1);
  const view = report(11_000, 1, { sent: [{ ids: [7], createdWallMs: 1000 }] });
  expect([view?.staleLeaders, view?.lastBlockedMs]).toEqual([undefined, 4000]);
  expect(costs().pauses).toMatchObject([{ fromMs: 1000, toMs: 5000 }]);
});

test('the time between a record that the producer gave up on and its next record is no pause', () => {
  const { report, costs } = setUp();
  for (const nowMs of [100, 2000, 4800]) report(nowMs, 1, { sent: [refusal([1], 100)] });
  report(5400, 1, { sent: [refusal([2], 5400)] });
  report(6200, 1, { sent: [{ ids: [2], createdWallMs: 5400 }] });
  expect(costs().pauses).toMatchObject([
    { fromMs: 100, durationMs: exactly(4700) },
    { fromMs: 5400, durationMs: exactly(800) },
  ]);
});

test.each([
  [false, 0],
  [true, 19_000],
])('if the lost leader is frozen (%s), a silent producer is assumed to be blocked for %i ms', (isFrozen, blockedMs) => {
  const { at, failOver } = setUp({ isFrozen });
  failOver();
  expect(at(20_000)?.blockedMs).toBe(blockedMs);
});

test.each([
  ['Kafka Streams', 'app-1-StreamThread-1-producer', [], 8700, null],
  ['Kafka Connect', 'connector-producer-mirror-0', [], 8700, null],
  ['an application whose timestamps are out of order', 'checkout', [{ createdWallMs: 200 }], 1000, 8000],
])('the old timestamps of %s do not lengthen the proven part of a pause', (_, clientId, earlier, fromMs, most) => {
  const { at, report, leaders, down, costs } = setUp({ software: 'apache-kafka-java' });
  report(1000, 1, { clientId, sent: [{}, ...earlier] });
  down.add(1);
  at(1100);
  leaders[0] = 2;
  report(9000, 2, { clientId, sent: [{ createdWallMs: 1100, receivedMs: 8700 }] });
  expect(costs().pauses).toMatchObject([{ fromMs, durationMs: between(300, most) }]);
  expect(at(9100)).toMatchObject(
    most === null
      ? { lastBlockedMs: 300, isLastBlockMinimum: true }
      : { lastBlockedMs: most, isLastBlockMaximum: true },
  );
});

test('a record counts as retried if the new leader reports its retry before the old one reports its rejection', () => {
  const { at, report, costs } = setUp();
  report(200, 2, { sent: [{ ids: [1], createdWallMs: 100 }] });
  report(250, 1, { sent: [{ ...refusal([1], 100), atMs: 120 }] });
  expect(at(1000)?.blockedMs).toBe(0);
  at(9000);
  expect(costs()).toMatchObject({ pauses: [], rejections: [{ retried: 1, unconfirmed: 0 }] });
});

test.each([
  ['rejected', 'INVALID_PRODUCER_EPOCH', 5900],
  ['abandoned', null, 6000],
] as const)(
  'a request that is %s after it waited for an unreachable leader gives an upper bound',
  (kind, error, most) => {
    const { at, report, down, writeSteadily, costs } = setUp({ isFrozen: true });
    writeSteadily();
    down.add(1);
    at(1000);
    down.delete(1);
    report(7000, 1, { sent: [{ kind, error, createdWallMs: 1100 }, {}] });
    expect(costs().pauses).toMatchObject([{ durationMs: upTo(most) }]);
  },
);

test('a slow write of a client that stamps each attempt is a lower bound, because the client may have timed out', () => {
  const { report, writeSteadily, costs } = setUp({ software: 'sarama' });
  writeSteadily();
  report(6000, 1, { sent: [{ createdWallMs: 1100 }] });
  expect(costs().pauses).toMatchObject([{ fromMs: 1100, durationMs: atLeast(4900) }]);
});

test('a record that is sent again but never accepted counts as rejected in every view, until it is accepted', () => {
  const { producers, at, report, costs } = setUp();
  for (const nowMs of [100, 1000, 3000]) report(nowMs, 1, { sent: [refusal([1, 2], 100)] });
  const countsAt = (nowMs: number) => [
    at(nowMs)?.rejectedRecords,
    producers.history.view().producers[0]?.rejectedRecords,
    costs().rejections[0]?.unconfirmed,
    costs().rejections[0]?.retried,
  ];
  expect(countsAt(8000)).toEqual([2, 2, 2, 0]);
  report(9000, 1, { sent: [{ ids: [2], createdWallMs: 100 }] });
  expect(countsAt(9000)).toEqual([1, 1, 1, 1]);
  expect(countsAt(100_000)).toEqual([undefined, 1, 1, 1]);
});

test('a retry that is stored just before its producer exits does not count as rejected', () => {
  const { producers, at, report } = setUp();
  for (const nowMs of [100, 300]) report(nowMs, 1, { sent: [refusal([1, 2], 100)] });
  report(700, 1, { sent: [{ kind: 'abandoned', ids: [1], isStored: true, createdWallMs: 100 }], isConnected: false });
  for (const nowMs of [5000, 100_000]) {
    at(nowMs);
    expect(producers.history.view().producers).toMatchObject([{ rejectedRecords: 1 }]);
  }
});

test('a request that a client abandoned during a freeze gives an upper bound', () => {
  const { at, report, down, costs } = setUp({ isFrozen: true });
  report(100, 1, { sent: [{}] });
  down.add(1);
  at(4000);
  down.delete(1);
  expect(report(9000, 1, { sent: [{ kind: 'abandoned', createdWallMs: 4100 }] })?.isBlockAssumed).toBe(true);
  expect(at(14_500)).toMatchObject({ lastBlockedMs: 4900, isLastBlockMaximum: true });
  expect(costs().pauses).toMatchObject([{ fromMs: 4100, durationMs: upTo(4900) }]);
});

test('an abandoned request that is older than the accepted records turns their pause into an upper bound', () => {
  const { report, down, failOver, costs } = setUp({ isFrozen: true });
  failOver();
  report(6000, 2, { sent: [{ createdWallMs: 5000 }] });
  down.delete(1);
  report(7000, 1, { sent: [{ kind: 'abandoned', createdWallMs: 1100 }] });
  expect(costs().pauses).toMatchObject([{ fromMs: 1000, toMs: 6000, durationMs: between(1000, 5000) }]);
});

test('a request that is abandoned amid retriable errors counts as waiting until its connection closes', () => {
  const { at, report, costs } = setUp();
  report(2000, 1, { sent: [refusal([1], 1000)] });
  report(3000, 1, { sent: [{ kind: 'abandoned', createdWallMs: 1500 }] });
  at(7000);
  expect(costs().pauses).toMatchObject([{ fromMs: 1000, durationMs: exactly(2000) }]);
});

test.each([
  ['KafkaJS', [1100, 1400, 2000, 3200, 5600, 10_400], 14_000],
  ['Sarama', [1100, 1350, 1600, 1850], 3000],
])('the time after %s has given up on a record is no pause', (_, attemptsMs, nextRecordMs) => {
  const { report, failOver, lookUp, costs } = setUp({ software: '' });
  failOver();
  lookUp(...attemptsMs, nextRecordMs);
  report(nextRecordMs + 300, 2, { sent: [{}] });
  expect(costs().pauses).toMatchObject([
    { fromMs: 1100, toMs: attemptsMs.at(-1), durationMs: { most: null } },
    { fromMs: nextRecordMs, durationMs: atLeast(300) },
  ]);
});

test('a search that no write follows is still a pause', () => {
  const { at, failOver, lookUp, costs } = setUp({ software: 'sarama' });
  failOver();
  lookUp(1100, 1350, 1600);
  at(20_000);
  expect(costs().pauses).toMatchObject([{ fromMs: 1100, durationMs: atLeast(500) }]);
});

test('a producer that delivers the oldest record of an outage is not suspected of dropping any', () => {
  const { report, failOver, costs } = setUp();
  failOver();
  report(12_000, 2, { sent: [{ createdWallMs: 1900 }] });
  expect(costs().pauses.map(({ durationMs }) => durationMs)).toEqual([exactly(10_100)]);
});

test('the costs are incomplete once there are more producers than the account follows', () => {
  const { send, costs } = setUp();
  for (let index = 0; index < maxObservedProducers; index++)
    send(100, 1, { clientId: `client-${index}`, sent: [refusal([1], 100)] });
  expect([costs().isComplete, costs().rejections.length]).toEqual([true, maxObservedProducers]);
  send(200, 1, { clientId: 'one-more', sent: [refusal([1], 200)] });
  expect(costs().isComplete).toBe(false);
});

test('a block is only an upper bound once no broker has seen the producer wait for a while', () => {
  const { at, down, report, writeSteadily } = setUp({ isFrozen: true });
  writeSteadily();
  report(1400, 1, { sent: [{ kind: 'waiting', createdWallMs: 1100 }] });
  down.add(1);
  expect([at(2000)?.isBlockAssumed, at(30_000)?.isBlockAssumed]).toEqual([undefined, true]);
});

test('overlapping slow writes pause a producer for at least the slowest of them', () => {
  const { report, writeSteadily, costs } = setUp();
  writeSteadily();
  for (const nowMs of [2000, 2500, 3000]) report(nowMs, 1, { sent: [{ createdWallMs: nowMs - 800 }] });
  expect(costs().pauses).toMatchObject([{ durationMs: between(800, 1800), unseenMs: 0 }]);
});

test('the part of a wait beyond the client’s timeout is only an upper bound', () => {
  const { report, writeSteadily, costs } = setUp();
  writeSteadily();
  report(5000, 1, { sent: [{ createdWallMs: 1100, receivedMs: 1100 }], timeoutMs: 2000 });
  expect(costs().pauses).toMatchObject([{ durationMs: between(2000, 3900) }]);
});
