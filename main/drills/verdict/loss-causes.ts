// Explains why a producer's acknowledged records are missing. Each record is traced by itself, because one run can lose
// records in several ways, and a cause must not claim more of them than it explains.

import type { PacedProducer } from '../clients/paced-producer.ts';
import type { LostRecord } from '../../contract/drill-views.ts';
import { capitalize, formatCount, formatList } from '../../core/text/format.ts';
import { pauseMsMin } from '../../core/clients/pauses.ts';
import { formatBrokers } from '../../results/episodes/episode-words.ts';
import type { Findings } from './findings.ts';
import { namingStep, type CauseSentence } from './cause-sentence.ts';

type Acks = PacedProducer['plan']['settings']['acks'];

/** The events between a record's acknowledgement and its loss. The lists hold broker ids. */
type Trace = {
  readonly wiped: readonly number[];
  readonly powerless: readonly number[];
  /** The winners of unclean elections whose own disks were intact. */
  readonly staleLeaders: readonly number[];
  /** Whether the leader was the only in-sync replica of several, which min.insync.replicas=1 allowed. */
  readonly wasAlone: boolean;
};

export function explainLoss({ plan }: PacedProducer, findings: Findings): CauseSentence[] {
  const { acks } = plan.settings;
  const lost = findings.lostRecords.filter(({ producer }) => producer === plan.name);
  const traces = [...Map.groupBy(lost, ({ partition }) => partition)].flatMap(([partition, records]) => {
    const history = readPartitionHistory(findings.prefix + plan.topic, partition, findings);
    return records.map((record) => traceRecord(record, history, acks));
  });
  const parts = [...Map.groupBy(traces, classifyTrace).values()].sort((one, other) => other.length - one.length);
  const sentences = parts.map((part): CauseSentence => {
    const cause = describeTraces(part, acks);
    if (cause === null) return false;
    const text = parts.length === 1 ? `${capitalize(cause)}.` : `For ${formatCount(part.length)} of them, ${cause}.`;
    if (part.some(({ powerless }) => powerless.length > 0)) return { text, names: 'powerLost' };
    return part.some(({ wiped }) => wiped.length > 0) ? namingStep(text) : text;
  });
  const aloneCount = acks === 'all' ? traces.filter(({ wasAlone }) => wasAlone).length : 0;
  const share = aloneCount === lost.length ? 'the records' : `at least ${formatCount(aloneCount)} of the records`;
  return [aloneCount > 0 && `The leader acknowledged ${share} alone (min.insync.replicas=1).`, ...sentences];
}

function classifyTrace({ wiped, powerless, staleLeaders }: Trace): string {
  return [wiped, powerless, staleLeaders].map((ids) => ids.length > 0).join();
}

function readPartitionHistory(topic: string, partition: number, { deltas, events, originMs }: Findings) {
  const states = deltas
    .flatMap(({ atMs, delta }) => (delta.partitions ?? []).map((state) => ({ atMs, state })))
    .filter(({ state }) => state.topic === topic && state.partition === partition);
  const leaders = new Set(states.map(({ state }) => state.leader));
  const entries = events
    .filter(({ entry }) => {
      if (entry.kind === 'process.wiped' || entry.kind === 'process.powerLost') return leaders.has(entry.brokerId);
      return 'topic' in entry && 'partition' in entry && entry.topic === topic && entry.partition === partition;
    })
    .map(({ entry, monotonicMs }) => ({ entry, atMs: Math.round(monotonicMs - originMs) }));
  return { states, entries };
}

function traceRecord(record: LostRecord, history: ReturnType<typeof readPartitionHistory>, acks: Acks): Trace {
  const later = history.entries.filter(({ atMs }) => atMs >= record.acknowledgedAtMs);
  const takeover = later.find(
    ({ entry }) => entry.kind === 'replica.leading' && record.offset !== null && entry.logEndOffset <= record.offset,
  );
  // A new leader can record its takeover just before the controller records the election.
  const lostByMs = (takeover?.atMs ?? Infinity) + pauseMsMin;
  const entries = later.filter(({ atMs }) => atMs <= lostByMs).map(({ entry }) => entry);
  const wiped = entries.flatMap((entry) => (entry.kind === 'process.wiped' ? entry.brokerId : []));
  const powerless = entries.flatMap((entry) => (entry.kind === 'process.powerLost' ? entry.brokerId : []));
  const hasLostData = (id: number): boolean => wiped.includes(id) || powerless.includes(id);
  const elections = entries.flatMap((entry) => (entry.kind === 'partition.leaderElected' ? entry : []));
  const uncleanLeaders = elections.filter(({ unclean }) => unclean).map(({ leader }) => leader);
  const hasDamagedLeader = takeover !== undefined && hasLostData(elections.at(-1)?.leader ?? -1);
  // The failure of a disk explains a loss only if no replica with the records could take over.
  const hadNoSuccessor = acks === 'all' || uncleanLeaders.length > 0 || hasDamagedLeader;

  // The journal has the exact time of a change of the ISR, whereas the states are sampled.
  const state = history.states.findLast(({ atMs }) => atMs <= record.acknowledgedAtMs)?.state;
  const changes = history.entries.flatMap(({ entry, atMs }) =>
    atMs <= record.acknowledgedAtMs && 'inSyncReplicas' in entry ? entry : [],
  );
  const inSyncCount = (changes.at(-1) ?? state)?.inSyncReplicas.length;
  return {
    wiped: hadNoSuccessor ? wiped : [],
    powerless: hadNoSuccessor ? powerless : [],
    staleLeaders: uncleanLeaders.filter((id) => !hasLostData(id)),
    wasAlone: state?.inSyncMin === 1 && state.replicas.length > 1 && inSyncCount === 1,
  };
}

/** Returns a clause about records that were lost in the same way, or null if the run has no evidence. */
function describeTraces(traces: readonly Trace[], acks: Acks): string | null {
  const wiped = traces.flatMap((trace) => trace.wiped);
  const powerless = traces.flatMap((trace) => trace.powerless);
  const staleLeaders = traces.flatMap((trace) => trace.staleLeaders);
  const diskFailures = [
    wiped.length > 0 && `${formatBrokers(wiped)} returned with an empty disk`,
    powerless.length > 0 && `${formatBrokers(powerless)} lost power before flushing to disk`,
  ].filter((clause) => clause !== false);
  const succession =
    staleLeaders.length > 0
      ? `${formatBrokers(staleLeaders)} became the leader without them in an unclean election`
      : 'the partition continued without the records';
  if (diskFailures.length > 0) return `${formatList(diskFailures)}, and ${succession}`;
  if (staleLeaders.length > 0) return succession;
  if (acks === 1) return 'with acks=1, a leader acknowledged them alone, and the next leader did not have them';
  return acks === 0 ? 'with acks=0, a record counts as written as soon as it is sent' : null;
}
