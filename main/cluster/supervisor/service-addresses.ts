// Gives each instance of a declared service a port of its own on every broker, and keeps the brokers informed of them.
// The ports last as long as the supervisor. Apache Kafka cannot serve them, so there a service gets the usual addresses.
// A container has ports only while there is a route for containers, so a project file alone opens none.

import type { BrokerCommand, ContainerRoute, ServiceAddress } from '../../broker/contract.ts';
import { brokerEngineNameOf } from '../../core/settings/broker-engine.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { securityProtocolOf } from '../security/secured-access.ts';
import type { AddressBook, AddressedInstance, InstanceAddress } from '../services/declared-services.ts';
import type { FreePortAllocator } from './free-ports.ts';
import { advertisedLocalHost, clientBootstrapServers, securedBootstrapServers, type Topology } from './topology.ts';

type Broker = {
  readonly topologyEntry: { readonly id: number };
  readonly process: { readonly state: string } | null;
  send(command: BrokerCommand): boolean;
};

type AddressOptions = {
  readonly clock: Clock;
  readonly freePorts: Pick<FreePortAllocator, 'allocate'>;
  readonly topology: () => Topology;
  readonly nodes: () => Iterable<Broker>;
  readonly onChange: () => void;
};

type Address = Pick<ServiceAddress, 'listenerName'> & AddressedInstance & { readonly ports: Record<number, number> };

/** Owns the ports for the containers that cannot be identified. The id of a real instance contains a space. */
export const sharedInstanceId = 'containers';

/** A hung broker opens its ports when it continues. Until then, its clients wait as they do on its usual port. */
const confirmationMsMax = 5000;
/** A port that another program has taken is replaced, but only this many times for each broker without a success. */
const replacementsMax = 5;

export class ServiceAddresses implements AddressBook {
  readonly #options: AddressOptions;
  #addresses: readonly Address[] = [];
  #instances: readonly AddressedInstance[] = [];
  #route: ContainerRoute | null = null;
  #number = 0;
  /** The brokers whose confirmation is awaited. */
  readonly #waiters = new Map<number, () => void>();
  readonly #replacements = new Map<number, number>();
  #queue = Promise.resolve();

  constructor(options: AddressOptions) {
    this.#options = options;
  }

