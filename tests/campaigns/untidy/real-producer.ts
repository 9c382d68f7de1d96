// Runs one producer of the untidy world in a process of its own, and collects the outcome of each of its records.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import type { Write } from '../../simulation/statements/writers.ts';
import { findNextIntervalMs, type UntidyProducer } from '../../support/untidy-world.ts';
import type { Library } from '../results/writers.ts';

export class RealProducer {
  readonly plan: UntidyProducer;
  readonly writes: Write[] = [];
  exitedMs = Infinity;
  #errorOutput = '';
  #sentCount = 0;
  #isSending = true;
  readonly #child;

  constructor(plan: UntidyProducer, { command: [program, ...args] }: Library, bootstrap: string) {
    const { application, clientId, topic, acks, hasShortTimeouts } = plan;
    const spec = [
      application,
      topic,
      acks === -1 ? 'all' : acks,
      hasShortTimeouts ? 'short' : 'default',
      `client.id=${clientId}`,
    ];
    this.plan = plan;
    this.#child = spawn(program, [...args, bootstrap, spec.join()], { stdio: ['pipe', 'pipe', 'pipe'] });
    this.#child.stderr.on(
      'data',
      (chunk: Buffer) => (this.#errorOutput = (this.#errorOutput + chunk.toString()).slice(-2000)),
    );
    this.#child.stdin.on('error', () => undefined);
    this.#child.on('close', () => (this.exitedMs = Date.now()));
    createInterface(this.#child.stdout).on('line', (line) => {
      const [tag, name, number, sentMs, doneMs, outcome, partition] = line.split(' ');
      if (tag !== 'WRITE') return;
      this.writes.push({
        id: `${name} ${number}`,
        sentMs: Number(sentMs),
        doneMs: Number(doneMs),
        outcome: outcome as Write['outcome'],
        partition: Number(partition) >= 0 ? Number(partition) : null,
      });
    });
  }

  /** Writes until `stop` is called or the script's run is over. It then waits for its records, and exits. */
  async run(seed: number): Promise<void> {
    const { application, rhythm, intervalMs, script } = this.plan;
    const random = seededRandom(application, seed);
    this.#send();
    await this.#drain();
    const endMs = Date.now() + (script?.runMs ?? Infinity);
    while (this.#isSending && this.#isRunning() && Date.now() < endMs) {
      await sleep(findNextIntervalMs(rhythm, intervalMs, this.#sentCount, random.next()));
      this.#send();
    }
    await this.#drain();
    this.#child.stdin.end();
    if (this.#isRunning()) await once(this.#child, 'close');
  }

  /** Throws with the end of the process's error output if it exited before its first record. */
  requireStarted(): void {
    if (this.writes.length === 0 && !this.#isRunning())
      throw new Error(`The producer ${this.plan.application} exited before its first record:\n${this.#errorOutput}`);
  }

  stop(): void {
    this.#isSending = false;
  }

  kill(): void {
    this.#child.kill('SIGKILL');
  }

  #isRunning(): boolean {
    return this.exitedMs === Infinity;
  }

  #send(): void {
    this.#child.stdin.write(`${this.plan.application} ${++this.#sentCount}\n`);
  }

  async #drain(): Promise<void> {
    while (this.writes.length < this.#sentCount && this.#isRunning()) await sleep(20);
  }
}
