// Sends raft requests over the network. Fetches are long polls and use separate connections, so that a vote never
// queues behind one.

import { NodeConnections, type NodeConnectionsOptions } from '../../wire/net/node-connections.ts';
import { addRaftVoterApi } from '../../wire/protocol/messages/add-raft-voter.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { beginQuorumEpochApi } from '../../wire/protocol/messages/begin-quorum-epoch.ts';
import { endQuorumEpochApi } from '../../wire/protocol/messages/end-quorum-epoch.ts';
import { fetchSnapshotApi } from '../../wire/protocol/messages/fetch-snapshot.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { removeRaftVoterApi } from '../../wire/protocol/messages/remove-raft-voter.ts';
import { updateRaftVoterApi } from '../../wire/protocol/messages/update-raft-voter.ts';
import { voteApi } from '../../wire/protocol/messages/vote.ts';
import type { Api } from '../../wire/protocol/schema.ts';
import type { RaftApiName, RaftApis, RaftTransport, Voter } from '../raft/contract.ts';
import type { Runtime } from '../../runtime/runtime.ts';

const apis: {
  readonly [Name in RaftApiName]: Api<RaftApis[Name]['request'], RaftApis[Name]['response']>;
} = {
  vote: voteApi,
  beginQuorumEpoch: beginQuorumEpochApi,
  endQuorumEpoch: endQuorumEpochApi,
  fetch: fetchApi,
  fetchSnapshot: fetchSnapshotApi,
  addRaftVoter: addRaftVoterApi,
  removeRaftVoter: removeRaftVoterApi,
  updateRaftVoter: updateRaftVoterApi,
  apiVersions: apiVersionsApi,
};

export type NetworkRaftTransport = RaftTransport & { close(): void };

/**
 * The delay before reconnecting to a quorum node. It is short, because an election must reach a restarted node as soon
 * as that node is back.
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
      return (isFetch ? fetches : elections).send(to.id, apis[name], request, { timeoutMs });
    },
    close: () => {
      elections.closeAll();
      fetches.closeAll();
    },
  };
}
