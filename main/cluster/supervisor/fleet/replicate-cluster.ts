// Carries out a replication plan while clients keep running. The order matters: a restart is harmless only once the
// partitions and the quorum have three members, and so is a higher minimum ISR. A stage that has been done is not in the
// next plan, so an interrupted run can be repeated.

import type { ReplicationPlan } from '../../../contract/endpoints/cluster.ts';
import type { ClusterResizeProgress } from '../../../contract/views.ts';
import { formatList } from '../../../core/text/format.ts';
import { listNodes } from '../../../core/nodes.ts';
import { pause } from '../../../runtime/pause.ts';
import type { Clock } from '../../../runtime/runtime.ts';
import { incrementalAlterConfigsApi } from '../../../wire/protocol/messages/incremental-alter-configs.ts';
import { alterBrokerConfig } from '../../admin/alter-broker-config.ts';
import { fetchBrokerSettings } from '../../admin/broker-settings.ts';
import { buildConfigChange, configResourceType } from '../../admin/config-views.ts';
import type { ClusterClient } from '../../client/cluster-client.ts';
import { ClusterError, requireOkResult } from '../../cluster-error.ts';
import { addController, describeQuorum, isDynamicQuorum, upgradeToDynamicQuorum } from '../../quorum/quorum-admin.ts';
import type { Supervisor } from '../supervisor.ts';
import type { BrokerReplicaMover, ReplicaMoveCallbacks } from './broker-replica-mover.ts';
import { listShortTopics, readReplicationPlan, resilientCount } from './replication-plan.ts';

export type ReplicationContext = Omit<ReplicaMoveCallbacks, 'onProgress'> & {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly supervisor: Supervisor;
  readonly mover: BrokerReplicaMover;
  readonly onProgress: (progress: Partial<ClusterResizeProgress>) => void;
  readonly onProcessChange: () => void;
};

const settleMs = 60_000;
const pollIntervalMs = 100;
const minIsr = 'min.insync.replicas';
/** These topics get a minimum ISR of their own, from a broker setting, when they are created. */
const topicsByMinimum: Readonly<Record<string, string>> = {
  'transaction.state.log.min.isr': '__transaction_state',
  'share.coordinator.state.topic.min.isr': '__share_group_state',
};

export function requireRunningNodes(supervisor: Supervisor): void {
  const down = listNodes(supervisor.view.view()).find(({ process }) => process !== 'running');
  if (down !== undefined)
    throw new ClusterError('BROKER_NOT_AVAILABLE', `node ${down.id} is not running`, 'start it first');
}

/** Returns the present plan, or null if nothing is left to do. Throws ClusterError if it cannot be carried out as confirmed. */
export async function requireConfirmedPlan(
  client: ClusterClient,
  supervisor: Supervisor,
  topicIds: readonly string[],
): Promise<ReplicationPlan | null> {
  requireRunningNodes(supervisor);
  const plan = await readReplicationPlan(client, supervisor.topology);
  const unseen = plan?.topics.filter(({ topicId, isInternal }) => !isInternal && !topicIds.includes(topicId)) ?? [];
  if (unseen.length === 0) return plan;
  const names = formatList(unseen.map(({ name }) => name));
  throw new ClusterError(
    'PLAN_CHANGED',
    `the plan now also includes ${names}; nothing was changed`,
    'review it, and confirm again',
  );
}

export async function replicateCluster(plan: ReplicationPlan, context: ReplicationContext): Promise<void> {
  const { client, supervisor } = context;
  await addReplicas(plan.topics, context);
  await addVoters(plan.newVoterIds, context);
  if (plan.defaults.length > 0) {
    await restartWithNewDefaults(context);
    // A client may have caused an internal topic to be created with the old defaults meanwhile.
    const short = await listShortTopics(client);
    await addReplicas(
      short.filter(({ isInternal }) => isInternal),
      context,
    );
    await raiseMinimums(plan, context);
  }
  await waitUntil(
    'the brokers did not report the new settings',
    context,
    async () => (await readReplicationPlan(client, supervisor.topology)) === null,
  );
}

export function addReplicas(
  topics: ReplicationPlan['topics'],
  { mover, supervisor, ...callbacks }: ReplicationContext,
): Promise<void> {
  const names = topics.map(({ name }) => name);
  return mover.addReplicas(names, resilientCount, supervisor.topology.brokers, callbacks);
}

