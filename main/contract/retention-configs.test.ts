import { expect, test } from 'vitest';
import { parseRetentionConfigs } from './retention-configs.ts';

test('ignores spaces in cleanup.policy, as the broker does', () => {
  const configs = [{ name: 'cleanup.policy', value: 'compact, delete' }];
  expect(parseRetentionConfigs(configs)).toMatchObject({ compacts: true, deletes: true });
});
