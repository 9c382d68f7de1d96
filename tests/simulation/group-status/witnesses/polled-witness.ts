// Compares the causes that a connection names for a group with the mistakes that the workload really made.

import type { GroupTrouble } from '../../../../main/contract/group-trouble.ts';
import type { GroupView } from '../../../../main/contract/views.ts';
import { pollMs } from './witness.ts';
import { churnMs, findNextRecord, isDuring, type Group, type Period, type Workload } from '../workload.ts';

export type CauseStatement = {
  readonly cause: string | undefined;
  readonly diagnosis: string | undefined;
  /** The number of joins in the last minute that the diagnosis states as a lower bound. */
  readonly joins: number;
  readonly isHeldBack: boolean;
  /** The cause on the group's card, and the time for which the whole group is stated to have made no commit. */
  readonly trouble: GroupTrouble['kind'] | undefined;
  readonly silenceMs: number;
  /** Whether the explanation offers a hung handler, or commits that are switched off. */
  readonly offersHang: boolean;
  readonly offersNoCommits: boolean;
};
export type CauseSample = CauseStatement & {
  readonly group: Group;
  readonly workload: Workload;
  /** The member that the status names. */
  readonly memberId: string | null | undefined;
};

/** A cause needs a wait of 10 s, can be read 10 s later, must last 3 s, and is published a few polls after that. */
const holdDelayMs = 23_000 + 5 * pollMs;

export function toCauseStatement(
  { judgment, diagnosis, trouble }: Partial<GroupView>,
  explanation: string,
  nowMs: number,
): CauseStatement {
  const isSilent = (trouble?.kind === 'noCommit' || trouble?.kind === 'lateCommit') && trouble.partition === undefined;
  return {
    trouble: trouble?.kind,
    silenceMs: isSilent ? nowMs - trouble.sinceMs : 0,
    cause: judgment?.cause,
    diagnosis: diagnosis?.cause,
    joins: Number(/at least (\d+) members joined/.exec(diagnosis?.sentence ?? '')?.[1] ?? 0),
    isHeldBack: judgment?.isHeldBack === true,
    offersHang: explanation.includes('may be hung'),
    offersNoCommits: explanation.includes('switched off'),
  };
}

const isFullyVisible = ({ workload, group }: CauseSample): boolean =>
  workload.outage === null && workload.hiddenTopic === null && workload.nowMs < group.leavesAtMs;

function periodOf({ workload, group }: CauseSample, kind: string): Period | undefined {
  const mistake = workload.mistakes.get(group);
  return mistake?.kind === kind ? mistake : undefined;
}

/** Whether a transaction held the group's offsets, or stayed open in one of its logs, within the last `withinMs`. */
export function hadTransaction(sample: CauseSample, withinMs: number): boolean {
  const { workload, group } = sample;
  return [periodOf(sample, 'held-offsets'), ...group.cursors.map(({ log }) => workload.openTransactions.get(log))].some(
    (period) => period !== undefined && workload.nowMs >= period.fromMs && workload.nowMs <= period.toMs + withinMs,
  );
}

/** Whether a transaction has left a member with a record that it cannot commit for long enough to be found. */
export function isLongHeld(sample: CauseSample): boolean {
  const { workload, group } = sample;
  const sinceMs = workload.nowMs - holdDelayMs;
  const isLong = (period: Period | undefined): boolean => isDuring(period, sinceMs) && isDuring(period, workload.nowMs);
  if (!isFullyVisible(sample) || periodOf(sample, 'churn') !== undefined) return false;
  return group.cursors.some((cursor) => {
    const { log, committed, assignedAtMs } = cursor;
    if (committed === null || assignedAtMs > sinceMs || workload.committedAtMs(cursor) > sinceMs) return false;
    const next = findNextRecord(log, committed);
    if ((log.entries[next]?.atMs ?? Infinity) > sinceMs) return false;
    return (
      isLong(periodOf(sample, 'held-offsets')) ||
      (isLong(workload.openTransactions.get(log)) && next === log.stableOffset)
    );
  });
}

export function isLongChurning(sample: CauseSample): boolean {
  const [period, { nowMs }] = [periodOf(sample, 'churn'), sample.workload];
  return isFullyVisible(sample) && isDuring(period, nowMs) && isDuring(period, nowMs - 30_000);
}

