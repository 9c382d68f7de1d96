// Checks for log directories that have failed, are nearly full or are filling up, and for topics that never shrink.

import { isBooleanSettingTrue } from '../core/settings/boolean-setting.ts';
import type { CheckFinding } from '../contract/findings.ts';
import {
  bytesPerDay,
  describeGrowth,
  formatGrowth,
  formatGrowthPeriod,
  formatKeptRecords,
} from '../contract/topic-activity.ts';
import type { LogDirContents } from '../cluster/inventory/read-brokers.ts';
import { partitionName } from '../core/ids.ts';
import { formatBytes, formatDuration, formatList, formatPercent, plural } from '../core/text/format.ts';
import { defineCheck, type Evidence, type TopicWith } from './define-check.ts';
import { timeBetweenSamplesMs, retentionOf } from './evidence.ts';
import { formatCountWithPlural, buildFindingsFromDraft } from './finding.ts';
import { growthObservedMsMin, measureTopics, type TopicFigures } from './topic-growth.ts';

const usedShareWarning = 0.8;
/** Growth justifies a warning only after this long, because a shorter observation may have caught a burst. */
const growthConfirmedMsMin = 60_000;
const usedShareCritical = 0.95;
const forecastMs = 24 * 3_600_000;
const namedGrowingTopicsMax = 3;

const fullDiskConsequence =
  'A log directory fails when its disk is full, and a broker stops when its last directory fails.';
const freeSpaceAdvice =
  'Add disk space, move replicas to other brokers, or lower the retention of the largest topics, which deletes their older records even if they are unread. retention.bytes ' +
  'applies to each replica of each partition, and can be exceeded by one segment.';

const diskData = [
  'topics',
  'topic-settings',
  'replicas',
  'replication-rules',
  'log-dirs',
  'disk-sizes',
  'progress',
] as const;
type DiskData = (typeof diskData)[number];

export const diskCheck = defineCheck({ needs: diskData, worstLevel: 'critical', run: checkDisks });

