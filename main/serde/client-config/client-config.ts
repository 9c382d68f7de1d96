// Extracts connection settings from a Kafka client configuration: Java and librdkafka properties, and the snippets that
// AWS, Azure, Confluent and Aiven provide. Unsupported settings are reported. Pure.

import { readCertificates, type ConfiguredCertificates } from './read-certificates.ts';
import { readRegistryConfig, type RegistryConfig } from './read-registry.ts';
import { readLoginModule, readSettings } from './read-settings.ts';

export type ClientConfig = ConfiguredCertificates & {
  /** The bootstrap servers. This field and the following ones are null when the configuration does not set them. */
  readonly bootstrap: string | null;
  readonly protocol: 'PLAINTEXT' | 'SSL' | 'SASL_PLAINTEXT' | 'SASL_SSL' | null;
  readonly mechanism: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512' | 'OAUTHBEARER' | 'AWS_MSK_IAM' | null;
  /** The user name, OAuth client id or AWS access key id. `password` holds the matching secret. */
  readonly user: string | null;
  readonly password: string | null;
  readonly sessionToken: string | null;
  readonly tokenUrl: string | null;
  readonly scope: string | null;
  /** SASL extensions, which Confluent Cloud requires for OAuth. */
  readonly extensions: Readonly<Record<string, string>>;
  readonly awsProfile: string | null;
  readonly region: string | null;
  readonly registry: RegistryConfig | null;
  /** Connection settings that are not supported, each with a note on what happens instead. */
  readonly unsupported: readonly string[];
  /** Names of settings whose value is a placeholder that the user still has to fill in. */
  readonly placeholders: readonly string[];
};

const nothing: ClientConfig = {
  bootstrap: null,
  protocol: null,
  mechanism: null,
  user: null,
  password: null,
  sessionToken: null,
  tokenUrl: null,
  scope: null,
  extensions: {},
  awsProfile: null,
  region: null,
  authority: null,
  certificate: null,
  privateKey: null,
  trustStore: null,
  keyStore: null,
  registry: null,
  unsupported: [],
  placeholders: [],
};

const protocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;
const mechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER', 'AWS_MSK_IAM'] as const;
/** The SASL mechanism to assume when a configuration names only a JAAS login module. */
const modules: Readonly<Record<string, ClientConfig['mechanism']>> = {
  PlainLoginModule: 'PLAIN',
  ScramLoginModule: 'SCRAM-SHA-512',
  OAuthBearerLoginModule: 'OAUTHBEARER',
  IAMLoginModule: 'AWS_MSK_IAM',
};
/** Matches placeholders such as `{{ CLUSTER_API_KEY }}`, `<password>`, `${env.PASSWORD}` and `YOUR_API_KEY`. */
const placeholder = /^(?:\{\{.*\}\}|<[^<>]+>(?::<[^<>]+>)?|\$\{.*\}|(?:YOUR|MY)[_-][A-Z_-]+|x{4,}|\*{3,})$/i;

/** Returns null if the text contains no known client settings other than bootstrap addresses. */
export function readClientConfig(text: string): ClientConfig | null {
  const azure = readEventHubs(text);
  if (azure !== null) return azure;
  const settings = readSettings(text);
  const hasClientSettings = [...settings.keys()].some(
    (name) => !['bootstrap.servers', 'metadata.broker.list'].includes(name),
  );
  if (!hasClientSettings) return null;
  return new ConfigReader(settings).read();
}

/**
 * Azure provides only a connection string:
 * `Endpoint=sb://NAME.servicebus.windows.net/;SharedAccessKeyName=…;SharedAccessKey=…`
 */
function readEventHubs(text: string): ClientConfig | null {
  const given = text.trim();
  const host = /^Endpoint=sb:\/\/([\w.-]+)\/?;[^\n]*SharedAccessKey=/i.exec(given)?.[1];
  if (host === undefined) return null;
  return {
    ...nothing,
    bootstrap: `${host}:9093`,
    protocol: 'SASL_SSL',
    mechanism: 'PLAIN',
    user: '$ConnectionString',
    password: given,
  };
}

class ConfigReader {
  readonly #settings: ReadonlyMap<string, string>;
  readonly #unsupported: string[] = [];
  readonly #placeholders: string[] = [];

  constructor(settings: ReadonlyMap<string, string>) {
    this.#settings = settings;
  }

