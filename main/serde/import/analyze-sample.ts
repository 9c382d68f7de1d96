// Infers a file's format and columns from the start of the file, and lists the ambiguities that the user must resolve.
// The user's choices override the guesses. The module does no I/O.

import {
  detectImportFormatDetails,
  detectFormat,
  detectLineAndColumnLayout,
  createRowReader,
  firstDataLine,
  wholeLineColumn,
  type ImportFormatKind,
  type ImportFormat,
} from './import-format.ts';
import { listSelectableColumns, guessDateOrder, type RowToRecordOptions } from './import-records.ts';
import { parseImportedTimestamp, type DateOrder } from './import-times.ts';
import { chooseMapping, findUnclearDecimal, type MappingChoices } from './choose-mapping.ts';
import { ColumnTypes } from './column-types.ts';
import { isConsoleSummary, type ImportRow } from './rows.ts';
import { readsRecordParts } from './exported-rows.ts';

export type ImportChoices = MappingChoices & {
  readonly kind?: ImportFormatKind;
  /** The text between key and value, in which `\t` is a tab. It implies the kind `keyed`. */
  readonly keySeparator?: string;
  readonly head?: boolean;
  /** Whether each line has kafka-console-consumer's headers before its key. True implies the kind `keyed`. */
  readonly hasConsoleHeaders?: boolean;
  readonly dateOrder?: DateOrder;
  /** Also writes the records that an export marked as aborted or uncommitted. */
  readonly includesUncommitted?: boolean;
};

/**
 * A question for the user. `head` asks whether the first line is a header. `dates` asks whether the day or the month
 * comes first. `row` asks whether a whole row is the value, or only its field named `value`. `headers` asks whether
 * the console consumer printed headers. `decimals` asks whether the values are in Avro's JSON encoding.
 */
export type ImportQuestion = 'head' | 'dates' | 'row' | 'headers' | 'decimals';

export type FileAnalysis = RowToRecordOptions & {
  readonly columns: readonly string[];
  /** Questions that the user must answer before the import starts. */
  readonly questions: readonly ImportQuestion[];
  /**
   * The start of the table's first line, shown when the user is asked whether that line is a header. A `sep=` line and
   * any title lines above the table are skipped.
   */
  readonly firstLine: string;
  /** An example of a date whose day and month are ambiguous. Null if there is none or the order is known. */
  readonly unclearDate: string | null;
  /** Describes a decimal that can be read in two ways, if `questions` includes `decimals`. */
  readonly unclearDecimal: string | null;
  /** The line of a row that can be read in two ways, if `questions` includes `row`. */
  readonly unclearLine: number | null;
  /** The fields that look like parts of a record, but that the user chose not to write. */
  readonly declinedColumns: readonly string[];
  /** False if the sample does not contain a complete row. */
  readonly hasRows: boolean;
  readonly skipsUncommitted: boolean;
};

const sampleRowsMax = 1000;
const samplePieceCharacters = 1024 * 1024;
/** Format detection is costly, so it sees only this much of a first line whose end is not in the sample. */
const unendedLineCharactersMax = 64 * 1024;

/**
 * Analyzes the start of a file. `beginning` is the entire text if `isWhole` is true, and otherwise a prefix. If `known`
 * gives the format, format detection is skipped.
 */
