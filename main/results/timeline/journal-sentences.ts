// Turns each cluster event (`JournalEvent`) into a sentence, and defines how each kind of event is displayed: its
// category, label, color and priority.

import { keepsLeader } from '../../core/partitions/leader-changes.ts';
import { describeFault, describeHeldMessage } from '../../core/faults/fault-text.ts';
import type { JournalEntry, JournalEvent, JournalKind } from '../../contract/views.ts';
import { formatPartitionsByTopic } from './partitions-text.ts';
import { describeTransactionEvent } from './transaction-sentences.ts';
import { describeStrayLogs } from '../../core/partitions/stray-logs.ts';
import { formatBytes, formatDuration, isrText, formatList, plural, capitalize } from '../../core/text/format.ts';
import { createNodeNamer, type NodeNamer, sourceNodeOf } from '../../core/nodes.ts';

export type EventFamily =
  | 'process'
  | 'fault'
  | 'quorum'
  | 'broker'
  | 'leader'
  | 'isr'
  | 'group'
  | 'transaction'
  | 'client'
  | 'data';
export const eventFamilies: readonly EventFamily[] = [
  'process',
  'fault',
  'quorum',
  'broker',
  'leader',
  'isr',
  'group',
  'transaction',
  'client',
  'data',
];

export const eventFamilyNames: Readonly<Record<EventFamily, string>> = {
  process: 'Processes',
  fault: 'Faults',
  quorum: 'Quorum',
  broker: 'Brokers',
  leader: 'Leaders',
  isr: 'ISR',
  group: 'Groups',
  transaction: 'Transactions',
  client: 'Clients',
  data: 'Topics and logs',
};

/**
 * An event's severity, which determines its color. `bad`: a failure or loss. `warn`: a risk or disruption. `good`: a
 * recovery. `plain`: anything else.
 */
export type EventTone = 'bad' | 'warn' | 'good' | 'plain';

type EventStyle = {
  readonly family: EventFamily;
  readonly label: string;
  readonly tone: EventTone;
  /**
   * The event's display priority. The one-line summary on screen picks the latest event of weight 2, or else the latest
   * of weight 1, and never an event of weight 0.
   */
  readonly weight: 0 | 1 | 2;
};

