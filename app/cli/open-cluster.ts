// Connects to the cluster that the command line selects. The connection offers the endpoints that the app uses for an
// external cluster, even if the cluster is local.

import { ClusterError, DifferentClusterError } from '../../main/cluster/cluster-error.ts';
import type { EngineTransport } from '../../main/contract/contract.ts';
import { schemaEndpointInputs } from '../../main/contract/endpoints/schemas.ts';
import { ExternalCluster } from '../../main/host/connected-cluster/external-cluster.ts';
import type { SchemaHandlers } from '../../main/cluster/registry/schema-handlers.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import type { SocketRoute } from '../../main/runtime/node/socket-route.ts';
import { connectInProcess } from './in-process.ts';
import { sendRequestToRunningCluster } from './running.ts';
import {
  resolveTargetConnection,
  type ClusterTarget,
  formatAcceptCommand,
  guardSavedConnection,
} from './target/select-target.ts';
import { escapeToOneLine } from './output/terminal.ts';

export type CliClusterConnection = {
  readonly cluster: Pick<ExternalCluster, 'checkGroup' | 'clusterId' | 'confirmBrokers' | 'refresh' | 'stop'>;
  readonly client: EngineTransport;
  readonly target: ClusterTarget;
  readonly bootstrap: string;
  /** The URL of the cluster's schema registry, or null if none is known. */
  readonly registryUrl: string | null;
};

type OpenOptions = {
  /**
   * If true, the connection rejects every request that would change the cluster. A connection that was saved as
   * read-only rejects them regardless of this option.
   */
  readonly readOnly: boolean;
  /**
   * Pass false if the command does not need the cluster view, to avoid polling every topic and group of the cluster.
   */
  readonly needsView?: boolean;
  /** The target's route, if the caller keeps it open for several connections. */
  readonly route?: SocketRoute | undefined;
  /** The id that a server saw first at an address that is not saved. Another cluster there cannot be changed. */
  readonly firstClusterId?: string | null;
};

/**
 * Connects to the target, runs `use` and closes the connection. If the command needs write access but the saved
 * connection is read-only, throws ClusterError without connecting.
 */
export async function withCluster<Result>(
  target: ClusterTarget,
  options: OpenOptions,
  use: (opened: CliClusterConnection) => Promise<Result>,
): Promise<Result> {
  if (!options.readOnly && target.kind === 'external' && target.connection.settings.readOnly) {
    const advice = 'choose “Allow changes…” in the connection’s menu in the app';
    throw new ClusterError('READ_ONLY', `${target.name} is read-only: nothing was changed`, advice);
  }
  const opened = await connectToCluster(target, options);
  try {
    const { clusterId } = opened.cluster;
    // Refuse before the command shows a preview or asks a question about the wrong cluster.
    if (!options.readOnly && clusterId !== null) requireAcceptedCluster(target, clusterId, null);
    return await use(opened);
  } finally {
    await opened.cluster.stop();
  }
}

/** Connects to a cluster. The caller must close the connection with `cluster.stop()`. */
export async function connectToCluster(
  target: ClusterTarget,
  { readOnly, needsView, route, firstClusterId = null }: OpenOptions,
): Promise<CliClusterConnection> {
  const { settings, secrets, privateSockets } = await resolveTargetConnection(target);
  // If a local cluster's plaintext port is closed to outside clients (`--plaintext closed`), its schema registry
  // rejects anonymous requests too. In that case, send schema requests through the process that runs the cluster, which
  // already has access.
  const isClosed = privateSockets !== undefined && settings.registry !== undefined && target.registryUrl === undefined;
  const saved = guardSavedConnection(target);
  const cluster = await ExternalCluster.open({
    saved,
    requireAcceptedCluster: (clusterId) => requireAcceptedCluster(target, clusterId, firstClusterId),
    onWatchRevoked: () =>
      console.error(`highwater: the watch ends early, because ${target.name} was edited or deleted`),
    needsView,
    route,
    schemas: isClosed && target.kind === 'local' ? schemasOfRunningCluster(target.dataDir) : undefined,
    runtime: nodeRuntime({ privateSockets }),
    settings: { ...settings, readOnly: readOnly || settings.readOnly },
    secrets,
    // Pass no directory, so that this connection cannot overwrite the state that a running app or cluster has saved.
    path: null,
  }).catch((error: unknown) => {
    throw withCliAdvice(error, target);
  });
  const knownId = saved?.readClusterId() ?? null;
  if (knownId !== null && cluster.clusterId !== null && knownId !== cluster.clusterId) {
    const warning = `${target.name} now leads to a different cluster (id ${cluster.clusterId} instead of ${knownId})`;
    console.error(`highwater: warning: ${escapeToOneLine(warning)}, which can only be read until you accept it`);
  }
  const client = connectInProcess(cluster.api());
  return { cluster, client, target, bootstrap: settings.bootstrap, registryUrl: settings.registry?.url ?? null };
}

/**
 * Throws if another cluster responds at a saved connection's address. Any other failure is ignored, because the Connect
 * workers for which this is called must stay usable while the brokers are down.
 */
export async function rejectReplacedCluster(target: ClusterTarget): Promise<void> {
  if (target.kind === 'local' || (guardSavedConnection(target)?.readClusterId() ?? null) === null) return;
  const opened = await connectToCluster(target, { readOnly: true, needsView: false }).catch(() => null);
  const clusterId = opened?.cluster.clusterId ?? null;
  await opened?.cluster.stop();
  if (clusterId !== null) requireAcceptedCluster(target, clusterId, null);
}

/** A local cluster is identified by its directory, so it stays writable after a reset. */
function requireAcceptedCluster(target: ClusterTarget, clusterId: string, firstClusterId: string | null): void {
  const saved = guardSavedConnection(target);
  const knownId = saved?.readClusterId() ?? firstClusterId;
  if (target.kind === 'local' || knownId === null || knownId === clusterId) return;
  const nextStep =
    saved === undefined ? 'restart this server' : `connect to it in the app, or run "${formatAcceptCommand(target)}"`;
  throw new DifferentClusterError(knownId, clusterId, `nothing was changed; to allow changes, ${nextStep}`);
}

function schemasOfRunningCluster(dataDir: string): SchemaHandlers {
  const endpoints = Object.keys(schemaEndpointInputs) as (keyof SchemaHandlers)[];
  const handlers = endpoints.map((name) => [name, (input: never) => sendRequestToRunningCluster(dataDir, name, input)]);
  return Object.fromEntries(handlers) as SchemaHandlers;
}

/**
 * Replaces the advice of a CLUSTER_UNREACHABLE error with a command to run, because the default advice refers to the
 * app's screens. Other errors are returned unchanged.
 */
function withCliAdvice(error: unknown, target: ClusterTarget): unknown {
  if (!(error instanceof ClusterError) || error.code !== 'CLUSTER_UNREACHABLE') return error;
  const advice =
    target.kind === 'local'
      ? 'highwater status shows its brokers; a starting one waits for a majority of the voters. Start one with: highwater broker start ID'
      : `find out why with: highwater doctor ${target.selector}`;
  return new ClusterError(error.code, error.message, advice, error);
}
