// Undoes offset resets and deletions made through Highwater. The old offsets are saved before the change, and are
// restored only if the affected offsets have not been modified since.

import type { OffsetChangeView } from '../../contract/group-views.ts';
import { partitionName } from '../../core/ids.ts';
import { DiskError, type Clock } from '../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import type { TopicPartition } from '../client/partition-leaders.ts';
import { ClusterError } from '../cluster-error.ts';
import type { CommittedOffsets, GroupCoordinatorClient } from './group-coordinator.ts';
import { planOffsetUndo, appendOffsetChange, type ChangedOffset, type OffsetChange } from './offset-changes.ts';
import type { OwnCommits } from './own-commits.ts';

/** Persists the history of offset changes across restarts. */
export type OffsetChangeStore = {
  read(): readonly OffsetChange[];
  write(changes: readonly OffsetChange[]): void;
};

type OffsetUndoHistoryOptions = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly coordinator: GroupCoordinatorClient;
  readonly store: OffsetChangeStore;
  readonly ownCommits?: OwnCommits;
  countMembers(groupId: string): Promise<number | null>;
};

/**
 * The maximum age at which the UI still shows an offset change whose undo is blocked. An undo is blocked, for example,
 * while the group has members.
 */
const blockedChangeShownMs = 3_600_000;

export class OffsetUndoHistory {
  readonly #options: OffsetUndoHistoryOptions;
  #changes: readonly OffsetChange[] | null = null;
  #isBatching = false;

  constructor(options: OffsetUndoHistoryOptions) {
    this.#options = options;
  }

  /**
   * Saves an offset change for a later undo, and returns the number that identifies it. Call this before sending the
   * request, because the change may take effect even if the response is lost.
   *
   * `committed` holds the old offsets and `rows` the new ones. Omit `rows` to record a deletion of all offsets in
   * `committed`.
   */
  recordChange(
    groupId: string,
    kind: OffsetChange['kind'],
    committed: CommittedOffsets,
    rows: readonly (TopicPartition & { readonly after: number | null })[] = toOffsetDeletions(committed),
  ): number {
    const { client, clock } = this.#options;
    const offsets = rows.map(({ topic, partition, after }): ChangedOffset => {
      const commit = committed.get(topic)?.get(partition);
      const before = commit && {
        committedOffset: commit.committedOffset,
        committedLeaderEpoch: commit.committedLeaderEpoch,
        metadata: commit.metadata,
      };
      return { topic, topicId: client.topic(topic)?.topicId ?? '', partition, before: before ?? null, after };
    });
    const changes = this.#read();
    // The id of this offset change. It is based on the time so that ids are not reused. Otherwise a stale Undo button
    // in the UI could undo a different change.
    const number = Math.max((changes.at(-1)?.number ?? 0) + 1, clock.wallMs());
    const { clusterId } = client;
    if (offsets.length > 0) {
      this.#write(appendOffsetChange(changes, { number, clusterId, groupId, wallMs: clock.wallMs(), kind, offsets }));
    }
    return number;
  }

