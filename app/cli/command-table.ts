// Every command with its forms and options. The parser, the help and shell completion all read this table, so an option
// is accepted exactly if the help lists it.

import { faultKindOptions, faultKindsHelp } from './fault-options.ts';
import { flag, repeated, value, type Options } from './parse-options.ts';

export type Command = {
  /** Each form of the command: the words after its name, and their description. */
  readonly forms: readonly (readonly [synopsis: string, description: string])[];
  readonly options: Options;
  /** Whether the command accepts positional arguments. */
  readonly takesArguments?: boolean;
  /** Preformatted text that follows the options in the help. */
  readonly appendix?: string;
};

const data = value('DIR', 'data directory of the cluster (default: $HIGHWATER_DATA or ~/.highwater/default)');
const json = flag('prints the result as JSON');
const brokerPort = value('PORT', 'client port of the first broker (default 19092); 0 picks free ports');

const upOptions = {
  brokers: value('N', 'number of brokers (default 3)'),
  data,
  port: brokerPort,
  config: repeated('NAME=VALUE', 'a Kafka broker setting'),
  'log-dirs': value('N', 'log directories per broker (default 1)'),
  profile: value('laptop|kafka', "short timeouts (the default), or Kafka's own"),
  ephemeral: flag('deletes the cluster on shutdown'),
  topic: repeated('NAME[:PARTITIONS[:REPLICAS]]', 'creates a topic before the cluster is reported as ready'),
  'offsets-topic': flag('creates __consumer_offsets before the cluster is reported as ready'),
  'schema-registry': flag("starts a schema registry for Avro, Protobuf and JSON Schema, compatible with Confluent's"),
  user: repeated('NAME:PASSWORD', 'adds a listener with logins (PLAIN, SCRAM-SHA-256, SCRAM-SHA-512)'),
  'users-file': value('FILE', 'reads users from a file, one per line, so that passwords stay out of the process list'),
  sasl: flag('adds the listener with logins for saved users or OAUTHBEARER'),
  tls: flag('adds TLS to that listener and creates missing certificates'),
  'tls-host': repeated('NAME', 'a host name for those certificates; implies --tls'),
  'client-auth': value('none|requested|required', 'whether clients must present a certificate; implies --tls'),
  'secure-internal': flag('uses the same security between brokers and controllers'),
  plaintext: value(
    'open|closed',
    'closed: only Highwater can use the plaintext port. Open (the default): every account of this machine has full ' +
      'access there.',
  ),
  advertise: value(
    'HOST',
    'adds a listener for containers and other machines, which reach this one as HOST (for example ' +
      'host.docker.internal). Protect it with --user and --tls.',
  ),
  'start-timeout': value('SECONDS', 'fails if the brokers are not ready by then (default 60)'),
  'with-parent': flag('shuts down when the parent process ends'),
  'with-stdin': flag('shuts down when standard input is closed'),
  ui: flag('also serves the app and prints its address'),
  json: flag('prints one line of JSON: the addresses once the cluster is ready, or the error'),
};

/** The command-line options that give a Kafka cluster's address and credentials. */
export const connectionOptions = {
  bootstrap: value('HOST:PORT[,…]', 'address of a Kafka cluster'),
  protocol: value('NAME', 'PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL (default: inferred from the other options)'),
  mechanism: value('NAME', 'PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512 (the default)'),
  user: value('NAME', 'user to log in as'),
  'password-file': value('FILE', 'file with the password (default: the value of $HIGHWATER_PASSWORD)'),
  ca: value('FILE', 'certificate authorities to trust'),
  cert: value('FILE', 'client certificate; needs --key'),
  key: value('FILE', 'private key of the client certificate'),
};

