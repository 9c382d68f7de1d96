// Explains what a producer's crash and the absence of a static member did, and states the result of a rolling restart.

import type { ClientOutage } from '../../contract/drill-views.ts';
import { formatCount, formatPeriod, plural } from '../../core/text/format.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import type { PacedProducer } from '../clients/paced-producer.ts';
import { namingStep, type CauseSentence } from './cause-sentence.ts';
import type { Findings } from './findings.ts';
import { buildOffsetsByRecord } from './ledger.ts';

const formatSubject = (count: number): string => `${formatCount(count)} ${count === 1 ? 'was' : 'were'}`;

export function explainAbandoned({ plan, sentRecords }: PacedProducer, { logs }: Findings): CauseSentence[] {
  const abandoned = sentRecords.filter(({ outcome }) => outcome === 'abandoned');
  if (abandoned.length === 0) return [];
  const offsets = buildOffsetsByRecord(logs);
  const sent = abandoned.filter(({ attempts }) => attempts > 0);
  const stored = sent.filter(({ number }) => offsets.has(`${plan.name}#${number}`)).length;
  const buffered = abandoned.length - sent.length;
  const inLog = logs.length === 0 ? '' : `, and the log has ${stored === 0 ? 'none' : formatCount(stored)} of them`;
  return [
    namingStep(
      'It was killed without flush() or close(), so the application got neither an acknowledgement nor an error.',
    ),
    buffered > 0 &&
      `${formatSubject(buffered)} still in its buffer and never sent (linger.ms=${plan.settings.lingerMs}).`,
    sent.length > 0 && `${formatSubject(sent.length)} sent but not acknowledged${inLog}.`,
  ];
}

/** Returns null unless the pause was mostly spent waiting for a static member. */
export function explainStaticAbsence(
  { plan, observations }: ConsumerGroupWorkload,
  gap: ClientOutage,
  { originMs, timeoutsMs, prefix }: Findings,
): CauseSentence[] | null {
  const absence = observations.staticAbsences.find(({ partition, fromMs, toMs }) => {
    const overlapMs = Math.min(gap.toMs, (toMs ?? Infinity) - originMs) - Math.max(gap.fromMs, fromMs - originMs);
    return `${prefix}${plan.topic}-${partition}` === gap.partition && overlapMs >= (gap.toMs - gap.fromMs) / 2;
  });
  const sessionMs =
    plan.protocol === 'classic' ? plan.settings.sessionTimeoutMs : timeoutsMs?.['group.consumer.session.timeout.ms'];
  if (absence === undefined || sessionMs === undefined) return null;
  if (observations.stopsForReset.some(({ fromMs, toMs }) => absence.fromMs >= fromMs && absence.fromMs <= toMs))
    return [
      namingStep('The drill stopped the group to reset its offsets.'),
      `Static members stay in a group for their session timeout of ${formatPeriod(sessionMs)}, and Kafka refuses the reset until then.`,
    ];
  const rule = `The group keeps the partitions of a static member for its session timeout of ${formatPeriod(sessionMs)}.`;
  return [
    namingStep(`The static member ${absence.member} was down.`),
    rule,
    absence.hasReturned && 'It returned in time, and got them back without a rebalance.',
  ];
}

export function describeMemberRestarts({ plan, observations }: ConsumerGroupWorkload): readonly string[] {
  const noun = plan.instanceIdPrefix === undefined ? 'member' : 'static member';
  return observations.rollingRestarts.map(
    ({ members, rebalances }) =>
      `Group “${plan.name}” had ${rebalances === 0 ? 'no rebalance' : plural(rebalances, 'rebalance')} during the rolling restart of ${plural(members, noun)}.`,
  );
}
