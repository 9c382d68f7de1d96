// Every command with its synopses and options. The parser, the help and shell completion all read this table, so the
// parser accepts exactly the options that the help lists.

import { clientCommands } from './client-commands.ts';
import { cloneCommandDefinition } from './clone-command.ts';
import type { CommandDefinition } from './command-definition.ts';
import { connectorCommand } from './connector-command.ts';
import { faultKindOptions, faultKindsHelp } from './fault-options.ts';
import { flagOption, repeatableOption, valueOption, type OptionValues, type ParsedArguments } from './parse-options.ts';
import {
  confirmationOptions,
  dataDirOption,
  jsonOption,
  localClusterOptions,
  partitionerOption,
  registryOption,
  clusterSelectionOptions,
} from './shared-options.ts';
import { presetCommand } from './preset-command.ts';
import { watchCommand } from './watch-command.ts';

const brokerPort = valueOption('PORT', 'client port of the first broker (default 19092); 0 picks free ports');

const engineOption = valueOption(
  'NAME',
  'the brokers to run: highwater (the default), or apache-kafka[@VERSION|@PATH], which needs Java',
);

const controllersOption = valueOption(
  'N',
  'number of dedicated controllers, with ids from 101 (default 0: the brokers are also the controllers)',
);

const replaceContainersOption = flagOption('lets a Compose service replace a container that you have created');

const upOptions = {
  file: valueOption(
    'FILE',
    'a project file (highwater.yaml) with settings, topics, schemas, seeds, services, users and ACLs',
  ),
  yes: flagOption(
    "lets the project file reach outside its cluster, shorten the retention of records, or take over another project's cluster",
  ),
  services: flagOption("runs the commands of the project file's services, without a question"),
  'no-services': flagOption('starts none of them (the default, except for up)'),
  'allow-external': flagOption("lets a temporary cluster's containers use your folders, volumes and networks"),
  brokers: valueOption('N', 'number of brokers (default 3)'),
  controllers: controllersOption,
  racks: valueOption('NAME,…', 'racks, assigned to the brokers in turn'),
  data: dataDirOption,
  port: brokerPort,
  config: repeatableOption('NAME=VALUE', 'a Kafka broker setting'),
  'log-dirs': valueOption('N', 'log directories per broker (default 1)'),
  profile: valueOption('laptop|kafka', "short timeouts (the default), or Kafka's own"),
  'quick-rejoin': flagOption(
    'lets a restarted consumer read without waiting for its old session to expire, unlike Kafka; the cluster keeps the setting',
  ),
  'no-quick-rejoin': flagOption('turns that off (the default, except for a new cluster of the app)'),
  engine: engineOption,
  ephemeral: flagOption('deletes the cluster on shutdown'),
  topic: repeatableOption('NAME[:PARTITIONS[:REPLICAS]]', 'creates a topic before the cluster is reported as ready'),
  'offsets-topic': flagOption('creates __consumer_offsets before the cluster is reported as ready'),
  'schema-registry': flagOption(
    "starts a schema registry for Avro, Protobuf and JSON Schema, compatible with Confluent's",
  ),
  user: repeatableOption('NAME:PASSWORD', 'adds a listener with logins (PLAIN, SCRAM-SHA-256, SCRAM-SHA-512)'),
  'users-file': valueOption(
    'FILE',
    'reads users from a file, one per line, so that passwords stay out of the process list',
  ),
  sasl: flagOption('adds the listener with logins for saved users or OAUTHBEARER'),
  tls: flagOption('adds TLS to that listener and creates missing certificates'),
  'tls-host': repeatableOption('NAME', 'a host name for those certificates; implies --tls'),
  'client-auth': valueOption('none|requested|required', 'whether clients must present a certificate; implies --tls'),
  'secure-internal': flagOption('uses the same security between brokers and controllers'),
  plaintext: valueOption(
    'open|closed',
    'closed: only Highwater can use the plaintext port. Open (the default): every user account on this machine has full ' +
      'access there, but on Linux a cluster with logins admits only your account and root.',
  ),
  host: valueOption('127.0.0.1|localhost', 'the name that the brokers advertise on this machine (default 127.0.0.1)'),
  advertise: valueOption(
    'HOST',
    'adds a listener for containers and other machines, which reach this one as HOST (for example ' +
      'host.docker.internal, which admits only this machine and its containers). An address of this machine opens only that address, and ' +
      'another name opens all. Protect it with --user and --tls.',
  ),
  'start-timeout': valueOption(
    'SECONDS',
    'fails if the brokers are not ready by then (default 60, or 240 on Apache Kafka)',
  ),
  'with-parent': flagOption('shuts down when the parent process ends'),
  'with-stdin': flagOption('shuts down when standard input is closed'),
  ui: flagOption('also serves the app and prints its address'),
  json: flagOption('prints one line of JSON: the addresses once the cluster is ready, or the error'),
};

