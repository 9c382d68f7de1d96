import { expect, test } from 'vitest';
import { pastedSource, scanToEnd } from './import.test-kit.ts';

const fields = [
  { name: 'id', type: 'string' },
  { name: 'zip', type: 'string' },
  { name: 'amount', type: 'double' },
];
const text = JSON.stringify({ type: 'record', name: 'Invoice', fields });
const value = { subject: 'invoices-value', id: 1, kind: 'AVRO', text, message: null } as const;
const scan = (rows: string) =>
  scanToEnd(
    { ...pastedSource(`Invoices;;\n;;\nid;zip;amount\n${rows}`), fileName: 'invoices.csv' },
    { valueSchema: value, encodeWith: { value } },
  );

test('the preview shows the cells of a row with the types of the schema', async () => {
  const { shown } = await scan('7;10007;7.50\n8;10008;8.50\n');
  expect(JSON.parse(shown[1]?.value ?? '')).toEqual({ id: '7', zip: '10007', amount: 7.5 });
});

test('a decimal comma is named after its field, and a title does not count as invalid', async () => {
  const { shown, invalid } = await scan('7;10007;7,50\n8;10008;1.008,50\n');
  expect(shown[1]?.problem).toMatch(/^amount: "7,50" has a comma; save numbers with a decimal point/);
  expect(shown[2]?.problem).toMatch(/^amount: "1.008,50" has a comma/);
  expect(invalid).toBe(2);
});
