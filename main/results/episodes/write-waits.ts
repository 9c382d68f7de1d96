// Measures how long a producer's records waited, and whether it may have given up on some. Each gap starts with the
// bounds of its pause, and the timestamp of the record that ended it can only narrow them.

import type { BlindSpot } from '../../contract/claims.ts';
import type { ClientResult } from '../../contract/episode-views.ts';
import type { Gap, OldestRecord, ProducerInstance, Span } from '../../contract/producer-views.ts';
import { intersect, lengthOf, measurePause, wasIdle } from '../../contract/write-gaps.ts';
import { findExpiryMsMin, isPatientByDefault } from '../../core/clients/client-libraries.ts';
import { pauseMsMin } from '../../core/clients/pauses.ts';
import { between } from '../../core/interval.ts';
import { longPauseMsMin } from '../claims/stated-wait.ts';
import type { EpisodeEvidence, WriterEvidence } from './episode-evidence.ts';
import { durationOf } from './periods.ts';
import { findEarliestStartMs, measureGaps, type MeasuredGap } from './producer-pauses.ts';

export type WriteWait = MeasuredGap & {
  /** The time from which a record is known to have waited, if its timestamp shows that. */
  readonly stampedFromMs?: number;
  /** The part of the gap in which the producer had nothing to send to the partition. */
  readonly idle?: Span;
  readonly expiry: Expiry;
};

/**
 * `noResponse` if there is a sign that sends expired, `unseenTimeout` if only a short delivery timeout could have
 * expired one, and false if the wait was too short for that.
 */
type Expiry = Extract<BlindSpot, 'noResponse' | 'unseenTimeout'> | false;

type Surroundings = Pick<EpisodeEvidence, 'episode' | 'unmeasured'>;

const dropShort = (durationMs: number): number => (durationMs < pauseMsMin ? 0 : Math.round(durationMs));

const defaultPatienceMs = 60_000;

/** A library whose defaults are unknown is assumed to keep trying for as long as KafkaJS does. */
function judgeExpiry(waitMs: number, software: string | undefined, timeoutMs: number, hasSign = false): Expiry {
  if (waitMs < findExpiryMsMin(software, timeoutMs)) return false;
  const patienceMs = isPatientByDefault(software) ? defaultPatienceMs : Math.min(timeoutMs, longPauseMsMin);
  return hasSign || waitMs >= patienceMs ? 'noResponse' : 'unseenTimeout';
}

const findInstance = ({ instances }: WriterEvidence, { topic, instance }: MeasuredGap): ProducerInstance | undefined =>
  instances.find((each) => each.topic === topic && each.instance === instance);

/** Returns whether the producer may have left acknowledgements unread, and whether records of those are not in the log. */
function inspectResponses({ harms }: WriterEvidence, topic: string) {
  const own = harms.filter((each) => each.topic === topic);
  const areMissing = own.some(({ lost }) => (lost.most ?? 0) > lost.least);
  return { areMissing, isUnread: areMissing || own.some((each) => each.hasIgnoredAcknowledgements) };
}

/** Returns the waits of a producer. Its figure, its periods and the warning about its failed sends all come from them. */
export function measureWriteWaits(writer: WriterEvidence, { episode, unmeasured }: Surroundings): readonly WriteWait[] {
  const startMs = findEarliestStartMs(episode);
  // A broker compares a timestamp with its own clock.
  const isSkewed = episode.failures.some((each) => each.kind === 'fault' && each.fault.kind === 'clock-skew');
  return measureGaps(writer, startMs, unmeasured).map((measured): WriteWait => {
    const instance = findInstance(writer, measured);
    // The rhythm of a process that consumes is that of its input, which the failure may have interrupted.
    const gap = instance?.consumption === 'seen' ? { ...measured.gap, restMsMax: null } : measured.gap;
    const plain = { ...measured, gap, bounds: measurePause(gap) };
    const record = gap.oldestRecord;
    // A late report can have shortened the gap, so that another record ended it.
    const isUsable = record?.isConfirmed === true && record.acknowledgedMs === gap.toMs && measured.blindSpot === false;
    const responses = inspectResponses(writer, measured.topic);
    if (isUsable && !isSkewed && instance !== undefined && !instance.acks.includes(0))
      return narrow(plain, record, instance, startMs, responses);
    const hasObstacle = gap.obstacle !== null && (gap.hasEnded || !wasIdle(gap));
    const possibleMs = lengthOf(intersect(gap, { fromMs: startMs, toMs: Infinity }));
    const expiry = judgeExpiry(possibleMs, instance?.software, measured.timeoutMs ?? Infinity, responses.areMissing);
    return { ...plain, expiry: hasObstacle && expiry };
  });
}

