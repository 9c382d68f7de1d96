// Writes the caption above the cluster diagram: what happened last, and what that means for the displayed topic.

import { stopsTraffic } from '../../../../main/core/faults/link-conditions.ts';
import { keepsLeader } from '../../../../main/core/partitions/leader-changes.ts';
import type { Episode } from '../../../../main/contract/episode-views.ts';
import type { JournalEntry, JournalEvent } from '../../../../main/contract/views.ts';
import type { FencingTrigger } from '../../../../main/core/journal.ts';
import { listNodes, nodeNamerOf, type NodeNamer } from '../../../../main/core/nodes.ts';
import { announcedPauseMsMin } from '../../../../main/core/clients/pauses.ts';
import { DrillCommentaryGenerator } from '../../../../main/results/words/drill-commentary-generator.ts';
import {
  describeSplit,
  formatBrokers,
  quorumLostText,
  failureVerbs,
} from '../../../../main/results/episodes/episode-words.ts';
import { formatCount, formatList, plural } from '../../../text/format.ts';
import { deriveClusterStateFromEvents, sourceBrokerOf } from '../model/state-from-events.ts';
import { groupNotableEvents, type StageMoment } from './moments.ts';
import { activeController } from '../model/stage-brokers.ts';
import {
  isDown,
  isServing,
  showsLossCount,
  type StageCaption,
  type StageInput,
  type StageState,
  type StageStatusColor,
  nameLostRecord,
} from '../model/stage-state.ts';
import { captionFault } from './fault-captions.ts';
import { joinCauses, listCauses } from '../../../../main/results/episodes/failure-causes.ts';
import { findStalledFollower } from '../../../../main/results/episodes/stalled-replication.ts';

/**
 * How long the cluster diagram's caption describes an event, such as a failover. After that, the caption describes the
 * current state again.
 */
const momentShownMs = 12_000;

/**
 * The cluster diagram's state without its caption and links. It includes all partitions of the topic, not only those
 * that are drawn.
 */
type Picture = Omit<StageState, 'caption' | 'links' | 'topics' | 'idleCards'>;
/** `episode` is the latest episode, which may be over. */
type Scene = Picture & { readonly episode: Episode | undefined };

export function buildStageCaption(input: StageInput, scene: Scene): StageCaption {
  return input.ending ?? addNote(chooseCaption(input, scene), input.subjectNote);
}

function addNote(main: StageCaption, note: StageCaption | undefined): StageCaption {
  if (note === undefined) return main;
  const joined = caption(main.tone === 'ok' || main.tone === 'plain' ? note.tone : main.tone, main.text, note.text);
  return main.isStep ? { ...joined, isStep: true } : joined;
}

function chooseCaption(input: StageInput, scene: Scene): StageCaption {
  const shownPartition = input.chosenPartition ?? input.subjectPartition ?? null;
  const groupIds = input.groups.map(({ groupId }) => groupId);
  const blocked = describeBlocked(scene);
  // Suppress the "Writes resumed" caption while any producer is still blocked, or if the built-in load generator writes
  // to another topic.
  const hasDemo = input.cluster.facts.workload.topic === input.topic && blocked === '';
  const moment = groupNotableEvents(
    { ...input, shownPartition, groupIds, hasDemo },
    input.nowMs - momentShownMs,
    input.nowMs,
  ).at(-1);
  const state = describeState(scene);
  const latest = (moment && describeMoment(moment, input, scene)) ?? state;
  const sinceMs = moment?.atMs ?? input.nowMs - momentShownMs;
  for (const { harm } of latest.tone === 'lost' ? [] : [...scene.producers, ...scene.groups])
    if (harm && harm.atMs > sinceMs) return caption('degraded', harm.text);
  // Good news never hides a problem that remains. Blocked writes are the most urgent one.
  if (latest.tone !== 'ok' || state.tone === 'ok' || state.tone === 'plain') return latest;
  // A producer that writes to one partition again can still be blocked on another, and only that is worth stating.
  if (moment?.kind === 'mark' && listBlocked(scene).includes(moment.mark.client)) return caption(state.tone, blocked);
  return caption(state.tone, latest.text, blocked || (state.tone === 'lost' ? state.text : ''));
}

