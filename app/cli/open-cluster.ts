// A cluster behind the endpoints that the app's screens use: the one at `--bootstrap`, or the one of this machine that runs in the data
// directory.

import type { ConnectionSecrets, ExternalSettings } from '../../main/contract/connection-views.ts';
import type { Bridge } from '../../main/contract/contract.ts';
import type { RegistrySettings } from '../../main/contract/registry-settings.ts';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import { ClusterDirectory } from '../../main/cluster/supervisor/cluster-directory.ts';
import { ExternalCluster } from '../../main/host/external-cluster.ts';
import type { PrivateSockets } from '../../main/runtime/node/private-sockets.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { connectionOptions } from './command-table.ts';
import { settingsOf } from './commands/doctor.ts';
import { connectInProcess } from './in-process.ts';
import { dataDir, text } from './options.ts';
import type { Parsed } from './parse-options.ts';
import { viewOfRunning } from './running.ts';
import { UsageError } from './usage.ts';

export type OpenedCluster = {
  readonly cluster: Pick<ExternalCluster, 'look' | 'stop'>;
  readonly client: Bridge;
  readonly bootstrap: string;
  /** Of its schema registry; null: none is known. */
  readonly registryUrl: string | null;
};

/** `registryUrl`: one that the person named. A cluster of this machine tells its own. */
export async function openCluster(
  parsed: Parsed,
  { readOnly, registryUrl }: { readonly readOnly: boolean; readonly registryUrl?: string | undefined },
): Promise<OpenedCluster> {
  requireBootstrapFor(parsed);
  const directory = dataDir(parsed);
  const given = text(parsed, 'bootstrap') === undefined ? await localSettings(directory) : externalSettings(parsed);
  const url = registryUrl ?? given.registryUrl;
  const cluster = await ExternalCluster.open({
    runtime: nodeRuntime({ privateSockets: given.privateSockets }),
    settings: { ...given.settings, readOnly, ...(url === null ? {} : { registry: openRegistry(url) }) },
    secrets: given.secrets,
    // What the directory remembers of moves of replicas is its own cluster's, and who runs that one looks after it.
    path: null,
  }).catch((error: unknown) => {
    throw forTerminal(error, text(parsed, 'bootstrap'));
  });
  return { cluster, client: connectInProcess(cluster.api()), bootstrap: given.settings.bootstrap, registryUrl: url };
}

/** The settings of a connection are the app's. */
function forTerminal(error: unknown, bootstrap: string | undefined): unknown {
  if (!(error instanceof ClusterError) || error.code !== 'CLUSTER_UNREACHABLE') return error;
  const advice =
    bootstrap === undefined
      ? 'highwater status shows its brokers; start one with: highwater broker start ID'
      : `find out why with: highwater doctor --bootstrap ${bootstrap}`;
  return new ClusterError(error.code, error.message, advice, error);
}

/** Who logs in means another cluster than the one of this machine, which would be taken instead. */
function requireBootstrapFor(parsed: Parsed): void {
  if (text(parsed, 'bootstrap') !== undefined) return;
  const other = Object.keys(connectionOptions).find((name) => text(parsed, name) !== undefined);
  if (other !== undefined) throw new UsageError(`--${other} needs --bootstrap HOST:PORT`);
}

const openRegistry = (url: string): RegistrySettings => ({ url, login: 'none', user: '', readOnly: true });

type Given = {
  readonly settings: Omit<ExternalSettings, 'readOnly'>;
  readonly secrets: ConnectionSecrets;
  readonly registryUrl: string | null;
  /** Of a cluster whose plaintext port is closed to others. */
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
  const { brokers, schemaRegistryUrl } = await viewOfRunning(directory);
  // Not the view's bootstrap: that is where others find the cluster, who may have to log in.
  const bootstrap = brokers.map(({ host, port }) => `${host}:${port}`).join(',');
  const sockets = new ClusterDirectory(directory, nodeRuntime().disk).readRunning()?.socketDirectory;
  return {
    settings: { ...plain, bootstrap },
    secrets: noSecrets,
    registryUrl: schemaRegistryUrl ?? null,
    ...(sockets === undefined ? {} : { privateSockets: { directory: sockets, ports: [] } }),
  };
}

function externalSettings(parsed: Parsed): Given {
  const { protocol, credentials, tls } = settingsOf(parsed);
  return {
    settings: {
      ...plain,
      bootstrap: text(parsed, 'bootstrap') ?? '',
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
