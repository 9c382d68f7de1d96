// The state of the import dialog: the source, the scan results from the parsing web worker, the user's choices and the
// write progress.

import { errorMessage } from '../../../../main/core/error-message.ts';
import type { EngineTransport } from '../../../../main/contract/contract.ts';
import type { PerRecordProduceResult } from '../../../../main/contract/endpoints/messages.ts';
import { decodeBase64 } from '../../../../main/core/bytes.ts';
import { unpackRecords } from '../../../../main/serde/records/packed-records.ts';
import {
  previewText,
  type ImportScanResult,
  type ImportBatch,
  type PreviewRecord,
} from '../../../../main/serde/import/import-job.ts';
import type { ImportSchema } from '../../../../main/serde/import/schema-encoding.ts';
import { createSchemaIdChecker } from './batch-schema-check.ts';
import type { ImportWorkerResponse, ImportWorkerRequest } from './import-worker.ts';
import type { FileImportChoices, ImportSource } from '../../../../main/serde/import/read-file.ts';
import {
  batchLimitsForRate,
  abortableDelay,
  describeStopReason,
  writeBatch,
  type BatchOutcome,
} from './write-batch.ts';

const refusedShownMax = 500;

export type ImportWriteOptions = {
  readonly topic: string;
  readonly availablePartitions: readonly number[];
  /** Records per second, or 0 for no limit. */
  readonly rate: number;
};

/** The state of an import's writes. In the `stopped` state, `reason` is the error, or null if the user cancelled. */
export type ImportStatus =
  | { readonly kind: 'none' | 'running' | 'done' }
  | { readonly kind: 'stopped'; readonly reason: string | null };

export class FileImport {
  source = $state.raw<ImportSource | null>(null);
  choices = $state.raw<FileImportChoices>({});
  found = $state.raw<ImportScanResult | null>(null);
  /** True while the worker is scanning the file. Until it finishes, `found` is incomplete or outdated. */
  isReading = $state(false);
  /** Why the file cannot be read, or null. */
  failure = $state.raw<string | null>(null);
  state = $state.raw<ImportStatus>({ kind: 'none' });
  /**
   * The schema id error that stopped the import, or null. If the user continues despite this error, the remaining
   * batches are not checked.
   */
  schemaProblem = $state.raw<string | null>(null);
  written = $state(0);
  refused = $state(0);
  /**
   * The number of records whose write outcome is unknown, for example after a timeout. A failed batch that stops the
   * import is not counted.
   */
  unconfirmed = $state(0);
  /** The produce result of each record in the preview table, by the record's index in the file. */
  outcomes = $state.raw<ReadonlyMap<number, PerRecordProduceResult>>(new Map());
  /**
   * Extra table rows that show the errors of failed records outside the preview. At most `refusedShownMax` are kept.
   */
  refusedRecords = $state.raw<readonly PreviewRecord[]>([]);

  #valueSchema: ImportSchema | null = null;
  #worker: Worker | null = null;
  #job = 0;
  #controller: AbortController | null = null;
  #shown: ReadonlySet<number> = new Set();
  /** The index of the first record after the last completed batch. A stopped import resumes here. */
  #resumeIndex = 0;
  #pendingBatch: { resolve(portion: ImportBatch | null): void; reject(error: Error): void } | null = null;

  get sent(): number {
    return this.written + this.refused + this.unconfirmed;
  }

  get isRunning(): boolean {
    return this.state.kind === 'running';
  }

  /** Starts scanning a new file or pasted text. Null clears the current one. */
  take(source: ImportSource | null): void {
    this.choices = {};
    this.#startScan(source);
  }

  choose(choices: FileImportChoices): void {
    this.choices = { ...this.choices, ...choices };
    this.#startScan(this.source);
  }

  /** Sets the schema of the topic's values, which decides whether a row is a value. Rescans a file not yet written. */
  setValueSchema(schema: ImportSchema | null): void {
    if (schema?.text === this.#valueSchema?.text) return;
    this.#valueSchema = schema;
    if (this.state.kind === 'none') this.#startScan(this.source);
  }

  #startScan(source: ImportSource | null): void {
    if (this.isRunning) return;
    Object.assign(this, { source, failure: null, state: { kind: 'none' }, written: 0, refused: 0 });
    this.unconfirmed = 0;
    this.schemaProblem = null;
    Object.assign(this, { outcomes: new Map(), refusedRecords: [] });
    this.#resumeIndex = 0;
    this.isReading = source !== null && source.blob.size > 0;
    const job = ++this.#job;
    if (source !== null && this.isReading) {
      const valueSchema = this.#valueSchema;
      const choices = valueSchema === null ? this.choices : { ...this.choices, valueSchema };
      this.#postToWorker({ kind: 'examine', job, source, choices });
    } else {
      this.found = null;
      this.#postToWorker({ kind: 'end' });
    }
  }

