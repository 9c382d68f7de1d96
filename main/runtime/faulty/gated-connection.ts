// An accepted connection on which a `hold` fault can intercept an individual request or response. Like TCP, the
// connection preserves order, so all data behind a held message waits too. While no `hold` fault is active, the
// connection passes all data through and only tracks frame boundaries.

import type { Connection, ConnectionCallbacks } from '../runtime.ts';
import type { TlsPeer } from '../tls.ts';
import { FrameBoundaryTracker, parseRequestHeader, type RequestHeaderFields } from './frame-boundaries.ts';
import type { HeldMessageControls, MessageInterceptor, SocketPorts } from './message-gate.ts';

/** While a request is held, the socket is paused once this many bytes are queued. */
const unreadBytesMax = 8 * 1024 * 1024;
/** While a response is held, `write` signals backpressure once this many bytes are queued, including that response. */
const unsentBytesMax = 64 * 1024;
/**
 * The maximum number of request headers that the connection remembers. It needs a request's header to intercept the
 * response. Some requests never get a response, so their headers would accumulate without this limit.
 */
const awaitedRequestsMax = 100;
const prefixBytes = 4;

export class InterceptingConnection implements Connection {
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly #base: Connection;
  readonly #interceptor: MessageInterceptor;
  readonly #socket: SocketPorts;
  readonly #frameBoundaries = new FrameBoundaryTracker();
  #receivers: ConnectionCallbacks | null = null;
  /**
   * The id of the `hold` fault that has intercepted a request on this connection, or null. That request and all later
   * data wait in `#unread`.
   */
  #heldRequest: string | null = null;
  #unread: Buffer[] = [];
  /**
   * The id of the injected fault that is holding back a response on this connection, or null. That response and all
   * later writes wait in `#unsent`.
   */
  #heldResponse: string | null = null;
  #unsent: Buffer[] = [];
  #discardedBytes = 0;
  #awaitedRequests: RequestHeaderFields[] = [];
  #isPaused = false;
  #mustEnd = false;
  /**
   * Set if the peer closed the connection while an injected fault was withholding one of its requests. The close is
   * reported later.
   */
  #closed: { readonly reason: Error | null } | null = null;

  constructor(base: Connection, gate: MessageInterceptor, serverPort: number) {
    this.#socket = { serverPort, clientPort: base.remotePort };
    this.#base = base;
    this.#interceptor = gate;
    this.remoteAddress = base.remoteAddress;
    this.remotePort = base.remotePort;
  }

  get tlsPeer(): TlsPeer | null {
    return this.#base.tlsPeer ?? null;
  }

