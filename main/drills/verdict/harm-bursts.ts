// Divides the records that a producer lost, duplicated or gave up on into bursts, and finds the step behind each burst.

import type { EpisodeFailure } from '../../contract/episode-views.ts';
import { announcedPauseMsMin, fewRecordsMax } from '../../core/clients/pauses.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import { formatCount, formatList } from '../../core/text/format.ts';
import { findCauses } from '../../results/episodes/episode-words.ts';
import { joinCauses, listCauses } from '../../results/episodes/failure-causes.ts';
import { clipPeriods } from '../../results/episodes/periods.ts';
import type { PacedProducer, SentRecord } from '../clients/paced-producer.ts';
import type { Findings } from './findings.ts';
import { findChangeBehind, type BlamedChange, type HarmPeriod } from './operator-changes.ts';
import { wholePauseShareMin } from './pause-causes.ts';
import { findRefusingConfigs, listErrors } from './refusals.ts';
import { findStepOf, listPartitionSuspects, slowsLinks } from './suspected-failures.ts';

export const burstMeasures = ['lost', 'failed', 'failedButWritten', 'duplicated'] as const;
export type BurstMeasure = (typeof burstMeasures)[number];

/** The part of a count that one step explains. Without a change or a failure, the run shows no single cause for it. */
export type HarmShare = {
  readonly count: number;
  readonly change: BlamedChange | null;
  readonly failures: readonly EpisodeFailure[];
};

type Burst = HarmPeriod & { readonly count: number };

/** A sentence names at most this many causes. */
const sharesMax = 4;

/** A few records that are at most this part of a count may have been harmed anyway, so their share names no step. */
const marginalShareMax = 0.1;

/** Returns a function that computes how much a record adds to a measure. */
function createCounter(measure: BurstMeasure, name: string, findings: Findings): (record: SentRecord) => number {
  const countCopies = ({ number }: SentRecord): number => findings.stored.get(`${name}#${number}`)?.length ?? 0;
  const hasFailed = ({ outcome }: SentRecord): boolean => outcome === 'failed' || outcome === 'pending';
  if (measure === 'failed') return (record) => Number(hasFailed(record));
  if (measure === 'failedButWritten') return (record) => Number(hasFailed(record) && countCopies(record) > 0);
  if (measure === 'duplicated') return (record) => Math.max(0, countCopies(record) - 1);
  const lost = new Set(findings.lostRecords.flatMap(({ producer, number }) => (producer === name ? number : [])));
  return ({ number }) => Number(lost.has(number));
}

/** A burst ends when no affected record of its partition and error has been in flight for a second. */
export function listBursts(measure: BurstMeasure, { plan, sentRecords }: PacedProducer, findings: Findings): Burst[] {
  const { originMs, prefix } = findings;
  const countOf = createCounter(measure, plan.name, findings);
  const affected = sentRecords.filter((record) => countOf(record) > 0);
  return [...Map.groupBy(affected, ({ partition, error }) => `${partition} ${error}`).values()].flatMap((records) => {
    const bursts: Burst[] = [];
    for (const record of records) {
      const [fromMs, toMs] = [record.sentMs - originMs, (record.endMs ?? record.sentMs) - originMs + 1];
      const last = bursts.at(-1);
      if (last !== undefined && fromMs - last.toMs < announcedPauseMsMin) {
        bursts[bursts.length - 1] = { ...last, toMs: Math.max(last.toMs, toMs), count: last.count + countOf(record) };
        continue;
      }
      const partition = `${prefix}${plan.topic}-${record.partition}`;
      bursts.push({
        client: plan.name,
        kind: 'writes',
        partition,
        fromMs,
        toMs,
        errors: listErrors([record]),
        count: countOf(record),
      });
    }
    return bursts;
  });
}

