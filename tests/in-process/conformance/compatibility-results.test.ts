// Tests how tests/campaigns/compatibility recognizes random ids in a program's output.

import { expect, test } from 'vitest';
import { isBase64Uuid } from '../../campaigns/compatibility/programs/normal.ts';

test.each(['MkUzOEVBNTcwNTJENDMxQg', 'q1Sh-9_ISia_zwGINzRvyQ'])('%s is recognized as a random id', (word) => {
  expect(isBase64Uuid(word)).toBe(true);
});

test.each(['AlterClientQuotasEntry', 'DescribeProducerConfig'])('%s is recognized as a name', (word) => {
  expect(isBase64Uuid(word)).toBe(false);
});