  handle(receivers: ConnectionCallbacks): void {
    this.#receivers = receivers;
    this.#base.handle({
      onData: (chunk) => this.#onData(chunk, receivers),
      nextReadBuffer: () => receivers.nextReadBuffer?.() ?? null,
      onClose: (reason) => this.#onClose(reason, receivers),
      onDrain: () => {
        if (this.#heldResponse === null) receivers.onDrain();
      },
    });
  }

  write(chunks: readonly Uint8Array[]): boolean {
    let from = 0;
    if (this.#heldResponse === null) {
      from =
        this.#interceptor.isWaiting && this.#awaitedRequests.length > 0
          ? this.#findResponseToHold(chunks)
          : chunks.length;
      if (from === chunks.length) return this.#base.write(chunks);
      if (from > 0) this.#base.write(chunks.slice(0, from));
    }
    // Queue the data until the held response is released.
    this.#unsent.push(Buffer.concat(chunks.slice(from)));
    return bytesOf(this.#unsent) < unsentBytesMax;
  }

  get bufferedBytes(): number {
    return this.#base.bufferedBytes + bytesOf(this.#unsent) + this.#discardedBytes;
  }

  get releasedMs(): number | undefined {
    return this.#base.releasedMs;
  }

  get isInputHeld(): boolean {
    return this.#heldRequest !== null || this.#base.isInputHeld === true;
  }

  pause(): void {
    this.#isPaused = true;
    this.#base.pause();
  }

  resume(): void {
    this.#isPaused = false;
    if (bytesOf(this.#unread) < unreadBytesMax) this.#base.resume();
  }

  end(): void {
    if (this.#heldResponse === null) this.#base.end();
    else this.#mustEnd = true;
  }

  destroy(): void {
    this.#unread = [];
    this.#discardedBytes += bytesOf(this.#unsent);
    this.#unsent = [];
    this.#heldRequest = null;
    this.#heldResponse = null;
    if (this.#closed === null) this.#base.destroy();
    else this.#reportClose(this.#closed.reason);
  }

  #onData(chunk: Buffer, receivers: ConnectionCallbacks): void {
    if (!this.#interceptor.isWaiting && this.#unread.length === 0) {
      this.#frameBoundaries.scan(chunk, null);
      receivers.onData(chunk);
      return;
    }
    this.#unread.push(Buffer.from(chunk));
    if (this.#heldRequest === null) this.#deliver(false);
    else if (bytesOf(this.#unread) >= unreadBytesMax) this.#base.pause();
  }

  /**
   * Delivers buffered requests until one has to wait, for example because a fault intercepts it. If `passesFirst` is
   * true, the first request has just been released and is not intercepted again.
   */
  #deliver(passesFirst: boolean): void {
    const bytes = Buffer.concat(this.#unread);
    const end = this.#frameBoundaries.scan(bytes, (from) => (from > 0 || !passesFirst) && this.#stopsAt(bytes, from));
    this.#unread = end < bytes.length ? [bytes.subarray(end)] : [];
    if (end > 0) this.#receivers?.onData(bytes.subarray(0, end));
  }

  #stopsAt(bytes: Buffer, from: number): boolean {
    const request = parseRequestHeader(bytes, from);
    if (request === null) return false;
    // The header is incomplete, so wait for more data.
    if (request === 'more') return true;
    if (this.#interceptor.shouldIntercept(request, 'answer', this.#socket))
      this.#awaitedRequests = [...this.#awaitedRequests.slice(1 - awaitedRequestsMax), request];
    const frameBytes = bytes.readUInt32BE(from);
    const frame = bytes.subarray(from + prefixBytes, from + prefixBytes + frameBytes);
    const holder: HeldMessageControls = { release: () => this.#releaseRequest(), drop: () => this.#destroyIfHolding() };
    this.#heldRequest = this.#interceptor.intercept(request, 'request', this.#socket, { frame, frameBytes, holder });
    return this.#heldRequest !== null;
  }

  #releaseRequest(): void {
    if (this.#heldRequest === null) return;
    this.#heldRequest = null;
    this.#deliver(true);
    // Another `hold` fault may have intercepted a later request in the queue. In that case, keep waiting.
    if (this.#heldRequest !== null) return;
    if (this.#closed !== null) this.#reportClose(this.#closed.reason);
    else if (!this.#isPaused) this.#base.resume();
  }

  /**
   * Finds the first response in `chunks` that a fault intercepts. Returns the index of the chunk where it starts, or
   * `chunks.length` if there is none.
   *
   * `chunks` must contain only complete responses, and each response must start a new chunk.
   */
  #findResponseToHold(chunks: readonly Uint8Array[]): number {
    let index = 0;
    while (index < chunks.length) {
      // The length prefix and the correlation id can be in different chunks, as in the frames that a proxy relays.
      const head = Buffer.concat(chunks.slice(index, index + 2 * prefixBytes), 2 * prefixBytes);
      const frameBytes = head.readUInt32BE(0);
      const correlationId = head.readInt32BE(prefixBytes);
      const request = this.#awaitedRequests.find((each) => each.correlationId === correlationId);
      if (request !== undefined) {
        this.#awaitedRequests = this.#awaitedRequests.filter((each) => each !== request);
        const frame = Buffer.concat(chunks.slice(index)).subarray(prefixBytes, prefixBytes + frameBytes);
        const holder: HeldMessageControls = {
          release: () => this.#releaseResponse(),
          drop: () => this.#destroyIfHolding(),
        };
        this.#heldResponse = this.#interceptor.intercept(request, 'answer', this.#socket, {
          frame,
          frameBytes,
          holder,
        });
        if (this.#heldResponse !== null) return index;
      }
      for (let left = prefixBytes + frameBytes; left > 0 && index < chunks.length; index++) {
        left -= chunks[index]?.length ?? 0;
      }
    }
    return chunks.length;
  }

  #releaseResponse(): void {
    if (this.#heldResponse === null) return;
    this.#heldResponse = null;
    const unsent = this.#unsent;
    this.#unsent = [];
    const isAccepted = this.#base.write(unsent);
    if (this.#mustEnd) this.#base.end();
    // Signal drain now if the underlying connection accepted the write without backpressure. Otherwise that connection
    // signals drain itself later.
    else if (isAccepted) this.#receivers?.onDrain();
  }

  /** TCP cannot skip a message, so dropping one breaks the connection. */
  #destroyIfHolding(): void {
    if (this.#heldRequest !== null || this.#heldResponse !== null) this.destroy();
  }

  #onClose(reason: Error | null, receivers: ConnectionCallbacks): void {
    for (const holdId of [this.#heldRequest, this.#heldResponse])
      if (holdId !== null) this.#interceptor.notifySenderClosed(holdId);
    // If an injected fault is holding back a request, defer the close event. The data that the peer sent before closing
    // must still be delivered when the fault releases the request.
    if (this.#heldRequest !== null) this.#closed = { reason };
    else receivers.onClose(reason);
  }

  #reportClose(reason: Error | null): void {
    this.#closed = null;
    this.#receivers?.onClose(reason);
  }
}

function bytesOf(chunks: readonly Buffer[]): number {
  return chunks.reduce((sum, { length }) => sum + length, 0);
}
