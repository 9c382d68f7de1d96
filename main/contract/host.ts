// Serves the engine's endpoints and push channels, with one session per connected client. This module does no I/O: the
// caller passes messages in and out.
//
// A session validates every input against its endpoint's schema before it runs the handler. While the session is open,
// every well-formed request gets exactly one response, either an output or an error. Closing the session ends all of
// its subscriptions.

import * as v from 'valibot';
import { channelKey } from './client.ts';
import {
  messageToEngineSchema,
  endpointInputSchemas,
  type AppEndpoint,
  type PushChannel,
  type ClusterPushChannel,
  type ClusterEndpoint,
  type Endpoint,
  type MessageFromEngine,
  type InputOf,
  type OutputOf,
  type PushChannelPayloads,
  type ErrorResponse,
} from './contract.ts';
import { cloneEndpointInputs } from './endpoints/clone.ts';
import { preferenceEndpointInputs } from './endpoints/preferences.ts';
import { userDrillEndpointInputs } from './endpoints/user-drills.ts';
import { recordJobEndpointInputs } from './endpoints/record-jobs.ts';
import type { JobKeeper } from './job-views.ts';
import { workspaceEndpointInputs } from './endpoints/workspaces.ts';
import { PushPacer } from './push-pacer.ts';
import { findUnboundFact } from './bindings.ts';
import { previewedSchema } from './previewed.ts';
import { parseIncidentAddress } from './placement.ts';

/** One handler per cluster endpoint. A missing handler is a compile error. */
export type EndpointHandlers = {
  readonly [Name in ClusterEndpoint]: (input: InputOf<Name>) => Promise<OutputOf<Name>> | OutputOf<Name>;
};
/** `address` names the cluster that the request was sent to. */
export type AppHandlers = {
  readonly [Name in AppEndpoint]: (
    input: InputOf<Name>,
    address?: string | null,
  ) => Promise<OutputOf<Name>> | OutputOf<Name>;
};

/** The endpoint handlers and push channels of one cluster. */
export type ClusterApi = {
  readonly handlers: EndpointHandlers;
  readonly jobs?: JobKeeper | undefined;
  /** The temporary cluster of the incident that the user is handling, if there is one. */
  readonly incidentCluster?: ClusterApi | undefined;
  /** Returns a function that unsubscribes. */
  subscribe<Name extends ClusterPushChannel>(
    channel: Name,
    receive: (payload: PushChannelPayloads[Name]) => void,
  ): () => void;
};

/**
 * The interface that the web server and the Electron app expose to the page: the app's own handlers, and access to each
 * of its clusters.
 */
export type AppApi = {
  readonly handlers: AppHandlers;
  /**
   * Returns the cluster of a workspace. Null selects the workspace that the app was started with. Throws if the cluster
   * is not running.
   */
  cluster(workspace: string | null): ClusterApi;
  /** Returns the few handlers that serve a workspace while it is stopped, and none while it runs. */
  stoppedHandlers(workspace: string | null): Partial<EndpointHandlers>;
  /**
   * Subscribes to a channel and returns a function that unsubscribes. The subscription survives restarts of the
   * cluster.
   */
  subscribe<Name extends PushChannel>(
    channel: Name,
    workspace: string | null,
    receive: (payload: PushChannelPayloads[Name]) => void,
  ): () => void;
};

/**
 * Wraps one cluster as an `AppApi`, so that it can be served without the rest of the app. Requests to app-wide
 * endpoints, and requests that select a cluster by its workspace id, are rejected.
 */
export function wrapClusterAsAppApi(api: ClusterApi): AppApi {
  const refuse = (): never => {
    throw Object.assign(new Error('this connection is limited to one cluster and cannot access the app'), {
      code: 'NEEDS_APP',
    });
  };
  return {
    get handlers() {
      return refuse();
    },
    stoppedHandlers: () => ({}),
    cluster: (workspace) => (workspace === null ? api : refuse()),
    subscribe: (channel, workspace, receive) =>
      channel === 'workspaces.changed' || workspace !== null
        ? () => undefined
        : api.subscribe<ClusterPushChannel>(
            channel,
            receive as (payload: PushChannelPayloads[ClusterPushChannel]) => void,
          ),
  };
}

export type EngineSession = { receive(message: unknown): void; close(): void };

/**
 * The maximum number of requests in flight per session. Further requests are rejected. A page normally has only a few.
 */
const requestsInFlightMax = 256;

const tooManyRequests: ErrorResponse = {
  code: 'TOO_MANY_REQUESTS',
  message: `more than ${requestsInFlightMax} requests at once`,
  advice: 'wait for responses before sending more requests',
};

/** The maximum number of subscriptions per client. The UI needs only a few, because it shows one cluster at a time. */
const subscriptionsMax = 64;

