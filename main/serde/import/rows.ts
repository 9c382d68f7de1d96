// Splits an import file into rows, which are later mapped to records. A row is one line, one JSON value or one table
// row. Readers consume text in chunks and buffer only the last, incomplete row. The module does no I/O.

import { UnreadableFile } from './unreadable-file.ts';

export type ImportRow = {
  /** The one-based line on which the row starts. */
  readonly line: number;
  /** The row's source text. */
  readonly text: string;
  /**
   * The cells by column name. If the row is a JSON object, each property is a cell that holds the value's JSON text. If
   * it is a CSV row, an empty unquoted cell is null.
   */
  readonly cells: RowCells;
  /** Why the row is invalid, or null. */
  readonly problem: string | null;
  /**
   * Whether the row is a title above a table's header, or the console consumer's summary. It has a `problem`, but
   * skipping it is not a failure.
   */
  readonly isSkipped?: boolean;
  /** Whether the row is skipped because its export marked it as aborted or uncommitted. */
  readonly isUncommitted?: boolean;
};

export type RowReader = {
  /**
   * Returns the rows that this chunk completes, or all remaining rows for the last chunk. A reader may stop at
   * `rowsMax` rows. It then sets `hasBacklog`, and the caller gets the next rows by passing an empty chunk.
   */
  take(piece: string, isLast: boolean, rowsMax?: number): readonly ImportRow[];
  readonly hasBacklog?: boolean;
};

/**
 * The maximum length of a row, which is larger than any realistic message. A quote or bracket that is still open at
 * this length is treated as unclosed.
 */
export const rowCharactersMax = 64 * 1024 * 1024;

export function rowTooLongError(subject: 'line' | 'JSON value'): UnreadableFile {
  return new UnreadableFile(
    `This file has a ${subject} of more than ${rowCharactersMax / 1_048_576} MB, which is the limit.`,
  );
}

/** The part of a map's interface that a row's cells offer. */
export type RowCells = Iterable<readonly [string, string | null]> & {
  get(column: string): string | null | undefined;
  has(column: string): boolean;
  keys(): Iterable<string>;
};

export const emptyCells: RowCells = new Map();

let previousColumns: readonly string[] = [];
let previousIndexes: ReadonlyMap<string, number> = new Map();

/**
 * The cells of a row, where the last of several cells with the same name counts. Consecutive rows with the same list of
 * `columns` share one index, because building a map for each row would take longer than parsing it.
 */
export class IndexedCells implements RowCells {
  readonly #indexes: ReadonlyMap<string, number>;
  readonly #values: readonly (string | null)[];

  constructor(columns: readonly string[], values: readonly (string | null)[]) {
    if (columns !== previousColumns) previousIndexes = new Map(columns.map((column, index) => [column, index]));
    previousColumns = columns;
    this.#indexes = previousIndexes;
    this.#values = values;
  }

  get(column: string): string | null | undefined {
    const index = this.#indexes.get(column);
    return index === undefined ? undefined : this.#values[index];
  }

  has(column: string): boolean {
    return this.#indexes.has(column);
  }

  keys(): Iterable<string> {
    return this.#indexes.keys();
  }

  *[Symbol.iterator](): Iterator<readonly [string, string | null]> {
    for (const [column, index] of this.#indexes) yield [column, this.#values[index] ?? null];
  }
}

/** The character that ends a line: normally LF, or CR for a file from classic Mac OS. */
export type LineEnd = '\n' | '\r';
export function detectLineEnding(beginning: string): LineEnd {
  // Ignore quoted cells, which can contain different line endings.
  const between = beginning.replaceAll(/"[^"]*"/g, '');
  return !between.includes('\n') && /\r(?!$)/.test(between) ? '\r' : '\n';
}

/** Whether the line is the one that kafka-console-consumer prints when it exits. */
export const isConsoleSummary = (line: string): boolean =>
  line.startsWith('Processed a total of ') && /^Processed a total of \d+ messages\s*$/.test(line);

export function isBlank(text: string): boolean {
  const first = text.charCodeAt(0);
  // Most texts start with a visible ASCII character, which is much faster to check than the pattern.
  return !(first > 0x20 && first < 0x7f) && !/\S/.test(text);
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
    // If the chunk contains no line ending, just buffer it. Splitting a long line again for each chunk would take
    // quadratic time.
    if (!isLast && !piece.includes(this.#lineEnd)) {
      this.#rest += piece;
      return [];
    }
    const lines = piece.split(this.#lineEnd);
    lines[0] = this.#rest + (lines[0] ?? '');
    this.#rest = isLast ? '' : (lines.pop() ?? '');
    const rows: ImportRow[] = [];
    for (const line of lines) {
      const text = line[line.length - 1] === '\r' ? line.slice(0, -1) : line;
      if (!isBlank(text)) rows.push(this.#read(this.#line, text));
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
