// Wraps the client listener's handlers so that `error` faults can fail their requests. While no such fault is active,
// requests pass straight through.

import type { RequestContext } from '../../wire/net/handler.ts';
import type { Route } from '../../wire/net/route.ts';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import { errorName } from '../../wire/protocol/errors.ts';
import type { Fields } from '../../wire/protocol/schema.ts';
import { includesVersion, parseVersions } from '../../wire/protocol/versions.ts';
import type { BrokerErrorResponseFault } from '../../runtime/faulty/broker-faults.ts';
import { mapResponse, type HandlerResult } from '../access/guards/guard.ts';
import type { InjectedErrorRegistry } from './error-faults.ts';
import type { ErrorInjectionRule, ErrorInjection, TopicReference } from './error-rule.ts';
import { perTopicErrorRules } from './topic-rules.ts';
import { wholeRequestErrorRules } from './whole-rules.ts';

export type ErrorInjectionOptions = {
  readonly faults: InjectedErrorRegistry;
  /** Returns the name of the topic with this id, or null if there is no such topic. */
  readonly topicName: (topicId: string) => string | null;
  readonly fetchSession: ErrorInjection<unknown, unknown>['fetchSession'];
};

const rules: Readonly<Record<string, ErrorInjectionRule | undefined>> = {
  ...perTopicErrorRules,
  ...wholeRequestErrorRules,
};
const topicResourceType = 2;
/** The first AddPartitionsToTxn version that only brokers send. */
const brokerAddPartitionsVersionMin = 4;

export function wrapRoutesWithErrorInjection(routes: readonly Route[], options: ErrorInjectionOptions): Route[] {
  const { faults } = options;
  return routes.map((route) => {
    const rule = rules[route.api.name];
    if (rule === undefined) return route;
    const { handler } = route;
    return {
      ...route,
      handler: (context, request) =>
        faults.isIdle ? handler(context, request) : serveWithFaults(route, rule, options, context, request),
    };
  });
}

function serveWithFaults(
  { api, handler }: Route,
  rule: ErrorInjectionRule,
  { faults, topicName, fetchSession }: ErrorInjectionOptions,
  original: RequestContext,
  originalRequest: unknown,
): HandlerResult<unknown> {
  const matching = isFromBroker(original, originalRequest) ? [] : faults.matching(api.key, original.clientId);
  if (matching.length === 0) return handler(original, originalRequest);
  const claimed = new Set<BrokerErrorResponseFault>();
  // Apply the matching faults, oldest first. Each fault passes the rest of the request to the next fault.
  //
  // Skip a fault if an older one targets the same topic or the whole request. Also skip a fault without a topic if an
  // older one has already failed part of the request.
  const serveFrom = (index: number, context: RequestContext, request: unknown): HandlerResult<unknown> => {
    const fault = matching[index];
    if (fault === undefined) return handler(context, request);
    const { errorCode, topic, isCarriedOut } = fault;
    const serve = (rest: unknown, changed = context): HandlerResult<unknown> => serveFrom(index + 1, changed, rest);
    const isCovered = matching.slice(0, index).some((older) => older.topic === null || older.topic === topic);
    if (isCovered || (topic === null && claimed.size > 0)) return serve(request);
    return rule({
      context,
      request,
      error: { errorCode, errorMessage: `${errorName(errorCode)} was injected by Highwater (${fault.faultId}).` },
      failsWholeRequest: topic === null,
      isCarriedOut,
      selects: (reference) => topic === null || nameOf(reference, topicName) === topic,
      claim: () => {
        if (!claimed.has(fault) && faults.claim(fault)) claimed.add(fault);
        return claimed.has(fault);
      },
      serve,
      fetchSession,
    });
  };
  return mapResponse(serveFrom(0, original, originalRequest), (response) =>
    claimed.size === 0 ? response : keepFieldsOfVersion(api.response.fields, response, original.apiVersion),
  );
}

/**
 * Whether the request's content shows that a broker sent it, for example through a replica id. The client id alone is
 * not enough, because Apache Kafka's brokers use many different ones.
 */
function isFromBroker({ apiKey, apiVersion }: RequestContext, request: unknown): boolean {
  if (apiKey === ApiKey.AddPartitionsToTxn) return apiVersion >= brokerAddPartitionsVersionMin;
  const { replicaId, replicaState } = request as { replicaId?: number; replicaState?: { replicaId: number } };
  return (replicaId ?? -1) >= 0 || (replicaState?.replicaId ?? -1) >= 0;
}

function nameOf(reference: TopicReference, topicName: ErrorInjectionOptions['topicName']): string | null {
  const { name, topic, topicId, resourceType, resourceName } = reference;
  if (resourceType !== undefined) return resourceType === topicResourceType ? (resourceName ?? null) : null;
  // API versions that use topic ids leave the topic name empty, so fall back to looking up the name by id.
  return name || topic || reference.topicName || (topicId === undefined ? null : topicName(topicId));
}

/**
 * Removes the response fields that do not exist in the given API version. The error rules fill in the fields of all
 * versions, and the encoder may reject a field that the version lacks.
 */
function keepFieldsOfVersion(fields: Fields, value: unknown, version: number): unknown {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map((each) => keepFieldsOfVersion(fields, each, version));
  const kept = Object.entries(value).flatMap(([name, inner]: [string, unknown]) => {
    const field = fields[name];
    if (field === undefined || !includesVersion(parseVersions(field.versions), version)) return [];
    const { element } = field;
    return [
      [name, element === null || typeof element === 'string' ? inner : keepFieldsOfVersion(element, inner, version)],
    ];
  });
  return Object.fromEntries(kept);
}
