// The schema registry in code to paste: what the serializers of each client need to reach it and log in there.

import { securityOf } from '../../../main/contract/client-security.ts';
import type { RegistrySettings } from '../../../main/contract/registry-settings.ts';
import type { ClusterView, SecuredView } from '../../../main/contract/views.ts';

export type RegistrySubject = Pick<RegistrySettings, 'login' | 'user' | 'token' | 'cloud'> & {
  readonly urls: readonly string[];
  /** PEM of what the client trusts, and of its own key and certificate; null: what its platform trusts, and none. */
  readonly authorityFile: string | null;
  readonly clientFile: string | null;
};

type Facts = Pick<ClusterView, 'external' | 'schemaRegistryUrl' | 'securedSchemaRegistryUrl' | 'schemaRegistryLogin'>;

/** As a client finds it that uses this listener; null: the cluster has none. A local one has the listener's logins. */
export function registryOf(facts: Facts, secured: SecuredView | null): RegistrySubject | null {
  const isLocal = facts.external === null;
  const url = (isLocal && secured !== null ? facts.securedSchemaRegistryUrl : null) ?? facts.schemaRegistryUrl ?? '';
  if (url === '') return null;
  const security = secured === null ? null : securityOf(secured);
  const isTls = url.startsWith('https:');
  const user = isLocal ? security?.login?.user : undefined;
  return {
    urls: url.split(',').map((each) => each.trim()),
    ...(user === undefined ? (facts.schemaRegistryLogin ?? { login: 'none', user: '' }) : { login: 'basic', user }),
    authorityFile: isTls ? (security?.authorityFile ?? null) : null,
    clientFile: isTls ? (security?.clientFile ?? null) : null,
  };
}

type Setting = readonly [name: string, value: string];

/** Of Confluent's clients in all languages. */
function bearerSettings({ login, user, token, cloud }: RegistrySubject): readonly Setting[] {
  if (login !== 'bearer' && login !== 'oauth') return [];
  const { logicalCluster = '', identityPool = '' } = cloud ?? {};
  const settings: readonly Setting[] =
    login === 'bearer'
      ? [
          ['bearer.auth.credentials.source', 'STATIC_TOKEN'],
          ['bearer.auth.token', 'TOKEN'],
        ]
      : [
          ['bearer.auth.credentials.source', 'OAUTHBEARER'],
          ['bearer.auth.issuer.endpoint.url', token?.url ?? ''],
          ['bearer.auth.client.id', user],
          ['bearer.auth.client.secret', 'PASSWORD'],
          ['bearer.auth.scope', token?.scope ?? ''],
        ];
  const ids: readonly Setting[] = [
    ['bearer.auth.logical.cluster', logicalCluster],
    ['bearer.auth.identity.pool.id', identityPool],
  ];
  return [...settings, ...ids].filter(([, value]) => value !== '');
}

/** Of Confluent's serializers for Java. */
export function registrySettings(registry: RegistrySubject): readonly Setting[] {
  const { urls, login, user, authorityFile, clientFile } = registry;
  const stores = [
    ['schema.registry.ssl.truststore', authorityFile],
    ['schema.registry.ssl.keystore', clientFile],
  ] as const;
  return [
    ['schema.registry.url', urls.join(',')],
    ...(login === 'basic'
      ? ([
          ['basic.auth.credentials.source', 'USER_INFO'],
          ['basic.auth.user.info', `${user}:PASSWORD`],
        ] as const)
      : []),
    ...bearerSettings(registry),
    ...stores.flatMap(([name, file]) =>
      file === null ? [] : [[`${name}.type`, 'PEM'] as const, [`${name}.location`, file] as const],
    ),
  ];
}

/** Of `confluent_kafka.schema_registry`. */
export function pythonRegistry(registry: RegistrySubject): readonly string[] {
  const { urls, login, user, cloud, authorityFile, clientFile } = registry;
  const bearer = bearerSettings(registry);
  const settings: readonly Setting[] = [
    ['url', urls.join(',')],
    ...(login === 'basic' ? [['basic.auth.user.info', `${user}:PASSWORD`] as const] : []),
    ...bearer,
    // It refuses to start without; registries other than Confluent Cloud's don't look at it.
    ...(bearer.length > 0 && !cloud?.logicalCluster ? [['bearer.auth.logical.cluster', 'NONE'] as const] : []),
    ...(authorityFile === null ? [] : [['ssl.ca.location', authorityFile] as const]),
    ...(clientFile === null ? [] : [['ssl.certificate.location', clientFile] as const]),
  ];
  return [
    '# For AvroSerializer, JSONSerializer and ProtobufSerializer',
    'from confluent_kafka.schema_registry import SchemaRegistryClient',
    'registry = SchemaRegistryClient({',
    ...settings.map(([name, value]) => `    ${JSON.stringify(name)}: ${JSON.stringify(value)},`),
    '})',
  ];
}

