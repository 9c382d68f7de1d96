// Turns the trials of a search into the table and the sentences that the page and the terminal share.

import { formatList, plural } from '../core/format.ts';
import { formatMeasureValue } from '../wording/measure-words.ts';
import { describeFailures } from './failures.ts';
import {
  columnOf,
  columns,
  failureCounts,
  keyOf,
  listShorterSchedules,
  type Column,
  type Schedule,
} from './schedules.ts';
import { schedulesPerColumnMax, type Search, type Trial } from './search.ts';
import { harmKinds, isQualitativeLimit, type HarmKind, type Subject } from './subject.ts';
import { isKeyOf, pauseMeasures } from '../contract/measures.ts';
import { classifyHarm, describeConsequence } from './outcome.ts';

export const harmLabels: Readonly<Record<HarmKind, string>> = {
  lost: 'Records lost',
  duplicated: 'Records duplicated',
  writes: 'Writes stop',
  reads: 'Reads or commits stop',
};
const harmVerbs: Readonly<Record<HarmKind, string>> = {
  lost: 'lose records',
  duplicated: 'duplicate records',
  writes: 'stop writes',
  reads: 'stop reads or commits',
};
export const columnLabels: Readonly<Record<Column, string>> = {
  restart: 'A planned restart',
  one: 'One failure',
  rack: 'One rack',
  two: 'Two failures',
  three: 'Known sequences of three',
};

export const needsFewerSentence = 'Fewer failures already do this.';

export type Case = { readonly schedule: Schedule; readonly measure: string; readonly sentence: string };

export type Cell = {
  readonly harm: HarmKind;
  readonly column: Column;
  /** The number of schedules that had this harm, that did not, that could not run, and that have not run. */
  readonly harmful: number;
  readonly harmless: number;
  readonly failed: number;
  readonly pending: number;
  /** The harmful schedules that need each of their failures. */
  readonly cases: readonly Case[];
  /** Whether the cell is harmful only through schedules that do the same harm without one of their failures. */
  readonly needsFewer: boolean;
  /** The counts in words, such as "none in 52 schedules". */
  readonly summary: string;
};

export const listCells = (search: Search): Cell[] =>
  harmKinds.flatMap((harm) => columns.map((column) => buildCell(search, harm, column)));

function buildCell(search: Search, harm: HarmKind, column: Column): Cell {
  const { subject } = search;
  const isTested = subject.testedHarms.includes(harm);
  const trials = search.trials.filter(({ schedule }) => isTested && columnOf(schedule) === column);
  const outcomes = new Map(search.trials.map(({ schedule, outcome }) => [keyOf(schedule), outcome]));
  const harmsOf = ({ outcome }: Trial) => outcome?.harms.filter((each) => classifyHarm(each) === harm) ?? [];
  const candidates = trials.flatMap((trial) => {
    const shorter = listShorterSchedules(trial.schedule).map((each) => outcomes.get(keyOf(each)));
    const known = shorter.flatMap((outcome) => outcome?.harms ?? []).map(({ name }) => name);
    const own = harmsOf(trial).find(({ name }) => !known.includes(name));
    return own ? { ...trial, own, isProven: shorter.every((outcome) => outcome?.problem === null) } : [];
  });
  const others = trials.filter((trial) => harmsOf(trial).length === 0);
  const counts = {
    harmful: trials.length - others.length,
    harmless: others.filter(({ outcome }) => outcome?.problem === null).length,
    failed: others.filter(({ outcome }) => typeof outcome?.problem === 'string').length,
    pending:
      others.filter(({ outcome }) => outcome === null).length +
      search.omitted.filter((each) => isTested && columnOf(each) === column).length,
  };
  return {
    harm,
    column,
    ...counts,
    cases: candidates.flatMap(({ schedule, own, isProven }) =>
      isProven
        ? {
            schedule,
            measure: own.name,
            sentence: `If ${describeFailures(subject, schedule)}, ${describeConsequence(own)}.`,
          }
        : [],
    ),
    needsFewer: counts.harmful > 0 && candidates.length === 0,
    summary: trials.length > 0 ? describeCounts(counts) : explainEmptyCell(search, harm, column),
  };
}

function describeCounts(counts: Pick<Cell, 'harmful' | 'harmless' | 'failed' | 'pending'>): string {
  const { harmful, harmless, failed, pending } = counts;
  const parts = [
    harmful + harmless > 0 && `${harmful > 0 ? `${harmful} of` : 'none in'} ${plural(harmful + harmless, 'schedule')}`,
    failed > 0 && `${failed} could not run`,
    pending > 0 && `${pending} not tried`,
  ];
  return parts.filter((part) => part !== false).join(', ');
}

function explainEmptyCell({ subject, failuresMax }: Search, harm: HarmKind, column: Column): string {
  if (failureCounts[column] > failuresMax) return 'not searched';
  if (!subject.testedHarms.includes(harm)) return 'no group to test';
  return column === 'rack' ? 'no racks to test' : 'too few replicas';
}

export const describeProgress = ({ trials }: Search): string =>
  `${trials.filter(({ outcome }) => outcome !== null).length} of ${plural(trials.length, 'schedule')} simulated`;

