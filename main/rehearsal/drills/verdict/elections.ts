// Finds the elections that happened during a drill and measures their phases: detecting the failure, voting (controller
// elections only), propagating the metadata, and clients finding the new leader (partition elections only).

import type { DrillStepRecord, ElectionRecord, ElectionTrigger } from '../../../contract/drill-views.ts';
import type { JournalEntry, JournalEvent } from '../../../core/journal.ts';
import { schemasTopic } from '../../../core/internal-topics.ts';
import { reportsKafkaError } from '../../timeline/waterfall.ts';
import type { DrillVerdictInput } from './evidence.ts';

type Acknowledgement = { readonly client: string; readonly partition: string; readonly atMs: number };
/**
 * One or more NOT_LEADER_OR_FOLLOWER errors that a client received for a partition. `untilMs` is the time of the last
 * one.
 */
type NotLeaderError = { readonly client: string; readonly partition: string; readonly untilMs: number };
/** A period in which a leader rejected writes with NOT_ENOUGH_REPLICAS. */
type RejectionPeriod = { readonly partition: string; readonly fromMs: number; readonly toMs: number };

type Entry<Kind extends JournalEntry['kind']> = Extract<JournalEntry, { kind: Kind }>;
type TimedEntry<Kind extends JournalEntry['kind']> = { readonly atMs: number; readonly entry: Entry<Kind> };

export type ElectionTimingInput = {
  /** The monotonic time at which the run started. The times of acknowledgements and errors are relative to it. */
  readonly originMs: number;
  readonly events: readonly JournalEvent[];
  readonly steps: readonly DrillStepRecord[];
  readonly topics: ReadonlySet<string>;
  /** The acknowledgements that the drill's producers and schema registrars received, oldest first. */
  readonly acknowledgements: readonly Acknowledgement[];
  readonly refusals: readonly RejectionPeriod[];
  readonly notLeaderErrors: readonly NotLeaderError[];
};

/** Collects the data needed to time leader elections: cluster events, and the clients' acknowledgements and errors. */
export function collectElectionTimingInput({
  plan,
  prefix,
  originMs,
  events,
  steps,
  clients,
}: DrillVerdictInput): ElectionTimingInput {
  const acknowledgements: Acknowledgement[] = [];
  for (const [client, { plan: producer, sentRecords }] of clients.producers) {
    for (const { outcome, endMs, partition } of sentRecords) {
      if (outcome !== 'acknowledged' || endMs === null) continue;
      acknowledgements.push({ client, partition: `${prefix}${producer.topic}-${partition}`, atMs: endMs - originMs });
    }
  }
  for (const [client, { acknowledged }] of clients.registrars) {
    acknowledgements.push(
      ...acknowledged.map(({ endMs }) => ({ client, partition: `${schemasTopic}-0`, atMs: endMs - originMs })),
    );
  }
  acknowledgements.sort((a, b) => a.atMs - b.atMs);
  const topics = new Set(plan.topics.map((topic) => prefix + topic.name));
  if (clients.registrars.size > 0) topics.add(schemasTopic);
  const refusals = clients.marks
    .filter((mark) => reportsKafkaError(mark, 'NOT_ENOUGH_REPLICAS'))
    .map(({ partition = '', atMs, untilMs }) => ({ partition, fromMs: atMs, toMs: untilMs }));
  const notLeaderErrors = clients.marks
    .filter((mark) => reportsKafkaError(mark, 'NOT_LEADER_OR_FOLLOWER'))
    .map(({ client, partition = '', untilMs }) => ({ client, partition, untilMs }));
  return { originMs, events, steps, topics, acknowledgements, refusals, notLeaderErrors };
}

/**
 * Returns the partition leader elections and controller elections of the run, in the order in which the leaders were
 * elected.
 */
export function findElections(input: ElectionTimingInput): ElectionRecord[] {
  const faults = input.steps
    .filter((step) => (step.kind === 'fault' || step.kind === 'repair') && step.outcome === 'done')
    .map((step) => step.startMs);
  // An election's duration is measured from the last fault or repair that precedes it. Count every broker shutdown and
  // kill as a separate fault. One drill step, such as a rolling restart, can stop several brokers and cause an election
  // each time.
  for (const { entry, monotonicMs } of input.events) {
    if (entry.kind === 'process.stopping' || entry.kind === 'process.killed') faults.push(monotonicMs - input.originMs);
  }
  const quorum = quorumElections(input, faults);
  const partitions = partitionElections(input, faults);
  return [...quorum, ...partitions].sort((a, b) => a.decidedAtMs - b.decidedAtMs);
}

