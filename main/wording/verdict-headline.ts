// Builds the one-sentence headline of a verdict. Its tones show what happened to the clients and their data, and not
// whether the drill passed. For example, a drill that demonstrates data loss passes with the tone `lost`.

import type { ClientOutage, DrillVerdict, ExpectationResult } from '../contract/drill-views.ts';
import type { Episode, RepairWait } from '../contract/episode-views.ts';
import {
  areClientsHealthy,
  describeIncidentOutcome,
  formatCauseOrRepair,
  incidentCauses,
  type IncidentReport,
} from '../contract/incident-views.ts';
import { classifyPass, listHarms, type Harm } from './harms.ts';
import { classifyWriteOutage, findWorstProducer } from '../results/timeline/client-gaps.ts';
import { formatDuration, plural, capitalize } from '../core/format.ts';
import {
  describeLongestResultPause,
  findLongestRepairWait,
  repairWaitReasons,
} from '../results/episodes/episode-words.ts';
import { clipPeriods, durationOf } from '../results/episodes/periods.ts';
import type { StatusColor } from '../results/timeline/lane-types.ts';
import { formatMeasureLabel, formatMeasureValue, formatWaitCaveat } from './measure-words.ts';
import { describeRehearsalOutcome } from './rehearsal-words.ts';
import { describeWatchOutcome } from './watch-words.ts';
import { isKeyOf, parseMeasureKey, listClientValues, formatMeasureKey } from '../contract/measures.ts';

type Clause = {
  readonly text: string;
  readonly tone: StatusColor;
  /** The measure that the clause reports, so that a failed expectation about it does not repeat the figure. */
  readonly figure?: { readonly measure: string; readonly value: number };
  /** The clause's subject, and the rest of its text. It becomes "it" after a clause about the same client. */
  readonly about?: { readonly client: string; readonly predicate: string };
};

export type DrillResultHeadline = {
  /** A short status, such as `Passed`, `Failed`, `Found and fixed` or `As predicted`. */
  readonly status: string;
  /** The headline's text, split into clauses and the punctuation between them. */
  readonly parts: readonly Clause[];
  /** The failed expectations that the headline itself does not name. Empty if the run did not finish. */
  readonly unmet: readonly string[];
  /** Preformatted text that explains why the run did not finish, such as a program's last output. */
  readonly output?: string | null;
};

/** Splits the reason why a run could not finish from the lines that follow it, such as a program's last output. */
export function splitRunFailure(failure: string): { readonly reason: string; readonly output: string | null } {
  const [reason = '', ...output] = failure.split('\n');
  return { reason: reason.replace(/[.:;]$/, ''), output: output.length === 0 ? null : output.join('\n') };
}

export const describeDisturbance = (disturbance: string): string =>
  `The run was disturbed from outside, so its result does not count: ${disturbance}`;

export function buildDrillResultHeadline(verdict: DrillVerdict): DrillResultHeadline {
  const { passed, failure, incident, expectations } = verdict;
  if (verdict.watch) return describeWatchOutcome(verdict, verdict.watch);
  if (verdict.disturbance !== undefined) {
    const text = `${describeDisturbance(verdict.disturbance)}.`;
    return { status: 'Disturbed', parts: [{ text, tone: 'degraded' }], unmet: [], output: failure };
  }
  if (failure !== null) {
    const { reason, output } = splitRunFailure(failure);
    return {
      status: 'Failed',
      parts: toSentence([{ text: `the run did not finish: ${reason}`, tone: 'lost' }, ...describeResultPause(verdict)]),
      unmet: [],
      output,
    };
  }
  const unmet = expectations
    // Leave out `diagnosisMs` and `repairMs`: the headline's status already shows whether the fault was found and
    // fixed.
    .filter((each) => !each.passed && !(incident && isKeyOf(each.measure, 'diagnosisMs', 'repairMs')))
    .map(describeUnmet);
  const harms = describeRecordHarms(verdict);
  if (incident) {
    return {
      status: describeIncidentOutcome(incident),
      parts: toSentence([...describeIncident(incident), ...harms]),
      unmet,
    };
  }
  if (verdict.rehearsal?.observed) {
    const { observed, differences, isIncomplete } = verdict.rehearsal;
    const agreement = isIncomplete === true ? 'Incomplete' : 'As predicted';
    return {
      status: differences.length > 0 ? 'Not as predicted' : passed ? agreement : 'Failed',
      parts: toSentence([...describeRehearsalOutcome(observed, verdict.rehearsal.unreproducedElections), ...harms]),
      unmet,
    };
  }
  const safety = harms.some(({ tone }) => tone === 'lost') ? [] : [describeSafety(verdict)];
  const clauses = [...safety, ...harms, ...describeResultPause(verdict), ...describeAvailability(verdict)];
  const isHarm = ({ tone }: Clause): boolean => tone === 'lost' || tone === 'degraded';
  const all = [...clauses.filter(isHarm), ...clauses.filter((each) => !isHarm(each))];
  const failed = expectations.filter((each) => !each.passed);
  if (failed.length === 0) return { status: passed ? classifyPass(verdict) : 'Failed', parts: toSentence(all), unmet };
  return { status: 'Failed', ...leadWithExpectations(all, failed) };
}

