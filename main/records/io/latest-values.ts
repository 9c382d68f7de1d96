// Scans a topic for the latest value of each key, one range of offsets per request. The client repeats the request
// until every partition is at its end. Only records that match the filter are returned, so the client need not hold
// every key of the topic.
//
// Each request reads its range twice: first to find the last record of each key, then to apply the filter to those
// records. Both passes use read_committed to skip aborted records.

import { createHash } from 'node:crypto';
import type { InputOf } from '../../contract/contract.ts';
import {
  type RecordEndpointOutputs,
  recordsPerReadMax,
  type PartitionOffset,
  type RemovedOffsetRange,
} from '../../contract/endpoints/records.ts';
import { type BatchCursor, RecordCursor } from '../../wire/records/record.ts';
import { assertDefined } from '../../core/assert.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { RecordReader } from './record-reader.ts';
import type { RecordSearch } from './record-search.ts';

type Input = InputOf<'messages.latest'>;
type LastRecord = PartitionOffset & { readonly isTombstone: boolean };

type PartitionScan = {
  /** The offsets of the scanned records, in order. */
  readonly offsets: number[];
  readonly keylessOffsets: number[];
  /** The offset of the last record of each key, which is a byte string. */
  readonly lastOffsets: Map<string, number>;
  readonly tombstoneOffsets: Set<number>;
};

/** Keys of up to this size, which include UUIDs, are identified by their bytes, and longer keys by their SHA-256 hash. */
const verbatimKeyBytesMax = 48;
const fixedInput = { isolation: 'read_committed', waitMs: 0, control: false } as const;

export async function readLatestValues(
  input: Input,
  reader: RecordReader,
  search: RecordSearch,
): Promise<RecordEndpointOutputs['messages.latest']> {
  const { firstPass, scans } = await scanKeys(input, reader);
  const lastRecords = listLastRecords(scans);
  const superseded = input.heldKeyIds.filter((keyId) => lastRecords.has(keyId));
  const remainingKeys = Math.max(0, input.keysMax - input.heldKeyIds.length + superseded.length);

  /**
   * The records to filter: the last record of each key, excluding tombstones. The map is partition → offset → key id.
   */
  const candidates = new Map<number, Map<number, string>>();
  const starts = new Map<number, number>();
  for (const [keyId, { partition, offset, isTombstone }] of lastRecords) {
    if (isTombstone) continue;
    candidates.set(partition, (candidates.get(partition) ?? new Map<number, string>()).set(offset, keyId));
    starts.set(partition, Math.min(offset, starts.get(partition) ?? offset));
  }
  const found = await search.read(
    {
      ...input,
      ...fixedInput,
      positions: [...starts].map(([partition, offset]) => ({ partition, offset })),
      until: [...firstPass.positions],
      // Request one more record than the key limit allows, to detect whether the limit cuts off any results.
      limit: Math.min(recordsPerReadMax, remainingKeys + 1),
    },
    (partition, offset) => candidates.get(partition)?.has(offset) ?? false,
  );
  const gaps = [...firstPass.gaps, ...found.gaps];
  rejectTruncation(input.topic, gaps);

  // Whether the result is cut off at `keysMax` keys. In that case no more matches can be returned, so the rest of this
  // offset range is skipped.
  const isLimited = found.messages.length > remainingKeys;
  const reached = new Map(
    [...firstPass.positions, ...(isLimited ? [] : found.positions)].map(({ partition, offset }) => [partition, offset]),
  );
  const countPassed = (offsetsOf: (scan: PartitionScan) => readonly number[]): number =>
    [...scans].reduce((sum, [partition, scan]) => sum + countBelow(offsetsOf(scan), reached.get(partition) ?? 0), 0);
  return {
    values: found.messages.slice(0, remainingKeys).flatMap((message) => {
      const keyId = candidates.get(message.partition)?.get(message.offset);
      return keyId === undefined ? [] : [{ keyId, message }];
    }),
    superseded,
    isLimited,
    positions: [...reached].map(([partition, offset]) => ({ partition, offset })),
    bounds: firstPass.bounds,
    problems: [...new Map([...firstPass.problems, ...found.problems].map((each) => [each.partition, each])).values()],
    scanned: countPassed(({ offsets }) => offsets),
    keyless: countPassed(({ keylessOffsets }) => keylessOffsets),
    failed: found.failed,
    failedReason: found.failedReason,
    undecoded: found.undecoded,
    // The client's next request starts at `reached`. Omit gaps beyond that position, so that they are not reported
    // twice.
    gaps: mergeGaps(gaps).filter(({ partition, toOffset }) => toOffset <= (reached.get(partition) ?? 0)),
    throttledMs: Math.max(firstPass.throttledMs, found.throttledMs),
  };
}