function entriesOfKind<Kind extends JournalEntry['kind']>(
  { events, originMs }: ElectionTimingInput,
  kind: Kind,
): TimedEntry<Kind>[] {
  return events
    .filter((event) => event.entry.kind === kind)
    .map((event) => ({ atMs: event.monotonicMs - originMs, entry: event.entry as Entry<Kind> }))
    .sort((a, b) => a.atMs - b.atMs);
}

function lastBefore(times: readonly number[], atMs: number): number | null {
  let found: number | null = null;
  for (const time of times) if (time <= atMs && (found === null || time > found)) found = time;
  return found;
}

function quorumElections(input: ElectionTimingInput, faults: readonly number[]): ElectionRecord[] {
  const won = new Map<number, TimedEntry<'quorum.leaderElected'>>();
  for (const each of entriesOfKind(input, 'quorum.leaderElected')) {
    if (each.atMs >= 0 && !won.has(each.entry.epoch)) won.set(each.entry.epoch, each);
  }
  const notices = [...entriesOfKind(input, 'quorum.prospective'), ...entriesOfKind(input, 'quorum.candidate')].map(
    ({ atMs }) => atMs,
  );
  const resignations = entriesOfKind(input, 'quorum.prospective').filter(({ entry }) =>
    entry.reason.endsWith('ended its epoch'),
  );
  const active = entriesOfKind(input, 'controller.active');
  return [...won.values()].map(({ atMs, entry }) => {
    const faultAtMs = lastBefore(faults, atMs);
    const noticedAtMs = notices.filter((time) => time >= (faultAtMs ?? 0) && time <= atMs).sort((a, b) => a - b)[0];
    const actsAtMs = active.find((each) => each.entry.epoch === entry.epoch)?.atMs ?? null;
    return {
      of: 'quorum',
      epoch: entry.epoch,
      leader: entry.leader,
      previousLeader: null,
      isUnclean: false,
      isAfterResignation: resignations.some((each) => each.atMs === noticedAtMs),
      faultAtMs: faultAtMs === null ? null : Math.round(faultAtMs),
      decidedAtMs: Math.round(atMs),
      detectionMs: faultAtMs === null || noticedAtMs === undefined ? null : Math.round(noticedAtMs - faultAtMs),
      voteMs: noticedAtMs === undefined ? null : Math.round(atMs - noticedAtMs),
      metadataMs: actsAtMs === null ? null : Math.max(0, Math.round(actsAtMs - atMs)),
      discoveryMs: null,
      totalMs: faultAtMs === null ? null : Math.round((actsAtMs ?? atMs) - faultAtMs),
    };
  });
}

type TopicPartition = { readonly topic: string; readonly partition: number };
const isSame = (one: TopicPartition, other: TopicPartition): boolean =>
  one.topic === other.topic && one.partition === other.partition;

/** Returns the election trigger that a broker's failure or shutdown represents. */
function electionTriggerOf(entry: JournalEntry | undefined): ElectionTrigger {
  if (entry?.kind === 'broker.controlledShutdown') return 'controlledShutdown';
  if (entry?.kind === 'log.directoryFailed') return 'logDirectoryFailure';
  return entry?.kind === 'broker.fenced' && entry.reason === 'session timeout' ? 'sessionTimeout' : 'other';
}

