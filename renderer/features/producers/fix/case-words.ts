// The sentences of a producer's path from its loss to its proof.

import { type FailureCost, type ProducerLoss } from '../../../../main/contract/producer-losses.ts';
import { nameWriter } from '../../../../main/contract/service-views.ts';
import { capitalize } from '../../../../main/core/text/format.ts';
import { formatLoss } from '../../../../main/results/claims/claim-words.ts';
import { explainLoss } from '../../../../main/results/claims/loss-cause.ts';
import { outcomeTones } from '../../../state/status-styles.ts';
import { selectRepetition, type ProducerCase } from './producer-cases.ts';

type Headline = { readonly text: string; readonly tone: (typeof outcomeTones)[keyof typeof outcomeTones] };

export function writeCaseHeadline(shown: ProducerCase): Headline {
  const { producer, loss, hasReturned } = shown;
  const { outcome } = producer.verdict;
  const name = nameWriter(producer) || 'the producer without a client id';
  const subject = nameWriter(producer) || capitalize(name);
  if (loss === null) {
    const predicates = {
      loses: `${subject} can lose records if a leader fails.`,
      unknown: `The brokers cannot tell whether ${name} is safe.`,
      duplicates: `${subject} can duplicate records if a leader fails.`,
      keeps: `${subject} keeps its acknowledged records if a leader fails.`,
    };
    return { text: predicates[outcome], tone: outcomeTones[outcome] };
  }
  if (loss.phase !== null) return { text: `The failure is being repeated for ${name}.`, tone: 'plain' };
  const repetition = selectRepetition(shown);
  if (repetition) {
    const { cost, doubt, wasSafe } = repetition;
    if (cost && cost.lost.bounds.least > 0)
      return {
        text: `In the repeated failure, ${name} ${formatLoss(cost.lost.bounds, cost.lost.coverage !== 'acksZero')}.`,
        tone: 'lost',
      };
    if (doubt !== null) return { text: `There is no proof yet. ${doubt}`, tone: 'degraded' };
    if (wasSafe && outcome === 'keeps' && cost?.duplicated.bounds.most === 0)
      return { text: `With the fix, ${name} kept every acknowledged record.`, tone: 'ok' };
    return {
      text: `In the repeated failure, the brokers kept every record that they acknowledged to ${name}.`,
      tone: 'plain',
    };
  }
  if (hasReturned)
    return { text: `${subject} has returned with safer settings, which are not proven yet.`, tone: 'plain' };
  const { bounds } = loss.cost.lost;
  if (bounds.least === 0) return { text: `${subject} may have lost records.`, tone: 'degraded' };
  return {
    text: `${subject} ${formatLoss(bounds, producer.acks !== 0)}${loss.cost.isFinal ? '' : ' so far'}.`,
    tone: 'lost',
  };
}

/** Weak acks have no cause of their own in a failure that lost storage or had an unclean election. */
export function explainCaseLoss({ cost, producer }: Pick<ProducerLoss, 'cost' | 'producer'>): string {
  const cause = explainLoss(cost.lost);
  if (cause !== null) return cause;
  if (producer.acks !== -1)
    return 'Such a failure can also lose records with acks=all, so the fix may not have prevented this loss.';
  return producer.verdict.outcome === 'loses' ? producer.verdict.reason : '';
}

/** A short timeout also shortens the measured pause, so the advice covers the whole failure twice. It is never below Java's default. */
export function adviseTimeoutSeconds(cost: FailureCost | undefined): number {
  const { least = 0, most = null } = cost?.pause.bounds ?? {};
  const longestMs = Math.max(most ?? least, cost?.durationMs ?? 0);
  return Math.max(120, 10 * Math.ceil((2 * longestMs) / 10_000));
}

export function nameTimeout({ library }: ProducerCase['producer']): string {
  if (library === 'java') return 'delivery.timeout.ms';
  return library === 'librdkafka' ? 'message.timeout.ms' : 'the time for retries';
}
