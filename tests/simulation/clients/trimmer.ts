// Periodically sends DeleteRecords for a topic, and adds the returned low watermarks to the history.

import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { deleteRecordsApi } from '../../../main/wire/protocol/messages/delete-records.ts';
import type { HistoryRecorder } from '../history-recorder.ts';
import type { SimulatedClient } from './simulated-client.ts';

const timeoutMs = 1500;

export class RecordDeleter {
  readonly #client: SimulatedClient;
  readonly #topic: string;
  readonly #history: HistoryRecorder;
  /** The number of successful DeleteRecords responses. */
  successCount = 0;

  constructor(client: SimulatedClient, topic: string, history: HistoryRecorder) {
    this.#client = client;
    this.#topic = topic;
    this.#history = history;
  }

  async run(pauseMs: number): Promise<void> {
    while (!this.#client.isStopped) {
      await this.#client.sleep(pauseMs * (0.5 + this.#client.random.next()));
      await this.#client.refresh(this.#topic);
      for (const partition of this.#client.partitionsOf(this.#topic)) await this.#trim(partition);
    }
  }

  async #trim(partition: number): Promise<void> {
    const leader = this.#client.leaderOf(this.#topic, partition);
    const highWatermark = this.#history.highWatermarkOf(this.#topic, partition);
    if (leader === null || highWatermark < 2) return;
    const offset = 1 + this.#client.random.below(highWatermark - 1);
    const startMs = this.#client.nowMs;
    const topics = [{ name: this.#topic, partitions: [{ partitionIndex: partition, offset }] }];
    const response = await this.#client.request(leader.id, deleteRecordsApi, { topics, timeoutMs });
    const found = response?.topics[0]?.partitions[0];
    if (found?.errorCode !== ErrorCode.NONE) return;
    this.successCount++;
    this.#history.onRecordsDeleted(leader.id);
    this.#history.recordDeletion({ startMs, topic: this.#topic, partition, lowWatermark: found.lowWatermark });
  }
}
