// Writes numbered records to the program's input topic in small bursts, rotating through the partitions, so that the
// program always has records both in progress and waiting.

import type { Runtime, Timer } from '../../runtime/runtime.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import { ClientProducer } from '../clients/client-producer.ts';
import { findProducerPreset } from '../clients/producer-presets.ts';
import { fillPlaceholders } from './program-plan.ts';

export type InputRecord = {
  readonly id: string;
  readonly number: number;
  readonly partition: number;
  /** Wall-clock time, comparable with the timestamps of results. */
  readonly sentMs: number;
  /** Null until the record is acknowledged. */
  offset: number | null;
};

export type RecordFeedOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'network'>;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly topic: string;
  readonly record: string;
  /** Returns the number of records that have a result. */
  readonly handled: () => number;
};

/** The client id that the probe itself uses. It is exempt from faults (see core/own-clients.ts). */
export const probeClientId = 'highwater-ui-probe';

const everyMs = 120;
const burst = 3;
/** The feed slows down when the program's backlog exceeds both this many records and one second of its throughput. */
const waitingMin = 6;
const slowEveryMs = 1000;
const ticksPerSecond = Math.round(1000 / everyMs);
/** Compression is off because not every client supports every codec. */
const own = { requestTimeoutMs: 1500, deliveryTimeoutMs: 30_000, lingerMs: 0, compressionType: 'none' } as const;

export class RecordFeed {
  readonly #options: RecordFeedOptions;
  readonly #producer: ClientProducer;
  /** The records by id, in write order. */
  readonly records = new Map<string, InputRecord>();
  #timer: Timer | null = null;
  #turn = 0;
  /** The number of processed input records at each timer tick of the last second. */
  readonly #handled: number[] = [];

  constructor(options: RecordFeedOptions) {
    this.#options = options;
    const { runtime, bootstrap } = options;
    const base = findProducerPreset('durable')?.settings;
    if (base === undefined) throw new Error('there is no preset "durable"');
    const settings = { ...base, ...own };
    this.#producer = new ClientProducer({ runtime, bootstrap, clientId: probeClientId, settings });
  }

  async open(): Promise<void> {
    await this.#producer.start([this.#options.topic]);
  }

  get partitionCount(): number {
    return this.#producer.partitionCount(this.#options.topic);
  }

  flow(): void {
    if (this.#timer !== null) return;
    const { clock } = this.#options.runtime;
    const next = (): void => {
      this.#write(this.#turn++ % Math.max(1, this.partitionCount));
      const isBehind = this.#isBehind();
      this.#timer = clock.at(clock.monotonicMs() + (isBehind ? slowEveryMs : everyMs), next);
    };
    next();
  }

  /** Stops writing and resolves when every record is acknowledged or has failed. */
  async pause(): Promise<void> {
    this.#timer?.cancel();
    this.#timer = null;
    await this.#producer.flush();
  }

  async close(): Promise<void> {
    this.#timer?.cancel();
    this.#timer = null;
    await this.#producer.close(2000);
  }

  #isBehind(): boolean {
    const handled = this.#options.handled();
    this.#handled.push(handled);
    const before = this.#handled.length > ticksPerSecond ? (this.#handled.shift() ?? 0) : 0;
    return this.records.size - handled > Math.max(waitingMin, handled - before);
  }

  #write(partition: number): void {
    const { topic, record: template, runtime } = this.#options;
    for (let count = 0; count < burst; count++) {
      const number = this.records.size + 1;
      const id = `record-${String(number).padStart(5, '0')}`;
      const fed: InputRecord = { id, number, partition, sentMs: runtime.clock.wallMs(), offset: null };
      const value = Buffer.from(fillPlaceholders(template, { id, number: String(number) }));
      this.records.set(id, fed);
      this.#producer.send({ topic, partition, key: Buffer.from(id), value }, (outcome) => {
        if (outcome.type === 'acknowledged') fed.offset = outcome.offset;
      });
    }
  }
}
