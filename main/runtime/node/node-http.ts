// Sends HTTP requests to user-configured endpoints, such as a token endpoint or a schema registry. It never follows
// redirects, and never contacts a cloud metadata service, even through a DNS alias.

import { lookup as resolve } from 'node:dns';
import type { Agent as HttpAgent, ClientRequest, IncomingMessage, RequestOptions } from 'node:http';
import { isIP, type LookupFunction } from 'node:net';
import { isMetadataAddress } from './metadata-address.ts';
import { NetworkError } from '../runtime.ts';
import { systemErrorCode } from './disk-errors.ts';
import { loadTls, tlsErrorMessage } from './node-tls-context.ts';
import { readTrustedCaCertificates } from './system-authorities.ts';

/** TLS material as PEM text. `trusted` is used in addition to the platform's certificate authorities. */
export type HttpTls = {
  readonly trusted: string | null;
  readonly certificateChain: string | null;
  readonly privateKey: string | null;
};

export type HttpRequest = {
  readonly url: URL;
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly timeoutMs: number;
  readonly bytesMax: number;
  readonly connections: HttpConnectionPool;
};

export type HttpResponse = { readonly status: number; readonly body: string };

const connectionsMax = 8;
const idleMs = 30_000;

/**
 * A keep-alive connection pool, which avoids repeated TLS handshakes. Idle connections time out and do not keep the
 * process alive.
 */
export class HttpConnectionPool {
  readonly #tls: HttpTls;
  #plain: HttpAgent | null = null;
  #encrypted: HttpAgent | null = null;

  constructor(tls: HttpTls = { trusted: null, certificateChain: null, privateKey: null }) {
    this.#tls = tls;
  }

  /** Throws NetworkError if the certificate or key is unusable. */
  agentFor({ protocol }: URL): HttpAgent {
    const options = { keepAlive: true, maxSockets: connectionsMax, timeout: idleMs };
    if (protocol === 'http:') return (this.#plain ??= new (process.getBuiltinModule('node:http').Agent)(options));
    const { Agent } = process.getBuiltinModule('node:https');
    return (this.#encrypted ??= new Agent({ ...options, secureContext: contextOf(this.#tls) }));
  }
}

function contextOf({ trusted, certificateChain, privateKey }: HttpTls) {
  try {
    return loadTls().createSecureContext({
      ca: [...readTrustedCaCertificates(), ...(trusted === null ? [] : [trusted])],
      ...(certificateChain === null ? {} : { cert: certificateChain }),
      ...(privateKey === null ? {} : { key: privateKey }),
      allowPartialTrustChain: true,
      minVersion: 'TLSv1.2',
    });
  } catch (error) {
    const message = `the certificate or key given here can't be used: ${tlsErrorMessage(error)}`;
    throw new NetworkError('handshake', message, error);
  }
}

/** Resolves for any HTTP status. Rejects with NetworkError if there is no usable response. */
export async function sendHttp(request: HttpRequest): Promise<HttpResponse> {
  const { protocol, hostname } = request.url;
  if (protocol !== 'https:' && protocol !== 'http:') {
    throw new NetworkError('unreachable', `${protocol}// is neither http:// nor https://`);
  }
  if (isMetadataAddress(hostname)) throw metadataRefused(hostname);
  for (;;) {
    const response = await sendOnce(request);
    if (response !== null) return response;
  }
}

/**
 * Sends the request once. Resolves to null if the request failed because the server had just closed a reused keep-alive
 * connection, in which case the caller retries. A request on a new connection never resolves to null, so the number of
 * retries is bounded.
 */
function sendOnce({ url, timeoutMs, bytesMax, body, connections, ...rest }: HttpRequest): Promise<HttpResponse | null> {
  const options: RequestOptions = {
    ...rest,
    headers: { ...rest.headers, ...(body === undefined ? {} : { 'content-length': String(Buffer.byteLength(body)) }) },
    agent: connections.agentFor(url),
    lookup: checkedLookup,
    signal: AbortSignal.timeout(timeoutMs),
  };
  const { request } =
    url.protocol === 'https:' ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http');
  return new Promise((resolveResponse, reject) => {
    const fail = (error: Error): void => reject(networkErrorOf(error, url, timeoutMs));
    const outgoing: ClientRequest = request(url, options, (response) => {
      textOf(response, bytesMax).then(
        (text) => resolveResponse({ status: response.statusCode ?? 0, body: text }),
        fail,
      );
    });
    outgoing.on('error', (error) => {
      if (outgoing.reusedSocket && systemErrorCode(error) === 'ECONNRESET') resolveResponse(null);
      else fail(error);
    });
    outgoing.end(body);
  });
}

async function textOf(response: IncomingMessage, bytesMax: number): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > bytesMax) throw new NetworkError('overloaded', `the response is larger than ${bytesMax} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

/** A DNS lookup that rejects names which resolve to a metadata address. */
const checkedLookup: LookupFunction = (host, options, callback) => {
  resolve(host, options, (error, found, family) => {
    const addresses = typeof found === 'string' ? [found] : (found ?? []).map(({ address }) => address);
    const metadata = error === null ? addresses.find((each) => isIP(each) !== 0 && isMetadataAddress(each)) : undefined;
    callback(metadata === undefined ? error : metadataRefused(host), found, family);
  });
};

function metadataRefused(host: string): NetworkError {
  return new NetworkError('refused', `${host} is a cloud metadata service, which Highwater never contacts`);
}

function networkErrorOf(error: Error, { host }: URL, timeoutMs: number): NetworkError {
  if (error instanceof NetworkError) return error;
  if (error.name === 'TimeoutError' || error.name === 'AbortError') {
    return new NetworkError('timeout', `${host} did not answer within ${timeoutMs} ms`, error);
  }
  const code = systemErrorCode(error);
  if (code === 'ECONNREFUSED') return new NetworkError('refused', `nothing listens on ${host}`, error);
  if (code === 'ENOTFOUND') return new NetworkError('unreachable', `DNS has no entry for ${host}`, error);
  const isTls = code !== null && /^ERR_(SSL|TLS)_|CERT|SIGNATURE/.test(code);
  return new NetworkError(isTls ? 'handshake' : 'unreachable', `${host}: ${tlsErrorMessage(error)}`, error);
}
