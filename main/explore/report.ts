// Collects everything that the page and the terminal show about a search, in their order. A report is plain JSON, so the
// page can save it.

import { formatList } from '../core/format.ts';
import { compareWithFix, listSimulatedCosts, needsThreeFailures, type ComparisonRow } from './comparison.ts';
import { keepFirstOfEachKind, listFindings, type Finding } from './findings.ts';
import { checkLimits, type LimitResult } from './limits.ts';
import { columnOf, columns, failureCounts, type Column } from './schedules.ts';
import type { Search } from './search.ts';
import type { HarmKind, Subject } from './subject.ts';
import { describeCase, describeProgress, explainGaps, listCells, type Case, type Cell } from './table.ts';
import { decideVerdict, type Verdict } from './verdict.ts';

export const unavoidableHeading = 'Even three replicas in three racks on Kafka 4.3 do not prevent this';

export type ReportedCase = Case & { readonly harm: HarmKind };

export type SearchReport = {
  readonly subject: Subject;
  readonly verdict: Verdict;
  /** The shortest sequence for each kind of harm that a better design prevents. The first one proves the verdict. */
  readonly warnings: readonly ReportedCase[];
  /** The assumptions and gaps that could change the verdict. */
  readonly caveats: readonly string[];
  readonly comparison: readonly ComparisonRow[];
  readonly costs: readonly string[];
  /** The shortest sequence for each other kind of harm. */
  readonly unavoidable: readonly ReportedCase[];
  readonly limits: readonly LimitResult[];
  /** Whether the drill has expectations, but none that a search can check. */
  readonly checksNothing: boolean;
  /** The full table, and those of its columns that have a sequence. */
  readonly cells: readonly Cell[];
  readonly columns: readonly Column[];
  readonly notes: readonly string[];
  readonly progress: string;
  readonly isComplete: boolean;
};

/** Returns the number of failures with which the fix must be searched for the comparison. */
export const chooseFixFailures = (search: Search): number =>
  needsThreeFailures(search) ? failureCounts.three : Math.min(search.failuresMax, failureCounts.two);

/** `fixed` is the search of the fix, once it has begun. `copy` has the assumptions that were made to write the drill. */
export function buildSearchReport(
  search: Search,
  fixed: Search | null = null,
  copy: Pick<Subject, 'caveats' | 'notes'> = { caveats: [], notes: [] },
): SearchReport {
  const { subject, trials, omitted } = search;
  const toCase = ({ kind, harm, schedule }: Finding): ReportedCase => ({
    harm: kind,
    schedule,
    measure: harm.name,
    sentence: describeCase(subject, schedule, harm),
  });
  const findings = listFindings(trials);
  const avoidable = keepFirstOfEachKind(findings.filter(({ isAvoidable }) => isAvoidable));
  const others = findings.filter(({ kind }) => avoidable.every((each) => each.kind !== kind));
  const limits = checkLimits(search);
  const checksNothing = limits.length === 0 && subject.ignoredMeasures.length > 0;
  const verdict = decideVerdict(search, {
    worst: avoidable[0],
    checksNothing,
    limits,
    hasGuesses: copy.caveats.length > 0,
  });
  const ignored = describeIgnored(subject);
  const comparison = compareWithFix(search, fixed);
  const knownCosts = new Set(subject.fix?.changes.flatMap(({ cost }) => cost ?? []));
  return {
    subject,
    verdict,
    warnings: avoidable.map(toCase),
    caveats: [...explainGaps(search), ...subject.caveats, ...copy.caveats, ...(checksNothing ? ignored : [])],
    comparison,
    costs: [...listSimulatedCosts(comparison), ...knownCosts],
    unavoidable: keepFirstOfEachKind(others).map(toCase),
    limits,
    checksNothing,
    cells: listCells(search),
    columns: columns.filter((column) => trials.some(({ schedule }) => columnOf(schedule) === column)),
    notes: [...subject.notes, ...copy.notes, ...(checksNothing ? [] : ignored)],
    progress: describeProgress(search),
    isComplete: omitted.length === 0 && trials.every(({ outcome }) => outcome?.problem === null),
  };
}

function describeIgnored({ ignoredMeasures }: Subject): string[] {
  if (ignoredMeasures.length === 0) return [];
  return [
    `Only expectations of 0 or { atMost: N } are checked here. These are left out: ${formatList(ignoredMeasures)}.`,
  ];
}