const eventStyles: Readonly<Record<JournalKind, EventStyle>> = {
  'quorum.prospective': { family: 'quorum', label: 'Prospective', tone: 'warn', weight: 2 },
  'quorum.candidate': { family: 'quorum', label: 'Candidate', tone: 'warn', weight: 1 },
  'quorum.voteAsked': { family: 'quorum', label: 'Vote requested', tone: 'plain', weight: 0 },
  'quorum.voteAnswered': { family: 'quorum', label: 'Vote', tone: 'plain', weight: 0 },
  'quorum.leaderElected': { family: 'quorum', label: 'Quorum leader', tone: 'good', weight: 2 },
  'quorum.following': { family: 'quorum', label: 'Following', tone: 'plain', weight: 0 },
  'quorum.resigned': { family: 'quorum', label: 'Resigned', tone: 'warn', weight: 1 },
  'quorum.timeoutsFitted': { family: 'quorum', label: 'Timeouts adjusted', tone: 'plain', weight: 1 },
  'quorum.votersChanged': { family: 'quorum', label: 'Voters changed', tone: 'plain', weight: 1 },
  'controller.active': { family: 'quorum', label: 'Controller active', tone: 'good', weight: 2 },
  'controller.inactive': { family: 'quorum', label: 'Controller inactive', tone: 'warn', weight: 1 },
  'broker.registered': { family: 'broker', label: 'Registered', tone: 'plain', weight: 1 },
  'broker.fenced': { family: 'broker', label: 'Fenced', tone: 'bad', weight: 2 },
  'broker.unfenced': { family: 'broker', label: 'Unfenced', tone: 'good', weight: 2 },
  'broker.controlledShutdown': { family: 'broker', label: 'Controlled shutdown', tone: 'plain', weight: 1 },
  'topic.created': { family: 'data', label: 'Topic created', tone: 'plain', weight: 2 },
  'topic.deleted': { family: 'data', label: 'Topic deleted', tone: 'warn', weight: 2 },
  'config.changed': { family: 'data', label: 'Config', tone: 'plain', weight: 1 },
  'partition.leaderElected': { family: 'leader', label: 'Leader elected', tone: 'good', weight: 2 },
  'partition.isrShrunk': { family: 'isr', label: 'ISR shrunk', tone: 'warn', weight: 2 },
  'partition.isrExpanded': { family: 'isr', label: 'ISR expanded', tone: 'good', weight: 2 },
  'replica.leading': { family: 'leader', label: 'Leading', tone: 'plain', weight: 0 },
  'replica.following': { family: 'leader', label: 'Following', tone: 'plain', weight: 0 },
  'replica.truncated': { family: 'data', label: 'Truncated', tone: 'warn', weight: 2 },
  'replica.discarded': { family: 'data', label: 'Records discarded', tone: 'warn', weight: 2 },
  'log.recovered': { family: 'data', label: 'Log recovered', tone: 'plain', weight: 1 },
  'log.recordsDeleted': { family: 'data', label: 'Records deleted', tone: 'plain', weight: 1 },
  'cluster.cleaned': { family: 'data', label: 'Started clean', tone: 'plain', weight: 2 },
  'group.offsetsReset': { family: 'group', label: 'Offsets reset', tone: 'plain', weight: 2 },
  'group.offsetsRestored': { family: 'group', label: 'Offsets restored', tone: 'plain', weight: 2 },
  'log.stray': { family: 'data', label: 'Stray logs kept', tone: 'warn', weight: 2 },
  'library.missing': { family: 'broker', label: 'Slower than usual', tone: 'warn', weight: 1 },
  'log.directoryFailed': { family: 'data', label: 'Log directory failed', tone: 'bad', weight: 2 },
  'connection.refused': { family: 'broker', label: 'Connection refused', tone: 'warn', weight: 1 },
  'node.refused': { family: 'broker', label: 'Node rejected', tone: 'bad', weight: 2 },
  'group.rebalancing': { family: 'group', label: 'Rebalancing', tone: 'warn', weight: 1 },
  'group.stable': { family: 'group', label: 'Group stable', tone: 'good', weight: 1 },
  'group.empty': { family: 'group', label: 'Group empty', tone: 'plain', weight: 1 },
  'group.memberJoined': { family: 'group', label: 'Member joined', tone: 'plain', weight: 1 },
  'group.memberHolds': { family: 'group', label: 'Member assignment', tone: 'plain', weight: 0 },
  'group.memberRemoved': { family: 'group', label: 'Member removed', tone: 'warn', weight: 1 },
  'transaction.began': { family: 'transaction', label: 'Transaction began', tone: 'plain', weight: 0 },
  'transaction.partitionsAdded': { family: 'transaction', label: 'Partitions added', tone: 'plain', weight: 0 },
  'transaction.prepared': { family: 'transaction', label: 'Transaction decided', tone: 'plain', weight: 0 },
  'transaction.completed': { family: 'transaction', label: 'Transaction ended', tone: 'plain', weight: 1 },
  'transaction.fenced': { family: 'transaction', label: 'Producer fenced', tone: 'warn', weight: 2 },
  'coordinator.loaded': { family: 'group', label: 'Coordinator loaded', tone: 'plain', weight: 0 },
  'process.started': { family: 'process', label: 'Started', tone: 'plain', weight: 2 },
  'process.exited': { family: 'process', label: 'Exited', tone: 'bad', weight: 1 },
  'process.paused': { family: 'process', label: 'Frozen', tone: 'bad', weight: 2 },
  'process.resumed': { family: 'process', label: 'Resumed', tone: 'good', weight: 2 },
  'process.killed': { family: 'process', label: 'Killed', tone: 'bad', weight: 2 },
  'process.powerLost': { family: 'process', label: 'Power lost', tone: 'bad', weight: 2 },
  'process.wiped': { family: 'process', label: 'Disk replaced', tone: 'bad', weight: 2 },
  'fault.added': { family: 'fault', label: 'Fault', tone: 'bad', weight: 2 },
  'fault.cleared': { family: 'fault', label: 'Fault healed', tone: 'good', weight: 2 },
  'message.held': { family: 'fault', label: 'Message held', tone: 'warn', weight: 2 },
  'message.released': { family: 'fault', label: 'Message released', tone: 'good', weight: 2 },
  'message.dropped': { family: 'fault', label: 'Message dropped', tone: 'bad', weight: 2 },
  'process.stopping': { family: 'process', label: 'Stopping', tone: 'plain', weight: 2 },
  'cluster.suspended': { family: 'process', label: 'Highwater paused', tone: 'warn', weight: 2 },
  'cluster.ready': { family: 'process', label: 'Cluster ready', tone: 'good', weight: 2 },
  'client.error': { family: 'client', label: 'Client error', tone: 'bad', weight: 1 },
  'proxy.undecodedRequest': { family: 'client', label: 'Request not decoded', tone: 'warn', weight: 2 },
  'assistant.called': { family: 'client', label: 'Assistant', tone: 'plain', weight: 1 },
  'drill.step': { family: 'fault', label: 'Drill', tone: 'plain', weight: 2 },
  'client.recovered': { family: 'client', label: 'Demo recovered', tone: 'good', weight: 2 },
  'client.stopped': { family: 'client', label: 'Demo stopped', tone: 'warn', weight: 2 },
};