/** Returns the cause of the worst harm. It names that harm too, unless the headline begins with it. */
export function describeLeadingCause(verdict: DrillVerdict, { parts }: DrillResultHeadline): string | null {
  const [worst] = listHarms(verdict);
  if (!worst?.cause) return null;
  const isLeading = [worst.name, worst.measure].includes(parts[0]?.figure?.measure ?? '');
  return isLeading ? worst.cause : `${capitalize(worst.subject)} ${worst.predicate}. ${worst.cause}`;
}

/** Returns the most severe tone among the parts of a headline. */
export function findHeadlineTone({ parts }: DrillResultHeadline): StatusColor {
  return (['lost', 'degraded', 'ok'] as const).find((tone) => parts.some((part) => part.tone === tone)) ?? 'muted';
}

function describeUnmet({ measure, actual, expected }: ExpectationResult): string {
  return `${formatMeasureLabel(measure)}: ${formatMeasureValue(measure, actual)}, expected ${expected}`;
}

/**
 * The first failed expectation leads the headline, so that good news such as "no record was lost" cannot hide it. An
 * expectation whose figure a clause already reports is added to that clause.
 */
function leadWithExpectations(
  clauses: readonly Clause[],
  failed: readonly ExpectationResult[],
): Pick<DrillResultHeadline, 'parts' | 'unmet'> {
  const isReportedBy = ({ figure }: Clause, { measure, actual }: ExpectationResult): boolean =>
    figure?.value === actual && (figure.measure === measure || parseMeasureKey(figure.measure).name === measure);
  const reported = clauses.map((clause) => failed.find((each) => isReportedBy(clause, each)));
  const merged = clauses.map((clause, index): Clause => {
    const expectation = reported[index];
    if (expectation === undefined) return clause;
    const { text, about } = clause;
    const suffix = ` (expected ${expectation.expected})`;
    return {
      ...clause,
      text: text + suffix,
      tone: 'lost',
      ...(about && { about: { ...about, predicate: about.predicate + suffix } }),
    };
  });
  const unmet = failed.filter((each) => !reported.includes(each)).map(describeUnmet);
  const lead = merged[reported.findIndex((each) => each === failed[0])];
  if (lead !== undefined) return { parts: toSentence([lead, ...merged.filter((each) => each !== lead)]), unmet };
  const [text = '', ...others] = unmet;
  const rest = toSentence(merged, (start) => start);
  return { parts: [{ text, tone: 'lost' }, { text: '; ', tone: 'muted' }, ...rest], unmet: others };
}

function toSentence(clauses: readonly Clause[], formatStart = capitalize): readonly Clause[] {
  const parts = clauses.flatMap(({ text, tone, about, figure }, index): Clause[] => {
    if (index === 0) return [{ text: formatStart(text), tone, ...(figure && { figure }) }];
    const isSameClient = about !== undefined && clauses[index - 1]?.about?.client === about.client;
    return [
      { text: index === clauses.length - 1 ? ', and ' : ', ', tone: 'muted' },
      { text: isSameClient ? `it ${about.predicate}` : text, tone },
    ];
  });
  return [...parts, { text: '.', tone: 'muted' }];
}

/** The maximum number of client failures in the one-sentence summary of a drill's result. */
const failuresMax = 3;

function toClause({ subject, predicate, tone, client, name, value }: Harm): Clause {
  return {
    text: `${subject} ${predicate}`,
    tone,
    figure: { measure: name, value },
    ...(client !== null && { about: { client, predicate } }),
  };
}

