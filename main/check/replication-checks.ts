// The checks of replica placement and `min.insync.replicas`. Since Kafka 3.7, that setting is capped at the replication
// factor, so a topic with one replica and `min.insync.replicas=2` accepts writes with acks=all. Older brokers refuse
// them.

import { checkUncreatableTopics } from './client-checks.ts';
import { judgePartition } from '../contract/partition-health.ts';
import { isBooleanSettingTrue } from '../core/settings/boolean-setting.ts';
import type { CheckFinding, CheckFindingFix } from '../contract/findings.ts';
import { mayPredateKafka37 } from '../cluster/common/predictions/partition-outcome.ts';
import { formatList, plural } from '../core/text/format.ts';
import {
  defineCheck,
  type BrokerWith,
  type FindingHelpers,
  type PartitionWithTopic,
  type ShapeWith,
  type TopicWith,
} from './define-check.ts';
import {
  buildFindingsFromDraft,
  buildFix,
  buildTopicSettingsFixAction,
  distinct,
  formatCountWithPlural,
  formatPartitionLines,
  topicsOf,
} from './finding.ts';
import { replicasBeforeReassignment } from './replica-repair.ts';
import { hasObservers } from './observers.ts';
import { listStrandedPartitions, reportStrandedPartitions } from './stranded-partitions.ts';

/** The reassignments distinguish a replica that is still being copied from a complete one. */
const placementData = ['topics', 'replicas', 'moves'] as const;
const minimumData = [...placementData, 'topic-settings', 'replication-rules'] as const;
type PlacementData = (typeof placementData)[number];
type MinimumData = (typeof minimumData)[number];

/** `replicas` excludes those that a reassignment is still adding. */
type PlacedPartition = PartitionWithTopic & { readonly replicas: readonly number[] };
type PartitionWithReplicas = PartitionWithTopic<MinimumData> & {
  readonly replicas: readonly number[];
  /** `min.insync.replicas` capped at the replica count, or null if the setting is unknown. */
  readonly minimum: number | null;
};

const hasSingleReplica = ({ replicas }: PlacedPartition): boolean => replicas.length === 1;
const hasNoSpareReplica = ({ replicas, minimum }: PartitionWithReplicas): boolean =>
  replicas.length > 1 && minimum === replicas.length;

/** Whether the topic's records are stored on the replicas that the cluster reports. */
const isStoredOnReplicas = ({ replicationRule }: TopicWith<never>): boolean =>
  replicationRule !== 'diskless' && replicationRule !== 'unreported';

function listPartitions({ topics }: ShapeWith<MinimumData>): PartitionWithReplicas[] {
  return topics.flatMap((topic) =>
    topic.partitions.map((partition) => {
      const replicas = replicasBeforeReassignment(partition);
      const minimum = topic.minInSyncReplicas === null ? null : Math.min(topic.minInSyncReplicas, replicas.length);
      return { topic, partition, replicas, minimum };
    }),
  );
}

/** Placement is not checked on a cluster with one broker, because its topics cannot have more replicas. */
const hasOneBroker = ({ brokers }: ShapeWith<never>): boolean => brokers.length === 1;

function listPlacedPartitions(shape: ShapeWith<MinimumData>): PartitionWithReplicas[] {
  if (hasOneBroker(shape)) return [];
  return listPartitions(shape).filter(({ topic }) => isStoredOnReplicas(topic) && !hasObservers(topic));
}

/**
 * Lists the partitions that tolerate the loss of one replica. The others already have their own findings, and would be
 * reported again for each rack.
 */
function listRedundantPartitions(shape: ShapeWith<MinimumData>): PartitionWithReplicas[] {
  return listPlacedPartitions(shape).filter((each) => !hasSingleReplica(each) && !hasNoSpareReplica(each));
}

export const unsafeToStopCheck = defineCheck({
  needs: [...minimumData, 'eligible-leaders'],
  worstLevel: 'critical',
  run: ({ shape }, helpers) => checkCurrentState(shape, helpers),
});

export const singleReplicaCheck = defineCheck({
  needs: [...placementData, 'broker-settings'],
  worstLevel: 'critical',
  run: ({ shape }, helpers) =>
    hasOneBroker(shape) ? [] : [...checkSingleReplica(shape, helpers), ...checkSingleReplicaDefaults(shape)],
});

