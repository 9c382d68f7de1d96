// Decides whether a drill can run on the user's current cluster or needs a temporary one, and declares the interface
// for starting a temporary cluster.

import { chooseEligibleLeaderReplicas, listUpgradeEngines } from '../planning/drill-engine.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterView } from '../../contract/views.ts';
import { plural } from '../../core/text/format.ts';
import { schemasTopic } from '../../core/partitions/internal-topics.ts';
import type { DrillPlan, PlannedStep } from '../planning/drill-plan.ts';
import type { DrillEnvironment } from '../running/drill-environment.ts';
import { listDangers } from '../planning/destructive-steps.ts';
import type { ClusterApi } from '../../contract/host.ts';

export type ClusterRequirements = Pick<
  DrillPlan,
  'brokers' | 'controllers' | 'racks' | 'profile' | 'configs' | 'schemaRegistry' | 'port' | 'engine'
> &
  Partial<Pick<DrillPlan, 'steps' | 'incident' | 'activeController' | 'voters' | 'logDirs'>>;

export type TemporaryCluster = {
  readonly world: DrillEnvironment;
  /** Serves the app's screens during an incident. */
  readonly api?: ClusterApi;
  close(): Promise<void>;
};

/** Starts a temporary cluster. Throws ClusterError if it cannot be started. */
export type TemporaryClusterFactory = (needs: ClusterRequirements) => Promise<TemporaryCluster>;

/**
 * Whether the drill needs a temporary cluster. Throws ClusterError if the current cluster is suitable but too few of
 * its brokers are running.
 */
export function needsTemporaryCluster(plan: DrillPlan, view: ClusterView): boolean {
  if (explainTemporaryCluster(plan, view) !== null) return true;
  const { brokers, controllers = [] } = view;
  const down = controllers.find(({ process }) => process !== 'running');
  if (down !== undefined) {
    const message = `this drill needs all controllers, but controller ${down.id} is ${down.process}`;
    throw new ClusterError('CLUSTER_TOO_SMALL', message, 'start the controllers that are down');
  }
  const running = brokers.filter((broker) => broker.process === 'running').length;
  if (running >= plan.brokers) return false;
  throw new ClusterError(
    'CLUSTER_TOO_SMALL',
    `this drill needs ${plan.brokers} running brokers, the cluster has ${running}`,
    'start the brokers that are down',
  );
}

/** Returns why the drill cannot run on the current cluster, as a clause that follows "because", or null if it can. */
export function explainTemporaryCluster(plan: DrillPlan, view: ClusterView): string | null {
  const { brokers, controllers = [], profile, schemaRegistryUrl, engine } = view;
  const steps = [...plan.steps, ...(plan.incident?.cure ?? [])];
  // On the current cluster, the drill would add a prefix to the names of its topics.
  if (plan.programs.length > 0) return 'its program expects exact topic names';
  if (brokers.length < plan.brokers) return `it needs ${plan.brokers} brokers, and this cluster has ${brokers.length}`;
  // The loss of a rack has the same effect only if every broker is in the rack that the drill assigns to it.
  if (plan.racks !== undefined && JSON.stringify(plan.racks) !== JSON.stringify(brokers.map(({ rack }) => rack)))
    return `it needs ${plural(plan.brokers, 'broker')} in the racks ${plan.racks.join(', ')}`;
  const placedIds = plan.topics.flatMap(({ replicas = [] }) => replicas.flat());
  const missingId = placedIds.find((id) => brokers.every((broker) => broker.id !== id));
  if (missingId !== undefined) return `it places replicas on broker ${missingId}`;
  // The expectations of a drill depend on which nodes hold the quorum.
  if ((plan.controllers ?? 0) !== controllers.length)
    return `it needs ${plural(plan.controllers ?? 0, 'dedicated controller')}, and this cluster has ${controllers.length}`;
  if (plan.voters !== undefined) return 'it chooses the brokers that vote';
  if ((plan.logDirs ?? 1) > 1) return `it needs ${plan.logDirs} log directories per broker`;
  if ((plan.schemaRegistry || plan.registrars.length > 0) && !schemaRegistryUrl?.startsWith('http:'))
    return 'it needs a schema registry without TLS';
  if (plan.profile === 'kafka' && profile === 'laptop') return 'it needs Kafka’s default timeouts';
  if (steps.some(canLoseSchemas) || hasSchemasTopicClient(plan)) return 'it uses the topic that holds your schemas';
  // The current cluster suits a drill that names an engine only if the drill accepts any version of it.
  if (plan.engine !== undefined && plan.engine !== engine?.name) return `it needs the engine ${plan.engine}`;
  if (listUpgradeEngines(plan).length > 0 || steps.some(({ action }) => action.kind === 'upgradeFeatures'))
    return 'its upgrade could not be undone';
  if (steps.some(({ action }) => action.kind === 'addBroker')) return 'the broker that it adds would stay';
  const certainLoss = listDangers(plan).find(({ isCertain }) => isCertain);
  if (certainLoss !== undefined) return certainLoss.reason;
  if (steps.some(({ action }) => action.kind === 'reassign' && action.bytesPerSecond !== null))
    return 'its throttle applies to whole brokers';
  if (chooseEligibleLeaderReplicas(plan) !== undefined) return 'it turns eligible leader replicas on or off';
  if (plan.port !== undefined) return `it needs its first broker on port ${plan.port}`;
  return Object.keys(plan.configs).length > 0 ? 'it sets broker configs' : null;
}

/**
 * Whether a producer, group or copier uses the schema registry's `_schemas` topic. If so, the drill needs a temporary
 * cluster. On the current cluster, a drill's topic names get a prefix, and the prefixed topic would not exist. Without
 * the prefix, the drill could write to the user's own `_schemas` topic.
 */
function hasSchemasTopicClient({ topics, producers, groups, copiers, steps }: DrillPlan): boolean {
  // A `_schemas` topic that the drill declares itself is an ordinary topic, and is created with the drill's topic
  // prefix.
  if (topics.some(({ name }) => name === schemasTopic)) return false;
  return [
    ...producers.map(({ topic }) => topic),
    ...groups.flatMap(({ topic, deadLetters }) => [topic, deadLetters]),
    ...steps.map(({ action }) => action.kind === 'addMember' && action.overrides?.topic),
    ...copiers.flatMap(({ from, to }) => [from, to]),
  ].includes(schemasTopic);
}

/**
 * Whether the step changes the configs of `_schemas` or requests an unclean leader election for that topic. A drill
 * undoes neither action. Outside a temporary cluster, `_schemas` holds the user's own schemas.
 */
function canLoseSchemas({ action }: PlannedStep): boolean {
  if (action.kind === 'config') return action.topic === schemasTopic;
  return action.kind === 'elect' && action.isUnclean && action.of.topic === schemasTopic;
}
