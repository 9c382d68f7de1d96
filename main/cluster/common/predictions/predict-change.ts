// Predicts which outages a planned change of placement, replication factor or minimum ISR makes worse.

import type { ClusterShape, ClusterShapePartition, ClusterShapeTopic } from '../../../contract/cluster-shape.ts';
import { errorMessage } from '../../../core/error-message.ts';
import { formatList, plural } from '../../../core/text/format.ts';
import { partitionName } from '../../../core/ids.ts';
import { planBrokerRemoval, type PartitionPlacement } from '../../../core/partitions/replica-spread.ts';
import { predictPartitionOutcome, type PartitionOutageOutcome } from './partition-outcome.ts';

export const minInSyncConfig = 'min.insync.replicas';

export type PlannedChange = {
  readonly moves?: readonly PartitionPlacement[] | undefined;
  /** A broker whose replicas move to the others. */
  readonly removedBroker?: number | undefined;
  /** A null `topic` changes the default of the topics that have no value of their own. A null `value` is unknown. */
  readonly minInSync?: { readonly topic: string | null; readonly value: number | null } | undefined;
};

type Cluster = Pick<ClusterShape, 'brokers' | 'topics'>;
type State = { readonly topic: ClusterShapeTopic; readonly replicas: readonly number[] };
type Effect = 'stranded' | 'now' | 'offline' | 'writes' | 'oneCopy' | 'unknown';
/** `loss` names the broker or rack, if the effect depends on one. */
export type ChangeEffect = {
  readonly effect: Effect;
  readonly loss: string;
  readonly isRack?: boolean;
  readonly partition: string;
};
type PartitionEffect = [effect: Effect, loss: string, isRack?: boolean];

const namesMax = 3;
const sentencesPerEffectMax = 3;
const severities: Readonly<Record<PartitionOutageOutcome['state'], number | null>> = {
  available: 0,
  'below-minimum': 1,
  'timing-out': 1,
  offline: 2,
  unknown: null,
  'unknown-minimum': null,
};
const sentences: Readonly<Record<Effect, (partitions: string, losses: string) => string>> = {
  stranded: (partitions) =>
    `Kafka would forget which replicas can lead ${partitions}, so only an unclean election could end the outage. First start a replica that was in sync when the outage began.`,
  now: (partitions) => `With the replicas that are down or out of sync now, this can stop writes to ${partitions}.`,
  offline: (partitions, losses) => `Losing ${losses} would then take ${partitions} offline.`,
  writes: (partitions, losses) => `Losing ${losses} would then stop writes to ${partitions}.`,
  oneCopy: (partitions) => `One replica could then acknowledge writes to ${partitions} alone, even with acks=all.`,
  unknown: (partitions) =>
    `The effect on ${partitions} is unknown, because a setting, a rack or the partition could not be read.`,
};

export const describeUncheckedChange = (reason: string): string =>
  `The effect on outages could not be checked: ${reason}.`;

/** Like `predictChange`, but a cluster that cannot be read gives a warning, so that the change remains possible. */
export const warnAboutChange = (cluster: Promise<Cluster>, change: PlannedChange): Promise<readonly string[]> =>
  cluster.then(
    (shape) => predictChange(shape, change),
    (error: unknown) => [describeUncheckedChange(errorMessage(error))],
  );

/** Returns a sentence for each thing that gets worse. The controllers are assumed to survive, because they do not change. */
export function predictChange(cluster: Cluster, change: PlannedChange): readonly string[] {
  const described = describeChangeEffects(findChangeEffects(cluster, change));
  return change.removedBroker === undefined ? described : [...described, ...describeUnreachableDefault(cluster)];
}

export function findChangeEffects(
  cluster: Cluster,
  { moves = [], removedBroker, minInSync }: PlannedChange,
): readonly ChangeEffect[] {
  const planned = [...moves, ...(removedBroker === undefined ? [] : planRemoval(cluster, removedBroker))];
  const targets = new Map(planned.map(({ topic, partition, replicas }) => [partitionName(topic, partition), replicas]));
  const unseen = new Set([...targets.keys(), minInSync?.topic ?? []].flat());
  const findings = cluster.topics.flatMap((topic) => {
    unseen.delete(topic.name);
    const isSet =
      minInSync?.topic === null
        ? topic.explicitSettings?.[minInSyncConfig] === undefined
        : minInSync?.topic === topic.name;
    const changed = isSet ? { ...topic, minInSyncReplicas: minInSync?.value ?? null } : topic;
    // A new default clears the eligible leader replicas of every topic, even of one that has its own minimum.
    const clearsCandidates = isSet || minInSync?.topic === null;
    return topic.partitions.flatMap((partition): ChangeEffect[] => {
      const [name, replicas] = [partitionName(topic.name, partition.partition), finalReplicasOf(partition)];
      unseen.delete(name);
      const isStranded = clearsCandidates && partition.inSyncReplicas.length === 0;
      const stranded: ChangeEffect[] = isStranded ? [{ effect: 'stranded', loss: '', partition: name }] : [];
      if (!isSet && !targets.has(name)) return stranded;
      const effects = compareStates(
        cluster,
        partition,
        { topic, replicas },
        { topic: changed, replicas: targets.get(name) ?? replicas },
      );
      return [
        ...stranded,
        ...effects.map(([effect, loss, isRack = false]) => ({ effect, loss, isRack, partition: name })),
      ];
    });
  });
  return [...findings, ...[...unseen].map((partition): ChangeEffect => ({ effect: 'unknown', loss: '', partition }))];
}

