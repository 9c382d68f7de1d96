// Finds the records that a producer lost in the stored results of real failures.

import type { StoredResult } from '../../../main/contract/episode-views.ts';
import type { ObservedProducer, ProducerVerdict } from '../../../main/contract/observed-producers.ts';
import { atLeast, type Interval } from '../../../main/core/interval.ts';
import { formatTime } from '../../text/date-time.ts';
import { formatCount } from '../../text/format.ts';

type Loss = { readonly startWallMs: number; readonly lost: Interval };

/** Returns the latest certain loss, or else the latest possible one. `results` has the oldest first. */
export function findLatestLoss(
  { clientId, topic }: Pick<ObservedProducer, 'clientId' | 'topic'>,
  results: readonly Pick<StoredResult, 'startWallMs' | 'clients'>[],
): Loss | undefined {
  const losses = results.flatMap(({ startWallMs, clients }) =>
    clients
      .filter(({ role, name }) => role === 'producer' && name === clientId)
      .flatMap(({ lost: total, lostByTopic = [] }) =>
        lostByTopic
          .filter((each) => each.topic === topic)
          // With acks=0, only the client's total allows for the records that reached no broker.
          .map(({ lost }) => ({ startWallMs, lost: total?.most === null ? atLeast(lost.least) : lost })),
      ),
  );
  return losses.findLast(({ lost }) => lost.least > 0) ?? losses.findLast(({ lost }) => lost.most !== 0);
}

/** A result counts by client id, so it cannot attribute a loss to one of several producers that share an id. */
export function describeLoss({ least, most }: Interval, isIdShared: boolean): string {
  const subject = isIdShared ? 'This client id' : 'It';
  if (least === 0) return `${subject} may have lost ${most === null ? 'records' : `up to ${formatCount(most)}`}`;
  return `${subject} lost ${least === most ? '' : 'at least '}${formatCount(least)}`;
}

/** A result does not record settings, so a loss beside a safe verdict may precede a fix or belong to another producer. */
export function labelLoss(
  { lost, startWallMs }: Loss,
  outcome: ProducerVerdict['outcome'],
  isIdShared: boolean,
): string {
  const isSafeNow = outcome === 'keeps' || outcome === 'duplicates';
  const label = `${describeLoss(lost, isIdShared || isSafeNow)} at ${formatTime(startWallMs)}`;
  return isSafeNow ? `${label}, possibly with other settings` : label;
}