  /**
   * Updates a saved change after the coordinator has responded, by removing the offsets that it rejected. `errors` has
   * one error code per offset, in order.
   */
  removeRejectedOffsets(number: number, errors: readonly number[]): void {
    if (errors.every((errorCode) => errorCode === ErrorCode.NONE)) return;
    const acceptedOffsets = (change: OffsetChange): readonly ChangedOffset[] =>
      change.offsets.filter((_, index) => errors[index] === ErrorCode.NONE);
    const changes = this.#read().map((each) =>
      each.number === number ? { ...each, offsets: [...acceptedOffsets(each)] } : each,
    );
    this.#write(changes.filter(({ offsets }) => offsets.length > 0));
  }

  /** Calls `update`, and saves all of its changes with one write. */
  batch<Result>(update: () => Result): Result {
    const before = this.#read();
    this.#isBatching = true;
    try {
      return update();
    } finally {
      this.#isBatching = false;
      if (this.#read() !== before) this.#write(this.#read());
    }
  }

  /** Notes that the change may also delete offsets that the login cannot read, which an undo cannot restore. */
  markAsPartial(number: number): void {
    this.#write(this.#read().map((each) => (each.number === number ? { ...each, isPartial: true } : each)));
  }

  removeChange(number: number): void {
    this.#write(this.#read().filter((each) => each.number !== number));
  }

  /**
   * Returns the group's newest offset change that can be undone. Falls back to a recent change whose undo is blocked,
   * with the reason in `problem`. Returns null if there is neither.
   */
  async describeLastChange(groupId: string): Promise<OffsetChangeView | null> {
    if (!this.#read().some((each) => each.groupId === groupId)) return null;
    const committed = await this.#options.coordinator.fetchCommittedOffsets(groupId);
    const members = await this.#countMembers(groupId);
    const views = this.#changesOf(groupId)
      .toReversed()
      .flatMap((change): OffsetChangeView[] => {
        const { offsets, problem } = this.#planUndo(change, committed, members);
        const { number, kind, wallMs } = change;
        const isOld = this.#options.clock.wallMs() - wallMs > blockedChangeShownMs;
        if (offsets.length === 0 || (problem !== null && isOld)) return [];
        return [{ number, kind, wallMs, partitions: offsets.length, problem: problem?.message ?? null }];
      });
    return views.find(({ problem }) => problem === null) ?? views[0] ?? null;
  }

  /**
   * Restores the offsets that the given change replaced. Throws if that is not possible, for example because the group
   * has members or its offsets have changed again.
   */
  async undo(groupId: string, number: number): Promise<{ readonly partitions: number; readonly isPartial?: boolean }> {
    const { coordinator } = this.#options;
    const committed = await coordinator.fetchCommittedOffsets(groupId);
    const members = await this.#countMembers(groupId);
    const change = this.#changesOf(groupId).find((each) => each.number === number);
    if (change === undefined) {
      throw new ClusterError('NOTHING_TO_UNDO', `The old offsets of group ${groupId} are no longer kept.`);
    }
    const { offsets, problem } = this.#planUndo(change, committed, members);
    if (problem !== null) throw problem;
    const toCommit = offsets.flatMap(({ topic, partition, before }) =>
      before ? [{ topic, partition, ...before }] : [],
    );
    this.#options.ownCommits?.record(groupId, toCommit);
    const errors = toCommit.length === 0 ? [] : await coordinator.commit(groupId, toCommit);
    // If some offsets were rejected, this throws and the change stays saved, so the user can repeat the undo to restore
    // the rest.
    requireRestored(groupId, errors);
    const toDelete = offsets.filter(({ before }) => before === null);
    if (toDelete.length > 0) requireRestored(groupId, await coordinator.deleteOffsets(groupId, toDelete));
    this.removeChange(number);
    return { partitions: offsets.length, ...(change.isPartial === true && { isPartial: true }) };
  }

  #planUndo(
    change: OffsetChange,
    committed: CommittedOffsets,
    members: number | null,
  ): { readonly offsets: readonly ChangedOffset[]; readonly problem: ClusterError | null } {
    const { groupId } = change;
    const { offsets, moved } = planOffsetUndo(
      change,
      (topic, partition) => committed.get(topic)?.get(partition) ?? null,
      (topic) => this.#options.client.topic(topic)?.topicId ?? null,
    );
    if (moved !== null) return { offsets, problem: offsetsChangedError(groupId, change.kind, moved.offset, moved.now) };
    if (members === null) return { offsets, problem: groupNotEmptyError(groupId, 'members') };
    if (members > 0)
      return { offsets, problem: groupNotEmptyError(groupId, members === 1 ? 'a member' : `${members} members`) };
    return { offsets, problem: null };
  }

  /** Returns the member count, which is 0 for a deleted group, and null if its members are hidden. */
  async #countMembers(groupId: string): Promise<number | null> {
    try {
      return await this.#options.countMembers(groupId);
    } catch (error) {
      if (error instanceof ClusterError && error.code === 'GROUP_ID_NOT_FOUND') return 0;
      throw error;
    }
  }

  /**
   * Returns the saved offset changes of a group. Changes with a different cluster id are left out, because the
   * connection's address may now lead to another cluster.
   */
  #changesOf(groupId: string): readonly OffsetChange[] {
    const { clusterId } = this.#options.client;
    return this.#read().filter((each) => each.groupId === groupId && each.clusterId === clusterId);
  }

  #read(): readonly OffsetChange[] {
    this.#changes ??= this.#loadFromStore();
    return this.#changes;
  }

  /**
   * Reads the saved offset changes. A damaged file is treated as empty, so that it cannot block an offset reset. The
   * next change overwrites it.
   */
  #loadFromStore(): readonly OffsetChange[] {
    try {
      return this.#options.store.read();
    } catch (error) {
      if (error instanceof ClusterError) return [];
      throw error;
    }
  }

  /**
   * Saves the offset changes. If the write fails, for example on a full disk, the changes stay in memory and can still
   * be undone.
   */
  #write(changes: readonly OffsetChange[]): void {
    this.#changes = changes;
    if (this.#isBatching) return;
    try {
      this.#options.store.write(changes);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
    }
  }
}

function toOffsetDeletions(committed: CommittedOffsets): readonly (TopicPartition & { readonly after: null })[] {
  return [...committed.values()].flatMap((ofTopic) =>
    [...ofTopic.values()].map(({ topic, partition }) => ({ topic, partition, after: null })),
  );
}

/**
 * Throws if the coordinator rejected any of the restored offsets, for example because a member joined the group just
 * before the commit.
 */
function requireRestored(groupId: string, errors: readonly number[]): void {
  const rejected = errors.filter((errorCode) => errorCode !== ErrorCode.NONE);
  const [first] = rejected;
  if (first === undefined) return;
  if (first === ErrorCode.UNKNOWN_MEMBER_ID || first === ErrorCode.NON_EMPTY_GROUP) {
    throw groupNotEmptyError(groupId, 'a member');
  }
  const name = errorName(first);
  throw new ClusterError(name, `${rejected.length} of ${errors.length} old offsets were refused: ${name}`, 'try again');
}

function groupNotEmptyError(groupId: string, members: string): ClusterError {
  return new ClusterError(
    'NON_EMPTY_GROUP',
    `Group ${groupId} has ${members} again: its old offsets can only be restored while it is empty.`,
    'stop its members, then undo',
  );
}

function offsetsChangedError(
  groupId: string,
  kind: OffsetChange['kind'],
  { topic, partition, after }: ChangedOffset,
  now: number | null,
): ClusterError {
  const name = partitionName(topic, partition);
  const describeOffset = (offset: number | null): string =>
    offset === null ? 'without an offset' : `at offset ${offset}`;
  return new ClusterError(
    'GROUP_MOVED_ON',
    `The offsets of group ${groupId} have changed: the ${kind} left ${name} ${describeOffset(after)}, and now it is ${describeOffset(now)}.`,
    'reset its offsets instead',
  );
}
