// The executable form of a drill, produced by plan-drill.ts: durations are in milliseconds and each step is one action.

import type { OriginalFailure } from '../../contract/drill-views.ts';
import type { IncidentCauseKind } from '../../contract/incident-views.ts';
import type { ProbeMoment } from '../../contract/probe-views.ts';
import type { ProgramPlan } from '../program-under-test/program-plan.ts';
import type { FaultDirection, FaultKind } from '../../core/faults/faults.ts';
import type {
  CopierPlan,
  ConsumerGroupPlan,
  MemberOverrides,
  ProducerKeyPlan,
  ProducerPlan,
  SchemaRegistrationPlan,
} from '../clients/client-plans.ts';
import type { DrillFile } from '../file-format/drill-file.ts';
import type { BrokerRole } from './roles.ts';

export type DrillTopicPartition = { readonly topic: string; readonly partition: number };

export type WaitCondition =
  | { readonly kind: 'acknowledged' | 'consumed' | 'failed'; readonly by: string; readonly more: number }
  | { readonly kind: 'refused'; readonly by: string; readonly error: string | null; readonly more: number }
  | { readonly kind: 'answered'; readonly by: string; readonly withinMs: number }
  /**
   * `all` lists the conditions that hold when the clients are healthy. `well` waits until all of them hold. `unwell`
   * waits until at least one does not hold.
   */
  | { readonly kind: 'well' | 'unwell'; readonly all: readonly WaitCondition[] }
  | { readonly kind: 'writesResume'; readonly by: string }
  | { readonly kind: 'writesStall'; readonly by: string; readonly forMs: number }
  | { readonly kind: 'newLeader' | 'offline'; readonly of: DrillTopicPartition }
  | { readonly kind: 'leader'; readonly of: DrillTopicPartition; readonly is: BrokerRole }
  | { readonly kind: 'newController' }
  | { readonly kind: 'clientsWork' }
  | { readonly kind: 'inSync'; readonly topic: string; readonly partition: number | null; readonly size: number }
  | { readonly kind: 'reassigned'; readonly topic: string }
  | { readonly kind: 'fenced' | 'unfenced' | 'ended'; readonly target: BrokerRole }
  | { readonly kind: 'lag'; readonly of: string; readonly atLeast: number | null; readonly atMost: number | null }
  | { readonly kind: 'groupStable'; readonly of: string; readonly members: number }
  | { readonly kind: 'copied' | 'registered'; readonly by: string; readonly more: number }
  | { readonly kind: 'copierFenced'; readonly by: string }
  | { readonly kind: 'event'; readonly fields: Readonly<Record<string, unknown>> };

export type WaitConditionWithTimeout = {
  readonly wait: WaitCondition;
  readonly withinMs: number;
  /** If true, the run continues after `withinMs` instead of ending. */
  readonly isOptional?: boolean;
};

export type BrokerActionKind = 'kill' | 'stop' | 'start' | 'restart' | 'pause' | 'resume' | 'powerLoss' | 'wipe';

/** The other end of the network link that a fault affects. */
export type NetworkFaultPeer = BrokerRole | 'clients' | 'brokers';

