import { expect, test } from 'vitest';
import { describeCompatibilityLevelRemoval, compatibilityLevelText, parseSchemaReferences } from './schema-words.ts';

test('parses one NAME = SUBJECT VERSION reference per line', () => {
  expect(parseSchemaReferences('\n shop.Customer = customers 2 \na.proto=a.proto 1')).toEqual({
    references: [
      { name: 'shop.Customer', subject: 'customers', version: 2 },
      { name: 'a.proto', subject: 'a.proto', version: 1 },
    ],
  });
  expect(parseSchemaReferences('customers 2')).toEqual({ problem: '“customers 2” is not NAME = SUBJECT VERSION.' });
});

test("reports whether the global or the built-in compatibility level applies after a subject's level is removed", () => {
  expect(describeCompatibilityLevelRemoval('orders', { level: null })).toBe('orders now uses the default.');
  const other = { level: null, builtInLevel: 'BACKWARD' };
  expect(describeCompatibilityLevelRemoval('orders', other)).toBe(
    'orders no longer has its own compatibility level. Because it has other settings, BACKWARD applies regardless of the default.',
  );
  expect(describeCompatibilityLevelRemoval('orders', {})).toBe('orders no longer has its own compatibility level.');
  expect(
    [{ level: null }, other, {}, { level: 'NONE' }].map((levels) => compatibilityLevelText(levels, 'FULL')),
  ).toEqual(['FULL (default)', 'BACKWARD (built-in default)', '—', 'NONE']);
});
