// A drill of the user's own services: the failures that it caused, and their effects on each service.
// `service-drill/common` derives every verdict and sentence from this data.

import type { ExternalVariable } from './declared-services.ts';
import type { Interval } from '../core/interval.ts';
import type { BrokerEngineView } from '../core/settings/broker-engine.ts';
import type { ProducerOutcome } from './producer-fix.ts';
import type { DeliveryGuarantee } from './probe-views.ts';
import type {
  ComparisonObstacle,
  InputComparison,
  InputPlace,
  ResultDoubt,
  ResultEvidence,
} from './unanswered-inputs.ts';
import type { Wait } from './waits.ts';

export const brokerFailureKinds = ['restart', 'crash', 'cut', 'freeze', 'rack'] as const;
/** A `kill` is the crash of a service. */
export const restartKinds = ['deploy', 'kill'] as const;
/** The kinds of failure, in the order in which they run. */
export const failureKinds = [...brokerFailureKinds, ...restartKinds] as const;
export type BrokerFailureKind = (typeof brokerFailureKinds)[number];
export type RestartKind = (typeof restartKinds)[number];
export type FailureKind = BrokerFailureKind | RestartKind;

export type BrokerFailure = { readonly kind: BrokerFailureKind; readonly brokerIds: readonly number[] };

/** Restarts several services at the same time, of which none feeds another. */
export type Restart = {
  readonly kind: RestartKind;
  readonly serviceNames: readonly string[];
  readonly aim?: KillAim;
};

/** A kill comes while the writes of a service are held, directly after its commit, or while its commit is held. */
export type KillAim = 'writes' | 'commit' | 'uncommitted';

/** The target of a failure is either brokers or services. */
export type PlannedFailure = BrokerFailure | Restart;

export const isRestartKind = (kind: FailureKind): kind is RestartKind => kind === 'deploy' || kind === 'kill';
export const isRestart = (failure: PlannedFailure): failure is Restart => isRestartKind(failure.kind);

/** Returns only the plan of a failure. A restart can be narrowed to some of its services. */
export function toPlannedFailure(failure: PlannedFailure, names?: readonly string[]): PlannedFailure {
  if (!isRestart(failure)) return { kind: failure.kind, brokerIds: failure.brokerIds };
  const serviceNames = failure.serviceNames.filter((name) => names?.includes(name) ?? true);
  return { kind: failure.kind, serviceNames, ...(failure.aim && { aim: failure.aim }) };
}

/** The writes of a service to one topic, with the verdict that the Producers screen gives them. */
export type DrilledProducer = {
  /** The key of the observed producer, by which a page can link to its fix. */
  readonly key: string;
  readonly topic: string;
  readonly acks: number;
  readonly isIdempotent: boolean;
  readonly outcome: ProducerOutcome;
  readonly reason: string;
  /** The code that the fix adds. It is empty if no setting improves the verdict, or if the library is unknown. */
  readonly fixLines: readonly string[];
  /** The fix in words, which takes the place of the code if the library is unknown. */
  readonly fixAdvice?: string;
};

/**
 * The time at which a service ended. An `early` one did so before the first failure, and a `brief` one was a command that
 * ran only for moments. `failure` is the index of the latest failure that had begun.
 */
export type Ending =
  | { readonly kind: 'early' | 'brief' }
  | { readonly kind: 'during' | 'after'; readonly failure: number };

export type DrilledService = {
  /** Identifies the service within its drill, because a name can change when another process appears. */
  readonly id: number;
  readonly name: string;
  readonly readTopics: readonly string[];
  readonly writtenTopics: readonly string[];
  readonly processIds: readonly number[];
  /** The names of its client libraries. Absent if they are unknown, as in the drills of earlier versions. */
  readonly software?: readonly string[];
  /** Set if one of its producers has the client id that Spring gives it. Spring reports the name of the Java client. */
  readonly usesSpring?: true;
  /** An `absent` service was named, but never connected. If one has `ended`, no failure is known to be the cause. */
  readonly presence: 'present' | 'absent' | 'ended';
  readonly ending?: Ending;
  /** Set if an absent service is declared in the project file, and is not running. */
  readonly isStopped?: true;
  /** Set if an absent service is declared, and has ended by itself, so that the drill does not wait for it. */
  readonly hasGivenUp?: true;
  /** Set if an absent service is declared, and has only just been started. */
  readonly isStarting?: true;
  /** Set if an absent service runs in a container that could not be given an address of its own. */
  readonly lacksAddress?: true;
  /** Set if its process is unknown, as in a container. Unrelated programs can share a `defaultId`. */
  readonly knownOnlyBy?: 'ownId' | 'defaultId';
  /** Set if the project file declares it. */
  readonly isDeclared?: true;
  /** Set if it reads without a group. */
  readonly lacksGroup?: true;
  readonly hadTraffic: boolean;
  /** Set while the cluster has recovered from a failure, and the drill still waits for this service. */
  readonly isAwaited?: true;
  /** The kinds of failure that it has met at its leaders and at all its coordinators. */
  readonly metKinds: readonly FailureKind[];
  /** Set if it is declared, and has exited so often that Highwater no longer starts it. */
  readonly isInCrashLoop?: true;
  readonly producers: readonly DrilledProducer[];
  readonly hasCheck?: true;
  /** The guarantee that the project file expects of it, if it names one. */
  readonly expect?: DeliveryGuarantee;
  /** Set if repeated inputs can fail it, so that one of its kills drops a commit. */
  readonly dropsCommit?: true;
} & ResultJudgement;

