// The listener beside the plaintext one, for clients that log in with PLAIN or SCRAM, or come over TLS, or both: which
// protocol it speaks, and the broker properties that make it. The app goes on using the plaintext one, and so do the
// brokers unless they are to be as careful with each other.

import type { SecuredView } from '../../contract/views.ts';

export type ClientAuth = 'none' | 'requested' | 'required';

/** Kept in `cluster.json`, which only its owner may read. */
export type SecuredAccess = {
  /** Passwords by user, of those who were named on the command line. Absent: nobody has to log in. */
  readonly users?: Readonly<Record<string, string>> | undefined;
  /** Absent: what is said can be read on the line. `clientAuth` absent: as it was, at first `none`. */
  readonly tls?: { readonly clientAuth?: ClientAuth | undefined } | undefined;
  /** Brokers and controllers reach each other in the same way. `password`: theirs; absent until the cluster is made. */
  readonly betweenNodes?: { readonly password?: string | undefined } | undefined;
  /** The plaintext port is for Highwater alone, and nobody else on this machine reaches it. */
  readonly isOnlyWay?: boolean | undefined;
};

const loginModules = 'org.apache.kafka.common.security';
/** As whom the nodes log in to each other. */
const nodeUser = 'highwater-node';
/** Whom the brokers' certificate names. */
export const brokerSubject = 'CN=highwater-broker';

/** Also the listener's name. */
export function securedProtocol({ users, tls }: SecuredAccess): SecuredView['protocol'] {
  if (tls === undefined) return 'SASL_PLAINTEXT';
  return users === undefined ? 'SSL' : 'SASL_SSL';
}

/** Users are added to those that are known; what was asked of clients stays unless something else is. */
export function mergedAccess(
  known: SecuredAccess | undefined,
  asked: SecuredAccess | undefined,
): SecuredAccess | undefined {
  if (known === undefined || asked === undefined) return asked ?? known;
  const users = known.users === undefined && asked.users === undefined ? undefined : { ...known.users, ...asked.users };
  const tls = asked.tls === undefined ? known.tls : { clientAuth: asked.tls.clientAuth ?? known.tls?.clientAuth };
  const betweenNodes = known.betweenNodes ?? asked.betweenNodes;
  const isOnlyWay = asked.isOnlyWay ?? known.isOnlyWay;
  return {
    ...(users === undefined ? {} : { users }),
    ...(tls === undefined ? {} : { tls }),
    ...(betweenNodes === undefined ? {} : { betweenNodes }),
    ...(isOnlyWay === undefined ? {} : { isOnlyWay }),
  };
}

/** Files of the certificates that `highwater` makes; null: none of its own. */
export type TlsFiles = { readonly brokerFile: string; readonly authorityFile: string };

/** What may be set otherwise with --config. `configs`: what was; `others`: listeners that speak the same protocol. */
export function securedDefaults(
  secured: SecuredAccess | undefined,
  files: TlsFiles,
  configs: Readonly<Record<string, string>>,
  others: readonly string[] = [],
): Record<string, string> {
  if (secured === undefined) return {};
  const names = [securedProtocol(secured), ...others];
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
          [`${listener}.plain.sasl.jaas.config`]: plainJaasConfig(users, betweenNodes?.password),
          // Kafka wants one for each mechanism; OAUTHBEARER is for whoever enables it.
          [`${listener}.scram-sha-256.sasl.jaas.config`]: `${loginModules}.scram.ScramLoginModule required;`,
          [`${listener}.scram-sha-512.sasl.jaas.config`]: `${loginModules}.scram.ScramLoginModule required;`,
          [`${listener}.oauthbearer.sasl.jaas.config`]: `${loginModules}.oauthbearer.OAuthBearerLoginModule required;`,
        }),
    ...(betweenNodes === undefined ? {} : controllerDefaults(secured, betweenNodes.password)),
    ...(tls === undefined
      ? {}
      : {
          ...(usesOwn(configs, 'ssl.keystore')
            ? {}
            : { 'ssl.keystore.type': 'PEM', 'ssl.keystore.location': files.brokerFile }),
          ...(usesOwn(configs, 'ssl.truststore')
            ? {}
            : { 'ssl.truststore.type': 'PEM', 'ssl.truststore.location': files.authorityFile }),
          // Of the listener itself: another one is not heard on SASL_SSL. Without logins brokers are known by theirs.
          [`${listener}.ssl.client.auth`]:
            tls.clientAuth ?? (betweenNodes === undefined || users !== undefined ? 'none' : 'requested'),
        }),
  };
}

/** Only nodes come there, so each has to say who it is. SCRAM's users stand in the log that controllers have yet to read. */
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

/** Who may act for the cluster, with an authorizer: the app, which comes over the plaintext listener, and the nodes. */
export function defaultSuperUsers(secured: SecuredAccess | undefined): string {
  const nodes = secured?.users === undefined ? brokerSubject : nodeUser;
  return secured?.betweenNodes === undefined ? 'User:ANONYMOUS' : `User:ANONYMOUS;User:${nodes}`;
}

/** True: the brokers show certificates of `highwater`'s making. */
export function usesGeneratedCertificates(
  secured: SecuredAccess | undefined,
  configs: Readonly<Record<string, string>>,
) {
  return secured?.tls !== undefined && !usesOwn(configs, 'ssl.keystore');
}

/** Whoever brings a store sets all of it. */
function usesOwn(configs: Readonly<Record<string, string>>, store: 'ssl.keystore' | 'ssl.truststore'): boolean {
  return Object.keys(configs).some((name) => name.includes(`${store}.`));
}

/** `nodePassword`: with which the node itself logs in, and the others do here. */
function plainJaasConfig(users: Readonly<Record<string, string>>, nodePassword: string | undefined): string {
  const own: Record<string, string> =
    nodePassword === undefined
      ? {}
      : { username: nodeUser, password: nodePassword, [`user_${nodeUser}`]: nodePassword };
  const known = Object.entries(users).map(([user, password]) => [`user_${user}`, password] as const);
  const options = [...known, ...Object.entries(own)].map(([name, value]) => ` ${quoted(name)}=${quoted(value)}`);
  return `${loginModules}.plain.PlainLoginModule required${options.join('')};`;
}

function quoted(text: string): string {
  return `"${text.replaceAll(/["\\]/g, String.raw`\$&`)}"`;
}