  read(): ClientConfig {
    const module = readLoginModule(this.#settings.get('sasl.jaas.config') ?? '');
    const option = (name: string): string | null => this.#unlessPlaceholder(name, module?.options.get(name) ?? null);
    const mechanism = this.#mechanism(module?.name ?? null);
    const isToken = mechanism === 'OAUTHBEARER';
    const isAws = mechanism === 'AWS_MSK_IAM';
    const login = isToken
      ? {
          user:
            this.#value('sasl.oauthbearer.client.credentials.client.id', 'sasl.oauthbearer.client.id') ??
            option('clientId'),
          password:
            this.#value('sasl.oauthbearer.client.credentials.client.secret', 'sasl.oauthbearer.client.secret') ??
            option('clientSecret'),
        }
      : isAws
        ? { user: this.#value('aws.access.key.id'), password: this.#value('aws.secret.access.key') }
        : {
            user: this.#value('sasl.username') ?? option('username'),
            password: this.#value('sasl.password') ?? option('password'),
          };
    this.#noteUnsupported(isAws);
    const token = {
      tokenUrl: isToken ? this.#value('sasl.oauthbearer.token.endpoint.url') : null,
      scope: isToken ? (this.#value('sasl.oauthbearer.scope') ?? option('scope')) : null,
      extensions: isToken ? this.#extensions(module?.options ?? new Map()) : {},
    };
    const value = (...names: readonly string[]): string | null => this.#value(...names);
    return {
      ...nothing,
      bootstrap: this.#value('bootstrap.servers', 'metadata.broker.list'),
      protocol: this.#protocol(mechanism),
      mechanism,
      ...login,
      sessionToken: isAws ? this.#value('aws.session.token') : null,
      ...token,
      awsProfile: isAws ? option('awsProfileName') : null,
      region: isAws ? this.#value('aws.region') : null,
      ...readCertificates(value),
      registry: readRegistryConfig(value, { ...login, ...token }, (what) => this.#unsupported.push(what)),
      unsupported: this.#unsupported,
      placeholders: this.#placeholders,
    };
  }

  /**
   * Returns the value of the first setting in `names` that is not empty. If that value is a placeholder, remembers the
   * setting's name and returns null.
   */
  #value(...names: readonly string[]): string | null {
    const name = names.find((each) => (this.#settings.get(each) ?? '') !== '');
    return name === undefined ? null : this.#unlessPlaceholder(name, this.#settings.get(name) ?? null);
  }

  /** Reads a single-word setting in upper case, dropping any trailing YAML or source code comment. */
  #word(...names: readonly string[]): string | null {
    return (
      this.#value(...names)
        ?.trim()
        .split(/\s/, 1)[0]
        ?.toUpperCase() ?? null
    );
  }

  #unlessPlaceholder(name: string, value: string | null): string | null {
    if (value === null || !placeholder.test(value.trim())) return value;
    this.#placeholders.push(name);
    return null;
  }

  #protocol(mechanism: ClientConfig['mechanism']): ClientConfig['protocol'] {
    const given = this.#word('security.protocol');
    const known = protocols.find((each) => each === given);
    if (known !== undefined) return known;
    if (given !== null) {
      // Assume TLS for an unknown protocol, so that a typo never sends data in plain text.
      const safe = mechanism === null ? 'SSL' : 'SASL_SSL';
      this.#unsupported.push(`security.protocol=${given}: treated as ${safe}`);
      return safe;
    }
    // MSK accepts IAM authentication only over TLS. For other mechanisms, assume no TLS, as Kafka does by default.
    if (mechanism === 'AWS_MSK_IAM') return 'SASL_SSL';
    return mechanism === null ? null : 'SASL_PLAINTEXT';
  }

  #mechanism(moduleName: string | null): ClientConfig['mechanism'] {
    const given = this.#word('sasl.mechanism', 'sasl.mechanisms');
    const known = mechanisms.find((each) => each === given);
    if (given !== null && known === undefined) this.#unsupported.push(`sasl.mechanism=${given}: choose another login`);
    if (given === null && moduleName === null && this.#settings.has('aws.access.key.id')) return 'AWS_MSK_IAM';
    return known ?? (given === null ? (modules[moduleName?.split('.').at(-1) ?? ''] ?? null) : null);
  }

  /** Extensions appear as `extension_NAME` options in a JAAS module, and as `NAME=value,NAME=value` in librdkafka. */
  #extensions(options: ReadonlyMap<string, string>): Readonly<Record<string, string>> {
    const listed = (this.#value('sasl.oauthbearer.extensions') ?? '').split(',').flatMap((each) => {
      const [name = '', value] = each.split('=').map((part) => part.trim());
      return name === '' || value === undefined ? [] : [[name, value] as const];
    });
    const named = [...options].flatMap(([name, value]) =>
      name.startsWith('extension_') ? [[name.slice('extension_'.length), value] as const] : [],
    );
    return Object.fromEntries([...listed, ...named]);
  }

  #noteUnsupported(isAws: boolean): void {
    const value = (name: string): string | undefined => this.#settings.get(name);
    if (
      value('ssl.endpoint.identification.algorithm') === '' ||
      value('ssl.endpoint.identification.algorithm') === 'none'
    )
      this.#unsupported.push('ssl.endpoint.identification.algorithm=: host names are always checked');
    if (value('enable.ssl.certificate.verification') === 'false')
      this.#unsupported.push('enable.ssl.certificate.verification=false: certificates are always checked');
    const checked = value('schema.registry.ssl.endpoint.identification.algorithm');
    if (checked === '' || checked === 'none')
      this.#unsupported.push('schema.registry.ssl.endpoint.identification.algorithm=: host names are always checked');
    for (const name of ['ssl.cipher.suites', 'ssl.crl.location', 'ssl.engine.factory.class'])
      if ((value(name) ?? '') !== '') this.#unsupported.push(`${name}: not used`);
    const handler = value('sasl.login.callback.handler.class') ?? value('sasl.client.callback.handler.class') ?? '';
    const isKnown =
      /OAuthBearerLoginCallbackHandler$/.test(handler) || (isAws && /IAMClientCallbackHandler$/.test(handler));
    if (handler !== '' && !isKnown)
      this.#unsupported.push(`${handler.split('.').at(-1) ?? ''}: Java classes can’t be loaded here`);
    if (value('sasl.oauthbearer.assertion.private.key.file') !== undefined)
      this.#unsupported.push('sasl.oauthbearer.assertion.*: use a client secret');
  }
}
