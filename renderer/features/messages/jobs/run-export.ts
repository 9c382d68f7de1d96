// The job that exports records. If it stops, it saves what it has read, and continuing saves the rest as another file.

import type { MessageView } from '../../../../main/contract/endpoints/messages.ts';
import type { PlanOf } from '../../../../main/contract/record-job-views.ts';
import { formatReadWarnings } from '../../../../main/search/read-obstacles.ts';
import { isUncommitted } from '../../../../main/serde/records/record-text.ts';
import { formatBytes, plural } from '../../../text/format.ts';
import { createExportEncoder } from '../export-messages.ts';
import { describeFilterFailures } from '../undecoded-text.ts';
import { readExportBatches } from './export-batches.ts';
import { ExportFile, type ExportProgress } from './export-file.ts';
import { type JobContext, type JobStart, RecordJob, type RecordJobView } from './record-job.ts';

type ExportPlan = PlanOf<'export'>;
type ExportOutput = {
  readonly save: (fileName: string, blob: Blob) => void;
  readonly onProgress?: (progress: ExportProgress) => void;
  /** The messages of the plan's selection, if the list still has them. */
  readonly listed?: readonly MessageView[];
};
export type ExportOptions = Omit<ExportPlan, 'selection' | 'ranges' | 'unanswered'>;

/** A file ends once its keys and values exceed this size, because the browser holds it until it is saved. */
const fileBytesMax = 2 * 1024 * 1024 * 1024;

/** Checks the permission, and limits the wanted offsets to those that the logs have now. */
export async function planRangeExport(
  { request }: JobContext,
  options: ExportOptions,
  wanted: { readonly partitions: number[] | null; readonly from: number; readonly until: number },
): Promise<JobStart<ExportPlan>> {
  const { topic, query } = options;
  const identified = await request('messages.checkAccess', { topic, operation: 'read' });
  const scope = { topic, partitions: wanted.partitions, isolation: query.isolation };
  const { bounds, unanswered } = await request('messages.positions', { ...scope, from: { kind: 'oldest' } });
  if (bounds.length === 0) throw new Error(`Nothing was saved, because no leader of ${topic} reported its offsets.`);
  const ranges = bounds.map(({ partition, logStartOffset, endOffset }) => {
    const from = Math.max(logStartOffset, Math.min(endOffset, wanted.from));
    return { partition, from, next: from, until: Math.max(from, Math.min(endOffset, wanted.until)) };
  });
  return {
    plan: { ...options, previewed: { topics: [identified] }, selection: null, ranges, unanswered: [...unanswered] },
    total: ranges.reduce((sum, { from, until }) => sum + until - from, 0),
  };
}

export function runExport(
  context: JobContext,
  start: JobStart<ExportPlan>,
  output: ExportOutput,
): Promise<RecordJobView> {
  return RecordJob.run(context, start, async (job) => {
    const { plan } = job.record;
    if (plan.action === 'export') await exportRest(job, plan, output, false);
  });
}

async function exportRest(
  job: RecordJob,
  plan: ExportPlan,
  output: ExportOutput,
  hasTransactionColumn: boolean,
): Promise<void> {
  const file = new ExportFile(createExportEncoder(plan.format, plan.hasDecodedColumns, hasTransactionColumn));
  let { ranges } = plan;
  let lacksColumn = false;
  try {
    for await (const batch of readExportBatches(job, plan, output.listed ?? [])) {
      lacksColumn = plan.format === 'csv' && !hasTransactionColumn && batch.messages.some(isUncommitted);
      if (lacksColumn) break;
      if (file.progress.bytes > fileBytesMax) throw new Error(`a file can hold at most ${formatBytes(fileBytesMax)}`);
      file.add(batch);
      ({ ranges } = batch);
      job.show({ scanned: job.record.account.next + file.progress.scanned, problem: null });
      output.onProgress?.(file.progress);
    }
  } catch (error) {
    if (file.progress.messages > 0) await saveFile(job, { ...plan, ranges }, file, output, true);
    throw error;
  }
  // A table gets this column only if it needs one, and all of its rows must have it, so the file is begun again.
  if (lacksColumn) return exportRest(job, plan, output, true);
  await saveFile(job, { ...plan, ranges }, file, output, plan.savedFiles > 0);
}

function saveFile(
  job: RecordJob,
  plan: ExportPlan,
  file: ExportFile,
  output: ExportOutput,
  isPart: boolean,
): Promise<void> {
  const { account } = job.record;
  const { messages, scanned, uncommitted, failed, failedReason, warnings: obstacles } = file.progress;
  const savedFiles = plan.savedFiles + 1;
  const extension = plan.format === 'raw' ? 'txt' : plan.format;
  output.save(`${plan.topic}${isPart ? `-part-${savedFiles}` : ''}.${extension}`, file.toBlob());
  const warnings = [...job.record.warnings];
  if (obstacles.gaps.length > 0) warnings.push(formatReadWarnings(obstacles));
  if (failed > 0) warnings.push(describeFilterFailures(failed, failedReason));
  if (uncommitted > 0 && plan.format === 'raw')
    warnings.push(
      `The file has ${plural(uncommitted, 'value')} of aborted or open transactions, which its format cannot mark.`,
    );
  return job.save({
    plan: { ...plan, savedFiles },
    account: { ...account, written: account.written + messages, next: account.next + scanned },
    warnings,
  });
}
