import { expect, test } from 'vitest';
import { classifyRequestImpact } from './changes.ts';

test('endpointEffect() returns "none" for a validateOnly request and "loss" for an unclean election', () => {
  expect(classifyRequestImpact('topic.alterConfigs', { validateOnly: true })).toBe('none');
  expect(classifyRequestImpact('topic.alterConfigs', { validateOnly: false })).toBe('loss');
  expect(classifyRequestImpact('topic.electLeaders', { unclean: false })).toBe('change');
  expect(classifyRequestImpact('topic.electLeaders', { unclean: true })).toBe('loss');
});
