// Applies to a drill what the cluster check and the check of a producer's configuration would recommend.

import { ReplicationFixPlanner, type RepairedTopic } from '../../check/replica-repair.ts';
import { replicationDefaults } from '../../cluster/supervisor/topology.ts';
import type { ClusterView } from '../../contract/views.ts';
import { isBooleanSettingTrue } from '../../core/boolean-setting.ts';
import { formatList } from '../../core/format.ts';
import { offsetsTopic } from '../../core/internal-topics.ts';
import type { DrillPlan } from '../../drills/drill-plan.ts';
import { firstControllerId, listVoterIds } from '../../drills/drill-quorum.ts';
import type { Subject } from '../../explore/subject.ts';
import { retriesMax } from '../../presets/producer-presets.ts';
import { asYamlMap, type YamlMap } from '../../serde/yaml/edit-yaml.ts';
import { omit } from '../../what-if/drill-variants.ts';
import { printDrill } from '../../what-if/print-drill.ts';
import { mapSection, withSettings } from './search-clients.ts';

const uncleanKey = 'unclean.leader.election.enable';

/** `file` and `plan` place every replica, and `view` shows their running cluster. */
export function planSearchFix(file: YamlMap, plan: DrillPlan, view: ClusterView): Subject['fix'] {
  const changes: string[] = [];
  const withProducers = mapSection(file, 'producers', plan.producers, (producer, { name, settings }) => {
    if (settings.enableIdempotence) return producer;
    const fixed = {
      ...(settings.acks !== 'all' && { acks: 'all' }),
      'enable.idempotence': true,
      ...(settings.retries < retriesMax && { retries: retriesMax }),
      ...(settings.maxInFlightRequestsPerConnection > 5 && { 'max.in.flight.requests.per.connection': 5 }),
    };
    changes.push(`Set ${formatSettings(fixed)} for “${name}”.`);
    return withSettings(producer, fixed);
  });
  const fixed = fixQuorum(fixReplication(withProducers, plan, view, changes), plan, changes);
  return changes.length === 0 ? null : { changes, source: printDrill(fixed) };
}

const formatSettings = (settings: YamlMap): string =>
  formatList(Object.entries(settings).map((pair) => pair.join('=')));

function fixReplication(file: YamlMap, plan: DrillPlan, view: ClusterView, changes: string[]): YamlMap {
  const offsets = plan.offsetsReplicas ? [{ name: offsetsTopic, replicas: [plan.offsetsReplicas], configs: {} }] : [];
  const topics = [...plan.topics, ...offsets].map(({ name, replicas: lists = [], configs }): RepairedTopic => {
    const settings: Record<string, string> = { ...replicationDefaults(plan.brokers), ...plan.configs, ...configs };
    return {
      name,
      minInSyncReplicas: Number(settings['min.insync.replicas']),
      allowsUncleanElection: isBooleanSettingTrue(settings[uncleanKey] ?? 'false'),
      partitions: lists.map((replicas, partition) => ({ partition, replicas, leader: replicas[0] ?? -1, move: null })),
    };
  });
  const brokers = view.brokers.map(({ id, rack }) => ({ id, rack, isFenced: false }));
  const planner = new ReplicationFixPlanner({ brokers, topics });
  const repairs = new Map(
    topics.map((topic) => {
      const { moves, settings, loweredMinimum } = planner.repair(topic);
      const minimum = settings['min.insync.replicas'] ?? String(loweredMinimum ?? topic.minInSyncReplicas);
      const configs = {
        ...(Number(minimum) !== topic.minInSyncReplicas && { 'min.insync.replicas': minimum }),
        ...omit(settings, ['min.insync.replicas']),
      };
      const isSpread = new Set(plan.racks).size > 1;
      if (moves[0])
        changes.push(
          `Give ${topic.name} ${moves[0].replicas.length} replicas${isSpread ? ', spread over the racks' : ''}.`,
        );
      if (Object.keys(configs).length > 0) changes.push(`Set ${formatSettings(configs)} on ${topic.name}.`);
      const replicas = topic.partitions.map(
        (each) => (moves.find(({ partition }) => partition === each.partition) ?? each).replicas,
      );
      return [topic.name, { replicas, minimum, configs }];
    }),
  );
  // A drill sets the minimum of the offsets topic through the brokers' default, so each topic must state its own.
  const withTopics = mapSection(file, 'topics', plan.topics, (topic, { name }) => {
    const { replicas, minimum, configs } = repairs.get(name) ?? {};
    return {
      replicas,
      configs: { ...asYamlMap(topic['configs']), ...configs, 'min.insync.replicas': Number(minimum) },
    };
  });
  const [cluster, ofOffsets] = [asYamlMap(file['cluster']), repairs.get(offsetsTopic)];
  if (ofOffsets === undefined) return withTopics;
  const configs = {
    ...omit(asYamlMap(cluster['configs']), ['offsets.topic.replication.factor']),
    ...ofOffsets.configs,
  };
  return { ...withTopics, cluster: { ...cluster, offsetsReplicas: ofOffsets.replicas[0], configs } };
}

/** As in the check, a quorum needs three voters, and fewer than half of them in each rack. */
function fixQuorum(file: YamlMap, plan: DrillPlan, changes: string[]): YamlMap {
  const voterIds = listVoterIds(plan);
  const voters = voterIds.length;
  const voterRacks = voterIds.flatMap(
    (id) => plan.racks?.[id - 1] ?? plan.controllerRacks?.[id - firstControllerId] ?? [],
  );
  const hasRacks = new Set(plan.racks).size > 1;
  const needsRack =
    hasRacks && voterRacks.some((rack) => 2 * voterRacks.filter((each) => each === rack).length >= voters);
  if (plan.brokers === 1 || (voters >= 3 && !needsRack)) return file;
  const controllerRacks = [...new Set([...(plan.racks ?? []), 'third-site', 'another-site'])].slice(0, 3);
  const controllers = (plan.controllers ?? 0) <= 3 ? 3 : Math.max(5, plan.controllers ?? 0);
  changes.push(`Run ${controllers} dedicated controllers${hasRacks ? ' in three racks' : ''}.`);
  const cluster = omit(asYamlMap(file['cluster']), ['activeController', 'voters']);
  return { ...file, cluster: { ...cluster, controllers, ...(hasRacks && { controllerRacks }) } };
}
