// A small HTTP/1.1 server for a broker's own pages, such as /metrics. It listens on loopback only, and serves one GET
// or HEAD request per connection. It does not support request bodies, keep-alive or TLS.
//
// A request whose Host header is not 127.0.0.1, [::1] or localhost gets 403. This defeats DNS rebinding: a malicious
// site can point its domain at 127.0.0.1, but the browser still sends that domain as the Host.

import {
  NetworkError,
  type Clock,
  type Connection,
  type Listener,
  type Network,
  type Timer,
} from '../../runtime/runtime.ts';

export type HttpPage = { readonly contentType: string; readonly body: string };

export type HttpServerOptions = {
  readonly clock: Clock;
  readonly network: Network;
  readonly port: number;
  /** Page renderers by path. Each is called only when its page is requested. */
  readonly pages: Readonly<Record<string, () => HttpPage | Promise<HttpPage>>>;
};

const host = '127.0.0.1';
const headBytesMax = 16 * 1024;
const connectionsMax = 32;
/** The time allowed for receiving the request headers. The same time is then allowed for sending the response. */
const timeoutMs = 10_000;

export class HttpServer {
  readonly #options: HttpServerOptions;
  readonly #connections = new Set<Connection>();
  #listener: Listener | null = null;

  constructor(options: HttpServerOptions) {
    this.#options = options;
  }

  /** Opens the port. Throws NetworkError if it cannot be bound. */
  async listen(): Promise<void> {
    const { network, port } = this.#options;
    this.#listener = await network.listen({ host, port }, (connection) => this.#accept(connection));
  }

  get port(): number {
    if (this.#listener === null) throw new NetworkError('closed', 'the server is not listening');
    return this.#listener.port;
  }

  async close(): Promise<void> {
    for (const connection of [...this.#connections]) connection.destroy();
    await this.#listener?.close();
  }

  #accept(connection: Connection): void {
    let head = '';
    let timer: Timer | null = null;
    const { clock } = this.#options;
    const startTimeout = (): void => {
      timer = clock.at(clock.monotonicMs() + timeoutMs, () => connection.destroy());
    };
    let hasResponded = false;
    let isClosed = false;
    connection.handle({
      onData: (chunk) => {
        if (hasResponded) return;
        head += chunk.toString('latin1');
        const isComplete = head.includes('\r\n\r\n');
        if (!isComplete && head.length <= headBytesMax) return;
        hasResponded = true;
        timer?.cancel();
        startTimeout();
        void this.#respond(isComplete ? parseHead(head) : null).then((response) => {
          if (isClosed) return;
          connection.write([response]);
          connection.end();
        });
      },
      onClose: () => {
        isClosed = true;
        timer?.cancel();
        this.#connections.delete(connection);
      },
      onDrain: () => undefined,
    });
    if (this.#connections.size >= connectionsMax) return connection.destroy();
    this.#connections.add(connection);
    startTimeout();
  }

  async #respond(request: RequestHead | null): Promise<Buffer> {
    if (request === null) return response('400 Bad Request');
    if (!isLoopback(request.host)) return response('403 Forbidden');
    const page = Object.hasOwn(this.#options.pages, request.path) ? this.#options.pages[request.path] : undefined;
    if (page === undefined) return response('404 Not Found');
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return response('405 Method Not Allowed', 'Allow: GET, HEAD');
    const { contentType, body } = await page();
    const bytes = Buffer.from(body);
    const head = responseHead('200 OK', bytes.length, [
      `Content-Type: ${contentType}`,
      'X-Content-Type-Options: nosniff',
    ]);
    return request.method === 'HEAD' ? head : Buffer.concat([head, bytes]);
  }
}

type RequestHead = { readonly method: string; readonly path: string; readonly host: string | null };

/**
 * Parses the request line and the Host header. Returns null unless the request line has the form `METHOD /path
 * HTTP/1.x`.
 */
function parseHead(head: string): RequestHead | null {
  const [requestLine = '', ...lines] = head.slice(0, head.indexOf('\r\n\r\n')).split('\r\n');
  const match = /^([A-Z]+) (\/[^ ?#]*)(?:\?[^ ]*)? HTTP\/1\.[01]$/.exec(requestLine);
  if (match === null) return null;
  const hosts = lines.filter((line) => /^host:/i.test(line)).map((line) => line.slice('host:'.length).trim());
  return { method: match[1] ?? '', path: match[2] ?? '', host: hosts.length === 1 ? (hosts[0] ?? null) : null };
}

function isLoopback(hostHeader: string | null): boolean {
  return hostHeader !== null && /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/i.test(hostHeader);
}

function responseHead(status: string, length: number, headers: readonly string[]): Buffer {
  const lines = [`HTTP/1.1 ${status}`, ...headers, `Content-Length: ${length}`, 'Connection: close'];
  return Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1');
}

function response(status: string, ...headers: string[]): Buffer {
  return responseHead(status, 0, headers);
}
