// Describes the guesses of an import that split, drop or retype data, and the questions that stop it. `produce`, seeds
// and the app show the same sentences. Each adds its own way to decide otherwise. The module does no I/O.

import { formatCount, formatList } from '../../core/text/format.ts';
import type { FileAnalysis, ImportQuestion } from './analyze-sample.ts';
import { ColumnTypes } from './column-types.ts';
import { fileEncodings, type FileEncoding } from './decode-file.ts';
import type { ImportFilePackaging } from './file-contents.ts';
import { isRecordFieldName, rowAsJsonColumn, wholeLineColumn } from './import-format.ts';
import { findColumn, isKafkaUiRecord, isNumberCell, isPseudoColumn, type ImportRecord } from './import-records.ts';
import { jsonToRow } from './json-rows.ts';
import { isConsoleSummary, type ImportRow } from './rows.ts';

export type ImportNoteKind =
  | 'encoding'
  | 'mapping'
  | 'json-values'
  | 'redpanda'
  | 'lost-bytes'
  | 'missing-value'
  | 'no-separator'
  | 'null-text'
  | 'title'
  | 'uncommitted'
  | 'summary'
  | 'omitted-columns'
  | 'missing-key'
  | 'unused-key'
  | 'late-key'
  | 'empty-cell'
  | 'text-column'
  | 'formatted-numbers'
  | 'mixed-column';

/** `text` is a sentence without its capital letter and full stop, so that advice can follow it. */
export type ImportNote = { readonly kind: ImportNoteKind; readonly text: string };

/** The plan of a stream has no encoding or packaging. */
type NotedPlan = FileAnalysis & { readonly encoding?: FileEncoding; readonly packaging?: ImportFilePackaging };

