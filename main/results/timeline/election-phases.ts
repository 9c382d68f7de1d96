// Breaks the duration of an election down into phases.

import type { ClientOutage, DrillVerdict, ProducerWait } from '../../contract/drill-views.ts';
import type { ElectionRecord, ElectionTrigger, Period, RepairWait } from '../../contract/episode-views.ts';
import { repairWaitReasons } from '../episodes/episode-words.ts';
import { clipPeriods, durationOf, endOf, subtractPeriods } from '../episodes/periods.ts';

export type ElectionPhase = {
  readonly name: string;
  /** The words inside the bar of a failover's phase. */
  readonly label?: string;
  readonly ms: number;
  readonly meaning: string;
  /** The config that controls the phase's duration, or null if there is none. */
  readonly setting: string | null;
  /** The phase's color: `lost` (red) if the partition cannot accept writes, otherwise `degraded` (amber). */
  readonly tone: 'lost' | 'degraded';
};

type PhaseDescription = Omit<ElectionPhase, 'ms'>;

const preFaultPhase: PhaseDescription = {
  tone: 'degraded',
  name: 'Waiting before the fault',
  meaning: 'records were already waiting before the fault that led to the election',
  setting: null,
};
const controllerDetectionPhase: PhaseDescription = {
  tone: 'lost',
  name: 'Noticing the lost controller',
  label: 'unnoticed',
  meaning: 'until a voter detected the loss of the active controller',
  setting: 'controller.quorum.fetch.timeout.ms',
};
const earlierFailurePhase: PhaseDescription = {
  tone: 'lost',
  name: 'Waiting for the old controller',
  label: 'unnoticed',
  meaning: 'until the active controller was lost too, before it had replaced the leader',
  setting: null,
};
const resignationPhase: PhaseDescription = {
  tone: 'degraded',
  name: 'Learning of the resignation',
  label: 'resignation',
  meaning: 'until a voter learned that the active controller had resigned',
  setting: null,
};
const votePhase: PhaseDescription = {
  tone: 'lost',
  name: 'Electing a controller',
  label: 'election',
  meaning: 'until a new active controller was elected; only a failed round waits for the election timeout',
  setting: null,
};
const partitionDetectionPhases: Record<ElectionTrigger, PhaseDescription> = {
  sessionTimeout: {
    tone: 'lost',
    name: 'Noticing the lost broker',
    label: 'session',
    meaning: 'until the broker’s session expired',
    setting: 'broker.session.timeout.ms',
  },
  controlledShutdown: {
    tone: 'degraded',
    name: 'Starting the shutdown',
    label: 'shutdown',
    meaning: 'until the controller began the broker’s controlled shutdown',
    setting: null,
  },
  logDirectoryFailure: {
    tone: 'lost',
    name: 'Noticing the failed disk',
    label: 'disk failure',
    meaning: 'until the broker detected that its log directory had failed',
    setting: null,
  },
  other: {
    tone: 'lost',
    name: 'Electing a leader',
    label: 'new leaders',
    meaning: 'until the controller reacted',
    setting: null,
  },
};
const metadataPropagation: PhaseDescription = {
  tone: 'lost',
  name: 'Informing the new leader',
  label: 'new leaders',
  meaning: 'until the new leader applied the controller’s decision',
  setting: null,
};
const leaderDiscoveryPhase: PhaseDescription = {
  tone: 'degraded',
  name: 'Finding the new leader',
  meaning: 'until a producer had found the new leader',
  setting: null,
};
const rejectedWritesPhase: PhaseDescription = {
  tone: 'lost',
  name: 'Waiting for in-sync replicas',
  meaning: 'the new leader rejected writes with NOT_ENOUGH_REPLICAS',
  setting: 'min.insync.replicas',
};

const backlogPhase: PhaseDescription = {
  tone: 'degraded',
  name: 'Sending the backlog',
  meaning: 'until the backlog of waiting records was acknowledged',
  setting: null,
};

