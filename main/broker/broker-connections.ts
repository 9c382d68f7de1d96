// This broker's connections to other brokers. Each purpose, such as fetching or writing transaction markers, has its
// own connections. A connection handles requests in order, so a long poll on a shared one would block all other
// requests.

import type { BrokerId } from '../core/ids.ts';
import { NodeConnections, type NodeConnectionsOptions } from '../wire/net/node-connections.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { ClusterMetadata } from './replication/contract.ts';

export type BrokerConnectionsOptions = Pick<NodeConnectionsOptions, 'security' | 'onRefused'> & {
  readonly runtime: Runtime;
  readonly nodeId: BrokerId;
  readonly metadata: Pick<ClusterMetadata, 'endpoint'>;
  readonly requestTimeoutMs: number;
};

const commonOptions = { connectTimeoutMs: 1000, reconnectBackoffMs: 20, reconnectBackoffMsMax: 500 };

export class BrokerConnections {
  readonly fetches: NodeConnections;
  /** Connections for ListOffsets requests to partition leaders. */
  readonly offsets: NodeConnections;
  /**
   * Connections for WriteTxnMarkers. That request waits until its markers are replicated, so it must not share a
   * connection with transaction verification.
   */
  readonly markers: NodeConnections;
  readonly verifications: NodeConnections;
  readonly shares: NodeConnections;

  constructor({ runtime, nodeId, metadata, ...options }: BrokerConnectionsOptions) {
    const { clock, network, random } = runtime;
    const endpointOf = (id: number) => metadata.endpoint(id as BrokerId);
    const open = (purpose: string): NodeConnections => {
      const clientId = `broker-${nodeId}-${purpose}`;
      return new NodeConnections({ clock, network, random, clientId, endpointOf, ...commonOptions, ...options });
    };
    this.fetches = open('fetcher');
    this.offsets = open('offsets');
    this.markers = open('markers');
    this.verifications = open('transactions');
    this.shares = open('shares');
  }

  closeAll(): void {
    for (const each of [this.fetches, this.offsets, this.markers, this.verifications, this.shares]) each.closeAll();
  }
}
