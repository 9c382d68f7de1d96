import { expect, test } from 'vitest';
import { joinResultSentence } from './result-band.ts';

test('blocked writes follow a loss, and precede the statement that nothing has been lost', () => {
  const blocked = 'Writes have been paused for 9.1 s.';
  expect(joinResultSentence('“pay” lost 3 records after broker 1 was frozen.', blocked)).toBe(
    '“pay” lost 3 records after broker 1 was frozen; writes have been paused for 9.1 s.',
  );
  expect(joinResultSentence('Nothing has been lost since broker 1 was frozen.', blocked, true)).toBe(
    'Writes have been paused for 9.1 s; nothing has been lost since broker 1 was frozen.',
  );
});