/** The phases in which a producer was observed to wait, after the new leader had taken over. */
const producerWaitPhases: Readonly<Record<ProducerWait['reason'] | 'formerLeader', PhaseDescription>> = {
  formerLeader: {
    tone: 'degraded',
    name: 'Waiting for the old leader',
    meaning: 'the producer waited for a response from a broker that no longer led the partition',
    setting: 'request.timeout.ms',
  },
  response: {
    tone: 'degraded',
    name: 'Waiting for the new leader',
    meaning: 'the producer waited for the leader’s responses',
    setting: null,
  },
  connection: {
    tone: 'degraded',
    name: 'Connecting to a broker',
    meaning: 'the producer tried to connect to a broker',
    setting: null,
  },
  metadata: {
    tone: 'degraded',
    name: 'Looking up the leader',
    meaning: 'the producer waited for a Metadata response',
    setting: null,
  },
  backoff: {
    tone: 'degraded',
    name: 'Pausing before a retry',
    meaning: 'the producer paused before it retried or requested metadata again',
    setting: 'retry.backoff.ms',
  },
  refused: rejectedWritesPhase,
};
const shortWaitsPhase: PhaseDescription = {
  tone: 'degraded',
  name: 'Other short waits',
  meaning: 'round trips and pauses that were too short to record',
  setting: null,
};

const laterFailurePhase: PhaseDescription = {
  tone: 'lost',
  name: 'Waiting in the next failure',
  meaning: 'another failure began before the backlog was acknowledged',
  setting: null,
};
const offlinePhase: PhaseDescription = {
  tone: 'lost',
  name: 'Waiting without a leader',
  meaning: 'the partition had no working leader',
  setting: null,
};

/** A write outage or an election, split into phases. */
export type OutageBreakdown = {
  readonly title: string;
  readonly ms: number;
  readonly phases: readonly ElectionPhase[];
};

type ElectionsAndGaps = Pick<DrillVerdict, 'elections' | 'gaps' | 'episodes'>;

/**
 * A producer's wait is attributed to a fault if the wait and the fault start within this many milliseconds of each
 * other. They rarely start at the same instant, because the wait begins only when the producer sends its next record.
 */
const faultToleranceMs = 250;
/**
 * A write outage can begin shortly before the fault that it is attributed to. The time before the fault is shown as a
 * separate phase if it is at least this long. A shorter time is normal request latency.
 */
const preFaultThresholdMs = 50;
const separatePhaseMsMin = 50;

/**
 * Splits the longest write outage into phases. If that outage cannot be matched to an election, splits the slowest
 * election or the longest time offline instead, whichever is longer. Returns null if there is nothing to describe.
 */
export function findLongestElectionOutage(verdict: ElectionsAndGaps): OutageBreakdown | null {
  const { elections, gaps } = verdict;
  const waits = gaps.filter(({ kind }) => kind === 'writes');
  const wait = waits.toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs))[0];
  const ended = elections.findLast(
    ({ of, faultAtMs, decidedAtMs }) =>
      wait !== undefined &&
      of === wait.partition &&
      faultAtMs !== null &&
      Math.abs(faultAtMs - wait.fromMs) <= faultToleranceMs &&
      decidedAtMs <= wait.toMs,
  );
  if (wait !== undefined && ended !== undefined) {
    const backlogMs = wait.toMs - (ended.faultAtMs ?? 0) - (ended.totalMs ?? 0);
    const earlierMs = (ended.faultAtMs ?? 0) - wait.fromMs;
    const phases = [
      ...(earlierMs < preFaultThresholdMs ? [] : [{ ...preFaultPhase, ms: earlierMs }]),
      ...(wait.waits === undefined
        ? [
            ...phasesOf(ended, verdict),
            ...phasesAfterFirstWrite(verdict, { fromMs: wait.toMs - backlogMs, toMs: wait.toMs }),
          ]
        : [
            ...phasesOf({ ...ended, discoveryMs: null, refusedMs: null }, verdict),
            ...observedPhases(wait, ended, elections),
          ]),
    ];
    const outage = outageOf(`The longest wait, for writes to ${ended.of}`, phases);
    // Report at least the wait that the producer measured, to match the value shown elsewhere. The sum of the phases
    // (`outage.ms`) can be slightly lower.
    return outage && { ...outage, ms: Math.max(outage.ms, wait.toMs - wait.fromMs) };
  }
  const longest = longestElection(verdict);
  const offline = findLongestOfflinePeriod(verdict);
  if (offline !== null && offline.ms > (longest?.totalMs ?? 0)) return offline;
  if (longest === null) return null;
  const end =
    longest.of === 'quorum' ? 'a new active controller' : `the first write at the new leader of ${longest.of}`;
  return outageOf(`From the fault to ${end}`, phasesOf(longest, verdict));
}

