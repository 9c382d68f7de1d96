// Reconstructs client outages, from the first error on a partition to the next acknowledgement. If a leader election
// ended an outage, the two are linked.

import type { ClientTimelineEvent, ElectionRecord } from '../../contract/drill-views.ts';

export type ClientObservedOutage = {
  readonly client: string;
  /** The partition's name, such as `orders-0`. */
  readonly partition: string;
  readonly errorAtMs: number;
  /** The text of the first error. */
  readonly error: string;
  /** The number of errors during the outage. `refreshes` counts the metadata responses. */
  readonly errors: number;
  readonly refreshes: number;
  /** The time at which the client learned of a new leader from metadata, or null if it never did. */
  readonly leaderAtMs: number | null;
  readonly leaderText: string;
  /** The period from the first to the last NOT_ENOUGH_REPLICAS error, or null if there was none. */
  readonly refused: { readonly fromMs: number; readonly toMs: number } | null;
  /** The time of the acknowledgement that ended the outage, or null if the client never recovered. */
  readonly recoveredAtMs: number | null;
  /**
   * The partition's last election during the outage or in the `electionLookbackMs` before it, or null if none appears
   * to be related to the outage.
   */
  readonly election: ElectionRecord | null;
};

export type OutagePhase = {
  readonly name: 'unnoticed' | 'deciding' | 'learning' | 'unanswered' | 'refused' | 'writing';
  readonly fromMs: number;
  readonly toMs: number;
};

export const outagePhaseLabels: Readonly<Record<OutagePhase['name'], string>> = {
  unnoticed: 'not noticed by the client',
  deciding: 'no new leader elected',
  learning: 'new leader not yet known to the client',
  unanswered: 'no response in time',
  refused: 'rejected by the leader with NOT_ENOUGH_REPLICAS',
  writing: 'until acknowledged',
};

/** How far back from the start of an outage to search for a related election. */
const electionLookbackMs = 60_000;

export function reconstructOutages(
  marks: readonly ClientTimelineEvent[],
  elections: readonly ElectionRecord[],
): readonly ClientObservedOutage[] {
  const open = new Map<string, ClientTimelineEvent[]>();
  const lastRecoveryMs = new Map<string, number>();
  const outages: ClientObservedOutage[] = [];
  for (const mark of marks.toSorted((a, b) => a.atMs - b.atMs)) {
    if (mark.partition === undefined) continue;
    const key = `${mark.client} ${mark.partition}`;
    const known = open.get(key);
    if (known === undefined && mark.kind !== 'error' && mark.kind !== 'failed') continue;
    const outageMarks = [...(known ?? []), mark];
    if (mark.kind === 'recovered') {
      open.delete(key);
      outages.push(outageOf(outageMarks, elections, lastRecoveryMs.get(key)));
      lastRecoveryMs.set(key, mark.atMs);
    } else open.set(key, outageMarks);
  }
  for (const [key, outageMarks] of open) outages.push(outageOf(outageMarks, elections, lastRecoveryMs.get(key)));
  return outages.sort((a, b) => a.errorAtMs - b.errorAtMs);
}

/**
 * Whether a client's event reports an error whose name starts with `name`. The client may have retried after the error,
 * or given up.
 */
export function reportsKafkaError({ error }: Pick<ClientTimelineEvent, 'error'>, name: string): boolean {
  return error?.startsWith(name) === true;
}

