// Turns a suggested fix into a shell script, or into the plan of a job.

import type { ClusterShape } from '../../../main/contract/cluster-shape.ts';
import type { CheckFindingFix, FixAction } from '../../../main/contract/findings.ts';
import type { MovePlan } from '../../../main/contract/move-views.ts';
import type { ReassignmentDialogTarget } from '../../state/screen.svelte.ts';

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

export function listFixedTopics(actions: readonly FixAction[]): string[] {
  const topics = actions.flatMap((action) => {
    if (action.kind === 'move-replicas') return action.moves.map(({ topic }) => topic);
    return action.kind === 'set-topic-settings' ? [action.topic] : [];
  });
  return [...new Set(topics)];
}

/** The plan has only the final value of each setting, because the engine plans the temporary changes. */
export function planFix(shape: ClusterShape, actions: readonly FixAction[], names: readonly string[]): MovePlan {
  const topics = shape.topics.filter(({ name }) => names.includes(name));
  const moves = actions.flatMap((action) => (action.kind === 'move-replicas' ? action.moves : []));
  return {
    isFix: true,
    topics: topics.map(({ name, topicId = '' }) => ({ topic: name, topicId })),
    moves: topics.flatMap(({ name, partitions }) =>
      moves
        .filter(({ topic }) => topic === name)
        .map((move) => ({ ...move, before: partitions[move.partition]?.replicas ?? [] })),
    ),
    settings: topics.flatMap(({ name: topic, effectiveSettings }) => {
      const values = actions.flatMap((action) =>
        action.kind === 'set-topic-settings' && action.topic === topic ? Object.entries(action.settings) : [],
      );
      return [...new Map(values)].map(([name, after]) => ({
        topic,
        name,
        before: effectiveSettings?.[name] ?? null,
        after,
      }));
    }),
  };
}