function describeRecordHarms(verdict: DrillVerdict): readonly Clause[] {
  return listHarms(verdict)
    .filter(({ kind }) => kind === 'records')
    .slice(0, failuresMax)
    .map(toClause);
}

function describeSafety({ measures, producers }: DrillVerdict): Clause {
  const measure = producers.length === 0 && 'handled' in measures ? 'recordsLost' : 'lost';
  const lost = measures[measure] ?? null;
  if (producers.length === 0 && !('handled' in measures) && measures['verifyFailures'] === 0) {
    return { text: 'the verify command passed', tone: 'ok' };
  }
  if (lost === null) return { text: 'losses were not measured', tone: 'muted' };
  const figure = { measure, value: lost };
  if (lost > 0) return { text: `${plural(lost, 'record')} lost`, tone: 'lost', figure };
  return { text: `no ${producers.length === 0 ? '' : 'acknowledged '}record was lost`, tone: 'ok', figure };
}

/** Describes the longest pause of the user's programs. */
function describeResultPause({ measures, episodes }: DrillVerdict): Clause[] {
  const pauseMs = measures['resultsUnavailableMs'] ?? 0;
  if (pauseMs === 0) return [];
  const program = listClientValues(measures, 'resultsUnavailableMs').find(({ value }) => value === pauseMs);
  const subject = program === undefined ? 'the program' : `“${program.client}”`;
  const figure = { measure: formatMeasureKey('resultsUnavailableMs', program?.client ?? null), value: pauseMs };
  return [{ text: `${subject} produced ${describeLongestResultPause(pauseMs, episodes)}`, tone: 'degraded', figure }];
}

/** Describes the most relevant effect on availability, such as blocked writes or a peak in consumer lag. */
function describeAvailability(verdict: DrillVerdict): Clause[] {
  const { measures, expectations, gaps, elections, producers, chart, episodes = [] } = verdict;
  const value = (name: string): number => measures[name] ?? 0;
  const isExpected = (name: string): boolean => value(name) > 0 && expectations.some(({ measure }) => measure === name);
  const degraded = (measure: string, text: string, stated = value(measure)): Clause[] => [
    { text, tone: 'degraded', figure: { measure, value: stated } },
  ];
  const [worst] = listHarms(verdict).filter(({ kind }) => kind !== 'records');
  const lag = isExpected('maxLag') ? degraded('maxLag', `the lag peaked at ${plural(value('maxLag'), 'record')}`) : [];
  if (worst?.kind === 'unresolved') return [...(worst.measure === 'maxLag' ? [] : lag), toClause(worst)];
  if (isExpected('unownedMs'))
    return degraded('unownedMs', `partitions had no consumer for up to ${formatDuration(value('unownedMs'))}`);
  if (isExpected('busiestLinkShare')) {
    const used = (name: string): string => formatMeasureValue(name, value(name));
    return degraded(
      'busiestLinkShare',
      `the hot broker used ${used('busiestLinkShare')} of its bandwidth while another used ${used('idlestLinkShare')}`,
    );
  }
  if (lag.length > 0) return lag;
  if (chart === 'latency' && value('latencyP99Ms') > 0) {
    return degraded('latencyP99Ms', `the p99 latency was ${formatDuration(value('latencyP99Ms'))}`);
  }
  // A drill that limits the pause of one of its two producers contrasts them, and the longest pause would hide that.
  if (producers.length === 2 && producers.some(({ producer }) => isExpected(`writesUnavailableMs.${producer}`))) {
    return producers.flatMap((each): Clause[] => {
      const writes = `writes of “${each.producer}” were`;
      if (each.unavailableMs === 0) return [{ text: `${writes} not blocked`, tone: each.failed > 0 ? 'muted' : 'ok' }];
      return degraded(
        `writesUnavailableMs.${each.producer}`,
        `${writes} ${classifyWriteOutage(each)} for ${formatDuration(each.unavailableMs)}${formatWaitCaveat(each)}`,
        each.unavailableMs,
      );
    });
  }
  const blockedMs = findWorstProducer(producers)?.unavailableMs ?? value('writesUnavailableMs');
  const isOfReader =
    worst?.measure === 'copiesUnavailableMs' || verdict.groups.some(({ group }) => group === worst?.client);
  if (worst && isOfReader && worst.value > 2 * Math.max(blockedMs, value('offlineMs'))) return [toClause(worst)];
  const wait = findLongestRepairWait(episodes);
  const offlineMs = value('offlineMs');
  // A short outage appears as blocked writes. Name it separately only if no producer felt it.
  if (offlineMs > 0 && blockedMs < offlineMs / 2) {
    const reason = wait === null ? '' : ` because ${repairWaitReasons[wait.reason]}`;
    return degraded('offlineMs', `a partition was offline for ${formatDuration(offlineMs)}${reason}`);
  }
  if (blockedMs > 0) {
    const gap = gaps.find(({ kind, fromMs, toMs }) => kind === 'writes' && toMs - fromMs === blockedMs);
    const leaders = elections
      .filter(
        ({ of, leader, decidedAtMs }) =>
          of === gap?.partition && leader >= 0 && decidedAtMs >= gap.fromMs && decidedAtMs <= gap.toMs,
      )
      .map(({ leader }) => `broker ${leader}`);
    const overlapping = gaps.filter(
      ({ kind, fromMs, toMs }) => gap !== undefined && kind === 'writes' && fromMs <= gap.toMs && toMs >= gap.fromMs,
    );
    const count = new Set(overlapping.map(({ partition }) => partition)).size;
    // Several partitions may have moved to different brokers, so name the new leader only for a single partition.
    const destination = count > 1 ? '' : ` to ${leaders.at(-1) ?? ''}`;
    const outage = episodes
      .flatMap(({ outages }) => outages)
      .findLast(({ partition, fromMs }) => partition === gap?.partition && fromMs <= gap.toMs);
    const hasReturned = outage !== undefined && outage.leader === outage.previousLeader;
    const takeover = leaders.length === 0 || hasReturned ? '' : ` during the failover${destination}`;
    const failover = (gap && describeRepairWait(episodes, gap)) ?? takeover;
    const writes = count === 0 ? 'writes' : `writes to ${plural(count, 'partition')}`;
    const producer = producers.find((each) => each.producer === gap?.client);
    const state = producer === undefined ? 'blocked' : classifyWriteOutage(producer);
    const caveat = formatWaitCaveat(producer ?? producers.find((each) => each.unavailableMs === blockedMs));
    return degraded(
      'writesUnavailableMs',
      `${writes} were ${state} for ${count > 1 ? 'up to ' : ''}${formatDuration(blockedMs)}${failover}${caveat}`,
      blockedMs,
    );
  }
  const unreadMs = value('readsUnavailableMs');
  if (unreadMs > 0) return degraded('readsUnavailableMs', `reads stalled for ${formatDuration(unreadMs)}`);
  return producers.length === 0 || value('failed') > 0 ? [] : [{ text: 'writes were not blocked', tone: 'ok' }];
}

