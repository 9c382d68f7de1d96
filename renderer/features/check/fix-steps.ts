// Turns a suggested fix into a shell script, into the steps for one topic, and into the text of its confirmation.

import type { ClusterShape, ClusterShapePartition } from '../../../main/contract/cluster-shape.ts';
import type { CheckFindingFix, FixAction, ReplicaMove } from '../../../main/contract/findings.ts';
import { findRecordLoss, recordLossTexts, type SettingChange } from '../../../main/core/config-losses.ts';
import { minInSyncConfig, predictChange } from '../../../main/predictions/predict-change.ts';
import type { DataLossPrompt } from '../../state/data-loss-prompts.ts';
import type { ReassignmentDialogTarget } from '../../state/screen.svelte.ts';
import { formatBytes, formatList, plural } from '../../text/format.ts';

export type FixStep =
  | { readonly kind: 'move'; readonly topic: string; readonly moves: readonly ReplicaMove[] }
  | {
      readonly kind: 'set';
      readonly topic: string;
      readonly changes: readonly (SettingChange & { readonly after: string })[];
    };

/** The steps of a fix in their safe order, and the reading of the cluster for which they were planned. */
export type FixPlan = { readonly shape: ClusterShape; readonly steps: readonly FixStep[] };

/**
 * Builds the shell script for a fix. It first sets `$BOOTSTRAP`, from which the commands read the cluster's address.
 */
export function buildFixScript(commands: readonly string[], bootstrap: string): string {
  const address = /^[\w.,:-]+$/.test(bootstrap) ? bootstrap : `'${bootstrap.replaceAll("'", `'\\''`)}'`;
  return [`BOOTSTRAP=${address}`, ...commands].join('\n');
}

/** Returns the reassignment that the fix proposes, or null if it moves no replicas. */
export function findSuggestedReassignment(fix: CheckFindingFix): ReassignmentDialogTarget | null {
  const moves = fix.actions.flatMap((action) => (action.kind === 'move-replicas' ? action.moves : []));
  return moves.length === 0 ? null : { topics: [...new Set(moves.map(({ topic }) => topic))], moves };
}

export const findTopic = ({ topics }: ClusterShape, topic: string) => topics.find(({ name }) => name === topic);

export const findPartition = (shape: ClusterShape, move: ReplicaMove): ClusterShapePartition | undefined =>
  findTopic(shape, move.topic)?.partitions[move.partition];

export function listFixedTopics(actions: readonly FixAction[]): string[] {
  const topics = actions.flatMap((action) => {
    if (action.kind === 'move-replicas') return action.moves.map(({ topic }) => topic);
    return action.kind === 'set-topic-settings' ? [action.topic] : [];
  });
  return [...new Set(topics)];
}

/** A setting can change twice, so each change starts from the value that the earlier steps leave. */
export function listFixSteps(shape: ClusterShape, actions: readonly FixAction[], topic: string): FixStep[] {
  const values = { ...findTopic(shape, topic)?.effectiveSettings };
  const steps: FixStep[] = [];
  for (const action of actions) {
    if (action.kind === 'move-replicas') {
      const moves = action.moves.filter((move) => move.topic === topic);
      if (moves.length > 0) steps.push({ kind: 'move', topic, moves });
    } else if (action.kind === 'set-topic-settings' && action.topic === topic) {
      const changes = Object.entries(action.settings).map(([name, after]) => ({
        name,
        before: values[name] ?? null,
        after,
      }));
      steps.push({ kind: 'set', topic, changes });
      Object.assign(values, action.settings);
    }
  }
  return steps;
}

/** `current` is a new reading of the cluster, because the risks depend on the replicas that are in sync now. */
export function promptForFix({ steps }: FixPlan, current: ClusterShape): DataLossPrompt {
  const topics = [...new Set(steps.map(({ topic }) => topic))];
  const risks = topics.flatMap((topic) => listRisks(current, topic, steps));
  const consequences = steps.flatMap((step) => describeStep(current, step));
  const changes = steps.flatMap((step) => (step.kind === 'set' ? step.changes : []));
  if (changes.some(({ name, before, after }) => name === minInSyncConfig && Number(after) > Number(before)))
    consequences.push('Writes with acks=all pause whenever fewer replicas than that minimum are in sync.');
  if (changes.length > 0)
    consequences.push('The values are set on the topic, where they override the brokers’ defaults.');
  if (steps.slice(0, -1).some(({ kind }) => kind === 'move'))
    consequences.push(
      'This order keeps writes available. Each step waits for the one before it, so keep the app open until the replicas have moved.',
    );
  return {
    title: `Apply the fix to ${formatList(topics)}?`,
    consequences: [...new Set([...consequences, ...risks])],
    submit: risks.length === 0 ? 'Apply' : 'Apply anyway',
    isSafe: risks.length === 0,
  };
}

function describeStep(shape: ClusterShape, step: FixStep): string[] {
  if (step.kind === 'set')
    return step.changes.map(
      ({ name, before, after }) =>
        `${name} of ${step.topic} changes${before === null ? '' : ` from ${before}`} to ${after}.`,
    );
  const brokerIds = new Set<number>();
  let bytes = 0;
  let isSizeKnown = true;
  for (const move of step.moves) {
    const { replicas = [], sizeBytes = null } = findPartition(shape, move) ?? {};
    const added = move.replicas.filter((id) => !replicas.includes(id));
    for (const id of added) brokerIds.add(id);
    if (sizeBytes === null) isSizeKnown = false;
    else bytes += added.length * sizeBytes;
  }
  const factors = [...new Set(step.moves.map(({ replicas }) => replicas.length))];
  const size = isSizeKnown ? formatBytes(bytes) : 'an unknown amount of data';
  const brokers = `${brokerIds.size === 1 ? 'broker' : 'brokers'} ${formatList([...brokerIds].sort((one, other) => one - other))}`;
  return [
    `${plural(step.moves.length, 'partition')} of ${step.topic} will be reassigned to ${factors.join(' or ')} replicas. This copies ${size} to ${brokers}, without a throttle.`,
  ];
}

function listRisks(shape: ClusterShape, topic: string, allSteps: readonly FixStep[]): string[] {
  const steps = allSteps.filter((step) => step.topic === topic);
  const moves = steps.flatMap((step) => (step.kind === 'move' ? step.moves : []));
  const changes = steps.flatMap((step) => (step.kind === 'set' ? step.changes : []));
  const minimum = changes.findLast(({ name }) => name === minInSyncConfig);
  const losses = changes.flatMap((change) => findRecordLoss(change) ?? []);
  return [
    ...losses.map((loss) => `${recordLossTexts[loss]} Changing it back does not restore them.`),
    ...predictChange(shape, { moves, minInSync: minimum && { topic, value: Number(minimum.after) } }),
  ];
}
