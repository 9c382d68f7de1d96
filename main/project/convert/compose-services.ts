// Reads the services of a compose file: their role, environment, published ports and commands. A `${NAME:-default}`
// variable is always replaced by its default. The values of the shell and `.env` are not put in, so that local
// secrets cannot end up in the result.

import { mergeComposeFiles, type ComposeFile, type ComposeNode } from './compose-merge.ts';
import {
  asMapping,
  parseNonNegativeInteger,
  asList,
  scalarToText,
  type YamlMapping,
  type SkippedItemReporter,
} from './conversion.ts';

export type ComposeVariable = {
  /** The variable's value, or null if it depends on the shell environment and has no default. */
  readonly value: string | null;
  /** The text of a value that is null, with its unresolved variables. An address can still reveal its port. */
  readonly unresolved?: string | undefined;
  readonly isFromFile?: boolean;
  readonly skip: SkippedItemReporter;
};

export type ComposeService = {
  readonly name: string;
  readonly role: 'broker' | 'controller' | 'zookeeper' | 'registry' | 'other';
  readonly image: string;
  readonly replicas: number;
  readonly environment: ReadonlyMap<string, ComposeVariable>;
  /** The variables that no other service has with the same value, as it would through an anchor or an `env_file`. */
  readonly ownVariables: ReadonlySet<string>;
  /** Host ports by container port. */
  readonly ports: ReadonlyMap<number, number>;
  /** The text of the entrypoint, the command and the `post_start` hooks. */
  readonly script: string;
  /** The command of the health check, or an empty string if it is missing or disabled. */
  readonly healthcheck: string;
  /** The names under which other containers reach this service. */
  readonly hostNames: readonly string[];
  /** The services that it depends on or links to. */
  readonly dependencies: readonly string[];
  /** The dependencies that must have exited successfully before it starts. */
  readonly awaitedJobs: readonly string[];
  readonly fields: YamlMapping;
  /**
   * Returns a callback for reporting a skipped setting of this Compose service. The callback records why the setting
   * was left out of the generated highwater.yaml, and the line number of the service or of its `field`.
   */
  readonly skipAt: (field?: string) => SkippedItemReporter;
};

export const brokerImage =
  /^(?:.*\/)?(?:(?:cp-|cp-enterprise-|fv-)?kafka(?:-native|-kraft|-?\d[\d.]*)?|cp-server|confluent-local|redpanda|fast-data-dev)$/;
const brokerVariable =
  /^KAFKA_(?:CFG_)?(?:ADVERTISED_(?:LISTENERS|HOST_NAME)|LISTENERS|PROCESS_ROLES|BROKER_ID|NODE_ID)$/;
const brokerCommand = /\/etc\/(?:confluent|kafka)\/docker\/run|\/run\.sh|^\s*(?:kafka|start)\b(?!-)/;

/** These often wait for a broker that they never connect to, or share its variables. */
export const infrastructureImage =
  /(?:^|\/)(?:prometheus|grafana|jmx[-_]\w*-?exporter|postgres\w*|postgis|pgvector|timescaledb(?:-ha)?|mysql|mariadb|mssql\/server|clickhouse(?:-server)?|cockroach|mongo(?:db|-express)?|redis|valkey|memcached|rabbitmq|cassandra|scylla|neo4j|influxdb|minio|elasticsearch|opensearch|kibana|zipkin|nginx|traefik|haproxy|adminer|pgadmin4|keycloak|eureka(?:-server)?)$/;

type RoleFacts = Pick<ComposeService, 'image' | 'environment' | 'ownVariables' | 'hostNames'> & {
  readonly command: string;
};

function listOwnVariables(environments: readonly ComposeService['environment'][]): Set<string>[] {
  const toKey = ([name, { value, unresolved }]: [string, ComposeVariable]): string => `${name}=${value ?? unresolved}`;
  const holders = Map.groupBy(
    environments.flatMap((each) => [...each]),
    toKey,
  );
  return environments.map(
    (each) => new Set([...each].flatMap((entry) => (holders.get(toKey(entry))?.length === 1 ? entry[0] : []))),
  );
}

