// Writes the conclusion of a live result: a headline about the clients, one sentence of cause, and a warning about failed sends.

import type {
  ClientPeriod,
  ClientResult,
  Episode,
  EpisodeResult,
  PartitionOutage,
} from '../../contract/episode-views.ts';
import { capitalize, formatDuration, plural } from '../../core/text/format.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import { announcedPauseMsMin } from '../../core/clients/pauses.ts';
import { formatSubject, isOngoing, type LiveClaim } from '../claims/claim-words.ts';
import { explainLoss } from '../claims/loss-cause.ts';
import { isWait, selectClientClaim, warnsOfFailedSends } from '../claims/stated-wait.ts';
import { findFailovers } from './client-periods.ts';
import {
  findLongestRepairWait,
  findDeposition,
  findTakeovers,
  formatBrokers,
  repairWaitReasons,
} from './episode-words.ts';
import { durationOf, isWithin, mergePeriods } from './periods.ts';
import { describeLossMechanism } from './loss-mechanism.ts';
import { describeSoFar, findNotedPause, haveSameFigure, isUnrecovered, warnOfLongerWaits } from './result-headline.ts';

export type ConclusionFacts = {
  readonly episode: Episode;
  readonly claims: readonly LiveClaim[];
  readonly ranked: readonly LiveClaim[];
  /** The total of all producers. */
  readonly lost: LiveClaim;
  readonly clients: readonly ClientResult[];
  /** A clause such as "broker 1 was killed". */
  readonly failure: string;
};

const unrecoveredNamedMax = 2;

/** The headline names a service without quotation marks, and keeps its spelling at the start of a sentence. */
function toSentence(clause: string, { subject }: LiveClaim): string {
  const quoted = formatSubject(subject);
  const sentence = `${capitalize(clause)}.`;
  return quoted.startsWith('“') ? sentence.replace(quoted, () => quoted.slice(1, -1)) : sentence;
}

export function writeConclusion(facts: ConclusionFacts): Pick<EpisodeResult, 'headline' | 'cause'> {
  const { episode, claims, lost } = facts;
  // A service that is gone or has not resumed gets one sentence, which replaces those about its waits.
  const byService = Map.groupBy(facts.ranked.filter(isUnrecovered), ({ subject }) => formatSubject(subject));
  const unrecovered = [...byService.values()].flatMap(([first]) => first ?? []);
  const isStatable = (claim: LiveClaim): boolean =>
    !isUnrecovered(claim) && !(isWait(claim) && byService.has(formatSubject(claim.subject)));
  const ranked = facts.ranked.filter(isStatable);
  const [continuing] = claims
    .filter((claim) => isWait(claim) && isOngoing(claim) && isStatable(claim))
    .filter(({ measure, bounds }) => measure === 'writesWaitedMs' || bounds.least > 0)
    .sort((one, other) => other.bounds.least - one.bounds.least);
  // A pause that has ended must not be the headline while another one continues.
  const isDisplaced = (claim: LiveClaim): boolean =>
    continuing !== undefined && !isOngoing(claim) && claim.measure.endsWith('Ms');
  const worst = ranked.find((claim) => !isDisplaced(claim)) ?? continuing ?? lost;
  const pause = worst.measure.endsWith('Ms') ? undefined : (continuing ?? findNotedPause(ranked));
  const statesLoss =
    haveSameFigure(worst, lost) || (worst.measure === 'lost' && worst.bounds.least === lost.bounds.least);
  const isSum = worst.measure === 'lost' && !statesLoss;
  const describe = (claim: LiveClaim): string[] => [
    toSentence(`${claim === lost && isSum ? 'in all, ' : ''}${describeSoFar(claim, episode)}`, claim),
    ...[warnOfLongerWaits(claim, claims) ?? []].flat(),
  ];
  // The losses lead, unless they are only possible and something else is certain.
  const losses = worst.measure === 'lost' ? [worst, ...(isSum ? [lost] : [])] : lost.bounds.most === 0 ? [lost] : [];
  const others = [worst, pause ?? [], statesLoss ? [] : lost].flat().filter((claim) => !losses.includes(claim));
  const unnamedCount = unrecovered.length - unrecoveredNamedMax;
  const sentences = [
    ...losses.flatMap(describe),
    ...unrecovered.slice(0, unrecoveredNamedMax).flatMap(describe),
    ...(unnamedCount > 0 ? [`${plural(unnamedCount, 'other service is', 'other services are')} not back either.`] : []),
    ...others.flatMap(describe),
  ];
  const restarted = claims.filter((claim) => claim.measure === 'exits' && !isUnrecovered(claim));
  const unanswered = findUnanswered(claims);
  const notes = [
    ...restarted.slice(0, unrecoveredNamedMax).flatMap(describe),
    ...(unanswered ? [toSentence(describeUnanswered(unanswered, claims), unanswered)] : []),
  ];
  return { headline: sentences.join(' '), cause: [explain(worst, facts), ...notes].join(' ') };
}

