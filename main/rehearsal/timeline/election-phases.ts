// Breaks the duration of an election down into phases.

import type { DrillVerdict, ElectionRecord, ElectionTrigger } from '../../contract/drill-views.ts';

export type ElectionPhase = {
  readonly name: string;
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
  name: 'earlier',
  meaning: 'records were already waiting before the fault that led to the election',
  setting: null,
};
const controllerDetectionPhase: PhaseDescription = {
  tone: 'lost',
  name: 'noticed',
  meaning: 'until a voter detected the loss of the active controller',
  setting: 'controller.quorum.fetch.timeout.ms',
};
const resignationPhase: PhaseDescription = {
  tone: 'degraded',
  name: 'resigned',
  meaning: 'until a voter learned that the active controller had resigned',
  setting: null,
};
const votePhase: PhaseDescription = {
  tone: 'lost',
  name: 'vote',
  meaning: 'until a new active controller was elected',
  setting: 'controller.quorum.election.timeout.ms',
};
const partitionDetectionPhases: Record<ElectionTrigger, PhaseDescription> = {
  sessionTimeout: {
    tone: 'lost',
    name: 'noticed',
    meaning: 'until the broker’s session expired',
    setting: 'broker.session.timeout.ms',
  },
  controlledShutdown: {
    tone: 'degraded',
    name: 'shutdown',
    meaning: 'until the controller began the broker’s controlled shutdown',
    setting: null,
  },
  logDirectoryFailure: {
    tone: 'lost',
    name: 'disk',
    meaning: 'until the broker detected that its log directory had failed',
    setting: null,
  },
  other: { tone: 'lost', name: 'election', meaning: 'until the controller reacted', setting: null },
};
const metadataPropagation: PhaseDescription = {
  tone: 'lost',
  name: 'metadata',
  meaning: 'until the new leader applied the controller’s decision',
  setting: null,
};
const leaderDiscoveryPhase: PhaseDescription = {
  tone: 'degraded',
  name: 'clients',
  meaning: 'until a producer had found the new leader',
  setting: 'retry.backoff.ms',
};
const rejectedWritesPhase: PhaseDescription = {
  tone: 'lost',
  name: 'refused',
  meaning: 'the new leader rejected writes: too few replicas were in sync',
  setting: 'min.insync.replicas',
};

const backlogPhase: PhaseDescription = {
  tone: 'degraded',
  name: 'backlog',
  meaning: 'until the backlog of waiting records was acknowledged',
  setting: null,
};

/** A write outage or an election, split into phases. */
export type OutageBreakdown = {
  readonly title: string;
  readonly ms: number;
  readonly phases: readonly ElectionPhase[];
};

type ElectionsAndGaps = Pick<DrillVerdict, 'elections' | 'gaps'>;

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

/**
 * Splits the longest write outage into phases. If that outage cannot be matched to an election, splits the slowest
 * election into phases instead. Returns null if there is no election to describe.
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
      ...phasesOf(ended, verdict),
      ...(backlogMs < 0.5 ? [] : [{ ...backlogPhase, ms: backlogMs }]),
    ];
    const outage = outageOf(`The longest wait, for writes to ${ended.of}`, phases);
    // Report at least the wait that the producer measured, to match the value shown elsewhere. The sum of the phases
    // (`outage.ms`) can be slightly lower.
    return outage && { ...outage, ms: Math.max(outage.ms, wait.toMs - wait.fromMs) };
  }
  const longest = longestElection(verdict);
  if (longest === null) return null;
  const end =
    longest.of === 'quorum' ? 'a new active controller' : `the first write at the new leader of ${longest.of}`;
  return outageOf(`From the fault to ${end}`, phasesOf(longest, verdict));
}

function outageOf(title: string, phases: readonly ElectionPhase[]): OutageBreakdown | null {
  return phases.length === 0 ? null : { title, ms: phases.reduce((sum, { ms }) => sum + ms, 0), phases };
}

function longestElection({ elections }: Pick<DrillVerdict, 'elections'>): ElectionRecord | null {
  const waited = elections.filter(({ totalMs }) => totalMs !== null);
  return waited.toSorted((a, b) => (b.totalMs ?? 0) - (a.totalMs ?? 0))[0] ?? null;
}

function quorumDetectionPhaseOf({ isAfterResignation }: ElectionRecord): PhaseDescription {
  return isAfterResignation === true ? resignationPhase : controllerDetectionPhase;
}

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
    const before = elections.find(
      (each) =>
        each.of === 'quorum' && each.faultAtMs === election.faultAtMs && each.decidedAtMs <= election.decidedAtMs,
    );
    const beforeMs = (before?.detectionMs ?? 0) + (before?.voteMs ?? 0);
    if (before !== undefined)
      phases.push([quorumDetectionPhaseOf(before), before.detectionMs], [votePhase, before.voteMs]);
    const detection = partitionDetectionPhases[trigger];
    const isNameTaken = before !== undefined && detection.name === controllerDetectionPhase.name;
    phases.push([isNameTaken ? { ...detection, name: 'session' } : detection, (detectionMs ?? 0) - beforeMs]);
  }
  phases.push(
    [of === 'quorum' ? { ...metadataPropagation, tone: 'degraded' } : metadataPropagation, metadataMs],
    [leaderDiscoveryPhase, discoveryMs],
    [rejectedWritesPhase, refusedMs],
  );
  return phases.flatMap(([words, ms]) => (ms === null || ms < 0.5 ? [] : [{ ...words, ms }]));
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
