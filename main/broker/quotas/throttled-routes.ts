// Wraps the client listener's handlers in quota enforcement. The wrapper records a request's usage, returns the
// throttle time in the response, and mutes the connection for that long (KIP-219). Follower fetches and the APIs in
// `exemptApis` are not throttled.

import type { RequestContext } from '../../wire/net/handler.ts';
import type { Route } from '../../wire/net/route.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { fetchApi, type FetchRequest, type FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClientQuotas } from './client-quotas.ts';

type HandlerResult = unknown;

/** APIs that are never throttled: transaction markers from other brokers, and connection setup. */
const exemptApis: ReadonlySet<string> = new Set([
  'WriteTxnMarkers',
  'ApiVersions',
  'SaslHandshake',
  'SaslAuthenticate',
]);
const noReplica = -1;
/**
 * Converts milliseconds of handler time to `request_percentage` units. Using a thread for 1,000 ms per second counts as
 * 100 percent.
 */
const threadPercentPerMs = 0.1;

export function wrapRoutesWithQuotas(routes: readonly Route[], quotas: ClientQuotas, clock: Clock): Route[] {
  return routes.map((route) => {
    if (exemptApis.has(route.api.name)) return route;
    const { handler } = route;
    return {
      ...route,
      handler: (context, request) =>
        quotas.hasNoQuotas ? handler(context, request) : serveThrottled({ route, quotas, clock }, context, request),
    };
  });
}

type ThrottleContext = { readonly route: Route; readonly quotas: ClientQuotas; readonly clock: Clock };

function serveThrottled(
  { route, quotas, clock }: ThrottleContext,
  context: RequestContext,
  original: unknown,
): HandlerResult | Promise<HandlerResult> {
  const isFetch = route.api.key === fetchApi.key;
  if (isFetch && isFollower(original as FetchRequest)) return route.handler(context, original);
  const request = isFetch ? limitFetchToQuota(quotas, context, original as FetchRequest) : original;
  const startedMs = clock.monotonicMs();
  const result = route.handler(context, request);
  // Measure only the synchronous part of the handler, because later work cannot be attributed to this request alone.
  // Kafka, in contrast, counts the time of both the request handler thread and the network thread.
  const threadMs = clock.monotonicMs() - startedMs;
  const finish = (response: HandlerResult): HandlerResult => {
    // A forwarded response may already contain a throttle time from the controller's mutation quota. The longer
    // throttle time applies.
    const responseThrottleMs = (response as { readonly throttleTimeMs?: number } | null)?.throttleTimeMs ?? 0;
    let throttleMs = Math.max(
      responseThrottleMs,
      quotas.recordAndGetThrottleMs('request_percentage', context, threadMs * threadPercentPerMs),
    );
    let finished = response;
    if (route.api.key === produceApi.key) {
      throttleMs = Math.max(
        throttleMs,
        quotas.recordAndGetThrottleMs('producer_byte_rate', context, context.requestFrame.length),
      );
    } else if (isFetch && response !== null) {
      const bytes = recordBytes(response as Encodable<FetchResponse>);
      const bandwidthMs = quotas.recordAndGetThrottleMs('consumer_byte_rate', context, bytes);
      throttleMs = Math.max(throttleMs, bandwidthMs);
      if (throttleMs > 0) {
        // The consumer is over its byte rate or request quota, so drop the records from the response and stop counting
        // their bytes. The consumer fetches them again after the throttle time.
        quotas.unrecord('consumer_byte_rate', context, bytes);
        finished = emptyThrottledResponse(original as FetchRequest, response as Encodable<FetchResponse>);
      }
    }
    if (throttleMs <= 0) return finished;
    quotas.mute(context.connectionId, throttleMs);
    return finished === null ? null : { ...finished, throttleTimeMs: throttleMs };
  };
  return result instanceof Promise ? result.then(finish) : finish(result);
}

function isFollower({ replicaId, replicaState }: FetchRequest): boolean {
  return replicaId > noReplica || replicaState.replicaId > noReplica;
}

function limitFetchToQuota(quotas: ClientQuotas, context: RequestContext, request: FetchRequest): FetchRequest {
  const quotaBytes = quotas.maxInWindow('consumer_byte_rate', context);
  if (quotaBytes >= request.maxBytes) return request;
  return {
    ...request,
    maxBytes: Math.max(1, Math.floor(quotaBytes)),
    minBytes: Math.min(request.minBytes, quotaBytes),
  };
}

function recordBytes({ responses }: Encodable<FetchResponse>): number {
  let bytes = 0;
  for (const { partitions } of responses ?? []) {
    for (const { records } of partitions ?? []) {
      if (records === null || records === undefined) continue;
      bytes += sizeOf(records);
    }
  }
  return bytes;
}

function sizeOf(records: unknown): number {
  if (Buffer.isBuffer(records)) return records.length;
  if (Array.isArray(records)) return records.reduce<number>((sum, chunk) => sum + sizeOf(chunk), 0);
  return 0;
}

/**
 * Builds the empty response that Kafka sends to a throttled consumer. It keeps the session id of an incremental fetch.
 * For a full fetch, it reports that no session was created.
 */
function emptyThrottledResponse(
  { sessionEpoch }: FetchRequest,
  response: Encodable<FetchResponse>,
): Encodable<FetchResponse> {
  const isIncremental = sessionEpoch > 0;
  return { errorCode: ErrorCode.NONE, sessionId: isIncremental ? (response.sessionId ?? 0) : 0, responses: [] };
}
