// The scenarios that run both as simulated drills and on Apache Kafka. Each has three brokers, one dedicated controller
// and Kafka's default timeouts. Broker 1 leads the first partition, and broker 3 coordinates the groups.
//
// A JVM needs much longer to start than a simulated broker, so few outages end with the start of a broker.

export type Settings = Readonly<Record<string, string | number | boolean>>;

export type BrokerAction =
  | 'kill'
  | 'stop'
  | 'start'
  | 'restart'
  | 'freeze'
  | 'resume'
  | 'powerOff'
  | 'loseUnsynced'
  | 'wipe';
export type LinkAction = 'cutOff' | 'cutClientsOff' | 'loseResponses' | 'heal';

export type Step =
  | readonly ['wait' | 'waitForMove', seconds: number]
  | readonly [BrokerAction | LinkAction, brokerId: number]
  | readonly ['setMinIsr' | 'addPartitions', count: number]
  | readonly ['reassign', brokerIds: readonly number[], bytesPerSecond?: number]
  | readonly ['startProducer', name: string]
  | readonly ['recreateTopic' | 'crashMembers' | 'abandonTransaction' | 'electUnclean' | 'stopProducers'];

export type Scenario = {
  readonly name: string;
  /** The release of the brokers. The Java clients are always those of the default release. */
  readonly engine: string;
  /** The replicas of each partition, with the leader first. */
  readonly replicas: readonly (readonly number[])[];
  readonly topicConfigs: Settings;
  readonly offsetsReplicas: readonly number[];
  readonly linkDelayMs: number;
  /** Records per second of each producer. */
  readonly rate: number;
  readonly hasKeys: boolean;
  /** The bytes that each record carries in addition to its id. */
  readonly paddingBytes: number;
  /** Whether the records reach the topic through an input topic and an exactly-once copier. */
  readonly isCopied: boolean;
  /** The number of copies of the clients in each library. Only Java's can omit keys, pad records or copy them. */
  readonly copies: Readonly<Record<string, number>>;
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
const onlyWriter = { producers: { idempotent }, groups: {} };
const minIsrOne = { 'min.insync.replicas': 1 };
const twoPartitions = [[1, 2, 3], [1, 2, 3]]; // prettier-ignore
const threeLeaders = {
  replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]], // prettier-ignore
  producers: { idempotent, retrying: plain, 'no-retries': { ...plain, retries: 0 } },
  rate: 10,
};
const threePairs = { ...onlyWriter, replicas: [[1, 2], [2, 3], [3, 1]] }; // prettier-ignore
const onePair = { replicas: [[1, 2]], producers: { idempotent, 'acks-one': acksOne }, groups: {} };
/** The leader is alone in the ISR when it loses its unsynced records, and its follower returns before it does. */
const lastReplicaLosesPower: readonly Step[] = [
  ['freeze', 2],
  ['wait', 14],
  ['loseUnsynced', 1],
  ['resume', 2],
  ['wait', 55],
  ['start', 1],
  ['wait', 25],
];
const rollingRestart: readonly Step[] = [
  ['restart', 1],
  ['restart', 2],
  ['restart', 3],
  ['wait', 5],
];

const define = (name: string, changes: Partial<Scenario>, ...steps: Step[]): Scenario => ({
  name,
  engine: 'apache-kafka',
  replicas: [[1, 2, 3]],
  topicConfigs: {},
  offsetsReplicas: [3, 2, 1],
  linkDelayMs: 0,
  rate: 5,
  hasKeys: true,
  paddingBytes: 0,
  isCopied: false,
  copies: { java: 3, librdkafka: 2 },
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
    { ...oneProducer, replicas: [[1, 2]], groups: {} },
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
      replicas: [[1, 2]],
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
  define('no-coordinator', { ...oneProducer, replicas: [[1, 2]], offsetsReplicas: [3] }, ['kill', 3], ['wait', 70]),
  define('coordinator-killed', { ...oneProducer, replicas: [[1, 2]] }, ['kill', 3], ['wait', 25]),
  define('coordinator-host-dies', { ...oneProducer, replicas: [[1, 2]] }, ['powerOff', 3], ['wait', 75]),
  define('consumer-crash', { ...oneProducer, replicas: twoPartitions }, ['crashMembers'], ['wait', 55]),
  define(
    'consumer-crash-kip848',
    { ...oneProducer, replicas: twoPartitions, groups: { earliest: { ...earliest, 'group.protocol': 'consumer' } } },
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
  define('three-leaders-killed', threeLeaders, ['kill', 1], ['wait', 20]),
  define('three-leaders-host-dies', threeLeaders, ['powerOff', 1], ['wait', 60]),
  define(
    'keyless-partition-offline',
    {
      replicas: [[1], [2]],
      topicConfigs: minIsrOne,
      producers: { keyless: { ...idempotent, 'delivery.timeout.ms': 35_000 } },
      groups: {},
      rate: 2,
      hasKeys: false,
      copies: { java: 8 },
    },
    ['kill', 1],
    ['wait', 45],
    ['stopProducers'],
    ['wait', 35],
  ),
  define('last-replica-loses-power', onePair, ...lastReplicaLosesPower),
  define(
    'min-isr-lowered-offline',
    { ...onlyWriter, replicas: [[1, 2]] },
    ['stop', 2],
    ['stop', 1],
    ['setMinIsr', 1],
    ['start', 2],
    ['start', 1],
    ['wait', 70],
    ['electUnclean'],
    ['wait', 5],
  ),
  define(
    'throttled-move',
    { ...onlyWriter, replicas: [[1, 2]], topicConfigs: minIsrOne, paddingBytes: 40_000, copies: { java: 1 } },
    ['wait', 23],
    ['reassign', [1, 3], 320_000],
    ['waitForMove', 70],
  ),
  define('last-replica-loses-power-3-9', { ...onePair, engine: 'apache-kafka@3.9' }, ...lastReplicaLosesPower),
  define(
    'retry-after-five-batches',
    {
      producers: { idempotent: { ...idempotent, 'metadata.max.age.ms': 10_000 } },
      groups: {},
      copies: { java: 6, librdkafka: 2 },
    },
    ['wait', 5],
    ['loseResponses', 1],
    ['wait', 3],
    ['powerOff', 1],
    ['wait', 125],
    ['heal', 1],
  ),
  define(
    'leader-isolated-long',
    { producers: { idempotent }, rate: 1 },
    ['cutOff', 1],
    ['wait', 80],
    ['heal', 1],
    ['wait', 10],
  ),
  define('two-replicas-long-restart', threePairs, ['stop', 1], ['wait', 180], ['setMinIsr', 1], ['wait', 5]),
  define('two-replicas-rolling-restart', threePairs, ...rollingRestart),
  define(
    'copier-without-coordinator',
    {
      replicas: [[1]],
      topicConfigs: minIsrOne,
      producers: { idempotent },
      groups: { committed: { ...earliest, 'isolation.level': 'read_committed' } },
      isCopied: true,
      copies: { java: 3 },
    },
    ['stop', 2],
    ['stop', 3],
    ['wait', 60],
    ['start', 2],
    ['wait', 45],
  ),
  define(
    'only-replica-wiped',
    { ...onlyWriter, replicas: [[1]], topicConfigs: minIsrOne },
    ['wipe', 1],
    ['wait', 80],
    ['electUnclean'],
    ['wait', 5],
  ),
];
