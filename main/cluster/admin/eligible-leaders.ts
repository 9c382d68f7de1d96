// Turns eligible leader replicas (KIP-966) on or off, like `kafka-features`.

import { apiVersionsApi, type ApiVersionsResponse } from '../../wire/protocol/messages/api-versions.ts';
import { updateFeaturesApi } from '../../wire/protocol/messages/update-features.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError, requireOk } from '../cluster-error.ts';

const feature = 'eligible.leader.replicas.version';
const timeoutMs = 30_000;
const upgrade = 1;
const safeDowngrade = 2;
const software = { clientSoftwareName: 'highwater', clientSoftwareVersion: 'unknown' };

function isEnabledIn({ errorCode, finalizedFeatures }: ApiVersionsResponse): boolean {
  requireOk(errorCode);
  return finalizedFeatures.some(({ name, maxVersionLevel }) => name === feature && maxVersionLevel > 0);
}

export async function hasEligibleLeaderReplicas(client: ClusterClient, brokerId: number): Promise<boolean> {
  return isEnabledIn(await client.send(brokerId, apiVersionsApi, software));
}

/**
 * Changes the election rules of the whole cluster, so it must be called only for a cluster that was created for the
 * caller. Throws ClusterError if the cluster cannot have the feature.
 */
export async function setEligibleLeaderReplicas(client: ClusterClient, isEnabled: boolean): Promise<void> {
  const versions = await client.sendToAny(apiVersionsApi, software, timeoutMs);
  if (isEnabledIn(versions) === isEnabled) return;
  if (!versions.supportedFeatures.some(({ name }) => name === feature))
    throw new ClusterError('ENGINE_UNSUPPORTED', 'eligible leader replicas need Apache Kafka 4.0 or later');
  const update = { feature, maxVersionLevel: isEnabled ? 1 : 0, upgradeType: isEnabled ? upgrade : safeDowngrade };
  const response = await client.sendToController(updateFeaturesApi, { timeoutMs, featureUpdates: [update] }, timeoutMs);
  for (const { errorCode, errorMessage } of [response, ...response.results]) requireOk(errorCode, errorMessage);
}