/** The conclusions about the results of a service, which a pure function draws from the drill's history. */
export type ResultJudgement = {
  /** Null if its missing inputs cannot be counted. */
  readonly inputs: InputComparison | null;
  /** Absent until the drill has evidence that decides its results. */
  readonly evidence?: ResultEvidence;
  readonly obstacle?: ComparisonObstacle;
  readonly doubt?: ResultDoubt;
  /** The results that followed the result of a later input with the same key. Absent if there are none. */
  readonly reorderedCount?: number;
};

/** The way in which a service did not come back: its process ended, or it stopped reading or writing. */
export type Absence = 'ended' | 'reads' | 'writes';

/** The session of a member that was still in its group after its process had exited. The drill ends it at once. */
export type LeftoverSession = {
  /** Its partitions would have waited for about this long. */
  readonly timeoutMs: number;
  /** Whether the timeout is the member's own, and not Kafka's default. */
  readonly isOwnTimeout: boolean;
  /** Set for Kafka Streams, which does not leave its group when it closes. */
  readonly isByDesign?: true;
};

/** The figures of one service in the results of one failure. A figure that does not apply to the service is null. */
export type ServiceEffect = {
  readonly serviceId: number;
  /** Whether a leader or a coordinator of the service failed while it had traffic, and the service continued afterwards. */
  readonly wasMet: boolean;
  /** Whether the failed broker coordinated the group that had the longest wait, or the service's transactions. */
  readonly hasLostCoordinator: boolean;
  readonly lost: Interval | null;
  readonly duplicated: Interval | null;
  readonly fetchedAgain: Interval | null;
  /** The writes that a broker rejected, and that were not seen again. Absent if there are none. */
  readonly rejected?: Interval;
  /** Set if the failure's result warns that sends may have expired in the service. */
  readonly mayHaveExpired?: true;
  readonly waitedMs: Wait;
  /** Set if the pause lasted well beyond the repair. */
  readonly isPauseLong?: true;
  /** The number of its processes that exited. */
  readonly exitCount: number;
  readonly absence: Absence | null;
  /** The partitions that it stopped reading while it still read others, as `topic-partition`. */
  readonly abandonedPartitions?: readonly string[];
  /** The measured advice for a long wait at a replaced leader, as complete sentences. */
  readonly waitAdvice: string | null;
  readonly session?: LeftoverSession;
  /** Set if it had to be killed in a deploy, this long after SIGTERM. */
  readonly killedAfterMs?: number;
  /** Set if it exited with an error after SIGTERM in a deploy. */
  readonly exitCode?: number;
  /** The new inputs that it committed while its writes were held. Absent if there are none, or if ids decide. */
  readonly committedAhead?: number;
  /** The results beyond those that an input gets in calm times. Absent if its results have no ids. */
  readonly repeatedResults?: Interval;
  /** The inputs whose ids its `check` printed more often than in calm times. Absent if there are none. */
  readonly repeatedEffects?: { readonly count: number; readonly places: readonly InputPlace[] };
  /** Set if its `verify` command first failed after this failure. */
  readonly hasWrongResults?: true;
};

