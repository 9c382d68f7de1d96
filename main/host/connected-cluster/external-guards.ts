// The checks that every request to an external cluster passes, whether it comes from the app, a command or MCP.

import { requirePreviewedFacts, type BoundInput } from '../../cluster/admin/previewed-facts.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { adviseOnRoute } from '../../cluster/external/routes.ts';
import { classifyImpactOnCluster } from '../../contract/changes.ts';
import type { ExternalSettings } from '../../contract/connection-views.ts';
import { endpointInputSchemas } from '../../contract/contract.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { SocketRoute } from '../../runtime/node/socket-route.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { readOnlyError, type SavedConnectionGuard } from './saved-connection.ts';

export type ConnectionPermissions = {
  readonly settings: ExternalSettings;
  /** The saved connection, which is consulted for every change. Absent if the connection is not saved. */
  readonly saved?: SavedConnectionGuard | undefined;
  /** Throws ClusterError unless the cluster with this id may be changed. Another cluster can still be read. */
  readonly requireAcceptedCluster?: ((clusterId: string) => void) | undefined;
};

type GuardOptions = ConnectionPermissions & {
  /** Replaces `settings.readOnly`, because the user can allow changes while the connection is open. */
  readonly isReadOnly: () => boolean;
  readonly clock: Clock;
  readonly client: ClusterClient;
  readonly route: SocketRoute | undefined;
  readonly refreshView: () => Promise<void>;
};
type Handler = (input: BoundInput & { readonly skipsPoll?: boolean }) => unknown;

/**
 * Matches the changes that need no Metadata request to verify the cluster's id first, because every write of records
 * begins with such a request anyway.
 */
const unverifiedEndpoint = /^messages\./;
/**
 * Matches the endpoints of the registry and the Connect workers, which were probably replaced together with their cluster.
 * They must stay usable while the brokers are down, so the cluster's id is verified only if a broker responds in time.
 */
const companionEndpoint = /^(schemas|connect)\./;
const companionCheckMsMax = 5000;

/**
 * Matches the endpoints for topics, partitions and groups. When such an endpoint makes a change, the cluster's state is
 * polled again at once.
 */
const viewChangingEndpoint = /^(topics?|partitions?|groups)\./;

/**
 * Wraps the given handlers with the checks for an external cluster. Endpoints without a handler are rejected because
 * they need a local cluster, and changes are rejected without permission or with an outdated preview.
 * After a change to topics or groups, `refreshView` is called so that the UI shows it at once.
 */
export function guardHandlers(implementedHandlers: Partial<EndpointHandlers>, options: GuardOptions): EndpointHandlers {
  const { settings, client, route, refreshView } = options;
  const served = implementedHandlers as unknown as Readonly<Record<string, Handler | undefined>>;
  const blameRoute = (result: unknown): unknown =>
    route === undefined || !(result instanceof Promise)
      ? result
      : result.catch((error: unknown) => {
          const isUnreachable = error instanceof ClusterError && error.code === 'CLUSTER_UNREACHABLE';
          throw (isUnreachable ? explainBrokenRoute(settings, route, error) : null) ?? error;
        });
  const handlers = Object.keys(endpointInputSchemas).map((endpoint): [string, Handler] => [
    endpoint,
    (input) => {
      const handler = served[endpoint];
      if (handler === undefined) {
        throw new ClusterError(
          'NEEDS_LOCAL_CLUSTER',
          'this needs a local cluster, whose processes, disks and links Highwater controls',
          'create one on the Clusters screen',
        );
      }
      const isChange = classifyImpactOnCluster(endpoint, input) !== 'none';
      if (isChange) requirePermission(endpoint, input, options);
      const verifiesCluster = isChange && !unverifiedEndpoint.test(endpoint);
      const verifyAndRun = async (): Promise<unknown> => {
        if (verifiesCluster && companionEndpoint.test(endpoint)) {
          // The client remembers a different id, so `requirePermission` below refuses the change.
          await waitAtMost(
            options.clock,
            companionCheckMsMax,
            client.refresh([]).catch(() => undefined),
          );
        } else if (verifiesCluster) await client.refresh([]);
        const checked = await requirePreviewedFacts(input, {
          client,
          handlers: guarded,
          currentClusterId: () => client.clusterId,
        });
        // The permission may have been withdrawn while these requests were in flight.
        if (isChange) requirePermission(endpoint, input, options);
        return handler(checked);
      };
      const result = blameRoute(verifiesCluster || input.previewed !== undefined ? verifyAndRun() : handler(input));
      if (!isChange || !viewChangingEndpoint.test(endpoint) || input.skipsPoll === true) return result;
      return Promise.resolve(result).then(
        (response) => refreshView().then(() => response),
        (error: unknown) => {
          // Refresh the view after a failure too, because the request may have been partly applied.
          void refreshView();
          throw error;
        },
      );
    },
  ]);
  const guarded = Object.fromEntries(handlers) as unknown as EndpointHandlers;
  return guarded;
}

function requirePermission(endpoint: string, { previewed }: BoundInput, options: GuardOptions): void {
  const { settings, saved, client } = options;
  if (options.isReadOnly()) throw readOnlyError();
  saved?.requireWritable();
  if (endpoint.startsWith('schemas.')) {
    if (saved !== undefined) saved.requireWritableRegistry();
    else if (settings.registry?.readOnly === true) throw readOnlyError();
  }
  if ((previewed?.schemas ?? []).length > 0) saved?.requireSameRegistry();
  client.requireSameCluster();
  if (client.clusterId !== null) options.requireAcceptedCluster?.(client.clusterId);
}

/** Returns null if the connection has no route or its route works. */
export function explainBrokenRoute(
  settings: ExternalSettings,
  route: SocketRoute | undefined,
  cause: unknown,
): ClusterError | null {
  if (!route?.problem || settings.route === undefined) return null;
  return new ClusterError('ROUTE_DOWN', route.problem, adviseOnRoute(settings.route), cause);
}