function caption(tone: StageStatusColor, ...parts: readonly string[]): StageCaption {
  const statements = parts.filter((part) => part !== '');
  const text = statements.join(' ');
  return statements.length > 1 ? { tone, text, leadIn: `${statements.slice(0, -1).join(' ')} ` } : { tone, text };
}

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Names one partition or counts several. They are "other" partitions if the displayed one is not among them. */
function partitionsText({ topic, focus }: Scene, partitions: readonly { readonly partition: number }[]): string {
  const numbers = [...new Set(partitions.map(({ partition }) => partition))];
  if (numbers.length === 1) return `${topic}-${numbers.join('')}`;
  const isShown = focus === null || numbers.includes(focus.partition);
  return `${plural(numbers.length, isShown ? 'partition' : 'other partition')} of ${topic}`;
}

type ReplicaChange = { readonly partition: number; readonly changed: readonly number[] };

/**
 * A sentence that names several brokers and partitions must hold for every pair of them. If it would not, it states
 * the changes of one partition, preferably the displayed one, and leaves the rest to a sentence without brokers.
 */
function splitChanges<Change extends ReplicaChange>(changes: readonly Change[], { focus }: Scene) {
  const nameBrokers = (some: readonly Change[]): string =>
    capitalize(formatBrokers(some.flatMap(({ changed }) => changed)));
  const byPartition = Map.groupBy(changes, ({ partition }) => partition);
  const groups = [...byPartition.values()];
  const isUniform = new Set(groups.map(nameBrokers)).size <= 1;
  const stated = isUniform ? changes : (byPartition.get(focus?.partition ?? -1) ?? groups[0] ?? []);
  return { brokers: nameBrokers(stated), stated, rest: changes.filter((change) => !stated.includes(change)) };
}

const isrVerbs = { shrank: 'left', grew: 'caught up and joined' };

function describeIsrChanges(direction: keyof typeof isrVerbs, changes: readonly ReplicaChange[], scene: Scene): string {
  const { brokers, stated, rest } = splitChanges(changes, scene);
  const sentence = `${brokers} ${isrVerbs[direction]} the ISR of ${partitionsText(scene, stated)}.`;
  return rest.length === 0 ? sentence : `${sentence} The ISR of ${partitionsText(scene, rest)} also ${direction}.`;
}

function entriesOf<Kind extends JournalEntry['kind']>(events: readonly JournalEvent[], kind: Kind) {
  return events
    .map(({ entry }) => entry)
    .filter((entry): entry is JournalEntry & { kind: Kind } => entry.kind === kind);
}

/** Returns the topic's events in the episode so far. Counts use these, because one change can span several moments. */
function episodeEvents({ events, nowMs, topic }: StageInput, { episode }: Scene): readonly JournalEvent[] {
  return events.filter(
    ({ entry, monotonicMs }) =>
      'topic' in entry && entry.topic === topic && monotonicMs <= nowMs && monotonicMs + 1 > (episode?.startMs ?? 0),
  );
}

