// The scenarios that run both as simulated drills and on Apache Kafka. Each has three brokers, one dedicated controller
// and Kafka's default timeouts. Broker 1 leads the topic, and broker 3 coordinates the groups.
//
// No outage ends with the start of a broker, because its length would then depend on the time that a JVM needs to start.

export type Settings = Readonly<Record<string, string | number | boolean>>;

export type BrokerAction = 'kill' | 'stop' | 'restart' | 'freeze' | 'resume' | 'powerOff';
export type LinkAction = 'cutOff' | 'cutClientsOff' | 'loseResponses' | 'heal';

export type Step =
  | readonly ['wait', seconds: number]
  | readonly [BrokerAction | LinkAction, brokerId: number]
  | readonly ['setMinIsr' | 'addPartitions', count: number]
  | readonly ['reassign', brokerIds: readonly number[]]
  | readonly ['startProducer', name: string]
  | readonly ['recreateTopic' | 'crashMembers' | 'abandonTransaction'];

export type Scenario = {
  readonly name: string;
  readonly partitions: number;
  readonly replicas: readonly number[];
  readonly topicConfigs: Settings;
  readonly offsetsReplicas: readonly number[];
  readonly linkDelayMs: number;
  /** Records per second of each producer. */
  readonly rate: number;
  readonly producers: Readonly<Record<string, Settings>>;
  readonly groups: Readonly<Record<string, Settings>>;
  readonly steps: readonly Step[];
};

export const controllerId = 101;

/** These apply on both sides. Without the last two, the cluster would take steps that are in no scenario. */
export const brokerConfigs = {
  'offsets.topic.num.partitions': '1',
  'transaction.state.log.num.partitions': '1',
  'min.insync.replicas': '2',
  'auto.create.topics.enable': 'false',
  'auto.leader.rebalance.enable': 'false',
};

export const hasStep = ({ steps }: Scenario, ...kinds: Step[0][]): boolean =>
  steps.some(([kind]) => kinds.includes(kind));

export const startsLate = ({ steps }: Scenario, producer: string): boolean =>
  steps.some(([kind, name]) => kind === 'startProducer' && name === producer);

const idempotent = { 'enable.idempotence': true };
const plain = { 'enable.idempotence': false, 'max.in.flight.requests.per.connection': 5 };
const shortTimeouts = { 'request.timeout.ms': 3000, 'delivery.timeout.ms': 5000 };
const short = { ...idempotent, ...shortTimeouts };
const acksOne = { ...plain, acks: 1 };
const earliest = { 'auto.offset.reset': 'earliest' };
const latest = { 'auto.offset.reset': 'latest' };
const oneProducer = { producers: { idempotent }, rate: 20 };
const rollingRestart: readonly Step[] = [
  ['restart', 1],
  ['restart', 2],
  ['restart', 3],
  ['wait', 5],
];

const define = (name: string, changes: Partial<Scenario>, ...steps: Step[]): Scenario => ({
  name,
  partitions: 1,
  replicas: [1, 2, 3],
  topicConfigs: {},
  offsetsReplicas: [3, 2, 1],
  linkDelayMs: 0,
  rate: 5,
  producers: { idempotent, short, 'acks-one': acksOne, 'no-retries': { ...plain, retries: 0 } },
  groups: { earliest },
  steps: [['wait', 7], ...steps],
  ...changes,
});

