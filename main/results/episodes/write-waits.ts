// Measures how long a producer's records waited, and whether it may have given up on some. Each gap starts with the
// bounds that its requests prove, and the timestamp of the record that ended it can only narrow them. The rhythm of a
// steady producer adds an estimate.

import type { BlindSpot } from '../../contract/claims.ts';
import type { ClientResult, Period } from '../../contract/episode-views.ts';
import type { Gap, OldestRecord, ProducerInstance, Span } from '../../contract/producer-views.ts';
import { findLikelyMs, withEstimate, type Wait } from '../../contract/waits.ts';
import { intersect, lengthOf, measurePause, wasIdle } from '../../contract/write-gaps.ts';
import { findExpiryMsMin, isPatientByDefault } from '../../core/clients/client-libraries.ts';
import { pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import { between } from '../../core/interval.ts';
import { longPauseMsMin } from '../claims/stated-wait.ts';
import type { EpisodeEvidence, WriterEvidence } from './episode-evidence.ts';
import { durationOf, endOf } from './periods.ts';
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

/** A consumer handles a response, and stamps its first result, within this time. */
const handlingMs = 5;

/**
 * A warning needs a sign of expired sends, or a wait that reached the library's limit. A gap alone may be idle time. A
 * library whose defaults are unknown is assumed to behave like KafkaJS, which uses up its retries only if they fail quickly.
 */
function judgeExpiry(
  { possibleMs, likelyMs, hangs }: { readonly possibleMs: number; readonly likelyMs: number; readonly hangs?: boolean },
  software: string | undefined,
  timeoutMs: number,
  hasSign = false,
): Expiry {
  if (possibleMs < findExpiryMsMin(software, timeoutMs)) return false;
  const retriesMs = Math.min(timeoutMs, hangs ? defaultPatienceMs : longPauseMsMin);
  const patienceMs = isPatientByDefault(software) ? defaultPatienceMs : retriesMs;
  return hasSign || likelyMs >= patienceMs ? 'noResponse' : 'unseenTimeout';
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
  const isSilent = episode.failures.every(
    (each) => each.kind === 'frozen' || (each.kind === 'fault' && each.fault.kind === 'cut'),
  );
  return measureGaps(writer, startMs, unmeasured).map((measured): WriteWait => {
    const hangs = isSilent && measured.cause?.kind !== 'error';
    const instance = findInstance(writer, measured);
    // The rhythm of a process that consumes is that of its input, which the failure may have interrupted.
    const gap = instance?.consumption === 'seen' ? { ...measured.gap, restMsMax: null } : measured.gap;
    // The demo is known to send at its rhythm for as long as it runs.
    const plain = { ...measured, gap, bounds: writer.subject.kind === 'demo' ? measurePause(gap) : estimateWait(gap) };
    const record = gap.oldestRecord;
    const isUsable = record?.isConfirmed === true && record.acknowledgedMs >= gap.toMs && measured.blindSpot === false;
    const responses = inspectResponses(writer, measured.topic);
    if (isUsable && !isSkewed && instance !== undefined && !instance.acks.includes(0))
      return narrow(plain, record, instance, startMs, responses, writer);
    const hasObstacle = gap.obstacle !== null && (gap.hasEnded || !wasIdle(gap));
    const possibleMs = lengthOf(intersect(gap, { fromMs: startMs, toMs: Infinity }));
    const likelyMs = measured.cause === null ? 0 : findLikelyMs(plain.bounds);
    const expiry = judgeExpiry(
      { possibleMs, likelyMs, hangs },
      instance?.software,
      measured.timeoutMs ?? Infinity,
      responses.areMissing,
    );
    return { ...plain, expiry: hasObstacle && expiry };
  });
}

/** A gap that is shorter than two rests may be only an unusually long rest. */
function estimateWait(gap: Gap): Wait {
  const { least } = measurePause(gap);
  return withEstimate(measurePause({ ...gap, restMsMax: null }), least < (gap.restMsMax ?? 0) ? 0 : least);
}

/**
 * A process that consumes may copy the timestamps of its input. The timestamp of its record is then only an estimate of the
 * send, and none at all if the failure held back its input at that time.
 */
const hadInput = (inputs: readonly Period[], { createdMs }: OldestRecord): boolean =>
  inputs.some((each) => each.fromMs <= createdMs + stallMsMin && endOf(each) >= createdMs - handlingMs);

function narrow(
  measured: MeasuredGap,
  record: OldestRecord,
  instance: ProducerInstance,
  startMs: number,
  { isUnread, areMissing }: ReturnType<typeof inspectResponses>,
  { inputs, gaps }: WriterEvidence,
): WriteWait {
  const { gap, scope, cause, timeoutMs = Infinity } = measured;
  // Until the failure, a send would have been acknowledged.
  const exposedFromMs = Math.min(gap.toMs, Math.max(gap.fromMs, Math.min(startMs, record.createdMs)));
  const waitedFromMs = Math.min(gap.toMs, Math.max(gap.fromMs, record.createdMs));
  // The records of an unread response may have been sent in the hole, however usual its length is.
  const sender = isUnread ? { ...record, usualGapMsMax: 0 } : record;
  const expiryMsMin = findExpiryMsMin(instance.software, timeoutMs);
  // A late report can have shortened the gap. This record has then waited for all the rest of it, but may not be the oldest.
  // Nor is it the oldest if it was created after a doubtful response, whose records may have waited until then.
  const isOldest = record.acknowledgedMs === gap.toMs && record.createdMs <= gap.certain.toMs;
  const isIdle = isOldest && isIdleHole(gap, sender, exposedFromMs, expiryMsMin, timeoutMs);

  const { obstacle } = gap;
  const isOwnStamp = instance.consumption === undefined;
  const isStamped =
    obstacle !== null && cause !== null && scope === 'partition' && (isOwnStamp || hadInput(inputs, record));
  const stampedFromMs = isStamped ? Math.max(waitedFromMs, gap.certain.fromMs, obstacle.atMs) : Infinity;
  const stampedMs = dropShort(gap.certain.toMs - stampedFromMs);
  // A producer that was idle has left its rhythm, which then proves nothing.
  const known = isIdle ? { ...gap, restMsMax: null } : gap;
  const seen = measurePause(known);
  const mostMs = dropShort(gap.toMs - (isIdle ? waitedFromMs : exposedFromMs));
  // Within the usual rest, the rhythm still holds where the timestamps cannot prove a wait.
  const rhythmMs = Math.min(findLikelyMs(measured.bounds), mostMs);
  const likelyMs = Math.max(seen.least, stampedMs, mostMs - rhythmMs <= pauseMsMin ? rhythmMs : 0);
  // The rhythm is only an estimate, so it must not raise the upper bound.
  const troubledMs = measurePause({ ...gap, restMsMax: null }).least;
  const limitMs = Math.max(mostMs, troubledMs);
  const provenMs = Math.min(limitMs, Math.max(troubledMs, isOwnStamp ? stampedMs : 0));
  // The rhythm suggests no wait beyond the time at which the producer may have given up on a record.
  const survivedMs = Math.max(Math.round(gap.toMs - waitedFromMs), expiryMsMin, troubledMs);
  const bounds = withEstimate(between(provenMs, limitMs), Math.min(likelyMs, limitMs, isIdle ? Infinity : survivedMs));
  // Expired sends leave an unusual hole. Without a rhythm, the hole may be a long rest, unless the record after it has
  // waited for much of its own lifetime. With one, the producer may only have been waiting for another partition.
  const waitedMs = gap.toMs - waitedFromMs;
  const isUnexplained =
    gap.restMsMax === null
      ? waitedMs >= expiryMsMin / 2
      : waitedMs >= pauseMsMin || !gaps.some((other) => mayHaveBlocked(other.gap, gap, record));
  const hasHole =
    isOldest &&
    obstacle?.wasWriting === true &&
    record.createdMs - exposedFromMs > pauseMsMin + 2 * record.usualGapMsMax &&
    isUnexplained;
  // If the record has outlasted the producer's own timeout, even one missing record before it is a sign.
  const hasMissedBeat =
    isOldest &&
    gap.restMsMax !== null &&
    waitedMs >= timeoutMs &&
    record.createdMs - gap.certain.fromMs > 1.5 * record.usualGapMsMax;
  const hasSign = hasMissedBeat || (!isIdle && (areMissing || hasHole || hasEarlierRequest(gap, record)));
  const durations = { possibleMs: gap.toMs - exposedFromMs, likelyMs };
  const expiry = judgeExpiry(durations, instance.software, timeoutMs, hasSign);
  return {
    ...measured,
    gap: likelyMs > Math.max(seen.least, stampedMs) ? gap : known,
    bounds,
    ...(stampedMs > 0 && { stampedFromMs }),
    ...(isIdle &&
      scope === 'partition' && { idle: { fromMs: gap.fromMs, toMs: mostMs === 0 ? gap.toMs : waitedFromMs } }),
    expiry: obstacle !== null && expiry,
  };
}

/** Whether a record of another partition was still waiting when the first record after a hole was due. */
function mayHaveBlocked(other: Gap, { fromMs }: Gap, { createdMs }: OldestRecord): boolean {
  const waitedFromMs = other.oldestRecord?.createdMs ?? other.fromMs;
  return other.toMs > fromMs && waitedFromMs < Math.min(other.toMs, createdMs) - pauseMsMin;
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

/** Returns the kind of evidence for the longest wait. */
export function findWaitBasis(writer: WriterEvidence, surroundings: Surroundings): Pick<ClientResult, 'waitBasis'> {
  const [longest] = measureWriteWaits(writer, surroundings)
    .filter(({ bounds, cause }) => findLikelyMs(bounds) > 0 && cause !== null)
    .sort((one, other) => findLikelyMs(other.bounds) - findLikelyMs(one.bounds));
  if (longest === undefined) return {};
  const { gap, bounds, stampedFromMs = Infinity } = longest;
  if (gap.certain.toMs - stampedFromMs > findLikelyMs(bounds) - pauseMsMin) return { waitBasis: 'timestamps' };
  return { waitBasis: measurePause({ ...gap, restMsMax: null }).least < findLikelyMs(bounds) ? 'rhythm' : 'requests' };
}

/** Returns the strongest reason to think that a producer gave up on sends, which no broker can see. */
export function findExpiry(writer: WriterEvidence, waits: readonly WriteWait[], isComplete: boolean): Expiry {
  const timeoutMs = Math.min(...writer.gaps.map((each) => each.timeoutMs ?? Infinity));
  // If the gaps of a producer are not all known, it may have waited for as long as it had no leader.
  const unseenMs = isComplete ? 0 : Math.max(0, ...writer.leaderWaits.map((each) => durationOf(each, each.fromMs)));
  const all = [
    ...waits.map(({ expiry }) => expiry),
    ...writer.instances.map(
      ({ software }) => unseenMs > 0 && judgeExpiry({ possibleMs: unseenMs, likelyMs: 0 }, software, timeoutMs),
    ),
  ];
  return all.includes('noResponse') ? 'noResponse' : all.includes('unseenTimeout') && 'unseenTimeout';
}
