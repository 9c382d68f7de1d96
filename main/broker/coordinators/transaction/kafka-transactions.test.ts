// Tests against `__transaction_state` partitions written by Apache Kafka: this coordinator must produce identical
// records.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readTarGz } from '../../../../tests/in-process/conformance/log/tar.ts';
import { transactionCoordinatorRecords } from '../../../wire/protocol/messages/transaction-coordinator-records.ts';
import { iterateBatches } from '../../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../../wire/records/record.ts';
import {
  transitionToCompleted,
  isPrepared,
  newTransactionMetadata,
  transitionToPrepared,
  bumpProducerEpoch,
  addTransactionPartitions,
  type TransactionMetadata,
} from './transaction-metadata.ts';
import { transactionMetadataFromRecord, transactionRecord } from './transaction-records.ts';
import { TransactionHarness } from './transactions.test-kit.ts';

const logs = readTarGz(readFileSync('tests/in-process/conformance/vectors/datadir/clean-node-1.tar.gz')).filter(
  ({ name, bytes }) => name.includes('/__transaction_state-') && name.endsWith('.log') && bytes.length > 0,
);

/**
 * Repeats a state change from Kafka's log with this coordinator's code. `before` and `next` are the states that Kafka
 * stored before and after the change. Returns the state that this coordinator computes.
 */
function replayTransition(before: TransactionMetadata | null, next: TransactionMetadata): TransactionMetadata {
  const { transactionalId, producerId, timeoutMs, lastUpdateMs: nowMs, clientVersion, nextProducerId } = next;
  const known = before ?? newTransactionMetadata(transactionalId, producerId, timeoutMs, nowMs);
  if (next.state === 'Empty') return bumpProducerEpoch(known, timeoutMs, null, nowMs);
  if (next.state === 'Ongoing') return addTransactionPartitions(known, next.partitions, clientVersion, nowMs);
  if (!isPrepared(next)) return transitionToCompleted(known, nowMs);
  const type = next.state === 'PrepareCommit' ? 'COMMIT' : 'ABORT';
  return transitionToPrepared(known, { type, transactionVersion: clientVersion, nextProducerId, nowMs });
}

it('replays Kafka’s transaction state changes and encodes the same records byte for byte', () => {
  const latest = new Map<string, TransactionMetadata>();
  let count = 0;
  for (const { bytes } of logs) {
    for (const batch of iterateBatches(bytes)) {
      for (const { key, value } of readBatchRecords(batch)) {
        const record = key === null ? null : transactionCoordinatorRecords.decode(key, value);
        const kafkaMetadata = record === null ? null : transactionMetadataFromRecord(record);
        if (kafkaMetadata === null) throw new Error('Kafka’s log contains a record without transaction metadata');
        const replayedMetadata = replayTransition(latest.get(kafkaMetadata.transactionalId) ?? null, kafkaMetadata);
        const encoded = transactionCoordinatorRecords.encode(transactionRecord(replayedMetadata, 2));
        expect(encoded.key.toString('hex')).toBe(key?.toString('hex'));
        expect(encoded.value?.toString('hex'), `${kafkaMetadata.transactionalId} ${kafkaMetadata.state}`).toBe(
          value?.toString('hex'),
        );
        latest.set(kafkaMetadata.transactionalId, kafkaMetadata);
        count++;
      }
    }
  }
  expect(count).toBeGreaterThan(10);
});

it('loads transaction logs written by Kafka and can reinitialize a producer from them', async () => {
  for (const { bytes } of logs) {
    const harness = new TransactionHarness();
    harness.log.restore(bytes);
    harness.elect();
    await harness.world.runFor(1);
    const ids = harness.list().ids ?? [];
    expect(ids.length).toBeGreaterThan(0);
    const [transactionalId = ''] = ids;
    expect(await harness.init(null, 60_000, transactionalId)).toMatchObject({ errorCode: 0 });
  }
});
