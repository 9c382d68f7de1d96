// A cluster that runs on the system under test (this machine or Wine), with clients that always run natively on this
// machine.

import { connect } from 'node:net';
import { eventually, type ClusterReadyJson, type ClusterStatusJson } from '../../support/cluster.ts';
import { createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';
import { runHighwaterCommand, startHighwaterCommand, type RunningCommand, type SystemUnderTest } from './system.ts';

const startMsMax = 120_000;

export class SmokeTestCluster {
  readonly ready: ClusterReadyJson;
  readonly #system: SystemUnderTest;
  readonly #data: string;
  readonly #running: RunningCommand;

  private constructor(system: SystemUnderTest, data: string, ready: ClusterReadyJson, running: RunningCommand) {
    this.#system = system;
    this.#data = data;
    this.ready = ready;
    this.#running = running;
  }

  /**
   * Starts a cluster with its data in the subdirectory `data` of `system.folder`. If a cluster is already there, it is
   * resumed.
   */
  static async up(system: SystemUnderTest, data: string): Promise<SmokeTestCluster> {
    const directory = `${system.folder.there}${system.folder.there.includes('\\') ? '\\' : '/'}${data}`;
    const settings = ['--config', 'log.cleaner.backoff.ms=200'];
    const running = startHighwaterCommand(system, [
      'up',
      '--json',
      '--ui',
      '--port',
      '0',
      '--data',
      directory,
      ...settings,
    ]);
    let isOver = false;
    void running.ended.then(() => (isOver = true));
    const readyLine = (): string | undefined => /^\{"version".*\}$/m.exec(running.output())?.[0];
    await eventually('the cluster is ready', () => isOver || readyLine() !== undefined, startMsMax);
    const line = readyLine();
    if (line === undefined) throw new Error(`highwater up ended: ${running.output()}`);
    return new SmokeTestCluster(system, directory, JSON.parse(line) as ClusterReadyJson, running);
  }

  broker(verb: 'start' | 'kill' | 'freeze' | 'resume', id: number): Promise<string> {
    return runHighwaterCommand(this.#system, 'broker', verb, String(id), '--data', this.#data);
  }

  async status(): Promise<ClusterStatusJson> {
    return JSON.parse(
      await runHighwaterCommand(this.#system, 'status', '--json', '--data', this.#data),
    ) as ClusterStatusJson;
  }

  async write(topic: string, values: readonly string[], key: string | null = null): Promise<void> {
    const producer = createKafkaJsClient(this.ready.bootstrap).producer();
    await producer.connect();
    await producer.send({ topic, acks: -1, messages: values.map((value) => ({ key, value })) });
    await producer.disconnect();
  }

  async read(topic: string): Promise<string[]> {
    return (await readAllRecords(createKafkaJsClient(this.ready.bootstrap), topic)).map(({ value }) => value);
  }

  async createTopic(topic: string, configs: Readonly<Record<string, string>> = {}): Promise<void> {
    const admin = createKafkaJsClient(this.ready.bootstrap).admin();
    await admin.connect();
    const configEntries = Object.entries(configs).map(([name, value]) => ({ name, value }));
    await admin.createTopics({
      topics: [{ topic, numPartitions: 1, replicationFactor: 3, configEntries }],
      waitForLeaders: true,
    });
    await admin.disconnect();
  }

  async deleteTopic(topic: string): Promise<void> {
    const admin = createKafkaJsClient(this.ready.bootstrap).admin();
    await admin.connect();
    await admin.deleteTopics({ topics: [topic] });
    await admin.disconnect();
  }

  /** Kills the supervisor with SIGKILL and waits until no broker is listening. */
  async kill(): Promise<void> {
    this.#running.child.kill('SIGKILL');
    await this.#running.ended;
    await eventually('all brokers are gone', async () => {
      const listening = await Promise.all(this.ready.brokers.map(({ host, port }) => isListening(host, port)));
      return !listening.includes(true);
    });
  }
}

function isListening(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => resolve(false));
  });
}
