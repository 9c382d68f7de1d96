// Feeds the records of `produce` to the shared writer. Records that arrive while a request is in flight form the next
// request, so slow input is sent immediately and fast input is batched.

import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import type { CompressionCodec, PartitionOffset } from '../../../main/contract/endpoints/records.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { plural } from '../../../main/core/text/format.ts';
import type { ImportRow } from '../../../main/serde/import/rows.ts';
import { RecordPacker, type RecordToProduce } from '../../../main/serde/records/packed-records.ts';
import { BulkWriter } from '../../../main/records/common/bulk-writer.ts';
import { countIndexes, isRefused, selectPending } from '../../../main/contract/write-account.ts';
import { UsageError } from '../usage.ts';
import { type ProduceProgress, saveResumeFile } from './resume-file.ts';

export type RecordWriteResult = {
  written: number;
  /** The number of records that were invalid, or that the cluster refused for their contents. */
  failed: number;
  /** The number of records that may or may not have been written. */
  unconfirmed: number;
  /** The number of records that were read, but not written because the writing stopped. */
  left: number;
  /** The number of records that this run sent again after an unknown outcome, and that may be stored twice. */
  resent: number;
  /** The file for `--resume`, if the writing stopped. */
  resumeFile: string | null;
  /** The partition and offset of the first record that was sent, or null if its write was not confirmed. */
  first: PartitionOffset | null;
  /**
   * The first few errors, each with its input line number. `line` is null for a record that was given on the command
   * line.
   */
  readonly problems: { readonly line: number | null; readonly message: string }[];
  /** The error that ended the writing early. The rest of the input was not sent. */
  stoppedBy: string | null;
};

type Options = {
  readonly compression: CompressionCodec | undefined;
  readonly timeoutMs: number;
  /** The progress of the earlier runs, which is empty unless `resumeFile` is set. */
  readonly start: ProduceProgress;
  readonly resumeFile: string | undefined;
};

export const singleRecordTimeoutMs = 10_000;
const requestRecordsMax = 10_000;
const requestBytesMax = 4 * 1024 * 1024;
const problemsMax = 20;

export class RecordWriter {
  readonly result: RecordWriteResult = {
    written: 0,
    failed: 0,
    unconfirmed: 0,
    left: 0,
    resent: 0,
    resumeFile: null,
    first: null,
    problems: [],
    stoppedBy: null,
  };
  readonly #client: Pick<EngineTransport, 'request'>;
  readonly #options: Options;
  readonly #writer: BulkWriter;
  readonly #isPending: (index: number) => boolean;
  readonly #report: (text: string) => void;
  #packer = new RecordPacker();
  /** Holds the bytes of the request in flight. The two packers swap roles with each request. */
  #sentPacker = new RecordPacker();
  #lines: (number | null)[] = [];
  #inFlight: Promise<void> | null = null;
  #isFirst = true;
  #indexes: number[] = [];
  #addedCount = 0;
  #checksum = 0;
  #hasReportedRetry = false;

