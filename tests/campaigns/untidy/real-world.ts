// Creates an untidy world's topics and groups on a cluster, and runs its clients.

import { spawn, type ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { eventually } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';
import {
  generateUntidyWorld,
  type ClientLibrary,
  type UntidyProducer,
  type UntidyWorld,
} from '../../support/untidy-world.ts';
import type { Library } from '../results/writers.ts';
import { RealProducer } from './real-producer.ts';

export type Libraries = Readonly<Record<ClientLibrary, Library>>;

const consumerPath = fileURLToPath(new URL('consumer.py', import.meta.url));

export class RealWorld {
  readonly plan: UntidyWorld;
  /** Each run of a script is a producer of its own. */
  readonly producers: RealProducer[] = [];
  readonly #seed: number;
  readonly #libraries: Libraries;
  #consumers: ChildProcess[] = [];
  #runs: Promise<void>[] = [];
  #isStopped = false;

  constructor(seed: number, libraries: Libraries) {
    this.plan = generateUntidyWorld(seed);
    this.#seed = seed;
    this.#libraries = libraries;
  }

  /** Resolves once every producer has written. The groups start only then, so that they find old records. */
  async start(bootstrap: string): Promise<void> {
    await this.#createTopicsAndGroups(bootstrap);
    this.#runs = this.plan.producers.map((plan) => this.#runProducer(plan, bootstrap));
    const first = [...this.producers];
    await eventually(
      'every producer has written',
      () => first.every(({ writes, exitedMs }) => writes.length > 0 || exitedMs < Infinity),
      60_000,
    );
    for (const producer of first) producer.requireStarted();
    const [python] = this.#libraries.librdkafka.command;
    this.#consumers = this.plan.groups.map(({ groupId, clientId, topic, offsetReset, workPerRecordMs }) => {
      const args = [consumerPath, bootstrap, groupId, clientId, topic, offsetReset, String(workPerRecordMs)];
      return spawn(python, args, { stdio: ['pipe', 'ignore', 'ignore'] });
    });
  }

  /** Resolves once every record has its outcome. */
  async stopProducers(): Promise<void> {
    this.#isStopped = true;
    for (const producer of this.producers) producer.stop();
    await Promise.all(this.#runs);
  }

  kill(): void {
    this.#isStopped = true;
    for (const client of [...this.producers, ...this.#consumers]) client.kill();
  }

  async #runProducer(plan: UntidyProducer, bootstrap: string): Promise<void> {
    for (let run = 0; !this.#isStopped; run++) {
      const application = plan.script === undefined ? plan.application : `${plan.application}-${run}`;
      const producer = new RealProducer({ ...plan, application }, this.#libraries[plan.library], bootstrap);
      this.producers.push(producer);
      await producer.run(this.#seed);
      if (plan.script === undefined) return;
      await sleep(plan.script.restMs);
    }
  }

  async #createTopicsAndGroups(bootstrap: string): Promise<void> {
    const { topics, leftoverTopics, leftoverGroupIds } = this.plan;
    const definitions = [...topics, ...leftoverTopics].map(({ name, replicaAssignment, configs }) => ({
      topic: name,
      replicaAssignment: replicaAssignment.map((replicas, partition) => ({ partition, replicas })),
      configEntries: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
    }));
    const admin = createKafkaJsClient(bootstrap, 'test-suite').admin();
    await admin.connect();
    try {
      await admin.createTopics({ topics: definitions, waitForLeaders: false });
      await eventually('the topics exist', async () => (await admin.listTopics()).includes(topics[0].name));
      const offsets = { topic: topics[0].name, partitions: [{ partition: 0, offset: '0' }] };
      await Promise.all(leftoverGroupIds.map((groupId) => admin.setOffsets({ groupId, ...offsets })));
    } finally {
      await admin.disconnect();
    }
  }
}
