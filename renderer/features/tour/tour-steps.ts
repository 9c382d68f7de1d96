// Derives the tour's current text and action from its state in the engine and the state of the cluster.

import type { FailureResultView } from '../../../main/contract/episode-views.ts';
import {
  suitsTour,
  tourClientId,
  tourPartition,
  type TourFailure,
  type TourView,
} from '../../../main/contract/tour.ts';
import { partitionName } from '../../../main/core/ids.ts';
import { formatInterval, type Interval } from '../../../main/core/interval.ts';
import type { ClusterModel } from '../../state/cluster-model.ts';
import { judgeModel } from '../../state/cluster-status.ts';
import type { TourRequest } from '../../state/tour-feed.svelte.ts';
import { formatCount, plural } from '../../text/format.ts';

export type TourStep = {
  /** The bold start of the line, such as "2 of 3." */
  readonly lead: string;
  readonly text: string;
  readonly action?: { readonly label: string; readonly request: TourRequest };
  /** The broker whose own button is the next thing to click. */
  readonly suggestedBrokerId?: number;
  readonly exitLabel: string;
};

const stepNumbers = { failover: 1, loss: 2, proof: 3 } as const;

const buildStep = (step: TourView['step'], text: string, action?: TourStep['action']): TourStep => ({
  lead: `${stepNumbers[step]} of 3.`,
  text,
  ...(action && { action }),
  exitLabel: 'Leave the tour',
});

/** Returns the invitation, which is also the first step, or null if the cluster is not ready for the tour. */
export function offerTour(model: ClusterModel): TourStep | null {
  const { running, topic } = model.facts.workload;
  const leader = findLeader(model, topic);
  if (!running || leader === null || !suitsTour(model) || !isHealthy(model) || hasOpenResult(model)) return null;
  return {
    lead: 'New here? 1 of 3.',
    text: `Kill broker ${leader}, and watch its partitions find new leaders.`,
    suggestedBrokerId: leader,
    exitLabel: 'Skip the tour',
  };
}

export function findTourStep(tour: TourView, model: ClusterModel): TourStep {
  const { step } = tour;
  const failure = tour.failures[step];
  const during =
    failure && (step === 'failover' ? describeKill(tour, failure, model) : describeCut(tour, failure, model));
  if (during) return during;
  const result = failure && findResult(failure, model);
  // The ending invites the user to connect services, so it must stay when they appear.
  if (step === 'proof' && result?.isFinal && hasNewLeader(tour, result) && findLost(result)?.most === 0)
    return describeEnding(tour, model);
  if (!suitsTour(model))
    return buildStep(step, 'This cluster now has more than the demo, so the tour causes no more faults.');
  if (!isHealthy(model)) return buildStep(step, 'The tour continues when the cluster is healthy again.');
  if ((failure && !result?.isFinal) || hasOpenResult(model))
    return buildStep(step, 'The tour continues when the demo’s clients have recovered from the last failure.');
  if (step === 'failover') {
    return buildStep(
      'loss',
      'The demo waits for all in-sync replicas (acks=all). Now try a producer that waits only for the leader.',
      {
        label: 'Add a producer with acks=1',
        request: { kind: 'startProducer', step: 'loss' },
      },
    );
  }
  return step === 'loss' ? describeLoss(tour, result, model) : describeProof(tour, result, model);
}

/** Returns null once the broker has been started again. */
function describeKill({ topic }: TourView, { brokerId }: TourFailure, model: ClusterModel): TourStep | null {
  if (model.brokers.find(({ id }) => id === brokerId)?.process !== 'killed') return null;
  const partitions = model.partitions.get(topic) ?? [];
  if (partitions.some(({ leader }) => leader < 0 || leader === brokerId))
    return buildStep('failover', `The controller will notice that broker ${brokerId} is gone, and elect new leaders.`);
  return buildStep('failover', `The other brokers took over. Replay it slowly, then start broker ${brokerId} again.`);
}

