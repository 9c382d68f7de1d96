// The results of `highwater check` and its MCP tool: the findings with the table of restarts, or one predicted outage.
// Both are printed as JSON as they are, so their fields are a public interface.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterShape } from '../../contract/cluster-shape.ts';
import { findingLevels, type CheckReport, type FindingLevel } from '../../contract/findings.ts';
import { toOutageCluster } from '../../contract/outage/from-shape.ts';
import { predictEachOutage, type OutageTableRow } from '../../contract/outage/outage-table.ts';
import { formatOutageTarget, listOutageTargets, type OutageTarget } from '../../contract/outage/outage-targets.ts';
import { predictOutage, type OutagePrediction } from '../../contract/outage/predict-outage.ts';

type ClusterFacts = {
  readonly clusterId: string | null;
  readonly readWallMs: number;
  readonly counts: Readonly<Record<'brokers' | 'topics' | 'partitions' | 'groups', number>>;
};

export type CheckSummary = ClusterFacts &
  Omit<CheckReport, 'shape'> & {
    /** The result of stopping each broker and each rack in turn. */
    readonly outages: readonly OutageTableRow[];
  };

export type OutageSummary = ClusterFacts & OutagePrediction & { readonly without: readonly string[] };

/** `incomplete` means that nothing was found, but that something could not be checked. */
export type GuardVerdict = 'passed' | 'failed' | 'incomplete';

function factsOf({ clusterId, readWallMs, brokers, topics, groups }: ClusterShape): ClusterFacts {
  const partitions = topics.reduce((sum, topic) => sum + topic.partitions.length, 0);
  const counts = { brokers: brokers.length, topics: topics.length, partitions, groups: groups.length };
  return { clusterId, readWallMs, counts };
}

export function summarizeCheck({ shape, findings, notChecked, passed }: CheckReport): CheckSummary {
  return { ...factsOf(shape), findings, notChecked, passed, outages: predictEachOutage(toOutageCluster(shape)) };
}

/** Throws ClusterError for a target that the cluster does not have, because its outage would look harmless. */
export function summarizeOutage(shape: ClusterShape, targets: readonly OutageTarget[]): OutageSummary {
  const cluster = toOutageCluster(shape);
  const controllers = (shape.quorum?.voters ?? []).map(({ id }): OutageTarget => ({ kind: 'broker', id }));
  const known = new Set([...listOutageTargets(cluster.brokers), ...controllers].map(formatOutageTarget));
  const without = [...new Set(targets.map(formatOutageTarget))];
  const unknown = without.find((target) => !known.has(target));
  if (unknown !== undefined) {
    throw new ClusterError('UNKNOWN_BROKER', `this cluster has no ${unknown}`, `it has ${[...known].join(', ')}`);
  }
  return { ...factsOf(shape), without, ...predictOutage(cluster, targets) };
}

/**
 * Judges a check for `--fail-on`. A guard must not pass on what it could not see, so missing data that could hide a
 * finding of this level makes the verdict `incomplete`. `ignored` holds the ids of checks, findings and missing data.
 */
export function judgeCheck(
  { findings, notChecked }: Pick<CheckReport, 'findings' | 'notChecked'>,
  threshold: FindingLevel,
  ignored: readonly string[],
): GuardVerdict {
  const counts = (level: FindingLevel, id: string, checks: readonly string[]): boolean =>
    findingLevels.indexOf(level) <= findingLevels.indexOf(threshold) &&
    !ignored.includes(id) &&
    !checks.every((check) => ignored.includes(check));
  if (findings.some(({ level, id, check }) => counts(level, id, [check]))) return 'failed';
  return notChecked.some(({ level, id, checks }) => counts(level, id, checks)) ? 'incomplete' : 'passed';
}

/** An outage that stops anything is critical, so it fails at every level. */
export function judgeOutage(prediction: OutagePrediction): GuardVerdict {
  const { quorumLost, offline, writesRefused, uncleanElections, groupsStopped, unknown } = prediction;
  const lists = [offline, writesRefused, uncleanElections, groupsStopped];
  if (quorumLost === true || lists.some((list) => list.length > 0)) return 'failed';
  return quorumLost === null || unknown.reasons.length > 0 ? 'incomplete' : 'passed';
}
