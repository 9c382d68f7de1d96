// Types for group details, for offset resets, and for undoing offset changes.

export type GroupMemberDetail = {
  readonly memberId: string;
  /** `group.instance.id` of a static member. */
  readonly instanceId: string | null;
  /** Set if a static member of the consumer protocol (KIP-848) has closed, and keeps its partitions for its successor. */
  readonly isAway?: true;
  readonly clientId: string;
  readonly host: string;
  readonly topics: readonly string[];
  /** The regular expression to which a member subscribes. Only the consumer protocol (KIP-848) reports it. */
  readonly pattern?: string;
  readonly assignment: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
};

/**
 * The result of DescribeGroups or, for the newer protocols, ConsumerGroupDescribe, ShareGroupDescribe or
 * StreamsGroupDescribe.
 */
export type GroupDetail = {
  readonly groupId: string;
  readonly type: 'classic' | 'consumer' | 'share' | 'streams';
  readonly state: string;
  readonly protocolType: string;
  /** The assignor, or the protocol name of a classic group that is not a consumer group. Empty if none is reported. */
  readonly protocol: string;
  readonly coordinator: number;
  readonly members: readonly GroupMemberDetail[];
  /** True if `members` is empty only because the group uses a topic that the login may not describe. */
  readonly areMembersHidden?: boolean;
};

export type OffsetResetRow = {
  readonly topic: string;
  readonly partition: number;
  /** The current committed offset, or null if there is none. */
  readonly before: number | null;
  readonly after: number;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  /** The number of offsets that the reset skips. Without a committed offset, they are counted from the log start. */
  readonly skipped: number;
  /** The number of offsets that will be consumed again. */
  readonly readAgain: number;
};

export type OffsetResetPlan = {
  readonly rows: readonly OffsetResetRow[];
  readonly skipped: number;
  readonly readAgain: number;
  /**
   * Why the group's offsets cannot be reset now, for example because it has active members. Null if the group's state
   * allows a reset.
   */
  readonly blocked: string | null;
  /** The number of members that the reset first removes, because the processes of all of them have exited. */
  readonly exitedMembers?: number;
};

export type OffsetResetResult = {
  readonly rows: readonly (OffsetResetRow & {
    /** Kafka's error name, or null if the offset was committed. */
    readonly error: string | null;
  })[];
};

/** An offset change made through Highwater, and whether it can be undone. */
export type OffsetChangeView = {
  readonly number: number;
  readonly kind: 'reset' | 'deletion';
  readonly wallMs: number;
  /** Number of partitions whose offsets an undo would restore. */
  readonly partitions: number;
  /** Why the change cannot be undone, or null if it can. */
  readonly problem: string | null;
};

export const groupsPerDeleteRequestMax = 10_000;

/** A group whose deletion was refused, or was not confirmed by its coordinator. */
export type RefusedGroup = { readonly groupId: string; readonly code: string; readonly message: string };
