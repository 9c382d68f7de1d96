// Fetches `min.insync.replicas` for under-replicated topics, to show which partitions reject writes with acks=all.
// Fully replicated topics are skipped, so a healthy cluster receives no such request.

import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { configResourceType } from '../admin/config-views.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import type { MissingDataReasons } from './missing-data-reasons.ts';
import type { ClusterObservation } from './observation.ts';

const setting = 'min.insync.replicas';
/**
 * The maximum number of under-replicated topics whose config is fetched in one poll. A single failed broker can leave
 * thousands of topics under-replicated.
 */
const topicsMax = 500;

/**
 * Returns `min.insync.replicas` for up to `topicsMax` under-replicated topics. A topic whose config could not be read
 * is omitted.
 */
export async function fetchMinInSyncReplicas(
  client: Pick<ClusterClient, 'sendToAny'>,
  topics: ClusterObservation['topics'],
  gaps: MissingDataReasons,
): Promise<ReadonlyMap<string, number>> {
  const underReplicated = [...topics.values()].filter(({ partitions }) =>
    partitions.some(({ inSyncReplicas, replicas }) => inSyncReplicas.length < replicas.length),
  );
  if (underReplicated.length > topicsMax) {
    gaps.set(setting, `requested for only ${topicsMax} of ${underReplicated.length} under-replicated topics`);
  }
  const resources = underReplicated.slice(0, topicsMax).map(({ topic: resourceName }) => {
    return { resourceType: configResourceType.topic, resourceName, configurationKeys: [setting] };
  });
  const minima = new Map<string, number>();
  if (resources.length === 0) return minima;
  try {
    const { results } = await client.sendToAny(describeConfigsApi, { resources });
    for (const { resourceName, errorCode, configs } of results) {
      const value = Number(configs.find(({ name }) => name === setting)?.value);
      if (errorCode === ErrorCode.NONE && value > 0) minima.set(resourceName, value);
      else if (errorCode !== ErrorCode.NONE && errorCode !== ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
        gaps.refuse(setting, errorName(errorCode));
      }
    }
  } catch (error) {
    gaps.fail(setting, error);
  }
  return minima;
}
