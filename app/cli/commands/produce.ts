// `highwater produce`: writes one record from the command line, or many from a file or standard input.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { compressionCodecs } from '../../../main/contract/endpoints/records.ts';
import { isInternalOrSchemasTopic, internalTopicWarning } from '../../../main/core/partitions/internal-topics.ts';
import { formatCount, formatList, formatPercent, plural } from '../../../main/core/text/format.ts';
import type { FileAnalysis, ImportQuestion } from '../../../main/serde/import/analyze-sample.ts';
import { selectableEncodings } from '../../../main/serde/import/decode-file.ts';
import { importFormatKinds, rowAsJsonColumn, wholeLineColumn } from '../../../main/serde/import/import-format.ts';
import {
  describeQuestion,
  ImportNoteCollector,
  type ImportNote,
  type ImportNoteKind,
} from '../../../main/serde/import/import-notes.ts';
import { extractDecodedJson, type DecodedRecordJson, rowToRecord } from '../../../main/serde/import/import-records.ts';
import type { FileImportChoices } from '../../../main/serde/import/read-file.ts';
import { UnreadableFile } from '../../../main/serde/import/unreadable-file.ts';
import type { ImportRow } from '../../../main/serde/import/rows.ts';
import type { RecordToProduce } from '../../../main/serde/records/packed-records.ts';
import { keepUsualHeapGrowth } from '../../../main/runtime/node/idle-memory.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { printResult, createStdioConsole, type CommandConsole } from '../console.ts';
import { runBeforeTermination } from '../end-signal.ts';
import { withCluster } from '../open-cluster.ts';
import { choiceOption, integerOption, positiveIntegerOption, rejectCombinedOptions } from '../options.ts';
import { parseArguments } from '../parse-options.ts';
import { readValueFile, withInputRows, type InputRowsToProduce } from '../records/input-rows.ts';
import { requireStartInRange } from '../../../main/records/io/read-range.ts';
import { RecordWriter, singleRecordTimeoutMs, type RecordWriteResult } from '../records/record-writer.ts';
import { checkForExpiredTimestamps, choosesNewTimestamps } from '../records/retention-check.ts';
import { TombstoneCheck } from '../records/tombstone-check.ts';
import { avroJsonAdvice, TopicSchemas } from '../records/topic-schemas.ts';
import { selectTarget } from '../target/select-target.ts';
import { didYouMean, UsageError } from '../usage.ts';
import { defaultDeliveryTimeoutMs } from '../../../main/records/common/bulk-writer.ts';
import { emptyAccount } from '../../../main/contract/write-account.ts';
import { readSourcePlacement } from '../../../main/serde/import/exported-rows.ts';
import { partitioners, type PlacedKey } from '../../../main/serde/records/key-placement.ts';
import { PartitionerCheck } from '../records/partitioner-check.ts';
import { readResumeFile } from '../records/resume-file.ts';

/** Returns a promise only if the caller must wait. Awaiting one for every record would slow a large input down. */
type Write = (
  record: RecordToProduce,
  line: number | null,
  decoded: DecodedRecordJson,
  isTableRow: boolean,
) => Promise<void> | undefined;

/** Receives the first records of the input, and the partitions that their keys had in an exported topic. */
type CheckKeys = (records: readonly RecordToProduce[], sourceKeys: readonly PlacedKey[]) => Promise<void>;

type RowDestination = {
  readonly write: Write;
  readonly writer: RecordWriter;
  readonly checkKeys: CheckKeys;
  /** Whether each row's text can go to the writer as a value, without a record object for `write`. */
  readonly packsLines: boolean;
};

const sampledRowsMax = 200;
const skippedParts = { key: true, value: true };

const adviceByNote: Partial<Record<ImportNoteKind, string>> = {
  encoding: '--encoding names another one. For binary data, use --value-file or the output of consume --json.',
  mapping: '--format lines sends each line as a value.',
  'json-values': '--format lines sends each line as a value.',
  uncommitted: '--uncommitted writes them too.',
  'no-separator': '--key-separator sets another one.',
  'null-text': 'To write a tombstone, use --tombstone, or a JSON line with a key and a null value.',
  'omitted-columns': '--whole-row yes writes each row as the value.',
  'missing-key': '--key-column names another column.',
  'unused-key': '--key-column uses it anyway.',
  'late-key': '--file reads all rows first.',
  'empty-cell': 'Write "" for an empty value.',
  'mixed-column': '--file reads all rows first, and gives each column one type.',
};