export const restartStopsWritesCheck = defineCheck({
  needs: minimumData,
  worstLevel: 'warning',
  run: ({ shape }, helpers) => checkRestartStopsWrites(shape, helpers),
});

export const weakInternalTopicCheck = defineCheck({
  needs: [...minimumData, 'broker-settings'],
  worstLevel: 'critical',
  run({ shape }, helpers) {
    const uncreatable = checkUncreatableTopics({ ...shape, voterIds: helpers.voterIds, hasGroups: helpers.hasGroups });
    if (hasOneBroker(shape)) return uncreatable;
    const weak = listPlacedPartitions(shape).filter(
      (each) => each.topic.isInternal && (hasSingleReplica(each) || hasNoSpareReplica(each)),
    );
    return [
      ...[...Map.groupBy(weak, ({ topic }) => topic.name)].flatMap(([name, topicPartitions]) =>
        checkWeakInternalTopic(shape, helpers, name, topicPartitions),
      ),
      ...uncreatable,
      ...checkWeakInternalDefaults(shape),
    ];
  },
});

export const rackLossCheck = defineCheck({
  needs: [...minimumData, 'racks'],
  worstLevel: 'critical',
  run: ({ shape }, helpers) => (hasOneBroker(shape) ? [] : checkRackLoss(shape, helpers)),
});

export const singleCopyAcksCheck = defineCheck({
  needs: minimumData,
  worstLevel: 'critical',
  run: ({ shape }, helpers) => checkSingleCopyAcks(shape, helpers),
});

const brokersText = (ids: readonly number[]): string => `broker${ids.length === 1 ? '' : 's'} ${formatList(ids)}`;

const placementText = ({ replicas, topic }: PartitionWithReplicas): string =>
  replicas.length === 1
    ? `only on ${brokersText(replicas)}`
    : topic.replicationRule === 'majority'
      ? `${replicas.length} replicas`
      : `${replicas.length} replicas, min.insync.replicas=${topic.minInSyncReplicas ?? 'unknown'}`;

/**
 * Suggests an outage to test: stopping the live broker that occurs most often in `ids`. Returns null if no broker in
 * `ids` is live.
 */
function worstOutage({ brokers }: ShapeWith<never>, ids: readonly number[]): CheckFinding['outage'] {
  const live = new Set(brokers.filter(({ isFenced }) => !isFenced).map(({ id }) => id));
  const [worst] = [...Map.groupBy(ids, (id) => id)]
    .filter(([id]) => live.has(id))
    .sort(([a, ofA], [b, ofB]) => ofB.length - ofA.length || a - b);
  return worst === undefined ? null : { brokers: [worst[0]], rack: null };
}

/** Returns the `affected`, `details` and `outage` fields of a finding about partitions that have too few replicas. */
function replicaFields<Item extends PlacedPartition>(
  shape: ShapeWith<never>,
  helpers: FindingHelpers,
  placed: readonly Item[],
  describe: (item: Item) => string,
) {
  const brokers = placed.flatMap(({ replicas }) => replicas);
  return {
    affected: { ...helpers.affectedBy(placed), brokers },
    details: formatPartitionLines(placed, describe),
    outage: worstOutage(shape, brokers),
  };
}

function checkSingleReplica(shape: ShapeWith<PlacementData>, helpers: FindingHelpers): CheckFinding[] {
  const placed = shape.topics
    .filter((topic) => !topic.isInternal && isStoredOnReplicas(topic))
    .flatMap((topic) =>
      topic.partitions.map((partition) => ({ topic, partition, replicas: replicasBeforeReassignment(partition) })),
    )
    .filter(hasSingleReplica);
  const topics = topicsOf(placed);
  return buildFindingsFromDraft('single-replica', {
    level: 'critical',
    title: `${formatCountWithPlural(topics.length, 'topic has', 'topics have')} only one replica`,
    consequence: 'Each partition is offline while its broker is down, and its records are lost if that disk fails.',
    ...replicaFields(shape, helpers, placed, ({ replicas }) => `only on ${brokersText(replicas)}`),
    fix: helpers.fixReplication('Add replicas.', placed),
  });
}

