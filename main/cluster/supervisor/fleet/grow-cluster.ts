// Gives a cluster with three brokers the replication that a drill of services needs. Unlike `replicateCluster` alone, it
// also overrides the low values that the user has chosen. Every step is skipped if it has been done.

import { describeConfigsApi } from '../../../wire/protocol/messages/describe-configs.ts';
import { incrementalAlterConfigsApi } from '../../../wire/protocol/messages/incremental-alter-configs.ts';
import { buildConfigChange, configResourceType } from '../../admin/config-views.ts';
import type { ClusterClient } from '../../client/cluster-client.ts';
import { requireOk } from '../../cluster-error.ts';
import { replicationDefaults, type Topology } from '../topology.ts';
import { addReplicas, replicateCluster, type ReplicationContext } from './replicate-cluster.ts';
import { listShortTopics, readReplicationPlan, resilientCount } from './replication-plan.ts';

const timeoutMs = 10_000;
const minIsr = 'min.insync.replicas';

/** With two racks, a third broker in either of them would make the loss of that rack cost the quorum. */
export function nameAddedRack(racks: readonly (string | null)[]): string | null {
  const [first = null] = racks;
  if (racks.every((rack) => rack === first)) return first;
  return ['c', 'd', 'e'].find((name) => !racks.includes(name)) ?? null;
}

function withoutLowDefaults(topology: Topology): Topology {
  const targets = replicationDefaults(resilientCount);
  const kept = Object.entries(topology.configs).filter(([name, value]) => !(Number(value) < Number(targets[name])));
  return { ...topology, configs: Object.fromEntries(kept) };
}

export async function raiseReplication(context: ReplicationContext): Promise<void> {
  const { client, supervisor } = context;
  supervisor.saveTopology(withoutLowDefaults(supervisor.topology));
  const plan = await readReplicationPlan(client, supervisor.topology);
  if (plan !== null) await replicateCluster(plan, context);
  await addReplicas(await listShortTopics(client), context);
  await raiseTopicMinimums(client);
}

async function raiseTopicMinimums(client: ClusterClient): Promise<void> {
  const target = resilientCount - 1;
  const { topics } = await client.metadata(timeoutMs);
  const resourceType = configResourceType.topic;
  const { results } = await client.sendToAny(describeConfigsApi, {
    resources: topics.flatMap(({ name }) =>
      name === null ? [] : { resourceType, resourceName: name, configurationKeys: [minIsr] },
    ),
  });
  const resources = results
    .filter(({ configs }) => configs.some(({ value }) => Number(value) < target))
    .map(({ resourceName }) => ({ resourceType, resourceName, configs: [buildConfigChange(minIsr, String(target))] }));
  if (resources.length === 0) return;
  const { responses } = await client.sendToAny(incrementalAlterConfigsApi, { resources, validateOnly: false });
  for (const { errorCode, errorMessage } of responses) requireOk(errorCode, errorMessage);
}
