// Generates a topic with every codec and with transactions, and serves it to the real reader without a broker.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { RecordView } from '../../contract/endpoints/records.ts';
import { compressionCodecs } from '../../contract/endpoints/records.ts';
import type { Clock, Random } from '../../runtime/runtime.ts';
import type { FetchRequest } from '../../wire/protocol/messages/fetch.ts';
import { buildBatch, type NewRecord } from '../../wire/records/batch-builder.ts';
import { buildEndTransactionMarker } from '../../wire/records/control-records.ts';
import { RecordBatch } from '../../wire/records/record-batch.ts';
import { RecordReader } from './record-reader.ts';
import { RecordSearch } from './record-search.ts';
import type { SchemaRegistryProvider } from './schema-cache.ts';

export type GeneratedBatch = { readonly batch: RecordBatch; readonly transaction: RecordView['transaction'] };
export type GeneratedPartition = readonly GeneratedBatch[];

/** Every transaction has one batch and a producer of its own. The last one stays open. */
export function generatePartition(random: Random, records: readonly NewRecord[]): GeneratedPartition {
  const batches: GeneratedBatch[] = [];
  for (let from = 0, baseOffset = 0; from < records.length;) {
    const part = records.slice(from, from + 1 + random.below(random.below(2) === 0 ? 3 : 60));
    from += part.length;
    const states = ['none', 'none', 'none', 'committed', 'aborted'] as const;
    const transaction = from === records.length ? 'open' : (states[random.below(states.length)] ?? 'none');
    const producer = { producerId: from, producerEpoch: 0 };
    const options = {
      baseOffset,
      compression: compressionCodecs[random.below(compressionCodecs.length)] ?? 'none',
      ...(random.below(8) === 0 && { logAppendTimeMs: from }),
      ...(transaction !== 'none' && { ...producer, baseSequence: 0, isTransactional: true }),
    };
    // Compaction leaves gaps between the offsets of a batch.
    const step = random.below(6) === 0 ? 2 : 1;
    const spread = part.map((record, index) => ({ ...record, offset: baseOffset + index * step }));
    const batch = new RecordBatch(buildBatch(options, spread));
    batches.push({ batch, transaction });
    baseOffset = batch.nextOffset;
    if (transaction === 'none' || transaction === 'open') continue;
    const type = transaction === 'aborted' ? 'ABORT' : 'COMMIT';
    const marker = {
      ...producer,
      baseOffset,
      partitionLeaderEpoch: 0,
      timestampMs: 1,
      coordinatorEpoch: 0,
      type,
    } as const;
    batches.push({ batch: new RecordBatch(buildEndTransactionMarker(marker)), transaction });
    baseOffset += 1;
  }
  return batches;
}

export function createSearchOf(log: readonly GeneratedPartition[], registry: SchemaRegistryProvider): RecordSearch {
  const client = {
    topic: () => ({ topicId: 'id' }),
    leaderOf: () => 1,
    leaderEpochOf: () => 0,
    throttleLeftMs: () => 0,
    refreshAfterFailure: () => Promise.resolve(),
    send: (_leader: number, _api: unknown, { topics, isolationLevel }: FetchRequest) => {
      const partitions = topics[0]?.partitions.map(({ partition, fetchOffset, partitionMaxBytes }) => ({
        partitionIndex: partition,
        ...fetchPartition(log[partition] ?? [], fetchOffset, partitionMaxBytes, isolationLevel === 1),
      }));
      return Promise.resolve({ responses: [{ partitions }] });
    },
  };
  const clock = { monotonicMs: () => 0 } as Clock;
  return new RecordSearch(new RecordReader(client as unknown as ClusterClient, clock), clock, registry);
}

function fetchPartition(partition: GeneratedPartition, offset: number, bytesMax: number, isCommitted: boolean) {
  const highWatermark = partition.at(-1)?.batch.nextOffset ?? 0;
  const lastStableOffset = partition.at(-1)?.batch.baseOffset ?? 0;
  const rest = partition.filter(
    ({ batch }) => batch.lastOffset >= offset && (!isCommitted || batch.baseOffset < lastStableOffset),
  );
  const aborted = partition.filter(
    ({ batch, transaction }) => transaction === 'aborted' && !batch.isControl && batch.nextOffset >= offset,
  );
  const buffers = rest.map(({ batch }) => batch.buffer);
  return {
    errorCode: 0,
    logStartOffset: 0,
    highWatermark,
    lastStableOffset,
    abortedTransactions: isCommitted
      ? aborted.map(({ batch }) => ({ producerId: batch.producerId, firstOffset: batch.baseOffset }))
      : null,
    // As in Kafka, the last batch may be cut off, but the first one is whole.
    records: Buffer.concat(buffers).subarray(0, Math.max(bytesMax, buffers[0]?.length ?? 0)),
  };
}