/** Gives a replicated cluster its voters back after a reset, which deletes them together with the metadata log. */
export async function restoreVoters(client: ClusterClient, clock: Clock, supervisor: Supervisor): Promise<void> {
  if (!supervisor.topology.brokers.some(({ countsForDefaults }) => countsForDefaults)) return;
  const plan = await readReplicationPlan(client, supervisor.topology);
  const isCancelled = () => supervisor.view.facts.state === 'stopping';
  await addVoters(plan?.newVoterIds ?? [], { client, clock, supervisor, isCancelled, onProgress: () => undefined });
}

type VoterContext = Pick<ReplicationContext, 'client' | 'clock' | 'supervisor' | 'isCancelled' | 'onProgress'>;

async function addVoters(ids: readonly number[], context: VoterContext): Promise<void> {
  if (ids.length === 0) return;
  const { client, supervisor, onProgress } = context;
  const { host, brokers } = supervisor.topology;
  if (!isDynamicQuorum(await describeQuorum(client))) await upgradeToDynamicQuorum(client);
  for (const [done, { id, controllerPort }] of brokers.filter((each) => ids.includes(each.id)).entries()) {
    onProgress({ replicationStage: 'voters', brokerId: id, done, of: ids.length });
    await waitUntil(`broker ${id} did not catch up with the metadata log`, context, async () => {
      const quorum = await describeQuorum(client);
      return (
        isDynamicQuorum(quorum) &&
        quorum.replicas.some((each) => each.id === id && each.logEndOffset >= quorum.highWatermark)
      );
    });
    await addController(client, id, { host, port: controllerPort });
  }
}

/** Kafka reads the default replication factors only at its start. */
async function restartWithNewDefaults(context: ReplicationContext): Promise<void> {
  const { supervisor, onProgress, onProcessChange } = context;
  const { topology } = supervisor;
  const brokers = topology.brokers.map((broker) =>
    broker.isObserver ? { ...broker, countsForDefaults: true } : broker,
  );
  supervisor.saveTopology({ ...topology, brokers });
  const waitForIsr = () =>
    waitUntil('some replicas did not catch up', context, () => areReplicasInSync(context.client));
  const nodes = [...(topology.controllers ?? []), ...brokers];
  for (const [done, { id }] of nodes.entries()) {
    await waitForIsr();
    onProgress({ replicationStage: 'restart', brokerId: id, done, of: nodes.length });
    await supervisor.stop(id);
    const serving = supervisor.start(id);
    onProcessChange();
    await serving;
  }
  await waitForIsr();
}

async function areReplicasInSync(client: ClusterClient): Promise<boolean> {
  const { topics } = await client.metadata(settleMs);
  return topics
    .flatMap(({ partitions }) => partitions)
    .every((each) => each.isrNodes.length === each.replicaNodes.length);
}

/** Updates the copies that Kafka made of the old minimums, which take precedence over the brokers' settings. */
async function raiseMinimums({ defaults }: ReplicationPlan, { client }: ReplicationContext): Promise<void> {
  const { brokers, topics } = await client.metadata(settleMs);
  for (const { name, to } of defaults) {
    const resourceName = topicsByMinimum[name];
    if (resourceName === undefined || !topics.some((topic) => topic.name === resourceName)) continue;
    const resources = [
      { resourceType: configResourceType.topic, resourceName, configs: [buildConfigChange(minIsr, String(to))] },
    ];
    const response = await client.sendToAny(incrementalAlterConfigsApi, { resources, validateOnly: false });
    requireOkResult(response.responses);
  }
  const change = defaults.find(({ name }) => name === minIsr);
  if (change === undefined || brokers[0] === undefined) return;
  const [setting] = await fetchBrokerSettings(client, brokers[0].nodeId, [minIsr]);
  if (setting?.source === 'cluster') await alterBrokerConfig(client, null, { name: minIsr, value: String(change.to) });
}

/** A request can fail while a broker restarts, so an error counts only if it is the last thing seen. */
async function waitUntil(
  problem: string,
  { clock, isCancelled }: VoterContext,
  holds: () => Promise<boolean>,
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + settleMs;
  for (;;) {
    if (isCancelled()) throw new ClusterError('CANCELLED', 'cancelled: the cluster is only partly replicated');
    const isLast = clock.monotonicMs() >= deadlineMs;
    if (await (isLast ? holds() : holds().catch(() => false))) return;
    if (isLast) throw new ClusterError('REQUEST_TIMED_OUT', problem, 'end any faults, and try again');
    await pause(clock, pollIntervalMs);
  }
}
