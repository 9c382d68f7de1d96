import { isUtf8 } from 'node:buffer';
import { expect, test } from 'vitest';
import { createJsonMemberFinder, isCompactJsonContainer, isPlainText } from './byte-patterns.ts';

const toBytes = (text: string) => Buffer.from(text).toString('latin1');

test('a sequence of bytes is plain text exactly if it is valid UTF-8', () => {
  const edges = [0x41, 0x7f, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc0];
  const wrong: string[] = [];
  for (let first = 0x80; first <= 0xff; first++) {
    for (const second of edges) {
      for (const rest of [[], [0x41], [0x80], [0xbf], [0xc0], [0x80, 0x80], [0xbf, 0xbf], [0x80, 0xc0]]) {
        const bytes = Buffer.from([first, second, ...rest]);
        if (isPlainText(bytes.toString('latin1')) !== isUtf8(bytes)) wrong.push(bytes.toString('hex'));
      }
    }
  }
  expect(wrong).toEqual([]);
});

test('the usual output of JSON libraries is recognized', () => {
  const order = toBytes('{"id": "é\\n", "lines": [{"amount": 1}], "amount": -1.5e3, "paid": null}');
  expect(isCompactJsonContainer(order)).toBe(true);
  const members = ['amount', 'lines', 'missing'].map((name) => createJsonMemberFinder(name)(order));
  expect(members).toEqual(['-1.5e3', '[{"amount": 1}]', undefined]);
});

test('long input that is invalid at its end is rejected without runaway backtracking', () => {
  for (const item of ['1', '"\\n\\n"', '{"a":[1, 22]}', toBytes('"éé"'), '[[], {}]']) {
    const items = Array.from({ length: Math.floor(60_000 / (item.length + 6)) }, () => item);
    expect(isCompactJsonContainer(`[${items.join(', ')},]`)).toBe(false);
    expect(createJsonMemberFinder('a')(`{"b":${items.join(',"b":')},}`)).toBeNull();
  }
  expect(isPlainText(`${toBytes('aé'.repeat(20_000))}\0`)).toBe(false);
});
