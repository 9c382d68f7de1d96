// Writes one topic's copied records to the target cluster, and updates the topic's checkpoint with each write.

import type { ConfigView } from '../../contract/endpoints/topics.ts';
import { parseRetentionConfigs } from '../../contract/retention-configs.ts';
import { SchemaIdTranslator } from '../common/schema-id-translator.ts';
import { encodeBase64 } from '../../core/encoding/bytes.ts';
import { pause } from '../../runtime/pause.ts';
import { RecordPacker, unpackRecords, type RecordToProduce } from '../../serde/records/packed-records.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { offsetsByPartition } from '../io/read-range.ts';
import type { PartitionCopyState, TopicCopyState } from './checkpoint.ts';
import type { CopyOptions } from './copy-types.ts';
import type { SourceRecordChunk } from './source-reader.ts';
import { findNeededConfigChanges, type TargetTopicWriteSummary } from './target-settings.ts';

/**
 * A source record and its position. For a skipped record, `record` is a string that gives the reason for skipping it.
 */
type Entry = { readonly partition: number; readonly offset: number; readonly record: RecordToProduce | string };

/**
 * The size limit of one write. A larger record is written on its own.
 *
 * Keep this below the producer's batch size limit, so that a write is a single batch per partition. Resuming after a
 * crash assumes that each partition received either all of a write or none of it.
 */
const writeBytesMax = 850_000;
/** Upper bounds of the encoding overhead per record and per header in a record batch. */
const [recordOverheadBytes, headerOverheadBytes] = [100, 10];
/**
 * How long to wait after changing a topic config, because the partition leaders may apply the change slightly after it
 * is confirmed.
 */
const settingsPropagationMs = 500;

export class TopicWriter {
  readonly #options: CopyOptions;
  readonly #state: TopicCopyState;
  readonly #save: () => void;
  readonly #translator: SchemaIdTranslator;
  #configs: readonly ConfigView[] | null = null;

  constructor(options: CopyOptions, state: TopicCopyState, save: () => void) {
    this.#options = options;
    this.#state = state;
    this.#save = save;
    const { topic } = state;
    this.#translator = new SchemaIdTranslator({
      source: { request: options.source, topic },
      target: { request: options.target, topic },
      registers: true,
    });
  }

  async write(portion: SourceRecordChunk): Promise<void> {
    const state = this.#state;
    state.matchedPaths = [...new Set([...state.matchedPaths, ...portion.matchedPaths])];
    let [entries, bytes]: [Entry[], number] = [[], 0];
    for (const entry of await this.#entriesOf(portion)) {
      if (bytes > 0 && bytes + sizeOf(entry) > writeBytesMax) {
        await this.#writeEntries(entries);
        [entries, bytes] = [[], 0];
      }
      entries.push(entry);
      bytes += sizeOf(entry);
    }
    await this.#writeEntries(entries);
    // Advance each partition to where the reader stopped. That can be beyond the last written record, because of
    // transaction markers, aborted records and filtered-out records.
    const positions = offsetsByPartition(portion.positions);
    for (const partitionState of state.partitions)
      partitionState.next = Math.max(partitionState.next, positions.get(partitionState.partition) ?? 0);
    state.unfiltered += portion.unfiltered;
    for (const { partition, cause, fromOffset, toOffset } of portion.gaps) {
      const partitionState = state.partitions.find((each) => each.partition === partition);
      state.lostOffsets +=
        cause === 'deleted' || partitionState === undefined
          ? toOffset - fromOffset
          : partitionState.until - partitionState.next;
    }
  }

  /** Restores the topic configs that were changed temporarily for the copy. */
  async restoreSettings(): Promise<void> {
    const original = Object.entries(this.#state.settingsToRestore);
    if (original.length === 0) return;
    const set = Object.fromEntries(original.flatMap(([name, value]) => (value === null ? [] : [[name, value]])));
    const unset = original.flatMap(([name, value]) => (value === null ? [name] : []));
    await this.#options.target('topic.alterConfigs', { topic: this.#state.topic, set, unset, validateOnly: false });
    this.#state.settingsToRestore = {};
  }

  /**
   * Returns the records of a chunk, including skipped ones, sorted by partition and offset. Schema ids are translated
   * to those of the target's registry.
   */
  async #entriesOf({ records, offsets, skipped }: SourceRecordChunk): Promise<readonly Entry[]> {
    const entries: Entry[] = skipped.map(({ partition, offset, reason }) => ({ partition, offset, record: reason }));
    const { compacts } = parseRetentionConfigs(await this.#currentConfigs());
    for (const [index, read] of unpackRecords(Buffer.from(records, 'base64')).entries()) {
      const isRejected = compacts && read.key === null;
      const record = isRejected ? 'a compacted topic needs a key' : await this.#translator.translate(read);
      entries.push({ partition: read.partition ?? 0, offset: offsets[index] ?? 0, record });
    }
    return entries.sort((a, b) => a.partition - b.partition || a.offset - b.offset);
  }

  async #writeEntries(entries: readonly Entry[]): Promise<void> {
    const state = this.#state;
    const byPartition = Map.groupBy(entries, ({ partition }) => partition);
    const after = state.partitions.map((before) => advance(before, byPartition.get(before.partition) ?? []));
    const records = entries.flatMap(({ record }) => (typeof record === 'string' ? [] : [record]));
    if (records.length > 0) {
      await this.#adjustSettings(summarizeWrite([...byPartition.values()], records, after));
      state.pending = after.filter(({ partition }) => byPartition.has(partition));
      this.#save();
      await this.#produce(records);
    }
    [state.partitions, state.pending] = [after, []];
  }

  async #produce(records: readonly RecordToProduce[]): Promise<void> {
    const { topic } = this.#state;
    const packer = new RecordPacker();
    for (const record of records) packer.add(record);
    const input = { topic, records: encodeBase64(packer.take()), firstTold: 0 };
    const { written, told } = await this.#options.target('messages.import', input);
    if (written === records.length) return;
    const failure = told.map(({ result }) => result).find((result) => 'code' in result);
    throw new ClusterError(
      failure?.code ?? 'FAILED',
      `${topic} could not be written: ${failure?.message ?? 'the target rejected a record'}`,
      'resume the copy when the target accepts writes; no record is written twice',
    );
  }

  async #currentConfigs(): Promise<readonly ConfigView[]> {
    this.#configs ??= (await this.#options.target('topic.configs', { topic: this.#state.topic })).configs;
    return this.#configs;
  }

  async #adjustSettings(facts: TargetTopicWriteSummary): Promise<void> {
    const { target, clock } = this.#options;
    const state = this.#state;
    const configs = await this.#currentConfigs();
    const { temporary, permanent } = findNeededConfigChanges(configs, facts, clock.wallMs());
    const set = { ...temporary, ...permanent };
    if (Object.keys(set).length === 0) return;
    for (const { name, value, source } of configs) {
      if (name in temporary && !(name in state.settingsToRestore)) {
        state.settingsToRestore[name] = source === 'topic' ? value : null;
      }
    }
    state.changedSettings = { ...state.changedSettings, ...permanent };
    // Save the original config values before changing them, so that a copy that is resumed after a crash can still
    // restore them.
    this.#save();
    await target('topic.alterConfigs', { topic: state.topic, set, unset: [], validateOnly: false });
    await pause(clock, settingsPropagationMs);
    this.#configs = null;
  }
}

