// What a program can keep, in words for the form.

import type { DeliveryGuarantee } from '../../../main/contract/probe-views.ts';

export const promiseWords: Readonly<Record<DeliveryGuarantee, { readonly label: string; readonly meaning: string }>> = {
  'at-least-once': { label: 'At least once', meaning: 'No record is lost. Some may be handled twice.' },
  'exactly-once': { label: 'Exactly once', meaning: 'No record is lost, and none is handled twice.' },
  'at-most-once': { label: 'At most once', meaning: 'No record is handled twice. Some may be lost.' },
};

/** `NAME=value` a line; null: a line is none. */
export function readEnvironment(text: string): Readonly<Record<string, string>> | null {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const pairs = lines.map((line) => /^\s*([^=\s]+)=(.*)$/.exec(line));
  if (pairs.includes(null)) return null;
  return Object.fromEntries(pairs.map((pair) => [pair?.[1] ?? '', pair?.[2] ?? '']));
}
