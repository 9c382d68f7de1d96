// Writes generated messages to topics, with at most one generator per topic. This page asks the backend to write one
// batch at a time, so writing stops when the page closes. The backend sets the pace by delaying its responses, because
// browsers throttle timers in hidden tabs.

import type { FactsOf } from '../../main/contract/bindings.ts';
import type { PageTransport } from '../engine/page-transport.ts';
import type { InputOf, ErrorResponse } from '../../main/contract/contract.ts';
import { type GeneratedMessageBatch, runMessageGenerator } from '../../main/serde/generator/generation-run.ts';
import { toDisplayableError } from '../engine/engine-link.ts';
import { endsJob } from '../../main/contract/previewed.ts';

export type MessageGeneratorOptions = {
  readonly topic: string;
  readonly plan: InputOf<'messages.generate'>['plan'];
  /** The cluster and the topic on which the run began. */
  readonly previewed: FactsOf<'messages.generate'>;
  readonly perSecond: number;
  /** Duration of the run, or null to run until stopped. */
  readonly forMs: number | null;
};

const rateWindowMs = 5000;

export class MessageGeneratorRun {
  readonly choices: MessageGeneratorOptions;
  written = $state(0);
  failed = $state(0);
  /** Error message of the latest failure. It is cleared by the next successful batch. */
  problem = $state<string | null>(null);
  /** The measured records per second over the last `rateWindowMs`, or null until there are two samples. */
  perSecond = $state<number | null>(null);
  isRunning = $state(true);
  tookMs = $state(0);
  readonly #bridge: PageTransport;
  #begun = 0;
  #samples: { readonly atMs: number; readonly written: number }[] = [];

  constructor(bridge: PageTransport, choices: MessageGeneratorOptions) {
    this.#bridge = bridge;
    this.choices = choices;
  }

  stop(): void {
    this.isRunning = false;
  }

  /**
   * Writes the first generated message immediately. If the request fails, the caller finds out before `run` starts
   * writing the rest.
   */
  async begin(): Promise<void> {
    await this.#writeBatch({ from: 0, count: 1, atLeastMs: 0 });
    this.#begun = 1;
  }

  async run(): Promise<void> {
    const { perSecond, forMs } = this.choices;
    this.#samples = [{ atMs: performance.now(), written: this.written }];
    await runMessageGenerator(
      { perSecond, forMs, total: null, from: this.#begun },
      {
        nowMs: () => performance.now(),
        pause: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
        isRunning: () => this.isRunning,
        produceBatch: (batch) => this.#writeBatch(batch),
        onBatchFailed: ({ count }, error) => this.#recordFailure(count, toDisplayableError(error)),
        onBatchSettled: (tookMs) => {
          this.tookMs = tookMs;
          this.#measure();
        },
      },
    );
    this.isRunning = false;
  }

  async #writeBatch(batch: GeneratedMessageBatch): Promise<void> {
    const { topic, plan, previewed } = this.choices;
    const response = await this.#bridge.request('messages.generate', { topic, plan, previewed, ...batch });
    this.written += response.written;
    this.failed += response.failed;
    this.problem = response.problem ?? (response.written === 0 ? this.problem : null);
  }

  #recordFailure(count: number, { code, message }: ErrorResponse): void {
    this.failed += count;
    this.problem = message;
    if (endsJob(code)) this.stop();
  }

  #measure(): void {
    const atMs = performance.now();
    this.#samples.push({ atMs, written: this.written });
    this.#samples = this.#samples.filter((sample) => atMs - sample.atMs <= rateWindowMs);
    const [first] = this.#samples;
    if (first !== undefined && atMs > first.atMs) {
      this.perSecond = ((this.written - first.written) / (atMs - first.atMs)) * 1000;
    }
  }
}

export class MessageGeneratorManager {
  runs = $state.raw<readonly MessageGeneratorRun[]>([]);
  readonly #bridge: PageTransport;

  constructor(bridge: PageTransport) {
    this.#bridge = bridge;
  }

  /**
   * Starts generating messages for a topic, replacing any existing generator for that topic. Throws if the request for
   * the first message fails.
   */
  async start(choices: MessageGeneratorOptions): Promise<void> {
    const run = new MessageGeneratorRun(this.#bridge, choices);
    await run.begin();
    for (const other of this.runs) if (other.choices.topic === choices.topic) this.remove(other);
    this.runs = [...this.runs, run];
    void run.run();
  }

  remove(run: MessageGeneratorRun): void {
    run.stop();
    this.runs = this.runs.filter((each) => each !== run);
  }

  end(): void {
    for (const run of this.runs) run.stop();
  }
}
