import { expect, test } from 'vitest';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { SettleCallback } from './coordinator-partition.ts';
import { responseFromSettleCallback, responseFromReplyCallback } from './responses.ts';

test('returns a plain value when settled synchronously, and a promise otherwise', async () => {
  const failed = (errorCode: number) => `error ${errorCode}`;
  expect(responseFromSettleCallback<string>((settle) => settle(ErrorCode.NONE, 'done'), failed)).toBe('done');
  expect(responseFromSettleCallback<string>((settle) => settle(ErrorCode.NOT_COORDINATOR, null), failed)).toBe(
    'error 16',
  );
  let settle: SettleCallback<string> = () => undefined;
  const later = responseFromSettleCallback<string>((given) => (settle = given), failed);
  expect(later).toBeInstanceOf(Promise);
  settle(ErrorCode.NONE, 'done');
  expect(await later).toBe('done');
});

test('uses only the first reply', () => {
  const answer = responseFromReplyCallback<number>((reply) => {
    reply(1);
    reply(2);
  });
  expect(answer).toBe(1);
});
