import { expect, test } from 'vitest';
import { endpointEffect } from './changes.ts';

test('endpointEffect() classifies a validateOnly request as harmless and an unclean election as a loss', () => {
  expect(endpointEffect('topic.alterConfigs', { validateOnly: true })).toBe('none');
  expect(endpointEffect('topic.alterConfigs', { validateOnly: false })).toBe('loss');
  expect(endpointEffect('topic.electLeaders', { unclean: false })).toBe('change');
  expect(endpointEffect('topic.electLeaders', { unclean: true })).toBe('loss');
});
