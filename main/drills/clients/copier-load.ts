// Manages the processes of a copier: a read-process-write program that copies one topic to another during a drill.
// Normally one process runs at a time, but a frozen process can resume as a zombie after its replacement has started.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { RecordReader } from '../../records/io/record-reader.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { parseRecordIdPrefix } from '../guarantees/history.ts';
import type { CopierPlan } from './client-plans.ts';
import { Copier, parseSourcePartitionAndOffset, type CopierIncident, type CopierOptions } from './copier.ts';
import { CopierProgress } from './copier-progress.ts';
import type { CopierSample } from '../../contract/drill-views.ts';
import type { MemberReading, PartitionReading } from '../../contract/reading-views.ts';
import { PartitionTraces } from './partition-trace.ts';
import type { FinishedPeriod } from './pause-meter.ts';

/**
 * The numbers of copied, lost and duplicated records. They cover only the input records written by the drill's
 * producers and copiers. If the input topic also has other records, a count of 0 is reported as null (unknown).
 */
export type CopierOutputCounts = {
  readonly copies: number | null;
  readonly lost: number | null;
  readonly duplicated: number | null;
};

/** An input record and the offsets of its copies in the output. */
export type InputRecordWithOutputOffsets = {
  readonly partition: number;
  readonly offset: number;
  readonly copies: readonly number[];
};

/** A period in which no process was working. Its end is infinite while it lasts. */
export type CopierDowntime = {
  readonly state: 'frozen' | 'crashed' | 'fenced';
  readonly fromMs: number;
  toMs: number;
};

type CopierWorkloadOptions = Omit<
  CopierOptions,
  'name' | 'traces' | 'copied' | 'beganTurn' | 'finishedTurn' | 'observed' | 'worked'
>;

const downtimeStates = { crash: 'crashed', freeze: 'frozen', fenced: 'fenced' } as const;

const readLimit = 1000;
const scanMax = 100_000;
const valueBytes = 200;

export class CopierWorkload {
  readonly progress = new CopierProgress();
  readonly traces = new PartitionTraces();
  /** All times are on the monotonic clock. A series of equal incidents has one entry, with the time of the first. */
  readonly incidents: { readonly kind: CopierIncident; readonly atMs: number }[] = [];
  readonly downtimes: CopierDowntime[] = [];
  /** The period of each fenced process, from its first read until it found that it was fenced. */
  readonly fencings: FinishedPeriod[] = [];
  lastRepeatMs = -Infinity;
  readonly #options: CopierWorkloadOptions;
  readonly #processes: Copier[] = [];
  #number = 0;
  #copied = 0;
  #isStopped = false;
  #isDraining = false;
  /**
   * The input records that have been processed, as `<partition> <offset>` strings. Used to detect records that are
   * processed twice.
   */
  readonly #processedInputs = new Set<string>();
  #reprocessedCount = 0;
  /** The totals of copied, lost and duplicated records. Null until `countCopies` has run. */
  count: CopierOutputCounts | null = null;
  /**
   * One entry per input record written by the drill's producers and copiers. Each entry lists the offsets of the
   * record's copies in the output topic. Empty until `countCopies` has run.
   */
  copiesByInput: readonly InputRecordWithOutputOffsets[] = [];

  constructor(options: CopierWorkloadOptions) {
    this.#options = options;
  }

  get plan(): CopierPlan {
    return this.#options.plan;
  }

  /** The number of records copied to the output topic, as reported by the `Copier` instances themselves. */
  get copied(): number {
    return this.#copied;
  }

  get fenced(): number {
    return this.fencings.length;
  }

  /**
   * The total number of times that input records were processed again. In a real application, each repeat would
   * duplicate a side effect, such as charging a card.
   */
  get reprocessedCount(): number {
    return this.#reprocessedCount;
  }

