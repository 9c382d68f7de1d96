// Reads the inputs and results of a service for its history. It uses only the Kafka protocol. Each reading begins at the
// drill's start again, so no record is kept in between, and an aborted transaction cannot outdate it.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { ComparisonObstacle } from '../../contract/unanswered-inputs.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import type { Mark, Offsets, Reading, ServiceHistory } from '../promises/history.ts';
import { findFirstPosition } from '../promises/progress.ts';
import { findAccepted, hasResent, readReader, type ReaderReading, type Sources } from './build-reading.ts';
import type { ReadLog } from './link-ids.ts';
import { listLogRanges, nameRange, visitRecords, type LogRange } from './read-logs.ts';

export type ReadingRequest = Omit<Sources, 'inputs' | 'outputs' | 'markMs'> & {
  readonly client: ClusterClient;
  readonly history: ServiceHistory;
  readonly inputTopics: readonly string[];
  readonly outputTopics: readonly string[];
  /** Whether it reads any topic, including those that it writes. */
  readonly isReader: boolean;
  /** The high watermarks at the drill's start. */
  readonly startOffsets: Offsets;
  /** Only the inputs before this mark are read. */
  readonly mark: Mark;
  /** The time at which its `check` first printed ids. Those were accepted before the drill. */
  readonly firstCheckMs: number;
  readonly signal: AbortSignal;
};

export type ServiceReading = Omit<Reading, 'atMs'> &
  Partial<Pick<ReaderReading, 'findKey'>> & { readonly recordCount: number };

/** A service with more inputs and results than this has no ledger. */
const limits = { records: 500_000, bytes: 256 * 1024 * 1024 };

export const withoutLogs = (obstacle: ComparisonObstacle): ServiceReading => ({
  logs: [],
  reorderedCount: 0,
  recordCount: 0,
  obstacle,
});

/** Returns null if the records exceed the limit. `isComplete` is false if compaction has removed some. */
async function readRanges(client: ClusterClient, ranges: readonly LogRange[], signal: AbortSignal) {
  const logs: (ReadLog & { readonly isComplete: boolean })[] = [];
  const overLimit = new AbortController();
  let bytes = 0;
  for (const range of ranges) {
    const records: StoredRecord[] = [];
    const isComplete = await visitRecords(client, range, AbortSignal.any([signal, overLimit.signal]), (record) => {
      bytes += record.sizeInBytes;
      if (bytes > limits.bytes) overLimit.abort();
      else records.push(record.toRecord());
    }).catch((error: unknown) => {
      if (bytes <= limits.bytes) throw error;
      return false;
    });
    if (bytes > limits.bytes) return null;
    logs.push({ topic: range.topic, partition: range.partition, records, isComplete });
  }
  return logs;
}

/** Call this while the cluster is healthy. Throws if a request fails. */
export async function readService(request: ReadingRequest): Promise<ServiceReading> {
  const { client, history, inputTopics, outputTopics, isReader, startOffsets, mark, printed, signal } = request;
  await client.refresh([...inputTopics, ...outputTopics]);
  if (outputTopics.some((topic) => client.topic(topic) === null)) return withoutLogs('unreadable');
  const startOf = (log: LogRange): number => startOffsets[nameRange(log)] ?? 0;
  const outputLogs = await listLogRanges(client, outputTopics);
  const inputRanges = (await listLogRanges(client, inputTopics)).flatMap((log) => {
    const partition = history.partitions[nameRange(log)];
    if (partition === undefined) return [];
    const from = Math.max(log.from, findFirstPosition(partition));
    return { ...log, from, until: Math.max(from, Math.min(log.until, mark.offsets[nameRange(log)] ?? 0)) };
  });
  const ranges = [...inputRanges, ...outputLogs.map((log) => ({ ...log, from: Math.max(log.from, startOf(log)) }))];
  const recordCount = ranges.reduce((sum, { from, until }) => sum + until - from, 0);
  const logs = recordCount > limits.records ? null : await readRanges(client, ranges, signal);
  if (logs === null) return withoutLogs('tooLarge');
  const sources = {
    ...request,
    markMs: mark.atMs,
    inputs: logs.slice(0, inputRanges.length),
    outputs: logs.slice(inputRanges.length),
  };
  const lacksResults = (topic: string): boolean =>
    outputLogs.some((log) => log.topic === topic && (log.from > startOf(log) || log.until < startOf(log))) ||
    sources.outputs.some((log) => log.topic === topic && !log.isComplete);
  if (!isReader) {
    const base = { logs: [], reorderedCount: 0, recordCount };
    const written = history.holds.at(-1)?.written;
    if (printed === null) return { ...base, ...(written && { hasResent: hasResent(sources.outputs, written) }) };
    if (outputTopics.some(lacksResults)) return withoutLogs('unreadable');
    const accepted = await findAccepted(sources, request.firstCheckMs);
    return accepted ? { ...base, accepted } : withoutLogs('checkMatchesNothing');
  }
  if (inputRanges.length === 0) return withoutLogs('noIds');
  const reading = { ...(await readReader(sources)), recordCount };
  if (outputTopics.length === 0 && printed === null) return { ...reading, obstacle: 'noResults' };
  const sinks = reading.logs.flatMap(({ results }) => Object.keys(results));
  return sinks.some(lacksResults) ? { ...reading, obstacle: 'unreadable' } : reading;
}
