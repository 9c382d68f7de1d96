// Keeps a history of the offset changes made through Highwater, with the previous offsets, and plans how to undo a
// change. The module does no I/O.

import * as v from 'valibot';
import type { CommittedOffset } from './committed-offsets.ts';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const changedOffset = v.object({
  topic: v.string(),
  topicId: v.string(),
  partition: count,
  /** Null if no offset was committed before the change. */
  before: v.nullable(
    v.object({ committedOffset: count, committedLeaderEpoch: v.pipe(v.number(), v.integer()), metadata: v.string() }),
  ),
  /** Null if the change deleted the offset. */
  after: v.nullable(count),
});

const offsetChange = v.object({
  number: count,
  clusterId: v.nullable(v.string()),
  groupId: v.string(),
  wallMs: count,
  kind: v.picklist(['reset', 'deletion']),
  offsets: v.array(changedOffset),
  /** True if `offsets` covers only the topics that the login could see. */
  isPartial: v.optional(v.boolean()),
});

/** Validates the saved undo history, which lists the resets and deletions of group offsets, oldest first. */
export const offsetChangesSchema = v.array(offsetChange);

export type ChangedOffset = Readonly<v.InferOutput<typeof changedOffset>>;
export type OffsetChange = Readonly<v.InferOutput<typeof offsetChange>>;

export const changesMax = 100;
const offsetsMax = 20_000;

/**
 * Appends an offset change to the history, and drops the oldest changes beyond `changesMax` or `offsetsMax`. The new
 * change is always kept, however large it is.
 */
export function appendOffsetChange(changes: readonly OffsetChange[], change: OffsetChange): readonly OffsetChange[] {
  const kept = [change];
  let offsets = change.offsets.length;
  for (const each of changes.toReversed()) {
    offsets += each.offsets.length;
    if (kept.length === changesMax || offsets > offsetsMax) break;
    kept.unshift(each);
  }
  return kept;
}

type UndoPlan = {
  /** The offsets that the undo must restore. Offsets that are already the same as before the change are left out. */
  readonly offsets: readonly ChangedOffset[];
  /**
   * A partition that blocks the undo because its committed offset has changed again, or null if there is none. `now` is
   * the partition's current committed offset, or null if it has none.
   */
  readonly moved: { readonly offset: ChangedOffset; readonly now: number | null } | null;
};

/**
 * Determines which offsets an undo must restore. `topicIdOf` returns null for a deleted topic. The offsets of a deleted
 * topic are skipped, even if a new topic has the same name.
 */
export function planOffsetUndo(
  { offsets }: OffsetChange,
  committedAt: (topic: string, partition: number) => CommittedOffset | null,
  topicIdOf: (topic: string) => string | null,
): UndoPlan {
  const remaining = offsets.filter(({ topic, topicId, partition, before }) => {
    return topicIdOf(topic) === topicId && !isSameCommit(committedAt(topic, partition), before);
  });
  const currentOffsets = remaining.map((offset) => ({
    offset,
    now: committedAt(offset.topic, offset.partition)?.committedOffset ?? null,
  }));
  return { offsets: remaining, moved: currentOffsets.find(({ offset, now }) => now !== offset.after) ?? null };
}

function isSameCommit(now: CommittedOffset | null, before: ChangedOffset['before']): boolean {
  if (now === null || before === null) return now === before;
  return (
    now.committedOffset === before.committedOffset &&
    now.committedLeaderEpoch === before.committedLeaderEpoch &&
    now.metadata === before.metadata
  );
}
