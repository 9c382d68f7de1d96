// Turns the subject of a result into sentences, along with the good news and the notes that belong beside it.

import type { OperatorChange } from '../../contract/drill-causes.ts';
import type { DrillVerdict } from '../../contract/drill-views.ts';
import { isDurationKey } from '../../contract/measures.ts';
import { capitalize, formatDuration, plural } from '../../core/text/format.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import { describeActionOf, joinCauses, listTimedCauses } from '../episodes/failure-causes.ts';
import type { StatusColor } from '../timeline/lane-types.ts';
import {
  chooseResultSubject,
  findBlamedChange,
  findFailureBehind,
  findSuspects,
  isSuspected,
  type ResultSubject,
} from '../timeline/result-subject.ts';
import { describeHarm, explainHarm, isIncidental, type Harm } from './harms.ts';
import { unverifiedText } from './measure-words.ts';
import { findStatedValue } from '../claims/drill-claims.ts';
import { noLossText } from '../claims/claim-words.ts';

export type Statement = {
  readonly sentence: string;
  readonly tone: StatusColor;
  readonly cause: string | null;
  /** The fact that the sentence states in full, so that nothing beside it needs to repeat it. */
  readonly about?: Pick<Harm, 'name' | 'kind'> | 'user-impact' | undefined;
};

export const toStatement = (harm: Harm): Statement => ({
  sentence: `${describeHarm(harm)}.`,
  tone: harm.tone,
  cause: explainHarm(harm),
  about: harm,
});

/** Returns each sentence with its cause, unless the headline or an earlier line has stated that cause. */
export function withNewCauses(statements: readonly Statement[], headlineCause: string | null): string[] {
  const stated = new Set([null, headlineCause]);
  return statements.map(({ sentence, cause }) => {
    if (stated.has(cause)) return sentence;
    stated.add(cause);
    return `${sentence} ${cause}`;
  });
}

/** States the length of a pause whose client and state the headline has already named. */
export function describeLengthOnly(verdict: DrillVerdict, { name, value, lastedMs, tone }: Harm): Statement {
  const length = formatDuration(lastedMs ?? findStatedValue(verdict, name) ?? value);
  return {
    sentence: `This lasted ${length}${lastedMs === undefined ? '' : ', until the clean-up'}.`,
    tone,
    cause: null,
  };
}

export function describeSubject(verdict: DrillVerdict, { harm, failure }: ResultSubject): Statement {
  return harm === null
    ? describeUneventfulRun(verdict)
    : describeWithTrigger(harm, findTrigger(verdict, harm, failure));
}

/** States the harms that do not lead. Each names its step too, unless that is the one that was named last. */
export function describeOtherHarms(verdict: DrillVerdict, { harm, failure, others }: ResultSubject): Statement[] {
  let named = harm && findTrigger(verdict, harm, failure);
  return others.map((other) => {
    const trigger = findTrigger(verdict, other, findFailureBehind(other, verdict));
    if (trigger !== null && trigger === named) return toStatement(other);
    named = trigger ?? named;
    return describeWithTrigger(other, trigger);
  });
}

function findTrigger(verdict: DrillVerdict, harm: Harm, failure: ResultSubject['failure']): string | null {
  const causes = hasMechanism(harm, verdict) ? listTriggers(verdict, harm, failure) : [];
  return causes.length === 0 ? null : joinInOrder(causes);
}

function describeWithTrigger(harm: Harm, trigger: string | null): Statement {
  if (trigger === null) {
    if (harm.namesNoStep !== true || isIncidental(harm)) return toStatement(harm);
    const cause = `${harm.cause ?? ''} The run does not link this to a step.`.trim();
    return { ...toStatement(harm), cause: explainHarm({ ...harm, cause }) };
  }
  // A predicate that has a second clause, such as "until the clean-up", cannot take another at its end.
  const sentence = harm.hasSecondClause
    ? `After ${trigger}, ${harm.subject} ${harm.predicate}.`
    : `${describeHarm(harm)} after ${trigger}.`;
  return { ...toStatement(harm), sentence };
}

const joinInOrder = (causes: readonly OperatorChange[]): string =>
  joinCauses(causes.toSorted((one, other) => one.atMs - other.atMs).map(({ clause }) => clause));

