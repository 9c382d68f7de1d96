// ACL checks for controller APIs that require a permission on the cluster resource, such as Vote, BrokerHeartbeat and
// UnregisterBroker. The checks for the Describe APIs are in metadata.ts.

import { addRaftVoterApi } from '../../../wire/protocol/messages/add-raft-voter.ts';
import { allocateProducerIdsApi } from '../../../wire/protocol/messages/allocate-producer-ids.ts';
import { alterClientQuotasApi } from '../../../wire/protocol/messages/alter-client-quotas.ts';
import { alterPartitionReassignmentsApi } from '../../../wire/protocol/messages/alter-partition-reassignments.ts';
import { alterPartitionApi } from '../../../wire/protocol/messages/alter-partition.ts';
import { alterUserScramCredentialsApi } from '../../../wire/protocol/messages/alter-user-scram-credentials.ts';
import { assignReplicasToDirsApi } from '../../../wire/protocol/messages/assign-replicas-to-dirs.ts';
import { beginQuorumEpochApi } from '../../../wire/protocol/messages/begin-quorum-epoch.ts';
import { brokerHeartbeatApi } from '../../../wire/protocol/messages/broker-heartbeat.ts';
import { brokerRegistrationApi } from '../../../wire/protocol/messages/broker-registration.ts';
import { controllerRegistrationApi } from '../../../wire/protocol/messages/controller-registration.ts';
import { createAclsApi } from '../../../wire/protocol/messages/create-acls.ts';
import { deleteAclsApi } from '../../../wire/protocol/messages/delete-acls.ts';
import { electLeadersApi } from '../../../wire/protocol/messages/elect-leaders.ts';
import { endQuorumEpochApi } from '../../../wire/protocol/messages/end-quorum-epoch.ts';
import { envelopeApi } from '../../../wire/protocol/messages/envelope.ts';
import { fetchSnapshotApi } from '../../../wire/protocol/messages/fetch-snapshot.ts';
import { fetchApi } from '../../../wire/protocol/messages/fetch.ts';
import { listPartitionReassignmentsApi } from '../../../wire/protocol/messages/list-partition-reassignments.ts';
import { removeRaftVoterApi } from '../../../wire/protocol/messages/remove-raft-voter.ts';
import { unregisterBrokerApi } from '../../../wire/protocol/messages/unregister-broker.ts';
import { updateFeaturesApi } from '../../../wire/protocol/messages/update-features.ts';
import { updateRaftVoterApi } from '../../../wire/protocol/messages/update-raft-voter.ts';
import { voteApi } from '../../../wire/protocol/messages/vote.ts';
import { AclOperation } from '../acl.ts';
import {
  createClusterPermissionGuard,
  defineGuard,
  authorizationErrors,
  type ApiWithAuthorizationGuard,
} from './guard.ts';

const { ALTER, ALTER_CONFIGS, CLUSTER_ACTION, DESCRIBE } = AclOperation;

type WithErrorCode = { readonly errorCode: number };
const codeOnly = (_request: unknown, { errorCode }: WithErrorCode): WithErrorCode => ({ errorCode });

/** ACL checks for the requests that only brokers and controllers send. */
const nodeGuards: readonly ApiWithAuthorizationGuard[] = [
  createClusterPermissionGuard(fetchApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(fetchSnapshotApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(voteApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(beginQuorumEpochApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(endQuorumEpochApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(envelopeApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(brokerRegistrationApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(brokerHeartbeatApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(controllerRegistrationApi, CLUSTER_ACTION, (_request, refusal) => refusal),
  createClusterPermissionGuard(alterPartitionApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(allocateProducerIdsApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(assignReplicasToDirsApi, CLUSTER_ACTION, codeOnly),
  createClusterPermissionGuard(updateRaftVoterApi, CLUSTER_ACTION, codeOnly),
];

export const controllerGuards: readonly ApiWithAuthorizationGuard[] = [
  ...nodeGuards,
  defineGuard(electLeadersApi, (access, context, request, serve) => {
    if (access.cluster(context, ALTER)) return serve(request);
    return {
      // ElectLeaders version 0 has no top-level error code.
      ...(context.apiVersion >= 1 ? { errorCode: authorizationErrors.cluster.errorCode } : {}),
      replicaElectionResults: (request.topicPartitions ?? []).map(({ topic, partitions }) => ({
        topic,
        partitionResult: partitions.map((partitionId) => ({ partitionId, ...authorizationErrors.cluster })),
      })),
    };
  }),
  createClusterPermissionGuard(alterPartitionReassignmentsApi, ALTER, (request, refusal) => ({
    ...refusal,
    responses: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...refusal })),
    })),
  })),
  createClusterPermissionGuard(listPartitionReassignmentsApi, DESCRIBE, (_request, refusal) => refusal),
  createClusterPermissionGuard(alterClientQuotasApi, ALTER_CONFIGS, (request, refusal) => ({
    entries: request.entries.map(({ entity }) => ({ ...refusal, entity })),
  })),
  createClusterPermissionGuard(alterUserScramCredentialsApi, ALTER, (request, refusal) => ({
    results: [...new Set([...request.deletions, ...request.upsertions].map(({ name }) => name))].map((user) => ({
      user,
      ...refusal,
    })),
  })),
  createClusterPermissionGuard(updateFeaturesApi, ALTER, (_request, refusal) => refusal),
  createClusterPermissionGuard(createAclsApi, ALTER, (request, refusal) => ({
    results: request.creations.map(() => refusal),
  })),
  createClusterPermissionGuard(deleteAclsApi, ALTER, (request, refusal) => ({
    filterResults: request.filters.map(() => ({ ...refusal, matchingAcls: [] })),
  })),
  createClusterPermissionGuard(unregisterBrokerApi, ALTER, (_request, refusal) => refusal),
  createClusterPermissionGuard(addRaftVoterApi, ALTER, (_request, refusal) => refusal),
  createClusterPermissionGuard(removeRaftVoterApi, ALTER, (_request, refusal) => refusal),
];
