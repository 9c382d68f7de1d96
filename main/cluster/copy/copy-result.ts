// Summarizes the checkpoint of a copy for the user. Pure.

import type { MaskRules } from '../../serde/masking/mask-rules.ts';
import type { Checkpoint, PartitionState, TopicState } from './checkpoint.ts';
import type { CopiedTopic, CopyProgress, CopyResult } from './copy-types.ts';

const unfilteredReason = 'the filter could not be evaluated';
const namedTopicsMax = 10;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

export function totalsOf(topics: readonly TopicState[]): Omit<CopyProgress, 'phase' | 'topic'> {
  const partitions = topics.flatMap((topic) => topic.partitions);
  const total = (valueOf: (partition: PartitionState) => number): number => sum(partitions.map(valueOf));
  return {
    copied: total(({ copied }) => copied),
    skipped: total(({ skipped }) => sum(Object.values(skipped))) + sum(topics.map(({ unfiltered }) => unfiltered)),
    offsetsDone: total(({ from, next }) => next - from),
    offsetsTotal: total(({ from, until }) => until - from),
  };
}

export function resultOf(checkpoint: Checkpoint, rules: MaskRules | null, isComplete: boolean): CopyResult {
  const topics = checkpoint.topics.map(summarizeTopic);
  const { copied, skipped } = totalsOf(checkpoint.topics);
  const groupOffsets = checkpoint.topics.flatMap(({ topic, partitions }) =>
    partitions.flatMap(({ partition, groups }) =>
      groups.map(({ groupId, targetOffset }) => ({ groupId, topic, partition, offset: targetOffset })),
    ),
  );
  const lost = checkpoint.topics
    .filter(({ lostOffsets }) => lostOffsets > 0)
    .map(({ topic, lostOffsets }) => `The source deleted ${lostOffsets} offsets of ${topic} before they were copied.`);
  const warnings = [...lost, ...(rules === null || !isComplete ? [] : maskWarnings(topics, rules))];
  return { isComplete, copied, skipped, topics, groupOffsets, warnings };
}

function summarizeTopic({ topic, partitions, unfiltered, matchedPaths, changedSettings }: TopicState): CopiedTopic {
  const counts = new Map(unfiltered === 0 ? [] : [[unfilteredReason, unfiltered]]);
  for (const [reason, count] of partitions.flatMap(({ skipped }) => Object.entries(skipped))) {
    counts.set(reason, (counts.get(reason) ?? 0) + count);
  }
  const skipped = [...counts].map(([reason, count]) => ({ reason, count }));
  return { topic, copied: sum(partitions.map(({ copied }) => copied)), skipped, matchedPaths, changedSettings };
}

function maskWarnings(topics: readonly CopiedTopic[], { mode, paths }: MaskRules): readonly string[] {
  const matched = new Set(topics.flatMap(({ matchedPaths }) => matchedPaths));
  const warnings = paths.filter((path) => !matched.has(path)).map((path) => `The path ${path} matched no field.`);
  const unmasked = topics.filter(({ copied, matchedPaths }) => copied > 0 && matchedPaths.length === 0);
  if (mode === 'allExcept' || unmasked.length === 0) return warnings;
  const names = unmasked.slice(0, namedTopicsMax).map(({ topic }) => topic);
  const more = unmasked.length > names.length ? ` and ${unmasked.length - names.length} more topics` : '';
  return [...warnings, `No mask path matched in ${names.join(', ')}${more}, so those records were copied unmasked.`];
}
