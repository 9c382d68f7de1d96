// Masks text and keeps its format. For example, an ISO 8601 date is masked to another date, and a UUID to another UUID.
// The module does no I/O.

import { nanosecondsPerDay, formatEpochNanoseconds, parseDateTime, parseTimeOfDay } from '../schemas/date-times.ts';
import type { ScalarMasker } from './value-masks.ts';

const digits = '0123456789';
const lowerCase = 'abcdefghijklmnopqrstuvwxyz';
const upperCase = lowerCase.toUpperCase();

const numberPattern = /^-?(?:0|[1-9]\d{0,99})(?:\.\d{1,100})?$/;
const uuidPattern = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** Matches hashes, IPv6 addresses and MAC addresses. */
const hexPattern = /^(?:(?=.*[a-f])[\da-f]{16,}|(?=.*[\da-f])(?:[\da-f]{0,4}:){2,7}[\da-f]{0,4})$/i;
const octet = '(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)';
const ipv4Pattern = new RegExp(`^${octet}(?:\\.${octet}){3}$`);
const timePattern =
  /^(?:(\d{4}-\d\d-\d\d)(?:$|([T ])))?(?:(\d\d:\d\d)(?:(:\d\d)(\.\d{1,9})?)?(Z|[+-]\d\d(?::?\d\d)?)?)?$/;
const nanosecondsPerMinute = 60_000_000_000n;
/**
 * Text up to this length is normally masked with `KeyedPermutation.next`, which keeps different short keys different.
 * Longer text is replaced with pseudorandom characters.
 */
const permutedLengthMax = 24;

export function maskText(masks: ScalarMasker, text: string): string {
  if (text === '') return text;
  if (numberPattern.test(text)) return masks.number(text);
  if (ipv4Pattern.test(text)) return masks.bytes(Uint8Array.from(text.split('.'), Number)).join('.');
  if (uuidPattern.test(text)) return maskUuid(masks, text);
  const time = maskTime(masks, text);
  if (time !== null) return time;
  if (hexPattern.test(text)) return maskHex(masks, text, () => false);
  const [scheme = ''] = /^(?:https?|s?ftp|wss?):\/\/(?=.)/.exec(text) ?? [];
  let masked = text.slice(scheme.length);
  // Mask again if the result is a valid number or time, because it could collide with the masked form of a real number
  // or time.
  do masked = maskCharacters(masks, masked);
  while (numberPattern.test(scheme + masked) || maskTime(masks, scheme + masked) !== null);
  return scheme + masked;
}

/** Masks a UUID, keeping the digits that hold its version and variant. */
export function maskUuid(masks: ScalarMasker, uuid: string): string {
  return maskHex(masks, uuid, (at) => at === 14 || at === 19);
}

function maskHex(masks: ScalarMasker, text: string, isKept: (at: number) => boolean): string {
  const characters = [...text.toLowerCase()];
  const alphabets = characters.map((each, at) => (/[\da-f]/.test(each) && !isKept(at) ? `${digits}abcdef` : each));
  const masked = replaceCharacters(masks, characters, alphabets);
  return /[A-F]/.test(text) ? masked.toUpperCase() : masked;
}

/** Masks an ISO 8601 date, time of day or timestamp, with or without seconds. Returns null for other text. */
function maskTime(masks: ScalarMasker, text: string): string | null {
  const [match, date, separator = '', time, seconds = '', fraction = '', zone = ''] = timePattern.exec(text) ?? [];
  // Text such as 12:30-14:00 is probably a time range. If `-14:00` were parsed as a UTC offset, it would stay unmasked.
  if (seconds === '' && separator !== 'T' && zone.startsWith('-')) return null;
  const midnight = date === undefined ? 0n : parseDateTime(date)?.nanoseconds;
  const ofDay = time === undefined ? 0n : parseTimeOfDay(time + seconds);
  if (match === undefined || midnight === undefined || ofDay === null || date?.startsWith('0000')) return null;
  const day = formatEpochNanoseconds(masks.day(midnight / nanosecondsPerDay) * nanosecondsPerDay)?.slice(0, 10);
  const maskedOfDay =
    seconds === '' ? masks.minute(ofDay / nanosecondsPerMinute) * nanosecondsPerMinute : masks.time(ofDay, 'time', 1n);
  const clock = formatEpochNanoseconds(maskedOfDay)?.slice(11, 16 + seconds.length);
  return `${date === undefined ? '' : day}${separator}${time === undefined ? '' : clock}${fraction}${zone}`;
}

