// Types for the account of the producers, and for the Producers screen.

import type { CountedRecord } from './counted-records.ts';
import type { Interval } from '../core/interval.ts';
import type { UserImpact } from './episode-views.ts';
import type { WriterName } from './service-views.ts';

/** The totals of one client id's writes to one topic. Times are comparable to `ClusterView.monotonicMs`. */
export type ProducerTotals = {
  /** Empty if the client sends no client id. */
  readonly clientId: string;
  readonly topic: string;
  /** The `acks` of the latest request. −1 means all. */
  readonly acks: number;
  /** The records that the brokers accepted. A batch that is retried after it was accepted counts again. */
  readonly records: number;
  readonly failedRequests: number;
  /** The records that were rejected and have not been accepted since. */
  readonly rejectedRecords: number;
  /** The part of `rejectedRecords` that may have been accepted in a retry that was not recognized. */
  readonly unconfirmedRecords?: number;
  readonly lastSentMs: number;
  /** True if every connection closed before its process was found, as that of a short command does. */
  readonly isUnidentified?: boolean | undefined;
  /** Kafka's name for the latest error, and when it was reported. */
  readonly lastError: { readonly name: string; readonly atMs: number } | null;
};

export type ProducerHistoryView = {
  readonly producers: readonly ProducerTotals[];
  /** True if producers were dropped to stay within `maxRememberedProducers`. */
  readonly isTruncated: boolean;
};

/** The maximum number of pairs of client id and topic in the history. */
export const maxRememberedProducers = 2000;

/** One client id and a partition that it writes to. */
export type WritePath = WriterName & { readonly topic: string; readonly partition: number };

/** An idempotent producer has a producer id. The connections of any other are linked by their library and `acks`. */
export type ProducerIdentity =
  | { readonly kind: 'producerId'; readonly producerId: number }
  | { readonly kind: 'connections'; readonly software: string | undefined; readonly acks: number };

/** `instance` numbers the processes that have written to a topic. It is unique among all their client ids. */
export type InstanceKey = WriterName & { readonly topic: string; readonly instance: number };

/** The writes of one process to one topic, as far as the brokers can distinguish processes. */
export type ProducerInstance = InstanceKey & {
  readonly identity: ProducerIdentity;
  /** The library that its first connection reported. */
  readonly software?: string | undefined;
  readonly acks: readonly number[];
  readonly partitions: readonly number[];
  readonly firstSeenMs: number;
  readonly lastSeenMs: number;
  /** The last time at which its connections were seen to belong to several processes, or −Infinity. */
  readonly sharedMs: number;
  /** When its process exited or it closed a healthy connection. Null if it has not, or has written since. */
  readonly exitedMs: number | null;
  /** Set if a connection with its client id and topic was unresolved, so that one process's writes may be divided. */
  readonly isIncomplete?: true;
  /** Set if it is such a connection itself, and may be a part of a service that is listed too. */
  readonly mayBelongToService?: true;
  /** Set if its process also consumes, or if a consumer without a known process may be that process. */
  readonly consumption?: 'seen' | 'possible';
};

/** A result covers the producers that wrote within this time before its failure. */
export const activeProducerMs = 10_000;

export type Span = { readonly fromMs: number; readonly toMs: number };

/** The oldest record that survived a gap, from a producer whose records arrived with fresh timestamps before the gap. */
export type OldestRecord = {
  readonly createdMs: number;
  readonly acknowledgedMs: number;
  /** Whether records have arrived with fresh timestamps again. Until then, `createdMs` proves nothing. */
  readonly isConfirmed: boolean;
  /** The longest time that passed between two of the producer's undisturbed writes. */
  readonly usualGapMsMax: number;
};

/** The time from one acknowledgement to the next, or to the present if the gap has not ended. */
export type Gap = Span & {
  readonly hasEnded: boolean;
  /** The part without any acknowledgement, not even one on a connection that was about to close. */
  readonly certain: Span;
  /** The usual time between two acknowledgements before the gap, or null if there were too few. */
  readonly usualIntervalMs: number | null;
  /** The longest time for which the producer rests by itself, or null if it is irregular. */
  readonly restMsMax: number | null;
  /** The first sign that writes could not succeed promptly, and whether the producer was writing as usual until then. */
  readonly obstacle: { readonly atMs: number; readonly wasWriting: boolean } | null;
  /** The time from the first to the last request that failed or was overdue. */
  readonly requests: Span | null;
  /** The last time at which one of those requests proved that the producer was still there, or −Infinity. */
  readonly presentMs: number;
  readonly slowestRequestMs: number;
  readonly lastError: string | null;
  readonly oldestRecord?: OldestRecord | undefined;
};