const unknownEventStyle: EventStyle = { family: 'data', label: 'Event', tone: 'plain', weight: 0 };

export function eventStyleOf(entry: JournalEntry): EventStyle {
  // The backend may be newer than the UI and send unknown event kinds.
  const style: EventStyle | undefined = eventStyles[entry.kind];
  if (style === undefined) return unknownEventStyle;
  if (entry.kind === 'process.exited')
    return entry.wanted ? { ...style, tone: 'plain', weight: 0 } : { ...style, label: 'Crashed', weight: 2 };
  if (entry.kind === 'partition.leaderElected' && entry.isReturn)
    return { ...style, label: 'Leader returned', tone: 'warn' };
  if (entry.kind === 'partition.leaderElected' && (entry.leader < 0 || entry.unclean))
    return { ...style, label: entry.leader < 0 ? 'Leader lost' : 'Unclean election', tone: 'bad' };
  if (keepsLeader(entry)) return { ...style, label: 'Replicas changed', tone: 'plain' };
  // Give the lowest display priority to the end of a `hold` fault. If the fault was holding a message, a separate event
  // already reports that the message was released or dropped.
  if (entry.kind === 'fault.cleared' && entry.fault.kind === 'hold') return { ...style, weight: 0 };
  return style;
}

export function eventFamilyOf(event: JournalEvent): EventFamily {
  return eventStyleOf(event.entry).family;
}

/** The verb phrase of each event that ends or halts a node's process. */
export const processFaultVerbs: Partial<Record<JournalEntry['kind'], string>> = {
  'process.killed': 'was killed',
  'process.paused': 'was frozen',
  'process.stopping': 'was asked to shut down',
  'process.exited': 'died',
  'process.powerLost': 'lost power',
};

/** Describes a fault as a clause that can follow a phrase such as "412 ms after", for example `broker 1 was killed`. */
export function formatFaultSentenceFragment({ entry, controllerIds }: JournalEvent): string {
  const nameNodes = createNodeNamer(controllerIds);
  const verb = processFaultVerbs[entry.kind];
  if (verb !== undefined && 'brokerId' in entry) return `${nameNodes(entry.brokerId)} ${verb}`;
  if (entry.kind === 'fault.added') return describeFault(entry.fault, nameNodes);
  return eventStyleOf(entry).label.toLowerCase();
}

