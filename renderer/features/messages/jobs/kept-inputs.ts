// Keeps the file and the masking secret of a stopped job in memory, because they must not be saved. After a reload, the
// user has to provide them again.

import type { ImportSource } from '../../../../main/serde/import/read-file.ts';
import type { RecordJobView } from './record-job.ts';

type KeptInput = { readonly source?: ImportSource | undefined; readonly secret?: string | undefined };

const keptJobsMax = 20;
const inputs = new Map<string, KeptInput>();

export function keepInput({ id, state }: RecordJobView, input: KeptInput): void {
  inputs.delete(id);
  if (state !== 'done') inputs.set(id, input);
  const [oldestId = ''] = inputs.keys();
  if (inputs.size > keptJobsMax) inputs.delete(oldestId);
}

export const findKeptInput = (jobId: string): KeptInput => inputs.get(jobId) ?? {};
