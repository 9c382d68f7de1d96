// Encodes the key and value of `send_message` with the topic's schemas, as `produce` does.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import type { RecordToProduce } from '../../../main/serde/records/packed-records.ts';
import { TopicSchemas } from '../records/topic-schemas.ts';

export type TextRecord = {
  readonly topic: string;
  readonly key: string | null;
  readonly value: string;
  readonly partition?: number | undefined;
  readonly headers?: Readonly<Record<string, string | null>> | undefined;
  readonly subject?: string | undefined;
  /** The Protobuf message type of the value, or null to use the first type in the schema. */
  readonly message: string | null;
  readonly withoutSchema: boolean;
};

const toBytes = (text: string | null): Buffer | null => (text === null ? null : Buffer.from(text));

/**
 * Returns the record and the subjects whose schemas were used. A key or value without a schema is plain text. Throws if
 * a schema cannot be used or the text does not match it.
 */
export async function encodeRecord(
  request: EngineTransport['request'],
  { topic, key, value, partition, headers = {}, subject, message, withoutSchema }: TextRecord,
  warn: (text: string) => void,
): Promise<{ readonly record: RecordToProduce; readonly subjects: readonly string[] }> {
  const plain = {
    key: toBytes(key),
    value: toBytes(value),
    headers: Object.entries(headers).map(([name, text]) => ({ key: name, value: toBytes(text) })),
    partition: partition ?? null,
    timestamp: null,
  };
  if (withoutSchema) return { record: plain, subjects: [] };
  const options = { subject: subject ?? null, message, reencodes: false, jsonEncoding: 'plain', warn } as const;
  const schemas = await TopicSchemas.load(request, topic, options).catch((error: unknown) => {
    throw notSentError(errorMessage(error), error);
  });
  const record = await schemas.encode(plain, { key: null, value: null }, false);
  if (typeof record === 'string') throw notSentError(record);
  return { record, subjects: [...schemas.usedSubjects] };
}

function notSentError(reason: string, cause?: unknown): Error {
  const advice =
    'Ask the user before you retry with withoutSchema: consumers that need a schema can’t read plain text.';
  return new Error(`The record was not sent: ${reason}. ${advice}`, { cause });
}
