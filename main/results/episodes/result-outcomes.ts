// The outcomes of a live failure, from the worst to the mildest, and the headline that is made of them.

import type { ClientResult, Episode, EpisodeResult } from '../../contract/episode-views.ts';
import { toPublicPause } from '../../contract/waits.ts';
import { capitalize, formatCount, formatDuration, formatList, plural } from '../../core/format.ts';
import {
  exactly,
  formatInterval,
  largestInterval,
  mayBePositive,
  none,
  sumIntervals,
  type Interval,
} from '../../core/interval.ts';
import { findTakeovers } from './episode-words.ts';

export type ResultFacts = {
  readonly episode: Episode;
  readonly clients: readonly ClientResult[];
  readonly drillPartitions: ReadonlySet<string>;
  /** These totals include the records of unknown clients. */
  readonly lost: Interval;
  readonly duplicated: Interval;
  /** The records that are in the logs although a response to them had an error. */
  readonly storedWithError: number;
  readonly hasUnacknowledgedWrites: boolean;
  /** Whether producers may have given up on records that no broker saw. */
  readonly mayHaveTimedOut: boolean;
  readonly isBlocked: boolean;
};

type Outcome = {
  /** The headline has every `harm`, and a long pause. Without any harm, it has the first `delay`. */
  readonly weight: 'harm' | 'delay';
  /** Whether another harm in the headline already implies this one. */
  readonly isImplied?: (facts: ResultFacts) => boolean;
  /** Returns a clause, or '' if the outcome did not occur. */
  readonly describe: (facts: ResultFacts) => string;
};

const longPauseMs = 1000;

export const formatClient = ({ name, role }: Pick<ClientResult, 'name' | 'role'>): string =>
  role === 'workload' ? 'the demo' : name === '' ? 'a producer' : `“${name}”`;

export function formatClients(clients: readonly Pick<ClientResult, 'name' | 'role'>[]): string {
  return clients.length > 2 ? plural(clients.length, 'producer') : formatList(clients.map(formatClient).sort());
}

/** Returns a pause as its row states it, which is one value if its bounds are close. */
function toStatedPause(pauseMs: Interval): Interval {
  if (pauseMs.most === null || toPublicPause(pauseMs).isPauseMaximum) return pauseMs;
  return exactly(pauseMs.most);
}

export const formatPause = (pauseMs: Interval): string => formatInterval(toStatedPause(pauseMs), formatDuration);

const formatRecords = (count: Interval, noun: string): string =>
  formatInterval(count, (value) => plural(value, noun), formatCount);
const verbOf = ({ least, most }: Interval): string => ((most ?? least) === 1 ? 'was' : 'were');

/** Describes a count, and names its clients if it is known that each of them had a part in it. */
function describeCount(
  { clients, episode, lost }: ResultFacts,
  total: Interval,
  figure: 'lost' | 'duplicated',
  noun: string,
): string {
  const counts = clients.flatMap((client) =>
    mayBePositive(client[figure] ?? none) ? [{ ...client, count: client[figure] ?? none }] : [],
  );
  const [first] = counts;
  const isNamed =
    counts.length === 1
      ? first?.count.most === total.most
      : counts.length > 1 && counts.every(({ count }) => count.least > 0);
  const records = formatRecords(total, noun);
  const sequel = episode.endMs === null && (figure === 'lost' || !isCounted(lost)) ? ' so far' : '';
  const [past, participle] = figure === 'lost' ? ['lost', 'lost'] : ['wrote', 'written'];
  if (isNamed)
    return `${formatClients(counts)} ${total.least > 0 ? past : `may have ${participle}`} ${records}${sequel}`;
  return `${records} ${total.least > 0 ? verbOf(total) : 'may have been'} ${participle}${sequel}`;
}

const isCounted = ({ least, most }: Interval): boolean => (most ?? least) > 0;
export const isOffline = ({ outages }: Episode): boolean => outages.some(({ toMs }) => toMs === null);

