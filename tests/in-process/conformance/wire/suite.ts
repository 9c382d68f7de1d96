// Checks the protocol codecs against bytes written by Kafka's own classes (wire/*.jsonl.gz). Message bodies, stored
// records and complete frames must decode to the expected values, and encode to the same bytes.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { apis, requireApiByKey } from '../../../../main/wire/protocol/api-keys.ts';
import {
  encodeRequest,
  encodeResponse,
  readRequestHeader,
  readResponseHeader,
} from '../../../../main/wire/protocol/headers.ts';
import * as controlRecords from '../../../../main/wire/protocol/messages/control-records.ts';
import * as embedded from '../../../../main/wire/protocol/messages/embedded-messages.ts';
import { groupCoordinatorRecords } from '../../../../main/wire/protocol/messages/group-coordinator-records.ts';
import { requestHeaderMessage, responseHeaderMessage } from '../../../../main/wire/protocol/messages/headers.ts';
import { metadataRecords } from '../../../../main/wire/protocol/messages/metadata-records.ts';
import { shareCoordinatorRecords } from '../../../../main/wire/protocol/messages/share-coordinator-records.ts';
import * as storageRecords from '../../../../main/wire/protocol/messages/storage-records.ts';
import { transactionCoordinatorRecords } from '../../../../main/wire/protocol/messages/transaction-coordinator-records.ts';
import { decodeMetadataRecord, encodeMetadataRecord } from '../../../../main/wire/protocol/metadata-record-frame.ts';
import type { WritableMetadataRecord } from '../../../../main/wire/protocol/metadata-record-frame.ts';
import { MessageSchema } from '../../../../main/wire/protocol/schema.ts';
import { WireReader } from '../../../../main/wire/protocol/wire-reader.ts';
import { WireWriter } from '../../../../main/wire/protocol/wire-writer.ts';
import {
  readGzippedJsonLines,
  isSameJson,
  formatJsonForFailure,
  type Json,
  type JsonObject,
  type CaseReporter,
  type ConformanceSuite,
} from '../suite.ts';
import { fromJson, toJson } from './json-form.ts';

type Values = Readonly<Record<string, unknown>>;

const coordinatorFamilies = [groupCoordinatorRecords, transactionCoordinatorRecords, shareCoordinatorRecords];

function allMessages(): ReadonlyMap<string, MessageSchema<unknown>> {
  const messages = new Map<string, MessageSchema<unknown>>();
  for (const api of apis) {
    messages.set(`request ${api.name}`, api.request);
    messages.set(`response ${api.name}`, api.response);
  }
  const records: unknown[] = [...metadataRecords, requestHeaderMessage, responseHeaderMessage];
  for (const family of coordinatorFamilies) records.push(...family.types.flatMap((type) => [type.key, type.value]));
  for (const module of [controlRecords, embedded, storageRecords]) records.push(...Object.values(module));
  for (const record of records) if (record instanceof MessageSchema) messages.set(record.name, record);
  return messages;
}

/**
 * Whether a Fetch test vector has a high watermark of 2^53−1. Such a vector must be decoded with bigints. As a plain
 * number, 2^53−1 is reserved by the codec to represent the field's default.
 */
function holdsEngineDefault(line: JsonObject): boolean {
  return (
    line['api'] === 'Fetch' &&
    formatJsonForFailure(line['json'], Infinity).includes(`"highWatermark":${Number.MAX_SAFE_INTEGER}`)
  );
}

function checkBody(line: JsonObject, message: MessageSchema<unknown>): string | null {
  const version = line['version'] as number;
  const bytes = Buffer.from(line['hex'] as string, 'hex');
  const isNarrow = line['big'] !== true && !holdsEngineDefault(line);
  for (const wide of isNarrow ? [true, false] : [true]) {
    const reader = new WireReader(bytes, { wide });
    const values = message.decode(reader, version) as Values;
    if (reader.remaining !== 0) return `${reader.remaining} bytes are left after decoding`;
    const json = toJson(message.fields, version, values);
    if (!isSameJson(json, line['json']))
      return `decoded to ${formatJsonForFailure(json)} instead of ${formatJsonForFailure(line['json'])}`;
    const tagProblem = checkUnknownTags(line, values);
    if (tagProblem !== null) return tagProblem;
    const reencoded = message.encodeToBuffer(version, values).toString('hex');
    if (reencoded !== line['hex']) return `encoded again to ${reencoded}`;
  }
  if (line['unknownTags'] === undefined) {
    const fresh = message.encodeToBuffer(version, fromJson(message.fields, line['json'] as JsonObject)).toString('hex');
    if (fresh !== line['hex']) return `encoded from JSON to ${fresh} instead of ${line['hex'] as string}`;
  }
  return null;
}

function checkUnknownTags(line: JsonObject, values: Values): string | null {
  for (const unknown of (line['unknownTags'] ?? []) as readonly JsonObject[]) {
    let at: unknown = values;
    for (const step of (unknown['path'] as string).split('/').filter((part) => part !== '')) at = (at as Values)[step];
    const found = (at as { unknownTaggedFields?: { tag: number; data: Buffer }[] }).unknownTaggedFields?.find(
      (field) => field.tag === unknown['tag'],
    );
    if (found?.data.toString('hex') !== unknown['hex'])
      return `unknown tag ${formatJsonForFailure(unknown)} was not kept`;
  }
  return null;
}

