// Builds the small table that shows a design beside its fix, with one row for each kind of situation.

import { capitalize, formatList } from '../core/format.ts';
import { keepFirstOfEachKind, listFindings, mayDestroyLastCopy, stallsReplication } from './findings.ts';
import { columnOf, type Schedule } from './schedules.ts';
import type { Search } from './search.ts';
import type { HarmKind } from './subject.ts';
import type { MeasureName } from '../contract/measures.ts';

export type ComparisonCell = {
  /** `unavoidable` means that the reference design suffers all of the harm too. */
  readonly state: 'clean' | 'unavoidable' | 'avoidable' | 'unknown';
  readonly harms: readonly { readonly kind: HarmKind; readonly measure: MeasureName }[];
  readonly text: string;
};
export type ComparisonRow = {
  readonly label: string;
  readonly now: ComparisonCell;
  /** Null if the design has no fix. */
  readonly fixed: ComparisonCell | null;
};

const rowLabels = {
  restart: 'A node is down for a planned restart',
  one: 'One node fails',
  stall: 'A leader stops replicating',
  rack: 'One rack fails',
  two: 'Two failures overlap',
  three: 'Three brokers fail but keep their data',
} as const;

const recordClauses: Readonly<Partial<Record<HarmKind, string>>> = {
  lost: 'records are lost',
  skipped: 'records are skipped',
  duplicated: 'records are duplicated',
  failed: 'sends fail',
};
const pausedWork: readonly (readonly [MeasureName, string])[] = [
  ['writesUnavailableMs', 'writes'],
  ['copiesUnavailableMs', 'copiers'],
  ['readsUnavailableMs', 'reads'],
  ['commitsUnavailableMs', 'commits'],
];

function describeHarms(harms: ComparisonCell['harms']): string {
  const ofRecords = new Set(harms.flatMap(({ kind }) => recordClauses[kind] ?? []));
  const paused = pausedWork.filter(([name]) => harms.some(({ measure }) => measure === name)).map(([, work]) => work);
  const clauses = ofRecords.size > 0 ? [formatList([...ofRecords])] : [];
  if (paused.length > 0) clauses.push(`${formatList(paused)} pause`);
  return clauses.join(', and ');
}

function rowOf(schedule: Schedule): keyof typeof rowLabels | null {
  if (mayDestroyLastCopy(schedule)) return null;
  return schedule.length === 1 && stallsReplication(schedule) ? 'stall' : columnOf(schedule);
}

function buildCell(search: Search | null, row: string): ComparisonCell {
  if (search === null) return { state: 'unknown', harms: [], text: 'Not simulated' };
  const trials = search.trials.filter(({ schedule }) => rowOf(schedule) === row);
  if (trials.length === 0) return { state: 'unknown', harms: [], text: 'Does not apply' };
  const findings = listFindings(trials);
  const harms = [...new Map(findings.map(({ kind, harm: { measure } }) => [measure, { kind, measure }])).values()];
  if (findings.some(({ isAvoidable }) => isAvoidable))
    return { state: 'avoidable', harms, text: capitalize(describeHarms(harms)) };
  if (trials.some(({ outcome }) => outcome === null))
    return { state: 'unknown', harms, text: 'Not completely simulated' };
  const isPartial = search.omitted.some((schedule) => rowOf(schedule) === row);
  if (isPartial || trials.some(({ outcome }) => outcome?.problem !== null))
    return { state: 'unknown', harms, text: 'Some sequences have no result' };
  if (harms.length === 0) return { state: 'clean', harms, text: 'Nothing is lost, and clients continue' };
  return { state: 'unavoidable', harms, text: `Nothing is lost, but ${describeHarms(harms)}` };
}

/** Whether three failures do a kind of avoidable harm that fewer do not. Only then are they compared. */
export function needsThreeFailures({ trials }: Search): boolean {
  const avoidable = listFindings(trials).filter(({ isAvoidable }) => isAvoidable);
  return keepFirstOfEachKind(avoidable).some(({ schedule }) => columnOf(schedule) === 'three');
}

export function compareWithFix(search: Search, fixed: Search | null): ComparisonRow[] {
  const tried = new Set<string | null>(search.trials.map(({ schedule }) => rowOf(schedule)));
  return Object.entries(rowLabels)
    .filter(([row]) => (row === 'three' ? needsThreeFailures(search) : tried.has(row)))
    .map(([row, label]) => ({
      label,
      now: buildCell(search, row),
      fixed: search.subject.fix && buildCell(fixed, row),
    }));
}

/** Returns a sentence for each situation in which only the fixed design suffers some harm. */
export function listSimulatedCosts(rows: readonly ComparisonRow[]): string[] {
  return rows.flatMap(({ label, now, fixed }) => {
    const added = fixed?.harms.filter(({ measure }) => now.harms.every((each) => each.measure !== measure)) ?? [];
    if (added.length === 0 || now.state === 'unknown') return [];
    return `If ${label.toLowerCase()}, ${describeHarms(added)}.`;
  });
}
