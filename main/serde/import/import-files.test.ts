// Tests importing realistic text files.

import { expect, test } from 'vitest';
import { unpackRecords } from '../records/packed-records.ts';
import { readBatches } from './import-job.ts';
import {
  fixtureSource,
  scanToEnd,
  pastedSource,
  collectRowErrors,
  importedRecords,
  importedTextRecords,
  type ImportedTextRecord,
} from './import.test-kit.ts';
import { TableLineReader } from './table-rows.ts';

const at = '2026-01-01T00:00:00.000Z';
const exported: ImportedTextRecord[] = [
  { key: 'a', value: 'plain', at },
  { key: null, value: 'no key', at },
  { key: 'b', value: null, at },
  { key: 'c', value: '+49 170 1234567', at },
  { key: 'd', value: '{"id":12345678901234567000,"x":1}', at },
  { key: 'e', value: 'two\nlines', at },
  { key: 'f', value: '=1+1', at },
  { key: 'g', value: '@home', headers: { h: 'w' }, at },
  { key: 'h', value: '', at },
];

test.each<[string, ImportedTextRecord[]]>([
  ['big-number.jsonl', [{ key: 'a', value: '{"id":1234567890123456789,"price":1.10}' }]],
  [
    'compact-list.json',
    [
      { key: 'a', value: '1' },
      { key: 'b', value: '2' },
    ],
  ],
  ['rpk.json', [{ key: 'a', value: '{"x":1}', headers: { h: '1' }, at }]],
  ['own-export.json', exported],
  ['own-export.jsonl', exported],
  [
    'own-export.csv',
    // This fixture is in the older CSV export format, which does not distinguish null from an empty string.
    exported.map((record) =>
      record.key === 'd'
        ? { ...record, value: '{"id":12345678901234567890,"x":1.0}' }
        : record.key === 'h'
          ? { ...record, value: null }
          : record,
    ),
  ],
  [
    'console-consumer.txt',
    [
      { key: 'a', value: '{"x":1}', at },
      { key: 'b', value: '{"x":2}', at: '2026-01-01T00:00:00.001Z' },
    ],
  ],
  [
    'kcat.txt',
    [
      { key: 'a', value: '{"x":1}' },
      { key: 'b', value: '{"x":2}' },
    ],
  ],
  [
    'log4j.log',
    [
      { key: null, value: '2026-01-02 03:04:05,123 INFO  [main] started' },
      { key: null, value: '2026-01-02 03:04:06,456 WARN  [main] slow, very slow' },
      { key: null, value: '2026-01-02 03:04:07,789 INFO  [main] done' },
    ],
  ],
  [
    'plain-comma.txt',
    [
      { key: null, value: 'hello, world' },
      { key: null, value: 'second line' },
    ],
  ],
  [
    'no-head-json.csv',
    [
      { key: 'a', value: '{"x":1,"y":2}' },
      { key: 'b', value: '{"x":2,"y":3}' },
    ],
  ],
  [
    'sep-line.csv',
    [
      { key: 'a', value: '1' },
      { key: 'b', value: '2' },
    ],
  ],
  ['head-spaces.csv', [{ key: 'a', value: '1' }]],
  [
    'no-key.csv',
    [
      { key: null, value: 'one' },
      { key: null, value: 'two' },
    ],
  ],
  [
    'whole-row.csv',
    [
      { key: null, value: '{"order_id":1,"customer":"Ann","amount":5}' },
      { key: null, value: '{"order_id":2,"customer":"Bob","amount":6}' },
    ],
  ],
  [
    'mixedcols.jsonl',
    [
      { key: null, value: '{"Id":7,"Name":"x"}' },
      { key: null, value: '{"id":8,"payload":"p"}' },
    ],
  ],
  [
    'open-quote.csv',
    [
      { key: 'b', value: '2' },
      { key: 'c', value: '3' },
    ],
  ],
  ['excel-ansi.csv', [{ key: 'a', value: 'Zürich' }]],
  [
    'excel-unicode.txt',
    [
      { key: 'eu-1', value: 'Zürich' },
      { key: 'eu-2', value: 'hello world' },
      { key: 'us-3', value: 'plain text' },
    ],
  ],
  [
    'mac-cr.csv',
    [
      { key: 'a', value: '1' },
      { key: 'b', value: '2' },
    ],
  ],
  ['times.csv', [{ key: null, value: 'v', at }]],
])('reads the expected keys, values, headers and timestamps from %s', async (name, records) => {
  expect(await importedTextRecords(fixtureSource(name))).toEqual(records);
});

