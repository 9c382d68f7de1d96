// One compaction pass over a log. The pass maps each key in the dirty range to its latest offset, rewrites the segments
// without superseded records, and swaps the new segments in.
//
// Compaction never changes an offset, and keeps the latest committed record of each key unless it is an expired
// tombstone. The log is untouched until a new segment is complete and synced, so a crash leaves either the old segments
// or their replacement. If the log is truncated or loses segments during the pass, the pass is abandoned, because a
// swap would bring removed records back.
//
// The pass is a generator that yields after each chunk, so that the event loop keeps running. To wait for a sync, the
// generator yields a promise. A sync can take a second, and a blocking one would stall every request to the broker.

import type { Offset } from '../../core/ids.ts';
import { createCorruptRecordError } from '../../wire/records/errors.ts';
import type { RecordBatch } from '../../wire/records/record-batch.ts';
import { RecordCursor } from '../../wire/records/record.ts';
import type { CleaningRange } from './cleaning-range.ts';
import { CompactionTransactionTracker } from './cleaned-transactions.ts';
import { filterBatch, type BatchCompactionDecision, type RecordFilter } from './compaction.ts';
import { forEachStoredBatch } from './log-file.ts';
import type { LogConfig } from './log-config.ts';
import type { AbortedTransaction } from './log-types.ts';
import { OffsetMap, type OffsetMapLimits } from './offset-map.ts';
import type { Segment } from './segment.ts';

/**
 * A running compaction pass. The generator yields either the number of bytes read and written since the last yield, or
 * a promise that the caller must await before resuming the generator.
 */
export type RunningCompactionPass = Generator<number | Promise<void>, number | null, undefined>;

/** The approximate number of bytes that a compaction pass reads between two yields of its generator. */
const chunkBytes = 256 * 1024;

/** The operations that compaction needs from a PartitionLog. */
export type CleanableLog = {
  readonly segments: readonly Segment[];
  readonly config: LogConfig;
  readonly nowMs: number;
  abortedTransactions(from: number, to: number): AbortedTransaction[];
  /**
   * Returns a producer's epoch and the offset of its last data record in that epoch (-1 if there is none). Returns null
   * if the producer is unknown.
   */
  lastRecordOf(producerId: number): { readonly lastDataOffset: number; readonly producerEpoch: number } | null;
  createCleaned(baseOffset: Offset): Segment;
  /**
   * Replaces the `sources` segments with the `cleaned` segment. The swap takes effect at once, and the promise resolves
   * when it is durable.
   */
  replace(cleaned: Segment, sources: readonly Segment[]): Promise<void>;
  /** True if the log was closed or batches were removed since the pass began. */
  isStale(): boolean;
};

/** Runs one pass. Returns the new first dirty offset, or null if the pass was abandoned. */
export function* compactLog(
  log: CleanableLog,
  range: CleaningRange,
  mapLimits: OffsetMapLimits,
): RunningCompactionPass {
  const map = new OffsetMap(mapLimits, range.firstUncleanableOffset - range.firstDirtyOffset, log.nowMs);
  yield* buildMap(log, range, map);
  if (log.isStale()) return null;
  const endOffset = Math.max(range.firstDirtyOffset, map.latestOffset + 1);
  const sources = log.segments.filter(
    (segment) => segment.baseOffset < endOffset && segment.baseOffset < range.firstUncleanableOffset,
  );
  const transactions: { current: Segment | null } = { current: null };
  const transactionTracker = new CompactionTransactionTracker((transaction) =>
    transactions.current?.transactionIndex.append(transaction),
  );
  for (const group of groupSegmentsBySize(sources, log.config, range.firstUncleanableOffset)) {
    const [first] = group;
    if (first === undefined) continue;
    const cleaned = log.createCleaned(first.baseOffset);
    transactions.current = cleaned;
    let isDone = false;
    try {
      isDone = yield* cleanGroup(log, {
        group,
        cleaned,
        map,
        transactionTracker,
        upperBound: range.firstUncleanableOffset,
      });
    } finally {
      if (!isDone) cleaned.remove();
    }
    if (!isDone) return null;
    yield log.replace(cleaned, group);
    if (log.isStale()) return null;
  }
  return endOffset;
}

