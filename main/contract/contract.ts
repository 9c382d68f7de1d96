// The API between the engine (Highwater's backend) and its clients: the UI, the command line and the MCP server. This
// file collects every endpoint and push channel; each feature declares its endpoints in endpoints/.
//
// The types of both sides are derived from these lists, so a mismatch is a compile error. Every input is also validated
// against its schema at run time, before its handler is called.
//
// The endpoints in `AppEndpoint` address the app as a whole. All others address one cluster, which the message names in
// `workspace`. The default is the cluster that the app was started with.

import * as v from 'valibot';
import { accessEndpointInputs, type AccessEndpointOutputs } from './endpoints/access.ts';
import { brokerEndpointInputs, type BrokerEndpointOutputs } from './endpoints/brokers.ts';
import { checkpointEndpointInputs, type CheckpointEndpointOutputs } from './endpoints/checkpoints.ts';
import { cleanEndpointInputs, type CleanEndpointOutputs } from './endpoints/clean.ts';
import { cloneEndpointInputs, type CloneEndpointOutputs } from './endpoints/clone.ts';
import { clusterEndpointInputs, type ClusterEndpointOutputs } from './endpoints/cluster.ts';
import { connectEndpointInputs, type ConnectEndpointOutputs } from './endpoints/connect.ts';
import { copyEndpointInputs, type CopyEndpointOutputs } from './endpoints/copy.ts';
import { drillEndpointInputs, type DrillEndpointOutputs } from './endpoints/drills.ts';
import { faultEndpointInputs, type FaultEndpointOutputs } from './endpoints/faults.ts';
import { groupEndpointInputs, type GroupEndpointOutputs } from './endpoints/groups.ts';
import { checkEndpointInputs, type CheckEndpointOutputs } from './endpoints/check.ts';
import { incidentEndpointInputs, type IncidentEndpointOutputs } from './endpoints/incidents.ts';
import { jobEndpointInputs, type JobEndpointOutputs } from './endpoints/jobs.ts';
import { labEndpointInputs, type LabEndpointOutputs } from './endpoints/labs.ts';
import { recordEndpointInputs, type RecordEndpointOutputs } from './endpoints/records.ts';
import { preferenceEndpointInputs, type PreferenceEndpointOutputs } from './endpoints/preferences.ts';
import { probeEndpointInputs, type ProbeEndpointOutputs } from './endpoints/probes.ts';
import { serviceDrillEndpointInputs, type ServiceDrillEndpointOutputs } from './endpoints/service-drills.ts';
import { serviceEndpointInputs, type ServiceEndpointOutputs } from './endpoints/services.ts';
import { projectEndpointInputs, type ProjectEndpointOutputs } from './endpoints/project.ts';
import {
  reassignmentEndpointInputs,
  type MoveJobEndpointOutputs,
  type ReassignmentEndpointOutputs,
} from './endpoints/moves.ts';
import { producerEndpointInputs, type ProducerEndpointOutputs } from './endpoints/producers.ts';
import { quorumEndpointInputs, type QuorumEndpointOutputs } from './endpoints/quorum.ts';
import { rehearsalEndpointInputs, type RehearsalEndpointOutputs } from './endpoints/rehearsals.ts';
import { requestCaptureEndpointInputs, type RequestCaptureEndpointOutputs } from './endpoints/requests.ts';
import { metricsHistoryEndpointInputs, type MetricsHistoryEndpointOutputs } from './endpoints/samples.ts';
import { schemaEndpointInputs, type SchemaEndpointOutputs } from './endpoints/schemas.ts';
import { segmentEndpointInputs, type SegmentEndpointOutputs } from './endpoints/segments.ts';
import { topicEndpointInputs, type TopicEndpointOutputs } from './endpoints/topics.ts';
import { tourEndpointInputs, type TourEndpointOutputs } from './endpoints/tour.ts';
import { transactionEndpointInputs, type TransactionEndpointOutputs } from './endpoints/transactions.ts';
import { userDrillEndpointInputs, type UserDrillEndpointOutputs } from './endpoints/user-drills.ts';
import { watchEndpointInputs, type LiveWatch, type WatchEndpointOutputs } from './endpoints/watch.ts';
import { workspaceEndpointInputs, type WorkspaceEndpointOutputs } from './endpoints/workspaces.ts';
import type { DeclaredService } from './declared-services.ts';
import type { DrillProgress } from './drill-views.ts';
import type { JobView } from './job-views.ts';
import type { KeySkewLabRunView } from './lab-views.ts';
import type { ProbeView } from './probe-views.ts';
import type { ComparedDrill } from './service-drill.ts';
import type { ProducerBenchmarkView } from './producer-views.ts';
import type { RehearsalProgress } from './rehearsal-views.ts';
import type { RequestMonitorUpdate } from './request-views.ts';
import type { GroupAlert } from './lag-views.ts';
import type { ClusterMetricsSample } from './sample-views.ts';
import type { TourView } from './tour.ts';
import type { ClusterDelta } from './views.ts';
import type { WorkspaceList } from './workspace-views.ts';
import type { Previewed } from './previewed.ts';
import { recordJobEndpointInputs, type RecordJobEndpointOutputs } from './endpoints/record-jobs.ts';

