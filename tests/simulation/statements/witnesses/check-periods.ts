// Compares the periods in a result's lanes, and its claims about unusable leaders, with the simulated clients' progress.

import type { ClientPeriod, ClientResult } from '../../../../main/contract/episode-views.ts';
import { pauseMsMin } from '../../../../main/core/clients/pauses.ts';
import { findLongestGap } from '../../../support/longest-gap.ts';
import { timesOf, type ActRecord, type ReaderTruth, type StatedResult, type Truth } from './act-record.ts';
import { listWritersFor } from './check-pauses.ts';
import { listEntries } from './journal-facts.ts';
import { forEachResult, listProblems, sum, type Problems, type Rule, type Rules } from './rules.ts';
import type { Failure } from '../scenario.ts';

const toleranceMs = 500;
/** Consecutive acknowledgements share a receipt for a second, and a loss can begin within one. */
const receiptMs = 1000;
/** A broker reports its acknowledgements at this interval, so it can place the end of a period this much too late. */
const reportIntervalMs = 100;

type Span = { readonly fromMs: number; readonly toMs: number };
type Lane = Span & Pick<ClientPeriod, 'kind' | 'brokerId'>;

/** A row with its periods on the simulation's clock, and the truth about its client. */
type Client = {
  readonly row: ClientResult;
  readonly pauses: readonly Lane[];
  readonly losing: readonly Lane[];
  readonly truths: readonly Truth[];
  readonly reader: ReaderTruth | undefined;
  readonly result: StatedResult;
  readonly act: ActRecord;
};

const forEachClient = (check: (client: Client) => Problems): Rule =>
  forEachResult((result, act) =>
    result.clients.flatMap((row) => {
      const { startMs } = result.episode;
      const lanes = (row.periods ?? []).map((period) => ({
        ...period,
        fromMs: startMs + period.fromMs,
        toMs: period.toMs === null ? (act.truths[0]?.untilMs ?? Infinity) : startMs + period.toMs,
      }));
      const problems = check({
        row,
        pauses: lanes.filter(({ kind }) => kind !== 'losing'),
        losing: lanes.filter(({ kind }) => kind === 'losing'),
        truths: act.truths.filter(({ plan }) => row.role !== 'group' && plan.clientId === row.name),
        reader: act.readers.find(({ plan }) => row.role === 'group' && plan.groupId === row.name),
        result,
        act,
      });
      return listProblems(problems).map((text) => `${row.name}: ${text}`);
    }),
  );

/** With acks=0, a client gets no acknowledgements to compare with. */
const forEachAcknowledgedProducer = (check: (client: Client) => Problems): Rule =>
  forEachClient(
    (client) => client.truths.length > 0 && client.truths.every(({ plan }) => plan.acks !== 0) && check(client),
  );

const overlap = (one: Span, other: Span): boolean => one.fromMs <= other.toMs && other.fromMs <= one.toMs;

/** The progress of one process on one partition, and the spans in which something is known to have hindered it. */
type Series = { readonly timesMs: readonly number[]; readonly obstacles: readonly Span[] };

/** Lists the slow or failed writes to a partition, and the moments at which it can have lost its leader. */
function listObstacles(truths: readonly Truth[], partition: number, act: ActRecord): Span[] {
  const writes = truths
    .flatMap((truth) => truth.writes)
    .filter((each) => (each.partition ?? partition) === partition)
    .filter(
      (each) => each.outcome !== 'acknowledged' || each.wasRetried === true || each.doneMs - each.sentMs >= pauseMsMin,
    );
  const elections = listEntries(act, 'partition.leaderElected').filter(
    (each) => each.topic === truths[0]?.plan.topic && each.partition === partition,
  );
  return [
    ...writes.map(({ sentMs, doneMs }) => ({ fromMs: sentMs, toMs: doneMs })),
    ...[...elections, ...act.failures].map(({ atMs }) => ({ fromMs: atMs, toMs: atMs })),
  ];
}