function explainBurst(burst: Burst, measure: BurstMeasure, needsFollowers: boolean, findings: Findings): HarmShare {
  const { count, partition } = burst;
  // The waits show when the producer still addressed a former leader, whose successor's state could not harm it.
  const waits = findings.gaps
    .filter((gap) => gap.client === burst.client && gap.partition === partition)
    .flatMap((gap) => clipPeriods(gap.waits ?? [], burst));
  const change = findChangeBehind({ ...burst, waits }, findings);
  // A throttle, a rejection or a shortage of replicas makes records wait or fail, but loses no acknowledged one.
  const isUnrelated = measure === 'lost' && change?.mechanism !== undefined;
  // A record can be acknowledged just before the failure that loses it.
  const period = { fromMs: burst.fromMs, toMs: burst.toMs + announcedPauseMsMin / 4 };
  const failures = findCauses(listPartitionSuspects(partition, period, needsFollowers, findings));
  if (change !== null && !isUnrelated) {
    if (change.role !== 'part') return { count, change, failures: [] };
    // A slow link keeps the followers behind, but loses records only together with a change of leaders.
    const isJoint = measure === 'lost' && failures.length > 0 && failures.every(slowsLinks);
    return { count, change: isJoint ? { ...change, role: 'withFailure' } : null, failures: [] };
  }
  const isOneStep = new Set(failures.map((failure) => findStepOf(failure, findings))).size === 1;
  return { count, change: null, failures: isOneStep ? failures : [] };
}

/** Whether a burst of other errors began while a config made the brokers reject the records, which would have failed anyway. */
function isAmidRejections({ fromMs, errors = [] }: Burst, { sentRecords }: PacedProducer, findings: Findings): boolean {
  const isRejection = (error: string | null): boolean =>
    error !== null && findRefusingConfigs(error, findings).length > 0;
  if (errors.some(isRejection)) return false;
  const latest = sentRecords.findLast(
    ({ sentMs, outcome, error }) =>
      sentMs - findings.originMs < fromMs && (outcome === 'acknowledged' || isRejection(error)),
  );
  return latest?.outcome === 'failed';
}

const sumCounts = (shares: readonly HarmShare[]): number => shares.reduce((sum, { count }) => sum + count, 0);

/** Returns one share for each step, in the order of the steps. The share without a cause comes last. */
export function divideHarm(measure: BurstMeasure, producer: PacedProducer, findings: Findings): readonly HarmShare[] {
  const needsFollowers = producer.plan.settings.acks === 'all';
  const shares = listBursts(measure, producer, findings).map((burst): HarmShare =>
    measure === 'failed' && isAmidRejections(burst, producer, findings)
      ? { count: burst.count, change: null, failures: [] }
      : explainBurst(burst, measure, needsFollowers, findings),
  );
  const findStartMs = ({ change, failures: [first] }: HarmShare): number =>
    change?.atMs ?? (first === undefined ? Infinity : (findStepOf(first, findings)?.startMs ?? first.atMs));
  return [...Map.groupBy(shares, findStartMs)]
    .sort(([one], [other]) => one - other)
    .map(([, own]) => ({
      count: sumCounts(own),
      change: own[0]?.change ?? null,
      failures: [...new Set(own.flatMap(({ failures }) => failures))].sort((one, other) => one.atMs - other.atMs),
    }));
}

const hasCause = ({ change, failures }: HarmShare): boolean => change !== null || failures.length > 0;

/** Whether naming one step, or only the failures, would blame them for records that another step harmed. */
export const isDivided = (shares: readonly HarmShare[]): boolean =>
  shares.filter(hasCause).length > 1 || (shares.length > 1 && shares.some(({ change }) => change !== null));

/** Whether most of a count came in bursts during which a failure struck the brokers of their partitions. */
export const isTracedToFailures = (shares: readonly HarmShare[]): boolean =>
  sumCounts(shares.filter(({ failures }) => failures.length > 0)) > sumCounts(shares) * wholePauseShareMin;

/** Returns a sentence such as "Of these, 2 came after broker 1 was shut down, and 3 after orders-0 was reassigned." */
export function describeShares(shares: readonly HarmShare[], { episodes }: Findings): string | false {
  if (!isDivided(shares)) return false;
  const nameNodes = createNodeNamer(episodes[0]?.controllerIds);
  const total = sumCounts(shares);
  const largest = shares
    .filter((share) => hasCause(share) && share.count > Math.min(fewRecordsMax, total * marginalShareMax))
    .toSorted((one, other) => other.count - one.count)
    .slice(0, sharesMax);
  if (largest.length === 0) return false;
  const parts = shares
    .filter((share) => largest.includes(share))
    .map(({ count, change, failures }, index) => {
      const cause = change?.clause ?? joinCauses(listCauses(failures, nameNodes));
      return `${formatCount(count)} ${index === 0 ? 'came ' : ''}after ${cause}`;
    });
  const restCount = total - sumCounts(largest);
  const all = restCount === 0 ? parts : [...parts, `${formatCount(restCount)} at other times`];
  return `Of these, ${all.length === 2 ? all.join(', and ') : formatList(all)}.`;
}