export const scenarios: readonly Scenario[] = [
  define('leader-killed', {}, ['kill', 1], ['wait', 20]),
  define('leader-stopped', {}, ['stop', 1], ['wait', 8]),
  define('follower-killed', {}, ['kill', 2], ['wait', 20]),
  define('leader-frozen-4s', {}, ['freeze', 1], ['wait', 4], ['resume', 1], ['wait', 8]),
  define('leader-frozen-13s', {}, ['freeze', 1], ['wait', 13], ['resume', 1], ['wait', 12]),
  define('leader-frozen-45s', {}, ['freeze', 1], ['wait', 45], ['resume', 1], ['wait', 15]),
  define('controller-frozen', {}, ['freeze', controllerId], ['wait', 20], ['resume', controllerId], ['wait', 12]),
  define('host-dies', {}, ['powerOff', 1], ['wait', 75]),
  define(
    'below-min-isr',
    { topicConfigs: { 'min.insync.replicas': 3 } },
    ['kill', 2],
    ['wait', 20],
    ['setMinIsr', 2],
    ['wait', 10],
  ),
  define(
    'full-buffer',
    {
      topicConfigs: { 'min.insync.replicas': 3 },
      producers: { idempotent, 'small-buffer': { ...idempotent, 'buffer.memory': 32_768 } },
      groups: {},
      rate: 40,
    },
    ['stop', 2],
    ['wait', 85],
    ['setMinIsr', 2],
    ['wait', 8],
  ),
  define(
    'reassignment-below-min-isr',
    { ...oneProducer, replicas: [1, 2], groups: {} },
    ['stop', 2],
    ['reassign', [3, 2]],
    ['wait', 30],
    ['reassign', [3, 1]],
    ['wait', 8],
  ),
  define(
    'unclean-election',
    {
      producers: { idempotent, 'acks-one': acksOne },
      replicas: [1, 2],
      offsetsReplicas: [3],
      topicConfigs: { 'min.insync.replicas': 1, 'unclean.leader.election.enable': true },
      groups: { earliest, latest },
    },
    ['freeze', 2],
    ['wait', 20],
    ['kill', 1],
    ['resume', 2],
    ['wait', 25],
  ),
  define('no-coordinator', { ...oneProducer, replicas: [1, 2], offsetsReplicas: [3] }, ['kill', 3], ['wait', 70]),
  define('coordinator-killed', { ...oneProducer, replicas: [1, 2] }, ['kill', 3], ['wait', 25]),
  define('coordinator-host-dies', { ...oneProducer, replicas: [1, 2] }, ['powerOff', 3], ['wait', 75]),
  define('consumer-crash', { ...oneProducer, partitions: 2 }, ['crashMembers'], ['wait', 55]),
  define(
    'consumer-crash-kip848',
    { ...oneProducer, partitions: 2, groups: { earliest: { ...earliest, 'group.protocol': 'consumer' } } },
    ['crashMembers'],
    ['wait', 58],
  ),
  define('recreated-topic', oneProducer, ['wait', 10], ['recreateTopic'], ['wait', 30]),
  define(
    'added-partitions',
    {
      producers: { idempotent, late: idempotent },
      groups: {
        earliest: { ...earliest, 'metadata.max.age.ms': 40_000 },
        latest: { ...latest, 'metadata.max.age.ms': 40_000 },
      },
    },
    ['addPartitions', 2],
    ['startProducer', 'late'],
    ['wait', 45],
  ),
  define(
    'open-transaction',
    {
      producers: { idempotent },
      groups: { earliest, committed: { ...earliest, 'isolation.level': 'read_committed' } },
    },
    ['abandonTransaction'],
    ['wait', 75],
  ),
  define(
    'leader-isolated',
    { producers: { idempotent, 'acks-one': acksOne }, groups: {}, rate: 50 },
    ['cutOff', 1],
    ['wait', 45],
    ['heal', 1],
    ['wait', 10],
  ),
  define('leader-isolated-quiet', {}, ['cutOff', 1], ['wait', 45], ['heal', 1], ['wait', 15]),
  define('clients-cut-off', {}, ['cutClientsOff', 1], ['wait', 15], ['heal', 1], ['wait', 10]),
  define(
    'responses-lost',
    { producers: { idempotent, short, retrying: { ...plain, 'request.timeout.ms': 3000 } } },
    ['loseResponses', 1],
    ['wait', 15],
    ['heal', 1],
    ['wait', 10],
  ),
  define('rolling-restart', { linkDelayMs: 2, producers: { idempotent } }, ...rollingRestart),
  define(
    'rolling-restart-acks-one',
    { linkDelayMs: 2, producers: { 'acks-one': acksOne }, groups: {}, rate: 50 },
    ...rollingRestart,
  ),
];
