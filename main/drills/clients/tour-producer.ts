// The producer that the tour adds to the demo. It is the drills' Java-like client, and writes the demo's orders to one
// partition at a steady rate.

import { tourClientId, tourPartition } from '../../contract/tour.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Runtime, Timer } from '../../runtime/runtime.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import { BatchingProducer } from './client-producer.ts';
import { buildDemoOrder } from './demo-names.ts';
import { kafkaDefaults } from './producer-presets.ts';

type TourProducerOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'network'>;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly topic: string;
  readonly acks: 1 | 'all';
};

const sendIntervalMs = 25;
const firstWriteMsMax = 30_000;

export class TourProducer {
  readonly #options: TourProducerOptions;
  readonly #producer: BatchingProducer;
  #timer: Timer | null = null;
  #sentCount = 0;
  #isStopped = false;
  #onSettled: () => void = () => undefined;

  constructor(options: TourProducerOptions) {
    this.#options = options;
    const { runtime, bootstrap, acks } = options;
    const settings = { ...kafkaDefaults, acks, enableIdempotence: acks === 'all' };
    this.#producer = new BatchingProducer({ runtime, bootstrap, clientId: tourClientId, settings });
  }

  /** Resolves after the first acknowledged write, and throws if there is none. */
  async start(): Promise<void> {
    const { runtime, topic } = this.#options;
    await this.#producer.start([topic]);
    if (this.#isStopped) return this.#producer.abort();
    const settled = new Promise<void>((resolve) => (this.#onSettled = resolve));
    this.#send();
    await waitAtMost(runtime.clock, firstWriteMsMax, settled);
    if (this.#producer.counters.acknowledged === 0 && !this.#isStopped)
      throw new Error(`the tour’s producer could not write to ${topic}`);
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#producer.abort();
  }

  #send(): void {
    const {
      runtime: { clock },
      topic,
    } = this.#options;
    const { key, value } = buildDemoOrder(++this.#sentCount, clock.wallMs());
    const encoder = new TextEncoder();
    const record = { topic, partition: tourPartition, key: encoder.encode(key), value: encoder.encode(value) };
    this.#producer.send(record, this.#onSettled);
    this.#timer = clock.at(clock.monotonicMs() + sendIntervalMs, () => this.#send());
  }
}
