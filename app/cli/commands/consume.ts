// `highwater consume`: prints the records of a topic, without joining a group.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import {
  accumulateTopicReadWarnings,
  describeMissingOffsets,
  noReadWarnings,
  describeMissingPaths,
  describeThrottling,
} from '../../../main/records/common/search/read-obstacles.ts';
import { describeFlawedRecords } from '../../../main/records/common/undecoded-text.ts';
import { mergeDecodeFailureCounts, type DecodeFailureCount } from '../../../main/contract/undecoded.ts';
import { formatCount, formatPercent, plural } from '../../../main/core/text/format.ts';
import { keepUsualHeapGrowth } from '../../../main/runtime/node/idle-memory.ts';
import { commands } from '../command-table.ts';
import { createStdioConsole, type CommandConsole } from '../console.ts';
import { withCluster } from '../open-cluster.ts';
import { partitionsOption, positiveIntegerOption, rejectCombinedOptions } from '../options.ts';
import { escapeControlCharacters } from '../output/terminal.ts';
import { parseArguments } from '../parse-options.ts';
import { findRangeOfLastRecords } from '../../../main/records/io/last-records.ts';
import { countOutputLines } from '../records/ambiguous-lines.ts';
import { widenForLateRecords } from '../records/late-records.ts';
import { parsePositionOption, rejectTimeGivenAsOffset, type LogPosition } from '../records/log-position.ts';
import { readRecordLines, type RecordLinesResponse, type ConsumeQuery } from '../records/read-lines.ts';
import {
  offsetsByPartition,
  resolveReadRange,
  resolveStartPositions,
  type ReadRange,
} from '../../../main/records/io/read-range.ts';
import { selectTarget } from '../target/select-target.ts';
import { UsageError } from '../usage.ts';

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const parsed = parseArguments(args, commands.consume);
  const [topic, ...extraArgs] = parsed.positionals;
  if (topic === undefined || extraArgs.length > 0) throw new UsageError('consume needs the name of one topic');
  rejectCombinedOptions(parsed, 'last', 'from');
  rejectCombinedOptions(parsed, 'last', 'until');
  rejectCombinedOptions(parsed, 'follow', 'until');
  rejectCombinedOptions(parsed, 'json', 'raw');
  const [from, until] = [parsePositionOption(parsed, 'from'), parsePositionOption(parsed, 'until')];
  if (isReversed(from, until)) throw new UsageError('--until is before --from');
  const last = positiveIntegerOption(parsed, 'last');
  const query: ConsumeQuery = {
    topic,
    partitions: partitionsOption(parsed),
    isolation: parsed.values.uncommitted !== undefined ? 'read_uncommitted' : 'read_committed',
    expression: parsed.values.filter ?? '',
    format: parsed.values.json !== undefined ? 'json' : parsed.values.raw !== undefined ? 'raw' : 'values',
    count: positiveIntegerOption(parsed, 'count') ?? null,
    follows: parsed.values.follow !== undefined,
  };
  keepUsualHeapGrowth();
  return withCluster(selectTarget(parsed), { readOnly: true, needsView: false }, async ({ client }) => {
    const { problem } = await client.request('messages.checkExpression', { expression: query.expression });
    if (problem !== null) throw new UsageError(`--filter: ${problem}`);
    if (last !== undefined) {
      const onScanned = (count: number): void =>
        io.progress(`Searching the newest records: ${formatCount(count)} read`);
      return print(client, query, await findRangeOfLastRecords(client, { ...query, count: last }, onScanned), io);
    }
    await rejectTimesGivenAsOffsets(client, query, { from, until });
    const range = await resolveReadRange(client, query, from ?? { kind: 'oldest' }, until);
    if (range.warning !== null) io.note(`highwater: ${range.warning}`);
    const fromMs = from?.kind === 'time' ? from.wallMs : null;
    const widened =
      until?.kind === 'time'
        ? await widenForLateRecords(client, query, range, { fromMs, untilMs: until.wallMs })
        : null;
    if (widened === null) return print(client, query, range, io);
    io.note(`highwater: the timestamps of ${topic} are out of order, so it is searched to its end`);
    return print(client, widened.query, widened.range, io);
  });
}

async function rejectTimesGivenAsOffsets(
  client: EngineTransport,
  { topic, partitions, isolation }: ConsumeQuery,
  positions: Readonly<Record<string, LogPosition | undefined>>,
): Promise<void> {
  for (const [option, position] of Object.entries(positions)) {
    if (position?.kind !== 'offset' || position.offset < 1e9) continue;
    const { bounds } = await resolveStartPositions(client, { topic, partitions, isolation }, { kind: 'newest' });
    rejectTimeGivenAsOffset(
      option,
      position.offset,
      bounds.map(({ endOffset }) => endOffset),
    );
  }
}

function isReversed(from: LogPosition | undefined, until: LogPosition | undefined): boolean {
  if (from?.kind === 'offset' && until?.kind === 'offset') return until.offset < from.offset;
  return from?.kind === 'time' && until?.kind === 'time' && until.wallMs < from.wallMs;
}

