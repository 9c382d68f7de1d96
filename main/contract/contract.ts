// The list of all endpoints of the page. Endpoints `workspaces.*` address the app, all others the cluster of the
// workspace that the message names (by default the one that the app was started with). Client and host types are
// derived from it, so a difference is a compile error. The host validates every input. Each feature's endpoints are in
// endpoints/. Used over Electron IPC and over a WebSocket.

import type * as v from 'valibot';
import { accessInputs, type AccessOutputs } from './endpoints/access.ts';
import { brokerInputs, type BrokerOutputs } from './endpoints/brokers.ts';
import { clusterInputs, type ClusterOutputs } from './endpoints/cluster.ts';
import { drillInputs, type DrillOutputs } from './endpoints/drills.ts';
import { faultInputs, type FaultOutputs } from './endpoints/faults.ts';
import { groupInputs, type GroupOutputs } from './endpoints/groups.ts';
import { incidentInputs, type IncidentOutputs } from './endpoints/incidents.ts';
import { labInputs, type LabOutputs } from './endpoints/labs.ts';
import { messageInputs, type MessageOutputs } from './endpoints/messages.ts';
import { probeInputs, type ProbeOutputs } from './endpoints/probes.ts';
import { moveInputs, type MoveOutputs } from './endpoints/moves.ts';
import { producerInputs, type ProducerOutputs } from './endpoints/producers.ts';
import { quorumInputs, type QuorumOutputs } from './endpoints/quorum.ts';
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
import type { MeasurementView } from './producer-views.ts';
import type { RequestsPush } from './request-views.ts';
import type { ClusterSample } from './sample-views.ts';
import type { ClusterDelta } from './views.ts';
import type { WorkspaceList } from './workspace-views.ts';

/** Input schemas of all requests, one file a feature. */
export const inputs = {
  ...accessInputs,
  ...brokerInputs,
  ...clusterInputs,
  ...drillInputs,
  ...groupInputs,
  ...incidentInputs,
  ...labInputs,
  ...probeInputs,
  ...producerInputs,
  ...quorumInputs,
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

/** What each request answers. */
export type Outputs = AccessOutputs &
  BrokerOutputs &
  ClusterOutputs &
  DrillOutputs &
  GroupOutputs &
  IncidentOutputs &
  LabOutputs &
  ProbeOutputs &
  ProducerOutputs &
  QuorumOutputs &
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

export type Endpoint = keyof typeof inputs & keyof Outputs;
/** Asked of the app as a whole. */
export type AppEndpoint = keyof WorkspaceOutputs;
/** Asked of one cluster. */
export type ClusterEndpoint = Exclude<Endpoint, AppEndpoint>;
export type InputOf<Name extends Endpoint> = v.InferOutput<(typeof inputs)[Name]>;
export type OutputOf<Name extends Endpoint> = Outputs[Name];

/** Pushed to subscribers. */
export type PushPayloads = {
  readonly 'cluster.delta': ClusterDelta;
  readonly 'cluster.sample': ClusterSample;
  readonly 'drill.progress': DrillProgress;
  readonly 'labs.keys': KeyLabRunView;
  readonly 'probe.progress': ProbeView;
  readonly 'producers.measurement': MeasurementView;
  /** What clients ask of brokers. Brokers report it only while somebody listens here. */
  readonly 'requests.clients': RequestsPush;
  /** What brokers ask each other. */
  readonly 'requests.brokers': RequestsPush;
  /** Of the app as a whole; the other channels are a cluster's. */
  readonly 'workspaces.changed': WorkspaceList;
};
export type Channel = keyof PushPayloads;
export type ClusterChannel = Exclude<Channel, 'workspaces.changed'>;
export const channels = [
  'cluster.delta',
  'cluster.sample',
  'drill.progress',
  'labs.keys',
  'probe.progress',
  'producers.measurement',
  'requests.clients',
  'requests.brokers',
  'workspaces.changed',
] as const satisfies readonly Channel[];

/** A refusal that a person reads: what happened, and what to do. */
export type Refusal = { readonly code: string; readonly message: string; readonly advice: string | null };

/**
 * What a page may send at once: a record as large as brokers take by default (100 MiB), in Base64, with room for the rest.
 */
export const clientMessageBytesMax = 160 * 1024 * 1024;

/** Messages on the transport, both shells alike. Without `workspace` the app's first one is meant. */
export type ClientMessage =
  | {
      readonly type: 'request';
      readonly id: number;
      readonly endpoint: string;
      readonly input: unknown;
      readonly workspace?: string;
    }
  | { readonly type: 'subscribe'; readonly channel: string; readonly workspace?: string }
  | { readonly type: 'unsubscribe'; readonly channel: string; readonly workspace?: string };
export type HostMessage =
  | { readonly type: 'answer'; readonly id: number; readonly output: unknown }
  | { readonly type: 'refusal'; readonly id: number; readonly refusal: Refusal }
  | { readonly type: 'push'; readonly channel: string; readonly payload: unknown; readonly workspace?: string };

/** What both preload and WebSocket transport give the renderer; never grows. */
export type Bridge = {
  request<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>, workspace?: string): Promise<OutputOf<Name>>;
  /** Returns the function that ends the subscription. */
  subscribe<Name extends Channel>(
    channel: Name,
    receive: (payload: PushPayloads[Name]) => void,
    workspace?: string,
  ): () => void;
};

/** One key for a channel of one workspace, at both ends. */
export const channelKey = (channel: string, workspace: string | undefined): string => `${workspace ?? ''} ${channel}`;
