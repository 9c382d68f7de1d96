// The part of the command table with the everyday client commands, which work on any Kafka cluster.

import { topicsOption } from './clone-command.ts';
import { defineCommandWithSubcommands, type CommandDefinition } from './command-definition.ts';
import { flagOption, repeatableOption, valueOption } from './parse-options.ts';
import {
  confirmationOptions,
  jsonOption,
  partitionerOption,
  registryOption,
  clusterSelectionOptions,
} from './shared-options.ts';

const confirmationOptionNames = Object.keys(confirmationOptions);
const positionForms =
  'A position is earliest, latest, an offset, a date such as 2026-01-31T08:00Z, an age such as 15m, or @EPOCH_MS.';

const topic = defineCommandWithSubcommands({
  task: 'data',
  summary: 'list, create, alter topics',
  subcommands: {
    list: { description: 'Lists the topics.', options: ['all'] },
    describe: { operands: 'TOPIC', description: 'Shows the partitions and settings of a topic.', options: ['all'] },
    create: {
      operands: 'NAME',
      description: 'Creates a topic.',
      options: ['partitions', 'replicas', 'config', 'if-not-exists'],
    },
    alter: {
      operands: 'TOPIC',
      description: 'Changes the given settings and leaves the others as they are, or adds partitions.',
      options: ['partitions', 'config', 'unset', ...confirmationOptionNames],
    },
    throttle: {
      operands: 'TOPIC MB',
      description: 'Changes the throttle of a move on a local cluster, in megabytes per second. 0 removes it.',
    },
    delete: {
      operands: 'TOPIC…',
      description: 'Deletes topics with their records.',
      options: ['if-exists', 'allow-internal', ...confirmationOptionNames],
    },
  },
  options: {
    all: flagOption('includes internal topics, or settings that have their default value'),
    partitions: valueOption('N', "number of partitions (default: the brokers' num.partitions)"),
    replicas: valueOption('N', "replication factor (default: the brokers' default.replication.factor)"),
    config: repeatableOption('NAME=VALUE', 'a topic setting'),
    unset: repeatableOption('NAME', 'resets a setting to its default'),
    'if-not-exists': flagOption('succeeds if the topic already exists'),
    'if-exists': flagOption('ignores topics that do not exist'),
    'allow-internal': flagOption('required for an internal topic, such as _schemas'),
    ...confirmationOptions,
    json: jsonOption,
    ...clusterSelectionOptions,
  },
});

const group = defineCommandWithSubcommands({
  task: 'inspect',
  summary: 'show lag, reset offsets',
  subcommands: {
    list: { description: 'Lists the groups with their state and lag.' },
    describe: { operands: '[GROUP…]', description: 'Shows the members, offsets and lag of groups (default: all).' },
    wait: {
      operands: 'GROUP',
      description: 'Waits until a group is stable and has its partitions. Exits with 1 at the timeout.',
      options: ['members', 'caught-up', 'timeout'],
    },
    reset: {
      operands: 'GROUP',
      description: 'Moves the committed offsets of a group that has no members.',
      options: ['to', 'shift', 'topic', 'partition', ...confirmationOptionNames],
    },
    dismiss: {
      operands: 'GROUP',
      description: 'Resets the count of records that a group of a local cluster has missed because they were deleted.',
    },
    delete: { operands: 'GROUP…', description: 'Deletes groups with their offsets.', options: confirmationOptionNames },
  },
  options: {
    members: valueOption('N', 'the least number of members'),
    'caught-up': flagOption('waits until every record is committed instead'),
    timeout: valueOption('DURATION', 'the longest time to wait (default 60s)'),
    to: valueOption('POSITION', 'the new position'),
    shift: valueOption('N', 'moves by N offsets instead; write --shift=-N to move back'),
    topic: valueOption('TOPIC', 'the topic (default: every topic for which the group has offsets)'),
    partition: repeatableOption('N', 'a partition of that topic (default: all)'),
    ...confirmationOptions,
    json: jsonOption,
    ...clusterSelectionOptions,
  },
  appendix: positionForms,
});