function explain(worst: LiveClaim, facts: ConclusionFacts): string {
  const { clients, episode, failure } = facts;
  const name = formatSubject(worst.subject);
  const loser =
    worst.cause?.kind === 'unreplicated' ? clients.find((each) => selectClientClaim(each, [worst], 'lost')) : undefined;
  const mechanism =
    loser && worst.bounds.least > 0 && worst.coverage !== 'acksZero' && describeLossMechanism(loser, episode);
  if (mechanism) return mechanism;
  if (worst.measure === 'lost' && worst.bounds.least > 0)
    return (worst.cause && explainLoss(worst)) ?? `After ${failure}, the leader’s log no longer had those records.`;
  if (worst.measure === 'duplicated' && worst.bounds.least > 0)
    return toSentence(`${name} sent records again whose first attempt had already been stored`, worst);
  if (worst.measure === 'rejected' && worst.cause?.kind === 'error')
    return `The leader responded with ${worst.cause.error}.`;
  const row =
    isWait(worst) || worst.measure === 'leaderUnusableMs'
      ? clients.find((each) => selectClientClaim(each, [worst], worst.measure))
      : undefined;
  // The exit of a service, which has its own sentence, is the likely reason for its wait.
  const hasExited = facts.claims.some((each) => each.measure === 'exits' && formatSubject(each.subject) === name);
  const ownPart = row && !hasExited && explainOwnPart(worst, row.periods ?? [], facts);
  if (ownPart) return toSentence(ownPart, worst);
  const isUnmoved = episode.outages.length === 0 && episode.elections.every(({ of }) => of === 'quorum');
  const outages = episode.outages.filter((outage) => row === undefined || canExplainWait(outage, worst, row));
  return (
    explainFailover({ ...episode, outages }) ??
    `${capitalize(failure)}${isUnmoved ? ', and every partition kept its leader' : ''}.`
  );
}

/** An offline partition is no reason for a pause on another topic, or for one that ended while it stayed offline. */
function canExplainWait(
  { partition, toMs }: PartitionOutage,
  wait: LiveClaim,
  { silence, gap }: ClientResult,
): boolean {
  const topic = (silence ?? gap)?.topic;
  if (topic !== undefined && partition.slice(0, partition.lastIndexOf('-')) !== topic) return false;
  return toMs !== null || isOngoing(wait) || wait.bounds.most === null;
}

/** Whether the producer has missing records whose acknowledgements it may not have read. */
const hasDoubtfulLoss = ({ subject }: LiveClaim, claims: readonly LiveClaim[]): boolean =>
  claims.some(
    ({ measure, bounds, subject: own }) =>
      measure === 'lost' &&
      formatSubject(own) === formatSubject(subject) &&
      bounds.least === 0 &&
      (bounds.most ?? 0) > 0,
  );

/** Returns the claim of a producer whose failed sends are unknown, and prefers one with evidence of them. */
export function findUnanswered(claims: readonly LiveClaim[]): LiveClaim | undefined {
  const unanswered = claims.filter(warnsOfFailedSends);
  return unanswered.find((each) => hasDoubtfulLoss(each, claims)) ?? unanswered[0];
}

/** Among several producers, the sentence names only one with evidence, because no broker saw which of them gave up. */
export function describeUnanswered(claim: LiveClaim, claims: readonly LiveClaim[]): string {
  const count = claims.filter(warnsOfFailedSends).length;
  const name = formatSubject(claim.subject);
  if (count === 1) return `${name} may have given up on some sends while it waited`;
  const producers = hasDoubtfulLoss(claim, claims)
    ? `${name} and ${plural(count - 1, 'other producer')}`
    : plural(count, 'producer');
  return `${producers} may have given up on some sends while they waited`;
}

