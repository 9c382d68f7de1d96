// Runs JavaOutcomes.java on Apache Kafka, breaks log directories of its brokers, and saves the outcomes.

import { execFile } from 'node:child_process';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { KafkaNode } from '../../support/kafka-node.ts';
import { findFreePorts } from '../benchmarks/clusters/cluster.ts';
import { observedOutcomesFile, outcomeBrokerConfigs } from './outcomes.ts';

const host = '127.0.0.1';
const clusterId = 'd2l0bmVzcy1jYW1wYWlnbg';
const programTimeoutMs = 180_000;
/** A broker notices a broken directory at its next checkpoint, which it writes every 5 s. */
const diskObservationMs = 15_000;
const run = promisify(execFile);

export async function observeOutcomes(libs: string, directory: string): Promise<void> {
  mkdirSync(directory, { recursive: true });
  const classPath = [directory, join(libs, '*')].join(delimiter);
  const source = fileURLToPath(new URL('JavaOutcomes.java', import.meta.url));
  await run('javac', ['-proc:none', '-cp', classPath, '-d', directory, source]);
  const [controllerPort, port, followerPort] = await findFreePorts(3);
  const diskOf = (number: number): string => join(directory, `disk-${number}`);
  const properties = {
    ...outcomeBrokerConfigs,
    listeners: `PLAINTEXT://${host}:${port},CONTROLLER://${host}:${controllerPort}`,
    'node.id': '1',
    'process.roles': 'broker,controller',
    'log.dirs': [1, 2, 3].map(diskOf).join(),
    'controller.quorum.voters': `1@${host}:${controllerPort}`,
    'controller.listener.names': 'CONTROLLER',
    'log.cleaner.dedupe.buffer.size': String(4 * 1024 ** 2),
  };
  await KafkaNode.format(libs, directory, properties, clusterId);
  const node = KafkaNode.start(libs, directory, properties);
  const outcomes: Record<string, Record<string, string>> = {};
  const observe = async (...command: string[]): Promise<void> => {
    const flags = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-cp', classPath];
    const options = { timeout: programTimeoutMs, maxBuffer: 2 ** 28 };
    const { stdout } = await run('java', [...flags, 'JavaOutcomes', `${host}:${port}`, ...command], options);
    for (const [, name = '', pairs = ''] of stdout.matchAll(/^([a-z-]+)((?: \w+=\w+)+)$/gm))
      for (const [, key = '', value = ''] of pairs.matchAll(/(\w+)=(\w+)/g)) (outcomes[name] ??= {})[key] = value;
  };
  // Every operation on a path below a plain file fails, whatever the rights of the user are.
  const breakDisk = async (name: string, number: number): Promise<void> => {
    renameSync(diskOf(number), `${diskOf(number)}-broken`);
    writeFileSync(diskOf(number), '');
    await sleep(diskObservationMs);
    outcomes[name] = { broker: node.hasExited ? 'exited' : 'running' };
  };
  const observeFollower = async (): Promise<void> => {
    const home = join(directory, 'follower');
    const own = {
      ...properties,
      listeners: `PLAINTEXT://${host}:${followerPort}`,
      'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
      'node.id': '2',
      'process.roles': 'broker',
      'log.dirs': [4, 5].map(diskOf).join(),
    };
    mkdirSync(home);
    await KafkaNode.format(libs, home, own, clusterId);
    const follower = KafkaNode.start(libs, home, own);
    await observe('follower', diskOf(5)).finally(() => follower.kill());
  };
  try {
    await observe('consumers');
    await observeFollower();
    await breakDisk('second-disk', 2);
    await observe('disk');
    await breakDisk('first-disk', 1);
  } finally {
    await node.kill();
  }
  writeFileSync(observedOutcomesFile, `${JSON.stringify(outcomes, null, 2)}\n`);
}