export type DrillAction =
  | (WaitConditionWithTimeout & { readonly kind: 'wait' })
  | { readonly kind: 'pause'; readonly forMs: number }
  /** Acts on all targets at the same time. */
  | { readonly kind: 'broker'; readonly verb: BrokerActionKind; readonly targets: readonly BrokerRole[] }
  /** With `to`, each broker restarts on that engine. */
  | {
      readonly kind: 'rollingRestart';
      readonly between: WaitConditionWithTimeout | null;
      readonly downtimeMs?: number;
      /** Whether the file has dedicated controllers, which restart before the brokers. */
      readonly hasControllers?: true;
      readonly to?: string;
    }
  | { readonly kind: 'upgrade'; readonly target: BrokerRole; readonly to: string }
  | { readonly kind: 'upgradeFeatures' }
  | {
      readonly kind: 'fault';
      readonly fault: FaultKind;
      readonly of: BrokerRole;
      /**
       * The peers whose connections to the target broker (`of`) are affected. If the list is empty,
       * `defaultPeerForFault` chooses them.
       */
      readonly from: readonly NetworkFaultPeer[];
      readonly direction: FaultDirection;
      /** The fault's parameters, converted from the drill file's names and units to those in core/faults/fault-kinds.ts. */
      readonly amounts: Readonly<Record<string, unknown>>;
      /** Set if `amounts` names one of the drill's own topics, whose name in the cluster can have a prefix. */
      readonly declaredTopic?: string;
    }
  /**
   * Calls `run` and stores the returned text as the step's result. Only plans built in code can use this action, not
   * drill files.
   */
  | { readonly kind: 'measure'; readonly text: string; run(): Promise<string> }
  | { readonly kind: 'dropMessages' }
  | {
      readonly kind: 'heal';
      readonly target: BrokerRole | null;
      readonly only?: Extract<DrillAction, { kind: 'fault' }>;
    }
  | { readonly kind: 'addBroker'; readonly rack: string | null }
  | { readonly kind: 'restartMembers'; readonly group: string; readonly downtimeMs: number }
  | { readonly kind: 'startProducer' | 'stopProducer' | 'crashProducer'; readonly producer: string }
  | { readonly kind: 'rate'; readonly producer: string; readonly perSecond: number }
  | { readonly kind: 'keys'; readonly producer: string; readonly keys: ProducerKeyPlan }
  | { readonly kind: 'addMember'; readonly group: string; readonly overrides?: MemberOverrides }
  | {
      readonly kind: 'stopMember' | 'crashMember' | 'hangMember' | 'poison' | 'sendDeadLetters';
      readonly group: string;
    }
  | { readonly kind: 'work'; readonly group: string; readonly perRecordMs: number }
  | { readonly kind: 'restartClient' | 'rollBackClient'; readonly client: string }
  | { readonly kind: 'quota'; readonly producer: string; readonly bytesPerSecond: number | null }
  | { readonly kind: 'startCopier' | 'crashCopier' | 'freezeCopier' | 'thawCopier'; readonly copier: string }
  | {
      readonly kind: 'disturb';
      readonly program: string;
      readonly moment: ProbeMoment;
      readonly isAtStart: boolean;
      readonly tries: number;
      /**
       * Stop repeating the fault as soon as it has caused this outcome: a lost record, a duplicate or a stall. Null
       * means no such stop condition.
       */
      readonly until: 'recordsLost' | 'recordsTwice' | 'standstills' | 'recordsReplayed' | 'reordered' | 'exits' | null;
    }
  | { readonly kind: 'killProgram' | 'programWorks'; readonly program: string }
  | { readonly kind: 'config'; readonly topic: string; readonly set: Readonly<Record<string, string>> }
  | { readonly kind: 'elect'; readonly of: DrillTopicPartition; readonly isUnclean: boolean }
  | OperatorAction;

/** The admin operations that change a topic's replicas, a group's offsets or the topic itself. */
export type OperatorAction =
  /** A null `partition` moves all partitions of the topic. */
  | {
      readonly kind: 'reassign';
      readonly topic: string;
      readonly partition: number | null;
      readonly to: readonly BrokerRole[];
      readonly bytesPerSecond: number | null;
    }
  /** A number shifts the committed offsets. */
  | { readonly kind: 'resetOffsets'; readonly group: string; readonly to: 'earliest' | 'latest' | number }
  | { readonly kind: 'addPartitions'; readonly topic: string; readonly to: number }
  | { readonly kind: 'recreateTopic'; readonly topic: string };

export type PlannedStep = {
  readonly action: DrillAction;
  /** The name by which later steps can refer to the broker that this step acted on. */
  readonly as: string | null;
  /** The step's description: its `note` from the file, or a generated sentence. */
  readonly text: string;
  /** If set, the step begins after this time, and the following steps do not wait for it. */
  readonly afterMs?: number;
  /** If true, a failure of the action does not end the run. */
  readonly mayFail?: boolean;
  readonly isSkipped?: true;
};

export type TopicPlan = {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  /** Set if the file chose neither a replication factor nor the replicas. */
  readonly hasDefaultReplicas?: true;
  /**
   * The broker to put first in the topic's replica list, making it the preferred leader. Null if the drill does not
   * specify one.
   */
  readonly leadBy: BrokerRole | null;
  /** Whether the leaders of the partitions are spread round-robin over the replica list. */
  readonly rotateLeaders?: boolean;
  /** The brokers of each partition, with its leader first. */
  readonly replicas?: readonly (readonly number[])[] | undefined;
  /** A broker that must not get a replica of the topic. */
  readonly without: BrokerRole | null;
  readonly configs: Readonly<Record<string, string>>;
  /** True if the topic already exists, in which case the run does not create it. */
  readonly exists?: boolean;
};

