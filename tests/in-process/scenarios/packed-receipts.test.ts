// Follows two clients that take turns on one partition, from the brokers' receipts to the count of their harm.

import { expect, test } from 'vitest';
import { ProducerTraffic } from '../../../main/broker/reporting/producer-traffic.ts';
import type { StoredBatch } from '../../../main/cluster/inspection/stored-batches.ts';
import { ServiceDirectory } from '../../../main/cluster/services/service-directory.ts';
import { WriteLedger } from '../../../main/cluster/losses/write-ledger.ts';
import { exactly, none } from '../../../main/core/interval.ts';
import { ApiKey } from '../../../main/wire/protocol/api-keys.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import { RecordBatch } from '../../../main/wire/records/record-batch.ts';
import { identifyRecords } from '../../../main/wire/records/record-ids.ts';

/** Like Apache Kafka, these brokers report no offset for a write that they store and fail. */
function setUp(acks: number) {
  const state = { nowMs: 1000, leader: 0, leaderEpoch: -1, replicas: [1, 2], receipts: 0 };
  const log: StoredBatch[] = [];
  const directory = new ServiceDirectory();
  const ledger = new WriteLedger({
    assignmentOf: () => state,
    replicaOf: () => ({ role: 'leader', highWatermark: log.length, logEndOffset: log.length }),
    readBatches: (_, from, bytesMax) => log.slice(from, from + 1 + bytesMax / 128),
  });
  const clock = { monotonicMs: () => state.nowMs, wallMs: () => state.nowMs };
  const traffic = new ProducerTraffic(
    clock,
    () => null,
    () => undefined,
  );
  const path = { isOpen: true, isReading: true, writtenBytes: 0, unsentBytes: 0 };
  const elect = (logEndOffset: number): void => {
    log.length = logEndOffset;
    const entry = {
      kind: 'replica.leading',
      topic: 'orders',
      partition: 0,
      leaderEpoch: ++state.leaderEpoch,
      logEndOffset,
    } as const;
    ledger.addEvent({
      id: 'broker-1:1',
      source: `broker-${++state.leader}`,
      sequence: 1,
      wallMs: 0,
      monotonicMs: (state.nowMs += 100),
      cause: null,
      entry,
    });
  };
  const write = (
    clientId: string,
    value: string,
    { hasFailed = false, producerId = -1, producerEpoch = -1 } = {},
  ): void => {
    const isIdempotent = producerId >= 0;
    const records = buildBatch(isIdempotent ? { producerId, producerEpoch, baseSequence: 0 } : {}, [
      { key: null, value: Buffer.from(value), timestamp: state.nowMs },
    ]);
    const [from, ids] = [log.length, identifyRecords(new RecordBatch(records), false)];
    log.push({
      from,
      to: from + 1,
      leaderEpoch: state.leaderEpoch,
      bytes: 128,
      isIdempotent,
      producerId,
      producerEpoch,
      ids,
    });
    const context = { apiKey: ApiKey.Produce, clientId, clientSoftware: null, receivedMs: state.nowMs };
    const body = { acks, timeoutMs: 30_000, topicData: [{ name: 'orders', partitionData: [{ index: 0, records }] }] };
    const response = hasFailed ? { errorCode: ErrorCode.REQUEST_TIMED_OUT } : { baseOffset: from };
    traffic.begin({ context, body }, path)?.({ responses: [{ name: 'orders', partitionResponses: [response] }] });
  };
  const report = (): void => {
    state.nowMs += 100;
    for (const each of traffic.takeReports()) {
      if (!('receipts' in each)) continue;
      state.receipts += each.receipts.length;
      ledger.addReport(
        state.leader,
        each,
        () => directory.findSender(state.leader, undefined, each.clientId),
        state.nowMs,
      );
    }
  };
  const findHarm = (fromMs: number, isLast = true) =>
    ledger.findHarm({
      fromMs,
      toMs: Infinity,
      nowMs: state.nowMs,
      topics: new Set(['orders']),
      mayLoseCommitted: true,
      isLast,
    });
  elect(0);
  return { state, log, elect, write, report, findHarm };
}

test.each([1, -1])(
  '6,000 requests with acks=%i take one receipt per client and report, and are counted exactly',
  (acks) => {
    const { state, log, elect, write, report, findHarm } = setUp(acks);
    for (let index = 1; index <= 6000; index++) {
      write(index % 2 === 0 ? 'even' : 'odd', `record ${index}`);
      if (index % 600 === 0) report();
    }
    expect(state.receipts).toBe(20);
    const failureMs = state.nowMs;
    elect(log.length - 1001);
    write('odd', 'retried', { hasFailed: true });
    write('even', 'last');
    write('odd', 'retried');
    report();
    expect(findHarm(failureMs).clients).toMatchObject([
      { clientId: 'odd', lost: exactly(500), duplicated: exactly(1) },
      { clientId: 'even', lost: exactly(501), duplicated: none },
    ]);
  },
);

test('the duplicates of an idempotent producer are counted although none of their copies was acknowledged', () => {
  const { write, report, findHarm } = setUp(-1);
  for (const value of ['first', 'second']) write('shop', value, { producerId: 7, producerEpoch: 0 });
  for (const producerEpoch of [0, 1, 2]) write('shop', 'third', { hasFailed: true, producerId: 7, producerEpoch });
  report();
  expect(findHarm(0)).toMatchObject({
    duplicated: exactly(2),
    clients: [{ clientId: 'shop', duplicated: exactly(2) }],
  });
});