function* buildMap(log: CleanableLog, range: CleaningRange, map: OffsetMap): Generator<number, void, undefined> {
  const { firstDirtyOffset: start, firstUncleanableOffset: end } = range;
  const dirty = log.segments.filter((segment, index) => {
    const next = log.segments[index + 1]?.baseOffset ?? Number.POSITIVE_INFINITY;
    return next > start && segment.baseOffset < end;
  });
  const transactions = new CompactionTransactionTracker();
  transactions.add(log.abortedTransactions(start, end));
  for (const [index, segment] of dirty.entries()) {
    if (log.isStale()) return;
    let isFull = false;
    for (const chunk of chunksOf(segment, segment.findBatch(start)?.position ?? segment.sizeBytes)) {
      if (log.isStale()) return;
      visitChunk(segment, chunk, (batch) => {
        if (isFull) return;
        isFull = !mapBatch(batch, transactions, map, start);
        if (!isFull && batch.lastOffset >= start) map.latestOffset = Math.max(map.latestOffset, batch.lastOffset);
      });
      if (isFull) return;
      yield chunk.end - chunk.start;
    }
    // The map now covers this whole segment, including any offset gap between its last batch and the next segment.
    map.latestOffset = Math.max(map.latestOffset, (dirty[index + 1]?.baseOffset ?? end) - 1);
  }
}

/** Adds the batch's keys to the map. Returns false if the map filled up before the end of the batch. */
function mapBatch(
  batch: RecordBatch,
  transactions: CompactionTransactionTracker,
  map: OffsetMap,
  start: number,
): boolean {
  if (transactions.canDiscard(batch) || batch.isControl || batch.isLegacy) return true;
  const cursor = new RecordCursor(batch);
  while (cursor.next()) {
    const key = cursor.offset < start ? null : cursor.key();
    if (key !== null && !map.put(key, cursor.offset)) return false;
  }
  return true;
}

type GroupCleaning = {
  readonly group: readonly Segment[];
  readonly cleaned: Segment;
  readonly map: OffsetMap;
  readonly transactionTracker: CompactionTransactionTracker;
  readonly upperBound: number;
};

/**
 * Copies the retained records of a group of segments into the cleaned segment. Returns false if the log was closed,
 * truncated or had segments deleted during the pass.
 */
function* cleanGroup(
  log: CleanableLog,
  cleaning: GroupCleaning,
): Generator<number | Promise<void>, boolean, undefined> {
  const { group, cleaned, transactionTracker } = cleaning;
  const filter = new CleanerFilter(log, cleaning);
  for (const [index, segment] of group.entries()) {
    if (log.isStale()) return false;
    transactionTracker.add(
      log.abortedTransactions(segment.baseOffset, group[index + 1]?.baseOffset ?? segment.nextOffset()),
    );
    for (const chunk of chunksOf(segment, 0)) {
      if (log.isStale()) return false;
      const kept: Buffer[] = [];
      let lastOffset = -1;
      visitChunk(segment, chunk, (batch) => {
        const bytes = batch.isLegacy ? batch.bytes : filterBatch(batch, filter).bytes;
        if (bytes === null) return;
        // If the filter returned the original bytes, copy them, because the next disk read reuses their buffer.
        kept.push(bytes.buffer === batch.buffer.buffer ? Buffer.from(bytes) : bytes);
        lastOffset = batch.lastOffset;
      });
      const written = Buffer.concat(kept);
      if (written.length > 0) cleaned.append(written, lastOffset);
      yield chunk.end - chunk.start + written.length;
    }
  }
  cleaned.seal();
  yield cleaned.sync();
  if (log.isStale()) return false;
  const last = group.at(-1);
  if (last !== undefined) cleaned.setModifiedMs(last.modifiedMs);
  return true;
}

/** Kafka's rules for which batches and records survive compaction. */
class CleanerFilter implements RecordFilter {
  readonly nowMs: number;
  readonly deleteRetentionMs: number;
  readonly #log: CleanableLog;
  readonly #cleaning: GroupCleaning;
  #discardsRecords = false;

  constructor(log: CleanableLog, cleaning: GroupCleaning) {
    this.nowMs = log.nowMs;
    this.deleteRetentionMs = log.config.deleteRetentionMs;
    this.#log = log;
    this.#cleaning = cleaning;
  }