function checkSingleReplicaDefaults({ brokers }: ShapeWith<'broker-settings'>): CheckFinding[] {
  const risky = brokers.filter(
    ({ settings }) =>
      settings?.['default.replication.factor'] === '1' && isBooleanSettingTrue(settings['auto.create.topics.enable']),
  );
  return buildFindingsFromDraft('single-replica:defaults', {
    level: 'info',
    title: 'Topics that are created automatically get one replica',
    consequence: 'A client that uses a topic that does not exist yet creates it with a single copy of its records.',
    affected: { brokers: risky.map(({ id }) => id) },
    details: risky.map(({ id }) => `broker ${id}: default.replication.factor=1, auto.create.topics.enable=true`),
    fix:
      `Set default.replication.factor=${Math.min(3, brokers.length)} on the brokers and controllers, or set ` +
      'auto.create.topics.enable=false, after which writes to a missing topic fail. Both settings need a restart, and existing topics keep their replicas.',
  });
}

/** Describes writes with acks=1 below the minimum ISR size. `effect` applies only since Kafka 3.7. */
function describeAcksOne(placed: readonly PartitionWithTopic[], effect: string): string {
  return placed.some(({ topic }) => mayPredateKafka37(topic))
    ? 'Writes with acks=1 are acknowledged, and before Kafka 3.7 consumers see them.'
    : `Writes with acks=1 are acknowledged, but ${effect}.`;
}

function checkRestartStopsWrites(shape: ShapeWith<MinimumData>, helpers: FindingHelpers): CheckFinding[] {
  const placed = listPlacedPartitions(shape).filter((each) => !each.topic.isInternal && hasNoSpareReplica(each));
  const topics = topicsOf(placed);
  return buildFindingsFromDraft('restart-stops-writes', {
    level: 'warning',
    title: `Any restart stops writes to ${plural(topics.length, 'topic')}`,
    consequence:
      'Every replica must be in sync. While one is down, writes with acks=all fail with NOT_ENOUGH_REPLICAS. ' +
      describeAcksOne(placed, 'no consumer sees them until the replica is back'),
    ...replicaFields(shape, helpers, placed, placementText),
    fix: helpers.fixReplication('Keep more replicas than min.insync.replicas.', placed),
  });
}

const internalTopicEffects: Readonly<Record<string, string>> = {
  __consumer_offsets: 'the groups that are stored in its partitions can neither commit offsets nor accept members',
  __transaction_state: 'the producers that are stored in its partitions can neither begin nor end transactions',
  __share_group_state: 'share groups cannot store acknowledgements, and stop receiving records',
};

function checkWeakInternalTopic(
  shape: ShapeWith<never>,
  helpers: FindingHelpers,
  name: string,
  placed: readonly PartitionWithReplicas[],
): CheckFinding[] {
  const effect = internalTopicEffects[name] ?? 'its partitions accept no writes';
  return buildFindingsFromDraft(`weak-internal-topic:${name}`, {
    level: 'critical',
    title: placed.some(hasSingleReplica) ? `${name} has only one replica` : `Any restart stops writes to ${name}`,
    consequence: `While a broker with one of its replicas is down, ${effect}.`,
    ...replicaFields(shape, helpers, placed, placementText),
    fix: helpers.fixReplication(
      'Change the topic itself: the brokers’ replication setting applies only when the topic is created.',
      placed,
    ),
  });
}

const creationSettings = {
  __consumer_offsets: 'offsets.topic.replication.factor',
  __transaction_state: 'transaction.state.log.replication.factor',
};

/**
 * Reports broker settings that would create `__consumer_offsets` or `__transaction_state` with a single replica. A
 * topic that already exists is skipped, because these settings apply only at creation.
 */
function checkWeakInternalDefaults({ brokers, topics, gaps }: ShapeWith<'topics' | 'broker-settings'>): CheckFinding[] {
  if (gaps.some(({ part }) => part === 'topics')) return [];
  const risky = Object.entries(creationSettings)
    .filter(([topic]) => !topics.some(({ name }) => name === topic))
    .map(([topic, setting]) => {
      const ids = brokers.filter(({ settings }) => settings?.[setting] === '1').map(({ id }) => id);
      return { topic, setting, ids };
    })
    .filter(({ ids }) => ids.length > 0);
  return buildFindingsFromDraft('weak-internal-topic:defaults', {
    level: 'info',
    title: `${plural(risky.length, 'internal topic')} will be created with one replica`,
    consequence: 'The first group or transaction creates the topic, and then depends on a single broker.',
    affected: { brokers: risky.flatMap(({ ids }) => ids) },
    details: risky.map(({ topic, setting, ids }) => `${topic}: ${setting}=1 on ${brokersText(ids)}`),
    fix: `Set ${formatList(risky.map(({ setting }) => setting))} to ${Math.min(3, brokers.length)} and restart the brokers. An internal topic can then be created only while that many brokers run.`,
  });
}

