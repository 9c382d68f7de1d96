// Decides which cluster a command addresses. Options take precedence over $HIGHWATER_CLUSTER, which takes precedence
// over $HIGHWATER_DATA and the default data directory.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ClusterDirectory } from '../../../main/cluster/supervisor/cluster-directory.ts';
import { usesTls } from '../../../main/contract/connection-views.ts';
import type { RegistrySettings } from '../../../main/contract/registry-settings.ts';
import type { SavedConnection } from '../../../main/host/workspaces/connection-secrets.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import type { UnixSocketListenerConfig } from '../../../main/runtime/node/private-sockets.ts';
import { splitUrlCredentials } from '../../../main/serde/client-config/read-registry.ts';
import { readEnvironmentVariable, rejectCombinedOptions, resolveDataDir } from '../options.ts';
import { loginOptions, type ClusterSelectionArguments, type PrivateKeyOption } from '../shared-options.ts';
import { fetchRunningClusterView } from '../running.ts';
import { rejectLeaks, reviewConnection, type RiskReview } from '../../../main/project/risk-review.ts';
import { confirmOnTerminal, warnOnce } from '../confirm-risks.ts';
import { createStdioConsole } from '../console.ts';
import { UsageError } from '../usage.ts';
import { readConfigFile } from './config-file.ts';
import { findRunningDesktopCluster } from './desktop-clusters.ts';
import { parseLoginOptions, parseRouteOptions, plaintextConnection } from './login-options.ts';
import { findSavedCluster, readSavedCluster, type SavedCluster } from './saved-clusters.ts';
import { SavedConnectionGuard } from '../../../main/host/connected-cluster/saved-connection.ts';

export type ClusterTarget = {
  /** The cluster's saved name, address or directory, for previews and results. */
  readonly name: string;
  /** The command-line options that select this cluster, for use in the commands that error messages suggest. */
  readonly selector: string;
  /** True for a saved connection whose environment is `production`. */
  readonly isProduction?: boolean;
  /** True if the command has --yes, which allows an imported connection's settings for that command. */
  readonly isConfirmed?: boolean;
  /** The value of `--registry`, which replaces the cluster's own registry. */
  readonly registryUrl?: string | undefined;
  /** Names of the settings in `--config-file` that have no effect. */
  readonly unusedSettings?: readonly string[];
} & (
  | { readonly kind: 'local'; readonly dataDir: string }
  | {
      readonly kind: 'external';
      readonly connection: SavedConnection;
      /**
       * The directory in which the app stores this connection's settings. Absent if the connection was given on the
       * command line.
       */
      readonly dataDir?: string;
    }
);

const selectors = ['cluster', 'data', 'bootstrap', 'config-file'] as const;

/** Whether an option of the command line selects a cluster. */
export function hasClusterOption(parsed: ClusterSelectionArguments): boolean {
  return selectors.some((name) => name in parsed.values);
}

/** Whether the command line or $HIGHWATER_CLUSTER selects a cluster. */
export function hasClusterSelection(parsed: ClusterSelectionArguments): boolean {
  return hasClusterOption(parsed) || readEnvironmentVariable('HIGHWATER_CLUSTER') !== undefined;
}

/**
 * Returns the cluster that the command line selects. Throws UsageError or ClusterError.
 */
export function selectTarget(parsed: ClusterSelectionArguments, keyOption: PrivateKeyOption = 'key'): ClusterTarget {
  const { registry: registryUrl, yes } = parsed.values;
  const target = { ...selectCluster(parsed, keyOption), registryUrl, ...(yes && { isConfirmed: true }) };
  const route = parseRouteOptions(parsed, target.kind === 'local' || usesTls(target.connection.settings.protocol));
  if (route === undefined) return target;
  if (target.kind === 'local') {
    throw new UsageError(`--${route.kind} needs --bootstrap, --config-file or an external --cluster`);
  }
  const connection = { ...target.connection, settings: { ...target.connection.settings, route } };
  return { ...target, connection, selector: `${target.selector} --${route.kind} ${route.value}` };
}

