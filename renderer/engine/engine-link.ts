// The renderer's interface to the engine (the app's backend): requests, subscriptions and the connection state. It has
// one implementation for Electron and one for browsers.

import { rewordInputProblem } from './input-problem-words.ts';
import { errorMessage } from '../../main/core/error-message.ts';
import type { EngineTransport, ErrorResponse } from '../../main/contract/contract.ts';

export type ConnectionState =
  | { readonly phase: 'connecting' }
  | { readonly phase: 'connected' }
  /** `retryAtMs` and `lostAtMs` are on the page's own monotonic clock. */
  | { readonly phase: 'reconnecting'; readonly attempt: number; readonly retryAtMs: number; readonly lostAtMs: number }
  /** The backend refused the connection, usually because the token is wrong or outdated. The link does not retry. */
  | { readonly phase: 'rejected'; readonly reason: string };

export type EngineLink = {
  readonly bridge: EngineTransport;
  /** Calls `receive` immediately with the current state, then on every change. Returns an unsubscribe function. */
  watch(receive: (connection: ConnectionState) => void): () => void;
  /** If the link is waiting to reconnect, tries immediately instead of at `retryAtMs`. */
  retry(): void;
};

/**
 * The error for a request that was rejected or could not be completed. `refusal` holds the code, message and advice to
 * show to the user.
 */
export class RequestRefused extends Error {
  readonly refusal: ErrorResponse;
  constructor(refusal: ErrorResponse) {
    super(refusal.message);
    this.name = 'RequestRefused';
    this.refusal = refusal;
  }
}

/** Converts any request failure to an `ErrorResponse`, which the screens can display. */
export function toDisplayableError(error: unknown): ErrorResponse {
  if (error instanceof RequestRefused) return rewordInputProblem(error.refusal);
  if (typeof error === 'object' && error !== null && 'refusal' in error) {
    const { refusal } = error as { refusal: ErrorResponse };
    if (typeof refusal.message === 'string') return rewordInputProblem(refusal);
  }
  const message = errorMessage(error);
  return { code: 'REQUEST_FAILED', message, advice: null };
}