test('an unclosed quote invalidates only its own line, which is reported', async () => {
  expect(await collectRowErrors(fixtureSource('open-quote.csv'))).toEqual([
    expect.stringMatching(/^2: a quote that opens on this line/),
  ]);
});

test('asks whether the first line of a single-column file is a header, and applies either answer', async () => {
  const source = fixtureSource('one-column.csv');
  expect((await scanToEnd(source)).view).toMatchObject({ questions: ['head'], firstLine: 'value' });
  expect((await importedTextRecords(source, { head: true })).map(({ value }) => value)).toEqual(['hello', 'world']);
  expect((await importedTextRecords(source, { head: false })).map(({ value }) => value)).toEqual([
    'value',
    'hello',
    'world',
  ]);
});

test('asks whether ambiguous dates are day-first or month-first, and reports invalid times', async () => {
  const source = fixtureSource('times.csv');
  expect((await scanToEnd(source)).view).toMatchObject({ questions: ['dates'], unclearDate: '02.01.2026' });
  const second = new Date(2026, 0, 2).toISOString();
  expect((await importedTextRecords(source, { dateOrder: 'day-first' })).map(({ at: timestamp }) => timestamp)).toEqual(
    [at, second],
  );
  expect(await collectRowErrors(source, { dateOrder: 'day-first' })).toEqual(['4: "order-5" is not a time']);
  // 13.01.2026 can only be day-first, which settles the date format for the whole column.
  const known = pastedSource('value,time\nv,02.01.2026\nv,13.01.2026\n');
  expect((await scanToEnd(known)).view).toMatchObject({ questions: [], dateOrder: 'day-first' });
});

test('keeps Kafka timestamps unchanged, even if they are not plausible dates', async () => {
  const timestampsOf = async (text: string) =>
    (await importedRecords(pastedSource(text))).map(({ timestamp }) => timestamp);
  const odd = [-1, 5, '1767225600123456789', null];
  const exports = ['-1', '5', '1767225600123456789', 'null'].map(
    (moment, offset) => `{"partition":0,"offset":${offset},"timestamp":${moment},"key":null,"value":1,"headers":{}}\n`,
  );
  expect(await timestampsOf(exports.join(''))).toEqual(odd);
  const head = 'partition,offset,timestamp,timestampType,key,value,headers\n';
  expect(await timestampsOf(`${head}0,1,'1767225600123456789,CreateTime,a,b,{}\n`)).toEqual([odd[2]]);
  expect(await timestampsOf('CreateTime:-1\ta\tb\nCreateTime:1767225600123456789\ta\tb\n')).toEqual([odd[0], odd[2]]);
});

test('reports an invalid JSON line and imports the others', async () => {
  const source = pastedSource('{"key":"a","value":{"n":1}}\n\n{"key":\n{"key":"b","value":null}\n');
  expect(await collectRowErrors(source)).toEqual([expect.stringMatching(/^3: not valid JSON/)]);
  expect(await importedTextRecords(source)).toEqual([
    { key: 'a', value: '{"n":1}' },
    { key: 'b', value: null },
  ]);
});

test('reports a // comment line in a JSON Lines file as invalid, and imports the other lines', async () => {
  const source = pastedSource('// exported today\n{"key":"a","value":1}\n{"key":"b","value":2}\n');
  expect((await importedTextRecords(source)).map(({ key }) => key)).toEqual(['a', 'b']);
  expect(await collectRowErrors(source)).toEqual([expect.stringMatching(/^1: not valid JSON/)]);
});

