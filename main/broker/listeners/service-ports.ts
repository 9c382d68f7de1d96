// Opens the ports on which a broker serves the declared services. Each is an alias of a client listener, so it has that
// listener's login, TLS, admission rule and limits. A container's port also admits the bridges of its project. The metadata
// log knows nothing of these ports: a response that lists brokers has its endpoints replaced just before it is encoded.

import { pause } from '../../runtime/pause.ts';
import { NetworkError, type Clock } from '../../runtime/runtime.ts';
import type { ListenerAlias } from '../../wire/net/handler.ts';
import type { RpcServer } from '../../wire/net/server.ts';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import type { BrokerCommand, BrokerReport, ServiceAddress } from '../contract.ts';

type Announcement = Extract<BrokerCommand, { type: 'service-addresses' }>;
type Endpoint = {
  readonly nodeId?: number;
  readonly brokerId?: number;
  readonly host?: string;
  readonly port?: number;
};

/** A port can be busy briefly while another Highwater cluster probes it in search of free ports. */
const portAttemptsMax = 5;
const portRetryDelayMs = 50;

/** The field in which each response lists the endpoints of brokers. */
const endpointLists: ReadonlyMap<number, string> = new Map([
  [ApiKey.Metadata, 'brokers'],
  [ApiKey.DescribeCluster, 'brokers'],
  [ApiKey.FindCoordinator, 'coordinators'],
  [ApiKey.Produce, 'nodeEndpoints'],
  [ApiKey.Fetch, 'nodeEndpoints'],
  [ApiKey.ShareFetch, 'nodeEndpoints'],
  [ApiKey.ShareAcknowledge, 'nodeEndpoints'],
]);

/** Returns the response with the endpoints of a service's address in place of the listener's own. */
export function advertisePorts(
  { ports, route }: Omit<ServiceAddress, 'listenerName'>,
  apiKey: number,
  response: object,
): object {
  const field = endpointLists.get(apiKey);
  if (field === undefined) return response;
  const replacePort = (endpoint: Endpoint): Endpoint => {
    const port = ports[endpoint.nodeId ?? endpoint.brokerId ?? -1];
    return port === undefined ? endpoint : { ...endpoint, ...(route && { host: route.hostName }), port };
  };
  const endpoints = (response as Readonly<Record<string, readonly Endpoint[] | undefined>>)[field] ?? [];
  if (endpoints.length > 0) return { ...response, [field]: endpoints.map(replacePort) };
  // Before version 4, the response of FindCoordinator is itself the endpoint.
  return apiKey === ApiKey.FindCoordinator ? replacePort(response) : response;
}

export class ServicePorts {
  readonly #clock: Clock;
  readonly #nodeId: number;
  readonly #send: (report: BrokerReport) => void;
  #latest: Announcement | null = null;
  /** The client listeners, once their own ports are open. */
  #servers: readonly RpcServer[] | null = null;
  readonly #open = new Map<number, { readonly server: RpcServer; address: ServiceAddress }>();
  #queue = Promise.resolve();

  constructor(clock: Clock, nodeId: number, send: (report: BrokerReport) => void) {
    this.#clock = clock;
    this.#nodeId = nodeId;
    this.#send = send;
  }

  /** Replaces the addresses. A broker that is still starting keeps them until `openOn` is called. */
  set(announcement: Announcement): Promise<void> {
    this.#latest = announcement;
    return this.#enqueue();
  }

  openOn(servers: readonly RpcServer[]): Promise<void> {
    this.#servers = servers;
    return this.#enqueue();
  }

  #enqueue(): Promise<void> {
    return (this.#queue = this.#queue.then(() => this.#reconcile()));
  }

  async #reconcile(): Promise<void> {
    if (this.#latest === null || this.#servers === null) return;
    const { number, addresses } = this.#latest;
    const wanted = new Map(addresses.map((address) => [address.ports[this.#nodeId], address]));
    for (const [port, entry] of this.#open) {
      const address = wanted.get(port);
      if (address !== undefined && address.route?.bindAddress === entry.address.route?.bindAddress) {
        entry.address = address;
        continue;
      }
      this.#open.delete(port);
      await entry.server.closeAlias(port);
    }
    const takenPorts: number[] = [];
    for (const [port, address] of wanted)
      if (port !== undefined && !this.#open.has(port) && !(await this.#tryOpen(port, address))) takenPorts.push(port);
    this.#send({ type: 'service-ports-opened', number, takenPorts });
  }

  /** Returns false if the port cannot be used, which must not stop the broker. */
  async #tryOpen(port: number, address: ServiceAddress): Promise<boolean> {
    const { listenerName, route } = address;
    const server = this.#servers?.find(({ router }) => router.listenerName === listenerName);
    if (server === undefined) return false;
    const entry = { server, address };
    const alias: ListenerAlias = {
      port,
      containers: route && { host: route.bindAddress, listGateways: () => entry.address.route?.gateways ?? [] },
      rewrite: (apiKey, response) => advertisePorts(entry.address, apiKey, response),
    };
    for (let attempt = 1; ; attempt++) {
      try {
        await server.openAlias(alias);
        this.#open.set(port, entry);
        return true;
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error;
        if (attempt === portAttemptsMax) return false;
        await pause(this.#clock, portRetryDelayMs);
      }
    }
  }
}
