// The error for a value that does not match its schema, including the path within the value. The module does no I/O.

import { describeLoneSurrogate } from '../json/lone-surrogate.ts';
import { printJson, type Json, JsonNumber } from '../json/json-tree.ts';

export type ValuePath = readonly (string | number)[];

export class SchemaValueError extends Error {
  override readonly name = 'SchemaValueError';
  readonly path: ValuePath;
  /** The error message without the path. */
  readonly reason: string;

  constructor(path: ValuePath, reason: string) {
    super(path.length === 0 ? reason : `${formatValuePath(path)}: ${reason}`);
    this.path = path;
    this.reason = reason;
  }
}

/** No other branch of a union, and no other reading of the text, is tried after this error. */
export class LoneSurrogate extends SchemaValueError {}

/** Formats a path like `items[2].price`. */
export function formatValuePath(path: ValuePath): string {
  const text = path.map((part) => {
    if (typeof part === 'number') return `[${part}]`;
    return /^[\p{L}_$][\p{L}\p{N}_$-]*$/u.test(part) ? `.${part}` : `[${JSON.stringify(part)}]`;
  });
  return text.join('').replace(/^\./, '');
}

/** Tracks the path of the field that an encoder is writing, for error messages. */
export class ValuePathTracker {
  #path: (string | number)[] = [];

  get path(): ValuePath {
    return [...this.#path];
  }

  fail(reason: string): never {
    throw new SchemaValueError(this.path, reason);
  }

  /** Returns the text, unless UTF-8 cannot encode it. An encoder would silently write U+FFFD instead. */
  requireUnicode(text: string): string {
    if (!text.isWellFormed()) throw new LoneSurrogate(this.path, describeLoneSurrogate(text));
    return text;
  }

  within<Result>(part: string | number, write: () => Result): Result {
    this.#path.push(part);
    const result = write();
    // No `finally` is needed. After a SchemaValueError, the `attempt` method restores the field path.
    this.#path.pop();
    return result;
  }

  /** Runs `write` and returns its SchemaValueError, or null if it succeeds. */
  attempt(write: () => void): SchemaValueError | null {
    const depth = this.#path.length;
    try {
      write();
      return null;
    } catch (error) {
      if (!(error instanceof SchemaValueError) || error instanceof LoneSurrogate) throw error;
      this.#path.length = depth;
      return error;
    }
  }
}

/** Formats a value for an error message, truncated if it is long. */
export function formatValuePreview(value: Json, lengthMax = 40): string {
  const text = printJson(value);
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax)}…`;
}

/** Returns the text of a JSON number or string, or an empty string for any other value. */
export function textOfNumberOrString(value: Json): string {
  if (value instanceof JsonNumber) return value.text;
  return typeof value === 'string' ? value : '';
}