test('reports an invalid record in indented JSON and reads the following ones', async () => {
  const list = JSON.stringify(
    [
      { key: 'a', value: 1 },
      { key: 'b', value: { c: [2] } },
      { key: 'd', value: 3 },
    ],
    null,
    2,
  );
  const source = pastedSource(list.replace(/2\n\s*\]/, '2'));
  expect(await collectRowErrors(source)).toEqual(['6: a bracket or a quote that opens here never closes']);
  expect((await importedTextRecords(source)).map(({ key }) => key)).toEqual(['a', 'd']);
  expect((await importedTextRecords(pastedSource(list)))[1]).toEqual({ key: 'b', value: '{"c":[2]}' });
});

test('quoted cells can contain separators, quotes and newlines, and "" is an empty string', async () => {
  const source = pastedSource('key;value\r\n1;"two\nlines; ""quoted"""\r\n2;""\r\n3;\r\n4;a;b\r\n');
  expect(await importedTextRecords(source)).toEqual([
    { key: '1', value: 'two\nlines; "quoted"' },
    { key: '2', value: '' },
    { key: '3', value: null },
  ]);
  expect(await collectRowErrors(source)).toEqual(['6: it has 3 cells, but the table has 2 columns']);
});

test.each([
  ['a title above the table', 'Report,,\n\nkey,value,note\na,1,x\nb,2,\n', ['1: this line is above the table']],
  ['a separator at the end of each line', 'key,value,\na,1,\nb,2,\n', []],
  ['a space after each separator', 'key, value, note\na, 1, "x, y"\nb, 2, z\n', []],
  [
    'a pasted block',
    '```csv\nkey,value\na,1\nb,2\n```\n',
    ['1: this line is above the table', expect.stringMatching(/^5: it has 1 cell,/)],
  ],
  ['CR line endings and a quoted LF', 'key,value,note\ra,1,"x\ny"\rb,2,\r', []],
])('imports a table with %s', async (_, text, problems) => {
  expect(await importedTextRecords(pastedSource(text))).toEqual([
    { key: 'a', value: '1' },
    { key: 'b', value: '2' },
  ]);
  expect(await collectRowErrors(pastedSource(text))).toEqual(problems);
});

test('finds no records in a table that has only a header', async () => {
  expect(await scanToEnd(pastedSource('key,value\n'))).toMatchObject({ records: 0, leftOut: 0 });
  expect((await scanToEnd({ ...pastedSource('name,city\n'), fileName: 'a.csv' })).view.questions).toEqual(['head']);
});

test('imports the output of kcat -J and of a console consumer that prints all fields', async () => {
  const kcat =
    '{"topic":"t","partition":0,"offset":5,"tstype":"create","ts":1767225600000,"broker":1,"headers":["h","1","h","2"],"key":"a","payload":"{\\"x\\":1.0}"}\n';
  expect(await importedTextRecords(pastedSource(kcat + kcat))).toEqual(
    Array(2).fill({ key: 'a', value: '{"x":1.0}', headers: { h: '2' }, at }),
  );
  const console = 'CreateTime:1767225600000\tPartition:0\tOffset:3\tNO_HEADERS\tnull\thello\tworld\n';
  expect(await importedTextRecords(pastedSource(console))).toEqual([{ key: null, value: 'hello\tworld', at }]);
});

test('imports keys and headers from rpk output even if the first records have none', async () => {
  const line = (parts: object, offset: number): string =>
    `${JSON.stringify({ topic: 't', ...parts, timestamp: 1767225600000, partition: 0, offset })}\n`;
  const plain = Array.from({ length: 2000 }, (_, offset) => line({ value: 'v' }, offset)).join('');
  const rest = [{ key: 'a', value: '1', headers: [{ key: 'h', value: 'x' }] }, { key: 'a' }, { key: '', value: '' }];
  const records = await importedTextRecords(pastedSource(plain + rest.map(line).join('')));
  expect(records.slice(1999)).toEqual([
    { key: null, value: 'v', at },
    { key: 'a', value: '1', headers: { h: 'x' }, at },
    { key: 'a', value: null, at },
    { key: '', value: '', at },
  ]);
});

