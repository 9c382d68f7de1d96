// The settings of a connection to an external cluster, under the names of a Kafka client's configuration.

import {
  usesTls,
  type ConnectionSecrets,
  type ExternalSettings,
  type SecurityProtocol,
} from '../../contract/connection-views.ts';
import { ClusterError } from '../cluster-error.ts';
import { certificatesOf, privateKeyOf } from './given-certificates.ts';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import { credentialsOf, type LoginPlaces } from './login/login-credentials.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import type { SaslCredentials } from '../../wire/net/sasl/sasl-client.ts';

/** PEM texts; null: the authorities of this platform, no certificate of ours. */
export type ClientTls = {
  readonly trusted: string | null;
  readonly certificateChain: string | null;
  readonly privateKey: string | null;
};

export type ConnectionSettings = {
  readonly bootstrap: readonly NodeEndpoint[];
  readonly protocol: SecurityProtocol;
  /** Null unless the protocol logs in. */
  readonly credentials: SaslCredentials | null;
  /** Null unless the protocol encrypts. */
  readonly tls: ClientTls | null;
};

/** Settings as a person made them, with the secrets that belong to them. Throws ClusterError naming what is missing. */
export function connectionOf(
  settings: ExternalSettings,
  secrets: ConnectionSecrets,
  places: LoginPlaces = thisMachine(),
): ConnectionSettings {
  const { protocol, authority, certificate } = settings;
  const bootstrap = parseBootstrap(settings.bootstrap);
  const tls = usesTls(protocol) ? clientTls({ authority, certificate, privateKey: secrets.privateKey }) : null;
  const credentials = credentialsOf(
    settings,
    secrets,
    { host: bootstrap[0]?.host ?? '', trusted: tls?.trusted ?? null },
    places,
  );
  return { bootstrap, protocol, credentials, tls };
}

type GivenTls = {
  readonly authority: string | null;
  readonly certificate: string | null;
  readonly privateKey: string | null;
};

/** As a person gave them, in any form that is known. Throws ClusterError naming what can't be used. */
export function clientTls({ authority, certificate, privateKey }: GivenTls): ClientTls {
  if ((certificate === null) !== (privateKey === null)) {
    throw new ClusterError(
      'HALF_A_CERTIFICATE',
      'a certificate and its private key belong together',
      'give both or none',
    );
  }
  return {
    trusted: authority === null ? null : certificatesOf(authority, 'the authority'),
    certificateChain: certificate === null ? null : certificatesOf(certificate, 'the certificate'),
    privateKey: privateKey === null ? null : privateKeyOf(privateKey, 'the private key'),
  };
}

const thisMachine = (): LoginPlaces => ({
  clock: nodeRuntime().clock,
  variable: (name) => process.env[name],
  readFile: (path) => nodeRuntime().disk.readFile(path),
});

const defaultPort = 9092;
const addressesMax = 32;

/**
 * `host:port,host:port`, as typed or as copied out of a configuration: `bootstrap.servers=…`, quotes, and lists with
 * spaces, semicolons or lines are taken, too. IPv6 in brackets; `SECURITY://` in front is taken off; a missing port is
 * Kafka's. Throws ClusterError.
 */
export function parseBootstrap(text: string): readonly NodeEndpoint[] {
  const addresses = settingValue(text.replaceAll(/[\u200b-\u200d\u2060\ufeff]/g, ''))
    // A space ends an address only where its port has been: within a name it is a slip.
    .split(/[,;|"'`\r\n]|(?<=:\d{1,5}\/?)\s+/)
    .map((each) => each.trim().replace(/^-\s+/, ''))
    // What is left of a JSON or YAML list, or of a line that goes on.
    .filter((each) => !/^[[\]{}\\-]*$/.test(each))
    .map(parseAddress);
  if (addresses.length === 0 || addresses.length > addressesMax) {
    throw new ClusterError(
      'BAD_ADDRESS',
      `1 to ${addressesMax} bootstrap addresses are needed`,
      'as host:port,host:port',
    );
  }
  return addresses;
}

/** The names under which clients, frameworks and tools have the addresses. */
const bootstrapSetting =
  /(?:^|[\s"'{-])[\w.-]*(?:bootstrap[._-]?servers?|broker[._-]?list|brokers)["']?\s*(?:=|:(?=\s|["'[])|\s)\s*/i;
const nextSetting = /[\r\n]\s*["']?[\w.-]+["']?\s*(?:=|:(?=\s))|,\s*[\w.-]+\s*=|\s--?[a-z]/i;

/** Of a configuration only the value of its bootstrap setting; any other text as it is. */
function settingValue(text: string): string {
  const found = bootstrapSetting.exec(text);
  if (found === null) return text;
  const [value = ''] = text.slice(found.index + found[0].length).split(nextSetting);
  return value;
}

function parseAddress(text: string): NodeEndpoint {
  const found = /^(?:\w+:\/\/)?(?:\[(?<v6>[0-9A-Fa-f:.%\w]+)\]|(?<name>[^:[\]/\s]+))(?::(?<port>\d{1,5}))?\/?$/.exec(
    text,
  );
  const host = found?.groups?.['v6'] ?? found?.groups?.['name'];
  const port = Number(found?.groups?.['port'] ?? defaultPort);
  if (host === undefined || /^\d+$/.test(host) || port < 1 || port > 65_535) {
    throw new ClusterError(
      'BAD_ADDRESS',
      `"${text}" is not an address`,
      'write host:port, an IPv6 address in brackets',
    );
  }
  return { host, port };
}

export const bootstrapText = (addresses: readonly NodeEndpoint[]): string => addresses.map(addressText).join(',');

export function addressText({ host, port }: NodeEndpoint): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