/**
 * Returns a moment that refutes a period. The pauses of several partitions can overlap, so on every one of them, the
 * moment must lie between two successes within the period that have no obstacle between them.
 */
function findServedMoment({ fromMs, toMs }: Lane, all: readonly Series[]): number | undefined {
  const isServed = ({ timesMs, obstacles }: Series, atMs: number): boolean => {
    const gap = {
      fromMs: timesMs.findLast((each) => each <= atMs) ?? -Infinity,
      toMs: timesMs.find((each) => each > atMs) ?? Infinity,
    };
    const isInside = gap.fromMs > fromMs + reportIntervalMs && gap.toMs < toMs - reportIntervalMs;
    return isInside && !obstacles.some((each) => overlap(each, gap));
  };
  const momentsMs = all.flatMap(({ timesMs }) => timesMs.filter((each) => each > fromMs && each < toMs));
  return momentsMs.find((atMs) => all.every((series) => isServed(series, atMs)));
}

function listFetchSeries(reader: ReaderTruth, act: ActRecord): Series[] {
  const writers = listWritersFor(reader, act);
  return [...new Set(reader.fetches.map(({ partition }) => partition))].map((partition) => {
    const timesMs = timesOf(reader.fetches, partition);
    const lateFetches = writers
      .flatMap(({ acknowledgements }) => timesOf(acknowledgements, partition))
      .map((fromMs) => ({ fromMs, toMs: timesMs.find((each) => each >= fromMs - reportIntervalMs) ?? Infinity }))
      .filter(({ fromMs, toMs }) => toMs - fromMs >= pauseMsMin);
    return { timesMs, obstacles: [...listObstacles(writers, partition, act), ...lateFetches] };
  });
}

/** Whether the clients' own accounts or the brokers' events have what a kind of period asserts. */
function hasEvidence(lane: Lane, { truths, reader, result, act }: Client): boolean {
  const writers = reader === undefined ? truths : listWritersFor(reader, act);
  const isOwn = (topic: string): boolean => writers.some(({ plan }) => plan.topic === topic);
  const elections = listEntries(act, 'partition.leaderElected').filter(({ topic }) => isOwn(topic));
  switch (lane.kind) {
    case 'noLeader': {
      const outages = result.episode.outages.filter(({ partition }) => isOwn(partition.replace(/-\d+$/, '')));
      return (
        outages.some(({ fromMs, toMs }) => overlap(lane, { fromMs, toMs: toMs ?? Infinity })) ||
        elections.some(({ atMs }) => atMs >= lane.fromMs - reportIntervalMs)
      );
    }
    case 'formerLeader':
      return elections.some(({ previousLeader, atMs }) => previousLeader === lane.brokerId && atMs <= lane.toMs);
    case 'notEnoughReplicas':
      return truths.some(({ errors = [] }) => errors.some((each) => each.startsWith('NOT_ENOUGH_REPLICAS')));
    case 'rebalance':
      return listEntries(act, 'group.rebalancing').some(
        ({ groupId, atMs }) => groupId === reader?.plan.groupId && atMs >= result.episode.startMs && atMs <= lane.toMs,
      );
    case 'noRecords':
      return reader !== undefined;
    // These kinds assert no cause, and other rules check their times.
    case 'waiting':
    case 'notBack':
    case 'losing':
      return true;
  }
}

function listFailedBrokers(failure: Failure): readonly number[] {
  if (failure.kind === 'move') return [];
  return failure.kind === 'faults' ? failure.faults.map(({ brokerId }) => brokerId) : failure.brokerIds;
}

const findUnusable = ({ row, result }: Client) =>
  result.claims?.find(
    ({ subject, measure }) => measure === 'leaderUnusableMs' && subject.kind === row.role && subject.name === row.name,
  )?.bounds;