/** Returns a clause about the longest part of a client's pause, or null if that part was the failover itself. */
function explainOwnPart(
  claim: LiveClaim,
  periods: readonly ClientPeriod[],
  { episode, failure }: ConclusionFacts,
): string | null {
  const parts = periods.filter(({ kind }) => kind !== 'losing');
  const lengthOf = (period: ClientPeriod): number => durationOf(period, Number.MAX_SAFE_INTEGER);
  const sumOf = (own: readonly ClientPeriod[]): number => own.reduce((sum, each) => sum + lengthOf(each), 0);
  const [dominant = []] = [...Map.groupBy(parts, ({ kind }) => kind).values()].sort((a, b) => sumOf(b) - sumOf(a));
  const [longest] = dominant.toSorted((one, other) => lengthOf(other) - lengthOf(one));
  if (longest === undefined || longest.kind === 'noLeader') return null;
  const name = formatSubject(claim.subject);
  if (longest.kind === 'notEnoughReplicas') return 'the leader had too few in-sync replicas for writes with acks=all';
  if (longest.kind === 'rebalance') return `${name} rebalanced after ${failure}`;
  if (longest.kind === 'waiting') {
    if (claim.subject.kind === 'group') return `the leader could not commit new records after ${failure}`;
    return claim.cause?.kind === 'error'
      ? `the leader responded with ${claim.cause.error}`
      : `the leader held the requests of ${name} after ${failure}`;
  }
  const failover = parts.findLast(({ kind, fromMs }) => kind === 'noLeader' && fromMs < longest.fromMs);
  if (failover === undefined || lengthOf(longest) < announcedPauseMsMin) return null;
  const start = `the failover took ${formatDuration(measureFailover(episode, failover, parts))}`;
  if (longest.brokerId !== undefined)
    return `${start}, but ${name} kept waiting for ${formatBrokers(longest.brokerId)}`;
  return longest.toMs === null
    ? `${start}, but ${name} has not yet returned to every partition that moved`
    : `${start}, and no broker saw why ${name} returned later`;
}

/** A client's period is only the part of a failover in which it waited, or in which it may have been idle. */
function measureFailover(episode: Episode, part: ClientPeriod, periods: readonly ClientPeriod[]): number {
  const middleMs = (part.fromMs + (part.toMs ?? part.fromMs)) / 2;
  const whole = [...findFailovers(episode).values()]
    .flatMap((each) => mergePeriods(each))
    .filter((each) => each.toMs !== null && isWithin(episode.startMs + middleMs, each));
  const own = mergePeriods(periods.filter(({ kind }) => kind === 'noLeader')).filter((each) =>
    isWithin(middleMs, each),
  );
  return Math.max(0, ...(whole.length > 0 ? whole : own).map((each) => durationOf(each, each.fromMs)));
}

function explainFailover(episode: Episode): string | null {
  const wait = findLongestRepairWait([episode]);
  if (wait !== null) return `No replica could take over, because ${repairWaitReasons[wait.reason]}.`;
  const takeovers = findTakeovers(episode).map((each) => {
    const { previousLeader, trigger } = findDeposition(each, episode);
    return { ...each, previousLeader, trigger };
  });
  const former = [
    ...new Set(takeovers.flatMap(({ previousLeader }) => ((previousLeader ?? -1) < 0 ? [] : (previousLeader ?? [])))),
  ];
  if (former.length === 0) return null;
  const brokers = formatBrokers(former);
  const its = former.length === 1 ? 'its' : 'their';
  if (takeovers.every(({ trigger }) => trigger === 'controlledShutdown'))
    return `${capitalize(brokers)} handed over ${its} partitions before shutting down.`;
  // An election for a partition without a leader has −1 as its previous leader, which is no broker.
  const expired = takeovers.filter(
    ({ trigger, previousLeader }) => trigger === 'sessionTimeout' && (previousLeader ?? -1) >= 0,
  );
  if (expired.length === 0) return null;
  const controller = episode.elections.find(
    ({ of, previousLeader, decidedAtMs }) =>
      of === 'quorum' &&
      expired.some((each) => each.previousLeader === previousLeader && each.decidedAtMs >= decidedAtMs),
  )?.previousLeader;
  if (controller !== undefined && controller !== null) {
    const name = capitalize(createNodeNamer(episode.controllerIds)(controller));
    return `${name} was also the controller, so the others had to elect a new one before they could move its partitions.`;
  }
  const silent = [...new Set(expired.flatMap(({ previousLeader }) => previousLeader ?? []))];
  const sessions = silent.length === 1 ? 'its session' : 'their sessions';
  return `The controller moved the partitions of ${formatBrokers(silent)} once ${sessions} had expired.`;
}
