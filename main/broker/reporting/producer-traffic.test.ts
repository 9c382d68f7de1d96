import { expect, test } from 'vitest';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { ProducerTraffic } from './producer-traffic.ts';

function setUp(software = 'librdkafka') {
  const time = { nowMs: 10_000 };
  const clock = { monotonicMs: () => time.nowMs, wallMs: () => time.nowMs };
  const traffic = new ProducerTraffic(
    clock,
    () => 'orders',
    () => undefined,
  );
  const path = { isOpen: true, isReading: true, writtenBytes: 0, unsentBytes: 0 };
  const contextOf = (apiKey: number, clientId = 'checkout') => ({
    apiKey,
    clientId,
    clientSoftware: { name: software, version: '1' },
    receivedMs: time.nowMs,
  });
  /** Sends two records to each partition, and returns a function that responds with an error code for each. */
  const produce = ({ partitions = 1, acks = 1, ageMs = 0, clientId = 'checkout' } = {}) => {
    const values = ['a', 'b'].map((value) => ({ key: null, value: Buffer.from(value), timestamp: time.nowMs - ageMs }));
    const partitionData = Array.from({ length: partitions }, (_, index) => ({
      index,
      records: buildBatch({}, values),
    }));
    const body = { acks, timeoutMs: 7000, topicData: [{ name: '', topicId: 'id', partitionData }] };
    const onWritten = traffic.begin({ context: contextOf(ApiKey.Produce, clientId), body }, path);
    return (...errorCodes: number[]) => {
      path.writtenBytes += 50;
      const partitionResponses = errorCodes.map((errorCode, index) => ({ index, errorCode, baseOffset: 40 }));
      onWritten?.({ responses: [{ topicId: 'id', partitionResponses }] });
    };
  };
  const reportAfter = (ms: number, isLast = false) => {
    time.nowMs += ms;
    return traffic.takeReports(isLast);
  };
  return { time, path, produce, reportAfter };
}

test('a request counts as one failure, and its final errors are distinguished from its retriable ones', () => {
  const { produce, reportAfter } = setUp();
  produce({ partitions: 3 })(ErrorCode.NONE, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_ENOUGH_REPLICAS);
  expect(reportAfter(10)).toMatchObject([
    {
      topic: 'orders',
      timeoutMs: 7000,
      software: 'librdkafka',
      failedRequests: 1,
      outcomes: [
        { kind: 'accepted', partition: 0, records: 2 },
        { kind: 'rejected', partition: 1, records: 2, error: 'MESSAGE_TOO_LARGE', isFirstError: true },
        { kind: 'retriable', partition: 2, error: 'NOT_ENOUGH_REPLICAS', isFirstError: false },
      ],
    },
  ]);
  expect(reportAfter(10)).toEqual([]);
});

test('a batch that is too large is retriable for the Java client, which splits it', () => {
  const { produce, reportAfter } = setUp('apache-kafka-java');
  produce()(ErrorCode.MESSAGE_TOO_LARGE);
  expect(reportAfter(10)).toMatchObject([{ outcomes: [{ kind: 'retriable' }] }]);
});

test('an overdue request is reported as waiting until its connection closes, which is reported once', () => {
  const { path, produce, reportAfter } = setUp();
  produce({ acks: -1 });
  expect(reportAfter(200)).toMatchObject([{ outcomes: [] }]);
  expect(reportAfter(100)).toMatchObject([{ outcomes: [{ kind: 'waiting' }], failedRequests: 0, isConnected: true }]);
  path.isOpen = false;
  expect(reportAfter(100)).toMatchObject([
    { outcomes: [{ kind: 'abandoned' }], receipts: [{ state: 'unanswered' }], isConnected: false },
  ]);
  expect(reportAfter(100)).toEqual([]);
});

