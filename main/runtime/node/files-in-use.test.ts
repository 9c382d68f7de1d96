import { expect, test } from 'vitest';
import { retryWhileInUse, retryWhileInUseAsync } from './files-in-use.ts';

/** Returns an action that fails `times` times with the given error code. */
function failingAction(times: number, code = 'EPERM'): { tries: number; action: () => void } {
  const attempt = {
    tries: 0,
    action: () => {
      if (attempt.tries++ < times) throw Object.assign(new Error('operation not permitted'), { code });
    },
  };
  return attempt;
}

test('on Windows, retries until another program has released the file', () => {
  const attempt = failingAction(4);
  let waitedMs = 0;
  retryWhileInUse(attempt.action, true, (ms) => (waitedMs += ms));
  expect([attempt.tries, waitedMs]).toEqual([5, 18]);
});

test('retryWhileInUse retries only file-in-use errors, only on Windows, and for less than a second', () => {
  const waits: number[] = [];
  const wait = (ms: number): void => void waits.push(ms);
  expect(() => retryWhileInUse(failingAction(100).action, true, wait)).toThrow('not permitted');
  expect(waits.reduce((sum, ms) => sum + ms, 0)).toBeLessThan(1000);
  waits.length = 0;
  expect(() => retryWhileInUse(failingAction(1, 'ENOENT').action, true, wait)).toThrow('not permitted');
  expect(() => retryWhileInUse(failingAction(1).action, false, wait)).toThrow('not permitted');
  expect(waits).toEqual([]);
});

test('the asynchronous retry waits for about ten seconds, and on other systems only for a busy file', async () => {
  let waitedMs = 0;
  const retry = ({ action }: ReturnType<typeof failingAction>, isWindows: boolean) =>
    retryWhileInUseAsync(
      async () => action(),
      isWindows,
      async (ms) => void (waitedMs += ms),
    );
  await expect(retry(failingAction(100), true)).rejects.toThrow('not permitted');
  expect(Math.round(waitedMs / 1000)).toBe(10);
  await retry(failingAction(20), true);
  await retry(failingAction(1, 'EBUSY'), false);
  await expect(retry(failingAction(1), false)).rejects.toThrow('not permitted');
});
