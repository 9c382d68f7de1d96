// Extracts Kafka client settings from `client.properties`, a Python or JavaScript dictionary, JSON, a Spring
// `application.yaml`, environment variables or command-line options. Pure.

/** The connection settings that are recognized. Sorted longest first, because one name can be a suffix of another. */
const knownNames = [
  'bootstrap.servers',
  'metadata.broker.list',
  'security.protocol',
  'sasl.mechanism',
  'sasl.mechanisms',
  'sasl.jaas.config',
  'sasl.username',
  'sasl.password',
  'sasl.client.callback.handler.class',
  'sasl.login.callback.handler.class',
  'sasl.login.class',
  'sasl.kerberos.service.name',
  'sasl.oauthbearer.method',
  'sasl.oauthbearer.client.id',
  'sasl.oauthbearer.client.secret',
  'sasl.oauthbearer.client.credentials.client.id',
  'sasl.oauthbearer.client.credentials.client.secret',
  'sasl.oauthbearer.scope',
  'sasl.oauthbearer.extensions',
  'sasl.oauthbearer.config',
  'sasl.oauthbearer.assertion.private.key.file',
  'sasl.oauthbearer.token.endpoint.url',
  'ssl.truststore.location',
  'ssl.truststore.password',
  'ssl.truststore.certificates',
  'ssl.truststore.type',
  'ssl.keystore.location',
  'ssl.keystore.password',
  'ssl.keystore.key',
  'ssl.keystore.certificate.chain',
  'ssl.keystore.type',
  'ssl.key.password',
  'ssl.key.location',
  'ssl.key.pem',
  'ssl.certificate.location',
  'ssl.certificate.pem',
  'ssl.ca.location',
  'ssl.ca.pem',
  'ssl.endpoint.identification.algorithm',
  'ssl.cipher.suites',
  'ssl.crl.location',
  'ssl.engine.factory.class',
  'enable.ssl.certificate.verification',
  'schema.registry.url',
  'basic.auth.credentials.source',
  'basic.auth.user.info',
  'bearer.auth.credentials.source',
  'bearer.auth.token',
  'bearer.auth.issuer.endpoint.url',
  'bearer.auth.client.id',
  'bearer.auth.client.secret',
  'bearer.auth.scope',
  'bearer.auth.logical.cluster',
  'bearer.auth.identity.pool.id',
  'schema.registry.ssl.truststore.location',
  'schema.registry.ssl.truststore.password',
  'schema.registry.ssl.truststore.certificates',
  'schema.registry.ssl.truststore.type',
  'schema.registry.ssl.keystore.location',
  'schema.registry.ssl.keystore.password',
  'schema.registry.ssl.keystore.key',
  'schema.registry.ssl.keystore.certificate.chain',
  'schema.registry.ssl.keystore.type',
  'schema.registry.ssl.key.password',
  'schema.registry.ssl.endpoint.identification.algorithm',
  'aws.access.key.id',
  'aws.secret.access.key',
  'aws.session.token',
  'aws.region',
].toSorted((a, b) => b.length - a.length);

/** Returns the settings under their Kafka names, ignoring prefixes, case and the choice of `.`, `-` or `_`. */
export function readSettings(text: string): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  /** The enclosing YAML keys and their indentation. */
  const above: { readonly indent: number; readonly name: string }[] = [];
  for (const line of joinContinuedLines(onePerLine(text))) {
    const parts =
      /^(?<indent>\s*)(?:export\s+|set\s+|-\s+)?["']?(?<name>[\w.-]+)["']?\s*(?:=>|[=:])\s*(?<value>.*)$/.exec(
        line,
      )?.groups;
    const { indent = '', name = '', value = '' } = parts ?? {};
    if (parts === undefined || comment.test(line)) continue;
    while ((above.at(-1)?.indent ?? -1) >= indent.length) above.pop();
    const path = [...above.map((each) => each.name), name].join('.');
    const known = knownName(path);
    if (value.trim() === '' && known === null) above.push({ indent: indent.length, name });
    // The last value wins, as in a properties file.
    else if (known !== null) found.set(known, plainValue(value));
  }
  return found;
}

/**
 * Source code and JSON can have several settings on one line. Puts each on its own line, so that a password is never
 * read as part of the preceding setting.
 */
function onePerLine(text: string): string {
  return text.replaceAll(/[{(,]\s*(?=["'](?<name>[\w.-]+)["']\s*(?:=>|[:=]))/g, (border: string, name: string) =>
    knownName(name) === null ? border : `${border}\n`,
  );
}

const comment = /^\s*(?:#|!|\/\/)/;

/** Joins lines that end in a backslash. A double backslash is a literal one, and comments do not continue. */
function joinContinuedLines(text: string): readonly string[] {
  const lines: string[] = [];
  let begun: string | null = null;
  for (const line of text.split(/\r\n|\r|\n/)) {
    const whole: string = begun === null ? line : begun + line.trimStart();
    const backslashes = /\\*$/.exec(line)?.[0].length ?? 0;
    const continues: boolean = backslashes % 2 === 1 && (begun !== null || !comment.test(line));
    begun = continues ? whole.slice(0, -1) : null;
    if (begun === null) lines.push(whole);
  }
  return begun === null ? lines : [...lines, begun];
}

function knownName(path: string): string | null {
  const spelt = path.toLowerCase().replaceAll(/[-_]/g, '.');
  return knownNames.find((name) => spelt === name || spelt.endsWith(`.${name}`)) ?? null;
}

/** Strips the quotes, commas and brackets of source code and resolves backslash escapes. */
function plainValue(text: string): string {
  const value = text.trim();
  const quoted = /^(?<quote>["'`])(?<inside>(?:\\.|(?!\k<quote>).)*)\k<quote>[\s,;)}\]]*(?:#.*)?$/.exec(value)?.groups;
  return unescaped(quoted?.['inside'] ?? value);
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', f: '\f' };

function unescaped(text: string): string {
  return text.replaceAll(/\\(?:u([0-9a-fA-F]{4})|(.))/g, (_, code: string | undefined, letter: string | undefined) =>
    code === undefined ? (escapes[letter ?? ''] ?? letter ?? '') : String.fromCharCode(Number.parseInt(code, 16)),
  );
}

export type LoginModule = { readonly name: string; readonly options: ReadonlyMap<string, string> };

/**
 * Parses a JAAS entry such as `org…PlainLoginModule required username="…" password="…";`. Returns null for other text.
 */
export function readLoginModule(text: string): LoginModule | null {
  const parts =
    /^\s*(?:KafkaClient\s*\{\s*)?(?<name>[\w.$]+)\s+(?:required|requisite|sufficient|optional)\b(?<rest>[\s\S]*)/.exec(
      text,
    )?.groups;
  if (parts === undefined) return null;
  const options = new Map<string, string>();
  const each = /(?<name>[\w.]+)\s*=\s*(?:"(?<double>(?:\\.|[^"\\])*)"|'(?<single>(?:\\.|[^'\\])*)'|(?<bare>[^\s;]+))/g;
  for (const { groups = {} } of (parts['rest'] ?? '').matchAll(each)) {
    const value = groups['double'] ?? groups['single'] ?? groups['bare'] ?? '';
    options.set(groups['name'] ?? '', value.replaceAll(/\\(.)/g, '$1'));
  }
  return { name: parts['name'] ?? '', options };
}