// In `run`, standard input belongs to the command.
const { 'with-stdin': _withStdin, ...runOptions } = upOptions;

/** With a file or a command, `drill services` also takes the options of `run`. */
export const serviceDrillOptions = {
  file: valueOption('FILE', 'services: the project file of a temporary cluster, whose services run without a question'),
  service: repeatableOption('NAME', 'services: waits for this service, and judges only the named ones'),
  unchecked: repeatableOption('NAME', 'services: lets this service pass although the drill cannot see its results'),
  copies: flagOption(
    'services: writes copies of inputs to tell a filter from a loss, as a temporary drill always does',
  ),
  'max-wait': valueOption('TIME', 'services: fails a service whose wait was certainly longer, such as 20s'),
  strict: flagOption('services: fails a service that certainly wrote duplicates'),
  'allow-external': flagOption(
    'services: accepts an inherited database or queue on another machine, and lets containers use your folders and volumes',
  ),
  cluster: valueOption('NAME', 'services: the local cluster to drill (default: $HIGHWATER_CLUSTER)'),
  data: valueOption('DIR', 'services: the data directory of that cluster'),
  yes: flagOption('drills your services, or lets a drill file reach outside its cluster, without a question'),
  report: valueOption('FILE.html', 'saves a report, replacing an existing file'),
  junit: valueOption('FILE', 'saves the verdict as JUnit XML'),
  json: jsonOption,
};

