// Reads the services of a compose file: their role, environment, published ports and commands. A `${NAME:-default}`
// variable is always replaced by its default. The process environment and `.env` are not read, so that local secrets
// cannot end up in the result.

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
  readonly skip: SkippedItemReporter;
};

export type ComposeService = {
  readonly name: string;
  readonly role: 'broker' | 'controller' | 'zookeeper' | 'registry' | 'other';
  readonly image: string;
  readonly replicas: number;
  readonly environment: ReadonlyMap<string, ComposeVariable>;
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

export function readComposeServices(files: readonly ComposeFile[]): ComposeService[] {
  return [...mergeComposeFiles(files)].map(([name, { children, skip }]) => {
    const entryOf = (field: string, key: string) => children.get(field)?.children.get(key)?.value;
    const fields: YamlMapping = {
      ...Object.fromEntries([...children].map(([field, { value }]) => [field, value])),
      healthcheck: scalarToText(entryOf('healthcheck', 'disable')) === 'true' ? [] : entryOf('healthcheck', 'test'),
    };
    const skipAt = (field = '') => children.get(field)?.skip ?? skip;
    const image = substitute(scalarToText(fields['image']) ?? '')
      .replaceAll(/\$\{[^}]*\}/g, '')
      .replace(/[:@][^/]*$/, '');
    const environment = readEnvironment(children.get('environment'));
    const hooks = asList(fields['post_start']).map((hook) => commandText(asMapping(hook)['command']));
    const command = [fields['entrypoint'], fields['command']].map(commandText).join(' ').trim();
    const role = roleOf(image, environment, command);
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
    const relations = { hostNames: readHostNames(name, children), ...readDependencies(children) };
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

function roleOf(
  image: string,
  environment: ReadonlyMap<string, ComposeVariable>,
  command: string,
): ComposeService['role'] {
  const valueOf = (name: string) => (environment.get(`KAFKA_${name}`) ?? environment.get(`KAFKA_CFG_${name}`))?.value;
  if (/zookeeper$/.test(image) || (/zookeeper-server-start/.test(command) && !/kafka-server-start/.test(command)))
    return 'zookeeper';
  if (
    /(?:schema-registry|apicurio-registry[\w-]*)$/.test(image) ||
    (/karapace/.test(image) && /registry/.test(command))
  )
    return 'registry';
  const roles = valueOf('PROCESS_ROLES') ?? environment.get('NODE_ROLE')?.value;
  if (roles === 'controller') return 'controller';
  // Whether a variable marks the service as a broker. Placeholder values such as "ignored" do not count: Confluent's
  // images require these variables even in containers that only run Kafka's tools.
  const isBrokerVariable = ([name, { value }]: [string, ComposeVariable]) =>
    brokerVariable.test(name) && !/^(?:ignored?|unused|none)$/i.test(value ?? '');
  if ([...environment].some(isBrokerVariable)) return 'broker';
  if (/\bredpanda\s+start\b|kafka-server-start/.test(command)) return 'broker';
  // A broker image may also be used to run Kafka's tools. Count the service as a broker only if it has no command, or
  // if its command starts a broker.
  return brokerImage.test(image) && (command === '' || brokerCommand.test(command)) ? 'broker' : 'other';
}

function readEnvironment(environment: ComposeNode | undefined): Map<string, ComposeVariable> {
  return new Map(
    [...(environment?.children ?? [])].map(([name, { value: written, skip }]) => {
      const raw = scalarToText(written);
      const isLiteral = raw !== undefined && !/\$[{\w]/.test(substitute(raw.replaceAll('$$', '')));
      const text = substitute(raw ?? '')
        .trim()
        .replace(/^(["'])(.*)\1$/s, '$2');
      return [name, isLiteral ? { value: text, skip } : { value: null, unresolved: text, skip }];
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
