// Measures what an experiment on the user's cluster did to the user's own topics and clients.

import type { ClientResult, FailureResultView, UserImpact } from '../../contract/episode-views.ts';
import type { ProducerAccount } from '../../contract/producer-views.ts';
import type { JournalEvent } from '../../contract/views.ts';
import { findLikelyMs, withEstimate } from '../../contract/waits.ts';
import { capitalize, formatList, plural } from '../../core/text/format.ts';
import {
  largestInterval,
  mayBePositive,
  none,
  sumIntervals,
  unknown,
  upTo,
  type Interval,
} from '../../core/interval.ts';
import { isExperimentTopic } from '../../contract/ownership.ts';
import { describeClaim, formatLoss, formatSubject, isLiveClaim, type LiveClaim } from '../claims/claim-words.ts';
import { hasLostStorage } from '../claims/loss-cause.ts';
import { isUnmeasuredStay, isWait } from '../claims/stated-wait.ts';
import { nameGroupServices } from '../../cluster/common/group-services.ts';
import { compareHarm } from './client-results.ts';
import { userTopicsOf, type ClusterState } from './episode-journal.ts';

const namedTopicsMax = 3;

export class UserImpactObserver {
  readonly fromMs: number;
  readonly #before: ClusterState;
  readonly #rows: ClientResult[] = [];
  readonly #serviceRows: ClientResult[] = [];
  readonly #waits: LiveClaim[] = [];
  /** The topics that had a producer with acks=0. The brokers cannot count the records that never reached them. */
  readonly #unverifiable = new Set<string>();
  #hasFailure = false;
  #mayLoseCommitted = false;
  #hasWrongClock = false;

  constructor(before: ClusterState, fromMs: number) {
    this.#before = before;
    this.fromMs = fromMs;
  }

  observe({ facts }: ClusterState, events: readonly JournalEvent[]): void {
    this.#hasWrongClock ||= events.some(
      ({ entry }) => entry.kind === 'fault.added' && entry.fault.kind === 'clock-skew',
    );
    for (const { topic, acks } of facts.producers ?? []) {
      if (acks === 0) this.#unverifiable.add(topic);
    }
  }

  addResult(result: FailureResultView | null): void {
    if (result === null || (result.episode.endMs ?? Infinity) < this.fromMs) return;
    const { uncleanElections } = result.episode;
    this.#rows.push(...(result.byClientId ?? result).clients);
    this.#serviceRows.push(...result.clients);
    const claims = (result.claims ?? []).filter(isLiveClaim);
    this.#waits.push(...claims.filter((claim) => isWait(claim) || isUnmeasuredStay(claim, claims)));
    this.#hasFailure = true;
    this.#mayLoseCommitted ||= uncleanElections !== 0 || hasLostStorage(result.episode);
  }

  /** Returns null if the cluster has no topic of the user. */
  finish(after: ClusterState, { ledger }: ProducerAccount, nowMs: number): UserImpact | null {
    const names = [...userTopicsOf(after)].filter((topic) => !isExperimentTopic(after.facts, topic));
    if (names.length === 0) return null;
    const query = {
      fromMs: this.fromMs,
      toMs: Infinity,
      nowMs,
      mayLoseCommitted: this.#mayLoseCommitted,
      isLast: true,
    };
    const topics = names.map((topic) => {
      const harm = ledger.findHarm({ ...query, topics: new Set([topic]) });
      const unseen = this.#hasFailure && this.#unverifiable.has(topic) ? unknown : none;
      return { topic, lost: sumIntervals([harm.lost, unseen, this.#countExpired(topic, after)]) };
    });
    topics.sort((one, other) => other.lost.least - one.lost.least);
    const lost = sumIntervals(topics.map((each) => each.lost));
    const services = this.#serviceRows.map((row) => {
      const [name = row.name, other] = row.role === 'group' ? nameGroupServices(row.name, after.facts.services) : [];
      return other === undefined ? { ...row, name } : row;
    });
    const waits = describeWaits(this.#waits);
    return {
      summary: summarize(topics, lost),
      lost,
      ...(waits.length > 0 && { waits }),
      topics,
      clients: sumByName(this.#rows),
      services: sumByName(services),
    };
  }

  /** Counts the records that retention deleted under a wrong clock. They may also have been due, so it is a bound. */
  #countExpired(topic: string, after: ClusterState): Interval {
    if (!this.#hasWrongClock) return none;
    const counts = (after.partitions.get(topic) ?? []).map(({ partition, logStartOffset }) => {
      const earlier = this.#before.partitions.get(topic)?.[partition]?.logStartOffset ?? 0;
      return logStartOffset === null ? unknown : upTo(Math.max(0, logStartOffset - earlier));
    });
    return sumIntervals(counts);
  }
}

/** States the longest wait of each service's writes and reads, longest first. The demo is not the user's. */
function describeWaits(claims: readonly LiveClaim[]): readonly string[] {
  const waits = claims
    .filter(({ subject, bounds }) => subject.kind !== 'demo' && findLikelyMs(bounds) > 0)
    .sort((one, other) => findLikelyMs(other.bounds) - findLikelyMs(one.bounds));
  return [...Map.groupBy(waits, ({ subject }) => `${subject.kind} ${formatSubject(subject)}`).values()].flatMap(
    ([longest]) => (longest === undefined ? [] : `${capitalize(describeClaim(longest))}.`),
  );
}

const sumByName = (rows: readonly ClientResult[]): ClientResult[] =>
  [...Map.groupBy(rows, ({ role, name }) => `${role} ${name}`).values()]
    .map((each) => each.reduce(addRows))
    .sort(compareHarm);

/** Combines a client's rows from two episodes: its longest pause, and the sums of its counts. */
function addRows(one: ClientResult, other: ClientResult): ClientResult {
  const addIntervals = (a: Interval | null, b: Interval | null) => a && b && sumIntervals([a, b]);
  const addCounts = (a: number | null, b: number | null) => (a === null || b === null ? null : a + b);
  return {
    name: one.name,
    role: one.role,
    ...(one.service !== undefined && { service: one.service }),
    pauseMs: withEstimate(
      largestInterval([one.pauseMs, other.pauseMs]),
      Math.max(one.pauseMs.estimate ?? 0, other.pauseMs.estimate ?? 0),
    ),
    failed: addCounts(one.failed, other.failed),
    retried: addCounts(one.retried, other.retried),
    rejected: addIntervals(one.rejected, other.rejected),
    lost: addIntervals(one.lost, other.lost),
    duplicated: addIntervals(one.duplicated, other.duplicated),
  };
}

function summarize(topics: UserImpact['topics'], lost: Interval): string {
  if (lost.most === 0) return 'Your own topics lost no acknowledged record.';
  const names = topics.filter((each) => mayBePositive(each.lost)).map(({ topic }) => topic);
  const rest = names.length > namedTopicsMax ? [plural(names.length - namedTopicsMax, 'other')] : [];
  const subject = `${names.length === 1 ? 'topic' : 'topics'} ${formatList([...names.slice(0, namedTopicsMax), ...rest])}`;
  if (lost.least === 0 && lost.most === null) return `It is unknown whether your ${subject} lost records.`;
  return `Your ${subject} ${formatLoss(lost, lost.most !== null)}.`;
}
