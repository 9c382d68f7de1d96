// Checks each clause about clients. A figure must be that of the named client's row or claim, which the other rules
// compare with the truth. Everything else is compared with the client's own account.

import { isDeepStrictEqual } from 'node:util';
import type { Claim, ClaimMeasure } from '../../../../main/contract/claims.ts';
import type { ClientPeriod, ClientResult, GapStart, Silence } from '../../../../main/contract/episode-views.ts';
import type { Wait } from '../../../../main/contract/waits.ts';
import { burstMs, pauseMsMin } from '../../../../main/core/clients/pauses.ts';
import { findLongestGap } from '../../../support/longest-gap.ts';
import { timesOf, type Truth } from './act-record.ts';
import {
  isRounded,
  matching,
  readCount,
  readIds,
  readNames,
  type Clause,
  type ClauseRule,
  type Parts,
} from './clauses.ts';
import { isInPeriodOf, listFailovers, listTakeovers } from './journal-facts.ts';
import { sum } from './rules.ts';

/** Bounds that are further apart than this need a sign before their figure. */
const exactWidthMsMax = 400;
/** No simulated producer gives up on a send after less than this. */
const expiryMsMin = 1000;

/** The times of an episode are whole milliseconds, while those of the events are not. */
const roundingMs = 1;

const listClaims = ({ result }: Clause, measure: ClaimMeasure): Claim[] =>
  (result.claims ?? []).filter((each) => each.measure === measure);

/** The name `producers` means all of them together. */
const findClaim = (clause: Clause, measure: ClaimMeasure, name = 'producers'): Claim | undefined =>
  listClaims(clause, measure).find(({ subject }) =>
    'name' in subject ? subject.name === name : subject.kind === name.toLowerCase(),
  );

const findRow = ({ result }: Clause, name?: string): ClientResult | undefined =>
  result.clients.find((each) => each.name === name && each.role === 'producer');

/** A group appears under the name of its service, if it has one. */
const findGroupRow = ({ result }: Clause, name?: string): ClientResult | undefined =>
  result.clients.find((each) => each.role === 'group' && (each.service ?? each.name) === name);

const findLeaderFailure = ({ failures }: Clause['act'], brokerId: number, isFreeze: boolean) =>
  failures.find((each) =>
    each.kind === 'faults'
      ? !isFreeze && each.faults.some((fault) => fault.kind === 'cut' && fault.brokerId === brokerId)
      : isFreeze && each.kind === 'freeze' && each.brokerIds.includes(brokerId),
  );

const listTruths = ({ act }: Clause, name?: string): Truth[] => act.truths.filter(({ plan }) => plan.clientId === name);

const listWrites = (truths: readonly Truth[]) => truths.flatMap(({ writes }) => writes);

function statesDuration({ sign, duration }: Parts, bounds: Wait | undefined): boolean {
  if (bounds === undefined) return false;
  const { least, most, estimate } = bounds;
  // An estimate always needs its sign.
  if (estimate !== undefined && sign !== '≤')
    return sign === '≈' && (isRounded(duration, estimate) || isRounded(duration, (estimate + (most ?? NaN)) / 2));
  if (sign === '≥') return isRounded(duration, least);
  if (most === null) return false;
  if (sign === '≤') return isRounded(duration, most);
  if (sign === '≈') return isRounded(duration, (least + most) / 2);
  return most - least <= exactWidthMsMax && isRounded(duration, least);
}

const statesWait =
  (measure: ClaimMeasure): ClauseRule['isTrue'] =>
  (parts, clause) => {
    if (parts.client === 'A producer')
      return listClaims(clause, measure).some(({ bounds }) => statesDuration(parts, bounds));
    if (!statesDuration(parts, findClaim(clause, measure, parts.client)?.bounds)) return false;
    // With acks=0, a client gets no acknowledgements to compare a pause with.
    const isUnacknowledged = listTruths(clause, parts.client).every(({ plan }) => plan.acks === 0);
    return measure === 'writesWaitedMs' && isUnacknowledged ? null : true;
  };