export const commands = {
  up: {
    forms: [['', 'Starts a cluster in the foreground until Ctrl-C. The next start with the same --data resumes it.']],
    options: upOptions,
  },
  app: {
    forms: [['', 'Starts a cluster with a demo workload and opens the app in a browser.']],
    options: {
      'no-open': flag('prints the address of the app without opening a browser'),
      'no-demo': flag('does not start the demo workload'),
      'no-cluster': flag('opens the app without starting a cluster'),
      'cluster-port': brokerPort,
      ...upOptions,
      port: value('PORT', "port of the app (default: a free one); --cluster-port sets the brokers' ports"),
      ui: flag('has no effect: this command always serves the app'),
    },
  },
  broker: {
    forms: [
      [
        'add | remove ID',
        'Adds a broker and moves some replicas to it, or removes an added one after moving its replicas.',
      ],
      [
        'start|stop|kill|pause|resume ID',
        'stop = controlled shutdown, kill = SIGKILL, pause = SIGSTOP, resume = SIGCONT',
      ],
    ],
    takesArguments: true,
    options: {
      rack: value('NAME', 'add: rack of the new broker'),
      empty: flag('add: moves no replicas to the new broker'),
      data,
      json,
    },
  },
  fault: {
    forms: [
      ['add KIND --broker ID', 'Breaks the network, disk or clock of a broker.'],
      ['list | heal ID… | drop ID', 'Lists the active faults, ends them, or drops the message that a hold has caught.'],
    ],
    takesArguments: true,
    options: {
      broker: value('ID', 'add: the broker that gets the fault'),
      all: flag('heal: ends every fault'),
      data,
      json,
      ...faultKindOptions,
    },
    appendix: faultKindsHelp,
  },
  status: { forms: [['', 'Shows brokers, quorum and partitions of a running cluster.']], options: { data, json } },
  quorum: {
    forms: [
      [
        'status | add-controller ID | remove-controller ID | upgrade',
        'Shows the voters of the metadata quorum and their lag, adds one or removes one. Adding and removing need ' +
          'kraft.version 1, which "upgrade" sets permanently.',
      ],
    ],
    takesArguments: true,
    options: { data, json },
  },
  certs: {
    forms: [
      [
        '',
        "Creates a certificate authority with certificates for brokers and clients, and prints the clients' settings.",
      ],
    ],
    options: {
      data,
      out: value('DIR', 'writes the files there instead of into the data directory'),
      host: repeated('NAME', "a host name for the brokers' certificate"),
      client: repeated('NAME', 'creates a certificate for this client'),
      force: flag('replaces existing certificates'),
      json,
    },
  },
  doctor: {
    forms: [
      [
        '--bootstrap HOST:PORT[,…]',
        "Finds out why a client can't connect to a Kafka cluster. Checks DNS, TCP, TLS, API versions, login, metadata " +
          'and each advertised address, and prints the setting to change.',
      ],
    ],
    options: { ...connectionOptions, timeout: value('MS', 'time limit of each step (default 4000)'), json },
  },
  generate: {
    forms: [
      [
        'TOPIC',
        "Writes generated messages until Ctrl-C. Values follow the registry's schema of the topic (TOPIC-value) or the " +
          'one you name.',
      ],
    ],
    takesArguments: true,
    options: {
      subject: value('NAME', 'takes the schema from this subject of the registry'),
      schema: value(
        'FILE',
        'takes the schema from a file (.avsc, .proto, JSON Schema; up to 8 MB); messages then carry no id',
      ),
      template: value('FILE', 'takes the values from a text with placeholders like {{email}} (up to 8 MB)'),
      registry: value('URL', 'address of the schema registry (default: that of the local cluster)'),
      message: value('NAME', 'which message of a .proto schema (default: the first)'),
      rate: value('N', 'messages per second (default 100)'),
      count: value('N', 'stops after N messages'),
      keys: value('N', 'number of different keys (default 1000)'),
      'key-field': value('NAME', 'takes the key from this field of the value (default: key-1, key-2 and so on)'),
      skew: value(
        'even|some|one',
        'all keys are equally frequent (the default), or 5 keys, or one, get 80 % of the messages',
      ),
      seed: value('TEXT', 'the same seed makes the same messages (default 1)'),
      'allow-internal': flag('required to write to an internal topic, such as _schemas'),
      data,
      ...connectionOptions,
      json,
    },
  },
  drill: {
    forms: [
      [
        'list | run NAME|FILE | replay FILE',
        'Rehearses a failure on a new cluster and prints the verdict. Exit code 1 if an expectation is not met.',
      ],
      [
        'incident [NAME|FILE]',
        "Breaks something without saying what. Find the cause with Kafka's own tools, fix it, and read how you did.",
      ],
    ],
    takesArguments: true,
    options: {
      seed: value('N', 'repeats the random choices of an earlier run (default: a random seed)'),
      level: value('first|basic|advanced', 'incident: picks an incident of this level'),
      incidents: flag('list: lists the incidents instead, including the answers'),
      report: value('FILE.html', 'saves a report'),
      junit: value('FILE', 'saves the verdict as JUnit XML'),
      journal: value('FILE', 'saves the run for "drill replay"'),
      json,
    },
  },
  probe: {
    forms: [
      [
        '--in TOPIC --out TOPIC -- COMMAND…',
        'Runs your program on a new cluster, disturbs it at each of its requests (kills it after a commit, drops a ' +
          'response, …) and counts lost and repeated records. Exit code 1 if it breaks the expected guarantee. ' +
          '{bootstrap} in COMMAND is replaced by the address of the cluster.',
      ],
    ],
    options: {
      in: value('TOPIC', 'the topic that the program reads'),
      out: value('TOPIC', 'the topic that the program writes'),
      expect: value('GUARANTEE', 'at-least-once (the default), exactly-once or at-most-once'),
      for: value('DURATION', 'starts no further test after this time, like 90s (default 5m)'),
      match: value('EXPRESSION', 'where a result has the id of its record, like value.orderId (default: its key)'),
      check: value('COMMAND', 'prints the ids of all results, for programs that write them outside Kafka'),
      record: value('TEXT', 'value of the input records; {id} and {number} are replaced'),
      ready: value('TEXT', 'writes no records until the program has printed a line with this text'),
      partitions: value('N', 'partitions of the topics (default 2)'),
      env: repeated('NAME=VALUE', 'an environment variable of the program'),
      only: value('WORDS', 'tests only moments whose name has these words'),
      output: flag("prints the program's output"),
      save: value('FILE.yaml', 'saves the case that breaks the program as a drill'),
      report: value('FILE.html', 'saves a report of all moments'),
      json,
    },
  },
  mcp: {
    forms: [
      [
        '',
        'Runs a Model Context Protocol server on standard input and output. Assistants can read topics, records and ' +
          'groups, explain lag and run drills.',
      ],
    ],
    options: {
      'allow-changes': flag('lets the assistant write to the connected cluster'),
      'allow-programs': flag('lets the assistant start programs in order to probe them'),
      registry: value('URL', 'address of the schema registry (default: that of the local cluster)'),
      data,
      ...connectionOptions,
    },
  },
  completion: {
    forms: [['bash|zsh|fish', 'Prints shell completion: eval "$(highwater completion bash)"']],
    options: {},
  },
  version: { forms: [['', 'Prints the version.']], options: {} },
  help: { forms: [['[COMMAND]', 'Lists the commands, or every option of one command.']], options: {} },
} as const satisfies Readonly<Record<string, Command>>;

export type CommandName = keyof typeof commands;

export function isCommandName(name: string | undefined): name is CommandName {
  return name !== undefined && Object.hasOwn(commands, name);
}
