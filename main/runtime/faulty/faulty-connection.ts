// A connection over a link that may have faults. While the link is healthy, calls go straight to the underlying
// connection. While it has faults, the data in each direction passes through an `InFlightDataQueue`. As on a real
// network, a fault shows up as delay or silence. Only a link that refuses connections closes them.

import type { Clock, Connection, ConnectionCallbacks } from '../runtime.ts';
import type { TlsPeer } from '../tls.ts';
import { InFlightDataQueue, type InFlightTcpSegment } from './flow.ts';
import type { OneWayLink } from './one-way-link.ts';

/** Beyond this many outgoing bytes in flight, `write` signals backpressure, like a full socket buffer. */
const outHeldBytesMax = 64 * 1024;
/** Beyond this many undelivered incoming bytes, the socket is paused. */
const inHeldBytesMax = 256 * 1024;

export type DuplexLink = { readonly out: OneWayLink; readonly in: OneWayLink };

export const isRefused = (link: DuplexLink): boolean => link.out.isRefused || link.in.isRefused;

export class FaultyConnection implements Connection {
  readonly remoteAddress: string;
  readonly remotePort: number;
  releasedMs: number | undefined;
  readonly #clock: Clock;
  readonly #base: Connection;
  readonly #classify: ((firstBytes: Buffer) => DuplexLink | null) | null;
  #receivers: ConnectionCallbacks | null = null;
  #out: InFlightDataQueue | null = null;
  #in: InFlightDataQueue | null = null;
  #isClassified: boolean;
  #isPaused = false;
  #isBasePaused = false;
  #isDrainAwaited = false;
  /** True once `destroy` has been called. After that, only the close event is delivered. */
  #isDestroyed = false;
  #isCloseReported = false;
  #unwatch: () => void = () => undefined;

  /**
   * `link` describes the simulated network conditions between this broker and the peer. For an accepted connection the
   * peer is not known yet, so pass a function that selects the conditions from the first bytes received. If that
   * function returns null, no faults apply.
   */
  constructor(clock: Clock, base: Connection, link: DuplexLink | ((firstBytes: Buffer) => DuplexLink | null)) {
    this.#clock = clock;
    this.#base = base;
    this.remoteAddress = base.remoteAddress;
    this.remotePort = base.remotePort;
    this.#isClassified = typeof link !== 'function';
    this.#classify = typeof link === 'function' ? link : null;
    if (typeof link !== 'function') this.#use(link);
  }

  get tlsPeer(): TlsPeer | null {
    return this.#base.tlsPeer ?? null;
  }

  handle(receivers: ConnectionCallbacks): void {
    this.#receivers = receivers;
    this.#base.handle({
      onData: (chunk) => this.#onData(chunk, receivers),
      // While incoming data is delayed, do not let the socket read into the receiver's buffer. The receiver may copy
      // delayed data into the same buffer, and the socket's read would overwrite it.
      nextReadBuffer: () => (this.#in?.isOpen === false ? null : (receivers.nextReadBuffer?.() ?? null)),
      onClose: (reason) => this.#onBaseClose(reason),
      onDrain: () => {
        if (this.#isDestroyed || (this.#out !== null && this.#out.heldBytes >= outHeldBytesMax)) return;
        this.#isDrainAwaited = false;
        receivers.onDrain();
      },
    });
  }