function partitionElections(input: ElectionTimingInput, faults: readonly number[]): ElectionRecord[] {
  const leading = entriesOfKind(input, 'replica.leading');
  const noticed = [
    ...entriesOfKind(input, 'broker.fenced'),
    ...entriesOfKind(input, 'broker.controlledShutdown'),
    ...entriesOfKind(input, 'log.directoryFailed'),
  ];
  const leaderElections = entriesOfKind(input, 'partition.leaderElected');
  return leaderElections
    .filter(({ atMs, entry }) => atMs >= 0 && input.topics.has(entry.topic) && entry.leader >= 0)
    .map(({ atMs, entry }) => {
      const partitionName = `${entry.topic}-${entry.partition}`;
      const faultAtMs = lastBefore(faults, atMs);
      const since = faultAtMs ?? atMs;
      const notice = noticed.find((each) => each.atMs >= since && each.atMs <= atMs + 50);
      const acts = leading.find((each) => isSame(each.entry, entry) && each.entry.leaderEpoch === entry.leaderEpoch);
      const actsAtMs = Math.max(acts?.atMs ?? atMs, atMs);
      const nextAtMs = leaderElections.find((each) => isSame(each.entry, entry) && each.atMs > atMs)?.atMs ?? Infinity;
      // The old leader can still acknowledge writes after the election. Attribute an acknowledgement to the old leader
      // if the same client later gets NOT_LEADER_OR_FOLLOWER. Ignore errors that occur after the next election.
      const isOfOldLeader = ({ client, atMs: acknowledgedMs }: Acknowledgement): boolean =>
        input.notLeaderErrors.some(
          (each) =>
            each.client === client &&
            each.partition === partitionName &&
            each.untilMs >= acknowledgedMs &&
            each.untilMs < nextAtMs,
        );
      const acknowledgement = input.acknowledgements.find(
        (each) => each.partition === partitionName && each.atMs >= actsAtMs && !isOfOldLeader(each),
      );
      const refusal = input.refusals.find(
        ({ partition, fromMs, toMs }) =>
          partition === partitionName &&
          toMs >= actsAtMs &&
          (acknowledgement === undefined || fromMs < acknowledgement.atMs),
      );
      const refusedAtMs = refusal === undefined ? null : Math.max(refusal.fromMs, actsAtMs);
      const foundAtMs = refusedAtMs ?? acknowledgement?.atMs ?? null;
      return {
        of: partitionName,
        epoch: entry.leaderEpoch,
        leader: entry.leader,
        previousLeader: entry.previousLeader,
        isUnclean: entry.unclean,
        trigger: electionTriggerOf(notice?.entry),
        faultAtMs: faultAtMs === null ? null : Math.round(faultAtMs),
        decidedAtMs: Math.round(atMs),
        detectionMs: faultAtMs === null ? null : Math.round(Math.min(notice?.atMs ?? atMs, atMs) - faultAtMs),
        voteMs: null,
        metadataMs: acts === undefined ? null : Math.round(actsAtMs - atMs),
        discoveryMs: foundAtMs === null ? null : Math.round(foundAtMs - actsAtMs),
        refusedMs:
          refusedAtMs === null || acknowledgement === undefined ? null : Math.round(acknowledgement.atMs - refusedAtMs),
        totalMs: faultAtMs === null ? null : Math.round((acknowledgement?.atMs ?? actsAtMs) - faultAtMs),
      };
    });
}

export type IsrMetrics = { readonly shrinks: number; readonly recoveryMs: number | null; readonly offlineMs: number };

/**
 * Returns the number of ISR shrinks, the longest time until an ISR was full again, and the longest time without a
 * leader. A partition that never got a leader again counts as offline until `endMs`.
 */
export function computeIsrMetrics(
  input: ElectionTimingInput,
  fullSize: ReadonlyMap<string, number>,
  endMs: number,
): IsrMetrics {
  const missingSince = new Map<string, number>();
  const offlineSince = new Map<string, number>();
  let shrinks = 0;
  let recoveryMs: number | null = null;
  let offlineMs = 0;
  for (const event of input.events) {
    const { entry } = event;
    const atMs = event.monotonicMs - input.originMs;
    const isChange =
      entry.kind === 'partition.leaderElected' ||
      entry.kind === 'partition.isrShrunk' ||
      entry.kind === 'partition.isrExpanded';
    if (!isChange || !input.topics.has(entry.topic) || atMs < 0) continue;
    const name = `${entry.topic}-${entry.partition}`;
    const isFull = entry.inSyncReplicas.length >= (fullSize.get(entry.topic) ?? 1);
    if (entry.kind === 'partition.isrShrunk') shrinks += 1;
    const since = missingSince.get(name);
    if (!isFull && since === undefined) {
      missingSince.set(name, atMs);
      if (entry.kind === 'partition.leaderElected') shrinks += 1;
    } else if (isFull && since !== undefined) {
      recoveryMs = Math.max(recoveryMs ?? 0, atMs - since);
      missingSince.delete(name);
    }
    if (entry.kind !== 'partition.leaderElected') continue;
    const offline = offlineSince.get(name);
    if (entry.leader < 0) offlineSince.set(name, offline ?? atMs);
    else if (offline !== undefined) {
      offlineMs = Math.max(offlineMs, atMs - offline);
      offlineSince.delete(name);
    }
  }
  for (const sinceMs of offlineSince.values()) offlineMs = Math.max(offlineMs, endMs - sinceMs);
  return { shrinks, recoveryMs: recoveryMs === null ? null : Math.round(recoveryMs), offlineMs: Math.round(offlineMs) };
}
