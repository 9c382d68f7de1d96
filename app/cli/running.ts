// Connects to the control port of the cluster that runs in a data directory.

import { ClusterDirectory } from '../../main/cluster/supervisor/cluster-directory.ts';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import { connectToControlServer, type SupervisorConnection } from '../../main/cluster/supervisor/control-client.ts';
import type { ClusterEndpoint, InputOf, OutputOf } from '../../main/contract/contract.ts';
import type { ClusterView } from '../../main/contract/views.ts';
import { nodeProcesses } from '../../main/runtime/node/node-processes.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { operationKinds, type OperationKind } from '../../main/cluster/operations/operation-kinds.ts';
import { errorMessage } from '../../main/core/error-message.ts';
import { nodeNamerOf, type NodeNamer } from '../../main/core/nodes.ts';
import { runBeforeTermination } from './end-signal.ts';
import { quotePath } from './output/quote-path.ts';
import { findRunningDesktopCluster } from './target/desktop-clusters.ts';

/**
 * Opens a connection for any number of requests and subscriptions. The caller must close it. Throws ClusterError on
 * failure.
 */
export async function connectToRunningCluster(dataDir: string): Promise<SupervisorConnection> {
  const runtime = nodeRuntime();
  const running = new ClusterDirectory(dataDir, runtime.disk).readLiveSupervisor(nodeProcesses());
  if (running === null)
    throw new ClusterError('NOT_RUNNING', `no cluster is running in ${dataDir}`, await suggestCluster());
  return connectToControlServer(runtime, { ...running, dataDir });
}

/** Names a cluster that is running, because the user probably meant that one. */
async function suggestCluster(): Promise<string> {
  const desktop = findRunningDesktopCluster();
  if (desktop !== undefined)
    return `start one with "highwater up", or choose the one that the desktop app runs with --data ${quotePath(desktop)}`;
  const { listSavedClusters } = await import('./target/saved-clusters.ts');
  const running = listSavedClusters().clusters.filter(
    ({ settings, runBy }) => settings.kind === 'local' && runBy !== null,
  );
  if (running.length === 0)
    return 'start one with "highwater up", or choose one of "highwater cluster list" with --cluster NAME';
  return `choose one that is running with ${running.map(({ name }) => `--cluster ${quotePath(name)}`).join(' or ')}, or start one with "highwater up"`;
}

/** Sends one request on a new connection. */
export async function sendRequestToRunningCluster<Name extends ClusterEndpoint>(
  dataDir: string,
  endpoint: Name,
  input: InputOf<Name>,
): Promise<OutputOf<Name>> {
  const connection = await connectToRunningCluster(dataDir);
  return connection.request(endpoint, input).finally(connection.close);
}

/** Sends the request for a long operation. The cluster runs it, so Ctrl-C ends only the wait for its result. */
export async function sendOperationToRunningCluster<Name extends ClusterEndpoint>(
  kind: OperationKind,
  dataDir: string,
  endpoint: Name,
  input: InputOf<Name>,
): Promise<OutputOf<Name>> {
  const connection = await connectToRunningCluster(dataDir);
  const release = runBeforeTermination(async () =>
    console.error(
      `highwater: only this command was interrupted; ${operationKinds[kind].subject} continues in the background`,
    ),
  );
  return connection.request(endpoint, input).finally(connection.close).finally(release);
}

/**
 * Waits for a short operation of a running cluster whose result must not be missed. After Ctrl-C, the command still
 * waits for it and calls `report`. A second Ctrl-C ends the command at once.
 */
export async function completeOperation<Result>(
  kind: OperationKind,
  operation: Promise<Result>,
  report: (result: Result) => void,
): Promise<void> {
  const reported = operation.then(report);
  const release = runBeforeTermination(async () => {
    console.error(
      `highwater: ${operationKinds[kind].subject} cannot be cancelled, so this command waits for its result; another Ctrl-C ends only the command`,
    );
    await reported.catch((error: unknown) => {
      const advice = error instanceof ClusterError && error.advice ? `\n  ${error.advice}` : '';
      console.error(`highwater: ${errorMessage(error)}${advice}`);
    });
  });
  await reported.finally(release);
}

export async function fetchRunningClusterView(dataDir: string): Promise<ClusterView> {
  return (await sendRequestToRunningCluster(dataDir, 'cluster.snapshot', {})).view;
}

/** Returns undefined if an older version of Highwater runs the cluster. */
export function fetchObservedProducers(dataDir: string): Promise<OutputOf<'producers.observed'> | undefined> {
  return sendRequestToRunningCluster(dataDir, 'producers.observed', {}).catch((error: unknown) => {
    if (error instanceof ClusterError && error.code === 'UNKNOWN_ENDPOINT') return undefined;
    throw error;
  });
}

export function readNodeNamer(dataDir: string): NodeNamer {
  const topology = new ClusterDirectory(dataDir, nodeRuntime().disk).readTopology();
  return nodeNamerOf(topology ?? {});
}
