// One step of a scan for the latest value of each key. The client holds the result and repeats the request until every
// partition is at its end, so neither the client nor the engine needs memory for all keys of the topic.
//
// A step reads a range of offsets twice. The first pass ignores the filter and finds the last record of each key, which
// supersedes any value that the client holds. The second pass applies the filter to those last records only, so a
// filter never brings back an older value. Both passes use read_committed, because an aborted record is not a value.

import { createHash } from 'node:crypto';
import type { InputOf } from '../../contract/contract.ts';
import {
  type MessageOutputs,
  messagesLimitMax,
  type PartitionOffset,
  type ReadGap,
} from '../../contract/endpoints/messages.ts';
import { encodeBase64 } from '../../core/bytes.ts';
import { ClusterError } from '../cluster-error.ts';
import type { MessageReader } from './message-reader.ts';
import type { MessageSearch } from './message-search.ts';

type Input = InputOf<'messages.latest'>;
type LastRecord = PartitionOffset & { readonly isTombstone: boolean };

/**
 * The maximum size of a key that is included in its key id as Base64. Longer keys are identified by their SHA-256 hash.
 */
const verbatimKeyBytesMax = 32;
const fixedInput = { isolation: 'read_committed', waitMs: 0, control: false } as const;

export async function readLatestValues(
  input: Input,
  reader: MessageReader,
  search: MessageSearch,
): Promise<MessageOutputs['messages.latest']> {
  const { stretch, lastRecords, scanned } = await findLastRecords(input, reader);
  const superseded = input.heldKeyIds.filter((keyId) => lastRecords.has(keyId));
  const remainingKeys = Math.max(0, input.keysMax - input.heldKeyIds.length + superseded.length);

  /** The key id of each record that is the latest value of its key, by partition and offset. */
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
      until: [...stretch.positions],
      // Request one more record than the key limit allows, to detect whether the limit cuts off any results.
      limit: Math.min(messagesLimitMax, remainingKeys + 1),
    },
    (partition, offset) => candidates.get(partition)?.has(offset) ?? false,
  );
  const gaps = [...stretch.gaps, ...found.gaps];
  rejectTruncation(input.topic, gaps);

  // If the second (filtering) pass ended early, return the positions at which it stopped. The next request resumes
  // there, and returns the new values of the superseded keys that this pass did not reach. If the key limit was
  // reached, skip the remaining candidates instead.
  const isLimited = found.messages.length > remainingKeys;
  const reached = new Map(
    [...stretch.positions, ...(isLimited ? [] : found.positions)].map(({ partition, offset }) => [partition, offset]),
  );
  const passed = scanned.filter(({ partition, offset }) => offset < (reached.get(partition) ?? 0));
  return {
    values: found.messages.slice(0, remainingKeys).flatMap((message) => {
      const keyId = candidates.get(message.partition)?.get(message.offset);
      return keyId === undefined ? [] : [{ keyId, message }];
    }),
    superseded,
    isLimited,
    positions: [...reached].map(([partition, offset]) => ({ partition, offset })),
    bounds: stretch.bounds,
    problems: [...new Map([...stretch.problems, ...found.problems].map((each) => [each.partition, each])).values()],
    scanned: passed.length,
    keyless: passed.filter(({ hasKey }) => !hasKey).length,
    failed: found.failed,
    failedReason: found.failedReason,
    undecoded: found.undecoded,
    // Omit gaps beyond the returned positions, because the next request will report them.
    gaps: mergeGaps(gaps).filter(({ partition, toOffset }) => toOffset <= (reached.get(partition) ?? 0)),
    throttledMs: Math.max(stretch.throttledMs, found.throttledMs),
  };
}

/**
 * Finds the last record of each key. The scan follows the current log end instead of a fixed end offset: compaction can
 * remove a record as soon as a newer one exists, so a scan that stopped earlier could miss both records and keep a
 * stale value.
 */
async function findLastRecords({ topic, positions, scanMax }: Input, reader: MessageReader) {
  const lastRecords = new Map<string, LastRecord>();
  const scanned: (PartitionOffset & { readonly hasKey: boolean })[] = [];
  const stretch = await reader.read(
    { ...fixedInput, topic, positions, until: [], limit: 1, scanMax, previewBytes: 0 },
    {
      isFiltering: true,
      examine: () => Promise.resolve(),
      collected: () => undefined,
      selects(partition, offset, { key, value }) {
        scanned.push({ partition, offset, hasKey: key !== null });
        if (key !== null) lastRecords.set(keyIdOf(partition, key), { partition, offset, isTombstone: value === null });
        return false;
      },
    },
  );
  return { stretch, lastRecords, scanned };
}

/** Identifies a key by its partition and bytes, as compaction does. */
function keyIdOf(partition: number, key: Uint8Array): string {
  if (key.length <= verbatimKeyBytesMax) return `${partition}:${encodeBase64(key)}`;
  return `${partition}#${createHash('sha256').update(key).digest('base64')}`;
}

/**
 * Throws if the log was truncated during the scan. The truncation may have removed a record that superseded an earlier
 * value, and the scan has already discarded that earlier value.
 */
function rejectTruncation(topic: string, gaps: readonly ReadGap[]): void {
  const gap = gaps.find(({ cause }) => cause === 'truncated');
  if (gap === undefined) return;
  throw new ClusterError('LOG_TRUNCATED', `${topic}-${gap.partition} was truncated during the scan`, 'scan it again');
}

/** Joins overlapping gaps. Both passes can run into the same deleted offsets, which must be counted once. */
function mergeGaps(gaps: readonly ReadGap[]): readonly ReadGap[] {
  const merged: ReadGap[] = [];
  for (const gap of gaps.toSorted((a, b) => a.partition - b.partition || a.fromOffset - b.fromOffset)) {
    const last = merged.at(-1);
    if (last?.partition !== gap.partition || last.toOffset < gap.fromOffset) merged.push(gap);
    else merged[merged.length - 1] = { ...last, toOffset: Math.max(last.toOffset, gap.toOffset) };
  }
  return merged;
}
