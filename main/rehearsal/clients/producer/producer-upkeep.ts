// What a producer asks the cluster for itself, not for its records: who leads, and its producer id. Whatever fails is asked
// again after a backoff, for as long as the producer lives.

import type { ClusterClient } from '../../../cluster/client/cluster-client.ts';
import type { Clock, Random } from '../../../runtime/runtime.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { initProducerIdApi } from '../../../wire/protocol/messages/init-producer-id.ts';
import type { ProducerSettings } from '../producer-presets.ts';
import { retryBackoffMs } from './retry-backoff.ts';

export type ProducerUpkeepOptions = {
  readonly clock: Clock;
  readonly random: Random;
  readonly client: ClusterClient;
  readonly settings: ProducerSettings;
  readonly topics: () => readonly string[];
  readonly onRefreshed: () => void;
  /** Something was answered, or may be asked again, at this time. */
  readonly wakeAt: (atMs: number) => void;
};

const metadataMaxAgeMs = 300_000;
const producerEpochMax = 32_767;

export class ProducerUpkeep {
  readonly #options: ProducerUpkeepOptions;
  #producerId = -1;
  #producerEpoch = -1;
  #isInitializing = false;
  #isRefreshing = false;
  #isStale = false;
  #refreshedMs = 0;
  /** Refreshes in a row that failed or told nothing new. */
  #fruitlessRefreshes = 0;
  #nextMs = 0;

  constructor(options: ProducerUpkeepOptions) {
    this.#options = options;
  }

  /** −1: none yet, or none wanted. */
  get producerId(): number {
    return this.#producerId;
  }

  get producerEpoch(): number {
    return this.#producerEpoch;
  }

  /** Batches can be given their sequence, if they need one. */
  get isReady(): boolean {
    return !this.#options.settings.enableIdempotence || this.#producerId >= 0;
  }

  /** Idempotent producers raise their epoch themselves (KIP-360). */
  raiseEpoch(): void {
    // Beyond the last epoch a new producer id would be needed; a workload never gets there.
    this.#producerEpoch = Math.min(this.#producerEpoch + 1, producerEpochMax);
  }

  /** The metadata names somebody who does not lead, or nobody. */
  noteStale(): void {
    this.#isStale = true;
  }

  /** The metadata was read just now. */
  noteFresh(): void {
    this.#isStale = false;
    this.#refreshedMs = this.#options.clock.monotonicMs();
  }

  get isStale(): boolean {
    return this.#isStale;
  }

  /** When the next question may be asked. */
  get nextMs(): number {
    return this.#nextMs;
  }

  /** Asks for what is missing, unless the last try was just now. */
  run(nowMs: number): void {
    if (nowMs < this.#nextMs) return;
    if (!this.isReady && !this.#isInitializing) void this.#initProducerId();
    if ((this.#isStale || nowMs - this.#refreshedMs > metadataMaxAgeMs) && !this.#isRefreshing) void this.#refresh();
  }

  async #initProducerId(): Promise<void> {
    const { client, settings } = this.#options;
    this.#isInitializing = true;
    try {
      const body = { transactionalId: null, transactionTimeoutMs: 0x7fffffff };
      const answer = await client.sendToAny(initProducerIdApi, body);
      if (answer.errorCode === ErrorCode.NONE) {
        this.#producerId = answer.producerId;
        this.#producerEpoch = answer.producerEpoch;
      }
    } catch {
      // No broker answers just now: the records wait, and the next try comes after the backoff.
    }
    this.#isInitializing = false;
    this.#answered(this.#producerId >= 0, settings.retryBackoffMs);
  }

  async #refresh(): Promise<void> {
    const { random, client, settings, topics, onRefreshed } = this.#options;
    this.#isRefreshing = true;
    let isDone = false;
    this.#fruitlessRefreshes += 1;
    try {
      const isNews = await client.refresh(topics());
      // What is asked for again because it grew old begins anew.
      if (isNews || !this.#isStale) this.#fruitlessRefreshes = 0;
      this.noteFresh();
      isDone = true;
      onRefreshed();
    } catch {
      // As above.
    }
    this.#isRefreshing = false;
    // Metadata may still name the old leader: asked again after the backoff, later each time (KIP-580).
    this.#answered(isDone, retryBackoffMs(settings, Math.max(this.#fruitlessRefreshes, 1), random));
  }

  #answered(isDone: boolean, backoffMs: number): void {
    const nowMs = this.#options.clock.monotonicMs();
    this.#nextMs = nowMs + backoffMs;
    this.#options.wakeAt(isDone ? nowMs : this.#nextMs);
  }
}