function describeMoment(moment: StageMoment, input: StageInput, scene: Scene): StageCaption | null {
  if (moment.kind === 'mark') {
    const { client, kind, partition, brokerId, endsPause } = moment.mark;
    // The producer may know another leader than the cluster has.
    const leader =
      brokerId ?? scene.partitions.find((each) => `${scene.topic}-${each.partition}` === partition)?.leader ?? -1;
    if (leader < 0) return null;
    if (kind === 'leader')
      return caption('accent', `Producer ${client} found the new leader of ${partition}, broker ${leader}.`);
    const writing = `Producer ${client} ${endsPause ? 'is writing again,' : 'is now writing'} to ${partition} on broker ${leader}.`;
    const paused = scene.producers.find(({ name }) => name === client)?.pausedPartitions ?? [];
    const others = scene.partitions.filter((each) =>
      paused.some((name) => name !== partition && name === `${scene.topic}-${each.partition}`),
    );
    return caption('ok', writing, others.length === 0 ? '' : `It is still paused on ${partitionsText(scene, others)}.`);
  }
  const { events } = moment;
  const event = events.at(-1);
  if (event === undefined) return null;
  const { entry } = event;
  if (entry.kind === 'process.started') return describeStart(events, input, nodeNamerOf(scene));
  if (moment.kind === 'process') return describeProcess(events, controllerBefore(events[0] ?? event, input), scene);
  if (moment.kind === 'failover') return describeFailover(events, episodeEvents(input, scene), scene);
  if (moment.kind === 'truncation') return describeTruncation(events, scene);
  if (moment.kind === 'rejoin') {
    const brokerIds = entriesOf(events, 'partition.isrExpanded').flatMap(({ changed }) => changed);
    const expanded = entriesOf(episodeEvents(input, scene), 'partition.isrExpanded').filter(({ changed }) =>
      changed.some((id) => brokerIds.includes(id)),
    );
    if (entry.kind === 'broker.unfenced' && brokerIds.length === 0)
      return caption('ok', `Broker ${entry.brokerId} is sending heartbeats again, so the controller unfenced it.`);
    return caption('ok', describeIsrChanges('grew', expanded, scene));
  }
  const nameNodes = nodeNamerOf(scene);
  const split = describeSplit(
    events.flatMap((each) => (each.entry.kind === entry.kind && 'fault' in each.entry ? each.entry.fault : [])),
    nameNodes,
  );
  if (split !== null) {
    return entry.kind === 'fault.added'
      ? caption('lost', `The network cut ${split.inside} off from ${split.outside}.`)
      : caption('ok', `The cut that separated ${split.inside} from ${split.outside} is healed.`);
  }
  if (entry.kind === 'fault.added') {
    const { fault } = entry;
    const stalledIds = entriesOf(events, 'fault.added')
      .filter((each) => each.fault.brokerId === fault.brokerId)
      .flatMap((each) => findStalledFollower(each.fault) ?? []);
    if (stalledIds.length > 0)
      return caption(
        'degraded',
        `Replication from ${nameNodes(fault.brokerId)} to ${nameNodes(stalledIds)} is stalled.`,
      );
    if (!stopsTraffic(fault) || listNodes(scene).find(({ id }) => id === fault.brokerId)?.isIsolated !== true)
      return caption('degraded', captionFault(fault, nameNodes).active);
    const others = scene.controllers.length === 0 ? 'brokers' : 'nodes';
    return caption('lost', `The network cut ${nameNodes(fault.brokerId)} off from the other ${others}.`);
  }
  if (entry.kind === 'fault.cleared') return caption('ok', captionFault(entry.fault, nameNodes).ended);
  if (entry.kind === 'quorum.candidate') {
    const cause = scene.controllers.length === 0 ? 'No controller is responding' : 'No controller is active';
    return caption('degraded', `${cause}, so ${nameNodes(sourceBrokerOf(event))} is requesting votes.`);
  }
  if (entry.kind === 'quorum.leaderElected')
    return caption(
      'accent',
      `${capitalize(nameNodes(entry.leader))} won a majority of the votes and is the active controller.`,
      // The view can still show the winner as starting.
      (listNodes(scene).some((node) => node.id === scene.controllerId && isServing(node)) && describeWait(scene)) ||
        describeBlocked(scene),
    );
  // The result of the failure states the length of the pause, which can differ from the demo's own count.
  if (entry.kind === 'client.recovered') return caption('ok', 'The demo’s writes resumed.');
  if (entry.kind === 'drill.step') return { ...caption('plain', `${entry.text}.`), isStep: true };
  const sentence = new DrillCommentaryGenerator({ topics: [scene.topic] }).narrate(event)?.sentence;
  return sentence === undefined ? null : caption(entry.kind === 'group.stable' ? 'ok' : 'degraded', sentence);
}

