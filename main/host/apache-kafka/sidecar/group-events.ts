// Derives the journal's group events on Apache Kafka. The log shows when a rebalance starts, and polls show the members,
// their partitions and the end of the rebalance. A state that lasts less than one poll goes unnoticed.

import type { ObservedGroup } from '../../../cluster/live-state/cluster-report.ts';
import type { JournalEntry } from '../../../core/journal.ts';

type Rebalance = {
  readonly generation: number;
  readonly isClassic: boolean;
  readonly startedMs: number;
  isOpen: boolean;
};
type Member = ObservedGroup['members'][number];

export class GroupEventDeriver {
  readonly #record: (entry: JournalEntry) => void;
  /** The last rebalance of each group. */
  readonly #rebalances = new Map<string, Rebalance>();
  /** For each group, the partitions of each member as they were last recorded. */
  readonly #members = new Map<string, Map<string, string>>();

  constructor(record: (entry: JournalEntry) => void) {
    this.#record = record;
  }

  onRebalance(groupId: string, reason: string, rebalance: Omit<Rebalance, 'isOpen'>): void {
    this.#rebalances.set(groupId, { ...rebalance, isOpen: true });
    this.#record({ kind: 'group.rebalancing', groupId, generation: rebalance.generation, reason });
  }

  /** `polledMs` is the time at which the poll began. */
  onPoll(groups: ReadonlyMap<string, ObservedGroup>, polledMs: number): void {
    for (const groupId of this.#members.keys()) {
      if (groups.has(groupId)) continue;
      this.#members.delete(groupId);
      this.#rebalances.delete(groupId);
    }
    for (const group of groups.values()) {
      const { groupId, members, state } = group;
      const rebalance = this.#rebalances.get(groupId);
      // A group that has moved to this coordinator has members, but they did not join just now.
      if (rebalance === undefined)
        this.#members.set(groupId, new Map(members.map((each) => [each.memberId, keyOf(each)])));
      if (rebalance === undefined || rebalance.startedMs > polledMs) continue;
      this.#recordMemberChanges(group, rebalance);
      if (!rebalance.isOpen || (state !== 'Stable' && state !== 'Empty')) continue;
      rebalance.isOpen = false;
      const { generation } = rebalance;
      if (state === 'Empty') this.#record({ kind: 'group.empty', groupId, generation });
      else
        this.#record({
          kind: 'group.stable',
          groupId,
          generation,
          members: members.length,
          protocol: group.assignor || 'unknown assignor',
        });
    }
  }

  #recordMemberChanges(
    { groupId, members, state, protocolType }: ObservedGroup,
    { isClassic, generation }: Rebalance,
  ): void {
    const known = this.#members.get(groupId) ?? new Map<string, string>();
    this.#members.set(groupId, known);
    const memberIds = new Set(members.map(({ memberId }) => memberId));
    for (const memberId of known.keys()) {
      if (memberIds.has(memberId)) continue;
      known.delete(memberId);
      this.#record({ kind: 'group.memberRemoved', groupId, memberId, reason: 'it disappeared since the last poll' });
    }
    const protocol = isClassic
      ? 'classic'
      : protocolType === 'share' || protocolType === 'streams'
        ? protocolType
        : 'consumer';
    for (const member of members) {
      const { memberId, clientId } = member;
      if (!known.has(memberId)) {
        known.set(memberId, '');
        this.#record({ kind: 'group.memberJoined', groupId, memberId, clientId, protocol, replaces: null });
      }
      // Kafka describes the assignment of a classic group only while the group is stable.
      if ((isClassic && state !== 'Stable') || known.get(memberId) === keyOf(member)) continue;
      known.set(memberId, keyOf(member));
      const partitions = [...Map.groupBy(member.partitions, ({ topic }) => topic)].map(([topic, each]) => ({
        topic,
        partitions: each.map(({ partition }) => partition),
      }));
      const told = isClassic ? 'assigned' : 'reconciled';
      this.#record({ kind: 'group.memberHolds', groupId, memberId, clientId, epoch: generation, told, partitions });
    }
  }
}

const keyOf = ({ partitions }: Member): string =>
  partitions.map(({ topic, partition }) => `${topic}-${partition}`).join();
