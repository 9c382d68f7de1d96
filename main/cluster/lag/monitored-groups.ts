// Keeps the lag monitor's state for each group. A group is briefly missing from the view if its old coordinator unloads
// it before the new one reports it, so the state outlives the group's entry in the view.

import type { GroupStatus, GroupView } from '../../contract/views.ts';
import { isSameReading } from '../live-state/known-groups.ts';
import { GroupIncidents } from './group-incidents.ts';
import { GroupTroubles } from './group-trouble.ts';
import { LagGrowth } from './lag-growth.ts';
import { MissedRecordCounter } from './missed-records.ts';
import { KnownStates } from './known-states.ts';
import { TransactionHold } from './transaction-hold.ts';
import { GroupStatusTracker } from './group-progress.ts';

export type MonitoredGroup = {
  progress: GroupStatusTracker;
  lastStatus: GroupStatus | null;
  readonly incidents: GroupIncidents;
  readonly hold: TransactionHold;
  readonly knownStates: KnownStates;
  readonly growth: LagGrowth;
  readonly missed: MissedRecordCounter;
  readonly troubles: GroupTroubles;
  /** Before this time, the group's assessment can change only if its view or the state of the cluster does. */
  dueMs: number;
};

type Entry = { readonly state: MonitoredGroup; view: GroupView; listedAtMs: number; isMissing: boolean };

const missingMsMax = 5 * 60_000;

export class MonitoredGroups {
  readonly #entries = new Map<string, Entry>();
  #lastReadMs = -Infinity;

  /** Returns the state of a group that the last `update` listed, ready for another observation. */
  get(groupId: string): MonitoredGroup | undefined {
    const entry = this.#entries.get(groupId);
    if (entry?.isMissing !== false) return undefined;
    entry.state.progress.skipTo(this.#lastReadMs);
    return entry.state;
  }

  /**
   * Takes all groups of the view. Returns those that are new, have changed or are due at `readMs`, each with its state.
   */
  update(groups: readonly GroupView[], nowMs: number, readMs = nowMs): (readonly [GroupView, MonitoredGroup])[] {
    const due: (readonly [GroupView, MonitoredGroup])[] = [];
    for (const view of groups) {
      const known = this.#entries.get(view.groupId);
      if (known?.isMissing === false && readMs < known.state.dueMs && isSameReading(known.view, view)) {
        known.listedAtMs = nowMs;
        continue;
      }
      const isSame = known !== undefined && (!known.isMissing || isSameGroup(known.view, view));
      const state = isSame
        ? known.state
        : {
            progress: new GroupStatusTracker(),
            incidents: new GroupIncidents(),
            hold: new TransactionHold(),
            knownStates: new KnownStates(),
            growth: new LagGrowth(),
            missed: new MissedRecordCounter(),
            troubles: new GroupTroubles(),
            lastStatus: null,
            dueMs: -Infinity,
          };
      state.progress.skipTo(this.#lastReadMs);
      this.#entries.set(view.groupId, { state, view, listedAtMs: nowMs, isMissing: false });
      due.push([view, state]);
    }
    if (this.#entries.size > groups.length) this.#markMissing(new Set(groups.map(({ groupId }) => groupId)), nowMs);
    this.#lastReadMs = readMs;
    return due;
  }

  /** Makes the given groups, or all of them, due at the next `update`. */
  wake(groupIds: Iterable<string> = this.#entries.keys()): void {
    for (const groupId of groupIds) {
      const entry = this.#entries.get(groupId);
      if (entry !== undefined) entry.state.dueMs = -Infinity;
    }
  }

  #markMissing(listed: ReadonlySet<string>, nowMs: number): void {
    for (const [groupId, entry] of this.#entries) {
      if (listed.has(groupId)) continue;
      entry.isMissing = true;
      entry.state.progress.skipTo(this.#lastReadMs);
      entry.state.progress.interrupt();
      if (nowMs - entry.listedAtMs > missingMsMax) this.#entries.delete(groupId);
    }
  }
}

/** A group that was deleted and created again returns on the same coordinator, with none of its former members. */
function isSameGroup(before: GroupView, now: GroupView): boolean {
  const memberIds = new Set(before.members.map(({ memberId }) => memberId));
  return before.coordinator !== now.coordinator || now.members.some(({ memberId }) => memberIds.has(memberId));
}
