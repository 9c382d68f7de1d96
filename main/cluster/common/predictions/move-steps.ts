// Orders the steps of a job that moves replicas, and finds out from a reading of the cluster which of them are done.

import type { ClusterShape, ClusterShapeTopic } from '../../../contract/cluster-shape.ts';
import {
  isFinishedStep,
  type MovePlan,
  type MoveStep,
  type MoveSteps,
  type SettingStep,
  type StepStatus,
} from '../../../contract/move-views.ts';
import { finalReplicasOf, minInSyncConfig } from './predict-change.ts';

/** The job's topics, by name. */
export type TopicReading = ReadonlyMap<string, ClusterShapeTopic>;
export type MoveReading = Pick<ClusterShape, 'brokers'> & { readonly topics: TopicReading };

type Move = MovePlan['moves'][number];

export const listAddedReplicas = ({ before, replicas }: Move): readonly number[] =>
  replicas.filter((id) => !before.includes(id));

const keyOf = ({ topic, name }: SettingStep): string => `${topic} ${name}`;

/**
 * Returns the highest minimum ISR with which writes continue during the moves. Kafka caps the minimum at the number of
 * replicas, including those that are being added, so a move can raise the effective minimum above the size of the ISR.
 */
export function findMinimumForMoves({ replicationRule }: ClusterShapeTopic, moves: readonly Move[]): number {
  if (replicationRule !== undefined && replicationRule !== 'unknown-version') return Infinity;
  return Math.min(...moves.filter((move) => listAddedReplicas(move).length > 0).map(({ before }) => before.length));
}

export function planMoveSteps(plan: MovePlan, topics: TopicReading): MoveSteps {
  const toStep = (setting: MovePlan['settings'][number]): SettingStep => ({
    ...setting,
    wasInherited: topics.get(setting.topic)?.explicitSettings?.[setting.name] === undefined,
    isInherited: false,
    status: 'left',
  });
  const changed = plan.settings.filter(({ before, after }) => before !== after);
  const settings = new Map(changed.map(toStep).map((step) => [keyOf(step), step]));
  const lowered: SettingStep[] = [];
  for (const [name, moves] of Map.groupBy(plan.moves, ({ topic }) => topic)) {
    const topic = topics.get(name);
    const minimum = topic === undefined ? Infinity : findMinimumForMoves(topic, moves);
    if (minimum >= (topic?.minInSyncReplicas ?? 0)) continue;
    const before = topic?.effectiveSettings?.[minInSyncConfig] ?? null;
    const step = toStep({ topic: name, name: minInSyncConfig, before, after: String(minimum) });
    const wanted = settings.get(keyOf(step));
    lowered.push(step);
    if (wanted?.after === step.after) settings.delete(keyOf(step));
    else settings.set(keyOf(step), wanted ? { ...wanted, before: step.after, wasInherited: false } : reverse(step));
  }
  return {
    topics: plan.topics,
    isFix: plan.isFix,
    lowered,
    moves: plan.moves.map((move) => ({ ...move, status: 'left' })),
    settings: [...settings.values()].sort((one, other) => keyOf(one).localeCompare(keyOf(other))),
    isRestoring: false,
    bytesPerSecond: null,
    limitedBefore: [],
  };
}

function reverse({ topic, name, before, after, wasInherited, isInherited }: SettingStep): SettingStep {
  return {
    topic,
    name,
    before: after,
    after: before,
    wasInherited: isInherited,
    isInherited: wasInherited,
    status: 'left',
  };
}

/** Unfinished moves are cancelled first, because the earlier minimum ISR would stop their writes. Finished ones stay. */
export function planRestoration(job: MoveSteps, topics: TopicReading): MoveSteps {
  if (job.isRestoring) return job;
  const begun = [...job.lowered, ...job.settings].filter(({ status }) => status !== 'left');
  const settings = [...Map.groupBy(begun, keyOf).values()].flatMap(([first]) =>
    first === undefined
      ? []
      : { ...reverse(first), before: topics.get(first.topic)?.effectiveSettings?.[first.name] ?? first.after },
  );
  const moves = job.moves.flatMap((move): MoveStep[] => {
    if (move.status === 'accepted') return [{ ...move, status: 'left' }];
    return isFinishedStep(move) ? [move] : [];
  });
  return { ...job, lowered: [], moves, settings, isRestoring: true };
}

/** A job that the user continues also repeats what was cancelled, or was accepted without any effect. */
export function planContinuation(job: MoveSteps): MoveSteps {
  const repeat = <Step extends MoveStep | SettingStep>(steps: readonly Step[], status: StepStatus): Step[] =>
    steps.map((step) => (step.status === status ? { ...step, status: 'left' } : step));
  return {
    ...job,
    lowered: repeat(job.lowered, 'accepted'),
    moves: job.isRestoring ? job.moves : repeat(job.moves, 'cancelled'),
    settings: repeat(job.settings, 'accepted'),
  };
}

/**
 * Updates the steps from a reading. A broker's metadata can lag behind the controller's list of moves, so a move that
 * is neither listed nor complete is judged only if `isSettled`.
 */
export function observeSteps(job: MoveSteps, topics: TopicReading, isSettled: boolean): MoveSteps {
  const observeSetting = (step: SettingStep): SettingStep => {
    const explicit = topics.get(step.topic)?.explicitSettings ?? null;
    if (step.status === 'left' || step.status === 'done' || explicit === null) return step;
    if (explicit[step.name] !== (step.isInherited ? undefined : step.after)) return step;
    // The brokers' default may have changed since the step was planned.
    return { ...step, after: topics.get(step.topic)?.effectiveSettings?.[step.name] ?? step.after, status: 'done' };
  };
  const observeMove = (move: MoveStep): StepStatus => {
    const partition = topics.get(move.topic)?.partitions[move.partition];
    if (isFinishedStep(move) || partition === undefined) return move.status;
    if (isUnderWay(move, topics)) return job.isRestoring ? move.status : 'accepted';
    if (partition.move === null && partition.replicas.join() === move.replicas.join()) {
      const isInSync = listAddedReplicas(move).every((id) => partition.inSyncReplicas.includes(id));
      return isInSync || isSettled ? 'done' : move.status;
    }
    return isSettled && move.status === 'accepted' ? 'cancelled' : move.status;
  };
  return {
    ...job,
    lowered: job.lowered.map(observeSetting),
    moves: job.moves.map((move) => ({ ...move, status: observeMove(move) })),
    settings: job.settings.map(observeSetting),
  };
}

/** Whether the controller is moving the partition to the step's replicas. */
export function isUnderWay(move: Move, topics: TopicReading): boolean {
  const partition = topics.get(move.topic)?.partitions[move.partition];
  return (
    partition !== undefined && partition.move !== null && finalReplicasOf(partition).join() === move.replicas.join()
  );
}