function selectCluster(parsed: ClusterSelectionArguments, keyOption: PrivateKeyOption): ClusterTarget {
  const [cluster, data, bootstrap, file] = selectors.map((name) => parsed.values[name]);
  const given = selectors.filter((name) => name in parsed.values);
  // Only one option may select the cluster. The exception is --bootstrap, which overrides the address in
  // --config-file and takes precedence over --data.
  if (given.length > 1 && (cluster !== undefined || (data !== undefined && file !== undefined))) {
    throw new UsageError(`--${given.join(' and --')} cannot be used together`);
  }
  // Login options are valid only with --bootstrap and without --config-file. Reject them otherwise: if the user forgot
  // --bootstrap, the command would silently run on the default cluster.
  const login = Object.keys(loginOptions)
    .map((name) => (name === 'key' ? keyOption : name))
    .find((name) => name in parsed.values);
  const profile = parsed.values.profile;
  if (file === undefined && profile !== undefined) throw new UsageError('--profile needs --config-file FILE');
  if (file !== undefined) {
    if (login !== undefined) throw new UsageError(`--${login} and --config-file cannot be used together`);
    const { warnings, unusedSettings, ...connection } = readConfigFile(file, bootstrap, profile);
    for (const warning of warnings) console.error(`highwater: ${warning}`);
    const selector = `--config-file ${file}${profile === undefined ? '' : ` --profile ${profile}`}${bootstrap === undefined ? '' : ` --bootstrap ${bootstrap}`}`;
    return { kind: 'external', name: connection.settings.bootstrap, selector, connection, unusedSettings };
  }
  if (bootstrap !== undefined) {
    if (data !== undefined) console.error('highwater: --data is ignored because --bootstrap selects the cluster');
    const connection = parseLoginOptions(parsed, bootstrap, keyOption);
    for (const name of ['mechanism', 'password-file']) {
      if (name in parsed.values && parsed.values.user === undefined)
        console.error(`highwater: --${name} is ignored without --user`);
    }
    return { kind: 'external', name: bootstrap, selector: `--bootstrap ${bootstrap}`, connection };
  }
  if (login !== undefined) throw new UsageError(`--${login} needs --bootstrap HOST:PORT`);
  const name = cluster ?? (data === undefined ? readEnvironmentVariable('HIGHWATER_CLUSTER') : undefined);
  if (name !== undefined) return selectSavedClusterTarget(name);
  const dataDir = selectDataDir(parsed);
  const selector = `--data ${dataDir}`;
  const saved = readSavedCluster(dataDir);
  return saved === null ? { kind: 'local', name: dataDir, selector, dataDir } : targetOf(saved, selector);
}

/**
 * A user who has only the desktop app means its cluster. Once the command line has a default cluster of its own, a
 * command must never change another one just because that is stopped.
 */
function selectDataDir(parsed: ClusterSelectionArguments): string {
  const dataDir = resolveDataDir(parsed);
  if (parsed.values.data !== undefined || existsSync(join(dataDir, 'highwater'))) return dataDir;
  return findRunningDesktopCluster() ?? dataDir;
}

/**
 * Returns the data directory of the selected local cluster. Throws UsageError if --cluster or $HIGHWATER_CLUSTER selects
 * an external cluster.
 */
export function selectLocalDataDir(parsed: ClusterSelectionArguments): string {
  rejectCombinedOptions(parsed, 'cluster', 'data');
  const { cluster, data } = parsed.values;
  const name = cluster ?? (data === undefined ? readEnvironmentVariable('HIGHWATER_CLUSTER') : undefined);
  if (name === undefined) return selectDataDir(parsed);
  const target = selectSavedClusterTarget(name);
  if (target.kind === 'local') return target.dataDir;
  const source = cluster === undefined ? '$HIGHWATER_CLUSTER' : '--cluster';
  throw new UsageError(`${source} names the external cluster ${target.name}; select a local one with --data`);
}