const optionsByQuestion: Record<ImportQuestion, string> = {
  head: '--header-row yes|no, or --format keyed|lines',
  dates: '--date-order day-first|month-first',
  row: '--whole-row yes to write each row as the value, or --whole-row no to write the field, where null is a tombstone',
  headers: '--console-headers yes|no',
  decimals: avroJsonAdvice,
};

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const parsed = parseArguments(args, commands.produce);
  const [topic, ...extraArgs] = parsed.positionals;
  if (topic === undefined || extraArgs.length > 0) throw new UsageError('produce needs the name of one topic');
  if (isInternalOrSchemasTopic(topic) && parsed.values['allow-internal'] === undefined) {
    throw new UsageError(`${internalTopicWarning(topic)} Add --allow-internal to write to it anyway.`);
  }
  rejectCombinedOptions(parsed, 'file', 'value', 'value-file', 'tombstone');
  rejectCombinedOptions(parsed, 'encoding', 'value', 'value-file');
  rejectCombinedOptions(parsed, 'partition', 'keep-partitions', 'partitioner');
  rejectCombinedOptions(parsed, 'resume', 'value', 'value-file', 'tombstone');
  rejectCombinedOptions(parsed, 'new-timestamps', 'keep-timestamps');
  rejectCombinedOptions(parsed, 'no-schema', 'reencode');
  rejectCombinedOptions(parsed, 'no-schema', 'subject');
  rejectCombinedOptions(parsed, 'no-schema', 'schema-version');
  rejectCombinedOptions(parsed, 'no-schema', 'key-schema-version');
  rejectCombinedOptions(parsed, 'avro-json', 'reencode');
  rejectCombinedOptions(parsed, 'avro-json', 'no-schema');
  rejectCombinedOptions(parsed, 'whole-row', 'value-column');
  const [choices, override] = [importChoices(parsed, io), recordOverrides(parsed)];
  const single = await singleRecord(parsed, io);
  const partition = integerOption(parsed, 'partition');
  const compression = choiceOption(parsed, 'compression', compressionCodecs);
  const givenPartitioner = choiceOption(parsed, 'partitioner', partitioners);
  const timeoutSeconds = integerOption(parsed, 'delivery-timeout');
  const usualTimeoutMs = single === null ? defaultDeliveryTimeoutMs : singleRecordTimeoutMs;
  const timeoutMs = timeoutSeconds === undefined ? usualTimeoutMs : timeoutSeconds * 1000;
  const resumeFile = parsed.values.resume;
  // A value on the command line is typed by the user, so only other input can be in a tool's encoding.
  const avroJson = choiceOption(parsed, 'avro-json', ['yes', 'no']) ?? (single === null ? 'unset' : 'no');
  const jsonEncoding = ({ yes: 'avro', no: 'plain', unset: 'unknown' } as const)[avroJson];
  const versions = {
    key: positiveIntegerOption(parsed, 'key-schema-version'),
    value: positiveIntegerOption(parsed, 'schema-version'),
  };
  const target = selectTarget(parsed, 'cert-key');
  keepUsualHeapGrowth();
  return withCluster(target, { readOnly: false, needsView: false }, async (opened) => {
    const { client } = opened;
    // Fail for a missing topic or partition before any input rows are read.
    const destination = {
      topic,
      partitions: partition === undefined ? [] : [partition],
      from: { kind: 'newest' } as const,
    };
    const ends = await client.request('messages.positions', { ...destination, isolation: 'read_uncommitted' });
    requireStartInRange(destination, ends);
    const warn = (text: string): void => io.note(`highwater: ${text}`);
    const options = {
      subject: parsed.values.subject ?? null,
      versions,
      message: parsed.values.message ?? null,
      reencodes: parsed.values.reencode !== undefined,
      jsonEncoding,
      warn,
    };
    const schemas =
      parsed.values['no-schema'] !== undefined ? null : await TopicSchemas.load(client.request, topic, options);
    const identified = await client.request('messages.checkAccess', { topic, operation: 'write' });
    const keys = new PartitionerCheck(client.request, topic);
    const hashesKeys = partition === undefined && (single === null || parsed.values.key !== undefined);
    const detected = hashesKeys && givenPartitioner === undefined ? await keys.chooseDefault() : null;
    const preferred = givenPartitioner ?? detected?.partitioner ?? 'murmur2';
    const fresh = { target: identified, partitioner: preferred, account: emptyAccount, checksum: 0 };
    const start = resumeFile === undefined ? fresh : readResumeFile(resumeFile, fresh, givenPartitioner !== undefined);
    const { partitioner } = start;
    let partitionerNote = partitioner === detected?.partitioner ? detected.note : null;
    const writer = new RecordWriter(client, { compression, timeoutMs, start, resumeFile }, warn);
    const checkKeys: CheckKeys = async (records, sourceKeys) => {
      if (!records.map(override).some((each) => each.key !== null && each.partition === null)) return;
      const warning = await keys.findWarning(partitioner, sourceKeys);
      if (warning !== null) warn(warning);
    };
    const tombstones = new TombstoneCheck(partitioner);
    const add = (record: RecordToProduce, line: number | null): ReturnType<Write> => {
      if (partitionerNote !== null && record.key !== null && record.partition === null) {
        warn(partitionerNote);
        partitionerNote = null;
      }
      tombstones.add(record);
      return writer.add(record, line);
    };
    const valueSchema = schemas?.valueSchema ?? null;
    const inputChoices = valueSchema === null ? choices : { ...choices, valueSchema };
    let oldestTimestamp = Infinity;
    const addOrReject = (encoded: RecordToProduce | string, line: number | null): ReturnType<Write> =>
      typeof encoded === 'string' ? void writer.reject(line, encoded) : add(encoded, line);
    const write: Write = (record, line, decoded, isTableRow) => {
      if (record.timestamp !== null && Number(record.timestamp) >= 0) {
        oldestTimestamp = Math.min(oldestTimestamp, Number(record.timestamp));
      }
      if (schemas?.appliesTo(decoded) !== true) return add(override(record), line);
      const encoded = schemas.encode(override(record), decoded, isTableRow);
      return encoded instanceof Promise
        ? encoded.then((result) => addOrReject(result, line))
        : addOrReject(encoded, line);
    };
    let hasSummarized = false;
    const summarize = (): void => {
      if (hasSummarized) return;
      hasSummarized = true;
      if (single === null) writer.saveProgress();
      const subjects = schemas?.subjects ?? [];
      const text = summaryText(topic, target.name, [...(schemas?.usedSubjects ?? [])], writer.result);
      printResult(io, parsed, { cluster: target.name, topic, subjects, ...writer.result }, text);
    };
    // Repeating an interrupted command writes duplicates, so the user must learn how much of the input was written.
    const releaseSignals = runBeforeTermination(() => writer.interrupt().then(summarize));
    try {
      if (single === null) {
        await withInputRows(parsed.values.file, inputChoices, io, async (input) => {
          requireUnambiguous(input.plan);
          // A resumed write must repeat the choice of its first run, which its checksum verifies.
          const isDecided = parsed.values['keep-timestamps'] === true || start.account.next > 0;
          const oldest = isDecided ? null : input.oldestTimestamp;
          const isRestamped = oldest !== null && (await choosesNewTimestamps({ ...opened, topic }, oldest, io));
          if (isRestamped) warn('the records get the current time, as with --new-timestamps');
          const restamp: Write = (record, ...rest) => write({ ...record, timestamp: null }, ...rest);
          const isUnchanged = override === keepRecord && (schemas?.subjects.length ?? 0) === 0;
          const packsLines = isUnchanged && start.account.next === 0 && hasOnlyLineValues(input.plan);
          await writeRows(input, parsed, { write: isRestamped ? restamp : write, writer, checkKeys, packsLines }, io);
        });
        if (writer.result.stoppedBy === null) writer.requireSameInput();
      } else {
        // A tombstone gets the more exact check below.
        if (single.value !== null) await checkKeys([single], []);
        await write(single, null, { key: null, value: null }, false);
      }
    } catch (error) {
      // Finish the pending writes and report them before rethrowing the error.
      await writer.finish();
      if (writer.result.written + writer.result.unconfirmed > 0) summarize();
      throw error instanceof UnreadableFile ? new ClusterError('UNREADABLE_FILE', error.message) : error;
    } finally {
      await writer.finish();
      await releaseSignals();
    }
    if (writer.result.written > 0 && oldestTimestamp < Infinity) {
      const warning = await checkForExpiredTimestamps(client, topic, oldestTimestamp);
      if (warning !== null) io.note(`highwater: ${warning}`);
    }
    const tombstoneWarning = writer.result.written > 0 ? await tombstones.findWarning(client, topic) : null;
    if (tombstoneWarning !== null) warn(tombstoneWarning);
    summarize();
    return writer.result.failed > 0 || writer.result.stoppedBy !== null ? 1 : 0;
  });
}

