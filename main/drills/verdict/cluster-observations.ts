// States what the brokers did or did not do, where a result that stayed silent about it would mislead.

import type { EpisodeFailure } from '../../contract/episode-views.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import { capitalize, formatList, formatPeriod, plural } from '../../core/text/format.ts';
import { findCleanedRecords } from './cleaned-records.ts';
import type { Findings } from './findings.ts';
import { listStates } from './partition-states.ts';
import { allowsUncleanElections, listPendingMoves, listPerformedChanges } from './performed-changes.ts';
import { isDown } from './suspected-failures.ts';

const checkSetting = 'log.retention.check.interval.ms';
const defaultCheckIntervalMs = 300_000;

/** A broker that exits by itself is easy to overlook if no client depended on it. */
export function describeCrashes({ episodes }: Findings): readonly string[] {
  const nameNodes = createNodeNamer(episodes[0]?.controllerIds);
  const failures = episodes.flatMap((episode) => episode.failures);
  const describeDisk = ({ brokerId, atMs }: EpisodeFailure): string => {
    const active = failures.flatMap((each) =>
      each.kind === 'fault' &&
      each.brokerId === brokerId &&
      each.atMs <= atMs &&
      (each.repairedAtMs ?? Infinity) >= atMs
        ? each.fault.kind
        : [],
    );
    if (active.includes('disk-full')) return ' on a full disk';
    return active.includes('disk-error') ? ' on a failing disk' : '';
  };
  const crashes = failures.filter(({ kind }) => kind === 'crashed');
  return [...Map.groupBy(crashes, describeDisk)].map(([disk, own]) => {
    const ids = [...new Set(own.flatMap(({ brokerId }) => brokerId ?? []))];
    return `${capitalize(nameNodes(ids))} crashed${disk}.`;
  });
}

/** Whether the drill sets a limit that a topic has exceeded by the end of the run. */
function exceedsRetention(topic: string, findings: Findings): boolean {
  const { plan, clients, originMs, samples } = findings;
  const changes = plan.steps.flatMap(({ action }) =>
    action.kind === 'config' && action.topic === topic ? [action.set] : [],
  );
  const configs = [plan.topics.find(({ name }) => name === topic)?.configs, ...changes];
  const read = (name: string): string | undefined => configs.findLast((each) => each?.[name] !== undefined)?.[name];
  const readLimit = (name: string): number => {
    const limit = Number(read(name) ?? plan.configs[`log.${name}`] ?? -1);
    return limit < 0 ? Infinity : limit;
  };
  if (read('cleanup.policy') === 'compact') return false;
  const writers = [...clients.producers.values()].filter((each) => each.plan.topic === topic);
  const firstMs = Math.min(...writers.map(({ sentRecords }) => (sentRecords[0]?.sentMs ?? Infinity) - originMs));
  const bytes = writers.reduce((sum, each) => sum + each.sentRecords.length * each.plan.valueBytes, 0);
  return (samples.at(-1)?.atMs ?? 0) - firstMs > readLimit('retention.ms') || bytes > readLimit('retention.bytes');
}

/** The brokers of a temporary cluster start with the drill, and check retention for the first time after one interval. */
export function describeUncheckedRetention(findings: Findings): string | false {
  const { plan, prefix, logs, samples } = findings;
  const intervalMs = Number(plan.configs[checkSetting] ?? defaultCheckIntervalMs);
  if (!((samples.at(-1)?.atMs ?? 0) < intervalMs)) return false;
  const topics = plan.topics
    .filter(({ name }) => {
      const own = logs.filter(({ topic }) => topic === prefix + name);
      return (
        own.length > 0 && own.every(({ logStartOffset }) => logStartOffset === 0) && exceedsRetention(name, findings)
      );
    })
    .map(({ name }) => prefix + name);
  if (topics.length === 0) return false;
  // On the user's cluster, the interval and the time of the last check are not the drill's.
  const reason =
    prefix === ''
      ? `The brokers check it only every ${formatPeriod(intervalMs)}, so lower ${checkSetting} in cluster.configs.`
      : `The brokers check it only once in every ${checkSetting}.`;
  return `Retention deleted nothing from ${formatList(topics)}. ${reason}`;
}

export function describeCompaction({ logs, clients }: Findings): readonly string[] {
  const compacted = logs.filter(({ isCompacted, logStartOffset }) => isCompacted && logStartOffset === 0);
  return [...Map.groupBy(compacted, ({ topic }) => topic)].flatMap(([topic, own]) => {
    const { size } = findCleanedRecords(own, clients.history);
    return size === 0
      ? []
      : `Compaction removed ${plural(size, 'record')} of ${topic} that had a later one with the same key.`;
  });
}

/** States the operator's steps that had not taken effect when the drill's steps ended. */
export function describePendingChanges(findings: Findings): readonly string[] {
  const { episodes, prefix, stepsEndMs = Infinity } = findings;
  const nameNodes = createNodeNamer(episodes[0]?.controllerIds);
  const lasts = (toMs: number | null): boolean => (toMs ?? Infinity) >= Math.floor(stepsEndMs);
  const down = episodes.flatMap(({ failures }) => failures).filter((each) => isDown(each) && lasts(each.repairedAtMs));
  return listPerformedChanges(findings).flatMap(({ action, atMs, endMs }) => {
    if (allowsUncleanElections(action)) {
      const isStillOffline = episodes
        .flatMap(({ outages }) => outages)
        .some(
          ({ partition, fromMs, toMs }) =>
            partition.startsWith(`${prefix}${action.topic}-`) && fromMs < atMs && lasts(toMs),
        );
      return isStillOffline
        ? 'Allowing unclean elections brought no leader before the last step. The controller looks for them only once in every unclean.leader.election.interval.ms, unless electUnclean forces one.'
        : [];
    }
    const pending = action.kind === 'reassign' ? listPendingMoves(action, endMs, findings) : [];
    if (pending.length === 0) return [];
    const states = pending.flatMap((each) => listStates(each, { fromMs: stepsEndMs - 1, toMs: stepsEndMs }, findings));
    const replicaIds = states.flatMap(({ state }) => state.replicas.map(({ brokerId }) => brokerId));
    const downIds = [...new Set(replicaIds)].filter((id) => down.some(({ brokerId }) => brokerId === id));
    const state =
      downIds.length === 0 ? '' : `, when ${nameNodes(downIds)} ${downIds.length === 1 ? 'was' : 'were'} down`;
    const moved = pending.length === 1 ? pending[0] : plural(pending.length, 'partition');
    return `The reassignment of ${moved} had not finished at the last step${state}.`;
  });
}
