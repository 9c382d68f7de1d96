// Exports a list of messages or a filtered range of a topic in batches, with progress reporting and cancellation.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import {
  recordsPerReadMax,
  previewBytesForWholeRecord,
  type MessageView,
  type PartitionOffset,
  type RemovedOffsetRange,
} from '../../../main/contract/endpoints/messages.ts';
import {
  accumulateTopicReadWarnings,
  noReadWarnings,
  type TopicReadWarnings,
} from '../../../main/search/read-obstacles.ts';
import { mergeDecodeFailureCounts, type DecodeFailureCount } from '../../../main/contract/undecoded.ts';
import type { MessageFeedQuery } from './feed-query.ts';
import type { ExportEncoder } from './export-messages.ts';
import { mergeMessagesInLogOrder } from './log-order.ts';
import { loadFullMessages, type MessageSource } from './full-messages.ts';

export type TopicRangeToExport = Pick<
  MessageFeedQuery,
  'topic' | 'isolation' | 'text' | 'expression' | 'timeZone' | 'control' | 'decoders'
> & {
  readonly positions: readonly PartitionOffset[];
  /** The exclusive end offset of each partition. */
  readonly until: readonly PartitionOffset[];
};
export type ExportProgress = {
  readonly messages: number;
  readonly scanned: number;
  readonly of: number;
  readonly bytes: number;
  /** The number of records on which the filter threw an error. `failedReason` holds the first of these errors. */
  readonly failed: number;
  readonly failedReason?: string | undefined;
  readonly undecoded: readonly DecodeFailureCount[];
  /** The number of exported records whose key or value was decoded to JSON with a guessed format. */
  readonly guessed: number;
  readonly warnings: TopicReadWarnings;
};
export type ExportResult = ExportProgress & { readonly blob: Blob; readonly ended: 'whole' | 'by hand' | 'too large' };
type ExportOptions = {
  readonly form: ExportEncoder;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ExportProgress) => void;
};
type ExportBatch = {
  readonly messages: readonly MessageView[];
  readonly scanned: number;
  readonly undecoded: readonly DecodeFailureCount[];
  readonly failed: number;
  readonly failedReason?: string | undefined;
  readonly gaps: readonly RemovedOffsetRange[];
  readonly throttledMs: number;
  readonly filterPaths?: TopicReadWarnings['filterPaths'] | undefined;
};

/**
 * The export stops once its keys and values exceed this many bytes, because the browser holds the whole file until it
 * is saved.
 */
export const exportBytesMax = 2 * 1024 * 1024 * 1024;
/** Once more than this many bytes are buffered, they are moved into a Blob, which the browser can spill to disk. */
const pieceBytes = 32 * 1024 * 1024;
const scanMax = 20_000;

export function exportListedMessages(
  bridge: EngineTransport,
  source: MessageSource,
  messages: readonly MessageView[],
  options: ExportOptions,
): Promise<ExportResult> {
  return exportAll(readListInBatches(bridge, source, mergeMessagesInLogOrder(messages)), messages.length, options);
}

export function exportRange(
  bridge: EngineTransport,
  range: TopicRangeToExport,
  options: ExportOptions,
): Promise<ExportResult> {
  const total = range.until.reduce(
    (sum, { partition, offset }) => sum + Math.max(0, offset - startOf(range, partition)),
    0,
  );
  return exportAll(readRangeInBatches(bridge, range), total, options);
}

async function exportAll(
  batches: AsyncIterable<ExportBatch>,
  total: number,
  options: ExportOptions,
): Promise<ExportResult> {
  const { form, signal, onProgress } = options;
  const pieces: Blob[] = [];
  let parts: (string | Uint8Array<ArrayBuffer>)[] = [form.before];
  let partBytes = 0;
  let progress: ExportProgress = {
    messages: 0,
    scanned: 0,
    of: total,
    bytes: 0,
    failed: 0,
    undecoded: [],
    guessed: 0,
    warnings: noReadWarnings,
  };
  let ended: ExportResult['ended'] = 'whole';
  for await (const { messages, scanned, failed, failedReason, undecoded, gaps, throttledMs, filterPaths } of batches) {
    if (messages.length > 0) {
      if (progress.messages > 0 && form.between !== '') parts.push(form.between);
      parts.push(...form.encodeChunk(messages));
    }
    const bytes = messages.reduce((sum, { keyBytes, valueBytes }) => sum + keyBytes + valueBytes, 0);
    partBytes += bytes;
    if (partBytes > pieceBytes) {
      pieces.push(new Blob(parts));
      [parts, partBytes] = [[], 0];
    }
    progress = {
      of: total,
      messages: progress.messages + messages.length,
      scanned: progress.scanned + scanned,
      bytes: progress.bytes + bytes,
      failed: progress.failed + failed,
      failedReason: progress.failedReason ?? failedReason,
      undecoded: mergeDecodeFailureCounts(progress.undecoded, undecoded),
      guessed: progress.guessed + messages.filter(hasGuessedDecoding).length,
      warnings: accumulateTopicReadWarnings(progress.warnings, { gaps, throttledMs, filterPaths }),
    };
    onProgress(progress);
    if (signal.aborted) ended = 'by hand';
    else if (progress.bytes > exportBytesMax) ended = 'too large';
    if (ended !== 'whole') break;
  }
  return { ...progress, blob: new Blob([...pieces, ...parts, form.after]), ended };
}

async function* readListInBatches(
  bridge: EngineTransport,
  source: MessageSource,
  messages: readonly MessageView[],
): AsyncGenerator<ExportBatch> {
  for await (const batch of loadFullMessages(bridge, source, messages)) {
    const undecoded = batch.flatMap(({ decoded: { failure } }) =>
      failure === null ? [] : [{ reason: failure, count: 1 }],
    );
    yield { messages: batch, scanned: batch.length, failed: 0, undecoded, gaps: [], throttledMs: 0 };
  }
}

async function* readRangeInBatches(bridge: EngineTransport, range: TopicRangeToExport): AsyncGenerator<ExportBatch> {
  let positions = range.positions;
  for (let atEnd = false; !atEnd;) {
    const response = await bridge.request('messages.read', {
      ...range,
      positions: [...positions],
      until: [...range.until],
      limit: recordsPerReadMax,
      scanMax,
      waitMs: 0,
      previewBytes: previewBytesForWholeRecord,
      omitVerbatim: true,
    });
    yield { ...response, messages: mergeMessagesInLogOrder(response.messages) };
    const isStuck = response.scanned === 0 && !havePositionsChanged(positions, response.positions);
    if (isStuck && !response.atEnd) throw new Error(response.problems[0]?.message ?? 'reading made no progress');
    positions = response.positions;
    atEnd = response.atEnd;
  }
}

function hasGuessedDecoding({ decoded }: MessageView): boolean {
  return [decoded.key, decoded.value].some((part) => part?.kind === 'json' && part.guess !== null);
}

function startOf({ positions }: TopicRangeToExport, partition: number): number {
  return positions.find((one) => one.partition === partition)?.offset ?? 0;
}

function havePositionsChanged(before: readonly PartitionOffset[], after: readonly PartitionOffset[]): boolean {
  return after.some((one) => before.find(({ partition }) => partition === one.partition)?.offset !== one.offset);
}
