// The error rules for the APIs whose requests fail as a whole. They follow Kafka's `getErrorResponse` methods.

import type { ApiWithRequestErrorOnly } from '../../core/error-fault-apis.ts';
import { alterClientQuotasApi } from '../../wire/protocol/messages/alter-client-quotas.ts';
import { alterUserScramCredentialsApi } from '../../wire/protocol/messages/alter-user-scram-credentials.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { consumerGroupDescribeApi } from '../../wire/protocol/messages/consumer-group-describe.ts';
import { createAclsApi } from '../../wire/protocol/messages/create-acls.ts';
import { deleteAclsApi } from '../../wire/protocol/messages/delete-acls.ts';
import { deleteGroupsApi } from '../../wire/protocol/messages/delete-groups.ts';
import { describeGroupsApi } from '../../wire/protocol/messages/describe-groups.ts';
import { describeLogDirsApi } from '../../wire/protocol/messages/describe-log-dirs.ts';
import { describeTransactionsApi } from '../../wire/protocol/messages/describe-transactions.ts';
import { describeUserScramCredentialsApi } from '../../wire/protocol/messages/describe-user-scram-credentials.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';
import { initProducerIdApi } from '../../wire/protocol/messages/init-producer-id.ts';
import { joinGroupApi } from '../../wire/protocol/messages/join-group.ts';
import { shareGroupDescribeApi } from '../../wire/protocol/messages/share-group-describe.ts';
import { streamsGroupDescribeApi } from '../../wire/protocol/messages/streams-group-describe.ts';
import { writeTxnMarkersApi } from '../../wire/protocol/messages/write-txn-markers.ts';
import { mapResponse } from '../access/guards/guard.ts';
import { itemsRule, rule, topLevelRule, type ErrorRule, type InjectedError } from './error-rule.ts';

const noNode = { nodeId: -1, host: '', port: -1 };
const nullProtocolNameFrom = 7;
const logDirsTopLevelErrorFrom = 3;

function failGroups(groupIds: readonly string[], error: InjectedError) {
  return groupIds.map((groupId) => ({ groupId, ...error }));
}

export const wholeRules: Readonly<Record<ApiWithRequestErrorOnly, ErrorRule>> = {
  Heartbeat: topLevelRule,
  SyncGroup: topLevelRule,
  LeaveGroup: topLevelRule,
  ConsumerGroupHeartbeat: topLevelRule,
  ShareGroupHeartbeat: topLevelRule,
  StreamsGroupHeartbeat: topLevelRule,
  AddOffsetsToTxn: topLevelRule,
  EndTxn: topLevelRule,
  AddRaftVoter: topLevelRule,
  RemoveRaftVoter: topLevelRule,
  CreateDelegationToken: topLevelRule,
  RenewDelegationToken: topLevelRule,
  ExpireDelegationToken: topLevelRule,
  DescribeDelegationToken: topLevelRule,
  DescribeAcls: topLevelRule,
  DescribeClientQuotas: topLevelRule,
  DescribeCluster: topLevelRule,
  DescribeQuorum: topLevelRule,
  GetTelemetrySubscriptions: topLevelRule,
  PushTelemetry: topLevelRule,
  ListConfigResources: topLevelRule,
  ListGroups: topLevelRule,
  ListPartitionReassignments: topLevelRule,
  ListTransactions: topLevelRule,
  UnregisterBroker: topLevelRule,
  UpdateFeatures: topLevelRule,
  // The response keeps its version ranges, which a client reads after UNSUPPORTED_VERSION to choose another version.
  ApiVersions: rule(apiVersionsApi, ({ request, error, claim, serve }) =>
    mapResponse(serve(request), (response) => (claim() ? { ...response, ...error } : response)),
  ),
  FindCoordinator: itemsRule(findCoordinatorApi, ({ coordinatorKeys }, error) => ({
    ...error,
    ...noNode,
    coordinators: coordinatorKeys.map((key) => ({ key, ...error, ...noNode })),
  })),
  JoinGroup: itemsRule(joinGroupApi, ({ memberId }, error, version) => ({
    ...error,
    memberId,
    protocolName: version >= nullProtocolNameFrom ? null : '',
  })),
  InitProducerId: itemsRule(initProducerIdApi, (_, error) => ({ ...error, producerEpoch: -1 })),
  DescribeGroups: itemsRule(describeGroupsApi, ({ groups }, error) => ({ groups: failGroups(groups, error) })),
  DeleteGroups: itemsRule(deleteGroupsApi, ({ groupsNames }, error) => ({ results: failGroups(groupsNames, error) })),
  ConsumerGroupDescribe: itemsRule(consumerGroupDescribeApi, ({ groupIds }, error) => ({
    groups: failGroups(groupIds, error),
  })),
  ShareGroupDescribe: itemsRule(shareGroupDescribeApi, ({ groupIds }, error) => ({
    groups: failGroups(groupIds, error),
  })),
  StreamsGroupDescribe: itemsRule(streamsGroupDescribeApi, ({ groupIds }, error) => ({
    groups: failGroups(groupIds, error),
  })),
  DescribeTransactions: itemsRule(describeTransactionsApi, ({ transactionalIds }, error) => ({
    transactionStates: transactionalIds.map((transactionalId) => ({ transactionalId, ...error })),
  })),
  CreateAcls: itemsRule(createAclsApi, ({ creations }, error) => ({ results: creations.map(() => error) })),
  DeleteAcls: itemsRule(deleteAclsApi, ({ filters }, error) => ({ filterResults: filters.map(() => error) })),
  AlterClientQuotas: itemsRule(alterClientQuotasApi, ({ entries }, error) => ({
    entries: entries.map(({ entity }) => ({ entity, ...error })),
  })),
  DescribeUserScramCredentials: itemsRule(describeUserScramCredentialsApi, ({ users }, error) => ({
    ...error,
    results: (users ?? []).map(({ name }) => ({ user: name, ...error })),
  })),
  AlterUserScramCredentials: itemsRule(alterUserScramCredentialsApi, ({ deletions, upsertions }, error) => ({
    results: [...new Set([...deletions, ...upsertions].map(({ name }) => name))].map((user) => ({ user, ...error })),
  })),
  DescribeLogDirs: itemsRule(describeLogDirsApi, (_, error, version) =>
    version >= logDirsTopLevelErrorFrom ? error : { results: [error] },
  ),
  // An admin client sends this request to abort a hanging transaction.
  WriteTxnMarkers: itemsRule(writeTxnMarkersApi, ({ markers }, error) => ({
    markers: markers.map(({ producerId, topics }) => ({
      producerId,
      topics: topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...error })),
      })),
    })),
  })),
};