test('parses a single-column table with embedded quotes in linear time', () => {
  const text = 'he said "hi" to me all day long\n'.repeat(200_000);
  expect(new TableLineReader(',', '\n').take(text, true)).toHaveLength(200_000);
});

test('uses a whole JSON object as the value if it does not look like a Kafka record', async () => {
  const reading = '{"sensor":7,"value":3,"unit":"C"}';
  expect(await importedTextRecords(pastedSource(`${reading}\n${reading}\n`))).toEqual(
    Array(2).fill({ key: null, value: reading }),
  );
  const position = '{"topic":"t","partition":3,"offset":7}';
  expect(await importedTextRecords(pastedSource(`${position}\n`))).toEqual([{ key: null, value: position }]);
});

test('detects Windows-1252 late in a file, and skips only the invalid row of a damaged UTF-8 file', async () => {
  const lines = Buffer.from('key,value\n' + `a,${'plain '.repeat(20)}\n`.repeat(10_000));
  const ansi = { fileName: 'a.csv', blob: new Blob([lines, Buffer.from('b,Z\u00fcrich\n', 'latin1')]) };
  const { view, records } = await scanToEnd(ansi);
  expect([view.encoding, records]).toEqual(['windows-1252', 10_001]);
  const damaged = [Buffer.from('key,value\na,Zürich\nb,'), Buffer.from([0xff]), Buffer.from('\nc,北京\n')];
  const source = { fileName: 'a.csv', blob: new Blob(damaged) };
  expect((await importedTextRecords(source)).map(({ value }) => value)).toEqual(['Zürich', '北京']);
  expect(await collectRowErrors(source)).toEqual(['3: it contains bytes that are not UTF-8 text']);
});

test('imports a first record of several megabytes', async () => {
  const value = `{"text":"${'x'.repeat(3_000_000)}"}`;
  for (const text of [`{"key":"a","value":${value}}\n{"key":"b","value":1}\n`, `[\n{"key":"a","value":${value}}]`]) {
    expect((await importedTextRecords(pastedSource(text)))[0]).toEqual({ key: 'a', value });
  }
});

test('assigns keyless records to partitions round-robin across batches, and resumes from a given row', async () => {
  const text = 'a\n\nb\nc\nd\ne\n';
  const { view } = await scanToEnd(pastedSource(text), { kind: 'lines' });
  const portions: unknown[] = [];
  const limits = { records: 2, bytes: 1000 };
  for await (const { records, indexes, lines } of readBatches(pastedSource(text), view, {
    begin: 1,
    limits,
    availablePartitions: [0, 1, 2],
  })) {
    const partitions = unpackRecords(Buffer.from(records)).map(({ partition }) => partition);
    portions.push([partitions, [...indexes], [...lines]]);
  }
  expect(portions).toEqual([
    [
      [0, 1],
      [1, 2],
      [3, 4],
    ],
    [
      [2, 0],
      [3, 4],
      [5, 6],
    ],
  ]);
});

test('keeps keys and headers that only some records have', async () => {
  expect(await importedTextRecords(fixtureSource('one-without-key.jsonl'))).toEqual([
    { key: 'a', value: '{"n":1}' },
    { key: null, value: '{"n":2}' },
    { key: 'c', value: '{"n":3}', headers: { source: 'web' } },
  ]);
  const late = `${'{"value":1}\n'.repeat(8000)}{"key":"z","value":2,"headers":{"h":"x"}}\n`;
  expect((await importedTextRecords(pastedSource(late))).at(-1)).toEqual({ key: 'z', value: '2', headers: { h: 'x' } });
});

