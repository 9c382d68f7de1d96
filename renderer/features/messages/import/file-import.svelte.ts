// An import as its dialog follows it: a file or a pasted text, what the worker found in it, a person's choices, and the
// records on their way into the topic.

import { errorMessage } from '../../../../main/core/error-message.ts';
import type { Bridge } from '../../../../main/contract/contract.ts';
import type { ProducedRecord } from '../../../../main/contract/endpoints/messages.ts';
import { bytesOfBase64 } from '../../../../main/core/bytes.ts';
import { unpackRecords } from '../../../../main/serde/records/packed-records.ts';
import { shownText, type Found, type Portion, type ShownRecord } from '../../../../main/serde/import/import-job.ts';
import type { FromWorker, ToWorker } from './import-worker.ts';
import type { FileChoices, Source } from '../../../../main/serde/import/read-file.ts';
import { limitsAt, pause, reasonOf, writePortion, type PortionOutcome } from './write-portion.ts';

const refusedShownMax = 500;

export type Writing = {
  readonly topic: string;
  readonly partitionCount: number;
  /** Records a second; 0 is as fast as it goes. */
  readonly rate: number;
};

/** `stopped`: by hand, or since nothing is taken any more; `reason` then says why. */
export type WriteState =
  { readonly kind: 'none' | 'running' | 'done' } | { readonly kind: 'stopped'; readonly reason: string | null };

export class FileImport {
  source = $state.raw<Source | null>(null);
  choices = $state.raw<FileChoices>({});
  found = $state.raw<Found | null>(null);
  /** What was found is not all yet, or belongs to former choices. */
  isReading = $state(false);
  /** Why the file can't be read. */
  failure = $state.raw<string | null>(null);
  state = $state.raw<WriteState>({ kind: 'none' });
  written = $state(0);
  refused = $state(0);
  /** Nobody knows whether they were written. */
  unconfirmed = $state(0);
  /** Of the records that the table shows, by their index. */
  outcomes = $state.raw<ReadonlyMap<number, ProducedRecord>>(new Map());
  /** Refused ones that are not among the first. */
  refusedRecords = $state.raw<readonly ShownRecord[]>([]);

  #worker: Worker | null = null;
  #job = 0;
  #controller: AbortController | null = null;
  #shown: ReadonlySet<number> = new Set();
  /** Behind the last record whose fate is known. */
  #begin = 0;
  #portion: { resolve(portion: Portion | null): void; reject(error: Error): void } | null = null;

  get sent(): number {
    return this.written + this.refused + this.unconfirmed;
  }

  get isRunning(): boolean {
    return this.state.kind === 'running';
  }

  /** A new file, or null for none. */
  take(source: Source | null): void {
    this.choices = {};
    this.#examine(source);
  }

  choose(choices: FileChoices): void {
    this.choices = { ...this.choices, ...choices };
    this.#examine(this.source);
  }

  #examine(source: Source | null): void {
    if (this.isRunning) return;
    Object.assign(this, { source, failure: null, state: { kind: 'none' }, written: 0, refused: 0 });
    this.unconfirmed = 0;
    Object.assign(this, { outcomes: new Map(), refusedRecords: [] });
    this.#begin = 0;
    this.isReading = source !== null && source.blob.size > 0;
    if (source !== null && this.isReading) {
      this.#tell({ kind: 'examine', job: ++this.#job, source, choices: this.choices });
    } else {
      this.found = null;
      this.#tell({ kind: 'end' });
    }
  }

  /** Writes what can be read; after a stop it goes on behind the last record whose fate is known. */
  async write(bridge: Bridge, { topic, partitionCount, rate }: Writing): Promise<void> {
    const { source, found } = this;
    if (source === null || found === null) return;
    const controller = new AbortController();
    this.#controller = controller;
    this.state = { kind: 'running' };
    this.#shown = new Set(found.shown.map(({ index }) => index));
    const plan = { begin: this.#begin, limits: limitsAt(rate), partitionCount };
    const job = ++this.#job;
    const startedMs = performance.now();
    let sent = 0;
    try {
      let coming = this.#next({ kind: 'write', job, source, view: found.view, plan });
      for (;;) {
        const portion = await coming;
        if (portion === null || controller.signal.aborted) break;
        // The worker reads on while the cluster writes.
        coming = this.#next({ kind: 'next', job });
        const outcome = await writePortion(bridge, topic, portion, this.#shownOf(portion));
        const { refusal } = outcome;
        if (refusal !== null) {
          this.state = { kind: 'stopped', reason: reasonOf(refusal, portion.indexes.length) };
          return;
        }
        this.#note(portion, outcome);
        sent += portion.indexes.length;
        const dueMs = rate === 0 ? 0 : startedMs + (sent * 1000) / rate - performance.now();
        if (dueMs > 0) await pause(dueMs, controller.signal);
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

  /** The dialog is gone. */
  end(): void {
    this.stop();
    this.#worker?.terminate();
    this.#worker = null;
    this.#portion?.resolve(null);
  }

  /** How many the table shows: it has the first ones of the file. */
  #shownOf({ indexes }: Portion): number {
    const first = indexes.findIndex((index) => !this.#shown.has(index));
    return first < 0 ? indexes.length : first;
  }

  #note({ records, indexes, lines }: Portion, { written, refused, unconfirmed, told }: PortionOutcome): void {
    const outcomes = new Map<number, ProducedRecord>();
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
      const sent = unpackRecords(bytesOfBase64(records));
      const shown = rest.flatMap(({ at, index }): ShownRecord[] => {
        const record = sent[at];
        if (record === undefined) return [];
        const { key, value, timestamp } = record;
        const texts = { key: shownText(key), value: shownText(value) };
        return [{ index, line: lines[at] ?? 0, ...texts, timestamp, problem: null }];
      });
      this.refusedRecords = [...this.refusedRecords, ...shown];
    }
    this.written += written;
    this.refused += refused;
    this.unconfirmed += unconfirmed;
    this.#begin = (indexes.at(-1) ?? -1) + 1;
  }

  #next(message: ToWorker): Promise<Portion | null> {
    return new Promise((resolve, reject) => {
      this.#portion = { resolve, reject };
      this.#tell(message);
    });
  }

  #tell(message: ToWorker): void {
    if (this.#worker === null) {
      if (message.kind === 'end') return;
      this.#worker = new Worker(new URL('./import-worker.ts', import.meta.url), { type: 'module' });
      this.#worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => this.#hear(data));
    }
    this.#worker.postMessage(message);
  }

  #hear(message: FromWorker): void {
    // A job that was overtaken.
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
        this.#portion?.resolve(message.portion);
        return;
      case 'failed':
        if (this.state.kind === 'running') this.#portion?.reject(new Error(message.message));
        else Object.assign(this, { failure: message.message, isReading: false, found: null });
    }
  }
}
