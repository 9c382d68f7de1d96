// The checks of uneven load: one partition that holds most of a group's lag, one broker that leads nearly every
// partition, and partitions that are away from their preferred leader. Their findings are informational, because a client cannot see whether the load exceeds the capacity.

import type { CheckFinding, CheckFindingFix, ReplicaMove } from '../contract/findings.ts';
import { formatCount, formatPercent, plural } from '../core/text/format.ts';
import { defineCheck, type FindingHelpers, type PartitionWithTopic, type ShapeWith } from './define-check.ts';
import { buildFindingsFromDraft, buildFix, distinct, formatCountWithPlural, kafkaCommand } from './finding.ts';
import { positionData, trackGroupPositions, type GroupPosition } from './group-positions.ts';

/** A smaller lag can build up between two commits of a healthy consumer. */
const skewedLagMin = 1000;
/** The factor by which the lag must exceed the other partitions' average. One of two always holds at least half. */
const skewedLagFactorMin = 5;
const skewedLeaderShareMin = 0.8;
/** With fewer partitions, random placement alone often gives one broker nearly all leaders. */
const skewedPartitionsMin = 6;

const lagOf = ({ highWatermark, next }: GroupPosition): number => Math.max(0, highWatermark - next);

/** Finds the position that holds most of the lag, among those of one group on one topic. */
function findSkewedLag(positions: readonly GroupPosition[]) {
  const [worst, ...others] = positions.toSorted((a, b) => lagOf(b) - lagOf(a));
  if (worst === undefined || others.length === 0) return null;
  const [lag, otherLag] = [lagOf(worst), others.reduce((sum, each) => sum + lagOf(each), 0)];
  const isSkewed = lag >= skewedLagMin && lag > otherLag && lag >= (skewedLagFactorMin * otherLag) / others.length;
  return isSkewed ? { ...worst, lag, totalLag: lag + otherLag } : null;
}

export const lagSkewCheck = defineCheck({
  needs: [...positionData, 'progress'],
  worstLevel: 'info',
  run(evidence) {
    const subscriptions = Map.groupBy(
      trackGroupPositions(evidence),
      ({ group, topic }) => `${topic.name} ${group.groupId}`,
    );
    const skewed = [...subscriptions.values()].flatMap((positions) => {
      const now = findSkewedLag(positions);
      // Ignore a burst: if there is an earlier sample, the same partition must stand out in it.
      const earlier = positions.flatMap(({ before }) => before ?? []);
      return now !== null && (earlier.length === 0 || findSkewedLag(earlier)?.name === now.name) ? [now] : [];
    });
    const groups = distinct(skewed.map(({ group }) => group.groupId));
    return buildFindingsFromDraft('lag-skew', {
      level: 'info',
      title: `${formatCountWithPlural(groups.length, 'group has', 'groups have')} most of a topic’s lag in one partition`,
      consequence:
        'Records in that partition are processed much later than the others. In a consumer group, only one member ' +
        'reads a partition, so adding consumers does not help.',
      affected: { groups, topics: skewed.map(({ topic }) => topic.name), partitions: skewed.map(({ name }) => name) },
      areGroupsInDetails: true,
      details: skewed.map(
        ({ group, topic, partition, lag, totalLag }) =>
          `${group.groupId} on ${topic.name}, partition ${partition.partition}: lag ${formatCount(lag)} of ` +
          `${formatCount(totalLag)} (${formatPercent(lag / totalLag)})`,
      ),
      fix:
        'If the partition receives more records than the others, spread its most frequent keys, whose records then lose their order. Otherwise check the ' +
        'consumer that reads it for slow or failing records.',
    });
  },
});

const leaderData = ['topics', 'replicas', 'replication-rules', 'moves'] as const;
type LeaderData = (typeof leaderData)[number];
type LedPartition = PartitionWithTopic<LeaderData>;

export const leaderSkewCheck = defineCheck({
  needs: leaderData,
  worstLevel: 'info',
  run: ({ shape }, helpers) => checkLeaders(shape, helpers),
});

function checkLeaders({ brokers, topics }: ShapeWith<LeaderData>, helpers: FindingHelpers): CheckFinding[] {
  const live = brokers.filter(({ isFenced }) => !isFenced).map(({ id }) => id);
  if (live.length < 2) return [];
  // The leaders that are reported for the other topics do not show which broker does the work.
  const all = topics
    .filter(({ replicationRule }) => replicationRule !== 'diskless' && replicationRule !== 'unreported')
    .flatMap((topic) =>
      topic.partitions.filter(({ leader }) => leader >= 0).map((partition) => ({ topic, partition })),
    );
  // Try the user's topics alone first, because the 50 partitions of an internal topic can hide their imbalance.
  for (const counted of [all.filter(({ topic }) => !topic.isInternal), all]) {
    const byLeader = Map.groupBy(counted, ({ partition }) => partition.leader);
    const busiest = [...byLeader].find(([, led]) => led.length >= counted.length * skewedLeaderShareMin);
    if (busiest === undefined || counted.length < skewedPartitionsMin) continue;
    const [id, led] = busiest;
    return buildFindingsFromDraft('leader-skew', {
      level: 'info',
      title: `Broker ${id} leads ${formatCount(led.length)} of ${plural(counted.length, 'partition')}`,
      consequence:
        'A leader handles all writes to its partitions and usually all reads, so this broker limits the throughput. ' +
        'When it stops, nearly every partition is interrupted at once.',
      affected: { ...helpers.affectedBy(led), brokers: [id] },
      details: live.map((each) => `broker ${each}: leads ${plural(byLeader.get(each)?.length ?? 0, 'partition')}`),
      fix: planLeaderFix(id, counted, helpers),
    });
  }
  return noteDisplacedLeaders(all, live, helpers);
}

