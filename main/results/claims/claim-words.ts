// Words claims. A clause has one subject and one fact, and its words name the measure: a count from the logs covers only
// acknowledged records, and brokers see only whether a group could fetch.

import type { BlindSpot, Claim, ClaimMeasure, ClaimSubject } from '../../contract/claims.ts';
import { findLikelyMs, toPublicPause, type Wait } from '../../contract/waits.ts';
import { formatCount, formatDuration, formatList, plural } from '../../core/text/format.ts';
import { formatInterval, isUnknown, type Interval } from '../../core/interval.ts';

export const noLossText = 'no acknowledged record was lost';
export const noLossYetText = 'no acknowledged record has been lost';

/** Explains why a figure has no upper bound. */
export const blindSpotTexts: Readonly<Record<BlindSpot, string>> = {
  notObserved: 'No broker could see all of this.',
  inProgress: 'This has not ended yet.',
  interrupted: 'This had not ended when the cluster was stopped.',
  notResumed: 'The producer has not written there again, so it may be idle, may have exited or may still be waiting.',
  notRecovered: 'This had not ended two minutes after the repair.',
  endedByCleanUp: 'Only the end of the drill ended this.',
  sharedIdentity:
    'Several producers share a client id, and the brokers cannot distinguish their pauses. Give each its own client id.',
  startedDuringFailure:
    'A producer that started during the failure, or first wrote to a topic then, may have waited before it reached a broker.',
  ignoredResponse: 'The producer may have given up on a request before its response arrived.',
  noResponse:
    'A send may have expired while the producer waited. That depends on its delivery timeout, which no broker can see. Check its own errors.',
  unseenTimeout: 'A send may have expired if the producer has a short delivery timeout, which no broker can see.',
  acksZero: 'With acks=0, no broker knows about a record that did not reach it.',
  sentAgain: 'The group fetched the waiting records again, so its client may have discarded them the first time.',
  anonymousFetch:
    'The brokers could not attribute every fetch to a group. That needs a process or a client id that no other group uses, and a link without a fault.',
  unresolvedConnection:
    'The process behind a connection with the same client id was not found in time, so some writes may belong to either.',
  suspended: 'The computer was busy or asleep, or Highwater was suspended, which ended the measurement of pauses.',
  overLimit: 'There were more producers or writes than Highwater follows.',
};

/** Whether the subject of a claim had not ended at the latest observation. */
export const isOngoing = ({ coverage }: Pick<Claim, 'coverage'>): boolean =>
  coverage === 'inProgress' || coverage === 'interrupted';

export function formatSubject(subject: ClaimSubject): string {
  if (subject.kind === 'producers') return 'producers';
  if (subject.kind === 'quorum') return 'the quorum';
  if (subject.kind === 'demo') return 'the demo';
  if (subject.kind === 'partitions') {
    const { count, topics, topicCount, areUsed } = subject;
    const place =
      topicCount > topics.length ? plural(topicCount, areUsed ? 'active topic' : 'idle topic') : formatList(topics);
    return `${plural(count, 'partition')} of ${place}`;
  }
  const service = subject.kind === 'service' ? subject.name : subject.service;
  if (service !== undefined) return `“${service}”`;
  if (subject.kind !== 'producer') return `${subject.kind} “${subject.name}”`;
  return subject.name === '' ? 'a producer without a client id' : `“${subject.name}”`;
}

/** Bounds are close if their middle is off by at most a quarter, and by at most a second or a twentieth. */
function areClose(least: number, most: number): boolean {
  const errorMs = (most - least) / 2;
  return errorMs <= least / 4 && errorMs <= Math.max(1000, least / 20);
}

/** Returns the one figure with which a duration is stated. It has no sign if it is exact to within the sampling. */
export function toStatedDuration(bounds: Wait): { readonly sign?: '≈' | '≥' | '≤'; readonly valueMs: number } {
  const { least, most, estimate } = bounds;
  if (estimate !== undefined) {
    const { sign, valueMs } = toStatedDuration({ least: estimate, most });
    return { sign: sign === '≤' ? sign : '≈', valueMs };
  }
  if (most === null) return { sign: '≥', valueMs: least };
  if (!toPublicPause(bounds).isPauseMaximum) return { valueMs: least };
  return areClose(least, most) ? { sign: '≈', valueMs: Math.round((least + most) / 2) } : { sign: '≤', valueMs: most };
}

/** A proven part of a wait is worth stating from this length on. */
const provenMsMin = 1000;

/** Returns the text before the figure of a duration. An upper bound alone would hide a long part that is proven. */
export function formatDurationBound(bounds: Wait): string | undefined {
  const { sign } = toStatedDuration(bounds);
  return sign === '≤' && bounds.least >= provenMsMin ? `${formatDuration(bounds.least)} to` : sign;
}

export function formatPause(bounds: Wait): string {
  const [bound, figure] = [formatDurationBound(bounds), formatDuration(toStatedDuration(bounds).valueMs)];
  return bound === undefined ? figure : `${bound} ${figure}`;
}

/** A sentence of a result has a single figure, so that its headline stays short. The client's row has the range. */
export function formatStatedPause(bounds: Wait): string {
  const { sign, valueMs } = toStatedDuration(bounds);
  return sign === undefined ? formatDuration(valueMs) : `${sign} ${formatDuration(valueMs)}`;
}

const formatAmount = (count: Interval, noun: string): string =>
  formatInterval(count, (value) => plural(value, noun), formatCount);

const chooseVerb = ({ least, most }: Interval): string =>
  least === 0 ? 'may have been' : (most ?? least) === 1 ? 'was' : 'were';