function checkDisks(evidence: Evidence<DiskData>): CheckFinding[] {
  const dirs = evidence.shape.brokers.flatMap(({ id, logDirs }) => (logDirs ?? []).map((dir) => ({ id, ...dir })));
  const failed = dirs.filter(({ error }) => error !== null);
  const measured = dirs.flatMap(({ id, path, error, totalBytes, usableBytes }) =>
    error === null && totalBytes !== null && usableBytes !== null
      ? [{ id, path, usableBytes, usedShare: 1 - usableBytes / totalBytes }]
      : [],
  );
  const full = measured.filter(({ usedShare }) => usedShare >= usedShareWarning);
  const topics = new Map(evidence.shape.topics.map((topic) => [topic.name, topic]));
  const filling = measured
    .filter(({ usedShare }) => usedShare < usedShareWarning)
    .map((dir) => ({ ...dir, growthBytes: forecastGrowth(evidence, topics, dir) }))
    .filter(({ growthBytes, usableBytes }) => growthBytes > usableBytes);
  const figures = measureTopics(evidence.shape.topics, {
    logDirs: evidence.logDirs,
    earlierLogDirs: evidence.earlier?.logDirs,
    elapsedMs: timeBetweenSamplesMs(evidence),
    observedGrowth: evidence.observedGrowth,
  });
  const rateOf = ({ name }: { readonly name: string }): number => {
    const growth = figures.get(name)?.growth ?? null;
    return growth === null ? 0 : bytesPerDay(growth);
  };
  const byGrowth = evidence.shape.topics.toSorted((a, b) => rateOf(b) - rateOf(a));
  const fastest = describeFastestTopics(byGrowth.slice(0, namedGrowingTopicsMax), figures);
  const unbounded = byGrowth.filter(isUnbounded);
  const brokersOf = (directories: readonly { readonly id: number }[]) => ({ brokers: directories.map(({ id }) => id) });
  return [
    ...buildFindingsFromDraft('disk-filling:failed', {
      level: 'critical',
      title: `${formatCountWithPlural(failed.length, 'log directory has', 'log directories have')} failed`,
      consequence: 'The replicas in a failed directory are offline, and a broker stops when its last directory fails.',
      affected: brokersOf(failed),
      details: failed.map(({ id, path, error }) => `broker ${id}, ${path}: ${error}`),
      fix: 'Repair or replace the disk, and restart the broker. A new disk loses every record that has no replica elsewhere.',
    }),
    ...buildFindingsFromDraft('disk-filling:full', {
      level: full.some(({ usedShare }) => usedShare >= usedShareCritical) ? 'critical' : 'warning',
      title: `${formatCountWithPlural(full.length, 'disk is', 'disks are')} at least ${formatPercent(usedShareWarning)} full`,
      consequence: `${fullDiskConsequence}${fastest}`,
      affected: brokersOf(full),
      details: full.map(
        ({ id, path, usedShare, usableBytes }) =>
          `broker ${id}, ${path}: ${formatPercent(usedShare)} used, ${formatBytes(usableBytes)} free`,
      ),
      fix: freeSpaceAdvice,
    }),
    ...buildFindingsFromDraft('disk-filling:growth', {
      level: timeBetweenSamplesMs(evidence) >= growthConfirmedMsMin ? 'warning' : 'info',
      title: `${plural(filling.length, 'disk')} may fill up within a day`,
      consequence: `At the rate observed over ${formatDuration(timeBetweenSamplesMs(evidence))}, the logs outgrow the disk before retention limits them. ${fullDiskConsequence}${fastest}`,
      affected: brokersOf(filling),
      details: filling.map(
        ({ id, path, growthBytes, usableBytes }) =>
          `broker ${id}, ${path}: ${formatBytes(growthBytes)} more within a day, ${formatBytes(usableBytes)} free`,
      ),
      fix: freeSpaceAdvice,
    }),
    ...buildFindingsFromDraft('disk-filling:unbounded', {
      level: 'info',
      title: titleUnboundedTopics(unbounded.length, unbounded.filter((topic) => rateOf(topic) > 0).length),
      consequence: `Neither retention nor compaction ever removes a record. ${fullDiskConsequence}${fastest}`,
      affected: { topics: unbounded.map(({ name }) => name) },
      details: unbounded.map((topic) => {
        const cause = retentionOf(topic)?.deletes ? 'retention.ms=-1, retention.bytes=-1' : 'cleanup.policy is empty';
        const { sizeBytes = null, growth = null } = figures.get(topic.name) ?? {};
        const size = sizeBytes === null ? '' : `; holds ${formatBytes(sizeBytes)}`;
        return `${topic.name}: ${cause}${size}; ${growth === null ? 'its growth is unknown' : describeGrowth(growth)}`;
      }),
      fix: 'Unless the records must be kept forever, use cleanup.policy=delete with retention.ms or retention.bytes. That deletes the existing records beyond the limit, even if they are unread.',
    }),
  ];
}

/** The title counts a topic as growing only if growth was observed. */
function titleUnboundedTopics(count: number, growingCount: number): string {
  if (growingCount === 0)
    return `${formatCountWithPlural(count, 'topic keeps its', 'topics keep their')} records forever`;
  const growing = `${formatCountWithPlural(growingCount, 'topic grows', 'topics grow')} without limit`;
  if (growingCount === count) return growing;
  return `${growing}, and ${formatCountWithPlural(count - growingCount, 'more keeps its', 'more keep their')} records forever`;
}

