// The state of the import dialog: the source, the scan results from the parsing web worker, the user's choices and the
// record of its job.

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
import type { ImportWorkerResponse, ImportWorkerRequest } from './import-worker.ts';
import type { FileImportChoices, ImportSource } from '../../../../main/serde/import/read-file.ts';
import type { PlanOf } from '../../../../main/contract/record-job-views.ts';
import { type ChunkOutcome, isRefused } from '../../../../main/contract/write-account.ts';
import { keepInput } from '../jobs/kept-inputs.ts';
import type { RecordJobView } from '../jobs/record-job.ts';
import { runImport, schemaConsentCode } from '../jobs/run-import.ts';
import { startImportWorker, withBatchReader } from './batch-reader.ts';

const refusedShownMax = 500;

type ImportWriteOptions = Pick<PlanOf<'import'>, 'topic' | 'previewed' | 'partitioner' | 'rate'> & {
  readonly availablePartitions: readonly number[];
};

export class FileImport {
  source = $state.raw<ImportSource | null>(null);
  choices = $state.raw<FileImportChoices>({});
  found = $state.raw<ImportScanResult | null>(null);
  /** True while the worker is scanning the file. Until it finishes, `found` is incomplete or outdated. */
  isReading = $state(false);
  /** Why the file cannot be read, or null. */
  failure = $state.raw<string | null>(null);
  /** The record of the job that writes this source, or null before the first write. */
  record = $state.raw<RecordJobView | null>(null);
  isRunning = $state(false);
  /** The produce result of each record in the preview table, by the record's index in the file. */
  outcomes = $state.raw<ReadonlyMap<number, PerRecordProduceResult>>(new Map());
  /**
   * Extra table rows that show the errors of failed records outside the preview. At most `refusedShownMax` are kept.
   */
  refusedRecords = $state.raw<readonly PreviewRecord[]>([]);

  #valueSchema: ImportSchema | null = null;
  #worker: Worker | null = null;
  #job = 0;
  #shown: ReadonlySet<number> = new Set();
  /** The choices of the latest scan, including the topic's schema. */
  #scanned: FileImportChoices = {};

  /**
   * The schema id error that stopped the import, or null. If the user continues despite this error, the remaining
   * batches are not checked.
   */
  get schemaProblem(): string | null {
    return this.record?.problem?.code === schemaConsentCode ? this.record.problem.message : null;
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
    if (this.record === null) this.#startScan(this.source);
  }

  #startScan(source: ImportSource | null): void {
    if (this.isRunning) return;
    Object.assign(this, { source, failure: null, record: null, outcomes: new Map(), refusedRecords: [] });
    this.isReading = source !== null && source.blob.size > 0;
    const job = ++this.#job;
    if (source !== null && this.isReading) {
      const valueSchema = this.#valueSchema;
      const choices = valueSchema === null ? this.choices : { ...this.choices, valueSchema };
      this.#scanned = choices;
      this.#postToWorker({ kind: 'examine', job, source, choices });
    } else {
      this.found = null;
      this.#postToWorker({ kind: 'end' });
    }
  }

  /** Writes the valid records or, after a stop, the rest of them. */
  async write({ request }: EngineTransport, { availablePartitions, ...options }: ImportWriteOptions): Promise<void> {
    const { source, found, record: stopped } = this;
    if (source === null || found === null) return;
    const choices = this.#scanned;
    const checksSchemas = this.schemaProblem === null;
    const preview = { countShown: this.#countPreviewed.bind(this), show: this.#recordOutcome.bind(this) };
    const onChange = (record: RecordJobView): void => {
      this.record = record;
      keepInput(record, { source });
    };
    this.#shown = new Set(found.shown.map(({ index }) => index));
    this.isRunning = true;
    try {
      await withBatchReader({ source, choices, view: found.view }, (reader) => {
        const plan: PlanOf<'import'> =
          stopped?.plan.action === 'import'
            ? { ...stopped.plan, rate: options.rate }
            : { ...options, action: 'import', fileName: source.fileName, fingerprint: reader.fingerprint, choices };
        const start = { id: stopped?.id, plan, total: found.records };
        return runImport({ request, onChange }, start, { ...reader, availablePartitions, checksSchemas, preview });
      });
    } catch (error) {
      this.record = stopped;
      throw error;
    } finally {
      this.isRunning = false;
    }
  }

  /** Stops the preview's worker when the dialog is destroyed. A running job continues. */
  end(): void {
    this.#worker?.terminate();
    this.#worker = null;
  }

  /** Returns how many records at the start of the batch are shown in the preview table. */
  #countPreviewed({ indexes }: ImportBatch): number {
    const first = indexes.findIndex((index) => !this.#shown.has(index));
    return first < 0 ? indexes.length : first;
  }

  #recordOutcome({ records, indexes, lines }: ImportBatch, { told }: ChunkOutcome): void {
    const outcomes = new Map<number, PerRecordProduceResult>();
    const rest: { readonly at: number; readonly index: number }[] = [];
    for (const { index: at, result } of told) {
      const index = indexes[at];
      if (index === undefined) continue;
      const isShown = this.#shown.has(index);
      if (!isShown && (!isRefused(result) || this.refusedRecords.length + rest.length >= refusedShownMax)) continue;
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
  }

  #postToWorker(message: ImportWorkerRequest): void {
    if (this.#worker === null) {
      if (message.kind === 'end') return;
      this.#worker = startImportWorker();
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
      case 'identified':
        return;
      case 'failed':
        Object.assign(this, { failure: message.message, isReading: false, found: null });
    }
  }
}
