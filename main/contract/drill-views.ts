// Types for drills (scripted failure scenarios) and their saved runs, shared by the engine and the renderer. Every
// `atMs` is measured from the start of the run on the machine's monotonic clock.

import type { Claim } from './claims.ts';
import type { ClientOutage, DrillCauses } from './drill-causes.ts';
import type { DrillDiagram } from './drill-diagram.ts';
import type { JournalEvent } from '../core/journal.ts';
import type { ElectionRecord, Episode, UserImpact } from './episode-views.ts';
import type { IncidentReport, OnCallView } from './incident-views.ts';
import type { OutageRehearsalResult } from './rehearsal-result.ts';
import type { ClusterDelta, ClusterView, ProducerView } from './views.ts';
import type { WatchResult } from './watch-views.ts';
import type { GroupReading } from './reading-views.ts';
import type { RunBarPart, RunTone } from './run-bar.ts';
import type { Ownership } from './ownership.ts';
import type { DrillStepRecord, StepFindings } from './drill-steps.ts';

export type { ClientOutage, ProducerWait, SuspectedFailures } from './drill-causes.ts';
export type { ElectionRecord } from './episode-views.ts';

/** A drill, as listed on the Drills screen. */
export type DrillSummary = {
  readonly name: string;
  readonly title: string;
  /** The question that the drill answers. */
  readonly question: string;
  readonly diagram: DrillDiagram;
  readonly teaches: string;
  /** Describes the failure scenario without revealing the answers to `questions`. Null if the file has no such text. */
  readonly situation: string | null;
  readonly story: string;
  /** The address of the published outage that the drill stages, and the parts of it that the drill leaves out. */
  readonly outage?: { readonly source: string; readonly leavesOut: string };
  readonly level: 'first' | 'basic' | 'advanced';
  readonly tags: readonly string[];
  readonly brokers: number;
  /** The drill file's text, for the editor. */
  readonly source: string;
  readonly steps: readonly string[];
  /** Sentences about the steps that are likely to fail. */
  readonly warnings?: readonly string[];
  /** Whether a broker is still frozen or stopped after the last step. */
  readonly leavesBrokerDown?: boolean;
  readonly questions: readonly DrillQuestion[];
  /** The programs that the drill runs on this computer, and anything else that it does outside its cluster. */
  readonly programs: readonly string[];
};

/** A question that the user answers before the run. One of the run's measurements determines the correct answer. */
export type DrillQuestion = {
  readonly ask: string;
  readonly answers: readonly string[];
};

export type { DrillStepKind, DrillStepRecord, StepMiss } from './drill-steps.ts';

export function isWaitStep({ kind }: DrillStepRecord): boolean {
  return kind === 'wait';
}

/** The state of a drill's producers, groups and topics at one moment. Samples are taken ten times per second. */
export type DrillSample = {
  readonly atMs: number;
  readonly producers: Readonly<Record<string, ProducerSample>>;
  readonly groups: Readonly<Record<string, GroupSample>>;
  /** Absent if the drill has no copier. */
  readonly copiers?: Readonly<Record<string, CopierSample>>;
  /** The progress of each program under test. Absent if there is none. */
  readonly programs?: Readonly<Record<string, ProgramSample>>;
  /**
   * The offsets of each topic, keyed by the topic's name in the drill file. Absent in probe runs (fault tests of a
   * user's program).
   */
  readonly topics?: Readonly<Record<string, TopicSample>>;
  /**
   * The fetched bytes and the bandwidth limit of each broker, by broker id. Includes only brokers with a limit on their
   * bandwidth to clients. Absent if there are none, or if the drill has no groups.
   */
  readonly links?: Readonly<Record<string, BrokerBandwidthSample>>;
};

/** `lag` is the number of input offsets that the copier has not passed yet. */
export type CopierSample = { readonly copied: number; readonly lag: number } & Pick<GroupSample, 'reading'>;

/** The number of input records that have a result so far. */
export type ProgramSample = { readonly handled: number };