async function writeRows(
  { plan, notes, chunks, reread, sizeBytes }: InputRowsToProduce,
  parsed: ArgumentsOf<'produce'>,
  { write, writer, checkKeys, packsLines }: RowDestination,
  io: CommandConsole,
): Promise<void> {
  const print = ({ kind, text }: ImportNote): void =>
    io.note(`highwater: ${text}. ${adviceByNote[kind] ?? ''}`.trimEnd());
  // Unless the rows were scanned in full, each note is printed before the first row that it concerns is written.
  const collector = notes === null ? new ImportNoteCollector(plan, reread === null ? 'stream' : 'scan') : null;
  let printedNotes = 0;
  const printNewNotes = (all: readonly ImportNote[]): void => {
    if (all.length > printedNotes) all.slice(printedNotes).forEach(print);
    printedNotes = all.length;
  };
  printNewNotes(notes ?? collector?.notes ?? []);
  const isTableRow = plan.mapping.value === rowAsJsonColumn;
  let isFirst = true;
  for await (const { rows, readBytes } of chunks) {
    if (isFirst && rows.length > 0) {
      await requireColumns(parsed, rows, reread);
      const sample = rows.slice(0, sampledRowsMax).map((row) => ({ row, record: rowToRecord(row, plan) }));
      const sourceKeys = sample.flatMap(({ row, record }) => readSourcePlacement(row, record, plan) ?? []);
      await checkKeys(
        sample.map(({ record }) => record),
        sourceKeys,
      );
    }
    isFirst &&= rows.length === 0;
    const isPacked = packsLines && rows.every(({ problem }) => problem === null);
    if (isPacked) {
      if (writer.result.stoppedBy !== null) return;
      if (collector !== null) for (const row of rows) collector.add(row, rowToRecord(row, plan, skippedParts));
      printNewNotes(collector?.notes ?? []);
      await writer.addLines(rows);
    }
    for (const row of isPacked ? [] : rows) {
      if (writer.result.stoppedBy !== null) return;
      const record = rowToRecord(row, plan);
      if (collector !== null) {
        collector.add(row, record);
        printNewNotes(collector.notes);
      }
      if (record.problem === null) {
        const pending = write(record, record.line, extractDecodedJson(row, plan), isTableRow);
        if (pending !== undefined) await pending;
      } else if (row.isSkipped !== true) writer.reject(record.line, record.problem);
    }
    writer.send();
    const share = sizeBytes === null ? '' : `, ${formatPercent(readBytes / sizeBytes)} read`;
    if (sizeBytes !== null || !io.isInputTerminal)
      io.progress(`${plural(writer.result.written, 'record')} written${share}`);
  }
}

