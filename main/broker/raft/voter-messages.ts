// Converts between Kafka's voter change messages (KIP-853) and the quorum's internal messages. No I/O.

import { toBrokerId } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { AddRaftVoterRequest, AddRaftVoterResponse } from '../../wire/protocol/messages/add-raft-voter.ts';
import type { ApiVersionsRequest, ApiVersionsResponse } from '../../wire/protocol/messages/api-versions.ts';
import type {
  RemoveRaftVoterRequest,
  RemoveRaftVoterResponse,
} from '../../wire/protocol/messages/remove-raft-voter.ts';
import type {
  UpdateRaftVoterRequest,
  UpdateRaftVoterResponse,
} from '../../wire/protocol/messages/update-raft-voter.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import type { Endpoint, Voter } from './contract.ts';
import type {
  AddVoterRequest,
  VoterChangeResponse,
  RemoveVoterRequest,
  UpdateVoterRequest,
  KraftVersionsResponse,
} from './quorum-types.ts';
import { directoryIdOrNull, raftErrorFromCode, nodeIdOrNull, type RaftMessageContext } from './wire-messages.ts';

/** A parsed request, or the error that rejects it before it reaches the quorum. */
export type ParsedVoterChangeRequest<A> =
  | { readonly request: A }
  | { readonly errorCode: number; readonly errorMessage: string | null };

/**
 * The state that a voter change request is validated against: the cluster id, the controller listener name and whether
 * this node is the leader.
 */
export type VoterChangeContext = { readonly wire: RaftMessageContext; readonly isLeader: boolean };

function findRequestError(
  { wire, isLeader }: VoterChangeContext,
  clusterId: string | null,
): { readonly errorCode: number; readonly errorMessage: string | null } | null {
  if (clusterId !== null && clusterId !== wire.clusterId) {
    const errorMessage = `The given id "${clusterId}" doesn't match the cluster id "${wire.clusterId}"`;
    return { errorCode: ErrorCode.INCONSISTENT_CLUSTER_ID, errorMessage };
  }
  return isLeader ? null : { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER, errorMessage: null };
}

const invalidRequest = (errorMessage: string | null) => ({ errorCode: ErrorCode.INVALID_REQUEST, errorMessage });

export function parseAddVoterRequest(
  context: VoterChangeContext,
  request: AddRaftVoterRequest,
): ParsedVoterChangeRequest<AddVoterRequest> {
  const refused = findRequestError(context, request.clusterId);
  if (refused !== null) return refused;
  const { voterId, voterDirectoryId, ackWhenCommitted, listeners } = request;
  if (voterId < 0 || directoryIdOrNull(voterDirectoryId) === null) {
    return invalidRequest("Add voter request didn't include a valid voter");
  }
  const { listenerName } = context.wire;
  const voter = voterOf(voterId, voterDirectoryId, listeners, listenerName);
  if (voter === null) {
    const message = `Add voter request didn't include the endpoint (${endpointsText(listeners)}) for the default listener`;
    return invalidRequest(`${message} ListenerName(${listenerName})`);
  }
  return { request: { api: 'addVoter', voter, ackWhenCommitted } };
}

export function parseRemoveVoterRequest(
  context: VoterChangeContext,
  request: RemoveRaftVoterRequest,
): ParsedVoterChangeRequest<RemoveVoterRequest> {
  const refused = findRequestError(context, request.clusterId);
  if (refused !== null) return refused;
  const directoryId = directoryIdOrNull(request.voterDirectoryId);
  if (request.voterId < 0 || directoryId === null) {
    return invalidRequest("Remove voter request didn't include a valid voter");
  }
  return { request: { api: 'removeVoter', voter: { id: request.voterId, directoryId } } };
}

