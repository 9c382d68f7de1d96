// Types for incidents: possible causes and repairs, the state shown to the user on call, and the final report. Every
// incident offers the same causes and repairs, so the lists reveal nothing. Pure.

/** The kind of component that a cause or repair applies to. `client` is one of the incident's own clients. */
export type IncidentTargetKind = 'broker' | 'topic' | 'client';

type Choice = { readonly say: string; readonly at: IncidentTargetKind };

export const causes = {
  'broker-gone': { say: 'The process of a broker has ended', at: 'broker' },
  'broker-hangs': { say: 'A broker hangs: its process runs but does nothing', at: 'broker' },
  'clients-cut-off': { say: 'Clients can’t reach a broker, but other brokers can', at: 'broker' },
  'brokers-cut-off': { say: 'Two brokers can’t reach each other, in one or both directions', at: 'broker' },
  'slow-network': { say: 'The network of a broker is slow', at: 'broker' },
  'slow-disk': { say: 'The disk of a broker is slow', at: 'broker' },
  'full-disk': { say: 'The disk of a broker is full', at: 'broker' },
  'wrong-clock': { say: 'The clock of a broker is wrong', at: 'broker' },
  'topic-setting': { say: 'Somebody changed a setting of a topic', at: 'topic' },
  quota: { say: 'A client is throttled by a quota', at: 'client' },
  'hot-key': { say: 'Most records of a producer have the same few keys', at: 'client' },
  'more-load': { say: 'A producer sends far more than usual', at: 'client' },
  'consumer-hangs': { say: 'A consumer hangs: it stays in its group but reads nothing', at: 'client' },
  'slow-consumer': { say: 'Consumers process records more slowly than before', at: 'client' },
  'open-transaction': { say: 'An open transaction blocks read_committed consumers', at: 'client' },
} as const satisfies Readonly<Record<string, Choice>>;
export type CauseKind = keyof typeof causes;

/** The recommended fix for each cause. */
export const remedies: Readonly<Record<CauseKind, string>> = {
  'broker-gone': 'Start the broker again, from its menu or as a repair.',
  'broker-hangs': 'Restart the broker.',
  'clients-cut-off': 'Ask for a repair of that broker’s network.',
  'brokers-cut-off': 'Ask for a repair of the network of either broker.',
  'slow-network': 'Ask for a repair of that broker’s network.',
  'slow-disk': 'Ask for a new disk for that broker.',
  'full-disk': 'Ask for a larger disk for that broker, then start it.',
  'wrong-clock': 'Ask for that broker’s clock to be corrected.',
  'topic-setting': 'Set it back, on the topic’s Configs tab or with kafka-configs.sh.',
  quota: 'Remove the quota on the Access screen (Quotas) or with kafka-configs.sh.',
  'hot-key': 'Roll the producer back to the release that spread its keys.',
  'more-load': 'Roll the producer back to its last release.',
  'consumer-hangs': 'Restart the processes of that client.',
  'slow-consumer': 'Roll the consumers back to their last release.',
  'open-transaction': 'Restart the processes of that client, or fence it on Producers under Transactions.',
};
export const causeKinds = Object.keys(causes) as readonly CauseKind[];

/** Repairs outside Kafka that the user on call can request. */
export const repairs = {
  'restart-broker': { say: 'Restart a broker, or start one that is down', at: 'broker' },
  network: { say: 'Repair the network of a broker', at: 'broker' },
  disk: { say: 'Replace the disk of a broker with a larger, faster one', at: 'broker' },
  clock: { say: 'Correct the clock of a broker', at: 'broker' },
  'restart-client': { say: 'Restart the processes of a client', at: 'client' },
  'roll-back-client': { say: 'Roll a client back to its last release', at: 'client' },
} as const satisfies Readonly<Record<string, Choice>>;
export type RepairKind = keyof typeof repairs;
export const repairKinds = Object.keys(repairs) as readonly RepairKind[];

/** The selectable targets of each kind: broker ids (such as `2`), topic names and client names. */
export type IncidentTargets = Readonly<Record<IncidentTargetKind, readonly string[]>>;

export type Diagnosis = { readonly atMs: number; readonly cause: CauseKind; readonly place: string };
export type RepairAttempt = {
  readonly atMs: number;
  readonly repair: RepairKind;
  readonly place: string;
  /** Why the repair could not be performed. Null if it was performed, whether or not it helped. */
  readonly refusal: string | null;
};

/** The diagnoses and repairs of the user on call so far. Their correctness is revealed only at the end. */
export type OnCallView = {
  readonly level: 'first' | 'basic' | 'advanced';
  readonly places: IncidentTargets;
  readonly noticedAtMs: number | null;
  /** Only the last diagnosis is graded. */
  readonly diagnoses: readonly Diagnosis[];
  readonly repairs: readonly RepairAttempt[];
  readonly isClosed: boolean;
};

/** A symptom of the incident, and the screen, metric and command that showed it. */
export type SignalReport = {
  /** When the symptom first became visible, or null if it never did. */
  readonly atMs: number | null;
  readonly sees: string;
  readonly screen: string;
  readonly metric: string | null;
  readonly command: string | null;
};

/** The final report of an incident. All times are measured from the start of the run. */
export type IncidentReport = {
  readonly cause: CauseKind;
  /** The targets accepted as correct. There can be several, because a broken link has two ends. */
  readonly at: readonly string[];
  readonly why: string;
  readonly cure: string;
  readonly brokeAtMs: number | null;
  /** When clients were first affected and when they finally recovered, according to their own records. */
  readonly feltAtMs: number | null;
  readonly wellAtMs: number | null;
  readonly signals: readonly SignalReport[];
  /** Null if no user was on call and the drill file's own steps applied the fix. */
  readonly onCall:
    | (Omit<OnCallView, 'level' | 'places' | 'isClosed'> & {
        /** When the final diagnosis was given, or null if it was not correct. */
        readonly diagnosedAtMs: number | null;
      })
    | null;
};

const placeWords: Readonly<Record<IncidentTargetKind, string>> = { broker: 'broker ', topic: 'topic ', client: '' };

/** Formats a cause or repair with its targets, for example `The disk of a broker is slow: broker 2`. */
export function choiceText({ say, at }: Choice, places: readonly string[]): string {
  return `${say}: ${places.map((place) => placeWords[at] + place).join(' or ')}`;
}

/** Whether the fault occurred and the clients either recovered or were never affected. */
export function areClientsHealthy({ brokeAtMs, feltAtMs, wellAtMs }: IncidentReport): boolean {
  return brokeAtMs !== null && (wellAtMs !== null || feltAtMs === null);
}

/** Summarizes whether the cause was found and whether the incident was fixed. */
export function outcomeText(report: IncidentReport): string {
  const { onCall } = report;
  const isFixed = areClientsHealthy(report);
  if (onCall === null) return isFixed ? 'Fixed by its own steps' : 'Not fixed';
  if (onCall.diagnosedAtMs !== null) return isFixed ? 'Found and fixed' : 'Found, not fixed';
  return isFixed ? 'Fixed, cause not found' : 'Neither found nor fixed';
}
