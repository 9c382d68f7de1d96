// The labels of the cluster diagram, and its text version for screen readers.

import { formatInterval } from '../../../../main/core/interval.ts';
import { formatCount, formatRate, plural } from '../../../text/format.ts';
import {
  showsLossCount,
  type StageBrokerState,
  type StageCard,
  type StageLink,
  type StagePartition,
  type StageReplica,
  type StageState,
  type StageStatusLabel,
  type StageGroupMember,
  nameLostRecord,
} from '../model/stage-state.ts';
import { describeMarkCounts } from '../model/replica-marks.ts';
import { failureLabels } from '../model/stage-faults.ts';
import { describeCard } from '../../../../main/results/history/state-table.ts';

/** The table of partitions has the topics that the text leaves out. */
const describedTopicsMax = 50;

const processLabels: Readonly<Record<StageBrokerState['process'], StageStatusLabel | null>> = {
  running: null,
  starting: { text: 'Starting', tone: 'degraded' },
  paused: { text: 'Frozen', tone: 'frozen' },
  stopping: { text: 'Shutting down', tone: 'degraded' },
  stopped: { text: 'Stopped', tone: 'lost' },
  killed: { text: 'Killed', tone: 'lost' },
  crashed: { text: 'Crashed', tone: 'lost' },
  absent: { text: 'Gone', tone: 'lost' },
  unreachable: { text: 'No response', tone: 'lost' },
};

export const roleLabels: Readonly<Record<StageReplica['role'], string>> = {
  leader: 'Leader',
  'stale-leader': 'Old leader',
  'in-sync': 'Follower',
  'out-of-sync': 'Out of sync',
};

const healthLabels: Readonly<Record<StagePartition['health'], string>> = {
  offline: 'offline',
  'below-minimum': 'below min ISR',
  'under-replicated': 'under-replicated',
  'in-sync': 'in sync',
};

/** Counts the partitions in each state that occurs, the worst state first. */
function countByHealth(partitions: readonly StagePartition[]): readonly { health: string; text: string }[] {
  return Object.entries(healthLabels).flatMap(([health, label]) => {
    const count = partitions.filter((each) => each.health === health).length;
    return count === 0 ? [] : [{ health, text: `${formatCount(count)} ${label}` }];
  });
}

/** Formats ascending partition numbers, and joins runs of three or more, as in "P0–2, 5". */
export function formatPartitions(partitions: readonly number[]): string {
  const parts = partitions.map((partition, index) => {
    const follows = (distance: number): boolean => partitions[index - distance] === partition - distance;
    if (follows(1) && follows(-1)) return '';
    return `${index === 0 ? 'P' : follows(1) && follows(2) ? '–' : ', '}${partition}`;
  });
  return parts.join('') || 'idle';
}

/** The demo's consumer has the same name as its producer. */
function formatMemberName({ name, isDemo }: StageGroupMember): string {
  return isDemo === true ? 'Demo' : (name ?? 'unassigned');
}

export function formatLoad({ perSecond, bandwidthShare }: StageBrokerState): string {
  return bandwidthShare === null ? `${formatRate(perSecond)}/s` : `${Math.round(bandwidthShare * 100)} %`;
}

export function describeLoad(broker: StageBrokerState): string {
  return broker.bandwidthShare === null
    ? `received ${formatRate(broker.perSecond)} records per second from the producers of this topic when last measured`
    : `uses ${formatLoad(broker)} of its bandwidth`;
}

/** Returns the broker's status labels, the most important first. */
export function brokerLabels({
  process,
  isIsolated,
  isFenced,
  vote,
  faults,
}: StageBrokerState): readonly StageStatusLabel[] {
  // A simulated power loss ends the process too, which is not a second failure.
  const powerLoss = process === 'killed' ? faults.find(({ text }) => text === failureLabels.powerLost) : undefined;
  const labels: (StageStatusLabel | null)[] = [
    powerLoss === undefined ? processLabels[process] : { ...powerLoss, tone: 'lost' },
    isIsolated ? { text: 'Cut off', tone: 'lost' } : null,
    isFenced ? { text: 'Fenced', tone: 'degraded' } : null,
    vote === null ? null : { text: vote, tone: 'accent' },
    ...faults.filter((label) => label !== powerLoss),
  ];
  return labels.filter((label) => label !== null);
}

/**
 * Returns the labels that fit into `width` pixels, and those that a "+N" label represents. The first label is the most
 * important one, and is always shown.
 */
