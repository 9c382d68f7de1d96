// Replaces one value in a decoded message with another of the same type, so that the message is still well-formed.

import type { Random } from '../../../../main/runtime/runtime.ts';
import { pickRandom } from '../fuzz-target.ts';
import { mutateBytes } from '../mutate.ts';

type FieldLocation = { readonly holder: Record<string, unknown>; readonly name: string };

const boundaryValues = [0, -1, 1, 127, 32_767, 0x7fffffff, -0x80000000, Number.MAX_SAFE_INTEGER];
const texts = ['', 'x', 'x'.repeat(30_000), '\u0000', '\u001b[2J', '__proto__', '../../..'];

/**
 * Picks a random field or array element of `message`, and changes its value in place. A struct or null is left
 * unchanged. The new value may be out of range for its field, in which case encoding the message throws.
 */
export function mutateRandomField(message: unknown, random: Random): unknown {
  const locations: FieldLocation[] = [];
  collect(message, locations);
  if (locations.length === 0) throw new Error('there is nothing to exchange');
  const { holder, name } = pickRandom(random, locations);
  holder[name] = replacementFor(holder[name], random);
  return message;
}

function collect(value: unknown, locations: FieldLocation[]): void {
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return;
  const holder = value as Record<string, unknown>;
  for (const name of Object.keys(holder)) {
    locations.push({ holder, name });
    collect(holder[name], locations);
  }
}

function replacementFor(value: unknown, random: Random): unknown {
  if (typeof value === 'number') return pickRandom(random, [...boundaryValues, value + 1, value - 1, value * 2]);
  if (typeof value === 'bigint') return pickRandom(random, [0n, -1n, value + 1n, 2n ** 63n - 1n]);
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'string') return pickRandom(random, [...texts, `${value}x`]);
  if (Buffer.isBuffer(value)) return mutateBytes(value, random);
  if (Array.isArray(value)) {
    return pickRandom(random, [
      [],
      [...(value as unknown[]), ...(value as unknown[])],
      value.slice(1),
      value.slice(0, -1),
    ]);
  }
  return value;
}
