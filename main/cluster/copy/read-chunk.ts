// Reads one chunk of the records to copy, and masks them if requested. Masking happens in memory, before the records
// are returned.

import type { InputOf, OutputOf } from '../../contract/contract.ts';
import type { RecordsReadForCopy } from '../../contract/endpoints/copy.ts';
import type { PartitionOffset } from '../../contract/endpoints/messages.ts';
import { encodeBase64 } from '../../core/bytes.ts';
import type { KeyedHash } from '../../serde/masking/keyed-permutation.ts';
import { findMaskRulesProblem, type MaskingSettings, type MaskRules } from '../../serde/masking/mask-rules.ts';
import { RecordMasker, type RecordContents } from '../../serde/masking/record-masker.ts';
import { RecordPacker } from '../../serde/records/packed-records.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import { ClusterError } from '../cluster-error.ts';
import { rethrowAsInvalidFilter, type MessageEndpointHandlers } from '../messages/messages.ts';
import type { RecordDecoder } from '../messages/record-decoder.ts';
import { createMaskingHashFunction } from './mask-secret.ts';

export type SourceRecord = { readonly partition: number; readonly record: StoredRecord };
type SkippedRecords = RecordsReadForCopy['skipped'];

export async function readRange(
  messages: MessageEndpointHandlers,
  input: InputOf<'copy.read'>,
): Promise<OutputOf<'copy.read'>> {
  const read = await messages.search.readCommittedRecords(input).catch(rethrowAsInvalidFilter);
  if (read.failedLookups > 0) throw registryError(input.topic, 'the filter needs a schema that could not be loaded');
  const { positions, atEnd, problems, gaps, scanned, scannedBytes } = read;
  const portion = await pack(messages, input.topic, read.records, input.masking);
  return { ...portion, positions, atEnd, problems, gaps, scanned, scannedBytes, unfiltered: read.unfiltered };
}

export async function readRecordsAtOffsets(
  messages: MessageEndpointHandlers,
  input: InputOf<'copy.readSelected'>,
): Promise<RecordsReadForCopy> {
  const { records, skipped } = await findRecordsAtOffsets(messages, input.topic, input.places);
  const portion = await pack(messages, input.topic, records, input.masking);
  return { ...portion, skipped: [...skipped, ...portion.skipped] };
}

export async function findRecordsAtOffsets(
  messages: MessageEndpointHandlers,
  topic: string,
  positions: readonly PartitionOffset[],
): Promise<{ readonly records: readonly SourceRecord[]; readonly skipped: SkippedRecords }> {
  const lookup = messages.reader.lookup(topic, positions);
  const records: SourceRecord[] = [];
  const skipped: SkippedRecords[number][] = [];
  for (const position of positions) {
    const found = await lookup.find(position);
    if (found === null || found.batch.isControl) skipped.push({ ...position, reason: 'the record no longer exists' });
    else records.push({ partition: position.partition, record: found.record });
  }
  return { records, skipped };
}

async function pack(
  messages: MessageEndpointHandlers,
  topic: string,
  records: readonly SourceRecord[],
  masking: MaskingSettings | null,
): Promise<RecordsReadForCopy> {
  const masker = masking && createMasker(topic, masking.rules, createMaskingHashFunction(masking.secret));
  const decoder = await messages.search.decoderFor(topic, masker === null ? [] : records.map(({ record }) => record));
  const packer = new RecordPacker();
  const offsets: number[] = [];
  const skipped: SkippedRecords[number][] = [];
  for (const { partition, record } of records) {
    const masked = masker === null ? record : maskRecord(topic, masker, decoder, record);
    if (typeof masked === 'string') {
      skipped.push({ partition, offset: record.offset, reason: masked });
      continue;
    }
    const { key, value, headers } = masked;
    packer.add({ partition, key, value, headers, timestamp: record.exactTimestamp });
    offsets.push(record.offset);
  }
  return { records: encodeBase64(packer.take()), offsets, skipped, matchedPaths: [...(masker?.matchedPaths ?? [])] };
}

export function createMasker(topic: string, rules: MaskRules, hash: KeyedHash): RecordMasker {
  const problem = findMaskRulesProblem(rules);
  if (problem !== null) throw new ClusterError('INVALID_MASK', problem);
  return new RecordMasker(topic, rules, hash);
}

/**
 * Returns the masked record, or a string that explains why the record must be skipped. A failed schema lookup throws
 * ClusterError instead, so that a schema registry outage does not cause skipped records.
 */
export function maskRecord(
  topic: string,
  masker: RecordMasker,
  decoder: RecordDecoder,
  record: StoredRecord,
): RecordContents | string {
  const failures: string[] = [];
  const masked = masker.mask(record, (part, reference) => {
    const lookup = decoder.lookup(part, reference) ?? { status: 'failed', reason: 'a schema was not looked up' };
    if (lookup.status === 'failed') failures.push(lookup.reason);
    return lookup;
  });
  if (failures[0] !== undefined) throw registryError(topic, failures[0]);
  return masked;
}

function registryError(topic: string, reason: string): ClusterError {
  const advice = 'try again when the schema registry is available';
  return new ClusterError('NO_SCHEMA', `the records of ${topic} could not be decoded: ${reason}`, advice);
}
