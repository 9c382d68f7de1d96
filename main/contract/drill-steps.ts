// The record of one step of a drill's run.

export type DrillStepRecord = {
  /** The steps are numbered in the order in which they began. */
  readonly index: number;
  /** The step's place in the file, from 0. Absent if it equals `index`, as it does unless a step has `after`. */
  readonly position?: number;
  /** A sentence that describes the step. */
  readonly text: string;
  readonly kind: DrillStepKind;
  /** Set if the step freezes nodes or a copier. */
  readonly isFreeze?: true;
  /** Set if the step can pause a client while the cluster is healthy, as a consumer's crash or restart can. */
  readonly disruptsClient?: true;
  /** The name of the client that the step acts on. */
  readonly client?: string;
  /** Absent while the step runs, if it failed, on the clean-up, and if it is unknown. */
  readonly effect?: StepEffect;
  /** Set if the step succeeded but changed nothing. `detail` gives the reason. */
  readonly hasNoEffect?: true;
  /** Set on the last step if it is not in the file, and repairs what the others left broken. */
  readonly isCleanUp?: true;
  /** Set on an action with `skip`, which counts as a wait of no length. */
  readonly isSkipped?: true;
  /** The time from the step's turn to its start. Absent if it began at once. */
  readonly delayMs?: number;
  /** Each role that the action resolved, with its node, such as `["the leader of orders-0", "broker 2"]`. */
  readonly roles?: readonly (readonly [role: string, node: string])[];
  /** The partitions, such as `orders-0`, whose leaders the step named. */
  readonly leadersOf?: readonly string[];
  readonly startMs: number;
  /** Null while the step is running. */
  readonly endMs: number | null;
  readonly outcome: 'running' | 'done' | 'failed';
  /** Details of the step, such as the broker that it targeted, what it observed, or why it failed. */
  readonly detail: string;
  /** Set if the step did not achieve its purpose, and the file allows the run to continue. */
  readonly miss?: StepMiss;
  /** The broker that the step acted on. */
  readonly brokerId: number | null;
};

export type DrillStepKind = 'fault' | 'repair' | 'load' | 'wait';

/** The change that a step was observed to make. A `reason` is a clause, such as "no fault was active". */
export type StepEffect =
  /** It started, ended, froze or resumed the processes of these nodes. */
  | { readonly kind: 'nodesChanged'; readonly nodeIds: readonly number[] }
  | { readonly kind: 'brokerAdded'; readonly brokerId: number }
  /** It added these faults. The run replaces this effect with `unmatched` if they turn out to match nothing. */
  | { readonly kind: 'faultsAdded'; readonly faultIds: readonly string[] }
  | { readonly kind: 'faultsEnded'; readonly count: number }
  /** It changed a topic, a leader, a quota or a feature through the admin API. */
  | { readonly kind: 'metadataChanged' }
  | { readonly kind: 'clientChanged'; readonly client: string }
  /** It changed a client in a way that shows only with its next record. `records` is the number sent or read so far. */
  | { readonly kind: 'awaitsRecord'; readonly client: string; readonly records: number }
  /** It let time pass, or waited for a condition. */
  | { readonly kind: 'waited' }
  /** A wait for a change ended at once, although nothing had changed. */
  | { readonly kind: 'alreadyTrue' }
  /** It had nothing to act on, like a repair of a healthy broker, or its disk never filled up. */
  | { readonly kind: 'none'; readonly reason: string; readonly faultIds?: readonly string[] }
  /** Its fault is known to have affected no request, file or link. */
  | { readonly kind: 'unmatched'; readonly reason: string; readonly faultIds?: readonly string[] }
  | { readonly kind: 'skipped' };

export type StepMiss =
  /** The action of a step with `optional` failed. */
  | { readonly kind: 'failedAction'; readonly reason: string }
  /** A wait reached its `orAfter`. `hasOnlyOfflinePartition` is set if nothing else kept `clientsWork` from holding. */
  | { readonly kind: 'unmetWait'; readonly lastSeen: string; readonly hasOnlyOfflinePartition?: true };

/** The part of a verdict that reports the steps without their intended effect. Each entry is one sentence. */
export type StepFindings = {
  /** The faults that matched nothing and therefore fail the drill. Absent if there are none. */
  readonly unmatchedFaults?: readonly string[];
  /** The other steps that had no effect, or too little time for one. They do not fail the drill. */
  readonly stepNotes?: readonly string[];
};

export const clientFailureActions: ReadonlySet<string> = new Set([
  'crashMember',
  'stopMember',
  'restartMembers',
  'crashProducer',
  'hangMember',
  'crashCopier',
  'freezeCopier',
  'poison',
  'disturb',
  'killProgram',
  'resetOffsets',
  'recreateTopic',
  'addPartitions',
]);

export const clientDisruptionActions: ReadonlySet<string> = new Set([
  ...clientFailureActions,
  'restartClient',
  'addMember',
]);
