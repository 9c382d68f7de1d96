// Lets the containers of a project reach a local cluster. Each instance gets ports of its own on the brokers, and relays
// serve the schema registry and the old addresses that are built into an image. Every port admits only this machine and
// the project's bridges, and none is open before `open` is called.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { requiresLogin } from '../../cluster/security/secured-access.ts';
import { instanceIdOf } from '../../cluster/services/declared-services.ts';
import { FreePortAllocator } from '../../cluster/supervisor/free-ports.ts';
import { sharedInstanceId } from '../../cluster/supervisor/service-addresses.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { assertDefined } from '../../core/assert.ts';
import { errorMessage } from '../../core/error-message.ts';
import { brokerEngineNameOf } from '../../core/settings/broker-engine.ts';
import { containerBindAddress } from '../../runtime/node/connection-gate.ts';
import { Relay } from '../../runtime/node/relay.ts';
import { isLocalAddress } from '../../runtime/node/shared-ports.ts';
import type { Runtime } from '../../runtime/runtime.ts';

export type ContainerNetwork = {
  /** The name or the address of this machine inside the containers. */
  readonly hostName: string;
  /** The gateways of the project's networks. One that is not the address of a local bridge admits nothing. */
  readonly gateways: readonly string[];
};

type Instance = { readonly name: string; readonly instance: number };

/** An `absent` gateway is no address of this machine. While it is `opening`, one of its old ports is not bound yet. */
export type GatewayState =
  | { readonly kind: 'open' | 'opening' | 'absent' }
  | { readonly kind: 'taken'; readonly port: number };

export type OldAddress = {
  /** The address of this machine at which the old host name arrives. */
  readonly host: string;
  readonly port: number;
  readonly to: 'brokers' | 'registry';
  /** Resolves with the instance that has an IP address, or with null if it is not known. */
  readonly identify?: (peerAddress: string) => Promise<Instance | null>;
};

type AccessOptions = {
  readonly runtime: Pick<Runtime, 'network' | 'clock'>;
  readonly supervisor: Pick<Supervisor, 'topology' | 'serviceAddresses' | 'view'>;
};

export class ContainerAccess {
  readonly #supervisor: AccessOptions['supervisor'];
  readonly #freePorts: FreePortAllocator;
  #network: ContainerNetwork | null = null;
  #registryPort: number | null = null;
  readonly #relays = new Map<string, { readonly relay: Relay; address: OldAddress }>();
  readonly #singlePorts = new Map<string, number>();
  #queue: Promise<unknown> = Promise.resolve();

  constructor({ runtime, supervisor }: AccessOptions) {
    this.#supervisor = supervisor;
    this.#freePorts = new FreePortAllocator(runtime);
  }

