// Records fetch positions and commits for the broker's telemetry. A fetch that continues a run builds no key and no
// object, and a consumer that waits at the log end adds nothing to a report.

import {
  extendCommitSeries,
  type CommitSeries,
  type ConsumerActivity,
  type FetchRun,
  type OffsetRead,
} from '../../core/clients/consumer-activity.ts';
import { partitionName } from '../../core/ids.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { forEachBatch } from '../../wire/records/record-batch.ts';

/** The limit of each list in a report, and of the partitions that are followed on one connection. */
const entriesMax = 10_000;
/** The codecs by their id. A damaged batch can have an id that no codec has. */
const codecNames = [undefined, 'gzip', 'snappy', 'lz4', 'zstd'];

type Client = Pick<RequestContext, 'connectionId' | 'clientId'>;
type Run = { -readonly [Key in keyof FetchRun]: FetchRun[Key] };
/** `servedCodecs` has one bit for each codec id that the run has received. */
type Cursor = { readonly run: Run; servedOffset: number; servedCodecs: number };
type Connection = { readonly topics: Map<string, Map<number, Cursor>>; size: number };

export class ConsumerActivityRecorder {
  readonly #connections = new Map<string, Connection>();
  readonly #changed = new Set<Run>();
  readonly #commits = new Map<string, CommitSeries>();
  #reads: OffsetRead[] = [];
  #nextId = 0;

  noteFetch({ connectionId, clientId }: Client, topic: string, index: number, offset: number, nowMs: number): void {
    const cursor = this.#find(connectionId, topic, index);
    // A consumer that moves past the records that it has received has started again, for example at a new log end.
    const hasSought =
      cursor?.run.hasRecords === false ? offset !== cursor.run.offset : offset > (cursor?.run.servedEnd ?? Infinity);
    if (cursor?.run.end === null && !hasSought && offset >= cursor.run.offset && offset > cursor.servedOffset) {
      if (offset === cursor.run.offset) return;
      cursor.run.offset = offset;
      cursor.run.movedMs = nowMs;
      this.#changed.add(cursor.run);
      return;
    }
    const connection: Connection = this.#connections.get(connectionId) ?? { topics: new Map(), size: 0 };
    if (cursor !== undefined) this.#end(cursor.run, 'rewound', nowMs);
    if (this.#changed.size >= entriesMax || (cursor === undefined && ++connection.size > entriesMax)) return;
    const run: Run = {
      id: this.#nextId++,
      connectionId,
      clientId: clientId ?? '',
      partition: partitionName(topic, index),
      startOffset: offset,
      startedMs: nowMs,
      offset,
      movedMs: nowMs,
      hasRecords: false,
      end: null,
    };
    const cursors = connection.topics.get(topic) ?? new Map<number, Cursor>();
    connection.topics.set(topic, cursors.set(index, { run, servedOffset: -1, servedCodecs: 0 }));
    this.#connections.set(connectionId, connection);
    this.#changed.add(run);
  }

  /** Records the complete batches in the response to the latest fetch. */
  noteBatches(client: Client, topic: string, index: number, records: Uint8Array | readonly Uint8Array[]): void {
    const cursor = this.#find(client.connectionId, topic, index);
    if (cursor?.run.end !== null) return;
    const { run } = cursor;
    let servedEnd: number | undefined;
    for (const chunk of records instanceof Uint8Array ? [records] : records) {
      if (!Buffer.isBuffer(chunk)) continue;
      forEachBatch(chunk, (batch) => {
        const id = batch.compressionId;
        const name = (cursor.servedCodecs & (1 << id)) === 0 ? codecNames[id] : undefined;
        if (name !== undefined) {
          if (!run.hasRecords && servedEnd === undefined) run.codec = name;
          run.newCodec = { name, offset: Math.max(batch.baseOffset, run.offset), fetchOffset: run.offset };
          cursor.servedCodecs |= 1 << id;
        }
        servedEnd = batch.nextOffset;
      });
    }
    this.noteRecords(client, topic, index, servedEnd);
  }

  /** Records that the response to the latest fetch contained records, which end before `servedEnd`. */
  noteRecords({ connectionId }: Client, topic: string, index: number, servedEnd?: number): void {
    const cursor = this.#find(connectionId, topic, index);
    if (cursor?.run.end !== null) return;
    cursor.servedOffset = cursor.run.offset;
    if (!cursor.run.hasRecords || cursor.run.servedEnd !== servedEnd) this.#changed.add(cursor.run);
    cursor.run.servedEnd = servedEnd;
    cursor.run.hasRecords = true;
  }

  noteFetchError({ connectionId }: Client, topic: string, index: number, nowMs: number): void {
    const run = this.#find(connectionId, topic, index)?.run;
    if (run === undefined) return;
    this.#end(run, 'failed', nowMs);
    // A run whose first fetch failed has no position, so it is not reported.
    if (run.startedMs === nowMs) this.#changed.delete(run);
  }

  noteOffsetRead(read: OffsetRead): void {
    if (this.#reads.length < entriesMax) this.#reads.push(read);
  }

  noteCommit(commit: Omit<CommitSeries, 'count' | 'firstMs' | 'lastMs'>, nowMs: number): void {
    const key = `${commit.partition} ${commit.groupId}`;
    const series = extendCommitSeries(this.#commits.get(key), { ...commit, count: 1, firstMs: nowMs, lastMs: nowMs });
    setBounded(this.#commits, key, series, entriesMax);
  }

  connectionClosed(connectionId: string, nowMs: number, isClosedByClient = true): void {
    for (const cursors of this.#connections.get(connectionId)?.topics.values() ?? [])
      for (const { run } of cursors.values()) this.#end(run, isClosedByClient ? 'disconnected' : 'failed', nowMs);
    this.#connections.delete(connectionId);
  }

  /** Returns the changes since the last call, or null if there are none. */
  takeReport(): ConsumerActivity | null {
    if (this.#changed.size + this.#reads.length + this.#commits.size === 0) return null;
    const runs = Array.from(this.#changed, (run) => ({ ...run }));
    const report = { runs, reads: this.#reads, commits: [...this.#commits.values()] };
    this.#changed.clear();
    this.#commits.clear();
    this.#reads = [];
    return report;
  }

  #find(connectionId: string, topic: string, index: number): Cursor | undefined {
    return this.#connections.get(connectionId)?.topics.get(topic)?.get(index);
  }

  #end(run: Run, cause: NonNullable<FetchRun['end']>['cause'], atMs: number): void {
    if (run.end !== null) return;
    run.end = { cause, atMs };
    this.#changed.add(run);
  }
}
