// One end of a simulated TCP connection. Bytes arrive in order, after the link's delay. A cut link holds them back, as
// packet loss would, and delivers them when it heals.

import type { Connection, ConnectionCallbacks } from '../runtime.ts';
import { NetworkError } from '../runtime.ts';
import type { NodeIncarnation } from './node-life.ts';

/** The number of in-flight bytes that fit in the kernel socket buffers of both ends. */
const socketBufferBytes = 128 * 1024;
/** Beyond this many bytes buffered in the sender, `write` signals backpressure. */
const writeBufferBytesMax = 64 * 1024;

export type TcpSegment =
  | { readonly kind: 'data'; readonly bytes: Buffer }
  | { readonly kind: 'end' }
  | { readonly kind: 'reset' };

/** Carries TCP segments between the two ends of a simulated connection. The simulated network implements it. */
export type SimulatedTcpNetwork = {
  send(from: SimulatedConnection, segment: TcpSegment): void;
  /** Returns a position at which to split an arriving chunk, or 0 to deliver it whole. */
  splitAt(bytes: Buffer): number;
  forget(connection: SimulatedConnection): void;
};

export class SimulatedConnection implements Connection {
  readonly remoteAddress = '127.0.0.1';
  readonly localPort: number;
  readonly remotePort: number;
  readonly incarnation: NodeIncarnation;
  readonly #wire: SimulatedTcpNetwork;
  #peer: SimulatedConnection | null = null;
  #receivers: ConnectionCallbacks | null = null;
  #isPaused = false;
  #isClosed = false;
  #isEnding = false;
  #isDrainAwaited = false;
  #bytesInFlight = 0;
  readonly #received: TcpSegment[] = [];
  /** The arrival time of the last segment sent. Later segments never overtake it. */
  lastArrivalMs = 0;
  /** TCP segments that wait for a network partition to heal. */
  readonly heldSegments: TcpSegment[] = [];

  constructor(incarnation: NodeIncarnation, localPort: number, remotePort: number, wire: SimulatedTcpNetwork) {
    this.incarnation = incarnation;
    this.localPort = localPort;
    this.remotePort = remotePort;
    this.#wire = wire;
  }

  static join(a: SimulatedConnection, b: SimulatedConnection): void {
    a.#peer = b;
    b.#peer = a;
  }

  get peer(): SimulatedConnection | null {
    return this.#peer;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get bufferedBytes(): number {
    return Math.max(0, this.#bytesInFlight - socketBufferBytes);
  }

  handle(receivers: ConnectionCallbacks): void {
    this.#receivers = receivers;
    if (this.#received.length > 0) this.incarnation.scheduleNow(() => this.#deliver());
  }

  write(chunks: readonly Uint8Array[]): boolean {
    if (this.#isClosed || this.#isEnding || !this.incarnation.isAlive) return false;
    // Copy the data, because both the sender and the receiver may modify their buffers in place.
    const bytes = Buffer.concat(chunks);
    if (bytes.length === 0) return true;
    this.#bytesInFlight += bytes.length;
    this.#wire.send(this, { kind: 'data', bytes });
    if (this.bufferedBytes < writeBufferBytesMax) return true;
    this.#isDrainAwaited = true;
    return false;
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    if (this.#received.length > 0) this.incarnation.scheduleNow(() => this.#deliver());
  }

  end(): void {
    if (this.#isClosed || this.#isEnding) return;
    this.#isEnding = true;
    this.#wire.send(this, { kind: 'end' });
    // If the peer has already read everything that was sent, close now. Otherwise `onPeerRead` closes the connection
    // once the peer has done so.
    if (this.#bytesInFlight === 0) this.incarnation.scheduleNow(() => this.#close(null));
  }

  destroy(): void {
    if (this.#isClosed) return;
    this.#wire.send(this, { kind: 'reset' });
    this.incarnation.scheduleNow(() => this.#report(null));
    this.#markClosed();
  }

  /** Breaks the connection and reports the error to this end. The peer is not notified. */
  abort(message: string): void {
    this.#close(new NetworkError('closed', message));
  }

  /** Closes this end of the connection without calling its `onClose` callback, because its node has died. */
  abandon(): void {
    this.#markClosed();
  }

  receiveSegment(segment: TcpSegment): void {
    if (this.#isClosed) {
      if (segment.kind === 'data' && this.incarnation.isAlive) this.#wire.send(this, { kind: 'reset' });
      return;
    }
    if (segment.kind === 'reset') return this.#close(new NetworkError('closed', 'connection reset by peer'));
    this.#received.push(segment);
    this.#deliver();
  }

  #deliver(): void {
    while (this.#received.length > 0 && this.#receivers !== null && !this.#isPaused && !this.#isClosed) {
      const segment = this.#received.shift();
      if (segment === undefined) return;
      if (segment.kind === 'data') this.#deliverBytes(segment.bytes);
      else this.#close(null);
    }
  }

  #deliverBytes(bytes: Buffer): void {
    const splitAt = this.#wire.splitAt(bytes);
    const first = splitAt > 0 && splitAt < bytes.length ? bytes.subarray(0, splitAt) : bytes;
    if (first.length < bytes.length) this.#received.unshift({ kind: 'data', bytes: bytes.subarray(first.length) });
    this.#peer?.onPeerRead(first.length);
    this.#receivers?.onData(first);
  }

  /**
   * Called when the peer has read `count` of the bytes that this end sent. Completes a pending `end`, and schedules
   * `onDrain` once the send buffer is empty.
   */
  onPeerRead(count: number): void {
    this.#bytesInFlight -= count;
    if (this.#isClosed || !this.incarnation.isAlive) return;
    if (this.#isEnding && this.#bytesInFlight === 0) this.incarnation.scheduleNow(() => this.#close(null));
    if (!this.#isDrainAwaited || this.bufferedBytes > 0) return;
    this.#isDrainAwaited = false;
    this.incarnation.scheduleNow(() => {
      if (!this.#isClosed) this.#receivers?.onDrain();
    });
  }

  #close(reason: Error | null): void {
    if (this.#isClosed) return;
    // When the peer has closed its side of the connection, close this side too, like a Node socket without
    // `allowHalfOpen`.
    if (!this.#isEnding && reason === null) this.#wire.send(this, { kind: 'end' });
    this.#markClosed();
    this.#report(reason);
  }

  #markClosed(): void {
    this.#isClosed = true;
    this.#received.length = 0;
    this.#wire.forget(this);
  }

  #report(reason: Error | null): void {
    const receivers = this.#receivers;
    this.#receivers = null;
    if (this.incarnation.isAlive) receivers?.onClose(reason);
  }
}
