// The registry's HTTP server. It handles content negotiation, request bodies and error responses. It rejects requests
// that have an Origin header or a non-local host name.

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { ServerOptions } from 'node:https';
import { isIP, type Socket } from 'node:net';
import type { AdmissionRule } from '../../../../runtime/admission.ts';
import { checkAdmission, type Refusal } from '../../../../runtime/node/connection-gate.ts';
import { errorMessage } from '../../../../core/error-message.ts';
import { printJson } from '../../../../serde/json/json-tree.ts';
import { registryErrorCodes, RegistryError, toRegistryError } from '../../registry-error.ts';
import { RawTextResponse, type RouteResponse } from './route.ts';
import type { RegistryRequest } from './routes.ts';

export type HttpServer = { readonly port: number; close(): Promise<void> };

export type HttpServerOptions = {
  readonly host: string;
  /** The port to listen on. 0 selects a free port. */
  readonly port: number;
  /** A host name that is accepted besides the local ones. */
  readonly advertisedHost?: string | undefined;
  /** If set, the server uses HTTPS. */
  readonly tls?: ServerOptions | null;
  /** If true, other accounts than the process's own and root are refused, where a connection's account is known. */
  readonly isOwnerOnly?: boolean | undefined;
  /** If true, the server listens on all interfaces instead of `host`, and admits only this machine and its containers. */
  readonly admitsContainers?: boolean | undefined;
  /** If set, authenticates a request by its Authorization header. It rejects the request by throwing. */
  readonly requireLogin?: ((header: string | undefined) => Promise<void>) | null;
};

const responseTypes = [
  'application/vnd.schemaregistry.v1+json',
  'application/vnd.schemaregistry+json',
  'application/json',
] as const;
const requestTypes: readonly string[] = [...responseTypes, 'application/octet-stream'];
/**
 * The maximum size of a request body. In practice, a schema is limited by the `_schemas` topic's maximum message size,
 * which is smaller by default.
 */
const bodyBytesMax = 4 * 1024 * 1024;
/**
 * The host names, besides IP addresses, that are accepted in the Host header. None of them can be a public domain, so a
 * remote web page cannot use them for DNS rebinding.
 */
const localNames = /^(?:[^.]+|.+\.(?:internal|local|localhost|test))$/;

export async function startHttpServer(
  { host, port, advertisedHost, tls = null, requireLogin = null, isOwnerOnly, admitsContainers }: HttpServerOptions,
  handleRequest: (request: RegistryRequest) => Promise<RouteResponse>,
): Promise<HttpServer> {
  const refusals = new WeakMap<Socket, Promise<Refusal | null>>();
  const rules: AdmissionRule[] = [];
  if (admitsContainers === true) rules.push('containers');
  if (isOwnerOnly === true) rules.push('owner');
  // With TLS, a request's socket is not the one that was accepted, and so it gets a check of its own.
  const check = (socket: Socket): Promise<Refusal | null> => {
    const refusal = refusals.get(socket) ?? checkAdmission(rules, socket);
    refusals.set(socket, refusal);
    return refusal;
  };
  const listener = (request: IncomingMessage, response: ServerResponse): void =>
    void respond(request, response, advertisedHost, async (registryRequest) => {
      const refusal = rules.length === 0 ? null : await check(request.socket);
      if (refusal) throw new RegistryError('forbidden', refusal.reason ?? 'the connection is closed');
      await requireLogin?.(request.headers.authorization);
      return handleRequest(registryRequest);
    });
  const server = tls === null ? createServer(listener) : (await import('node:https')).createServer(tls, listener);
  if (rules.length > 0)
    server.on('connection', (socket: Socket) => {
      // Another account is given the reason in a response. Another machine must not even hold a connection.
      void check(socket).then((refusal) => refusal !== null && admitsContainers === true && socket.destroy());
    });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, admitsContainers === true ? '0.0.0.0' : host, resolve);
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
  advertisedHost: string | undefined,
  handleRequest: (request: RegistryRequest) => Promise<RouteResponse>,
): Promise<void> {
  let type: string = responseTypes[0];
  let status = 200;
  let text: string;
  try {
    type = acceptedType(request.headers.accept);
    requireLocal(request, advertisedHost);
    const body = await bodyOf(request);
    const found = await handleRequest({ method: request.method ?? 'GET', url: request.url ?? '/', body });
    text = found instanceof RawTextResponse ? found.text : printJson(found);
  } catch (error) {
    const { status: failed, code, message } = toErrorResponse(error);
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

function toErrorResponse(error: unknown): { readonly status: number; readonly code: number; readonly message: string } {
  return toRegistryError(error) ?? { status: 500, code: registryErrorCodes.failed, message: errorMessage(error) };
}

/** Picks the supported content type that the client prefers. */
function acceptedType(accept = '*/*'): string {
  const wanted = accept.split(',').map((each) => {
    const [type = '', ...parameters] = each.split(';').map((part) => part.trim().toLowerCase());
    const quality = parameters.find((part) => part.startsWith('q='));
    return { type, quality: quality === undefined ? 1 : Number(quality.slice(2)) };
  });
  for (const { type } of wanted.toSorted((a, b) => b.quality - a.quality)) {
    const found = responseTypes.find((each) => type === each || type === '*/*' || type === 'application/*');
    if (found !== undefined) return found;
  }
  throw new RegistryError(
    'notAcceptable',
    `the registry responds with ${responseTypes.join(', ')}, not with ${accept}`,
  );
}

/**
 * Rejects requests that have an Origin header or, as in DNS rebinding, a non-local host name. Otherwise a web page
 * could change schemas without the user's knowledge.
 */
function requireLocal({ headers }: IncomingMessage, advertisedHost: string | undefined): void {
  const host = (headers.host ?? 'localhost').replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  const isKnown = isIP(host) !== 0 || localNames.test(host) || host.toLowerCase() === advertisedHost?.toLowerCase();
  if (headers.origin === undefined && isKnown) return;
  throw new RegistryError('forbidden', 'the registry does not accept requests from web pages');
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > bodyBytesMax)
      throw new RegistryError('tooLargeRequest', `the request exceeds the limit of ${bodyBytesMax} bytes`);
    chunks.push(chunk);
  }
  const type = request.headers['content-type']?.split(';')[0]?.trim().toLowerCase();
  if (bytes > 0 && type !== undefined && !requestTypes.includes(type)) {
    throw new RegistryError(
      'unsupportedMediaType',
      `the registry accepts ${responseTypes[0]} or application/json, not ${type}`,
    );
  }
  return Buffer.concat(chunks).toString('utf8');
}
