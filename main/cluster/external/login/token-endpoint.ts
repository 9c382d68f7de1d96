// Fetches OAuth tokens with the client credentials grant (RFC 6749, 4.4), as Kafka's client does (KIP-768): the id and
// secret go in the Authorization header and the scope in the body. A token is reused for 80% of its lifetime.

import { HttpConnectionPool, sendHttp } from '../../../runtime/node/node-http.ts';
import { NetworkError, type Clock } from '../../../runtime/runtime.ts';
import { LoginError } from '../../../wire/net/sasl/sasl-client.ts';

export type TokenEndpoint = {
  readonly clock: Clock;
  readonly url: string;
  readonly clientId: string;
  readonly clientSecret: string;
  /** If empty, the server's default scope applies. */
  readonly scope: string;
  /** A CA certificate (PEM) to trust in addition to the platform's. */
  readonly trusted: string | null;
};

const timeoutMs = 10_000;
const answerBytesMax = 1024 * 1024;
const usedShare = 0.8;
/** Lifetime assumed for a token without `expires_in`. */
const usualSeconds = 300;

/**
 * Returns a function that resolves with a cached OAuth token, and fetches a new token when renewal is due. If no token
 * can be obtained, the function rejects with LoginError.
 */
export function createOAuthTokenProvider(endpoint: TokenEndpoint): () => Promise<string> {
  const { clock, trusted } = endpoint;
  const connections = new HttpConnectionPool({ trusted, certificateChain: null, privateKey: null });
  let known: { readonly token: string; readonly untilMs: number } | null = null;
  let asked: Promise<string> | null = null;
  const renew = async (): Promise<string> => {
    const { token, seconds } = await askForToken(endpoint, connections);
    known = { token, untilMs: clock.monotonicMs() + seconds * usedShare * 1000 };
    return token;
  };
  return () => {
    if (known !== null && clock.monotonicMs() < known.untilMs) return Promise.resolve(known.token);
    // Concurrent callers share one token request, because the connections to all brokers open at the same time.
    asked ??= renew().finally(() => (asked = null));
    return asked;
  };
}

async function askForToken(
  endpoint: TokenEndpoint,
  connections: HttpConnectionPool,
): Promise<{ readonly token: string; readonly seconds: number }> {
  const { clientId, clientSecret, scope } = endpoint;
  const url = urlOf(endpoint.url);
  const form = new URLSearchParams({ grant_type: 'client_credentials', ...(scope === '' ? {} : { scope }) });
  let answer;
  try {
    answer = await sendHttp({
      connections,
      url,
      method: 'POST',
      body: form.toString(),
      timeoutMs,
      bytesMax: answerBytesMax,
      headers: {
        authorization: `Basic ${Buffer.from(`${clientId}:${clientSecret}`).toString('base64')}`,
        'content-type': 'application/x-www-form-urlencoded',
        accept: 'application/json',
      },
    });
  } catch (error) {
    if (error instanceof NetworkError) throw new LoginError('refused', `no token: ${error.message}`);
    throw error;
  }
  const said = objectOf(answer.body);
  const { access_token: token, expires_in: seconds } = said;
  if (answer.status === 200 && typeof token === 'string' && token !== '') {
    return { token, seconds: Number(seconds) > 0 ? Number(seconds) : usualSeconds };
  }
  const reason = [said['error'], said['error_description']].filter((each) => typeof each === 'string').join(': ');
  throw new LoginError(
    'refused',
    `no token: ${url.host} answers ${answer.status}${reason === '' ? '' : `, ${reason}`}`,
  );
}

function urlOf(text: string): URL {
  try {
    return new URL(text);
  } catch {
    throw new LoginError('refused', `no token: "${text}" is not a URL`);
  }
}

function objectOf(text: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
  } catch {
    return {};
  }
}
