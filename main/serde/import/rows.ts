// Rows are the units of an import file before they are mapped to records: one per line, JSON value or table row.
// Readers consume text in chunks and buffer only the incomplete row. Pure.

export type ImportRow = {
  /** The one-based line on which the row starts. */
  readonly line: number;
  /** The row's source text. */
  readonly text: string;
  /** Cells by column name. For JSON, the source text of each member. In a table, null is an empty unquoted cell. */
  readonly cells: ReadonlyMap<string, string | null>;
  /** Why the row is invalid, or null. */
  readonly problem: string | null;
};

export type RowReader = {
  /** Returns the rows that this chunk completes, or all remaining rows for the last chunk. */
  take(piece: string, isLast: boolean): readonly ImportRow[];
};

/**
 * The maximum length of a row, which is larger than any realistic message. A quote or bracket that is still open at
 * this length is treated as unclosed.
 */
export const rowCharactersMax = 64 * 1024 * 1024;

export const noCells: ReadonlyMap<string, string | null> = new Map();

/** The character that ends a line. It is CR, as in classic Mac OS, only if the text contains no LF. */
export type LineEnd = '\n' | '\r';
export function detectLineEnd(beginning: string): LineEnd {
  // Ignore quoted cells, which can contain different line endings.
  const between = beginning.replaceAll(/"[^"]*"/g, '');
  return !between.includes('\n') && /\r(?!$)/.test(between) ? '\r' : '\n';
}

/** Converts each non-blank line to a row with `read`. */
export class LineReader implements RowReader {
  readonly #lineEnd: LineEnd;
  readonly #read: (line: number, text: string) => ImportRow;
  #rest = '';
  #line = 1;

  constructor(lineEnd: LineEnd, read: (line: number, text: string) => ImportRow) {
    this.#lineEnd = lineEnd;
    this.#read = read;
  }

  take(piece: string, isLast: boolean): readonly ImportRow[] {
    // Only buffer a chunk that contains no line ending. Splitting a long line again for each chunk would take quadratic
    // time.
    if (!isLast && !piece.includes(this.#lineEnd)) {
      this.#rest += piece;
      return [];
    }
    const lines = (this.#rest + piece).split(this.#lineEnd);
    this.#rest = isLast ? '' : (lines.pop() ?? '');
    const rows: ImportRow[] = [];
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