export function describeJournalEvent(event: JournalEvent): string {
  const { entry, controllerIds } = event;
  if (entry.kind === 'process.killed' && controllerIds?.includes(entry.brokerId) === true)
    return `Controller ${entry.brokerId} was killed (SIGKILL).`;
  const nameNodes = createNodeNamer(controllerIds);
  return sentence(entry, nameSource(event, nameNodes), nameNodes);
}

function nameSource(event: JournalEvent, nameNodes: NodeNamer): string {
  const nodeId = sourceNodeOf(event);
  if (nodeId !== null) return capitalize(nameNodes(nodeId));
  return event.source === 'supervisor' ? 'The supervisor' : 'The demo';
}

function sentence(entry: JournalEntry, self: string, nameNodes: NodeNamer): string {
  switch (entry.kind) {
    case 'quorum.prospective':
      return `${self} lost contact with the quorum leader in epoch ${entry.epoch} and requested pre-votes: ${entry.reason}.`;
    case 'quorum.candidate':
      return `${self} started an election in epoch ${entry.epoch}.`;
    case 'quorum.voteAsked':
      return `${capitalize(nameNodes(entry.from))} requested a ${entry.preVote ? 'pre-vote' : 'vote'} from ${nameNodes(entry.to)} in epoch ${entry.epoch}.`;
    case 'quorum.voteAnswered':
      return entry.granted
        ? `${capitalize(nameNodes(entry.voter))} granted ${nameNodes(entry.candidate)} its ${entry.preVote ? 'pre-vote' : 'vote'} in epoch ${entry.epoch}.`
        : `${capitalize(nameNodes(entry.voter))} rejected the request of ${nameNodes(entry.candidate)} in epoch ${entry.epoch}: ${entry.reason}.`;
    case 'quorum.leaderElected':
      return `${capitalize(nameNodes(entry.leader))} won the quorum election of epoch ${entry.epoch}.`;
    case 'quorum.following':
      return `${self} is following ${nameNodes(entry.leader)} in epoch ${entry.epoch}.`;
    case 'quorum.resigned':
      return `${self} resigned as quorum leader in epoch ${entry.epoch}: ${entry.reason}.`;
    case 'quorum.timeoutsFitted':
      return `${self} needs ${entry.syncMs} ms to sync its disk${entry.waitMs > 0 ? `, and messages wait up to ${entry.waitMs} ms on this busy machine` : ''}. Its quorum fetch timeout is now ${entry.fetchTimeoutMs} ms.`;
    case 'quorum.votersChanged':
      return `${self} read in the metadata log that ${votersText(entry, nameNodes)}.`;
    case 'controller.active':
      return `${self} is now the active controller, epoch ${entry.epoch}.`;
    case 'controller.inactive':
      return `${self} is no longer the active controller (epoch ${entry.epoch}).`;
    case 'broker.registered':
      return `Broker ${entry.brokerId} registered with broker epoch ${entry.brokerEpoch}; it stays fenced until it has caught up.`;
    case 'broker.fenced':
      if (entry.starvation !== undefined)
        return `The controller fenced broker ${entry.brokerId} after ${entry.starvation.silentMs} ms without a heartbeat. This computer was overloaded, and the broker waited at least ${entry.starvation.waitedMs} ms for a core.`;
      return `The controller fenced broker ${entry.brokerId}: ${entry.reason}.`;
    case 'broker.unfenced':
      return `Broker ${entry.brokerId} is unfenced and may lead again.`;
    case 'broker.controlledShutdown':
      return `Broker ${entry.brokerId} requested a controlled shutdown; leadership moves to other brokers first.`;
    default:
      return otherSentence(entry, nameNodes);
  }
}

