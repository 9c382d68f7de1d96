// Compares a group's status with the records that its consumers really processed.
// The delays are those of main/cluster/lag/README.md.

import type { GroupStatus } from '../../../../main/contract/views.ts';
import { findNextRecord, transactionMs, type Cursor, type Group, type Period, type Workload } from '../workload.ts';

export const pollMs = 2000;
const stallMs = 60_000;

/** The status that was published for a group at the workload's current time. */
export type Sample = { readonly group: Group; readonly status: GroupStatus | null; readonly witness: Witness };

/** An offset advances only after the record's transaction has ended, the record is processed, and a commit follows. */
const commitIntervalOf = ({ member, log }: Cursor): number =>
  member.commitMs + 1000 / member.perSecond + (log.isTransactional ? transactionMs : 0);

export class Witness {
  readonly #workload: Workload;
  /** The latest period in which a partition had a record beyond its commit, and no member could read it. */
  readonly #blocked = new Map<Cursor, { readonly fromMs: number; readonly toMs: number }>();
  /** The period before that. An abort can end a stall just before a new record starts the next period. */
  readonly #blockedBefore = new Map<Cursor, Period>();
  /** The latest time at which a partition's committed offset was behind the end of its log. */
  readonly #laggedMs = new Map<Cursor, number>();
  /** The time since which a partition has had a record beyond the same committed offset. */
  readonly #waits = new Map<Cursor, { readonly committed: number | null; readonly sinceMs: number }>();
  #previousMs = 0;

  constructor(workload: Workload) {
    this.#workload = workload;
  }

  /** Call this after every tick of the workload. */
  record(): void {
    const { groups, nowMs } = this.#workload;
    for (const cursor of groups.flatMap(({ cursors }) => cursors)) {
      if ((cursor.committed ?? 0) < cursor.log.entries.length) this.#laggedMs.set(cursor, nowMs);
      const { log, committed } = cursor;
      const hasRecord = findNextRecord(log, committed ?? 0) < log.entries.length;
      if (!hasRecord) this.#waits.delete(cursor);
      else if (this.#waits.get(cursor)?.committed !== committed) this.#waits.set(cursor, { committed, sinceMs: nowMs });
      if (!hasRecord || this.#workload.canRead(cursor)) continue;
      const period = this.#blocked.get(cursor);
      if (period !== undefined && period.toMs !== this.#previousMs) this.#blockedBefore.set(cursor, period);
      this.#blocked.set(cursor, { fromMs: period?.toMs === this.#previousMs ? period.fromMs : nowMs, toMs: nowMs });
    }
    this.#previousMs = nowMs;
  }

  get nowMs(): number {
    return this.#workload.nowMs;
  }

  /** Whether an offset was behind its log's end at a time that the latest polls can have seen. */
  hadLag({ cursors }: Group): boolean {
    return cursors.some((cursor) => this.nowMs - (this.#laggedMs.get(cursor) ?? -Infinity) <= 3 * pollMs);
  }

  isBehind(group: Group, cursor: Cursor): boolean {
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

  wasStalled(cursor: Cursor): boolean {
    // One fault can follow another before the member's next commit. This case needs no tolerance.
    const waitedMs = this.nowMs - (this.#waits.get(cursor)?.sinceMs ?? Infinity);
    if (this.#blocked.get(cursor)?.toMs === this.nowMs && waitedMs >= stallMs) return true;
    // Only commits are visible, so both ends of the period are uncertain by a commit interval.
    const delayMs = commitIntervalOf(cursor) + 3 * pollMs;
    return [this.#blocked.get(cursor), this.#blockedBefore.get(cursor)].some(
      (period) =>
        period !== undefined && this.nowMs - period.toMs <= delayMs && this.nowMs - period.fromMs >= stallMs - delayMs,
    );
  }

  /** A hung member must be reported if the observer could see everything. This keeps "unknown" from passing the test. */
  mustBeStalled(group: Group, cursor: Cursor): boolean {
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

const nameOf = (cursor: Cursor | undefined): string | false =>
  cursor !== undefined && `${cursor.log.topic}-${cursor.log.partition}`;

const lagStatuses: readonly (GroupStatus | null)[] = ['catching-up', 'falling-behind', 'stopped'];

/** Each rule returns the details of a violation, or false. */
export const statusRules = {
  'false caught-up': ({ group, status, witness }) =>
    status === 'caught-up' && nameOf(group.cursors.find((cursor) => witness.isBehind(group, cursor))),
  'false stalled': ({ group, status, witness }) =>
    status === 'stalled' &&
    !group.cursors.some((cursor) => witness.wasStalled(cursor)) &&
    'no partition was blocked for a minute',
  'missed stall': ({ group, status, witness }) =>
    status !== 'stalled' && nameOf(group.cursors.find((cursor) => witness.mustBeStalled(group, cursor))),
  'false lag': ({ group, status, witness }) =>
    lagStatuses.includes(status) && !witness.hadLag(group) && 'every offset was at the end of its log',
  'false stopped': ({ group, status, witness }) =>
    status === 'stopped' && witness.nowMs < group.leavesAtMs && 'the group has members',
  'false rewound': ({ status }) => status === 'rewound' && 'no offset ever moves back',
} satisfies Record<string, (sample: Sample) => string | false>;

export const findViolations = (sample: Sample): { readonly kind: string; readonly detail: string }[] =>
  Object.entries(statusRules).flatMap(([kind, check]) => {
    const detail = check(sample);
    return detail === false ? [] : { kind, detail };
  });

/** The rules confirm that a group that catches up or falls behind has lag, but not the direction in which it changes. */
export const isUnchecked = ({ status }: Sample): boolean =>
  status === 'catching-up' || status === 'falling-behind' || status === 'reading';
