// Types for incidents, which are drills in which the user diagnoses and repairs a hidden fault. Every incident offers
// the same causes and repairs, so the choices do not give away the actual cause. The module does no I/O.

/**
 * The kind of component that a diagnosis or repair refers to in a simulated incident. `client` is any of the drill's
 * clients, such as a producer or a consumer group. `producer` is any client that writes, and `consumer` is any client
 * that reads.
 */
export type IncidentTargetKind = 'broker' | 'topic' | 'client' | 'producer' | 'consumer';

type Choice = {
  /** The text that the user sees for this cause or repair in a selection list. */
  readonly label: string;
  /**
   * A sentence template for the cause or repair, such as "The disk of {target} is slow". `{target}` is replaced with a
   * broker, topic or client.
   */
  readonly sentence: string;
  readonly at: IncidentTargetKind;
};

export const incidentCauses = {
  'broker-gone': { label: 'A broker process has exited', sentence: 'The process of {target} has exited', at: 'broker' },
  'broker-hangs': {
    label: 'A broker is hung: its process is running but not responding',
    sentence: '{target} is hung',
    at: 'broker',
  },
  'clients-cut-off': {
    label: 'Clients can’t reach a broker, but other brokers can',
    sentence: 'Clients can’t reach {target}, but other brokers can',
    at: 'broker',
  },
  'brokers-cut-off': {
    label: 'Two brokers can’t reach each other, in one or both directions',
    sentence: '{target} is cut off from another broker',
    at: 'broker',
  },
  'slow-network': {
    label: 'The network of a broker is slow',
    sentence: 'The network of {target} is slow',
    at: 'broker',
  },
  'slow-disk': { label: 'The disk of a broker is slow', sentence: 'The disk of {target} is slow', at: 'broker' },
  'full-disk': { label: 'The disk of a broker is full', sentence: 'The disk of {target} is full', at: 'broker' },
  'wrong-clock': { label: 'The clock of a broker is wrong', sentence: 'The clock of {target} is wrong', at: 'broker' },
  'topic-setting': { label: 'A topic setting was changed', sentence: 'A setting of {target} was changed', at: 'topic' },
  quota: {
    label: 'A client is throttled by a quota',
    sentence: 'Client {target} is throttled by a quota',
    at: 'client',
  },
  'hot-key': {
    label: 'Most records of a producer have the same few keys',
    sentence: 'Most records of {target} have the same few keys',
    at: 'producer',
  },
  'more-load': {
    label: 'A producer is sending far more than usual',
    sentence: 'Producer {target} is sending far more than usual',
    at: 'producer',
  },
  'consumer-hangs': {
    label: 'A consumer is hung: it stays in its group but reads nothing',
    sentence: 'A consumer of {target} is hung',
    at: 'consumer',
  },
  'slow-consumer': {
    label: 'Consumers are processing records more slowly than before',
    sentence: 'The consumers of {target} are slower than before',
    at: 'consumer',
  },
  'open-transaction': {
    label: 'An open transaction blocks read_committed consumers',
    sentence: 'An open transaction of {target} blocks read_committed consumers',
    at: 'producer',
  },
} as const satisfies Readonly<Record<string, Choice>>;
export type IncidentCauseKind = keyof typeof incidentCauses;

/** The recommended fix for each cause. */
export const incidentRemedies: Readonly<Record<IncidentCauseKind, string>> = {
  'broker-gone': 'Start the broker again, from its menu or as a repair.',
  'broker-hangs': 'Restart the broker.',
  'clients-cut-off': 'Request a repair of that broker’s network.',
  'brokers-cut-off': 'Request a repair of either broker’s network.',
  'slow-network': 'Request a repair of that broker’s network.',
  'slow-disk': 'Request a new disk for that broker.',
  'full-disk': 'Request a larger disk for that broker, then start it.',
  'wrong-clock': 'Request a correction of that broker’s clock.',
  'topic-setting': 'Restore the setting on the topic’s Configs tab or with kafka-configs.sh.',
  quota: 'Remove the quota on the Access screen (Quotas) or with kafka-configs.sh.',
  'hot-key': 'Roll the producer back to the release that spread its keys.',
  'more-load': 'Roll the producer back to its previous release.',
  'consumer-hangs': 'Restart the processes of that client.',
  'slow-consumer': 'Roll the consumers back to their previous release.',
  'open-transaction':
    'Restart the processes of that client. Fencing it under Activity → Transactions frees the consumers, but leaves it hung.',
};
export const incidentCauseKinds = Object.keys(incidentCauses) as readonly IncidentCauseKind[];

