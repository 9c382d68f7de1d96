// The schema of highwater.yaml. Its `cluster` and `topics` sections share some keys with drill files, such as `brokers`
// and `partitions`. docs/highwater.schema.json is generated from this schema, so editors show the descriptions below.

import { controllersMax } from '../core/nodes.ts';
import * as v from 'valibot';
import { deliveryGuarantees } from '../contract/probe-views.ts';
import { brokerEngineSchema } from '../contract/broker-engine-schema.ts';
import { selectableEncodings } from '../serde/import/decode-file.ts';
import { importFormatKinds } from '../serde/import/import-format.ts';
import { aclOperations } from '../contract/endpoints/access.ts';
import { maxProjectFileLength } from '../contract/project-source.ts';
import { maxRackNameLength } from '../contract/workspace-views.ts';
import { brokersMax, logDirsMax } from '../cluster/supervisor/topology.ts';
import {
  configsSchema,
  drillIdentifierSchema,
  positiveIntegerSchema,
  scalarOrObjectSchema,
} from '../drills/file-format/drill-values.ts';
import { presetDefinitionsSchema } from '../drills/clients/preset-definition.ts';
import { keyDistributions } from '../serde/generator/key-skews.ts';
import { InvalidFileError, parseYamlFile, type ParsedYamlFile } from '../serde/yaml/yaml-file.ts';
import type { FileProblem } from '../core/text/file-problems.ts';
import { checkProjectFileStructure } from './project-shape.ts';
import { restoreWrittenText } from './written-text.ts';

/** An optional setting, with the description that code editors show through the generated JSON Schema. */
const setting = <Schema extends v.GenericSchema>(schema: Schema, description: string) =>
  v.optional(v.pipe(schema, v.description<v.InferOutput<Schema>, string>(description)));

const integer = (min: number, max: number) => v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const text = v.pipe(v.string(), v.minLength(1, 'must have at least 1 character'));
const brokerId = integer(0, 2 ** 31 - 2);
export const topicNamePattern = /^(?!\.{1,2}$)[A-Za-z0-9._-]{1,249}$/;
const topicName = v.pipe(
  v.string(),
  v.regex(topicNamePattern, 'a topic name has letters, digits, ".", "_" and "-", at most 249'),
);
/** A rack name. A number is accepted too, because racks are often numbered. */
const rack = v.nullable(v.union([v.pipe(text, v.maxLength(maxRackNameLength)), v.number()]));

const cluster = v.strictObject({
  brokers: setting(integer(1, brokersMax), 'The number of brokers. Default: 3, or the length of brokerIds or ports.'),
  brokerIds: setting(
    v.pipe(v.array(brokerId), v.minLength(1), v.maxLength(brokersMax)),
    'The id of each broker. Default: 1, 2, 3 and so on.',
  ),
  controllers: setting(
    integer(0, controllersMax),
    'The number of dedicated controllers, with ids from 101. Default: 0, so the brokers are also the controllers.',
  ),
  racks: setting(v.array(rack), 'Racks, assigned to the brokers in turn.'),
  port: setting(integer(0, 65_535), 'The client port of the first broker. 0 picks free ports. Default: 19092.'),
  ports: setting(
    v.pipe(v.array(integer(1, 65_535)), v.minLength(1), v.maxLength(brokersMax)),
    'The client port of each broker, such as [19092, 29092]. Use it instead of port.',
  ),
  host: setting(
    v.picklist(['127.0.0.1', 'localhost']),
    'The name that the brokers advertise on this machine. Default: 127.0.0.1.',
  ),
  profile: setting(v.picklist(['laptop', 'kafka']), "Short timeouts (laptop, the default), or Kafka's own."),
  quickRejoin: setting(
    v.boolean(),
    'Lets a restarted consumer read without waiting for its old session to expire, unlike Kafka. Default: false, or true if the app creates the cluster.',
  ),
  engine: setting(brokerEngineSchema, 'The brokers to run: highwater (the default), or apache-kafka[@VERSION|@PATH].'),
  logDirs: setting(integer(1, logDirsMax), 'Log directories per broker. Default: 1.'),
  schemaRegistry: setting(
    v.boolean(),
    'Starts a schema registry. Default: true if a topic has a schema, or a service uses {registry}.',
  ),
  schemaRegistryPort: setting(integer(1, 65_535), "The schema registry's port. Default: port + 190."),
  tls: setting(v.boolean(), 'Adds a listener with TLS and creates its certificates.'),
  configs: setting(configsSchema, 'Kafka broker settings.'),
});

const schemaFile = scalarOrObjectSchema(
  text,
  v.strictObject({ file: text, message: setting(text, 'The Protobuf message type. Default: the first.') }),
);

