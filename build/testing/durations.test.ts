import { expect, test } from 'vitest';
import { mergeDurations } from './durations.mjs';

test('a partial run updates its own durations, and drops the files that are deleted or have become short', () => {
  const recorded = { stages: { lint: 9, build: 20 }, files: { kept: 3, slower: 4, faster: 5, deleted: 6 } };
  const measured = { stages: { lint: 7 }, files: { slower: 8.04, faster: 0.1, added: 2 } };
  expect(mergeDurations(recorded, measured, (file) => file !== 'deleted')).toEqual({
    stages: { build: 20, lint: 7 },
    files: { added: 2, kept: 3, slower: 8 },
  });
});