export type BrokerBandwidthSample = {
  /** The bytes of record batches that the drill's groups have received from the broker since the start of the run. */
  readonly fetchedBytes: number;
  readonly bytesPerSecondMax: number;
};

/**
 * A topic's log end offsets and high watermarks, each summed over its partitions. Their difference is the number of
 * records that are not replicated yet. For a partition without a leader, the last known offsets are used.
 */
export type TopicSample = { readonly logEndOffset: number; readonly highWatermark: number };

export type ProducerSample = {
  readonly acknowledged: number;
  readonly acknowledgedPerSecond: number;
  readonly failed: number;
  readonly latencyP50Ms: number | null;
  readonly latencyP99Ms: number | null;
  /** Age of the oldest record that is awaiting a response, or 0 if there is none. */
  readonly unansweredMs: number;
  /** The number of records awaiting a response. This field, `topic` and `acks` are absent if they are unknown. */
  readonly pending?: number;
  /** The name of the producer's topic in the cluster. */
  readonly topic?: string;
  readonly acks?: string;
  /** The replaced leaders that still acknowledge the producer's writes. Absent if there are none. */
  readonly staleLeaders?: NonNullable<ProducerView['staleLeaders']>;
  /** The changes of the producer's targets since the previous sample, in order. Absent if there were none. */
  readonly newTargets?: readonly ProducerTarget[];
};

/** The broker to which a producer has been sending a partition's records since `agoMs` before the sample. */
export type ProducerTarget = { readonly partition: number; readonly brokerId: number; readonly agoMs: number };

export type GroupSample = {
  readonly consumed: number;
  readonly consumedPerSecond: number;
  /** The records read again so far. Absent if there are none. */
  readonly deliveredAgain?: number;
  /**
   * The high watermark minus the group's position, summed over all partitions. In a probe run (a fault test of a user's
   * program), the number of input records that have not been handled yet.
   */
  readonly lag: number | null;
  readonly members: number;
  /**
   * The progress in each partition. With many partitions or in a long run, only some samples have it, and the latest one
   * applies. Absent in probe runs and in watches.
   */
  readonly reading?: GroupReading;
};

/**
 * An event in one client's row of the timeline, such as a producer's error, a consumer's rebalance or a line of a
 * tested program's output.
 */
export type ClientTimelineEvent = {
  readonly atMs: number;
  readonly client: string;
  /**
   * The type of event, including:
   * - `error`: a request failed and the client will retry
   * - `failed`: the client gave up
   * - `refresh`: a metadata response did not name a new leader yet
   * - `leader`: a metadata response named a new leader
   * - `recovered`: writes are acknowledged again
   * - `frozen`: the start or the end of a pause of the client's process, which the client itself cannot observe
   */
  readonly kind:
    | 'error'
    | 'failed'
    | 'refresh'
    | 'leader'
    | 'recovered'
    | 'rebalance'
    | 'assigned'
    | 'joined'
    | 'left'
    | 'crashed'
    | 'frozen'
    | 'note';
  /** The affected `topic-partition`. Set only for a producer's events. */
  readonly partition?: string;
  /** The broker that a `leader` event names, or that took the write of a `recovered` event. */
  readonly brokerId?: number;
  /** The name of the error that a producer retried or gave up on. */
  readonly error?: string;
  readonly text: string;
  /** Number of identical events between `atMs` and `untilMs`. */
  readonly count: number;
  readonly untilMs: number;
};

/** The result of the failure from which a drill was saved, by the names of its producers. Unknown figures are absent. */
export type OriginalFailure = {
  readonly summary: string;
  readonly producers: Readonly<
    Record<string, Partial<Record<'lost' | 'pauseMs' | 'pauseAtLeastMs', number | undefined>>>
  >;
  /** Absent if the drill file lists none, as is `leftOut`. */
  readonly harms?: readonly OriginalHarm[] | undefined;
  /** One sentence for each way in which the drill differs from the failure. */
  readonly leftOut?: readonly string[] | undefined;
};