const statesCount =
  (measure: ClaimMeasure): ClauseRule['isTrue'] =>
  ({ client, count, may }, clause) => {
    const bounds = readCount(count);
    return (
      isDeepStrictEqual(bounds, findClaim(clause, measure, client)?.bounds) &&
      (may !== undefined) === (bounds.least === 0)
    );
  };

const rhythm = '; it usually writes (?:every INTERVAL|(?<continuously>continuously))';

function statesPlaceAndRhythm(parts: Parts, gap: GapStart & Pick<Silence, 'partitions'>): boolean {
  const { topic, partition, partitions, usualIntervalMs } = gap;
  const single = partition === null ? topic : `${topic}-${partition}`;
  if (parts.target !== (partitions === undefined ? single : `${partitions.length} partitions of ${topic}`))
    return false;
  if (parts.continuously !== undefined) return (usualIntervalMs ?? NaN) < 2 * burstMs;
  return parts.interval === undefined || isRounded(parts.interval, usualIntervalMs ?? NaN);
}

/** With acks=0, a broker closes the connection instead of responding with an error. */
const wereReceived = (names: readonly string[], truths: readonly Truth[]): boolean =>
  names.every((name) =>
    truths.some(({ plan, errors = [] }) => (name === 'connection closed' ? plan.acks === 0 : errors.includes(name))),
  );

