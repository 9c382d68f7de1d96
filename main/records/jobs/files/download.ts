// Streams an export into a browser's download. The browser reports nothing back, so the engine knows only that the
// connection took every byte. An unfinished export breaks the connection, which makes the download fail.

import type { FileHandle } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { ClusterError } from '../../../cluster/cluster-error.ts';
import type { Clock, Timer } from '../../../runtime/runtime.ts';
import { type ExportTarget, toFileError, writeAt } from './export-target.ts';

type DownloadOptions = {
  readonly clock: Clock;
  readonly path: string;
  readonly fileName: string;
  /** Holds the bytes until the commit, for an export that may have to restart. */
  readonly buffer: FileHandle | null;
  readonly onClose: () => void;
};

const startTimeoutMs = 60_000;

export class Download implements ExportTarget {
  readonly downloadPath: string;
  readonly #options: DownloadOptions;
  readonly #startTimer: Timer;
  #response: ServerResponse | null = null;
  #failure: ClusterError | null = null;
  #bufferedBytes = 0;
  #isCommitted = false;
  #wake = (): void => undefined;

  constructor(options: DownloadOptions) {
    const { clock, path } = options;
    this.#options = options;
    this.downloadPath = path;
    this.#startTimer = clock.at(clock.monotonicMs() + startTimeoutMs, () =>
      this.#fail('the browser did not start the download'),
    );
  }

  attach(response: ServerResponse): void {
    this.#startTimer.cancel();
    this.#response = response;
    response.on('close', () => this.#fail('the browser cancelled the download'));
    response.writeHead(200, {
      'content-type': 'application/octet-stream',
      'content-disposition': `attachment; filename="${encodeURIComponent(this.#options.fileName)}"`,
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
    });
    response.flushHeaders();
    this.#wake();
  }

  async write(bytes: Uint8Array): Promise<void> {
    const { buffer } = this.#options;
    if (this.#failure !== null) throw this.#failure;
    if (buffer === null) return this.#send((response, done) => response.write(bytes, done));
    this.#bufferedBytes = await writeAt(buffer, this.#bufferedBytes, bytes).catch((error: unknown) => {
      throw toFileError('the export could not be prepared', error);
    });
  }

  async restart(): Promise<void> {
    await this.#options.buffer?.truncate();
    this.#bufferedBytes = 0;
  }

  async commit(): Promise<{ readonly path: null }> {
    for await (const bytes of this.#options.buffer?.createReadStream({ start: 0 }) ?? [])
      await this.#send((response, done) => response.write(bytes, done));
    await this.#send((response, done) => response.end(done));
    this.#isCommitted = true;
    return { path: null };
  }

  async close(): Promise<void> {
    this.#startTimer.cancel();
    this.#options.onClose();
    this.#fail('the download was not finished');
    if (!this.#isCommitted) this.#response?.destroy();
    await this.#options.buffer?.close();
  }

  /** Resolves when the connection has taken the bytes, so a slow browser slows the export down. */
  async #send(act: (response: ServerResponse, done: (error?: Error | null) => void) => void): Promise<void> {
    if (this.#response === null && this.#failure === null) await new Promise<void>((resolve) => (this.#wake = resolve));
    await new Promise<void>((resolve, reject) => {
      this.#wake = () => reject(this.#failure);
      if (this.#response === null || this.#failure !== null) return this.#wake();
      act(this.#response, (error) => (error ? this.#fail('the browser cancelled the download') : resolve()));
    });
  }

  #fail(message: string): void {
    this.#failure ??= new ClusterError('DOWNLOAD_FAILED', message);
    this.#wake();
  }
}