  decide(batch: RecordBatch): BatchCompactionDecision {
    const canDiscard = this.#cleaning.transactionTracker.canDiscard(batch);
    const horizonMs = batch.deleteHorizonMs;
    this.#discardsRecords = canDiscard && (!batch.isControl || (horizonMs !== null && horizonMs <= this.nowMs));
    return { retention: this.#retention(batch), isMarkerOfEmptyTransaction: canDiscard && batch.isControl };
  }

  keeps(batch: RecordBatch, record: RecordCursor): boolean {
    if (this.#discardsRecords) return false;
    if (batch.isControl || record.offset > this.#cleaning.map.latestOffset) return true;
    const key = record.key();
    // Drop superseded records, and records without a key, which are invalid in a compacted topic.
    if (key === null || record.offset < this.#cleaning.map.get(key)) return false;
    if (record.valueLength >= 0) return true;
    const horizonMs = batch.deleteHorizonMs;
    return horizonMs === null || this.nowMs < horizonMs;
  }

  #retention(batch: RecordBatch): BatchCompactionDecision['retention'] {
    if (batch.hasProducerId && this.#isLastOfProducer(batch)) return 'retain-empty';
    // Keep the last batch of the range being compacted, even if all its records are removed, so that the range's last
    // offset is preserved.
    if (batch.nextOffset === this.#cleaning.upperBound) return 'retain-empty';
    return this.#discardsRecords ? 'delete' : 'delete-empty';
  }

  /**
   * Whether `batch` is the last data batch of its producer's current epoch. If that epoch has no data batches, a marker
   * with that epoch counts instead. Compaction must keep such a batch, because recovery restores the producer's
   * sequence number or epoch from it.
   */
  #isLastOfProducer(batch: RecordBatch): boolean {
    const last = this.#log.lastRecordOf(batch.producerId);
    if (last === null) return false;
    if (last.lastDataOffset >= 0) return batch.lastOffset === last.lastDataOffset;
    return batch.isControl && batch.producerEpoch === last.producerEpoch;
  }
}

/** Groups adjacent segments whose combined data and indexes fit into one segment. */
export function groupSegmentsBySize(segments: readonly Segment[], config: LogConfig, endOffset: number): Segment[][] {
  const groups: Segment[][] = [];
  let sums = { bytes: 0, offsetEntries: 0, timeEntries: 0 };
  for (const [index, segment] of segments.entries()) {
    const sizes = {
      bytes: segment.sizeBytes,
      offsetEntries: segment.offsetIndex.entries.count,
      timeEntries: segment.timeIndex.entries.count,
    };
    const group = groups.at(-1);
    const first = group?.[0];
    const lastOffset = (segments[index + 1]?.baseOffset ?? endOffset) - 1;
    const fits =
      group !== undefined &&
      first !== undefined &&
      sums.bytes + sizes.bytes <= config.segmentBytes &&
      sums.offsetEntries + sizes.offsetEntries <= segment.offsetIndex.entries.maxEntries &&
      sums.timeEntries + sizes.timeEntries <= segment.timeIndex.entries.maxEntries &&
      (segment.sizeBytes === 0 || first.canHold(lastOffset));
    if (fits) {
      group.push(segment);
      sums = {
        bytes: sums.bytes + sizes.bytes,
        offsetEntries: sums.offsetEntries + sizes.offsetEntries,
        timeEntries: sums.timeEntries + sizes.timeEntries,
      };
    } else {
      groups.push([segment]);
      sums = sizes;
    }
  }
  return groups;
}

type Chunk = { readonly start: number; end: number };

/**
 * Yields consecutive byte ranges of a segment. The caller must pass each range to `visitChunk`, which reads the batches
 * and sets the range's `end`. The next range starts there. Throws RecordsError if the file ends in the middle of a
 * batch.
 */
function* chunksOf(segment: Segment, start: number): Generator<Chunk, void, undefined> {
  let position = start;
  while (position < segment.sizeBytes) {
    const chunk = { start: position, end: position };
    yield chunk;
    if (chunk.end === position)
      throw createCorruptRecordError(`${segment.log.path} has no complete batch at position ${position}`);
    position = chunk.end;
  }
}

function visitChunk(segment: Segment, chunk: Chunk, visit: (batch: RecordBatch) => void): void {
  chunk.end = forEachStoredBatch(segment.log, chunk.start, segment.sizeBytes, (batch, position) => {
    visit(batch);
    return position + batch.sizeInBytes - chunk.start < chunkBytes;
  });
}