export const commands = {
  up: {
    task: 'run',
    summary: 'start a cluster',
    forms: [
      [
        '',
        'Starts a cluster in the foreground until Ctrl-C. The next start with the same --data resumes it. It also runs ' +
          'the services of --file once you have accepted their commands, which --yes does too.',
      ],
    ],
    options: { ...upOptions, 'replace-containers': replaceContainersOption },
  },
  app: {
    task: 'run',
    summary: 'start a cluster and the app',
    forms: [['', 'Starts a cluster with a demo workload and opens the app in a browser.']],
    options: {
      'no-open': flagOption('prints the address of the app without opening a browser'),
      'no-demo': flagOption('does not start the demo workload'),
      'no-cluster': flagOption('opens the app without starting a cluster'),
      'cluster-port': brokerPort,
      ...upOptions,
      'replace-containers': replaceContainersOption,
      port: valueOption('PORT', "port of the app (default: a free one); --cluster-port sets the brokers' ports"),
      ui: flagOption('has no effect: this command always serves the app'),
    },
  },
  run: {
    task: 'run',
    summary: 'run a command on a cluster',
    forms: [
      [
        '-- COMMAND…',
        'Starts a temporary cluster, runs the command and exits with its code. After a failure, it prints the problems ' +
          'that the brokers saw. The command gets KAFKA_BOOTSTRAP_SERVERS, the variables of Spring Boot and Quarkus, and ' +
          'a "highwater" command that reaches this cluster. {bootstrap}, {registry}, {secured}, {external}, {data} and ' +
          '{port} (a free port) are replaced in the command and in --env.',
      ],
    ],
    options: {
      env: repeatableOption('NAME=VALUE', 'an environment variable of the command'),
      keep: flagOption("keeps the cluster's data as one of the app's clusters"),
      ...runOptions,
      data: valueOption('DIR', 'uses and keeps this data directory instead of a temporary one'),
      port: valueOption('PORT', 'client port of the first broker (default: free ports)'),
      ephemeral: flagOption('deletes a new cluster in --data too'),
      'with-parent': flagOption('ends the command when the parent process ends'),
      json: flagOption("prints the cluster's addresses as one line of JSON on standard error"),
    },
  },
  service: {
    task: 'run',
    summary: 'start or stop your services',
    forms: [
      ['list', "Lists the services that a running cluster's project file declares, with their states."],
      [
        'start | stop | restart [NAME…]',
        'Acts on the named services, or on all. A traffic service starts only if it is named. A start reads the file again.',
      ],
      ['logs [NAME…]', 'Prints the latest output of the named services, or of all.'],
    ],
    takesArguments: true,
    options: {
      follow: flagOption('logs: keeps printing new lines'),
      yes: flagOption('accepts new or changed commands without a question'),
      'replace-containers': replaceContainersOption,
      ...localClusterOptions,
      json: jsonOption,
    },
  },
  init: {
    task: 'run',
    summary: 'write a project file',
    forms: [
      ['', 'Writes a starter highwater.yaml, which describes the cluster that a project needs.'],
      [
        '--from FILE…',
        'Converts compose files with their services, or Strimzi KafkaTopic files, and lists what it skipped.',
      ],
    ],
    takesArguments: true,
    options: {
      from: repeatableOption('FILE', 'a file to convert; its scripts are never run'),
      out: valueOption('FILE', 'the file to write (default: highwater.yaml)'),
      force: flagOption('replaces an existing file'),
      json: jsonOption,
    },
  },
  clone: cloneCommandDefinition,
  ...clientCommands,
  broker: {
    task: 'break',
    summary: 'add, stop or kill brokers',
    forms: [
      [
        'add | remove ID',
        'Adds a broker and moves some replicas to it, or removes an added one after moving its replicas.',
      ],
      [
        'replicate',
        'Gives a cluster that has grown to three brokers three voters, three replicas of every topic, and matching defaults.',
      ],
      [
        'start|stop|restart|kill|freeze|resume ID',
        'ID is a broker or a dedicated controller. stop = controlled shutdown, kill = SIGKILL, freeze (or pause) = SIGSTOP, resume = SIGCONT. ' +
          'start accepts several ids. Without a quorum, it names the missing voters and leaves the brokers running.',
      ],
      [
        'power-off|cut-off|cut-clients-off|slow-down|heal ID',
        "Injects a fault of the app's broker menu, or ends the broker's faults.",
      ],
    ],
    takesArguments: true,
    options: {
      rack: valueOption('NAME', 'instead of ID: all brokers of this rack; add: rack of the new broker'),
      empty: flagOption('add: moves no replicas to the new broker'),
      yes: flagOption('ends a running drill of your services without asking'),
      ...localClusterOptions,
      json: jsonOption,
    },
  },
  fault: {
    task: 'break',
    summary: 'break network, disk, clock',
    forms: [
      ['add KIND --broker ID', 'Breaks the network, disk or clock of a broker or a dedicated controller.'],
      [
        'list | heal ID… | drop ID',
        'Lists the active faults, ends them, or drops the message that a hold fault is holding.',
      ],
    ],
    takesArguments: true,
    options: {
      broker: valueOption('ID', 'add: the affected broker'),
      all: flagOption('heal: ends every fault'),
      yes: flagOption('ends a running drill of your services without asking'),
      ...localClusterOptions,
      json: jsonOption,
      ...faultKindOptions,
    },
    appendix: faultKindsHelp,
  },
  status: {
    task: 'inspect',
    summary: 'show brokers, partitions',
    forms: [['', 'Shows brokers, quorum and partitions of a running cluster.']],
    options: { ...clusterSelectionOptions, json: jsonOption },
  },
  quorum: {
    task: 'break',
    summary: 'show or change the voters',
    forms: [
      [
        'status | add-controller ID | remove-controller ID | upgrade',
        'Shows the voters of the metadata quorum and their lag, adds one or removes one. Adding and removing need ' +
          'kraft.version 1, which "upgrade" sets permanently.',
      ],
    ],
    takesArguments: true,
    options: { ...localClusterOptions, json: jsonOption },
  },
  checkpoint: {
    task: 'run',
    summary: 'save or restore all data',
    forms: [
      [
        'save NAME | restore NAME',
        'Saves or restores the records, topics, offsets, schemas and ACLs of a local cluster. A running cluster ' +
          'restarts at the same addresses.',
      ],
      ['undo', 'Returns to the state just before the last restore.'],
      ['list | delete NAME', 'Lists the checkpoints, or deletes one.'],
    ],
    takesArguments: true,
    options: {
      replace: flagOption('save: replaces a checkpoint with the same name'),
      ...localClusterOptions,
      ...confirmationOptions,
      json: jsonOption,
    },
  },
  reset: {
    task: 'run',
    summary: 'empty and reseed topics',
    forms: [
      [
        '',
        'Deletes the records of a running local cluster, moves its groups to the new start, and applies its project ' +
          'file and seeds again. Clients can keep running.',
      ],
    ],
    options: {
      'delete-unlisted': flagOption('deletes the topics that the project file does not list, instead of emptying them'),
      ...localClusterOptions,
      ...confirmationOptions,
      json: jsonOption,
    },
  },
  certs: {
    task: 'run',
    summary: 'create TLS certificates',
    forms: [
      [
        '',
        "Creates a certificate authority with certificates for brokers and clients, and prints the clients' settings.",
      ],
    ],
    options: {
      data: dataDirOption,
      out: valueOption('DIR', 'writes the files there instead of into the data directory'),
      host: repeatableOption('NAME', "a host name for the brokers' certificate"),
      client: repeatableOption('NAME', 'creates a certificate for this client'),
      force: flagOption('replaces existing certificates'),
      json: jsonOption,
    },
  },
  connector: connectorCommand,
  check: {
    task: 'inspect',
    summary: 'find risks in a cluster',
    forms: [
      [
        '',
        'Lists the risks of a Kafka cluster with their fixes, and shows which brokers and racks are safe to restart. It ' +
          'only reads.',
      ],
      ['--without broker:ID|rack:NAME', 'Lists the partitions and groups that stop without these brokers or racks.'],
      [
        '--wait DURATION --without …',
        'Waits until these brokers or racks are safe to restart. Exit code 1 if they still are not, and 3 if that is unknown.',
      ],
      [
        '--rehearse --without …|--finding ID',
        'Also runs the outage on a temporary local clone, and shows what happened beside the prediction. ' +
          'Exit code 1 if they differ.',
      ],
    ],
    options: {
      without: repeatableOption(
        'broker:ID|rack:NAME',
        'a broker, rack or controller (controller:ID) that is assumed to be down',
      ),
      wait: valueOption('DURATION', 'the longest time to wait until the outage is safe, like 10m'),
      'fail-on': valueOption(
        'critical|warning|info',
        'exit code 1 for a finding of this level or a worse one, and 3 if data that could hide one could not be read',
      ),
      ignore: repeatableOption('ID', 'a check, finding or missing data that --fail-on ignores'),
      observe: valueOption('DURATION', 'time between the two samples of groups and disks, like 60s (default: 5.5 s)'),
      'controller-rack': repeatableOption('ID=RACK', 'the rack of a dedicated controller, which Kafka does not report'),
      rehearse: flagOption('kills the brokers on a temporary clone, and measures what stops'),
      finding: valueOption('ID', 'the finding to rehearse, as printed in brackets'),
      engine: engineOption,
      controllers: valueOption('N', 'predicts and rehearses as if the cluster had N dedicated controllers'),
      'with-fix': flagOption('rehearses again, on a clone that has the suggested fix'),
      report: valueOption('FILE.html', 'saves a report, replacing an existing file'),
      json: jsonOption,
      ...clusterSelectionOptions,
    },
  },
  watch: watchCommand,
  preset: presetCommand,
  doctor: {
    task: 'inspect',
    summary: 'diagnose a connection',
    forms: [
      [
        '--bootstrap HOST:PORT[,…]',
        "Finds out why a client can't connect to a Kafka cluster. Checks DNS, TCP, TLS, API versions, login, metadata " +
          'and each advertised address, and prints the setting to change.',
      ],
    ],
    options: {
      ...clusterSelectionOptions,
      registry: registryOption,
      timeout: valueOption('MS', 'time limit of each step (default 4000)'),
      json: jsonOption,
    },
  },
  generate: {
    task: 'data',
    summary: 'write generated records',
    forms: [
      [
        'TOPIC',
        "Writes generated messages until Ctrl-C. Values follow the registry's schema of the topic (TOPIC-value) or the " +
          'one you name.',
      ],
    ],
    takesArguments: true,
    options: {
      subject: valueOption('NAME', 'takes the schema from this subject of the registry'),
      schema: valueOption(
        'FILE',
        'takes the schema from a file (.avsc, .proto, JSON Schema; up to 8 MB); messages then carry no id',
      ),
      template: valueOption('FILE', 'takes the values from a template with placeholders like {{email}} (up to 8 MB)'),
      registry: registryOption,
      message: valueOption('NAME', 'which message of a .proto schema (default: the first)'),
      rate: valueOption('N', 'messages per second (default 100)'),
      count: valueOption('N', 'stops after N messages'),
      keys: valueOption('N', 'number of distinct keys (default 1000)'),
      'key-field': valueOption('NAME', 'takes the key from this field of the value (default: key-1, key-2 and so on)'),
      'key-subject': valueOption('NAME', 'takes the key schema from this subject (default: plain text keys)'),
      skew: valueOption(
        'even|some|one',
        'all keys are equally frequent (the default), or 5 keys, or one, get 80 % of the messages',
      ),
      partitioner: partitionerOption,
      seed: valueOption('TEXT', 'the same seed generates the same messages (default 1)'),
      'allow-internal': flagOption('required to write to an internal topic, such as _schemas'),
      ...clusterSelectionOptions,
      json: jsonOption,
    },
  },
  drill: {
    task: 'break',
    summary: 'rehearse a failure',
    forms: [
      [
        'services [--file FILE] [-- COMMAND…]',
        'Takes your own services through restarts, crashes, cuts and freezes of brokers, and prints a verdict for each. ' +
          'It drills the running cluster. With --file or a command, it starts a temporary cluster with the options of ' +
          '"highwater run", and runs the command or else the services of the file. Exit code 1 if a service failed, and 3 if undecided.',
      ],
      [
        'list | run NAME|FILE | replay FILE',
        'Rehearses a failure on a new cluster and prints the verdict. Exit code 1 if an expectation is not met, and 3 if a file without expectations lost records.',
      ],
      [
        'explore NAME|FILE',
        "Simulates many failures of a drill's cluster, and prints a verdict and a fix. Exit code 1 if a sequence of failures breaks an expectation of the file, and 3 if undecided.",
      ],
      ['new [FILE]', 'Writes a short, commented drill file to start from (default: drill.yaml).'],
      [
        'incident [NAME|FILE]',
        "Injects a hidden fault. Find the cause with Kafka's own tools, fix it, and get a report on your response.",
      ],
    ],
    takesArguments: true,
    options: {
      engine: valueOption(
        'NAME',
        'the brokers to run: highwater (the default), apache-kafka[@VERSION|@PATH], which needs Java, or simulation, which repeats a seed exactly',
      ),
      controllers: controllersOption,
      seed: valueOption('N', 'repeats the random choices of an earlier run (default: a random seed)'),
      failures: valueOption('N', 'explore: the most failures in one sequence, from 0 to 3 (default 3)'),
      save: valueOption(
        'DIR',
        'explore: saves the reported sequences and the fix as drills, in a new or empty directory',
      ),
      level: valueOption('first|basic|advanced', 'incident: picks an incident of this level'),
      incidents: flagOption('list: lists the incidents instead, including the answers'),
      details: flagOption(
        'run, incident: also prints every figure, election and note, and the ids of affected records',
      ),
      journal: valueOption('FILE', 'saves the run for "drill replay"'),
      playable: valueOption(
        'FILE.html',
        'run: saves a page on which anyone can replay the simulated drill and try what-ifs',
      ),
      ...serviceDrillOptions,
    },
  },
  probe: {
    task: 'break',
    summary: 'test your program',
    forms: [
      [
        '--service NAME',
        "Probes a service of the running cluster's project file. Its command and check come from the file, and its " +
          'topics and a sample record from the cluster. Other options replace these. The result also appears in the app.',
      ],
      [
        '--in TOPIC --out TOPIC -- COMMAND…',
        'Runs your program on a new cluster, disturbs it at each of its requests (kills it after a commit, drops a ' +
          'response, …) and counts lost and repeated records. Exit code 1 if it breaks the expected guarantee, and 3 if undecided. ' +
          '{bootstrap}, {registry}, {port} (a free port) and {instance} are replaced in commands and in --env.',
      ],
    ],
    options: {
      service: valueOption('NAME', 'the declared service to probe, in place of a command'),
      cluster: valueOption('NAME', "that service's cluster (default: $HIGHWATER_CLUSTER, or this folder's project)"),
      data: valueOption('DIR', 'the data directory of that cluster'),
      in: repeatableOption('TOPIC', 'a topic that the program reads'),
      out: repeatableOption('TOPIC', 'a topic that the program writes'),
      expect: valueOption('GUARANTEE', 'at-least-once (the default), exactly-once or at-most-once'),
      for: valueOption(
        'DURATION',
        'ends the probe after this time, like 90s (default 5m); a longer time is filled with pairs of faults',
      ),
      'allow-external': flagOption('accepts an inherited database or queue on another machine'),
      strict: flagOption('exits with 1 after a warning too, such as a replay, reordered results or an exit'),
      engine: engineOption,
      controllers: controllersOption,
      match: valueOption(
        'EXPRESSION',
        'the field of a result that holds the record id, like value.orderId (default: its key)',
      ),
      check: valueOption('COMMAND', 'prints the ids of all results, for programs that write them outside Kafka'),
      verify: valueOption(
        'COMMAND',
        'exits with 0 if the results match the inputs in the file {inputs}; judges aggregations',
      ),
      record: valueOption('TEXT', 'value of the input records; {id} and {number} are replaced'),
      key: valueOption('TEXT', 'key of the input records (default {id})'),
      header: repeatableOption('NAME=TEXT', 'a header of the input records'),
      ids: valueOption('KIND', 'format of the record ids: text (the default), uuid, integer or sequential'),
      schema: valueOption('FILE', 'encodes the input records with this Avro, Protobuf or JSON Schema file'),
      message: valueOption('NAME', 'the Protobuf message type (default: the first)'),
      file: valueOption('FILE', 'a project file with other topics, schemas and seed data'),
      reset: valueOption('COMMAND', 'runs before the program starts, for example to clear a database'),
      send: valueOption('COMMAND', 'passes {record} to a program that only produces; replaces --in'),
      port: valueOption('PORT', 'port of the first broker, for an address that is fixed in a config file'),
      'registry-port': valueOption('PORT', 'port of the schema registry'),
      ready: valueOption('TEXT', 'writes no records until the program has printed a line with this text'),
      partitions: valueOption('N', 'partitions of the topics (default 2)'),
      env: repeatableOption('NAME=VALUE', 'an environment variable of the program'),
      only: valueOption('WORDS', 'tests only moments whose printed name contains this text, such as "killed"'),
      output: flagOption("prints the program's output"),
      save: valueOption('FILE.yaml', 'saves the sequence of failures that breaks the program as a drill'),
      report: valueOption('FILE.html', 'saves a report, replacing an existing file'),
      json: jsonOption,
    },
  },
  mcp: {
    task: 'other',
    summary: 'serve an AI assistant',
    forms: [
      [
        '',
        'Runs a Model Context Protocol server on standard input and output. Assistants can read topics, records and ' +
          'groups, explain lag and run drills.',
      ],
    ],
    options: {
      'allow-changes': flagOption('lets the assistant write to the connected cluster'),
      'all-clusters': flagOption('lets the assistant use every cluster and connection that is saved in the app'),
      'allow-programs': flagOption('lets the assistant start programs in order to probe them'),
      registry: registryOption,
      ...clusterSelectionOptions,
    },
  },
  completion: {
    task: 'other',
    summary: 'print shell completion',
    forms: [['bash|zsh|fish', 'Prints shell completion: eval "$(highwater completion bash)"']],
    options: {},
  },
  version: {
    task: 'other',
    summary: 'print the version',
    forms: [['', 'Prints the version.']],
    options: {},
  },
  help: {
    task: 'other',
    summary: 'show a command’s options',
    forms: [['[COMMAND]', 'Lists the commands, or every option of one command.']],
    options: {},
  },
} as const satisfies Readonly<Record<string, CommandDefinition>>;

export type CommandName = keyof typeof commands;

/** The parsed command line of a command. */
export type ArgumentsOf<Name extends CommandName> = ParsedArguments<OptionValues<(typeof commands)[Name]['options']>>;

/** A parsed command line with some of a command's options. Other commands with the same options fit it, too. */
export type ArgumentsWith<Name extends CommandName, Option extends keyof ArgumentsOf<Name>['values']> = ParsedArguments<
  Pick<ArgumentsOf<Name>['values'], Option>
>;

export function isCommandName(name: string | undefined): name is CommandName {
  return name !== undefined && Object.hasOwn(commands, name);
}
