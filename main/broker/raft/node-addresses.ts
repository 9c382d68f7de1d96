// Resolves node ids to addresses, using the voters in the configuration or the log, leader endpoints learned from other
// nodes, and the bootstrap servers. No I/O.

import { toBrokerId } from '../../core/ids.ts';
import type { RaftNodeOptions, Voter } from './contract.ts';
import type { VoterHistory } from './voter-history.ts';
import type { NodeAddress } from './wire-messages.ts';

/**
 * The maximum number of leader addresses to remember from other nodes' messages. At this limit, all of them are
 * forgotten.
 */
const learnedAddressesMax = 1000;

/** The kraft.version range that this implementation supports (KIP-853). */
export const supportedKraftVersions = { min: 0, max: 1 };

type AddressOptions = Pick<
  RaftNodeOptions<never>,
  'nodeId' | 'directoryId' | 'voters' | 'listenerName' | 'endpoint' | 'bootstrapServers' | 'controllerAddresses'
>;

export class NodeAddresses {
  /** This node's voter entry, or null if it has no advertised address. */
  readonly own: Voter | null;
  /** Placeholder ids for the bootstrap servers: -2, -3 and so on, as in Kafka. */
  readonly bootstrapIds: readonly number[];
  readonly #configured: ReadonlyMap<number, Pick<Voter, 'host' | 'port'>>;
  readonly #history: VoterHistory;
  readonly #bootstrap: ReadonlyMap<number, Voter>;
  readonly #learned = new Map<number, Voter>();

  constructor(options: AddressOptions, history: VoterHistory) {
    const { nodeId: id, directoryId, listenerName: name, endpoint } = options;
    this.#history = history;
    this.#configured = new Map(
      [...(options.controllerAddresses ?? []), ...options.voters].map((node) => [node.id, node]),
    );
    const address = endpoint ?? this.#configured.get(id) ?? null;
    this.own = address && {
      id,
      host: address.host,
      port: address.port,
      directoryId,
      endpoints: [{ name, host: address.host, port: address.port }],
      kraftVersions: supportedKraftVersions,
    };
    const servers = (options.bootstrapServers ?? []).map(({ host, port }, index) => ({ id: -2 - index, host, port }));
    this.bootstrapIds = servers.map((server) => server.id);
    this.#bootstrap = new Map(servers.map((server) => [server.id, { ...server, id: server.id as Voter['id'] }]));
  }

  of(id: number): Voter | null {
    const voter = this.#history.last.get(id);
    const configured = this.#configured.get(id);
    if (voter !== null) {
      // Prefer the configured address: the cluster may have moved to other ports since the voters record was written.
      return configured === undefined ? voter : { ...voter, host: configured.host, port: configured.port };
    }
    if (id === this.own?.id) return this.own;
    return this.#learned.get(id) ?? this.#bootstrap.get(id) ?? null;
  }

  addDiscovered(nodes: readonly NodeAddress[]): void {
    for (const { nodeId, host, port } of nodes) {
      const known = this.#learned.get(nodeId);
      if (nodeId < 0 || host === '' || (known?.host === host && known.port === port)) continue;
      if (this.#learned.size >= learnedAddressesMax) this.#learned.clear();
      this.#learned.set(nodeId, { id: toBrokerId(nodeId), host, port });
    }
  }
}
