// Wraps the coordinator's callback APIs in functions that return the result. A synchronous result is returned directly,
// which avoids allocating a promise.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { CompletionCallback } from './coordinator-partition.ts';

export type MaybePromise<T> = T | Promise<T>;

/**
 * Calls `start` with a completion callback and returns the response that the callback receives. If the callback
 * receives an error code, returns `failed(errorCode)` instead.
 */
export function captureOperationResponse<Response>(
  start: (settle: CompletionCallback<Response>) => void,
  failed: (errorCode: number) => Response,
): MaybePromise<Response> {
  return captureFirstReply<Response>((reply) =>
    start((errorCode, response) => {
      const isSuccess = errorCode === ErrorCode.NONE && response !== null;
      reply(isSuccess ? response : failed(errorCode === ErrorCode.NONE ? ErrorCode.UNKNOWN_SERVER_ERROR : errorCode));
    }),
  );
}

/**
 * Calls `start` with a reply callback and returns the first reply. Returns a promise if `start` does not reply
 * synchronously.
 */
export function captureFirstReply<Response>(
  start: (reply: (response: Response) => void) => void,
): MaybePromise<Response> {
  const early: Response[] = [];
  let resolve: (response: Response) => void = (response) => void early.push(response);
  start((response) => resolve(response));
  const [first] = early;
  if (early.length > 0 && first !== undefined) return first;
  return new Promise((settle) => {
    resolve = settle;
  });
}
