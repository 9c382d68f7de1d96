// Keeps the lag monitor's state for each group. A group is briefly missing from the view if its old coordinator unloads
// it before the new one reports it, so the state outlives the group's entry in the view.

import type { GroupStatus, GroupView } from '../../contract/views.ts';
import { GroupStatusTracker } from './group-progress.ts';

export type MonitoredGroup = { progress: GroupStatusTracker; lastStatus: GroupStatus | null };

type Entry = { readonly state: MonitoredGroup; view: GroupView; listedAtMs: number; isMissing: boolean };

const missingMsMax = 5 * 60_000;

export class MonitoredGroups {
  readonly #entries = new Map<string, Entry>();

  /** Returns the state of a group that the last `update` listed. */
  get(groupId: string): MonitoredGroup | undefined {
    const entry = this.#entries.get(groupId);
    return entry?.isMissing === false ? entry.state : undefined;
  }

  /** Takes all groups of the view, and returns each with its state. */
  update(groups: readonly GroupView[], nowMs: number): (readonly [GroupView, MonitoredGroup])[] {
    const listed = new Set(groups.map(({ groupId }) => groupId));
    for (const [groupId, entry] of this.#entries) {
      if (listed.has(groupId)) continue;
      entry.isMissing = true;
      entry.state.progress.interrupt();
      if (nowMs - entry.listedAtMs > missingMsMax) this.#entries.delete(groupId);
    }
    return groups.map((view) => {
      const known = this.#entries.get(view.groupId);
      const isSame = known !== undefined && (!known.isMissing || isSameGroup(known.view, view));
      const state = isSame ? known.state : { progress: new GroupStatusTracker(), lastStatus: null };
      this.#entries.set(view.groupId, { state, view, listedAtMs: nowMs, isMissing: false });
      return [view, state];
    });
  }
}

/** A group that was deleted and created again returns on the same coordinator, with none of its former members. */
function isSameGroup(before: GroupView, now: GroupView): boolean {
  const memberIds = new Set(before.members.map(({ memberId }) => memberId));
  return before.coordinator !== now.coordinator || now.members.some(({ memberId }) => memberIds.has(memberId));
}