const listBlocked = ({ producers }: Scene): readonly string[] =>
  producers.flatMap(({ name, wait, perSecond }) =>
    wait && wait.state !== 'obstructed' && wait.durationMs >= announcedPauseMsMin && perSecond === 0 ? name : [],
  );

function describeBlocked(scene: Scene): string {
  const blocked = listBlocked(scene);
  const isSlow = (client: string): boolean =>
    scene.producers.some((each) => each.name === client && each.wait?.state === 'slow');
  const byState = Map.groupBy(blocked, (client) => (isSlow(client) ? 'slow' : 'paused'));
  return [...byState].map(([state, clients]) => `Writes from ${formatList(clients)} are ${state}.`).join(' ');
}

function describeDown(scene: Scene): string {
  const down = listNodes(scene)
    .filter(isDown)
    .map(({ id }) => id);
  return down.length === 0 ? '' : `${capitalize(nodeNamerOf(scene)(down))} ${down.length === 1 ? 'is' : 'are'} down.`;
}

/**
 * Returns the controller that was active just before an event. The current state cannot be used, because the event may
 * have killed that controller.
 */
function controllerBefore({ monotonicMs }: JournalEvent, input: StageInput): number | null {
  const nowMs = monotonicMs - 1;
  const ageMs = input.cluster.facts.monotonicMs - nowMs;
  const cluster = (ageMs > 0 ? input.earlier(ageMs) : null) ?? input.cluster;
  return activeController(deriveClusterStateFromEvents({ ...input, cluster, nowMs }));
}

function describeStart(events: readonly JournalEvent[], input: StageInput, nameNodes: NodeNamer): StageCaption {
  const ids = [...new Set(entriesOf(events, 'process.started').map(({ brokerId }) => brokerId))];
  const earlier = input.events.filter(
    (each) => each.monotonicMs <= input.nowMs && !(events.includes(each) && each.entry.kind === 'process.started'),
  );
  const findLastEnd = (id: number) =>
    earlier.findLast(
      ({ entry }) =>
        /^process\.(started|wiped|powerLost)$/.test(entry.kind) && 'brokerId' in entry && entry.brokerId === id,
    )?.entry.kind;
  const sentences = [...Map.groupBy(ids, (id) => startDetails[findLastEnd(id) ?? ''] ?? '')].map(
    ([detail, each]) => `${capitalize(nameNodes(each))} ${each.length === 1 ? 'is' : 'are'} starting again${detail}.`,
  );
  return caption('plain', ...sentences);
}

const startDetails: Readonly<Record<string, string>> = {
  'process.wiped': ' with an empty disk',
  'process.powerLost': ' after a power loss',
};

function describeProcess(
  events: readonly JournalEvent[],
  formerControllerId: number | null,
  scene: Scene,
): StageCaption | null {
  const entry = events.at(-1)?.entry;
  if (entry === undefined || !('brokerId' in entry)) return null;
  const nameNodes = nodeNamerOf(scene);
  const brokerName = capitalize(nameNodes(entry.brokerId));
  if (entry.kind === 'process.stopping') return caption('degraded', `${brokerName} is shutting down.`);
  if (entry.kind === 'process.resumed') {
    const wait = describeWait(scene);
    return caption(wait === '' ? 'plain' : 'lost', `${brokerName} is no longer frozen.`, describeDown(scene), wait);
  }
  if (entry.kind === 'process.paused') {
    const frozen = listNodes(scene)
      .filter(({ process }) => process === 'paused')
      .map(({ id }) => id);
    const subject = frozen.length > 1 ? `${capitalize(nameNodes(frozen))} are` : `${brokerName} is`;
    const blocksCommits = scene.partitions.some(({ inSyncReplicas }) => inSyncReplicas.includes(entry.brokerId));
    const isLeader = scene.partitions.some(({ leader }) => frozen.includes(leader));
    const effect = 'New records are not copied to every in-sync replica, so they stay uncommitted.';
    return caption('frozen', `${subject} frozen.`, isLeader || !blocksCommits ? describeWait(scene) : effect);
  }
  const [singularVerb, pluralVerb] =
    failureVerbs[
      entry.kind === 'process.killed' ? 'killed' : entry.kind === 'process.exited' ? 'crashed' : 'powerLost'
    ];
  const ids = events.flatMap((each) =>
    each.entry.kind === entry.kind && 'brokerId' in each.entry ? each.entry.brokerId : [],
  );
  if (new Set(ids).size > 1)
    return caption('lost', `${capitalize(nameNodes(ids))} ${pluralVerb}.`, describeWait(scene));
  const role = entry.brokerId === formerControllerId ? ', the active controller,' : '';
  return caption('lost', `${brokerName}${role} ${singularVerb}.`, describeWait(scene));
}