/** Rows can have any number of different fields, so the notes about them are limited. */
const notesMax = 20;
/** A file's key column is chosen from at most this many rows, so a later one would not be used in a file either. */
const lateKeyLinesMax = 1000;
const namesPerNoteMax = 10;
/** A column's format shows in its first rows, and testing every cell would slow a large import down. */
const formatRowsMax = 100;
/** Matches a number with a comma or a currency sign, such as `1234,50`, `1.234,50` or `$1234.50`. */
const formattedNumber = /^(?=.*[,\p{Sc}])-?(?:\p{Sc}\s?-?)?\d+(?:[.,'\s]\d{3})*(?:[.,]\d+)?(?:\s?\p{Sc})?$/u;
const redpandaNote =
  'the input is read as an export of Redpanda Console, in which JSON without raw data loses its white space and the last digits of very long numbers';

export function describeQuestion(question: ImportQuestion, analysis: FileAnalysis): string {
  switch (question) {
    case 'head':
      return `"${analysis.firstLine}" may be a header row or a record`;
    case 'dates':
      return `the date ${analysis.unclearDate ?? ''} is ambiguous`;
    case 'row':
      return `line ${formatCount(analysis.unclearLine ?? 0)} may be a value, or a record with its value in a field`;
    case 'headers':
      return 'the field after the metadata of each line may be its headers or its key';
    case 'decimals':
      return analysis.unclearDecimal ?? '';
  }
}

/** Collects the notes of an import while the caller reads its rows, so that they need no pass of their own. */
export class ImportNoteCollector {
  readonly notes: ImportNote[] = [];
  readonly columnTypes: ColumnTypes;
  readonly #plan: FileAnalysis;
  readonly #isStream: boolean;
  readonly #isWholeRow: boolean;
  /** The columns that are written, that the user declined, or that a note already names. */
  readonly #knownColumns: Set<string>;
  readonly #reported = new Set<string>();
  /** The text columns in which no cell has looked like a number so far. */
  #plainTextColumns: readonly string[];
  readonly #formattedColumns = new Set<string>();
  #tableRows = 0;
  #hasKeys = false;
  #keylessLine: number | null = null;

  /** A `scan` sees all rows before the first write. In a `stream`, earlier rows are already written. */
  constructor(plan: NotedPlan, mode: 'scan' | 'stream') {
    const { form, mapping, columns, declinedColumns, encoding = 'utf-8' } = plan;
    this.#plan = plan;
    this.#isStream = mode === 'stream';
    this.#isWholeRow = mapping.value !== null && isPseudoColumn(mapping.value);
    this.#knownColumns = new Set([...Object.values(mapping).filter((column) => column !== null), ...declinedColumns]);
    this.columnTypes = new ColumnTypes(plan);
    this.#plainTextColumns = [...plan.textColumns];
    if (!encoding.startsWith('utf-8'))
      this.#note('encoding', `the input is read as ${fileEncodings[encoding]} and converted to UTF-8`);
    if (plan.layout.isRedpandaExport) this.#note('redpanda', redpandaNote);
    const isExport = form.kind === 'json' && mapping.value === 'value' && columns.includes('offset');
    const isPlain = form.kind !== 'table' && mapping.value === wholeLineColumn && mapping.key === null;
    if (!isExport && !isPlain) this.#note('mapping', describeMapping(plan));
    if (!isExport && form.kind === 'json' && !form.byLine)
      this.#note('json-values', 'each JSON value, or each item of a top-level array, becomes one record');
    const id = this.#isWholeRow && mapping.key === null ? findColumn(columns, 'id') : null;
    if (id !== null && !declinedColumns.includes(id))
      this.#note('unused-key', `too few rows have "${id}" to use it as the key, so no record has a key`);
  }

  /** False if no row can cause a note: each line is a value, and there is no key that a row could lack. */
  get needsRows(): boolean {
    return !this.isValuePerLine || this.#plan.mapping.key !== null;
  }

  /** Whether each line is a value. No row can then change how the others are read. */
  get isValuePerLine(): boolean {
    const { form } = this.#plan;
    return this.#isWholeRow && (form.kind === 'lines' || (form.kind === 'json' && form.byLine));
  }

  /** Takes note of a row, and of the record that `rowToRecord` made of it. */
  add(row: ImportRow, record: ImportRecord): void {
    if (row.isUncommitted === true)
      return this.#note(
        'uncommitted',
        `records of aborted or open transactions, such as line ${row.line}, are skipped`,
      );
    if (this.notes.length >= notesMax) return void this.columnTypes.add(row);
    if (isConsoleSummary(row.text)) {
      const outcome = row.problem === null ? 'is written as a record' : 'is skipped';
      this.#note('summary', `line ${row.line} looks like the summary of kafka-console-consumer, and ${outcome}`);
    } else if (row.isSkipped === true)
      this.#note('title', `line ${row.line} is a title above the table, and is skipped`, row.line);
    if (row.problem !== null && this.#plan.form.kind === 'keyed' && row.cells.get('key') === null)
      this.#note('no-separator', 'lines without the separator are not written');
    if (record.problem !== null) return;
    if (this.#isStream && this.#isWholeRow) this.#checkLateKey(row);
    if (this.#isWholeRow) this.#checkKey(record);
    else this.#checkColumns(row);
    const { form, layout, mapping } = this.#plan;
    if (form.kind === 'json' && !this.#isWholeRow) this.#checkConsoleExport(row, record);
    if (form.kind === 'keyed' && !this.#isWholeRow && row.cells.get('value') === 'null')
      this.#note('null-text', `the value on line ${row.line} is written as the text "null", not as a tombstone`);
    if (form.kind !== 'table') return;
    if (record.value === null && mapping.value !== null && !layout.isExport)
      this.#note(
        'empty-cell',
        `an empty cell in "${mapping.value}", as on line ${row.line}, is written as a tombstone`,
      );
    this.#checkTypes(row);
    if (this.#tableRows++ < formatRowsMax) this.#checkNumberFormats(row);
  }

  /** Control Center and Kafbat save all bytes as text, and replace those that are not valid UTF-8. */
  #checkConsoleExport(row: ImportRow, { value, line }: ImportRecord): void {
    if (!row.cells.has('__confluent_index') && !isKafkaUiRecord(row)) return;
    if (value === null)
      this.#note('missing-value', `records without a value, such as line ${line}, are written as tombstones`);
    if (row.text.includes('\ufffd'))
      this.#note(
        'lost-bytes',
        `the export seems to have replaced binary data with \ufffd, as on line ${line}, so the written bytes differ from the original`,
      );
  }

  /** The key column of a stream is chosen from the rows that arrive first, which may not have it. */
  #checkLateKey({ line, text }: ImportRow): void {
    const { form, mapping, columns, declinedColumns } = this.#plan;
    if (declinedColumns.includes('id')) return;
    if (form.kind !== 'json' || mapping.key !== null || line > lateKeyLinesMax || !/"(?:id|key)"/i.test(text)) return;
    const late = [...jsonToRow(line, text).cells.keys()].find(
      (name) => /^(?:id|key)$/i.test(name) && !columns.includes(name),
    );
    if (late !== undefined)
      this.#note('late-key', `line ${line} has "${late}", but the first rows did not, so it is not used as the key`);
  }

  #checkKey({ key, line }: ImportRecord): void {
    if (key === null) this.#keylessLine ??= line;
    else this.#hasKeys = true;
    if (!this.#hasKeys || this.#keylessLine === null || this.#reported.has('missing-key')) return;
    this.#note(
      'missing-key',
      `rows without "${this.#plan.mapping.key}", such as line ${this.#keylessLine}, get no key`,
    );
  }

  #checkColumns({ cells }: ImportRow): void {
    let omitted: string[] | null = null;
    for (const column of cells.keys()) if (!this.#knownColumns.has(column)) (omitted ??= []).push(column);
    if (omitted === null) return;
    for (const column of omitted) this.#knownColumns.add(column);
    // Kafka's tools print details such as the topic and the offset, which are not part of a record's contents.
    const isToolOutput = this.#plan.form.kind === 'keyed' || (cells.has('partition') && cells.has('offset'));
    const names = omitted.filter((column) => !isToolOutput || !(isRecordFieldName(column) || column === 'transaction'));
    if (names.length === 0) return;
    const rest = names.length > namesPerNoteMax ? [`${formatCount(names.length - namesPerNoteMax)} more`] : [];
    this.#note(
      'omitted-columns',
      `not written: ${formatList([...names.slice(0, namesPerNoteMax), ...rest])}`,
      names[0],
    );
  }

  #checkTypes(row: ImportRow): void {
    const noteText = (column: string): void => {
      if (!this.#formattedColumns.has(column)) this.#note('text-column', describeTextColumn(column), column);
    };
    for (const column of this.columnTypes.add(row)) {
      const mixed = `"${column}" has text on line ${row.line}, but its other cells are written as numbers`;
      if (this.#isStream) this.#note('mixed-column', mixed, column);
      else noteText(column);
    }
    for (const column of this.#plainTextColumns) {
      if (!isNumberCell(row.cells.get(column) ?? '')) continue;
      this.#plainTextColumns = this.#plainTextColumns.filter((other) => other !== column);
      noteText(column);
    }
  }

  #checkNumberFormats({ cells }: ImportRow): void {
    const { mapping, textColumns } = this.#plan;
    if (mapping.value !== rowAsJsonColumn && mapping.key !== rowAsJsonColumn) return;
    for (const column of textColumns) {
      const cell = cells.get(column) ?? '';
      if (this.#formattedColumns.has(column) || !formattedNumber.test(cell)) continue;
      this.#formattedColumns.add(column);
      const text = `"${column}" has numbers with a comma or a currency sign, such as ${cell}, so its cells stay strings`;
      // This note names the cause, so it replaces the general one. A stream may already have printed that.
      const index = this.notes.findIndex((each) => each.text === describeTextColumn(column));
      this.notes[index < 0 ? this.notes.length : index] = { kind: 'formatted-numbers', text };
    }
  }

  /** Adds a note, unless there is already one of this kind about the same subject. */
  #note(kind: ImportNoteKind, text: string, subject?: string | number): void {
    const id = subject === undefined ? kind : `${kind} ${subject}`;
    if (this.#reported.has(id)) return;
    this.#reported.add(id);
    this.notes.push({ kind, text });
  }
}

const describeTextColumn = (column: string): string =>
  `"${column}" has numbers, but also text or digits with a leading zero or plus sign, so all its cells are strings`;

function describeMapping({ form, mapping, packaging }: NotedPlan): string {
  if (form.kind === 'keyed' && mapping.value !== wholeLineColumn)
    return `format keyed; the key ends at the first ${JSON.stringify(form.separator)}`;
  const parts = Object.entries(mapping).flatMap(([part, column]) => (column === null ? [] : `${part}: ${column}`));
  return `format ${packaging?.isAvro === true ? 'Avro, read as JSON lines' : form.kind}; ${parts.join(', ')}`;
}
