// Turns the records that a service has read and written into the part of a history that has no content.

import type { InputPlace } from '../../contract/unanswered-inputs.ts';
import { partitionName } from '../../core/ids.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import { checkSink, type Hold, type InputLog, type Reading } from '../promises/history.ts';
import {
  hasResults,
  identifyInputs,
  learnResultIds,
  listIdCandidates,
  type FindIds,
  type Identified,
  type ReadLog,
  type SelectIds,
} from './link-ids.ts';

/** All times are those of the history. */
export type Sources = {
  readonly inputs: readonly ReadLog[];
  readonly outputs: readonly ReadLog[];
  /** The times at which its `check` printed each id, or null if it has none. */
  readonly printed: ReadonlyMap<string, readonly number[]> | null;
  readonly match: string | undefined;
  readonly select: SelectIds;
  readonly dateResult: (log: ReadLog, record: StoredRecord) => number;
  /** The time of the mark, after which the results of later inputs appear. */
  readonly markMs: number;
  readonly dateTimestamp: (timestamp: number) => number;
};

type Link = {
  readonly byId: ReadonlyMap<string, Identified>;
  readonly sinks: ReadonlyMap<string, FindIds>;
  readonly isPrinted: boolean;
};
type Results = Record<string, { readonly offsets: number[]; readonly atMs: number[] }>;

const groupByTopic = (logs: readonly ReadLog[]) => Map.groupBy(logs, ({ topic }) => topic);

/** Pairs the results of each topic with those that had appeared at the mark. A slow service may have had none by then. */
function listOutputTopics({ outputs, dateResult, markMs }: Sources) {
  return [...groupByTopic(outputs)].map(([topic, logs]) => {
    const earlier = logs.map((log) => ({
      ...log,
      records: log.records.filter((each) => dateResult(log, each) <= markMs),
    }));
    return { topic, logs, earlier: earlier.some(({ records }) => records.length > 0) ? earlier : logs };
  });
}

/** An id that the check had printed before its input was written identifies no result. */
const isStale = ({ printed, dateTimestamp }: Sources, id: string, { record }: Identified): boolean =>
  (printed?.get(id)?.[0] ?? Infinity) < dateTimestamp(record.timestamp);

/** Returns the first id of a topic that the check prints, or without a check, that results repeat. */
async function linkTopic(logs: readonly ReadLog[], sources: Sources): Promise<Link | null> {
  const { printed, match, select } = sources;
  const outputs = listOutputTopics(sources);
  let withoutCheck: Link | null = null;
  for (const path of match === undefined ? await listIdCandidates(logs, select) : [match]) {
    const byId = await identifyInputs(logs, path, select);
    if (byId === null) continue;
    for (const [id, input] of byId) if (isStale(sources, id, input)) byId.delete(id);
    const sinks = new Map<string, FindIds>();
    for (const output of outputs) {
      const findIds = await learnResultIds(output, byId, path, select);
      if (hasResults(output.logs, byId, findIds)) sinks.set(output.topic, findIds);
    }
    const isPrinted = byId.keys().some((id) => printed?.has(id));
    if (isPrinted || (printed === null && sinks.size > 0)) return { byId, sinks, isPrinted };
    if (sinks.size > 0) withoutCheck ??= { byId, sinks, isPrinted };
  }
  return withoutCheck;
}

/** Returns the results by the logs of their inputs, and counts the first results that overtook one with the same key. */
function collectResults({ byId, sinks }: Link, { outputs, printed, dateResult }: Sources) {
  const byLog = new Map<ReadLog, Results>();
  const add = ({ log, record }: Identified, sink: string, atMs: number): void => {
    const own = (byLog.getOrInsertComputed(log, () => Object.create(null) as Results)[sink] ??= {
      offsets: [],
      atMs: [],
    });
    own.offsets.push(record.offset);
    own.atMs.push(atMs);
  };
  let reorderedCount = 0;
  for (const output of outputs) {
    const [answered, latestByKey] = [new Set<Identified>(), new Map<string, number>()];
    for (const result of sinks.has(output.topic) ? output.records : [])
      for (const input of sinks
        .get(output.topic)?.(output, result)
        .flatMap((id) => byId.get(id) ?? []) ?? []) {
        add(input, output.topic, dateResult(output, result));
        if (answered.has(input) || input.record.key === null) continue;
        answered.add(input);
        const key = `${input.log.partition} ${input.record.key.toString('latin1')}`;
        if (input.record.offset < (latestByKey.get(key) ?? -1)) reorderedCount += 1;
        else latestByKey.set(key, input.record.offset);
      }
  }
  for (const [id, input] of byId) for (const atMs of printed?.get(id) ?? []) add(input, checkSink, atMs);
  return { byLog, reorderedCount };
}