  /** Opens the ports, or changes the network of those that are open. Throws ClusterError. */
  open(network: ContainerNetwork): Promise<void> {
    return this.#enqueue(async () => {
      const { topology, serviceAddresses } = this.#supervisor;
      if (brokerEngineNameOf(topology.engine) !== 'highwater')
        throw new ClusterError(
          'SERVICE_NOT_STARTED',
          'Apache Kafka cannot give a container an address of its own. Use Highwater’s brokers for Compose services.',
        );
      this.#network = network;
      await serviceAddresses.routeContainers({ ...network, bindAddress: containerBindAddress });
      if (this.#registryPort !== null || this.#findRegistry() === null) return;
      this.#registryPort = await this.#forwardFreePort({ to: 'registry' });
    });
  }

  /** Returns null if the cluster had no schema registry at the last call of `open`. */
  registryUrl(): string | null {
    const registry = this.#findRegistry();
    if (registry === null || this.#network === null || this.#registryPort === null) return null;
    return `${registry.protocol}//${this.#network.hostName}:${this.#registryPort}`;
  }

  /**
   * Returns one address that leads an instance to its own port on any running broker. It is for a setting that cannot
   * hold a list. The dependencies share the address of null. Call it after `open`. Throws ClusterError.
   */
  singleAddress(owner: Instance | null): Promise<string> {
    return this.#enqueue(async () => {
      const { hostName } = assertDefined(this.#network, 'the network of the containers');
      const id = owner === null ? sharedInstanceId : instanceIdOf(owner.name, owner.instance);
      const identify = () => Promise.resolve(owner);
      const port = this.#singlePorts.get(id) ?? (await this.#forwardFreePort({ to: 'brokers', identify }));
      this.#singlePorts.set(id, port);
      return `${hostName}:${port}`;
    });
  }

  /** Serves an old address, such as `kafka:9092`. Resolves with null, or with the reason why its port cannot be used. */
  forward(address: OldAddress): Promise<string | null> {
    return this.#enqueue(() => this.#forward(address));
  }

  async inspect(gateway: string): Promise<GatewayState> {
    if (!(await isLocalAddress(gateway))) return { kind: 'absent' };
    const relays = [...this.#relays.values()].filter(({ address }) => address.host === gateway);
    const taken = relays.find(({ relay }) => relay.state === 'taken');
    if (taken !== undefined) return { kind: 'taken', port: taken.address.port };
    return { kind: relays.every(({ relay }) => relay.state === 'open') ? 'open' : 'opening' };
  }

  close(): Promise<void> {
    return this.#enqueue(async () => {
      for (const { relay } of this.#relays.values()) relay.close();
      this.#relays.clear();
      this.#singlePorts.clear();
      const wasOpen = this.#network !== null;
      this.#network = this.#registryPort = null;
      await this.#freePorts.close();
      if (wasOpen) await this.#supervisor.serviceAddresses.routeContainers(null);
    });
  }

  #enqueue<Result>(change: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(change);
    this.#queue = result.catch(() => undefined);
    return result;
  }

  #findRegistry(): URL | null {
    return URL.parse(this.#supervisor.view.facts.schemaRegistryUrl ?? '');
  }

  async #forwardFreePort(target: Pick<OldAddress, 'to' | 'identify'>): Promise<number> {
    const port = assertDefined((await this.#freePorts.allocate(1))[0], 'an allocated port');
    const problem = await this.#forward({ host: containerBindAddress, port, ...target });
    if (problem !== null) throw new ClusterError('SERVICE_NOT_STARTED', problem);
    return port;
  }

  async #forward(address: OldAddress): Promise<string | null> {
    const { host, port } = address;
    const known = this.#relays.get(`${host}:${port}`);
    if (known !== undefined) {
      if (known.address.to !== address.to) return `The brokers and the schema registry cannot share port ${port}.`;
      known.address = address;
      return null;
    }
    let connectionCount = 0;
    const choosePorts = async (peerAddress: string): Promise<readonly number[]> => {
      const ports = await this.#listTargetPorts(entry.address, peerAddress);
      // A broker that is cut off still accepts connections, so a client's next attempt must reach another one.
      const first = connectionCount++ % Math.max(1, ports.length);
      return [...ports.slice(first), ...ports.slice(0, first)];
    };
    const entry = { address, relay: new Relay({ host, port, choosePorts, listRules: () => this.#listRules() }) };
    try {
      await entry.relay.open();
    } catch (error) {
      return `Port ${port} of this machine cannot be opened for containers: ${errorMessage(error)}.`;
    }
    this.#relays.set(`${host}:${port}`, entry);
    return null;
  }

  #listRules() {
    const project = { gateways: this.#network?.gateways ?? [] };
    // The target sees only this process, so the relay must refuse the other accounts in its place.
    return requiresLogin(this.#supervisor.topology.secured) ? ([project, 'owner'] as const) : [project];
  }

  async #listTargetPorts({ to, identify }: OldAddress, peerAddress: string): Promise<readonly number[]> {
    const { serviceAddresses } = this.#supervisor;
    if (to === 'registry') {
      const registry = this.#findRegistry();
      return registry === null ? [] : [Number(registry.port)];
    }
    const found = await identify?.(peerAddress);
    return serviceAddresses.listBootstrapPorts(found ? instanceIdOf(found.name, found.instance) : sharedInstanceId);
  }
}
