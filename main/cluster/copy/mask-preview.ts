// Shows a sample of a topic before and after masking, and suggests further fields to mask.

import { randomBytes } from 'node:crypto';
import type { InputOf } from '../../contract/contract.ts';
import type { MaskPreview, PreviewedRecord } from '../../contract/endpoints/copy.ts';
import { encodeHex, decodeIfReadableText } from '../../core/bytes.ts';
import { findMaskPathsForTopic } from '../../serde/masking/mask-rules.ts';
import { PersonalDataFinder } from '../../serde/masking/personal-fields.ts';
import type { RecordContents } from '../../serde/masking/record-masker.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import { ClusterError } from '../cluster-error.ts';
import type { MessageEndpointHandlers } from '../messages/messages.ts';
import type { RecordDecoder } from '../messages/record-decoder.ts';
import { createHmacHash } from './mask-secret.ts';
import { createMasker, findRecordsAtOffsets, maskRecord, type SourceRecord } from './read-chunk.ts';

const sampledRecordsMax = 100;
const shownRecordsMax = 10;
const shownLengthMax = 4000;
/**
 * All previews in this process use the same random hash key, so that the masked values on screen do not change while
 * the user edits the rules.
 */
const previewHash = createHmacHash(randomBytes(32));

export async function previewMask(
  messages: MessageEndpointHandlers,
  input: InputOf<'copy.previewMask'>,
): Promise<MaskPreview> {
  const { topic, places, rules } = input;
  const masker = rules && createMasker(topic, rules, previewHash);
  const sample =
    places === null
      ? await newestRecords(messages, topic)
      : (await findRecordsAtOffsets(messages, topic, places.slice(0, sampledRecordsMax))).records;
  const decoder = await messages.search.decoderFor(
    topic,
    sample.map(({ record }) => record),
  );
  const finder = new PersonalDataFinder();
  const records = sample.map(({ partition, record }) => {
    const before = decodeRecord(decoder, record, record);
    for (const part of ['key', 'value'] as const) finder.inspect([part], before[part] ?? '');
    for (const { key, value } of before.headers) finder.inspect(['headers', key], value ?? '');
    const masked = masker === null ? record : maskRecord(topic, masker, decoder, record);
    const after = typeof masked === 'string' ? masked : truncateRecord(decodeRecord(decoder, record, masked));
    return { partition, offset: record.offset, before: truncateRecord(before), after };
  });
  const skipped = records.filter(({ after }) => typeof after === 'string');
  const copied = records.filter(({ after }) => typeof after !== 'string');
  const paths = rules === null ? [] : findMaskPathsForTopic(rules, topic).map(({ text }) => text);
  return {
    sampled: sample.length,
    records: [...copied.slice(0, shownRecordsMax - Math.min(skipped.length, 3)), ...skipped].slice(0, shownRecordsMax),
    skipped: skipped.length,
    unmatchedPaths: paths.filter((path) => !masker?.matchedPaths.has(path)),
    suggestions: finder.suggestions((names) => masker?.masksField(names) ?? false),
  };
}

async function newestRecords(messages: MessageEndpointHandlers, topic: string): Promise<readonly SourceRecord[]> {
  const { positions, unanswered } = await messages.handlers()['messages.positions']({
    topic,
    partitions: null,
    isolation: 'read_committed',
    from: { kind: 'last', count: sampledRecordsMax },
  });
  const read = await messages.search.readCommittedRecords({
    topic,
    positions,
    until: [],
    expression: '',
    limit: sampledRecordsMax,
  });
  const problem = read.problems[0]?.message ?? (unanswered.length > 0 ? 'no leader returned its offsets' : null);
  if (read.records.length > 0 || problem === null) return read.records.slice(0, sampledRecordsMax).toReversed();
  throw new ClusterError('NOT_READ', `${topic} could not be read: ${problem}`);
}

function decodeRecord(decoder: RecordDecoder, stored: StoredRecord, contents: RecordContents): PreviewedRecord {
  const buffer = (bytes: Uint8Array | null): Buffer | null => bytes && Buffer.from(bytes);
  const record = { ...stored, key: buffer(contents.key), value: buffer(contents.value), headers: stored.headers };
  return {
    key: decoder.decode('key', record)?.text ?? null,
    value: decoder.decode('value', record)?.text ?? null,
    headers: contents.headers.map(({ key, value }) => ({
      key,
      value: value && (decodeIfReadableText(value) ?? encodeHex(value)),
    })),
  };
}

function truncateRecord({ key, value, headers }: PreviewedRecord): PreviewedRecord {
  const cut = (text: string | null): string | null =>
    text !== null && text.length > shownLengthMax ? `${text.slice(0, shownLengthMax)}…` : text;
  return { key: cut(key), value: cut(value), headers: headers.map((one) => ({ ...one, value: cut(one.value) })) };
}
