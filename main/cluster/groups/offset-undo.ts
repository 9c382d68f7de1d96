// The way back from a reset or a deletion of committed offsets that was made here. What stood there is written down first,
// and put back only while nobody has moved on from where the change left the group.

import type { OffsetChangeView } from '../../contract/group-views.ts';
import { partitionName } from '../../core/ids.ts';
import { DiskError, type Clock } from '../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import type { TopicPartition } from '../client/partition-leaders.ts';
import { ClusterError } from '../cluster-error.ts';
import type { CommittedOffsets, GroupCoordinator } from './group-coordinator.ts';
import { planUndo, withChange, type ChangedOffset, type OffsetChange } from './offset-changes.ts';

/** Where the changes outlive a restart. */
export type OffsetChangeStore = {
  read(): readonly OffsetChange[];
  write(changes: readonly OffsetChange[]): void;
};

type OffsetUndoOptions = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly coordinator: GroupCoordinator;
  readonly memory: OffsetChangeStore;
  membersOf(groupId: string): Promise<number>;
};

/** So long it is said why a change can't be taken back. Afterwards it is no news that a group has gone on. */
const explainedForMs = 3_600_000;

export class OffsetUndo {
  readonly #options: OffsetUndoOptions;
  #changes: readonly OffsetChange[] | null = null;

  constructor(options: OffsetUndoOptions) {
    this.#options = options;
  }

  /**
   * Before anything is changed: an answer may be lost, and the change made all the same. `rows`: what is committed instead;
   * without them, all of `committed` is deleted. Gives the number of the change.
   */
  remember(
    groupId: string,
    kind: OffsetChange['kind'],
    committed: CommittedOffsets,
    rows: readonly (TopicPartition & { readonly after: number | null })[] = deleted(committed),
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
    // Never that of one which was taken back: a page may still offer to undo it.
    const number = Math.max((changes.at(-1)?.number ?? 0) + 1, clock.wallMs());
    const { clusterId } = client;
    if (offsets.length > 0) {
      this.#write(withChange(changes, { number, clusterId, groupId, wallMs: clock.wallMs(), kind, offsets }));
    }
    return number;
  }

  /** What brokers refused was not changed. `errors`: their codes, in the order of the change's offsets. */
  answered(number: number, errors: readonly number[]): void {
    if (errors.every((errorCode) => errorCode === ErrorCode.NONE)) return;
    const made = (change: OffsetChange): readonly ChangedOffset[] =>
      change.offsets.filter((_, index) => errors[index] === ErrorCode.NONE);
    const changes = this.#read().map((each) => (each.number === number ? { ...each, offsets: [...made(each)] } : each));
    this.#write(changes.filter(({ offsets }) => offsets.length > 0));
  }

  forget(number: number): void {
    this.#write(this.#read().filter((each) => each.number !== number));
  }

  /** The newest that can be taken back, or else the newest with the reason why not; null: there is none. */
  async last(groupId: string): Promise<OffsetChangeView | null> {
    if (!this.#read().some((each) => each.groupId === groupId)) return null;
    const committed = await this.#options.coordinator.committed(groupId);
    const members = await this.#membersOf(groupId);
    const views = this.#of(groupId)
      .toReversed()
      .flatMap((change): OffsetChangeView[] => {
        const { offsets, problem } = this.#planUndo(change, committed, members);
        const { number, kind, wallMs } = change;
        const isOld = this.#options.clock.wallMs() - wallMs > explainedForMs;
        if (offsets.length === 0 || (problem !== null && isOld)) return [];
        return [{ number, kind, wallMs, partitions: offsets.length, problem: problem?.message ?? null }];
      });
    return views.find(({ problem }) => problem === null) ?? views[0] ?? null;
  }

  /** Throws ClusterError when the group has moved on or has members, or when a broker refuses. */
  async undo(groupId: string, number: number): Promise<{ readonly partitions: number }> {
    const { coordinator } = this.#options;
    const committed = await coordinator.committed(groupId);
    const members = await this.#membersOf(groupId);
    const change = this.#of(groupId).find((each) => each.number === number);
    if (change === undefined) {
      throw new ClusterError('NOTHING_TO_UNDO', `The old offsets of group ${groupId} are no longer kept.`);
    }
    const { offsets, problem } = this.#planUndo(change, committed, members);
    if (problem !== null) throw problem;
    const back = offsets.flatMap(({ topic, partition, before }) => (before ? [{ topic, partition, ...before }] : []));
    const errors = back.length === 0 ? [] : await coordinator.commit(groupId, back);
    // One that a broker refused is put back by the next attempt; the others stand already.
    requirePutBack(groupId, errors);
    const none = offsets.filter(({ before }) => before === null);
    if (none.length > 0) requirePutBack(groupId, await coordinator.deleteOffsets(groupId, none));
    this.forget(number);
    return { partitions: offsets.length };
  }

  #planUndo(
    change: OffsetChange,
    committed: CommittedOffsets,
    members: number,
  ): { readonly offsets: readonly ChangedOffset[]; readonly problem: ClusterError | null } {
    const { groupId } = change;
    const { offsets, moved } = planUndo(
      change,
      (topic, partition) => committed.get(topic)?.get(partition) ?? null,
      (topic) => this.#options.client.topic(topic)?.topicId ?? null,
    );
    if (moved !== null) return { offsets, problem: hasMovedOn(groupId, change.kind, moved.offset, moved.now) };
    if (members > 0)
      return { offsets, problem: hasMembers(groupId, members === 1 ? 'a member' : `${members} members`) };
    return { offsets, problem: null };
  }