  /** `report` receives error messages as the errors occur. Only the first few rejected records are reported. */
  constructor(client: Pick<EngineTransport, 'request'>, options: Options, report: (text: string) => void) {
    const { start, timeoutMs, resumeFile } = options;
    this.#client = client;
    this.#options = options;
    this.#report = report;
    this.#isPending = selectPending(start.account);
    this.#writer = new BulkWriter({
      request: client.request,
      delivery: { id: randomUUID(), timeoutMs, topics: [start.target], partitioner: start.partitioner },
      account: start.account,
      clock: { monotonicMs: () => performance.now(), pause },
      saveAhead:
        resumeFile === undefined
          ? undefined
          : (account) => void saveResumeFile({ ...start, account, checksum: this.#checksum }, resumeFile),
      onRetry: (problem) => {
        if (!this.#hasReportedRetry) report(`retrying for up to ${timeoutMs / 1000} s: ${problem}`);
        this.#hasReportedRetry = true;
      },
    });
  }

  /** Queues a record. If the queue is now full, returns a promise that the caller must await. */
  add(record: RecordToProduce, line: number | null): Promise<void> | undefined {
    const index = this.#addedCount++;
    if (this.#isPending(index)) {
      this.result.left += 1;
      if (this.result.stoppedBy !== null) return undefined;
      this.#packer.add(record);
      this.#lines.push(line);
      this.#indexes.push(index);
    }
    if (index < this.#options.start.account.next) return void this.#verify(record);
    return this.#sendIfFull();
  }

  /** Like `add` for each row, with its text as the value and no other part. The write must not be a resumed one. */
  async addLines(rows: readonly Pick<ImportRow, 'line' | 'text'>[]): Promise<void> {
    for (let from = 0; from < rows.length && this.result.stoppedBy === null;) {
      const part = rows.slice(from, from + Math.max(1, requestRecordsMax - this.#packer.count));
      from += part.length;
      this.result.left += part.length;
      this.#packer.addTextValues(part.map(({ text }) => text));
      for (const { line } of part) {
        this.#lines.push(line);
        this.#indexes.push(this.#addedCount++);
      }
      await this.#sendIfFull();
    }
  }

  #sendIfFull(): Promise<void> | undefined {
    if (this.#packer.count < requestRecordsMax && this.#packer.sizeInBytes < requestBytesMax) return undefined;
    return Promise.resolve(this.#inFlight).then(() => this.send());
  }

  /** Adds a record that an earlier run has read to the checksum. After the last one, sends those that were left. */
  #verify(record: RecordToProduce): void {
    this.#sentPacker.add(record);
    this.#checksum = crc32(this.#sentPacker.take(), this.#checksum);
    if (this.#addedCount < this.#options.start.account.next) return;
    this.requireSameInput();
    this.send();
  }

  get #isInputVerified(): boolean {
    const { account, checksum } = this.#options.start;
    return !this.#isFirst || (this.#addedCount >= account.next && this.#checksum === checksum);
  }

  /** Throws UsageError unless the input so far includes all records that the earlier runs have read. */
  requireSameInput(): void {
    if (this.#isInputVerified) return;
    throw new UsageError('--resume: nothing was written, because the input or the options differ from the earlier run');
  }

  /** Saves the final account, if there is a rest or a file to update. Call it when no request is in flight. */
  saveProgress(): void {
    const { start, resumeFile } = this.#options;
    const isStopped = this.result.stoppedBy !== null;
    if (this.#isFirst || (!isStopped && resumeFile === undefined)) return;
    try {
      const path = saveResumeFile({ ...start, account: this.#writer.account, checksum: this.#checksum }, resumeFile);
      if (isStopped) this.result.resumeFile = path;
    } catch (error) {
      this.#report(`the progress could not be saved: ${errorMessage(error)}`);
    }
  }

  /** Counts a record that cannot be sent. */
  reject(line: number | null, message: string): void {
    this.result.failed += 1;
    this.#noteProblem(line, message);
  }

  /** Sends the queued records now, or as soon as the request in flight has completed. */
  send(): void {
    if (this.#inFlight !== null || this.#packer.count === 0 || this.result.stoppedBy !== null) return;
    if (!this.#isInputVerified) return;
    this.#inFlight = this.#request().then(() => {
      this.#inFlight = null;
      this.send();
    });
  }

  /**
   * Sends the queued records and waits until no request is in flight. After a fatal error, the remaining records are
   * not sent.
   */
  async finish(): Promise<void> {
    this.send();
    while (this.#inFlight !== null) await this.#inFlight;
  }

  /** Drops the queued records, and waits for the request in flight so that the result is final. */
  async interrupt(): Promise<void> {
    this.#stop('interrupted');
    this.#writer.cancel();
    await this.finish();
  }

  async #request(): Promise<void> {
    const { result } = this;
    const { start, compression } = this.#options;
    const [lines, indexes] = [this.#lines, this.#indexes];
    [this.#lines, this.#indexes] = [[], []];
    const records = this.#packer.take();
    [this.#packer, this.#sentPacker] = [this.#sentPacker, this.#packer];
    const firstTold = this.#isFirst ? 1 : 0;
    this.#isFirst = false;
    this.#hasReportedRetry = false;
    if ((indexes[0] ?? 0) >= start.account.next) this.#checksum = crc32(records, this.#checksum);
    const input = { topic: start.target.topic, compression, records, firstTold };
    const outcome = await this.#writer.write(indexes, (deliver) =>
      deliver((delivery) => this.#client.request('messages.import', { ...input, delivery })),
    );
    const { account, failure } = this.#writer;
    result.written += outcome.written;
    result.failed += outcome.refused;
    result.unconfirmed = countIndexes(account.unknown);
    result.resent = account.resent - start.account.resent;
    if (outcome.resent !== undefined) {
      const reason = 'a broker can forget a producer whose timestamps are a day old';
      this.#report(`a retry may have stored ${plural(outcome.resent.length, 'record')} twice, because ${reason}`);
    }
    result.left -= outcome.written + outcome.refused + result.unconfirmed;
    for (const { index, result: each } of outcome.told) {
      if ('offset' in each) result.first = { partition: each.partition, offset: each.offset };
      else if (isRefused(each)) this.#noteProblem(lines[index] ?? null, `${each.code}: ${each.message}`);
    }
    if (failure !== null && result.stoppedBy === null) this.#stop(`${failure.code}: ${failure.message}`);
  }

  #stop(reason: string): void {
    this.result.stoppedBy = reason;
    this.#report(`stopped writing: ${reason}`);
  }

  #noteProblem(line: number | null, message: string): void {
    if (this.result.problems.length >= problemsMax) return;
    this.result.problems.push({ line, message });
    this.#report(`${line === null ? 'the record' : `line ${line}`}: ${message}`);
  }
}