/** The id of the note on displaced leaders, which every restart causes for a while. It never affects `--fail-on`. */
export const displacedLeadersId = 'leader-skew:preferred';

/** Counts the partitions that their preferred leader could lead now, but does not. */
function noteDisplacedLeaders(
  all: readonly LedPartition[],
  live: readonly number[],
  helpers: FindingHelpers,
): CheckFinding[] {
  const displaced = all.filter(({ topic, partition: { leader, replicas, inSyncReplicas, move } }) => {
    const [preferred = leader] = replicas;
    // Redpanda balances its leaders without regard to the order of the replicas.
    if (topic.replicationRule === 'majority' || move !== null) return false;
    return preferred !== leader && live.includes(preferred) && inSyncReplicas.includes(preferred);
  });
  if (displaced.length === 0) return [];
  const countLed = (id: number): number => all.filter(({ partition }) => partition.leader === id).length;
  const countPreferred = (id: number): number => all.filter(({ partition }) => partition.replicas[0] === id).length;
  return [
    {
      id: displacedLeadersId,
      check: 'leader-skew',
      level: 'info',
      title: `${formatCount(displaced.length)} of ${plural(all.length, 'partition')} ${displaced.length === 1 ? 'is away from its' : 'are away from their'} preferred leader`,
      consequence: 'Other brokers handle their writes. This is usual after a restart, and does not affect --fail-on.',
      affected: { ...helpers.affectedBy(displaced), brokers: [] },
      details: live.map(
        (id) =>
          `broker ${id}: leads ${plural(countLed(id), 'partition')}, and is the preferred leader of ${formatCount(countPreferred(id))}`,
      ),
      outage: null,
      fix: {
        text: `Elect the preferred leaders, or let auto.leader.rebalance.enable do that at its next interval. ${electionEffect}`,
        commands: [electionCommand],
        actions: [],
      },
    },
  ];
}

const electionCommand = kafkaCommand('leader-election', '--election-type', 'preferred', '--all-topic-partitions');
const electionEffect = 'The election covers all topics, and briefly pauses each partition whose leader changes.';

function planLeaderFix(busiestId: number, counted: readonly LedPartition[], helpers: FindingHelpers): CheckFindingFix {
  if (counted.some(({ topic }) => topic.replicationRule === 'majority')) {
    return buildFix('Check that Redpanda’s leader balancer is enabled, and that no broker is in maintenance mode.', []);
  }
  const preferredCount = counted.filter(({ partition }) => partition.replicas[0] === busiestId).length;
  if (preferredCount < counted.length * skewedLeaderShareMin) {
    const text =
      'Other brokers are the preferred leaders. Once their replicas are in sync, elect them, and check ' +
      `auto.leader.rebalance.enable. ${electionEffect}`;
    return { text, commands: [electionCommand], actions: [] };
  }
  // Leave out the topics that a replication fix reassigns. Reordering their current replicas would undo that fix.
  const repairs = helpers
    .fixReplication('', counted)
    .actions.flatMap((each) => (each.kind === 'move-replicas' ? each.moves : []));
  const repaired = new Set(repairs.map(({ topic }) => topic));
  const moves = spreadPreferredLeaders(counted.filter(({ topic }) => !repaired.has(topic.name)));
  if (moves.length === 0) return buildFix('Reassign some of the partitions to the other brokers.', []);
  const { commands, ...fix } = buildFix(
    `Change the order of the replicas of ${plural(moves.length, 'partition')}, which copies no data, and then elect the preferred leaders. ${electionEffect}`,
    [{ kind: 'move-replicas', moves }],
  );
  return { ...fix, commands: [[...commands, electionCommand].join(' &&\n')] };
}

/** Puts first, in each partition, the in-sync replica whose broker is the preferred leader of the fewest so far. */
function spreadPreferredLeaders(counted: readonly LedPartition[]): ReplicaMove[] {
  const counts = new Map<number, number>();
  const countOf = (id: number): number => counts.get(id) ?? 0;
  return counted.flatMap(({ topic, partition: { partition, leader, replicas, inSyncReplicas, move } }) => {
    const candidates = move === null ? replicas.filter((id) => inSyncReplicas.includes(id)) : [];
    const [first = leader] = candidates.toSorted((a, b) => countOf(a) - countOf(b));
    counts.set(first, countOf(first) + 1);
    if (move !== null || first === replicas[0]) return [];
    return [{ topic: topic.name, partition, replicas: [first, ...replicas.filter((id) => id !== first)] }];
  });
}
