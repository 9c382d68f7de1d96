// Connects the shared writer to a job's record, which is saved before and after each request.

import type { EngineTransport } from '../../../../main/contract/contract.ts';
import type { DeliveryOptions } from '../../../../main/contract/delivery.ts';
import type { Previewed } from '../../../../main/contract/previewed.ts';
import { isRefused } from '../../../../main/contract/write-account.ts';
import { BulkWriter, defaultDeliveryTimeoutMs } from '../../../../main/records/bulk-writer.ts';
import { RequestRefused } from '../../../engine/engine-link.ts';
import type { RecordJob } from './record-job.ts';

type Request = EngineTransport['request'];
type WriteTarget = Pick<DeliveryOptions, 'topics' | 'partitioner'> & { readonly request: Request };

const refusalReasonsMax = 3;

/** Throws unless the login may write to all of the topics. Returns their ids, as previewed if they were. */
export function requireWritable(
  request: Request,
  names: readonly string[],
  { topics }: Previewed,
): Promise<DeliveryOptions['topics']> {
  const identify = async (topic: string) => {
    const current = await request('messages.checkAccess', { topic, operation: 'write' });
    return topics?.find((each) => each.topic === topic) ?? current;
  };
  return Promise.all(names.map(identify));
}

/** Returns a function that writes one chunk. It throws once the job has to stop, after it has saved the account. */
export function createJobWriter(job: RecordJob, { request, topics, partitioner }: WriteTarget): BulkWriter['write'] {
  const timeoutMs = job.context.deliveryTimeoutMs ?? defaultDeliveryTimeoutMs;
  const writer = new BulkWriter({
    request,
    delivery: { id: job.leaseId, timeoutMs, topics, partitioner },
    account: job.record.account,
    clock: { monotonicMs: () => performance.now(), pause: (ms) => job.pause(ms) },
    saveAhead: (account) => job.save({ account }),
    onRetry: (message) => job.show({ problem: { code: 'RETRYING', message, advice: null } }),
  });
  job.signal.addEventListener('abort', () => writer.cancel());
  return async (indexes, send) => {
    job.signal.throwIfAborted();
    const outcome = await writer.write(indexes, send);
    const reasons = outcome.told.flatMap(({ result }) =>
      'code' in result && isRefused(result) ? [`${result.code}: ${result.message.replace(/\.?$/, '.')}`] : [],
    );
    const warnings = [...new Set([...job.record.warnings, ...reasons])].slice(0, refusalReasonsMax);
    await job.save({ account: writer.account, warnings });
    if (writer.failure !== null) throw new RequestRefused(writer.failure);
    return outcome;
  };
}
