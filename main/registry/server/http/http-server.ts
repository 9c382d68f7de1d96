// The registry's HTTP: content types, bodies, errors. On this machine only, and not for scripts of web pages.

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { ServerOptions } from 'node:https';
import { isIP } from 'node:net';
import { errorMessage } from '../../../core/error-message.ts';
import { printJson } from '../../../serde/json/json-tree.ts';
import { errorCodes, RegistryError } from '../../registry-error.ts';
import { BareText, type Answer } from './route.ts';
import type { RegistryRequest } from './routes.ts';

export type HttpServer = { readonly port: number; close(): Promise<void> };

export type HttpPlace = {
  readonly host: string;
  /** 0 picks a free one. */
  readonly port: number;
  /** Present: it is HTTPS. */
  readonly tls?: ServerOptions | null;
  /** Present: asked before each request, with its Authorization. */
  readonly requireLogin?: ((header: string | undefined) => Promise<void>) | null;
};

const served = [
  'application/vnd.schemaregistry.v1+json',
  'application/vnd.schemaregistry+json',
  'application/json',
] as const;
const taken: readonly string[] = [...served, 'application/octet-stream'];
/** Larger than any message of Kafka's default size, which a schema must fit into. */
const bodyBytesMax = 4 * 1024 * 1024;
/** Names that no public domain has: a page from elsewhere can't point one of them at this machine. */
const localNames = /^(?:[^.]+|.+\.(?:internal|local|localhost|test))$/;

export async function serveHttp(
  { host, port, tls = null, requireLogin = null }: HttpPlace,
  answer: (request: RegistryRequest) => Promise<Answer>,
): Promise<HttpServer> {
  const listener = (request: IncomingMessage, response: ServerResponse): void =>
    void respond(request, response, async (asked) => {
      await requireLogin?.(request.headers.authorization);
      return answer(asked);
    });
  const server = tls === null ? createServer(listener) : (await import('node:https')).createServer(tls, listener);
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, resolve);
  });
  const address = server.address();
  return {
    port: typeof address === 'object' && address !== null ? address.port : port,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

async function respond(
  request: IncomingMessage,
  response: ServerResponse,
  answer: (request: RegistryRequest) => Promise<Answer>,
): Promise<void> {
  let type: string = served[0];
  let status = 200;
  let text: string;
  try {
    type = acceptedType(request.headers.accept);
    requireLocal(request);
    const body = await bodyOf(request);
    const found = await answer({ method: request.method ?? 'GET', url: request.url ?? '/', body });
    text = found instanceof BareText ? found.text : printJson(found);
  } catch (error) {
    const { status: failed, code, message } = refusalOf(error);
    status = failed;
    text = printJson({ error_code: code, message });
  }
  if (response.destroyed) return;
  response.writeHead(status, {
    'content-type': type,
    'content-length': Buffer.byteLength(text),
    ...(status === 401 ? { 'www-authenticate': 'Basic realm="schema registry"' } : {}),
  });
  response.end(request.method === 'HEAD' ? undefined : text);
}

function refusalOf(error: unknown): { readonly status: number; readonly code: number; readonly message: string } {
  if (error instanceof RegistryError) return { status: error.status, code: error.code, message: error.message };
  const message = errorMessage(error);
  return { status: 500, code: errorCodes.failed, message };
}

/** The first type that the client takes and we have. */
function acceptedType(accept = '*/*'): string {
  const wanted = accept.split(',').map((each) => {
    const [type = '', ...parameters] = each.split(';').map((part) => part.trim().toLowerCase());
    const quality = parameters.find((part) => part.startsWith('q='));
    return { type, quality: quality === undefined ? 1 : Number(quality.slice(2)) };
  });
  for (const { type } of wanted.toSorted((a, b) => b.quality - a.quality)) {
    const found = served.find((each) => type === each || type === '*/*' || type === 'application/*');
    if (found !== undefined) return found;
  }
  throw new RegistryError('notAcceptable', `the registry answers with ${served.join(', ')}, not with ${accept}`);
}

/**
 * A page in a browser must not change schemas behind the back of who looks at it: its scripts send an Origin, or reach this
 * machine under a name of their own.
 */
function requireLocal({ headers }: IncomingMessage): void {
  const host = (headers.host ?? 'localhost').replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  if (headers.origin === undefined && (isIP(host) !== 0 || localNames.test(host))) return;
  throw new RegistryError('forbidden', 'the registry does not answer scripts of web pages');
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > bodyBytesMax) throw new RegistryError('tooLargeRequest', `a request has at most ${bodyBytesMax} bytes`);
    chunks.push(chunk);
  }
  const type = request.headers['content-type']?.split(';')[0]?.trim().toLowerCase();
  if (bytes > 0 && type !== undefined && !taken.includes(type)) {
    throw new RegistryError('unsupportedMediaType', `the registry takes ${served[0]} or application/json, not ${type}`);
  }
  return Buffer.concat(chunks).toString('utf8');
}
