import { expect, test } from 'vitest';
import { endpointEffect } from './changes.ts';

test('endpointEffect() returns "none" for a validateOnly request and "loss" for an unclean election', () => {
  expect(endpointEffect('topic.alterConfigs', { validateOnly: true })).toBe('none');
  expect(endpointEffect('topic.alterConfigs', { validateOnly: false })).toBe('loss');
  expect(endpointEffect('topic.electLeaders', { unclean: false })).toBe('change');
  expect(endpointEffect('topic.electLeaders', { unclean: true })).toBe('loss');
});
