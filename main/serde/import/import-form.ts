// How a text of records is written, by its beginning: JSON, a table, what Kafka's command-line tools print, or plain lines.
// A first line is never taken for names of columns without a sign of it; where it could be either, a person is asked. Pure.

import { isExportHead } from '../records/record-text.ts';
import { JsonReader, jsonRow } from './json-rows.ts';
import { lineEndOf, LineReader, noCells, type LineEnd, type Row, type RowReader } from './rows.ts';
import { columnNames, TableReader, TableRows, type TableLine, type TableShape } from './table-rows.ts';

export type ImportForm =
  /** `byLine`: a value in each line, so that a broken one spoils no other. */
  | { readonly kind: 'json'; readonly byLine: boolean }
  /** `head` null: it can't be told whether the first line names the columns. */
  | { readonly kind: 'table'; readonly separator: string; readonly head: boolean | null }
  /** kcat and kafka-console-consumer: the key, a separator, and the rest of the line is the value. */
  | { readonly kind: 'keyed'; readonly separator: string }
  | { readonly kind: 'lines' };
export type FormKind = ImportForm['kind'];

export type Layout = {
  readonly lineEnd: LineEnd;
  readonly table: TableShape;
  /** Cells hold the signs of Highwater's own export. */
  readonly isExport: boolean;
};

/** All of a line as it stands, among the columns. */
export const wholeLine = '(whole line)';
/** A line of a table as a JSON object. */
export const wholeRow = '(row as JSON)';

const separators = ['\t', ',', ';', '|'] as const;
const separatorLine = /^"?sep=(.)"?\r?(?:\n|\r|$)/i;
const recordWords = new Set([
  ...['key', 'value', 'payload', 'headers', 'partition', 'offset', 'timestamp', 'timestamptype', 'time', 'topic'],
  ...[
    'ts',
    'tstype',
    'broker',
    'mask_partition',
    'schema_id',
    'key_schema_id',
    'value_schema_id',
    'decodedkey',
    'decodedvalue',
  ],
]);
export const isRecordWord = (name: string): boolean => recordWords.has(name.trim().toLowerCase());

/** `isWhole`: the file is no longer than its beginning. */
export function guessForm(beginning: string, isWhole: boolean, fileName: string | null): ImportForm {
  const isTable = /\.(csv|tsv)$/i.test(fileName ?? '');
  const declared = separatorLine.exec(beginning)?.[1];
  if (declared !== undefined) return { kind: 'table', separator: declared, head: headOf(beginning, declared) };
  const lines = linesOf(beginning).slice(0, 200);
  const json = jsonForm(beginning, isWhole, lines);
  if (json !== null) return json;
  if (lines.every((line) => stamped.test(line)) && lines.length > 0) return { kind: 'keyed', separator: '\t' };
  const keyed = separators.find(
    (separator) => lines.length > 0 && lines.every((line) => hasJsonBehind(line, separator)),
  );
  if (keyed !== undefined) return { kind: 'keyed', separator: keyed };
  const separator = separatorOf(beginning, isTable);
  if (separator === null) {
    const [first = ''] = lines;
    const isHeaded = isTable || isRecordWord(first);
    return isHeaded && lines.length > 1
      ? { kind: 'table', separator: ',', head: headOf(beginning, ',') }
      : { kind: 'lines' };
  }
  const head = headOf(beginning, separator);
  // Lines of a log may well have as many commas each.
  const isText = /\.(log|txt)$/i.test(fileName ?? '') && separator !== '\t';
  if (isTable || head === true || (head === null && !isText)) return { kind: 'table', separator, head };
  // Text may have as many commas in each line; kcat separates keys and values with a tab.
  return separator === '\t' && tableOf(beginning, separator).lines[0]?.cells.length === 2
    ? { kind: 'keyed', separator }
    : { kind: 'lines' };
}

/** Another kind than the guessed one, as a person chose it. */
export function formOfKind(kind: FormKind, beginning: string, isWhole: boolean): ImportForm {
  const separator = separatorLine.exec(beginning)?.[1] ?? separatorOf(beginning) ?? ',';
  switch (kind) {
    case 'json':
      return jsonForm(beginning, isWhole, linesOf(beginning).slice(0, 200)) ?? { kind, byLine: true };
    case 'table':
      return { kind, separator, head: headOf(beginning, separator) };
    case 'keyed':
      return { kind, separator: linesOf(beginning).every((line) => line.includes('\t')) ? '\t' : separator };
    case 'lines':
      return { kind };
  }
}

export function layoutOf(form: ImportForm, beginning: string): Layout {
  const lineEnd = lineEndOf(beginning);
  const hasHead = form.kind === 'table' && form.head === true;
  const { titles, lines } = form.kind === 'table' ? tableOf(beginning, form.separator) : { titles: 0, lines: [] };
  const columns = columnNames((lines[0]?.cells ?? []).map((cell) => (hasHead ? cell : null)));
  // Of cells in quotes the space is gone already.
  const following = lines.flatMap(({ cells, text }) => (text.includes('"') ? [] : cells.slice(1)));
  const table = {
    columns,
    hasSeparatorLine: separatorLine.test(beginning),
    titleLines: titles,
    hasHead,
    isSpaced: following.length > 0 && following.every((cell) => cell === null || cell.startsWith(' ')),
  };
  return { lineEnd, table, isExport: isExportHead(columns) };
}

export function readerOf(form: ImportForm, layout: Layout): RowReader {
  switch (form.kind) {
    case 'json':
      return form.byLine ? new LineReader(layout.lineEnd, jsonRow) : new JsonReader();
    case 'lines':
      return new LineReader(layout.lineEnd, (line, text) => ({ line, text, cells: noCells, problem: null }));
    case 'keyed':
      return new LineReader(layout.lineEnd, (line, text) => keyedRow(line, text, form.separator));
    case 'table':
      return new TableRows(form.separator, layout.lineEnd, layout.table);
  }
}