/**
 * Returns what the producer waited for from the new leader's takeover to the end of its outage. Its attempts alternate
 * quickly, so the waits of one kind are added up.
 */
function observedPhases(
  { toMs, waits = [] }: ClientOutage,
  election: ElectionRecord,
  elections: readonly ElectionRecord[],
): readonly ElectionPhase[] {
  const fromMs = election.decidedAtMs + (election.metadataMs ?? 0);
  const durations = new Map<PhaseDescription, number>();
  let restMs = toMs - fromMs;
  // The new leader can be replaced in turn while the producer still waits for it.
  const terms = elections.filter(({ of, decidedAtMs }) => of === election.of && decidedAtMs >= election.decidedAtMs);
  for (const [index, { leader, decidedAtMs }] of terms.entries()) {
    const term = { fromMs: Math.max(fromMs, decidedAtMs), toMs: Math.min(toMs, terms[index + 1]?.decidedAtMs ?? toMs) };
    for (const wait of clipPeriods(waits, term)) {
      const isFormerLeader = wait.reason === 'response' && wait.brokerId !== leader;
      const phase = producerWaitPhases[isFormerLeader ? 'formerLeader' : wait.reason];
      durations.set(phase, (durations.get(phase) ?? 0) + durationOf(wait, toMs));
      restMs -= durationOf(wait, toMs);
    }
  }
  durations.set(shortWaitsPhase, restMs);
  return [...durations].map(([phase, ms]) => ({ ...phase, ms })).filter(({ ms }) => ms >= 0.5);
}

/**
 * Estimates the last phases of a run that did not record its producers' waits. After the new leader's first write, a
 * producer drains its backlog, unless another failure blocks it again.
 */
function phasesAfterFirstWrite(
  { episodes = [] }: ElectionsAndGaps,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
): readonly ElectionPhase[] {
  const failure = episodes.flatMap(({ failures }) => failures).find(({ atMs }) => atMs > fromMs && atMs < toMs);
  const failedAtMs = failure?.atMs ?? toMs;
  const waits = episodes
    .flatMap(({ quorumLosses }) => quorumLosses ?? [])
    .map((loss): RepairWait => ({ ...loss, reason: 'noQuorum' }));
  return [
    ...withRepairWaits([[backlogPhase, failedAtMs - fromMs]], fromMs, []),
    ...withRepairWaits([[laterFailurePhase, toMs - failedAtMs]], failedAtMs, waits),
  ];
}

/** A partition can be offline without an election, for example until its frozen leader is resumed. */
function findLongestOfflinePeriod({ episodes = [] }: ElectionsAndGaps): OutageBreakdown | null {
  const [longest] = episodes
    .flatMap(({ outages }) => outages)
    .map((outage) => ({ ...outage, ms: durationOf(outage, outage.fromMs) }))
    .sort((a, b) => b.ms - a.ms);
  if (longest === undefined) return null;
  const phases = withRepairWaits([[offlinePhase, longest.ms]], longest.fromMs, longest.waits);
  return outageOf(`The longest time offline, for ${longest.partition}`, phases);
}

/**
 * Lays out consecutive phases from `startMs`, and takes the waits for a repair out of them as phases of their own.
 * Phases that did not occur are omitted.
 */
function withRepairWaits(
  phases: readonly (readonly [PhaseDescription, number | null])[],
  startMs: number,
  waits: readonly RepairWait[],
): readonly ElectionPhase[] {
  let fromMs = startMs;
  const parts: { readonly part: Period; readonly words: PhaseDescription }[] = phases.flatMap(([words, ms]) => {
    const period = { fromMs, toMs: fromMs + Math.max(0, ms ?? 0) };
    fromMs = period.toMs;
    return subtractPeriods(period, waits).map((part) => ({ part, words }));
  });
  for (const part of clipPeriods(waits, { fromMs: startMs, toMs: fromMs })) {
    const meaning = `waiting for a repair, because ${repairWaitReasons[part.reason]}`;
    parts.push({
      part,
      words: { tone: 'lost', name: 'Waiting for a repair', label: 'waiting for a repair', meaning, setting: null },
    });
  }
  return parts
    .sort((a, b) => a.part.fromMs - b.part.fromMs)
    .map(({ part, words }) => ({ ...words, ms: endOf(part) - part.fromMs }))
    .filter(({ ms }) => ms >= 0.5);
}