export function analyzeSample(
  beginning: string,
  isWhole: boolean,
  fileName: string | null,
  choices: ImportChoices = {},
  known: ImportFormat | null = null,
): FileAnalysis {
  // If the file continues beyond the sample, the last line may be truncated. Drop that line, unless it makes up most of
  // the sample.
  const lastEnd = Math.max(beginning.lastIndexOf('\n'), beginning.lastIndexOf('\r'));
  const sample = isWhole || lastEnd < beginning.length / 2 ? beginning : beginning.slice(0, lastEnd + 1);
  const opening = isWhole || lastEnd >= 0 ? withoutConsoleSummary(sample) : sample.slice(0, unendedLineCharactersMax);
  const guessed = known ?? chooseFormat(opening, isWhole, fileName, choices);
  const form: ImportFormat =
    guessed.kind === 'table' && choices.head !== undefined ? { ...guessed, head: choices.head } : guessed;
  const detected = detectLineAndColumnLayout(form, opening);
  const layout = {
    ...detected,
    hasConsoleHeaders: choices.hasConsoleHeaders ?? detected.hasConsoleHeaders,
    isRedpandaExport: detected.isRedpandaExport && choices.isWholeRow !== true,
  };
  const rows = sampleRows(form, layout, sample, isWhole);
  const { unclearLine, declinedColumns, ...mappings } = chooseMapping(rows, form, layout, choices);
  const { mapping } = mappings;
  const dateOrder = choices.dateOrder ?? guessDateOrder(rows, mapping.timestamp);
  const types = new ColumnTypes({ layout, mapping, textColumns: new Set() });
  for (const row of rows) types.add(row);
  const plan = { form, layout, ...mappings, dateOrder, textColumns: types.textColumns };
  const chosen = Object.values(mapping).filter((column) => column !== null);
  const isHeaderUnknown = form.kind === 'table' && form.head === null;
  const unclearDate = dateOrder === null ? unclearDateOf(rows, plan) : null;
  const unclearDecimal = findUnclearDecimal(rows, plan, choices.valueSchema);
  const areHeadersUnknown = layout.hasConsoleHeaders === null && mapping.value !== wholeLineColumn;
  return {
    ...plan,
    columns: [...new Set([...listSelectableColumns(rows, form, layout), ...chosen])],
    questions: [
      ...(isHeaderUnknown ? (['head'] as const) : []),
      ...(unclearDate === null ? [] : (['dates'] as const)),
      ...(unclearLine === null || isHeaderUnknown ? [] : (['row'] as const)),
      ...(areHeadersUnknown ? (['headers'] as const) : []),
      ...(unclearDecimal === null ? [] : (['decimals'] as const)),
    ],
    unclearDecimal,
    unclearLine,
    declinedColumns,
    unclearDate,
    skipsUncommitted: choices.includesUncommitted !== true && readsRecordParts(plan),
    hasRows: rows.length > 0,
    firstLine: firstDataLine(form, opening).slice(0, 200),
  };
}

/** Removes the console consumer's last line, which would hide the format of the lines above it. */
function withoutConsoleSummary(sample: string): string {
  const start = sample.trimEnd().lastIndexOf('\n') + 1;
  return start > 0 && isConsoleSummary(sample.slice(start)) ? sample.slice(0, start) : sample;
}

function chooseFormat(
  sample: string,
  isWhole: boolean,
  fileName: string | null,
  { kind, keySeparator = '', hasConsoleHeaders }: ImportChoices,
): ImportFormat {
  if (keySeparator !== '' && (kind ?? 'keyed') === 'keyed')
    return { kind: 'keyed', separator: keySeparator.replaceAll('\\t', '\t') };
  if (hasConsoleHeaders === true && (kind ?? 'keyed') === 'keyed') return { kind: 'keyed', separator: '\t' };
  return kind === undefined
    ? detectFormat(sample, isWhole, fileName)
    : detectImportFormatDetails(kind, sample, isWhole);
}

function sampleRows(
  form: ImportFormat,
  layout: RowToRecordOptions['layout'],
  sample: string,
  isWhole: boolean,
): readonly ImportRow[] {
  const reader = createRowReader(form, layout);
  let rows: readonly ImportRow[] = [];
  // Read in pieces, because a sample that is one long line can hold millions of rows.
  for (let at = 0; at < sample.length && rows.length < sampleRowsMax; at += samplePieceCharacters) {
    const end = at + samplePieceCharacters;
    rows = rows.concat(reader.take(sample.slice(at, end), isWhole && end >= sample.length));
  }
  return rows.slice(0, sampleRowsMax);
}

function unclearDateOf(rows: readonly ImportRow[], { mapping }: RowToRecordOptions): string | null {
  if (mapping.timestamp === null) return null;
  for (const { cells } of rows) {
    const text = (cells.get(mapping.timestamp) ?? '').replace(/^"(.*)"$/, '$1');
    if (parseImportedTimestamp(text, null) === 'unclear') return text;
  }
  return null;
}
