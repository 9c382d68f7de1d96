// The rules for captions about producers and groups.

import { boundSkipped } from '../check-counts.ts';
import { brokerIds, partitions, topic } from '../../generate-drill.ts';
import { isRefusal } from '../wire-witness.ts';
import type { WitnessedDrill } from '../../witnessed-drill.ts';
import {
  count,
  holdsFor,
  parseCount,
  somePartitions,
  type CaptionRule,
  type Claim,
  type Evidence,
} from './caption-rule.ts';
import { roundingMs } from './cluster-facts.ts';

const client = String.raw`(?<client>\w+)`;
const onBroker = String.raw`${topic}-(?<partition>\d+)(?:,| on) broker (?<broker>\d+)`;
const records = `${count} (?:acknowledged )?records?`;
/** A producer's caption is moved behind the failover that caused it. */
const postponedMsMax = 200;
/** A frame shows the clients as of their last sample. */
const sampleAgeMsMax = 130;
const recoveryShownMs = 1000;
const [pauseMsMin, announcedPauseMsMin] = [250, 1000];

const nameIn = ({ words }: Claim): string => words['client'] ?? '';
const isWithin = (value: number, least: number, most: number): boolean => value >= least && value <= most;

/** If the verdict names unverified records, a count is a lower bound. */
function matchesTotal(claim: Claim, total: number, { verdict }: WitnessedDrill): boolean {
  const isPartial = verdict.producers.some(
    ({ producer, unverified = 0 }) => producer === nameIn(claim) && unverified > 0,
  );
  return isWithin(parseCount(claim), isPartial ? 1 : total, total);
}

const totalOf = (predicate: string, countOf: (name: string, evidence: Evidence) => number): CaptionRule => ({
  pattern: `Producer “${client}” ${predicate}`,
  isTrue: (claim, evidence) => matchesTotal(claim, countOf(nameIn(claim), evidence), evidence.drill),
});

const isGroup = (claim: Claim, { plan }: WitnessedDrill): boolean =>
  plan.groups.some(({ name }) => name === nameIn(claim));

/** Returns the longest distance between the ends of the logs and the records that the group had processed. */
function findHighestLag({ samples, deliveries }: WitnessedDrill): number {
  const positions = partitions.map(() => 0);
  const processed = deliveries
    .filter(({ passedMs }) => passedMs !== null)
    .sort((one, other) => (one.passedMs ?? 0) - (other.passedMs ?? 0));
  let next = 0;
  return samples.reduce((highest, { atMs, logEnds }) => {
    for (let each = processed[next]; each && (each.passedMs ?? 0) <= atMs - sampleAgeMsMax; each = processed[++next])
      positions[each.partition] = each.offset + 1;
    const endOf = (partition: number): number =>
      Math.max(...brokerIds.map((id) => logEnds.get(`${id} ${partition}`) ?? 0));
    return Math.max(
      highest,
      positions.reduce((sum, position, partition) => sum + Math.max(0, endOf(partition) - position), 0),
    );
  }, 0);
}

