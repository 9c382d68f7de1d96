// Reads the records that an export has not saved yet, and waits out a leader or a cluster that is unavailable.

import type { OutputOf } from '../../../../main/contract/contract.ts';
import {
  type MessageView,
  previewBytesForWholeRecord,
  recordsPerReadMax,
} from '../../../../main/contract/endpoints/messages.ts';
import type { PlanOf, RecordSelection } from '../../../../main/contract/record-job-views.ts';
import { isTransientError } from '../../../../main/contract/write-account.ts';
import { defaultDeliveryTimeoutMs } from '../../../../main/records/bulk-writer.ts';
import { RequestRefused, toDisplayableError } from '../../../engine/engine-link.ts';
import { loadFullMessage } from '../full-messages.ts';
import { mergeMessagesInLogOrder } from '../log-order.ts';
import type { RecordJob } from './record-job.ts';

type ExportPlan = PlanOf<'export'>;
/** `ranges` are the plan's ranges after this batch. */
export type ExportBatch = Pick<ExportPlan, 'ranges'> &
  Pick<
    OutputOf<'messages.read'>,
    'messages' | 'scanned' | 'undecoded' | 'failed' | 'failedReason' | 'gaps' | 'throttledMs' | 'filterPaths'
  >;

const scanMax = 20_000;
const concurrentRequestsMax = 4;
const retryMs = 500;

export function readExportBatches(
  job: RecordJob,
  plan: ExportPlan,
  listed: readonly MessageView[],
): AsyncIterable<ExportBatch> {
  return plan.selection === null ? readRanges(job, plan) : readSelection(job, plan, plan.selection, listed);
}

async function* readSelection(
  job: RecordJob,
  plan: ExportPlan,
  selection: RecordSelection,
  listed: readonly MessageView[],
): AsyncGenerator<ExportBatch> {
  const source = { topic: plan.topic, decoders: plan.query.decoders };
  if (listed.length < selection.length) await readWithRetries(job, () => requireSameTopic(job, plan));
  for (let from = job.record.account.next; from < selection.length; from += concurrentRequestsMax) {
    const load = ([partition, offset]: RecordSelection[number], at: number): Promise<MessageView> => {
      const message = listed[from + at];
      if (message !== undefined) return loadFullMessage(job.context, source, message);
      return job.context.request('messages.one', { ...source, partition, offset });
    };
    const messages = await readWithRetries(job, () =>
      Promise.all(selection.slice(from, from + concurrentRequestsMax).map(load)),
    );
    const undecoded = messages.flatMap(({ decoded: { failure } }) =>
      failure === null ? [] : [{ reason: failure, count: 1 }],
    );
    yield { messages, scanned: messages.length, failed: 0, undecoded, gaps: [], throttledMs: 0, ranges: [] };
  }
}

async function* readRanges(job: RecordJob, plan: ExportPlan): AsyncGenerator<ExportBatch> {
  for (let rest = plan; rest.ranges.some(({ next, until }) => next < until);) {
    const current = rest;
    const batch = await readWithRetries(job, () => readNext(job, current));
    rest = { ...plan, ranges: batch.ranges };
    yield batch;
  }
}

async function readNext(job: RecordJob, plan: ExportPlan): Promise<ExportBatch> {
  const response = await job.context.request('messages.read', {
    ...plan.query,
    topic: plan.topic,
    positions: plan.ranges.map(({ partition, next }) => ({ partition, offset: next })),
    until: plan.ranges.map(({ partition, until }) => ({ partition, offset: until })),
    limit: recordsPerReadMax,
    scanMax,
    waitMs: 0,
    previewBytes: previewBytesForWholeRecord,
    omitVerbatim: true,
  });
  await requireSameTopic(job, plan);
  const positions = new Map(response.positions.map(({ partition, offset }) => [partition, offset]));
  const ranges = plan.ranges.map((range) => ({
    ...range,
    next: Math.min(range.until, positions.get(range.partition) ?? range.next),
  }));
  // The planned ends decide, and not `atEnd`: a new leader can report a lower high watermark for a while.
  if (ranges.every(({ next }, at) => next === plan.ranges[at]?.next)) {
    const message = response.problems[0]?.message ?? 'the log ends before the range of the export';
    throw new RequestRefused({ code: 'READ_TIMED_OUT', message, advice: null });
  }
  return { ...response, messages: mergeMessagesInLogOrder(response.messages), ranges };
}

async function requireSameTopic({ context }: RecordJob, { topic, previewed }: ExportPlan): Promise<void> {
  const { topicId } = await context.request('messages.checkAccess', { topic, operation: 'read' });
  if (previewed.topics?.some((each) => each.topicId !== topicId) !== true) return;
  throw new RequestRefused({
    code: 'PREVIEW_OUTDATED',
    message: `topic ${topic} was deleted and created again`,
    advice: null,
  });
}

async function readWithRetries<Result>(job: RecordJob, read: () => Promise<Result>): Promise<Result> {
  const deadlineMs = performance.now() + (job.context.deliveryTimeoutMs ?? defaultDeliveryTimeoutMs);
  for (;;) {
    job.signal.throwIfAborted();
    try {
      return await read();
    } catch (error) {
      const problem = toDisplayableError(error);
      if (!isTransientError(problem.code) || performance.now() >= deadlineMs) throw error;
      job.show({ problem });
      await job.pause(retryMs);
    }
  }
}
