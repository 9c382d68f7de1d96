// Connects to the cluster at `--bootstrap`, or else to the local cluster that runs in the data directory. The result
// offers the same endpoints that the app's screens use.

import type { ConnectionSecrets, ExternalSettings } from '../../main/contract/connection-views.ts';
import type { Bridge } from '../../main/contract/contract.ts';
import type { RegistrySettings } from '../../main/contract/registry-settings.ts';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import { ClusterDirectory } from '../../main/cluster/supervisor/cluster-directory.ts';
import { ExternalCluster } from '../../main/host/external-cluster.ts';
import type { PrivateSockets } from '../../main/runtime/node/private-sockets.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { connectionOptions } from './command-table.ts';
import { parseConnectionSettings } from './commands/doctor.ts';
import { connectInProcess } from './in-process.ts';
import { resolveDataDir, stringOption } from './options.ts';
import type { ParsedArguments } from './parse-options.ts';
import { fetchRunningClusterView } from './running.ts';
import { UsageError } from './usage.ts';

export type CliClusterConnection = {
  readonly cluster: Pick<ExternalCluster, 'look' | 'stop'>;
  readonly client: Bridge;
  readonly bootstrap: string;
  /** The URL of the cluster's schema registry, or null if none is known. */
  readonly registryUrl: string | null;
};

/**
 * Connects to the cluster that the command line selects. `registryUrl` overrides the schema registry that a local
 * cluster reports.
 */
export async function openCluster(
  parsed: ParsedArguments,
  { readOnly, registryUrl }: { readonly readOnly: boolean; readonly registryUrl?: string | undefined },
): Promise<CliClusterConnection> {
  requireBootstrapFor(parsed);
  const directory = resolveDataDir(parsed);
  const given =
    stringOption(parsed, 'bootstrap') === undefined ? await localSettings(directory) : externalSettings(parsed);
  const url = registryUrl ?? given.registryUrl;
  const cluster = await ExternalCluster.open({
    runtime: nodeRuntime({ privateSockets: given.privateSockets }),
    settings: { ...given.settings, readOnly, ...(url === null ? {} : { registry: openRegistry(url) }) },
    secrets: given.secrets,
    // Persist nothing: the reassignment state in a data directory belongs to the process that runs that cluster.
    path: null,
  }).catch((error: unknown) => {
    throw forTerminal(error, stringOption(parsed, 'bootstrap'));
  });
  return { cluster, client: connectInProcess(cluster.api()), bootstrap: given.settings.bootstrap, registryUrl: url };
}

/** Replaces the advice of an unreachable-cluster error, which refers to the app's connection settings. */
function forTerminal(error: unknown, bootstrap: string | undefined): unknown {
  if (!(error instanceof ClusterError) || error.code !== 'CLUSTER_UNREACHABLE') return error;
  const advice =
    bootstrap === undefined
      ? 'highwater status shows its brokers; start one with: highwater broker start ID'
      : `find out why with: highwater doctor --bootstrap ${bootstrap}`;
  return new ClusterError(error.code, error.message, advice, error);
}

/**
 * Rejects connection options that are given without --bootstrap. Such options are meant for an external cluster, but
 * the command would silently use the local cluster.
 */
function requireBootstrapFor(parsed: ParsedArguments): void {
  if (stringOption(parsed, 'bootstrap') !== undefined) return;
  const other = Object.keys(connectionOptions).find((name) => stringOption(parsed, name) !== undefined);
  if (other !== undefined) throw new UsageError(`--${other} needs --bootstrap HOST:PORT`);
}

const openRegistry = (url: string): RegistrySettings => ({ url, login: 'none', user: '', readOnly: true });

type Given = {
  readonly settings: Omit<ExternalSettings, 'readOnly'>;
  readonly secrets: ConnectionSecrets;
  readonly registryUrl: string | null;
  /** Set for a local cluster whose plaintext port is closed to other programs. */
  readonly privateSockets?: PrivateSockets;
};

const plain = {
  protocol: 'PLAINTEXT',
  mechanism: 'SCRAM-SHA-512',
  user: '',
  authority: null,
  certificate: null,
  environment: 'local',
} as const;
const noSecrets = { password: null, privateKey: null };

async function localSettings(directory: string): Promise<Given> {
  const { brokers, schemaRegistryUrl } = await fetchRunningClusterView(directory);
  // Use the plaintext ports rather than the view's bootstrap address, which may require a login.
  const bootstrap = brokers.map(({ host, port }) => `${host}:${port}`).join(',');
  const sockets = new ClusterDirectory(directory, nodeRuntime().disk).readRunning()?.socketDirectory;
  return {
    settings: { ...plain, bootstrap },
    secrets: noSecrets,
    registryUrl: schemaRegistryUrl ?? null,
    ...(sockets === undefined ? {} : { privateSockets: { directory: sockets, ports: [] } }),
  };
}

function externalSettings(parsed: ParsedArguments): Given {
  const { protocol, credentials, tls } = parseConnectionSettings(parsed);
  return {
    settings: {
      ...plain,
      bootstrap: stringOption(parsed, 'bootstrap') ?? '',
      protocol,
      mechanism: credentials?.mechanism ?? plain.mechanism,
      user: credentials?.user ?? '',
      authority: tls?.trusted ?? null,
      certificate: tls?.certificateChain ?? null,
    },
    secrets: { password: credentials?.password ?? null, privateKey: tls?.privateKey ?? null },
    registryUrl: null,
  };
}
