// The real network, over Node's TCP and Unix domain sockets.

import type { OnReadOpts, Server } from 'node:net';
import { createServer, Socket } from 'node:net';
import type { Connection, SocketConnectOptions, Listener, ListenOptions, Network } from '../runtime.ts';
import { NetworkError } from '../runtime.ts';
import type { AdmissionRules } from '../admission.ts';
import type { TlsContext } from '../tls.ts';
import { buildPerAddressTimeoutOptions } from './address-attempts.ts';
import { checkAdmission } from './connection-gate.ts';
import { systemErrorCode } from './disk-errors.ts';
import { NodeConnection, writeBufferBytesMax } from './node-connection.ts';
import { TlsAcceptor } from './node-tls.ts';
import { connectOverTls } from './node-tls-client.ts';
import { NodeClientTlsContext, NodeTlsContext } from './node-tls-context.ts';
import { findUnixSocketPath, prepareListenerSocketPath, type UnixSocketListenerConfig } from './private-sockets.ts';
import { requireNoPortConflict } from './shared-ports.ts';

/**
 * The size of the default read buffer. For a larger frame, a receiver can supply its own buffer (`nextReadBuffer`).
 * Reading directly into it takes 0.25 to 0.5 CPU seconds per GB, compared with 0.6 through the default buffer.
 */
const readBytesMax = 64 * 1024;
const backlogMax = 511;

type BufferSource = () => Buffer;

function bufferSource(): BufferSource {
  // On Windows, each socket gets its own buffer. On other systems all sockets share one, which is safe because each
  // read is followed immediately by its callback.
  if (process.platform === 'win32') return () => Buffer.allocUnsafeSlow(readBytesMax);
  const shared = Buffer.allocUnsafeSlow(readBytesMax);
  return () => shared;
}

type ReadOptions = { readonly buffers: BufferSource; readonly onReceive: () => void };

/**
 * Creates the `onread` option for a new socket. Create the socket with this option, then create its NodeConnection, and
 * pass that connection to `deliverTo`. The last step is separate because the connection cannot be created before the
 * socket.
 */
function createOnReadOption(
  buffers: BufferSource,
  onReceive: () => void,
): { onread: OnReadOpts; deliverTo(connection: NodeConnection): void } {
  let target: NodeConnection | null = null;
  const defaultBuffer = buffers();
  return {
    onread: {
      // Node calls this before the first read and after every read.
      buffer: () => target?.nextReadBuffer() ?? defaultBuffer,
      callback: (count, buffer) => {
        onReceive();
        target?.receive(Buffer.from(buffer.buffer, buffer.byteOffset, count));
        return true;
      },
    },
    deliverTo: (connection) => {
      target = connection;
    },
  };
}

export type AdmissionOptions = {
  readonly rules: AdmissionRules | undefined;
  /** Called at most once per minute for each port and reason, because a refused client retries at once. */
  readonly onRefused: (refusal: { readonly port: number; readonly reason: string }) => void;
};

const refusalIntervalMs = 60_000;
/** A scan of the network must not flood the journal. */
const refusalsPerIntervalMax = 10;

/** Returns a handler that passes only the admitted sockets on to `onSocket`. */
function admitting(
  { port, aliasOf, listGateways }: ListenOptions,
  admission: AdmissionOptions | undefined,
  onSocket: (socket: Socket) => void,
) {
  const rule = admission?.rules?.[aliasOf ?? port];
  if (rule === undefined && listGateways === undefined) return onSocket;
  const listRules = () => [...(listGateways ? [{ gateways: listGateways() }] : []), ...(rule ? [rule] : [])];
  const reported = new Set<string>();
  return (socket: Socket, server: Server): void =>
    void checkAdmission(listRules(), socket).then((refusal) => {
      if (refusal === null && server.listening) return onSocket(socket);
      socket.destroy();
      const reason = refusal?.reason ?? null;
      if (reason === null || reported.has(reason) || reported.size >= refusalsPerIntervalMax) return;
      reported.add(reason);
      setTimeout(() => reported.delete(reason), refusalIntervalMs).unref();
      admission?.onRefused({ port, reason });
    });
}

export type NodeNetworkOptions = {
  readonly admission?: AdmissionOptions | undefined;
  /**
   * How accepted plaintext sockets are read. `stream` uses Node's stream API. It is slower than the default,
   * `reused-buffer`, but does not rely on the socket's private `_handle` property.
   */
  readonly receive?: 'reused-buffer' | 'stream';
  readonly privateSockets?: UnixSocketListenerConfig;
  /** Called when data arrives, before the data is delivered. With TLS, it is called after decryption. */
  readonly onReceive?: () => void;
};

export function nodeNetwork(options: NodeNetworkOptions = {}): Network {
  const buffers = bufferSource();
  const onReceive = options.onReceive ?? (() => undefined);
  const accept = options.receive === 'stream' ? fromStream : adopt;
  const { privateSockets, admission } = options;
  return {
    listen: (listenOptions, onConnection) => {
      const { tls, port } = listenOptions;
      if (tls === undefined) {
        const path = prepareListenerSocketPath(privateSockets, port);
        const onSocket = (socket: Socket) => onConnection(accept(socket, buffers, onReceive));
        return listen(listenOptions, admitting(listenOptions, admission, onSocket), path);
      }
      const acceptor = new TlsAcceptor(requireNodeTlsContext(tls), onReceive);
      const onSocket = admitting(listenOptions, admission, (socket) => acceptor.accept(socket, onConnection));
      return listen(listenOptions, onSocket).then((listener) => ({
        ...listener,
        changeTls: (changed) => acceptor.use(requireNodeTlsContext(changed)),
      }));
    },
    connect: (connectOptions) => {
      const { tls } = connectOptions;
      if (tls === undefined || tls === null) {
        return connect(
          connectOptions,
          { buffers, onReceive },
          findUnixSocketPath(privateSockets?.directory, connectOptions.port),
        );
      }
      if (!(tls instanceof NodeClientTlsContext)) throw new TypeError('the TLS context belongs to another network');
      return connectOverTls(connectOptions, tls, onReceive);
    },
    tlsContext: (tls) => new NodeTlsContext(tls),
    clientTlsContext: (tls) => new NodeClientTlsContext(tls),
  };
}

