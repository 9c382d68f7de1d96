// Starts an Apache Kafka cluster of combined nodes (three by default) from a directory of jars. Nodes are formatted as
// kafka-storage does, and started with the JVM options of kafka-server-start (G1 and, by default, a 1 GB heap).

import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isKafkaNodeFormatted } from '../../../../main/host/apache-kafka/kafka-jvm.ts';
import { KafkaNode, type BrokerProperties } from '../../../support/kafka-node.ts';
import { ClusterObserver } from '../observer.ts';
import { findFreePorts, pollUntil, type BenchmarkCluster, type ClusterOptions, type NodeAddress } from './cluster.ts';

const performanceOptions = [
  '-server',
  '-XX:+UseG1GC',
  '-XX:MaxGCPauseMillis=20',
  '-XX:InitiatingHeapOccupancyPercent=35',
  '-XX:+ExplicitGCInvokesConcurrent',
  '-XX:MaxInlineLevel=15',
  '-Djava.awt.headless=true',
];

type Member = NodeAddress & {
  readonly directory: string;
  readonly properties: BrokerProperties;
  process: KafkaNode | null;
};

export async function startApacheKafka(jars: string, options: ClusterOptions): Promise<BenchmarkCluster> {
  const { nodeCount = 3, heapMegabytes = 1024 } = options;
  const heap = [`-Xmx${heapMegabytes}m`, `-Xms${heapMegabytes}m`];
  const isKept = options.directory !== undefined;
  const directory = options.directory ?? mkdtempSync(join(tmpdir(), 'apache-kafka-'));
  const ports = await findFreePorts(3 * nodeCount);
  const controllerPorts = ports.slice(nodeCount, 2 * nodeCount);
  const loginPorts = options.users === undefined ? [] : ports.slice(2 * nodeCount);
  const members: Member[] = ports.slice(0, nodeCount).map((port, index) => {
    const id = index + 1;
    const controllerPort = controllerPorts[index] ?? 0;
    const loginPort = loginPorts[index];
    const member = {
      id,
      host: '127.0.0.1',
      port,
      controllerPort,
      directory: join(directory, `node-${id}`),
      ...(loginPort === undefined ? {} : { loginPort }),
    };
    mkdirSync(member.directory, { recursive: true });
    return { ...member, properties: propertiesOf(member, controllerPorts, options), process: null };
  });
  const startMember = (member: Member): void => {
    member.process = KafkaNode.start(jars, member.directory, member.properties, [...heap, ...performanceOptions]);
  };
  const killAll = (): void => {
    for (const member of members) void member.process?.kill();
    if (!isKept) rmSync(directory, { recursive: true, force: true });
  };
  process.on('exit', killAll);

  const stop = async (): Promise<void> => {
    // Data that is deleted next needs no clean shutdown.
    await Promise.all(members.map((member) => (isKept && member.process ? member.process.stop() : killMember(member))));
    process.off('exit', killAll);
    if (!isKept) rmSync(directory, { recursive: true, force: true });
  };
  try {
    const formatStartedMs = performance.now();
    await Promise.all(
      members
        .filter(({ properties }) => !isKafkaNodeFormatted(properties))
        .map((member) => KafkaNode.format(jars, member.directory, member.properties, 'highwaterBenchmarks000')),
    );
    const formatMs = performance.now() - formatStartedMs;
    const startedMs = performance.now();
    for (const member of members) startMember(member);
    const bootstrap = members.map((member) => `${member.host}:${member.port}`).join(',');
    await waitUntilReady(members);
    const startMs = performance.now() - startedMs;
    const member = (id: number): Member => {
      const found = members.find((each) => each.id === id);
      if (found === undefined) throw new Error(`no node ${id}`);
      return found;
    };
    const brokerPids = (): Map<number, number> =>
      new Map(
        members.flatMap(({ id, process: child }) => (child?.pid === undefined ? [] : [[id, child.pid] as const])),
      );
    return {
      name: 'kafka',
      nodes: members.map(({ directory: _, process: __, properties: ___, ...node }) => node),
      bootstrap,
      startMs,
      formatMs,
      brokerPids,
      pids: () => [...brokerPids().values()],
      kill: (id) => killMember(member(id)),
      start: (id) => {
        startMember(member(id));
        return Promise.resolve();
      },
      stop,
    };
  } catch (error) {
    const output = members.map((each) => tailOf(each)).join('\n');
    await stop();
    throw new Error(`Apache Kafka did not start: ${output}`, { cause: error });
  }
}

function propertiesOf(
  { id, host, port, controllerPort, loginPort, directory }: Omit<Member, 'process' | 'properties'>,
  controllerPorts: readonly number[],
  { configs, users = {} }: ClusterOptions,
): BrokerProperties {
  const login = loginPort === undefined ? '' : `,SASL_PLAINTEXT://${host}:${loginPort}`;
  const loginProtocol = loginPort === undefined ? '' : ',SASL_PLAINTEXT:SASL_PLAINTEXT';
  return {
    'process.roles': 'broker,controller',
    'node.id': String(id),
    'controller.quorum.voters': controllerPorts.map((each, index) => `${index + 1}@${host}:${each}`).join(','),
    listeners: `PLAINTEXT://${host}:${port}${login},CONTROLLER://${host}:${controllerPort}`,
    'advertised.listeners': `PLAINTEXT://${host}:${port}${login}`,
    'listener.security.protocol.map': `PLAINTEXT:PLAINTEXT${loginProtocol},CONTROLLER:PLAINTEXT`,
    ...(login === '' ? {} : loginSettings(users)),
    'controller.listener.names': 'CONTROLLER',
    'inter.broker.listener.name': 'PLAINTEXT',
    'log.dirs': join(directory, 'data'),
    // Use the same replication settings as Highwater's default cluster.
    'default.replication.factor': '3',
    'min.insync.replicas': '2',
    'offsets.topic.replication.factor': '3',
    'transaction.state.log.replication.factor': '3',
    'transaction.state.log.min.isr': '2',
    ...configs,
  };
}

function loginSettings(users: Readonly<Record<string, string>>): Record<string, string> {
  const known = Object.entries(users).map(([name, password]) => ` user_${name}="${password}"`);
  const module = 'org.apache.kafka.common.security.plain.PlainLoginModule';
  return {
    'sasl.enabled.mechanisms': 'PLAIN',
    'listener.name.sasl_plaintext.plain.sasl.jaas.config': `${module} required${known.join('')};`,
  };
}

async function killMember(member: Member): Promise<void> {
  await member.process?.kill();
  member.process = null;
}

async function waitUntilReady(members: readonly Member[]): Promise<void> {
  for (const member of members) {
    await pollUntil(`node ${member.id} to see all`, 300_000, async () => {
      member.process?.check();
      return (await ClusterObserver.listsAllBrokers(member, members.length)) ? true : null;
    });
  }
}

function tailOf({ id, directory }: Member): string {
  return readFileSync(join(directory, `kafka-${id}.log`), 'utf8')
    .split('\n')
    .slice(-15)
    .join('\n');
}