  /** Replaces the set of instances, and resolves when the running brokers listen for them. */
  assign(instances: readonly AddressedInstance[]): Promise<void> {
    return this.#enqueue(() => {
      this.#instances = instances;
      return this.#update();
    });
  }

  /** Opens the ports of the containers, changes their route, or closes them if `route` is null. */
  routeContainers(route: ContainerRoute | null): Promise<void> {
    return this.#enqueue(() => {
      this.#route = route;
      return this.#update();
    });
  }

  /** Call it after the topology has gained or lost a broker. */
  followBrokers(): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#addresses.length > 0) await this.#announce(this.#addresses);
    });
  }

  /** Informs a broker, which may have only just been started. Returns false if it was not sent anything. */
  inform(broker: Broker): boolean {
    const isBroker = this.#options.topology().brokers.some(({ id }) => id === broker.topologyEntry.id);
    if (this.#number === 0 || !isBroker) return false;
    const addresses = this.#addresses.map(({ listenerName, ports, isContainer }) => ({
      listenerName,
      ports: { ...ports },
      ...(isContainer && this.#route !== null && { route: this.#route }),
    }));
    return broker.send({ type: 'service-addresses', number: this.#number, addresses });
  }

  onConfirmed(brokerId: number, number: number, takenPorts: readonly number[]): void {
    if (number !== this.#number) return;
    const replacements = takenPorts.length === 0 ? 0 : (this.#replacements.get(brokerId) ?? 0) + 1;
    this.#replacements.set(brokerId, replacements);
    if (replacements === 0 || replacements > replacementsMax) return this.#waiters.get(brokerId)?.();
    // The clients learn the new port from the other brokers' metadata.
    for (const { ports } of this.#addresses) if (takenPorts.includes(ports[brokerId] ?? 0)) delete ports[brokerId];
    this.#allocateAndSend(this.#addresses).catch(() => this.#waiters.get(brokerId)?.());
  }

  addressOf(instanceId: string): InstanceAddress {
    const topology = this.#options.topology();
    const listServers = (listenerName: string | undefined): string | null => {
      const address = this.#find(instanceId, listenerName);
      const host = (address?.isContainer === true ? this.#route?.hostName : null) ?? advertisedLocalHost(topology);
      const ports = Object.values(address?.ports ?? {});
      return ports.length === 0 ? null : ports.map((port) => `${host}:${port}`).join(',');
    };
    return {
      bootstrap: listServers(listMirroredListeners(topology)[0]) ?? clientBootstrapServers(topology),
      secured:
        listServers(topology.secured && securityProtocolOf(topology.secured)) ?? securedBootstrapServers(topology),
    };
  }

  listPorts(instanceId: string, brokerId: number): readonly number[] {
    return this.#addresses.flatMap((each) => (each.instanceId === instanceId ? (each.ports[brokerId] ?? []) : []));
  }

  findInstance(brokerId: number, port: number): string | undefined {
    return this.#addresses.find(({ ports }) => ports[brokerId] === port)?.instanceId;
  }

  isContainerPort(brokerId: number, port: number): boolean {
    return this.#addresses.some(({ ports, isContainer }) => isContainer && ports[brokerId] === port);
  }

  /** Returns the ports of an instance's `bootstrap` on the brokers that are running. */
  listBootstrapPorts(instanceId: string): readonly number[] {
    const { topology, nodes } = this.#options;
    const ports = this.#find(instanceId, listMirroredListeners(topology())[0])?.ports ?? {};
    const running = [...nodes()].filter(({ process }) => process?.state === 'running');
    return running.flatMap(({ topologyEntry }) => ports[topologyEntry.id] ?? []);
  }

  async #update(): Promise<void> {
    const listenerNames = listMirroredListeners(this.#options.topology());
    const instances =
      this.#route === null
        ? this.#instances.filter(({ isContainer }) => !isContainer)
        : [...this.#instances, { instanceId: sharedInstanceId, isContainer: true }];
    const addresses = instances.flatMap((instance) =>
      listenerNames.map((listenerName) => ({
        ...instance,
        listenerName,
        ports: this.#find(instance.instanceId, listenerName)?.ports ?? {},
      })),
    );
    if (addresses.length + this.#addresses.length > 0) await this.#announce(addresses);
  }

  #find(instanceId: string, listenerName: string | undefined): Address | undefined {
    return this.#addresses.find((each) => each.instanceId === instanceId && each.listenerName === listenerName);
  }

  #enqueue(change: () => Promise<void>): Promise<void> {
    const changed = this.#queue.then(change);
    this.#queue = changed.catch(() => undefined);
    return changed;
  }

  async #announce(addresses: readonly Address[]): Promise<void> {
    const informed = await this.#allocateAndSend(addresses);
    const confirmations = informed
      .filter(({ process }) => process?.state === 'running')
      .map(({ topologyEntry }) => new Promise<void>((resolve) => this.#waiters.set(topologyEntry.id, resolve)));
    await waitAtMost(this.#options.clock, confirmationMsMax, Promise.all(confirmations));
    this.#waiters.clear();
  }

  async #allocateAndSend(addresses: readonly Address[]): Promise<readonly Broker[]> {
    const { freePorts, topology, nodes, onChange } = this.#options;
    const brokerIds = topology().brokers.map(({ id }) => id);
    this.#addresses = addresses;
    for (const { ports } of addresses) {
      for (const id of Object.keys(ports).map(Number)) if (!brokerIds.includes(id)) delete ports[id];
      const missingIds = brokerIds.filter((id) => ports[id] === undefined);
      const allocated = await freePorts.allocate(missingIds.length);
      for (const [index, id] of missingIds.entries()) ports[id] ??= allocated[index] ?? 0;
    }
    this.#number += 1;
    onChange();
    return [...nodes()].filter((each) => this.inform(each));
  }
}

/** The listener of `bootstrap` comes first. A closed plaintext listener gets no alias, which would open it again. */
function listMirroredListeners({ engine, secured }: Topology): readonly string[] {
  if (brokerEngineNameOf(engine) !== 'highwater') return [];
  if (secured === undefined) return ['PLAINTEXT'];
  return secured.isOnlyWay === true ? [securityProtocolOf(secured)] : ['PLAINTEXT', securityProtocolOf(secured)];
}