export type WriteGap = WritePath &
  InstanceKey & {
    /** For a gap on the whole topic or on one connection, `partition` is that of the write that ended it. */
    readonly scope: 'partition' | 'topic' | 'connection';
    /** The timeout in the producer's requests, if it is known. */
    readonly timeoutMs: number | undefined;
    readonly gap: Gap;
    /** The time since the latest acknowledgement on any partition. Set for an open gap of a producer that uses several. */
    readonly topicGap?: Gap;
  };

/** Consecutive writes for one partition on one connection, between two failures, repairs or changes of its leader. */
export type WriteVisit = WritePath &
  InstanceKey & {
    readonly brokerId: number;
    /** Numbers the connections that have written to the topic with this client id. */
    readonly connection: number;
    /** Whether the broker was the partition's leader when it reported the first of the writes. */
    readonly isAtLeader: boolean;
    /** When the broker read the first request, and when it last held one or responded to one. */
    readonly firstMs: number;
    readonly lastMs: number;
    /** The last time at which a request proved that the producer was still there, or −Infinity. */
    readonly presentMs: number;
    /** The last time at which the broker acknowledged a write promptly, or −Infinity. */
    readonly servedMs: number;
    /** When the connection was seen to have closed. Only its last visit for each partition has this time. */
    readonly closedMs: number | null;
  };

/** The records that were first rejected with one error at about the same time. */
export type WriteRejection = WritePath & {
  readonly atMs: number;
  readonly error: string;
  /** The failed requests. One that failed for several partitions counts for the first of them. */
  readonly requests: number;
  /** The records that got an error after which no producer retries. */
  readonly final: number;
  /** The records that got a retriable error, and that no broker has accepted since. */
  readonly unconfirmed: number;
  readonly retried: number;
};

export type ProducerCosts = {
  readonly instances: readonly ProducerInstance[];
  readonly gaps: readonly WriteGap[];
  readonly visits?: readonly WriteVisit[];
  readonly rejections: readonly WriteRejection[];
  /** False if some producers were not observed, because there were more than `maxObservedProducers`. */
  readonly isComplete: boolean;
};

/** The limits of the comparison with the logs: the bytes that are read, and the receipts of writes that are kept. */
export const comparedBytesMax = 32 * 1024 * 1024;
export const receiptsMax = 300_000;

export type HarmQuery = {
  /** The period in monotonic time. `toMs` is Infinity until the next failure has begun. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly nowMs: number;
  readonly topics: ReadonlySet<string>;
  /** Whether a replica that lacked committed records can have become a leader. */
  readonly mayLoseCommitted: boolean;
  /** Whether this is the comparison for a final result. */
  readonly isLast: boolean;
};

export type ClientHarm = {
  /** The records that were acknowledged, and of which the logs hold no copy. */
  readonly lost: Interval;
  /** The periods in which the lost records were acknowledged. Absent if no record is known to be lost. */
  readonly lostPeriods?: readonly Span[] | undefined;
  /** The copies of records beyond the first. */
  readonly duplicated: Interval;
  /** The records that are in the logs although a response to them had an error, and those that got no other response. */
  readonly storedWithError: number;
  readonly storedOnlyWithError: number;
  /**
   * Whether a record was acknowledged twice. KafkaJS keeps its connection after a request has timed out, so only the retry
   * shows that it ignored the response. A late acknowledgement then proves neither a loss nor the end of a pause.
   */
  readonly hasIgnoredAcknowledgements?: boolean;
};

export type WriterHarm = ClientHarm &
  WriterName & {
    readonly topic: string;
    /** The places of the records that `lost` and `duplicated` count. Absent if none is known. */
    readonly records?: readonly CountedRecord[];
  };

/** The differences between the responses to the producers and the logs. */
export type HarmCounts = Pick<ClientHarm, 'lost' | 'duplicated'> & {
  readonly clients: readonly WriterHarm[];
  /** The same counts by service. Absent if they would equal those by client id. */
  readonly services?: readonly WriterHarm[];
  /** The limits that have left a figure without an upper bound. */
  readonly limits: readonly ('bytes' | 'receipts')[];
  /** Set if a stored record has never been acknowledged, so that its retry would still add a duplicate. */
  readonly awaitsRetry?: boolean;
};

/** The account of the responses to each producer, as far as the result of a failure needs it. */
export type ProducerAccount = {
  /** Returns the gaps that overlap a period of monotonic time, and the rejections within it. */
  findCosts(fromMs: number, toMs: number): ProducerCosts;
  /** Whether the reports of a healthy broker are overdue, so that its producers only seem to be silent. */
  isBehind?(nowMs: number, untilMs?: number): boolean;
  readonly ledger: {
    findHarm(query: HarmQuery): HarmCounts;
    /** Drops what no result can need. `neededFromMs` is the start of the oldest unfinished failure, or Infinity. */
    release(nowMs: number, neededFromMs: number): void;
  };
};

export type ProducerPresetSettingView = {
  /** The Kafka config name, as in producer.properties. */
  readonly name: string;
  readonly value: string;
  readonly sentence: string;
};

