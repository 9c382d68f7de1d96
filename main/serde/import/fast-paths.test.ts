// Compares the importer's shortcuts with its general code and with JSON.parse, on generated and damaged input.

import { expect, test } from 'vitest';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { checkFile } from './import-job.ts';
import { importedTextRecords, scanToEnd } from './import.test-kit.ts';
import { createJsonLineReader } from './json-line-pattern.ts';
import { jsonToRow } from './json-rows.ts';
import { IndexedCells } from './rows.ts';

const random = seededRandom(1, 'import fast paths');
const pick = (items: readonly string[]) => items[random.below(items.length)] ?? '';
const some = (build: () => string) => Array.from({ length: random.below(4) }, build).join(pick([',', ',', ', ']));
const columns = ['id', 'a.b', '"', '\\', '(é😀]', '', '$1'];
const names = [...columns, 'id', 'axb', 'idx', 'other'].map((name) => JSON.stringify(name)).concat('"\\u0069d"');
const scalars = [...names, '"\\n\\/"', '0', '-1.50', '1e+9', '12345678901234567890123', 'true', 'false', 'null'];
const damage = [...'{}[],:"\\ -+.0eut', '\0', '\t', '\r', '\u00a0', '\u2028', '\ufeff', ''];

const object = (depth: number): string => `{${some(() => `${pick(names)}${pick([':', ': '])}${value(depth - 1)}`)}}`;
function value(depth: number): string {
  const kind = depth === 0 ? 0 : random.below(4);
  return kind < 2 ? pick(scalars) : kind === 2 ? object(depth) : `[${some(() => value(depth - 1))}]`;
}

test.each(columns)('the line pattern for the member %j gives the rows of the general reader', (column) => {
  const read = createJsonLineReader(column);
  const counts = { matched: 0, invalid: 0 };
  for (let round = 0; round < 3000; round++) {
    let text = object(1 + random.below(5));
    for (let edits = random.below(3); edits > 0; edits--) {
      const at = random.below(text.length + 1);
      text = text.slice(0, at) + pick(damage) + text.slice(at + random.below(2));
    }
    const rows = [read(1, text), jsonToRow(1, text)];
    const [found, expected] = rows.map(({ cells, problem }) => [
      problem,
      cells.has(column),
      cells.get(column),
      [...cells],
    ]);
    if (JSON.stringify(found) !== JSON.stringify(expected)) expect(found, text).toEqual(expected);
    if (rows[0]?.problem !== null) counts.invalid += 1;
    else if (!(rows[0].cells instanceof IndexedCells)) {
      JSON.parse(text);
      counts.matched += 1;
    }
  }
  expect(Math.min(counts.matched, counts.invalid)).toBeGreaterThan(500);
});

test('the line pattern rejects long lines that fail at their end', () => {
  const read = createJsonLineReader('id');
  for (const item of ['1,', '"a",', '[[1,2]],', '{"a":{"b":"\\n"}},'])
    for (const length of [60_000, 600_000])
      expect(read(1, `{"a":[${item.repeat(length / item.length)}1]x`).problem).toMatch('not valid JSON');
});

test('table rows become the JSON objects that JSON.stringify gives', async () => {
  const cells = ['plain', 'a b', '007', 'é😀', 'back\\slash', 'a"b', 'a,b', 'a\nb', 'a\tb', '\u0001', '-', ''];
  const rows = Array.from({ length: 1000 }, (_, id) => ({ id, 'a"b': pick(cells) || null, c: pick(cells) || null }));
  const quote = (cell: string | null) => (/[",\n]/.test(cell ?? '') ? `"${cell?.replaceAll('"', '""')}"` : cell);
  const lines = rows.map((row) => [row.id, quote(row['a"b']), quote(row.c)].join(','));
  const blob = new Blob([['id,"a""b",c', ...lines].join('\r\n')]);
  const records = await importedTextRecords({ blob, fileName: 'rows.csv' }, { head: true });
  expect(records).toEqual(rows.map((row) => ({ key: String(row.id), value: JSON.stringify(row) })));
});

test.each([
  ['a byte-order mark and blank lines', ['\ufeff{"a":1}\r\n\r\n', '{"a":"é"}\r\n'], ''],
  ['a late Windows-1252 byte', ['', '{"a":1}\n'], '{"a":"\xe9"}\n'],
  ['damaged UTF-8', ['é\n', 'line\n'], '\xff\n'],
  ['a cut character', ['é\n', 'line\n'], '\xc3'],
  ['a late row without the key', ['', '{"id":1}\n'], '{"a":1}\n'],
])('checkFile agrees with scanFile on a file with %s', async (_, [first = '', repeated = ''], last) => {
  const blob = new Blob([first, repeated.repeat(30_000), Buffer.from(last, 'latin1')]);
  const source = { blob, fileName: null };
  const { view, notes } = await scanToEnd(source);
  const complete = [];
  for await (const check of checkFile(source, {})) if (check.isComplete) complete.push([check.view, check.notes]);
  expect(complete).toEqual([[view, notes]]);
});
