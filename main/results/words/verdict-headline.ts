// Builds the opening of a result: one sentence, its cause, and a line for everything else that happened. Its tones show
// what happened to the clients and their data, and not whether the drill passed.

import type { DrillVerdict, PassOutcome } from '../../contract/drill-views.ts';
import {
  areClientsHealthy,
  describeIncidentOutcome,
  formatCauseOrRepair,
  incidentCauses,
  resolutionOf,
  type IncidentReport,
} from '../../contract/incident-views.ts';
import { classifyPass, listStatedHarms, passLabels, wasStopped } from './harms.ts';
import { formatDuration, capitalize } from '../../core/text/format.ts';
import type { StatusColor } from '../timeline/lane-types.ts';
import { formatMeasureLabel } from './measure-words.ts';
import { describeRehearsalOutcome } from './rehearsal-words.ts';
import { describeWatchOutcome } from './watch-words.ts';
import { isDurationKey, isKeyOf } from '../../contract/measures.ts';
import { chooseResultSubject } from '../timeline/result-subject.ts';
import { formatCheckedValue } from './claim-figures.ts';
import {
  describeLatency,
  describeLengthOnly,
  describeObservations,
  describeOtherHarms,
  describeSafeRecords,
  describeSubject,
  listKeyNotes,
  type Statement,
  toStatement,
} from './subject-words.ts';

type Clause = { readonly text: string; readonly tone: StatusColor };

type DrillResultHeadline = Statement & {
  /** A short status, such as `Passed`, `Failed`, `Found and fixed` or `As predicted`. */
  readonly status: string;
  /** The value that `status` words. Absent if a watch, a rehearsal or an incident has a status of its own. */
  readonly outcome?: PassOutcome | 'failed' | 'disturbed' | 'stopped';
  readonly others: readonly Statement[];
  /** The failed expectations. Empty if the run did not finish. */
  readonly unmet: readonly string[];
  readonly notes: readonly string[];
  /** Preformatted text that explains why the run did not finish, such as a program's last output. */
  readonly output: string | null;
};

/** The statement that a run was opened to demonstrate, and the key of its measure. */
export type ResultLead = { readonly sentence: string; readonly measure: string };

/** Splits the reason why a run could not finish from the lines that follow it, such as a program's last output. */
export function splitRunFailure(failure: string): { readonly reason: string; readonly output: string | null } {
  const [reason = '', ...output] = failure.split('\n');
  return { reason: reason.replace(/[.:;]$/, ''), output: output.length === 0 ? null : output.join('\n') };
}

/** Returns one line for each step without its intended effect, beginning with the unmatched faults. */
export function listStepRemarks({ unmatchedFaults = [], stepNotes = [] }: DrillVerdict): Omit<Statement, 'cause'>[] {
  return [
    ...unmatchedFaults.map((sentence) => ({ sentence, tone: 'lost' }) as const),
    ...stepNotes.map((sentence) => ({ sentence, tone: 'degraded' }) as const),
  ];
}

export const describeDisturbance = (disturbance: string): string =>
  `The run was disturbed from outside, so its result does not count: ${disturbance}`;

export function buildDrillResultHeadline(verdict: DrillVerdict, lead: ResultLead | null = null): DrillResultHeadline {
  const headline = describeOwnClients(verdict, lead);
  const { userImpact } = verdict;
  if (userImpact === undefined || userImpact.lost.most === 0) return headline;
  // A loss of the user's records matters more than anything that the drill set out to show.
  const { sentence, tone, cause, others } = headline;
  const isBad = userImpact.lost.least > 0 || tone === 'lost';
  return {
    ...headline,
    sentence: userImpact.summary,
    about: 'user-impact',
    tone: isBad ? 'lost' : 'degraded',
    cause: null,
    others: [{ sentence, tone, cause }, ...others],
  };
}

