import { expect, test } from 'vitest';
import { classifyRequestImpact } from './changes.ts';

test('a validateOnly request is classified as read-only, and an unclean election as potentially destructive', () => {
  expect(classifyRequestImpact('topic.alterConfigs', { validateOnly: true })).toBe('none');
  expect(classifyRequestImpact('topic.alterConfigs', { validateOnly: false })).toBe('loss');
  expect(classifyRequestImpact('topic.electLeaders', { unclean: false })).toBe('change');
  expect(classifyRequestImpact('topic.electLeaders', { unclean: true })).toBe('loss');
});
