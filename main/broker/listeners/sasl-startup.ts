// Sets up the enabled SASL mechanisms of a listener. PLAIN users come from the settings, and SCRAM users from the
// metadata. Also resolves the credentials that this node uses for the same listener on other nodes.

import { emptyMetadataImage, type MetadataImage } from '../metadata/metadata-image.ts';
import { principalName, readDelegationTokenSecret } from '../metadata/delegation-tokens.ts';
import { scramCredentialMapKey } from '../metadata/settings-image.ts';
import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { parseListSetting } from '../metadata/configs/config-definition.ts';
import type { ListenerAuthentication } from '../../wire/net/authentication.ts';
import type { PasswordCredentials } from '../../wire/net/sasl/sasl-client.ts';
import { createPlainSaslMechanism } from '../../wire/net/sasl/plain-mechanism.ts';
import { SaslAuthenticator } from '../../wire/net/sasl/sasl-authenticator.ts';
import type { SaslMechanism } from '../../wire/net/sasl/sasl-mechanism.ts';
import {
  deriveScramCredential,
  findScramMechanism,
  matchesScramCredential,
  scramMechanisms,
  computeDelegationTokenHmac,
  type ScramMechanism,
} from '../../wire/net/sasl/scram-keys.ts';
import { createScramSaslMechanism, type DelegationTokenLogin } from '../../wire/net/sasl/scram-mechanism.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { JaasConfigError, parseJaasConfig } from './jaas-config.ts';
import { readListenerNumber, readListenerSetting, type ListenerAddress } from './listener-config.ts';
import { createOauthbearerMechanism } from './oauthbearer-startup.ts';
import { StartupError } from '../startup-error.ts';

export type SaslSetupOptions = {
  readonly settings: BrokerSettings;
  readonly listener: ListenerAddress;
  readonly runtime: Runtime;
  readonly image: () => MetadataImage;
  readonly log: (text: string) => void;
};

const plainLoginModule = 'org.apache.kafka.common.security.plain.PlainLoginModule';
const bearerLoginModule = 'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule';
const scramLoginModule = 'org.apache.kafka.common.security.scram.ScramLoginModule';
const userPrefix = 'user_';
const nonceBytes = 18;
const tokenSaltBytes = 20;

/** Builds a listener's SASL authentication. Throws StartupError for unsupported mechanisms and malformed settings. */
export function createSaslAuthentication(startup: SaslSetupOptions): ListenerAuthentication {
  const { settings, listener, runtime } = startup;
  const { clock } = runtime;
  const enabled = enabledMechanisms(startup);
  if (enabled.length === 0) throw new StartupError('No SASL mechanisms are enabled', 'see sasl.enabled.mechanisms');
  const mechanisms = enabled.map((name) => mechanismNamed(name, startup));
  return {
    begin: () => new SaslAuthenticator({ clock, mechanisms }),
    failureDelayMs: settings.number('connection.failed.authentication.delay.ms'),
    tokenBytesMax: readListenerNumber(settings, listener, 'sasl.server.max.receive.size'),
  };
}

function mechanismNamed(name: string, startup: SaslSetupOptions): SaslMechanism {
  const { settings, listener, runtime, image, log } = startup;
  const numberSetting = (each: string): number => readListenerNumber(settings, listener, each, name);
  const sessionMsMax = numberSetting('connections.max.reauth.ms');
  if (name === 'PLAIN') return plainMechanism(startup, sessionMsMax);
  if (name === 'OAUTHBEARER') {
    const advice = `set it to: ${bearerLoginModule} required;`;
    const options = new Map(
      loginOptions(settings, listener, { mechanism: name, className: bearerLoginModule, advice }),
    );
    const setting = (each: string): string | null =>
      readListenerSetting(settings, listener, `oauthbearer.${each}`) ?? readListenerSetting(settings, listener, each);
    return createOauthbearerMechanism({ runtime, setting, numberSetting, options, sessionMsMax, log });
  }
  const mechanism = findScramMechanism(name);
  if (mechanism === null) {
    throw new StartupError(
      `SASL mechanism ${name} is not supported`,
      'set sasl.enabled.mechanisms to one or more of PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 and OAUTHBEARER',
    );
  }
  return createScramSaslMechanism({
    mechanism,
    credentialOf: (user) => image().scram.get(scramCredentialMapKey(mechanism.type, user)) ?? null,
    tokenOf: (tokenId) => tokenLogin(tokenId, mechanism, startup),
    nonce: () => Buffer.from(runtime.random.bytes(nonceBytes)).toString('base64url'),
    sessionMsMax,
  });
}

/**
 * Builds the SCRAM credential for a login with a delegation token, or returns null if delegation tokens are disabled or
 * there is no such token. The password is the token's HMAC. The credential is derived again for each login, so its salt
 * is random and never stored.
 */
function tokenLogin(
  tokenId: string,
  mechanism: ScramMechanism,
  startup: SaslSetupOptions,
): DelegationTokenLogin | null {
  const { settings, runtime, image } = startup;
  const secret = readDelegationTokenSecret(settings);
  const token = secret === null ? undefined : image().delegationTokens.get(tokenId);
  if (secret === null || token === undefined) return null;
  const password = computeDelegationTokenHmac(secret, tokenId).toString('base64');
  const credential = deriveScramCredential(mechanism, password, Buffer.from(runtime.random.bytes(tokenSaltBytes)));
  return { owner: principalName(token.owner), credential, endsMs: token.expirationTimestamp };
}