/** The bounds of a measure in a live failure. `most` is null if nothing limits it. */
export type OriginalHarm = {
  readonly measure: string;
  /** The drill's copies of the harmed client. Empty if it was left out, and absent for a total. */
  readonly clients?: readonly string[] | undefined;
  /** The id of a client that was left out. */
  readonly liveName?: string | undefined;
  readonly least: number;
  readonly most: number | null;
};

export type ShortenedPresetTimeout = { readonly setting: string; readonly presetMs: number; readonly valueMs: number };

export type ProducerVerdict = {
  readonly producer: string;
  readonly preset: string;
  readonly acks: string;
  readonly sent: number;
  readonly acknowledged: number;
  readonly failed: number;
  /** The number of records that are in the log although the producer reported them as failed. */
  readonly failedButWritten: number;
  readonly lost: number;
  /** How many lost records had been acknowledged by each time. Absent if none was lost, or if the times are unknown. */
  readonly lostByTime?: readonly (readonly [atMs: number, records: number])[];
  readonly duplicated: number;
  /** How many duplicates are known to have been written by each time. Absent without any. */
  readonly duplicatedByTime?: readonly (readonly [atMs: number, records: number])[];
  readonly reordered: number;
  readonly latencyP50Ms: number | null;
  readonly latencyP99Ms: number | null;
  readonly latencyMaxMs: number | null;
  readonly unavailableMs: number;
  /** Whether writes were only slow during `unavailableMs`. */
  readonly isSlow: boolean;
  /**
   * The number of records whose copies could not be counted, because retention had deleted the part of the log that may
   * have held them. The other counts leave them out. Absent if there are none.
   */
  readonly unverified?: number;
  /** The shortened timeouts that expired, so that the preset's own could have given another wait. Absent if none did. */
  readonly shortenedTimeouts?: readonly ShortenedPresetTimeout[];
};

export type GroupVerdict = {
  readonly group: string;
  /** The group id used in Kafka, which is `group` with a prefix. Absent if it is unknown. */
  readonly groupId?: string;
  readonly assignor: string;
  readonly consumed: number;
  /**
   * The number of redelivered records. A record counts as redelivered if the group had already read the same or a
   * higher offset from its partition.
   */
  readonly deliveredAgain: number;
  readonly maxLag: number;
  readonly maxLagAtMs: number | null;
  /** Time from the peak lag until the lag was near zero again. Null if the lag never rose or never drained. */
  readonly drainMs: number | null;
  readonly unavailableMs: number;
  readonly rebalances: number;
  readonly partitionsMoved: number;
  /** The longest time for which a partition was without an owner after losing one. */
  readonly unownedMs: number;
};

export type LostRecord = {
  readonly producer: string;
  readonly number: number;
  readonly topic: string;
  readonly partition: number;
  /** The offset that the broker returned when it acknowledged the record. */
  readonly offset: number | null;
  readonly acknowledgedAtMs: number;
};

/**
 * Classifies a sent record by its copies in the final log:
 * - `once`: one copy, or none because retention or compaction removed it
 * - `twice`: two or more copies
 * - `lost`: no copy, and the write was acknowledged, rejected, or sent without error with acks=0. It does not always
 *   mean data loss.
 * - `unknown`: no copy, and the producer never learned whether the write succeeded, for example after a timeout,
 *   or retention deleted the part of the log that may have held it
 */
export type LedgerOutcome = 'once' | 'twice' | 'lost' | 'unknown';

export type LedgerRecord = {
  readonly bucket: LedgerOutcome;
  /**
   * The sequence number that the test producer gave the record. For a client that copies one topic to another, it is
   * the offset of the input record instead.
   */
  readonly number: number;
  readonly partition: string;
  /**
   * The producer's attempts to send the record, and the response. Null for a client that copies one topic to another,
   * because its writes are not tracked individually.
   */
  readonly sending: {
    readonly sentMs: number;
    readonly endMs: number | null;
    readonly attempts: number;
    readonly told: string;
  } | null;
  /**
   * The offsets at which the record appears in the final log. For a read-process-write program, these are offsets in
   * its output topic.
   */
  readonly offsets: readonly number[];
  readonly readBy: readonly { readonly reader: string; readonly atMs: number; readonly offset: number }[];
};