/** Input schemas of all endpoints. */
export const endpointInputSchemas = {
  ...accessEndpointInputs,
  ...brokerEndpointInputs,
  ...checkpointEndpointInputs,
  ...cleanEndpointInputs,
  ...cloneEndpointInputs,
  ...clusterEndpointInputs,
  ...connectEndpointInputs,
  ...copyEndpointInputs,
  ...drillEndpointInputs,
  ...groupEndpointInputs,
  ...checkEndpointInputs,
  ...incidentEndpointInputs,
  ...jobEndpointInputs,
  ...recordJobEndpointInputs,
  ...labEndpointInputs,
  ...preferenceEndpointInputs,
  ...probeEndpointInputs,
  ...serviceDrillEndpointInputs,
  ...producerEndpointInputs,
  ...projectEndpointInputs,
  ...quorumEndpointInputs,
  ...rehearsalEndpointInputs,
  ...requestCaptureEndpointInputs,
  ...metricsHistoryEndpointInputs,
  ...faultEndpointInputs,
  ...recordEndpointInputs,
  ...reassignmentEndpointInputs,
  ...schemaEndpointInputs,
  ...segmentEndpointInputs,
  ...serviceEndpointInputs,
  ...topicEndpointInputs,
  ...tourEndpointInputs,
  ...transactionEndpointInputs,
  ...userDrillEndpointInputs,
  ...watchEndpointInputs,
  ...workspaceEndpointInputs,
} as const;

/** Response types of all endpoints. */
export type EndpointOutputs = AccessEndpointOutputs &
  BrokerEndpointOutputs &
  CheckpointEndpointOutputs &
  CleanEndpointOutputs &
  CloneEndpointOutputs &
  ClusterEndpointOutputs &
  ConnectEndpointOutputs &
  CopyEndpointOutputs &
  DrillEndpointOutputs &
  GroupEndpointOutputs &
  CheckEndpointOutputs &
  IncidentEndpointOutputs &
  JobEndpointOutputs &
  RecordJobEndpointOutputs &
  LabEndpointOutputs &
  PreferenceEndpointOutputs &
  ProbeEndpointOutputs &
  ServiceDrillEndpointOutputs &
  ProducerEndpointOutputs &
  ProjectEndpointOutputs &
  QuorumEndpointOutputs &
  RehearsalEndpointOutputs &
  RequestCaptureEndpointOutputs &
  MetricsHistoryEndpointOutputs &
  FaultEndpointOutputs &
  RecordEndpointOutputs &
  MoveJobEndpointOutputs &
  ReassignmentEndpointOutputs &
  SchemaEndpointOutputs &
  SegmentEndpointOutputs &
  ServiceEndpointOutputs &
  TopicEndpointOutputs &
  TourEndpointOutputs &
  TransactionEndpointOutputs &
  UserDrillEndpointOutputs &
  WatchEndpointOutputs &
  WorkspaceEndpointOutputs;

export type Endpoint = keyof typeof endpointInputSchemas & keyof EndpointOutputs;
/** Endpoints that address the app as a whole. */
export type AppEndpoint =
  | keyof WorkspaceEndpointOutputs
  | keyof PreferenceEndpointOutputs
  | keyof UserDrillEndpointOutputs
  | keyof CloneEndpointOutputs
  | keyof RecordJobEndpointOutputs;
/** Endpoints that address one cluster. */
export type ClusterEndpoint = Exclude<Endpoint, AppEndpoint>;
type EndpointInputs = {
  [Name in Endpoint]: v.InferOutput<(typeof endpointInputSchemas)[Name]> & {
    /** Only the endpoints in `bindings.ts` accept this field. */
    readonly previewed?: Previewed | undefined;
  };
};
export type InputOf<Name extends Endpoint> = EndpointInputs[Name];
export type OutputOf<Name extends Endpoint> = EndpointOutputs[Name];