const seed = scalarOrObjectSchema(
  text,
  v.strictObject({
    file: text,
    key: setting(v.nullable(text), 'The field or column that holds the key, or null for none. Default: key, or id.'),
    format: setting(v.picklist(importFormatKinds), 'The format of the file. Default: detected.'),
    encoding: setting(v.picklist(selectableEncodings), 'The text encoding of the file. Default: detected.'),
    keySeparator: setting(text, 'The text between the key and the value on each line, such as ":".'),
    wholeRow: setting(v.boolean(), 'Whether each row is the value, even if it has a field named value.'),
    header: setting(v.boolean(), 'Whether the first line of a table names the columns.'),
    consoleHeaders: setting(v.boolean(), 'Whether the file is from kafka-console-consumer with print.headers.'),
    avroJson: setting(v.boolean(), "Whether decimals and bytes are in Avro's JSON encoding, one character per byte."),
    dates: setting(v.picklist(['day-first', 'month-first']), 'The order of day and month in timestamps.'),
  }),
);

const generate = v.strictObject({
  count: v.pipe(positiveIntegerSchema, v.description('The number of records.')),
  rate: setting(
    integer(1, 20_000),
    'Records per second, written after the cluster is ready. By default, all records are written before it is ready.',
  ),
  keys: setting(positiveIntegerSchema, 'The number of different keys. Default: 1000.'),
  keyField: setting(text, 'Takes the key from this field of the value.'),
  skew: setting(
    v.picklist(keyDistributions),
    'The key distribution: uniform, or 80 % of the records on 5 keys or on a single key.',
  ),
});

const topic = v.strictObject({
  partitions: setting(positiveIntegerSchema, "The number of partitions. Default: the brokers' num.partitions."),
  replicationFactor: setting(
    positiveIntegerSchema,
    "Replicas per partition. Default: the brokers' default.replication.factor, which is 3, or all brokers if fewer, unless configs sets it.",
  ),
  replicaAssignment: setting(
    v.pipe(v.array(v.pipe(v.array(brokerId), v.minLength(1))), v.minLength(1)),
    'The broker ids of each partition, with the preferred leader first, such as [[1, 2], [2, 3]].',
  ),
  configs: setting(configsSchema, 'Kafka topic settings.'),
  schema: setting(schemaFile, 'An Avro, Protobuf or JSON Schema file, registered as TOPIC-value.'),
  keySchema: setting(schemaFile, 'An Avro, Protobuf or JSON Schema file, registered as TOPIC-key.'),
  seed: setting(seed, 'A file of records (JSON Lines, JSON, CSV, Avro or text) that is written once.'),
  generate: setting(generate, 'Generated records that are written once.'),
});

const acl = v.strictObject({
  principal: v.pipe(v.string(), v.regex(/^\w+:.+$/, 'a principal has the form User:alice')),
  operations: v.pipe(v.array(v.picklist(aclOperations.filter((name) => name !== ''))), v.minLength(1)),
  topic: setting(text, 'A topic name, or "*".'),
  group: setting(text, 'A group id, or "*".'),
  transactionalId: setting(text, 'A transactional id, or "*".'),
  cluster: setting(v.literal(true), 'The ACL applies to the cluster.'),
  patternType: setting(v.picklist(['literal', 'prefixed']), 'How the name is matched. Default: literal.'),
  permission: setting(v.picklist(['allow', 'deny']), 'Default: allow.'),
  host: setting(text, 'The address of the client. Default: "*".'),
});

export const servicesMax = 100;
export const instancesMax = 16;
export const serviceNamePattern = /^[A-Za-z0-9][\w.-]{0,62}$/;
const serviceName = v.pipe(
  v.string(),
  v.regex(serviceNamePattern, 'a service name has letters, digits, ".", "_" and "-", at most 63'),
);
const composeFilesMax = 20;
/** The name becomes an argument of `docker compose`, so it must not look like an option. */
const composeServiceName = v.pipe(
  v.string(),
  v.regex(/^\w[\w.-]*$/, 'the name of a Compose service has letters, digits, ".", "_" and "-"'),
);
const word = v.union([v.string(), v.number(), v.boolean()]);

const variableMap = v.record(
  v.pipe(v.string(), v.regex(/^[^=\s]+$/, 'the name of a variable has no "=" and no space')),
  v.nullable(word),
);
// Unlike that of `regex`, the message of `check` does not quote the entry, which can hold a password.
const variableList = v.array(
  v.pipe(
    v.string(),
    v.check((entry) => /^[^=\s]+(?:=|$)/.test(entry), 'an entry has the form NAME=value'),
  ),
);
/** A plain union would accept an invalid list as a map with the keys 0, 1 and so on. */
const variables: v.UnionSchema<[typeof variableMap, typeof variableList], undefined> = {
  ...v.union([variableMap, variableList]),
  '~run': (dataset, config) => (Array.isArray(dataset.value) ? variableList : variableMap)['~run'](dataset, config),
};
const durationProblem = 'expected a duration like 250ms, 10s or 1m30s';
const duration = v.union(
  [v.pipe(v.string(), v.regex(/^(\d+(\.\d+)?(ms|s|m|h))+$/, durationProblem)), v.pipe(v.number(), v.minValue(0))],
  durationProblem,
);

