// Saves the recorded failures of a local cluster in `highwater/failures`, one file each, and reads them back. A file has
// two lines of JSON: the run without its recording, which is all that a list parses, and the recording. A failure in
// progress has such a file with another suffix, which becomes its run only if Highwater is killed.

import * as v from 'valibot';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { FailureRecording, FailureRun } from '../../contract/failure-runs.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { isRunOf, ServiceDrillStore } from '../../service-drill/drill-store.ts';
import { upgradeResult } from './upgrade-result.ts';

export type FailureRunHead = Omit<FailureRun, 'recording'>;

const format = 'highwater-failure/1';
/** Consumers are often ended without leaving their groups, so their failures have a limit of their own. */
export const keptMax = { brokers: 20, consumer: 10 };
export const fileBytesMax = 16 * 1024 * 1024;
/** A recording is not written if it would leave less than this to the brokers. */
const reserveBytes = 64 * 1024 * 1024;
const fileName = /^(failure\.(\d+))\.(brokers|consumer)\.hwfailure\.jsonl$/;
const unfinishedSuffix = '.unfinished';

const headSchema = v.looseObject({
  format: v.literal(format),
  runId: v.string(),
  title: v.string(),
  startedWallMs: v.number(),
  result: v.nullable(v.looseObject({ summary: v.string(), clients: v.array(v.looseObject({})) })),
  consumerFailure: v.nullable(v.looseObject({ sentences: v.array(v.string()) })),
});
const recordingSchema = v.nullable(
  v.looseObject({ snapshot: v.looseObject({}), deltas: v.array(v.unknown()), events: v.array(v.unknown()) }),
);

