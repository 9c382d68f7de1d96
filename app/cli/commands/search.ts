// `highwater search`: finds records in several topics, and shows which groups have committed past each of them.

import { setTimeout as pause } from 'node:timers/promises';
import {
  CrossTopicSearch,
  defaultHitsMax,
  type SearchHit,
  summarizeSearch,
} from '../../../main/records/common/search/cross-topic-search.ts';
import { decodedKeyAndValueText, toRawRecord } from '../../../main/records/common/decoded-parts.ts';
import { type DecodedKeyOrValue, previewBytesForWholeRecord } from '../../../main/contract/endpoints/records.ts';
import { describeUnknownReaders, findRecordReaders } from '../../../main/records/common/record-readers.ts';
import { describeFlawedRecords, findRecordFlaw } from '../../../main/records/common/undecoded-text.ts';
import { mergeDecodeFailureCounts } from '../../../main/contract/undecoded.ts';
import type { GroupView } from '../../../main/contract/views.ts';
import { formatPercent, plural } from '../../../main/core/text/format.ts';
import { formatIsoTime } from '../../../main/core/time/iso-time.ts';
import { formatRecordAsJson } from '../../../main/serde/records/record-text.ts';
import { keepUsualHeapGrowth } from '../../../main/runtime/node/idle-memory.ts';
import { commands } from '../command-table.ts';
import { createStdioConsole } from '../console.ts';
import { runBeforeTermination } from '../end-signal.ts';
import { withCluster } from '../open-cluster.ts';
import { positiveIntegerOption } from '../options.ts';
import { formatTable } from '../output/table.ts';
import { parseArguments } from '../parse-options.ts';
import { parseTime } from '../records/log-position.ts';
import { selectTarget } from '../target/select-target.ts';
import { UsageError } from '../usage.ts';

const tablePreviewBytes = 4096;
const filterLikeText =
  /\b(?:key|value|headers|offset|partition|timestamp|size)\b.*(?:[=!]=|[<>]| (?:contains|startsWith|endsWith|matches|in) )/;
const cellLengthMax = { key: 40, value: 200 };

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const parsed = parseArguments(args, commands.search);
  const [text = '', ...extraArgs] = parsed.positionals;
  const { filter: expression = '', topic: chosen = [], since } = parsed.values;
  if (extraArgs.length > 0) throw new UsageError('search takes one text; quote it, and choose topics with --topic');
  if (text === '' && expression.trim() === '') throw new UsageError('search needs a text or --filter');
  const sinceMs = since === undefined ? null : parseTime(since, Date.now());
  if (since !== undefined && sinceMs === null)
    throw new UsageError(`--since must be a date such as 2026-01-31T08:00Z or an age such as 15m, not "${since}"`);
  const hitsMax = positiveIntegerOption(parsed, 'limit') ?? defaultHitsMax;
  const isJson = parsed.values.json !== undefined;
  const previewBytes = isJson ? previewBytesForWholeRecord : tablePreviewBytes;
  const query = { topics: chosen.length === 0 ? null : chosen, text, expression, sinceMs, previewBytes };

  keepUsualHeapGrowth();
  return withCluster(selectTarget(parsed), { readOnly: true }, async ({ client, cluster, target }) => {
    const { problem } = await client.request('messages.checkExpression', { expression });
    if (problem !== null) throw new UsageError(`--filter: ${problem}`);
    let { view } = await client.request('cluster.snapshot', {});
    const search = new CrossTopicSearch(query, { request: client.request, listTopics: () => view.topics, pause });
    const controller = new AbortController();
    const onProgress = (): void => {
      const { hitCount, fraction } = search.progress();
      io.progress(`${plural(hitCount, 'match', 'matches')}, ${formatPercent(fraction)} searched`);
    };
    const searchAndPrint = async (): Promise<number> => {
      await search.run({ hitsMax, signal: controller.signal, onProgress });
      const report = search.report();
      if (report.hits.length > 0 && !controller.signal.aborted) {
        // The groups may have committed during a long search.
        await cluster.refresh();
        ({ view } = await client.request('cluster.snapshot', {}));
      }
      const { groups } = view;
      if (isJson) for (const hit of report.hits) await io.write(Buffer.from(`${formatHitAsJson(hit, groups)}\n`));
      else if (report.hits.length > 0) io.print(formatHits(report.hits, groups));
      const unknownReaders = report.hits.length === 0 ? null : describeUnknownReaders(view.external);
      const omissions = [...report.omissions, ...(unknownReaders === null ? [] : [unknownReaders])];
      io.note(`${summarizeSearch(report)}.`);
      for (const sentence of [...omissions, ...report.notes, ...describeFlawedHits(report.hits)]) io.note(sentence);
      if (report.hits.length === 0 && filterLikeText.test(text))
        io.note('The text was searched for literally. To evaluate it as an expression, pass it with --filter.');
      if (target.kind !== 'local' && query.topics === null)
        io.note('Topics and groups that this user may not describe are not included.');
      return omissions.length > 0 ? 1 : 0;
    };
    const finished = searchAndPrint();
    // Ctrl-C ends the search, but still prints its matches and the topics that remain.
    const release = runBeforeTermination(async () => {
      controller.abort();
      await finished.catch(() => undefined);
    });
    return finished.finally(release);
  });
}

function describeFlawedHits(hits: readonly SearchHit[]): readonly string[] {
  const flaws = hits.flatMap(({ message }) => findRecordFlaw(message.decoded) ?? []);
  const counts = flaws.map((reason) => ({ reason, count: 1 }));
  return mergeDecodeFailureCounts([], counts).map(describeFlawedRecords);
}

/** Formats a match as a line of `consume --json`, with its topic, transaction state and groups as further members. */
function formatHitAsJson({ topic, message }: SearchHit, groups: readonly GroupView[]): string {
  const record = formatRecordAsJson(toRawRecord(message), decodedKeyAndValueText(message));
  const context = JSON.stringify({ transaction: message.transaction, ...findRecordReaders(groups, topic, message) });
  return `{"topic":${JSON.stringify(topic)},${record.slice(1, -1)},${context.slice(1)}`;
}

function formatHits(hits: readonly SearchHit[], groups: readonly GroupView[]): string {
  const rows = hits.map(({ topic, message }) => {
    const { partition, offset, timestamp, transaction, decoded } = message;
    const { committedPast, notCommitted } = findRecordReaders(groups, topic, message);
    const mark = transaction === 'aborted' || transaction === 'open' ? `[${transaction} transaction] ` : '';
    return [
      (typeof timestamp === 'number' && timestamp >= 0 ? formatIsoTime(timestamp) : null) ?? String(timestamp),
      topic,
      String(partition),
      String(offset),
      committedPast.join(',') || '–',
      notCommitted.join(',') || '–',
      formatPart(decoded.key, cellLengthMax.key),
      mark + formatPart(decoded.value, cellLengthMax.value),
    ];
  });
  return formatTable(['time', 'topic', 'partition', 'offset', 'committed past', 'not yet', 'key', 'value'], rows);
}

function formatPart(part: DecodedKeyOrValue | null, lengthMax: number): string {
  if (part === null) return 'null';
  return part.text.length > lengthMax ? `${part.text.slice(0, lengthMax - 1)}…` : part.text;
}