export function fitLabels(
  labels: readonly StageStatusLabel[],
  width: number,
): Record<'shown' | 'hidden', readonly StageStatusLabel[]> {
  const [letterWidth, paddingWidth, countWidth] = [6.2, 20, 34];
  const widthOf = (count: number): number =>
    labels.slice(0, count).reduce((sum, { text }) => sum + text.length * letterWidth + paddingWidth, 0) +
    (count < labels.length ? countWidth : 0);
  let count = labels.length;
  while (count > 1 && widthOf(count) > width) count -= 1;
  return { shown: labels.slice(0, count), hidden: labels.slice(count) };
}

export function formatSessionTimeLeft({ leftMs }: NonNullable<StageBrokerState['session']>): string {
  return leftMs > 0 ? `Session ends in ≈ ${(Math.ceil(leftMs / 100) / 10).toFixed(1)} s` : 'Session is ending';
}

/**
 * Returns the note for a replica's log, such as "3 diverged" or "5 uncommitted", or null if there is nothing to report.
 */
export function replicaLogStatusLabel(
  { highWatermark }: StagePartition,
  replica: StageReplica,
  isLossCounted: boolean,
): StageStatusLabel | null {
  const { logEndOffset, divergesAt, truncated } = replica;
  const labelDiscarded = (count: number, state: string): StageStatusLabel => ({
    text: isLossCounted ? state : `${formatCount(count)} ${state}`,
    tone: 'lost',
  });
  if (truncated?.byPowerLoss) return { text: `${formatCount(truncated.from - truncated.to)} discarded`, tone: 'lost' };
  if (logEndOffset !== null && divergesAt !== null) return labelDiscarded(logEndOffset - divergesAt, 'diverged');
  if (truncated !== null) return labelDiscarded(truncated.from - truncated.to, 'truncated');
  if (logEndOffset === null || highWatermark === null) return null;
  if (logEndOffset > highWatermark)
    return { text: `${formatCount(logEndOffset - highWatermark)} uncommitted`, tone: 'degraded' };
  const isBehind = replica.role === 'out-of-sync' && logEndOffset < highWatermark;
  return isBehind ? { text: `${formatCount(highWatermark - logEndOffset)} behind`, tone: 'plain' } : null;
}

export function describeReplica(
  stage: Pick<StageState, 'topic' | 'isExternal' | 'producers' | 'cards'>,
  partition: StagePartition,
  replica: StageReplica,
): string {
  const { topic, isExternal } = stage;
  const { role, leaderEpoch, logEndOffset } = replica;
  const subject = `${topic}-${partition.partition}: ${role === 'leader' && partition.health === 'offline' ? 'Offline, last leader' : roleLabels[role]}`;
  const note = replicaLogStatusLabel(partition, replica, showsLossCount(stage));
  const end = logEndOffset === null ? 'not reported' : formatCount(logEndOffset);
  const watermark = role === 'leader' ? `, high watermark ${formatCount(partition.highWatermark)}` : '';
  // A follower of an external cluster does not report which epoch it knows.
  const epoch = isExternal && role !== 'leader' ? '' : `, epoch ${leaderEpoch}`;
  return `${subject}${epoch}, log end ${end}${watermark}${note ? `, ${note.text}` : ''}`;
}

export function linkName({ kind, peer, brokerId }: StageLink): string {
  if (kind === 'replicate') return `Link between brokers ${peer} and ${brokerId}`;
  return kind === 'produce' ? `Link from ${peer} to broker ${brokerId}` : `Link from broker ${brokerId} to ${peer}`;
}

/** Returns the link's fault label or its rate, or '' if there is nothing to report. */
export function linkLabel({ label, toBroker, fromBroker, kind }: StageLink): string {
  // A client's rate for one partition is only an estimate, so it is left to the client's card.
  return label ?? (kind === 'replicate' && toBroker + fromBroker > 0 ? `${formatRate(toBroker + fromBroker)}/s` : '');
}

function describeWait(...args: Parameters<typeof describeCard>): string {
  const { text } = describeCard(...args);
  return text.charAt(0).toLowerCase() + text.slice(1);
}

