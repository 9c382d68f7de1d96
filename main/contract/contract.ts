// The contract between the engine and its clients: every endpoint and push channel. The page, the command line and MCP
// all use it. Each feature declares its endpoints in endpoints/.
//
// The types of both sides are derived from these lists, so a mismatch is a compile error. Types do not protect against
// what arrives at run time, so the host (the serving side) also validates every input against its schema before calling
// a handler.
//
// A workspace is one cluster in the app. The endpoints in `AppEndpoint` address the app as a whole. All others address
// the workspace named in the message, which defaults to the workspace that the app was started with.

import * as v from 'valibot';
import { accessInputs, type AccessOutputs } from './endpoints/access.ts';
import { brokerInputs, type BrokerOutputs } from './endpoints/brokers.ts';
import { cloneInputs, type CloneOutputs } from './endpoints/clone.ts';
import { clusterInputs, type ClusterOutputs } from './endpoints/cluster.ts';
import { connectInputs, type ConnectOutputs } from './endpoints/connect.ts';
import { copyInputs, type CopyOutputs } from './endpoints/copy.ts';
import { drillInputs, type DrillOutputs } from './endpoints/drills.ts';
import { faultInputs, type FaultOutputs } from './endpoints/faults.ts';
import { groupInputs, type GroupOutputs } from './endpoints/groups.ts';
import { healthInputs, type HealthOutputs } from './endpoints/health.ts';
import { incidentInputs, type IncidentOutputs } from './endpoints/incidents.ts';
import { labInputs, type LabOutputs } from './endpoints/labs.ts';
import { messageInputs, type MessageOutputs } from './endpoints/messages.ts';
import { preferenceInputs, type PreferenceOutputs } from './endpoints/preferences.ts';
import { probeInputs, type ProbeOutputs } from './endpoints/probes.ts';
import { moveInputs, type MoveOutputs } from './endpoints/moves.ts';
import { producerInputs, type ProducerOutputs } from './endpoints/producers.ts';
import { quorumInputs, type QuorumOutputs } from './endpoints/quorum.ts';
import { rehearsalInputs, type RehearsalOutputs } from './endpoints/rehearsals.ts';
import { requestInputs, type RequestOutputs } from './endpoints/requests.ts';
import { sampleInputs, type SampleOutputs } from './endpoints/samples.ts';
import { schemaInputs, type SchemaOutputs } from './endpoints/schemas.ts';
import { segmentInputs, type SegmentOutputs } from './endpoints/segments.ts';
import { topicInputs, type TopicOutputs } from './endpoints/topics.ts';
import { transactionInputs, type TransactionOutputs } from './endpoints/transactions.ts';
import { workspaceInputs, type WorkspaceOutputs } from './endpoints/workspaces.ts';
import type { DrillProgress } from './drill-views.ts';
import type { KeyLabRunView } from './lab-views.ts';
import type { ProbeView } from './probe-views.ts';
import type { PresetBenchmarkView } from './producer-views.ts';
import type { RehearsalProgress } from './rehearsal-views.ts';
import type { RequestsPush } from './request-views.ts';
import type { GroupAlert } from './lag-views.ts';
import type { ClusterSample } from './sample-views.ts';
import type { ClusterDelta } from './views.ts';
import type { WorkspaceList } from './workspace-views.ts';

/** Input schemas of all endpoints. */
export const endpointInputSchemas = {
  ...accessInputs,
  ...brokerInputs,
  ...cloneInputs,
  ...clusterInputs,
  ...connectInputs,
  ...copyInputs,
  ...drillInputs,
  ...groupInputs,
  ...healthInputs,
  ...incidentInputs,
  ...labInputs,
  ...preferenceInputs,
  ...probeInputs,
  ...producerInputs,
  ...quorumInputs,
  ...rehearsalInputs,
  ...requestInputs,
  ...sampleInputs,
  ...faultInputs,
  ...messageInputs,
  ...moveInputs,
  ...schemaInputs,
  ...segmentInputs,
  ...topicInputs,
  ...transactionInputs,
  ...workspaceInputs,
} as const;