/** The number of one client's records with each `LedgerOutcome`. `sent` equals `once + twice + lost + unknown`. */
export type LedgerCounts = {
  readonly client: string;
  readonly sent: number;
  readonly once: number;
  readonly twice: number;
  readonly lost: number;
  /**
   * The number of records that were acknowledged and then lost. If the client copies one topic to another, all lost
   * records count: it has committed its input offsets, so it will not copy those records again.
   */
  readonly lostAcknowledged: number;
  readonly unknown: number;
};

/**
 * Counts of one client's records that were written once, duplicated or lost, with the full history of a few example
 * records.
 */
export type Ledger = LedgerCounts & { readonly records: readonly LedgerRecord[] };

export type ExpectationResult = {
  readonly measure: string;
  readonly expected: string;
  /** Set if the expectation has an upper bound and no lower one. */
  readonly isUpperBound?: true;
  readonly actual: number | null;
  readonly passed: boolean;
};

export type AnsweredQuestion = DrillQuestion & {
  /** The answer that turned out to be correct when the drill ran, or "not measured". */
  readonly actual: string;
  readonly because: string;
  /** The user's prediction, or null if none was made. */
  readonly predicted: string | null;
};

/** A timeout that was shorter than Kafka's default and probably affected the run. */
export type ShortenedTimeout = { readonly setting: string; readonly defaultMs: number };

/**
 * The charts that can illustrate a drill's result. `records` counts the written, duplicated and lost records, and the
 * others are time series.
 */
export const drillChartKinds = [
  'writes',
  'reads',
  'results',
  'latency',
  'lag',
  'offsets',
  'bandwidth',
  'records',
] as const;
export type DrillChartKind = (typeof drillChartKinds)[number];

/** The answer that one run gives to the question on its drill's card. */
export type DrillAnswer = {
  readonly question: string;
  readonly sentence: string;
  /** The measures behind the answer, most important first. */
  readonly figures: readonly { readonly key: string; readonly label: string }[];
  /** The moment that shows the answer. Absent if the subject of the result determines it. */
  readonly atMs?: number;
};