export function parseUpdateVoterRequest(
  wire: RaftMessageContext,
  request: UpdateRaftVoterRequest,
): ParsedVoterChangeRequest<UpdateVoterRequest> {
  const refused = findRequestError({ wire, isLeader: true }, request.clusterId);
  if (refused !== null) return refused;
  const { voterId, voterDirectoryId, listeners, currentLeaderEpoch: epoch, kRaftVersionFeature } = request;
  const { minSupportedVersion: min, maxSupportedVersion: max } = kRaftVersionFeature;
  const voter = voterOf(voterId, voterDirectoryId, listeners, wire.listenerName);
  const isValid = voterId >= 0 && directoryIdOrNull(voterDirectoryId) !== null && min >= 0 && max >= min;
  if (!isValid || voter === null) return invalidRequest(null);
  return { request: { api: 'updateVoter', epoch, voter: { ...voter, kraftVersions: { min, max } } } };
}

function voterOf(id: number, directoryId: string, listeners: readonly Endpoint[], listenerName: string): Voter | null {
  const endpoint = listeners.find(({ name }) => name === listenerName);
  if (endpoint === undefined) return null;
  const endpoints = listeners.map(({ name, host, port }) => ({ name, host, port }));
  return { id: toBrokerId(id), host: endpoint.host, port: endpoint.port, directoryId, endpoints };
}

function endpointsText(listeners: readonly Endpoint[]): string {
  const texts = listeners.map(({ name, host, port }) => `ListenerName(${name})=${host}/<unresolved>:${port}`);
  return `Endpoints(endpoints={${texts.join(', ')}})`;
}

export function buildAddVoterRequest(
  wire: RaftMessageContext,
  request: AddVoterRequest,
  timeoutMs: number,
): Encodable<AddRaftVoterRequest> {
  const { clusterId } = wire;
  return { clusterId, timeoutMs, ...voterFields(request.voter), ackWhenCommitted: request.ackWhenCommitted };
}

export function buildRemoveVoterRequest(
  wire: RaftMessageContext,
  { voter }: RemoveVoterRequest,
): Encodable<RemoveRaftVoterRequest> {
  return { clusterId: wire.clusterId, voterId: voter.id, voterDirectoryId: voter.directoryId ?? zeroUuid };
}

export function buildUpdateVoterRequest(
  wire: RaftMessageContext,
  request: UpdateVoterRequest,
): Encodable<UpdateRaftVoterRequest> {
  const { min = 0, max = 0 } = request.voter.kraftVersions ?? {};
  return {
    clusterId: wire.clusterId,
    currentLeaderEpoch: request.epoch,
    ...voterFields(request.voter),
    kRaftVersionFeature: { minSupportedVersion: min, maxSupportedVersion: max },
  };
}

function voterFields({ id, directoryId = zeroUuid, endpoints = [] }: Voter) {
  const listeners = endpoints.map(({ name, host, port }) => ({ name, host, port }));
  return { voterId: id, voterDirectoryId: directoryId, listeners };
}

export function buildApiVersionsRequest(): Encodable<ApiVersionsRequest> {
  return { clientSoftwareName: 'highwater', clientSoftwareVersion: '1' };
}

/** Parses an AddRaftVoter or RemoveRaftVoter response. These carry no epoch or leader. */
export function parseVoterChangeResponse(
  api: 'addVoter' | 'removeVoter',
  response: AddRaftVoterResponse | RemoveRaftVoterResponse,
): VoterChangeResponse {
  const { errorCode, errorMessage: message } = response;
  return { api, error: raftErrorFromCode(errorCode), message, epoch: -1, leader: null };
}

export function parseUpdateVoterResponse(response: UpdateRaftVoterResponse): VoterChangeResponse {
  const { leaderEpoch: epoch, leaderId } = response.currentLeader;
  return {
    api: 'updateVoter',
    error: raftErrorFromCode(response.errorCode),
    message: null,
    epoch,
    leader: nodeIdOrNull(leaderId),
  };
}

export function parseVersionsResponse(response: ApiVersionsResponse): KraftVersionsResponse {
  const feature = response.supportedFeatures.find(({ name }) => name === 'kraft.version');
  const kraftVersions = feature === undefined ? null : { min: feature.minVersion, max: feature.maxVersion };
  return { api: 'apiVersions', error: raftErrorFromCode(response.errorCode), kraftVersions, epoch: -1, leader: null };
}