  /** A deleted group has none. */
  async #membersOf(groupId: string): Promise<number> {
    try {
      return await this.#options.membersOf(groupId);
    } catch (error) {
      if (error instanceof ClusterError && error.code === 'GROUP_ID_NOT_FOUND') return 0;
      throw error;
    }
  }

  /** Of the cluster that answers: the address of a connection may lead to another one since. */
  #of(groupId: string): readonly OffsetChange[] {
    const { clusterId } = this.#options.client;
    return this.#read().filter((each) => each.groupId === groupId && each.clusterId === clusterId);
  }

  #read(): readonly OffsetChange[] {
    this.#changes ??= this.#stored();
    return this.#changes;
  }

  /** A damaged file keeps nobody from changing offsets: the next change writes it anew. */
  #stored(): readonly OffsetChange[] {
    try {
      return this.#options.memory.read();
    } catch (error) {
      if (error instanceof ClusterError) return [];
      throw error;
    }
  }

  /** A full disk keeps nobody from changing offsets either: then the way back ends with the app. */
  #write(changes: readonly OffsetChange[]): void {
    this.#changes = changes;
    try {
      this.#options.memory.write(changes);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
    }
  }
}

function deleted(committed: CommittedOffsets): readonly (TopicPartition & { readonly after: null })[] {
  return [...committed.values()].flatMap((ofTopic) =>
    [...ofTopic.values()].map(({ topic, partition }) => ({ topic, partition, after: null })),
  );
}

/** Between the question and the change a member may have joined. */
function requirePutBack(groupId: string, errors: readonly number[]): void {
  const refused = errors.filter((errorCode) => errorCode !== ErrorCode.NONE);
  const [first] = refused;
  if (first === undefined) return;
  if (first === ErrorCode.UNKNOWN_MEMBER_ID || first === ErrorCode.NON_EMPTY_GROUP) {
    throw hasMembers(groupId, 'a member');
  }
  const name = errorName(first);
  throw new ClusterError(name, `${refused.length} of ${errors.length} old offsets were refused: ${name}`, 'try again');
}

function hasMembers(groupId: string, members: string): ClusterError {
  return new ClusterError(
    'NON_EMPTY_GROUP',
    `Group ${groupId} has ${members} again: its old offsets can only be put back while it has none.`,
    'stop its members, then undo',
  );
}

function hasMovedOn(
  groupId: string,
  kind: OffsetChange['kind'],
  { topic, partition, after }: ChangedOffset,
  now: number | null,
): ClusterError {
  const name = partitionName(topic, partition);
  const place = (offset: number | null): string => (offset === null ? 'without an offset' : `at offset ${offset}`);
  return new ClusterError(
    'GROUP_MOVED_ON',
    `Group ${groupId} has moved on: the ${kind} left ${name} ${place(after)}, and now it is ${place(now)}.`,
    'reset it to where it should go on',
  );
}