/** Describes the wait for a leader or a controller, and adds the other partitions that then wait for a follower. */
function describeWait(scene: Scene): string {
  const leaderWait = describeLeaderWait(scene);
  if (leaderWait === '' || scene.isExternal) return leaderWait;
  const silentIds = listNodes(scene).flatMap((node) => (isServing(node) ? [] : node.id));
  const isSilent = (brokerId: number): boolean => silentIds.includes(brokerId);
  const waiting = scene.partitions.filter(
    ({ leader, inSyncReplicas }) => leader >= 0 && !isSilent(leader) && inSyncReplicas.some(isSilent),
  );
  if (waiting.length === 0 || !scene.partitions.some(({ leader }) => isSilent(leader))) return leaderWait;
  return `${leaderWait} On ${plural(waiting.length, 'more partition')}, any acks=all write must wait for a follower.`;
}

/**
 * Describes the wait caused by an unresponsive partition leader, or by a missing or frozen controller. Returns '' if
 * there is no such wait.
 */
function describeLeaderWait(scene: Scene): string {
  const { topic, partitions, controllerId, isExternal, episode } = scene;
  const nodes = listNodes(scene);
  const silent = nodes.filter((broker) => !isServing(broker)).map(({ id }) => id);
  const outages = (episode?.outages ?? []).filter(({ toMs }) => toMs === null);
  const offline = new Set(outages.map(({ partition }) => partition));
  const stuck = partitions.filter(({ partition, leader }) => leader >= 0 && offline.has(`${topic}-${partition}`));
  const blocked = stuck.length === 0 ? '' : `Writes to ${partitionsText(scene, stuck)} are waiting`;
  if (isExternal) return blocked === '' ? '' : `${blocked} for a new leader.`;
  if (episode?.quorumLosses?.some(({ toMs }) => toMs === null) === true) {
    return blocked === '' ? quorumLostText : `${blocked}. ${quorumLostText}`;
  }
  const isUnreachable = outages.every(({ waits }) => waits.at(-1)?.reason === 'leaderUnreachable');
  if (blocked !== '' && isUnreachable) return `${blocked}: clients cannot reach the leader, but the controller can.`;
  if (nodes.some(({ id, process }) => id === controllerId && process === 'paused')) {
    if (blocked !== '') return `${blocked}, and a frozen controller cannot elect a new leader.`;
    return 'The controller is frozen, so the voters must elect another.';
  }
  if (controllerId === null || silent.includes(controllerId)) {
    if (blocked !== '') return `${blocked}, and there is no active controller to elect a new leader.`;
    return 'There is no active controller until the voters elect one.';
  }
  const leaders = formatBrokers(stuck.map(({ leader }) => leader));
  return blocked === '' ? '' : `${blocked} until the session of ${leaders} ends and a new leader is elected.`;
}

/** The reason for fencing one broker, and for fencing several. */
const fencingReasons: Partial<Record<FencingTrigger, readonly [string, string]>> = {
  sessionTimeout: ['its session ended', 'their sessions ended'],
  controlledShutdown: ['it is shutting down', 'they are shutting down'],
};