function outageOf(title: string, phases: readonly ElectionPhase[]): OutageBreakdown | null {
  return phases.length === 0 ? null : { title, ms: phases.reduce((sum, { ms }) => sum + ms, 0), phases };
}

function longestElection({ elections }: Pick<DrillVerdict, 'elections'>): ElectionRecord | null {
  const waited = elections.filter(({ totalMs }) => totalMs !== null);
  // Elections of one partition can end with the same write. The last of them elected the leader that accepted it.
  return waited.toReversed().toSorted((a, b) => (b.totalMs ?? 0) - (a.totalMs ?? 0))[0] ?? null;
}

function quorumDetectionPhaseOf({ isAfterResignation }: ElectionRecord): PhaseDescription {
  return isAfterResignation === true ? resignationPhase : controllerDetectionPhase;
}

/** Returns the phases from the fault until the new leader took over, which leaves out the clients' part. */
export const listTakeoverPhases = (election: ElectionRecord, elections: readonly ElectionRecord[]) =>
  phasesOf({ ...election, discoveryMs: null, refusedMs: null }, { elections });

/** Returns the election's phases in order, omitting those that did not occur. */
function phasesOf(election: ElectionRecord, { elections }: Pick<DrillVerdict, 'elections'>): readonly ElectionPhase[] {
  const { of, trigger = 'other', detectionMs, voteMs, metadataMs, discoveryMs, refusedMs = null } = election;
  const phases: (readonly [PhaseDescription, number | null])[] = [];
  if (of === 'quorum')
    phases.push(
      [{ ...quorumDetectionPhaseOf(election), tone: 'degraded' }, detectionMs],
      [{ ...votePhase, tone: 'degraded' }, voteMs],
    );
  else {
    // If the active controller also died, a new one must be elected before the partition can get a new leader.
    const faultAtMs = election.faultAtMs ?? election.decidedAtMs;
    const detectedAtMs = faultAtMs + (detectionMs ?? 0);
    const before = elections.findLast(
      (each) => each.of === 'quorum' && each.decidedAtMs > faultAtMs && each.decidedAtMs <= detectedAtMs,
    );
    const beforeMs = (before?.decidedAtMs ?? faultAtMs) - faultAtMs;
    const beforeVoteMs = Math.min(beforeMs, before?.voteMs ?? 0);
    const leadMs = Math.min(beforeMs - beforeVoteMs, (before?.faultAtMs ?? faultAtMs) - faultAtMs);
    const earlierMs = leadMs < separatePhaseMsMin ? 0 : leadMs;
    if (before !== undefined)
      phases.push(
        [earlierFailurePhase, earlierMs],
        [quorumDetectionPhaseOf(before), beforeMs - beforeVoteMs - earlierMs],
        [votePhase, beforeVoteMs],
      );
    const detection = partitionDetectionPhases[trigger];
    // The election normally follows the detection at once. A partition that had no replica to elect has to wait.
    const delayMs = election.decidedAtMs - detectedAtMs;
    const separateMs = delayMs < separatePhaseMsMin ? 0 : delayMs;
    phases.push(
      [detection, (detectionMs ?? 0) - beforeMs + delayMs - separateMs],
      [partitionDetectionPhases.other, separateMs],
    );
  }
  phases.push(
    [of === 'quorum' ? { ...metadataPropagation, tone: 'degraded' } : metadataPropagation, metadataMs],
    [leaderDiscoveryPhase, discoveryMs],
    [rejectedWritesPhase, refusedMs],
  );
  return withRepairWaits(phases, election.faultAtMs ?? 0, election.waits ?? []);
}

/** Lays out the phases of an outage as segments of a bar. `left` and `width` are percentages of the total duration. */
export function layOutElectionPhases({
  ms,
  phases,
}: OutageBreakdown): readonly (ElectionPhase & { left: number; width: number })[] {
  let startMs = 0;
  return phases.map((phase) => {
    const left = (startMs / ms) * 100;
    startMs += phase.ms;
    return { ...phase, left, width: (phase.ms / ms) * 100 };
  });
}
