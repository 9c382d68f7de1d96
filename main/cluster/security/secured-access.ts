// Configures the secured listener (SASL, TLS or both): its protocol and its broker properties. The app itself uses the
// plaintext listener. Brokers use the plaintext listener too, unless inter-node security is enabled.

import type { SecuredListenerView } from '../../contract/views.ts';

export type ClientAuth = 'none' | 'requested' | 'required';

/** The settings of the secured listener. They are stored in `cluster.json`, which only its owner can read. */
export type SecuredAccess = {
  /** The passwords of the SASL users, by user name. If absent, the listener does not use SASL. */
  readonly users?: Readonly<Record<string, string>> | undefined;
  /**
   * The TLS settings. If absent, traffic is not encrypted. An omitted `clientAuth` keeps the stored value, if there is
   * one.
   */
  readonly tls?: { readonly clientAuth?: ClientAuth | undefined } | undefined;
  /**
   * If set, brokers and controllers connect to each other with the SASL or TLS protocol that is configured for clients.
   * `password` is generated once and shared by all nodes.
   */
  readonly betweenNodes?: { readonly password?: string | undefined } | undefined;
  /**
   * If true, clients can connect only with SASL or TLS. The plaintext listener is then reserved for Highwater itself,
   * and other users of this machine cannot reach it.
   */
  readonly isOnlyWay?: boolean | undefined;
};

const loginModules = 'org.apache.kafka.common.security';
/** The SASL user that nodes authenticate as when they connect to each other. */
const nodeUser = 'highwater-node';
/** The subject of the brokers' certificate. */
export const brokerCertificateSubject = 'CN=highwater-broker';

/** Returns the security protocol, which is also the listener's name. */
export function securityProtocolOf({ users, tls }: SecuredAccess): SecuredListenerView['protocol'] {
  if (tls === undefined) return 'SASL_PLAINTEXT';
  return users === undefined ? 'SSL' : 'SASL_SSL';
}

/** Whether clients of the secured listener must authenticate. TLS alone still admits anonymous clients. */
export const requiresLogin = (secured: SecuredAccess | undefined): boolean =>
  secured?.users !== undefined || secured?.tls?.clientAuth === 'required';

/** Merges requested options into the stored ones. New users are added, and other options persist unless overridden. */
export function mergeSecuredListenerSettings(
  known: SecuredAccess | undefined,
  requested: SecuredAccess | undefined,
): SecuredAccess | undefined {
  if (known === undefined || requested === undefined) return requested ?? known;
  const users =
    known.users === undefined && requested.users === undefined ? undefined : { ...known.users, ...requested.users };
  const tls =
    requested.tls === undefined ? known.tls : { clientAuth: requested.tls.clientAuth ?? known.tls?.clientAuth };
  const betweenNodes = known.betweenNodes ?? requested.betweenNodes;
  const isSecuredOnly = requested.isOnlyWay ?? known.isOnlyWay;
  return {
    ...(users === undefined ? {} : { users }),
    ...(tls === undefined ? {} : { tls }),
    ...(betweenNodes === undefined ? {} : { betweenNodes }),
    ...(isSecuredOnly === undefined ? {} : { isOnlyWay: isSecuredOnly }),
  };
}

/** Paths of the certificates that Highwater generates. */
export type TlsFiles = { readonly brokerFile: string; readonly authorityFile: string };

/**
 * Returns the default broker properties for the SASL or TLS listener. `configs` are the user's --config properties,
 * which override these defaults. `others` names additional listeners that use the same security protocol.
 */
export function securedListenerDefaults(
  secured: SecuredAccess | undefined,
  files: TlsFiles,
  configs: Readonly<Record<string, string>>,
  others: readonly string[] = [],
): Record<string, string> {
  if (secured === undefined) return {};
  const names = [securityProtocolOf(secured), ...others];
  return Object.fromEntries(names.flatMap((name) => Object.entries(listenerDefaults(name, secured, files, configs))));
}

function listenerDefaults(
  name: string,
  secured: SecuredAccess,
  files: TlsFiles,
  configs: Readonly<Record<string, string>>,
): Record<string, string> {
  const listener = `listener.name.${name.toLowerCase()}`;
  const { users, tls, betweenNodes } = secured;
  return {
    ...(users === undefined
      ? {}
      : {
          'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512',
          [`${listener}.plain.sasl.jaas.config`]: plainJaasConfig(users, betweenNodes?.password, {
            useScramCredentials: 'true',
          }),
          // Kafka requires a JAAS config for each SASL mechanism. The OAUTHBEARER config has an effect only if the user
          // enables that mechanism.
          [`${listener}.scram-sha-256.sasl.jaas.config`]: `${loginModules}.scram.ScramLoginModule required;`,
          [`${listener}.scram-sha-512.sasl.jaas.config`]: `${loginModules}.scram.ScramLoginModule required;`,
          [`${listener}.oauthbearer.sasl.jaas.config`]: `${loginModules}.oauthbearer.OAuthBearerLoginModule required;`,
        }),
    ...(betweenNodes === undefined ? {} : controllerDefaults(secured, betweenNodes.password)),
    ...(tls === undefined
      ? {}
      : {
          ...(hasUserConfiguredStore(configs, 'ssl.keystore')
            ? {}
            : { 'ssl.keystore.type': 'PEM', 'ssl.keystore.location': files.brokerFile }),
          ...(hasUserConfiguredStore(configs, 'ssl.truststore')
            ? {}
            : { 'ssl.truststore.type': 'PEM', 'ssl.truststore.location': files.authorityFile }),
          // Use the listener prefix, because a SASL_SSL listener ignores the unprefixed `ssl.client.auth`.
          [`${listener}.ssl.client.auth`]: defaultClientAuth(secured),
        }),
  };
}