function hasOnlyLineValues({ form, mapping: { value, ...others } }: FileAnalysis): boolean {
  return form.kind === 'lines' && value === wholeLineColumn && Object.values(others).every((column) => column === null);
}

function requireUnambiguous(plan: FileAnalysis): void {
  const [question] = plan.questions;
  if (question !== undefined)
    throw new UsageError(`${describeQuestion(question, plan)}; add ${optionsByQuestion[question]}`);
}

/**
 * Rejects an option if its column is missing from the input. Otherwise a misspelled column would read as null, and
 * records would silently be written without keys.
 *
 * A file is searched until the column is found, because a JSON member may be optional. Streamed input may never end, so
 * only its first rows are checked.
 */
async function requireColumns(
  parsed: ArgumentsOf<'produce'>,
  firstRows: readonly ImportRow[],
  reread: InputRowsToProduce['reread'],
): Promise<void> {
  const columns = new Set(firstRows.flatMap(({ cells }) => [...cells.keys()]));
  const columnsByOption = {
    'key-column': parsed.values['key-column'],
    'value-column': parsed.values['value-column'],
    'keep-partitions': parsed.values['keep-partitions'] !== undefined ? 'partition' : undefined,
  };
  for (const [option, column] of Object.entries(columnsByOption)) {
    if (column === undefined || columns.has(column)) continue;
    if (reread !== null && (await hasColumn(reread(), column))) continue;
    const searched = reread === null ? 'the start of the input' : 'the input';
    throw new UsageError(`--${option}: ${searched} has no "${column}"${didYouMean(column, [...columns])}`);
  }
}

async function hasColumn(chunks: InputRowsToProduce['chunks'], column: string): Promise<boolean> {
  for await (const { rows } of chunks) if (rows.some(({ cells }) => cells.has(column))) return true;
  return false;
}

/**
 * Builds the single record that --value, --value-file or --tombstone specifies. Returns null if none of these options
 * was given.
 */
async function singleRecord(parsed: ArgumentsOf<'produce'>, io: CommandConsole): Promise<RecordToProduce | null> {
  const record = { key: null, value: null, headers: [], partition: null, timestamp: null };
  const [text, file] = [parsed.values.value, parsed.values['value-file']];
  if (text !== undefined) return { ...record, value: Buffer.from(text) };
  if (file === undefined) return parsed.values.tombstone !== undefined ? record : null;
  return { ...record, value: await readValueFile(file, io) };
}

