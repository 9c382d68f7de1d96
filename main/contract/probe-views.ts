// The result types of `highwater probe`, which tests whether a user's Kafka program loses or duplicates records under
// faults. Each trial (a `ProbeMoment`) injects one kind of fault before or after one kind of request.

/** The guarantees that a program can be tested against: no lost records, no duplicates, or both. */
export const deliveryGuarantees = ['exactly-once', 'at-least-once', 'at-most-once'] as const;
export type DeliveryGuarantee = (typeof deliveryGuarantees)[number];

/** The faults that `highwater probe` can inject while it tests a user's Kafka program. */
export const probeFaultKinds = [
  'kill',
  'drop',
  'late',
  'refuse',
  'broker',
  'freeze',
  'join',
  'term',
  'poison',
  'unreplicated',
  'error',
  'fatal',
] as const;
export type Disturbance = (typeof probeFaultKinds)[number];

/**
 * One trial of a probe: a fault injected at one kind of request. With `before`, the fault is injected before the broker
 * receives the request. With `after`, it is injected before the program receives the response.
 */
export type ProbeMoment = {
  readonly disturbance: Disturbance;
  /** The Kafka API name. */
  readonly api: string;
  readonly when: 'before' | 'after';
};

/** Summarizes the requests that the program sent to one Kafka API before any fault was injected. */
export type ApiUsageSummary = {
  readonly api: string;
  /** The partitions, group or topics named in the program's first request to this API. */
  readonly subject: string;
  readonly count: number;
  /** `start` if the request is sent only at startup, `work` if it recurs while records are processed. */
  readonly phase: 'start' | 'work';
};

export type RecordOutcome = {
  readonly id: string;
  /** The input topic. Absent in older reports. */
  readonly topic?: string;
  readonly partition: number;
  readonly offset: number | null;
  /** The number of outputs that the program produced for this input record. */
  readonly copies: number;
  /**
   * The number of outputs that the program produces for this record without faults. If absent (in older reports), it is
   * 1.
   */
  readonly expected?: number;
  /** The time from writing the input record to its first output, or null if there is no output. */
  readonly handledMs: number | null;
};

/** The history of one lost record. Times are counted from the moment at which the record was sent. */
export type LostRecordHistory = {
  readonly id: string;
  /**
   * The name of the input topic, or an empty string if a user-supplied `send` command delivered the record to the
   * program under test.
   */
  readonly topic: string;
  readonly partition: number;
  readonly offset: number | null;
  /**
   * The number of outputs that the program under test produced for this lost record. It can be above 0, because a
   * record with only some of its outputs counts as lost.
   */
  readonly copies: number;
  /**
   * The time from sending this record until the program under test committed an offset beyond it, or null if no such
   * commit was observed.
   */
  readonly committedAfterMs: number | null;
  readonly disturbedAfterMs: number;
};

export type ProbeMomentResult = {
  readonly moment: ProbeMoment;
  /**
   * The result of injecting one fault into the program under test:
   * - sound: the delivery guarantee held
   * - broken: the guarantee was violated, or the program stalled repeatedly
   * - not reached: the request that triggers the fault was never sent
   * - undecided: there is no evidence either way, and `note` gives the reason
   */
  readonly outcome: 'sound' | 'broken' | 'not reached' | 'undecided';
  /** A remark on the result. If `outcome` is `undecided`, it gives the reason. */
  readonly note?: string;
  /** The number of times that the fault was tried. Absent in older reports. */
  readonly attempts?: number;
  readonly failedAttempts?: number;
  readonly elapsedMs: number;
  /** Number of records written during this trial. */
  readonly records: number;
  readonly lost: number;
  readonly twice: number;
  readonly outOfOrder: number;
  readonly slowestMs: number | null;
  /** True if the program under test stalled at least twice while this fault was being tried. */
  readonly stoodStill: boolean;
  /** Number of times that the program exited on its own. */
  readonly ended: number;
  /** The last line that the program printed before it stalled, or null if there is none. */
  readonly lastWords: string | null;
  /** Up to 20 records that were lost or processed twice. */
  readonly examples: readonly RecordOutcome[];
  /**
   * The history of one lost record, chosen as an example. Absent if no record was lost. Older reports never have it.
   */
  readonly story?: LostRecordHistory;
  /** The `cause` of the ProbeFinding that explains this result, or null if there is none. */
  readonly cause: string | null;
};

/** Explains why the user's program failed a fault-injection test, and how to fix it. */
export type ProbeFinding = {
  readonly cause: string;
  readonly title: string;
  readonly why: string;
  readonly advice: string;
  /**
   * Indexes into `ProbeReport.moments` of the results that demonstrate this finding. The clearest example comes first.
   */
  readonly moments: readonly number[];
};

/** `undecided` means that no violation was found, but the evidence is not sufficient to pass the program. */
export type ProbeOutcome = 'passed' | 'broken' | 'undecided';

export type ProbeReport = {
  readonly command: readonly string[];
  readonly from: string;
  readonly to: string | null;
  readonly promise: DeliveryGuarantee;
  /** All input and output topics. `from` and `to` hold only the first of each. Absent in older reports. */
  readonly inputs?: readonly string[];
  readonly outputs?: readonly string[];
  /** The client software that the program reported, for example `kafkajs 2.2.4`. */
  readonly clients: readonly string[];
  readonly passed: boolean;
  /** Absent in older reports. Use `probeOutcome()`, which handles those too. */
  readonly outcome?: ProbeOutcome;
  /** Why a probe that ran without an error could not reach a verdict. */
  readonly undecided?: string;
  /**
   * The value of the `--only` option, which selects by name the faults to inject. Absent if the option was not given.
   */
  readonly only?: string;
  /** Why the probe could not start or finish, or null if it finished. */
  readonly failure: string | null;
  readonly startedWallMs: number;
  readonly elapsedMs: number;
  readonly conversation: readonly ApiUsageSummary[];
  readonly moments: readonly ProbeMomentResult[];
  /** The trials that were not run because the probe ended first, for example at its time limit. */
  readonly notTried: readonly ProbeMoment[];
  readonly findings: readonly ProbeFinding[];
};

/**
 * The live state of a `highwater probe` run, which injects faults into a user's program. Includes all results so far.
 */
export type ProbeView = {
  readonly probeId: string;
  readonly command: readonly string[];
  readonly from: string;
  readonly to: string | null;
  readonly promise: DeliveryGuarantee;
  readonly startedWallMs: number;
  /** Null until the cluster has started. */
  readonly progress: ProbeProgress | null;
  readonly moments: readonly ProbeMomentResult[];
  /** The program's most recent output lines. */
  readonly output: readonly string[];
  readonly isOver: boolean;
  /** Why the probe ended without a report. Null if it has a report or is still running. */
  readonly failure: string | null;
};

export type ProbeSummary = Pick<
  ProbeReport,
  'command' | 'from' | 'to' | 'promise' | 'passed' | 'startedWallMs' | 'elapsedMs'
> & {
  readonly probeId: string;
  readonly outcome: ProbeOutcome;
  /** A one-sentence summary. */
  readonly summary: string;
};

export type ProbeProgress = {
  readonly tried: number;
  readonly planned: number;
  readonly text: string;
};