function countRecentJoins(sample: CauseSample): number {
  const { fromMs = Infinity, toMs = Infinity } = periodOf(sample, 'churn') ?? {};
  const { nowMs } = sample.workload;
  let count = 0;
  // A join is seen at the next poll that can read the group, and its diagnosis stays until the poll after that.
  const earliestMs = sample.workload.outage === null ? nowMs - 60_000 - 2 * pollMs : 0;
  for (let atMs = fromMs; atMs <= Math.min(nowMs, toMs); atMs += churnMs) count += Number(atMs >= earliestMs);
  return count * sample.group.members.length;
}

/** Whether the named member has advanced an offset while it could be observed. */
export function hasCommitted(sample: CauseSample): boolean {
  const { workload, group, memberId } = sample;
  if (!isFullyVisible(sample) || periodOf(sample, 'churn') !== undefined) return false;
  return group.cursors.some((cursor) => {
    const atMs = workload.committedAtMs(cursor);
    const isObserved = atMs > cursor.assignedAtMs + 2 * pollMs && atMs < workload.nowMs - 2 * pollMs;
    return cursor.member.id === memberId && isObserved;
  });
}

/** Each rule returns the details of a violation, or false. */
export const causeRules = {
  'false transaction': (sample) =>
    ((sample.diagnosis === 'transaction' && !hadTransaction(sample, 3 * pollMs)) ||
      (sample.isHeldBack && !hadTransaction(sample, 15_000 + 3 * pollMs))) &&
    'no transaction has stayed open',
  'false trouble': (sample) =>
    (sample.trouble === 'heldByTransaction' &&
      !hadTransaction(sample, 15_000 + 3 * pollMs) &&
      'no transaction stayed open') ||
    (/^(exited|disconnected|timedOut|left)$/.test(sample.trouble ?? '') && 'a poll cannot show how a member went away'),
  'commit during a stated silence': (sample) => {
    const { workload, group, silenceMs } = sample;
    // A commit appears with the next poll, or the one after it.
    const isWithin = (atMs: number): boolean =>
      atMs > workload.nowMs - silenceMs + pollMs && atMs < workload.nowMs - 2 * pollMs;
    return (
      isFullyVisible(sample) &&
      group.cursors.some((cursor) => isWithin(workload.committedAtMs(cursor))) &&
      `it committed in the last ${silenceMs} ms`
    );
  },
  'missed transaction': (sample) =>
    sample.diagnosis !== 'transaction' && isLongHeld(sample) && 'a transaction holds the group back',
  'false rebalances': (sample) =>
    sample.diagnosis === 'rebalances' &&
    !(sample.joins > 0 && sample.joins <= countRecentJoins(sample)) &&
    `${countRecentJoins(sample)} members joined, and not at least ${sample.joins}`,
  'missed rebalances': (sample) =>
    sample.diagnosis !== 'rebalances' && isLongChurning(sample) && 'members keep joining',
  'false short commits': (sample) =>
    sample.cause === 'one-short' && periodOf(sample, 'short') === undefined && 'the group commits the next offset',
  'excluded cause': (sample) =>
    (sample.offersNoCommits && hasCommitted(sample) && 'the member has committed') ||
    (sample.offersHang &&
      isLongHeld(sample) &&
      isDuring(periodOf(sample, 'held-offsets'), sample.workload.nowMs) &&
      isDuring(periodOf(sample, 'held-offsets'), sample.workload.nowMs - holdDelayMs) &&
      'a transaction holds the offsets'),
} satisfies Record<string, (sample: CauseSample) => string | false>;

export const findCauseViolations = (sample: CauseSample): { readonly kind: string; readonly detail: string }[] =>
  Object.entries(causeRules).flatMap(([kind, check]) => {
    const detail = check(sample);
    return detail === false ? [] : { kind, detail };
  });

/** Returns the group's mistake if a connection can name it, and whether the sample does. */
export function findNamedMistake(sample: CauseSample): { readonly mistake: string; readonly isNamed: boolean } | null {
  if (isLongHeld(sample)) {
    const mistake = isDuring(periodOf(sample, 'held-offsets'), sample.workload.nowMs)
      ? 'held offsets'
      : 'open transaction';
    return { mistake, isNamed: sample.diagnosis === 'transaction' };
  }
  if (isLongChurning(sample)) return { mistake: 'changing members', isNamed: sample.diagnosis === 'rebalances' };
  if (periodOf(sample, 'short') === undefined || !isFullyVisible(sample)) return null;
  return { mistake: 'short commits', isNamed: sample.cause === 'one-short' || sample.cause === 'last-record' };
}