/** Returns a sentence with a leading space, or nothing if none of the topics grows. */
function describeFastestTopics(
  topics: readonly TopicWith<'topic-settings'>[],
  figures: ReadonlyMap<string, TopicFigures>,
): string {
  const phrases = topics.flatMap((topic) => {
    const [growth, retention] = [figures.get(topic.name)?.growth ?? null, retentionOf(topic)];
    if (growth === null || bytesPerDay(growth) === 0) return [];
    const keeps = retention === null ? '' : `, retention: ${formatKeptRecords(retention)}`;
    return `${topic.name} (${formatGrowth(growth)} in the last ${formatGrowthPeriod(growth.periodMs)}${keeps})`;
  });
  return phrases.length === 0 ? '' : ` The cluster grows fastest in ${formatList(phrases)}.`;
}

/**
 * Whether nothing limits the topic's disk usage, because neither retention nor compaction applies. Returns false
 * for repartition and internal topics, whose records are deleted by Kafka Streams or by a coordinator, and for diskless
 * topics.
 */
function isUnbounded(topic: TopicWith<'topic-settings'>): boolean {
  const retention = retentionOf(topic);
  if (retention === null || topic.isInternal || topic.name.endsWith('-repartition')) return false;
  if (topic.replicationRule === 'diskless') return false;
  if (retention.compacts || (isTiered(topic) && localLimits(topic).some(Number.isFinite))) return false;
  return !retention.deletes || (retention.retentionMs < 0 && retention.retentionBytes < 0);
}

const isTiered = ({ effectiveSettings }: TopicWith<'topic-settings'>): boolean =>
  isBooleanSettingTrue(effectiveSettings?.['remote.storage.enable']);

/**
 * Returns the topic's local retention by time and by size. Without tiered storage, these equal its total retention.
 * Infinity means no limit.
 */
function localLimits(topic: TopicWith<'topic-settings'>): readonly [ms: number, bytes: number] {
  const retention = retentionOf(topic);
  if (retention?.deletes !== true) return [Infinity, Infinity];
  const limit = (localSetting: string, total: number): number => {
    const local = isTiered(topic) ? Number(topic.effectiveSettings?.[localSetting]) : NaN;
    return local >= 0 ? local : total >= 0 ? total : Infinity;
  };
  return [limit('local.retention.ms', retention.retentionMs), limit('local.retention.bytes', retention.retentionBytes)];
}

/**
 * Estimates how much a log directory grows within `forecastMs`.
 *
 * A short observation sees writes but rarely a deletion, so each replica's growth is capped at the size that its
 * retention allows. Compacted and repartition topics are left out, because retention does not determine their size.
 * Out-of-sync replicas are left out too, because they grow faster while catching up.
 */
function forecastGrowth(
  evidence: Evidence<DiskData>,
  topics: ReadonlyMap<string, TopicWith<DiskData>>,
  { id, path }: { readonly id: number; readonly path: string },
): number {
  const elapsedMs = timeBetweenSamplesMs(evidence);
  if (elapsedMs < growthObservedMsMin) return 0;
  const replicasIn = (dirs: readonly LogDirContents[] = []) =>
    dirs.find(({ dir }) => dir.path === path)?.replicas ?? [];
  const before = new Map(
    replicasIn(evidence.earlier?.logDirs.get(id)).map((each) => [partitionName(each.topic, each.partition), each]),
  );
  let growthBytes = 0;
  for (const { topic: name, partition, sizeBytes } of replicasIn(evidence.logDirs.get(id))) {
    const topic = topics.get(name);
    if (topic === undefined || retentionOf(topic)?.compacts !== false || name.endsWith('-repartition')) continue;
    if (topic.partitions[partition]?.inSyncReplicas.includes(id) !== true) continue;
    const bytesPerMs = (sizeBytes - (before.get(partitionName(name, partition))?.sizeBytes ?? sizeBytes)) / elapsedMs;
    if (bytesPerMs <= 0) continue;
    const [limitMs, limitBytes] = localLimits(topic);
    const finalBytes = Math.min(sizeBytes + bytesPerMs * forecastMs, bytesPerMs * limitMs, limitBytes);
    growthBytes += Math.max(0, finalBytes - sizeBytes);
  }
  return growthBytes;
}
