import { expect, test } from 'vitest';
import type { EndpointHandlers } from '../../../main/contract/host.ts';
import { createDelegatingSchemaHandlers } from '../../../main/registry/schema-handlers.ts';
import { connectInProcess } from '../in-process.ts';
import { encodeRecord } from './encode-record.ts';

const texts: Readonly<Record<string, string>> = {
  'orders-key': '"string"',
  'orders-value': '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}',
};
const registry: Partial<EndpointHandlers> = {
  'schemas.list': () => ({ level: null, subjects: Object.keys(texts).map((subject) => ({ subject, latest: null })) }),
  'schemas.forWriting': ({ subject }) => ({
    id: 7,
    kind: 'AVRO',
    text: texts[subject] ?? '',
    subject,
    version: 1,
    guid: null,
    fields: [],
  }),
};

async function encodeToHex(handlers: Partial<EndpointHandlers>, value: string, withoutSchema = false) {
  const { request } = connectInProcess({ handlers: handlers as EndpointHandlers, subscribe: () => () => undefined });
  const record = await encodeRecord(request, { topic: 'orders', key: 'a', value, message: null, withoutSchema });
  return [record.key ?? '', record.value].map((part) => Buffer.from(part, 'base64').toString('hex'));
}

test('encodes the key and value with the topic’s schemas', async () => {
  expect(await encodeToHex(registry, '{"id":1}')).toEqual(['00000000070261', '000000000702']);
});

test('refuses a value that does not match the topic’s schema, unless the caller chooses plain text', async () => {
  await expect(encodeToHex(registry, '{"id":"x"}')).rejects.toThrow(/not sent.*orders-value: id: .*withoutSchema/);
  expect(await encodeToHex(registry, 'x', true)).toEqual(['61', '78']);
});

test('sends plain text if the cluster has no registry, and fails if its registry is down', async () => {
  expect(
    await encodeToHex(
      createDelegatingSchemaHandlers(() => null),
      'x',
    ),
  ).toEqual(['61', '78']);
  const down = { 'schemas.list': () => Promise.reject(new Error('connection refused')) };
  await expect(encodeToHex(down, 'x')).rejects.toThrow('schemas are unknown: connection refused');
});
