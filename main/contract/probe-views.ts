// The result types of `highwater probe`, which tests whether a user's Kafka program loses or duplicates records under
// faults. Each trial (a `ProbeMoment`) injects one kind of fault before or after one kind of request.

import type { BrokerEngineView } from '../core/settings/broker-engine.ts';
import type { Disturbance } from './moment-kinds.ts';
import type { RequestTrace } from './request-trace-views.ts';

/** The guarantees that a program can be tested against: no lost records, no duplicates, or both. */
export const deliveryGuarantees = ['exactly-once', 'at-least-once', 'at-most-once'] as const;
export type DeliveryGuarantee = (typeof deliveryGuarantees)[number];

/** Whether a partition's leader serves the API, as opposed to a coordinator. */
export const isLeaderApi = (api: string): boolean =>
  /^(Produce|Fetch|ListOffsets|OffsetForLeaderEpoch|ShareFetch|ShareAcknowledge)$/.test(api);

/**
 * A fault to inject into the program under test, and when to inject it. For example, `api: 'Produce'` with `when:
 * 'before'` injects it before the broker handles a Produce request. With `after`, the broker has handled the request,
 * but the program has not yet received the response.
 */
export type ProbeMoment = {
  readonly disturbance: Disturbance;
  /** The Kafka API name. Faults that wait for no request are only listed under this one in reports. */
  readonly api: string;
  readonly when: 'before' | 'after';
  /** Kafka's name for the error that an `error` fault returns. If absent, a typical retriable error of the API is used. */
  readonly code?: string;
  readonly followedBy?: RecoveryFault;
  /** True if another decisive moment leaves this program in the same state, so that a pass does not need this one. */
  readonly isCovered?: boolean;
};

/** Whether the program's writes are held back before this kill, so that its saved progress can overtake them. */
export const isKillBeforeWrite = ({ disturbance, api, when }: ProbeMoment): boolean =>
  disturbance === 'kill' && api === 'Produce' && when === 'before';

/** A second fault, which hits the program's next request to `api` while it recovers from the first. */
export type RecoveryFault = {
  readonly api: string;
  /** Kafka's name for the error that the request gets. If absent, its response is lost. */
  readonly code?: string;
};

/** Behavior after a fault that breaks no delivery guarantee, but is probably a bug. */
export type ProbeWarning = {
  readonly kind:
    | 'replay'
    | 'reordered'
    | 'exit'
    | 'stall'
    | 'open-transaction'
    | 'recovery'
    | 'offset-gap'
    | 'null-record'
    | 'aborted';
  /** Completes a sentence that starts with "It", such as `wrote 11 results out of order`. */
  readonly text: string;
};

/** Summarizes the requests that the program sent to one Kafka API before any fault was injected. */
export type ApiUsageSummary = {
  readonly api: string;
  /**
   * Summarizes the resources that the program named in its first request to this API, such as partitions, a group or a
   * transactional id.
   */
  readonly subject: string;
  readonly count: number;
  /** `work` if the program under test sent this request at least once after startup, otherwise `start`. */
  readonly phase: 'start' | 'work';
};

export type RecordOutcome = {
  readonly id: string;
  /** The input topic. */
  readonly topic: string;
  readonly partition: number;
  readonly offset: number | null;
  /** The number of outputs that the program produced for this input record. */
  readonly copies: number;
  /** The number of outputs that the program produces for this record without faults. */
  readonly expected: number;
  /** The time from writing the input record to its first output, or null if there is no output. */
  readonly handledMs: number | null;
  /** Present if the program tried to write the record to a dead-letter topic, and a broker refused that write. */
  readonly refusal?: { readonly topic: string; readonly error: string };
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
   * The number of outputs found for this input record. If the record should produce several outputs, it counts as lost
   * even when only some are missing.
   */
  readonly copies: number;
  /**
   * The time from sending this record until the program under test committed an offset beyond it, or null if no such
   * commit was observed.
   */
  readonly committedAfterMs: number | null;
  readonly disturbedAfterMs: number;
};

export type ProbeFaultResult = {
  readonly moment: ProbeMoment;
  /**
   * The result of injecting one fault into the program under test:
   * - sound: the delivery guarantee held
   * - broken: the guarantee was violated, or the program stalled repeatedly
   * - not reached: the fault was not injected, usually because the program did not send the request again
   * - undecided: the test was inconclusive, and `note` gives the reason
   */
  readonly outcome: 'sound' | 'broken' | 'not reached' | 'undecided';
  /** A remark on the result. If `outcome` is `undecided`, it gives the reason. */
  readonly note?: string;
  /** Absent if there are none. A result with warnings can still be `sound`. */
  readonly warnings?: readonly ProbeWarning[];
  /** Like `warnings`, but for behavior that is harmless unless the program's environment changes. */
  readonly notes?: readonly ProbeWarning[];
  /** True if the guarantee did not hold at an advisory moment, but no loss was repeated. The outcome is still `sound`. */
  readonly isGuaranteeMissed?: boolean;
  /** The number of times that fault injection was attempted. */
  readonly attempts: number;
  readonly failedAttempts?: number;
  readonly elapsedMs: number;
  /** The number of input records sent to the program under test, summed over all attempts to inject this fault. */
  readonly records: number;
  readonly lost: number;
  /** How long after the fault the results of the `lost` records were still missing. Absent if that is unknown. */
  readonly missingAfterMs?: number;
  readonly twice: number;
  readonly outOfOrder: number;
  readonly slowestMs: number | null;
  /**
   * The longest time in which the program had input and produced no result, or 0 if none reached 500 ms. If the program stalled, that time lasted
   * until the probe restarted it. Only a rolling restart, a broker's death and a move have it, because the other faults include the probe's own waits.
   */
  readonly longestPauseMs?: number;
  /** True if the program under test stalled at least twice while this fault was being tried. */
  readonly stoodStill: boolean;
  /** Number of times that the program exited on its own. */
  readonly ended: number;
  /** The error, or else the last line, that the program had printed when it first stalled or exited. */
  readonly lastWords: string | null;
  /** The exit code and last output of the `verify` command, if it failed. */
  readonly verifyFailure?: string;
  /** The affected process's requests around the fault. Only a result that is broken or has a warning has them. */
  readonly trace?: RequestTrace;
  /** Up to 20 records that were lost or processed twice. */
  readonly examples: readonly RecordOutcome[];
  /** The history of one lost record, chosen as an example. Absent if none is known. */
  readonly story?: LostRecordHistory;
  /**
   * The id of the diagnosed cause of the failure, such as `not-idempotent`, or null if `outcome` is not `broken`.
   * Matches `ProbeFinding.cause`.
   */
  readonly cause: string | null;
};