/** Returns a phrase about the longest wait for a repair during a pause, or null if there was no significant wait. */
function describeRepairWait(episodes: readonly Episode[], pause: ClientOutage): string | null {
  const waits = episodes.flatMap(({ outages, quorumLosses }) => [
    ...outages.flatMap((outage) => outage.waits),
    ...(quorumLosses ?? []).map((loss): RepairWait => ({ ...loss, reason: 'noQuorum' })),
  ]);
  const [longest] = clipPeriods(waits, pause)
    .map(({ reason, ...period }) => ({ reason, ms: durationOf(period, pause.toMs) }))
    .sort((one, other) => other.ms - one.ms);
  if (longest === undefined || longest.ms < (pause.toMs - pause.fromMs) / 4) return null;
  return `, including ${formatDuration(longest.ms)} in which ${repairWaitReasons[longest.reason]}`;
}

function describeIncident(report: IncidentReport): readonly Clause[] {
  const { cause, at, brokeAtMs, feltAtMs, wellAtMs } = report;
  if (brokeAtMs === null) return [{ text: 'the incident was closed before anything broke', tone: 'muted' }];
  const causeClause: Clause = { text: formatCauseOrRepair(incidentCauses[cause], at), tone: 'muted' };
  if (!areClientsHealthy(report)) return [causeClause, { text: 'the clients did not recover', tone: 'lost' }];
  if (feltAtMs === null || wellAtMs === null)
    return [causeClause, { text: 'the clients were not affected', tone: 'ok' }];
  return [
    causeClause,
    { text: `the clients needed ${formatDuration(wellAtMs - brokeAtMs)} to recover`, tone: 'degraded' },
  ];
}