/**
 * The repairs that the user can request during an incident. They act on machines and processes, not through Kafka's
 * APIs.
 */
export const incidentRepairs = {
  'restart-broker': {
    label: 'Restart a broker, or start one that is down',
    sentence: 'Restart {target}',
    at: 'broker',
  },
  network: { label: 'Repair the network of a broker', sentence: 'Repair the network of {target}', at: 'broker' },
  disk: {
    label: 'Replace the disk of a broker with a larger, faster one',
    sentence: 'Replace the disk of {target}',
    at: 'broker',
  },
  clock: { label: 'Correct the clock of a broker', sentence: 'Correct the clock of {target}', at: 'broker' },
  'restart-client': {
    label: 'Restart the processes of a client',
    sentence: 'Restart the processes of {target}',
    at: 'client',
  },
  'roll-back-client': {
    label: 'Roll a client back to its previous release',
    sentence: 'Roll {target} back to its previous release',
    at: 'client',
  },
  'add-consumer': { label: 'Add a consumer to a group', sentence: 'Add a consumer to {target}', at: 'consumer' },
} as const satisfies Readonly<Record<string, Choice>>;
export type RepairKind = keyof typeof incidentRepairs;
export const repairKinds = Object.keys(incidentRepairs) as readonly RepairKind[];

/** The possible targets of the user's diagnosis or repair: broker ids (such as `2`), topic names and client names. */
export type IncidentTargets = Readonly<Record<IncidentTargetKind, readonly string[]>>;

export type Diagnosis = { readonly atMs: number; readonly cause: IncidentCauseKind; readonly place: string };
export type RepairAttempt = {
  readonly atMs: number;
  readonly repair: RepairKind;
  readonly place: string;
  /** Why the repair could not be performed. Null if it was performed, whether or not it helped. */
  readonly refusal: string | null;
};

/**
 * The diagnoses and repairs that the user has made so far during an incident. Whether they were right is revealed only
 * when the incident ends.
 */
export type OnCallView = {
  readonly level: 'first' | 'basic' | 'advanced';
  readonly places: IncidentTargets;
  readonly noticedAtMs: number | null;
  /**
   * The user's guesses at the cause of the incident, in order. The last one decides whether the cause counts as found.
   */
  readonly diagnoses: readonly Diagnosis[];
  readonly repairs: readonly RepairAttempt[];
  readonly isClosed: boolean;
  /** Absent until the clients show a symptom. `hint` names the screens on which the cause can be found. */
  readonly alert?: { readonly text: string; readonly hint: string | null; readonly hasCleared: boolean };
};

/** A change that the learner made. `atMs` is null if it is known only from the cluster's final state. */
export type ClusterChange = { readonly atMs: number | null; readonly text: string };

export const causeUnknownText = 'The quota could not be read, so it is unknown whether the cause has been removed.';

/** The state in which the learner left the cluster, in sentences. */
export type IncidentFinalState = {
  /** The things that are still broken, or that could not be checked. */
  readonly leftovers: readonly string[];
  /** The ways in which the records are less safe than at the start. */
  readonly risks: readonly string[];
  readonly changes: readonly ClusterChange[];
};

/** A symptom of the incident, with the screen, metric and command in which it can be seen. */
export type IncidentSymptom = {
  /** When the symptom first became visible, or null if it never did. */
  readonly atMs: number | null;
  readonly sees: string;
  readonly screen: string;
  readonly metric: string | null;
  readonly command: string | null;
};

