// The interface between a server connection and its SASL authenticator. A connection without an authenticator serves
// requests without a SASL login.

import type { EncodedChunks } from '../protocol/schema.ts';
import type { RequestSource } from './router.ts';

/** The action that the connection must take for a received frame. */
export type AuthenticatorDecision =
  /** The frame is an ordinary request and goes to the router. */
  | { readonly kind: 'serve' }
  /** The frame was part of the authentication exchange. Send this response. */
  | { readonly kind: 'respond'; readonly response: EncodedChunks }
  /**
   * Send the response, if there is one, and close the connection. If `isDelayed` is set, first wait for
   * `connection.failed.authentication.delay.ms`, which slows down password guessing.
   */
  | {
      readonly kind: 'refuse';
      readonly response: EncodedChunks | null;
      readonly isDelayed: boolean;
      readonly message: string;
    };

export type Authenticator = {
  /**
   * Whether the client has logged in at least once. After the first login, frames are limited by the maximum request
   * size instead of `sasl.server.max.receive.size`.
   */
  readonly isAuthenticated: boolean;
  /** Processes one frame, and sets the principal on `source` when authentication succeeds. */
  handleFrame(frame: Buffer, source: RequestSource): AuthenticatorDecision;
};

export type ListenerAuthentication = {
  /** Creates the authenticator for one connection. */
  begin(): Authenticator;
  /**
   * How long to wait before closing a connection that failed authentication
   * (`connection.failed.authentication.delay.ms`).
   */
  readonly failureDelayMs: number;
  /** `sasl.server.max.receive.size`: the maximum frame size before the client has authenticated. */
  readonly tokenBytesMax: number;
};