/**
 * Reports partitions that are offline or have fewer in-sync replicas than the effective `min.insync.replicas`, which is
 * capped at the replica count. Also reports under-replicated partitions whose ISR size equals that minimum.
 */
function checkCurrentState(
  shape: ShapeWith<MinimumData | 'eligible-leaders'>,
  helpers: FindingHelpers,
): CheckFinding[] {
  const all = listPartitions(shape);
  const inSync = ({ partition }: PartitionWithReplicas) => partition.inSyncReplicas;
  const missing = (each: PartitionWithReplicas) => each.replicas.filter((id) => !inSync(each).includes(id));
  // Kafka caps `min.insync.replicas` at the number of replicas, including those that a reassignment is adding.
  const minimumOf = ({ topic, partition }: PartitionWithReplicas): number =>
    Math.min(topic.minInSyncReplicas ?? 1, partition.replicas.length);
  const judge = (each: PartitionWithReplicas) =>
    judgePartition({
      hasLiveLeader: each.partition.leader >= 0,
      inSyncCount: inSync(each).length,
      replicaCount: each.replicas.length,
      inSyncMin: minimumOf(each),
    });
  const stranded = listStrandedPartitions(shape);
  const strandedPartitions = new Set<unknown>(stranded.map(({ partition }) => partition));
  const offline = all.filter((each) => judge(each) === 'offline' && !strandedPartitions.has(each.partition));
  const led = all.filter(({ topic, partition }) => partition.leader >= 0 && isStoredOnReplicas(topic));
  const online = led.filter((each) => !hasUnreachableMinimum(each));
  const below = online.filter((each) => judge(each) === 'below-minimum');
  const atMinimum = online.filter((each) => inSync(each).length === minimumOf(each) && missing(each).length > 0);
  const fenced = new Set(shape.brokers.filter(({ isFenced }) => isFenced).map(({ id }) => id));
  const recovery = (placed: readonly PartitionWithReplicas[]): string => {
    const absent = distinct(placed.flatMap(missing)).sort((a, b) => a - b);
    const down = absent.filter((id) => fenced.has(id));
    if (down.length > 0) return `Start or reconnect ${brokersText(down)}, and wait until all replicas are in sync.`;
    if (absent.length === 0) return 'Wait until the reassignment has finished.';
    if (placed.some(({ topic }) => hasObservers(topic)))
      return `Check whether the replicas on ${brokersText(absent)} are observers, which stay outside the ISR by design. Wait only for the others.`;
    return `Wait until the replicas on ${brokersText(absent)} are in sync. If they stay behind, check disks, network and replication throttles there.`;
  };
  const stateText = (each: PartitionWithReplicas): string =>
    `${inSync(each).length} of ${each.replicas.length} in sync, min.insync.replicas=${each.topic.minInSyncReplicas ?? 'unknown'}`;
  const holders = (placed: readonly PartitionWithReplicas[]) => placed.flatMap(({ replicas }) => replicas);
  const needed = atMinimum.flatMap(inSync);
  const neededIds = distinct(needed).sort((a, b) => a - b);
  return [
    ...buildFindingsFromDraft('unsafe-to-stop:offline', {
      level: 'critical',
      title: `${formatCountWithPlural(offline.length, 'partition is', 'partitions are')} offline`,
      consequence: 'A partition without a leader can be neither read nor written.',
      affected: { ...helpers.affectedBy(offline), brokers: holders(offline) },
      details: formatPartitionLines(offline, ({ replicas }) => `no leader, replicas on ${brokersText(replicas)}`),
      fix: `${recovery(offline)} Do not remove these brokers or their disks: they hold the only copies.`,
    }),
    ...reportStrandedPartitions(stranded, helpers),
    ...checkUnreachableMinimum(shape, helpers, led.filter(hasUnreachableMinimum)),
    ...buildFindingsFromDraft('unsafe-to-stop:below-minimum', {
      level: 'critical',
      title: `${formatCountWithPlural(below.length, 'partition has', 'partitions have')} too few in-sync replicas`,
      consequence:
        `Writes with acks=all fail now. ${describeAcksOne(below, 'no consumer sees them, so lag looks normal')} ` +
        'No broker with one of these replicas is safe to stop.',
      affected: { ...helpers.affectedBy(below), brokers: holders(below).filter((id) => !fenced.has(id)) },
      details: formatPartitionLines(below, stateText),
      outage: worstOutage(shape, below.flatMap(inSync)),
      fix: recovery(below),
    }),
    ...buildFindingsFromDraft('unsafe-to-stop:at-minimum', {
      level: 'warning',
      title: `It is not safe to stop ${brokersText(neededIds)} now`,
      consequence:
        `${formatCountWithPlural(atMinimum.length, 'partition has', 'partitions have')} no in-sync replica to spare. If one more ` +
        'stops, writes with acks=all fail, and a partition that loses its last one goes offline.',
      affected: { ...helpers.affectedBy(atMinimum), brokers: needed },
      details: formatPartitionLines(atMinimum, stateText),
      outage: worstOutage(shape, needed),
      fix: recovery(atMinimum),
    }),
  ];
}