  /** Writes the valid records. After a stop, resumes after the last batch that completed. */
  async write(bridge: EngineTransport, { topic, availablePartitions, rate }: ImportWriteOptions): Promise<void> {
    const { source, found } = this;
    if (source === null || found === null) return;
    const controller = new AbortController();
    this.#controller = controller;
    this.state = { kind: 'running' };
    this.#shown = new Set(found.shown.map(({ index }) => index));
    const plan = { begin: this.#resumeIndex, limits: batchLimitsForRate(rate), availablePartitions };
    const job = ++this.#job;
    const startedMs = performance.now();
    const checkSchemas = this.schemaProblem === null ? createSchemaIdChecker(bridge, topic) : null;
    let sent = 0;
    try {
      let nextBatch = this.#next({ kind: 'write', job, source, view: found.view, plan });
      for (;;) {
        const portion = await nextBatch;
        if (portion === null || controller.signal.aborted) break;
        const schemaProblem = (await checkSchemas?.(portion)) ?? null;
        if (schemaProblem !== null) {
          this.schemaProblem = schemaProblem;
          this.state = { kind: 'stopped', reason: 'A schema id needs your confirmation.' };
          return;
        }
        // Let the worker prepare the next batch while the current one is being written.
        nextBatch = this.#next({ kind: 'next', job });
        const outcome = await writeBatch(bridge, topic, portion, this.#countPreviewed(portion));
        const { refusal } = outcome;
        if (refusal !== null) {
          this.state = { kind: 'stopped', reason: describeStopReason(refusal, portion.indexes.length) };
          return;
        }
        this.#recordOutcome(portion, outcome);
        sent += portion.indexes.length;
        const dueMs = rate === 0 ? 0 : startedMs + (sent * 1000) / rate - performance.now();
        if (dueMs > 0) await abortableDelay(dueMs, controller.signal);
      }
      this.state = controller.signal.aborted ? { kind: 'stopped', reason: null } : { kind: 'done' };
    } catch (error) {
      this.state = { kind: 'stopped', reason: errorMessage(error) };
    } finally {
      this.#controller = null;
    }
  }

  stop(): void {
    this.#controller?.abort();
  }

  /** Stops the import and the worker when the dialog is destroyed. */
  end(): void {
    this.stop();
    this.#worker?.terminate();
    this.#worker = null;
    this.#pendingBatch?.resolve(null);
  }

  /** Returns how many records at the start of the batch are shown in the preview table. */
  #countPreviewed({ indexes }: ImportBatch): number {
    const first = indexes.findIndex((index) => !this.#shown.has(index));
    return first < 0 ? indexes.length : first;
  }

  #recordOutcome(
    { records, indexes, lines }: ImportBatch,
    { written, refused, unconfirmed, told }: BatchOutcome,
  ): void {
    const outcomes = new Map<number, PerRecordProduceResult>();
    const rest: { readonly at: number; readonly index: number }[] = [];
    for (const { index: at, result } of told) {
      const index = indexes[at];
      if (index === undefined) continue;
      const isShown = this.#shown.has(index);
      if (!isShown && ('offset' in result || this.refusedRecords.length + rest.length >= refusedShownMax)) continue;
      outcomes.set(index, result);
      if (!isShown) rest.push({ at, index });
    }
    if (outcomes.size > 0) this.outcomes = new Map([...this.outcomes, ...outcomes]);
    if (rest.length > 0) {
      const sent = unpackRecords(decodeBase64(records));
      const shown = rest.flatMap(({ at, index }): PreviewRecord[] => {
        const record = sent[at];
        if (record === undefined) return [];
        const { key, value, timestamp } = record;
        const texts = { key: previewText(key), value: previewText(value) };
        return [{ index, line: lines[at] ?? 0, ...texts, timestamp, problem: null }];
      });
      this.refusedRecords = [...this.refusedRecords, ...shown];
    }
    this.written += written;
    this.refused += refused;
    this.unconfirmed += unconfirmed;
    this.#resumeIndex = (indexes.at(-1) ?? -1) + 1;
  }

  #next(message: ImportWorkerRequest): Promise<ImportBatch | null> {
    return new Promise((resolve, reject) => {
      this.#pendingBatch = { resolve, reject };
      this.#postToWorker(message);
    });
  }

  #postToWorker(message: ImportWorkerRequest): void {
    if (this.#worker === null) {
      if (message.kind === 'end') return;
      this.#worker = new Worker(new URL('./import-worker.ts', import.meta.url), { type: 'module' });
      this.#worker.addEventListener('message', ({ data }: MessageEvent<ImportWorkerResponse>) =>
        this.#onWorkerMessage(data),
      );
    }
    this.#worker.postMessage(message);
  }

  #onWorkerMessage(message: ImportWorkerResponse): void {
    // Ignore messages from a superseded job.
    if (message.job !== this.#job) return;
    switch (message.kind) {
      case 'found':
        this.found = message.found;
        this.isReading = !message.found.isComplete;
        return;
      case 'counted':
        if (this.found !== null) this.found = { ...this.found, ...message.counts };
        this.isReading = !message.counts.isComplete;
        return;
      case 'portion':
        this.#pendingBatch?.resolve(message.portion);
        return;
      case 'failed':
        if (this.state.kind === 'running') this.#pendingBatch?.reject(new Error(message.message));
        else Object.assign(this, { failure: message.message, isReading: false, found: null });
    }
  }
}
