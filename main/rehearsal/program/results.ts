// Collects a program's results, either by reading its output topic with read_committed or by running a command that
// prints the ids of all results.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { compileValue, type FilterScope } from '../../cluster/messages/filter-expression.ts';
import { MessageReader } from '../../cluster/messages/message-reader.ts';
import { recordScope } from '../../cluster/messages/record-scope.ts';
import type { RawMessageView, Position } from '../../contract/endpoints/messages.ts';
import type { Program, Programs } from '../../runtime/programs.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ProgramPlan } from './program-plan.ts';

export type ProgramResult = {
  /** The result's partition in the output topic, or −1 for a result outside Kafka. */
  readonly partition: number;
  readonly offset: number;
  /** The wall-clock time at which the leader appended the result, or at which the check command first listed it. */
  readonly atMs: number;
  /** The id of the producer that wrote the result, or −1 if the producer is not idempotent. */
  readonly producerId: number;
};

export type ProgramResults = {
  /** The results in order of appearance, by input record id. */
  readonly copies: ReadonlyMap<string, readonly ProgramResult[]>;
  /** The number of results that match no input record. */
  readonly foreign: number;
  /** Fetches new results. */
  poll(): Promise<void>;
};

type IsKnown = (id: string) => boolean;

const readOptions = {
  until: [],
  isolation: 'read_committed',
  limit: 1000,
  scanMax: 20_000,
  waitMs: 0,
  control: false,
  /** Read whole values, because the id may be anywhere in them. */
  previewBytes: Infinity,
} as const;

export class TopicResults implements ProgramResults {
  readonly copies = new Map<string, ProgramResult[]>();
  foreign = 0;
  readonly #reader: MessageReader;
  readonly #client: ClusterClient;
  readonly #topic: string;
  readonly #idOf: (scope: FilterScope) => unknown;
  readonly #isKnown: IsKnown;
  #positions: readonly Position[] | null = null;

  /** Throws FilterError if `match` is not a valid expression. */
  constructor(client: ClusterClient, clock: Clock, topic: string, match: string | null, isKnown: IsKnown) {
    this.#client = client;
    this.#reader = new MessageReader(client, clock);
    this.#topic = topic;
    this.#idOf = compileValue(match ?? 'key');
    this.#isKnown = isKnown;
  }

  async poll(): Promise<void> {
    if (this.#positions === null) {
      await this.#client.refresh([this.#topic]);
      const partitions = this.#client.topic(this.#topic)?.partitions ?? [];
      this.#positions = partitions.map((_, partition) => ({ partition, offset: 0 }));
    }
    const answer = await this.#reader.read({ ...readOptions, topic: this.#topic, positions: this.#positions });
    this.#positions = answer.positions;
    for (const message of answer.messages) this.#note(message);
  }

  #note(message: RawMessageView): void {
    const { partition, offset, timestamp, batch } = message;
    const id = this.#idIn(message);
    if (id === null || !this.#isKnown(id)) {
      this.foreign += 1;
      return;
    }
    add(this.copies, id, { partition, offset, atMs: Number(timestamp), producerId: batch.producerId });
  }

  #idIn({ partition, offset, timestamp, sequence, key, value, headers }: RawMessageView): string | null {
    const bytes = (text: string | null): Buffer | null => (text === null ? null : Buffer.from(text, 'base64'));
    const record = {
      offset,
      timestamp: Number(timestamp),
      exactTimestamp: timestamp,
      sequence,
      key: bytes(key),
      value: bytes(value),
      headers: headers.map((header) => ({ key: header.key, value: bytes(header.value) })),
      sizeInBytes: 0,
    };
    try {
      const id = this.#idOf(recordScope(partition, record));
      return typeof id === 'string' || typeof id === 'number' ? String(id) : null;
    } catch {
      // A record without the requested field is not one of the program's results.
      return null;
    }
  }
}

export class CommandResults implements ProgramResults {
  readonly copies = new Map<string, ProgramResult[]>();
  foreign = 0;
  readonly #clock: Clock;
  readonly #programs: Programs;
  readonly #plan: Pick<ProgramPlan, 'env' | 'directory'>;
  readonly #command: readonly string[];
  readonly #isKnown: IsKnown;
  #nextMs = 0;

  constructor(
    clock: Clock,
    programs: Programs,
    plan: Pick<ProgramPlan, 'env' | 'directory'>,
    command: readonly string[],
    isKnown: IsKnown,
  ) {
    this.#clock = clock;
    this.#programs = programs;
    this.#plan = plan;
    this.#command = command;
    this.#isKnown = isKnown;
  }

  async poll(): Promise<void> {
    if (this.#clock.monotonicMs() < this.#nextMs) return;
    const ids = await this.#run();
    this.#nextMs = this.#clock.monotonicMs() + checkEveryMs;
    const counts = new Map<string, number>();
    for (const id of ids) counts.set(id, (counts.get(id) ?? 0) + 1);
    this.foreign = 0;
    for (const [id, count] of counts) {
      if (!this.#isKnown(id)) {
        this.foreign += count;
        continue;
      }
      const atMs = this.#clock.wallMs();
      for (let known = this.copies.get(id)?.length ?? 0; known < count; known++) {
        add(this.copies, id, { partition: -1, offset: -1, atMs, producerId: -1 });
      }
    }
  }

  #run(): Promise<readonly string[]> {
    const { env, directory } = this.#plan;
    const program: Program = this.#programs.start({ command: this.#command, env, directory });
    const ids: string[] = [];
    program.onLine((line) => ids.push(...line.split(/[\s,]+/).filter((word) => word !== '')));
    return new Promise((resolve, reject) => {
      const timer = this.#clock.at(this.#clock.monotonicMs() + checkMsMax, () => program.signal('SIGKILL'));
      program.onExit(({ code, problem }) => {
        timer.cancel();
        if (code === 0) resolve(ids);
        else reject(new Error(`the check ended with ${problem ?? `exit code ${code ?? 'none'}`}`));
      });
    });
  }
}

const checkEveryMs = 400;
const checkMsMax = 15_000;

function add(copies: Map<string, ProgramResult[]>, id: string, copy: ProgramResult): void {
  const known = copies.get(id);
  if (known === undefined) copies.set(id, [copy]);
  else known.push(copy);
}