/** Opens a session for one client. The session calls `send` for each response and each push message. */
export function openSession(app: AppApi, send: (message: MessageFromEngine) => void): EngineSession {
  const subscriptions = new Map<string, () => void>();
  const pacer = new PushPacer(send);
  let inFlight = 0;
  let isClosed = false;
  return {
    receive(message) {
      if (isClosed) return;
      const parsed = v.safeParse(messageToEngineSchema, message);
      if (!parsed.success) return;
      const client = parsed.output;
      if (client.type === 'confirm') return pacer.confirm();
      if (client.type === 'request') {
        const { id } = client;
        if (inFlight >= requestsInFlightMax) {
          send({ type: 'refusal', id, refusal: tooManyRequests });
          return;
        }
        inFlight++;
        void handleRequest(app, client).then((result) => {
          inFlight--;
          if (isClosed) return;
          pacer.flush();
          send({ ...result, id });
        });
        return;
      }
      const { channel, workspace } = client;
      const key = channelKey(channel, workspace);
      subscriptions.get(key)?.();
      subscriptions.delete(key);
      if (client.type === 'unsubscribe' || subscriptions.size >= subscriptionsMax) return;
      const scope = workspace === undefined ? {} : { workspace };
      subscriptions.set(
        key,
        subscribeTo(app, channel, workspace ?? null, (payload) => {
          const push = { type: 'push', channel, payload, ...scope } as const;
          if (client.isPaced === true) pacer.push(push);
          else send(push);
        }),
      );
    },
    close() {
      isClosed = true;
      for (const end of subscriptions.values()) end();
      subscriptions.clear();
    },
  };
}

/** A request for an incident that has ended is refused, so that it can never change the user's cluster instead. */
export function findCluster(app: AppApi, address: string | null): ClusterApi {
  const incident = parseIncidentAddress(address);
  const cluster = incident === null ? app.cluster(address) : app.cluster(incident.workspace).incidentCluster;
  if (cluster !== undefined) return cluster;
  throw Object.assign(new Error('the incident has ended, and its temporary cluster is gone'), { code: 'NO_INCIDENT' });
}

export function subscribeTo(
  app: AppApi,
  channel: PushChannel,
  address: string | null,
  receive: (payload: unknown) => void,
): () => void {
  if (channel === 'workspaces.changed' || parseIncidentAddress(address) === null)
    return app.subscribe(channel, address, receive);
  try {
    return findCluster(app, address).subscribe(channel, receive);
  } catch {
    // A subscription has no response. The page learns from `drill.progress` that the incident has ended.
    return () => undefined;
  }
}

/** Validates and handles one request. Errors are returned as error responses, never thrown. */
async function handleRequest(
  app: AppApi,
  { endpoint, input, workspace }: { endpoint: string; input: unknown; workspace?: string | undefined },
): Promise<{ type: 'answer'; output: unknown } | { type: 'refusal'; refusal: ErrorResponse }> {
  if (!isEndpoint(endpoint)) {
    const advice = 'the cluster may be running an older version of Highwater: restart it';
    return {
      type: 'refusal',
      refusal: { code: 'UNKNOWN_ENDPOINT', message: `there is no endpoint ${endpoint}`, advice },
    };
  }
  const parsed = v.safeParse<v.GenericSchema<unknown, object>>(endpointInputSchemas[endpoint], input);
  if (!parsed.success) return refuseInput(endpoint, describeIssue(parsed.issues[0]));
  const binding = v.safeParse(bindingSchema, input);
  if (!binding.success) return refuseInput(endpoint, describeIssue(binding.issues[0]));
  const unboundFact = findUnboundFact(endpoint, binding.output.previewed ?? {});
  if (unboundFact !== undefined) return refuseInput(endpoint, `previewed.${unboundFact} does not apply`);
  try {
    const handlers = isAppEndpoint(endpoint) ? app.handlers : findClusterHandlers(app, workspace ?? null, endpoint);
    const handler = (handlers as Record<string, (value: unknown, address?: string) => unknown>)[endpoint];
    const value = { ...parsed.output, ...binding.output };
    const output = await (isAppEndpoint(endpoint) ? handler?.(value, workspace) : handler?.(value));
    return { type: 'answer', output: output ?? null };
  } catch (error) {
    return { type: 'refusal', refusal: toErrorResponse(error) };
  }
}

function findClusterHandlers(
  app: AppApi,
  workspace: string | null,
  endpoint: ClusterEndpoint,
): Partial<EndpointHandlers> {
  const stopped = app.stoppedHandlers(workspace);
  return endpoint in stopped ? stopped : findCluster(app, workspace).handlers;
}

const bindingSchema = v.object({ previewed: v.optional(previewedSchema) });

function describeIssue(issue: v.BaseIssue<unknown>): string {
  const field = v.getDotPath(issue) ?? 'the input';
  return issue.expected === null
    ? `${field}: ${issue.message}`
    : `${field} must be ${issue.expected}, but is ${issue.received}`;
}

function refuseInput(endpoint: string, problem: string): { type: 'refusal'; refusal: ErrorResponse } {
  return { type: 'refusal', refusal: { code: 'BAD_INPUT', message: `${problem} (${endpoint})`, advice: null } };
}

function isAppEndpoint(name: Endpoint): name is AppEndpoint {
  return [
    workspaceEndpointInputs,
    preferenceEndpointInputs,
    userDrillEndpointInputs,
    cloneEndpointInputs,
    recordJobEndpointInputs,
  ].some((inputs) => Object.hasOwn(inputs, name));
}

function isEndpoint(name: string): name is Endpoint {
  return Object.hasOwn(endpointInputSchemas, name);
}

export function toErrorResponse(error: unknown): ErrorResponse {
  if (!(error instanceof Error)) return { code: 'FAILED', message: String(error), advice: null };
  const { code, advice } = error as { code?: unknown; advice?: unknown };
  return {
    code: typeof code === 'string' ? code : 'FAILED',
    message: error.message,
    advice: typeof advice === 'string' ? advice : null,
  };
}
