// Detects a file's format from its beginning: JSON, a table, the output of Kafka's command-line tools, or plain lines.
// A table's first line is treated as a header only if there is evidence for that. In ambiguous cases, the user decides.
// The module does no I/O.

import { isJson } from '../json/exact-json.ts';
import { isExportCsvHeader } from '../records/record-text.ts';
import { JsonRowReader, jsonToRow, startsWithComment } from './json-rows.ts';
import { createRedpandaRowReader, looksLikeRedpandaExport } from './redpanda-rows.ts';
import {
  detectLineEnding,
  isConsoleSummary,
  LineReader,
  emptyCells,
  type LineEnd,
  type ImportRow,
  type RowReader,
} from './rows.ts';
import {
  normalizeColumnNames,
  TableLineReader,
  TableRowReader,
  type TableLine,
  type CsvTableLayout,
} from './table-rows.ts';

export type ImportFormat =
  /** `byLine` means one value per line, so that an invalid value does not affect the others. */
  | { readonly kind: 'json'; readonly byLine: boolean }
  /** `head` indicates whether the first line is a header, and is null if that is ambiguous. */
  | { readonly kind: 'table'; readonly separator: string; readonly head: boolean | null }
  /** Output of kcat and kafka-console-consumer: the key, a separator, and then the value up to the end of the line. */
  | { readonly kind: 'keyed'; readonly separator: string }
  | { readonly kind: 'lines' };
export type ImportFormatKind = ImportFormat['kind'];
export const importFormatKinds = ['json', 'table', 'keyed', 'lines'] as const satisfies readonly ImportFormatKind[];

export type FileLayout = {
  readonly lineEnd: LineEnd;
  readonly table: CsvTableLayout;
  /** Whether the table is a CSV file exported by Highwater. Key and value cells in such a file can contain escapes. */
  readonly isExport: boolean;
  /**
   * Whether the file is kafka-console-consumer output with print.headers=true. Only a `NO_HEADERS` field proves that.
   * Null if every line has a field such as `trace:abc`, which could be a header or a key.
   */
  readonly hasConsoleHeaders: boolean | null;
  readonly isRedpandaExport: boolean;
};

/** Pseudo-column that holds the row's source text. Multi-line JSON is put on one line. */
export const wholeLineColumn = '(whole line)';
/** Pseudo-column that holds a table row as a JSON object. */
export const rowAsJsonColumn = '(row as JSON)';

const separators = ['\t', ',', ';', '|'] as const;
const separatorLine = /^"?sep=(.)"?\r?(?:\n|\r|$)/i;
const recordWords = new Set(
  `key value payload headers partition offset timestamp timestamptype time topic ts tstype broker
  mask_partition schema_id key_schema_id value_schema_id decodedkey decodedvalue __confluent_index`.split(/\s+/),
);
export const isRecordFieldName = (name: string): boolean => recordWords.has(name.trim().toLowerCase());

/**
 * Detects a file's format from its first characters and its name. `isWhole` means that `beginning` is the entire file.
 */
