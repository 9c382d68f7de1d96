// The fetches and commits that a broker has observed since its last report. Partitions are named like `orders-0`, and
// times are monotonic. A fetch names no group, so cluster/live-state/known-consumers.ts attributes it outside the brokers.

/** The successive fetches of one partition on one connection. Fetching the same records again starts a new run. */
export type FetchRun = {
  /** Unique within one broker process. */
  readonly id: number;
  readonly connectionId: string;
  readonly clientId: string;
  readonly partition: string;
  readonly startOffset: number;
  readonly startedMs: number;
  /** The offset of the latest fetch, and the time at which it last changed. */
  readonly offset: number;
  readonly movedMs: number;
  readonly hasRecords: boolean;
  /** The offset after the last record that the broker returned. Absent if that is unknown, or it returned none. */
  readonly servedEnd?: number | undefined;
  /** The compression of the first batch that the broker returned. Absent if that batch was not compressed. */
  readonly codec?: string;
  /** The latest codec that was new to this run, with the offsets of its first record and of the fetch that received it. */
  readonly newCodec?: { readonly name: string; readonly offset: number; readonly fetchOffset: number };
  /** A run has `failed` if the broker returned an error, as for a new leader, or closed the connection itself. */
  readonly end: { readonly cause: 'disconnected' | 'rewound' | 'failed'; readonly atMs: number } | null;
};

/** A client requested a group's committed offset, as a consumer does before its first fetch. */
export type OffsetRead = {
  readonly groupId: string;
  readonly connectionId: string;
  readonly clientId: string;
  readonly partition: string;
  /** Negative if the group has no offset. */
  readonly offset: number;
  readonly atMs: number;
};

/** Successive commits with the same result. The accepted commits of members are left out. */
export type CommitSeries = {
  readonly groupId: string;
  readonly clientId: string;
  readonly partition: string;
  /** The offset of the latest commit. */
  readonly offset: number;
  /** Kafka's name of the error, or null if the commits were accepted. */
  readonly error: string | null;
  readonly isFromMember: boolean;
  readonly count: number;
  readonly firstMs: number;
  readonly lastMs: number;
};

export type ConsumerActivity = {
  readonly runs: readonly FetchRun[];
  readonly reads: readonly OffsetRead[];
  readonly commits: readonly CommitSeries[];
};

/** Appends `next` to `known` if both have the same result. */
export function extendCommitSeries(known: CommitSeries | undefined, next: CommitSeries): CommitSeries {
  return known?.error === next.error ? { ...next, count: known.count + next.count, firstMs: known.firstMs } : next;
}
