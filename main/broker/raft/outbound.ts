// Sends the quorum's requests over the transport as Kafka messages and converts the responses back.

import { unreachable } from '../../core/assert.ts';
import type { RaftTransport, Voter } from './contract.ts';
import type { QuorumResponse, QuorumRequest } from './quorum-types.ts';
import {
  addVoterRequest,
  parseVoterChangeResponse,
  parseUpdateVoterResponse,
  parseVersionsResponse,
  removeVoterRequest,
  updateVoterRequest,
  versionsRequest,
} from './voter-messages.ts';
import {
  beginQuorumEpochRequest,
  endQuorumEpochRequest,
  fetchRequest,
  fetchSnapshotRequest,
  parseEpochResponse,
  parseFetchResponse,
  parseFetchSnapshotResponse,
  parseVoteResponse,
  voteRequest,
  type NodeAddress,
  type WireContext,
} from './wire-messages.ts';

/**
 * Sends one quorum request and converts its response. Resolves to null if the response has a top-level error or no
 * partition. Rejects if no response arrives or it is malformed.
 */
export async function sendRequest(
  transport: RaftTransport,
  wire: WireContext,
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
      return parseVoteResponse(noted(await transport.send(to, request.api, voteRequest(wire, request), timeoutMs)));
    case 'beginQuorumEpoch': {
      const message = beginQuorumEpochRequest(wire, request);
      return parseEpochResponse(request.api, noted(await transport.send(to, request.api, message, timeoutMs)));
    }
    case 'endQuorumEpoch': {
      const message = endQuorumEpochRequest(wire, request);
      return parseEpochResponse(request.api, noted(await transport.send(to, request.api, message, timeoutMs)));
    }
    case 'fetch':
      return parseFetchResponse(noted(await transport.send(to, request.api, fetchRequest(wire, request), timeoutMs)));
    case 'fetchSnapshot': {
      const message = fetchSnapshotRequest(wire, request);
      return parseFetchSnapshotResponse(noted(await transport.send(to, request.api, message, timeoutMs)));
    }
    case 'addVoter': {
      const message = addVoterRequest(wire, request, timeoutMs);
      return parseVoterChangeResponse(request.api, await transport.send(to, 'addRaftVoter', message, timeoutMs));
    }
    case 'removeVoter': {
      const message = removeVoterRequest(wire, request);
      return parseVoterChangeResponse(request.api, await transport.send(to, 'removeRaftVoter', message, timeoutMs));
    }
    case 'updateVoter':
      return parseUpdateVoterResponse(
        await transport.send(to, 'updateRaftVoter', updateVoterRequest(wire, request), timeoutMs),
      );
    case 'apiVersions':
      return parseVersionsResponse(await transport.send(to, 'apiVersions', versionsRequest(), timeoutMs));
    default:
      return unreachable(request);
  }
}