/** `declared` names the services that the project file runs. Only their image or command can make them brokers. */
export function readComposeServices(files: readonly ComposeFile[], declared: readonly string[] = []): ComposeService[] {
  const nodes = [...mergeComposeFiles(files)];
  const environments = nodes.map(([, { children }]) => readEnvironment(children));
  const own = listOwnVariables(environments);
  const images = nodes.map(([, { children }]) =>
    substitute(scalarToText(children.get('image')?.value) ?? '')
      .replaceAll(/\$\{[^}]*\}/g, '')
      .replace(/[:@][^/]*$/, ''),
  );
  const brokerHosts = nodes.flatMap(([name, { children }], index) =>
    brokerImage.test(images[index] ?? '') ? readHostNames(name, children) : [],
  );
  return nodes.map(([name, { children, skip }], index) => {
    const entryOf = (field: string, key: string) => children.get(field)?.children.get(key)?.value;
    const fields: YamlMapping = {
      ...Object.fromEntries([...children].map(([field, { value }]) => [field, value])),
      healthcheck: scalarToText(entryOf('healthcheck', 'disable')) === 'true' ? [] : entryOf('healthcheck', 'test'),
    };
    const skipAt = (field = '') => children.get(field)?.skip ?? skip;
    const image = images[index] ?? '';
    const environment = environments[index] ?? new Map<string, ComposeVariable>();
    const ownVariables = own[index] ?? new Set<string>();
    const hostNames = readHostNames(name, children);
    const hooks = asList(fields['post_start']).map((hook) => commandText(asMapping(hook)['command']));
    const command = [fields['entrypoint'], fields['command']].map(commandText).join(' ').trim();
    const facts = { image, environment, ownVariables, hostNames, command };
    const role = roleOf(facts, !declared.includes(name) && hasBrokerVariables(facts, brokerHosts));
    const replicasText = substitute(scalarToText(entryOf('deploy', 'replicas') ?? fields['scale']) ?? '1');
    const parsedReplicas = parseNonNegativeInteger(replicasText);
    if (parsedReplicas === undefined && role === 'broker')
      skipAt()(`service ${name}: the replica count ${replicasText} is not a number, so it counts as one broker`);
    const replicas = parsedReplicas ?? 1;
    const script = [command, ...hooks].join('\n');
    const healthcheck = commandText(fields['healthcheck']).replace(/^CMD(?:-SHELL)? |^NONE\b.*/s, '');
    const ports = readPorts(fields['ports'], (text) => {
      if (role === 'broker' || role === 'registry')
        skipAt('ports')(`the port ${text} of service ${name}: it comes from a variable without a default`);
    });
    const relations = { hostNames, ownVariables, ...readDependencies(children) };
    return { name, role, image, replicas, environment, ports, script, healthcheck, ...relations, fields, skipAt };
  });
}

function readHostNames(name: string, fields: ComposeNode['children']): string[] {
  const networks = [...(fields.get('networks')?.children.values() ?? [])];
  const aliases = networks.flatMap(({ value }) => asList(asMapping(value)['aliases']));
  const names = [fields.get('container_name')?.value, fields.get('hostname')?.value, ...aliases];
  const literal = names.map((each) => substitute(scalarToText(each) ?? '')).filter((each) => /^[\w.-]+$/.test(each));
  return [...new Set([name, ...literal])].filter((each) => each !== 'localhost');
}

function readDependencies(fields: ComposeNode['children']): Pick<ComposeService, 'dependencies' | 'awaitedJobs'> {
  const conditions = [...(fields.get('depends_on')?.children ?? [])];
  const listed = ['depends_on', 'links'].flatMap((field) => asList(fields.get(field)?.value));
  const isJob = ({ value }: ComposeNode) => asMapping(value)['condition'] === 'service_completed_successfully';
  return {
    // A link can have an alias, as in `kafka:broker`.
    dependencies: [...conditions.map(([name]) => name), ...listed.map((each) => String(each).replace(/:.*/, ''))],
    awaitedJobs: conditions.flatMap(([name, node]) => (isJob(node) ? name : [])),
  };
}

/** Whether the document looks like a compose file: it has a `services` or `include` key, or a top-level entry with an `image`. */
export function isComposeFile(value: unknown): boolean {
  const root = asMapping(value);
  return (
    'services' in root || 'include' in root || Object.values(root).some((service) => 'image' in asMapping(service))
  );
}

