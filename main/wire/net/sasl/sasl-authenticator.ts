// The SASL state machine of one connection, modeled on Kafka's SaslServerAuthenticator and KafkaChannel (KIP-43,
// KIP-152, KIP-368).
//
// - First login: an optional ApiVersions, then SaslHandshake, then the token exchange.
// - Re-authentication, if sessions expire: SaslHandshake and a new exchange with the same user and mechanism.
//
// Any other request before the exchange completes closes the connection. SaslHandshake version 0 is followed by raw
// tokens, and version 1 by SaslAuthenticate requests. Once a session has expired, any request except a new handshake
// closes the connection.

import { ApiKey } from '../../protocol/api-keys.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import { encodeResponse, readRequestHeader, type RequestHeader } from '../../protocol/headers.ts';
import { apiVersionsApi } from '../../protocol/messages/api-versions.ts';
import { saslAuthenticateApi, type SaslAuthenticateResponse } from '../../protocol/messages/sasl-authenticate.ts';
import { saslHandshakeApi } from '../../protocol/messages/sasl-handshake.ts';
import { ProtocolError } from '../../protocol/protocol-error.ts';
import type { EncodedChunks, Encodable } from '../../protocol/schema.ts';
import { includesVersion, parseVersions } from '../../protocol/versions.ts';
import { WireReader } from '../../protocol/wire-reader.ts';
import type { Clock } from '../../../runtime/runtime.ts';
import type { AuthenticatorDecision, Authenticator } from '../authentication.ts';
import type { RequestSource } from '../router.ts';
import { SaslError, type SaslExchange, type SaslMechanism, type SaslExchangeResult } from './sasl-mechanism.ts';

export type SaslOptions = {
  readonly clock: Clock;
  readonly mechanisms: readonly SaslMechanism[];
};

type Login = { readonly user: string; readonly mechanism: string };

type State =
  | { readonly kind: 'first' }
  /** ApiVersions has been served. Only a handshake may follow. */
  | { readonly kind: 'versions-sent' }
  | {
      readonly kind: 'exchanging';
      readonly mechanism: SaslMechanism;
      readonly exchange: SaslExchange;
      readonly isFramed: boolean;
      /** The previous login during re-authentication, or null for the first login. */
      readonly before: Login | null;
    }
  /**
   * The client tried to re-authenticate with a different mechanism. As in Kafka, the handshake succeeds, and the
   * connection is closed at the next frame.
   */
  | { readonly kind: 'mechanism-changed'; readonly message: string }
  | { readonly kind: 'done'; readonly login: Login; readonly expiresMs: number | null };

/** Minimum interval between re-authentications on one connection. */
const reauthIntervalMsMin = 1000;

export class SaslAuthenticator implements Authenticator {
  readonly #clock: Clock;
  readonly #mechanisms: readonly SaslMechanism[];
  #state: State = { kind: 'first' };
  #isAuthenticated = false;
  #lastReauthMs: number | null = null;

  constructor({ clock, mechanisms }: SaslOptions) {
    this.#clock = clock;
    this.#mechanisms = mechanisms;
  }

  get isAuthenticated(): boolean {
    return this.#isAuthenticated;
  }

  handleFrame(frame: Buffer, source: RequestSource): AuthenticatorDecision {
    const state = this.#state;
    try {
      switch (state.kind) {
        case 'first':
        case 'versions-sent':
          return this.#begin(frame, state.kind === 'first');
        case 'exchanging':
          return state.isFramed
            ? this.#handleAuthenticateRequest(frame, source, state)
            : this.#handleRawToken(frame, source, state);
        case 'mechanism-changed':
          return refuse(state.message, { isDelayed: true });
        case 'done':
          return this.#checkSession(frame, state);
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      return refuse(`malformed request during authentication: ${error.message}`, { isDelayed: false });
    }
  }

  #begin(frame: Buffer, allowsApiVersions: boolean): AuthenticatorDecision {
    const { header, reader } = readHeader(frame);
    if (header.api.key === ApiKey.ApiVersions && allowsApiVersions) {
      // Allow only one ApiVersions request. A request of an unsupported version does not count, so that the client can
      // retry with an older version.
      if (includesVersion(apiVersionsApi.versions, header.apiVersion)) this.#state = { kind: 'versions-sent' };
      return { kind: 'serve' };
    }
    if (header.api.key === ApiKey.SaslHandshake) return this.#handshake(header, reader, null);
    return refuse(`Unexpected Kafka request of type ${header.api.name} during SASL handshake.`, { isDelayed: false });
  }