/** Returns null once the cut has been healed. */
function describeCut({ step, topic }: TourView, { brokerId, atMs }: TourFailure, model: ClusterModel): TourStep | null {
  const cut = model.facts.faults.find(
    ({ fault, sinceMonotonicMs }) => fault.kind === 'cut' && fault.brokerId === brokerId && sinceMonotonicMs >= atMs,
  );
  if (cut === undefined) return null;
  const effect =
    step === 'loss'
      ? `Broker ${brokerId} still acknowledges writes that no follower gets.`
      : `This time, broker ${brokerId} acknowledges none of the records that only it has.`;
  // Records are lost only if another broker takes over, so an earlier repair would show nothing.
  const leader = findLeader(model, topic);
  if (leader === null || leader === brokerId) return buildStep(step, effect);
  return buildStep(step, `${effect} Broker ${leader} took over, so heal the cut.`, {
    label: `Heal broker ${brokerId}`,
    request: { kind: 'heal', faultId: cut.id },
  });
}

function describeLoss(tour: TourView, result: FailureResultView | undefined, model: ClusterModel): TourStep {
  if ((findLost(result)?.least ?? 0) > 0) {
    return buildStep('proof', 'The new leader never got those records. The fix is acks=all, with idempotence.', {
      label: 'Apply the fix',
      request: { kind: 'startProducer', step: 'proof' },
    });
  }
  const text = result
    ? 'No loss was observed. Cut the leader off again, until another broker has taken over.'
    : `${tourClientId} writes to ${partitionName(tour.topic, tourPartition)} with acks=1. Cut its leader off from the other brokers.`;
  return buildStep('loss', text, offerCut(tour, model));
}

function describeProof(tour: TourView, result: FailureResultView | undefined, model: ClusterModel): TourStep {
  if (result === undefined)
    return buildStep('proof', `${tourClientId} now uses acks=all. Repeat the same failure.`, offerCut(tour, model));
  if (!hasNewLeader(tour, result))
    return buildStep(
      'proof',
      'The cut ended before another broker took over, so it proves nothing.',
      offerCut(tour, model),
    );
  return buildStep('proof', 'The brokers could not rule out a loss. Repeat the failure.', offerCut(tour, model));
}

const hasNewLeader = ({ topic }: TourView, { episode }: FailureResultView): boolean =>
  episode.elections.some(({ of }) => of === partitionName(topic, tourPartition));

function describeEnding(tour: TourView, model: ClusterModel): TourStep {
  const before = findLost(tour.failures.loss && findResult(tour.failures.loss, model));
  const lost = before === null ? 'records' : formatInterval(before, (count) => plural(count, 'record'), formatCount);
  return {
    lead: 'Done.',
    text: `This failure lost ${lost} with acks=1, and none with acks=all. Now point your own services at the address in the header, and choose Drills › Your services to drill them.`,
    exitLabel: 'Finish the tour',
  };
}

function offerCut({ topic }: TourView, model: ClusterModel): TourStep['action'] {
  const leader = findLeader(model, topic);
  return leader === null ? undefined : { label: `Cut off broker ${leader}`, request: { kind: 'cutOff' } };
}

function isHealthy(model: ClusterModel): boolean {
  const { status, reasons } = judgeModel(model);
  return status === 'ready' && reasons.length === 0;
}

const hasOpenResult = ({ facts }: ClusterModel): boolean => (facts.results ?? []).some(({ isFinal }) => !isFinal);

function findLeader({ partitions }: ClusterModel, topic: string): number | null {
  const leader = partitions.get(topic)?.[tourPartition]?.leader ?? -1;
  return leader < 0 ? null : leader;
}

const findResult = ({ atMs }: TourFailure, { facts }: ClusterModel): FailureResultView | undefined =>
  facts.results?.find(({ episode }) => episode.failures.some((failure) => failure.atMs >= atMs));

const findLost = (result: FailureResultView | undefined): Interval | null =>
  result?.clients.find(({ role, name }) => role === 'producer' && name === tourClientId)?.lost ?? null;