export type DrillVerdict = StepFindings &
  DrillCauses & {
    readonly passed: boolean;
    /** Set if the run was simulated. Its latencies are then null, because computation took no time. */
    readonly isSimulated?: true;
    /** Set if the drill stages a published outage or its remedy. */
    readonly isOutage?: true;
    /** A one-sentence summary. */
    readonly summary: string;
    /** Set if a bundled drill ran with its own clients and steps, passed, and has the evidence for an answer. */
    readonly answer?: DrillAnswer;
    /**
     * The lesson stated in the drill file. Absent in probe runs (fault tests of a user's program) and in outage
     * rehearsals.
     */
    readonly teaches?: string;
    /** Set if the drill was saved from a failure on the Cluster screen. */
    readonly original?: OriginalFailure;
    /** The chart to show first. Set if the drill file names one, and for an outage rehearsal that has producers. */
    readonly chart?: DrillChartKind;
    /** Why the run could not finish, or null if it finished. */
    readonly failure: string | null;
    /** Whether `failure` is only a stop by the user. Absent without a failure. */
    readonly isStopped?: boolean;
    /** Present if the run did not pass only because it lost records, and its file has no `expect`. */
    readonly isLossUnexpected?: true;
    /** Set if something other than the drill changed a node or a fault during the run, which then does not pass. */
    readonly disturbance?: string;
    /** Set if the user had topics on the drill's cluster. All other figures cover only the drill's own clients. */
    readonly userImpact?: UserImpact;
    readonly expectations: readonly ExpectationResult[];
    /** All measured values, by name. The pass/fail checks in the drill file refer to these names. */
    readonly measures: Readonly<Record<string, number | null>>;
    /** The figures that the result states. `selectClaim` derives them for a verdict that has none. */
    readonly claims?: readonly Claim[];
    /** How long each outage had lasted that was still in progress after the last step, by the name of its measure. */
    readonly unresolvedMs?: Readonly<Record<string, number>>;
    /** The time up to which `unresolvedMs` counts. Absent if that is empty. */
    readonly stepsEndMs?: number;
    /** The keys of `unresolvedMs` whose measure is the length of an earlier outage, which was longer and did end. */
    readonly hadLongerOutage?: readonly string[];
    /** The periods in which a member of a group had no working coordinator. Absent if there were none. */
    readonly commitPauses?: readonly Pick<ClientOutage, 'client' | 'fromMs' | 'toMs'>[];
    /** The repairs with which the drill cleaned up, such as `start broker 1`. Absent if there were none. */
    readonly repairs?: readonly string[];
    /** Sentences about the assumptions and limits of the drill that bear on this result. */
    readonly assumptions?: readonly string[];
    /** The assumptions that change the meaning of this result. Set together with `assumptions`. */
    readonly keyAssumptions?: readonly string[];
    readonly producers: readonly ProducerVerdict[];
    readonly groups: readonly GroupVerdict[];
    /** The first 200 episodes of the run. Absent if they are unknown. */
    readonly episodes?: readonly Episode[];
    readonly elections: readonly ElectionRecord[];
    readonly gaps: readonly ClientOutage[];
    /** Up to 100 records that a producer counted as acknowledged but that are missing from the final log. */
    readonly lostRecords: readonly LostRecord[];
    /**
     * The counts of records that were written once, duplicated or lost. There is one entry per producer and per copier (a
     * client that copies one topic to another). Empty if the logs could not be read back. Absent in probe runs.
     */
    readonly ledgers?: readonly Ledger[];
    /** One message for each of the first 100 violations of Kafka's guarantees. */
    readonly violations: readonly string[];
    readonly questions: readonly AnsweredQuestion[];
    /**
     * The timeouts that were shorter than Kafka's defaults and probably affected the run. Absent in probe runs.
     */
    readonly shortTimeouts?: readonly ShortenedTimeout[];
    /**
     * The report of an incident (a drill with a fault to diagnose and fix), whether a user or a script handled it. Null
     * for other drills. Absent in probe runs.
     */
    readonly incident?: IncidentReport | null;
    /**
     * How the observed outage compared with Highwater's prediction. Present only for a rehearsal, which stops brokers in
     * a clone of a cluster to test the prediction.
     */
    readonly rehearsal?: OutageRehearsalResult;
    /** Present only for a watch, which observes a maintenance of a connected cluster. */
    readonly watch?: WatchResult;
  };

export type DrillRunState = 'preparing' | 'running' | 'settling' | 'passed' | 'failed' | 'aborted';

export type DrillRunView = Ownership & {
  readonly runId: string;
  readonly drill: string;
  readonly title: string;
  readonly seed: number;
  readonly state: DrillRunState;
  readonly startedWallMs: number;
  /** Monotonic time at which the run began. Subtract it from an event's time to get `atMs`. */
  readonly originMs: number;
  readonly elapsedMs: number;
  /** The status sentence shown on screen. Once the run has ended, it is the verdict's summary. */
  readonly narration: string;
  readonly steps: readonly DrillStepRecord[];
  readonly samples: readonly DrillSample[];
  readonly marks: readonly ClientTimelineEvent[];
  readonly topics: readonly string[];
  readonly verdict: DrillVerdict | null;
};

/**
 * An incremental update of a run. On the `drill.progress` channel, `steps`, `samples` and `marks` contain only what is
 * new or changed since the previous push, except that a running step is repeated until it ends. In a `drill.runs`
 * response, they cover the whole run so far. While `onCall` is set, `steps` is empty.
 */