test.each([
  ['an id', '{"id":"a","n":1}\n{"n":2}\n{"id":"c","n":3}\n'],
  [
    'a key next to other fields',
    '{"key":"a","value":1,"note":1}\n{"value":2,"note":1}\n{"key":"c","value":3,"note":1}',
  ],
  ['the last cell of a table', 'value,note,key\n1,x,a\n2,x\n3,x,c\n'],
])('a row that lacks %s gets a null key, and the other rows keep their keys', async (_, text) => {
  expect((await importedTextRecords(pastedSource(text))).map(({ key }) => key)).toEqual(['a', null, 'c']);
});

test('reports a JSON record that has no value field, and imports the others normally', async () => {
  const source = pastedSource('{"key":"a","value":1}\n{"key":"b"}\n');
  expect(await importedTextRecords(source)).toEqual([{ key: 'a', value: '1' }]);
  expect(await collectRowErrors(source)).toEqual(['2: it has no "value"']);
});

test('asks whether the first line is a header when it contains years, dates or column numbers', async () => {
  const years = fixtureSource('year-in-head.csv');
  expect((await scanToEnd(years)).view.questions).toEqual(['head']);
  expect((await importedTextRecords(years, { head: true })).map(({ value }) => value)).toEqual([
    '{"region":"north","2024":10,"2025":12}',
    '{"region":"south","2024":7,"2025":9}',
  ]);
  const questionsOf = async (text: string) =>
    (await scanToEnd({ ...pastedSource(text), fileName: 'a.csv' })).view.questions;
  for (const head of ['region,2024-01,2024-02', '0,1,2', 'region,total,50%', 'region,31.01.2024,29.02.2024']) {
    expect(await questionsOf(`${head}\nnorth,10,12\nsouth,7,9\n`), head).toEqual(['head']);
  }
  expect(await questionsOf('north,2024,12\nsouth,2025,9\n')).toEqual([]);
});

test('detects a file as JSON even if its first record is invalid', async () => {
  const list = fixtureSource('nan-list.json');
  for (const source of [list, { ...list, fileName: null }]) {
    expect(await importedTextRecords(source)).toEqual([{ key: '2', value: '{"id": 2, "amount": 2.5}' }]);
    expect(await collectRowErrors(source)).toEqual([expect.stringMatching(/^2: not valid JSON/)]);
  }
  const python = { ...pastedSource("{'id': 1, 'n': 2}\n{'id': 2, 'n': 3}\n"), fileName: 'a.jsonl' };
  expect(await scanToEnd(python)).toMatchObject({ records: 0, leftOut: 2 });
});

test('reads a JSON key, a tab and a JSON value as one record', async () => {
  expect(await importedTextRecords(pastedSource('{"id":1}\t{"n":2}\n'))).toEqual([
    { key: '{"id":1}', value: '{"n":2}' },
  ]);
});

test('imports a JSON list, and reports the comments and Markdown fences around it as invalid rows', async () => {
  const source = pastedSource('```json\n// exported in 2026\n[\n  {"id": 1},\n  {"id": 2}\n]\n```');
  expect((await importedTextRecords(source)).map(({ key }) => key)).toEqual(['1', '2']);
  expect((await collectRowErrors(source)).map((problem) => problem.split(':')[0])).toEqual(['1', '2', '7']);
});

const framedCell = '{"base64":"AAAAAAEC"}';
const framedLine = `{"key":${framedCell},"value":${framedCell}}\n`;
const guidHeader = `{"__value_schema_id":{"base64":"${Buffer.alloc(17, 1).toString('base64')}"}}`;

