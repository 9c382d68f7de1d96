// Describes a burst of related events in one sentence. A single event keeps its own description, and several are
// summarized.

import type { JournalEntry, JournalEvent } from '../../../../main/contract/views.ts';
import { isInternalOrSchemasTopic } from '../../../../main/core/partitions/internal-topics.ts';
import { keepsLeader } from '../../../../main/core/partitions/leader-changes.ts';
import { unexplainedPauseMsMin } from '../../../../main/core/clients/pauses.ts';
import type { EventBurst } from '../../../state/bursts.ts';
import { formatCount, formatDuration, formatList, plural } from '../../../text/format.ts';
import {
  brokerListText,
  eventStyleOf,
  describeJournalEvent,
} from '../../../../main/results/timeline/journal-sentences.ts';
import { nameHiddenPartition } from '../../../state/hidden-topics.ts';
import { capitalize } from '../../../../main/core/text/format.ts';
import { createNodeNamer } from '../../../../main/core/nodes.ts';

/** Whether the workload reported a short pause without any recent failure, as it does on a busy machine. */
export function isSlowWrite({ events: [{ entry }], sinceFaultMs }: EventBurst): boolean {
  return entry.kind === 'client.recovered' && sinceFaultMs === null && entry.unavailableMs < unexplainedPauseMsMin;
}

const isInternal = ({ entry }: JournalEvent): boolean => 'topic' in entry && isInternalOrSchemasTopic(entry.topic);

/** Whether all events of a burst concern internal partitions, and leave them usable. */
export const isInternalRoutine = ({ events }: EventBurst): boolean =>
  events.every((event) => isInternal(event) && eventStyleOf(event.entry).tone !== 'bad');

type TopicTest = (topic: string) => boolean;

/** Leaves out the hidden partitions of a burst that also concerns visible ones. */
export function listNotableEvents({ events }: EventBurst, isHidden: TopicTest): EventBurst['events'] {
  const [own, ...others] = events.filter(({ entry }) => !('topic' in entry && isHidden(entry.topic)));
  return own === undefined ? events : [own, ...others];
}

export function describeEventBurst(burst: EventBurst, isHidden: TopicTest = isInternalOrSchemasTopic): string {
  const { entry } = burst.events[0];
  const { kind } = entry;
  if (entry.kind === 'client.recovered' && isSlowWrite(burst))
    return `A write took ${formatDuration(entry.unavailableMs)}.`;
  const shown = listNotableEvents(burst, isHidden);
  if (shown.length < burst.events.length) return describeEventBurst({ ...burst, events: shown }, isHidden);
  // Keep only the latest event per partition, except for ISR changes, because each ISR change may name a different
  // broker.
  const isIsrChange = kind === 'partition.isrShrunk' || kind === 'partition.isrExpanded';
  const [first = burst.events[0], ...rest] = isIsrChange ? burst.events : keepLatestPerPartition(burst.events);
  return rest.length === 0 ? describeJournalEvent(first) : summarizeBurst([first, ...rest], isHidden);
}

/** Removes each event that is followed by another for the same partition. Events without a partition are all kept. */
function keepLatestPerPartition(events: readonly JournalEvent[]): readonly JournalEvent[] {
  const keyOf = ({ entry }: JournalEvent, index: number): string | number =>
    'topic' in entry && 'partition' in entry ? `${entry.topic}-${entry.partition}` : index;
  return [...new Map(events.map((event, index) => [keyOf(event, index), event])).values()];
}

function summarizeBurst(events: EventBurst['events'], isHidden: TopicTest): string {
  const [{ entry: first }] = events;
  const topics = events.flatMap(({ entry }) => ('topic' in entry ? [entry.topic] : []));
  const noun =
    topics.every(isHidden) && first.kind !== 'coordinator.loaded' ? nameHiddenPartition(topics) : 'partition';
  const partitions = plural(keepLatestPerPartition(events).length, noun);
  switch (first.kind) {
    case 'partition.leaderElected':
      if (keepsLeader(first)) return `${partitions} keep their leaders after a change of their replicas.`;
      return first.leader < 0
        ? `${partitions} have no leader: no replica in their ISR is alive.`
        : describeNewLeaders(events, partitions);
    case 'partition.isrShrunk':
      return describeIsrChanges(events, 'left', noun);
    case 'partition.isrExpanded':
      return describeIsrChanges(events, 'caught up and rejoined', noun);
    case 'replica.truncated':
      return `${partitions} were truncated to where their logs agree with the leader’s.`;
    case 'replica.leading':
      return `Became the leader of ${partitions}.`;
    case 'replica.following':
      return `Started to follow the current leader of ${partitions}.`;
    case 'log.recovered':
      return `${plural(events.length, 'log')} recovered.`;
    case 'coordinator.loaded':
      return `Coordinators loaded ${partitions} of ${first.topic}.`;
    default:
      return summarizeOtherBurst(events);
  }
}

/** Brokers share a sentence only if they left or joined the same partitions. */
function describeIsrChanges(events: EventBurst['events'], verb: string, noun: string): string {
  const changes = isrChangeBrokerIds(events).map((brokerId) => {
    const names = events.flatMap(({ entry }) =>
      'changed' in entry && 'partition' in entry && entry.changed.includes(brokerId)
        ? `${entry.topic}-${entry.partition}`
        : [],
    );
    return { brokerId, partitions: [...new Set(names)].sort() };
  });
  const sentences = [...Map.groupBy(changes, ({ partitions }) => partitions.join()).values()].map((same) => {
    const brokers = brokerListText(same.map(({ brokerId }) => brokerId));
    return `${brokers} ${verb} the ISR of ${plural(same[0]?.partitions.length ?? 0, noun)}.`;
  });
  return sentences.join(' ');
}

