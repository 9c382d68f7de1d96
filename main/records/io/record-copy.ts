// Copies records to a topic, for example to replay a dead-letter queue. Records are copied as raw bytes, in chunks that
// bound the memory use.

import type { InputOf } from '../../contract/contract.ts';
import type {
  RecordEndpointOutputs,
  PerRecordProduceResult,
  PerRecordProduceFailure,
} from '../../contract/endpoints/records.ts';
import type { Timestamp } from '../../core/time/timestamp.ts';
import type { RecordHeader } from '../../wire/records/record.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { RecordProducer, OutgoingRecord } from './record-producer.ts';
import type { Partitioner } from '../../serde/records/key-placement.ts';
import type { RecordReader } from './record-reader.ts';
import type { FoundRecord, RecordLookup } from './record-lookup.ts';
import type { Delivery } from './deliveries.ts';
import { describeUncommitted } from '../../cluster/client/transactions.ts';

type CopyInput = InputOf<'messages.copy'> & {
  /** Writes every record to this partition, regardless of `samePartition`. */
  readonly targetPartition?: number | null;
  /** Replaces the partitioner of the delivery. */
  readonly partitioner?: Partitioner | undefined;
  /** Headers whose names start with one of these prefixes are not copied. */
  readonly omittedHeaderPrefixes?: readonly string[];
};
type RecordPosition = CopyInput['places'][number];

const chunkBytesMax = 8 * 1024 * 1024;

export async function copyRecordsToTopic(
  input: CopyInput,
  reader: RecordReader,
  producer: RecordProducer,
  partitions: readonly number[],
  delivery: Delivery | undefined,
): Promise<RecordEndpointOutputs['messages.copy']> {
  const results: PerRecordProduceResult[] = [];
  let waiting: { readonly index: number; readonly record: OutgoingRecord }[] = [];
  let bytes = 0;
  const write = async (): Promise<void> => {
    const chunk = waiting;
    [waiting, bytes] = [[], 0];
    const { target: topic, partitioner } = input;
    const produceOptions = { topic, partitioner, acks: -1, compression: 'auto', delivery } as const;
    const records = chunk.map(({ record }) => record);
    const written = chunk.length === 0 ? [] : await producer.produceMany(produceOptions, records, partitions);
    for (const [at, result] of written.entries()) results[chunk[at]?.index ?? -1] = result;
  };
  /**
   * The read error of each partition that could not be read. Later records of that partition fail with the cached error
   * instead of waiting for another timeout.
   */
  const readErrors = new Map<number, PerRecordProduceFailure>();
  const isCopied = ({ key }: RecordHeader): boolean =>
    !input.omittedHeaderPrefixes?.some((prefix) => key.startsWith(prefix));
  const lookup = reader.lookup(input.topic, input.places);
  for (const [index, position] of input.places.entries()) {
    // In a delivery, no record may overtake an unread one, even if it comes from another partition.
    const [firstError] = readErrors.values();
    const known = delivery === undefined ? readErrors.get(position.partition) : firstError;
    const stored = known ?? (await readStoredOrError(lookup, position, delivery));
    if (stored !== null && 'code' in stored) {
      readErrors.set(position.partition, stored);
      results[index] = stored;
      continue;
    }
    if (stored === null) {
      const message = `${input.topic}-${position.partition} has no record at offset ${position.offset} any more`;
      results[index] = { partition: position.partition, code: 'NO_RECORD', message };
      continue;
    }
    const uncommitted = input.includesUncommitted === true ? null : describeUncommitted(stored.transaction);
    if (uncommitted !== null) {
      results[index] = { partition: position.partition, code: 'SKIPPED', message: uncommitted };
      continue;
    }
    const { key, value, headers, exactTimestamp: timestamp, sizeInBytes } = stored.record;
    const origin = input.origin ? buildOriginHeaders(input.topic, position, timestamp) : [];
    const record: OutgoingRecord = {
      partition: input.targetPartition ?? (input.samePartition ? position.partition : null),
      key,
      value,
      headers: [...headers.filter(isCopied), ...origin],
      timestamp: input.sameTimestamp ? timestamp : null,
    };
    waiting.push({ index, record });
    bytes += sizeInBytes;
    if (bytes >= chunkBytesMax) await write();
  }
  await write();
  return { results };
}

/**
 * Reads one record to copy. A ClusterError is returned instead of thrown, so that the caller can still report the
 * records that it has already copied.
 */
async function readStoredOrError(
  lookup: RecordLookup,
  position: RecordPosition,
  delivery: Delivery | undefined,
): Promise<FoundRecord | PerRecordProduceFailure | null> {
  try {
    const found = await (delivery?.retry(() => lookup.find(position)) ?? lookup.find(position));
    return found === null || found.batch.isControl ? null : found;
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    return {
      partition: position.partition,
      code: error.code,
      message: `${error.message}; the record was not copied`,
      isLeft: true,
    };
  }
}

function buildOriginHeaders(
  topic: string,
  { partition, offset }: RecordPosition,
  timestamp: Timestamp,
): readonly RecordHeader[] {
  const facts = { topic, partition, offset, timestamp };
  return Object.entries(facts).map(([name, value]) => ({ key: `original-${name}`, value: Buffer.from(String(value)) }));
}
