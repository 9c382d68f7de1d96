// A minimal HTTP/1.1 GET client for small text documents that a broker needs. It does not follow redirects.

import { NetworkError, type Clock, type Connection, type Network } from '../../runtime/runtime.ts';
import type { ClientTlsContext } from '../../runtime/tls.ts';

export type HttpGetOptions = {
  readonly clock: Clock;
  readonly network: Network;
  readonly url: URL;
  readonly timeoutMs: number;
  readonly bytesMax: number;
};

const defaultPorts: Readonly<Record<string, number>> = { 'http:': 80, 'https:': 443 };

/**
 * Fetches a URL and returns the response body as text. Throws NetworkError on failure, including any status other than
 * 200.
 */
export async function httpGet({ clock, network, url, timeoutMs, bytesMax }: HttpGetOptions): Promise<string> {
  const port = url.port === '' ? (defaultPorts[url.protocol] ?? 0) : Number(url.port);
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  const host = url.hostname.replace(/^\[|\]$/g, '');
  const connection = await network.connect({ host, port, timeoutMs, tls: tlsFor(url, network) });
  const response = readUntilClosed(connection, bytesMax);
  const timer = clock.at(deadlineMs, () => response.fail(new NetworkError('timeout', `${url.host} did not respond`)));
  const lines = [`GET ${url.pathname}${url.search} HTTP/1.1`, `Host: ${url.host}`, 'Accept: application/json'];
  connection.write([Buffer.from([...lines, 'Connection: close', '', ''].join('\r\n'))]);
  try {
    return bodyOf(await response.whole, url);
  } finally {
    timer.cancel();
    connection.destroy();
  }
}

/**
 * Returns the TLS context for an https URL, or null for plain http. The context trusts Node's bundled certificate
 * authorities and those in `NODE_EXTRA_CA_CERTS`.
 */
function tlsFor({ protocol }: URL, network: Network): ClientTlsContext | null {
  if (protocol !== 'https:') return null;
  const versions = { oldestVersion: 'TLSv1.2', newestVersion: 'TLSv1.3' } as const;
  return network.clientTlsContext({ identity: null, trusted: null, ciphers: null, checksHost: true, ...versions });
}

/** Collects all bytes until the peer closes the connection. */
function readUntilClosed(
  connection: Connection,
  bytesMax: number,
): { whole: Promise<Buffer>; fail(error: Error): void } {
  const chunks: Buffer[] = [];
  let size = 0;
  let fail: (error: Error) => void = () => undefined;
  const allBytes = new Promise<Buffer>((resolve, reject) => {
    fail = reject;
    connection.handle({
      onData: (chunk) => {
        size += chunk.length;
        if (size > bytesMax) return reject(new NetworkError('overloaded', `more than ${bytesMax} bytes`));
        chunks.push(Buffer.from(chunk));
      },
      onClose: (reason) => (reason === null ? resolve(Buffer.concat(chunks)) : reject(reason)),
      onDrain: () => undefined,
    });
  });
  return { whole: allBytes, fail };
}

function bodyOf(response: Buffer, url: URL): string {
  const headEnd = response.indexOf('\r\n\r\n');
  const [status = '', ...headers] = response.toString('latin1', 0, Math.max(0, headEnd)).split('\r\n');
  const code = /^HTTP\/1\.[01] (\d{3})/.exec(status)?.[1];
  if (code !== '200')
    throw new NetworkError('refused', `${url.host} returned ${code ?? 'a response that is not HTTP'}`);
  const body = response.subarray(headEnd + 4);
  const isChunked = headers.some((each) => /^transfer-encoding:.*chunked/i.test(each));
  const declaredBytes = Number(headers.find((each) => /^content-length:/i.test(each))?.split(':')[1] ?? 0);
  const content = isChunked ? decodeChunked(body) : body;
  if (content === null || (!isChunked && body.length < declaredBytes)) {
    throw new NetworkError('refused', `${url.host} returned an incomplete response`);
  }
  return content.toString('utf8');
}

/**
 * Decodes a chunked body, in which each chunk is preceded by its length in hexadecimal. Returns null if the body does
 * not reach the empty chunk that ends it.
 */
function decodeChunked(body: Buffer): Buffer | null {
  const parts: Buffer[] = [];
  for (let at = 0; ;) {
    const lineEnd = body.indexOf('\r\n', at);
    const length = lineEnd < 0 ? NaN : parseInt(body.toString('latin1', at, lineEnd), 16);
    if (length === 0) return Buffer.concat(parts);
    if (!(length > 0)) return null;
    parts.push(body.subarray(lineEnd + 2, lineEnd + 2 + length));
    at = lineEnd + 2 + length + 2;
  }
}