const schema = defineCommandWithSubcommands({
  task: 'data',
  summary: 'get and register schemas',
  subcommands: {
    list: { description: 'Lists the subjects of the schema registry.' },
    get: { operands: '[SUBJECT]', description: 'Prints a schema.', options: ['version', 'id'] },
    register: {
      operands: 'SUBJECT FILE',
      description: 'Registers a schema as the next version of a subject. The file - is standard input.',
      options: ['type', 'reference'],
    },
    check: {
      operands: 'SUBJECT FILE',
      description: 'Checks a schema without registering it. Exit code 1 if it is invalid or incompatible.',
      options: ['type', 'reference'],
    },
  },
  options: {
    version: valueOption('N', 'the version (default: the latest)'),
    id: valueOption('N', 'selects the schema by its id instead of a subject'),
    type: valueOption('avro|protobuf|json', "the schema's language (default: detected from the file)"),
    reference: repeatableOption('NAME=SUBJECT:VERSION', 'a referenced schema'),
    registry: registryOption,
    json: jsonOption,
    ...clusterSelectionOptions,
  },
});

const acl = defineCommandWithSubcommands({
  task: 'inspect',
  summary: 'list, add, remove ACLs',
  subcommands: {
    list: { description: 'Lists the ACLs that match the options.' },
    add: { description: 'Adds ACLs for a principal.', options: ['producer', 'consumer', ...confirmationOptionNames] },
    remove: {
      description: 'Removes the ACLs that match the options.',
      options: ['producer', 'consumer', ...confirmationOptionNames],
    },
  },
  options: {
    principal: valueOption('NAME', 'a user, such as alice or User:alice'),
    topic: valueOption('TOPIC', 'a topic, or * for all'),
    group: valueOption('GROUP', 'a group, or * for all'),
    'transactional-id': valueOption('ID', 'a transactional id, or * for all'),
    'cluster-resource': flagOption('the cluster itself'),
    prefix: flagOption('the resource names are prefixes'),
    operation: repeatableOption('NAME', 'Read, Write, Create, Delete, Alter, Describe, All and so on'),
    producer: flagOption('the operations that a producer needs on the topic and the transactional id'),
    consumer: flagOption('the operations that a consumer needs on the topic and the group'),
    deny: flagOption('ACLs that deny instead of allow'),
    host: valueOption('ADDRESS', "the client's address (add: default *)"),
    ...confirmationOptions,
    json: jsonOption,
    ...clusterSelectionOptions,
  },
});

const { key: certificateKey, ...targetOptionsWithoutKey } = clusterSelectionOptions;