/** Whether the brokers require more in-sync replicas than the partition has replicas. */
const hasUnreachableMinimum = ({ topic, partition }: PartitionWithReplicas): boolean =>
  topic.replicationRule === 'before-3.7' && (topic.minInSyncReplicas ?? 0) > partition.replicas.length;

function checkUnreachableMinimum(
  { brokers }: ShapeWith<never>,
  helpers: FindingHelpers,
  placed: readonly PartitionWithReplicas[],
): CheckFinding[] {
  const lowerMinimum = (): CheckFindingFix =>
    buildFix(
      'Lower min.insync.replicas to the number of replicas, or add brokers and replicas. With a lower minimum, an acknowledged record has fewer copies.',
      [...Map.groupBy(placed, ({ topic }) => topic.name)].map(([name, topicPartitions]) => {
        const fewest = topicPartitions.reduce((min, { replicas }) => Math.min(min, replicas.length), Infinity);
        return buildTopicSettingsFixAction(name, { 'min.insync.replicas': String(fewest) });
      }),
    );
  return buildFindingsFromDraft('unsafe-to-stop:minimum-above-replicas', {
    level: 'critical',
    title: `${formatCountWithPlural(topicsOf(placed).length, 'topic refuses', 'topics refuse')} every write with acks=all`,
    consequence:
      'These brokers are older than Kafka 3.7, and enforce min.insync.replicas even if it exceeds the number of ' +
      'replicas. Writes with acks=all fail with NOT_ENOUGH_REPLICAS, even while every broker is running.',
    affected: { ...helpers.affectedBy(placed), brokers: placed.flatMap(({ replicas }) => replicas) },
    details: formatPartitionLines(
      placed,
      ({ topic, replicas }) => `${plural(replicas.length, 'replica')}, min.insync.replicas=${topic.minInSyncReplicas}`,
    ),
    fix:
      brokers.length < 3
        ? lowerMinimum()
        : helpers.fixReplication('Keep more replicas than min.insync.replicas.', placed),
  });
}

