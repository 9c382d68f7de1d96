// Runs Apache Kafka nodes for the campaigns, with the launcher of the apache-kafka engine. The nodes have no sidecar,
// because these campaigns measure Kafka or use it as the reference, and a proxy would distort both.

import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import {
  formatKafkaNode,
  startKafkaNode,
  type KafkaJvm,
  type KafkaJvmOptions,
} from '../../main/host/apache-kafka/kafka-jvm.ts';

export type BrokerProperties = KafkaJvmOptions['properties'];

/** When several nodes stop at once, one of them can be left waiting for a controller that has already stopped. */
const stopTimeoutMs = 240_000;

/** A node's files are `kafka-ID.properties` and `kafka-ID.log` in `directory`. It is killed when this process exits. */
export class KafkaNode {
  readonly #jvm: KafkaJvm;

  private constructor(jvm: KafkaJvm) {
    this.#jvm = jvm;
    const kill = (): void => void jvm.child.kill('SIGKILL');
    process.on('exit', kill);
    void jvm.exited.then(() => process.off('exit', kill));
  }

  static async format(jars: string, directory: string, properties: BrokerProperties, clusterId: string): Promise<void> {
    const { code } = await launch(jars, directory, properties, (options) => formatKafkaNode(options, clusterId)).exited;
    if (code !== 0) throw new Error(`kafka-storage failed: see ${filePrefixOf(directory, properties)}.log`);
  }

  static start(
    jars: string,
    directory: string,
    properties: BrokerProperties,
    javaOptions?: readonly string[],
  ): KafkaNode {
    const start = (options: KafkaJvmOptions) => startKafkaNode(javaOptions ? { ...options, javaOptions } : options);
    return new KafkaNode(launch(jars, directory, properties, start));
  }

  get pid(): number | undefined {
    return this.#jvm.child.pid;
  }

  get hasExited(): boolean {
    return this.#jvm.child.exitCode !== null;
  }

  /** Throws if the node has exited by itself. */
  check(): void {
    const { exitCode } = this.#jvm.child;
    if (exitCode !== null) throw new Error(`a node of Kafka ended with code ${exitCode}`);
  }

  async stop(): Promise<void> {
    this.#jvm.child.kill('SIGTERM');
    const timer = setTimeout(() => this.#jvm.child.kill('SIGKILL'), stopTimeoutMs);
    const { signal } = await this.#jvm.exited;
    clearTimeout(timer);
    if (signal === 'SIGKILL') throw new Error(`a node of Kafka did not stop within ${stopTimeoutMs / 1000} s`);
  }

  async kill(): Promise<void> {
    this.#jvm.child.kill('SIGKILL');
    await this.#jvm.exited;
  }
}

const filePrefixOf = (directory: string, properties: BrokerProperties): string =>
  join(directory, `kafka-${properties['node.id'] ?? ''}`);

function launch(
  libs: string,
  directory: string,
  properties: BrokerProperties,
  run: (options: KafkaJvmOptions) => KafkaJvm,
): KafkaJvm {
  const filePrefix = filePrefixOf(directory, properties);
  const output = openSync(`${filePrefix}.log`, 'a');
  try {
    return run({ java: 'java', libs, properties, filePrefix, output });
  } finally {
    closeSync(output);
  }
}