/**
 * Finds the last record of each key. The scan has no fixed end offset and follows the log as it grows. With a fixed
 * end, compaction could remove a record in favor of a newer one beyond that end, and the scan would miss both.
 */
async function scanKeys({ topic, positions, scanMax }: Input, reader: RecordReader) {
  const scans = new Map<number, PartitionScan>();
  for (const { partition } of positions)
    scans.set(partition, { offsets: [], keylessOffsets: [], lastOffsets: new Map(), tombstoneOffsets: new Set() });
  const firstPass = await reader.read(
    { ...fixedInput, topic, positions, until: [], limit: 1, scanMax, previewBytes: 0 },
    {
      isFiltering: true,
      evaluateFilter: () => Promise.resolve(),
      onCollected: () => undefined,
      selects(partition, _offset, cursor) {
        addRecord(assertDefined(scans.get(partition), 'a requested partition'), cursor);
        return false;
      },
    },
  );
  return { firstPass, scans };
}

function addRecord(scan: PartitionScan, cursor: BatchCursor): void {
  const isInPlace = cursor instanceof RecordCursor;
  const key = isInPlace ? cursor.keyByteString() : (cursor.toRecord().key?.toString('latin1') ?? null);
  const isTombstone = isInPlace ? cursor.valueLength < 0 : cursor.toRecord().value === null;
  scan.offsets.push(cursor.offset);
  if (key === null) scan.keylessOffsets.push(cursor.offset);
  else scan.lastOffsets.set(key, cursor.offset);
  if (isTombstone) scan.tombstoneOffsets.add(cursor.offset);
}

function listLastRecords(scans: ReadonlyMap<number, PartitionScan>): ReadonlyMap<string, LastRecord> {
  const lastRecords = new Map<string, LastRecord>();
  for (const [partition, { lastOffsets, tombstoneOffsets }] of scans) {
    for (const [key, offset] of lastOffsets)
      lastRecords.set(keyIdOf(partition, key), { partition, offset, isTombstone: tombstoneOffsets.has(offset) });
  }
  return lastRecords;
}

/** Counts the ascending offsets that are below `end`. */
function countBelow(offsets: readonly number[], end: number): number {
  return offsets.findLastIndex((offset) => offset < end) + 1;
}

/** Identifies a key by its partition and bytes, as compaction does. `key` is a byte string. */
function keyIdOf(partition: number, key: string): string {
  if (key.length <= verbatimKeyBytesMax) return `${partition}:${key}`;
  return `${partition}#${createHash('sha256').update(key, 'latin1').digest('base64')}`;
}

/**
 * Throws if the log was truncated during the scan. Truncation may remove a key's newest value, and the scan has already
 * discarded that key's older values.
 */
function rejectTruncation(topic: string, gaps: readonly RemovedOffsetRange[]): void {
  const gap = gaps.find(({ cause }) => cause === 'truncated');
  if (gap === undefined) return;
  throw new ClusterError('LOG_TRUNCATED', `${topic}-${gap.partition} was truncated during the scan`, 'scan it again');
}

/**
 * Merges overlapping gaps (ranges of deleted offsets). The scan reads the log in two passes, and both may report the
 * same gap.
 */
function mergeGaps(gaps: readonly RemovedOffsetRange[]): readonly RemovedOffsetRange[] {
  const merged: RemovedOffsetRange[] = [];
  for (const gap of gaps.toSorted((a, b) => a.partition - b.partition || a.fromOffset - b.fromOffset)) {
    const last = merged.at(-1);
    if (last?.partition !== gap.partition || last.toOffset < gap.fromOffset) merged.push(gap);
    else merged[merged.length - 1] = { ...last, toOffset: Math.max(last.toOffset, gap.toOffset) };
  }
  return merged;
}