/** The payload type of each push channel. */
export type PushChannelPayloads = {
  readonly 'cluster.delta': ClusterDelta;
  readonly 'cluster.sample': ClusterMetricsSample;
  readonly 'drill.progress': DrillProgress;
  /** The current step of fetching and starting Apache Kafka for a temporary cluster. */
  readonly 'engine.progress': { readonly text: string };
  readonly 'groups.alert': GroupAlert;
  readonly 'jobs.changed': readonly JobView[];
  readonly 'labs.keys': KeySkewLabRunView;
  readonly 'probe.progress': ProbeView;
  readonly 'producers.measurement': ProducerBenchmarkView;
  readonly 'rehearsal.progress': RehearsalProgress;
  /** Requests from clients to brokers. Brokers report requests only while a `requests.*` channel has a subscriber. */
  readonly 'requests.clients': RequestMonitorUpdate;
  /** Requests between brokers. */
  readonly 'requests.brokers': RequestMonitorUpdate;
  readonly 'serviceDrill.progress': ComparedDrill;
  /** The complete list, whenever it changes. `services.list` returns the current one. */
  readonly 'services.changed': readonly DeclaredService[];
  /** Names the services that have new lines for `services.output`, a few times per second at most. */
  readonly 'services.printed': { readonly names: readonly string[] };
  /** Null while there is no tour. Each new subscriber receives the current state. */
  readonly 'tour.changed': TourView | null;
  readonly 'watch.progress': LiveWatch;
  /** Carries no messages. The shells subscribe to it while a visible window shows the cluster. */
  readonly 'window.visible': null;
  /** The only app-wide channel. All others belong to one cluster. */
  readonly 'workspaces.changed': WorkspaceList;
};
export type PushChannel = keyof PushChannelPayloads;
export type ClusterPushChannel = Exclude<PushChannel, 'workspaces.changed'>;
export const allPushChannels = [
  'cluster.delta',
  'cluster.sample',
  'drill.progress',
  'engine.progress',
  'groups.alert',
  'jobs.changed',
  'labs.keys',
  'probe.progress',
  'producers.measurement',
  'rehearsal.progress',
  'requests.clients',
  'requests.brokers',
  'serviceDrill.progress',
  'services.changed',
  'services.printed',
  'tour.changed',
  'watch.progress',
  'window.visible',
  'workspaces.changed',
] as const satisfies readonly PushChannel[];

/** An error response for the user. `message` states what failed, and `advice`, if present, how to fix it. */
export type ErrorResponse = { readonly code: string; readonly message: string; readonly advice: string | null };

/**
 * The maximum size of a message from a client. It is large enough for a Base64-encoded Kafka request of 100 MiB, the
 * default limit of brokers.
 */
export const messageToEngineBytesMax = 160 * 1024 * 1024;

const workspace = v.optional(v.string());
/**
 * The messages that the UI, the command line or the MCP server sends to Highwater's engine. `workspace` selects the
 * cluster, and defaults to the one that the app was started with.
 */
export const messageToEngineSchema = v.union([
  v.object({ type: v.literal('request'), id: v.number(), endpoint: v.string(), input: v.unknown(), workspace }),
  v.object({
    type: v.picklist(['subscribe', 'unsubscribe']),
    channel: v.picklist(allPushChannels),
    workspace,
    /** Requests the pushes in batches, each of which the client confirms (see `push-pacer.ts`). */
    isPaced: v.optional(v.boolean()),
  }),
  v.object({ type: v.literal('confirm') }),
]);
export type MessageToEngine = v.InferOutput<typeof messageToEngineSchema>;
export type PushMessage = {
  readonly type: 'push';
  readonly channel: string;
  readonly payload: unknown;
  readonly workspace?: string;
};
export type MessageFromEngine =
  | { readonly type: 'answer'; readonly id: number; readonly output: unknown }
  | { readonly type: 'refusal'; readonly id: number; readonly refusal: ErrorResponse }
  | PushMessage
  | { readonly type: 'batch'; readonly pushes: readonly PushMessage[] };

/**
 * The interface through which a client calls the engine (Highwater's backend), over any transport. To add a feature,
 * add an endpoint or a channel rather than a method here.
 */
export type EngineTransport = {
  request<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>, workspace?: string): Promise<OutputOf<Name>>;
  /** Returns a function that unsubscribes. */
  subscribe<Name extends PushChannel>(
    channel: Name,
    receive: (payload: PushChannelPayloads[Name]) => void,
    workspace?: string,
  ): () => void;
};
