// Writes one file of an export from batches of records, and counts what it holds.

import { mergeDecodeFailureCounts } from '../../contract/undecoded.ts';
import {
  accumulateTopicReadWarnings,
  noReadWarnings,
  type TopicReadWarnings,
} from '../common/search/read-obstacles.ts';
import type { ExportEncoder } from '../common/export-records.ts';
import type { ExportBatch } from './export-batches.ts';
import type { ExportTarget, SavedFile } from './files/export-target.ts';
import type { ExportCounts } from '../../contract/record-job-views.ts';

export class ExportFile {
  progress: ExportCounts & { readonly warnings: TopicReadWarnings } = {
    messages: 0,
    scanned: 0,
    uncommitted: 0,
    failed: 0,
    undecoded: [],
    guessed: 0,
    warnings: noReadWarnings,
  };
  readonly #form: ExportEncoder;
  readonly #target: ExportTarget;

  constructor(form: ExportEncoder, target: ExportTarget) {
    this.#form = form;
    this.#target = target;
  }

  async add(batch: ExportBatch): Promise<void> {
    const { progress } = this;
    const { before, between } = this.#form;
    const separator = progress.messages > 0 ? between : before;
    if (batch.count > 0) {
      if (separator !== '') await this.#target.write(Buffer.from(separator));
      await this.#target.write(batch.chunk);
    }
    this.progress = {
      messages: progress.messages + batch.count,
      scanned: progress.scanned + batch.scanned,
      uncommitted: progress.uncommitted + batch.uncommitted,
      failed: progress.failed + batch.failed,
      failedReason: progress.failedReason ?? batch.failedReason,
      undecoded: mergeDecodeFailureCounts(progress.undecoded, batch.undecoded),
      guessed: progress.guessed + batch.guessed,
      warnings: accumulateTopicReadWarnings(progress.warnings, batch),
    };
  }

  async commit(part: number | null): Promise<SavedFile> {
    const { before, after } = this.#form;
    await this.#target.write(Buffer.from(this.progress.messages > 0 ? after : before + after));
    return this.#target.commit(part);
  }
}