/**
 * The final report of a drill with a hidden fault (an incident). All times are measured from the start of the drill.
 */
export type IncidentReport = {
  readonly cause: IncidentCauseKind;
  /**
   * The faulty brokers, topics or clients. The user's diagnosis needs to name only one of them, such as either broker
   * of a broken link.
   */
  readonly at: readonly string[];
  readonly why: string;
  readonly cure: string;
  readonly brokeAtMs: number | null;
  /** When the fault first affected the clients, or null if it never did. */
  readonly feltAtMs: number | null;
  readonly wellAtMs: number | null;
  readonly signals: readonly IncidentSymptom[];
  /** Absent if a script handled the incident, if it was stopped, or if this is unknown. */
  readonly finalState?: IncidentFinalState;
  /** The user's diagnoses and repairs, or null if a script handled the incident instead of a user. */
  readonly onCall:
    | (Omit<OnCallView, 'level' | 'places' | 'isClosed' | 'alert'> & {
        /**
         * When the user settled on the correct diagnosis, with no wrong one after it. Null if there was no diagnosis or
         * the last one was wrong.
         */
        readonly diagnosedAtMs: number | null;
      })
    | null;
};

const targetPrefixes: Readonly<Record<IncidentTargetKind, string>> = {
  broker: 'broker ',
  topic: 'topic ',
  client: '',
  producer: '',
  consumer: '',
};

/**
 * Describes an incident's cause or repair for specific brokers, topics or clients, for example `The disk of broker 2 is
 * slow`.
 */
export function formatCauseOrRepair({ sentence, at }: Choice, targets: readonly string[]): string {
  const text = sentence.replace('{target}', () => targets.map((target) => targetPrefixes[at] + target).join(' or '));
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/**
 * Whether the clients recovered from the injected fault or were never affected by it. False if the fault was never
 * injected, so that such a run does not count as fixed.
 */
export function areClientsHealthy({ brokeAtMs, feltAtMs, wellAtMs }: IncidentReport): boolean {
  return brokeAtMs !== null && (wellAtMs !== null || feltAtMs === null);
}

/** An incident is `mitigated` if its clients recovered although something is still broken, and `unchecked` if that is unknown. */
export type IncidentResolution = 'fixed' | 'mitigated' | 'unchecked' | 'unsafe' | 'unresolved';

export function resolutionOf(report: IncidentReport): IncidentResolution {
  const { risks = [], leftovers = [] } = report.finalState ?? {};
  if (risks.length > 0) return 'unsafe';
  if (!areClientsHealthy(report)) return 'unresolved';
  if (leftovers.length === 0) return 'fixed';
  // Without a symptom so far, healthy clients may only mean that the exercise was closed early.
  if (report.feltAtMs === null) return 'unresolved';
  return leftovers.every((each) => each === causeUnknownText) ? 'unchecked' : 'mitigated';
}

const outcomeLabels: Readonly<Record<IncidentResolution, { readonly found: string; readonly missed: string }>> = {
  fixed: { found: 'Found and fixed', missed: 'Fixed, cause not found' },
  mitigated: { found: 'Found and mitigated', missed: 'Mitigated, cause not found' },
  unchecked: { found: 'Found, fix not checked', missed: 'Fix not checked, cause not found' },
  unsafe: { found: 'Found, but made unsafe', missed: 'Made unsafe, cause not found' },
  unresolved: { found: 'Found, not fixed', missed: 'Neither found nor fixed' },
};

/** Summarizes whether the cause was found and whether the incident was fixed. */
export function describeIncidentOutcome(report: IncidentReport): string {
  const resolution = resolutionOf(report);
  if (report.onCall === null) return resolution === 'fixed' ? 'Fixed by the drill’s scripted steps' : 'Not fixed';
  return outcomeLabels[resolution][report.onCall.diagnosedAtMs === null ? 'missed' : 'found'];
}

/** The id of an exercise's run begins with this instead of the drill's name, which would reveal the cause. */
export const incidentRunIdPrefix = 'incident-';
