// An admin client that keeps moving one topic's replicas between the two log directories of their broker (KIP-113). It
// usually sends the request to the last known partition leader, which may be cut off and no longer the real leader.

import { errorName } from '../../../main/wire/protocol/errors.ts';
import { alterReplicaLogDirsApi } from '../../../main/wire/protocol/messages/alter-replica-log-dirs.ts';
import { describeLogDirsApi } from '../../../main/wire/protocol/messages/describe-log-dirs.ts';
import type { SimulatedClient } from './simulated-client.ts';

export class LogDirReplicaMover {
  readonly #client: SimulatedClient;
  readonly #topic: string;
  readonly #note: (text: string) => void;
  /** While true, moves in progress finish but no new ones start. */
  isPaused = false;

  constructor(client: SimulatedClient, topic: string, note: (text: string) => void) {
    this.#client = client;
    this.#topic = topic;
    this.#note = note;
  }

  async run(pauseMs: number): Promise<void> {
    const { random } = this.#client;
    while (!this.#client.isStopped) {
      await this.#client.sleep(pauseMs * (0.5 + random.next()));
      if (!this.isPaused) await this.#move();
    }
  }

  async #move(): Promise<void> {
    const { random } = this.#client;
    if (random.below(3) === 0) await this.#client.refresh(this.#topic);
    const partitions = this.#client.partitionsOf(this.#topic);
    const leader = this.#client.leaderOf(this.#topic, partitions[0] ?? 0);
    const broker = leader === null || random.below(3) === 0 ? this.#client.anyBroker() : leader.id;
    const path = await this.#nextDirectory(broker, partitions);
    if (path === null) return;
    const request = { dirs: [{ path, topics: [{ name: this.#topic, partitions }] }] };
    const response = await this.#client.request(broker, alterReplicaLogDirsApi, request);
    const code = response?.results[0]?.partitions[0]?.errorCode;
    const result = code === undefined ? 'no answer' : errorName(code);
    this.#note(`replicas of ${this.#topic} on broker ${broker} to ${path}: ${result}`);
  }

  /**
   * Returns a log directory on `broker` that has no replica of the given partitions, or null if there is none or the
   * request fails. During a move, both directories have a replica.
   */
  async #nextDirectory(broker: number, partitions: readonly number[]): Promise<string | null> {
    const request = { topics: [{ topic: this.#topic, partitions }] };
    const response = await this.#client.request(broker, describeLogDirsApi, request);
    const isHere = ({ topics }: { readonly topics: readonly { readonly partitions: readonly unknown[] }[] }) =>
      topics.some((topic) => topic.partitions.length > 0);
    const free = response?.results.filter((each) => !isHere(each)) ?? [];
    return free[0]?.logDir ?? null;
  }
}
