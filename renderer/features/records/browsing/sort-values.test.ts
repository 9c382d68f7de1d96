import { expect, test } from 'vitest';
import type { RecordView } from '../../../../main/contract/endpoints/records.ts';
import { sortRows } from '../../../ui/sort-rows.ts';
import { sortValueOf } from './sort-values.ts';

test('a field sorts by its number, and records without it come last', () => {
  const texts = ['{"total":9.5}', '{}', '{"total":-20}', '{"total":9.25}', '{"total":null}', '{"total":100}'];
  const records = texts.map(
    (text, offset) => ({ offset, isWhole: true, decoded: { key: null, value: { text, problem: null } } }) as RecordView,
  );
  const sorted = sortRows(records, (record) => sortValueOf(record, 'value.total'), false);
  expect(sorted.map(({ offset }) => offset)).toEqual([2, 3, 0, 5, 1, 4]);
});