function otherSentence(entry: JournalEntry, nameNodes: NodeNamer): string {
  switch (entry.kind) {
    case 'topic.created':
      return `Topic ${entry.topic} was created: ${plural(entry.partitions, 'partition')}, replication factor ${entry.replicationFactor}.`;
    case 'topic.deleted':
      return `Topic ${entry.topic} was deleted.`;
    case 'config.changed':
      return entry.value === null
        ? `${entry.name} of ${entry.resource} was reset to its default.`
        : `${entry.name} of ${entry.resource} is now ${entry.value}.`;
    case 'partition.leaderElected':
      return leaderSentence(entry);
    case 'partition.isrShrunk':
      return `${brokerListText(entry.changed)} left the ISR of ${entry.topic}-${entry.partition}; in sync: ${isrText(entry.inSyncReplicas)}.`;
    case 'partition.isrExpanded':
      return `${brokerListText(entry.changed)} caught up and rejoined the ISR of ${entry.topic}-${entry.partition}: ${isrText(entry.inSyncReplicas)}.`;
    case 'replica.leading':
      return `Leading ${entry.topic}-${entry.partition} from offset ${entry.logEndOffset} in epoch ${entry.leaderEpoch}.`;
    case 'replica.following':
      return `Following broker ${entry.leader} for ${entry.topic}-${entry.partition} in epoch ${entry.leaderEpoch}.`;
    case 'replica.truncated':
      if (entry.to > entry.from)
        return `${entry.topic}-${entry.partition} was emptied and restarts at offset ${entry.to}: it ended at ${entry.from}, before the leader’s log start.`;
      return `${entry.topic}-${entry.partition} was truncated from ${entry.from} to ${entry.to}: the log had diverged before epoch ${entry.leaderEpoch}.`;
    case 'replica.discarded':
      return `${entry.topic}-${entry.partition} was moved off broker ${entry.brokerId}, whose log had diverged from offset ${entry.to} to ${entry.from}.`;
    case 'log.recovered':
      return `${entry.topic}-${entry.partition} was recovered${entry.truncatedBytes > 0 ? `, ${formatBytes(entry.truncatedBytes)} truncated` : ''}: ${entry.detail}.`;
    case 'log.recordsDeleted':
      return `The records of ${entry.topic}-${entry.partition} before offset ${entry.beforeOffset} were deleted ${entry.reason === 'request' ? 'on request' : 'by retention'}.`;
    case 'cluster.cleaned':
      return `Start clean deleted ${plural(entry.deletedRecords, 'record')} from ${plural(entry.emptiedTopics, 'topic')}.`;
    case 'group.offsetsReset':
      return `The offsets of group ${entry.groupId} were reset in ${plural(entry.partitions, 'partition')}.`;
    case 'group.offsetsRestored':
      return `An undo restored the offsets of group ${entry.groupId} in ${plural(entry.partitions, 'partition')}.`;
    case 'log.stray':
      return describeStrayLogs(entry);
    case 'library.missing':
      return `Slower than usual: the native code of ${entry.library} can't be loaded on this machine.`;
    case 'log.directoryFailed':
      return `Log directory ${entry.directory} failed: ${entry.reason}.`;
    case 'connection.refused':
      return `Refused a connection to port ${entry.port}: ${entry.reason}.`;
    case 'node.refused':
      return entry.peer === null
        ? `Rejected a node on listener ${entry.listener}: ${entry.reason}.`
        : `Can't reach ${nameNodes(entry.peer)} over ${entry.listener}: ${entry.reason}.`;
    case 'group.rebalancing':
      return `Group ${entry.groupId} is rebalancing (generation ${entry.generation}): ${trimReason(entry.reason)}.`;
    case 'group.stable':
      return `Group ${entry.groupId} is stable: generation ${entry.generation}, ${plural(entry.members, 'member')}, ${entry.protocol}.`;
    case 'group.empty':
      return `Group ${entry.groupId} has no members left; its offsets are kept.`;
    case 'group.memberJoined':
      return entry.replaces === null
        ? `${entry.clientId} joined group ${entry.groupId} as ${entry.memberId}.`
        : `${entry.clientId} rejoined group ${entry.groupId} as ${entry.memberId}, replacing ${entry.replaces}.`;
    case 'group.memberHolds':
      return assignmentSentence(entry);
    case 'group.memberRemoved':
      return `Group ${entry.groupId} lost member ${entry.memberId}: ${trimReason(entry.reason)}.`;
    case 'transaction.began':
    case 'transaction.partitionsAdded':
    case 'transaction.prepared':
    case 'transaction.completed':
    case 'transaction.fenced':
      return describeTransactionEvent(entry);
    case 'coordinator.loaded':
      return `Coordinator loaded ${entry.topic}-${entry.partition}: ${plural(entry.records, 'record')} in ${formatDuration(entry.tookMs)}.`;
    default:
      return processSentence(entry, nameNodes);
  }
}