export const clientCommands = {
  topic,
  schema,
  produce: {
    task: 'data',
    summary: 'write records',
    forms: [
      [
        'TOPIC',
        'Writes records from standard input or a file: the output of consume, JSON, CSV, Avro or plain lines. Keys and ' +
          "values are encoded with the topic's schemas, if it has any.",
      ],
    ],
    takesArguments: true,
    options: {
      file: valueOption('FILE', 'reads the records from a file'),
      value: valueOption('TEXT', 'writes one record with this value'),
      'value-file': valueOption('FILE', 'writes one record with the whole file as its value'),
      tombstone: flagOption('writes one record with a null value'),
      key: valueOption('TEXT', 'the key of every record'),
      header: repeatableOption('NAME=VALUE', 'a header to add to every record; without =VALUE, its value is null'),
      partition: valueOption('N', "the partition of every record (default: by the key's hash)"),
      'keep-partitions': flagOption('uses the partition that the input gives for each record'),
      partitioner: partitionerOption,
      uncommitted: flagOption('also writes the records that an export marks as aborted or uncommitted'),
      'delivery-timeout': valueOption('SECONDS', 'how long to retry a batch (default: 120, or 10 for a single record)'),
      resume: valueOption(
        'FILE',
        'writes only the rest of the same input, from the file that a stopped run saved; an empty FILE saves the progress from the start, even if the run is killed',
      ),
      'new-timestamps': flagOption('uses the current time instead of the timestamps in the input'),
      'keep-timestamps': flagOption("writes a file's timestamps even if the topic's retention has passed them"),
      format: valueOption('json|table|keyed|lines', 'the format of the input (default: detected)'),
      encoding: valueOption('NAME', 'the encoding of the input, such as windows-1251 or shift_jis (default: detected)'),
      'key-separator': valueOption('TEXT', 'reads each line as a key, this text and a value, like kcat -K'),
      'whole-row': valueOption('yes|no', 'whether each row is the value, even if it has a field named value'),
      'header-row': valueOption('yes|no', 'whether the first line of a table names its columns'),
      'console-headers': valueOption('yes|no', 'whether the input is from kafka-console-consumer with print.headers'),
      'avro-json': valueOption(
        'yes|no',
        "whether decimals and bytes are in Avro's JSON encoding, one character per byte",
      ),
      'date-order': valueOption('day-first|month-first', 'how to read dates such as 02/01/2026'),
      'key-column': valueOption('NAME', 'the column or JSON member that holds the key'),
      'value-column': valueOption('NAME', 'the column or JSON member that holds the value'),
      compression: valueOption(
        'none|gzip|snappy|lz4|zstd',
        'the codec (default: none; gzip or else lz4 if a record is too large)',
      ),
      subject: valueOption('NAME', 'the subject whose schema encodes the values (default TOPIC-value)'),
      'schema-version': valueOption('N', 'the version of that subject (default: the latest)'),
      'key-schema-version': valueOption('N', 'the version of TOPIC-key that encodes the keys (default: the latest)'),
      'no-schema': flagOption('writes the bytes unchanged even if the topic has a schema'),
      reencode: flagOption('encodes the "decoded" form in the output of consume --json with the topic’s schema'),
      message: valueOption('NAME', 'which message of a Protobuf schema (default: the first)'),
      'allow-internal': flagOption('required to write to an internal topic, such as _schemas'),
      registry: registryOption,
      json: jsonOption,
      ...targetOptionsWithoutKey,
      'cert-key': certificateKey,
    },
  },
  consume: {
    task: 'data',
    summary: 'read and filter records',
    forms: [['TOPIC', 'Prints decoded values up to the current end of a topic. Joins no group and commits nothing.']],
    takesArguments: true,
    options: {
      from: valueOption('POSITION', 'where to start (default earliest)'),
      until: valueOption('POSITION', 'stops before this position (default latest)'),
      last: valueOption('N', 'starts at the newest N records, in total across partitions'),
      count: valueOption('N', 'stops after N records'),
      partition: repeatableOption('N', 'reads only this partition'),
      filter: valueOption('EXPRESSION', "prints only matching records, like 'value.amount > 100'"),
      follow: flagOption('waits for new records until Ctrl-C'),
      uncommitted: flagOption('includes the records of open and aborted transactions'),
      raw: flagOption('prints the bytes of each value without decoding them'),
      json: flagOption('prints whole records as JSON lines, which produce reads without loss'),
      registry: registryOption,
      ...clusterSelectionOptions,
    },
    appendix: positionForms,
  },
  search: {
    task: 'data',
    summary: 'find records in all topics',
    forms: [
      [
        '[TEXT]',
        'Lists the records whose key, value or headers contain TEXT, ignoring case, in time order and with the groups ' +
          'that have committed past them. Exit code 1 if a part of the selected topics could not be searched.',
      ],
    ],
    takesArguments: true,
    options: {
      topic: repeatableOption('TOPIC', 'searches only this topic (default: all except internal topics)'),
      filter: valueOption('EXPRESSION', "lists only matching records, like 'value.orderId == 1234'"),
      since: valueOption('TIME', 'starts at a date such as 2026-01-31T08:00Z, or an age such as 15m'),
      limit: valueOption('N', 'stops after N matches (default 1000)'),
      json: flagOption('prints whole records as JSON lines, with their topic and groups'),
      registry: registryOption,
      ...clusterSelectionOptions,
    },
  },
  group,
  acl,
  cluster: defineCommandWithSubcommands({
    task: 'inspect',
    summary: 'list or compare clusters',
    subcommands: {
      list: { description: 'Lists the clusters and connections that are saved in the app.' },
      accept: {
        description:
          'Accepts the settings of an imported connection, and the cluster that now responds at a saved address. ' +
          'Until then, that connection is not opened, or that cluster is not changed.',
        options: ['yes', ...Object.keys(clusterSelectionOptions)],
      },
      compare: {
        operands: 'CLUSTER [CLUSTER]',
        description:
          'Lists the differences in topics, explicit settings and schemas. CLUSTER is a saved name, HOST:PORT, a data ' +
          'directory or a client configuration file. With one CLUSTER, the options select the first cluster. Exit ' +
          'code 1 if the clusters differ, or if something could not be read.',
        options: ['topics', 'registry', 'second-registry', ...Object.keys(clusterSelectionOptions)],
      },
    },
    options: {
      topics: topicsOption,
      registry: valueOption('URL', "address of the first cluster's schema registry"),
      'second-registry': valueOption('URL', "address of the second cluster's schema registry"),
      ...clusterSelectionOptions,
      yes: confirmationOptions.yes,
      json: jsonOption,
    },
  }),
} as const satisfies Readonly<Record<string, CommandDefinition>>;