/** Selects a cluster or connection that is saved in the app. Throws ClusterError. */
export function selectSavedClusterTarget(name: string): ClusterTarget {
  return targetOf(findSavedCluster(name), `--cluster ${/^[\w.-]+$/.test(name) ? name : JSON.stringify(name)}`);
}

/** Returns undefined unless the target is a connection that is saved in the app. */
export function guardSavedConnection({ kind, dataDir }: ClusterTarget): SavedConnectionGuard | undefined {
  return kind === 'external' && dataDir !== undefined
    ? new SavedConnectionGuard(nodeRuntime().disk, dataDir)
    : undefined;
}

/** Returns null unless the target is a connection that is saved in the app. */
export function reviewTarget(target: ClusterTarget): RiskReview | null {
  if (target.kind === 'local' || target.dataDir === undefined) return null;
  return reviewConnection(new ClusterDirectory(target.dataDir, nodeRuntime().disk), target.connection.settings);
}

export const formatAcceptCommand = ({ selector }: ClusterTarget): string => `highwater cluster accept ${selector}`;

/** Asks before an imported connection first uses the user's secrets or opens a route. A script gets a ClusterError. */
export async function confirmTarget(target: ClusterTarget): Promise<void> {
  const review = reviewTarget(target);
  if (review === null || review.risks.length === 0) return;
  if (target.isConfirmed === true) return review.risks.forEach(warnOnce);
  if (await confirmOnTerminal(createStdioConsole(), 'connection')(review.risks)) return review.save(true);
  rejectLeaks(review, `to allow that, connect to it in the app, or run "${formatAcceptCommand(target)} --yes"`);
}

function targetOf(saved: SavedCluster, selector: string): ClusterTarget {
  const { name, settings, path } = saved;
  if (settings.kind === 'local') return { kind: 'local', name, selector, dataDir: path };
  const connection = { settings, secrets: saved.readSecrets() };
  const isProduction = settings.environment === 'production';
  return { kind: 'external', name, selector, isProduction, dataDir: path, connection };
}

export type ClusterConnectionSettings = SavedConnection & {
  /**
   * The Unix domain sockets that replace a local cluster's plaintext TCP ports. Set only if the cluster has closed
   * those ports (`--plaintext closed`).
   */
  readonly privateSockets?: UnixSocketListenerConfig;
};

/**
 * Returns the client connection settings for the target. Throws ClusterError if the target is a local cluster that is
 * not running.
 */
export async function resolveTargetConnection(target: ClusterTarget): Promise<ClusterConnectionSettings> {
  await confirmTarget(target);
  const connection = target.kind === 'local' ? await localConnection(target.dataDir) : target.connection;
  if (target.registryUrl === undefined) return connection;
  // --registry replaces the saved registry. Do not send the saved registry's secrets to the new address, but keep its
  // read-only setting.
  const { url, user, password } = splitUrlCredentials(target.registryUrl);
  const readOnly = connection.settings.registry?.readOnly ?? false;
  return {
    ...connection,
    settings: { ...connection.settings, registry: { url, login: user === '' ? 'none' : 'basic', user, readOnly } },
    secrets: { ...connection.secrets, registryPassword: password, registryKey: null },
  };
}

async function localConnection(dataDir: string): Promise<ClusterConnectionSettings> {
  const { brokers, schemaRegistryUrl: url } = await fetchRunningClusterView(dataDir);
  // Use each broker's plaintext port, because the bootstrap address that the cluster reports may require a login.
  const { settings, secrets } = plaintextConnection(brokers.map(({ host, port }) => `${host}:${port}`).join(','));
  const registry: RegistrySettings | undefined = url ? { url, login: 'none', user: '', readOnly: false } : undefined;
  const sockets = new ClusterDirectory(dataDir, nodeRuntime().disk).readRunningFile()?.socketDirectory;
  return {
    settings: { ...settings, registry },
    secrets,
    ...(sockets === undefined ? {} : { privateSockets: { directory: sockets, ports: [] } }),
  };
}
