import { expect, test } from 'vitest';
import { deriveTemplate, parseSampleRecord } from './sample-template.ts';

const sample = (count: number, build: (index: number) => object) =>
  Array.from({ length: count }, (_, index) => parseSampleRecord(JSON.stringify(build(index))));
const uuid = (prefix: string, index: number): string => `${prefix}000000${index}-0000-4000-8000-000000000000`;

test('the id replaces the key, and every other place that repeats it', () => {
  const inputs = sample(4, (n) => ({
    key: `order-${n}`,
    value: { link: `/orders/order-${n}`, sum: 5 },
    headers: { type: 'new' },
  }));
  const results = sample(4, (n) => ({ key: `order-${n}`, value: 'invoice' }));
  expect(deriveTemplate(inputs, results)).toEqual({
    record: '{"link":"/orders/{id}","sum":5}',
    key: '{id}',
    headers: { type: 'new' },
    ids: 'text',
    linkedCount: 4,
    isBinary: false,
  });
});

test('a numeric id is found in another field of the results, and the sample is an input that passed the filter', () => {
  const inputs = sample(6, (n) => ({ key: 'shop', value: { at: 900 + n, orderId: n + 1, isPaid: n < 3 } }));
  const results = sample(3, (n) => ({ key: null, value: { at: 900 + n, order: { id: n + 1 } } }));
  expect(deriveTemplate(inputs, results)).toMatchObject({
    record: '{"at":902,"orderId":{id},"isPaid":true}',
    key: 'shop',
    ids: 'integer',
    match: 'value.order.id',
  });
});

test('the field that the file names is the id, and an event id varies with it', () => {
  const value = (n: number) => JSON.stringify({ eventId: uuid('a', n), orderId: uuid('b', n) }, null, 1);
  expect(
    deriveTemplate(
      sample(3, (n) => ({ key: null, value: value(n) })),
      [],
      'value.orderId',
    ),
  ).toMatchObject({
    record: '{"eventId":"{id}","orderId":"{id}"}',
    key: '{id}',
    ids: 'uuid',
    linkedCount: 0,
  });
});

test('a decoded record is marked as binary, and tombstones give no template', () => {
  const decoded = sample(2, (n) => ({ key: `k${n}`, value: { base64: 'AA==', decoded: { name: 'a' } } }));
  expect(deriveTemplate(decoded, [])).toMatchObject({ record: '{"name":"a"}', isBinary: true });
  expect(
    deriveTemplate(
      sample(2, () => ({ key: 'k', value: null })),
      [],
    ),
  ).toBeNull();
});