function describeOwnClients(verdict: DrillVerdict, lead: ResultLead | null): DrillResultHeadline {
  const { passed, failure, incident } = verdict;
  const empty = { cause: null, others: [], unmet: [], notes: [], output: null };
  if (verdict.watch) {
    const { parts, ...outcome } = describeWatchOutcome(verdict, verdict.watch);
    return { ...empty, ...outcome, sentence: parts.map(({ text }) => text).join(''), tone: findWorstTone(parts) };
  }
  if (verdict.disturbance !== undefined) {
    const sentence = `${describeDisturbance(verdict.disturbance)}.`;
    return { ...empty, outcome: 'disturbed', status: 'Disturbed', sentence, tone: 'degraded', output: failure };
  }
  const harms = listStatedHarms(verdict);
  const common = { ...empty, others: harms.map(toStatement), notes: listKeyNotes(verdict, harms) };
  if (failure !== null) {
    const { reason, output } = splitRunFailure(failure);
    // An interrupted run was not judged, but a violated guarantee is a failure however the run ended.
    const isStopped = wasStopped(verdict) && verdict.violations.length === 0;
    return {
      ...common,
      outcome: isStopped ? 'stopped' : 'failed',
      status: isStopped ? 'Stopped' : 'Failed',
      sentence: `The run did not finish: ${reason}.`,
      tone: 'lost',
      output,
    };
  }
  const unmet = describeUnmet(verdict);
  if (verdict.unmatchedFaults !== undefined) {
    const { length } = verdict.unmatchedFaults;
    const sentence =
      length === 1
        ? 'A fault matched nothing, so the run did not test it.'
        : `${length} faults matched nothing, so the run did not test them.`;
    const cause =
      'Correct the step, or add “optional: true” to it if its fault need not occur. If it is enough that one of several brokers matches, give a single step a list of them or “all brokers”.';
    return { ...common, unmet, outcome: 'failed', status: 'Failed', sentence, tone: 'lost', cause };
  }
  if (incident) {
    const { risks = [], leftovers = [] } = incident.finalState ?? {};
    const cause = [...risks, ...leftovers].join(' ') || null;
    return {
      ...common,
      unmet,
      status: describeIncidentOutcome(incident),
      ...joinClauses(describeIncident(incident)),
      cause,
    };
  }
  if (verdict.rehearsal?.observed) {
    const { observed, differences, isIncomplete, unreproducedElections } = verdict.rehearsal;
    const agreement = isIncomplete === true ? 'Incomplete' : 'As predicted';
    return {
      ...empty,
      ...joinClauses(describeRehearsalOutcome(observed, unreproducedElections)),
      status: differences.length > 0 ? 'Not as predicted' : passed ? agreement : 'Failed',
      others: harms.filter(({ kind }) => kind === 'records').map(toStatement),
      unmet,
    };
  }
  const outcome = passed ? classifyPass(verdict) : 'failed';
  const status = outcome === 'failed' ? 'Failed' : passLabels[outcome];
  return { ...common, unmet, outcome, status, ...describeRun(verdict, lead) };
}

function describeRun(verdict: DrillVerdict, lead: ResultLead | null): Statement & Pick<DrillResultHeadline, 'others'> {
  const subject = chooseResultSubject(verdict, { measure: lead?.measure });
  const statement = describeSubject(verdict, subject);
  const { harm } = subject;
  const rest = [...describeOtherHarms(verdict, subject), ...describeObservations(verdict), ...describeLatency(verdict)];
  if (harm === null) {
    if (verdict.passed) return { ...statement, others: rest };
    // Good news must not hide that the drill failed.
    const sentence = 'The run did not meet the drill’s expectations.';
    return { sentence, tone: 'lost', cause: null, others: [statement, ...rest] };
  }
  const safe = describeSafeRecords(verdict, [harm, ...subject.others]);
  const others = [...safe, ...rest];
  if (lead === null || ![harm.name, harm.measure].includes(lead.measure)) return { ...statement, others };
  // The requested sentence has a number of records, but not the length of a pause.
  const length = isDurationKey(harm.measure) ? [describeLengthOnly(verdict, harm)] : [];
  return {
    ...statement,
    sentence: lead.sentence,
    about: isDurationKey(harm.measure) ? undefined : harm,
    others: [...length, ...others],
  };
}

/** An incident's status already shows whether its fault was found and fixed. */
function describeUnmet(verdict: DrillVerdict): string[] {
  return verdict.expectations
    .filter(({ passed, measure }) => !passed && !(verdict.incident && isKeyOf(measure, 'diagnosisMs', 'repairMs')))
    .map(
      ({ measure, actual, expected }) =>
        `${formatMeasureLabel(measure)}: ${formatCheckedValue(verdict, measure, actual)}, expected ${expected}`,
    );
}

function findWorstTone(clauses: readonly Clause[]): StatusColor {
  return (['lost', 'degraded', 'ok'] as const).find((tone) => clauses.some((each) => each.tone === tone)) ?? 'muted';
}

function joinClauses(clauses: readonly Clause[]): Pick<Statement, 'sentence' | 'tone'> {
  const texts = clauses.map(({ text }, index) => (index > 0 && index === clauses.length - 1 ? `and ${text}` : text));
  return { sentence: `${capitalize(texts.join(', '))}.`, tone: findWorstTone(clauses) };
}

function describeIncident(report: IncidentReport): readonly Clause[] {
  const { cause, at, brokeAtMs, feltAtMs, wellAtMs } = report;
  if (brokeAtMs === null) return [{ text: 'the incident was closed before anything broke', tone: 'muted' }];
  const causeClause: Clause = { text: formatCauseOrRepair(incidentCauses[cause], at), tone: 'muted' };
  const resolution = resolutionOf(report);
  if (resolution === 'unsafe') return [causeClause, { text: 'your changes left the records less safe', tone: 'lost' }];
  if (resolution === 'unresolved' && feltAtMs === null)
    return [causeClause, { text: 'the incident was closed before its alert', tone: 'degraded' }];
  if (!areClientsHealthy(report)) return [causeClause, { text: 'the clients did not recover', tone: 'lost' }];
  if (feltAtMs === null || wellAtMs === null)
    return [causeClause, { text: 'the clients were not affected', tone: 'ok' }];
  return [
    causeClause,
    { text: `the clients needed ${formatDuration(wellAtMs - brokeAtMs)} to recover`, tone: 'degraded' },
  ];
}
