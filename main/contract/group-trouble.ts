// The observed cause of a consumer group's trouble. `cluster/common/group-trouble-words.ts` words it.

/** The causes that need no further data. */
export type PlainTroubleKind =
  /** A member has closed its connections without leaving. Its process is unknown or still running. */
  | 'disconnected'
  /** Its last member was removed for missing heartbeats, and is not known to have exited. */
  | 'timedOut'
  /** Its last member has left, and its lag grows. */
  | 'left'
  /** It has no members, its lag grew recently, and its last member's departure was not observed. */
  | 'noMembers'
  /** A member has left with uncommitted records, but is still connected. */
  | 'stoppedPolling'
  | 'restarting'
  | 'repeating'
  | 'commitsRefused'
  | 'staleReplica'
  | 'unassigned'
  | 'refused'
  | 'noCoordinator'
  | 'heldByTransaction'
  | 'awaitsMember'
  | 'awaitsAssignment'
  | 'keepsRebalancing'
  | 'rebalancing';

export type GroupRates = { readonly readPerSecond: number; readonly writtenPerSecond: number };

export type GroupTroubleCause =
  | { readonly kind: PlainTroubleKind }
  /** The processes of its members are gone, and did not leave the group. `count` is present after repeated exits. */
  | { readonly kind: 'exited'; readonly count?: number }
  /**
   * Records have waited without a commit. `lateCommit` is longer than the group's usual waits, but not overdue yet.
   * `partition` is present if the group still commits in other partitions, and `rates` if it was slow until its last commit.
   */
  | { readonly kind: 'noCommit' | 'lateCommit'; readonly partition?: string; readonly rates?: GroupRates }
  /** It commits, but its lag grows. The rates count offsets, and are absent unless they show the difference. */
  | { readonly kind: 'slow'; readonly rates?: GroupRates }
  /** Records were deleted before the group read them, and the user has not dismissed that. */
  | { readonly kind: 'missedRecords'; readonly count: number; readonly isObserved: boolean }
  /** An `unwrittenTopic` has never had a record, while a topic with a similar name has. */
  | { readonly kind: 'missingTopic' | 'unwrittenTopic'; readonly topic: string };

export type GroupTrouble = GroupTroubleCause & {
  /** The monotonic time from which the cause was observed. It may have begun earlier, but not later. */
  readonly sinceMs: number;
};