function importChoices(parsed: ArgumentsOf<'produce'>, io: CommandConsole): FileImportChoices {
  const isTyped = parsed.values.file === undefined && io.isInputTerminal;
  const [format, keySeparator] = [choiceOption(parsed, 'format', importFormatKinds), parsed.values['key-separator']];
  if (keySeparator === '') throw new UsageError('--key-separator needs a text such as ":", but the value is empty');
  if (keySeparator !== undefined && (format ?? 'keyed') !== 'keyed')
    throw new UsageError(`--key-separator cannot be used with --format ${format}`);
  const kind = format ?? (isTyped && keySeparator === undefined ? 'lines' : undefined);
  const wholeRow = choiceOption(parsed, 'whole-row', ['yes', 'no']);
  const head = choiceOption(parsed, 'header-row', ['yes', 'no']);
  const consoleHeaders = choiceOption(parsed, 'console-headers', ['yes', 'no']);
  const encoding = choiceOption(parsed, 'encoding', selectableEncodings);
  const dateOrder = choiceOption(parsed, 'date-order', ['day-first', 'month-first']);
  const [key, value] = [parsed.values['key-column'], parsed.values['value-column']];
  return {
    ...(kind === undefined ? {} : { kind }),
    ...(keySeparator === undefined ? {} : { keySeparator }),
    ...(wholeRow === undefined ? {} : { isWholeRow: wholeRow === 'yes' }),
    ...(head === undefined ? {} : { head: head === 'yes' }),
    ...(consoleHeaders === undefined ? {} : { hasConsoleHeaders: consoleHeaders === 'yes' }),
    ...(encoding === undefined ? {} : { encoding }),
    ...(dateOrder === undefined ? {} : { dateOrder }),
    includesUncommitted: parsed.values.uncommitted !== undefined,
    mapping: {
      ...(key === undefined ? {} : { key }),
      ...(parsed.values.key !== undefined ? { key: null } : {}),
      ...(value === undefined ? {} : { value }),
      ...(parsed.values['keep-partitions'] !== undefined ? { partition: 'partition' } : {}),
      ...(parsed.values['new-timestamps'] !== undefined ? { timestamp: null } : {}),
    },
  };
}

const keepRecord = (record: RecordToProduce): RecordToProduce => record;

/** Returns a function that applies --key, --header and --partition to a record. */
function recordOverrides(parsed: ArgumentsOf<'produce'>): (record: RecordToProduce) => RecordToProduce {
  rejectCombinedOptions(parsed, 'key', 'key-column');
  const keyText = parsed.values.key;
  const key = keyText === undefined ? undefined : Buffer.from(keyText);
  const partition = integerOption(parsed, 'partition');
  const headers = (parsed.values.header ?? []).map((pair) => {
    const equals = pair.indexOf('=');
    return equals < 0
      ? { key: pair, value: null }
      : { key: pair.slice(0, equals), value: Buffer.from(pair.slice(equals + 1)) };
  });
  if (key === undefined && partition === undefined && headers.length === 0) return keepRecord;
  return (record) => ({
    key: key ?? record.key,
    value: record.value,
    headers: headers.length === 0 ? record.headers : [...record.headers, ...headers],
    partition: partition ?? record.partition,
    timestamp: record.timestamp,
  });
}

function summaryText(topic: string, cluster: string, subjects: readonly string[], result: RecordWriteResult): string {
  const { written, failed, unconfirmed, left, resent, first, stoppedBy, resumeFile } = result;
  const destination = written === 1 && first !== null ? `${topic}-${first.partition} at offset ${first.offset}` : topic;
  return [
    `${plural(written, 'record')} written to ${destination} on ${cluster}`,
    ...(subjects.length === 0 ? [] : [`encoded with ${formatList(subjects)}`]),
    ...(failed === 0 ? [] : [`${formatCount(failed)} failed`]),
    ...(unconfirmed === 0 ? [] : [`${formatCount(unconfirmed)} unconfirmed, and may have been written`]),
    ...(resent === 0 ? [] : [`${formatCount(resent)} had been unconfirmed, and may now be stored twice`]),
    ...(left === 0 ? [] : [`${formatCount(left)} left`]),
    ...(stoppedBy === null ? [] : ['any later input was not sent']),
    ...(resumeFile === null
      ? []
      : [`to write only the rest, repeat the command with the same input and --resume ${resumeFile}`]),
  ].join('; ');
}