export class FailureRunStore {
  /** The runs of these drills are kept and deleted with them, and do not count toward `keptMax`. */
  readonly drills: ServiceDrillStore;
  readonly #disk: Disk;
  readonly #directory: string;
  /** The first line of each file, by its name. A file never changes. Null marks one that could not be read. */
  #heads = new Map<string, FailureRunHead | null>();
  /** The latest run, if it could not be saved whole. It stays readable from memory until the next one is saved. */
  #unwritten: FailureRun | null = null;

  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#directory = directory;
    this.drills = new ServiceDrillStore(disk, directory);
  }

  /** Never throws for a disk error. If the recording does not fit, the rest of the run is still saved. */
  save(whole: FailureRun): void {
    const run = fitToFile(whole);
    const [kind, name, bytes] = [kindOf(run), nameOf(run), toBytes(run)];
    const isWhole = bytes.length <= fileBytesMax && this.#write(name, bytes, reserveBytes);
    this.#unwritten = isWhole ? null : run;
    if (!isWhole && !this.#write(name, toBytes({ ...run, recording: null }), 0)) return;
    const drills = this.drills.list();
    const isOfDrill = (startedWallMs: number): boolean => drills.some((drill) => isRunOf(drill, { startedWallMs }));
    if (isOfDrill(run.startedWallMs)) return;
    // The new run is kept even if the clock was set back, which makes it look old.
    const others = this.#listFiles().filter(
      (file) => file.kind === kind && file.name !== name && !isOfDrill(file.wallMs),
    );
    // Harmless runs go first. The run that this one repeats stays, because its page compares the two.
    const results = new Map(this.list().map(({ runId, result }) => [runId, result]));
    const weigh = ({ runId }: { readonly runId: string }): number => {
      const { hasLoss = false, mayHaveLoss = false } = results.get(runId) ?? {};
      return runId === run.repeats?.runId ? 3 : hasLoss ? 2 : Number(mayHaveLoss);
    };
    others.sort((one, other) => weigh(other) - weigh(one));
    for (const file of others.slice(keptMax[kind] - 1))
      ignoreDiskError(() => this.#disk.remove(`${this.#directory}/${file.name}`));
  }

  /** Replaces the saved states of the failures in progress. If one does not fit, its earlier state stays. */
  saveUnfinished(runs: readonly FailureRun[]): void {
    for (const run of runs) this.#write(nameOf(run) + unfinishedSuffix, toBytes(fitToFile(run)), reserveBytes);
    const current = new Set(runs.map(nameOf));
    for (const name of this.#listUnfinishedNames().filter((each) => !current.has(each)))
      ignoreDiskError(() => this.#disk.remove(`${this.#directory}/${name}${unfinishedSuffix}`));
  }

  /** Turns the states that a killed process has left into runs. The caller must hold the cluster's lock. */
  adoptUnfinished(): void {
    for (const name of this.#listUnfinishedNames()) {
      const path = `${this.#directory}/${name}`;
      ignoreDiskError(() =>
        this.#disk.exists(path)
          ? this.#disk.remove(path + unfinishedSuffix)
          : this.#disk.rename(path + unfinishedSuffix, path),
      );
    }
  }

  /** Throws DiskError. */
  delete(runId: string): void {
    if (this.#unwritten?.runId === runId) this.#unwritten = null;
    for (const name of this.#listNames().filter((each) => each.startsWith(`${runId}.`)))
      this.#disk.remove(`${this.#directory}/${name}`);
  }

  /** Returns the runs whose files the last `list` could not read. */
  listUnreadable(): { readonly runId: string; readonly wallMs: number; readonly path: string }[] {
    return this.#listFiles().flatMap(({ name, runId, wallMs }) =>
      this.#heads.get(name) === null ? { runId, wallMs, path: `${this.#directory}/${name}` } : [],
    );
  }

  /** Includes the runs that another process has saved. It reads only new files. */
  list(): FailureRunHead[] {
    const known = this.#heads;
    this.#heads = new Map(this.#listFiles().map(({ name }) => [name, known.get(name) ?? this.#readHead(name)]));
    const saved = [...this.#heads.values()].flatMap((head) => head ?? []);
    const unwritten = this.#unwritten;
    return unwritten === null || saved.some(({ runId }) => runId === unwritten.runId) ? saved : [unwritten, ...saved];
  }

  /** Returns null if there is no such run. A damaged recording costs only itself. */
  read(runId: string): FailureRun | null {
    if (this.#unwritten?.runId === runId) return this.#unwritten;
    const name = this.#listFiles().find((file) => file.runId === runId)?.name;
    if (name === undefined) return null;
    const [headLine = '', recordingLine = ''] = this.#readFile(name).toString('utf8').split('\n');
    const head = parseHead(headLine);
    const recording = parseJson(recordingLine);
    return (
      head && {
        ...head,
        recording: v.is(recordingSchema, recording) ? (recording as unknown as FailureRecording) : null,
      }
    );
  }

  #write(name: string, bytes: Uint8Array, freeBytesMin: number): boolean {
    const isWritten = ignoreDiskError(() => {
      // The cluster's directory may have been deleted or moved, and must not be created again.
      if (!this.#disk.isDirectory(this.#directory.slice(0, this.#directory.lastIndexOf('/')))) return false;
      this.#disk.makeDirectory(this.#directory);
      if (this.#disk.volume(this.#directory).usableBytes < bytes.length + freeBytesMin) return false;
      this.#disk.writeFileAtomic(`${this.#directory}/${name}`, bytes);
      return true;
    });
    return isWritten === true;
  }

  #listNames(): readonly string[] {
    return (
      ignoreDiskError(() => (this.#disk.isDirectory(this.#directory) ? this.#disk.list(this.#directory) : [])) ?? []
    );
  }

  /** Returns the names without their suffix. */
  #listUnfinishedNames(): string[] {
    return this.#listNames().flatMap((name) =>
      name.endsWith(unfinishedSuffix) ? name.slice(0, -unfinishedSuffix.length) : [],
    );
  }

  /** Newest first. */
  #listFiles() {
    return this.#listNames()
      .flatMap((name) => {
        const [, runId, wallMs, kind] = fileName.exec(name) ?? [];
        return runId === undefined ? [] : { name, runId, wallMs: Number(wallMs), kind };
      })
      .sort((one, other) => other.wallMs - one.wallMs);
  }

  #readHead(name: string): FailureRunHead | null {
    const bytes = ignoreDiskError(() => this.#readFile(name));
    return bytes && parseHead(bytes.toString('utf8', 0, Math.max(0, bytes.indexOf('\n'))));
  }

  #readFile(name: string): Buffer {
    return Buffer.from(this.#disk.readFile(`${this.#directory}/${name}`));
  }
}

const kindOf = ({ result }: FailureRun): keyof typeof keptMax => (result === null ? 'consumer' : 'brokers');
const nameOf = (run: FailureRun): string => `${run.runId}.${kindOf(run)}.hwfailure.jsonl`;
const toBytes = ({ recording, ...head }: FailureRun): Buffer =>
  Buffer.from(`${JSON.stringify({ format, ...head })}\n${JSON.stringify(recording)}\n`);

export const unknownFailure = (runId: string): ClusterError =>
  new ClusterError('UNKNOWN_RUN', `there is no run ${runId}`, `a cluster keeps its last ${keptMax.brokers} failures`);

/** Keeps the beginning of a recording that is too large for its file, and marks the rest as unrecorded. */
export function fitToFile(run: FailureRun): FailureRun {
  const { recording } = run;
  if (recording === null) return run;
  const sizeOf = (value: unknown): number => Buffer.byteLength(JSON.stringify(value)) + 1;
  // The margin lets the run pass through the page's connection, which has the same limit.
  let roomBytes = fileBytesMax * 0.9 - sizeOf({ ...run, recording: { ...recording, deltas: [] } });
  if (roomBytes < 0) return { ...run, recording: null };
  const deltas = recording.deltas.filter((each) => (roomBytes -= sizeOf(each)) >= 0);
  if (deltas.length === recording.deltas.length) return run;
  const fromMs = deltas.at(-1)?.atMs ?? 0;
  const earlier = recording.unrecorded.filter(({ toMs }) => (toMs ?? Infinity) <= fromMs);
  const unrecorded = [...earlier, { fromMs, toMs: recording.elapsedMs }];
  return { ...run, recording: { ...recording, deltas, unrecorded } };
}

function parseHead(line: string): FailureRunHead | null {
  const parsed = v.safeParse(headSchema, parseJson(line));
  if (!parsed.success) return null;
  const { format: _, ...stored } = parsed.output;
  const head = stored as unknown as FailureRunHead;
  return { ...head, result: head.result && upgradeResult(head.result) };
}

function parseJson(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

function ignoreDiskError<Value>(act: () => Value): Value | null {
  try {
    return act();
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
    return null;
  }
}