  write(chunks: readonly Uint8Array[]): boolean {
    const out = this.#out;
    if (out === null || out.isOpen) return this.#base.write(chunks);
    if (this.#isDestroyed) return false;
    out.sendData(chunks);
    if (out.heldBytes < outHeldBytesMax) return true;
    this.#isDrainAwaited = true;
    return false;
  }

  get bufferedBytes(): number {
    return this.#base.bufferedBytes + (this.#out?.undeliveredBytes ?? 0);
  }

  get isInputHeld(): boolean {
    return this.#in?.isOpen === false || this.#base.isInputHeld === true;
  }

  pause(): void {
    this.#isPaused = true;
    this.#in?.hold();
    this.#updateReading();
  }

  resume(): void {
    this.#isPaused = false;
    this.#in?.resume();
    this.#updateReading();
  }

  end(): void {
    if (this.#out === null || this.#out.isOpen) this.#base.end();
    else this.#out.sendClose('end', null);
  }

  destroy(): void {
    if (this.#isDestroyed) return;
    this.#isDestroyed = true;
    this.#in?.stop();
    const out = this.#out;
    if (out === null || out.isOpen) {
      this.#base.destroy();
      return;
    }
    // Close the local end immediately. The peer notices only once the TCP reset has crossed the faulty link.
    out.clear();
    out.sendClose('reset', null);
    this.#clock.soon(() => this.#reportClose(null));
  }

  #use(link: DuplexLink): void {
    const onChange = (): void => (isRefused(link) ? this.#reset() : this.#updateReading());
    const endWatches = [link.in.watch(onChange), link.out.watch(onChange)];
    this.#out = new InFlightDataQueue(this.#clock, link.out, (piece) => this.#forwardToSocket(piece));
    this.#in = new InFlightDataQueue(this.#clock, link.in, (piece) => this.#receive(piece));
    this.#unwatch = () => endWatches.forEach((end) => end());
    if (isRefused(link)) this.#reset();
  }

  #reset(): void {
    this.#isDestroyed = true;
    this.#in?.stop();
    this.#out?.stop();
    if (this.#base.reset === undefined) this.#base.destroy();
    else this.#base.reset();
    this.#clock.soon(() => this.#reportClose(null));
  }

  #onData(chunk: Buffer, receivers: ConnectionCallbacks): void {
    if (!this.#isClassified) {
      this.#isClassified = true;
      const link = this.#classify?.(chunk) ?? null;
      if (link !== null) this.#use(link);
    }
    if (this.#isDestroyed) return;
    const incoming = this.#in;
    if (incoming === null || incoming.isOpen) {
      receivers.onData(chunk);
      return;
    }
    incoming.sendData([chunk]);
    this.#updateReading();
  }

  #onBaseClose(reason: Error | null): void {
    this.#out?.stop();
    const incoming = this.#in;
    if (incoming === null || this.#isDestroyed || incoming.isOpen) this.#reportClose(reason);
    // Queue the close event behind the delayed incoming data, so that injected network faults delay it too.
    else incoming.sendClose('end', reason);
  }

  #forwardToSocket(piece: InFlightTcpSegment): void {
    this.releasedMs = this.#clock.monotonicMs();
    if (piece.kind === 'reset') this.#base.destroy();
    else if (piece.kind === 'end') this.#base.end();
    else if (piece.kind === 'data') this.#base.write([piece.bytes]);
    if (!this.#isDrainAwaited || this.#isDestroyed || (this.#out?.heldBytes ?? 0) >= outHeldBytesMax) return;
    this.#isDrainAwaited = false;
    this.#receivers?.onDrain();
  }

  #receive(piece: InFlightTcpSegment): void {
    if (piece.kind !== 'data') {
      this.#reportClose(piece.error);
      return;
    }
    this.#receivers?.onData(piece.bytes);
    this.#updateReading();
  }

  /**
   * Pauses the socket while incoming data cannot be delivered, and resumes it otherwise. During a simulated network
   * partition, the peer's send buffer then fills up as it would in a real one.
   */
  #updateReading(): void {
    const incoming = this.#in;
    const mustPause = this.#isPaused || (incoming !== null && (incoming.isCut || incoming.heldBytes >= inHeldBytesMax));
    if (mustPause === this.#isBasePaused) return;
    this.#isBasePaused = mustPause;
    if (mustPause) this.#base.pause();
    else this.#base.resume();
  }

  #reportClose(reason: Error | null): void {
    if (this.#isCloseReported) return;
    this.#isCloseReported = true;
    this.#unwatch();
    this.#in?.stop();
    this.#receivers?.onClose(reason);
  }
}
