// A decoded message as rows: what is open shows what it holds. And its bytes, with the places that were not kept. Pure.

import type { CapturedFrame, MessageField } from '../../../main/contract/request-views.ts';
import { bytesOfBase64 } from '../../../main/core/bytes.ts';

export type FieldRow = {
  /** `topics/0/partitions`. */
  readonly path: string;
  readonly depth: number;
  readonly field: MessageField;
  /** null: it holds nothing. */
  readonly isOpen: boolean | null;
};

/** Lists longer than this are closed at first. */
const openAtFirstMax = 12;

/** `turned`: those that a person opened or closed. */
export function fieldRows(fields: readonly MessageField[], turned: ReadonlySet<string>): readonly FieldRow[] {
  const rows: FieldRow[] = [];
  const add = (list: readonly MessageField[], depth: number, before: string): void => {
    for (const field of list) {
      const path = `${before}${field.name}`;
      const isOpen = field.fields.length === 0 ? null : field.fields.length <= openAtFirstMax !== turned.has(path);
      rows.push({ path, depth, field, isOpen });
      if (isOpen === true) add(field.fields, depth + 1, `${path}/`);
    }
  };
  add(fields, 0, '');
  return rows;
}

export type FrameBytes = {
  readonly bytes: Uint8Array;
  isMissing(at: number): boolean;
};

/** In their places, up to `bytesMax`; what was not kept is 0 and says so. */
export function frameBytes({ size, bytes, gaps }: CapturedFrame, bytesMax: number): FrameBytes {
  const kept = bytesOfBase64(bytes);
  const whole = new Uint8Array(Math.min(size, bytesMax));
  const missing: { readonly from: number; readonly to: number }[] = [];
  let at = 0;
  let taken = 0;
  for (let index = 0; index <= gaps.length; index += 2) {
    const gap = gaps[index] ?? size;
    const piece = kept.subarray(taken, taken + gap - at);
    if (at < whole.length) whole.set(piece.subarray(0, whole.length - at), at);
    taken += gap - at;
    at = gap + (gaps[index + 1] ?? 0);
    if (at > gap) missing.push({ from: gap, to: at });
  }
  return { bytes: whole, isMissing: (place) => missing.some(({ from, to }) => place >= from && place < to) };
}