const linesOf = (text: string): readonly string[] => text.split(/\r\n|\r|\n/).filter((line) => /\S/.test(line));

function jsonForm(beginning: string, isWhole: boolean, lines: readonly string[]): ImportForm | null {
  const good = lines.filter((line) => /^\s*\{/.test(line) && jsonRow(0, line).problem === null).length;
  if (good * 2 > lines.length) return { kind: 'json', byLine: true };
  if (!/^\s*[{[]/.test(beginning)) return null;
  const [value] = new JsonReader().take(beginning, isWhole);
  // A value that is longer than the beginning looks like JSON as far as it goes.
  const isJson =
    value === undefined ? !isWhole && /^\s*(?:\{\s*["}]|\[\s*[[{"\]])/.test(beginning) : value.problem === null;
  return isJson ? { kind: 'json', byLine: false } : null;
}

/** What kafka-console-consumer puts before the key when it is asked for it. */
const stamped = /^(?:(?:CreateTime|LogAppendTime|Partition|Offset):-?\d+|NoTimestampType|NO_HEADERS)(?:\t|$)/;

function hasJsonBehind(line: string, separator: string): boolean {
  const at = line.indexOf(separator);
  const rest = line.slice(at + 1);
  return at >= 0 && /^[{[].*[}\]]$/.test(rest) && jsonRow(0, rest).problem === null;
}

function keyedRow(line: number, text: string, separator: string): Row {
  const cells = new Map<string, string | null>();
  let rest = text;
  let isStamped = false;
  for (;;) {
    const [, word = '', number] =
      /^(CreateTime|LogAppendTime|Partition|Offset|NoTimestampType|NO_HEADERS)(?::(-?\d+))?\t/.exec(rest) ?? [];
    if (word === '') break;
    isStamped = true;
    if (number !== undefined) cells.set(word.endsWith('Time') ? 'timestamp' : word.toLowerCase(), number);
    rest = rest.slice(rest.indexOf('\t') + 1);
  }
  const at = rest.indexOf(separator);
  // The console consumer prints the word where there is nothing; kcat prints nothing.
  const part = (one: string): string | null => (isStamped && one === 'null' ? null : one);
  cells.set('key', at <= 0 ? null : part(rest.slice(0, at)));
  cells.set('value', part(rest.slice(at + 1)));
  return { line, text, cells, problem: at < 0 && !isStamped ? 'there is no separator behind a key' : null };
}

type Sample = {
  /** How many lines stand above the table: they fill one cell at most, where others fill several. */
  readonly titles: number;
  readonly lines: readonly TableLine[];
};

const titlesMax = 10;

/** Without `sep=`, titles, and columns that are empty from head to foot. */
function tableOf(beginning: string, separator: string): Sample {
  const text = beginning.replace(separatorLine, '');
  const all = new TableReader(separator, lineEndOf(beginning)).take(text, true);
  const filled = all.map(({ cells }) => cells.filter((cell) => cell !== null).length);
  const usual = middleOf(filled);
  const first = filled.findIndex((count) => count > 1);
  const titles = usual > 1 && first > 0 && first <= titlesMax ? first : 0;
  const lines = all.slice(titles);
  const width = Math.max(
    ...lines.slice(0, 1000).map(({ cells }) => cells.findLastIndex((cell) => cell !== null) + 1),
    0,
  );
  return { titles, lines: lines.map((line) => ({ ...line, cells: line.cells.slice(0, width) })) };
}

const middleOf = (counts: readonly number[]): number =>
  counts.toSorted((a, b) => a - b)[Math.floor(counts.length / 2)] ?? 0;

/** The one that cuts nearly all lines into as many cells. `isTable`: the name of the file says that there is one. */
function separatorOf(beginning: string, isTable = false): string | null {
  const found = separators.flatMap((separator) => {
    const good = tableOf(beginning, separator).lines.filter(({ problem }) => problem === null);
    const counts = good.map(({ cells }) => cells.length);
    const usual = middleOf(counts);
    const alike = counts.filter((count) => count === usual).length;
    // A head of nothing but words for parts of a record leaves no doubt.
    const isHeaded = good[0]?.cells.every((cell) => cell !== null && isRecordWord(cell)) === true;
    const isSure = isHeaded || isTable;
    return usual > 1 && good.length > (isSure ? 0 : 1) && alike >= good.length * (isSure ? 0.5 : 0.9)
      ? [{ separator, usual }]
      : [];
  });
  return found.toSorted((a, b) => b.usual - a.usual)[0]?.separator ?? null;
}

const isData = (cell: string): boolean =>
  /^\s*(?:[-+]?[\d.,]*\d[\d.,]*\s*%?|[{[].*|true|false|\d{1,4}[-/.]\d.*)\s*$/i.test(cell);

/** Whether the first line names the columns; null: it may or may not. */
function headOf(beginning: string, separator: string): boolean | null {
  const [first, ...others] = tableOf(beginning, separator).lines;
  const names = first?.cells ?? [];
  const texts = names.flatMap((cell) => (cell === null || cell.trim() === '' ? [] : [cell.trim()]));
  if (texts.length === 0 || texts.some(isData)) return false;
  if (texts.length < names.length || new Set(texts).size < texts.length) return null;
  if (names.length > 1 && texts.some(isRecordWord)) return true;
  const tells = names.some((_, index) => {
    const cells = others.flatMap(({ cells: each }) => each[index] ?? []);
    return cells.length > 0 && cells.every(isData);
  });
  return tells ? true : null;
}
