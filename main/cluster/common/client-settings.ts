// The names that each client library gives to its settings. All advice to a client takes its names from this table,
// because a setting that the library lacks cannot be changed, and most libraries ignore an unknown name silently.
// The code that sets acks and idempotence is in producers/common/dialects.ts.

/** The description of each setting, for a library that is unknown or has no such setting. It can follow "its". */
const descriptions = {
  groupId: 'group id',
  assignors: 'list of assignors',
  serverAssignor: 'server-side assignor',
  sessionTimeout: 'session timeout',
  pollInterval: 'maximum time between polls',
  instanceId: 'static instance id',
  offsetReset: 'offset reset policy',
  transactionalId: 'transactional id',
  transactionTimeout: 'transaction timeout',
} as const;

export type ClientSetting = keyof typeof descriptions;

/** A setting together with one of its values. */
export type ClientChoice = 'startAtEarliest' | 'startAtLatest' | 'readCommitted';

export type LibrarySettings = {
  /** Null if the library is unknown. */
  readonly title: string | null;
  /** Matches the name in ApiVersions, which is empty if the client reports none, followed by a space and the client id. */
  readonly identity: RegExp;
  readonly names: Readonly<Partial<Record<ClientSetting, string>>>;
  readonly choices: Readonly<Partial<Record<ClientChoice, string>>>;
  /** The value that selects each built-in assignor, by the assignor's name in JoinGroup. */
  readonly assignors: Readonly<Record<string, string>>;
};

/** The name under which KafkaJS offers its only assignor. Other libraries call theirs `roundrobin`. */
const kafkajsAssignor = 'RoundRobinAssigner';

const propertyNames = {
  groupId: 'group.id',
  assignors: 'partition.assignment.strategy',
  serverAssignor: 'group.remote.assignor',
  sessionTimeout: 'session.timeout.ms',
  pollInterval: 'max.poll.interval.ms',
  instanceId: 'group.instance.id',
  offsetReset: 'auto.offset.reset',
  transactionalId: 'transactional.id',
  transactionTimeout: 'transaction.timeout.ms',
} as const;

const propertyChoices = {
  startAtEarliest: 'auto.offset.reset=earliest',
  startAtLatest: 'auto.offset.reset=latest',
  readCommitted: 'isolation.level=read_committed',
} as const;

const python = {
  names: {
    groupId: 'group_id',
    assignors: 'partition_assignment_strategy',
    sessionTimeout: 'session_timeout_ms',
    pollInterval: 'max_poll_interval_ms',
    instanceId: 'group_instance_id',
    offsetReset: 'auto_offset_reset',
    transactionalId: 'transactional_id',
    transactionTimeout: 'transaction_timeout_ms',
  },
  choices: {
    startAtEarliest: "auto_offset_reset='earliest'",
    startAtLatest: "auto_offset_reset='latest'",
    readCommitted: "isolation_level='read_committed'",
  },
  assignors: {
    range: '[RangePartitionAssignor]',
    roundrobin: '[RoundRobinPartitionAssignor]',
    sticky: '[StickyPartitionAssignor]',
  },
} as const;