function processSentence(entry: JournalEntry, nameNodes: NodeNamer): string {
  switch (entry.kind) {
    case 'process.started':
      // The pid is left out, because on Apache Kafka it belongs to the proxy that launches the JVM.
      return `${capitalize(nameNodes(entry.brokerId))} was started.`;
    case 'process.exited':
      return entry.wanted
        ? `The process of ${nameNodes(entry.brokerId)} ended${entry.signal === null ? ', as requested' : ` (${entry.signal})`}.`
        : `${capitalize(nameNodes(entry.brokerId))} died: ${entry.signal ?? `exit code ${entry.code ?? 'unknown'}`}.`;
    case 'process.paused':
      return `${capitalize(nameNodes(entry.brokerId))} was frozen (SIGSTOP): alive but not responding.`;
    case 'process.resumed':
      return `${capitalize(nameNodes(entry.brokerId))} was resumed; it may have missed an election.`;
    case 'process.killed':
      return `${capitalize(nameNodes(entry.brokerId))} was killed (SIGKILL). The controller detects this when its session expires.`;
    case 'process.wiped':
      return `The disk of ${nameNodes(entry.brokerId)} was replaced with an empty one.${entry.keptMetadata ? ' Its metadata log was kept, because the other voters could not restore it.' : ''}`;
    case 'process.powerLost':
      return `${capitalize(nameNodes(entry.brokerId))} lost power${unsyncedLossText(entry)}.`;
    case 'fault.added':
      return `Fault: ${describeFault(entry.fault, nameNodes)}.`;
    case 'fault.cleared':
      return `Fault healed: ${describeFault(entry.fault, nameNodes)}.`;
    case 'message.held':
    case 'message.released':
    case 'message.dropped':
      return messageSentence(entry, nameNodes);
    case 'process.stopping':
      return `${capitalize(nameNodes(entry.brokerId))} is shutting down.`;
    case 'cluster.ready':
      return `The cluster was ready after ${formatDuration(entry.readyMs)}.`;
    case 'cluster.suspended':
      return `Highwater was paused for at least ${formatDuration(entry.durationMs)}.`;
    case 'client.error':
      return `The ${entry.client} got ${entry.error}: ${entry.detail}`;
    case 'proxy.undecodedRequest':
      return `Highwater could not decode ${entry.api} version ${entry.apiVersion} from client “${entry.clientId}”. Such requests reach Kafka, but traces and error faults can miss them.`;
    case 'assistant.called':
      return `An assistant called ${entry.tool}${entry.subject === '' ? '' : `: ${entry.subject}`}.`;
    case 'drill.step':
      return `Drill ${entry.drill}, step ${entry.step}: ${entry.text}.`;
    case 'client.stopped':
      return `The demo was stopped after its writes had been paused for ${formatDuration(entry.unavailableMs)}.`;
    case 'client.recovered':
      return `The demo’s writes resumed after ${formatDuration(entry.unavailableMs)}.`;
    default:
      return eventStyleOf(entry).label;
  }
}

