import { expect, test } from 'vitest';
import { collectRowErrors, importedTextRecords, pastedSource, scanToEnd } from './import.test-kit.ts';

const exportOf = (...rows: object[]) => pastedSource(JSON.stringify(rows, null, '\t'));
const controlCenter = { topic: 't', partition: 0, offset: 1, key: 'u1', value: { id: 3 }, __confluent_index: 0 };
const kafbat = { Offset: 4, Key: 'u1', Partition: 0, Headers: { h: 'w' }, Timestamp: '2026-01-31T12:00:00.000Z' };

test('the headers of a Control Center export keep their values', async () => {
  const source = exportOf({ ...controlCenter, headers: [{ key: 'tenant', stringValue: 'north' }] });
  expect(await importedTextRecords(source)).toEqual([{ key: 'u1', value: '{"id":3}', headers: { tenant: 'north' } }]);
});

test('a header with its value in an unknown member is refused', async () => {
  const source = exportOf({ ...controlCenter, headers: [{ key: 'empty' }, { key: 'tenant', bytes: 'AA==' }] });
  expect(await collectRowErrors(source)).toEqual([expect.stringContaining('"tenant" has "bytes" instead of "value"')]);
});

test('a console’s export that has lost binary data gets a note', async () => {
  const scan = await scanToEnd(exportOf({ ...controlCenter, headers: [{ key: 'offset', stringValue: '\0\ufffd' }] }));
  expect(scan.notes.map(({ kind }) => kind)).toEqual(['lost-bytes']);
});

test.each(['Value', 'Content'])('a Kafbat or Kafka UI record without %s is a tombstone', async (name) => {
  const tombstone = { key: 'u1', value: null, headers: { h: 'w' }, at: kafbat.Timestamp };
  expect(await importedTextRecords(exportOf(kafbat))).toEqual([tombstone]);
  const mixed = exportOf(kafbat, kafbat, { [name]: 'a', ...kafbat });
  expect(await importedTextRecords(mixed)).toEqual([tombstone, tombstone, { ...tombstone, value: 'a' }]);
});

test('a row with a field that Kafbat does not save is not a tombstone', async () => {
  const row = { ...kafbat, Body: 'a' };
  expect(await importedTextRecords(exportOf(row))).toMatchObject([{ value: JSON.stringify(row) }]);
});