export const periodRules = {
  'a client’s periods do not overlap': forEachClient(({ pauses }) =>
    pauses.map(({ fromMs }, index) => fromMs < (pauses[index - 1]?.toMs ?? -Infinity) && `they overlap at ${fromMs}`),
  ),
  'a client’s periods cover its pause': forEachClient(({ pauses, row }) => {
    const { least, estimate: pauseMs = least } = row.pauseMs;
    const drawnMs = sum(pauses.map(({ fromMs, toMs }) => toMs - fromMs));
    return drawnMs < pauseMs - receiptMs && `they cover ${drawnMs} ms of a pause of ${pauseMs}`;
  }),
  'a producer is not served during a period': forEachAcknowledgedProducer(({ pauses, truths, act }) =>
    pauses.map((lane) => {
      const series = truths
        .filter(({ writes, exitedMs }) => exitedMs > lane.fromMs && (writes[0]?.sentMs ?? -Infinity) < lane.toMs)
        .flatMap((truth) =>
          truth.partitions.map((partition) => ({
            timesMs: timesOf(truth.acknowledgements, partition),
            obstacles: listObstacles([truth], partition, act),
          })),
        );
      const atMs = findServedMoment(lane, series);
      return atMs !== undefined && `all its partitions acknowledged writes at ${atMs}, during ${lane.kind}`;
    }),
  ),
  'a group is not served during a period': forEachClient(({ pauses, reader, act }) => {
    const series = reader === undefined ? [] : listFetchSeries(reader, act);
    return pauses.map((lane) => {
      const atMs = findServedMoment(lane, series);
      return atMs !== undefined && `it fetched from all its partitions at ${atMs}, during ${lane.kind}`;
    });
  }),
  'the cause of a period has evidence': forEachClient((client) =>
    client.pauses.map((lane) => !hasEvidence(lane, client) && `${JSON.stringify(lane)} has none`),
  ),
  'only a loss has losing periods, and every loss does': forEachAcknowledgedProducer(
    ({ row, losing }) => (row.lost?.least ?? 0) > 0 !== losing.length > 0 && 'its loss and its periods disagree',
  ),
  'a losing period begins and ends at lost records': forEachAcknowledgedProducer(({ losing, truths }) => {
    const lost = truths
      .flatMap(({ writes }) => writes)
      .filter((each) => each.outcome === 'acknowledged' && each.copies === 0);
    const isNear = (atMs: number): boolean =>
      lost.some(({ sentMs, doneMs }) => atMs >= sentMs - receiptMs - toleranceMs && atMs <= doneMs + receiptMs);
    // A loss can include records from before the act, which the truth does not list.
    return losing
      .filter(({ fromMs }) => fromMs >= (truths[0]?.sinceMs ?? 0))
      .map(({ fromMs, toMs }) => !(isNear(fromMs) && isNear(toMs)) && `none was written near ${fromMs} or ${toMs}`);
  }),
  'the time without a leader is no longer than the longest gap': forEachAcknowledgedProducer((client) => {
    const { startMs, outages } = client.result.episode;
    const gapsMs = client.truths.flatMap((truth) =>
      truth.partitions.map((partition) => {
        const lostMs =
          outages.find((each) => each.partition === `${truth.plan.topic}-${partition}`)?.fromMs ?? -Infinity;
        // A failed leader can still deliver its responses to earlier requests, for example if only its input is cut.
        const earlier = truth.writes.filter((each) => each.sentMs < lostMs && each.wasRetried === false);
        const timesMs = timesOf(truth.acknowledgements, partition).filter((atMs) => {
          const ended = truth.writes.filter(({ doneMs }) => doneMs === atMs);
          return ended.length === 0 || !ended.every((each) => earlier.includes(each));
        });
        return findLongestGap(timesMs, startMs, truth.untilMs);
      }),
    );
    const [least, silenceMs] = [findUnusable(client)?.least ?? 0, Math.max(...gapsMs)];
    return least > silenceMs + toleranceMs && `stated at least ${least}, but no gap exceeds ${silenceMs}`;
  }),
  'the time without a leader ends with the outage or the repair of that leader': forEachClient((client) => {
    const { truths, result, act } = client;
    const lengthsMs = result.episode.outages
      .filter(({ partition }) =>
        truths.some(({ plan, partitions }) => partitions.some((each) => partition === `${plan.topic}-${each}`)),
      )
      .map(({ fromMs, toMs, previousLeader }) => {
        const repairsMs = act.failures
          .filter((each) => listFailedBrokers(each).some((id) => id === previousLeader))
          .map(({ atMs, forMs }) => atMs + forMs);
        return Math.max(toMs ?? Infinity, ...repairsMs) - fromMs;
      });
    const [least, longestMs] = [findUnusable(client)?.least ?? 0, Math.max(0, ...lengthsMs)];
    return least > longestMs + reportIntervalMs && `stated at least ${least}, but no failure exceeds ${longestMs}`;
  }),
  // A write that was acknowledged only after an outage proves that the producer had no leader from its send until then.
  'the time without a leader is no shorter than the wait for one': forEachAcknowledgedProducer((client) => {
    const most = findUnusable(client)?.most ?? Infinity;
    return client.truths.flatMap(({ plan, writes, acknowledgements }) =>
      client.result.episode.outages.map(({ partition, fromMs, toMs }) => {
        const own = writes.filter(
          (each) => `${plan.topic}-${each.partition}` === partition && each.outcome === 'acknowledged',
        );
        const first = own.find(({ sentMs }) => sentMs >= fromMs);
        if (first === undefined || !own.some(({ doneMs }) => doneMs < fromMs)) return false;
        const timesMs = timesOf(acknowledgements, first.partition);
        const waitedMs = findLongestGap(timesMs, first.sentMs, Math.min(first.doneMs, toMs ?? Infinity));
        return waitedMs > most + toleranceMs && `stated at most ${most}, but it waited ${waitedMs} ms for one`;
      }),
    );
  }),
  // A fenced leader can still acknowledge writes. Its partition is offline from the election of no leader until the next term.
  'an offline partition has no leader that acknowledges replicated writes': forEachResult(({ episode }, act) =>
    episode.outages.map(({ partition, fromMs, toMs }) => {
      const isOwn = (each: { topic: string; partition: number }): boolean =>
        `${each.topic}-${each.partition}` === partition;
      const terms = listEntries(act, 'replica.leading').filter(isOwn);
      const leaderless = listEntries(act, 'partition.leaderElected')
        .filter((each) => isOwn(each) && each.leader === -1)
        .map(({ atMs, leaderEpoch }) => ({
          fromMs: atMs,
          toMs: terms.find((each) => each.leaderEpoch > leaderEpoch)?.atMs ?? Infinity,
        }));
      const served = act.truths
        .filter(({ plan }) => plan.acks === -1)
        .flatMap(({ plan, writes }) => writes.filter((each) => `${plan.topic}-${each.partition}` === partition))
        .filter(({ doneMs }) => !leaderless.some((each) => overlap(each, { fromMs: doneMs, toMs: doneMs })))
        .find(
          ({ outcome, sentMs, doneMs }) =>
            outcome === 'acknowledged' &&
            sentMs > fromMs + reportIntervalMs &&
            doneMs < (toMs ?? Infinity) - reportIntervalMs,
        );
      return served !== undefined && `${partition} acknowledged one at ${served.doneMs}, between ${fromMs} and ${toMs}`;
    }),
  ),
  'no controller is elected while the quorum is lost': forEachResult(({ episode }, act) =>
    (episode.quorumLosses ?? []).map(({ fromMs, toMs }) => {
      const election = listEntries(act, 'quorum.leaderElected').find(
        ({ atMs }) => atMs > fromMs + reportIntervalMs && atMs < (toMs ?? Infinity) - reportIntervalMs,
      );
      return election !== undefined && `one was elected at ${election.atMs}, between ${fromMs} and ${toMs}`;
    }),
  ),
} satisfies Rules;
