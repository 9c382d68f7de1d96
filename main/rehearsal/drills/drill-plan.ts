// A drill as the runner needs it: durations in milliseconds, each step one discriminated action. Made from a file by
// plan-drill.ts.

import type { CauseKind } from '../../contract/incident-views.ts';
import type { Moment } from '../../contract/probe-views.ts';
import type { ProgramPlan } from '../program/program-plan.ts';
import type { FaultDirection, FaultKind } from '../../core/faults.ts';
import type { CopierPlan, GroupPlan, KeysSetting, ProducerPlan, RegistrarPlan } from '../clients/client-plans.ts';
import type { Bound, DrillFile } from './drill-file.ts';
import type { Role } from './roles.ts';

export type PartitionName = { readonly topic: string; readonly partition: number };

export type Wait =
  | { readonly kind: 'acknowledged' | 'consumed' | 'failed'; readonly by: string; readonly more: number }
  | { readonly kind: 'refused'; readonly by: string; readonly error: string | null; readonly more: number }
  | { readonly kind: 'answered'; readonly by: string; readonly withinMs: number }
  /** All of these hold, or one does not: the clients of an incident are well, or suffer. */
  | { readonly kind: 'well' | 'unwell'; readonly all: readonly Wait[] }
  | { readonly kind: 'writesResume'; readonly by: string }
  | { readonly kind: 'writesStall'; readonly by: string; readonly forMs: number }
  | { readonly kind: 'newLeader' | 'offline'; readonly of: PartitionName }
  | { readonly kind: 'leader'; readonly of: PartitionName; readonly is: Role }
  | { readonly kind: 'newController' }
  | { readonly kind: 'inSync'; readonly topic: string; readonly partition: number | null; readonly size: number }
  | { readonly kind: 'fenced' | 'unfenced' | 'ended'; readonly who: Role }
  | { readonly kind: 'lag'; readonly of: string; readonly atLeast: number | null; readonly atMost: number | null }
  | { readonly kind: 'groupStable'; readonly of: string; readonly members: number }
  | { readonly kind: 'copied' | 'registered'; readonly by: string; readonly more: number }
  | { readonly kind: 'copierFenced'; readonly by: string }
  | { readonly kind: 'event'; readonly fields: Readonly<Record<string, unknown>> };

export type TimedWait = { readonly wait: Wait; readonly withinMs: number };

export type BrokerVerb = 'kill' | 'stop' | 'start' | 'restart' | 'pause' | 'resume' | 'powerLoss';

/** The other end of a link. */
export type Peer = Role | 'clients' | 'brokers';

export type Action =
  | (TimedWait & { readonly kind: 'wait' })
  | { readonly kind: 'pause'; readonly forMs: number }
  | { readonly kind: 'broker'; readonly verb: BrokerVerb; readonly who: Role }
  | { readonly kind: 'rollingRestart'; readonly between: TimedWait | null }
  | {
      readonly kind: 'fault';
      readonly fault: FaultKind;
      readonly of: Role;
      /** Empty: who usually is at the other end. */
      readonly from: readonly Peer[];
      readonly direction: FaultDirection;
      /** As the fault has them. */
      readonly amounts: Readonly<Record<string, unknown>>;
    }
  | { readonly kind: 'dropMessages' }
  | { readonly kind: 'heal'; readonly who: Role | null }
  | { readonly kind: 'startProducer' | 'stopProducer'; readonly producer: string }
  | { readonly kind: 'rate'; readonly producer: string; readonly perSecond: number }
  | { readonly kind: 'keys'; readonly producer: string; readonly keys: KeysSetting }
  | {
      readonly kind: 'addMember' | 'stopMember' | 'crashMember' | 'hangMember' | 'poison' | 'sendDeadLetters';
      readonly group: string;
    }
  | { readonly kind: 'work'; readonly group: string; readonly perRecordMs: number }
  | { readonly kind: 'restartClient' | 'rollBackClient'; readonly client: string }
  | { readonly kind: 'quota'; readonly producer: string; readonly bytesPerSecond: number | null }
  | { readonly kind: 'startCopier' | 'crashCopier' | 'freezeCopier' | 'thawCopier'; readonly copier: string }
  | { readonly kind: 'disturb'; readonly program: string; readonly moment: Moment; readonly isAtStart: boolean }
  | { readonly kind: 'killProgram' | 'programWorks'; readonly program: string }
  | { readonly kind: 'config'; readonly topic: string; readonly set: Readonly<Record<string, string>> }
  | { readonly kind: 'elect'; readonly of: PartitionName; readonly isUnclean: boolean };

export type Step = {
  readonly action: Action;
  /** The name that later steps use for the broker of this one. */
  readonly as: string | null;
  /** A sentence; the file's own note where it has one. */
  readonly text: string;
};

export type TopicPlan = {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  /** Its first replica; null: as Kafka places it. */
  readonly leadBy: Role | null;
  /** Holds no replica. */
  readonly without: Role | null;
  readonly configs: Readonly<Record<string, string>>;
};

export type Signal = {
  readonly when: Wait;
  readonly sees: string;
  readonly screen: string;
  readonly metric: string | null;
  readonly command: string | null;
};

/** What the steps of an incident broke, how it shows, and what mends it. */
export type IncidentPlan = {
  readonly cause: CauseKind;
  /** Roles of brokers; names of topics and clients. */
  readonly at: readonly (Role | string)[];
  readonly why: string;
  readonly well: readonly Wait[];
  readonly signals: readonly Signal[];
  readonly cure: readonly Step[];
};

export type DrillPlan = {
  readonly name: string;
  readonly title: string;
  readonly teaches: string;
  readonly story: string;
  readonly level: DrillFile['level'];
  readonly tags: readonly string[];
  readonly brokers: number;
  readonly profile: 'laptop' | 'kafka';
  /** A cluster that is made for the drill gets one. */
  readonly schemaRegistry: boolean;
  readonly configs: Readonly<Record<string, string>>;
  readonly topics: readonly TopicPlan[];
  readonly producers: readonly ProducerPlan[];
  readonly groups: readonly GroupPlan[];
  readonly copiers: readonly CopierPlan[];
  readonly programs: readonly ProgramPlan[];
  readonly registrars: readonly RegistrarPlan[];
  readonly questions: DrillFile['predict'];
  readonly steps: readonly Step[];
  /** Null: a drill, which does what it says. */
  readonly incident: IncidentPlan | null;
  readonly expectations: readonly { readonly measure: string; readonly bound: Bound }[];
  readonly source: string;
};
