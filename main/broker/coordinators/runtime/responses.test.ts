import { expect, test } from 'vitest';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { CompletionCallback } from './coordinator-partition.ts';
import { captureOperationResponse, captureFirstReply } from './responses.ts';

test('returns the response directly if the completion callback runs synchronously, and a promise otherwise', async () => {
  const failed = (errorCode: number) => `error ${errorCode}`;
  expect(captureOperationResponse<string>((settle) => settle(ErrorCode.NONE, 'done'), failed)).toBe('done');
  expect(captureOperationResponse<string>((settle) => settle(ErrorCode.NOT_COORDINATOR, null), failed)).toBe(
    'error 16',
  );
  let settle: CompletionCallback<string> = () => undefined;
  const later = captureOperationResponse<string>((given) => (settle = given), failed);
  expect(later).toBeInstanceOf(Promise);
  settle(ErrorCode.NONE, 'done');
  expect(await later).toBe('done');
});

test('captureFirstReply ignores every reply after the first', () => {
  const response = captureFirstReply<number>((reply) => {
    reply(1);
    reply(2);
  });
  expect(response).toBe(1);
});
