import { expect, test } from 'vitest';
import { classifyImpactOnCluster } from './changes.ts';

test('a validateOnly request is classified as read-only, and an unclean election as potentially destructive', () => {
  expect(classifyImpactOnCluster('topic.alterConfigs', { validateOnly: true })).toBe('none');
  expect(classifyImpactOnCluster('topic.alterConfigs', { validateOnly: false })).toBe('loss');
  expect(classifyImpactOnCluster('topic.electLeaders', { unclean: false })).toBe('change');
  expect(classifyImpactOnCluster('topic.electLeaders', { unclean: true })).toBe('loss');
});