const partitionsOf = (outages: Episode['outages']): string[] => [...new Set(outages.map(({ partition }) => partition))];

/** The app hides the topics of finished drills, so the count states how many of their partitions it includes. */
function formatPartitions(partitions: readonly string[], drillPartitions: ReadonlySet<string>): string {
  const ofDrills = partitions.filter((name) => drillPartitions.has(name)).length;
  return `${plural(partitions.length, 'partition')}${ofDrills === 0 ? '' : ` (${ofDrills} from drills)`}`;
}

const formatLeadersOf = (partitions: readonly string[], drillPartitions: ReadonlySet<string>): string =>
  `the ${partitions.length === 1 ? 'leader' : 'leaders'} of ${formatPartitions(partitions, drillPartitions)}`;

function describeOffline({ episode, drillPartitions }: ResultFacts): string {
  const open = episode.outages.filter(({ toMs }) => toMs === null);
  if (open.length === 0) return '';
  const partitions = partitionsOf(open);
  return open.every(({ waits }) => waits.some(({ reason, toMs }) => reason === 'leaderUnreachable' && toMs === null))
    ? `clients cannot reach ${formatLeadersOf(partitions, drillPartitions)}`
    : `${formatPartitions(partitions, drillPartitions)} ${partitions.length === 1 ? 'is' : 'are'} offline`;
}

function describeOutage({ episode: { outages, offlineMs }, drillPartitions }: ResultFacts): string {
  const partitions = partitionsOf(outages);
  const count = partitions.length;
  if (count === 0 || outages.some(({ toMs }) => toMs === null)) return '';
  const duration = offlineMs === null ? '' : ` for ${count > 1 ? 'up to ' : ''}${formatDuration(offlineMs)}`;
  return outages.every(({ waits }) => waits.some(({ reason }) => reason === 'leaderUnreachable'))
    ? `clients could not reach ${formatLeadersOf(partitions, drillPartitions)}${duration}`
    : `${formatPartitions(partitions, drillPartitions)} ${count === 1 ? 'was' : 'were'} offline${duration}`;
}

const hasRejections = ({ clients }: ResultFacts): boolean =>
  clients.some(({ rejected }) => mayBePositive(rejected ?? none));

function describeRejections({ clients }: ResultFacts): string {
  const affected = clients.filter(({ rejected }) => mayBePositive(rejected ?? none));
  const total = sumIntervals(affected.map(({ rejected }) => rejected ?? none));
  return affected.length === 0
    ? ''
    : `${formatRecords(total, 'write')} from ${formatClients(affected)} ${verbOf(total)} rejected`;
}

/** A producer that writes rarely has a wide upper bound, which must not blur a pause that is certain. */
function findLongestPause({ clients }: ResultFacts): Interval {
  const pauses = clients.flatMap((each) => (each.role === 'group' ? [] : each.pauseMs));
  const certain = pauses.filter(({ least }) => least > 0).map(toStatedPause);
  return largestInterval(certain.length > 0 ? certain : pauses);
}

/** A producer that fell silent without an error may simply have finished, so only the details mention it. */
function describeStoppedProducers({ clients, isBlocked, episode }: ResultFacts): string {
  const stopped = clients.filter(({ silence }) => silence !== undefined && silence.lastError !== null);
  if (stopped.length === 0 || isBlocked || episode.endMs === null) return '';
  return `some writes from ${formatClients(stopped)} have not resumed`;
}

function describePause(facts: ResultFacts): string {
  const { isBlocked, episode } = facts;
  const pauseMs = findLongestPause(facts);
  if (isBlocked || isOffline(episode) || !isCounted(pauseMs)) return '';
  return `writes ${pauseMs.least > 0 ? 'paused' : 'may have paused'} for ${formatPause(pauseMs)}`;
}

