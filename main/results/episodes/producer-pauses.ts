// Selects the gaps between a producer's acknowledgements that belong to an episode, and derives its pause from them.

import type { ClientResult, Period, Silence } from '../../contract/episode-views.ts';
import type { Gap, Wait, WriteGap } from '../../contract/producer-views.ts';
import { findOverdueMs, intersect, isUnusual, lengthOf, measurePause, wasIdle } from '../../contract/write-gaps.ts';
import { atLeast } from '../../core/interval.ts';
import { announcedPauseMsMin, pauseMsMin } from '../../core/pauses.ts';
import { subtractPeriods } from './periods.ts';
import { overlapsAny } from './suspensions.ts';

export type ProducerPauses = {
  readonly pauses: readonly Wait[];
  readonly observations: Pick<ClientResult, 'gap' | 'silence' | 'slowestRequestMs'>;
  /** Whether a pause outlasted the timeout in the producer's requests. */
  readonly exceedsTimeout: boolean;
};

type MeasuredGap = WriteGap & { readonly pause: Wait };

/** `gaps` are those of one client id on the paths that the episode touched. */
export function findProducerPauses(
  gaps: readonly WriteGap[],
  startMs: number,
  unmeasured: readonly Period[],
): ProducerPauses {
  const measured = gaps
    .map((each) => ({ ...each, gap: startAtFailure(each.gap, startMs) }))
    .filter(({ gap }) => isWorthStating(gap))
    .flatMap((each) => measure(each, unmeasured));
  // The gap of a partition that the producer was not using must not blur a pause that was measured elsewhere.
  const hasCertainPause = measured.some(({ pause }) => pause.durationMs.least > 0);
  const counted = measured.filter(({ gap }) => !hasCertainPause || !wasIdle(gap)).sort(longestFirst);

  const longest = counted.find(({ gap }) => gap.hasEnded && lengthOf(gap.certain) >= pauseMsMin);
  const unended = counted.filter(({ gap }) => !gap.hasEnded && isOverdue(gap));
  const silent = unended.find(({ gap }) => gap.lastError !== null) ?? unended[0];
  const slowestRequestMs = counted.reduce((slowest, { gap }) => Math.max(slowest, gap.slowestRequestMs), 0);
  return {
    pauses: counted.map(({ pause }) => pause).filter(({ durationMs }) => durationMs.most !== 0),
    observations: {
      ...(longest && { gap: { ...locate(longest, startMs), durationMs: lengthOf(longest.gap.certain) } }),
      ...(silent && { silence: locateSilence(silent, unended, startMs) }),
      ...(slowestRequestMs >= pauseMsMin && { slowestRequestMs: Math.round(slowestRequestMs) }),
    },
    exceedsTimeout: counted.some(({ pause, timeoutMs = Infinity }) => pause.durationMs.least > timeoutMs),
  };
}

/** Extends the silence on one partition to all the silent ones of its topic. It starts when the last of them fell silent. */
function locateSilence(silent: WriteGap, unended: readonly WriteGap[], startMs: number): Silence {
  const { topic, topicGap } = silent;
  const { lastError } = silent.gap;
  if (topicGap !== undefined && isOverdue(topicGap)) {
    const gap = startAtFailure(topicGap, startMs);
    return { ...locate({ ...silent, scope: 'topic', gap }, startMs), lastError };
  }
  const ofTopic = unended.filter((each) => each.topic === topic);
  const partitions = [...new Set(ofTopic.map(({ partition }) => partition))].sort((one, other) => one - other);
  if (partitions.length === 1) return { ...locate(silent, startMs), lastError };
  const last = ofTopic.reduce((one, other) => (other.gap.certain.fromMs > one.gap.certain.fromMs ? other : one));
  return { ...locate(last, startMs), partitions, lastError };
}

/** A silence that was already overdue at the failure has another cause, so only its remainder counts. */
function startAtFailure(gap: Gap, startMs: number): Gap {
  if (startMs - gap.fromMs <= findOverdueMs(gap.usualIntervalMs)) return gap;
  const span = { fromMs: startMs, toMs: gap.toMs };
  const hasLaterRequests = gap.requests !== null && gap.requests.toMs >= startMs;
  const hasLaterObstacle = gap.obstacle !== null && gap.obstacle.atMs >= startMs - pauseMsMin;
  return {
    ...gap,
    ...span,
    certain: intersect(gap.certain, span),
    obstacle: hasLaterObstacle ? gap.obstacle : { atMs: startMs, wasWriting: false },
    requests: hasLaterRequests ? gap.requests : null,
    slowestRequestMs: hasLaterRequests ? gap.slowestRequestMs : 0,
  };
}

/** A gap that is left out is reported as a pause of zero. */
function isWorthStating(gap: Gap): boolean {
  if (gap.slowestRequestMs >= pauseMsMin) return true;
  // Even a gap of the usual length can hide a wait, if it is long or the producer met an obstacle.
  const isLong = lengthOf(gap) >= announcedPauseMsMin;
  if (!gap.hasEnded) return isLong && !wasIdle(gap);
  const hasMetObstacle = gap.obstacle !== null && !wasIdle(gap) && lengthOf(gap) >= pauseMsMin;
  return isLong || hasMetObstacle || gap.requests !== null || isUnusual(gap);
}

/** Whether the producer should have written again by now, and certainly got no acknowledgement. */
const isOverdue = ({ certain, toMs, usualIntervalMs }: Gap): boolean =>
  certain.toMs === toMs && lengthOf(certain) > findOverdueMs(usualIntervalMs);

/** Whether a slow response ended the gap after a request had outlasted its timeout, so the producer may have ignored it. */
const mayHaveMissedEnd = ({ gap, timeoutMs = Infinity }: WriteGap): boolean =>
  gap.requests?.toMs === gap.toMs && gap.slowestRequestMs > timeoutMs;

/** Returns the parts of a gap outside the suspensions. A part that was cut short has no upper bound. */
function measure(located: WriteGap, unmeasured: readonly Period[]): readonly MeasuredGap[] {
  const { gap } = located;
  if (!overlapsAny(gap, unmeasured)) {
    const measuredMs = measurePause(gap);
    const durationMs = mayHaveMissedEnd(located) ? atLeast(measuredMs.least) : measuredMs;
    return [{ ...located, pause: { fromMs: gap.fromMs, toMs: gap.toMs, durationMs } }];
  }
  return subtractPeriods(gap, unmeasured)
    .map((part) => ({ ...part, certain: intersect(part.certain, part), slowestRequestMs: 0 }))
    .filter(isWorthStating)
    .map((part) => {
      const pause = { fromMs: part.fromMs, toMs: part.toMs, durationMs: atLeast(measurePause(part).least) };
      return { ...located, gap: part, pause };
    });
}

const longestFirst = (one: MeasuredGap, other: MeasuredGap): number =>
  other.pause.durationMs.least - one.pause.durationMs.least || lengthOf(other.gap) - lengthOf(one.gap);

const locate = ({ topic, partition, scope, gap }: WriteGap, startMs: number) => ({
  topic,
  partition: scope === 'topic' ? null : partition,
  startMs: Math.round(gap.certain.fromMs - startMs) || 0,
  usualIntervalMs: gap.usualIntervalMs,
});
