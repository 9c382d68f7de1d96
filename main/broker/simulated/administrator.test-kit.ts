// A test admin client that creates topics, adds partitions and deletes topics through each broker in turn, and records
// incorrect responses. It works against any cluster.

import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { createPartitionsApi } from '../../wire/protocol/messages/create-partitions.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteTopicsApi } from '../../wire/protocol/messages/delete-topics.ts';
import type { Api, Writable } from '../../wire/protocol/schema.ts';

const timeoutMs = 5000;

/** Sends a request to the broker that `turn` selects, round-robin. */
export type RoundRobinSend = <Q, P>(turn: number, api: Api<Q, P>, request: Writable<Q>) => Promise<P>;

export type ExpectedTopic = { readonly exists: boolean; readonly partitions: number } | 'unknown';

export class TopicAdminWorkload {
  readonly expected = new Map<string, ExpectedTopic>();
  readonly wrong: string[] = [];
  requestCount = 0;
  unknownCount = 0;
  readonly #ask: RoundRobinSend;
  readonly #name: string;

  constructor(ask: RoundRobinSend, name: string) {
    this.#ask = ask;
    this.#name = name;
  }

  /**
   * Creates topics, adds a partition to each and deletes every second one. All requests are valid, so any error other
   * than a timeout is incorrect.
   */
  async work(topicCount: number): Promise<void> {
    for (let index = 0; index < topicCount; index++) {
      const name = `${this.#name}-${index}`;
      const topics = [{ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
      if (!(await this.#did(name, { exists: true, partitions: 1 }, () => this.#create(topics)))) continue;
      if (!(await this.#did(name, { exists: true, partitions: 2 }, () => this.#grow(name)))) continue;
      if (index % 2 === 0) await this.#did(name, { exists: false, partitions: 0 }, () => this.#delete(name));
    }
  }

  /** Runs one operation. Returns false if it failed or timed out, which leaves the topic's state unknown. */
  async #did(name: string, after: ExpectedTopic, ask: () => Promise<number | undefined>): Promise<boolean> {
    this.requestCount++;
    const code = await ask();
    if (code === ErrorCode.REQUEST_TIMED_OUT) this.unknownCount++;
    else if (code !== ErrorCode.NONE) this.wrong.push(`${name}: ${errorName(code ?? -1)}`);
    this.expected.set(name, code === ErrorCode.NONE ? after : 'unknown');
    return code === ErrorCode.NONE;
  }

  async #create(topics: { name: string; numPartitions: number; replicationFactor: number }[]) {
    return (await this.#ask(this.requestCount, createTopicsApi, { topics, timeoutMs })).topics[0]?.errorCode;
  }

  async #grow(name: string) {
    const request = { topics: [{ name, count: 2, assignments: null }], timeoutMs, validateOnly: false };
    return (await this.#ask(this.requestCount, createPartitionsApi, request)).results[0]?.errorCode;
  }

  async #delete(name: string) {
    const request = { topics: [{ name }], topicNames: [], timeoutMs };
    return (await this.#ask(this.requestCount, deleteTopicsApi, request)).responses[0]?.errorCode;
  }
}
