// Sends the quorum's requests over the transport as Kafka messages and converts the responses back.

import { unreachable } from '../../core/assert.ts';
import type { RaftTransport, Voter } from './contract.ts';
import type { QuorumResponse, QuorumRequest } from './quorum-types.ts';
import {
  buildAddVoterRequest,
  parseVoterChangeResponse,
  parseUpdateVoterResponse,
  parseVersionsResponse,
  buildRemoveVoterRequest,
  buildUpdateVoterRequest,
  buildApiVersionsRequest,
} from './voter-messages.ts';
import {
  buildBeginQuorumEpochRequest,
  buildEndQuorumEpochRequest,
  buildFetchRequest,
  buildFetchSnapshotRequest,
  parseQuorumEpochResponse,
  parseFetchResponse,
  parseFetchSnapshotResponse,
  parseVoteResponse,
  buildVoteRequest,
  type NodeAddress,
  type RaftMessageContext,
} from './wire-messages.ts';

/**
 * Sends one quorum request and converts its response. Resolves to null if an election or fetch response has a top-level
 * error or no partition. Rejects if no response arrives or it is malformed.
 */
export async function sendRaftRequest(
  transport: RaftTransport,
  wire: RaftMessageContext,
  to: Voter,
  request: QuorumRequest,
): Promise<QuorumResponse | null> {
  const timeoutMs = wire.config.requestTimeoutMs;
  const noted = <W extends { readonly nodeEndpoints: readonly NodeAddress[] }>(response: W): W => {
    wire.noteAddresses(response.nodeEndpoints);
    return response;
  };
  switch (request.api) {
    case 'vote':
      return parseVoteResponse(
        noted(await transport.send(to, request.api, buildVoteRequest(wire, request), timeoutMs)),
      );
    case 'beginQuorumEpoch': {
      const message = buildBeginQuorumEpochRequest(wire, request);
      return parseQuorumEpochResponse(request.api, noted(await transport.send(to, request.api, message, timeoutMs)));
    }
    case 'endQuorumEpoch': {
      const message = buildEndQuorumEpochRequest(wire, request);
      return parseQuorumEpochResponse(request.api, noted(await transport.send(to, request.api, message, timeoutMs)));
    }
    case 'fetch':
      return parseFetchResponse(
        noted(await transport.send(to, request.api, buildFetchRequest(wire, request), timeoutMs)),
      );
    case 'fetchSnapshot': {
      const message = buildFetchSnapshotRequest(wire, request);
      return parseFetchSnapshotResponse(noted(await transport.send(to, request.api, message, timeoutMs)));
    }
    case 'addVoter': {
      const message = buildAddVoterRequest(wire, request, timeoutMs);
      return parseVoterChangeResponse(request.api, await transport.send(to, 'addRaftVoter', message, timeoutMs));
    }
    case 'removeVoter': {
      const message = buildRemoveVoterRequest(wire, request);
      return parseVoterChangeResponse(request.api, await transport.send(to, 'removeRaftVoter', message, timeoutMs));
    }
    case 'updateVoter':
      return parseUpdateVoterResponse(
        await transport.send(to, 'updateRaftVoter', buildUpdateVoterRequest(wire, request), timeoutMs),
      );
    case 'apiVersions':
      return parseVersionsResponse(await transport.send(to, 'apiVersions', buildApiVersionsRequest(), timeoutMs));
    default:
      return unreachable(request);
  }
}