export function detectFormat(beginning: string, isWhole: boolean, fileName: string | null): ImportFormat {
  const isTable = /\.(csv|tsv)$/i.test(fileName ?? '');
  const declared = separatorLine.exec(beginning)?.[1];
  if (declared !== undefined) return { kind: 'table', separator: declared, head: detectHeaderRow(beginning, declared) };
  const lines = linesOf(beginning).slice(0, 200);
  const json = jsonForm(beginning, isWhole, lines);
  if (json !== null) return json;
  if (lines.every(startsWithConsoleMetadata) && lines.length > 0) return { kind: 'keyed', separator: '\t' };
  const keyed = separators.find(
    (separator) => lines.length > 0 && lines.every((line) => hasJsonAfterSeparator(line, separator)),
  );
  if (keyed !== undefined) return { kind: 'keyed', separator: keyed };
  // Treat a file that has a JSON extension and starts with a bracket as JSON, even if it does not parse. Otherwise
  // broken JSON would be imported as plain lines or table cells, with no syntax error reported.
  if (/\.(?:jsonl?|ndjson)$/i.test(fileName ?? '') && /^\s*[{[]/.test(beginning))
    return { kind: 'json', byLine: false };
  const separator = separatorOf(beginning, isTable);
  if (separator === null) {
    const [first = ''] = lines;
    const isHeaded = isTable || isRecordFieldName(first);
    return isHeaded && lines.length > 1
      ? { kind: 'table', separator: ',', head: detectHeaderRow(beginning, ',') }
      : { kind: 'lines' };
  }
  const head = detectHeaderRow(beginning, separator);
  // Require stronger evidence of a table in a .log or .txt file, because log lines can all have the same number of
  // commas by chance.
  const isText = /\.(log|txt)$/i.test(fileName ?? '') && separator !== '\t';
  if (isTable || head === true || (head === null && !isText)) return { kind: 'table', separator, head };
  // Fall back to plain lines, unless the text is in kcat's format (key, tab, value). Consistent separators do not prove
  // that the text is a table: lines of prose can all contain the same number of commas.
  return separator === '\t' && tableOf(beginning, separator).lines[0]?.cells.length === 2
    ? { kind: 'keyed', separator }
    : { kind: 'lines' };
}

/**
 * Builds the ImportFormat when the user overrides the detected kind. Details such as the separator are still detected.
 */
export function detectImportFormatDetails(kind: ImportFormatKind, beginning: string, isWhole: boolean): ImportFormat {
  const separator = separatorLine.exec(beginning)?.[1] ?? separatorOf(beginning) ?? ',';
  switch (kind) {
    case 'json':
      return jsonForm(beginning, isWhole, linesOf(beginning).slice(0, 200)) ?? { kind, byLine: true };
    case 'table':
      return { kind, separator, head: detectHeaderRow(beginning, separator) };
    case 'keyed':
      return { kind, separator: linesOf(beginning).every((line) => line.includes('\t')) ? '\t' : separator };
    case 'lines':
      return { kind };
  }
}

export function detectLineAndColumnLayout(form: ImportFormat, beginning: string): FileLayout {
  const lineEnd = detectLineEnding(beginning);
  const hasHead = form.kind === 'table' && form.head === true;
  const { titles, lines } = form.kind === 'table' ? tableOf(beginning, form.separator) : { titles: 0, lines: [] };
  const columns = normalizeColumnNames((lines[0]?.cells ?? []).map((cell) => (hasHead ? cell : null)));
  // To detect a space after each separator, as in `a, b, c`, collect all cells except the first of each line. Skip
  // lines with quotes, because the parser strips the space in `a, "b"`.
  const following = lines.flatMap(({ cells, text }) => (text.includes('"') ? [] : cells.slice(1)));
  const table = {
    columns,
    hasSeparatorLine: separatorLine.test(beginning),
    titleLines: titles,
    hasHead,
    isSpaced: following.length > 0 && following.every((cell) => cell === null || cell.startsWith(' ')),
  };
  return {
    lineEnd,
    table,
    isExport: isExportCsvHeader(columns),
    hasConsoleHeaders: form.kind === 'keyed' && detectConsoleHeaders(beginning),
    isRedpandaExport: form.kind === 'json' && looksLikeRedpandaExport(beginning),
  };
}

/** Returns the first non-blank line. For a table, the `sep=` line and title lines are skipped. */
export function firstDataLine(form: ImportFormat, beginning: string): string {
  const text = form.kind === 'table' ? tableOf(beginning, form.separator).lines[0]?.text : beginning;
  return /\S.*/.exec(text ?? '')?.[0] ?? '';
}

export function createRowReader(form: ImportFormat, layout: FileLayout): RowReader {
  switch (form.kind) {
    case 'json': {
      const reader = form.byLine
        ? new LineReader(layout.lineEnd, (line, text) => summaryRow(line, text) ?? jsonToRow(line, text))
        : new JsonRowReader();
      return layout.isRedpandaExport ? createRedpandaRowReader(reader) : reader;
    }
    case 'lines':
      return new LineReader(layout.lineEnd, (line, text) => ({ line, text, cells: emptyCells, problem: null }));
    case 'keyed':
      return new LineReader(
        layout.lineEnd,
        (line, text) =>
          summaryRow(line, text) ?? keyedRow(line, text, form.separator, layout.hasConsoleHeaders === true),
      );
    case 'table':
      return new TableRowReader(form.separator, layout.lineEnd, layout.table);
  }
}

function summaryRow(line: number, text: string): ImportRow | null {
  if (!isConsoleSummary(text)) return null;
  return {
    line,
    text,
    cells: emptyCells,
    problem: 'this line is the summary of the console consumer',
    isSkipped: true,
  };
}

const linesOf = (text: string): readonly string[] => text.split(/\r\n|\r|\n/).filter((line) => /\S/.test(line));

function jsonForm(beginning: string, isWhole: boolean, lines: readonly string[]): ImportFormat | null {
  const valid = lines.filter((line) => /^\s*\{/.test(line) && isJson(line)).length;
  if (valid * 2 > lines.length) return { kind: 'json', byLine: true };
  const opening = lines.slice(0, 20).filter((line) => !startsWithComment(line.trimStart()));
  // An array is a list of records only if it is the whole input. If more follows it, each line is a value.
  if ((opening.length > 1 || !isWhole) && /^\s*\[/.test(opening[0] ?? '') && isJson(opening[0] ?? ''))
    return { kind: 'json', byLine: true };
  if (!/^\s*[{[]/.test(opening[0] ?? '')) return null;
  // Lines such as `{"id":1}<TAB>value` hold a record key and a value. They belong to the `keyed` format, although they
  // start like JSON.
  if (lines.every((line) => /^\{.*\}\t\S/.test(line))) return null;
  // Treat text that starts like a JSON object as JSON without parsing it. Parsing would misclassify the whole file if
  // only its first object is invalid, for example because it contains NaN.
  if (/^\s*(?:\[\s*)?\{\s*"/.test(opening.join('\n'))) return { kind: 'json', byLine: false };
  const [value] = new JsonRowReader().take(beginning, isWhole);
  // If the first value is too long to fit in `beginning`, it cannot be parsed. Judge whether it is JSON by its opening
  // characters instead.
  const hasJsonValue =
    value === undefined
      ? !isWhole && /^\s*(?:\{\s*["}]|\[\s*[[{"\]]|\[ *\r?\n\s*(?:-?\d|true|false|null))/.test(beginning)
      : value.problem === null;
  return hasJsonValue ? { kind: 'json', byLine: false } : null;
}

/** The fields that kafka-console-consumer can print before the headers, as the source of a regular expression. */
const consoleField = [
  '(?:CreateTime|LogAppendTime|Partition|Offset):-?\\d+',
  '(?:Delivery|Epoch):(?:\\d+|NOT_PRESENT)',
  'NO_TIMESTAMP|NoTimestampType',
].join('|');
const consoleMetadataPattern = new RegExp(`^(?:${consoleField}|NO_HEADERS)(?:\\t|$)`);

/**
 * Matches a line that starts with `NO_HEADERS`, optionally preceded by kafka-console-consumer's other metadata fields.
 */
const noHeadersPattern = new RegExp(`^(?:(?:${consoleField})\\t)*NO_HEADERS\\t`, 'm');

/** Matches kafka-console-consumer's metadata followed by three fields that may be the headers, key and value. */
const headersPattern = new RegExp(
  `^(?:(?:${consoleField})\\t)+(?!(?:${consoleField})\\t)[^:,"\\t]+:[^\\t]*\\t[^\\t]*\\t`,
);

function detectConsoleHeaders(beginning: string): boolean | null {
  if (noHeadersPattern.test(beginning)) return true;
  const lines = linesOf(beginning);
  // The sample's last line may be cut, and a value may continue on further lines.
  const records = (/[\r\n]$/.test(beginning) || lines.length < 2 ? lines : lines.slice(0, -1)).filter(
    startsWithConsoleMetadata,
  );
  return records.length > 0 && records.every((line) => headersPattern.test(line)) ? null : false;
}

/**
 * Whether the line starts with kafka-console-consumer's optional metadata, such as `CreateTime:…` or `Partition:…`.
 * `Delivery:12` and `Epoch:12` are also plausible keys, so they count only if at least two more fields follow.
 */
function startsWithConsoleMetadata(line: string): boolean {
  return consoleMetadataPattern.test(line) && !/^(?:Delivery|Epoch):\d+(?:\t[^\t]*)?$/.test(line);
}

function hasJsonAfterSeparator(line: string, separator: string): boolean {
  const at = line.indexOf(separator);
  const rest = line.slice(at + 1);
  return at >= 0 && /^[{[].*[}\]]$/.test(rest) && jsonToRow(0, rest).problem === null;
}

function keyedRow(line: number, text: string, separator: string, hasConsoleHeaders: boolean): ImportRow {
  const cells = new Map<string, string | null>();
  let rest = text;
  let isStamped = false;
  const hasMetadata = startsWithConsoleMetadata(text);
  // Stop after `NO_HEADERS`, the last metadata field that kafka-console-consumer prints. The next field is the key or
  // the value, even if it looks like metadata.
  while (hasMetadata && !cells.has('headers')) {
    const [field = ''] = consoleMetadataPattern.exec(rest) ?? [];
    if (!field.endsWith('\t')) break;
    isStamped = true;
    const [word = '', number = ''] = field.trimEnd().split(':');
    if (word === 'NO_HEADERS') cells.set('headers', null);
    if (word.endsWith('Time')) cells.set('timestamp', number);
    if (word === 'Partition' || word === 'Offset') cells.set(word.toLowerCase(), number);
    rest = rest.slice(field.length);
  }
  const headers = hasConsoleHeaders && !cells.has('headers') ? /^([^:,"\t]+:[^\t]*)\t/.exec(rest)?.[1] : undefined;
  if (headers !== undefined) {
    isStamped = true;
    cells.set('headers', headers);
    rest = rest.slice(headers.length + 1);
  }
  const at = rest.indexOf(separator);
  // kafka-console-consumer prints "null" for a null key or value. Convert that text to null only if the line has the
  // tool's metadata, such as `CreateTime:`. In other output, "null" may be real data.
  const part = (one: string): string | null => (isStamped && one === 'null' ? null : one);
  cells.set('key', at <= 0 ? null : part(rest.slice(0, at)));
  cells.set('value', part(at < 0 ? rest : rest.slice(at + separator.length)));
  return {
    line,
    text,
    cells,
    problem: at < 0 && !isStamped ? `there is no ${JSON.stringify(separator)} after the key` : null,
  };
}

type Sample = {
  /** The number of title lines above the table. A title line has at most one non-empty cell. */
  readonly titles: number;
  readonly lines: readonly TableLine[];
};

const titlesMax = 10;

/** Parses the sample as a table, dropping the `sep=` line, title lines and empty trailing columns. */
function tableOf(beginning: string, separator: string): Sample {
  const text = beginning.replace(separatorLine, '');
  const all = new TableLineReader(separator, detectLineEnding(beginning)).take(text, true);
  const filled = all.map(({ cells }) => cells.filter((cell) => cell !== null).length);
  const typicalWidth = median(filled);
  const first = startsWithProse(all) ? 1 : filled.findIndex((count) => count > 1);
  const titles = typicalWidth > 1 && first > 0 && first <= titlesMax ? first : 0;
  const lines = all.slice(titles);
  const width = Math.max(
    ...lines.slice(0, 1000).map(({ cells }) => cells.findLastIndex((cell) => cell !== null) + 1),
    0,
  );
  return { titles, lines: lines.map((line) => ({ ...line, cells: line.cells.slice(0, width) })) };
}

/** A title such as "Prices, March" splits into cells too, but only it has spaces after its separators, and a header follows. */
function startsWithProse([first, head, ...rows]: readonly TableLine[]): boolean {
  const isSpaced = ({ cells }: TableLine): boolean => cells.slice(1).some((cell) => cell?.startsWith(' '));
  if (first === undefined || head === undefined || rows.length === 0) return false;
  if (!isSpaced(first) || [head, ...rows].some(isSpaced)) return false;
  const isAboveData = (index: number): boolean => rows.every(({ cells }) => isData(cells[index] ?? ''));
  return (
    head.cells.every((cell) => cell !== null && !isData(cell)) && head.cells.some((_, index) => isAboveData(index))
  );
}

const median = (counts: readonly number[]): number =>
  counts.toSorted((a, b) => a - b)[Math.floor(counts.length / 2)] ?? 0;

/**
 * Finds a separator that splits at least 90% of the valid lines into the same number of cells, or returns null. If
 * several do, the one that gives the most cells wins, unless it is a comma that occurs only as a decimal comma.
 *
 * The threshold drops to 50% for a .csv or .tsv file (`isTable`), or if the first line consists mostly of names such as
 * `key` and `value`.
 */
function separatorOf(beginning: string, isTable = false): string | null {
  const found = separators.flatMap((separator) => {
    const { titles, lines } = tableOf(beginning, separator);
    const valid = lines.filter(({ problem }) => problem === null);
    const counts = valid.map(({ cells }) => cells.length);
    const typicalWidth = median(counts);
    const matchingLines = counts.filter((count) => count === typicalWidth).length;
    // A first line that consists mostly of names such as `key` and `value` is strong evidence of a table.
    const head = valid[0]?.cells ?? [];
    const isHeaded = head.filter((cell) => cell !== null && isRecordFieldName(cell)).length * 2 > head.length;
    const isLikelyTable = isHeaded || isTable;
    return typicalWidth > 1 &&
      valid.length > (isLikelyTable ? 0 : 1) &&
      matchingLines >= valid.length * (isLikelyTable ? 0.5 : 0.9)
      ? [{ separator, typicalWidth, titles, valid }]
      : [];
  });
  const commaTitles = found.find(({ separator }) => separator === ',')?.titles ?? 0;
  const hasDecimalCommas = found.some(
    ({ separator, titles, valid }) => separator !== ',' && titles <= commaTitles && valid.every(hasOnlyDecimalCommas),
  );
  const [best] = found
    .filter(({ separator }) => separator !== ',' || !hasDecimalCommas)
    .sort((a, b) => b.typicalWidth - a.typicalWidth || a.titles - b.titles);
  return best?.separator ?? null;
}

const hasOnlyDecimalCommas = ({ cells }: TableLine): boolean =>
  cells.every((cell) => cell?.includes(',') !== true || /^[^,]*\d,\d[^,]*$/.test(cell));

const isData = (cell: string): boolean =>
  /^\s*(?:[-+]?[\d.,]*\d[\d.,]*\s*%?|[{[].*|true|false|\d{1,4}[-/.]\d.*)\s*$/i.test(cell);

function shapeOf(cell: string): 'year' | 'date' | 'data' | 'text' {
  if (/^\s*(?:19|20)\d\d\s*$/.test(cell)) return 'year';
  if (/^\s*(?:\d{4}[-/]\d|\d\d?([-/.])\d\d?\1\d)/.test(cell)) return 'date';
  return isData(cell) ? 'data' : 'text';
}

/**
 * Whether the first line could be a header even though it contains numbers or dates. Examples are column numbers
 * (`0,1,2`), or the heading `2024-01-31` above a column of prices.
 */
function mayNameColumns(names: readonly (string | null)[], others: readonly TableLine[]): boolean {
  const numbers = names.flatMap((name) => (name !== null && /^\s*\d+\s*$/.test(name) ? [Number(name)] : []));
  if (numbers.length > 2 && numbers.every((number, index) => number - index === numbers[0])) return others.length > 0;
  return names.some((name, index) => {
    if (name === null || shapeOf(name) === 'data') return false;
    const below = others.flatMap(({ cells }) => cells[index] ?? []);
    return below.length > 0 && below.every((cell) => shapeOf(cell) !== shapeOf(name));
  });
}

/** Returns whether the first line is a header, or null if that is ambiguous. */
function detectHeaderRow(beginning: string, separator: string): boolean | null {
  const [first, ...others] = tableOf(beginning, separator).lines;
  const names = first?.cells ?? [];
  const texts = names.flatMap((cell) => (cell === null || cell.trim() === '' ? [] : [cell.trim()]));
  if (texts.length === 0) return false;
  if (texts.some(isData)) return mayNameColumns(names, others) ? null : false;
  if (texts.length < names.length || new Set(texts).size < texts.length) return null;
  if (names.length > 1 && texts.some(isRecordFieldName)) return true;
  const isHeaderEvident = names.some((_, index) => {
    const cells = others.flatMap(({ cells: each }) => each[index] ?? []);
    return cells.length > 0 && cells.every(isData);
  });
  return isHeaderEvident ? true : null;
}
