import { expect, test } from 'vitest';
import { assertDefined } from '../core/assert.ts';
import { nodeDisk } from '../runtime/node/node-disk.ts';
import { loadProject } from './load-project.ts';
import { openSeedRecordSource, validateSeed } from './seed-records.ts';

const orderSchema = JSON.stringify({
  type: 'record',
  name: 'Order',
  fields: [
    { name: 'id', type: 'string' },
    { name: 'day', type: { type: 'int', logicalType: 'date' } },
  ],
});

async function readSeed(
  settings: string,
  content: string | Uint8Array,
): Promise<{ records: string[]; notes: string[] }> {
  const read = (path: string) => Buffer.from(path === 'order.avsc' ? orderSchema : content);
  const project = loadProject({ where: 'highwater.yaml', text: `topics:\n  a: { ${settings} }`, read });
  const topic = assertDefined(project.topics[0], 'the topic');
  const result = { records: [] as string[], notes: [] as string[] };
  const schemas = { key: null, value: topic.schema && { ...topic.schema, id: 1 } };
  const records = await openSeedRecordSource(project, topic, schemas, ({ kind, text }) => {
    if (kind !== 'mapping') result.notes.push(text);
  });
  for await (const { key, value } of records())
    result.records.push(
      [key, value].map((bytes) => (bytes === null ? 'null' : Buffer.from(bytes).toString())).join(' '),
    );
  return result;
}

const readings = 'key,value,unit\ns1,21.5,C\n';

test.each([
  [
    's.csv',
    readings,
    ['s1 21.5'],
    's.csv: not written: unit; to change that, write seed: { file: s.csv, wholeRow: true }',
  ],
  ['s.jsonl', '{"id":"a"}\n{"orderId":"b"}\n', ['a {"id":"a"}', 'null {"orderId":"b"}'], 'such as line 2, get no key'],
  [
    's.csv',
    'id,zip\n1,01234\n2,10115\n',
    ['1 {"id":1,"zip":"01234"}', '2 {"id":2,"zip":"10115"}'],
    '"zip" has numbers, but',
  ],
  ['s.csv', 'Orders for December\n\nid,amount\no-1,1.5\n', ['o-1 {"id":"o-1","amount":1.5}'], 'line 1 is a title'],
])('reports the guess about the seed %s with %j', async (file, content, records, note) => {
  expect(await readSeed(`seed: ${file}`, content)).toEqual({ records, notes: [expect.stringContaining(note)] });
});

test.each([
  ['wholeRow: true', readings, 's1 {"key":"s1","value":21.5,"unit":"C"}'],
  ['format: lines', '[1,2]', 'null [1,2]'],
  ['keySeparator: ":"', 'k1:v1', 'k1 v1'],
])('the seed setting %s overrides the guess', async (setting, content, record) => {
  expect(await readSeed(`seed: { file: s, ${setting} }`, content)).toEqual({ records: [record], notes: [] });
});

test('an unclear tombstone stops the seed with the setting that decides', async () => {
  await expect(readSeed('seed: s', '{"key":"k","value":null,"owner":"o"}')).rejects.toThrow('wholeRow: true');
});

test('rejects a spreadsheet’s day number for an Avro date, and accepts the day since 1970 and the ISO date', async () => {
  const seedDay = (day: string) => readSeed('schema: order.avsc, seed: s.csv', `id,day\no-1,${day}\n`);
  await expect(seedDay('46377')).rejects.toThrow("day: 46377 looks like Excel's day number for 2026-12-21");
  expect(await seedDay('20808')).toEqual(await seedDay('2026-12-21'));
});

test.skipIf(process.platform === 'win32')('refuses a seed that is an endless device', () => {
  const source = { where: 'highwater.yaml', text: 'topics:\n  a: { seed: /dev/zero }', read: nodeDisk().readFile };
  expect(() => loadProject(source)).toThrow('device or pipe with more than 64 MB');
});

test('a seed is read in the encoding that it names', async () => {
  const tokyo = Buffer.from([0x93, 0x8c, 0x8b, 0x9e]);
  expect((await readSeed('seed: { file: s.txt, encoding: shift_jis }', tokyo)).records).toEqual(['null 東京']);
});

test('a record that exceeds the size limit of its topic is found before anything is written', async () => {
  const text = 'topics:\n  a: { seed: s.jsonl, configs: { max.message.bytes: 200 } }';
  const read = () => Buffer.from(`{"id":1}\n{"id":2,"text":"${'x'.repeat(4000)}"}\n`);
  const project = loadProject({ where: 'highwater.yaml', text, read });
  await expect(validateSeed(project, assertDefined(project.topics[0], 'the topic'))).rejects.toThrow(
    'is larger than max.message.bytes (200)',
  );
});