export type IncidentSymptomPlan = {
  readonly when: WaitCondition;
  readonly sees: string;
  readonly screen: string;
  readonly metric: string | null;
  readonly command: string | null;
};

/** An incident's cause, its visible signs and the steps that fix it. */
export type IncidentPlan = {
  readonly cause: IncidentCauseKind;
  /**
   * The correct answers when the user is asked where the fault is: brokers, topics or clients. Topics and clients are
   * given by name.
   */
  readonly at: readonly (BrokerRole | string)[];
  readonly why: string;
  readonly well: readonly WaitCondition[];
  readonly signals: readonly IncidentSymptomPlan[];
  readonly cure: readonly PlannedStep[];
};

export type ExpectedValueOrRange = number | { readonly atLeast?: number; readonly atMost?: number };

export type DrillPlan = {
  readonly name: string;
  readonly title: string;
  readonly question?: string | undefined;
  /** Empty if the file has none, as is `story`. */
  readonly teaches: string;
  readonly situation: string | null;
  readonly story: string;
  readonly outage?: DrillFile['outage'];
  readonly chart: DrillFile['chart'];
  readonly level: DrillFile['level'];
  readonly tags: readonly string[];
  readonly brokers: number;
  /** The number of dedicated controllers. By default, there are none. */
  readonly controllers?: number | undefined;
  /** The rack of each broker, in the order of their ids. By default, the drill runs with or without racks. */
  readonly racks?: readonly string[] | undefined;
  /** The rack of each dedicated controller. By default, they are in none. */
  readonly controllerRacks?: readonly string[] | undefined;
  /** The brokers that vote in the quorum. By default, all do, or none if there are dedicated controllers. */
  readonly voters?: readonly number[] | undefined;
  /** The node that leads the quorum of a temporary cluster at the start. By default, any voter does. */
  readonly activeController?: number | undefined;
  /** The brokers of the offsets topic's only partition. By default, the cluster creates and places that topic. */
  readonly offsetsReplicas?: readonly number[] | undefined;
  /** The number of log directories of each broker. By default, there is one. */
  readonly logDirs?: number | undefined;
  /** The one-way delay between any two nodes. By default, there is none. */
  readonly linkDelayMs?: number | undefined;
  /** Whether the connections of a node that loses power go silent. By default, they close. */
  readonly deadHosts?: 'silent' | 'closing' | undefined;
  readonly profile: 'laptop' | 'kafka';
  /** An engine choice (core/settings/broker-engine.ts). By default, the drill runs on any engine that supports its steps. */
  readonly engine?: string | undefined;
  /** The engine that the file names. Unlike `engine`, it is kept when the user chooses another one for a run. */
  readonly statedEngine?: string | undefined;
  /** By default, the engine decides. See `chooseEligibleLeaderReplicas`. */
  readonly eligibleLeaderReplicas?: boolean | undefined;
  /** Whether the drill needs a schema registry. */
  readonly schemaRegistry: boolean;
  /** The first broker's port in the temporary cluster. By default, a free port is used. */
  readonly port?: number | undefined;
  readonly configs: Readonly<Record<string, string>>;
  readonly topics: readonly TopicPlan[];
  readonly producers: readonly ProducerPlan[];
  readonly groups: readonly ConsumerGroupPlan[];
  readonly copiers: readonly CopierPlan[];
  readonly programs: readonly ProgramPlan[];
  readonly registrars: readonly SchemaRegistrationPlan[];
  readonly questions: DrillFile['predict'];
  readonly steps: readonly PlannedStep[];
  /** Set if the drill is an incident: an exercise in which the user must find a hidden fault. Null otherwise. */
  readonly incident: IncidentPlan | null;
  readonly expectations: readonly { readonly measure: string; readonly bound: ExpectedValueOrRange }[];
  readonly original?: OriginalFailure | undefined;
  readonly source: string;
  /** The directory in which the programs run, if it is not the working directory. See program-directory.ts. */
  readonly directory?: string;
};
