// Finds an observed state that explains why a group does not commit, so that no guess blames its handler. The caller
// passes the time.

import { isRebalancing } from '../../contract/group-status.ts';
import type { GroupJudgment, GroupView } from '../../contract/views.ts';
import { resumeMsMax } from '../../core/clients/pauses.ts';

export type StateEvidence = {
  readonly nowMs: number;
  /** Whether the group's coordinator is down, frozen or cut off. */
  readonly isCoordinatorFailing: boolean;
  /** Returns when the processes of the group's members were found to be gone, or nothing unless all of them are. */
  listExitsMs(): readonly number[];
};

/** A commit that the former coordinator accepted can be observed this long after the move. */
const lateCommitMsMax = 2000;

export class KnownStates {
  #coordinator: number | undefined;
  #committedSum: number | undefined;
  /** The latest time at which the coordinator was failing or had moved, unless the group has committed since. */
  #disruptedMs = -Infinity;

  /** Takes every judgment of the group, because a consumer can need long after a failure to find its coordinator. */
  explain(judgment: GroupJudgment, group: GroupView, evidence: StateEvidence): GroupJudgment {
    const { nowMs, isCoordinatorFailing } = evidence;
    const committedSum = group.partitions.reduce((sum, { committedOffset }) => sum + (committedOffset ?? 0), 0);
    if (isCoordinatorFailing || group.coordinator !== (this.#coordinator ?? group.coordinator))
      this.#disruptedMs = nowMs;
    else if (committedSum !== this.#committedSum && nowMs > this.#disruptedMs + lateCommitMsMax)
      this.#disruptedMs = -Infinity;
    [this.#coordinator, this.#committedSum] = [group.coordinator, committedSum];
    if (judgment.cause !== 'no-commit') return judgment;
    if (evidence.listExitsMs().length > 0) return { ...judgment, knownState: 'exited' };
    if (nowMs - this.#disruptedMs < resumeMsMax) return { ...judgment, knownState: 'lostCoordinator' };
    return isRebalancing(group.state) ? { ...judgment, knownState: 'rebalancing' } : judgment;
  }
}