  sample(): CopierSample {
    return { copied: this.#copied, lag: this.progress.lag };
  }

  /** Lists the processes that have not ended, and the latest one if it has crashed. */
  describeMembers(): readonly MemberReading[] {
    return this.#processes
      .filter((each) => !each.isEnded || (each.hasCrashed && each === this.#processes.at(-1)))
      .map(({ name, hasCrashed, isFrozen }) => ({
        name,
        state: hasCrashed ? 'crashed' : isFrozen ? 'frozen' : 'running',
      }));
  }

  /** The latest process reads every partition. */
  describeOwnership(): Pick<PartitionReading, 'owner'> {
    return { owner: this.describeMembers().at(-1)?.name ?? null };
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }

  startProcess(): string {
    this.#number += 1;
    const name = `${this.plan.name}-${this.#number}`;
    let firstReadMs = Infinity;
    const process: Copier = new Copier({
      ...this.#options,
      name,
      traces: this.traces,
      copied: (count) => (this.#copied += count),
      beganTurn: (partition) => {
        firstReadMs = Math.min(firstReadMs, this.#nowMs);
        this.progress.beginTurn(partition, this.#nowMs);
      },
      finishedTurn: (partition, nextOffset) => this.progress.finishTurn(partition, nextOffset, this.#nowMs),
      observed: (incident) => {
        this.#observe(incident, process);
        if (incident === 'fenced') this.#onFenced(process, firstReadMs);
      },
      worked: (partition, offsets) => {
        for (const offset of offsets) {
          const record = `${partition} ${offset}`;
          if (this.#processedInputs.has(record)) {
            this.#reprocessedCount += 1;
            this.lastRepeatMs = this.#nowMs;
            this.traces.of(partition).repeat(offset);
          }
          this.#processedInputs.add(record);
        }
      },
    });
    if (this.activeProcess !== null) this.#addIncident('secondProcess');
    this.#setDowntime(null);
    this.#processes.push(process);
    process.start();
    return name;
  }

  #observe(incident: Parameters<CopierOptions['observed']>[0], process: Copier): void {
    const others = this.#processes.filter((each) => each !== process && !each.isEnded);
    const hasOther = others.some(({ isFrozen }) => !isFrozen);
    if (incident === 'thaw') {
      if (hasOther) this.#addIncident('zombie');
      this.#setDowntime(null);
      return;
    }
    this.#addIncident(incident);
    if (incident !== 'writeFailed' && !hasOther) this.#setDowntime(downtimeStates[incident]);
  }

  #addIncident(kind: CopierIncident): void {
    if (this.incidents.at(-1)?.kind !== kind) this.incidents.push({ kind, atMs: this.#nowMs });
  }

  #setDowntime(state: CopierDowntime['state'] | null): void {
    const last = this.downtimes.at(-1);
    if (last !== undefined) last.toMs = Math.min(last.toMs, this.#nowMs);
    if (state !== null) this.downtimes.push({ state, fromMs: this.#nowMs, toMs: Infinity });
  }

  /**
   * Records a fenced process. If `beginDrain` has been called and no other process is left, starts a
   * replacement, unless `stop` has been called. The last process can be fenced if its transaction timed out while it
   * was frozen.
   */
  #onFenced(process: Copier, firstReadMs: number): void {
    this.fencings.push({ fromMs: firstReadMs, toMs: this.#nowMs });
    const isLast = this.#processes.every((each) => each === process || each.isEnded);
    if (isLast && this.#isDraining && !this.#isStopped) this.startProcess();
  }

  /**
   * Starts a replacement `Copier`. In exactly-once mode, the new copier fences the old ones. The other modes have no
   * fencing, so the old copiers are stopped first. Frozen copiers are not stopped, and can resume later as zombies.
   */
  async restart(): Promise<void> {
    if (this.plan.mode !== 'exactly-once') {
      await Promise.all(this.#processes.filter((each) => !each.isFrozen).map((each) => each.stop()));
    }
    if (!this.#isStopped) this.startProcess();
  }

  /** The newest `Copier` that has not ended and is not paused by `freeze`, or null. */
  get activeProcess(): Copier | null {
    return this.#processes.findLast((each) => !each.isEnded && !each.isFrozen) ?? null;
  }

  get frozen(): Copier | null {
    return this.#processes.find((each) => each.isFrozen) ?? null;
  }

  /**
   * Starts the final phase, in which the rest of the input topic is copied. Resumes any frozen process. Also starts a
   * new process if all the others have ended.
   */
  beginDrain(): void {
    this.#isDraining = true;
    for (const process of this.#processes) process.thaw();
    if (this.activeProcess === null) this.startProcess();
    this.activeProcess?.beginDrain();
  }

  get isDrained(): boolean {
    return this.activeProcess?.isDrained === true;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.progress.pauses.stop(this.#nowMs);
    await Promise.all(this.#processes.map((process) => process.stop()));
  }

  /**
   * Reads the input and output topics with isolation.level=read_committed, and counts the copies of each input record.
   */
  async countCopies(client: ClusterClient, clock: Clock): Promise<void> {
    const { from, to } = this.#options;
    const found = new Map<string, number[]>();
    for await (const { text, offset } of readCommitted(client, clock, to)) {
      // Count only copies of this copier's input topic. Another copier may write to the same output topic.
      const origin = text.startsWith(`copy of ${from} `) ? parseSourcePartitionAndOffset(text) : null;
      if (origin !== null) found.set(origin, [...(found.get(origin) ?? []), offset]);
    }
    const inputs: InputRecordWithOutputOffsets[] = [];
    let hasUncountedInput = false;
    for await (const { text, partition, offset } of readCommitted(client, clock, from)) {
      // Count only the records of the drill's producers and copiers. Other clients, such as the user's program, may
      // have written to the topic after this copier stopped.
      if (parseRecordIdPrefix(text) === null && parseSourcePartitionAndOffset(text) === null) hasUncountedInput = true;
      else inputs.push({ partition, offset, copies: found.get(`${partition} ${offset}`) ?? [] });
    }
    this.copiesByInput = inputs;
    const copies = inputs.reduce((sum, input) => sum + input.copies.length, 0);
    const lost = inputs.filter((input) => input.copies.length === 0).length;
    const duplicated = copies - (inputs.length - lost);
    const orUnknown = (count: number): number | null => (count === 0 && hasUncountedInput ? null : count);
    this.count = { copies: orUnknown(copies), lost: orUnknown(lost), duplicated: orUnknown(duplicated) };
  }
}

/** Yields the committed records of a topic, each with the start of its value. Throws if a partition cannot be read. */
async function* readCommitted(client: ClusterClient, clock: Clock, topic: string) {
  await client.refresh([topic]);
  const reader = new RecordReader(client, clock);
  let positions = [...(client.topic(topic)?.partitions.keys() ?? [])].map((partition) => ({ partition, offset: 0 }));
  for (let atEnd = false; !atEnd;) {
    const page = await reader.read({
      topic,
      positions,
      until: [],
      isolation: 'read_committed',
      limit: readLimit,
      scanMax,
      waitMs: 0,
      control: false,
      previewBytes: valueBytes,
    });
    const [problem] = page.problems;
    if (problem !== undefined) throw new Error(`${topic}-${problem.partition} could not be read: ${problem.message}`);
    for (const { value, partition, offset } of page.messages) {
      yield { text: Buffer.from(value ?? '', 'base64').toString('utf8'), partition, offset };
    }
    positions = [...page.positions];
    ({ atEnd } = page);
  }
}
