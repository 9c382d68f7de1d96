// The job that writes the records of a file to a topic.

import type { PlanOf } from '../../../../main/contract/record-job-views.ts';
import { type ChunkOutcome, listIndexes } from '../../../../main/contract/write-account.ts';
import type { BatchLimits, ImportBatch, ImportBatchOptions } from '../../../../main/serde/import/import-job.ts';
import { RequestRefused } from '../../../engine/engine-link.ts';
import { createSchemaIdChecker } from '../import/batch-schema-check.ts';
import { createJobWriter, requireWritable } from './job-writer.ts';
import { type JobContext, type JobStart, RecordJob, type RecordJobView } from './record-job.ts';

/** The code of the problem with which an import stops until the user accepts its schema ids. */
export const schemaConsentCode = 'SCHEMA_IDS_UNCONFIRMED';

type ImportInput = {
  readonly fingerprint: string;
  readonly readBatches: (options: ImportBatchOptions) => AsyncIterable<ImportBatch>;
  readonly availablePartitions: readonly number[];
  readonly checksSchemas: boolean;
  /** The table of a dialog, which shows individual results. */
  readonly preview?: {
    countShown(batch: ImportBatch): number;
    show(batch: ImportBatch, outcome: ChunkOutcome): void;
  };
};

const recordsMax = 5000;
const batchesPerSecond = 5;
/**
 * The size limit of a batch in bytes. A larger record gets a batch of its own. Each batch passes from the parsing
 * worker to the backend through the UI thread, and a small batch blocks that thread only briefly.
 */
const bytesMax = 500_000;

export async function runImport(
  context: JobContext,
  start: JobStart<PlanOf<'import'>>,
  input: ImportInput,
): Promise<RecordJobView> {
  const { request } = context;
  const { topic, partitioner, rate, fileName } = start.plan;
  const previewed = { topics: start.plan.previewed.topics ?? [], schemas: [] };
  const { availablePartitions, preview } = input;
  if (input.fingerprint !== start.plan.fingerprint) {
    const message = `Nothing was written, because the contents differ from ${fileName ?? 'the text'} at the start of the import.`;
    throw new RequestRefused({ code: 'SOURCE_CHANGED', message, advice: 'Use the unchanged source.' });
  }
  const topics = await requireWritable(request, [topic], previewed);
  return RecordJob.run(context, start, async (job) => {
    // A continued import can have another rate.
    if (start.id !== undefined) await job.save({ plan: start.plan });
    const write = createJobWriter(job, { request, topics, partitioner });
    const checkSchemas = input.checksSchemas ? createSchemaIdChecker(context, topic) : null;
    const { next: begin, left, unknown } = job.record.account;
    const repeated = new Set(listIndexes([...left, ...unknown]));
    let dueMs = performance.now();
    for await (const batch of input.readBatches({
      begin,
      repeated,
      limits: limitsForRate(rate),
      availablePartitions,
    })) {
      if (dueMs > performance.now()) await job.pause(dueMs - performance.now());
      const message = (await checkSchemas?.(batch)) ?? null;
      if (message !== null) throw new RequestRefused({ code: schemaConsentCode, message, advice: null });
      const chunk = { topic, records: batch.records, firstTold: preview?.countShown(batch) ?? 0, previewed };
      await write([...batch.indexes], async (deliver) => {
        const outcome = await deliver((delivery) => request('messages.import', { ...chunk, delivery }));
        preview?.show(batch, outcome);
        return outcome;
      });
      // At most one second is made up for, so that an outage is not followed by a burst above the rate.
      if (rate > 0) dueMs = Math.max(dueMs, performance.now() - 1000) + (batch.indexes.length * 1000) / rate;
    }
  });
}

/** Sizes batches so that `rate` (records per second, 0 for no limit) is spread evenly over each second. */
function limitsForRate(rate: number): BatchLimits {
  const records = rate === 0 ? recordsMax : Math.max(1, Math.min(recordsMax, Math.round(rate / batchesPerSecond)));
  return { records, bytes: bytesMax };
}
