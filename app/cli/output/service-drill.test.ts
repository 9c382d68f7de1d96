import { expect, test } from 'vitest';
import { buildDrill } from '../../../main/service-drill/common/drills.test-kit.ts';
import { formatServiceDrill } from './service-drill.ts';

test('code that fixes two findings is printed once', () => {
  const session = { timeoutMs: 45_000, isOwnTimeout: true };
  const built = buildDrill([
    { name: 'a', software: ['kgo'], effects: { restart: { session } } },
    { name: 'b', software: ['kgo', 'kafkajs'], effects: { restart: { session } } },
  ]);
  const failures = built.failures
    .slice(0, 1)
    .map((each) => ({ ...each, kind: 'deploy' as const, serviceNames: ['a', 'b'] }));
  const text = formatServiceDrill({ drill: { ...built, failures }, previous: null });
  expect(text.match(/client\.Flush/g)).toHaveLength(1);
  expect(text).toContain('In franz-go, use the code above that begins with: stopping, _ :=');
});