/** Explains one bug that the probe found in the user's program, and how to fix it. */
export type ProbeFinding = {
  readonly cause: string;
  readonly title: string;
  readonly why: string;
  readonly advice: string;
  /**
   * The fault tests that demonstrate this finding, most reproducible first. Each is an index into
   * `ProbeReport.moments`. The list is empty if the program commits too early but lost no record because of that in any
   * test.
   */
  readonly moments: readonly number[];
};

/** `undecided` means that no violation was found, but the evidence is not sufficient to pass the program. */
export type ProbeOutcome = 'passed' | 'broken' | 'undecided';

export type ProbeReport = {
  /** The name of the declared service that was probed. Absent for any other program. */
  readonly service?: string;
  readonly command: readonly string[];
  readonly from: string;
  readonly to: string | null;
  readonly promise: DeliveryGuarantee;
  /** Whether results were counted by id, judged by the `verify` command, or both. Absent if that is unknown. */
  readonly judgedBy?: 'ids' | 'verify' | 'both';
  /** The program that the brokers ran. Absent if it is unknown. */
  readonly engine?: BrokerEngineView;
  /**
   * All input topics of the probe. `from` names only the first. Likewise, `outputs` lists all output topics and `to`
   * names only the first.
   */
  readonly inputs: readonly string[];
  readonly outputs: readonly string[];
  /**
   * The client software that the program reported, for example `librdkafka 2.16.0`. If it reported none, this may be a
   * guess based on its command line.
   */
  readonly clients: readonly string[];
  readonly passed: boolean;
  readonly outcome: ProbeOutcome;
  /** The reason why the test run was inconclusive. Set only if `outcome` is `undecided` and `failure` is null. */
  readonly undecided?: string;
  /**
   * The value of the `--only` option, which selects the faults whose description contains this text. Absent if the
   * option was not given.
   */
  readonly only?: string;
  /** The error that ended the run, or the reason why no fault could be injected. Null otherwise. */
  readonly failure: string | null;
  readonly startedWallMs: number;
  readonly elapsedMs: number;
  readonly conversation: readonly ApiUsageSummary[];
  readonly moments: readonly ProbeFaultResult[];
  /** The planned fault injections that were skipped because the run ended first, for example at its time limit. */
  readonly notTried: readonly ProbeMoment[];
  /** A time limit that would probably have been enough for `notTried` too. Absent if every moment was tried. */
  readonly suggestedForMs?: number;
  readonly findings: readonly ProbeFinding[];
  /** One entry for each kind of `ProbeWarning`, which is its `cause`. */
  readonly warnings: readonly ProbeFinding[];
  /** Remarks that change no exit code, even with `--strict`. */
  readonly notes: readonly ProbeFinding[];
};

/**
 * The live state of a probe started from the UI, including all results so far. A probe injects faults into a user's
 * program.
 */
export type ProbeView = {
  readonly probeId: string;
  readonly service?: string;
  readonly command: readonly string[];
  readonly from: string;
  readonly to: string | null;
  readonly promise: DeliveryGuarantee;
  readonly startedWallMs: number;
  /** Null until the cluster has started. */
  readonly progress: ProbeProgress | null;
  readonly moments: readonly ProbeFaultResult[];
  /** The program's most recent output lines. */
  readonly output: readonly string[];
  readonly isOver: boolean;
  /** Why the probe ended without a report. Null if it has a report or is still running. */
  readonly failure: string | null;
};

export type ProbeSummary = Pick<
  ProbeReport,
  'service' | 'command' | 'from' | 'to' | 'promise' | 'passed' | 'startedWallMs' | 'elapsedMs'
> & {
  readonly probeId: string;
  readonly outcome: ProbeOutcome;
  readonly hasWarnings?: boolean;
  /** The verdict in a few words. */
  readonly title: string;
  /** The report's `failure` if it has one, otherwise a short summary of its verdict. */
  readonly summary: string;
};

export type ProbeProgress = {
  readonly tried: number;
  readonly planned: number;
  /** How long the decisive moments need. It is set after the undisturbed run, and changes if they no longer fit. */
  readonly estimate?: string;
  /** Set while the program has been running for some seconds without connecting to the cluster. */
  readonly warning?: string;
  readonly text: string;
};

/** Exceeds the usual limits of a wait for a write, such as `flush(5)` and `flush(10)`. */
export const writeHoldMsMin = 12_000;

export const probeRecordLengthMax = 65_536;

/** A probe with this time limit ends after the decisive moments once the guarantee is broken. */
export const defaultProbeMs = 300_000;
