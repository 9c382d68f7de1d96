import { expect, test } from 'vitest';
import type { DecodedKeyOrValue, RecordView } from '../../../../main/contract/endpoints/records.ts';
import { fieldValue, omitFields, parseFieldPath, suggestFields } from './field-columns.ts';

function messageOf(text: string, isWhole = true): RecordView {
  const headers = [{ key: 'trace-id', value: btoa('t-1') }];
  return { isWhole, headers, decoded: { key: null, value: { text, problem: null } } } as unknown as RecordView;
}

function read(message: RecordView, text: string): string {
  const path = parseFieldPath(text);
  const value = path && fieldValue(message, path);
  return value === null ? 'invalid' : value.kind === 'text' ? value.text : value.kind;
}

const order = messageOf('{"id":9007199254740993,"a.b":{"c":null},"items":[{"sku":"x"}]}');

test('every suggested field path yields a value, and numbers keep all their digits', () => {
  expect(suggestFields([order]).map((path) => [path, read(order, path)])).toEqual([
    ['value.id', '9007199254740993'],
    ['value["a.b"].c', 'null'],
    ['value.items', '[{"sku":"x"}]'],
    ['headers["trace-id"]', 't-1'],
  ]);
  expect(read(order, 'value.items[0].sku')).toBe('x');
});

test('fieldValue returns "absent" for a missing field, and "unknown" if the message is truncated', () => {
  for (const path of ['value.constructor', 'value.items.length', 'key.id']) expect(read(order, path)).toBe('absent');
  expect(read(messageOf('{"id":1,"note":"cu', false), 'value.total')).toBe('unknown');
});

test.each(['value', 'values.a', 'value.a b', 'value["\\q"]', 'headers.a.b'])('parseFieldPath rejects %s', (text) => {
  expect(parseFieldPath(text)).toBeNull();
});

test('a truncated value yields only the fields that are complete', () => {
  const text = '{"id":123,"note":"a,\\"}","sum":{"net":45,"tax":[6,7]},"last":89}';
  const paths = ['value.id', 'value.note', 'value.sum', 'value.sum.net', 'value.last'];
  for (let length = 0; length < text.length; length++) {
    for (const path of paths)
      expect(['unknown', read(messageOf(text), path)]).toContain(read(messageOf(text.slice(0, length), false), path));
  }
  expect(read(messageOf(text.slice(0, -2), false), 'value.sum.net')).toBe('45');
});

test.each([
  [
    '{"id":1,"to":{"city":"Oslo","zip":9007199254740993}}',
    ['value.id', 'value.to.city'],
    '{"to":{"zip":9007199254740993}}',
  ],
  ['{"id":1,"to":{"city":"Oslo"}}', ['offset', 'value.id', 'value.to.city'], ''],
  ['{"id":1,"items":[1,2]}', ['key.id', 'value.items[0]', 'value.absent'], null],
  ['{"id":1,"note":"cut o', ['value.id'], null],
])('the value %s beside the columns %j is shown as %j', (text, columns, rest) => {
  expect(omitFields({ text } as DecodedKeyOrValue, columns)).toBe(rest);
});
