// Three Apache Kafka brokers and a controller, without Highwater's supervisor or proxy. The links pass through relays
// only if a scenario needs a network fault.

import { readdirSync, rmSync, truncateSync } from 'node:fs';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { assertDefined } from '../../../main/core/assert.ts';
import { KafkaNode, type BrokerProperties } from '../../support/kafka-node.ts';
import { findFreePorts } from '../benchmarks/clusters/cluster.ts';
import { dispatchByClientId, Relay } from './relay.ts';
import { brokerConfigs, controllerId, type BrokerAction, type LinkAction } from './scenarios.ts';

type Link = 'clients' | 'followers' | 'controller';
type Node = {
  readonly properties: BrokerProperties;
  readonly relays: Partial<Record<Link, Relay>>;
  process: KafkaNode | null;
  isPoweredOff: boolean;
};

const host = '127.0.0.1';
const clusterId = 'd2l0bmVzcy1jYW1wYWlnbg';
export const brokerIds = [1, 2, 3];

export class KafkaCluster {
  readonly endpoints: { readonly host: string; readonly port: number }[] = [];
  readonly #hasRelays: boolean;
  readonly #nodes = new Map<number, Node>();
  readonly #libs: string;
  readonly #directory: string;
  #dispatcher: Server | null = null;

  constructor(libs: string, directory: string, hasRelays: boolean) {
    this.#libs = libs;
    this.#directory = directory;
    this.#hasRelays = hasRelays;
  }

  get bootstrap(): string {
    return this.endpoints.map(({ port }) => `${host}:${port}`).join();
  }

  async start(): Promise<void> {
    const ports = await findFreePorts(2 + 5 * brokerIds.length);
    const takePort = () => assertDefined(ports.pop(), 'a free port');
    const controllerPort = takePort();
    // All brokers use the address that the controller advertises, so only their client ids distinguish their links.
    const advertisedPort = this.#hasRelays ? takePort() : controllerPort;
    const relayPorts = new Map<number, number>();
    const portOf = (clientId: string) => relayPorts.get(Number(/\d+/.exec(clientId)?.[0])) ?? controllerPort;
    if (this.#hasRelays) this.#dispatcher = dispatchByClientId(advertisedPort, portOf);
    this.#add(controllerId, advertisedPort, {
      'process.roles': 'controller',
      listeners: `CONTROLLER://${host}:${controllerPort}`,
      'advertised.listeners': `CONTROLLER://${host}:${advertisedPort}`,
    });
    for (const id of brokerIds) {
      const relays: Node['relays'] = {};
      const route = (link: Link, targetPort: number): number => {
        if (!this.#hasRelays) return targetPort;
        const port = takePort();
        relays[link] = new Relay(port, targetPort);
        return port;
      };
      const [clientPort, followerPort] = [takePort(), takePort()];
      const port = route('clients', clientPort);
      this.endpoints.push({ host, port });
      const properties = {
        'process.roles': 'broker',
        listeners: `CLIENTS://${host}:${clientPort},BROKERS://${host}:${followerPort}`,
        'advertised.listeners': `CLIENTS://${host}:${port},BROKERS://${host}:${route('followers', followerPort)}`,
        'inter.broker.listener.name': 'BROKERS',
      };
      relayPorts.set(id, route('controller', controllerPort));
      this.#add(id, advertisedPort, properties, relays);
    }
    const nodes = [...this.#nodes.values()];
    await Promise.all(nodes.map((node) => KafkaNode.format(this.#libs, this.#directory, node.properties, clusterId)));
    await this.startStoppedNodes();
  }

  setLinkDelay(delayMs: number): void {
    for (const { relays } of this.#nodes.values()) for (const relay of Object.values(relays)) relay.delayMs = delayMs;
  }

  async perform(action: BrokerAction | LinkAction, brokerId: number): Promise<void> {
    const node = assertDefined(this.#nodes.get(brokerId), `broker ${brokerId}`);
    if (action === 'start') {
      node.process = KafkaNode.start(this.#libs, this.#directory, node.properties);
      return;
    }
    const running = assertDefined(node.process, `the process of broker ${brokerId}`);
    const { clients, followers, controller } = node.relays;
    switch (action) {
      case 'kill':
      case 'stop':
      case 'restart':
        await (action === 'kill' ? running.kill() : running.stop());
        node.process = null;
        return action === 'restart' ? this.startStoppedNodes() : undefined;
      case 'loseUnsynced':
        await this.perform('kill', brokerId);
        return emptySegments(this.#logDirectoryOf(brokerId));
      case 'wipe':
        await this.perform('kill', brokerId);
        rmSync(this.#logDirectoryOf(brokerId), { recursive: true });
        await KafkaNode.format(this.#libs, this.#directory, node.properties, clusterId);
        return this.perform('start', brokerId);
      // A process that never resumes represents a dead host, because it neither responds nor closes a connection.
      case 'powerOff':
      case 'freeze':
      case 'resume':
        node.isPoweredOff = action === 'powerOff';
        process.kill(assertDefined(running.pid, 'a process id'), action === 'resume' ? 'SIGCONT' : 'SIGSTOP');
        return;
      case 'cutOff':
        for (const relay of [followers, controller]) relay?.hold('requests', 'responses');
        return;
      case 'cutClientsOff':
        return clients?.hold('requests', 'responses');
      case 'loseResponses':
        return clients?.hold('responses');
      case 'heal':
        for (const relay of Object.values(node.relays)) relay.hold();
    }
  }

  async startStoppedNodes(): Promise<void> {
    for (const [id, node] of this.#nodes) {
      if (node.isPoweredOff) await this.perform('kill', id);
      node.isPoweredOff = false;
      node.process ??= KafkaNode.start(this.#libs, this.#directory, node.properties);
      node.process.check();
    }
  }

  async close(): Promise<void> {
    this.#dispatcher?.close();
    for (const node of this.#nodes.values()) {
      await node.process?.kill();
      for (const relay of Object.values(node.relays)) relay.close();
    }
  }

  #logDirectoryOf(id: number): string {
    return join(this.#directory, `node-${id}`);
  }

  #add(id: number, controllerPort: number, own: BrokerProperties, relays: Node['relays'] = {}): void {
    const properties = {
      ...brokerConfigs,
      ...own,
      'node.id': String(id),
      'log.dirs': this.#logDirectoryOf(id),
      'controller.quorum.voters': `${controllerId}@${host}:${controllerPort}`,
      'controller.listener.names': 'CONTROLLER',
      'listener.security.protocol.map': 'CLIENTS:PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT',
      'log.cleaner.dedupe.buffer.size': String(4 * 1024 ** 2),
      'initial.broker.registration.timeout.ms': '240000',
    };
    this.#nodes.set(id, { properties, relays, process: null, isPoweredOff: false });
  }
}

/** Represents a power loss before the operating system has written any record of the scenario's topics to disk. */
function emptySegments(logDirectory: string): void {
  const paths = readdirSync(logDirectory, { recursive: true, encoding: 'utf8' });
  const segments = paths.filter((path) => path.endsWith('.log') && !path.startsWith('__'));
  for (const path of segments) truncateSync(join(logDirectory, path));
}