export type ProducerPresetView = {
  readonly name: string;
  readonly title: string;
  readonly isSafe: boolean;
  readonly summary: string;
  readonly settings: readonly ProducerPresetSettingView[];
  readonly origin: 'built-in' | 'project' | 'saved';
  /** The library that a saved preset came from, and that its verdict is for. Without one, the verdict is for Java. */
  readonly library?: string;
  /** The preset's entry under `presets` in a drill file or a project file. Null for a built-in preset. */
  readonly definition: Readonly<Record<string, unknown>> | null;
};

export const savedPresetsMax = 50;

/** The results of one configuration in a proof. */
export type ProducerProofSide = {
  readonly name: 'given' | 'recommended';
  readonly acks?: string;
  readonly topic: { readonly replicas: number; readonly minInSyncReplicas: number };
  readonly acknowledged: number;
  readonly lost: number;
  readonly duplicated: number;
  readonly reordered: number;
  readonly failed: number;
  /** The longest time from a send to its acknowledgement. */
  readonly longestWaitMs: number | null;
  /** The measurement without faults. Absent until it has ended. */
  readonly speed?: ProducerPresetBenchmarkResult | undefined;
};

/** A run of a user's configuration and the recommended one through the same faults. */
export type ProducerProofView = {
  readonly phase: 'faults' | 'speed' | 'ended';
  /** The saved drill run, which has the replay. Null until the proof has ended. */
  readonly runId: string | null;
  readonly summary: string | null;
  readonly problem: string | null;
  /** Empty unless all faults have run. */
  readonly sides: readonly ProducerProofSide[];
  /** A drill with the user's producer and topic, in which a search can try other failures. */
  readonly searchDrill: string;
  readonly notImitated: readonly string[];
};

export type ProducerBenchmarkPhase = 'warm-up' | 'throughput' | 'latency' | 'kill' | 'counting';

/**
 * One round of measuring a producer preset. The presets take turns round by round, so that background load on the
 * machine does not penalize just one of them.
 */
export type ProducerBenchmarkRound = {
  readonly recordsPerSecond: number;
  readonly latencyP50Ms: number | null;
  readonly latencyP95Ms: number | null;
  readonly latencyP99Ms: number | null;
};

/**
 * The benchmark results of one producer preset (a named set of producer configs) on this cluster. Counts are exact, not
 * sampled.
 */
export type ProducerPresetBenchmarkResult = {
  readonly preset: string;
  readonly recordBytes: number;
  readonly topic: {
    readonly partitions: number;
    readonly replicationFactor: number;
    readonly minInSyncReplicas: number;
  };
  /** The result of each round. The spread between rounds indicates how reliable the measurements are. */
  readonly rounds: readonly ProducerBenchmarkRound[];
  /** The median throughput over the benchmark's rounds. */
  readonly recordsPerSecond: number;
  readonly bytesPerSecond: number;
  readonly uncompressedBytes: number;
  readonly compressedBytes: number;
  readonly requests: number;
  readonly recordsPerBatch: number;
  /** Latency from send to acknowledgement at 1,000 records per second. Null if nothing was acknowledged. */
  readonly latencyP50Ms: number | null;
  readonly latencyP95Ms: number | null;
  readonly latencyP99Ms: number | null;
  readonly latencyMaxMs: number | null;
  /**
   * The results of the benchmark's failure phase, which kills a partition leader's broker under a load of 10,000
   * records per second. Null if that phase was not run.
   */
  readonly kill: {
    readonly brokerId: number;
    readonly sent: number;
    readonly acknowledged: number;
    readonly failed: number;
    readonly inLog: number;
    readonly lost: number;
    readonly duplicated: number;
    readonly reordered: number;
    readonly failedButInLog: number;
    readonly lostExamples: readonly number[];
    /** The longest time from a send to its acknowledgement or its failure. */
    readonly longestSilenceMs: number;
  } | null;
};

export type PresetMeasurement = ProducerPresetBenchmarkResult & {
  /** The measured settings, by their names in Java. A saved preset can since have been replaced with other ones. */
  readonly settings: Readonly<Record<string, string>>;
  /** The start of the run. It is equal for presets that were measured together. */
  readonly startWallMs: number;
  readonly onTemporaryCluster: boolean;
};

export type ProducerBenchmarkView = {
  /** Set after a run that shared its cluster with topics of the user. */
  readonly userImpact?: UserImpact | undefined;
  readonly isRunning: boolean;
  readonly current: { readonly preset: string; readonly phase: ProducerBenchmarkPhase; readonly round: number } | null;
  readonly rounds: number;
  /** The names of the presets that are waiting for their turn in the current warm-up, round or failure phase. */
  readonly waiting: readonly string[];
  /** The latest result for each preset, including those of earlier launches. */
  readonly results: readonly PresetMeasurement[];
  readonly problem: string | null;
};
