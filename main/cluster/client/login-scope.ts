// Detects whether ACLs hide topics or groups from the login. Kafka silently omits them from its lists, but it denies a
// request that names one, even if no such resource exists. A made-up name therefore reveals a narrow login.

import type { LoginScope } from '../../contract/views.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { describeClusterApi } from '../../wire/protocol/messages/describe-cluster.ts';
import { describeGroupsApi } from '../../wire/protocol/messages/describe-groups.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import type { ClusterClient } from './cluster-client.ts';

const unusedTopic = 'highwater-check-unused-topic';
const unusedGroup = 'highwater-check-unused-group';
const requestedTopicsMax = 1000;
/** The bit that represents the Describe operation in an `authorizedOperations` bit field. */
const describeBit = 1 << 8;

/** Returns whether the login is denied arbitrary topics, and which of the `unlisted` topics it is denied. */
export async function findDeniedTopics(
  client: ClusterClient,
  unlisted: readonly string[],
): Promise<{ readonly isDeniedByDefault: boolean; readonly names: readonly string[] }> {
  const topics = [unusedTopic, ...unlisted.slice(0, requestedTopicsMax)].map((name) => ({ name }));
  const response = await client.sendToAny(metadataApi, { topics, allowAutoTopicCreation: false });
  const denied = response.topics.flatMap(({ name, errorCode }) =>
    name !== null && errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED ? [name] : [],
  );
  return { isDeniedByDefault: denied.includes(unusedTopic), names: denied.filter((name) => name !== unusedTopic) };
}

/** Without the Describe permission on the cluster, ListGroups returns only the groups that the login may describe. */
export async function mayHideGroups(client: ClusterClient): Promise<boolean> {
  // If DescribeCluster fails, the DescribeGroups request decides alone.
  const cluster = await client
    .sendToAny(describeClusterApi, { includeClusterAuthorizedOperations: true })
    .catch(() => null);
  if (((cluster?.clusterAuthorizedOperations ?? 0) & describeBit) !== 0) return false;
  const response = await client.sendToAny(describeGroupsApi, { groups: [unusedGroup] });
  return response.groups[0]?.errorCode === ErrorCode.GROUP_AUTHORIZATION_FAILED;
}

/**
 * `unlisted` names topics that may exist although Metadata omits them. If a request fails, the `earlier` result stays.
 * Without one, the list counts as partial, because nothing shows that it is complete.
 */
export async function readLoginScope(
  client: ClusterClient,
  unlisted: readonly string[] = [],
  earlier: LoginScope = { topics: 'partial', groups: 'partial' },
): Promise<LoginScope> {
  const toCoverage = (isNarrow: boolean): LoginScope['topics'] => (isNarrow ? 'partial' : 'complete');
  const [topics, groups] = await Promise.all([
    findDeniedTopics(client, unlisted).then(
      ({ isDeniedByDefault, names }) => toCoverage(isDeniedByDefault || names.length > 0),
      () => earlier.topics,
    ),
    mayHideGroups(client).then(toCoverage, () => earlier.groups),
  ]);
  return { topics, groups };
}
