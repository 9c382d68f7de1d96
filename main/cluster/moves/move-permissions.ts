// Checks the permissions for all steps of a move before the first one, without sending a change (KIP-430).

import { aclOperations } from '../../contract/endpoints/access.ts';
import { needsRequest, type MoveSteps } from '../../contract/move-views.ts';
import { describeClusterApi } from '../../wire/protocol/messages/describe-cluster.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import type { Api } from '../../wire/protocol/schema.ts';
import type { ClusterClient } from '../client/cluster-client.ts';

/** The first version of Metadata that reports authorized operations. */
const operationsMinVersion = 8;

/** Brokers that do not report the operations send a negative number or zero. The request itself then decides. */
const lacks = (bits: number, operation: (typeof aclOperations)[number]): boolean =>
  bits > 0 && (bits & (1 << aclOperations.indexOf(operation))) === 0;

/** Returns a sentence for each missing permission. Throws ClusterError. */
export async function findMissingPermissions(client: ClusterClient, job: MoveSteps): Promise<string[]> {
  const moves = job.moves.filter(needsRequest);
  const throttled = job.bytesPerSecond === null || job.isRestoring ? [] : moves;
  const altered = [...job.lowered, ...job.settings, ...throttled].filter(needsRequest);
  const topics = [...new Set(altered.map(({ topic }) => topic))].map((name) => ({ name }));
  const metadata = await client.sendToAny(metadataApi, (version) => ({
    topics,
    allowAutoTopicCreation: false,
    includeTopicAuthorizedOperations: version >= operationsMinVersion,
  }));
  const missing = metadata.topics
    .filter(({ topicAuthorizedOperations }) => lacks(topicAuthorizedOperations, 'AlterConfigs'))
    .map(({ name }) => `AlterConfigs on topic ${name}`);
  if (moves.length > 0 && client.supportsApi(describeClusterApi as Api)) {
    const cluster = await client.sendToAny(describeClusterApi, { includeClusterAuthorizedOperations: true });
    if (lacks(cluster.clusterAuthorizedOperations, 'Alter')) missing.push('Alter on the cluster, which a move needs');
    if (throttled.length > 0 && lacks(cluster.clusterAuthorizedOperations, 'AlterConfigs'))
      missing.push('AlterConfigs on the cluster, which a throttle needs');
  }
  return missing.map((permission) => `This login lacks the permission ${permission}.`);
}
