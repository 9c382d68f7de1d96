// Reads some of a broker's settings, with their synonyms.

import type { ConfigView } from '../../contract/endpoints/topics.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { requireOkResult } from '../cluster-error.ts';
import { configResourceType, toConfigView } from './config-views.ts';

export async function fetchBrokerSettings(
  client: ClusterClient,
  brokerId: number,
  names: readonly string[],
): Promise<ConfigView[]> {
  if (!client.nodeIds.includes(brokerId)) await client.refresh([]);
  const resource = {
    resourceType: configResourceType.broker,
    resourceName: String(brokerId),
    configurationKeys: [...names],
  };
  const response = await client.send(brokerId, describeConfigsApi, { resources: [resource], includeSynonyms: true });
  return requireOkResult(response.results).configs.map(toConfigView);
}