function narrow(
  measured: MeasuredGap,
  record: OldestRecord,
  instance: ProducerInstance,
  startMs: number,
  { isUnread, areMissing }: ReturnType<typeof inspectResponses>,
): WriteWait {
  const { gap, scope, cause, timeoutMs = Infinity } = measured;
  // Until the failure, a send would have been acknowledged.
  const exposedFromMs = Math.min(gap.toMs, Math.max(gap.fromMs, Math.min(startMs, record.createdMs)));
  const waitedFromMs = Math.min(gap.toMs, Math.max(gap.fromMs, record.createdMs));
  // The records of an unread response may have been sent in the hole, however usual its length is.
  const sender = isUnread ? { ...record, usualGapMsMax: 0 } : record;
  const expiryMsMin = findExpiryMsMin(instance.software, timeoutMs);
  const isIdle = isIdleHole(gap, sender, exposedFromMs, expiryMsMin, timeoutMs);

  const { obstacle } = gap;
  const canProve = obstacle !== null && cause !== null && scope === 'partition' && instance.consumption === undefined;
  const stampedFromMs = canProve ? Math.max(waitedFromMs, gap.certain.fromMs, obstacle.atMs) : Infinity;
  const stampedMs = dropShort(gap.certain.toMs - stampedFromMs);
  // A producer that was idle has left its rhythm, which then proves nothing.
  const known = isIdle ? { ...gap, restMsMax: null } : gap;
  const seen = measurePause(known);
  const mostMs = dropShort(gap.toMs - (isIdle ? waitedFromMs : exposedFromMs));
  // Within the usual rest, the rhythm still holds for a process whose timestamps cannot prove a wait.
  const rhythmMs = canProve ? 0 : Math.min(measured.bounds.least, mostMs);
  const leastMs = Math.max(seen.least, stampedMs, mostMs - rhythmMs <= pauseMsMin ? rhythmMs : 0);
  // The rhythm is only an estimate, so it must not raise the upper bound.
  const troubledMs = measurePause({ ...gap, restMsMax: null }).least;
  const limitMs = Math.max(mostMs, troubledMs);
  // The rhythm proves no wait beyond the time at which the producer may have given up on a record.
  const survivedMs = Math.max(Math.round(gap.toMs - waitedFromMs), expiryMsMin, troubledMs);
  const provenMsMax = isIdle ? limitMs : Math.min(limitMs, survivedMs);
  // Expired sends leave an unusual hole. If the record after it did not wait, the producer may have avoided the partition.
  const hasHole =
    record.createdMs - exposedFromMs > pauseMsMin + 2 * record.usualGapMsMax && gap.toMs - waitedFromMs >= pauseMsMin;
  const hasSign = !isIdle && (areMissing || hasHole || hasEarlierRequest(gap, record));
  // The idle part of a long gap does not exhaust a default timeout.
  const expiry =
    judgeExpiry(gap.toMs - (isIdle ? waitedFromMs : exposedFromMs), instance.software, timeoutMs, hasSign) ||
    (gap.toMs - exposedFromMs >= expiryMsMin && 'unseenTimeout');
  return {
    ...measured,
    gap: leastMs > Math.max(seen.least, stampedMs) ? gap : known,
    bounds: between(Math.min(leastMs, provenMsMax), limitMs),
    ...(stampedMs > 0 && { stampedFromMs }),
    ...(isIdle &&
      scope === 'partition' && { idle: { fromMs: gap.fromMs, toMs: mostMs === 0 ? gap.toMs : waitedFromMs } }),
    expiry: obstacle !== null && expiry,
  };
}

/** An earlier request shows a record that has not survived. */
const hasEarlierRequest = ({ requests }: Gap, { createdMs }: OldestRecord): boolean =>
  requests !== null && requests.fromMs < createdMs - pauseMsMin;

/** Whether the time before the oldest surviving record was idle time. Otherwise it may have had sends that were given up. */
function isIdleHole(gap: Gap, record: OldestRecord, fromMs: number, expiryMsMin: number, timeoutMs: number): boolean {
  const holeMs = record.createdMs - fromMs;
  if (hasEarlierRequest(gap, record)) return false;
  if (holeMs < pauseMsMin || gap.toMs - fromMs < expiryMsMin) return true;
  // An application that has shortened its request timeout has probably shortened the life of its records too.
  return holeMs <= record.usualGapMsMax && gap.toMs - fromMs < timeoutMs;
}

/** Returns the kind of evidence that proves the longest wait. */
export function findWaitBasis(writer: WriterEvidence, surroundings: Surroundings): Pick<ClientResult, 'waitBasis'> {
  const [longest] = measureWriteWaits(writer, surroundings)
    .filter(({ bounds, cause }) => bounds.least > 0 && cause !== null)
    .sort((one, other) => other.bounds.least - one.bounds.least);
  if (longest === undefined) return {};
  const { gap, bounds, stampedFromMs = Infinity } = longest;
  if (gap.certain.toMs - stampedFromMs > bounds.least - pauseMsMin) return { waitBasis: 'timestamps' };
  return { waitBasis: measurePause({ ...gap, restMsMax: null }).least < bounds.least ? 'rhythm' : 'requests' };
}

/** Returns the strongest reason to think that a producer gave up on sends, which no broker can see. */
export function findExpiry(writer: WriterEvidence, waits: readonly WriteWait[], isComplete: boolean): Expiry {
  const timeoutMs = Math.min(...writer.gaps.map((each) => each.timeoutMs ?? Infinity));
  // If the gaps of a producer are not all known, it may have waited for as long as it had no leader.
  const unseenMs = isComplete ? 0 : Math.max(0, ...writer.leaderWaits.map((each) => durationOf(each, each.fromMs)));
  const all = [
    ...waits.map(({ expiry }) => expiry),
    ...writer.instances.map(({ software }) => unseenMs > 0 && judgeExpiry(unseenMs, software, timeoutMs)),
  ];
  return all.includes('noResponse') ? 'noResponse' : all.includes('unseenTimeout') && 'unseenTimeout';
}