test.each([
  ['plain JSON', '{"key":"k","value":{"id":1}}', { key: true, value: true }],
  ['framed bytes', framedLine.repeat(300), { key: false, value: false }],
  ['a tombstone', '{"key":"k","value":null}', { key: true, value: false }],
  ['a schema header', `{"key":null,"value":"x","headers":${guidHeader}}`, { key: false, value: false }],
  ['a late plain value', `${framedLine.repeat(300)}{"key":null,"value":"x"}`, { key: false, value: true }],
])('reports whether any key or value in the file lacks a schema id (case: %s)', async (_, text, unframed) => {
  expect((await scanToEnd(pastedSource(text))).unframed).toEqual(unframed);
});

test.each([
  ['(whole line)', 'ada,36'],
  ['(row as JSON)', '{"name":"ada","age":36}'],
])('imports %s as the key', async (column, key) => {
  const mapping = { key: column, value: 'age' };
  expect(await importedTextRecords(pastedSource('name,age\nada,36\n'), { mapping })).toEqual([{ key, value: '36' }]);
});

test('imports the headers of console consumer output if a NO_HEADERS line or the user confirms them', async () => {
  const line = 'CreateTime:1767225600000\ttrace:abc,app:shop\tk\tv\n';
  const lineWithoutHeaders = 'CreateTime:1767225600000\tNO_HEADERS\tuser:1\tv\tw\n';
  expect(await importedTextRecords(pastedSource(line + lineWithoutHeaders))).toEqual([
    { key: 'k', value: 'v', headers: { trace: 'abc', app: 'shop' }, at },
    { key: 'user:1', value: 'v\tw', at },
  ]);
  expect((await scanToEnd(pastedSource(line))).view.questions).toEqual(['headers']);
  expect(await importedTextRecords(pastedSource(line), { hasConsoleHeaders: false })).toEqual([
    { key: 'trace:abc,app:shop', value: 'k\tv', at },
  ]);
  expect(await importedTextRecords(pastedSource(line), { hasConsoleHeaders: true })).toEqual([
    { key: 'k', value: 'v', at, headers: { trace: 'abc', app: 'shop' } },
  ]);
});

test.each([
  'NO_TIMESTAMP',
  'Epoch:0',
  'Offset:5\tDelivery:1\tEpoch:0',
  'NO_TIMESTAMP\tPartition:0\tDelivery:NOT_PRESENT\tEpoch:NOT_PRESENT',
])('skips the console consumer metadata %j', async (metadata) => {
  expect(await importedTextRecords(pastedSource(`${metadata}\tk\tv\n`))).toEqual([{ key: 'k', value: 'v' }]);
  const withHeaders = `${metadata}\th:1\tk\tv\n${metadata}\tNO_HEADERS\tEpoch:7\tnull\n`;
  expect(await importedTextRecords(pastedSource(withHeaders))).toEqual([
    { key: 'k', value: 'v', headers: { h: '1' } },
    { key: 'Epoch:7', value: null },
  ]);
});

test('imports Delivery:12 as the key if only one field follows it', async () => {
  expect(await importedTextRecords(pastedSource('Delivery:12\t{"n":1}\n'))).toEqual([
    { key: 'Delivery:12', value: '{"n":1}' },
  ]);
});

test('reports a headers cell that starts with a quote but is not JSON, and imports the other rows', async () => {
  const source = pastedSource('key,value,headers\na,1,"""trace"":""1"""\nb,2,\n');
  expect(await collectRowErrors(source)).toEqual([expect.stringMatching(/^2: the headers start with a quote/)]);
  expect(await importedTextRecords(source)).toEqual([{ key: 'b', value: '2' }]);
});

test('imports a null header value from kcat -J output', async () => {
  const records = await importedRecords(pastedSource('{"headers":["h",null],"key":"a","payload":"b"}\n'));
  expect(records.map(({ headers }) => headers)).toEqual([[{ key: 'h', value: null }]]);
});

test.each(['sep=;', 'Customers'])('the header question quotes the first table line, not "%s" above it', async (top) => {
  const { view } = await scanToEnd(pastedSource(`${top}\nname;city\nAda;Berlin\nBob;Paris\n`));
  expect(view).toMatchObject({ questions: ['head'], firstLine: 'name;city' });
});
