// Debounces requests to the backend, for example to validate a form once the user pauses typing.

import type { ErrorResponse } from '../../main/contract/contract.ts';
import { toDisplayableError } from '../engine/engine-link.ts';

/**
 * Sends a request after `delayMs` and reports its result. The returned function cancels the request or, if it was
 * already sent, ignores its response. Use that function as the cleanup of an effect.
 */
export function sendDebouncedRequest<Response>(
  delayMs: number,
  request: () => Promise<Response>,
  onresponse: (response: Response) => void,
  onrefusal?: (refusal: ErrorResponse) => void,
): () => void {
  let isCancelled = false;
  const timer = setTimeout(() => {
    request().then(
      (response) => isCancelled || onresponse(response),
      (error: unknown) => isCancelled || onrefusal?.(toDisplayableError(error)),
    );
  }, delayMs);
  return () => {
    isCancelled = true;
    clearTimeout(timer);
  };
}
