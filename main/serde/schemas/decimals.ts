// Arbitrary-precision decimal numbers. The module does no I/O.

/** A decimal number with the value unscaled / 10^scale. */
export type Decimal = { readonly unscaled: bigint; readonly scale: number };

/**
 * The largest exponent that `parseDecimal` accepts. Without a limit, a short input like 1e999999999 would exhaust
 * memory.
 */
const exponentMax = 1000;

/** Parses a decimal number. Returns null if the text is not a number or its exponent exceeds ±1000. */
export function parseDecimal(text: string): Decimal | null {
  const parts = /^([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d{1,9}))?$/.exec(text.trim());
  if (parts === null) return null;
  const [, sign = '', whole = '', fraction = '', exponentText = '0'] = parts;
  const exponent = Number(exponentText);
  if (Math.abs(exponent) > exponentMax) return null;
  const digits = BigInt(whole + fraction) * (sign === '-' ? -1n : 1n);
  const scale = fraction.length - exponent;
  return scale < 0 ? { unscaled: digits * 10n ** BigInt(-scale), scale: 0 } : { unscaled: digits, scale };
}

/**
 * Returns the unscaled value of a decimal at the scale `wanted`: 1.5 at scale 2 is 150. Returns null if digits would be
 * lost.
 */
export function rescaleDecimal({ unscaled, scale }: Decimal, wanted: number): bigint | null {
  if (scale <= wanted) return unscaled * 10n ** BigInt(wanted - scale);
  const part = 10n ** BigInt(scale - wanted);
  return unscaled % part === 0n ? unscaled / part : null;
}

/** Parses an integer. Accepts 5, 5.0 and 5e3, and returns null for 5.5. */
export function parseInteger(text: string): bigint | null {
  if (/^-?\d{1,15}$/.test(text)) return BigInt(Number(text));
  const decimal = parseDecimal(text);
  return decimal && rescaleDecimal(decimal, 0);
}

export function formatDecimal({ unscaled, scale }: Decimal): string {
  const digits = (unscaled < 0n ? -unscaled : unscaled).toString().padStart(scale + 1, '0');
  const text = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
  return unscaled < 0n ? `-${text}` : text;
}

/** Encodes as big-endian two's complement in the fewest possible bytes. */
export function encodeTwosComplement(value: bigint): Uint8Array<ArrayBuffer> {
  let length = 1;
  while (BigInt.asIntN(length * 8, value) !== value) length += 1;
  return signExtended(value, length);
}

/** Encodes a value as big-endian two's complement in exactly `length` bytes. Returns null if it does not fit. */
export function encodeFixedTwosComplement(value: bigint, length: number): Uint8Array<ArrayBuffer> | null {
  return BigInt.asIntN(length * 8, value) === value ? signExtended(value, length) : null;
}

function signExtended(value: bigint, length: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(length);
  for (let at = length - 1, left = value; at >= 0; at--, left >>= 8n) bytes[at] = Number(left & 0xffn);
  return bytes;
}

const safeIntegerBytesMax = 6;

export function decodeTwosComplement(bytes: Uint8Array): bigint {
  if (bytes.length <= safeIntegerBytesMax) {
    let number = (bytes[0] ?? 0) >= 0x80 ? -1 : 0;
    for (const byte of bytes) number = number * 256 + byte;
    return BigInt(number);
  }
  let value = 0n;
  for (const byte of bytes) value = (value << 8n) | BigInt(byte);
  return BigInt.asIntN(bytes.length * 8, value);
}
