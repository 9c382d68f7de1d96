// Builds the result card of a finished run. Its headline is shorter than the terminal's, because the steps and the
// figures are shown beside it.

import { describeIncidentOutcome, resolutionOf, type IncidentReport } from '../../contract/incident-views.ts';
import { longestPausesOpening, standInNote } from '../../contract/drill-causes.ts';
import type { DrillVerdict } from '../../contract/drill-views.ts';
import { isKeyOf, pauseMeasures } from '../../contract/measures.ts';
import { formatCount, plural } from '../../core/text/format.ts';
import { chooseResultSubject, findBlamedChange } from '../timeline/result-subject.ts';
import { describeAnswer } from './drill-answer.ts';
import { buildDrillTables } from './drill-card-tables.ts';
import { buildFailureTables } from './failure-card.ts';
import { describeHarm, describeHarmAndCause, isIncidental, listStatedHarms, type Harm, wasStopped } from './harms.ts';
import { describeShortenedTimeouts, formatWaitCaveat } from './measure-words.ts';
import type { CardRemark, CardTable, ResultCard } from './result-card.ts';
import {
  describeObservations,
  describeSafeRecords,
  listKeyNotes,
  toStatement,
  type Statement,
} from './subject-words.ts';
import { buildDrillResultHeadline, listStepRemarks, type ResultLead } from './verdict-headline.ts';

type CardOptions = {
  readonly lead?: ResultLead | null | undefined;
  /** The verdict of the run that this one is compared with. */
  readonly before?: DrillVerdict | undefined;
};

/** The verdict records a stop by the user as a failure, but such a run has neither passed nor failed. */
function buildStoppedHead({ userImpact }: DrillVerdict): Pick<ResultCard, 'headline' | 'tone' | 'cause'> {
  const stop = 'The run was stopped before it finished.';
  if (userImpact === undefined || userImpact.lost.most === 0) return { headline: stop, tone: 'degraded', cause: null };
  return { headline: userImpact.summary, tone: userImpact.lost.least > 0 ? 'lost' : 'degraded', cause: stop };
}

/** Returns the card that answers the drill's question, or the ordinary card if the run has no answer. */
export function buildAnswerCard(verdict: DrillVerdict): ResultCard {
  const card = buildDrillCard(verdict);
  const answer = describeAnswer(verdict);
  if (answer === null) return card;
  const { sentence, tone, cause, question, figures } = answer;
  // Repeated reads follow almost every crash, so they stay among the details unless the question is about them.
  const remarks = listStatedHarms(verdict)
    .filter(({ kind, name }) => kind === 'records' && !isKeyOf(name, 'deliveredAgain', 'workedAgain'))
    .filter(({ name }) => !figures.some(({ key }) => key === name))
    .map((harm): CardRemark => ({ sentence: `${describeHarm(harm)}.`, tone: harm.tone }));
  if (verdict.userImpact !== undefined) remarks.push({ sentence: verdict.userImpact.summary, tone: 'ok' });
  remarks.push(...listStepRemarks(verdict));
  return { ...card, headline: sentence, tone, cause, remarks, answer: { question, figures } };
}

/** Returns the card of an on-call exercise, which leads with the learner's outcome and leaves room for the debrief. */
export function buildDebriefCard(verdict: DrillVerdict, report: IncidentReport): ResultCard {
  const card = buildDrillCard(verdict);
  if (report.onCall === null || verdict.failure !== null || verdict.userImpact !== undefined) return card;
  const tones = {
    fixed: verdict.passed ? 'ok' : 'degraded',
    mitigated: 'degraded',
    unchecked: 'muted',
    unsafe: 'lost',
    unresolved: 'lost',
  } as const;
  return {
    ...card,
    headline: `${describeIncidentOutcome(report)}.`,
    tone: tones[resolutionOf(report)],
    cause: `${card.headline} ${card.cause ?? ''}`.trim(),
    status: undefined,
    tables: [],
    remarks: listStatedHarms(verdict)
      .filter(({ kind }) => kind === 'records')
      .map((harm) => ({ sentence: `${describeHarm(harm)}.`, tone: harm.tone })),
  };
}

export function buildDrillCard(verdict: DrillVerdict, { lead = null, before }: CardOptions = {}): ResultCard {
  const full = buildDrillResultHeadline(verdict, lead);
  const { sentence, tone, cause, about } = (lead === null ? shortenHeadline(verdict) : null) ?? full;
  const hasStatus = !verdict.passed || (lead === null && full.outcome !== 'finished');
  const status = hasStatus ? { text: full.status, hasFailed: !verdict.passed } : undefined;
  const isStopped = wasStopped(verdict) && verdict.disturbance === undefined && verdict.violations.length === 0;
  const head = isStopped
    ? buildStoppedHead(verdict)
    : { headline: sentence, tone, cause, status, unmet: full.unmet, output: full.output };
  // A watch and a rehearsal are about a cluster's partitions, and have their own tables for them.
  if (verdict.watch || verdict.rehearsal)
    return { ...head, tables: [], remarks: full.others, caveats: toCaveats(full.notes) };

  // The figures of a disturbed run do not count.
  const tables = verdict.disturbance === undefined ? buildDrillTables(verdict, before) : [];
  const ofUser = buildFailureTables(verdict.userImpact?.services ?? verdict.userImpact?.clients ?? []);
  return {
    ...head,
    tables: [...tables, ...ofUser.map((table) => ({ ...table, title: `Your ${table.title.toLowerCase()}` }))],
    remarks: [
      ...(verdict.original?.leftOut?.includes(standInNote) ? [{ sentence: standInNote, tone: 'muted' } as const] : []),
      ...listStepRemarks(verdict),
      ...(tables.length > 0 ? explainCounts(verdict) : []),
      ...listRemarks(verdict, tables, about),
      ...(tables.length > 0 ? describeObservations(verdict).filter(isBeyondTables) : []),
    ],
    caveats: [
      ...listTimeoutCaveats(verdict),
      ...toCaveats([
        ...listKeyNotes(verdict, []),
        ...(verdict.original?.leftOut ?? []).filter((each) => each !== standInNote),
      ]),
    ],
  };
}

