// Answers in one sentence whether a design is sound. A harm is stated as soon as one trial shows it, but its absence only
// when every sequence of up to two failures has run.

import type { Finding } from './findings.ts';
import { columnOf, failureCounts, type Column, type Schedule } from './schedules.ts';
import type { Search } from './search.ts';
import type { HarmKind } from './subject.ts';
import type { LimitResult } from './limits.ts';

export type Verdict = {
  /** `weak` means that no sequence showed an avoidable harm, but a weakness is known or an expectation is not met. */
  readonly state: 'unsafe' | 'weak' | 'sound' | 'undecided';
  readonly sentence: string;
};

const causes: Readonly<Record<Column, string>> = {
  restart: 'A planned restart',
  one: 'One failure',
  rack: 'The failure of one rack',
  two: 'Two failures',
  three: 'Three failures',
};
const consequences: Readonly<Record<HarmKind, string>> = {
  lost: 'lose acknowledged records',
  skipped: 'make a group skip records',
  duplicated: 'duplicate records',
  writes: 'pause writes for as long as it lasts',
  failed: 'make sends fail',
  reads: 'pause reads or commits for as long as it lasts',
};

function describeRisk({ kind, harm }: Finding): string {
  if (harm.measure === 'copiesUnavailableMs') return 'pause a copier for as long as it lasts';
  return kind === 'lost' && harm.acks === '0' ? 'lose records' : consequences[kind];
}

function describeAbsence(failuresMax: number): string {
  if (failuresMax === failureCounts.restart) return 'No planned restart that we tried loses a record.';
  if (failuresMax === failureCounts.one) return 'No single failure that we tried loses a record.';
  return 'No two failures that we tried lose a record.';
}

type Evidence = {
  /** The worst avoidable finding. */
  readonly worst: Finding | undefined;
  readonly checksNothing: boolean;
  readonly limits: readonly LimitResult[];
  /** Whether something about the cluster had to be guessed. */
  readonly hasGuesses: boolean;
};

export function decideVerdict(search: Search, { worst, checksNothing, limits, hasGuesses }: Evidence): Verdict {
  const { subject, trials, listedCount, omitted, failuresMax } = search;
  if (worst !== undefined) {
    return { state: 'unsafe', sentence: `${causes[columnOf(worst.schedule)]} can ${describeRisk(worst)}.` };
  }
  const counts = (schedule: Schedule): boolean => columnOf(schedule) !== 'three';
  const needed = trials.slice(0, listedCount).filter(({ schedule }) => counts(schedule));
  if (needed.some(({ outcome }) => outcome === null))
    return { state: 'undecided', sentence: 'There is no verdict, because the simulation has not run to its end.' };
  if (omitted.some(counts) || needed.some(({ outcome }) => outcome?.problem !== null))
    return { state: 'undecided', sentence: 'There is no verdict, because some sequences of failures have no result.' };
  const absence = describeAbsence(failuresMax);
  if (subject.fix !== null || subject.caveats.length > 0)
    return { state: 'weak', sentence: `${absence} The design still has a known weakness, which is addressed below.` };
  if (limits.some(({ state }) => state === 'broken'))
    return { state: 'weak', sentence: `${absence} However, an expectation of the drill is not met.` };
  if (checksNothing)
    return { state: 'undecided', sentence: `${absence} However, none of the drill’s expectations could be checked.` };
  const isFinished = trials.every(({ outcome }) => outcome !== null);
  if (isFinished && limits.some(({ state }) => state === 'undecided'))
    return { state: 'undecided', sentence: `${absence} However, an expectation of the drill is undecided.` };
  const isCertain = !hasGuesses && failuresMax >= failureCounts.two && limits.every(({ state }) => state === 'kept');
  return { state: 'sound', sentence: isCertain ? `${absence} Nothing to change.` : absence };
}
