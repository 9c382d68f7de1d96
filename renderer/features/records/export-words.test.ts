import { expect, test } from 'vitest';
import { describeExportScope } from './export-words.ts';

test('an export names its partitions, and the parts of the query that it ignores', () => {
  const from = { kind: 'time', wallMs: 1 } as const;
  const query = { partitions: [1], from, isolation: 'read_uncommitted' as const, text: '', expression: '' };
  expect(describeExportScope('all', query)).toBe(
    'The records of partition 1 only, from the first offset to the last. The list’s start time does not apply.',
  );
  expect(describeExportScope('range', { ...query, partitions: null, isolation: 'read_committed', text: 'a' })).toBe(
    'The committed records at these offsets in every partition. The search and the filter do not apply.',
  );
});
