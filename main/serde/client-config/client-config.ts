// The way to a cluster as a client's configuration says it: Kafka's own, librdkafka's, and what AWS, Azure, Confluent and
// Aiven hand out. What can't be followed here is named. Pure.

import { readCertificates, type ConfiguredCertificates } from './read-certificates.ts';
import { readRegistry, type RegistryConfig } from './read-registry.ts';
import { readLoginModule, readSettings } from './read-settings.ts';

export type ClientConfig = ConfiguredCertificates & {
  /** Null here and below: it does not say. */
  readonly bootstrap: string | null;
  readonly protocol: 'PLAINTEXT' | 'SSL' | 'SASL_PLAINTEXT' | 'SASL_SSL' | null;
  readonly mechanism: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512' | 'OAUTHBEARER' | 'AWS_MSK_IAM' | null;
  /** User, client id or access key id; with its password or secret. */
  readonly user: string | null;
  readonly password: string | null;
  readonly sessionToken: string | null;
  readonly tokenUrl: string | null;
  readonly scope: string | null;
  /** SASL extensions, as Confluent Cloud wants them. */
  readonly extensions: Readonly<Record<string, string>>;
  readonly awsProfile: string | null;
  readonly region: string | null;
  readonly registry: RegistryConfig | null;
  /** Settings that change the way and can't be followed, each with what happens instead. */
  readonly unsupported: readonly string[];
  /** Settings with a placeholder where the person's own value belongs. */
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
/** Of a module that a configuration names without a mechanism. */
const modules: Readonly<Record<string, ClientConfig['mechanism']>> = {
  PlainLoginModule: 'PLAIN',
  ScramLoginModule: 'SCRAM-SHA-512',
  OAuthBearerLoginModule: 'OAUTHBEARER',
  IAMLoginModule: 'AWS_MSK_IAM',
};
/** `{{ CLUSTER_API_KEY }}`, `<password>`, `${env.PASSWORD}`, `YOUR_API_KEY`. */
const placeholder = /^(?:\{\{.*\}\}|<[^<>]+>(?::<[^<>]+>)?|\$\{.*\}|(?:YOUR|MY)[_-][A-Z_-]+|x{4,}|\*{3,})$/i;

/** Null: there is nothing of a client's configuration in it but addresses at most. */
export function readClientConfig(text: string): ClientConfig | null {
  const azure = readEventHubs(text);
  if (azure !== null) return azure;
  const settings = readSettings(text);
  const says = [...settings.keys()].some((name) => !['bootstrap.servers', 'metadata.broker.list'].includes(name));
  if (!says) return null;
  return new ConfigReader(settings).read();
}

/** `Endpoint=sb://NAME.servicebus.windows.net/;SharedAccessKeyName=…;SharedAccessKey=…` alone is all that Azure gives. */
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
    const option = (name: string): string | null => this.#own(name, module?.options.get(name) ?? null);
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
      registry: readRegistry(value, { ...login, ...token }, (what) => this.#unsupported.push(what)),
      unsupported: this.#unsupported,
      placeholders: this.#placeholders,
    };
  }

  /** The first of these that is set; a placeholder is noted and left out. */
  #value(...names: readonly string[]): string | null {
    const name = names.find((each) => (this.#settings.get(each) ?? '') !== '');
    return name === undefined ? null : this.#own(name, this.#settings.get(name) ?? null);
  }

  /** Of settings whose value is one word: in YAML and in programs a comment may follow it. */
  #word(...names: readonly string[]): string | null {
    return (
      this.#value(...names)
        ?.trim()
        .split(/\s/, 1)[0]
        ?.toUpperCase() ?? null
    );
  }

  #own(name: string, value: string | null): string | null {
    if (value === null || !placeholder.test(value.trim())) return value;
    this.#placeholders.push(name);
    return null;
  }

  #protocol(mechanism: ClientConfig['mechanism']): ClientConfig['protocol'] {
    const given = this.#word('security.protocol');
    const known = protocols.find((each) => each === given);
    if (known !== undefined) return known;
    if (given !== null) {
      // Whatever is meant: nothing is sent in the clear because of a slip.
      const safe = mechanism === null ? 'SSL' : 'SASL_SSL';
      this.#unsupported.push(`security.protocol=${given}: taken for ${safe}`);
      return safe;
    }
    // The clouds' own logins are taken over TLS only; of others Kafka's default stands.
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

  /** In the login module as `extension_NAME`, in librdkafka as `NAME=value,NAME=value`. */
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
