// The status of a consumer group, and the reason for it.

export type GroupStatus =
  | 'caught-up'
  | 'catching-up'
  | 'falling-behind'
  | 'stalled'
  | 'stopped'
  | 'rewound'
  | 'reading';

/** Whether a group's state, in the classic or the consumer protocol, is a part of a rebalance. */
export const isRebalancing = (state: string): boolean => /rebalance|assigning|reconciling/i.test(state);

/** The rule that decided a group's status, or the reason why the status is unknown. */
export type GroupStatusCause =
  | 'all-read'
  | 'keeping-up'
  | 'caught-up-where-visible'
  | 'shrinking'
  | 'growing'
  | 'overtaken'
  | 'no-commit'
  | 'disconnected'
  | 'unassigned'
  | 'rewound'
  | 'no-members'
  | 'no-membership'
  | 'restarted'
  | 'restarting'
  | 'stale-replica'
  | 'rejoining'
  | 'refetching'
  | 'left-group'
  | 'commits-refused'
  | 'commits-ended'
  | 'one-short'
  | 'last-record'
  | 'started-at-end'
  | 'fetching'
  | 'unobserved'
  | 'unknown-lag'
  | 'old-commit'
  | 'old-log-end'
  | 'old-offsets';

export type GroupJudgment = {
  /** The `Coverage` of the readings from which the status and the lag are derived. */
  readonly coverage: 'complete' | 'partial' | 'old';
  readonly cause: GroupStatusCause;
  /** The part of the group that decides its status. Absent if the cause applies to the whole group. */
  readonly subject?: {
    readonly memberId: string | null;
    /** The first few of the member's `partitionCount` deciding partitions, as `topic-partition`. */
    readonly partitions: readonly string[];
    readonly partitionCount: number;
    /** The number of other members' partitions to which the cause applies as well. */
    readonly otherPartitionCount: number;
  };
  /** The brokers' observation in the first of the subject's partitions, if it decides the status. */
  readonly observation?: {
    readonly clientId: string;
    /** The client's service, if it is known. */
    readonly service?: string;
    /** The name that the client reported in ApiVersions, if any. */
    readonly software?: string;
    /** The number of disconnects, fetches or refused commits, depending on the cause. */
    readonly count: number;
    /** The offset from which records were fetched repeatedly. */
    readonly offset?: number;
    /** The compression of the batch at that offset, if it has one. */
    readonly codec?: string;
    /** The error with which commits were refused, and whether they came from a member. */
    readonly error?: string;
    readonly isFromMember?: boolean;
    /** The broker from whose out-of-sync replica the client fetches. */
    readonly brokerId?: number;
    /** The session timeout, if the client's last member was removed for missing heartbeats. */
    readonly expiredSessionMs?: number;
    /** True if the broker has ended the client's fetches, as by exiting, so the client may no longer be connected. */
    readonly isConnectionUnknown?: boolean;
  };
  /**
   * Set if the group has no members, and a partition's last consumer disconnected at a compressed batch without committing
   * it. `offset` is the offset of its last fetch. This does not affect the status.
   */
  readonly lastFetch?: { readonly partition: string; readonly offset: number; readonly codec: string };
  /** True if the cause is `no-commit`, and an open transaction explains it. */
  readonly isHeldBack?: boolean;
  /** With the cause `no-commit`, an observed state of the group that explains it. */
  readonly knownState?: 'exited' | 'lostCoordinator' | 'rebalancing';
  /** True if `isHeldBack` assumes that the consumer reads only committed records. */
  readonly isIsolationUnknown?: boolean;
  /**
   * With the cause `no-commit`, the commits of the subject's member that were observed: `elsewhere` if it still commits in
   * other partitions, and otherwise `earlier`. Absent if there were none.
   */
  readonly observedCommits?: 'earlier' | 'elsewhere';
  /** With the cause `no-commit`, set if the brokers saw that member fetch. Otherwise it may never have received a record. */
  readonly isFetchObserved?: true;
  /** The number of offsets by which a stopped group was moved forward, as by a reset. Present until it next commits. */
  readonly skippedOffsets?: number;
  /** The topics of the group's listed partitions that the login cannot see. Absent if there are none. */
  readonly hiddenTopics?: readonly string[];
  /** Set if the reading is old while these brokers reject the login. */
  readonly brokersRejectingLogin?: readonly number[];
};

/**
 * A stall or an interruption that the group's status no longer shows. `sentence` is the most specific explanation that
 * was given at the time. `endedWallMs` is null until the group has made progress.
 */
export type GroupIncident = { readonly sentence: string; readonly endedWallMs: number | null };

/** The records that were deleted before a group read them. */
export type MissedRecords = {
  /** The number of offsets, which includes transaction markers and records that were read but never committed. */
  readonly count: number;
  /** The partitions, as `topic-partition`. */
  readonly partitions: readonly string[];
  /** False if the brokers did not report the consumer's fetches, so it may have read the records. */
  readonly isObserved: boolean;
  readonly lastWallMs: number;
};