function summarizeOtherBurst(events: EventBurst['events']): string {
  const [{ entry: first, controllerIds }] = events;
  const nameNodes = createNodeNamer(controllerIds);
  switch (first.kind) {
    case 'process.started':
      return `${capitalize(nameNodes(brokerIds(events)))} were started.`;
    case 'broker.registered':
      return `${brokerListText(brokerIds(events))} registered; they stay fenced until they have caught up.`;
    case 'broker.unfenced':
      return `${brokerListText(brokerIds(events))} are unfenced and may lead.`;
    case 'group.rebalancing':
      return `${formatGroupSubject(events, 'rebalances', 'rebalance')}: ${first.reason}.`;
    case 'group.stable':
      return `${formatGroupSubject(events, 'is', 'are')} stable again.`;
    case 'group.memberHolds':
      return describeAssignments(events, first.told);
    case 'quorum.voteAsked': {
      const requestedVoters = distinct(
        events.flatMap(({ entry }) => (entry.kind === 'quorum.voteAsked' ? [entry.to] : [])),
      );
      const wanted = first.preVote ? 'pre-vote' : 'vote';
      const votes = requestedVoters.length === 1 ? `a ${wanted}` : `${wanted}s`;
      return `${capitalize(nameNodes(first.from))} requested ${votes} from ${nameNodes(requestedVoters)} in epoch ${first.epoch}.`;
    }
    case 'quorum.voteAnswered':
      return `${capitalize(nameNodes(first.voter))} rejected ${nameNodes(first.candidate)} ${formatCount(events.length)} times in epoch ${first.epoch}: ${first.reason}.`;
    case 'client.error':
      return `The ${first.client} got ${first.error} ${formatCount(events.length)} times: ${first.detail}`;
    default:
      return `${eventStyleOf(first).label}, ${formatCount(events.length)} times.`;
  }
}

function describeNewLeaders(events: EventBurst['events'], partitions: string): string {
  const counts = new Map<number, number>();
  const before = new Set<number>();
  for (const { entry } of events) {
    if (entry.kind !== 'partition.leaderElected') continue;
    counts.set(entry.leader, (counts.get(entry.leader) ?? 0) + 1);
    before.add(entry.previousLeader);
  }
  const countsByLeader = [...counts].sort((a, b) => b[1] - a[1] || a[0] - b[0]);
  const [topLeader] = countsByLeader;
  const [previous = -1] = before;
  if (topLeader && countsByLeader.length === 1) {
    return `Broker ${topLeader[0]} now leads ${partitions.replace(' ', ' more ')}${before.size === 1 && previous >= 0 ? `, which broker ${previous} led before` : ''}.`;
  }
  return `${partitions} have a new leader: ${formatList(countsByLeader.map(([id, count]) => `broker ${id} took ${count}`))}.`;
}

function isrChangeBrokerIds(events: readonly JournalEvent[]): readonly number[] {
  return distinct(
    events.flatMap(({ entry }) =>
      entry.kind === 'partition.isrShrunk' || entry.kind === 'partition.isrExpanded' ? entry.changed : [],
    ),
  );
}

type AssignmentUpdate = Extract<JournalEntry, { kind: 'group.memberHolds' }>['told'];

function describeAssignments(events: readonly JournalEvent[], update: AssignmentUpdate): string {
  const entries = events.flatMap(({ entry }) => (entry.kind === 'group.memberHolds' ? [entry] : []));
  const memberCount = new Set(entries.map(({ memberId }) => memberId)).size;
  const members = plural(memberCount, 'member');
  const count = entries.reduce(
    (sum, each) => sum + each.partitions.reduce((subtotal, one) => subtotal + one.partitions.length, 0),
    0,
  );
  const partitionsText = plural(count, 'partition');
  const group = formatGroupSubject(events);
  switch (update) {
    case 'rejoined':
      return `${group}: ${members} joined again and kept ${count === 0 ? 'nothing' : partitionsText}.`;
    case 'assigned':
      return `${group}: ${members} ${memberCount === 1 ? 'was' : 'were'} assigned ${partitionsText}.`;
    case 'reconciled':
      return `${group}: ${members} moved towards the target and now ${memberCount === 1 ? 'holds' : 'hold'} ${partitionsText}.`;
  }
}

function brokerIds(events: readonly JournalEvent[]): readonly number[] {
  return distinct(events.flatMap(({ entry }) => ('brokerId' in entry ? [entry.brokerId] : [])));
}

/**
 * Returns the start of a sentence about the events' groups, such as "Group a is" or "Groups a and b are". `one` is the
 * singular verb and `many` is the plural verb.
 */
function formatGroupSubject(events: readonly JournalEvent[], one = '', many = one): string {
  const ids = [...new Set(events.flatMap(({ entry }) => ('groupId' in entry ? [entry.groupId] : [])))];
  return (ids.length === 1 ? `Group ${ids[0] ?? ''} ${one}` : `Groups ${formatList(ids)} ${many}`).trimEnd();
}

function distinct(ids: readonly number[]): readonly number[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}
