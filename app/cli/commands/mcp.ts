// `highwater mcp`: a Model Context Protocol server on standard input and output. Assistants can use it to read clusters
// and run failure drills. Writing records requires --allow-changes, and testing a user's program under faults requires
// --allow-programs.

import { StdioServerTransport } from '@modelcontextprotocol/server/stdio';
import { isDeepStrictEqual } from 'node:util';
import { highwaterVersion } from '../../../main/core/version.ts';
import { listenForShutdownSignals } from '../end-signal.ts';
import { createMcpServer, type McpClusterConnection } from '../mcp/assistant-server.ts';
import { ReconnectingClusterConnection } from '../mcp/reconnecting-cluster-connection.ts';
import { connectToCluster } from '../open-cluster.ts';
import { commands } from '../command-table.ts';
import { parseArguments } from '../parse-options.ts';
import { fetchRunningClusterView, sendRequestToRunningCluster } from '../running.ts';
import { summarizeSavedCluster, listSavedClusters } from '../target/saved-clusters.ts';
import {
  selectSavedClusterTarget,
  selectTarget,
  type ClusterTarget,
  guardSavedConnection,
} from '../target/select-target.ts';
import { isClusterError } from '../usage.ts';

export async function run(args: string[]): Promise<number> {
  const parsed = parseArguments(args, commands.mcp);
  const mayChange = parsed.values['allow-changes'] === true;
  const clusters = new Map<string | undefined, ReconnectingClusterConnection>();
  const clusterNamed = (name: string | undefined): ReconnectingClusterConnection => {
    const select = (): ClusterTarget => (name === undefined ? selectTarget(parsed) : selectSavedClusterTarget(name));
    // Validate the name now, so that an unknown cluster is never added to the cache.
    if (name !== undefined) select();
    const cluster = clusters.get(name) ?? new ReconnectingClusterConnection(createOpener(select, !mayChange));
    clusters.set(name, cluster);
    return cluster;
  };
  const server = createMcpServer({
    version: highwaterVersion,
    mayChange,
    mayRunPrograms: parsed.values['allow-programs'] === true,
    listClusters:
      parsed.values['all-clusters'] === true
        ? () => listSavedClusters().clusters.map(summarizeSavedCluster)
        : undefined,
    cluster: (name) => clusterNamed(name).get(),
    // Log to stderr, because stdout carries the MCP messages.
    log: (line) => console.error(line),
  });
  const end = listenForShutdownSignals();
  const closed = new Promise<void>((resolve) => {
    server.server.onclose = resolve;
    process.stdin.once('end', resolve);
  });
  await server.connect(new StdioServerTransport());
  await Promise.race([end.whenRequested, closed]);
  await server.close();
  await Promise.all([...clusters.values()].map((cluster) => cluster.stop()));
  return 0;
}

/** Returns a function that connects to the selected cluster with the settings that are saved at that time. */
function createOpener(select: () => ClusterTarget, readOnly: boolean): () => Promise<McpClusterConnection> {
  let firstClusterId: string | null = null;
  return async () => {
    const target = select();
    const saved = guardSavedConnection(target);
    const { cluster, client, bootstrap } = await connectToCluster(target, { readOnly, firstClusterId });
    firstClusterId ??= cluster.clusterId;
    return {
      bootstrap,
      request: client.request,
      confirmBrokers: cluster.confirmBrokers,
      refresh: async () => (saved === undefined || isStillSelected(target, select)) && cluster.refresh(),
      ...(target.kind === 'local' && { fetchRunningView: () => fetchRunningClusterView(target.dataDir) }),
      recordToolCall: async (tool, subject) => {
        if (target.kind === 'local')
          await sendRequestToRunningCluster(target.dataDir, 'assistant.record', { tool, subject });
      },
      stop: () => cluster.stop(),
    };
  };
}

function isStillSelected(target: ClusterTarget, select: () => ClusterTarget): boolean {
  try {
    return isDeepStrictEqual(target, select());
  } catch (error) {
    // The old connection is closed first, and the attempt to open the next one reports this error.
    if (isClusterError(error)) return false;
    throw error;
  }
}