/**
 * Whether the run shows how a harm arose. Without that, a step that merely came before it is not named. An offline
 * partition needs only the failure of its leader, and the last of several outages is never explained.
 */
function hasMechanism(harm: Harm, { hadLongerOutage = [] }: DrillVerdict): boolean {
  if (harm.kind === 'unresolved' && hadLongerOutage.includes(harm.name)) return false;
  return harm.isUnexplained !== true || harm.measure === 'offlineMs';
}

/** Returns clauses such as "broker 1 was killed". A failure is left out if the cause names it, or if it is in doubt. */
function listTriggers(verdict: DrillVerdict, harm: Harm, failure: ResultSubject['failure']): readonly OperatorChange[] {
  const { episodes = [], failuresInCauses = {} } = verdict;
  const change = findBlamedChange(harm, verdict);
  const changes = change === undefined ? [] : [change];
  const blame = findSuspects(harm, verdict)?.blame;
  if (failure === null || failure.kind === 'client' || blame === 'none') return changes;
  const episode = episodes.find(({ failures }) => failures.includes(failure));
  if (episode === undefined) return changes;
  // A count covers the whole run, and only a producer's records are traced to the failures of brokers.
  const isOnlyEpisode = episodes.every((each) => each === episode || each.failures.length === 0);
  if (!isDurationKey(harm.measure) && !(isOnlyEpisode && harm.acks !== undefined)) return changes;
  // A loss or a lasting outage often takes two failures, and naming only one of them would mislead.
  const namesAll = harm.measure === 'lost' || harm.kind === 'unresolved' || blame === 'together';
  const suspects = episode.failures.filter((each) => each.kind !== 'client' && isSuspected(each, harm, verdict));
  const contributing = suspects.filter(
    ({ repairedAtMs }) => harm.measure === 'lost' || (repairedAtMs ?? Infinity) >= failure.atMs,
  );
  const nameNodes = createNodeNamer(episode.controllerIds);
  const isDiskLoss = harm.measure === 'lost' && episode.failures.some(({ kind }) => kind === 'wiped');
  const isInCause =
    harm.cause !== null &&
    (namesAll ? contributing : [failure]).some(({ kind }) => kind === failuresInCauses[harm.name]);
  if (isDiskLoss || isInCause) return changes;
  if (!namesAll) return [...changes, { atMs: failure.atMs, clause: describeActionOf(failure, suspects, nameNodes) }];
  // Two like failures share a clause only if the operator's step did not come between them.
  const sides = Map.groupBy(contributing, ({ atMs }) => atMs < (change?.atMs ?? 0));
  const ofFailures = [...sides.values()].flatMap((side) => listTimedCauses(side, nameNodes));
  return ofFailures.length > 2 ? changes : [...changes, ...ofFailures];
}

function describeUneventfulRun(verdict: DrillVerdict): Statement {
  const { producers, measures, episodes = [] } = verdict;
  const { text, tone } = describeSafety(verdict);
  const keptWriting = producers.length > 0 && measures['writesUnavailableMs'] === 0;
  const nameNodes = createNodeNamer(episodes[0]?.controllerIds);
  const ofFailures = episodes.flatMap(({ failures }) =>
    listTimedCauses(
      failures.filter(({ kind }) => kind !== 'client'),
      nameNodes,
    ),
  );
  const causes = [...ofFailures, ...(verdict.operatorChanges ?? [])];
  const cause = `During the run, ${joinInOrder(causes)}.`;
  return {
    sentence: `${capitalize(text)}${keptWriting ? ', and writes were not paused' : ''}.`,
    tone,
    cause: causes.length === 0 ? null : cause,
  };
}

function describeSafety({ measures, producers, userImpact }: DrillVerdict): {
  readonly text: string;
  readonly tone: StatusColor;
} {
  const hasOnlyPrograms = producers.length === 0 && 'handled' in measures;
  const lost = measures[hasOnlyPrograms ? 'recordsLost' : 'lost'] ?? null;
  if (producers.length === 0 && !hasOnlyPrograms && measures['verifyFailures'] === 0)
    return { text: 'the verify command passed', tone: 'ok' };
  if (lost === null) return { text: 'losses were not measured', tone: 'muted' };
  if (lost > 0) return { text: `${plural(lost, 'record')} ${lost === 1 ? 'was' : 'were'} lost`, tone: 'lost' };
  if (userImpact && userImpact.lost.most !== 0)
    return { text: 'the drill’s own clients lost no acknowledged record', tone: 'ok' };
  return { text: producers.length === 0 ? 'no record was lost' : noLossText, tone: 'ok' };
}

