import { expect, test } from 'vitest';
import { exactly } from '../../core/interval.ts';
import { isLongPause } from './stated-wait.ts';

test('a pause whose periods end with the repair is ordinary, although its stated start is that of a later gap', () => {
  const row = { pauseMs: exactly(10_700), pauseStartMs: 11_600, repairMs: 11_200 };
  const endingAt = (toMs: number | null) => ({
    ...row,
    periods: [{ kind: 'formerLeader', fromMs: 1000, toMs } as const],
  });
  expect([11_700, 22_300, 3000, null].map((toMs) => isLongPause(endingAt(toMs)))).toEqual([false, true, true, true]);
});
