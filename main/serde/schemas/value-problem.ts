// Why a value can't be written by a schema, and where in the value. Pure.

import { printJson, type Json } from '../json/json-tree.ts';

export type ValuePath = readonly (string | number)[];

export class ValueProblem extends Error {
  override readonly name = 'ValueProblem';
  readonly path: ValuePath;
  /** Without the place. */
  readonly reason: string;

  constructor(path: ValuePath, reason: string) {
    super(path.length === 0 ? reason : `${pathText(path)}: ${reason}`);
    this.path = path;
    this.reason = reason;
  }
}

/** `items[2].price` */
export function pathText(path: ValuePath): string {
  const text = path.map((part) => {
    if (typeof part === 'number') return `[${part}]`;
    return /^[\p{L}_$][\p{L}\p{N}_$-]*$/u.test(part) ? `.${part}` : `[${JSON.stringify(part)}]`;
  });
  return text.join('').replace(/^\./, '');
}

/** Where a writer is in the value. */
export class ValuePlace {
  #path: (string | number)[] = [];

  fail(reason: string): never {
    throw new ValueProblem([...this.#path], reason);
  }

  within<Result>(part: string | number, write: () => Result): Result {
    this.#path.push(part);
    const result = write();
    // Not in `finally`: a problem names the place where it was met.
    this.#path.pop();
    return result;
  }

  /** The problem of what is tried; null: it went well. */
  attempt(write: () => void): ValueProblem | null {
    const depth = this.#path.length;
    try {
      write();
      return null;
    } catch (error) {
      if (!(error instanceof ValueProblem)) throw error;
      this.#path.length = depth;
      return error;
    }
  }
}

const shownLengthMax = 40;

/** For the words of a problem. */
export function shown(value: Json): string {
  const text = printJson(value);
  return text.length <= shownLengthMax ? text : `${text.slice(0, shownLengthMax)}…`;
}