/** States which records were safe in a run that had these harms. */
export function describeSafeRecords(verdict: DrillVerdict, harms: readonly Harm[]): Statement[] {
  if (harms.some(({ measure }) => measure === 'lost')) {
    return verdict.producers
      .filter(({ producer }) => verdict.measures[`lost.${producer}`] === 0)
      .map(({ producer, acks }) => ({
        sentence: `Producer “${producer}” (acks=${acks}) lost none.`,
        tone: 'ok',
        cause: null,
      }));
  }
  const { text, tone } = describeSafety(verdict);
  // Beside skipped or deleted records, "no record was lost" would read as a contradiction.
  const lacksRecords = harms.some((harm) => harm.tone === 'lost' || harm.measure === 'deleted');
  return lacksRecords && tone !== 'muted' ? [] : [{ sentence: `${capitalize(text)}.`, tone, cause: null }];
}

export function describeObservations({ observations = [] }: DrillVerdict): Statement[] {
  return observations.map((sentence) => ({ sentence, tone: 'muted', cause: null }));
}

/** States the latency of a drill that is about latency. */
export function describeLatency({ chart, measures, isSimulated }: DrillVerdict): Statement[] {
  if (chart !== 'latency') return [];
  if (isSimulated) return [{ sentence: 'A simulation does not measure latency.', tone: 'muted', cause: null }];
  const latencyMs = measures['latencyP99Ms'] ?? null;
  const sentence = `The p99 latency was ${latencyMs === null ? 'not measured' : formatDuration(latencyMs)}.`;
  return [{ sentence, tone: 'muted', cause: null }];
}

/** Returns the notes without which a reader could draw a wrong conclusion from this result. */
export function listKeyNotes(verdict: DrillVerdict, harms: readonly Harm[]): readonly string[] {
  const { producers, shortTimeouts = [], keyAssumptions = [] } = verdict;
  const unverified = producers.reduce((sum, each) => sum + (each.unverified ?? 0), 0);
  const hasShortTimeouts = shortTimeouts.length > 0 || producers.some((each) => each.shortenedTimeouts !== undefined);
  const hasPause = harms.some(({ measure }) => isDurationKey(measure));
  return [
    verdict.isLossUnexpected === true && unexpectedLossNote,
    hasRepeatedPause(verdict) && 'A client was paused or slow more than once, and the longest period is stated.',
    hasOverlappingSuspects(verdict) &&
      'Several failures overlapped, so the headline names none as its trigger. To see whether one mattered, run the drill without it.',
    ...keyAssumptions,
    unverified > 0 && `${plural(unverified, 'record')} remained ${unverifiedText}.`,
    hasShortTimeouts && hasPause && 'This run used short timeouts. With Kafka’s defaults, pauses can be longer.',
  ].filter((note) => note !== false);
}

function hasOverlappingSuspects(verdict: DrillVerdict): boolean {
  const { harm } = chooseResultSubject(verdict);
  if (harm === null || harm.isStartUp === true) return false;
  // The suspects under `*` are all failures of the run, which need not have overlapped.
  const suspects = findSuspects(harm, verdict);
  return suspects?.blame === 'none' && suspects !== verdict.suspects?.['*'];
}

function hasRepeatedPause({ gaps = [] }: DrillVerdict): boolean {
  return [...Map.groupBy(gaps, ({ client, kind }) => `${kind} ${client}`).values()].some((own) => {
    const firstEndMs = own.reduce((earliestMs, { toMs }) => Math.min(earliestMs, toMs), Infinity);
    return own.some(({ fromMs }) => fromMs > firstEndMs);
  });
}

export const unexpectedLossNote =
  'The drill lost records, and its file has no “expect”. If the loss is intended, state it there, as in “expect: { lost: { atLeast: 1 } }”.';
