// Words the card at the top of a group's page: a headline with the status, and one sentence with the evidence.

import { listAbandonedTopics, listGroupTopics, type GroupLagTimes } from '../../../main/contract/lag-views.ts';
import type { GroupDiagnosis, GroupPartitionView, GroupStatusCause, GroupView } from '../../../main/contract/views.ts';
import { formatList, plural } from '../../../main/core/text/format.ts';
import { partitionName } from '../../../main/core/ids.ts';
import {
  describeObservation,
  explainGroupStatus,
  explainLastFetch,
  explainMissingCommits,
} from '../../../main/cluster/common/group-status-words.ts';
import { describeGroupTrouble, lateCommitSentences } from '../../../main/cluster/common/group-trouble-words.ts';
import { isNotCommitting, isStuckIn, mayBeStoppedByRecord } from '../../state/skip-record.ts';
import { lagStatusStyles, type StatusStyle } from '../../state/status-styles.ts';
import {
  describeLagEvidence,
  findLaggingPartition,
  locateLag,
  type GroupRates,
  type HotKey,
} from './lag-explanation.ts';

const plainReasons: Partial<Record<GroupStatusCause, string>> = {
  'keeping-up': 'Its commits keep up with the writes in every partition.',
  shrinking: 'Its lag shrinks with each commit.',
  growing: 'It commits, but its lag is not shrinking.',
  'no-membership': 'The lag shows only its last commit, and the brokers cannot see whether it processes records.',
  'no-members': 'It has lag, but neither members nor recent commits.',
};

/** The causes whose explanation names the partition that holds most of the lag. */
const backlogCauses: ReadonlySet<GroupStatusCause | undefined> = new Set([
  'growing',
  'shrinking',
  'no-members',
  'rewound',
  'fetching',
  'unobserved',
]);

/** Idle members are left out, because the other members read all partitions. */
const diagnosisHeadlines: Partial<Record<GroupDiagnosis['cause'], string>> = {
  denied: 'A consumer is denied access.',
  refused: 'A consumer was refused.',
  coordinator: 'The group has no working coordinator.',
  topic: 'A consumer may subscribe to the wrong topic.',
  deadMember: 'The group waits for a disconnected member.',
  silentMember: 'The group waits for a member to rejoin.',
  assignment: 'The group waits for its assignment.',
  rebalances: 'The group keeps rebalancing.',
  transaction: 'An open transaction holds the group back.',
  latest: 'The group started at the end of the log.',
};

/** A diagnosis replaces a reassuring or unknown status, so that the page never shows two contradicting states. */
function findDiagnosisHeadline({ status, diagnosis, trouble }: GroupView): string | undefined {
  if (trouble?.kind === 'missedRecords' && status !== 'stalled' && status !== 'stopped')
    return `The group ${trouble.isObserved ? 'has' : 'may have'} missed records.`;
  if (status === 'caught-up' && trouble?.kind === 'lateCommit') return lateCommitSentences.headline;
  const isAlarming =
    status === 'stalled' || status === 'falling-behind' || status === 'stopped' || status === 'rewound';
  // Without an assignment, no member can commit, so the status adds nothing.
  return (isAlarming && diagnosis?.cause !== 'assignment') || diagnosis === undefined
    ? undefined
    : diagnosisHeadlines[diagnosis.cause];
}

/** The status follows from earlier commits, so it can still report progress after a consumer has begun to hang. */
const isStatusOutdated = (group: GroupView): boolean =>
  isNotCommitting(group) && (backlogCauses.has(group.judgment?.cause) || group.judgment?.cause === 'restarted');

/** Returns the one state that a group's page shows, or null if it is unknown. */
export function chooseGroupStyle(group: GroupView): StatusStyle | null {
  const meaning = findDiagnosisHeadline(group) ?? (isStatusOutdated(group) ? lateCommitSentences.headline : undefined);
  if (meaning !== undefined) return { word: 'Needs attention', shape: 'triangle', tone: 'degraded', meaning };
  const status = group.judgment?.cause === 'caught-up-where-visible' ? 'caught-up' : group.status;
  return status ? lagStatusStyles[status] : null;
}

/** Takes the names of the services of a group whose processes have all exited. */
export const describeExit = (names: readonly string[]): string =>
  `${formatList(names) || 'Its consumer'} ${names.length > 1 ? 'have' : 'has'} exited.`;