const isBeyondTables = ({ sentence }: Statement): boolean => !sentence.startsWith(longestPausesOpening);

/** Returns null if the result is about something else than one of the drill's clients. */
function shortenHeadline(verdict: DrillVerdict): Statement | null {
  const { failure, disturbance, incident, rehearsal, watch, userImpact } = verdict;
  if (failure !== null || disturbance !== undefined || incident || rehearsal || watch) return null;
  if (verdict.unmatchedFaults !== undefined) return null;
  if (userImpact !== undefined && userImpact.lost.most !== 0) return null;
  const { harm, others } = chooseResultSubject(verdict);
  if (harm === null) return null;

  // If a drill passed and its clients only had to wait, the main news is that the records are safe.
  const [safety] = describeSafeRecords(verdict, [harm, ...others]);
  const hasOnlyPauses = [harm, ...others].every(({ kind }) => kind === 'pause');
  if (
    verdict.passed &&
    !verdict.isOutage &&
    hasOnlyPauses &&
    safety?.tone === 'ok' &&
    isKeyOf(harm.name, ...pauseMeasures)
  )
    return {
      ...safety,
      cause: describeHarmAndCause(harm),
      about: harm,
    };
  // Without a known cause, the full sentence at least names the failure that came before. No cause names an operator's step.
  return harm.cause === null || findBlamedChange(harm, verdict) !== undefined ? null : toStatement(harm);
}

/** Explains a total that no single row shows, and the meaning of "acknowledged" for a producer with acks=0. */
function explainCounts({ producers }: DrillVerdict): CardRemark[] {
  const losses = producers.map(({ lost }) => lost).filter((lost) => lost > 0);
  const total = losses.reduce((sum, lost) => sum + lost, 0);
  const sentences: string[] = [];
  if (losses.length > 1) sentences.push(`Together, ${losses.length} producers lost ${formatCount(total)} records.`);
  const repeats = producers.map(({ duplicated }) => duplicated).filter((duplicated) => duplicated > 0);
  const copies = formatCount(repeats.reduce((sum, duplicated) => sum + duplicated, 0));
  if (repeats.length > 1) sentences.push(`Together, ${repeats.length} producers wrote ${copies} duplicates.`);
  if (producers.some(({ acks }) => String(acks) === '0'))
    sentences.push('With acks=0, no broker responds, so a record counts as acknowledged once it is sent.');
  return sentences.length === 0 ? [] : [{ sentence: sentences.join(' '), tone: 'muted' }];
}

/** Lists the outcomes that neither a figure nor the headline shows, such as an offline partition. */
function listRemarks(verdict: DrillVerdict, tables: readonly CardTable[], stated: Statement['about']): CardRemark[] {
  const shownKeys = new Set(tables.flatMap(({ rows }) => rows.flatMap(({ figures }) => figures.map(({ key }) => key))));
  const harms = verdict.disturbance === undefined ? listStatedHarms(verdict) : [];
  const isStated = ({ name, kind }: Harm): boolean =>
    typeof stated === 'object' && stated.name === name && stated.kind === kind;
  const remarks = harms
    .filter((harm) => harm.isStartUp === true || (!isStated(harm) && (!shownKeys.has(harm.name) || isIncidental(harm))))
    .map((harm) => ({ sentence: describeHarmAndCause(harm), tone: harm.tone }));
  if (verdict.userImpact === undefined || stated === 'user-impact') return remarks;
  const { summary, lost } = verdict.userImpact;
  return [...remarks, { sentence: summary, tone: lost.most === 0 ? 'ok' : lost.least > 0 ? 'lost' : 'degraded' }];
}

function listTimeoutCaveats({ shortTimeouts, producers }: DrillVerdict): NonNullable<ResultCard['caveats']> {
  const ofProducers = producers
    .filter(({ shortenedTimeouts }) => shortenedTimeouts !== undefined)
    .map((each) => `A timeout of “${each.producer}” expired${formatWaitCaveat(each)}.`);
  const text = [describeShortenedTimeouts(shortTimeouts) ?? [], ofProducers].flat().join(' ');
  return text === '' ? [] : [{ label: 'short timeouts', text, isProminent: true }];
}

const toCaveats = (notes: readonly string[]): NonNullable<ResultCard['caveats']> =>
  notes.length === 0 ? [] : [{ label: plural(notes.length, 'caveat'), text: notes.join(' ') }];
