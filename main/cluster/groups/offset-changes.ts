// Changes of committed offsets that were made here, with what stood there before: enough to put it back exactly. Pure.

import * as v from 'valibot';
import type { CommittedOffset } from './committed-offsets.ts';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const changedOffset = v.object({
  topic: v.string(),
  topicId: v.string(),
  partition: count,
  /** Null: nothing was committed. */
  before: v.nullable(
    v.object({ committedOffset: count, committedLeaderEpoch: v.pipe(v.number(), v.integer()), metadata: v.string() }),
  ),
  /** Null: it was deleted. */
  after: v.nullable(count),
});

const offsetChange = v.object({
  number: count,
  clusterId: v.nullable(v.string()),
  groupId: v.string(),
  wallMs: count,
  kind: v.picklist(['reset', 'deletion']),
  offsets: v.array(changedOffset),
});

/** As a cluster's directory keeps them, the oldest first. */
export const offsetChangesSchema = v.array(offsetChange);

export type ChangedOffset = Readonly<v.InferOutput<typeof changedOffset>>;
export type OffsetChange = Readonly<v.InferOutput<typeof offsetChange>>;

const changesMax = 100;
const offsetsMax = 20_000;

/** Without the oldest, where there are too many. The newest stays however large it is. */
export function withChange(changes: readonly OffsetChange[], change: OffsetChange): readonly OffsetChange[] {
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
  /** What has to be put back; without what already stands as it did. */
  readonly offsets: readonly ChangedOffset[];
  /** A partition that somebody has moved since, and where it stands now; null: none. */
  readonly moved: { readonly offset: ChangedOffset; readonly now: number | null } | null;
};

/** `topicIdOf`: null for a topic that is gone. Its offsets went with it, also when another has its name now. */
export function planUndo(
  { offsets }: OffsetChange,
  committedAt: (topic: string, partition: number) => CommittedOffset | null,
  topicIdOf: (topic: string) => string | null,
): UndoPlan {
  const left = offsets.filter(({ topic, topicId, partition, before }) => {
    return topicIdOf(topic) === topicId && !isAs(committedAt(topic, partition), before);
  });
  const standing = left.map((offset) => ({
    offset,
    now: committedAt(offset.topic, offset.partition)?.committedOffset ?? null,
  }));
  return { offsets: left, moved: standing.find(({ offset, now }) => now !== offset.after) ?? null };
}

function isAs(now: CommittedOffset | null, before: ChangedOffset['before']): boolean {
  if (now === null || before === null) return now === before;
  return (
    now.committedOffset === before.committedOffset &&
    now.committedLeaderEpoch === before.committedLeaderEpoch &&
    now.metadata === before.metadata
  );
}
