// Applies a fix after one confirmation. A step starts only when the cluster reports the result of the one before it,
// because a higher minimum ISR stops writes unless the new replicas are in sync.

import type { ClusterShape } from '../../../main/contract/cluster-shape.ts';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import { RequestRefused, toDisplayableError } from '../../engine/engine-link.ts';
import type { ClusterPageState } from '../../state/context.ts';
import { formatList } from '../../text/format.ts';
import { findPartition, findTopic, promptForFix, type FixPlan, type FixStep } from './fix-steps.ts';

type Engine = Pick<EngineTransport, 'request'>;

const pollPausesMs = { first: 250, max: 30_000 };
/** The time after which a step is given up, by its state. Brokers report a change a little after it was accepted. */
const deadlinesMs = { missing: 30_000, moving: 24 * 3_600_000 };
const advice = 'Check the topic again to get a fix for its current state.';

/** Resolves with whether the whole fix was applied. A failure is reported in a notice. */
export async function confirmAndApplyFix(
  { cluster, screen, notices }: ClusterPageState,
  plan: FixPlan,
): Promise<boolean> {
  const topics = [...new Set(plan.steps.map(({ topic }) => topic))];
  try {
    const current = await cluster.bridge.request('check.shape', {});
    if (!(await screen.confirmDataLoss(promptForFix(plan, current)))) return false;
    for (const topic of topics) screen.topicsBeingFixed.add(topic);
    await applyFix(cluster.bridge, plan);
    notices.done(`The fix was applied to ${formatList(topics)}.`);
    return true;
  } catch (error) {
    notices.refused(`The fix of ${formatList(topics)} was not completed`, toDisplayableError(error));
    return false;
  } finally {
    for (const topic of topics) screen.topicsBeingFixed.delete(topic);
  }
}

export async function applyFix(engine: Engine, plan: FixPlan): Promise<void> {
  const shape = await engine.request('check.shape', {});
  for (const { topic } of plan.steps) rejectChangedReplication(plan.shape, shape, topic);
  for (const step of plan.steps) {
    await sendStep(engine, plan.shape, step);
    await waitForStep(engine, step);
  }
}

/** The engine binds a request to the topic's id and to the edited values, but a plan also depends on the replicas. */
function rejectChangedReplication(planned: ClusterShape, current: ClusterShape, name: string): void {
  const [before, now] = [planned, current].map((shape) => {
    const topic = findTopic(shape, name);
    return JSON.stringify([topic?.minInSyncReplicas, topic?.partitions.map(({ replicas }) => replicas)]);
  });
  if (before === now) return;
  const message = `The replicas or the minimum ISR of ${name} changed after the fix was planned, so nothing was applied.`;
  throw new RequestRefused({ code: 'PREVIEW_OUTDATED', message, advice });
}

async function sendStep(engine: Engine, planned: ClusterShape, step: FixStep): Promise<void> {
  const { topic } = step;
  const topicId = findTopic(planned, topic)?.topicId;
  const topics = topicId === undefined ? [] : [{ topic, topicId }];
  if (step.kind === 'set') {
    const set = Object.fromEntries(step.changes.map(({ name, after }) => [name, after]));
    const configs = step.changes.map(({ name, before }) => ({ topic, name, value: before }));
    await engine.request('topic.alterConfigs', {
      topic,
      set,
      unset: [],
      validateOnly: false,
      previewed: { topics, configs },
    });
    return;
  }
  const moves = step.moves.map((move) => ({ ...move, replicas: [...move.replicas] }));
  const { refused } = await engine.request('partitions.move', { moves, bytesPerSecond: null, previewed: { topics } });
  const [first] = refused;
  if (first === undefined) return;
  const message = `${topic}-${first.partition} was not reassigned: ${first.message ?? first.code}`;
  throw new RequestRefused({ code: first.code, message, advice });
}

async function waitForStep(engine: Engine, step: FixStep): Promise<void> {
  const startedMs = Date.now();
  for (let pauseMs = pollPausesMs.first; ; pauseMs = Math.min(2 * pauseMs, pollPausesMs.max)) {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    const shape = await engine.request('check.shape', {});
    const state = findStepState(shape, step);
    if (state === 'done') return;
    if (Date.now() - startedMs < deadlinesMs[state]) continue;
    const expected = step.kind === 'set' ? 'the new settings' : 'all planned replicas in sync';
    const message = `${step.topic} does not report ${expected}, so no further step was taken.`;
    throw new RequestRefused({ code: 'REQUEST_TIMED_OUT', message, advice });
  }
}

function findStepState(shape: ClusterShape, step: FixStep): 'done' | keyof typeof deadlinesMs {
  if (step.kind === 'set') {
    const values = findTopic(shape, step.topic)?.effectiveSettings;
    return step.changes.every(({ name, after }) => values?.[name] === after) ? 'done' : 'missing';
  }
  if (step.moves.some((move) => findPartition(shape, move)?.move)) return 'moving';
  const areInSync = step.moves.every((move) => {
    const inSync = findPartition(shape, move)?.inSyncReplicas ?? [];
    return move.replicas.every((id) => inSync.includes(id));
  });
  return areInSync ? 'done' : 'missing';
}
