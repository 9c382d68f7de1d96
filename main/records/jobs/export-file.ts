// Writes one file of an export from batches of records, and counts what it holds.

import { mergeDecodeFailureCounts } from '../../contract/undecoded.ts';
import type { RecordView } from '../../contract/endpoints/records.ts';
import {
  accumulateTopicReadWarnings,
  noReadWarnings,
  type TopicReadWarnings,
} from '../common/search/read-obstacles.ts';
import { isUncommitted } from '../../serde/records/record-text.ts';
import type { ExportEncoder } from '../common/export-records.ts';
import type { ExportBatch } from './export-batches.ts';
import type { ExportTarget, SavedFile } from './files/export-target.ts';
import type { ExportCounts } from '../../contract/record-job-views.ts';

/** A batch is encoded in pieces of about this size, so that the engine can handle other events between them. */
const pieceBytes = 512 * 1024;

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
    const { messages } = batch;
    const { before, between } = this.#form;
    for (const [at, piece] of splitBySize(messages).entries()) {
      const parts = [progress.messages > 0 || at > 0 ? between : before, ...this.#form.encodeChunk(piece)];
      await this.#target.write(
        Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : part))),
      );
    }
    this.progress = {
      messages: progress.messages + messages.length,
      scanned: progress.scanned + batch.scanned,
      uncommitted: progress.uncommitted + messages.filter(isUncommitted).length,
      failed: progress.failed + batch.failed,
      failedReason: progress.failedReason ?? batch.failedReason,
      undecoded: mergeDecodeFailureCounts(progress.undecoded, batch.undecoded),
      guessed: progress.guessed + messages.filter(hasGuessedDecoding).length,
      warnings: accumulateTopicReadWarnings(progress.warnings, batch),
    };
  }

  async commit(part: number | null): Promise<SavedFile> {
    const { before, after } = this.#form;
    await this.#target.write(Buffer.from(this.progress.messages > 0 ? after : before + after));
    return this.#target.commit(part);
  }
}

function splitBySize(messages: readonly RecordView[]): RecordView[][] {
  const pieces: RecordView[][] = [];
  let bytes = pieceBytes;
  for (const message of messages) {
    if (bytes >= pieceBytes) {
      pieces.push([]);
      bytes = 0;
    }
    pieces.at(-1)?.push(message);
    bytes += message.keyBytes + message.valueBytes;
  }
  return pieces;
}

function hasGuessedDecoding({ decoded }: RecordView): boolean {
  return [decoded.key, decoded.value].some((part) => part?.kind === 'json' && part.guess !== null);
}
