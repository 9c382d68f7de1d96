// The data that one connection has in flight in one direction of a faulty link: an ordered queue of segments, each with
// an arrival time. As in TCP, segments never overtake each other, and all of them wait while the link is cut.

import type { Clock, Timer } from '../runtime.ts';
import type { OneWayLink } from './one-way-link.ts';

export type InFlightTcpSegment =
  | { readonly kind: 'data'; readonly bytes: Buffer }
  | { readonly kind: 'end' | 'reset'; readonly error: Error | null };

type InFlight = { readonly piece: InFlightTcpSegment; arrivalMs: number };

/** Larger writes are split, so that a slow link delivers them gradually. */
const pieceBytesMax = 16 * 1024;

export class InFlightDataQueue {
  readonly #clock: Clock;
  readonly #link: OneWayLink;
  readonly #deliver: (piece: InFlightTcpSegment) => void;
  readonly #unwatch: () => void;
  #inFlight: InFlight[] = [];
  #timer: Timer | null = null;
  #heldBytes = 0;
  #discardedBytes = 0;
  #isHeld = false;
  #isStopped = false;

  constructor(clock: Clock, line: OneWayLink, deliver: (piece: InFlightTcpSegment) => void) {
    this.#clock = clock;
    this.#link = line;
    this.#deliver = deliver;
    this.#unwatch = line.watch(() => this.#recomputeArrivals());
  }

  /** True if nothing is in flight and the link has no faults, so that data may bypass this queue. */
  get isOpen(): boolean {
    return this.#link.isClear && this.#inFlight.length === 0;
  }

  get isCut(): boolean {
    return this.#link.isCut;
  }

  get heldBytes(): number {
    return this.#heldBytes;
  }

  /** The bytes that are in flight or were discarded. */
  get undeliveredBytes(): number {
    return this.#heldBytes + this.#discardedBytes;
  }

  /** Queues a copy of the chunks for delivery. */
  sendData(chunks: readonly Uint8Array[]): void {
    const bytes = Buffer.concat(chunks);
    for (let start = 0; start < bytes.length; start += pieceBytesMax) {
      this.#push({ kind: 'data', bytes: bytes.subarray(start, start + pieceBytesMax) }, pieceBytesMax);
    }
  }

  sendClose(kind: 'end' | 'reset', error: Error | null): void {
    this.#push({ kind, error }, 1);
  }

  /** Discards everything that is still in flight. */
  clear(): void {
    this.#inFlight = [];
    this.#discardedBytes += this.#heldBytes;
    this.#heldBytes = 0;
    this.#schedule();
  }

  /** Stops all delivery permanently. */
  stop(): void {
    this.#isStopped = true;
    this.#unwatch();
    this.clear();
  }

  /**
   * Suspends delivery until `resume` is called. Data that becomes due in the meantime is delivered as soon as delivery
   * resumes.
   */
  hold(): void {
    this.#isHeld = true;
  }

  resume(): void {
    this.#isHeld = false;
    this.#schedule();
  }

  #push(piece: InFlightTcpSegment, wireBytes: number): void {
    const byteCount = piece.kind === 'data' ? piece.bytes.length : wireBytes;
    const before = this.#inFlight.at(-1)?.arrivalMs ?? 0;
    this.#inFlight.push({ piece, arrivalMs: Math.max(before, this.#link.arrivalMs(byteCount)) });
    if (piece.kind === 'data') this.#heldBytes += byteCount;
    if (this.#inFlight.length === 1) this.#schedule();
  }

  /**
   * Reschedules the data in flight when the link's faults change. Removing a delay speeds that data up, but adding a
   * delay does not slow it down. A cut link stops it entirely.
   */
  #recomputeArrivals(): void {
    let before = 0;
    for (const each of this.#inFlight) {
      const byteCount = each.piece.kind === 'data' ? each.piece.bytes.length : 1;
      const planned = this.#link.arrivalMs(byteCount);
      each.arrivalMs = Math.max(before, this.#link.isCut ? Infinity : Math.min(each.arrivalMs, planned));
      before = each.arrivalMs;
    }
    this.#schedule();
  }

  #schedule(): void {
    this.#timer?.cancel();
    this.#timer = null;
    const next = this.#inFlight[0];
    if (next === undefined || next.arrivalMs === Infinity || this.#isHeld || this.#isStopped) return;
    this.#timer = this.#clock.at(next.arrivalMs, () => this.#deliverDue());
  }

  #deliverDue(): void {
    this.#timer = null;
    const now = this.#clock.monotonicMs();
    for (;;) {
      const next = this.#inFlight[0];
      if (next === undefined || next.arrivalMs > now || this.#isHeld || this.#isStopped) break;
      this.#inFlight.shift();
      if (next.piece.kind === 'data') this.#heldBytes -= next.piece.bytes.length;
      this.#deliver(next.piece);
    }
    this.#schedule();
  }
}
