// Reads the records that an export has not saved yet, and waits out a leader or a cluster that is unavailable.

import type { OutputOf } from '../../contract/contract.ts';
import type { RecordView } from '../../contract/endpoints/records.ts';
import type { PlanOf, RecordSelection } from '../../contract/record-job-views.ts';
import { isTransientError } from '../../contract/write-account.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { toErrorResponse } from '../../contract/host.ts';
import { isUncommitted } from '../../serde/records/record-text.ts';
import { hasGuessedDecoding } from '../common/decoded-parts.ts';
import { createExportEncoder } from '../common/export-records.ts';
import { countUndecodedRecords } from '../common/undecoded-text.ts';
import { type JobContext, pauseJob, type RecordJob } from './record-job.ts';

/** The records of a selection, with null for those that must be read from the log. */
export type ListedRecords = readonly (RecordView | null)[];
type ExportPlan = PlanOf<'export'>;
/** `chunk` holds the records in the file's format. `ranges` are the plan's ranges after this batch. */
export type ExportBatch = Pick<ExportPlan, 'ranges'> & { readonly chunk: Uint8Array } & Pick<
    OutputOf<'messages.lines'>,
    | 'count'
    | 'uncommitted'
    | 'guessed'
    | 'scanned'
    | 'undecoded'
    | 'failed'
    | 'failedReason'
    | 'gaps'
    | 'throttledMs'
    | 'filterPaths'
  >;
type Source = { readonly plan: ExportPlan; readonly hasTransactionColumn: boolean };

const concurrentRequestsMax = 4;
const retryMs = 500;

export function readExportBatches(
  context: JobContext,
  job: RecordJob,
  source: Source,
  listed: ListedRecords,
): AsyncGenerator<ExportBatch, void> {
  const { selection } = source.plan;
  return selection === null ? readRanges(context, job, source) : readSelection(context, job, source, selection, listed);
}

async function* readSelection(
  context: JobContext,
  job: RecordJob,
  { plan, hasTransactionColumn }: Source,
  selection: RecordSelection,
  listed: ListedRecords,
): AsyncGenerator<ExportBatch> {
  const source = { topic: plan.topic, decoders: plan.query.decoders };
  const { encodeChunk } = createExportEncoder(plan.format, plan.hasDecodedColumns, hasTransactionColumn);
  if (listed.length < selection.length || listed.includes(null))
    await readWithRetries(context, job, () => requireSameTopic(context, plan));
  for (let from = job.record.account.next; from < selection.length; from += concurrentRequestsMax) {
    const load = ([partition, offset]: RecordSelection[number], at: number): Promise<RecordView> => {
      const message = listed[from + at];
      if (message) return Promise.resolve(message);
      return context.request('messages.one', { ...source, partition, offset });
    };
    const messages = await readWithRetries(context, job, () =>
      Promise.all(selection.slice(from, from + concurrentRequestsMax).map(load)),
    );
    yield {
      chunk: Buffer.concat(encodeChunk(messages).map((part) => (typeof part === 'string' ? Buffer.from(part) : part))),
      count: messages.length,
      uncommitted: messages.filter(isUncommitted).length,
      guessed: messages.filter(hasGuessedDecoding).length,
      scanned: messages.length,
      failed: 0,
      undecoded: countUndecodedRecords(messages),
      gaps: [],
      throttledMs: 0,
      ranges: [],
    };
  }
}

async function* readRanges(context: JobContext, job: RecordJob, source: Source): AsyncGenerator<ExportBatch> {
  const { plan } = source;
  for (let rest = plan; rest.ranges.some(({ next, until }) => next < until);) {
    const current = rest;
    const batch = await readWithRetries(context, job, () => readNext(context, { ...source, plan: current }));
    rest = { ...plan, ranges: batch.ranges };
    yield batch;
  }
}

async function readNext(context: JobContext, { plan, hasTransactionColumn }: Source): Promise<ExportBatch> {
  const response = await context.request('messages.lines', {
    ...plan.query,
    topic: plan.topic,
    positions: plan.ranges.map(({ partition, next }) => ({ partition, offset: next })),
    until: plan.ranges.map(({ partition, until }) => ({ partition, offset: until })),
    countMax: null,
    waitMs: 0,
    format: plan.format === 'ndjson' ? 'json' : plan.format,
    csvColumns: { decoded: plan.hasDecodedColumns, transaction: hasTransactionColumn },
  });
  await requireSameTopic(context, plan);
  const positions = new Map(response.positions.map(({ partition, offset }) => [partition, offset]));
  const ranges = plan.ranges.map((range) => ({
    ...range,
    next: Math.min(range.until, positions.get(range.partition) ?? range.next),
  }));
  // The planned ends decide, and not `atEnd`: a new leader can report a lower high watermark for a while.
  if (ranges.every(({ next }, at) => next === plan.ranges[at]?.next)) {
    const corrupt = response.problems.find(({ isCorrupt }) => isCorrupt);
    if (corrupt !== undefined)
      throw new ClusterError('CORRUPT_MESSAGE', `${plan.topic}-${corrupt.partition}: ${corrupt.message}`);
    const message = response.problems[0]?.message ?? 'the log ends before the range of the export';
    throw new ClusterError('READ_TIMED_OUT', message);
  }
  return { ...response, chunk: plan.format === 'json' ? joinAsListItems(response.lines) : response.lines, ranges };
}

/** Puts commas between JSON lines, and removes the line feed after the last one. */
function joinAsListItems(lines: Uint8Array): Uint8Array {
  const text = Buffer.from(lines.buffer, lines.byteOffset, lines.length).toString('latin1');
  return Buffer.from(text.slice(0, -1).replaceAll('\n', ',\n'), 'latin1');
}

async function requireSameTopic(context: JobContext, { topic, previewed }: ExportPlan): Promise<void> {
  const { topicId } = await context.request('messages.checkAccess', { topic, operation: 'read' });
  if (previewed.topics?.some((each) => each.topicId !== topicId) !== true) return;
  throw new ClusterError('PREVIEW_OUTDATED', `topic ${topic} was deleted and created again`);
}

async function readWithRetries<Result>(
  { clock, deliveryTimeoutMs }: JobContext,
  job: RecordJob,
  read: () => Promise<Result>,
): Promise<Result> {
  const deadlineMs = clock.monotonicMs() + deliveryTimeoutMs;
  for (;;) {
    job.signal.throwIfAborted();
    try {
      return await read();
    } catch (error) {
      const problem = toErrorResponse(error);
      if (!isTransientError(problem.code) || clock.monotonicMs() >= deadlineMs) throw error;
      job.report({ problem });
      await pauseJob(clock, job.signal, retryMs);
    }
  }
}
