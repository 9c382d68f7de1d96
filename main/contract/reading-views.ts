// The progress of a drill's own consumers in each partition, from which the stage draws its Consumers view.

/** The offsets from `from` up to, but not including, `to`. */
export type OffsetSpan = { readonly from: number; readonly to: number };

/**
 * The acknowledged copies of consecutive input offsets. `again` marks records that had been copied before, and `open`
 * marks a transaction whose outcome the copier has not learned yet.
 */
export type CopiedSpan = OffsetSpan & { readonly kind: 'once' | 'again' | 'open' | 'aborted' };

/** Each offset is that of the next record, and is null until it is known. Empty lists are left out. */
export type PartitionReading = {
  readonly partition: number;
  /** A crashed member remains the owner until the partition is assigned again. */
  readonly owner: string | null;
  /** The latest committed offset that the coordinator has confirmed to a member. */
  readonly committed: number | null;
  readonly fetched: number | null;
  readonly processed: number | null;
  /** The high watermark. */
  readonly end: number | null;
  /** The hot keys that the drill's producers currently write to the partition. */
  readonly hotKeys?: readonly string[];
  /** The offsets that the group has moved past without processing them. */
  readonly skipped?: readonly OffsetSpan[];
  /** The offsets that were processed more than once. */
  readonly repeated?: readonly OffsetSpan[];
  /** The offset that the owner had reached when it last crashed or froze. */
  readonly fault?: { readonly kind: 'crash' | 'freeze'; readonly offset: number };
  /** The record on which the members crash. */
  readonly poison?: { readonly offset: number; readonly crashes: number };
  /** The total time without a running owner since the group formed. Absent if it is 0. */
  readonly unownedMs?: number;
  /** A copier's output, in the order of writing. */
  readonly copies?: readonly CopiedSpan[];
  /** Set once a write outside a transaction has failed, because the output may then hold more than `copies`. */
  readonly hasUnknownCopies?: true;
};

/** A `finished` member was stopped by the end of the drill, and keeps its partitions in the reading. */
export type MemberReading = {
  readonly name: string;
  readonly state: 'running' | 'crashed' | 'hung' | 'frozen' | 'finished';
};

export type GroupReading = {
  /** The name of the topic in the cluster. */
  readonly topic: string;
  /** Only a copier has a mode. */
  readonly mode?: 'at-most-once' | 'at-least-once' | 'exactly-once';
  readonly members: readonly MemberReading[];
  readonly partitions: readonly PartitionReading[];
};
