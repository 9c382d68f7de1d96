// What a file of records is made of before anything is known of keys and values: a row for each line, each JSON value or
// each line of a table. Readers take a text piece by piece and keep only what is not complete yet. Pure.

export type Row = {
  /** Where it begins, from 1. */
  readonly line: number;
  /** As it stands in the file. */
  readonly text: string;
  /** By column. In JSON the texts of the values; in a table null is an empty cell without quotes. */
  readonly cells: ReadonlyMap<string, string | null>;
  /** Why it can't be read. */
  readonly problem: string | null;
};

export type RowReader = {
  /** Rows that are complete with this piece; with the last one, all that is left. */
  take(piece: string, isLast: boolean): readonly Row[];
};

/** Beyond the largest message that anybody sends; an open quote or bracket is given up here. */
export const rowCharactersMax = 64 * 1024 * 1024;

export const noCells: ReadonlyMap<string, string | null> = new Map();

/** Old Macs end lines with CR alone: taken for an end only where there is no LF at all. */
export type LineEnd = '\n' | '\r';
export function lineEndOf(beginning: string): LineEnd {
  // Within quotes other ends may stand than between lines.
  const between = beginning.replaceAll(/"[^"]*"/g, '');
  return !between.includes('\n') && /\r(?!$)/.test(between) ? '\r' : '\n';
}

/** Each line that is not blank, as `read` makes a row of it. */
export class LineReader implements RowReader {
  readonly #lineEnd: LineEnd;
  readonly #read: (line: number, text: string) => Row;
  #rest = '';
  #line = 1;

  constructor(lineEnd: LineEnd, read: (line: number, text: string) => Row) {
    this.#lineEnd = lineEnd;
    this.#read = read;
  }

  take(piece: string, isLast: boolean): readonly Row[] {
    const lines = (this.#rest + piece).split(this.#lineEnd);
    this.#rest = isLast ? '' : (lines.pop() ?? '');
    const rows: Row[] = [];
    for (const line of lines) {
      const text = line.endsWith('\r') ? line.slice(0, -1) : line;
      if (/\S/.test(text)) rows.push(this.#read(this.#line, text));
      this.#line += 1;
    }
    return rows;
  }
}

export function countLines(text: string, from: number, to: number, lineEnd: LineEnd = '\n'): number {
  let count = 0;
  for (let at = text.indexOf(lineEnd, from); at >= 0 && at < to; at = text.indexOf(lineEnd, at + 1)) count += 1;
  return count;
}
