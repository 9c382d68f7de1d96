// Splits the windowed keys of Kafka Streams, which append big-endian timestamps to the serialized key. The module does
// no I/O.

import { formatEpochNanoseconds } from '../../schemas/date-times.ts';
import { TimeValue } from '../../schemas/typed-values.ts';

/**
 * The suffix that each kind of window appends to the key. `start` and `end` are the byte positions of the window's
 * timestamps within the suffix. A window store also appends a sequence number after the start timestamp.
 */
const layouts = {
  'session-window': { suffixBytes: 16, start: 8, end: 0 },
  'window-store': { suffixBytes: 12, start: 0, end: null },
  'time-window': { suffixBytes: 8, start: 0, end: null },
} as const;

export type WindowKind = keyof typeof layouts;
/**
 * The kinds of windowed key, in the order in which they are tried. Session windows come first: their keys end in two
 * timestamps, so they would also pass as time window keys, which end in one.
 */
export const windowKinds: readonly WindowKind[] = ['session-window', 'window-store', 'time-window'];

export const windowLabels: Readonly<Record<WindowKind, string>> = {
  'session-window': 'Session window key (Kafka Streams)',
  'window-store': 'Window store key (Kafka Streams)',
  'time-window': 'Time window key (Kafka Streams)',
};

export type WindowedKey = {
  readonly key: Uint8Array;
  readonly window: readonly (readonly [name: string, time: TimeValue])[];
  /**
   * Whether the window lies between the years 2001 and 2100. Arbitrary bytes rarely fall in that range, so true
   * suggests a real windowed key.
   */
  readonly isPlausible: boolean;
};

const [plausibleFromMs, plausibleToMs] = [1_000_000_000_000n, 4_102_444_800_000n];

/**
 * Splits a Kafka Streams windowed key into the original key and its window. Returns null if the bytes are shorter than
 * the window's suffix, or the suffix holds no valid timestamps.
 */
export function splitWindowedKey(bytes: Uint8Array, kind: WindowKind): WindowedKey | null {
  const { suffixBytes, start, end } = layouts[kind];
  const keyBytes = bytes.length - suffixBytes;
  if (keyBytes < 0) return null;
  const suffix = new DataView(bytes.buffer, bytes.byteOffset + keyBytes, suffixBytes);
  const startMs = suffix.getBigInt64(start);
  const endMs = end === null ? startMs : suffix.getBigInt64(end);
  const [from, to] = [formatEpochNanoseconds(startMs * 1_000_000n), formatEpochNanoseconds(endMs * 1_000_000n)];
  if (from === null || to === null) return null;
  const window = [['windowStart', new TimeValue(from)] as const, ['windowEnd', new TimeValue(to)] as const];
  return {
    key: bytes.subarray(0, keyBytes),
    window: end === null ? window.slice(0, 1) : window,
    isPlausible: plausibleFromMs <= startMs && startMs <= endMs && endMs < plausibleToMs,
  };
}