  #handshake(header: RequestHeader, reader: WireReader, before: Login | null): AuthenticatorDecision {
    const { mechanism: requested } = saslHandshakeApi.request.decode(reader, header.apiVersion);
    const mechanisms = this.#mechanisms.map(({ name }) => name);
    const respond = (errorCode: number): EncodedChunks =>
      encodeResponse(saslHandshakeApi, header.apiVersion, header.correlationId, { errorCode, mechanisms });
    const mechanism = this.#mechanisms.find(({ name }) => name === requested);
    if (mechanism === undefined) {
      return refuse(`Unsupported SASL mechanism ${requested}`, {
        isDelayed: true,
        response: respond(ErrorCode.UNSUPPORTED_SASL_MECHANISM),
      });
    }
    if (before !== null && before.mechanism !== requested) {
      const message =
        `SASL mechanism '${requested}' requested by client is not supported for re-authentication ` +
        `of mechanism '${before.mechanism}'`;
      this.#state = { kind: 'mechanism-changed', message };
    } else {
      const isFramed = header.apiVersion >= 1;
      this.#state = { kind: 'exchanging', mechanism, exchange: mechanism.begin(), isFramed, before };
    }
    return { kind: 'respond', response: respond(ErrorCode.NONE) };
  }

  #handleAuthenticateRequest(
    frame: Buffer,
    source: RequestSource,
    state: State & { kind: 'exchanging' },
  ): AuthenticatorDecision {
    const { header, reader } = readHeader(frame);
    if (header.api.key !== ApiKey.SaslAuthenticate) {
      return refuse(`Unexpected Kafka request of type ${header.api.name} during SASL authentication.`, {
        isDelayed: true,
        response: illegalStateResponse(header),
      });
    }
    const { authBytes } = saslAuthenticateApi.request.decode(reader, header.apiVersion);
    const respond = (body: Encodable<SaslAuthenticateResponse>): EncodedChunks =>
      encodeResponse(saslAuthenticateApi, header.apiVersion, header.correlationId, body);
    try {
      const step = this.#evaluate(authBytes, state);
      const sessionLifetimeMs = step.user === null ? 0 : this.#finish(step.user, step, source, state);
      return { kind: 'respond', response: respond({ authBytes: step.token, sessionLifetimeMs }) };
    } catch (error) {
      if (!(error instanceof SaslError)) throw error;
      const attempt = state.before === null ? 'authentication' : 're-authentication';
      const generic = `Authentication failed during ${attempt} due to invalid credentials with SASL mechanism ${state.mechanism.name}`;
      const errorMessage = error.isForClient ? error.message : generic;
      return refuse(error.message, {
        isDelayed: true,
        response: respond({ errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED, errorMessage }),
      });
    }
  }

  /**
   * Handles a SASL token without a Kafka request header, as sent after SaslHandshake version 0. If authentication
   * fails, no response is sent.
   */
  #handleRawToken(frame: Buffer, source: RequestSource, state: State & { kind: 'exchanging' }): AuthenticatorDecision {
    try {
      const step = this.#evaluate(frame, state);
      const { token, user } = step;
      if (user !== null) this.#finish(user, step, source, state);
      const length = Buffer.alloc(4);
      length.writeInt32BE(token.length);
      return { kind: 'respond', response: { chunks: [length, token], size: length.length + token.length } };
    } catch (error) {
      if (!(error instanceof SaslError)) throw error;
      return refuse(error.message, { isDelayed: true });
    }
  }

  #evaluate(token: Buffer, { exchange, before }: State & { kind: 'exchanging' }): SaslExchangeResult {
    const step = exchange.evaluate(token);
    if (step.user !== null && before !== null && step.user !== before.user) {
      throw new SaslError(
        `Cannot change principals during re-authentication from User.${before.user}: User.${step.user}`,
        { isForClient: true },
      );
    }
    return step;
  }

  /**
   * Completes the login and returns the session lifetime in milliseconds, to be reported to the client. It is 0 for a
   * session that never expires.
   */
  #finish(
    user: string,
    { endsMs, isByToken = false }: SaslExchangeResult,
    source: RequestSource,
    { mechanism }: State & { kind: 'exchanging' },
  ): number {
    const { sessionMsMax } = mechanism;
    const leftMs = endsMs === undefined ? null : Math.max(0, endsMs - this.#clock.wallMs());
    const lifetimeMs = leftMs === null ? sessionMsMax : sessionMsMax > 0 ? Math.min(leftMs, sessionMsMax) : leftMs;
    const expiresMs = lifetimeMs > 0 || leftMs !== null ? this.#clock.monotonicMs() + lifetimeMs : null;
    source.isByToken = isByToken;
    this.#state = { kind: 'done', login: { user, mechanism: mechanism.name }, expiresMs };
    this.#isAuthenticated = true;
    source.principal = `User:${user}`;
    return lifetimeMs;
  }

  #checkSession(frame: Buffer, { login, expiresMs }: State & { kind: 'done' }): AuthenticatorDecision {
    if (expiresMs === null) return { kind: 'serve' };
    const nowMs = this.#clock.monotonicMs();
    const isHandshake = frame.length >= 2 && frame.readInt16BE(0) === ApiKey.SaslHandshake;
    if (isHandshake && (this.#lastReauthMs === null || nowMs - this.#lastReauthMs >= reauthIntervalMsMin)) {
      this.#lastReauthMs = nowMs;
      const { header, reader } = readHeader(frame);
      return this.#handshake(header, reader, login);
    }
    if (nowMs >= expiresMs) return refuse(`the session of User:${login.user} has expired`, { isDelayed: false });
    return { kind: 'serve' };
  }
}

function readHeader(frame: Buffer): { header: RequestHeader; reader: WireReader } {
  const reader = new WireReader(frame);
  return { header: readRequestHeader(reader), reader };
}

/**
 * Encodes an ILLEGAL_SASL_STATE response to a request. Returns null if the API's response has no top-level error code
 * in the requested version.
 */
function illegalStateResponse({ api, apiVersion, correlationId }: RequestHeader): EncodedChunks | null {
  const errorField = api.response.fields['errorCode'];
  const hasErrorField =
    errorField !== undefined &&
    includesVersion(api.versions, apiVersion) &&
    includesVersion(parseVersions(errorField.versions), apiVersion);
  return hasErrorField
    ? encodeResponse(api, apiVersion, correlationId, { errorCode: ErrorCode.ILLEGAL_SASL_STATE } as Encodable<unknown>)
    : null;
}

function refuse(
  message: string,
  { isDelayed, response = null }: { readonly isDelayed: boolean; readonly response?: EncodedChunks | null },
): AuthenticatorDecision {
  return { kind: 'refuse', response, isDelayed, message };
}
