// Sends HTTP through a proxy or a route. Through a proxy, an HTTPS request uses a CONNECT tunnel, so the proxy sees only
// the server's address.

import type { Agent, ClientRequest, RequestOptions } from 'node:http';
import type { AgentOptions } from 'node:https';
import type { LookupFunction, Socket } from 'node:net';
import { unescape } from 'node:querystring';
import type { Duplex } from 'node:stream';
import type { ConnectionOptions } from 'node:tls';
import { loadTlsModule, tlsErrorMessage } from './node-tls-context.ts';
import { normalizeHostName, ProxyError } from './proxy-settings.ts';
import type { SocketRoute } from './socket-route.ts';
import { readTrustedCaCertificates } from './system-authorities.ts';

const tunnelTimeoutMs = 10_000;

/** Starts a request to the proxy itself, with the login from the proxy's URL. */
export function startProxyRequest(proxy: URL, options: RequestOptions): ClientRequest {
  const login = Buffer.from(`${unescape(proxy.username)}:${unescape(proxy.password)}`).toString('base64');
  const headers = { ...options.headers, ...(proxy.username === '' ? {} : { 'proxy-authorization': `Basic ${login}` }) };
  const host = normalizeHostName(proxy);
  const complete = { ...options, host, port: proxy.port, headers };
  if (proxy.protocol === 'http:') return process.getBuiltinModule('node:http').request(complete);
  // Set the TLS server name explicitly. Otherwise Node would check the proxy's certificate against the Host header,
  // which names the target server.
  const servername = process.getBuiltinModule('node:net').isIP(host) === 0 ? host : '';
  return process.getBuiltinModule('node:https').request({ ...complete, servername, ca: readTrustedCaCertificates() });
}

/** Returns an HTTPS agent whose connections are tunnels through the proxy. */
export function createTunnelAgent(proxy: URL, options: AgentOptions, lookup: LookupFunction): Agent {
  return createAgent(options, (host, port) =>
    openTunnel(proxy, `${host.includes(':') ? `[${host}]` : host}:${port}`, lookup),
  );
}

/** Returns an agent whose connections take the route. It is an HTTPS agent if the options have a `secureContext`. */
export function createRoutedAgent(route: SocketRoute, options: AgentOptions): Agent {
  return createAgent(options, (host, port) => route.open({ host, port, timeoutMs: tunnelTimeoutMs }));
}

function createAgent(options: AgentOptions, open: (host: string, port: number) => Promise<Socket>): Agent {
  const isSecure = options.secureContext !== undefined;
  const agent = new (isSecure ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http')).Agent(
    options,
  );
  const createConnection = (target: ConnectionOptions, done: (error: unknown, socket?: Duplex) => void): void => {
    open(target.host ?? '', Number(target.port))
      .then((socket) => (isSecure ? completeHandshake({ ...target, socket }) : socket))
      .then((socket) => done(null, socket), done);
  };
  return Object.assign(agent, { createConnection });
}

/**
 * Node.js drops a socket that has unread bytes when a request receives it. During a handshake, the server's part of it
 * would count as such bytes.
 */
function completeHandshake(options: ConnectionOptions): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = loadTlsModule().connect(options);
    const timer = setTimeout(
      () => socket.destroy(new Error(`no TLS handshake in ${tunnelTimeoutMs} ms`)),
      tunnelTimeoutMs,
    );
    socket.once('close', () => {
      clearTimeout(timer);
      reject(new Error('the connection closed during the TLS handshake'));
    });
    socket.once('error', reject);
    socket.once('secureConnect', () => {
      clearTimeout(timer);
      resolve(socket);
    });
  });
}

function openTunnel(proxy: URL, authority: string, lookup: LookupFunction): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const options = { method: 'CONNECT', path: authority, headers: { host: authority }, agent: false, lookup };
    const request = startProxyRequest(proxy, options);
    const timer = setTimeout(() => request.destroy(new Error(`no response in ${tunnelTimeoutMs} ms`)), tunnelTimeoutMs);
    request.on('error', (error) => {
      clearTimeout(timer);
      reject(proxyUnreachableError(proxy, error));
    });
    request.on('connect', ({ statusCode = 0 }, socket) => {
      clearTimeout(timer);
      if (statusCode >= 200 && statusCode < 300) return resolve(socket);
      socket.destroy();
      reject(proxyRefusedError(proxy, authority, statusCode));
    });
    request.end();
  });
}

export function proxyUnreachableError({ host }: URL, cause: Error): ProxyError {
  return new ProxyError('unreachable', `the proxy ${host} can't be reached: ${tlsErrorMessage(cause)}`, cause);
}

export function proxyRefusedError({ host }: URL, target: string, status: number): ProxyError {
  const reason =
    status === 407 ? `requires a valid login (http://user:password@${host})` : `returns ${status} for ${target}`;
  return new ProxyError('refused', `the proxy ${host} ${reason}`);
}
