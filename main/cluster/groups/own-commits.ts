// Remembers the offsets that Highwater itself has last committed for each group, in a reset or its undo. Without this,
// two resets in a row would look like a consumer without membership, whose silence afterwards counts as an incident.

import type { GroupView } from '../../contract/views.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import { partitionName } from '../../core/ids.ts';

type Commit = Pick<GroupView['partitions'][number], 'topic' | 'partition' | 'committedOffset'>;

const groupsMax = 100;

export class OwnCommits {
  readonly #unobserved = new Map<string, readonly Commit[]>();

  record(groupId: string, offsets: readonly Commit[]): void {
    setBounded(this.#unobserved, groupId, offsets, groupsMax);
  }

  /** Whether the group now has the recorded offsets. A commit is reported only once, so it hides no later one. */
  take({ groupId, partitions }: { readonly groupId: string; readonly partitions: readonly Commit[] }): boolean {
    const own = this.#unobserved.get(groupId);
    if (own === undefined) return false;
    const current = new Map(
      partitions.map((each) => [partitionName(each.topic, each.partition), each.committedOffset]),
    );
    const isObserved = own.every(
      (each) => current.get(partitionName(each.topic, each.partition)) === each.committedOffset,
    );
    return isObserved && this.#unobserved.delete(groupId);
  }
}