function checkRackLoss(shape: ShapeWith<MinimumData | 'racks'>, helpers: FindingHelpers): CheckFinding[] {
  const placed = listRedundantPartitions(shape);
  const racks = Map.groupBy(
    shape.brokers.filter(({ isRackKnown }) => isRackKnown),
    ({ rack }) => rack,
  );
  const rackless = racks.get(null) ?? [];
  const namedRacks = [...racks].flatMap(([rack, brokers]) => (rack === null ? [] : [{ rack, brokers }]));
  const [first] = namedRacks;
  if (first === undefined) return [];
  if (first.brokers.length === shape.brokers.length) return singleRackFindings(first.rack, first.brokers);
  const ofRack = ({ rack, brokers }: (typeof namedRacks)[number]): CheckFinding[] => {
    const ids = brokers.map(({ id }) => id);
    const outside = ({ replicas }: PartitionWithReplicas): number => replicas.filter((id) => !ids.includes(id)).length;
    const offline = placed.filter((each) => outside(each) === 0);
    const refused = placed.filter((each) => outside(each) > 0 && outside(each) < (each.minimum ?? 1));
    const fields = (lost: readonly PartitionWithReplicas[]) => ({
      affected: { ...helpers.affectedBy(lost), brokers: ids },
      details: formatPartitionLines(lost, (each) => `${placementText(each)}, ${outside(each)} outside rack ${rack}`),
      outage: { brokers: ids, rack },
      fix: helpers.fixReplication(
        'Keep at least min.insync.replicas replicas outside every rack, which takes four replicas or more on two ' +
          'racks. Kafka never corrects a placement by itself.',
        lost,
      ),
    });
    return [
      ...buildFindingsFromDraft(`rack-loss:offline:${rack}`, {
        level: 'critical',
        title: `Losing rack ${rack} takes ${plural(offline.length, 'partition')} offline`,
        consequence: `All replicas are in rack ${rack}. While it is down, they can be neither read nor written.`,
        ...fields(offline),
      }),
      ...buildFindingsFromDraft(`rack-loss:writes:${rack}`, {
        level: refused.some(({ topic }) => topic.isInternal) ? 'critical' : 'warning',
        title: `Losing rack ${rack} stops writes to ${plural(refused.length, 'partition')}`,
        consequence: `Too few replicas are outside rack ${rack}. While it is down, writes with acks=all fail.`,
        ...fields(refused),
      }),
    ];
  };
  return [
    ...namedRacks.flatMap(ofRack),
    ...buildFindingsFromDraft('rack-loss:no-rack', {
      level: 'warning',
      title: `${formatCountWithPlural(rackless.length, 'broker has', 'brokers have')} no rack, although others do`,
      consequence: 'Neither Kafka nor this check can take an unknown rack into account.',
      affected: { brokers: rackless.map(({ id }) => id) },
      details: rackless.map(({ id }) => `broker ${id}: broker.rack is not set`),
      fix: 'Set broker.rack on these brokers, restart them one at a time, and check again.',
    }),
  ];
}

function singleRackFindings(rack: string, brokers: readonly BrokerWith<never>[]): CheckFinding[] {
  const ids = brokers.map(({ id }) => id);
  return buildFindingsFromDraft('rack-loss:single-rack', {
    level: 'warning',
    title: `All brokers are in rack ${rack}`,
    consequence: 'Losing that rack takes the whole cluster offline.',
    affected: { brokers: ids },
    details: [`rack ${rack}: ${brokersText(ids)}`],
    outage: { brokers: ids, rack },
    fix: 'Spread the brokers over three racks, and then reassign the replicas.',
  });
}

function checkSingleCopyAcks(shape: ShapeWith<MinimumData>, helpers: FindingHelpers): CheckFinding[] {
  const weak = listRedundantPartitions(shape).filter(({ minimum }) => minimum === 1);
  const unclean = weak.filter(({ topic }) => topic.allowsUncleanElection === true);
  const clean = weak.filter(({ topic }) => topic.allowsUncleanElection !== true);
  const fields = (affectedPartitions: readonly PartitionWithReplicas[]) => ({
    affected: helpers.affectedBy(affectedPartitions),
    details: formatPartitionLines(affectedPartitions, placementText),
    fix: helpers.fixReplication(
      'Require two in-sync replicas, and keep a third so that a broker can restart.',
      affectedPartitions,
    ),
  });
  const inheritsUnclean = ({ topic }: PartitionWithReplicas): boolean =>
    topic.explicitSettings?.['unclean.leader.election.enable'] === undefined;
  // With KRaft, the controller applies its own default, which the brokers do not report.
  const assumption = (placed: readonly PartitionWithReplicas[]): string =>
    helpers.hasDedicatedControllers && placed.some(inheritsUnclean)
      ? ' This assumes that the controllers have the same unclean.leader.election.enable as the brokers.'
      : '';
  const shrinks = 'The ISR can shrink to the leader alone, and acks=all then means one disk.';
  return [
    ...buildFindingsFromDraft('single-copy-acks:unclean', {
      level: 'critical',
      title: `${plural(topicsOf(unclean).length, 'topic')} can discard acknowledged records`,
      consequence: `${shrinks} If that leader stops, an unclean election picks a replica that lacks those records.${assumption(unclean)}`,
      ...fields(unclean),
    }),
    ...buildFindingsFromDraft('single-copy-acks', {
      level: 'warning',
      title: `${plural(topicsOf(clean).length, 'topic')} can acknowledge records that have only one copy`,
      consequence: `${shrinks} If that disk fails, acknowledged records are lost.${assumption(clean)}`,
      ...fields(clean),
    }),
  ];
}
