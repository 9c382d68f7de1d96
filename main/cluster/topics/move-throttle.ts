// The throttle of a move of replicas (KIP-73), as kafka-reassign-partitions sets it: which replicas are held back is a
// config of their topic, how much is one of each broker. Other tools set the same configs for moves of their own. So a rate
// that is there stays, and what is taken off afterwards is only what was set here and nobody has changed since.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { resourceType } from '../admin/config-views.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { requireOk } from '../cluster-error.ts';

/** What was set here, where a restart finds it. */
export type ThrottleRecord = {
  /** By topic: its two configs as they were before; null: not set. */
  readonly topics: Readonly<Record<string, readonly (string | null)[]>>;
  /** By broker: the rate that it was given. Absent in records of Highwater 0.1.0, which gave every broker one. */
  readonly rates?: Readonly<Record<string, string>> | undefined;
};

export type ThrottleStore = {
  read(): ThrottleRecord;
  write(record: ThrottleRecord): void;
};

type Resource = { readonly type: number; readonly name: string };
/** By config name; null: not set on this very resource. */
type Values = Readonly<Record<string, string | null>>;

const timeoutMs = 10_000;
const operation = { set: 0, delete: 1 } as const;
const ownSource: Readonly<Record<number, number>> = { [resourceType.topic]: 1, [resourceType.broker]: 2 };
const replicasOfTopic = ['leader.replication.throttled.replicas', 'follower.replication.throttled.replicas'] as const;
const ratesOfBroker = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'] as const;
const every = '*';

export class MoveThrottle {
  readonly #client: ClusterClient;
  readonly #memory: ThrottleStore;
  #record: ThrottleRecord;

  constructor(client: ClusterClient, memory: ThrottleStore) {
    this.#client = client;
    this.#memory = memory;
    this.#record = memory.read();
  }

  get topics(): readonly string[] {
    return Object.keys(this.#record.topics);
  }

  /** Gives the rates that others had set before. Throws ClusterError. */
  async set(topics: readonly string[], bytesPerSecond: number): Promise<ReadonlyMap<number, number>> {
    await this.#client.refresh([...topics]);
    const rate = String(bytesPerSecond);
    const others = new Map<number, number>();
    const rates: Record<string, string> = { ...this.#record.rates };
    const limited: number[] = [];
    for (const id of this.#client.nodeIds) {
      const now = await this.#values(brokerOf(id), ratesOfBroker).catch(unlessGone);
      if (now === null) continue;
      const given = ratesOfBroker.map((name) => now[name]).find((value) => value !== null && value !== rates[id]);
      if (given !== undefined && given !== null) {
        others.set(id, Number(given));
        continue;
      }
      rates[id] = rate;
      limited.push(id);
    }
    const before: Record<string, readonly (string | null)[]> = { ...this.#record.topics };
    for (const topic of topics) {
      if (before[topic] !== undefined) continue;
      const now = await this.#values(topicOf(topic), replicasOfTopic);
      before[topic] = replicasOfTopic.map((name) => now[name] ?? null);
    }
    // Before anything is changed: what fails on the way is taken off again.
    this.#remember({ topics: before, rates });
    for (const id of limited) await this.#alter(brokerOf(id), all(ratesOfBroker, rate)).catch(unlessGone);
    // The topics last, so that no replica is held to a rate that is not there yet.
    for (const topic of topics) await this.#alter(topicOf(topic), all(replicasOfTopic, every));
    return others;
  }

  /** `moving`: topics with replicas on the move, this one not among them. Throws ClusterError. */
  async release(topic: string, moving: ReadonlySet<string>): Promise<void> {
    await this.#client.refresh([topic]);
    const before = this.#record.topics[topic] ?? [];
    const now = await this.#values(topicOf(topic), replicasOfTopic);
    const ours = replicasOfTopic.flatMap((name, index) =>
      now[name] === every ? [[name, before[index] ?? null] as const] : [],
    );
    await this.#alter(topicOf(topic), Object.fromEntries(ours));
    const { [topic]: _, ...others } = this.#record.topics;
    if (Object.keys(others).length === 0) {
      await this.#releaseRates(moving);
      this.#remember({ topics: {}, rates: {} });
    } else this.#remember({ ...this.#record, topics: others });
  }

  async #releaseRates(moving: ReadonlySet<string>): Promise<void> {
    // Whoever else throttles a move now relies on the rates, and takes them off with it.
    for (const topic of moving) {
      const now = await this.#values(topicOf(topic), replicasOfTopic);
      if (replicasOfTopic.some((name) => (now[name] ?? '') !== '')) return;
    }
    const { rates } = this.#record;
    for (const id of this.#client.nodeIds) {
      const given = rates?.[id];
      if (rates !== undefined && given === undefined) continue;
      const now = await this.#values(brokerOf(id), ratesOfBroker).catch(unlessGone);
      if (now === null) continue;
      const ours = ratesOfBroker.filter((name) => now[name] !== null && (rates === undefined || now[name] === given));
      await this.#alter(brokerOf(id), all(ours, null)).catch(unlessGone);
    }
  }

  #remember(record: ThrottleRecord): void {
    this.#record = record;
    this.#memory.write(record);
  }

  /** What is set on the resource itself; a topic that is gone has nothing. */
  async #values({ type, name }: Resource, names: readonly string[]): Promise<Values> {
    const resources = [{ resourceType: type, resourceName: name, configurationKeys: [...names] }];
    const body = { resources, includeSynonyms: false };
    const answer = await (type === resourceType.broker
      ? this.#client.send(Number(name), describeConfigsApi, body, { timeoutMs })
      : this.#client.sendToAny(describeConfigsApi, body, timeoutMs));
    const result = answer.results[0];
    const nothing = Object.fromEntries(names.map((each) => [each, null]));
    if (result === undefined || result.errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) return nothing;
    requireOk(result.errorCode, result.errorMessage);
    const own = result.configs.filter(({ configSource, value }) => configSource === ownSource[type] && value !== '');
    return { ...nothing, ...Object.fromEntries(own.map((config) => [config.name, config.value])) };
  }

  /** A broker takes its own settings only. Null takes a config back to its default. */
  async #alter({ type, name }: Resource, values: Values): Promise<void> {
    const configs = Object.entries(values).map(([config, value]) => ({
      name: config,
      value,
      configOperation: value === null ? operation.delete : operation.set,
    }));
    if (configs.length === 0) return;
    const body = { resources: [{ resourceType: type, resourceName: name, configs }], validateOnly: false };
    const answer = await (type === resourceType.broker
      ? this.#client.send(Number(name), incrementalAlterConfigsApi, body, { timeoutMs })
      : this.#client.sendToAny(incrementalAlterConfigsApi, body, timeoutMs));
    for (const { errorCode, errorMessage } of answer.responses) {
      if (errorCode !== ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) requireOk(errorCode, errorMessage);
    }
  }
}

const brokerOf = (id: number): Resource => ({ type: resourceType.broker, name: String(id) });
const topicOf = (name: string): Resource => ({ type: resourceType.topic, name });

function all(names: readonly string[], value: string | null): Values {
  return Object.fromEntries(names.map((name) => [name, value]));
}

/** A broker that is gone has no settings that matter. */
function unlessGone(error: unknown): null {
  if (error instanceof NetworkError) return null;
  throw error;
}