export const clientClauseRules = {
  'a sentence states a producer’s pause': {
    pattern: matching('(?:one of the producers named )?CLIENT paused for DURATION'),
    isTrue: statesWait('writesWaitedMs'),
  },
  'a sentence states a producer’s time without a leader': {
    pattern: matching('CLIENT had no usable leader for DURATION'),
    isTrue: statesWait('leaderUnusableMs'),
  },
  'a sentence names a service that exited': {
    pattern: matching('CLIENT exited(?: COUNT times)? and (?:is running again|has not returned|did not return)'),
    isTrue: ({ client, count = '1' }, clause) =>
      listTruths(clause, client).filter(
        ({ exitedMs }) => exitedMs >= clause.result.episode.startMs && exitedMs < Infinity,
      ).length >= readCount(count).least,
  },
  'a sentence names a group that did not resume': {
    pattern: matching('(?:group )?CLIENT did not resume reading within two minutes of the repair'),
    isTrue: ({ client }, clause) => {
      const { endMs } = clause.result.episode;
      const reader = clause.act.readers.find(({ plan }) => plan.groupId === findGroupRow(clause, client)?.name);
      const isLate = (atMs: number): boolean => atMs > (endMs ?? NaN) + 5000 && atMs < (endMs ?? NaN) + 120_000;
      const partitions = [...new Set(reader?.fetches.map(({ partition }) => partition))];
      const wasFollowed = (clause.act.truths[0]?.untilMs ?? 0) >= (endMs ?? NaN) + 120_000;
      return wasFollowed && partitions.some((partition) => !timesOf(reader?.fetches ?? [], partition).some(isLate));
    },
  },
  'a sentence states a group’s pause': {
    pattern: matching('(?:group )?CLIENT (?:has )?left records unread for DURATION'),
    isTrue: (parts, clause) => statesDuration(parts, findGroupRow(clause, parts.client)?.pauseMs),
  },
  'a sentence states a gap': {
    pattern: matching(`no write of CLIENT to (?<target>.+) was acknowledged for DURATION(?:${rhythm})?`),
    isTrue: (parts, clause) => {
      const gap = findRow(clause, parts.client)?.gap;
      return gap !== undefined && isRounded(parts.duration, gap.durationMs) && statesPlaceAndRhythm(parts, gap);
    },
  },
  'a sentence states a silence': {
    pattern: matching(
      `CLIENT has not written to (?<target>.+) since (?:DURATION after )?the failure(?:${rhythm}|; its last error was (?<error>.+))?`,
    ),
    isTrue: (parts, clause) => {
      const silence = findRow(clause, parts.client)?.silence;
      if (silence === undefined || !statesPlaceAndRhythm(parts, silence)) return false;
      if (!isRounded(parts.duration ?? '0 ms', Math.max(0, silence.startMs))) return false;
      return parts.error === undefined || wereReceived([parts.error], listTruths(clause, parts.client));
    },
  },
  'a sentence names a producer that has not resumed': {
    pattern: matching('some writes from CLIENT have not resumed'),
    isTrue: ({ client }, clause) => findClaim(clause, 'writesWaitedMs', client)?.coverage === 'notResumed',
  },
  'a sentence states the lost records': {
    pattern: matching('CLIENT (?<may>may have )?lost COUNT (?:acknowledged )?records?(?:, or given up on them)?'),
    isTrue: statesCount('lost'),
  },
  'a sentence denies a loss': {
    pattern: matching('no acknowledged record was lost'),
    isTrue: (_parts, clause) => findClaim(clause, 'lost')?.bounds.most === 0,
  },
  'a sentence states the duplicates': {
    pattern: matching('CLIENT (?:wrote|(?<may>may have written)) COUNT duplicates?'),
    isTrue: statesCount('duplicated'),
  },
  'a sentence states the rejected writes': {
    pattern: matching('COUNT writes? from CLIENT (?:was|were|(?<may>may have been)) rejected'),
    isTrue: statesCount('rejected'),
  },
  'a sentence counts the writes that were stored despite an error': {
    pattern: matching('COUNT writes? (?:was|were) stored despite an error'),
    isTrue: (parts, clause) => {
      const stored = clause.act.truths.flatMap(({ writes, destroyedIds = [] }) =>
        writes
          .filter(({ id, copies }) => copies > 0 || destroyedIds.includes(id))
          .filter(({ outcome, wasRetried }) => outcome !== 'acknowledged' || wasRetried),
      );
      return statesCount('failedButWritten')(parts, clause) && readCount(parts.count).least <= stored.length;
    },
  },
  'a sentence counts the successful retries': {
    pattern: matching('COUNT writes? succeeded in a retry after an error'),
    isTrue: ({ count }, { act, result }) => {
      const isPossible = ({ name, retried }: ClientResult): boolean =>
        (retried ?? 0) <=
        listWrites(act.truths.filter(({ plan }) => plan.clientId === name)).filter(({ wasRetried }) => wasRetried)
          .length;
      return (
        readCount(count).least === sum(result.clients.map(({ retried }) => retried ?? 0)) &&
        result.clients.every(isPossible)
      );
    },
  },
  'a sentence names the errors that producers got': {
    pattern: matching('(?:producers got|the leader responded with) (?<errors>.+)'),
    isTrue: ({ errors }, { act }) => wereReceived(readNames(errors), act.truths),
  },
  'a sentence names the producers that may have given up': {
    pattern: matching(
      '(?:COUNT producers|CLIENT(?: and (?<others>\\d+) other producers?)?) may have given up on some sends while (?:they|it) waited',
    ),
    isTrue: ({ client, others = '0', count = String(Number(others) + 1) }, clause) => {
      const names = listClaims(clause, 'failed').flatMap(({ subject, coverage }) =>
        coverage === 'noResponse' && 'name' in subject ? subject.name : [],
      );
      const mayHaveWaited = ({ plan, partitions, acknowledgements, sinceMs, untilMs }: Truth): boolean =>
        plan.acks === 0 ||
        partitions.some((each) => findLongestGap(timesOf(acknowledgements, each), sinceMs, untilMs) >= expiryMsMin);
      return (
        names.length === readCount(count).least &&
        (client === undefined || names.includes(client)) &&
        names.every((name) => listTruths(clause, name).some(mayHaveWaited))
      );
    },
  },
  'a sentence names the producer that sent records again': {
    pattern: matching('CLIENT sent records again whose first attempt had already been stored'),
    isTrue: ({ client }, clause) =>
      (/^producers$/i.test(client ?? '') ? clause.act.truths : listTruths(clause, client)).some(
        ({ duplicated }) => duplicated > 0,
      ),
  },
  'a sentence names the producer whose requests were held': {
    pattern: matching('the leader held the requests of CLIENT'),
    isTrue: ({ client }, clause) =>
      (findRow(clause, client)?.periods ?? []).some(({ kind }) => kind === 'waiting') &&
      listWrites(listTruths(clause, client)).some(({ sentMs, doneMs }) => doneMs - sentMs >= pauseMsMin),
  },
  'a sentence names the group that rebalanced': {
    pattern: matching('(?:group )?CLIENT rebalanced'),
    isTrue: ({ client }, clause) =>
      (findGroupRow(clause, client)?.periods ?? []).some(({ kind }) => kind === 'rebalance'),
  },
  'a sentence states a failover and the wait after it': {
    pattern: matching(
      'the failover took DURATION, (?:but|and no broker saw why) (?:group )?CLIENT (?:kept waiting for BROKERS|returned later|has not yet returned to every partition that moved)',
    ),
    isTrue: ({ duration, client, brokers }, clause) => {
      const { startMs } = clause.result.episode;
      const failovers = listFailovers(clause.act).filter(({ fromMs, toMs }) =>
        isRounded(duration, toMs - fromMs - roundingMs, toMs - fromMs + roundingMs),
      );
      const isInFailover = ({ kind, fromMs, toMs }: ClientPeriod): boolean => {
        const middleMs = startMs + (fromMs + (toMs ?? NaN)) / 2;
        return kind === 'noLeader' && failovers.some((each) => middleMs >= each.fromMs && middleMs < each.toMs);
      };
      const [brokerId] = readIds(brokers);
      return [findRow(clause, client), findGroupRow(clause, client)].some((row) => {
        const periods = row?.periods ?? [];
        const index = periods.findIndex(isInFailover);
        return (
          index >= 0 && periods.slice(index + 1).some((each) => each.kind !== 'noLeader' && each.brokerId === brokerId)
        );
      });
    },
  },
  'a sentence names the acks of a producer that lost records': {
    pattern: matching(
      'with acks=(?<acks>[01]), (?:no follower had those records|the producer never learns of a failed write)',
    ),
    isTrue: ({ acks }, { act }) => act.truths.some(({ plan, lost }) => plan.acks === Number(acks) && lost > 0),
  },
  'a sentence names the failed leader behind a loss, and its successors': {
    pattern: matching('BROKERS was (?<kind>frozen|cut off), and OTHERS took over'),
    isTrue: ({ brokers, kind, others }, { act, result }) => {
      const [brokerId = NaN] = readIds(brokers);
      const successors = listTakeovers(act)
        .filter(isInPeriodOf(result, act))
        .map(({ leader }) => leader);
      return (
        findLeaderFailure(act, brokerId, kind === 'frozen') !== undefined &&
        readIds(others).every((id) => successors.includes(id))
      );
    },
  },
  'a sentence says when a replaced leader acknowledged the lost records': {
    pattern: matching(
      String.raw`(?<waking>on waking, )?BROKERS (?:acknowledged the writes that had queued up|kept acknowledging writes by itself) \(acks=1\), .*`,
    ),
    isTrue: ({ waking, brokers }, { act }) => {
      const failure = findLeaderFailure(act, readIds(brokers)[0] ?? NaN, waking !== undefined);
      const fromMs = (failure?.atMs ?? Infinity) + (waking === undefined ? 0 : (failure?.forMs ?? 0)) - pauseMsMin;
      const isLostThen = ({ outcome, copies, doneMs }: Truth['writes'][number]): boolean =>
        outcome === 'acknowledged' && copies === 0 && doneMs >= fromMs;
      return act.truths.some(({ plan, writes }) => plan.acks === 1 && writes.some(isLostThen));
    },
  },
} satisfies Record<string, ClauseRule>;