/** `nowMs` is the engine's monotonic time. */
export function buildHeadline(group: GroupView, nowMs: number): string {
  const { status, judgment, trouble } = group;
  const diagnosed = findDiagnosisHeadline(group);
  if (diagnosed !== undefined) return diagnosed;
  if (trouble && isStatusOutdated(group)) return `The group ${describeGroupTrouble(trouble, nowMs).clause}.`;
  if (judgment?.cause === 'caught-up-where-visible') return 'The group is caught up on the visible topics.';
  if (judgment?.cause === 'disconnected') return 'A member has disconnected without leaving the group.';
  if (judgment?.cause === 'restarted' && group.members.length === 0) return 'The group has no members.';
  if (judgment?.cause === 'no-membership') return 'A consumer is connected without membership.';
  if (judgment?.cause === 'old-commit') return 'A consumer is connected, but has not committed recently.';
  if (!status && judgment?.cause === 'last-record') return 'The group stays one record behind.';
  if (!status && judgment?.lastFetch !== undefined) return 'The last consumer disconnected without a commit.';
  if (!status) return 'The group’s status is unknown.';
  const word = lagStatusStyles[status].word.toLowerCase();
  const { subject, cause } = judgment ?? {};
  if (subject === undefined || !['stalled', 'falling-behind', 'catching-up'].includes(status))
    return `The group ${status === 'rewound' ? 'was' : 'is'} ${word}.`;
  const { partitions, partitionCount, otherPartitionCount } = subject;
  const count = partitionCount + otherPartitionCount;
  // A consumer that restarts is a member only at times, which must not change the headline.
  const isOne = otherPartitionCount === 0 && cause !== 'unassigned';
  const reader = !isOne
    ? 'The group'
    : judgment?.observation || subject.memberId === null
      ? 'One consumer'
      : 'One member';
  const state = status === 'falling-behind' && cause === 'no-commit' ? 'is not committing' : `is ${word}`;
  return `${reader} ${state} on ${count > partitions.length ? plural(count, 'partition') : namePartitions(group, partitions)}.`;
}

function namePartitions(group: GroupView, names: readonly string[]): string {
  const topics = new Set([...listGroupTopics(group), ...names.map((name) => splitName(name).topic)]);
  if (topics.size > 1) return formatList(names);
  return `${names.length === 1 ? 'partition' : 'partitions'} ${formatList(names.map((name) => `${splitName(name).partition}`))}`;
}

function splitName(name: string): { topic: string; partition: number } {
  const dash = name.lastIndexOf('-');
  return { topic: name.slice(0, dash), partition: Number(name.slice(dash + 1)) };
}

/** Returns null if nothing is known. `hotKey` belongs to the result of `findLaggingPartition`. */
export function explainLag(group: GroupView, hotKey: HotKey | null, rates?: GroupRates): string | null {
  const { status, judgment } = group;
  if (status === 'caught-up' && listAbandonedTopics(group).length > 0 && group.totalLag !== 0)
    return 'The group keeps up with the topics that its members read, but the lag of the others does not drain.';
  if (status === 'caught-up' && group.trouble?.kind === 'lateCommit') return lateCommitSentences.explanation;
  const reason = explainGroupStatus(group);
  if (isStatusOutdated(group)) return judgment?.cause === 'restarted' ? reason : lateCommitSentences.headline;
  if (judgment === undefined || (judgment.cause === 'unobserved' && judgment.coverage === 'complete'))
    return locateLag(group, hotKey, rates) ?? reason;
  const { cause, coverage } = judgment;
  if (!status || cause === 'unassigned' || coverage !== 'complete') return reason;
  if (cause === 'no-commit') return `Records are waiting, but it is not committing.${explainMissingCommits(judgment)}`;
  const evidence = backlogCauses.has(cause) ? describeLagEvidence(group, hotKey, rates) : null;
  const explanation = evidence ?? describeObservation(judgment) ?? plainReasons[cause];
  return explanation === undefined ? reason : `${explanation}${explainLastFetch(judgment)}`;
}

/** Returns the partition whose unread records the card links to, with the offset from which they are read. */
export function findWaitingRecords(group: GroupView, times?: GroupLagTimes): GroupPartitionView | null {
  const { subject, observation, cause } = group.judgment ?? {};
  const name = subject?.partitions[0];
  if (cause === 'started-at-end' || cause === 'overtaken' || group.diagnosis?.cause === 'assignment') return null;
  if (name !== undefined && observation?.offset !== undefined)
    return { ...splitName(name), committedOffset: observation.offset, logEndOffset: null, lag: null, memberId: null };
  const lagging = findLaggingPartition(group);
  if (name !== undefined && lagging !== null && backlogCauses.has(cause) && !isNotCommitting(group)) return lagging;
  const oldest = mayBeStoppedByRecord(group) ? findOldestWait(group, times) : undefined;
  if (oldest !== undefined || name === undefined) return oldest ?? null;
  return lagging ?? findUnread(group, name) ?? null;
}

const findUnread = ({ partitions }: GroupView, name: string | undefined): GroupPartitionView | undefined =>
  partitions.find(({ topic, partition, lag }) => lag && partitionName(topic, partition) === name);

/** A consumer that hangs on one record stops in all its partitions, and the others get their unread records later. */
function findOldestWait(group: GroupView, times: GroupLagTimes | undefined): GroupPartitionView | undefined {
  const [oldest] = (times?.partitions ?? [])
    .flatMap(({ topic, partition, oldestUnread }) => {
      const name = partitionName(topic, partition);
      return oldestUnread !== null && isStuckIn(group, name) ? { name, timestamp: oldestUnread.timestamp } : [];
    })
    .toSorted((one, other) => one.timestamp - other.timestamp);
  const { trouble } = group;
  return findUnread(group, oldest?.name ?? (trouble && 'partition' in trouble ? trouble.partition : undefined));
}
