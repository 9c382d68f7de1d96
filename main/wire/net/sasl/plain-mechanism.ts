// The server side of SASL PLAIN (RFC 4616), modeled on Kafka's PlainSaslServer. The user name and password are sent in
// clear text, so it is only safe on a connection that cannot be intercepted.

import type { SaslExchange, SaslMechanism } from './sasl-mechanism.ts';
import { SaslError } from './sasl-mechanism.ts';
import { equalsInConstantTime } from './scram-keys.ts';

export type PlainMechanismOptions = {
  /** Passwords by user. */
  readonly users: ReadonlyMap<string, string>;
  /** Checks a password in place of `users`, unless it returns null. */
  readonly verify?: (user: string, password: string) => boolean | null;
  readonly sessionMsMax: number;
};

/**
 * A valid PLAIN message has three NUL-separated parts, so keeping four is enough to detect extra ones. As in Kafka, the
 * error reports "got 4" even if there are more.
 */
const partsMax = 4;

export function createPlainSaslMechanism(options: PlainMechanismOptions): SaslMechanism {
  const exchange: SaslExchange = {
    evaluate: (token) => ({ token: Buffer.alloc(0), user: userOf(token, options) }),
  };
  return { name: 'PLAIN', sessionMsMax: options.sessionMsMax, begin: () => exchange };
}

/** Checks a message of the form `[authzid] NUL user NUL password` and returns the user. */
function userOf(token: Buffer, { users, verify }: PlainMechanismOptions): string {
  const parts = token.toString('utf8').split('\0').slice(0, partsMax);
  const [authorizationId = '', user = '', password = ''] = parts;
  if (parts.length !== 3)
    throw authenticationError(`Invalid SASL/PLAIN response: expected 3 tokens, got ${parts.length}`);
  if (user === '') throw authenticationError('Authentication failed: username not specified');
  if (password === '') throw authenticationError('Authentication failed: password not specified');
  const expected = users.get(user);
  const isListed = expected !== undefined && equalsInConstantTime(Buffer.from(password), Buffer.from(expected));
  const isAccepted = verify?.(user, password) ?? isListed;
  if (!isAccepted) {
    throw authenticationError('Authentication failed: Invalid username or password');
  }
  if (authorizationId !== '' && authorizationId !== user) throw authenticationError(authorizationIdMismatchMessage);
  return user;
}

export const authorizationIdMismatchMessage =
  'Authentication failed: Client requested an authorization id that is different from username';

function authenticationError(message: string): SaslError {
  return new SaslError(message, { isForClient: true });
}
