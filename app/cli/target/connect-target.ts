// Selects the Kafka Connect workers for `highwater connector`: those given with --connect, or those saved for a
// cluster. The command needs no response from Kafka, so it also works while the brokers are down.

import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { createRoute } from '../../../main/cluster/external/routes.ts';
import type { SocketRoute } from '../../../main/runtime/node/socket-route.ts';
import { toHttpTlsSettings, readConnectSettingsFile } from '../../../main/cluster/connect/connect-file.ts';
import { createConnectHandlers } from '../../../main/cluster/connect/connect-handlers.ts';
import type { ConnectHandlers } from '../../../main/cluster/connect/open-connect.ts';
import type { ConnectSettingsWithSecrets } from '../../../main/contract/connect-views.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { splitUrlCredentials } from '../../../main/serde/client-config/read-registry.ts';
import { decodeTextFile } from '../../../main/serde/file-text.ts';
import type { ArgumentsOf } from '../command-table.ts';
import { UsageError } from '../usage.ts';
import { parseLoginOptions, parseRouteOptions } from './login-options.ts';
import { selectTarget, confirmTarget, guardSavedConnection, type ClusterTarget } from './select-target.ts';

export type KafkaConnectTarget = {
  /**
   * The name shown in the command's output: the Kafka cluster's name, or the value of --connect without credentials.
   */
  readonly name: string;
  readonly isReadOnly: boolean;
  readonly isProduction: boolean;
  readonly handlers: ConnectHandlers;
  /** The route of the handlers' requests, which the caller must close. */
  readonly route: SocketRoute | undefined;
  /** The cluster for which the workers are saved. Absent with --connect. */
  readonly cluster?: ClusterTarget;
};

const workerLoginOptions = ['user', 'password-file', 'token-file', 'ca', 'cert', 'key'];

/** Returns the Kafka Connect workers that the command line selects. Throws UsageError or ClusterError. */
export async function selectKafkaConnectTarget(parsed: ArgumentsOf<'connector'>): Promise<KafkaConnectTarget> {
  const { clock, disk } = nodeRuntime();
  const address = parsed.values.connect;
  if (address !== undefined) {
    const other = ['cluster', 'data'].find((name) => name in parsed.values);
    if (other !== undefined) throw new UsageError(`--connect and --${other} cannot be used together`);
    const access = accessFromOptions(parsed, address);
    const route = createRoute(parseRouteOptions(parsed, /^https:/i.test(address)));
    const handlers = createConnectHandlers(() => access, { clock, clusterTls: null, route });
    return { name: access.settings.url, isReadOnly: false, isProduction: false, handlers, route };
  }
  const login = workerLoginOptions.find((name) => name in parsed.values);
  if (login !== undefined) throw new UsageError(`--${login} needs --connect URL`);
  const target = selectTarget(parsed);
  const connection = target.kind === 'external' ? target.connection : null;
  const readAccess = () => (target.dataDir === undefined ? null : readConnectSettingsFile(disk, target.dataDir));
  const access = readAccess();
  if (access === null) {
    const advice = 'pass --connect URL, or add the address in the app with “Kafka Connect…” in the cluster’s menu';
    throw new ClusterError('NO_CONNECT', `${target.name} has no Kafka Connect address`, advice);
  }
  await confirmTarget(target);
  const clusterTls = connection && toHttpTlsSettings(connection.settings, connection.secrets);
  const route = createRoute(connection?.settings.route);
  const saved = guardSavedConnection(target);
  const requireWritable = (): void => {
    saved?.requireWritable();
    if (isDeepStrictEqual(readAccess(), access)) return;
    const message = `the Kafka Connect settings of ${target.name} were edited: nothing was changed`;
    throw new ClusterError('CONNECTION_CHANGED', message, 'run the command again');
  };
  return {
    route,
    cluster: target,
    name: target.name,
    isReadOnly: access.settings.readOnly || connection?.settings.readOnly === true,
    isProduction: connection?.settings.environment === 'production',
    handlers: createConnectHandlers(() => access, { clock, clusterTls, route }, requireWritable),
  };
}

function accessFromOptions(parsed: ArgumentsOf<'connector'>, address: string): ConnectSettingsWithSecrets {
  const inUrl = splitUrlCredentials(address);
  const { settings, secrets } = parseLoginOptions(parsed, '', 'key');
  const user = settings.user || inUrl.user;
  const tokenFile = parsed.values['token-file'];
  if (tokenFile !== undefined && user !== '') throw new UsageError('--token-file and a user cannot be used together');
  const passwordFile = parsed.values['password-file'];
  if (user === '' && passwordFile !== undefined) throw new UsageError('--password-file needs --user');
  const password =
    secrets.password ??
    (passwordFile === undefined ? inUrl.password : readTextFile(passwordFile).replace(/\r?\n$/, ''));
  return {
    settings: {
      url: inUrl.url,
      login: tokenFile === undefined ? (user === '' ? 'none' : 'basic') : 'bearer',
      user,
      readOnly: false,
      tls: { authority: settings.authority, certificate: settings.certificate },
    },
    secrets: {
      password: tokenFile === undefined ? password : readTextFile(tokenFile).trim(),
      privateKey: secrets.privateKey,
    },
  };
}

/** Returns the text of a file. Throws UsageError if the file cannot be read. */
export function readTextFile(path: string): string {
  try {
    return decodeTextFile(readFileSync(path));
  } catch (error) {
    throw new UsageError(errorMessage(error));
  }
}
