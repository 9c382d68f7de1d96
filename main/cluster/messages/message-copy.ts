// Copies records to a topic, for example to replay a dead-letter queue. Records are copied as bytes and in chunks, so
// many large records never have to fit in memory together.

import type { InputOf } from '../../contract/contract.ts';
import type { MessageOutputs, ProducedRecord, UnwrittenRecord } from '../../contract/endpoints/messages.ts';
import type { Timestamp } from '../../core/timestamp.ts';
import type { RecordHeader, StoredRecord } from '../../wire/records/record.ts';
import { ClusterError } from '../cluster-error.ts';
import type { MessageProducer, OutgoingRecord } from './message-producer.ts';
import type { MessageReader } from './message-reader.ts';
import type { RecordLookup } from './record-lookup.ts';

type CopyInput = InputOf<'messages.copy'>;
type Place = CopyInput['places'][number];

const portionBytesMax = 8 * 1024 * 1024;

export async function copyMessages(
  input: CopyInput,
  reader: MessageReader,
  producer: MessageProducer,
  partitions: readonly number[],
): Promise<MessageOutputs['messages.copy']> {
  const results: ProducedRecord[] = [];
  let waiting: { readonly index: number; readonly record: OutgoingRecord }[] = [];
  let bytes = 0;
  const write = async (): Promise<void> => {
    const portion = waiting;
    [waiting, bytes] = [[], 0];
    const how = { topic: input.target, acks: -1, compression: 'auto' } as const;
    const records = portion.map(({ record }) => record);
    const written = portion.length === 0 ? [] : await producer.many(how, records, partitions);
    for (const [at, result] of written.entries()) results[portion[at]?.index ?? -1] = result;
  };
  /**
   * The read error of each unreadable partition. It is cached, so that later records of the partition fail without
   * waiting again.
   */
  const unread = new Map<number, UnwrittenRecord>();
  const lookup = reader.lookup(input.topic, input.places);
  for (const [index, place] of input.places.entries()) {
    const known = unread.get(place.partition);
    const stored = known ?? (await readStoredOrError(lookup, place));
    if (stored !== null && 'code' in stored) {
      unread.set(place.partition, stored);
      results[index] = stored;
      continue;
    }
    if (stored === null) {
      const message = `${input.topic}-${place.partition} has no record at offset ${place.offset} any more`;
      results[index] = { partition: place.partition, code: 'NO_RECORD', message };
      continue;
    }
    const { key, value, headers, exactTimestamp: timestamp, sizeInBytes } = stored;
    const origin = input.origin ? originOf(input.topic, place, timestamp) : [];
    const record: OutgoingRecord = {
      partition: input.samePartition ? place.partition : null,
      key,
      value,
      headers: [...headers, ...origin],
      timestamp: input.sameTimestamp ? timestamp : null,
    };
    waiting.push({ index, record });
    bytes += sizeInBytes;
    if (bytes >= portionBytesMax) await write();
  }
  await write();
  return { results };
}

/**
 * Reads one record, and returns a read error instead of throwing it. An exception would discard the results of the
 * records that were already copied.
 */
async function readStoredOrError(lookup: RecordLookup, place: Place): Promise<StoredRecord | UnwrittenRecord | null> {
  try {
    const found = await lookup.find(place);
    return found === null || found.batch.isControl ? null : found.record;
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    return { partition: place.partition, code: error.code, message: `${error.message}; nothing of it was sent` };
  }
}

function originOf(topic: string, { partition, offset }: Place, timestamp: Timestamp): readonly RecordHeader[] {
  const facts = { topic, partition, offset, timestamp };
  return Object.entries(facts).map(([name, value]) => ({ key: `original-${name}`, value: Buffer.from(String(value)) }));
}
