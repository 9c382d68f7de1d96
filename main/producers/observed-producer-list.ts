// Lists the producers that the brokers have seen, the running and the weakest first, with their verdicts and assumed settings.

import type { ClusterClient } from '../cluster/client/cluster-client.ts';
import { readSettings } from '../cluster/inventory/read-topics.ts';
import { MissingClusterDataCollector } from '../cluster/inventory/shape-gaps.ts';
import type { ConfigValues } from '../contract/cluster-shape.ts';
import { isOwnToolClientId, isSchemaRegistryWriter } from '../core/clients/own-clients.ts';
import { nameWriter } from '../contract/service-views.ts';
import type { ObservedProducer, SeenProducer } from '../contract/observed-producers.ts';
import { producerOutcomes } from '../contract/producer-fix.ts';
import type { PartitionView } from '../contract/views.ts';
import { isBooleanSettingTrue } from '../core/settings/boolean-setting.ts';
import { waitAtMost } from '../runtime/pause.ts';
import type { Clock } from '../runtime/runtime.ts';
import { fixProducer } from './common/fix-producer.ts';
import { recognizeLibrary } from './common/library-table.ts';
import { judgeProducer, type TopicDurability } from './judge-producer.ts';
import { toPresetView } from './preset-catalog.ts';
import { findDefaultRetries } from './producer-config/producer-config.ts';
import { kafkaDefaults } from '../drills/clients/producer-presets.ts';

/** A frozen broker must not hold up the list. The settings are then unknown, and the next request goes elsewhere. */
const settingsWaitMs = 2000;

export async function listObservedProducers(
  { client, clock }: { readonly client: ClusterClient; readonly clock: Clock },
  all: readonly SeenProducer[],
  partitions: readonly PartitionView[],
): Promise<readonly ObservedProducer[]> {
  const seen = all.filter((each) => !isSchemaRegistryWriter(each) && !isOwnToolClientId(each.clientId));
  const settings = new Map<string, ConfigValues | null>();
  const names = [...new Set(seen.map(({ topic }) => topic))];
  const reading = readSettings(client, names, new MissingClusterDataCollector()).then((all) => {
    for (const [name, { effectiveSettings }] of all) settings.set(name, effectiveSettings);
  });
  await waitAtMost(clock, settingsWaitMs, reading);
  if (settings.size < names.length) client.passOverPreferred();
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  return seen
    .map((each) =>
      describeProducer(each, findDurability(byTopic.get(each.topic) ?? [], settings.get(each.topic) ?? {})),
    )
    .sort(weakestFirst);
}

function findDurability(partitions: readonly PartitionView[], settings: ConfigValues): TopicDurability {
  const counts = partitions.map(({ replicas, move }) => replicas.length - (move?.adding.length ?? 0));
  const unclean = settings['unclean.leader.election.enable'];
  return {
    replicas: counts.length === 0 ? null : counts.reduce((one, other) => Math.min(one, other)),
    minInSyncReplicas: Number(settings['min.insync.replicas']) || null,
    allowsUncleanElection: unclean === undefined ? null : isBooleanSettingTrue(unclean),
  };
}

function describeProducer(seen: SeenProducer, topic: TopicDurability): ObservedProducer {
  const verdict = judgeProducer(seen, topic);
  const acks = seen.acks === 0 ? 0 : seen.acks === 1 ? 1 : 'all';
  const library = recognizeLibrary(seen);
  const retries = findDefaultRetries(library.defaults ?? 'java');
  return {
    ...seen,
    library: library.defaults,
    libraryTitle: library.title ?? seen.software,
    fix: fixProducer(library, seen),
    replicas: topic.replicas,
    minInSyncReplicas: topic.minInSyncReplicas,
    verdict,
    preset: toPresetView({
      name: 'observed',
      title: nameWriter(seen),
      isSafe: library.hasPassed && !verdict.needsProducerFix,
      summary: verdict.reason,
      origin: 'saved',
      settings: { ...kafkaDefaults, ...retries, acks, enableIdempotence: seen.isIdempotent && acks === 'all' },
    }),
  };
}

function weakestFirst(one: ObservedProducer, other: ObservedProducer): number {
  const compare = (rank: (producer: ObservedProducer) => number | boolean) => Number(rank(one)) - Number(rank(other));
  return (
    // A script that runs repeatedly keeps its place between its runs.
    compare(({ hasExited = false, runCount }) => hasExited && runCount === 1) ||
    compare(({ verdict }) => producerOutcomes.indexOf(verdict.outcome)) ||
    compare(({ acks }) => [0, 1, -1].indexOf(acks)) ||
    compare(({ isIdempotent }) => isIdempotent) ||
    compare(({ verdict }) => verdict.condition === null) ||
    compare(({ isConnected }) => !isConnected) ||
    one.key.localeCompare(other.key, 'en')
  );
}