export type DrilledFailure = PlannedFailure & {
  /** The runs of its results. The first one has the failure itself. A restart has none. */
  readonly runIds: readonly string[];
  /**
   * The figures of an `interrupted` failure are lower bounds. Highwater's own observations had a gap in an `unobserved`
   * one, which therefore has counts of records, but neither pauses nor absences.
   */
  readonly state: 'running' | 'finished' | 'interrupted' | 'unobserved';
  /** A restart has effects only on its own services. */
  readonly effects: readonly ServiceEffect[];
  /** The acknowledged records that were certainly lost, and that no service is known to have written. Absent if none were. */
  readonly unattributedLost?: number;
  /** The time from its start until the services were ready for the next failure. Absent until then. */
  readonly durationMs?: number;
};

export type DrillCriteria = {
  /** The services to wait for and to judge. If it is empty, all services are judged. */
  readonly names: readonly string[];
  /** A wait that was certainly longer fails its service. */
  readonly maxWaitMs: number | null;
  /** Whether certain duplicates fail their service. */
  readonly isStrict: boolean;
  /** The services that may pass although their results cannot be compared with their inputs. */
  readonly unchecked: readonly string[];
  /** Set if the drill is from a version that needed no such acceptance, so that no later drill inherits it. */
  readonly isUncheckedImplied?: true;
  /** The declared services that only make traffic, and are never judged. Absent if there are none. */
  readonly traffic?: readonly string[];
  /** The services that Highwater runs, and that the drill may stop and kill. Absent if there are none. */
  readonly restarted?: readonly string[];
  /** The readers that may receive copies of inputs, or `all` on a temporary cluster. Absent if the drill writes none. */
  readonly copiesFor?: readonly string[] | 'all';
};

/** The part of an earlier drill that a drill repeats: the failures in which these services failed or were undecided. */
export type DrillRepetition = {
  readonly drillId: string;
  readonly failures: readonly (PlannedFailure & { readonly names: readonly string[] })[];
};

export type ServiceDrill = {
  readonly drillId: string;
  readonly startedWallMs: number;
  readonly elapsedMs: number;
  readonly phase: 'waiting' | 'failing' | 'recovering' | 'concluding' | 'asking' | 'over';
  readonly profile: 'laptop' | 'kafka';
  readonly engine: BrokerEngineView | undefined;
  readonly criteria: DrillCriteria;
  /** Set if the drill repeats only a part of another, so that it cannot pass. */
  readonly repetition?: DrillRepetition;
  /** The number of brokers in the project, if the drill's temporary cluster was given three instead. */
  readonly grownFrom?: number;
  /** The mean duration of a failure in the previous drill, from which the time that is left is estimated. */
  readonly usualFailureMs?: number;
  /** The number of copies of inputs that the drill has written. Absent if it wrote none. */
  readonly copyCount?: number;
  /** The writers that have paused, and for which the first failure waits. Absent or empty if there are none. */
  readonly pausedWriters?: readonly string[];
  /** The kinds of failure that apply to this cluster. */
  readonly kinds: readonly FailureKind[];
  readonly services: readonly DrilledService[];
  /** The failures that have begun. `InputComparison` refers to them by their index. */
  readonly failures: readonly DrilledFailure[];
  /** The failures that are still planned. The plan changes when a leader or a service does. */
  readonly upcoming: readonly PlannedFailure[];
  /** Why the drill did not run to its end, as complete sentences. A drill with a problem cannot pass. */
  readonly problem: string | null;
};

/** `previous` is the drill that this one repeats in part, or else the latest whole drill that ran to its end. */
export type ComparedDrill = { readonly drill: ServiceDrill; readonly previous: ServiceDrill | null };

/** A preview of a drill, which has not failed anything yet, with the reasons why it cannot start. */
export type ServiceDrillPlan = {
  readonly drill: ServiceDrill;
  readonly obstacles: readonly string[];
  /** Set if the cluster began with one or two brokers, and `broker.grow` would make it fit for the drill. */
  readonly canGrow?: true;
  /** The declared services that the drill needs, and that are not running. It starts only the accepted ones. */
  readonly stopped?: Readonly<Record<'accepted' | 'unaccepted', readonly string[]>>;
  /** If it is set, the drill starts only with `allowsExternal`. */
  readonly external?: readonly ExternalVariable[];
  /** The services that would handle the copies of inputs, including those that the drill does not judge. */
  readonly readers?: readonly string[];
};

export const isServiceDrillId = (id: string): boolean => id.startsWith('services.');

/** Whether a service has a producer that can lose acknowledged records. The user confirms these before a drill. */
export const canLoseRecords = ({ producers }: DrilledService): boolean =>
  producers.some(({ outcome }) => outcome === 'loses');
