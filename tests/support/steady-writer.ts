import type { Producer } from 'kafkajs';

/**
 * Writes numbered records to every partition until stopped, including during cluster failures, and remembers which ones
 * were acknowledged.
 */
export class ContinuousProducer {
  readonly acknowledged: readonly string[][];
  readonly #topic: string;
  readonly #producer: Producer;
  #next: number;
  #stopped = false;
  readonly #loops: Promise<void>[];

  constructor(producer: Producer, topic: string, partitions: number, first = 0) {
    this.acknowledged = Array.from({ length: partitions }, () => []);
    this.#topic = topic;
    this.#producer = producer;
    this.#next = first;
    this.#loops = this.acknowledged.map((list, partition) => this.#write(partition, list));
  }

  async #write(partition: number, list: string[]): Promise<void> {
    while (!this.#stopped) {
      const values = Array.from({ length: 5 }, () => String(this.#next++));
      await this.#producer.send({
        topic: this.#topic,
        acks: -1,
        messages: values.map((value) => ({ partition, value })),
      });
      list.push(...values);
    }
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await Promise.all(this.#loops);
  }

  /** Resolves once `count` more records have been acknowledged on every partition. */
  async waitForProgress(count: number): Promise<void> {
    const goals = this.acknowledged.map((list) => list.length + count);
    while (this.acknowledged.some((list, index) => list.length < (goals[index] ?? 0))) {
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }
}
