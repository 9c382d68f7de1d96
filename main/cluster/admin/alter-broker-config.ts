// Changes a dynamic config of one broker or of the whole cluster. A per-broker change is sent to that broker.

import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError, requireOkResult } from '../cluster-error.ts';
import { configResourceType, buildConfigChange, isUnsafeToResend } from './config-views.ts';

const timeoutMs = 15_000;

/**
 * Changes one dynamic broker config. A null `brokerId` changes the cluster-wide default, and a null `value` removes the
 * override. Throws ClusterError if the change is rejected.
 */
export async function alterBrokerConfig(
  client: ClusterClient,
  brokerId: number | null,
  { name, value }: { readonly name: string; readonly value: string | null },
  validateOnly = false,
): Promise<void> {
  const configs = [buildConfigChange(name, value)];
  const resourceName = brokerId === null ? '' : String(brokerId);
  const body = { resources: [{ resourceType: configResourceType.broker, resourceName, configs }], validateOnly };
  if (brokerId !== null) await requireKnownBroker(client, brokerId);
  const response = await (brokerId !== null
    ? client.send(brokerId, incrementalAlterConfigsApi, body)
    : isUnsafeToResend(name) && !validateOnly
      ? client.sendOnce(incrementalAlterConfigsApi, body, timeoutMs)
      : client.sendToAny(incrementalAlterConfigsApi, body));
  requireOkResult(response.responses);
}

/** Throws ClusterError if the broker is not in the cluster's metadata. */
export async function requireKnownBroker(client: ClusterClient, brokerId: number): Promise<void> {
  if (!client.nodeIds.includes(brokerId)) await client.refresh([]);
  if (client.nodeIds.includes(brokerId)) return;
  throw new ClusterError('BROKER_NOT_AVAILABLE', `broker ${brokerId} is not running`, 'start it first');
}
