// Decides whether a failure can be repeated now, chooses its broker, and lists the clients and topics at risk.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ObservedProducer } from '../../contract/observed-producers.ts';
import {
  isSameWriter,
  topicRisks,
  type ConfirmedPlan,
  type FailurePlan,
  type FailureRecipe,
  type RepetitionPlan,
  type StoredLoss,
  type TopicRisk,
  type Writer,
} from '../../contract/producer-losses.ts';
import type { ClusterView, PartitionView } from '../../contract/views.ts';
import { listServiceWrites } from '../../contract/service-views.ts';
import { healingAdvice, isClusterHealthy, isCountingFailure } from '../cluster-fitness.ts';

const refuse = (message: string, advice: string): ClusterError => new ClusterError('NOT_REPEATABLE', message, advice);

const refuseKind = (): ClusterError =>
  refuse('only a kill, stop, freeze or cut of one leader can be repeated', 'cause the failure yourself');

/** Throws ClusterError if the failure cannot be repeated, or if repeating it would prove nothing. */
export function planRepetition(
  { producer, fixed, recipe }: StoredLoss,
  view: ClusterView,
  observed: readonly ObservedProducer[],
): RepetitionPlan {
  if (recipe === null) throw refuseKind();
  requireHealthy(view);
  const written = listWrittenPartitions(producer, view, observed);
  const index = recipe.partitions.find((each) => written.includes(each)) ?? written[0];
  const target = view.partitions.find(({ topic, partition }) => topic === producer.topic && partition === index);
  const proven = observed.find(({ key }) => key === (fixed ?? producer).key);
  // A script that runs repeatedly has no connection between its runs.
  if (target === undefined || proven?.acks !== -1 || (!proven.isConnected && proven.runCount === 1))
    throw refuse('the producer is not writing', 'start it, and let it write throughout the failure');
  return {
    producer: proven,
    ...planFailure(
      recipe,
      target,
      view,
      observed.filter((each) => each !== proven),
    ),
  };
}

/** Plans the failure of the broker that now leads one of the partitions of a run's failure. Throws ClusterError if none can. */
export function planRunRepetition(
  recipe: (FailureRecipe & { readonly topic: string }) | null,
  view: ClusterView,
  observed: readonly ObservedProducer[],
): FailurePlan {
  if (recipe === null) throw refuseKind();
  requireHealthy(view);
  const candidates = view.partitions.filter(
    ({ topic, partition }) => topic === recipe.topic && recipe.partitions.includes(partition),
  );
  const target = candidates.find(({ leader }) => leader === recipe.brokerId) ?? candidates[0];
  if (target === undefined) throw refuse(`the topic ${recipe.topic} no longer exists`, 'cause the failure yourself');
  return planFailure(recipe, target, view, observed);
}

export function requireConfirmed(plan: FailurePlan, confirmed: ConfirmedPlan): void {
  const isConfirmed =
    plan.brokerId === confirmed.brokerId &&
    plan.topics.every(({ topic }) => confirmed.topics.includes(topic)) &&
    plan.producers.every((each) => confirmed.producers.some((shown) => isSameWriter(shown, each)));
  if (isConfirmed) return;
  throw new ClusterError(
    'PREVIEW_OUTDATED',
    'the leader, or the clients and topics at risk, have changed',
    'review them, and confirm again',
  );
}

function planFailure(
  recipe: FailureRecipe,
  target: PartitionView,
  view: ClusterView,
  observed: readonly ObservedProducer[],
): FailurePlan {
  const brokerId = target.leader;
  const topics = listTopicsAtRisk(view, brokerId);
  const risks = new Map(topics.map(({ topic, risk }) => [topic, risk]));
  const voterIds = view.quorum.voterIds ?? (view.controllers ?? view.brokers).map(({ id }) => id);
  return {
    brokerId,
    topic: target.topic,
    partition: target.partition,
    // If the leader was cut off from the broker that leads now, the two swap their roles.
    failures: recipe.failures.map((each) =>
      each.kind === 'cut' && each.peer === brokerId ? { ...each, peer: recipe.brokerId } : each,
    ),
    losesQuorum: voterIds.includes(brokerId) && voterIds.length < 3,
    topics,
    producers: observed
      .filter((each) => risks.has(each.topic) && !each.isSuperseded)
      // A script that runs repeatedly may write again during the failure.
      .filter((each) => each.hasExited !== true || each.runCount > 1)
      .map((each) => ({
        clientId: each.clientId,
        ...(each.service !== undefined && { service: each.service }),
        topic: each.topic,
        acks: each.acks,
        isIdempotent: each.isIdempotent,
        libraryTitle: each.libraryTitle,
        ...(each.hasExited && { hasExited: true }),
        risk: judgeRisk(each, risks.get(each.topic)),
      })),
  };
}

/** A failing follower loses nothing, but a write that waits for it can time out and be sent again. */
function judgeRisk(
  { acks, verdict: { outcome } }: ObservedProducer,
  ofTopic: TopicRisk | undefined,
): RepetitionPlan['producers'][number]['risk'] {
  if (outcome === 'keeps') return 'pause';
  if (ofTopic === 'follower') return acks === -1 ? 'duplicates' : 'pause';
  return outcome === 'duplicates' ? 'duplicates' : 'loss';
}

function requireHealthy(view: ClusterView): void {
  if (!isClusterHealthy(view)) throw refuse('the cluster is not healthy', healingAdvice);
  if (isCountingFailure(view))
    throw refuse('the previous failure is still being counted', 'wait until its producers have recovered');
}

function listWrittenPartitions(
  writer: Writer,
  view: ClusterView,
  observed: readonly ObservedProducer[],
): readonly number[] {
  const traffic = listServiceWrites(view).find((each) => isSameWriter(each, writer));
  const connected = observed.filter((each) => isSameWriter(each, writer) && each.isConnected);
  if ([...connected, ...(traffic ? [traffic] : [])].some(({ acks }) => acks !== -1))
    throw refuse('a producer with this name still writes without acks=all', 'apply the fix to it, or stop it');
  return traffic?.partitions ?? [];
}

function listTopicsAtRisk({ partitions }: ClusterView, brokerId: number): RepetitionPlan['topics'] {
  const judge = ({ replicas, leader, inSyncMin = 1 }: PartitionView): TopicRisk => {
    if (replicas.length === 1) return 'offline';
    if (replicas.length <= inSyncMin) return 'refusesWrites';
    return leader === brokerId ? 'failover' : 'follower';
  };
  const hosted = partitions.filter(({ replicas }) => replicas.some((each) => each.brokerId === brokerId));
  return [...Map.groupBy(hosted, ({ topic }) => topic)].map(([topic, own]) => ({
    topic,
    risk: topicRisks.find((risk) => own.some((each) => judge(each) === risk)) ?? 'follower',
  }));
}