/**
 * Reads the users from the `user_NAME="password"` options of PlainLoginModule. With Highwater's own option
 * `useScramCredentials="true"`, passwords are checked against the SCRAM credentials instead, as a callback handler
 * would do in Kafka. A changed password or a deleted user then affects every mechanism at once.
 */
function plainMechanism({ settings, listener, image }: SaslSetupOptions, sessionMsMax: number): SaslMechanism {
  const options = loginOptions(settings, listener, {
    mechanism: 'PLAIN',
    className: plainLoginModule,
    advice: `list the users in it: ${plainLoginModule} required user_alice="password";`,
  });
  const users = new Map(
    options
      .filter(([option]) => option.startsWith(userPrefix))
      .map(([option, password]) => [option.slice(userPrefix.length), password]),
  );
  const optionsByName = new Map(options);
  if (optionsByName.get('useScramCredentials') !== 'true') return createPlainSaslMechanism({ users, sessionMsMax });
  const verify = (user: string, password: string): boolean | null => {
    const { scram } = image();
    // The listed passwords still apply to the nodes' own login, and until a new cluster has its first credential. An
    // image shares the empty image's map only until then, so deleting the last user does not bring them back.
    if (user === optionsByName.get('username') || scram === emptyMetadataImage.scram) return null;
    // A client can give each SCRAM mechanism its own password. PLAIN must still accept only one, so the strongest decides.
    const credentialOf = ({ type }: ScramMechanism) => scram.get(scramCredentialMapKey(type, user));
    const strongest = scramMechanisms.findLast((mechanism) => credentialOf(mechanism) !== undefined);
    return strongest !== undefined && matchesScramCredential(strongest, password, credentialOf(strongest));
  };
  return createPlainSaslMechanism({ users, verify, sessionMsMax });
}

/** The settings that select the SASL mechanism for connections to other brokers and to controllers. */
export type InterNodeSaslMechanismSetting =
  | 'sasl.mechanism.inter.broker.protocol'
  | 'sasl.mechanism.controller.protocol';

/**
 * Returns the SASL credentials with which this node logs in to other nodes. As in Kafka, they are the `username` and
 * `password` options in the listener's JAAS config. Throws StartupError if they are missing or the mechanism is
 * unusable.
 */
export function readPeerCredentials(
  startup: Pick<SaslSetupOptions, 'settings' | 'listener'>,
  setting: InterNodeSaslMechanismSetting,
): PasswordCredentials {
  const { settings, listener } = startup;
  const mechanism = settings.text(setting) ?? '';
  if (!isClientMechanism(mechanism)) {
    const advice = `set ${setting} to PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512`;
    throw new StartupError(`${mechanism} is not supported between nodes`, advice);
  }
  if (!enabledMechanisms(startup).includes(mechanism)) {
    const connectionKind = setting === 'sasl.mechanism.controller.protocol' ? 'controller' : 'inter-broker';
    throw new StartupError(
      `${setting} must be included in sasl.enabled.mechanisms when SASL is used for ${connectionKind} communication`,
      `add ${mechanism} there, for listener ${listener.name}`,
    );
  }
  const className = mechanism === 'PLAIN' ? plainLoginModule : scramLoginModule;
  const advice = `set the credentials of the nodes: ${className} required username="broker" password="…";`;
  const options = new Map(loginOptions(settings, listener, { mechanism, className, advice }));
  const [user, password] = [options.get('username'), options.get('password')];
  if (user === undefined || password === undefined) {
    throw new StartupError(`${jaasSetting(listener, mechanism)} has no username and password`, advice);
  }
  return { mechanism, user, password };
}

function isClientMechanism(name: string): name is PasswordCredentials['mechanism'] {
  return name === 'PLAIN' || findScramMechanism(name) !== null;
}

function enabledMechanisms({ settings, listener }: Pick<SaslSetupOptions, 'settings' | 'listener'>): string[] {
  const names = parseListSetting(readListenerSetting(settings, listener, 'sasl.enabled.mechanisms') ?? '');
  return [...new Set(names.filter((each) => each !== ''))];
}

function jaasSetting({ name }: ListenerAddress, mechanism: string): string {
  return `listener.name.${name.toLowerCase()}.${mechanism.toLowerCase()}.sasl.jaas.config`;
}

/**
 * Returns the options of the `className` login modules in a listener's JAAS config. Throws a StartupError with `advice`
 * if the config is missing.
 */
function loginOptions(
  settings: BrokerSettings,
  listener: ListenerAddress,
  { mechanism, className, advice }: { mechanism: string; className: string; advice: string },
): [option: string, value: string][] {
  const name = jaasSetting(listener, mechanism);
  const text = settings.text(name);
  if (text === null) {
    throw new StartupError(`${mechanism} is used on ${listener.name} and ${name} is missing`, advice);
  }
  try {
    const modules = parseJaasConfig(text).filter((each) => each.className === className);
    return modules.flatMap(({ options }) => [...options]);
  } catch (error) {
    if (!(error instanceof JaasConfigError)) throw error;
    throw new StartupError(`${name}: ${error.message}`, 'correct the setting', error);
  }
}
