// The table of metadata APIs that the active controller serves. Each entry serves one API and can build its error
// response. The controller listener's routes, Envelope handling and broker-side forwarding are derived from this table.

import type { QuotaClientIdentity } from '../metadata/client-quota-limits.ts';
import type { ConfigResource } from '../metadata/settings-image.ts';
import type { Requester } from '../../wire/net/handler.ts';
import { allocateProducerIdsApi } from '../../wire/protocol/messages/allocate-producer-ids.ts';
import { alterClientQuotasApi } from '../../wire/protocol/messages/alter-client-quotas.ts';
import { alterConfigsApi } from '../../wire/protocol/messages/alter-configs.ts';
import { alterPartitionReassignmentsApi } from '../../wire/protocol/messages/alter-partition-reassignments.ts';
import { alterPartitionApi } from '../../wire/protocol/messages/alter-partition.ts';
import { createDelegationTokenApi } from '../../wire/protocol/messages/create-delegation-token.ts';
import { expireDelegationTokenApi } from '../../wire/protocol/messages/expire-delegation-token.ts';
import { renewDelegationTokenApi } from '../../wire/protocol/messages/renew-delegation-token.ts';
import { alterUserScramCredentialsApi } from '../../wire/protocol/messages/alter-user-scram-credentials.ts';
import { assignReplicasToDirsApi } from '../../wire/protocol/messages/assign-replicas-to-dirs.ts';
import { brokerHeartbeatApi } from '../../wire/protocol/messages/broker-heartbeat.ts';
import { brokerRegistrationApi } from '../../wire/protocol/messages/broker-registration.ts';
import { controllerRegistrationApi } from '../../wire/protocol/messages/controller-registration.ts';
import { createAclsApi } from '../../wire/protocol/messages/create-acls.ts';
import { createPartitionsApi } from '../../wire/protocol/messages/create-partitions.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteAclsApi } from '../../wire/protocol/messages/delete-acls.ts';
import { deleteTopicsApi } from '../../wire/protocol/messages/delete-topics.ts';
import { electLeadersApi } from '../../wire/protocol/messages/elect-leaders.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import { listPartitionReassignmentsApi } from '../../wire/protocol/messages/list-partition-reassignments.ts';
import { unregisterBrokerApi } from '../../wire/protocol/messages/unregister-broker.ts';
import { updateFeaturesApi } from '../../wire/protocol/messages/update-features.ts';
import type { Api, Encodable } from '../../wire/protocol/schema.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import { createAcls, deleteAcls } from './acl-control.ts';
import { alterClientQuotas } from './client-quota-control.ts';
import { assignReplicasToDirs, registerController, unregisterBroker } from './cluster-control.ts';
import { alterConfigs, incrementalAlterConfigs } from './configuration-control.ts';
import type { ControllerDecisionContext, ControllerResult, RequestItemError } from './decision.ts';
import { updateFeatures } from './feature-control.ts';
import { alterPartition } from './isr-control.ts';
import { electLeaders } from './leadership-control.ts';
import { allocateProducerIds } from './producer-id-control.ts';
import type { QuorumController } from './quorum-controller.ts';
import { alterPartitionReassignments, listPartitionReassignments } from './reassignment-control.ts';
import {
  createDelegationToken,
  expireDelegationToken,
  emptyTokenCreationResponse,
  unsetTokenTimestamp,
  renewDelegationToken,
} from './delegation-token-control.ts';
import { alterUserScramCredentials } from './scram-control.ts';
import { createPartitions, createTopics, deleteTopics } from './topic-control.ts';

/** The sender of a request. For a forwarded request this is the original client, not the forwarding broker. */
export type RequestSenderIdentity = Requester & QuotaClientIdentity;

export type ControllerApi<Request = unknown, Response = unknown> = {
  readonly api: Api<Request, Response>;
  /** Whether brokers forward this API from their clients in an Envelope. */
  readonly isForwarded: boolean;
  /** Resolves once the resulting records are committed. Rejects with an ApiError if the request fails as a whole. */
  serve(
    controller: QuorumController,
    request: Request,
    apiVersion: number,
    client: RequestSenderIdentity,
  ): Promise<Response>;
  /** Builds the error response for a request that failed as a whole. */
  failed(request: Request, error: RequestItemError, apiVersion: number): Encodable<Response>;
};

function decisionApi<Q, P>(
  api: Api<Q, P>,
  isForwarded: boolean,
  decide: (view: ControllerDecisionContext, request: Q, apiVersion: number) => ControllerResult<P>,
  failed: (request: Q, error: RequestItemError, apiVersion: number) => Encodable<P>,
): ControllerApi {
  return defineApi({
    api,
    isForwarded,
    serve: (controller, request, apiVersion) =>
      controller.perform(api.name, (view) => decide(view, request, apiVersion)),
    failed,
  });
}

/**
 * Defines an API whose partition mutations count against the client's quota. From version `strictFrom` on, requests
 * over the quota are rejected (KIP-599).
 */
function mutationQuotaApi<Q, P extends { readonly throttleTimeMs: number }>(
  api: Api<Q, P>,
  strictFrom: number,
  decide: (view: ControllerDecisionContext, request: Q, apiVersion: number) => ControllerResult<P>,
  failed: (request: Q, error: RequestItemError, apiVersion: number) => Encodable<P>,
): ControllerApi {
  return defineApi({
    api,
    isForwarded: true,
    serve: (controller, request, apiVersion, quota) =>
      controller.performWithinQuota(api.name, { quota, isStrict: apiVersion >= strictFrom }, (view) =>
        decide(view, request, apiVersion),
      ),
    failed,
  });
}