async function print(
  client: EngineTransport,
  query: ConsumeQuery,
  range: ReadRange,
  io: CommandConsole,
): Promise<number> {
  const report = new ReadReport(query, io);
  try {
    for await (const read of readRecordLines(client, query, range)) {
      // Escape control characters on a terminal, so that a record's content cannot control the terminal.
      const shown = io.isOutputTerminal
        ? Buffer.from(escapeControlCharacters(Buffer.from(read.lines).toString()))
        : read.lines;
      if (shown.length > 0 && !(await io.write(shown))) return 0;
      report.add(read);
      if (!query.follows)
        io.progress(`${plural(report.count, 'record')}, ${formatPercent(fractionRead(range, read))} read`);
    }
  } catch (error) {
    if (error instanceof ClusterError) report.finish();
    throw error;
  }
  return report.finish();
}

/**
 * Returns the fraction of the range's offsets that have been read. A partition that is missing from `read.positions`
 * counts as fully read.
 */
function fractionRead({ positions, until }: ReadRange, read: RecordLinesResponse): number {
  const ends = offsetsByPartition(until);
  const [all = 0, left = 0] = [positions, read.positions].map((each) =>
    each.reduce((sum, { partition, offset }) => sum + Math.max(0, (ends.get(partition) ?? offset) - offset), 0),
  );
  return 1 - left / Math.max(1, all);
}

/**
 * Collects and prints the warnings of a read, for example about records that could not be decoded. With --follow the
 * read may never end, so warnings are printed as they occur.
 */
class ReadReport {
  count = 0;
  readonly #query: ConsumeQuery;
  readonly #io: CommandConsole;
  readonly #reported = new Set<string>();
  #undecoded: readonly DecodeFailureCount[] = [];
  #flawed: readonly DecodeFailureCount[] = [];
  #readWarnings = noReadWarnings;
  #tombstones = 0;
  #hasLineBreaks = false;
  #hasBlankValues = false;
  #failed = 0;
  #failedReason: string | undefined;
  #failedLookups = 0;

  constructor(query: ConsumeQuery, io: CommandConsole) {
    this.#query = query;
    this.#io = io;
  }

  add(read: RecordLinesResponse): void {
    this.count += read.count;
    this.#undecoded = mergeDecodeFailureCounts(this.#undecoded, read.undecoded);
    this.#flawed = mergeDecodeFailureCounts(this.#flawed, read.flawed);
    this.#readWarnings = accumulateTopicReadWarnings(this.#readWarnings, read);
    this.#tombstones += read.tombstones;
    if (this.#query.format !== 'json' && !this.#io.isOutputTerminal) {
      const { lines, blank } = countOutputLines(read.lines);
      this.#hasLineBreaks ||= lines > read.count;
      this.#hasBlankValues ||= lines === read.count && blank > read.tombstones;
    }
    this.#failed += read.failed;
    this.#failedReason ??= read.failedReason;
    this.#failedLookups += read.failedLookups;
    this.#warn('throttled', describeThrottling(this.#readWarnings));
    if (!this.#query.follows) return;
    for (const { partition, message } of read.problems) {
      this.#warn(`${partition} ${message}`, `${this.#query.topic}-${partition}: ${message}; retrying`);
    }
    this.finish();
  }

  /**
   * Prints the warnings that have not been printed yet, and returns the exit code. The code is 1 if offsets disappeared
   * before they could be read, the filter failed on a record, or a schema lookup failed.
   */
  finish(): number {
    for (const { reason, count } of this.#undecoded)
      this.#warn(reason, `${plural(count, 'record')} not decoded. ${reason}`);
    for (const flawed of this.#flawed) this.#warn(flawed.reason, describeFlawedRecords(flawed));
    if (this.#tombstones > 0 && this.#query.format !== 'json') {
      this.#warn('null', `${plural(this.#tombstones, 'null value')} printed as an empty line; --json shows null`);
    }
    if (this.#hasLineBreaks)
      this.#warn(
        'lines',
        'some values contain line breaks, so there are more lines than records; --json keeps them apart',
      );
    if (this.#hasBlankValues)
      this.#warn('blank', 'some values are printed as blank lines, which produce skips; --json keeps them');
    if (this.#failed > 0) {
      this.#warn('filter', `the filter failed on ${plural(this.#failed, 'record')}: ${this.#failedReason ?? ''}`);
    }
    this.#warn('paths', describeMissingPaths(this.#readWarnings));
    const gaps = describeMissingOffsets(this.#readWarnings);
    for (const gap of gaps) this.#warn(gap, gap);
    return gaps.length + this.#failed + this.#failedLookups > 0 ? 1 : 0;
  }

  #warn(kind: string, text: string | null): void {
    if (text === null || this.#reported.has(kind)) return;
    this.#reported.add(kind);
    this.#io.note(`highwater: ${text}`);
  }
}