function sizeOf({ record }: Entry): number {
  if (typeof record === 'string') return 0;
  const { key, value, headers } = record;
  return headers.reduce(
    (sum, header) => sum + Buffer.byteLength(header.key) + (header.value?.length ?? 0) + headerOverheadBytes,
    (key?.length ?? 0) + (value?.length ?? 0) + recordOverheadBytes,
  );
}

const totalSizeOf = (entries: readonly Entry[]): number => entries.reduce((sum, entry) => sum + sizeOf(entry), 0);

/** Returns a partition's copy state after the source records in `entries` have been written or skipped. */
function advance(before: PartitionCopyState, entries: readonly Entry[]): PartitionCopyState {
  const last = entries.at(-1);
  if (last === undefined) return before;
  const skipped = { ...before.skipped };
  for (const { record } of entries) if (typeof record === 'string') skipped[record] = (skipped[record] ?? 0) + 1;
  const written = entries.filter(({ record }) => typeof record !== 'string');
  return {
    ...before,
    next: last.offset + 1,
    targetEnd: before.targetEnd + written.length,
    copied: before.copied + written.length,
    bytes: before.bytes + totalSizeOf(written),
    skipped,
    groups: before.groups.map((group) => {
      const read = written.findLastIndex(({ offset }) => offset < group.sourceOffset) + 1;
      return read === 0 ? group : { ...group, targetOffset: before.targetEnd + read };
    }),
  };
}

function summarizeWrite(
  batches: readonly (readonly Entry[])[],
  records: readonly RecordToProduce[],
  after: readonly PartitionCopyState[],
): TargetTopicWriteSummary {
  const times = records.map(({ timestamp }) => Number(timestamp)).filter((time) => time >= 0);
  return {
    timestamps: times.length === 0 ? null : { oldest: Math.min(...times), newest: Math.max(...times) },
    // Add 1%, because compressing random data makes it slightly larger.
    batchBytes: Math.ceil(Math.max(...batches.map(totalSizeOf)) * 1.01),
    partitionBytes: Math.max(...after.map(({ bytes }) => bytes)),
  };
}
