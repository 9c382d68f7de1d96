// Finds the offline partitions for which the controller has no candidate left. Starting their brokers does not help.
// This happens if `min.insync.replicas` changes while a partition has no in-sync replica, because Kafka then clears both
// its eligible leader replicas and its last known leader.

import type { CheckFinding } from '../contract/findings.ts';
import type { FindingHelpers, PartitionWithTopic, ShapeWith } from './define-check.ts';
import { buildFindingsFromDraft, formatCountWithPlural, formatPartitionLines } from './finding.ts';

type Needs = 'topics' | 'replicas' | 'replication-rules' | 'topic-settings' | 'eligible-leaders';

export function listStrandedPartitions({ topics, isElrEnabled }: ShapeWith<Needs>): PartitionWithTopic<Needs>[] {
  if (isElrEnabled !== true) return [];
  return topics
    .filter(({ allowsUncleanElection }) => allowsUncleanElection !== true)
    .flatMap((topic) => topic.partitions.map((partition) => ({ topic, partition })))
    .filter(({ partition }) => {
      const candidates = [
        partition.inSyncReplicas,
        partition.eligibleLeaderReplicas,
        partition.lastKnownEligibleReplicas,
      ];
      return partition.leader < 0 && candidates.every((replicas) => replicas?.length === 0);
    });
}

export function reportStrandedPartitions(
  stranded: readonly PartitionWithTopic<Needs>[],
  helpers: FindingHelpers,
): CheckFinding[] {
  return buildFindingsFromDraft('unsafe-to-stop:offline:no-candidate', {
    level: 'critical',
    title: `${formatCountWithPlural(stranded.length, 'partition is', 'partitions are')} offline, and no replica may lead`,
    consequence:
      'The controller no longer knows which replica is complete, so it elects none, even while their brokers run.',
    affected: { ...helpers.affectedBy(stranded), brokers: stranded.flatMap(({ partition }) => partition.replicas) },
    details: formatPartitionLines(stranded, () => 'no in-sync replica, no eligible replica and no last known leader'),
    fix:
      'Only an unclean election helps. It picks the first running replica, and loses the records that this replica lacks. ' +
      'Find the longest log, and request the election while only that replica is running or it is first in the list.',
  });
}
