// Runs the clients of one library in a process, and collects the outcomes that they report.
//
// The producers are those of ../results/writers.ts. There are three more kinds of argument:
// - `READER,TOPIC` starts a consumer, which prints `READ CLIENT_ID NUMBER GROUP PARTITION OFFSET TIME_MS` for each record.
// - `TRANSACTION,TOPIC` writes one record in a transaction that it never ends, and prints `OPENED`.
// - `COPIER,FROM,TO` copies records exactly once. It takes no settings, and only Java has it.

import { spawn } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Library, Write } from '../results/writers.ts';
import type { Settings } from './scenarios.ts';

export type Read = {
  readonly value: string;
  readonly groupId: string;
  readonly partition: number;
  readonly offset: number;
  readonly atMs: number;
};

/** Formats Java's settings as the fields of an argument, with librdkafka's equivalents where it has other names. */
export function formatSettings(library: Library, settings: Settings): string {
  const fields = Object.entries(settings).flatMap(([name, value]) => {
    if (library.name === 'java') return `${name}=${value}`;
    if (name === 'buffer.memory') return `queue.buffering.max.kbytes=${Number(value) / 1024}`;
    if (name === 'metadata.max.age.ms') return `topic.metadata.refresh.interval.ms=${value}`;
    return [`${name}=${value}`, ...(name === 'request.timeout.ms' ? [`socket.timeout.ms=${value}`] : [])];
  });
  return fields.join();
}

export class ClientProcess {
  readonly writes: Write[] = [];
  readonly reads: Read[] = [];
  openedCount = 0;
  readonly #child;
  readonly #timers: NodeJS.Timeout[] = [];
  #sentCount = 0;
  #problem: string | null = null;

  constructor({ name, command: [program, ...options] }: Library, args: readonly string[], logFile: string) {
    this.#child = spawn(program, [...options, ...args]);
    this.#child.stderr.pipe(createWriteStream(logFile, { flags: 'a' }));
    this.#child.stdin.on('error', () => undefined);
    this.#child.on('error', (error) => (this.#problem = `${name} did not start: ${error.message}`));
    this.#child.on('close', () => (this.#problem ??= `${name} exited: see ${logFile}`));
    createInterface(this.#child.stdout).on('line', (line) => {
      const [tag, clientId, number, ...fields] = line.split(' ');
      const value = `${clientId} ${number}`;
      if (tag === 'OPENED') this.openedCount += 1;
      if (tag === 'WRITE') {
        const [sentMs, doneMs, outcome = ''] = fields;
        this.writes.push({ value, sentMs: Number(sentMs), doneMs: Number(doneMs), outcome });
      }
      if (tag === 'READ') {
        const [groupId = '', partition, offset, atMs] = fields;
        this.reads.push({ value, groupId, partition: Number(partition), offset: Number(offset), atMs: Number(atMs) });
      }
    });
  }

  get isDrained(): boolean {
    return this.writes.length === this.#sentCount;
  }

  get hasReadLastWrites(): boolean {
    const lastByClient = new Map(this.writes.map(({ value }) => [value.split(' ')[0], value]));
    return [...lastByClient.values()].every((last) => this.reads.some(({ value }) => value === last));
  }

  /** Throws if the process has ended by itself, because its counts would be incomplete. */
  check(): void {
    if (this.#problem !== null && !this.#child.killed) throw new Error(this.#problem);
  }

  /** Each producer starts at a random phase, so that a fault does not catch them all at the same point of a request. */
  startProducer(clientId: string, rate: number): void {
    const start = () => {
      const startMs = performance.now();
      let count = 0;
      // A busy machine delays the timer, so each call sends all the records that are due.
      const sendDue = () => {
        const dueCount = Math.round(((performance.now() - startMs) * rate) / 1000);
        for (; count < dueCount; count++) this.#child.stdin.write(`${clientId} ${++this.#sentCount}\n`);
      };
      this.#timers.push(setInterval(sendDue, 1000 / rate));
    };
    this.#timers.push(setTimeout(start, (Math.random() * 1000) / rate));
  }

  stopProducers(): void {
    for (const timer of this.#timers) clearInterval(timer);
  }

  kill(): void {
    this.stopProducers();
    this.#child.kill('SIGKILL');
  }
}
