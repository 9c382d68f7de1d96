// Validates a form with the engine once the user pauses typing.

import type { ErrorResponse } from '../../main/contract/contract.ts';
import { toRefusal } from '../engine/engine-link.ts';

/**
 * Sends a request after `delayMs` and reports its result. Returns a cancel function for an effect to return. After it
 * is called, no request is sent and a late response is ignored.
 */
export function requestDebounced<Response>(
  delayMs: number,
  request: () => Promise<Response>,
  onresponse: (response: Response) => void,
  onrefusal?: (refusal: ErrorResponse) => void,
): () => void {
  let isCancelled = false;
  const timer = setTimeout(() => {
    request().then(
      (response) => isCancelled || onresponse(response),
      (error: unknown) => isCancelled || onrefusal?.(toRefusal(error)),
    );
  }, delayMs);
  return () => {
    isCancelled = true;
    clearTimeout(timer);
  };
}