/**
 * Returns the `ssl.client.auth` value for the cluster's options. An explicit `tls.clientAuth` takes precedence.
 * Otherwise the value is `requested` if brokers authenticate to each other with certificates instead of SASL.
 */
function defaultClientAuth({ users, tls, betweenNodes }: SecuredAccess): ClientAuth {
  return tls?.clientAuth ?? (betweenNodes === undefined || users !== undefined ? 'none' : 'requested');
}

/** Returns the `ssl.client.auth` that the secured listener starts with. A listener-prefixed config takes precedence. */
export function effectiveClientAuth(secured: SecuredAccess, configs: Readonly<Record<string, string>>): ClientAuth {
  const value = configs[`listener.name.${securityProtocolOf(secured).toLowerCase()}.ssl.client.auth`]
    ?.trim()
    .toLowerCase();
  return value === 'none' || value === 'requested' || value === 'required' ? value : defaultClientAuth(secured);
}

/**
 * Returns the properties that make nodes authenticate on the controller listener, with SASL or else with certificates.
 * The SASL mechanism is PLAIN, because a starting controller has not yet read the SCRAM credentials from the metadata
 * log.
 */
function controllerDefaults({ users }: SecuredAccess, password: string | undefined): Record<string, string> {
  const listener = 'listener.name.controller';
  if (users === undefined) return { [`${listener}.ssl.client.auth`]: 'required' };
  return {
    'sasl.mechanism.controller.protocol': 'PLAIN',
    'sasl.mechanism.inter.broker.protocol': 'PLAIN',
    [`${listener}.sasl.enabled.mechanisms`]: 'PLAIN',
    [`${listener}.plain.sasl.jaas.config`]: plainJaasConfig({}, password),
  };
}

/**
 * Returns the default `super.users`. It contains `User:ANONYMOUS`, because Highwater itself uses the plaintext
 * listener. If inter-node traffic is secured, it also contains the nodes' principal.
 */
export function defaultSuperUsers(secured: SecuredAccess | undefined): string {
  const nodes = secured?.users === undefined ? brokerCertificateSubject : nodeUser;
  return secured?.betweenNodes === undefined ? 'User:ANONYMOUS' : `User:ANONYMOUS;User:${nodes}`;
}

/** Whether the brokers use certificates generated by Highwater. */
export function usesGeneratedCertificates(
  secured: SecuredAccess | undefined,
  configs: Readonly<Record<string, string>>,
) {
  return secured?.tls !== undefined && !hasUserConfiguredStore(configs, 'ssl.keystore');
}

/** Whether the brokers' trust store is the CA certificate generated by Highwater. */
export function usesGeneratedTrustStore(secured: SecuredAccess | undefined, configs: Readonly<Record<string, string>>) {
  return secured?.tls !== undefined && !hasUserConfiguredStore(configs, 'ssl.truststore');
}

/**
 * Whether the user has set any property of this key store or trust store. If so, Highwater provides no defaults for
 * that store.
 */
function hasUserConfiguredStore(
  configs: Readonly<Record<string, string>>,
  store: 'ssl.keystore' | 'ssl.truststore',
): boolean {
  return Object.keys(configs).some((name) => name.includes(`${store}.`));
}

/**
 * Builds the JAAS config for SASL/PLAIN, which lists `users` with their passwords. If `nodePassword` is given, nodes
 * use it to log in to each other.
 */
function plainJaasConfig(
  users: Readonly<Record<string, string>>,
  nodePassword: string | undefined,
  otherOptions: Readonly<Record<string, string>> = {},
): string {
  const nodeLoginOptions: Record<string, string> =
    nodePassword === undefined
      ? {}
      : { username: nodeUser, password: nodePassword, [`user_${nodeUser}`]: nodePassword };
  const known = Object.entries(users).map(([user, password]) => [`user_${user}`, password] as const);
  const options = [...known, ...Object.entries({ ...nodeLoginOptions, ...otherOptions })].map(
    ([name, value]) => ` ${quote(name)}=${quote(value)}`,
  );
  return `${loginModules}.plain.PlainLoginModule required${options.join('')};`;
}

function quote(text: string): string {
  return `"${text.replaceAll(/["\\]/g, String.raw`\$&`)}"`;
}