export type DrillProgress = Ownership & {
  readonly runId: string;
  readonly drill: string;
  readonly title: string;
  readonly originMs: number;
  readonly topics: readonly string[];
  readonly state: DrillRunState;
  readonly elapsedMs: number;
  readonly narration: string;
  readonly steps: readonly DrillStepRecord[];
  readonly samples: readonly DrillSample[];
  readonly marks: readonly ClientTimelineEvent[];
  /**
   * Set while the user is trying to diagnose a hidden fault (an incident). During that time, `steps`, `drill` and
   * `title` reveal nothing about the fault.
   */
  readonly onCall: OnCallView | null;
  /** True if the stage should open on the Consumers view. */
  readonly isAboutConsumers?: boolean;
  /** True if the drill runs on a dedicated temporary cluster instead of the cluster that the page shows. */
  readonly isOnOwnCluster?: boolean;
  /**
   * The state of the drill's temporary cluster, without the partitions and events of topics that the drill does not
   * use. Absent if there is no such cluster. Also absent if the user has to diagnose a hidden fault, because the state
   * would reveal that fault.
   */
  readonly ownCluster?: ClusterView;
  readonly isOver: boolean;
};

/** A finished run, with everything needed to replay it on the timeline. */
export type DrillRunRecord = DrillRunView & {
  readonly source: string;
  /** The directory in which the drill's programs ran. Absent if it was the working directory. */
  readonly directory?: string;
  readonly profile: string;
  readonly brokers: number;
  readonly snapshot: ClusterView;
  readonly deltas: readonly { readonly atMs: number; readonly delta: ClusterDelta }[];
  readonly events: readonly (JournalEvent & { readonly atMs: number })[];
};

/** The fields of a finished run that are needed to replay its animation. HTML reports embed them. */
export type DrillReplayData = Pick<
  DrillRunRecord,
  'topics' | 'owned' | 'originMs' | 'elapsedMs' | 'samples' | 'marks' | 'snapshot' | 'deltas' | 'events'
> & {
  readonly verdict:
    | (Pick<DrillVerdict, 'failure' | 'producers' | 'lostRecords' | 'ledgers' | 'watch' | 'unresolvedMs'> &
        Partial<
          Pick<
            DrillVerdict,
            | 'measures'
            | 'repairs'
            | 'causes'
            | 'suspects'
            | 'startUpHarms'
            | 'pausesAfterStartUp'
            | 'expectations'
            | 'gaps'
            | 'episodes'
            | 'elections'
            | 'groups'
            | 'commitPauses'
            | 'stepsEndMs'
          >
        >)
    | null;
};

export type DrillRunSummary = {
  readonly runId: string;
  readonly drill: string;
  readonly title: string;
  readonly seed: number;
  readonly state: DrillRunState;
  readonly startedWallMs: number;
  readonly elapsedMs: number;
  readonly summary: string;
  readonly ledgers: readonly LedgerCounts[];
  /** The outcome of a passed drill if it is more specific than that, such as `Reproduced`. */
  readonly status?: string;
  readonly outcome?: PassOutcome;
  /** Set if a change from outside disturbed the run, so that its result does not count. */
  readonly isDisturbed?: true;
  /** This field and the following ones are set only in the response to `drill.runs`. */
  readonly place?: 'cluster' | 'temporary' | 'simulation';
  /** A hash of the drill's text, which distinguishes the runs of drills with the same name. */
  readonly sourceHash?: number;
  /** The headline of the run's page, and its tone. */
  readonly headline?: string;
  readonly tone?: RunTone;
  readonly bar?: readonly RunBarPart[];
};

/** The outcome of a run whose expectations all held. A `finished` run had nothing to pass. */
export type PassOutcome = 'passed' | 'as-expected' | 'passed-despite-loss' | 'finished' | 'reproduced' | 'fixed';
