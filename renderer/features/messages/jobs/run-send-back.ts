// The job that returns dead letters to their original topics.

import type { PlanOf } from '../../../../main/contract/record-job-views.ts';
import { listIndexes, summarizeResults } from '../../../../main/contract/write-account.ts';
import { createJobWriter, requireWritable } from './job-writer.ts';
import { type JobContext, type JobStart, RecordJob, type RecordJobView } from './record-job.ts';
import { splitPending } from './selection.ts';

export async function runSendBack(context: JobContext, start: JobStart<PlanOf<'send-back'>>): Promise<RecordJobView> {
  const { request } = context;
  const { topic, targets, selection, removesHeaders, acceptedRisks } = start.plan;
  const topics = await requireWritable(request, targets, start.plan.previewed);
  const previewed = { topics: start.plan.previewed.topics ?? [], records: start.plan.previewed.records ?? [] };
  return RecordJob.run(context, start, async (job) => {
    const write = createJobWriter(job, { request, topics, partitioner: 'murmur2' });
    const unknown = new Set(listIndexes(job.record.account.unknown));
    for (const { indexes, places } of splitPending(selection, job.record.account)) {
      const unconfirmed = places.filter((_, at) => unknown.has(indexes[at] ?? -1));
      const input = { topic, places, unconfirmed, removesHeaders, acceptedRisks, previewed };
      await write(indexes, async (deliver) => {
        const { results } = await deliver((delivery) => request('messages.sendBack', { ...input, delivery }));
        return summarizeResults(results, 0);
      });
    }
  });
}
