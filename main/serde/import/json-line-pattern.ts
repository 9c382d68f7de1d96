// Reads JSON lines of which only one member is needed, such as the record's key. One regular expression validates a line
// and finds that member, several times faster than splitting the line in JavaScript. The expression accepts only a
// subset of JSON, and all other lines are read by `jsonToRow`. The module does no I/O.

import { createMemberFinder, escapeSource } from '../json/json-grammar.ts';
import { jsonToRow } from './json-rows.ts';
import type { ImportRow, RowCells } from './rows.ts';

const depthMax = 3;
const plainCharacters = String.raw`[^"\\\x00-\x1f]*`;
const tokens = {
  string: `"${plainCharacters}(?:${escapeSource}${plainCharacters})*"`,
  name: `"${plainCharacters}"`,
};

/** Returns a function that gives the same rows as `jsonToRow`, and is faster if no cell except `column` is read. */
export function createJsonLineReader(column: string): (line: number, text: string) => ImportRow {
  const findCell = createMemberFinder(tokens, column, depthMax);
  return (line, text) => {
    const cell = findCell(text);
    if (cell === null) return jsonToRow(line, text);
    return { line, text, cells: new LazyCells(text, column, cell), problem: null };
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
