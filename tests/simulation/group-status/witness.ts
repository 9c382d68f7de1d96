// Compares a group's status with the records that its consumers really processed.
// The delays are those of main/cluster/lag/README.md.

import type { GroupStatus } from '../../../main/contract/views.ts';
import { findNextRecord, transactionMs, type Cursor, type Group, type Workload } from './workload.ts';

export const pollMs = 2000;
const stallMs = 60_000;

export type Violation = {
  readonly kind: 'false caught-up' | 'false stalled' | 'missed stall';
  readonly detail: string;
};

/** An offset advances only after the record's transaction has ended, the record is processed, and a commit follows. */
const commitIntervalOf = ({ member, log }: Cursor): number =>
  member.commitMs + 1000 / member.perSecond + (log.isTransactional ? transactionMs : 0);

export class Witness {
  readonly #workload: Workload;
  /** The latest period in which a partition had a record beyond its commit, and no member could read it. */
  readonly #blocked = new Map<Cursor, { readonly fromMs: number; readonly toMs: number }>();
  #previousMs = 0;

  constructor(workload: Workload) {
    this.#workload = workload;
  }

  /** Call this after every tick of the workload. */
  record(): void {
    const { groups, nowMs } = this.#workload;
    for (const cursor of groups.flatMap(({ cursors }) => cursors)) {
      if (this.#workload.canRead(cursor)) continue;
      if (findNextRecord(cursor.log, cursor.committed ?? 0) === cursor.log.entries.length) continue;
      const period = this.#blocked.get(cursor);
      this.#blocked.set(cursor, { fromMs: period?.toMs === this.#previousMs ? period.fromMs : nowMs, toMs: nowMs });
    }
    this.#previousMs = nowMs;
  }

  check(group: Group, status: GroupStatus | null): Violation | null {
    if (status === 'stalled') {
      const isTrue = group.cursors.some((cursor) => this.#wasStalled(cursor));
      return isTrue ? null : { kind: 'false stalled', detail: 'no partition was blocked for a minute' };
    }
    for (const cursor of group.cursors) {
      const detail = `${cursor.log.topic}-${cursor.log.partition}`;
      if (status === 'caught-up' && this.#isBehind(group, cursor)) return { kind: 'false caught-up', detail };
      if (this.#mustBeStalled(group, cursor)) return { kind: 'missed stall', detail };
    }
    return null;
  }

  #isBehind(group: Group, cursor: Cursor): boolean {
    const { nowMs } = this.#workload;
    const { log } = cursor;
    // A group without members has no subscription, so only the topics for which it has offsets belong to it.
    const hasOffsets = group.cursors.some((each) => each.log.topic === log.topic && each.committed !== null);
    if (nowMs >= group.leavesAtMs && !hasOffsets) return false;
    const writtenMs = log.entries[findNextRecord(log, cursor.processed)]?.atMs ?? nowMs;
    const intervalMs = commitIntervalOf(cursor);
    const delayMs = nowMs < cursor.assignedAtMs ? 0 : 5000 + intervalMs + Math.max(15_000, 3 * intervalMs);
    return nowMs - writtenMs > delayMs + 3 * pollMs;
  }

  #wasStalled(cursor: Cursor): boolean {
    const period = this.#blocked.get(cursor);
    // Only commits are visible, so both ends of the period are uncertain by a commit interval.
    const delayMs = commitIntervalOf(cursor) + 3 * pollMs;
    if (period === undefined || this.#workload.nowMs - period.toMs > delayMs) return false;
    return this.#workload.nowMs - period.fromMs >= stallMs - delayMs;
  }

  /** A hung member must be reported if the observer could see everything. This keeps "unknown" from passing the test. */
  #mustBeStalled(group: Group, cursor: Cursor): boolean {
    const { nowMs, outage, hiddenTopic } = this.#workload;
    const period = this.#blocked.get(cursor);
    if (outage !== null || hiddenTopic !== null || nowMs >= group.leavesAtMs) return false;
    if (period?.toMs !== nowMs || cursor.committed === null) return false;
    const intervalMs = Math.max(...group.cursors.map(commitIntervalOf));
    return (
      nowMs - Math.max(period.fromMs, cursor.member.hangsAtMs) > Math.max(stallMs, 3 * intervalMs) + 15_000 + 3 * pollMs
    );
  }
}