/**
 * Replaces digits with digits and letters with letters of the same case. ASCII punctuation and white space are kept,
 * unless the text contains nothing else.
 */
function maskCharacters(masks: ScalarMasker, text: string): string {
  const characters = [...text];
  const alphabets = characters.map((each) => {
    if (each >= '0' && each <= '9') return digits;
    if (each >= 'A' && each <= 'Z') return upperCase;
    if (each >= 'a' && each <= 'z') return lowerCase;
    return each > '\x7f' ? alphabetOf(each) : each;
  });
  const isAllKept = alphabets.every((alphabet) => alphabet.length === 1);
  return replaceCharacters(masks, characters, isAllKept ? alphabets.map(() => lowerCase) : alphabets);
}

/** The first and last code points of the Chinese characters and of the Korean syllables. */
const largeScripts = [
  [0x4e00, 0x9fa5],
  [0xac00, 0xd7a3],
] as const;
const letterKinds = [/\p{Lu}/gu, /\p{Ll}/gu, /\p{Lo}/gu];
const alphabetSizeMin = 10;
const scriptAlphabets = new Map<string, string>();

/**
 * Returns the letters that can replace a non-ASCII character during masking. These are normally letters of the same
 * case with nearby code points, or a to z as a fallback. Always using a to z would make many short Chinese names, for
 * example, collide after masking.
 */
function alphabetOf(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  const kind = letterKinds.find((each) => character.match(each) !== null);
  if (kind === undefined || code > 0xffff) return lowerCase;
  const [first, last] = largeScripts.find(([from, to]) => code >= from && code <= to) ?? [code & ~0x7f, code | 0x7f];
  const key = `${first} ${kind.source}`;
  if (!scriptAlphabets.has(key)) {
    const block = Array.from({ length: last - first + 1 }, (_, at) => String.fromCharCode(first + at)).join('');
    const letters = block.match(kind) ?? [];
    scriptAlphabets.set(key, letters.length < alphabetSizeMin ? lowerCase : letters.join(''));
  }
  return scriptAlphabets.get(key) ?? lowerCase;
}

/**
 * Replaces `characters[i]` with a character from `alphabets[i]`. An alphabet of one character yields that character.
 */
function replaceCharacters(masks: ScalarMasker, characters: readonly string[], alphabets: readonly string[]): string {
  const alphabetIndexes = alphabets.map((alphabet, at) => alphabet.indexOf(characters[at] ?? ''));
  if (characters.length > permutedLengthMax || alphabetIndexes.includes(-1)) {
    const random = masks.permutation.random(`text ${characters.join('')}`);
    return alphabets
      .map((alphabet) => (alphabet.length > 1 ? alphabet[random.below(alphabet.length)] : alphabet))
      .join('');
  }
  // Treat the characters as the digits of one mixed-radix number, permute that number, and convert it back to
  // characters.
  let [value, size] = [0n, 1n];
  for (const [at, { length }] of alphabets.entries()) {
    value += BigInt(alphabetIndexes[at] ?? 0) * size;
    size *= BigInt(length);
  }
  let masked = masks.permutation.next(`text ${alphabets.map((alphabet) => alphabet[0]).join('')}`, value, size);
  let result = '';
  for (const alphabet of alphabets) {
    result += alphabet[Number(masked % BigInt(alphabet.length))];
    masked /= BigInt(alphabet.length);
  }
  return result;
}
