// A Connection over a TCP, Unix domain or TLS socket. Plaintext sockets normally read into a reused buffer, which takes
// about half the CPU time of Node's stream API.

import type { Socket } from 'node:net';
import type { Connection, ConnectionCallbacks } from '../runtime.ts';
import { NetworkError } from '../runtime.ts';

/** Beyond this many buffered bytes, `write` returns false and the caller should wait for the drain event. */
export const writeBufferBytesMax = 64 * 1024;

/**
 * TCP keep-alive probes start after this idle time. They detect a peer that has vanished. They also keep NAT gateways
 * and load balancers from silently dropping an idle connection, as Azure does after four minutes.
 */
const keepAliveIdleMs = 30_000;

export class NodeConnection implements Connection {
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly #socket: Socket;
  #receivers: ConnectionCallbacks | null = null;
  #error: Error | null = null;
  #isClosed = false;
  #isDrainAwaited = false;

  constructor(socket: Socket, toNetworkError: (error: Error) => NetworkError = connectionLostError) {
    this.#socket = socket;
    // Private (Unix domain) sockets have no remote address, and their peer is always local.
    this.remoteAddress = socket.remoteAddress ?? '127.0.0.1';
    this.remotePort = socket.remotePort ?? 0;
    socket.setNoDelay(true);
    socket.setKeepAlive(true, keepAliveIdleMs);
    socket.on('drain', () => {
      if (!this.#isDrainAwaited) return;
      this.#isDrainAwaited = false;
      this.#receivers?.onDrain();
    });
    socket.on('error', (error) => {
      this.#error = toNetworkError(error);
    });
    socket.on('end', () => socket.destroySoon());
    socket.on('close', () => {
      this.#isClosed = true;
      this.#receivers?.onClose(this.#error);
    });
  }

  /** Delivers bytes from the socket. The chunk is valid only during the call. */
  receive(chunk: Buffer): void {
    if (this.#receivers === null) {
      this.#error = new NetworkError('closed', 'bytes arrived before the connection had a receiver');
      this.#socket.destroy();
      return;
    }
    this.#receivers.onData(chunk);
  }

  /** The receiver's buffer for the next read, or null to use the default one. */
  nextReadBuffer(): Buffer | null {
    return this.#receivers?.nextReadBuffer?.() ?? null;
  }

  handle(receivers: ConnectionCallbacks): void {
    this.#receivers = receivers;
    if (this.#isClosed) setImmediate(() => receivers.onClose(this.#error));
  }

  write(chunks: readonly Uint8Array[]): boolean {
    const socket = this.#socket;
    if (!socket.writable) return false;
    if (chunks.length === 1) {
      const [singleChunk] = chunks;
      if (singleChunk !== undefined) socket.write(singleChunk);
    } else {
      socket.cork();
      for (const chunk of chunks) socket.write(chunk);
      socket.uncork();
    }
    // `socket.write` can return false even when the kernel accepts the bytes immediately, so check `writableLength`.
    if (socket.writableLength < writeBufferBytesMax) return true;
    this.#isDrainAwaited = true;
    return false;
  }

  get bufferedBytes(): number {
    return this.#socket.writableLength;
  }

  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  end(): void {
    this.#socket.destroySoon();
  }

  destroy(): void {
    this.#socket.destroy();
  }

  reset(): void {
    // Node cannot reset a Unix domain socket, a TLS socket, or a socket that is shutting down.
    if (this.remotePort === 0 || 'encrypted' in this.#socket || !this.#socket.writable) this.destroy();
    else this.#socket.resetAndDestroy();
  }
}

export function connectionLostError(error: Error): NetworkError {
  return new NetworkError('closed', `connection lost: ${error.message}`, error);
}
