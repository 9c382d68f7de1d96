// Copies a selected range of each topic's committed records to another cluster. See docs/guides/records.md.
//
// Records keep their partition, order and timestamp, but not their offsets, so group offsets are translated. The source
// is only read: the copy joins no group, commits no offset and creates no topic there.

import { findMaskRulesProblem, maskingSecretLengthMin, type ShownNames } from '../../serde/masking/mask-rules.ts';
import { mergeShownNames } from '../../serde/masking/shown-names.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { endPositionsOf, resolveStartPositions, offsetsByPartition, type ReadRange } from '../io/read-range.ts';
import {
  hashCopyOptions,
  readCheckpoint,
  reconcileTopicWithTarget,
  type CopyCheckpoint,
  type TopicCopyState,
} from './checkpoint.ts';
import { buildCopyResult, computeCopyTotals, listMaskingWarnings } from './copy-result.ts';
import type { CopyOptions, CopyProgress, CopyResult, GroupOffset } from './copy-types.ts';
import { SourceReader } from './source-reader.ts';
import { surveyTopics } from './survey-topics.ts';
import { TopicWriter } from './topic-writer.ts';

/**
 * Starts a copy, or resumes the one in `options.checkpoint`. A resumed copy keeps the topics, offset ranges and group
 * offsets of its first run. Throws on failure, after which the copy can usually be resumed.
 */
export async function copyRecords(options: CopyOptions): Promise<CopyResult> {
  await requireValidOptions(options);
  const resumed = readCheckpoint(options);
  const checkpoint: CopyCheckpoint = resumed ?? { version: 1, fingerprint: hashCopyOptions(options), topics: [] };
  const rules = options.masking?.rules ?? null;
  const reader = new SourceReader(options);
  const save = (): void => options.checkpoint.write(JSON.stringify(checkpoint));
  const report = (phase: CopyProgress['phase'], topic: string): void =>
    options.onProgress?.({ phase, topic, ...computeCopyTotals(checkpoint.topics) });
  try {
    if (resumed === null) checkpoint.topics = await locateTopics(options, reader, (topic) => report('locating', topic));
    else
      for (const state of checkpoint.topics) reconcileTopicWithTarget(state, await targetEndsOf(options, state.topic));
    if (rules !== null && checkpoint.topics.some(({ masking }) => masking === undefined)) {
      const ranges = new Map(checkpoint.topics.map((state) => [state.topic, rangeOf(state, 'from')]));
      const onChunk = (topic: string): void => report('checking', topic);
      const survey = (shown: ShownNames | null, isSample: boolean) =>
        surveyTopics({ reader, rules, ranges, isSample, shown, onChunk });
      const sampleNames = async () => mergeShownNames((await survey(null, true)).map(({ shown }) => shown));
      const shown = rules.mode === 'only' ? null : (options.masking?.shown ?? (await sampleNames()));
      const surveyed = await survey(shown, false);
      const byTopic = new Map(
        surveyed.map((each) => [each.topic, { plan: each.plan, notes: listMaskingWarnings(each) }]),
      );
      for (const state of checkpoint.topics) state.masking = byTopic.get(state.topic);
    }
    save();
    for (const state of checkpoint.topics) {
      const chunks = reader.read(state.topic, rangeOf(state, 'next'), state.masking?.plan);
      await copyTopic(new TopicWriter(options, state, save), chunks, {
        save,
        onPortion: () => report('copying', state.topic),
      });
    }
    save();
    return buildCopyResult(checkpoint, rules, true);
  } catch (error) {
    if (options.signal?.aborted === true && error === options.signal.reason)
      return buildCopyResult(checkpoint, rules, false);
    throw error;
  }
}

async function requireValidOptions({ masking, slice, source }: CopyOptions): Promise<void> {
  const maskProblem = masking && findMaskRulesProblem(masking.rules);
  if (maskProblem !== null) throw new ClusterError('INVALID_MASK', maskProblem);
  if (masking !== null && masking.secret.length < maskingSecretLengthMin) {
    throw new ClusterError('INVALID_MASK', `the masking secret needs at least ${maskingSecretLengthMin} characters`);
  }
  const { problem } = await source('messages.checkExpression', { expression: slice.expression });
  if (problem !== null) throw new ClusterError('INVALID_FILTER', problem);
}

async function copyTopic(
  writer: TopicWriter,
  portions: ReturnType<SourceReader['read']>,
  { save, onPortion }: { readonly save: () => void; readonly onPortion: () => void },
): Promise<void> {
  try {
    for await (const portion of portions) {
      await writer.write(portion);
      onPortion();
    }
  } catch (error) {
    // Try to restore the target topic's configs. If that fails because the target is down, the original values stay in
    // the checkpoint, and the next run restores them.
    await writer.restoreSettings().catch(() => undefined);
    save();
    throw error;
  }
  await writer.restoreSettings();
}

async function locateTopics(
  options: CopyOptions,
  reader: SourceReader,
  onTopic: (topic: string) => void,
): Promise<TopicCopyState[]> {
  const groupOffsets = Map.groupBy(options.groupOffsets, ({ topic, partition }) => `${topic} ${partition}`);
  const states: TopicCopyState[] = [];
  for (const topic of new Set(options.topics)) {
    onTopic(topic);
    const [range, targetEnds] = [await reader.resolveRange(topic), await targetEndsOf(options, topic)];
    states.push(initialState(topic, range, targetEnds, groupOffsets));
  }
  return states;
}

function initialState(
  topic: string,
  range: ReadRange,
  targetEnds: ReadonlyMap<number, number>,
  groupOffsets: ReadonlyMap<string, readonly GroupOffset[]>,
): TopicCopyState {
  const starts = offsetsByPartition(range.positions);
  const partitions = range.until.map(({ partition, offset: until }) => {
    const targetEnd = targetEnds.get(partition);
    if (targetEnd === undefined) {
      throw new ClusterError('UNKNOWN_TOPIC_OR_PARTITION', `${topic} has no partition ${partition} in the target`);
    }
    const from = Math.min(until, starts.get(partition) ?? until);
    const groups = (groupOffsets.get(`${topic} ${partition}`) ?? []).map(({ groupId, offset }) => ({
      groupId,
      sourceOffset: offset,
      targetOffset: targetEnd,
    }));
    return { partition, from, next: from, until, targetEnd, copied: 0, bytes: 0, skipped: {}, groups };
  });
  const counts = { unfiltered: 0, lostOffsets: 0 };
  return { topic, partitions, pending: [], matchedPaths: [], ...counts, changedSettings: {}, settingsToRestore: {} };
}

function rangeOf({ partitions }: TopicCopyState, start: 'from' | 'next'): ReadRange {
  return {
    positions: partitions.map((state) => ({ partition: state.partition, offset: state[start] })),
    until: partitions.map(({ partition, until }) => ({ partition, offset: until })),
  };
}

async function targetEndsOf({ target }: CopyOptions, topic: string): Promise<ReadonlyMap<number, number>> {
  const scope = { topic, partitions: null, isolation: 'read_uncommitted' } as const;
  return offsetsByPartition(
    endPositionsOf(await resolveStartPositions({ request: target }, scope, { kind: 'newest' })),
  );
}