/** The first match applies, so a binding with names of its own precedes librdkafka. */
const table = {
  java: {
    title: 'Java',
    // A connected cluster shows only the client id, whose default is consumer-GROUP-NUMBER.
    identity: /^apache-kafka-java |^ consumer-.+-\d+$/,
    names: propertyNames,
    choices: propertyChoices,
    assignors: {
      range: 'org.apache.kafka.clients.consumer.RangeAssignor',
      roundrobin: 'org.apache.kafka.clients.consumer.RoundRobinAssignor',
      sticky: 'org.apache.kafka.clients.consumer.StickyAssignor',
      'cooperative-sticky': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
    },
  },
  'confluent-dotnet': {
    title: 'Confluent.Kafka',
    identity: /^confluent-kafka-dotnet /,
    names: {
      groupId: 'GroupId',
      assignors: 'PartitionAssignmentStrategy',
      serverAssignor: 'GroupRemoteAssignor',
      sessionTimeout: 'SessionTimeoutMs',
      pollInterval: 'MaxPollIntervalMs',
      instanceId: 'GroupInstanceId',
      offsetReset: 'AutoOffsetReset',
      transactionalId: 'TransactionalId',
      transactionTimeout: 'TransactionTimeoutMs',
    },
    choices: {
      startAtEarliest: 'AutoOffsetReset = AutoOffsetReset.Earliest',
      startAtLatest: 'AutoOffsetReset = AutoOffsetReset.Latest',
      readCommitted: 'IsolationLevel = IsolationLevel.ReadCommitted',
    },
    assignors: { range: 'Range', roundrobin: 'RoundRobin', 'cooperative-sticky': 'CooperativeSticky' },
  },
  librdkafka: {
    title: 'librdkafka',
    identity: /^(?:\S*rdkafka|confluent-kafka)|^ rdkafka$/,
    names: propertyNames,
    choices: propertyChoices,
    assignors: { range: 'range', roundrobin: 'roundrobin', 'cooperative-sticky': 'cooperative-sticky' },
  },
  kafkajs: {
    title: 'KafkaJS',
    identity: /^ kafkajs$/,
    names: {
      groupId: 'groupId',
      assignors: 'partitionAssigners',
      sessionTimeout: 'sessionTimeout',
      offsetReset: 'fromBeginning',
      transactionalId: 'transactionalId',
      transactionTimeout: 'transactionTimeout',
    },
    choices: {
      startAtEarliest: 'fromBeginning: true',
      startAtLatest: 'fromBeginning: false',
      readCommitted: 'readUncommitted: false',
    },
    assignors: { [kafkajsAssignor]: '[PartitionAssigners.roundRobin]' },
  },
  platformatic: {
    title: 'Platformatic',
    identity: /^platformatic-kafka /,
    names: {
      groupId: 'groupId',
      assignors: 'protocols',
      serverAssignor: 'groupRemoteAssignor',
      sessionTimeout: 'sessionTimeout',
      instanceId: 'groupInstanceId',
      offsetReset: 'fallbackMode',
      transactionalId: 'transactionalId',
    },
    choices: {
      startAtEarliest: "mode: 'committed' and fallbackMode: 'earliest'",
      readCommitted: 'isolationLevel: FetchIsolationLevels.READ_COMMITTED',
    },
    assignors: { roundrobin: "[{ name: 'roundrobin', version: 1 }]" },
  },
  'kafka-python': {
    ...python,
    title: 'kafka-python',
    identity: /^ ?kafka-python/,
    assignors: { ...python.assignors, 'cooperative-sticky': '[CooperativeStickyAssignor], which needs release 3' },
  },
  aiokafka: { ...python, title: 'aiokafka', identity: /^ ?aiokafka/ },
  sarama: {
    title: 'sarama',
    identity: /^sarama|^ sarama$/,
    names: {
      assignors: 'Consumer.Group.Rebalance.GroupStrategies',
      sessionTimeout: 'Consumer.Group.Session.Timeout',
      instanceId: 'Consumer.Group.InstanceId',
      offsetReset: 'Consumer.Group.ResetInvalidOffsets',
      transactionalId: 'Producer.Transaction.ID',
      transactionTimeout: 'Producer.Transaction.Timeout',
    },
    choices: {
      startAtEarliest: 'Consumer.Offsets.Initial = sarama.OffsetOldest',
      startAtLatest: 'Consumer.Offsets.Initial = sarama.OffsetNewest',
      readCommitted: 'Consumer.IsolationLevel = sarama.ReadCommitted',
    },
    assignors: {
      range: 'sarama.NewBalanceStrategyRange()',
      roundrobin: 'sarama.NewBalanceStrategyRoundRobin()',
      sticky: 'sarama.NewBalanceStrategySticky()',
      'cooperative-sticky': 'sarama.NewBalanceStrategyCooperativeSticky(), which older releases lack',
    },
  },
  'franz-go': {
    title: 'franz-go',
    identity: /^kgo |^ kgo$/,
    names: {
      groupId: 'kgo.ConsumerGroup',
      assignors: 'kgo.Balancers',
      sessionTimeout: 'kgo.SessionTimeout',
      instanceId: 'kgo.InstanceID',
      offsetReset: 'kgo.ConsumeResetOffset',
      transactionalId: 'kgo.TransactionalID',
      transactionTimeout: 'kgo.TransactionTimeout',
    },
    choices: {
      startAtEarliest: 'kgo.ConsumeResetOffset(kgo.NewOffset().AtStart())',
      readCommitted: 'kgo.FetchIsolationLevel(kgo.ReadCommitted())',
    },
    assignors: {
      range: 'kgo.RangeBalancer()',
      roundrobin: 'kgo.RoundRobinBalancer()',
      sticky: 'kgo.StickyBalancer()',
      'cooperative-sticky': 'kgo.CooperativeStickyBalancer()',
    },
  },
  'kafka-go': {
    title: 'kafka-go',
    identity: /^ .*segmentio\/kafka-go/,
    names: { groupId: 'GroupID', assignors: 'GroupBalancers', sessionTimeout: 'SessionTimeout' },
    choices: {
      startAtEarliest: 'StartOffset: kafka.FirstOffset',
      startAtLatest: 'StartOffset: kafka.LastOffset',
      readCommitted: 'IsolationLevel: kafka.ReadCommitted',
    },
    assignors: {
      range: 'kafka.RangeGroupBalancer{}',
      roundrobin: 'kafka.RoundRobinGroupBalancer{}',
      'rack-affinity': 'kafka.RackAffinityGroupBalancer{}',
    },
  },
  unknown: { title: null, identity: /^/, names: {}, choices: {}, assignors: {} },
} as const satisfies Record<string, LibrarySettings>;

export const librarySettings: Readonly<Record<keyof typeof table, LibrarySettings>> = table;

export type ObservedClient = {
  readonly clientId: string;
  /** The name that the client reported in ApiVersions. */
  readonly software?: string | undefined;
  /** The assignors that the client offered in JoinGroup. */
  readonly assignors?: readonly string[];
};

export function findLibrarySettings({ clientId, software, assignors = [] }: ObservedClient): LibrarySettings {
  // KafkaJS reports no name, so its assignor is the only sign of it once the application sets a client id.
  if (software === undefined && assignors.includes(kafkajsAssignor)) return librarySettings.kafkajs;
  const text = `${software ?? ''} ${clientId}`;
  return Object.values(librarySettings).find(({ identity }) => identity.test(text)) ?? librarySettings.unknown;
}

/** Returns the library that all the clients use. It is unknown if they use several, or if there are no clients. */
export function findSharedLibrarySettings(clients: readonly ObservedClient[]): LibrarySettings {
  const [first, ...others] = new Set(clients.map(findLibrarySettings));
  return first === undefined || others.length > 0 ? librarySettings.unknown : first;
}

/** Returns the setting's name in the library, or else its description in words. */
export function nameSetting(library: LibrarySettings, setting: ClientSetting): string {
  return library.names[setting] ?? descriptions[setting];
}

/** Returns the library's spelling of the choice in parentheses, with a leading space, or nothing if that is unknown. */
export function citeChoice(library: LibrarySettings, choice: ClientChoice): string {
  const spelling = library.choices[choice];
  return spelling === undefined ? '' : ` (${spelling})`;
}
