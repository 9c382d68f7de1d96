// Re-exports the types from other modules that users can import from 'highwater'. These names are public: if a type is
// renamed in its module, export it here under the old name with `as`.

export type { ClientAuth, SecuredAccess, TlsFiles } from '../cluster/security/secured-access.ts';
export type { ProfileName } from '../core/settings/broker-profiles.ts';
export type { FirstTopic } from '../cluster/topics/first-topic.ts';
export type { Checkpoint } from '../contract/checkpoint-views.ts';
export type { ClientLogin } from '../contract/connection-views.ts';
export type {
  ConnectionFix,
  ConnectionProgress,
  ConnectionReport,
  ConnectionSecrets,
  ConnectionStage,
  ConnectionStep,
  Environment,
  ExternalSettings,
  LoginSource,
  SecurityProtocol,
  TokenSettings,
} from '../contract/connection-views.ts';
export type { DeclaredService, DeclaredServiceExit, DeclaredServiceState } from '../contract/declared-services.ts';
export type {
  AnsweredQuestion,
  ClientTimelineEvent as ClientMark,
  DrillProgress,
  DrillQuestion,
  DrillRunRecord,
  DrillRunSummary,
  DrillRunView,
  DrillSample,
  DrillStepKind,
  DrillStepRecord,
  DrillSummary,
  DrillVerdict,
  ElectionRecord,
  ExpectationResult,
  ClientOutage as Gap,
  GroupSample,
  GroupVerdict,
  Ledger,
  LedgerOutcome as LedgerBucket,
  LedgerCounts,
  LedgerRecord,
  LostRecord,
  ProducerSample,
  ProducerVerdict,
  DrillRunState as RunState,
  ShortenedTimeout as ShortTimeout,
  TopicSample,
} from '../contract/drill-views.ts';
export type {
  IncidentCauseKind as CauseKind,
  Diagnosis,
  IncidentReport,
  OnCallView,
  IncidentTargetKind as PlaceKind,
  IncidentTargets as Places,
  RepairAttempt as RepairDone,
  RepairKind,
  IncidentSymptom as SignalReport,
} from '../contract/incident-views.ts';
export type { Disturbance } from '../contract/moment-kinds.ts';
export type {
  ApiUsageSummary as ConversationStep,
  DeliveryGuarantee as DeliveryPromise,
  ProbeFinding as Finding,
  ProbeMoment as Moment,
  ProbeFaultResult as MomentResult,
  ProbeProgress,
  ProbeReport,
  ProbeSummary,
  ProbeView,
  RecordOutcome as RecordFate,
} from '../contract/probe-views.ts';
export type { RegistrySettings } from '../contract/registry-settings.ts';
export type {
  BrokerView,
  ClusterDelta,
  ClusterView,
  ExternalClusterStatus as ExternalFacts,
  ClusterResizeProgress as FleetChange,
  GroupPartitionView,
  GroupStatus,
  GroupView,
  PackedPartitionMetrics as PartitionFigures,
  PartitionMove,
  PartitionView,
  QuorumView,
  ReplicaView,
  SecuredListenerView as SecuredView,
  PackedTopicMetrics as TopicFigures,
  TopicView,
  WorkloadView,
} from '../contract/views.ts';
export type {
  ActiveFault,
  DiskOperation,
  Fault,
  FaultDirection,
  FaultKind,
  FaultOptions,
  FaultPeer,
  HeldMessage,
  MessageHold,
  MessagePart,
  PowerLossOptions as PowerLoss,
} from '../core/faults/faults.ts';
export type { EventId, EventSource, Journal, JournalEntry, JournalEvent, JournalKind } from '../core/journal.ts';
export type { ProjectReport } from '../project/project-report.ts';