/**
 * Checks the stored form of a record, including its version prefix. A metadata or coordinator record must decode and
 * re-encode to the same bytes. For any other record, the stored bytes must be a 16-bit version followed by the body.
 */
function checkFrame(line: JsonObject, message: MessageSchema<unknown>): string | null {
  const expected = line['frame'] as string;
  const version = line['version'] as number;
  const stored = Buffer.from(expected, 'hex');
  const wide = { wide: line['big'] === true };
  const isMetadata = metadataRecords.some((schema) => schema === (message as unknown));
  if (isMetadata) {
    const record = decodeMetadataRecord(stored, wide);
    if (record.name !== message.name || record.version !== version)
      return `decoded as ${record.name} ${record.version}`;
    return differs(encodeMetadataRecord(record as WritableMetadataRecord), expected);
  }
  for (const family of coordinatorFamilies) {
    const type = family.types.find((candidate) => candidate.key === message || candidate.value === message);
    if (type === undefined) continue;
    const isKey = type.key === message;
    const key = isKey ? stored : frameOf(type.key.key, type.key.encodeToBuffer(0, {}));
    const record = family.decode(key, isKey ? null : stored, wide);
    if (record === null || record.name !== type.name) return `decoded as ${record?.name}`;
    const reencoded = (family as { encode(record: unknown): { key: Buffer; value: Buffer | null } }).encode(record);
    return differs(isKey ? reencoded.key : (reencoded.value ?? Buffer.alloc(0)), expected);
  }
  const body = Buffer.from(line['hex'] as string, 'hex');
  return differs(frameOf(version, body), expected);
}

function frameOf(number: number, body: Buffer): Buffer {
  const writer = new WireWriter();
  writer.int16(number);
  writer.raw(body);
  return writer.toBuffer();
}

function differs(actual: Buffer, expectedHex: string): string | null {
  const hex = actual.toString('hex');
  return hex === expectedHex ? null : `framed as ${hex} instead of ${expectedHex}`;
}

function checkRequestOrResponseFrame(line: JsonObject): string | null {
  const api = requireApiByKey(line['key'] as number);
  const version = line['version'] as number;
  const correlationId = line['correlationId'] as number;
  const frame = Buffer.from(line['frame'] as string, 'hex');
  const reader = new WireReader(frame.subarray(4), { wide: line['big'] === true });
  if (frame.readInt32BE(0) !== frame.length - 4) return 'length does not match';
  let encoded: { readonly chunks: readonly Buffer[] };
  if (line['type'] === 'request') {
    const header = readRequestHeader(reader);
    const clientId = (line['clientId'] ?? '') as string;
    if (header.api !== api || header.apiVersion !== version)
      return `header names ${header.api.name} ${header.apiVersion}`;
    if (header.correlationId !== correlationId) return `correlation id ${header.correlationId}`;
    if (header.clientId !== clientId) return `client id ${header.clientId}`;
    if (reader.position + 4 !== line['bodyOffset']) return `body begins at ${reader.position + 4}`;
    const body = api.request.decode(reader, version);
    encoded = encodeRequest(api, version, { correlationId, clientId: line['clientId'] as string | null }, body);
  } else {
    const header = readResponseHeader(reader, api, version);
    if (header.correlationId !== correlationId) return `correlation id ${header.correlationId}`;
    if (reader.position + 4 !== line['bodyOffset']) return `body begins at ${reader.position + 4}`;
    encoded = encodeResponse(api, version, correlationId, api.response.decode(reader, version));
  }
  if (reader.remaining !== 0) return `${reader.remaining} bytes are left`;
  return differs(Buffer.concat(encoded.chunks), line['frame'] as string);
}

function attempt(report: CaseReporter, name: string, check: () => string | null): void {
  try {
    const problem = check();
    report(problem === null, name, problem ?? undefined);
  } catch (error) {
    report(false, name, String(error));
  }
}

function text(value: Json | undefined): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

export const wireSuite: ConformanceSuite = {
  name: 'wire',
  run(directory, report) {
    const folder = join(directory, 'wire');
    if (!existsSync(folder)) return;
    const messages = allMessages();
    for (const file of readdirSync(folder).sort()) {
      if (!file.endsWith('.jsonl.gz')) continue;
      readGzippedJsonLines(join(folder, file)).forEach((line, index) => {
        const label = [line['api'], line['type'], line['version'], line['case']].map(text).join(' ');
        const name = `wire/${file}:${index + 1} ${label}`;
        if (file === 'frames.jsonl.gz') {
          attempt(report, name, () => checkRequestOrResponseFrame(line));
          return;
        }
        const type = line['type'];
        const prefix = type === 'request' || type === 'response' ? `${type} ` : '';
        const message = messages.get(prefix + text(line['api']));
        if (message === undefined) {
          report(false, name, 'there is no such message');
          return;
        }
        attempt(report, name, () => checkBody(line, message));
        if (line['frame'] !== undefined) attempt(report, `${name} frame`, () => checkFrame(line, message));
      });
    }
  },
};