/** A fix is offered only once there is a harm to fix. */
export const findOfferedFix = ({ subject, trials }: Search): Subject['fix'] =>
  trials.some(({ outcome }) => outcome?.harms.length) ? subject.fix : null;

/** Returns the subject's notes, preceded by one sentence for each reason why schedules did not run. */
export function listSearchNotes({ subject, trials, omitted }: Search): string[] {
  const failed = trials.filter(({ outcome }) => typeof outcome?.problem === 'string');
  const [first] = failed;
  const notes = [
    first !== undefined &&
      `${plural(failed.length, 'schedule')} could not run to a result. In the first, ${describeFailures(subject, first.schedule)}: ${first.outcome?.problem}.`,
    omitted.length > 0 &&
      `A column has a limit of ${schedulesPerColumnMax} schedules, which left out ${omitted.length}.`,
  ];
  return [...notes.filter((note) => note !== false), ...subject.notes];
}

export type LimitResult = {
  readonly measure: string;
  readonly atMost: number;
  readonly state: 'broken' | 'kept' | 'undecided';
  readonly sentence: string;
  /** The shortest schedule that breaks the limit. */
  readonly schedule: Schedule | null;
};

export function checkLimits({ subject, trials, omitted }: Search): LimitResult[] {
  return Object.entries(subject.limits).map(([measure, atMost]) => {
    const limit = `The limit of ${formatMeasureValue(measure, atMost)} for ${measure}`;
    const valueOf = ({ outcome }: Trial) => outcome?.measures[measure] ?? null;
    const hasStop = ({ outcome }: Trial) => Object.values(outcome?.measures ?? {}).includes(Infinity);
    const [breach] = trials
      .filter((trial) => (valueOf(trial) ?? 0) > atMost)
      .sort((one, other) => one.schedule.length - other.schedule.length);
    if (breach !== undefined) {
      const value = valueOf(breach) === Infinity ? 'until a repair' : formatMeasureValue(measure, valueOf(breach));
      const includesStop = hasStop(breach) && valueOf(breach) !== Infinity && !isQualitativeLimit(measure, atMost);
      const sentence = `${limit} is broken (${value}${includesStop ? ', in a run with a stop' : ''}) if ${describeFailures(subject, breach.schedule)}.`;
      return { measure, atMost, state: 'broken', sentence, schedule: breach.schedule };
    }
    const doubt = subject.doubts[measure];
    if (doubt !== undefined)
      return {
        measure,
        atMost,
        state: 'undecided',
        sentence: `${limit} is undecided, because ${doubt}.`,
        schedule: null,
      };
    // Most measures keep growing while a client is stopped, so the time of the repair would decide them.
    const isFinal = isQualitativeLimit(measure, atMost) || isKeyOf(measure, ...pauseMeasures, 'offlineMs', 'failed');
    const kept = trials.filter(
      (trial) => valueOf(trial) !== null && trial.outcome?.problem === null && (isFinal || !hasStop(trial)),
    ).length;
    const unknown = trials.length + omitted.length - kept;
    const parts = [
      kept > 0 && `held in ${plural(kept, 'schedule')}`,
      unknown > 0 && `was not measured in ${plural(unknown, 'schedule')}`,
    ];
    const sentence = `${limit} ${formatList(parts.filter((part) => part !== false))}.`;
    return { measure, atMost, state: unknown > 0 ? 'undecided' : 'kept', sentence, schedule: null };
  });
}

/** Compares the searches before and after a fix. A harm counts as gone only if every schedule of its cell ran. */
export function describeFixEffects(before: Search, after: Search): { gains: string[]; costs: string[] } {
  const describe = (harmed: Search, spared: Search, [all, some]: readonly [string, string]): string[] => {
    const sparedCells = listCells(spared);
    const sparedOutcomes = new Map(spared.trials.map(({ schedule, outcome }) => [keyOf(schedule), outcome]));
    const changes = listCells(harmed).flatMap(({ harm, column, harmful, cases }, index) => {
      const other = sparedCells[index];
      if (harmful === 0 || !other || other.harmless === 0) return [];
      if (other.harmful + other.failed + other.pending === 0) return { harm, column, words: all };
      const isSpared = ({ schedule }: Case) => {
        const outcome = sparedOutcomes.get(keyOf(schedule));
        return outcome?.problem === null && outcome.harms.every((each) => classifyHarm(each) !== harm);
      };
      return cases.some(isSpared) ? { harm, column, words: some } : [];
    });
    return harmKinds.flatMap((harm) =>
      [all, some].flatMap((words) => {
        const own = changes.filter((each) => each.harm === harm && each.words === words);
        const where = formatList(own.map(({ column }) => columnLabels[column].toLowerCase()));
        return own.length === 0 ? [] : `With ${where}, ${words} ${harmVerbs[harm]}.`;
      }),
    );
  };
  return {
    gains: describe(before, after, ['the schedules no longer', 'some schedules no longer']),
    costs: describe(after, before, ['some schedules now', 'further schedules']),
  };
}
