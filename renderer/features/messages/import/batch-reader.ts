// Reads the file of an import in a worker of its own, which outlives the dialog and the worker of its preview.

import type { ImportBatch, ImportBatchOptions } from '../../../../main/serde/import/import-job.ts';
import type { FileImportChoices, ImportSource, InspectedFile } from '../../../../main/serde/import/read-file.ts';
import type { ImportWorkerRequest, ImportWorkerResponse } from './import-worker.ts';

/** Without `view`, the file is scanned again with `choices`. */
type ImportFile = {
  readonly source: ImportSource;
  readonly choices: FileImportChoices;
  readonly view: InspectedFile | null;
};
type BatchReader = {
  readonly fingerprint: string;
  readonly readBatches: (options: ImportBatchOptions) => AsyncIterable<ImportBatch>;
};

const job = 1;

export const startImportWorker = (): Worker =>
  new Worker(new URL('./import-worker.ts', import.meta.url), { type: 'module' });

export async function withBatchReader<Result>(
  file: ImportFile,
  use: (reader: BatchReader) => Promise<Result>,
): Promise<Result> {
  const worker = startImportWorker();
  let settle = (_response: ImportWorkerResponse): void => undefined;
  worker.addEventListener('message', ({ data }: MessageEvent<ImportWorkerResponse>) => settle(data));
  worker.addEventListener('error', () => settle({ kind: 'failed', job, message: 'The reader of the file crashed.' }));
  const ask = (message: ImportWorkerRequest) =>
    new Promise<ImportWorkerResponse>((resolve) => {
      settle = resolve;
      worker.postMessage(message);
    });
  async function* readBatches(plan: ImportBatchOptions): AsyncGenerator<ImportBatch> {
    let next = ask({ kind: 'write', job, ...file, plan });
    for (;;) {
      const response = await next;
      if (response.kind !== 'portion') throw toError(response);
      if (response.portion === null) return;
      // The worker prepares the next batch while this one is being written.
      next = ask({ kind: 'next', job });
      yield response.portion;
    }
  }
  try {
    const response = await ask({ kind: 'identify', job, source: file.source });
    if (response.kind !== 'identified') throw toError(response);
    return await use({ fingerprint: response.fingerprint, readBatches });
  } finally {
    worker.terminate();
  }
}

function toError(response: ImportWorkerResponse): Error {
  return new Error(response.kind === 'failed' ? response.message : `unexpected worker response: ${response.kind}`);
}
