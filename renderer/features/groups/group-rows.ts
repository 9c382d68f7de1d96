// Labels, lag values and partition rows for the consumer group screens.

import { findGroupExitMs } from '../../../main/cluster/common/group-services.ts';
import type { ServiceView } from '../../../main/contract/service-views.ts';
import { getDisplayedLogEnd, isLagIncomplete, sumKnownLag } from '../../../main/contract/lag-views.ts';
import type { GroupMetricsSample } from '../../../main/contract/sample-views.ts';
import type { BrokerView, GroupPartitionView, GroupView } from '../../../main/contract/views.ts';
import { buildMemberDisplayNames } from '../../../main/core/clients/member-name.ts';
import { formatCount, formatDuration, unknownValueText } from '../../text/format.ts';
import type { StatusStyle } from '../../state/status-styles.ts';

const offlineCoordinatorStyle: StatusStyle = {
  word: 'Unknown',
  shape: 'ring',
  tone: 'muted',
  meaning: 'The coordinator is offline, and only it knows the group’s state.',
};

const exitedStyle: StatusStyle = {
  word: 'Exited',
  shape: 'cross',
  tone: 'degraded',
  meaning: 'The processes of its consumers have exited.',
};

/** Returns the style of a group's state. The last reported state is outdated while the coordinator is offline. */
export function groupStatusStyle(
  { state, coordinator, members = [] }: Pick<GroupView, 'state' | 'coordinator'> & Partial<Pick<GroupView, 'members'>>,
  brokers: readonly Pick<BrokerView, 'id' | 'process'>[],
): StatusStyle {
  if (members.length > 0 && members.every(({ exitedMs }) => exitedMs !== undefined))
    return { ...exitedStyle, meaning: `${exitedStyle.meaning} Kafka reports ${state} until their sessions expire.` };
  const isOffline = ({ process }: Pick<BrokerView, 'process'>) => process !== 'running' && process !== 'stopping';
  if (brokers.some((broker) => broker.id === coordinator && isOffline(broker))) return offlineCoordinatorStyle;
  const known: Readonly<Record<string, StatusStyle>> = {
    stable: { word: 'Stable', shape: 'disc', tone: 'ok', meaning: 'Every member has its partitions.' },
    preparingrebalance: {
      word: 'Rebalancing',
      shape: 'half',
      tone: 'degraded',
      meaning: 'Waiting for members to join again.',
    },
    completingrebalance: {
      word: 'Assigning',
      shape: 'half',
      tone: 'degraded',
      meaning: 'Waiting for the leader’s assignment.',
    },
    assigning: { word: 'Assigning', shape: 'half', tone: 'degraded', meaning: 'Computing a new assignment.' },
    reconciling: {
      word: 'Reconciling',
      shape: 'half',
      tone: 'degraded',
      meaning: 'Members are moving to the target assignment one by one.',
    },
    empty: { word: 'Empty', shape: 'ring', tone: 'muted', meaning: 'No members; the offsets are kept.' },
    dead: { word: 'Dead', shape: 'cross', tone: 'muted', meaning: 'No members and no offsets.' },
  };
  return (
    known[state.toLowerCase().replaceAll(/[^a-z]/g, '')] ?? { word: state, shape: 'ring', tone: 'muted', meaning: '' }
  );
}

/** Returns the state of a group whose consumers have exited, which replaces any status that its commits suggest. */
export function findExitStyle(group: GroupView, services: readonly ServiceView[] | undefined): StatusStyle | null {
  if (findGroupExitMs(group, services) === null) return null;
  const hasCrashed = group.members.length > 0 || group.trouble?.kind === 'exited';
  return hasCrashed ? exitedStyle : { ...exitedStyle, shape: 'ring', tone: 'muted' };
}

/** Returns the badge for a group's protocol type, or null for a plain consumer group. */
export function groupTypeBadge(protocolType: string): { readonly word: string; readonly meaning: string } | null {
  if (protocolType === 'consumer' || protocolType === '') return null;
  const meanings: Readonly<Record<string, string>> = {
    share:
      'A share group (KIP-932): its members share the records of a partition. Its lag counts the records that are not finished yet.',
    streams: 'A streams group (KIP-1071): the coordinator assigns the tasks of a topology.',
  };
  return { word: protocolType, meaning: meanings[protocolType] ?? `Its clients use the ${protocolType} protocol.` };
}

/** Formats a group's lag, as a lower bound such as `≥ 1,200` if the lag of some partitions is unknown. */
export function lagText(
  group: Pick<GroupView, 'totalLag' | 'partitions' | 'judgment' | 'uncommittedPartitions'>,
): string {
  if (group.judgment?.cause === 'old-offsets') return unknownValueText;
  if (!isLagIncomplete(group)) return formatCount(group.totalLag);
  const lag = sumKnownLag(group);
  // A lower bound of 0 holds no information, and looks as if nothing were unread.
  return lag === null || lag === 0 ? unknownValueText : `≥ ${formatCount(lag)}`;
}

/** Formats a partition's log end offset, as a lower bound such as `≥ 1,200` if the leader's report is outdated. */
export function formatLogEnd(partition: GroupPartitionView): string {
  const { offset, isLowerBound } = getDisplayedLogEnd(partition);
  return `${isLowerBound ? '≥ ' : ''}${formatCount(offset)}`;
}

/** Formats the estimated time until the lag reaches zero at the recent rates. `label` precedes a duration. */
export function formatTimeToDrain(sample: GroupMetricsSample | undefined, members: number, label = ''): string {
  if (sample === undefined || sample.lag === null) return unknownValueText;
  if (members === 0 && (sample.consumedPerSecond ?? 0) === 0)
    return sample.lag === 0 ? unknownValueText : 'no consumers';
  if (sample.timeToDrainMs !== null && sample.timeToDrainMs < 1000) return `${label}< 1 s`;
  if (sample.consumedPerSecond === null || sample.producedPerSecond === null) return unknownValueText;
  return sample.timeToDrainMs === null ? 'not draining' : `${label}≈ ${formatDuration(sample.timeToDrainMs)}`;
}

const compareNames = new Intl.Collator('en', { numeric: true }).compare;

export type GroupPartitionRow = GroupView['partitions'][number] & {
  readonly key: string;
  readonly owner: string | null;
};

/** Groups the partitions by member. Those without one come first, and then those of the member that is behind. */
export function buildGroupPartitionRows(group: GroupView): readonly GroupPartitionRow[] {
  const owners = buildMemberDisplayNames(group.members);
  const behindId = group.status ? group.judgment?.subject?.memberId : undefined;
  const rankOf = ({ memberId }: GroupPartitionRow): number => (memberId === null ? 0 : memberId === behindId ? 1 : 2);
  const rows = group.partitions.map((partition) => ({
    ...partition,
    key: `${partition.topic}-${partition.partition}`,
    owner: partition.memberId === null ? null : (owners.get(partition.memberId) ?? partition.memberId),
  }));
  return rows.sort((one, other) => rankOf(one) - rankOf(other) || compareNames(one.owner ?? '', other.owner ?? ''));
}