/** `previousRecoveryMs` is the end of the same client's previous outage on this partition, if it had one. */
function outageOf(
  marks: readonly ClientTimelineEvent[],
  elections: readonly ElectionRecord[],
  previousRecoveryMs = -Infinity,
): ClientObservedOutage {
  const [first] = marks;
  const last = marks.at(-1);
  const leader = marks.find(({ kind }) => kind === 'leader');
  const refusals = marks.filter((mark) => reportsKafkaError(mark, 'NOT_ENOUGH_REPLICAS'));
  const total = (kinds: readonly ClientTimelineEvent['kind'][]): number =>
    marks.filter(({ kind }) => kinds.includes(kind)).reduce((sum, { count }) => sum + count, 0);
  const errorAtMs = first?.atMs ?? 0;
  const recoveredAtMs = last?.kind === 'recovered' ? last.atMs : null;
  const partition = first?.partition ?? '';
  // Ignore elections from before the client's previous recovery. If the client learned of a new leader during this
  // outage, keep them: the acknowledgement that marked that recovery may have come from the old leader.
  const candidates = elections.filter(({ decidedAtMs }) => leader !== undefined || decidedAtMs > previousRecoveryMs);
  return {
    client: first?.client ?? '',
    partition,
    errorAtMs,
    error: first?.text ?? '',
    errors: total(['error', 'failed']),
    refreshes: total(['refresh', 'leader']),
    leaderAtMs: leader?.atMs ?? null,
    leaderText: leader?.text ?? '',
    refused:
      refusals[0] === undefined
        ? null
        : { fromMs: refusals[0].atMs, toMs: Math.max(...refusals.map(({ untilMs }) => untilMs)) },
    recoveredAtMs,
    election: electionOf(partition, errorAtMs, recoveredAtMs, candidates),
  };
}

/**
 * Returns the partition's last election before the outage ended, or null if there is none. The outage lasted from
 * `errorAtMs` to `recoveredAtMs`. Elections more than `electionLookbackMs` before the outage are ignored. So are
 * elections triggered by a fault that old.
 */
function electionOf(
  partition: string,
  errorAtMs: number,
  recoveredAtMs: number | null,
  elections: readonly ElectionRecord[],
): ElectionRecord | null {
  return (
    elections.findLast(
      ({ of, decidedAtMs, faultAtMs }) =>
        of === partition &&
        decidedAtMs <= (recoveredAtMs ?? Infinity) &&
        decidedAtMs >= errorAtMs - electionLookbackMs &&
        // Ignore an election if its fault occurred long before the outage.
        (faultAtMs ?? decidedAtMs) >= errorAtMs - electionLookbackMs,
    ) ?? null
  );
}

/**
 * Splits an outage into its non-empty phases, from the fault (if known) to the recovery. `endMs` is the end if the
 * client never recovered.
 */
export function splitOutageIntoPhases(outage: ClientObservedOutage, endMs: number): readonly OutagePhase[] {
  const { errorAtMs, election, leaderAtMs, refused, recoveredAtMs } = outage;
  const end = recoveredAtMs ?? endMs;
  const begin = Math.min(election?.faultAtMs ?? errorAtMs, errorAtMs);
  const decided = Math.min(Math.max(election?.decidedAtMs ?? errorAtMs, errorAtMs), end);
  const known = Math.min(Math.max(leaderAtMs ?? decided, decided), end);
  const refusedFrom = refused === null ? known : Math.min(Math.max(refused.fromMs, decided), end);
  const refusedTo = refused === null ? known : Math.min(Math.max(refused.toMs, refusedFrom), end);
  const phases: OutagePhase[] = [
    { name: 'unnoticed', fromMs: begin, toMs: errorAtMs },
    { name: 'deciding', fromMs: errorAtMs, toMs: decided },
    // `learning` is the time that the client takes to discover a new leader. If there is no sign of a leader change,
    // the same interval is labeled `unanswered`.
    { name: election === null && leaderAtMs === null ? 'unanswered' : 'learning', fromMs: decided, toMs: refusedFrom },
    // Only the leader returns NOT_ENOUGH_REPLICAS, so the first such error proves that the client has found the leader.
    // The `refused` phase starts there, even if the client reports the new leader later.
    { name: 'refused', fromMs: refusedFrom, toMs: refusedTo },
    { name: 'writing', fromMs: refusedTo, toMs: end },
  ];
  return phases.filter(({ fromMs, toMs }) => toMs > fromMs);
}

/** Returns the most recent outage that contains `atMs`, or null. */
export function findOutageAt(outages: readonly ClientObservedOutage[], atMs: number): ClientObservedOutage | null {
  return (
    outages.findLast(({ errorAtMs, recoveredAtMs }) => errorAtMs <= atMs && atMs <= (recoveredAtMs ?? Infinity)) ?? null
  );
}

export function totalPhaseDurationMs(phases: readonly OutagePhase[]): number {
  return (phases.at(-1)?.toMs ?? 0) - (phases[0]?.fromMs ?? 0);
}