export const clientRules = {
  'writing again': {
    pattern: `Producer ${client} is (?:writing again,|now writing) to ${onBroker}`,
    isTrue: ({ atMs, words }, { clients }) =>
      clients
        .acknowledgedBetween(atMs - postponedMsMax, atMs + 2 * roundingMs)
        .some(
          (each) =>
            each.client === words['client'] &&
            each.partition === Number(words['partition']) &&
            each.brokerId === Number(words['broker']),
        ),
  },
  'found the leader': {
    pattern: `Producer ${client} found the new leader of ${onBroker}`,
    // The producer may have nothing to send to that leader, so the evidence is the response that named it.
    isTrue: ({ atMs, words }, { drill }) => {
      const reports = drill.leaderReports.filter(
        (each) =>
          each.client === words['client'] &&
          each.partition === Number(words['partition']) &&
          each.atMs <= atMs + roundingMs,
      );
      const newestEpoch = Math.max(...reports.map(({ leaderEpoch }) => leaderEpoch));
      const isNamed = ({ leader }: { readonly leader: number }): boolean => leader === Number(words['broker']);
      return (
        reports.some((each) => each.leaderEpoch === newestEpoch && isNamed(each)) &&
        reports.some((each) => each.atMs >= atMs - postponedMsMax) &&
        !reports.every(isNamed)
      );
    },
  },
  paused: {
    pattern: String.raw`Writes from (?<names>\w+(?: and \w+)?) are (?<state>paused|slow)`,
    isTrue: ({ atMs, words: { names = '', state } }, { clients }) => {
      const [fromMs, toMs] = [atMs - announcedPauseMsMin, atMs - sampleAgeMsMax];
      const acknowledged = state === 'slow' ? [] : clients.acknowledgedBetween(fromMs, toMs);
      const isPaused = (name: string, partition: number): boolean =>
        clients.wasWaiting(name, partition, state === 'slow' ? toMs - pauseMsMin : fromMs + roundingMs, toMs) &&
        !acknowledged.some((each) => each.client === name && each.partition === partition);
      return names.split(' and ').every((name) => partitions.some((partition) => isPaused(name, partition)));
    },
  },
  'still paused': {
    pattern: `It is still paused on ${somePartitions}`,
    isTrue: (claim, { clients }) => {
      const [, name = '', resumed] = /Producer (\w+) is .*? to \S+-(\d+) on/.exec(claim.caption) ?? [];
      const [fromMs, toMs] = [claim.atMs - pauseMsMin + 2 * roundingMs, claim.atMs - roundingMs];
      return holdsFor(
        claim,
        (partition) => partition !== Number(resumed) && clients.wasWaiting(name, partition, fromMs, toMs),
      );
    },
  },
  rejected: {
    pattern: `The leader rejected writes from ${client} with NOT_ENOUGH_REPLICAS`,
    isTrue: (claim, { clients }) => {
      const [name, fromMs, toMs] = [nameIn(claim), claim.atMs - pauseMsMin + 2 * roundingMs, claim.atMs - roundingMs];
      const refused = clients.writesOf(name).filter((each) => isRefusal(each) && each.endMs <= claim.atMs + roundingMs);
      return refused.some(({ partition }) => clients.wasWaiting(name, partition, fromMs, toMs));
    },
  },
  'no loss': {
    pattern: 'None of them had been acknowledged',
    isTrue: ({ atMs }, { clients }) => clients.countLost(atMs + roundingMs) === 0,
  },
  'loss so far': {
    pattern: `(?:It lacks|The topic has lost) ${records}`,
    // The count leaves out a producer whose loss is unverified or has not yet become certain.
    isTrue: (claim, { clients }) => isWithin(parseCount(claim), 1, clients.countLost(claim.atMs + roundingMs)),
  },
  'duplicates so far': {
    pattern: `Producer ${client} has written ${count} duplicates?`,
    isTrue: (claim, { clients }) =>
      isWithin(parseCount(claim), 1, clients.countDuplicates(nameIn(claim), claim.atMs + roundingMs)),
  },
  'final loss': {
    pattern: String.raw`Producer “${client}” \(acks=(?<acks>\w+)\) lost ${records}`,
    isTrue: (claim, { clients, drill }) => {
      const acks = Number(claim.words['acks']?.replace('all', '-1'));
      const hasAcks = clients.writesOf(nameIn(claim)).every((each) => each.acks === acks);
      return hasAcks && matchesTotal(claim, clients.countLost(Infinity, nameIn(claim)), drill);
    },
  },
  'final failures': {
    pattern: `Producer “${client}” gave up on ${records}`,
    isTrue: (claim, { clients }) => parseCount(claim) === clients.countUnacknowledged(nameIn(claim)),
  },
  'final duplicates': totalOf(`wrote ${count} duplicates?`, (name, { clients }) =>
    clients.countDuplicates(name, Infinity),
  ),
  'final order': totalOf(`wrote ${records} out of order`, (name, { clients }) => clients.countReordered(name)),
  'final skips': {
    pattern: `Group “${client}” never processed ${records}`,
    isTrue: (claim, { drill }) => isGroup(claim, drill) && isWithin(parseCount(claim), ...boundSkipped(drill)),
  },
  'final repeats': {
    pattern: `Group “${client}” read ${records} again`,
    isTrue: (claim, { drill }) => {
      const countRepeats = (received: typeof drill.deliveries): number =>
        received.length - new Set(received.map(({ partition, offset, id }) => `${partition} ${offset} ${id}`)).size;
      const processed = drill.deliveries.filter(({ passedMs }) => passedMs !== null);
      return (
        isGroup(claim, drill) && isWithin(parseCount(claim), countRepeats(processed), countRepeats(drill.deliveries))
      );
    },
  },
  'final key order': {
    pattern: `Group “${client}” read ${records} out of key order`,
    isTrue: (claim, { drill, clients }) => {
      const processed = drill.deliveries.filter(({ passedMs }) => passedMs !== null);
      return (
        isGroup(claim, drill) &&
        isWithin(parseCount(claim), clients.countOvertaken(processed), clients.countOvertaken(drill.deliveries))
      );
    },
  },
  'final lag': {
    pattern: `Group “${client}” fell ${records} behind(?:, and had not caught up when the producers stopped)?`,
    isTrue: (claim, evidence) =>
      isGroup(claim, evidence.drill) && isWithin(parseCount(claim), 1, findHighestLag(evidence.drill)),
  },
  'cannot commit': {
    pattern: `Group ${client} cannot commit offsets`,
    isTrue: (claim, { drill }) => {
      const isRecent = (timeMs: number): boolean =>
        isWithin(timeMs, claim.atMs - pauseMsMin + 2 * roundingMs, claim.atMs);
      return (
        isGroup(claim, drill) &&
        !drill.commits.some(({ group, acceptedMs }) => group === nameIn(claim) && isRecent(acceptedMs))
      );
    },
  },
  'commits again': {
    pattern: `Group ${client} can commit offsets again`,
    isTrue: (claim, { drill }) =>
      drill.commits.some(
        ({ group, acceptedMs }) =>
          group === nameIn(claim) &&
          isWithin(acceptedMs, claim.atMs - recoveryShownMs - roundingMs, claim.atMs + roundingMs),
      ),
  },
  rebalancing: {
    pattern: `Group ${client} (?<verb>is rebalancing|lost [\\w-]+): (?<reason>.*)`,
    isTrue: ({ atMs, words: { client: group, verb = '', reason = '' } }, { cluster }) => {
      const details = `${verb} ${reason}`.match(/[\w-]*\d[\w-]*/g) ?? [];
      return cluster
        .news(atMs, verb === 'is rebalancing' ? 'group.rebalancing' : 'group.memberRemoved')
        .some((entry) => {
          const recorded = `${'memberId' in entry ? entry.memberId : ''} ${entry.reason}`;
          return entry.groupId === group && details.every((each) => new RegExp(String.raw`\b${each}\b`).test(recorded));
        });
    },
  },
  stable: {
    pattern: `Group ${client} is stable again with ${count} members?`,
    isTrue: (claim, { drill }) =>
      drill.generations.findLast(({ group, atMs }) => group === nameIn(claim) && atMs <= claim.atMs + roundingMs)
        ?.memberCount === parseCount(claim),
  },
} satisfies Record<string, CaptionRule>;
