import { expect, test } from 'vitest';
import { effectOf } from './changes.ts';

test('validateOnly requests have no effect, and an unclean election counts as a loss', () => {
  expect(effectOf('topic.alterConfigs', { validateOnly: true })).toBe('none');
  expect(effectOf('topic.alterConfigs', { validateOnly: false })).toBe('loss');
  expect(effectOf('topic.electLeaders', { unclean: false })).toBe('change');
  expect(effectOf('topic.electLeaders', { unclean: true })).toBe('loss');
});