function failedResources(
  requested: readonly { readonly resourceType: number; readonly resourceName: string }[],
  error: RequestItemError,
): (RequestItemError & { resourceType: ConfigResource['type']; resourceName: string })[] {
  return requested.map(({ resourceType, resourceName }) => ({ ...error, resourceType, resourceName }));
}

const topicApis: readonly ControllerApi[] = [
  mutationQuotaApi(createTopicsApi, 6, createTopics, (request, error) => ({
    topics: request.topics.map(({ name }) => ({ name, topicId: zeroUuid, ...error })),
  })),
  mutationQuotaApi(deleteTopicsApi, 5, deleteTopics, (request, error) => ({
    responses: [
      ...request.topics.map(({ name, topicId }) => ({ name, topicId, ...error })),
      ...request.topicNames.map((name) => ({ name, ...error })),
    ],
  })),
  mutationQuotaApi(createPartitionsApi, 3, createPartitions, (request, error) => ({
    results: request.topics.map(({ name }) => ({ name, ...error })),
  })),
  decisionApi(electLeadersApi, true, electLeaders, (request, error, apiVersion) => ({
    // ElectLeaders version 0 has no top-level error code.
    ...(apiVersion >= 1 ? { errorCode: error.errorCode } : {}),
    replicaElectionResults: (request.topicPartitions ?? []).map(({ topic, partitions }) => ({
      topic,
      partitionResult: partitions.map((partitionId) => ({ partitionId, ...error })),
    })),
  })),
  decisionApi(alterPartitionReassignmentsApi, true, alterPartitionReassignments, (request, error) => ({
    ...error,
    responses: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...error })),
    })),
  })),
  decisionApi(listPartitionReassignmentsApi, true, listPartitionReassignments, (_request, error) => error),
];

const configApis: readonly ControllerApi[] = [
  decisionApi(incrementalAlterConfigsApi, true, incrementalAlterConfigs, (request, error) => ({
    responses: failedResources(request.resources, error),
  })),
  decisionApi(alterConfigsApi, true, alterConfigs, (request, error) => ({
    responses: failedResources(request.resources, error),
  })),
  decisionApi(alterClientQuotasApi, true, alterClientQuotas, (request, error) => ({
    entries: request.entries.map(({ entity }) => ({ ...error, entity })),
  })),
  decisionApi(updateFeaturesApi, true, updateFeatures, (request, error) => ({
    ...error,
    results: request.featureUpdates.map(({ feature }) => ({ feature, ...error })),
  })),
];

const accessApis: readonly ControllerApi[] = [
  decisionApi(createAclsApi, true, createAcls, (request, error) => ({ results: request.creations.map(() => error) })),
  decisionApi(deleteAclsApi, true, deleteAcls, (request, error) => ({
    filterResults: request.filters.map(() => ({ ...error, matchingAcls: [] })),
  })),
  decisionApi(alterUserScramCredentialsApi, true, alterUserScramCredentials, ({ deletions, upsertions }, error) => ({
    results: [...new Set([...deletions, ...upsertions].map(({ name }) => name))].map((user) => ({ user, ...error })),
  })),
];

/** Defines an API whose handler needs the identity of the original client, as the delegation token APIs do. */
function requesterApi<Q, P>(
  api: Api<Q, P>,
  decide: (view: ControllerDecisionContext, request: Q, client: Requester, apiVersion: number) => ControllerResult<P>,
  failed: (request: Q, error: RequestItemError) => Encodable<P>,
): ControllerApi {
  return defineApi({
    api,
    isForwarded: true,
    serve: (controller, request, apiVersion, client) =>
      controller.perform(api.name, (view) => decide(view, request, client, apiVersion)),
    failed,
  });
}

const tokenApis: readonly ControllerApi[] = [
  requesterApi(createDelegationTokenApi, createDelegationToken, (_request, { errorCode }) => ({
    ...emptyTokenCreationResponse,
    errorCode,
  })),
  requesterApi(renewDelegationTokenApi, renewDelegationToken, (_request, { errorCode }) => ({
    errorCode,
    expiryTimestampMs: unsetTokenTimestamp,
  })),
  requesterApi(expireDelegationTokenApi, expireDelegationToken, (_request, { errorCode }) => ({
    errorCode,
    expiryTimestampMs: unsetTokenTimestamp,
  })),
];

/** Erases the request and response types so that all APIs fit in one table. */
function defineApi<Q, P>(described: ControllerApi<Q, P>): ControllerApi {
  // The cast is safe because each entry only receives requests decoded by its own API.
  return described as unknown as ControllerApi;
}

const nodeApis: readonly ControllerApi[] = [
  defineApi({
    api: brokerRegistrationApi,
    isForwarded: false,
    serve: (controller, request) => controller.registerBroker(request),
    failed: (_request, { errorCode }) => ({ errorCode }),
  }),
  defineApi({
    api: brokerHeartbeatApi,
    isForwarded: false,
    serve: (controller, request) => controller.brokerHeartbeat(request),
    failed: (_request, { errorCode }) => ({ errorCode }),
  }),
  decisionApi(controllerRegistrationApi, false, registerController, (_request, error) => error),
  decisionApi(
    unregisterBrokerApi,
    true,
    (view, request) => unregisterBroker(view, request.brokerId),
    (_request, error) => error,
  ),
  decisionApi(alterPartitionApi, false, alterPartition, (_request, { errorCode }) => ({ errorCode })),
  decisionApi(allocateProducerIdsApi, false, allocateProducerIds, (_request, { errorCode }) => ({ errorCode })),
  decisionApi(assignReplicasToDirsApi, false, assignReplicasToDirs, (_request, { errorCode }) => ({ errorCode })),
];

export const controllerApis: readonly ControllerApi[] = [
  ...topicApis,
  ...configApis,
  ...accessApis,
  ...tokenApis,
  ...nodeApis,
];
