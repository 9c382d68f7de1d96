// A JSON tree that preserves exact numbers and key order. JSON.parse loses both: it rounds 9007199254740993 and moves
// the key "1" before "b". Both matter, because a schema registry compares schemas by their text. The module does no
// I/O.

import { endOfString } from './json-extent.ts';

/** A number that keeps its source text. */
export class JsonNumber {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

export type Json = null | boolean | string | JsonNumber | readonly Json[] | JsonObject;
export type JsonObject = ReadonlyMap<string, Json>;

export class JsonParseError extends Error {
  override readonly name = 'JsonParseError';
  /** The position in the text at which parsing failed. */
  readonly offset: number;
  constructor(message: string, offset: number) {
    super(message);
    this.offset = offset;
  }
}

/** The default nesting limit, which prevents a stack overflow in the parser. No real schema is this deep. */
const defaultDepthMax = 500;
const [space, slash] = [0x20, 0x2f];
const numberPattern = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
/** A string without escapes, which needs no decoding. */
const plainStringPattern = /"[^"\\\0-\x1f]*"/y;
const spacePattern = /[ \t\r\n]*/y;
const spaceAndCommentsPattern = /[ \t\r\n]*(?:(?:\/\/[^\n]*|\/\*[\s\S]*?\*\/)[ \t\r\n]*)*/y;

/**
 * Parses JSON and throws `JsonParseError` if it is invalid. The `comments` option allows comments, which Avro's schema
 * parser accepts.
 */
export function parseJson(
  text: string,
  options: { readonly comments?: boolean; readonly depthMax?: number } = {},
): Json {
  const { comments = false, depthMax = defaultDepthMax } = options;
  return new Parser(text, comments ? spaceAndCommentsPattern : spacePattern, depthMax).document();
}

export function isObject(value: Json | undefined): value is JsonObject {
  return value instanceof Map;
}

export function isArray(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

class Parser {
  readonly #text: string;
  readonly #space: RegExp;
  readonly #depthMax: number;
  #position = 0;
  #depth = 0;

  constructor(text: string, space: RegExp, depthMax: number) {
    this.#depthMax = depthMax;
    this.#text = text;
    this.#space = space;
  }

  document(): Json {
    const value = this.#value();
    this.#skipSpace();
    if (this.#position < this.#text.length) this.#fail('unexpected text after the JSON value');
    return value;
  }

  #value(): Json {
    this.#skipSpace();
    switch (this.#text[this.#position]) {
      case '{':
        return this.#nested(() => this.#object());
      case '[':
        return this.#nested(() => this.#array());
      case '"':
        return this.#string();
      case 't':
        return this.#word('true', true);
      case 'f':
        return this.#word('false', false);
      case 'n':
        return this.#word('null', null);
      default:
        return new JsonNumber(this.#match(numberPattern) ?? this.#fail('a JSON value is missing'));
    }
  }

  #nested<Value>(read: () => Value): Value {
    if (++this.#depth > this.#depthMax) this.#fail(`values are nested more than ${this.#depthMax} deep`);
    const value = read();
    this.#depth--;
    return value;
  }

  #object(): JsonObject {
    const entries = new Map<string, Json>();
    this.#position++;
    if (this.#tryConsume('}')) return entries;
    do {
      this.#skipSpace();
      const key = this.#string();
      if (!this.#tryConsume(':')) this.#fail(`":" is missing after "${key}"`);
      entries.set(key, this.#value());
    } while (this.#tryConsume(','));
    if (!this.#tryConsume('}')) this.#fail('"," or "}" is missing');
    return entries;
  }

  #array(): readonly Json[] {
    const items: Json[] = [];
    this.#position++;
    if (this.#tryConsume(']')) return items;
    do items.push(this.#value());
    while (this.#tryConsume(','));
    if (!this.#tryConsume(']')) this.#fail('"," or "]" is missing');
    return items;
  }

  #string(): string {
    const start = this.#position;
    plainStringPattern.lastIndex = start;
    if (plainStringPattern.test(this.#text)) {
      this.#position = plainStringPattern.lastIndex;
      return this.#text.slice(start + 1, this.#position - 1);
    }
    const end = this.#text[this.#position] === '"' ? endOfString(this.#text, this.#position) : null;
    try {
      const value = JSON.parse(this.#text.slice(this.#position, end ?? this.#position)) as string;
      this.#position = end ?? this.#position;
      return value;
    } catch {
      return this.#fail('a quoted string is missing or not closed');
    }
  }

  #word<Value>(word: string, value: Value): Value {
    if (!this.#text.startsWith(word, this.#position)) this.#fail('a JSON value is missing');
    this.#position += word.length;
    return value;
  }

  #tryConsume(character: string): boolean {
    this.#skipSpace();
    if (this.#text[this.#position] !== character) return false;
    this.#position++;
    return true;
  }

  #skipSpace(): void {
    const next = this.#text.charCodeAt(this.#position);
    if (next > space && next !== slash) return;
    this.#space.lastIndex = this.#position;
    if (this.#space.test(this.#text)) this.#position = this.#space.lastIndex;
  }

  #match(pattern: RegExp): string | null {
    const start = this.#position;
    pattern.lastIndex = start;
    if (!pattern.test(this.#text)) return null;
    this.#position = pattern.lastIndex;
    return this.#text.slice(start, this.#position);
  }

  #fail(message: string): never {
    const before = this.#text.slice(0, this.#position).split('\n');
    throw new JsonParseError(
      `line ${before.length}, column ${(before.at(-1) ?? '').length + 1}: ${message}`,
      this.#position,
    );
  }
}

/** Parsed JSON or plain JavaScript values. Undefined properties are omitted when printed. */
export type JsonSerializable =
  | null
  | undefined
  | boolean
  | number
  | string
  | JsonNumber
  | readonly JsonSerializable[]
  | ReadonlyMap<string, JsonSerializable>
  | { readonly [key: string]: JsonSerializable };

/** Prints compact JSON without whitespace. */
export function printJson(value: JsonSerializable): string {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'string') return quoted(value);
  if (typeof value !== 'object') return String(value);
  if (value instanceof JsonNumber) return value.text;
  if (isList(value)) return `[${value.map(printJson).join(',')}]`;
  const entries = value instanceof Map ? [...(value as ReadonlyMap<string, JsonSerializable>)] : Object.entries(value);
  const printed = entries
    .filter(([, each]) => each !== undefined)
    .map(([key, each]) => `${quoted(key)}:${printJson(each)}`);
  return `{${printed.join(',')}}`;
}

function isList(value: object): value is readonly JsonSerializable[] {
  return Array.isArray(value);
}

/** Quotes a JSON string. Control characters are escaped with upper-case hex digits, as in the Java library Jackson. */
function quoted(text: string): string {
  if (!/["\\\0-\x1f\ud800-\udfff]/.test(text)) return `"${text}"`;
  // Match escaped backslashes too, so that the second backslash is not mistaken for the start of an escape.
  return JSON.stringify(text).replace(
    /\\\\|\\u00[01][0-9a-f]/g,
    (code) => code.slice(0, 2) + code.slice(2).toUpperCase(),
  );
}
