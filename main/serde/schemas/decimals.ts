// Decimal numbers with all their digits. Pure.

/** unscaled / 10^scale */
export type Decimal = { readonly unscaled: bigint; readonly scale: number };

/** 1e999999999 is a short text for a number that fills the memory. */
const exponentMax = 1000;

/** Null: the text is not a number, or has an exponent beyond 1000. */
export function decimalOf(text: string): Decimal | null {
  const parts = /^([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d{1,9}))?$/.exec(text.trim());
  if (parts === null) return null;
  const [, sign = '', whole = '', fraction = '', exponentText = '0'] = parts;
  const exponent = Number(exponentText);
  if (Math.abs(exponent) > exponentMax) return null;
  const digits = BigInt(whole + fraction) * (sign === '-' ? -1n : 1n);
  const scale = fraction.length - exponent;
  return scale < 0 ? { unscaled: digits * 10n ** BigInt(-scale), scale: 0 } : { unscaled: digits, scale };
}

/** The same number with so many digits behind the point; null when it has more. */
export function withScale({ unscaled, scale }: Decimal, wanted: number): bigint | null {
  if (scale <= wanted) return unscaled * 10n ** BigInt(wanted - scale);
  const part = 10n ** BigInt(scale - wanted);
  return unscaled % part === 0n ? unscaled / part : null;
}

/** 5, 5.0 and 5e3, but not 5.5. */
export function wholeOf(text: string): bigint | null {
  const decimal = decimalOf(text);
  return decimal && withScale(decimal, 0);
}

export function decimalText({ unscaled, scale }: Decimal): string {
  const digits = (unscaled < 0n ? -unscaled : unscaled).toString().padStart(scale + 1, '0');
  const text = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
  return unscaled < 0n ? `-${text}` : text;
}

/** Two's complement, highest byte first, as few bytes as hold it. */
export function bytesOfInteger(value: bigint): Uint8Array<ArrayBuffer> {
  let length = 1;
  while (BigInt.asIntN(length * 8, value) !== value) length += 1;
  return signExtended(value, length);
}

/** Null: it needs more bytes. */
export function bytesOfLength(value: bigint, length: number): Uint8Array<ArrayBuffer> | null {
  return BigInt.asIntN(length * 8, value) === value ? signExtended(value, length) : null;
}

function signExtended(value: bigint, length: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(length);
  for (let at = length - 1, left = value; at >= 0; at--, left >>= 8n) bytes[at] = Number(left & 0xffn);
  return bytes;
}

export function integerOfBytes(bytes: Uint8Array): bigint {
  let value = 0n;
  for (const byte of bytes) value = (value << 8n) | BigInt(byte);
  return BigInt.asIntN(bytes.length * 8, value);
}
