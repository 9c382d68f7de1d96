// The job that exports records. If it stops, it saves what it has read, and continuing saves the rest as another file.

import { onAbort } from '../../cluster/operations/job-runner.ts';
import type { InputOf } from '../../contract/contract.ts';
import type { PlanOf } from '../../contract/record-job-views.ts';
import { plural } from '../../core/text/format.ts';
import { createExportEncoder } from '../common/export-records.ts';
import { formatReadWarnings } from '../common/search/read-obstacles.ts';
import { describeFilterFailures } from '../common/undecoded-text.ts';
import { type ListedRecords, readExportBatches } from './export-batches.ts';
import { ExportFile } from './export-file.ts';
import type { ExportTarget } from './files/export-target.ts';
import { type JobContext, pauseJob, type RecordJob, type Request } from './record-job.ts';

type ExportPlan = PlanOf<'export'>;
type Export = { readonly plan: ExportPlan; readonly target: ExportTarget; readonly listed: ListedRecords };

const reportIntervalMs = 100;
/** A stopped job gives up its download after this long, because a paused download would never take the rest. */
const downloadGraceMs = 5000;

/** Checks the permission, and limits the wanted offsets to those that the logs have now. */
export async function planRanges(
  request: Request,
  plan: ExportPlan,
  wanted: NonNullable<InputOf<'recordJobs.start'>['wanted']>,
): Promise<{ readonly plan: ExportPlan; readonly total: number }> {
  const { topic, query } = plan;
  const { topicId } = await request('messages.checkAccess', { topic, operation: 'read' });
  const scope = { topic, partitions: wanted.partitions, isolation: query.isolation };
  const { bounds, unanswered } = await request('messages.positions', { ...scope, from: { kind: 'oldest' } });
  if (bounds.length === 0) throw new Error(`Nothing was saved, because no leader of ${topic} reported its offsets.`);
  const ranges = bounds.map(({ partition, logStartOffset, endOffset }) => {
    const from = Math.max(logStartOffset, Math.min(endOffset, wanted.from));
    return { partition, from, next: from, until: Math.max(from, Math.min(endOffset, wanted.until ?? Infinity)) };
  });
  return {
    plan: {
      ...plan,
      previewed: { topics: [{ topic, topicId }] },
      selection: null,
      ranges,
      unanswered: [...unanswered],
    },
    total: ranges.reduce((sum, { from, until }) => sum + until - from, 0),
  };
}

export async function runExport(context: JobContext, job: RecordJob, output: Export): Promise<void> {
  const ended = new AbortController();
  if (output.target.downloadPath !== null)
    onAbort(
      job.signal,
      () => void pauseJob(context.clock, ended.signal, downloadGraceMs).then(() => output.target.close()),
    );
  await exportRest(context, job, output, false).finally(() => {
    ended.abort();
    // The caller closes the target next, so only the record of a killed job keeps this path.
    job.report({ partialPath: undefined });
  });
}

async function exportRest(
  context: JobContext,
  job: RecordJob,
  output: Export,
  hasTransactionColumn: boolean,
): Promise<void> {
  const { plan, target, listed } = output;
  const file = new ExportFile(createExportEncoder(plan.format, plan.hasDecodedColumns, hasTransactionColumn), target);
  const batches = readExportBatches(context, job, { plan, hasTransactionColumn }, listed);
  let { ranges } = plan;
  let reportedMs = -Infinity;
  // Only a failed read leaves a file that is worth keeping. After a failed write, it may end within a record.
  const savePart = async (error: unknown): Promise<never> => {
    if (file.progress.messages > 0) await saveFile(job, { ...plan, ranges }, file, true);
    throw error;
  };
  for (;;) {
    const { done, value: batch } = await batches.next().catch(savePart);
    if (done === true) return saveFile(job, { ...plan, ranges }, file, false);
    if (plan.format === 'csv' && !hasTransactionColumn && batch.uncommitted > 0) {
      // A table gets this column only if it needs one, and all of its rows must have it, so the file is begun again.
      await target.restart();
      return exportRest(context, job, output, true);
    }
    await file.add(batch);
    ({ ranges } = batch);
    const { warnings, ...counts } = file.progress;
    // Warnings that include missing offsets appear in the job's account instead.
    context.details.exported = { ...counts, warning: warnings.gaps.length > 0 ? '' : formatReadWarnings(warnings) };
    if (context.clock.monotonicMs() - reportedMs < reportIntervalMs) continue;
    reportedMs = context.clock.monotonicMs();
    job.report({ scanned: job.record.account.next + counts.scanned, problem: null });
  }
}

async function saveFile(job: RecordJob, plan: ExportPlan, file: ExportFile, isPart: boolean): Promise<void> {
  const { account } = job.record;
  const { messages, scanned, uncommitted, failed, failedReason, warnings: obstacles } = file.progress;
  const savedFiles = plan.savedFiles + 1;
  const { path, warning } = await file.commit(isPart ? savedFiles : null);
  const warnings = [...job.record.warnings];
  if (warning !== undefined) warnings.push(warning);
  if (obstacles.gaps.length > 0) warnings.push(formatReadWarnings(obstacles));
  if (failed > 0) warnings.push(describeFilterFailures(failed, failedReason));
  if (uncommitted > 0 && plan.format === 'raw')
    warnings.push(
      `The file has ${plural(uncommitted, 'value')} of aborted or open transactions, which its format cannot mark.`,
    );
  // The job ends next, which saves this change.
  job.report({
    plan: { ...plan, savedFiles },
    account: { ...account, written: account.written + messages, next: account.next + scanned },
    scanned: account.next + scanned,
    paths: [...(job.record.paths ?? []), ...(path === null ? [] : [path])],
    warnings,
  });
}