function describeUnreachableDefault({ brokers }: Cluster): readonly string[] {
  const factors = brokers.map(({ settings }) => Number(settings?.['default.replication.factor'] ?? 0));
  const factor = Math.max(0, ...factors);
  if (factor < brokers.length) return [];
  return [
    `default.replication.factor is ${factor}, which exceeds the remaining brokers. New topics must then name a lower factor.`,
  ];
}

export const finalReplicasOf = ({ replicas, move }: ClusterShapePartition): readonly number[] =>
  replicas.filter((id) => !move?.removing.includes(id));

function planRemoval({ brokers, topics }: Cluster, brokerId: number): readonly PartitionPlacement[] {
  const placements = topics.flatMap(({ name: topic, partitions }) =>
    partitions.map((each) => ({ topic, partition: each.partition, replicas: finalReplicasOf(each) })),
  );
  return planBrokerRemoval(
    placements,
    brokerId,
    brokers.filter(({ id }) => id !== brokerId),
  ).moves;
}

/** Returns the severity of losing some brokers once all replicas are in sync, or null if it is unknown. */
function rateOutage({ brokers }: Cluster, { topic, replicas }: State, lost: readonly number[]): number | null {
  const settled = {
    partition: 0,
    leader: replicas[0] ?? -1,
    replicas,
    inSyncReplicas: replicas,
    eligibleLeaderReplicas: [],
  };
  const survivingBroker = brokers.find(({ id }) => !lost.includes(id))?.id;
  return severities[
    predictPartitionOutcome(topic, settled, { lostBrokers: new Set(lost), hasController: true, survivingBroker }).state
  ];
}

/** The loss of a rack with one replica is left out, because it equals the loss of that replica's broker. */
function rateLosses(cluster: Cluster, state: State) {
  const hosts = cluster.brokers.filter(({ id, rack }) => rack !== null && state.replicas.includes(id));
  const racks = [...Map.groupBy(hosts, ({ rack }) => rack)].filter(([, members]) => members.length > 1);
  return [
    ...racks.map(([rack, members]) => ({ loss: `rack ${rack}`, ids: members.map(({ id }) => id) })),
    ...state.replicas.map((id) => ({ loss: `broker ${id}`, ids: [id] })),
  ].map(({ loss, ids }) => ({ loss, isRack: ids.length > 1, severity: rateOutage(cluster, state, ids) }));
}

function compareStates(
  cluster: Cluster,
  partition: ClusterShapePartition,
  before: State,
  after: State,
): PartitionEffect[] {
  const { brokers } = cluster;
  const earlier = rateLosses(cluster, before);
  const found = rateLosses(cluster, after).flatMap(({ loss, isRack, severity }): PartitionEffect[] => {
    if (severity === null) return [['unknown', '']];
    // A weakness that only moves to another broker or rack is no worse than before.
    const existed = earlier.some((each) => (isRack || !each.isRack) && (each.severity ?? 0) >= severity);
    return existed ? [] : [[severity === severities.offline ? 'offline' : 'writes', loss, isRack]];
  });
  const lagging = partition.replicas.filter(
    (id) => !partition.inSyncReplicas.includes(id) && !partition.move?.adding.includes(id),
  );
  const missing = [...lagging, ...brokers.flatMap(({ id, isFenced }) => (isFenced ? id : []))];
  if ((rateOutage(cluster, after, missing) ?? 0) > (rateOutage(cluster, before, missing) ?? 0)) found.push(['now', '']);
  const hosts = after.replicas.map((id) => brokers.find((broker) => broker.id === id));
  const countCopies = ({ topic, replicas }: State) => Math.min(topic.minInSyncReplicas ?? Infinity, replicas.length);
  if (countCopies(after) === 1 && countCopies(before) > 1) found.push(['oneCopy', '']);
  const hasRacks = brokers.some(({ rack }) => rack !== null);
  if (hosts.some((host) => host === undefined || (hasRacks && host.isRackKnown === false))) found.push(['unknown', '']);
  return found;
}

export function describeChangeEffects(findings: readonly ChangeEffect[]): readonly string[] {
  return Object.entries(sentences).flatMap(([effect, describe]) => {
    const byLoss = [
      ...Map.groupBy(
        findings.filter((each) => each.effect === effect),
        ({ loss }) => loss,
      ),
    ]
      .map(([loss, each]) => ({
        loss,
        isRack: each.some(({ isRack }) => isRack),
        names: [...new Set(each.map(({ partition }) => partition))],
      }))
      .sort(
        (one, other) =>
          Number(other.isRack) - Number(one.isRack) || one.loss.localeCompare(other.loss, 'en', { numeric: true }),
      );
    const groups = [...Map.groupBy(byLoss, ({ names }) => formatPartitions(names))];
    const omitted = groups.slice(sentencesPerEffectMax).flatMap(([, each]) => each);
    return [
      ...groups
        .slice(0, sentencesPerEffectMax)
        .map(([names, each]) => describe(names, each.map(({ loss }) => loss).join(' or '))),
      ...(omitted.length === 0 ? [] : [describe('some partitions', omitted.map(({ loss }) => loss).join(' or '))]),
    ];
  });
}

export function formatPartitions(names: readonly string[]): string {
  const example = names.find((name) => !name.startsWith('_')) ?? names[0];
  return names.length <= namesMax ? formatList(names) : `${example} and ${plural(names.length - 1, 'other partition')}`;
}

/** Returns the change for a new value of `min.insync.replicas`, which is null if it is unknown. */
export function toMinInSyncChange(topic: string | null, text: string | null): PlannedChange {
  return { minInSync: { topic, value: /^\s*\+?\d+\s*$/.test(text ?? '') ? Number(text) : null } };
}