export type ReaderReading = Pick<Reading, 'logs' | 'obstacle' | 'reorderedCount'> & {
  /** Returns the id of an input, or without one, its key. */
  readonly findKey: (place: InputPlace) => string | undefined;
};

export async function readReader(sources: Sources): Promise<ReaderReading> {
  const logs: InputLog[] = [];
  const ids = new Map<StoredRecord, { readonly id: string; readonly count: number }>();
  let [reorderedCount, isPrinted] = [0, false];
  for (const own of groupByTopic(sources.inputs).values()) {
    const link = await linkTopic(own, sources);
    const results = link && collectResults(link, sources);
    reorderedCount += results?.reorderedCount ?? 0;
    isPrinted ||= link?.isPrinted === true;
    for (const [id, { record, count }] of link?.byId ?? []) ids.set(record, { id, count });
    for (const log of own)
      logs.push({
        topic: log.topic,
        partition: log.partition,
        hasIds: link !== null,
        offsets: log.records.map(({ offset }) => offset),
        writtenMs: log.records.map(({ timestamp }) => sources.dateTimestamp(timestamp)),
        idCounts: log.records.map((record) => ids.get(record)?.count ?? 0),
        results: results?.byLog.get(log) ?? {},
      });
  }
  const byOffset = new Map<ReadLog, ReadonlyMap<number, StoredRecord>>();
  const findKey = ({ topic, partition, offset }: InputPlace): string | undefined => {
    const log = sources.inputs.find((each) => each.topic === topic && each.partition === partition);
    const index =
      log && byOffset.getOrInsertComputed(log, () => new Map(log.records.map((each) => [each.offset, each])));
    const record = index?.get(offset);
    return record && (ids.get(record)?.id ?? record.key?.toString());
  };
  const isUnmatched = sources.printed !== null && !isPrinted;
  return { logs, reorderedCount, findKey, ...(isUnmatched && { obstacle: 'checkMatchesNothing' }) };
}

/** Looks for each id that a writer has accepted between a time and the mark in its topics. Returns null if they have none of them. */
export async function findAccepted(sources: Sources, sinceMs: number): Promise<Reading['accepted'] | null> {
  const { match = 'key', select, dateResult, markMs } = sources;
  const printed = sources.printed ?? new Map<string, number[]>();
  const storedMs = new Map<string, number>();
  for (const output of listOutputTopics(sources)) {
    const findIds = await learnResultIds(output, printed, match, select);
    for (const log of output.logs)
      for (const record of log.records)
        for (const id of findIds(log, record)) storedMs.getOrInsert(id, dateResult(log, record));
  }
  const accepted = [...printed].flatMap(([id, [printedMs = 0]]) =>
    printedMs > sinceMs && printedMs <= markMs ? [[printedMs, storedMs.get(id) ?? null] as const] : [],
  );
  return accepted.some(([, atMs]) => atMs !== null) ? accepted : null;
}

/** Whether the newest record of a hold, which was never acknowledged, was new then, and was written again afterwards. */
export function hasResent(outputs: readonly ReadLog[], { from, until }: NonNullable<Hold['written']>): boolean {
  const endOf = ({ topic, partition }: ReadLog, offsets: typeof from): number =>
    offsets[partitionName(topic, partition)] ?? 0;
  const contentOf = ({ key, value }: StoredRecord): string =>
    JSON.stringify([key, value].map((part) => part?.toString('latin1')));
  const [newest] = outputs
    .flatMap(
      (log) => log.records.findLast(({ offset }) => offset >= endOf(log, from) && offset < endOf(log, until)) ?? [],
    )
    .sort((one, other) => other.timestamp - one.timestamp);
  const listContents = (isSelected: (log: ReadLog, offset: number) => boolean): Set<string> =>
    new Set(outputs.flatMap((log) => log.records.filter(({ offset }) => isSelected(log, offset)).map(contentOf)));
  const earlier = listContents((log, offset) => offset < endOf(log, from));
  const later = listContents((log, offset) => offset >= endOf(log, until));
  return newest !== undefined && later.has(contentOf(newest)) && !earlier.has(contentOf(newest));
}