const outcomes: readonly Outcome[] = [
  {
    weight: 'harm',
    describe: (facts) =>
      isCounted(facts.lost)
        ? describeCount(facts, facts.lost, 'lost', facts.hasUnacknowledgedWrites ? 'record' : 'acknowledged record')
        : '',
  },
  {
    weight: 'harm',
    describe: ({ episode }) => (episode.quorumLosses?.at(-1)?.toMs === null ? 'the quorum is lost' : ''),
  },
  { weight: 'harm', describe: describeOffline },
  {
    weight: 'harm',
    describe: (facts) =>
      isCounted(facts.duplicated) ? describeCount(facts, facts.duplicated, 'duplicated', 'duplicate') : '',
  },
  {
    // A change of leaders fails the writes that wait for their followers as a matter of course.
    weight: 'harm',
    isImplied: ({ duplicated }) => duplicated.least > 0,
    describe: ({ storedWithError: count, episode }) =>
      count > 0 && findTakeovers(episode).length === 0
        ? `at least ${plural(count, 'write')} ${count === 1 ? 'was' : 'were'} stored despite an error`
        : '',
  },
  { weight: 'harm', describe: describeRejections },
  { weight: 'harm', describe: describeStoppedProducers },
  {
    weight: 'harm',
    describe: ({ lost, episode, hasUnacknowledgedWrites }) =>
      isCounted(lost) || lost.most === 0 || isOffline(episode)
        ? ''
        : hasUnacknowledgedWrites
          ? 'writes with acks=0 may be lost'
          : 'losses are unknown',
  },
  {
    weight: 'harm',
    describe: ({ duplicated }) => (duplicated.least === 0 && duplicated.most === null ? 'duplicates are unknown' : ''),
  },
  {
    weight: 'harm',
    isImplied: hasRejections,
    describe: ({ mayHaveTimedOut }) => (mayHaveTimedOut ? 'some writes may have timed out' : ''),
  },
  { weight: 'delay', describe: describePause },
  { weight: 'delay', describe: describeOutage },
];

/** Returns the claim that the comparison with the logs found no loss, or '' if it did not. */
function describeSafety(facts: ResultFacts, sequel = ' so far'): string {
  const { lost, episode, mayHaveTimedOut } = facts;
  if (lost.most !== 0 || isOffline(episode)) return '';
  // A record that failed is missing from the log too, although its producer knows that.
  const subject = mayHaveTimedOut || hasRejections(facts) ? 'nothing acknowledged' : 'nothing';
  if (episode.endMs !== null) return `${subject} was lost`;
  return `${subject} has been lost${isCounted(facts.duplicated) ? '' : sequel}`;
}

const listClauses = (facts: ResultFacts, weight: Outcome['weight'], among = outcomes): readonly string[] =>
  among.flatMap((outcome) => (outcome.weight === weight && outcome.describe(facts)) || []);

/** `cause` completes the clause "after …". */
export function writeHeadline(facts: ResultFacts, cause: string): Pick<EpisodeResult, 'summary' | 'isUneventful'> {
  const harms = listClauses(
    facts,
    'harm',
    outcomes.filter(({ isImplied }) => isImplied?.(facts) !== true),
  );
  const longPause = findLongestPause(facts).least >= longPauseMs && describePause(facts);
  const clauses = harms.length > 0 ? harms.concat(longPause || []) : listClauses(facts, 'delay').slice(0, 1);
  if (clauses.length === 0) {
    const preposition = facts.episode.endMs === null ? 'since' : 'after';
    return { summary: `${capitalize(describeSafety(facts, ''))} ${preposition} ${cause}.`, isUneventful: true };
  }
  const safety = describeSafety(facts);
  return { summary: `${capitalize(formatList(clauses))} after ${cause}${safety === '' ? '' : `, but ${safety}`}.` };
}

/** Returns a sentence for every outcome, ending with the worst. */
export function listOutcomes(facts: ResultFacts): readonly string[] {
  const clauses = [describeSafety(facts), ...listClauses(facts, 'harm'), ...listClauses(facts, 'delay')];
  return clauses.flatMap((clause) => (clause === '' ? [] : `${capitalize(clause)}.`)).toReversed();
}