/** Brokers that are fenced at the same moment can have different reasons, so each reason gets its own sentence. */
function describeFencings(fencings: readonly (JournalEntry & { kind: 'broker.fenced' })[]): string {
  const reasonsOf = ({ trigger, reason }: (typeof fencings)[number]) =>
    (trigger && fencingReasons[trigger]) ?? ([reason, reason] as const);
  const sentences = [...Map.groupBy(fencings, (each) => reasonsOf(each)[0]).values()].flatMap((alike) => {
    const ids = [...new Set(alike.map(({ brokerId }) => brokerId))];
    const [first] = alike;
    return first ? `The controller fenced ${formatBrokers(ids)}: ${reasonsOf(first)[ids.length === 1 ? 0 : 1]}.` : [];
  });
  return sentences.join(' ');
}

function describeFailover(events: readonly JournalEvent[], all: readonly JournalEvent[], scene: Scene): StageCaption {
  const { topic, producers, partitions, focus } = scene;
  const fenced = entriesOf(events, 'broker.fenced');
  const elections = entriesOf(events, 'partition.leaderElected').filter((each) => !keepsLeader(each));
  const shrunk = entriesOf(events, 'partition.isrShrunk');
  const cause = describeFencings(fenced);
  const offline = partitions.filter(({ leader }) => leader < 0);
  if (offline.length > 0 && elections.some(({ leader }) => leader < 0))
    return caption('lost', cause, `No in-sync replica is left to lead ${partitionsText(scene, offline)}.`);
  const election = elections.find(({ leader }) => leader >= 0);
  if (election !== undefined) {
    const candidates = entriesOf(all, 'partition.leaderElected').filter(
      (entry) =>
        entry.leader >= 0 &&
        !keepsLeader(entry) &&
        elections.some((each) => each.previousLeader === entry.previousLeader),
    );
    // A partition can change leaders several times in an episode, and only its last takeover counts.
    const takeovers = [...new Map(candidates.map((each) => [each.partition, each])).values()];
    const leaders = formatBrokers(takeovers.map(({ leader }) => leader));
    const epoch = takeovers.length === 1 ? ` in epoch ${election.leaderEpoch}` : '';
    const takeover = `${capitalize(leaders)} took over ${partitionsText(scene, takeovers)}${epoch}.`;
    const shown = takeovers.find(({ partition, leader }) => partition === focus?.partition && leader === focus.leader);
    const isAmbiguous = shown !== undefined && takeovers.some(({ leader }) => leader !== shown.leader);
    const change = isAmbiguous ? `${takeover} Broker ${shown.leader} leads ${topic}-${shown.partition}.` : takeover;
    const lost = countLost(producers);
    const unclean =
      lost !== 0 && elections.some((each) => each.unclean && !each.isReturn) ? 'The election was unclean.' : '';
    if (lost) {
      const loss =
        partitions.length === 1 ? `It lacks ${plural(lost, nameLostRecord(producers))}.` : describeLoss(lost, scene);
      return caption('lost', cause, change, loss, unclean);
    }
    if (unclean !== '') return caption('degraded', cause, change, unclean);
    return caption('accent', cause, change);
  }
  const kept = entriesOf(events, 'partition.leaderElected').filter(keepsLeader);
  if (kept.length > 0 && fenced.length === 0)
    return caption('accent', `The replicas of ${partitionsText(scene, kept)} changed, without a new leader.`);
  if (shrunk.length === 0) return caption('degraded', cause);
  const ids = shrunk.flatMap(({ changed }) => changed);
  // An earlier change of the episode no longer counts once its broker has rejoined.
  const isStillOut = ({ partition, changed }: ReplicaChange): boolean =>
    partitions.some((each) => each.partition === partition && changed.every((id) => !each.inSyncReplicas.includes(id)));
  const earlier = entriesOf(all, 'partition.isrShrunk').filter(({ changed }) => changed.some((id) => ids.includes(id)));
  return caption('degraded', cause, describeIsrChanges('shrank', [...shrunk, ...earlier.filter(isStillOut)], scene));
}