function requireNodeTlsContext(context: TlsContext): NodeTlsContext {
  if (context instanceof NodeTlsContext) return context;
  throw new TypeError('the TLS context belongs to another network');
}

async function listen(
  options: ListenOptions,
  onSocket: (socket: Socket, server: Server) => void,
  path: string | null = null,
): Promise<Listener> {
  if (path === null) await requireNoPortConflict(options.host, options.port);
  return new Promise((resolve, reject) => {
    const server: Server = createServer({ pauseOnConnect: true, noDelay: true }, (socket) => onSocket(socket, server));
    server.once('error', (error) => reject(listenError(error, options)));
    const bindTarget = path === null ? { host: options.host, port: options.port } : { path };
    server.listen({ ...bindTarget, backlog: backlogMax, exclusive: true }, () => {
      // Once the server is listening, an error (such as running out of file descriptors) affects only one incoming
      // connection. Keep the listener open.
      server.removeAllListeners('error');
      server.on('error', () => undefined);
      const address = server.address();
      const port = typeof address === 'object' && address !== null ? address.port : options.port;
      resolve({ port, close: () => close(server) });
    });
  });
}

function close(server: Server): Promise<void> {
  // Stop accepting connections, and resolve without waiting for the callback of `server.close`. That callback also
  // waits for the open connections, which their owners close separately.
  return new Promise((resolve) => {
    if (server.listening) server.close();
    setImmediate(resolve);
  });
}

function listenError(error: Error, { host, port }: { host: string; port: number }): NetworkError {
  const code = systemErrorCode(error);
  if (code === 'EADDRINUSE') {
    return new NetworkError('address-in-use', `${host}:${port} is in use by another program`, error);
  }
  if (code === 'EACCES') return new NetworkError('denied', `${host}:${port}: not permitted to listen there`, error);
  return new NetworkError('unreachable', `${host}:${port}: can't listen there: ${error.message}`, error);
}

/**
 * Wraps an accepted socket in a Connection that reads into a reused buffer. That needs the `onread` option, which Node
 * accepts only in the Socket constructor. So this function creates a new Socket and moves the accepted socket's handle
 * to it. If the handle is unavailable, the accepted socket is read as a stream.
 */
function adopt(accepted: Socket, buffers: BufferSource, onReceive: () => void): Connection {
  const holder = accepted as unknown as { _handle: object | null };
  const handle = holder._handle;
  if (handle === null || handle === undefined) return fromStream(accepted, buffers, onReceive);
  holder._handle = null;
  accepted.destroy();
  const { onread, deliverTo } = createOnReadOption(buffers, onReceive);
  const socket = new Socket({ handle, onread, writableHighWaterMark: writeBufferBytesMax } as ConstructorParameters<
    typeof Socket
  >[0]);
  const connection = new NodeConnection(socket);
  deliverTo(connection);
  socket.resume();
  return connection;
}

function fromStream(accepted: Socket, _buffers: BufferSource, onReceive: () => void): Connection {
  const connection = new NodeConnection(accepted);
  accepted.on('data', (chunk: Buffer) => {
    onReceive();
    connection.receive(chunk);
  });
  accepted.resume();
  return connection;
}

function connect(options: SocketConnectOptions, reading: ReadOptions, path: string | null): Promise<Connection> {
  return new Promise((resolve, reject) => {
    const { onread, deliverTo } = createOnReadOption(reading.buffers, reading.onReceive);
    const address = `${options.host}:${options.port}`;
    const socket = new Socket({ onread, writableHighWaterMark: writeBufferBytesMax } as ConstructorParameters<
      typeof Socket
    >[0]);
    const fail = (error: NetworkError): void => {
      clearTimeout(timeout);
      socket.destroy();
      reject(error);
    };
    const timeout = setTimeout(
      () => fail(new NetworkError('timeout', `${address} did not respond within ${options.timeoutMs} ms`)),
      options.timeoutMs,
    );
    const onError = (error: Error): void => fail(connectError(error, address));
    socket.on('error', onError);
    socket.once('connect', () => {
      clearTimeout(timeout);
      socket.removeListener('error', onError);
      const connection = new NodeConnection(socket);
      deliverTo(connection);
      resolve(connection);
    });
    const { host, port, timeoutMs } = options;
    socket.connect(path === null ? { host, port, ...buildPerAddressTimeoutOptions(timeoutMs) } : { path });
  });
}

export function connectError(error: Error, address: string): NetworkError {
  const code = systemErrorCode(error);
  if (code === 'ECONNREFUSED') {
    return new NetworkError('refused', `${address} refused the connection: nothing is listening there`, error);
  }
  if (code === 'ETIMEDOUT') return new NetworkError('timeout', `${address} did not respond`, error);
  return new NetworkError('unreachable', `${address} can't be reached: ${error.message}`, error);
}