function messageSentence(
  {
    kind,
    fault,
    held,
    heldMs,
  }: Extract<JournalEntry, { kind: 'message.held' | 'message.released' | 'message.dropped' }>,
  nameNodes: NodeNamer,
): string {
  const subject = `The ${describeHeldMessage(fault, held, nameNodes)}`;
  if (kind === 'message.held') return `${subject} is held.`;
  const after = formatDuration(heldMs);
  if (kind === 'message.dropped') return `${subject} was dropped after ${after}; its connection was closed.`;
  const late = held.givenUpAfterMs === null ? '' : `, ${formatDuration(heldMs - held.givenUpAfterMs)} too late`;
  return `${subject} was released after ${after}${late}.`;
}

function votersText(
  { voters, added, removed }: Extract<JournalEntry, { kind: 'quorum.votersChanged' }>,
  nameNodes: NodeNamer,
): string {
  const changes = [
    ...added.map((id) => `${nameNodes(id)} is a voter`),
    ...removed.map((id) => `${nameNodes(id)} is no longer a voter`),
  ];
  return `${changes.join(' and ')} (voters: ${voters.join(', ')})`;
}

function unsyncedLossText(entry: Extract<JournalEntry, { kind: 'process.powerLost' }>): string {
  if (entry.lostBytes === null || entry.lostFiles === null) return '';
  return `, losing ${formatBytes(entry.lostBytes)} of unsynced data in ${plural(entry.lostFiles, 'file')}`;
}

function leaderSentence(entry: Extract<JournalEntry, { kind: 'partition.leaderElected' }>): string {
  const name = `${entry.topic}-${entry.partition}`;
  if (entry.leader < 0)
    return `${name} has no leader: no replica in its ISR ${isrText(entry.inSyncReplicas)} is alive.`;
  if (keepsLeader(entry))
    return `Broker ${entry.leader} still leads ${name} after a change of its replicas, leader epoch ${entry.leaderEpoch}, ISR ${isrText(entry.inSyncReplicas)}.`;
  const before = entry.previousLeader >= 0 ? ` after broker ${entry.previousLeader}` : '';
  return `Broker ${entry.leader} leads ${name}${before}, leader epoch ${entry.leaderEpoch}, ISR ${isrText(entry.inSyncReplicas)}.${describeElectionRisk(entry)}`;
}

/** Returns a sentence with a leading space, or an empty string for a clean election. */
export function describeElectionRisk(entry: Extract<JournalEntry, { kind: 'partition.leaderElected' }>): string {
  if (entry.isReturn)
    return ' It was the last leader, and has every record that its disk kept. Kafka calls this election unclean.';
  return entry.unclean ? ' It was outside the ISR: acknowledged records may be lost.' : '';
}

export function brokerListText(ids: readonly number[]): string {
  return ids.length === 1 ? `Broker ${ids[0] ?? ''}` : `Brokers ${formatList(ids)}`;
}

function assignmentSentence({
  clientId,
  groupId,
  told,
  partitions,
}: Extract<JournalEntry, { kind: 'group.memberHolds' }>): string {
  const partitionsText = formatPartitionsByTopic(partitions);
  switch (told) {
    case 'rejoined':
      return partitions.length === 0
        ? `${clientId} gave up all its partitions and rejoined group ${groupId}.`
        : `${clientId} rejoined group ${groupId} and kept ${partitionsText}.`;
    case 'assigned':
      return `${clientId} was assigned ${partitionsText} in group ${groupId}.`;
    case 'reconciled':
      return `${clientId} owns ${partitionsText} in group ${groupId}.`;
  }
}

/** Removes the placeholder for a missing client reason, and the final period, from a coordinator's reason. */
function trimReason(reason: string): string {
  return reason.replace(/(;? client reason)?: not provided/g, '').replace(/\.$/, '');
}