/** The producers count their losses over all partitions. */
const describeLoss = (lost: number, { producers }: Scene): string =>
  `The topic has lost ${plural(lost, nameLostRecord(producers))}.`;

function describeTruncation(events: readonly JournalEvent[], scene: Scene): StageCaption {
  const truncations = events.flatMap((event) =>
    event.entry.kind === 'replica.truncated' ? { ...event.entry, changed: [sourceBrokerOf(event)] } : [],
  );
  const { brokers, stated, rest } = splitChanges(truncations, scene);
  const count = stated.reduce((sum, { from, to }) => sum + from - to, 0);
  const records = showsLossCount(scene) ? 'the records' : plural(count, 'record');
  const others = rest.length === 0 ? '' : ` Records of ${partitionsText(scene, rest)} were also truncated.`;
  const sentence = `${brokers} truncated ${records} of ${partitionsText(scene, stated)} that the new leader does not have.${others}`;
  const lost = countLost(scene.producers);
  if (lost === null) return caption('degraded', sentence, 'Any that had been acknowledged are lost.');
  if (lost === 0) return caption('degraded', sentence, 'None of them had been acknowledged.');
  return caption('lost', sentence, describeLoss(lost, scene));
}

/** Returns the known losses. A producer that was not counted rules out a result of 0, but hides no other's loss. */
function countLost(producers: Scene['producers']): number | null {
  // The losses of an observed producer include earlier failures, so they do not describe the current event.
  const total = producers.reduce((sum, { lost, observed }) => sum + (observed ? 0 : (lost?.least ?? 0)), 0);
  return total === 0 && (producers.length === 0 || producers.some(({ lost, observed }) => lost === null || observed))
    ? null
    : total;
}

function describeState(scene: Scene): StageCaption {
  const { topic, partitions, brokers } = scene;
  const [first] = partitions;
  if (first === undefined)
    return caption('plain', topic === '' ? 'There is no topic yet.' : `${topic} does not exist yet.`);
  const offline = partitions.filter(({ leader }) => leader < 0);
  if (offline.length > 0)
    return caption('lost', `No replica leads ${partitionsText(scene, offline)}, so reads and writes fail.`);
  const wait = describeWait(scene);
  if (wait !== '') return caption('lost', describeDown(scene), wait);
  const blocked = describeBlocked(scene);
  if (blocked !== '') return caption('degraded', blocked);
  const behind = brokers.filter(({ outOfSync }) => outOfSync > 0).map(({ id }) => id);
  const incomplete = partitions.filter(({ replicas }) =>
    replicas.some(({ role }) => role !== 'leader' && role !== 'in-sync'),
  );
  if (behind.length > 0)
    return caption(
      'degraded',
      `Replicas of ${partitionsText(scene, incomplete)} on ${formatBrokers(behind)} are out of sync.`,
    );
  const failures = (scene.episode?.failures ?? []).filter(({ repairedAtMs }) => repairedAtMs === null);
  if (failures.length > 0)
    return caption('degraded', `${capitalize(joinCauses(listCauses(failures, nodeNamerOf(scene))))}.`);
  const followers = first.replicas.length - 1;
  const leaders = [...new Set(partitions.map(({ leader }) => leader))];
  const leadersText =
    leaders.length > 3 ? `${formatCount(leaders.length)} brokers` : capitalize(formatBrokers(leaders));
  const copies =
    followers === 0
      ? 'There are no followers, so each record has one copy.'
      : 'A record is committed once every in-sync follower has copied it.';
  const leadership = `${leadersText} ${leaders.length === 1 ? 'leads' : 'lead'} ${partitionsText(scene, partitions)}.`;
  return { ...caption('ok', leadership, copies), isIntroduction: true };
}
