// Decides whether a repeated failure can prove a fix. A count of zero means nothing unless the producer met the failure.

import { findRepairMs, type RepetitionPlan, type RepetitionResult } from '../../contract/producer-losses.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import type { BuiltResult } from '../../results/episodes/build-result.ts';
import {
  findFailureRecipe,
  findWriterCost,
  selectProcesses,
  selectWriter,
} from '../../results/episodes/writer-cost.ts';

export const interruptedDoubt = 'The repetition was interrupted.';

/** A failure that is shorter than planned by this much was repaired by someone else. */
const earlyRepairMs = 1000;

export function judgeRepetition(
  built: BuiltResult,
  plan: Pick<RepetitionPlan, 'producer' | 'failures'>,
): Omit<RepetitionResult, 'wasSafe'> {
  const { producer } = plan;
  const all = selectWriter(built.evidence, producer);
  const evidence = all && selectProcesses(all, producer);
  if (all === null || !evidence?.instances.length)
    return { cost: null, doubt: 'The producer did not write during the failure.' };
  const cost = findWriterCost(built, all, producer);
  const { episode } = built.result;
  const hasMetFailure = findLikelyMs(cost.pause.bounds) > 0 || evidence.rejections.length > 0;
  const hasResumed =
    evidence.gaps.some(({ gap }) => gap.hasEnded) || evidence.rejections.some(({ retried }) => retried > 0);
  const doubts = [
    !cost.isFinal && 'The cluster and its clients were not seen to recover.',
    episode.failures.filter(({ kind }) => kind !== 'client').length > plan.failures.length &&
      'Another failure overlapped with the repetition.',
    (cost.durationMs ?? 0) < findRepairMs(plan.failures) - earlyRepairMs && 'The failure was repaired early.',
    findFailureRecipe(episode, producer.topic) === null && 'The leader kept its partitions this time.',
    evidence.acks.some((acks) => acks !== -1) && 'A producer with this name wrote without acks=all.',
    !hasMetFailure && 'The brokers saw no write of this producer meet the failure.',
    !hasResumed && 'The producer did not write again after the failure.',
    cost.lost.bounds.least === 0 && cost.lost.bounds.most !== 0 && 'The brokers could not rule out a loss.',
  ];
  return { cost, doubt: doubts.find((doubt) => doubt !== false) ?? null };
}
