// Wraps a listener's handlers in guards, which are functions that check a request against the ACLs. Without an
// authorizer, the routes are left unchanged. With one, every API must have an access rule: a missing rule fails an
// assertion at startup, so that no API is left unchecked by accident.

import { assert } from '../../core/assert.ts';
import type { ListenerKind } from '../../wire/net/handler.ts';
import type { Route } from '../../wire/net/route.ts';
import type { AccessControl } from './access.ts';
import { controllerGuards } from './guards/controller.ts';
import { groupGuards } from './guards/groups.ts';
import type {
  HandlerResult,
  AuthorizationContext,
  AuthorizationGuard,
  ApiWithAuthorizationGuard,
} from './guards/guard.ts';
import { sharedDescribeApiGuards, controllerMetadataGuards, metadataGuards } from './guards/metadata.ts';
import { offsetGuards } from './guards/offsets.ts';
import { partitionDataGuards } from './guards/records.ts';
import { shareGroupGuards } from './guards/shares.ts';
import { streamsGuards } from './guards/streams.ts';
import { tokenCreationGuards, delegationTokenGuards } from './guards/tokens.ts';
import { topicGuards } from './guards/topics.ts';
import { transactionGuards } from './guards/transactions.ts';

type GuardTable = ReadonlyMap<number, AuthorizationGuard<unknown, unknown>>;

function table(...entries: readonly (readonly ApiWithAuthorizationGuard[])[]): GuardTable {
  return new Map(entries.flat().map(({ api, guard }) => [api.key, guard]));
}

const guards: Readonly<Record<ListenerKind, GuardTable>> = {
  client: table(
    partitionDataGuards,
    metadataGuards,
    sharedDescribeApiGuards,
    groupGuards,
    offsetGuards,
    transactionGuards,
    shareGroupGuards,
    streamsGuards,
    delegationTokenGuards,
  ),
  controller: table(
    sharedDescribeApiGuards,
    controllerMetadataGuards,
    topicGuards,
    controllerGuards,
    tokenCreationGuards,
  ),
};

/** APIs that any principal may call without an ACL, as in Kafka. */
const openApis: ReadonlySet<string> = new Set([
  'ApiVersions',
  'SaslHandshake',
  'SaslAuthenticate',
  'GetTelemetrySubscriptions',
  'PushTelemetry',
  // Access to these delegation token APIs is decided per token, for example from the token's owner and renewers. Their
  // handlers reject a client that is anonymous or that authenticated with a token.
  'RenewDelegationToken',
  'ExpireDelegationToken',
  'DescribeDelegationToken',
]);

/**
 * APIs that have no guard on the client listener, because their handler authorizes them. Fetch must check each
 * partition as it reads it, since a fetch session includes partitions that the request does not list.
 */
const authorizedByHandler: ReadonlySet<string> = new Set(['Fetch']);

export type ApiAuthorizationMode = 'guarded' | 'open' | 'forwarded' | 'checked-by-handler';

/** Returns how an API is authorized on a listener, or null if no rule is defined for it. */
export function getApiAuthorizationMode(
  listener: ListenerKind,
  api: { readonly key: number; readonly name: string },
): ApiAuthorizationMode | null {
  if (guards[listener].has(api.key)) return 'guarded';
  if (openApis.has(api.name)) return 'open';
  if (listener === 'controller') return null;
  if (authorizedByHandler.has(api.name)) return 'checked-by-handler';
  // If only the controller has a guard for the API, the broker forwards the request. The controller then authorizes it
  // with the client's principal.
  return guards.controller.has(api.key) ? 'forwarded' : null;
}

export function wrapRoutesWithAuthorization(
  routes: readonly Route[],
  access: AccessControl | null,
  listener: ListenerKind,
): Route[] {
  return access === null ? [...routes] : routes.map((route) => guardedRoute(route, access, listener));
}

function guardedRoute(route: Route, access: AccessControl, listener: ListenerKind): Route {
  assert(getApiAuthorizationMode(listener, route.api) !== null, `no access rule for ${route.api.name} (${listener})`);
  const { handler } = route;
  return {
    ...route,
    handler: (context, request) =>
      authorizeAndServeRequest(access, listener, route.api.key, context, request, (allowed) =>
        handler(context, allowed),
      ),
  };
}

/**
 * Runs the API's ACL check, if it has one. The check may deny the request, or call `serve` with all of it or with only
 * the items (such as topics) that the client may access. Super users skip the check. Requests from other users wait
 * until the ACLs have been loaded.
 */
export function authorizeAndServeRequest(
  access: AccessControl,
  listener: ListenerKind,
  apiKey: number,
  requester: AuthorizationContext,
  request: unknown,
  serve: (request: unknown) => HandlerResult<unknown>,
): HandlerResult<unknown> {
  const guard = guards[listener].get(apiKey);
  const run = (): HandlerResult<unknown> =>
    guard === undefined || access.isSuperUser(requester) ? serve(request) : guard(access, requester, request, serve);
  return access.canAuthorize(requester) ? run() : access.whenReady.then(run);
}