/**
 * Whether a service's variables mark it as a broker. They do if it advertises its own name, or sets one of them alone.
 * `brokerHosts` are the names of the services with a broker's image, whose variables another service may only share.
 */
function hasBrokerVariables(facts: RoleFacts, brokerHosts: readonly string[]): boolean {
  const { image, environment, ownVariables, hostNames } = facts;
  if (infrastructureImage.test(image)) return false;
  // Confluent's images require placeholders such as "ignored" even in containers that only run Kafka's tools.
  const variables = [...environment].filter(
    ([name, { value }]) => brokerVariable.test(name) && !/^(?:ignored?|unused|none)$/i.test(value ?? ''),
  );
  const advertised = variables.flatMap(([name, { value, unresolved }]) =>
    name.includes('ADVERTISED') ? (value ?? unresolved ?? '').split(/[^\w.-]+/) : [],
  );
  if (hostNames.some((name) => advertised.includes(name))) return true;
  if (brokerHosts.some((name) => advertised.includes(name))) return false;
  return variables.some(([name]) => ownVariables.has(name));
}

function roleOf({ image, environment, command }: RoleFacts, isBrokerByVariables: boolean): ComposeService['role'] {
  const valueOf = (name: string) => (environment.get(`KAFKA_${name}`) ?? environment.get(`KAFKA_CFG_${name}`))?.value;
  if (/zookeeper$/.test(image) || (/zookeeper-server-start/.test(command) && !/kafka-server-start/.test(command)))
    return 'zookeeper';
  if (
    /(?:schema-registry|apicurio-registry[\w-]*)$/.test(image) ||
    (/karapace/.test(image) && /registry/.test(command))
  )
    return 'registry';
  // A broker image may also be used to run Kafka's tools. Count the service as a broker only if it has no command, or
  // if its command starts a broker.
  const startsBroker =
    /\bredpanda\s+start\b|kafka-server-start/.test(command) ||
    (brokerImage.test(image) && (command === '' || brokerCommand.test(command)));
  if (!isBrokerByVariables && !startsBroker) return 'other';
  return (valueOf('PROCESS_ROLES') ?? environment.get('NODE_ROLE')?.value) === 'controller' ? 'controller' : 'broker';
}

function readEnvironment(fields: ComposeNode['children']): Map<string, ComposeVariable> {
  const inline = fields.get('environment')?.children ?? new Map<string, ComposeNode>();
  return new Map(
    [...(fields.get('env_file')?.children ?? []), ...inline].map(([name, { value: written, skip }]) => {
      const raw = scalarToText(written);
      const isLiteral = raw !== undefined && !/\$[{\w]/.test(substitute(raw.replaceAll('$$', '')));
      const text = substitute(raw ?? '')
        .trim()
        .replace(/^(["'])(.*)\1$/s, '$2');
      const value = isLiteral ? { value: text } : { value: null, unresolved: text };
      return [name, { ...value, isFromFile: !inline.has(name), skip }];
    }),
  );
}

/**
 * Replaces `${NAME:-default}` and `${NAME-default}` with the default, and `$$` with `$`. Other variables stay as they
 * are.
 */
export function substitute(text: string): string {
  return text.replaceAll(/\$\$|\$\{\w+:?-((?:[^{}]|\{[^{}]*\})*)\}/g, (_, fallback: string | undefined) =>
    fallback === undefined ? '$' : substitute(fallback),
  );
}

function readPorts(ports: unknown, onVariable: (text: string) => void): Map<number, number> {
  return new Map(
    asList(ports).flatMap((entry): [number, number][] => {
      const { target, published } = asMapping(entry);
      const text = substitute(scalarToText(entry) ?? `${scalarToText(published)}:${scalarToText(target)}`);
      const [, host, container, last = container] =
        /(?:^|:)(\d+)(?:-\d+)?:(\d+)(?:-(\d+))?(?:\/tcp)?$/.exec(text) ?? [];
      if (host === undefined && text.includes('$')) onVariable(text);
      if (host === undefined) return [];
      const length = Math.min(Number(last) - Number(container) + 1, 100);
      return Array.from({ length }, (_, index) => [Number(container) + index, Number(host) + index]);
    }),
  );
}

function commandText(command: unknown): string {
  return substitute(scalarToText(command) ?? asList(command).map(scalarToText).join(' '));
}
