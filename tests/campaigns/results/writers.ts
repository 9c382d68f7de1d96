// Drives the producers of one client library, which run in a process of their own, and collects their outcomes.
//
// All three programs take one argument per producer, `CLIENT_ID,TOPIC,ACKS,TIMEOUTS`, after the bootstrap servers. For
// each input line `CLIENT_ID NUMBER` they send that text as a record, and later print
// `WRITE CLIENT_ID NUMBER SENT_MS DONE_MS OUTCOME PARTITION`. They exit when their input ends. They also accept settings
// as further fields of an argument, in the form `NAME=VALUE`. KafkaJS reads only `client.id` from those.

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

export type Library = { readonly name: string; readonly command: readonly [string, ...string[]] };

export type Writer = {
  readonly clientId: string;
  readonly acks: '1' | 'all';
  readonly timeouts: 'short' | 'default';
  /** An idle writer stops just before the failure. A bystander writes to a topic that the failed broker does not have. */
  readonly role: 'steady' | 'occasional' | 'idle' | 'bystander';
};

export type Write = {
  readonly value: string;
  readonly sentMs: number;
  readonly doneMs: number;
  /** `rejected` is an error from a broker. `abandoned` is the client's own timeout or a lost connection. */
  readonly outcome: string;
};

export const sourcePath = (file: string): string => fileURLToPath(new URL(file, import.meta.url));
export const kafkaJs: Library = { name: 'kafkajs', command: [process.execPath, sourcePath('kafkajs-writers.mjs')] };

export const topicOf = ({ role }: Writer): string => (role === 'bystander' ? 'elsewhere' : 'orders');
const steadyIntervalMs = 100;
const occasionalIntervalMs = 2500;

function listWriters(library: string): readonly Writer[] {
  const writer = (acks: Writer['acks'], role: Writer['role'], timeouts: Writer['timeouts']): Writer => ({
    clientId: `${library}-acks-${acks}-${role}-${timeouts}`,
    acks,
    role,
    timeouts,
  });
  const affected = (['1', 'all'] as const).flatMap((acks) =>
    (['steady', 'occasional'] as const).flatMap((role) => [writer(acks, role, 'short'), writer(acks, role, 'default')]),
  );
  return [...affected, writer('all', 'idle', 'default'), writer('all', 'bystander', 'default')];
}

export class WriterProcess {
  readonly writers: readonly Writer[];
  readonly #child;
  readonly #writes = new Map<string, Write[]>();
  readonly #sentCounts = new Map<string, number>();
  readonly #timers = new Map<Writer, NodeJS.Timeout>();
  #problem: string | null = null;

  constructor({ name, command: [program, ...args] }: Library, bootstrap: string) {
    this.writers = listWriters(name);
    const specs = this.writers.map((each) => [each.clientId, topicOf(each), each.acks, each.timeouts].join());
    this.#child = spawn(program, [...args, bootstrap, ...specs]);
    let output = '';
    this.#child.stderr.on('data', (chunk) => (output = (output + String(chunk)).slice(-2000)));
    this.#child.stdin.on('error', () => undefined);
    this.#child.on('error', (error) => (this.#problem = `${name} did not start: ${error.message}`));
    this.#child.on('close', () => (this.#problem ??= `${name} exited: ${output}`));
    createInterface(this.#child.stdout).on('line', (line) => {
      const [tag, clientId = '', number, sentMs, doneMs, outcome = ''] = line.split(' ');
      if (tag !== 'WRITE') return;
      const write = { value: `${clientId} ${number}`, sentMs: Number(sentMs), doneMs: Number(doneMs), outcome };
      this.#writes.get(clientId)?.push(write);
    });
    for (const writer of this.writers) {
      this.#writes.set(writer.clientId, []);
      this.#send(writer);
    }
  }

  start(): void {
    for (const writer of this.writers) {
      const intervalMs = writer.role === 'occasional' ? occasionalIntervalMs : steadyIntervalMs;
      this.#timers.set(
        writer,
        setInterval(() => this.#send(writer), intervalMs),
      );
    }
  }

  /** Stops the writers with this role, or all of them. */
  stop(role?: Writer['role']): void {
    for (const [writer, timer] of this.#timers) if (writer.role === (role ?? writer.role)) clearInterval(timer);
  }

  /** Whether every write of the writers with this role, or of all writers, has its outcome. */
  isDrained(role?: Writer['role']): boolean {
    return this.writers
      .filter((writer) => writer.role === (role ?? writer.role))
      .every((writer) => this.writesOf(writer).length === this.#sentCounts.get(writer.clientId));
  }

  /** Throws if the process has ended, because its counts would be incomplete. */
  writesOf({ clientId }: Writer): readonly Write[] {
    if (this.#problem !== null) throw new Error(this.#problem);
    return this.#writes.get(clientId) ?? [];
  }

  close(): void {
    this.stop();
    this.#child.kill('SIGKILL');
  }

  #send({ clientId }: Writer): void {
    const number = (this.#sentCounts.get(clientId) ?? 0) + 1;
    this.#sentCounts.set(clientId, number);
    this.#child.stdin.write(`${clientId} ${number}\n`);
  }
}