/** Response types of all endpoints. */
export type EndpointOutputs = AccessOutputs &
  BrokerOutputs &
  CloneOutputs &
  ClusterOutputs &
  ConnectOutputs &
  CopyOutputs &
  DrillOutputs &
  GroupOutputs &
  HealthOutputs &
  IncidentOutputs &
  LabOutputs &
  PreferenceOutputs &
  ProbeOutputs &
  ProducerOutputs &
  QuorumOutputs &
  RehearsalOutputs &
  RequestOutputs &
  SampleOutputs &
  FaultOutputs &
  MessageOutputs &
  MoveOutputs &
  SchemaOutputs &
  SegmentOutputs &
  TopicOutputs &
  TransactionOutputs &
  WorkspaceOutputs;

export type Endpoint = keyof typeof endpointInputSchemas & keyof EndpointOutputs;
/** Endpoints that address the app as a whole. */
export type AppEndpoint = keyof WorkspaceOutputs | keyof PreferenceOutputs | keyof CloneOutputs;
/** Endpoints that address one cluster. */
export type ClusterEndpoint = Exclude<Endpoint, AppEndpoint>;
export type InputOf<Name extends Endpoint> = v.InferOutput<(typeof endpointInputSchemas)[Name]>;
export type OutputOf<Name extends Endpoint> = EndpointOutputs[Name];

/** The payload type of each push channel. */
export type PushPayloads = {
  readonly 'cluster.delta': ClusterDelta;
  readonly 'cluster.sample': ClusterSample;
  readonly 'drill.progress': DrillProgress;
  readonly 'groups.alert': GroupAlert;
  readonly 'labs.keys': KeyLabRunView;
  readonly 'probe.progress': ProbeView;
  readonly 'producers.measurement': PresetBenchmarkView;
  readonly 'rehearsal.progress': RehearsalProgress;
  /** Requests from clients to brokers. Brokers report requests only while a `requests.*` channel has a subscriber. */
  readonly 'requests.clients': RequestsPush;
  /** Requests between brokers. */
  readonly 'requests.brokers': RequestsPush;
  /** The only app-wide channel. All others belong to one cluster. */
  readonly 'workspaces.changed': WorkspaceList;
};
export type PushChannel = keyof PushPayloads;
export type ClusterChannel = Exclude<PushChannel, 'workspaces.changed'>;
export const pushChannelNames = [
  'cluster.delta',
  'cluster.sample',
  'drill.progress',
  'groups.alert',
  'labs.keys',
  'probe.progress',
  'producers.measurement',
  'rehearsal.progress',
  'requests.clients',
  'requests.brokers',
  'workspaces.changed',
] as const satisfies readonly PushChannel[];

/** An error response for the user. `message` states what failed, and `advice`, if present, how to fix it. */
export type ErrorResponse = { readonly code: string; readonly message: string; readonly advice: string | null };

/**
 * The maximum size of a message from a client. It is large enough for a Base64-encoded Kafka request of 100 MiB, the
 * default limit of brokers.
 */
export const clientMessageBytesMax = 160 * 1024 * 1024;

const workspace = v.optional(v.string());
/**
 * The messages that the UI, the command line or the MCP server sends to Highwater's engine. `workspace` selects the
 * cluster, and defaults to the one that the app was started with.
 */
export const clientMessageSchema = v.union([
  v.object({ type: v.literal('request'), id: v.number(), endpoint: v.string(), input: v.unknown(), workspace }),
  v.object({ type: v.picklist(['subscribe', 'unsubscribe']), channel: v.picklist(pushChannelNames), workspace }),
]);
export type ClientMessage = v.InferOutput<typeof clientMessageSchema>;
export type HostMessage =
  | { readonly type: 'answer'; readonly id: number; readonly output: unknown }
  | { readonly type: 'refusal'; readonly id: number; readonly refusal: ErrorResponse }
  | { readonly type: 'push'; readonly channel: string; readonly payload: unknown; readonly workspace?: string };

/**
 * The interface through which a client calls the engine, over any transport. To add a feature, add an endpoint or a
 * channel rather than a method here.
 */
export type Bridge = {
  request<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>, workspace?: string): Promise<OutputOf<Name>>;
  /** Returns a function that unsubscribes. */
  subscribe<Name extends PushChannel>(
    channel: Name,
    receive: (payload: PushPayloads[Name]) => void,
    workspace?: string,
  ): () => void;
};