/** Returns a predicate such as "lost 3 acknowledged records". With acks=0, no record is acknowledged. */
export function formatLoss(bounds: Interval, areAcknowledged: boolean): string {
  const records = formatAmount(bounds, areAcknowledged ? 'acknowledged record' : 'record');
  return `${bounds.least > 0 ? 'lost' : 'may have lost'} ${records}`;
}

export const formatDuplicates = (bounds: Interval): string =>
  `${bounds.least > 0 ? 'wrote' : 'may have written'} ${formatAmount(bounds, 'duplicate')}`;

function describeLoss({ subject, bounds, coverage }: Claim): string {
  if (bounds.most === 0) return noLossText;
  if (isUnknown(bounds) && coverage === 'inProgress') return 'losses are unknown while a partition is offline';
  if (isUnknown(bounds)) return coverage === 'acksZero' ? 'writes with acks=0 may be lost' : 'losses are unknown';
  // A loss is only possible if the producer may never have read the acknowledgements.
  const alternative = bounds.least === 0 && coverage === 'complete' ? ', or given up on them' : '';
  return `${formatSubject(subject)} ${formatLoss(bounds, coverage !== 'acksZero')}${alternative}`;
}

function describeWritePause({ subject, bounds, coverage }: Claim): string {
  const name = formatSubject(subject);
  if (coverage === 'notRecovered') return `${name} did not resume writing within two minutes of the repair`;
  if (coverage === 'notResumed' && findLikelyMs(bounds) === 0) return `some writes from ${name} have not resumed`;
  if (coverage === 'inProgress')
    return `${name} ${bounds.least > 0 ? 'is still paused' : 'has not resumed all its writes'}`;
  if (coverage === 'interrupted')
    return `${name} ${bounds.least > 0 ? 'was still paused' : 'had not resumed all its writes'} at the stop`;
  const producer = coverage === 'sharedIdentity' ? `one of the producers named ${name}` : name;
  return `${producer} paused for ${formatStatedPause(bounds)}`;
}

function describeReadPause({ subject, bounds, coverage }: Claim): string {
  const name = formatSubject(subject);
  if (coverage === 'notRecovered') return `${name} did not resume reading within two minutes of the repair`;
  return `${name} ${coverage === 'inProgress' ? 'has left' : 'left'} records unread for ${formatStatedPause(bounds)}`;
}

function describeExits({ subject, bounds, coverage }: Claim): string {
  const exited = `${formatSubject(subject)} exited${bounds.least > 1 ? ` ${formatCount(bounds.least)} times` : ''}`;
  if (coverage === 'complete') return `${exited} and is running again`;
  return `${exited} and ${coverage === 'inProgress' ? 'has not returned' : 'did not return'}`;
}

function describeOutage({ subject, bounds, coverage, cause }: Claim): string {
  const name = formatSubject(subject);
  if (subject.kind !== 'partitions') {
    if (coverage === 'interrupted') return `${name} was still lost at the stop`;
    return coverage === 'inProgress' ? `${name} is lost` : `${name} was lost for ${formatStatedPause(bounds)}`;
  }
  const [is, was, leader] = subject.count === 1 ? ['is', 'was', 'leader'] : ['are', 'were', 'leaders'];
  const isUnreachable = cause?.kind === 'leaderUnreachable';
  if (coverage === 'inProgress')
    return isUnreachable ? `clients cannot reach the ${leader} of ${name}` : `${name} ${is} offline`;
  // The claim is about the longest outage, and the other partitions may have returned sooner.
  const end = coverage === 'interrupted' ? ' at the stop' : '';
  const length = bounds.most === null ? end : ` for ${subject.count > 1 ? 'up to ' : ''}${formatDuration(bounds.most)}`;
  return isUnreachable
    ? `clients could not reach the ${leader} of ${name}${length}`
    : `${name} ${was} offline${length}`;
}

const clauses = {
  lost: describeLoss,
  duplicated: ({ subject, bounds }) =>
    isUnknown(bounds) ? 'duplicates are unknown' : `${formatSubject(subject)} ${formatDuplicates(bounds)}`,
  rejected: ({ subject, bounds }) =>
    `${formatAmount(bounds, 'write')} from ${formatSubject(subject)} ${chooseVerb(bounds)} rejected`,
  failedButWritten: ({ bounds }) => `${formatAmount(bounds, 'write')} ${chooseVerb(bounds)} stored despite an error`,
  writesWaitedMs: describeWritePause,
  leaderUnusableMs: ({ subject, bounds }) =>
    `${formatSubject(subject)} had no usable leader for ${formatStatedPause(bounds)}`,
  failed: ({ subject }) => `the failed sends of ${formatSubject(subject)} are unknown`,
  readsWaitedMs: describeReadPause,
  fetchedAgain: ({ subject, bounds }) =>
    `${formatSubject(subject)} ${bounds.least > 0 ? 'fetched' : 'may have fetched'} ${formatAmount(bounds, 'record')} again`,
  exits: describeExits,
  offlineMs: describeOutage,
} satisfies Partial<Record<ClaimMeasure, (claim: Claim) => string>>;

/** A claim about one of the measures that brokers can observe. */
export type LiveClaim = Claim & { readonly measure: keyof typeof clauses };

export const isLiveClaim = (claim: Claim): claim is LiveClaim => claim.measure in clauses;

/** Returns a clause without a capital letter or a period. */
export const describeClaim = (claim: LiveClaim): string => clauses[claim.measure](claim);
