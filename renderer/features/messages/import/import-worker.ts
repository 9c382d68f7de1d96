// Parses import files in a web worker, so that the page stays responsive. A new job cancels the previous one at its
// next chunk. Batches are sent only on request, so that memory use does not grow with the file.

import { errorMessage } from '../../../../main/core/error-message.ts';
import {
  fingerprintFile,
  scanFile,
  readBatches,
  type ImportScanStatistics,
  type ImportScanResult,
  type ImportBatch,
  type ImportBatchOptions,
} from '../../../../main/serde/import/import-job.ts';
import type { FileImportChoices, InspectedFile, ImportSource } from '../../../../main/serde/import/read-file.ts';

export type ImportWorkerRequest =
  | {
      readonly kind: 'examine';
      readonly job: number;
      readonly source: ImportSource;
      readonly choices: FileImportChoices;
    }
  | {
      readonly kind: 'write';
      readonly job: number;
      readonly source: ImportSource;
      readonly choices: FileImportChoices;
      readonly view: InspectedFile | null;
      readonly plan: ImportBatchOptions;
    }
  | { readonly kind: 'identify'; readonly job: number; readonly source: ImportSource }
  | { readonly kind: 'next'; readonly job: number }
  | { readonly kind: 'end' };

export type ImportWorkerResponse =
  | { readonly kind: 'found'; readonly job: number; readonly found: ImportScanResult }
  /**
   * Reports the scan's progress. It carries only the updated statistics, so the page keeps the preview that it already
   * has.
   */
  | { readonly kind: 'counted'; readonly job: number; readonly counts: ImportScanStatistics }
  /** `portion` is the next batch to write, or null at the end of the file. */
  | { readonly kind: 'portion'; readonly job: number; readonly portion: ImportBatch | null }
  | { readonly kind: 'identified'; readonly job: number; readonly fingerprint: string }
  | { readonly kind: 'failed'; readonly job: number; readonly message: string };

/**
 * The minimum interval between `counted` messages while a scan is in progress. A 1 GB file has about a thousand chunks,
 * and one message per chunk would keep the page busy.
 */
const progressIntervalMs = 150;

const post = (message: ImportWorkerResponse): void => postMessage(message);

let currentJob = 0;
let batches: AsyncGenerator<ImportBatch> | null = null;

addEventListener('message', ({ data }: MessageEvent<ImportWorkerRequest>) => {
  void handleRequest(data);
});

async function handleRequest(message: ImportWorkerRequest): Promise<void> {
  if (message.kind === 'end') {
    currentJob = 0;
    return;
  }
  const { job } = message;
  try {
    switch (message.kind) {
      case 'examine':
        currentJob = job;
        return await runScan(message);
      case 'identify':
        currentJob = job;
        return post({ kind: 'identified', job, fingerprint: await fingerprintFile(message.source) });
      case 'write':
        currentJob = job;
        batches = readBatches(
          message.source,
          message.view ?? (await scanToEnd(message.source, message.choices)),
          message.plan,
        );
        return await postNextBatch(job);
      case 'next':
        return await postNextBatch(job);
    }
  } catch (error) {
    if (currentJob === job) post({ kind: 'failed', job, message: messageOf(error) });
  }
}

async function runScan({ job, source, choices }: Extract<ImportWorkerRequest, { kind: 'examine' }>): Promise<void> {
  let last: ImportScanResult | null = null;
  let lastReportedMs = -Infinity;
  for await (const found of scanFile(source, choices)) {
    if (currentJob !== job) return;
    if (found.view !== last?.view || found.shown !== last.shown) post({ kind: 'found', job, found });
    else if (found.isComplete || performance.now() - lastReportedMs >= progressIntervalMs) {
      const { view: _view, shown: _shown, ...counts } = found;
      post({ kind: 'counted', job, counts });
    } else continue;
    last = found;
    lastReportedMs = performance.now();
  }
}

async function scanToEnd(source: ImportSource, choices: FileImportChoices): Promise<InspectedFile> {
  for await (const { view, isComplete } of scanFile(source, choices)) if (isComplete) return view;
  throw new Error('The file could not be read to its end.');
}

async function postNextBatch(job: number): Promise<void> {
  const result = await batches?.next();
  if (currentJob === job) post({ kind: 'portion', job, portion: result?.done === false ? result.value : null });
}

function messageOf(error: unknown): string {
  const name = error instanceof DOMException ? error.name : '';
  if (name === 'NotReadableError' || name === 'NotFoundError') {
    return 'The file was changed or removed after you selected it. Select it again.';
  }
  return errorMessage(error);
}
