// Sends raft requests over the network. Fetches are long polls and use separate connections, so that a vote never
// queues behind one.

import { NodeConnections, type NodeConnectionsOptions } from '../../wire/net/node-connections.ts';
import type { RaftTransport, Voter } from '../raft/contract.ts';
import { raftApis } from '../raft/wire-apis.ts';
import type { Runtime } from '../../runtime/runtime.ts';

export type NetworkRaftTransport = RaftTransport & { close(): void };

/**
 * The initial delay before reconnecting to a quorum node. It is short, because an election must reach a restarted node
 * as soon as that node is back.
 */
const reconnectBackoffMs = 20;
const reconnectBackoffMsMax = 200;

export type RaftTransportOptions = Pick<NodeConnectionsOptions, 'connectTimeoutMs' | 'security' | 'onRefused'> & {
  readonly runtime: Runtime;
  readonly nodeId: number;
};

export function createRaftTransport({ runtime, nodeId, ...shared }: RaftTransportOptions): NetworkRaftTransport {
  const { clock, network, random } = runtime;
  // The latest address of each node. Raft supplies it with every request, because voters can be added, removed or
  // moved.
  const addresses = new Map<number, Voter>();
  const endpointOf = (id: number): Voter | null => addresses.get(id) ?? null;
  const open = (purpose: string): NodeConnections =>
    new NodeConnections({
      clock,
      network,
      random,
      clientId: `raft-client-${nodeId}${purpose}`,
      endpointOf,
      ...shared,
      reconnectBackoffMs,
      reconnectBackoffMsMax,
      negotiate: true,
    });
  const elections = open('');
  const fetches = open('-fetch');
  return {
    send: (to, name, request, timeoutMs) => {
      addresses.set(to.id, to);
      const isFetch = name === 'fetch' || name === 'fetchSnapshot';
      return (isFetch ? fetches : elections).send(to.id, raftApis[name], request, { timeoutMs });
    },
    close: () => {
      elections.closeAll();
      fetches.closeAll();
    },
  };
}
