// An accepted connection that waits to be admitted, or to be closed after its throttle time. Reading is paused until it
// is released, and any data that still arrives is buffered.

import type { Connection, ConnectionCallbacks } from '../../runtime/runtime.ts';
import type { TlsPeer } from '../../runtime/tls.ts';

export class UnadmittedConnection implements Connection {
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly #connection: Connection;
  #receivers: ConnectionCallbacks | null = null;
  #bufferedChunks: Buffer[] = [];
  #end: { readonly reason: Error | null } | null = null;

  /**
   * Wraps an accepted connection. `onClosedWhileWaiting` is called if the connection closes without having been
   * admitted.
   */
  constructor(connection: Connection, onClosedWhileWaiting: () => void) {
    this.#connection = connection;
    this.remoteAddress = connection.remoteAddress;
    this.remotePort = connection.remotePort;
    connection.handle({
      onData: (chunk) => {
        if (this.#receivers === null) this.#bufferedChunks.push(Buffer.from(chunk));
        else this.#receivers.onData(chunk);
      },
      onDrain: () => this.#receivers?.onDrain(),
      onClose: (reason) => {
        this.#end = { reason };
        if (this.#receivers === null) onClosedWhileWaiting();
        else this.#receivers.onClose(reason);
      },
    });
    connection.pause();
  }

  get isClosed(): boolean {
    return this.#end !== null;
  }

  get tlsPeer(): TlsPeer | null {
    return this.#connection.tlsPeer ?? null;
  }

  handle(receivers: ConnectionCallbacks): void {
    this.#receivers = receivers;
  }

  /**
   * Delivers the buffered data and resumes reading. Call this method after `handle` has installed the data callbacks.
   */
  release(): void {
    for (const chunk of this.#bufferedChunks) this.#receivers?.onData(chunk);
    this.#bufferedChunks = [];
    this.#connection.resume();
  }

  write(chunks: readonly Uint8Array[]): boolean {
    return this.#connection.write(chunks);
  }

  get bufferedBytes(): number {
    return this.#connection.bufferedBytes;
  }

  get releasedMs(): number | undefined {
    return this.#connection.releasedMs;
  }

  get isInputHeld(): boolean {
    return this.#connection.isInputHeld === true;
  }

  pause(): void {
    this.#connection.pause();
  }

  resume(): void {
    this.#connection.resume();
  }

  end(): void {
    this.#connection.end();
  }

  destroy(): void {
    this.#connection.destroy();
  }
}
