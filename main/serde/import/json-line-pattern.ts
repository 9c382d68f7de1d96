// Reads JSON lines of which only one member is needed, such as the record's key. One regular expression validates a line
// and finds that member, several times faster than splitting the line in JavaScript. The expression accepts only a
// subset of JSON, and all other lines are read by `jsonToRow`. The module does no I/O.

import { jsonToRow } from './json-rows.ts';
import type { ImportRow, RowCells } from './rows.ts';

/** The expression doubles in size with each level of objects and arrays that a member's value may have. */
const depthMax = 3;
/** The expression keeps backtracking state for each token, so a very long line could overflow its stack. */
const lineCharactersMax = 64 * 1024;

// Each alternative starts with different characters, so an invalid line is rejected in linear time.
const plainCharacters = String.raw`[^"\\\x00-\x1f]*`;
const string = String.raw`"${plainCharacters}(?:\\(?:["\\/bfnrt]|u[\da-fA-F]{4})${plainCharacters})*"`;
const scalar = String.raw`${string}|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null`;
const memberEnd = String.raw`(?:, ?(?=")|(?=\}))`;
const itemEnd = String.raw`(?:, ?(?!\])|(?=\]))`;

function valuePattern(depth: number): string {
  if (depth === 0) return `(?:${scalar})`;
  const inner = valuePattern(depth - 1);
  return String.raw`(?:${scalar}|\{(?:${string}: ?${inner}${memberEnd})*\}|\[(?:${inner}${itemEnd})*\])`;
}

/** Matches an object that has the member at most once, and captures the member's value. */
function objectPattern(column: string): RegExp {
  const value = valuePattern(depthMax);
  const name = JSON.stringify(column).replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  // Other names must not have escapes, because they could be another spelling of the member's name.
  const others = `(?:(?!${name})"${plainCharacters}": ?${value}${memberEnd})*`;
  return new RegExp(String.raw`^\{${others}(?:${name}: ?(${value})${memberEnd}${others})?\}$`);
}

/** Returns a function that gives the same rows as `jsonToRow`, and is faster if no cell except `column` is read. */
export function createJsonLineReader(column: string): (line: number, text: string) => ImportRow {
  const pattern = objectPattern(column);
  return (line, text) => {
    const match = text.length <= lineCharactersMax ? pattern.exec(text) : null;
    if (match === null) return jsonToRow(line, text);
    return { line, text, cells: new LazyCells(text, column, match[1]), problem: null };
  };
}

/** The cells of a JSON object of which one is known. The object is split only if another one is read. */
class LazyCells implements RowCells {
  readonly #text: string;
  readonly #column: string;
  readonly #cell: string | undefined;
  #all: RowCells | null = null;

  constructor(text: string, column: string, cell: string | undefined) {
    this.#text = text;
    this.#column = column;
    this.#cell = cell;
  }

  get(column: string): string | null | undefined {
    return column === this.#column ? this.#cell : this.#split().get(column);
  }

  has(column: string): boolean {
    return this.get(column) !== undefined;
  }

  keys(): Iterable<string> {
    return this.#split().keys();
  }

  [Symbol.iterator](): Iterator<readonly [string, string | null]> {
    return this.#split()[Symbol.iterator]();
  }

  #split(): RowCells {
    return (this.#all ??= jsonToRow(0, this.#text).cells);
  }
}