const service = v.strictObject({
  command: setting(
    scalarOrObjectSchema(text, v.pipe(v.array(word), v.minLength(1))),
    'Text for the shell, or a list of words. It can have placeholders such as {bootstrap}.',
  ),
  compose: setting(composeServiceName, 'The name of a service in the Compose files. Use it instead of command.'),
  directory: setting(text, "The working directory, relative to this file. Default: this file's folder."),
  env: setting(
    variables,
    'Environment variables, as a map or a list of NAME=value. A value can have placeholders, ${NAME} and ${NAME:-default}.',
  ),
  instances: setting(integer(1, instancesMax), 'The number of processes or containers to run. Default: 1.'),
  traffic: setting(v.boolean(), 'Runs the service only during a drill or on request. It is never judged.'),
  restarts: setting(v.boolean(), 'Whether it is started again after it exits with an error. Default: true.'),
  stopTimeout: setting(duration, 'The time between SIGTERM and SIGKILL, such as 1m30s. Default: 30s.'),
  check: setting(
    scalarOrObjectSchema(text, v.pipe(v.array(word), v.minLength(1))),
    'A command that prints the id of each result outside Kafka, or of each record that a writer has accepted. With none, a drill accepts that it cannot see the results.',
  ),
  match: setting(text, 'Where an input has its id, such as value.orderId. By default, a drill learns that.'),
  verify: setting(
    scalarOrObjectSchema(text, v.pipe(v.array(word), v.minLength(1))),
    'A command that exits with 0 if the results are right. {inputs} is a JSON Lines file of the inputs so far.',
  ),
  expect: setting(
    v.picklist(deliveryGuarantees),
    'The guarantee to which a drill holds it. Default: at-least-once, and exactly-once for the ids of a check.',
  ),
});

export const projectSchema = v.pipe(
  v.strictObject({
    name: setting(drillIdentifierSchema, 'Gives the project its own data directory, and is its name in the app.'),
    cluster: setting(v.nullable(cluster), 'The brokers and their settings.'),
    topics: setting(v.nullable(v.record(topicName, v.nullable(topic))), 'Topics by name.'),
    compose: setting(
      scalarOrObjectSchema(text, v.pipe(v.array(text), v.minLength(1), v.maxLength(composeFilesMax))),
      'The Compose file of the services that run in containers, or a list of files that are merged in order.',
    ),
    services: setting(
      v.nullable(v.pipe(v.record(serviceName, service), v.maxEntries(servicesMax))),
      'Your programs by name, which Highwater runs beside the cluster.',
    ),
    presets: setting(
      v.nullable(presetDefinitionsSchema),
      "Producer presets by name, with the Java producer's settings.",
    ),
    users: setting(v.nullable(v.record(text, text)), 'Passwords by user name. Adds a listener with logins.'),
    acls: setting(v.nullable(v.array(acl)), "Access control entries. Turns on Kafka's authorizer."),
  }),
  v.title('Highwater project'),
  v.metadata({ patternProperties: { '^x-': {} } }),
);

export type ProjectFile = v.InferOutput<typeof projectSchema>;
export type ProjectFileCluster = v.InferOutput<typeof cluster>;
export type ProjectFileTopic = v.InferOutput<typeof topic>;
export type ProjectFileAcl = v.InferOutput<typeof acl>;

/** An invalid project file. Each listed problem has a description and, where possible, a line number. */
export class ProjectFileError extends InvalidFileError {
  readonly code = 'BAD_PROJECT_FILE';
  readonly advice = '"highwater init" writes an example, and docs/highwater.schema.json lists every setting';
  constructor(sourceName: string, problems: readonly FileProblem[]) {
    super(`${sourceName} is not a valid project file`, problems);
  }
}

/** Parses a project file. `sourceName` is the file name to show in errors. Throws ProjectFileError. */
export function parseProjectFile(source: string, sourceName: string): ParsedYamlFile<ProjectFile> {
  return parseYamlFile(source, {
    schema: projectSchema,
    subject: 'a project',
    charactersMax: maxProjectFileLength,
    toError: (problems) => new ProjectFileError(sourceName, problems),
    readValue: restoreWrittenText,
    checkShape: checkProjectFileStructure,
  });
}