test('a response that a fault holds back counts as waiting until its bytes have left', () => {
  const { path, produce, reportAfter } = setUp();
  path.unsentBytes = 50;
  produce()(ErrorCode.NONE);
  expect(reportAfter(3000)).toMatchObject([{ outcomes: [{ kind: 'waiting' }] }]);
  path.unsentBytes = 0;
  expect(reportAfter(100)).toMatchObject([{ outcomes: [{ kind: 'sent', atMs: 13_100 }] }]);
  for (let count = 0; count < 2; count++) expect(reportAfter(100)).toMatchObject([{ outcomes: [] }]);
  expect(reportAfter(100)).toMatchObject([{ outcomes: [{ kind: 'accepted', atMs: 13_100 }] }]);
});

test.each([
  [true, 'accepted', 'late'],
  [false, 'abandoned', 'uncertain'],
])('if librdkafka keeps the connection of an old write open (%s), its acknowledgement is %s', (isOpen, kind, state) => {
  const { path, produce, reportAfter } = setUp();
  produce({ ageMs: 10_000 })(ErrorCode.NONE);
  expect(reportAfter(1)).toMatchObject([{ outcomes: [{ kind: 'sent', records: 0 }] }]);
  path.isOpen = isOpen;
  const reports = [1, 1, 1].flatMap((ms) => reportAfter(ms));
  expect(reports.at(-1)).toMatchObject({ outcomes: [{ kind }], receipts: [{ from: 40, to: 42, state }] });
});

test('merged acknowledgements never hide a gap', () => {
  const { time, produce, reportAfter } = setUp();
  for (const gapMs of [0, 20, 900]) {
    time.nowMs += gapMs;
    // The records of a built-in client are not identified, so its acknowledgements can be merged.
    produce({ clientId: 'highwater-ui' })(ErrorCode.NONE);
  }
  expect(reportAfter(1)).toMatchObject([
    { outcomes: [{ atMs: 10_000, lastAtMs: 10_020, batches: 2 }, { atMs: 10_920 }] },
  ]);
});

test('long-silent producers with open connections make room for new ones', () => {
  const { produce, reportAfter } = setUp();
  for (let index = 0; index <= 1000; index++) produce({ clientId: `early-${index}` })(ErrorCode.NONE);
  const reports = reportAfter(10);
  expect([reports.length, reports[0]]).toEqual([1001, { unobservedMs: 10_000 }]);
  expect(reportAfter(200_000)).toEqual([]);
  produce({ clientId: 'late' })(ErrorCode.NONE);
  expect(reportAfter(10)).toMatchObject([{ clientId: 'late' }]);
});

test('an acknowledgement is reported as uncertain while it is in flight, and again when it has left', () => {
  const { path, produce, reportAfter } = setUp();
  path.unsentBytes = 50;
  produce()(ErrorCode.NONE);
  expect(reportAfter(100)).toMatchObject([{ receipts: [{ state: 'uncertain', from: 40, to: 42 }] }]);
  expect(reportAfter(100)).toMatchObject([{ receipts: [] }]);
  path.unsentBytes = 0;
  expect(reportAfter(100)).toMatchObject([{ receipts: [{ state: 'acknowledged', from: 40, to: 42 }] }]);
});

test('the last report states that a pending request was never answered', () => {
  const { produce, reportAfter } = setUp();
  produce({ acks: -1 });
  expect(reportAfter(1, true)).toMatchObject([{ receipts: [{ state: 'unanswered' }] }]);
});

test.each([
  ['librdkafka', 'acknowledged'],
  ['', 'uncertain'],
])('for the library "%s", the successful part of a request with an error is %s', (software, state) => {
  const { produce, reportAfter } = setUp(software);
  produce({ partitions: 2 })(ErrorCode.NONE, ErrorCode.NOT_LEADER_OR_FOLLOWER);
  expect(reportAfter(10)).toMatchObject([{ receipts: [{ state }, { state: 'failed' }] }]);
});

test('a waiting request does not prove that its client is there while the connection is not read', () => {
  const { path, produce, reportAfter } = setUp();
  produce({ acks: -1 });
  path.isReading = false;
  expect(reportAfter(300)).toMatchObject([{ outcomes: [{ kind: 'waiting', mayBeClosed: true }] }]);
});