/** What a request brings where a client knows nothing of OAuth and of Confluent Cloud's ids. */
function headersOf({ login, cloud }: RegistrySubject): readonly Setting[] {
  if (login !== 'bearer' && login !== 'oauth') return [];
  const headers: readonly Setting[] = [
    ['Authorization', 'Bearer TOKEN'],
    ['target-sr-cluster', cloud?.logicalCluster ?? ''],
    ['Confluent-Identity-Pool-Id', cloud?.identityPool ?? ''],
  ];
  return headers.filter(([, value]) => value !== '');
}

const tokenNote = ({ login, user, token }: RegistrySubject): readonly string[] =>
  login === 'oauth' ? [`// TOKEN: from ${token?.url ?? ''}, for client ${user}`] : [];

/** Of `@kafkajs/confluent-schema-registry`, which knows one address. The files are read as for the cluster's client. */
export function nodeRegistry(registry: RegistrySubject): readonly string[] {
  const { urls, login, user, authorityFile, clientFile } = registry;
  const read = (name: string, file: string | null): string[] =>
    file === null ? [] : [`${name}: readFileSync(${JSON.stringify(file)})`];
  const tls = [...read('ca', authorityFile), ...read('cert', clientFile), ...read('key', clientFile)];
  const headers = headersOf(registry).map(([name, value]) => `${/-/.test(name) ? `'${name}'` : name}: '${value}'`);
  return [
    '// registry.encode(id, value) gives the value of a message',
    ...tokenNote(registry),
    ...(tls.length === 0 ? [] : ["import { Agent } from 'node:https';"]),
    "import { SchemaRegistry } from '@kafkajs/confluent-schema-registry';",
    'const registry = new SchemaRegistry({',
    `  host: ${JSON.stringify(urls[0])},`,
    ...(login === 'basic' ? [`  auth: { username: ${JSON.stringify(user)}, password: 'PASSWORD' },`] : []),
    ...(headers.length === 0
      ? []
      : [
          `  middlewares: [() => ({ prepareRequest: async (next) => (await next()).enhance({ headers: { ${headers.join(', ')} } }) })],`,
        ]),
    ...(tls.length === 0 ? [] : [`  agent: new Agent({ ${tls.join(', ')} }),`]),
    '});',
  ];
}

/** What kcat is told to read Avro; it knows neither tokens nor authorities of one's own. */
export function kcatRegistry({ urls, login, user, authorityFile }: RegistrySubject): readonly string[] {
  if (login === 'bearer' || login === 'oauth' || authorityFile !== null) return [];
  const from = login === 'basic' ? `://${encodeURIComponent(user)}:PASSWORD@` : '://';
  return [`# Values in Avro are read with: -s value=avro -r ${(urls[0] ?? '').replace('://', from)}`];
}

/** Of `github.com/twmb/franz-go/pkg/sr`; `tlsConfig` is the one of the cluster's client. */
export function goRegistry(registry: RegistrySubject): readonly string[] {
  const { urls, login, user, authorityFile, clientFile } = registry;
  const [token, ...ids] = headersOf(registry);
  return [
    '// registry.SchemaByID and sr.Serde encode and decode values',
    ...tokenNote(registry),
    'registry, err := sr.NewClient(',
    `\tsr.URLs(${urls.map((url) => JSON.stringify(url)).join(', ')}),`,
    ...(login === 'basic' ? [`\tsr.BasicAuth(${JSON.stringify(user)}, "PASSWORD"),`] : []),
    ...(token === undefined ? [] : ['\tsr.BearerToken("TOKEN"),']),
    ...(ids.length === 0
      ? []
      : [
          '\tsr.PreReq(func(request *http.Request) error {',
          ...ids.map(([name, value]) => `\t\trequest.Header.Set(${JSON.stringify(name)}, ${JSON.stringify(value)})`),
          ...['\t\treturn nil', '\t}),'],
        ]),
    ...(authorityFile === null && clientFile === null ? [] : ['\tsr.DialTLSConfig(tlsConfig),']),
    ')',
    'if err != nil {',
    '\tpanic(err)',
    '}',
  ];
}
