// Reads the services of a compose file: their role, environment, published ports and commands. Variables are replaced by
// their defaults only. The process environment and `.env` are not read, so no secret of this machine reaches the result.

import type { YamlDocument, YamlPath } from '../../../serde/yaml/yaml-documents.ts';
import { fieldsOf, integerOf, listOf, textOf, type Fields, type Skip } from './conversion.ts';

export type Variable = {
  /** Null if the value comes from the environment in which compose runs. */
  readonly value: string | null;
  readonly skip: Skip;
};

export type ComposeService = {
  readonly name: string;
  readonly role: 'broker' | 'controller' | 'zookeeper' | 'registry' | 'other';
  readonly image: string;
  readonly replicas: number;
  readonly environment: ReadonlyMap<string, Variable>;
  /** Host ports by container port. */
  readonly ports: ReadonlyMap<number, number>;
  /** The text of the entrypoint, the command and the hooks. */
  readonly script: string;
  readonly fields: Fields;
  /** Returns a function that reports an item under one of the service's keys. */
  readonly skipAt: (...path: YamlPath) => Skip;
};

const brokerImage =
  /^(?:.*\/)?(?:(?:cp-|cp-enterprise-|fv-)?kafka(?:-native|-kraft|-?\d[\d.]*)?|cp-server|confluent-local|redpanda|fast-data-dev)$/;
const brokerVariable =
  /^KAFKA_(?:CFG_)?(?:ADVERTISED_(?:LISTENERS|HOST_NAME)|LISTENERS|PROCESS_ROLES|BROKER_ID|NODE_ID)$/;
const brokerCommand = /\/etc\/(?:confluent|kafka)\/docker\/run|\/run\.sh|^\s*(?:kafka|start)\b(?!-)/;

export function readServices(document: YamlDocument, skipAtLine: (line: number) => Skip): ComposeService[] {
  const root = fieldsOf(document.value);
  // The first version of the format has its services at the top level.
  const prefix = 'services' in root ? ['services'] : [];
  const services = 'services' in root ? fieldsOf(root['services']) : root;
  return Object.keys(services).map((name) => {
    const fields = withExtended(services, name, new Set());
    const skipAt = (...path: YamlPath) => skipAtLine(document.lineOf([...prefix, name, ...path]));
    const image = substitute(textOf(fields['image']) ?? '')
      .replaceAll(/\$\{[^}]*\}/g, '')
      .replace(/[:@][^/]*$/, '');
    const environment = readEnvironment(fields['environment'], skipAt);
    const hooks = listOf(fields['post_start']).map((hook) => commandText(fieldsOf(hook)['command']));
    const command = [fields['entrypoint'], fields['command']].map(commandText).join(' ').trim();
    const replicas = integerOf(textOf(fieldsOf(fields['deploy'])['replicas'] ?? fields['scale'])) ?? 1;
    const role = roleOf(image, environment, command);
    const script = [command, ...hooks].join('\n');
    return { name, role, image, replicas, environment, ports: readPorts(fields['ports']), script, fields, skipAt };
  });
}

/** Whether the document has services with an image or a build. */
export function isComposeFile(value: unknown): boolean {
  const root = fieldsOf(value);
  return 'services' in root || Object.values(root).some((service) => 'image' in fieldsOf(service));
}

/** Resolves `extends` within the file. */
function withExtended(services: Fields, name: string, seen: ReadonlySet<string>): Fields {
  const { extends: extended, ...own } = fieldsOf(services[name]);
  const base = textOf(extended) ?? textOf(fieldsOf(extended)['service']);
  if (base === undefined || seen.has(base) || 'file' in fieldsOf(extended)) return fieldsOf(services[name]);
  const inherited = withExtended(services, base, new Set([...seen, name]));
  const entries = [inherited, own].flatMap(({ environment }) => environmentEntries(environment));
  return { ...inherited, ...own, environment: Object.fromEntries(entries.map(({ name: key, raw }) => [key, raw])) };
}

function roleOf(image: string, environment: ReadonlyMap<string, Variable>, command: string): ComposeService['role'] {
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
  // Tool containers set these variables to a placeholder such as "ignored", because Confluent's images require them.
  const isBrokerVariable = ([name, { value }]: [string, Variable]) =>
    brokerVariable.test(name) && !/^(?:ignored?|unused|none)$/i.test(value ?? '');
  if ([...environment].some(isBrokerVariable)) return 'broker';
  if (/\bredpanda\s+start\b|kafka-server-start/.test(command)) return 'broker';
  // The brokers' images also serve as containers for tools, which have a command of their own.
  return brokerImage.test(image) && (command === '' || brokerCommand.test(command)) ? 'broker' : 'other';
}

function environmentEntries(environment: unknown): { name: string; raw: string | undefined; key: string | number }[] {
  if (!Array.isArray(environment)) {
    return Object.entries(fieldsOf(environment)).map(([name, value]) => ({ name, raw: textOf(value), key: name }));
  }
  return environment.map((entry, key) => {
    const [, name = '', raw] = /^([^=]*)(?:=(.*))?$/s.exec(textOf(entry) ?? '') ?? [];
    return { name: name.trim(), raw, key };
  });
}

function readEnvironment(environment: unknown, skipAt: ComposeService['skipAt']): Map<string, Variable> {
  return new Map(
    environmentEntries(environment).map(({ name, raw, key }) => {
      const isLiteral = raw !== undefined && !/\$[{\w]/.test(substitute(raw.replaceAll('$$', '')));
      const value = isLiteral
        ? substitute(raw)
            .trim()
            .replace(/^(["'])(.*)\1$/s, '$2')
        : null;
      return [name, { value, skip: skipAt('environment', key) }];
    }),
  );
}

/** Replaces `${NAME:-default}` with the default, and `$$` with `$`. Other variables stay as they are. */
function substitute(text: string): string {
  return text.replaceAll(/\$\$|\$\{\w+:?-((?:[^{}]|\{[^{}]*\})*)\}/g, (_, fallback: string | undefined) =>
    fallback === undefined ? '$' : substitute(fallback),
  );
}

function readPorts(ports: unknown): Map<number, number> {
  return new Map(
    listOf(ports).flatMap((entry): [number, number][] => {
      const { target, published } = fieldsOf(entry);
      const text = substitute(textOf(entry) ?? `${textOf(published)}:${textOf(target)}`);
      const [, host, container, last = container] =
        /(?:^|:)(\d+)(?:-\d+)?:(\d+)(?:-(\d+))?(?:\/tcp)?$/.exec(text) ?? [];
      if (host === undefined) return [];
      const length = Math.min(Number(last) - Number(container) + 1, 100);
      return Array.from({ length }, (_, index) => [Number(container) + index, Number(host) + index]);
    }),
  );
}

function commandText(command: unknown): string {
  return substitute(textOf(command) ?? listOf(command).map(textOf).join(' '));
}
