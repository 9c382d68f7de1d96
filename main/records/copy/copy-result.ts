// Builds the progress totals, result and warnings of a copy from its checkpoint. The module does no I/O.

import { formatPaths, type TopicMasking } from '../common/masking-survey.ts';
import { findMaskPathsForTopic, type MaskRules } from '../../serde/masking/mask-rules.ts';
import type { CopyCheckpoint, PartitionCopyState, TopicCopyState } from './checkpoint.ts';
import { connectConfigSkipReason } from './connect-configs.ts';
import type { CopiedTopic, CopyProgress, CopyResult } from './copy-types.ts';

const unfilteredReason = 'the filter could not be evaluated';
const listedTopicsMax = 10;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

export function computeCopyTotals(topics: readonly TopicCopyState[]): Omit<CopyProgress, 'phase' | 'topic'> {
  const partitions = topics.flatMap((topic) => topic.partitions);
  const total = (valueOf: (partition: PartitionCopyState) => number): number => sum(partitions.map(valueOf));
  return {
    copied: total(({ copied }) => copied),
    skipped: total(({ skipped }) => sum(Object.values(skipped))) + sum(topics.map(({ unfiltered }) => unfiltered)),
    offsetsDone: total(({ from, next }) => next - from),
    offsetsTotal: total(({ from, until }) => until - from),
  };
}

export function buildCopyResult(checkpoint: CopyCheckpoint, rules: MaskRules | null, isComplete: boolean): CopyResult {
  const topics = checkpoint.topics.map(summarizeTopic);
  const { copied, skipped } = computeCopyTotals(checkpoint.topics);
  const groupOffsets = checkpoint.topics.flatMap(({ topic, partitions }) =>
    partitions.flatMap(({ partition, groups }) =>
      groups.map(({ groupId, targetOffset }) => ({ groupId, topic, partition, offset: targetOffset })),
    ),
  );
  const lost = checkpoint.topics
    .filter(({ lostOffsets }) => lostOffsets > 0)
    .map(({ topic, lostOffsets }) => `The source deleted ${lostOffsets} offsets of ${topic} before they were copied.`);
  const notes = checkpoint.topics.flatMap(({ masking }) => masking?.notes ?? []);
  const warnings = [...lost, ...(rules === null || !isComplete ? [] : [...maskWarnings(topics, rules), ...notes])];
  return { isComplete, copied, skipped, topics, groupOffsets, warnings };
}

/** Counts the records that were skipped because they could not be masked safely. */
export function countUnmaskable({ topics }: Pick<CopyResult, 'topics'>): number {
  const otherReasons = [unfilteredReason, connectConfigSkipReason];
  return sum(
    topics.flatMap(({ skipped }) => skipped.map(({ reason, count }) => (otherReasons.includes(reason) ? 0 : count))),
  );
}

/** Returns the warnings from a topic's survey. The survey saw every record, and the preview only a sample. */
export function listMaskingWarnings({ topic, notes, suggestions }: TopicMasking): string[] {
  const paths = formatPaths(suggestions.map(({ path }) => path));
  return [...notes, ...(paths === '' ? [] : [`These fields of ${topic} look personal, but are not masked: ${paths}.`])];
}

function summarizeTopic({ topic, partitions, unfiltered, matchedPaths, changedSettings }: TopicCopyState): CopiedTopic {
  const counts = new Map(unfiltered === 0 ? [] : [[unfilteredReason, unfiltered]]);
  for (const [reason, count] of partitions.flatMap(({ skipped }) => Object.entries(skipped))) {
    counts.set(reason, (counts.get(reason) ?? 0) + count);
  }
  const skipped = [...counts].map(([reason, count]) => ({ reason, count }));
  return { topic, copied: sum(partitions.map(({ copied }) => copied)), skipped, matchedPaths, changedSettings };
}

function maskWarnings(topics: readonly CopiedTopic[], rules: MaskRules): readonly string[] {
  const matched = new Set(topics.flatMap(({ matchedPaths }) => matchedPaths));
  const warnings = rules.paths.filter((path) => !matched.has(path)).map((path) => `The path ${path} matched no field.`);
  if (rules.mode === 'allExcept') return warnings;
  const copied = topics.filter((topic) => topic.copied > 0);
  const unmasked = copied.filter(({ matchedPaths }) => matchedPaths.length === 0);
  if (unmasked.length > 0) {
    warnings.push(`No mask path matched in ${namesOf(unmasked)}, so those records were copied unmasked.`);
  }
  const partlyMasked = copied.filter((topic) => topic.matchedPaths.length > 0 && missesAllValuePaths(topic, rules));
  if (partlyMasked.length > 0) {
    warnings.push(`No mask path matched a value in ${namesOf(partlyMasked)}, so those values were copied unmasked.`);
  }
  return warnings;
}

/**
 * Whether the topic has masking rules for the record value, such as `value.email`, but none of them matched a field.
 */
function missesAllValuePaths({ topic, matchedPaths }: CopiedTopic, rules: MaskRules): boolean {
  const paths = findMaskPathsForTopic(rules, topic).filter(
    ({ segments: [root] }) => root?.kind === 'name' && root.name === 'value',
  );
  return paths.length > 0 && !paths.some(({ text }) => matchedPaths.includes(text));
}

function namesOf(topics: readonly CopiedTopic[]): string {
  const names = topics.slice(0, listedTopicsMax).map(({ topic }) => topic);
  const suffix = topics.length > names.length ? ` and ${topics.length - names.length} more topics` : '';
  return names.join(', ') + suffix;
}