/** Returns the text version of the diagram, with one entry per producer, broker, labeled link and consumer group. */
export function describeStageAsText(stage: StageState): readonly string[] {
  const { producers, brokers, partitions, focus, links, groups } = stage;
  const sentence = (subject: string, facts: readonly (string | false)[]): string =>
    `${subject}: ${facts.filter((fact) => fact !== false && fact !== '').join(', ')}.`;
  // The figures of `producers` and `groups` cover only the framed topic, and a card covers all topics of its client.
  const otherCards = stage.cards.filter(
    ({ role, name, topics }) =>
      topics.some((topic) => topic !== stage.topic) ||
      !(role === 'producer' ? producers : groups).some((each) => each.name === name),
  );
  const nameGroup = (name: string): string => {
    const title = stage.cards.find((card) => card.role === 'group' && card.name === name)?.title ?? name;
    return title === name ? `Group ${name}` : `Consumer ${title} (group ${name})`;
  };
  const scopeOf = (role: StageCard['role'], name: string): string =>
    otherCards.some((card) => card.role === role && card.name === name) ? `counting only ${stage.topic}` : '';
  return [
    ...producers.map((producer) => {
      const { name, isAggregate, detail, perSecond, backlog, wait, lost, lostPeriod = '', observed } = producer;
      const target = links.find(({ kind, peer, state }) => kind === 'produce' && peer === name && state !== 'idle');
      const isSilent = perSecond === 0 && !wait && target?.state !== 'misdirected';
      return sentence(isAggregate ? name : `Producer ${name}`, [
        scopeOf('producer', name),
        detail,
        `${formatRate(perSecond)} records per second`,
        target !== undefined && !isSilent && `sends to broker ${target.brokerId}`,
        target?.state === 'misdirected' && 'which is no longer the leader',
        observed !== undefined && plural(observed.failedRequests, 'error'),
        // The last fact states a possible loss in full.
        ...(producer.harmLabels ?? []).filter((label) => observed === undefined || !label.endsWith(' lost')),
        observed?.lastError ?? false,
        !wait && producer.recent?.wait !== undefined && `${producer.recent.wait} in the last failure`,
        wait ? describeWait(wait, Boolean(perSecond)) : false,
        Boolean(wait) && backlog !== null && `${plural(backlog ?? 0, 'record')} waiting`,
        lost !== null &&
          `${formatInterval(lost, (count) => plural(count, nameLostRecord([producer])), String)} lost ${lostPeriod}`.trim(),
      ]);
    }),
    ...stage.controllers.map((node) =>
      sentence(`Controller ${node.id}`, [
        brokerLabels(node)
          .map(({ text }) => text)
          .join(', ') || 'Running',
        node.isController && 'active controller',
      ]),
    ),
    ...brokers.map((broker) => {
      const labels = brokerLabels(broker).map(({ text }) => text);
      const status = sentence(`Broker ${broker.id}`, [
        labels.join(', ') || 'Running',
        broker.isController && 'active controller',
        broker.rack !== null && `rack ${broker.rack}`,
        broker.session !== null && formatSessionTimeLeft(broker.session),
        `leads ${formatCount(broker.leaders)} of ${plural(broker.replicas, 'replica')}`,
        describeLoad(broker),
      ]);
      const replica = focus?.replicas.find(({ brokerId }) => brokerId === broker.id);
      return focus && replica ? `${status} ${describeReplica(stage, focus, replica)}.` : status;
    }),
    ...links.filter(({ label }) => label !== null).map((link) => sentence(linkName(link), [linkLabel(link)])),
    ...groups.map((group) =>
      sentence(nameGroup(group.name), [
        scopeOf('group', group.name),
        group.detail,
        `${formatRate(group.perSecond)} records per second`,
        `lag ${formatCount(group.lag)}`,
        ...(group.harmLabels ?? []),
        group.wait ? describeWait(group.wait, false) : false,
        ...group.members.map((member) => `${formatMemberName(member)} (${formatPartitions(member.partitions)})`),
      ]),
    ),
    ...(partitions.length > 1
      ? [
          sentence(
            'Partitions',
            countByHealth(partitions).map(({ text }) => text),
          ),
        ]
      : []),
    ...otherCards.map(({ role, name, detail, state }) =>
      sentence(role === 'group' ? nameGroup(name) : `Producer ${name}`, [detail, state.text]),
    ),
    ...stage.topics
      .filter(({ topic }) => topic !== stage.topic)
      .slice(0, describedTopicsMax)
      .map(({ topic, columns }) => sentence(`Replicas of ${topic}`, [describeMarkCounts(columns)])),
  ];
}
