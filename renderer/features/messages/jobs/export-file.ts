// Builds one file of an export from batches of records, and counts what it holds.

import { type DecodeFailureCount, mergeDecodeFailureCounts } from '../../../../main/contract/undecoded.ts';
import type { MessageView } from '../../../../main/contract/endpoints/messages.ts';
import {
  accumulateTopicReadWarnings,
  noReadWarnings,
  type TopicReadWarnings,
} from '../../../../main/search/read-obstacles.ts';
import { isUncommitted } from '../../../../main/serde/records/record-text.ts';
import type { ExportEncoder } from '../export-messages.ts';
import type { ExportBatch } from './export-batches.ts';

export type ExportProgress = {
  readonly messages: number;
  readonly scanned: number;
  readonly bytes: number;
  readonly uncommitted: number;
  /** The number of records on which the filter threw an error. `failedReason` holds the first of these errors. */
  readonly failed: number;
  readonly failedReason?: string | undefined;
  readonly undecoded: readonly DecodeFailureCount[];
  /** The number of exported records whose key or value was decoded to JSON with a guessed format. */
  readonly guessed: number;
  readonly warnings: TopicReadWarnings;
};

/** Once more than this many bytes are buffered, they are moved into a Blob, which the browser can spill to disk. */
const pieceBytes = 32 * 1024 * 1024;

export class ExportFile {
  progress: ExportProgress = {
    messages: 0,
    scanned: 0,
    bytes: 0,
    uncommitted: 0,
    failed: 0,
    undecoded: [],
    guessed: 0,
    warnings: noReadWarnings,
  };
  readonly #form: ExportEncoder;
  readonly #pieces: Blob[] = [];
  #parts: (string | Uint8Array<ArrayBuffer>)[];
  #partBytes = 0;

  constructor(form: ExportEncoder) {
    this.#form = form;
    this.#parts = [form.before];
  }

  add(batch: ExportBatch): void {
    const { progress } = this;
    const { messages } = batch;
    if (messages.length > 0)
      this.#parts.push(progress.messages > 0 ? this.#form.between : '', ...this.#form.encodeChunk(messages));
    const bytes = messages.reduce((sum, { keyBytes, valueBytes }) => sum + keyBytes + valueBytes, 0);
    this.#partBytes += bytes;
    if (this.#partBytes > pieceBytes) {
      this.#pieces.push(new Blob(this.#parts));
      [this.#parts, this.#partBytes] = [[], 0];
    }
    this.progress = {
      messages: progress.messages + messages.length,
      scanned: progress.scanned + batch.scanned,
      bytes: progress.bytes + bytes,
      uncommitted: progress.uncommitted + messages.filter(isUncommitted).length,
      failed: progress.failed + batch.failed,
      failedReason: progress.failedReason ?? batch.failedReason,
      undecoded: mergeDecodeFailureCounts(progress.undecoded, batch.undecoded),
      guessed: progress.guessed + messages.filter(hasGuessedDecoding).length,
      warnings: accumulateTopicReadWarnings(progress.warnings, batch),
    };
  }

  toBlob(): Blob {
    return new Blob([...this.#pieces, ...this.#parts, this.#form.after]);
  }
}

function hasGuessedDecoding({ decoded }: MessageView): boolean {
  return [decoded.key, decoded.value].some((part) => part?.kind === 'json' && part.guess !== null);
}
