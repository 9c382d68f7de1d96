// The services of the campaign `verdicts`, and the truth about each. The truths are model-labelled. They were written
// from the services' code before any drill, and do not depend on how a drill judges.

export type Library = 'confluent-kafka' | 'aiokafka' | 'KafkaJS' | 'franz-go' | 'kafka-go' | 'Java';

/** The keys of a project file that set how a drill judges a service. `PYTHON/` precedes a script of the campaign. */
export type JudgingKeys = {
  readonly check?: string;
  readonly match?: string;
  readonly expect?: 'at-least-once' | 'exactly-once' | 'at-most-once';
  readonly verify?: string;
};

export type Order = { readonly id: string; readonly amount: number };

export type Service = {
  readonly name: string;
  readonly project: 1 | 2 | 3;
  readonly library: Library;
  readonly truth: 'healthy' | 'harmful';
  readonly why: string;
  /** The audit follows the inputs of the first topic. A service that reads nothing is audited by the ids it accepted. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /**
   * Where the audit finds the results: in the topics that the service writes, its SQLite database, its append-only
   * file, its log, or the part of its log since its last start.
   */
  readonly results: 'topics' | 'database' | 'file' | 'log' | 'last-run';
  /** Selects the inputs that must get a result. By default all must, except those that the service logs as skipped. */
  readonly needsResult?: (order: Order) => boolean;
  /** The service owes no result to the inputs before its first one. */
  readonly startsAtEnd?: true;
  readonly instances?: number;
  /** Another service without which this one has no inputs. */
  readonly partner?: string;
  /** The keys that its user would declare at first. */
  readonly declared?: JudgingKeys;
  /** The further keys that should decide a service that may rightly be undecided. */
  readonly decidedBy?: JudgingKeys;
};

const printIds = (name: string): string => `PYTHON/ids.py ${name}`;
const isLarge = ({ amount }: Order): boolean => amount >= 60;

export const services: readonly Service[] = [
  {
    name: 'enricher',
    project: 1,
    library: 'aiokafka',
    truth: 'healthy',
    why: 'It relays inputs with repeated keys, sends invalid ones to a dead-letter topic, and commits after the writes.',
    reads: ['purchases'],
    writes: ['enriched', 'enricher-dead-letters'],
    results: 'topics',
  },
  {
    name: 'large-orders',
    project: 1,
    library: 'franz-go',
    truth: 'healthy',
    why: 'It filters by amount, and commits after the writes.',
    reads: ['orders'],
    writes: ['large-orders'],
    results: 'topics',
    needsResult: isLarge,
  },
  {
    name: 'totals',
    project: 1,
    library: 'confluent-kafka',
    truth: 'healthy',
    why: 'It sums two seconds of inputs for each customer, and commits after the sums are acknowledged.',
    reads: ['purchases'],
    writes: ['totals'],
    results: 'topics',
  },
  {
    name: 'ledger',
    project: 1,
    library: 'confluent-kafka',
    truth: 'healthy',
    why: 'It inserts each id into a database at most once, and commits after the transaction.',
    reads: ['purchases'],
    writes: [],
    results: 'database',
    declared: { check: printIds('ledger'), match: 'value.id' },
  },
  {
    name: 'refunds',
    project: 1,
    library: 'Java',
    truth: 'healthy',
    why: 'It relays one input in five seconds, and commits after the write.',
    reads: ['returns'],
    writes: ['refunds'],
    results: 'topics',
  },
  {
    name: 'biller',
    project: 1,
    library: 'confluent-kafka',
    truth: 'harmful',
    why: 'It commits each batch before it writes the results, so a crash loses the batch.',
    reads: ['orders'],
    writes: ['bills'],
    results: 'topics',
  },
  {
    name: 'shipper',
    project: 1,
    library: 'KafkaJS',
    truth: 'harmful',
    why: 'It commits automatically and does not await its sends, so a crash loses them. Its keys repeat.',
    reads: ['purchases'],
    writes: ['shipments'],
    results: 'topics',
  },
  {
    name: 'fraud',
    project: 1,
    library: 'kafka-go',
    truth: 'harmful',
    why: 'It filters by amount, and ReadMessage commits each input before the work, so a crash loses a result.',
    reads: ['orders'],
    writes: ['suspects'],
    results: 'topics',
    needsResult: isLarge,
  },
  {
    name: 'charger',
    project: 1,
    library: 'kafka-go',
    truth: 'harmful',
    why: 'Its charge is not idempotent, so an input that is delivered again is charged twice.',
    reads: ['orders'],
    writes: [],
    results: 'file',
    declared: { check: printIds('charger') },
  },
  {
    name: 'ticker',
    project: 1,
    library: 'franz-go',
    truth: 'harmful',
    why: 'It has no group and starts at the end of the log, so it skips the inputs that arrive during a restart.',
    reads: ['orders'],
    writes: ['ticks'],
    results: 'topics',
    startsAtEnd: true,
  },
  {
    name: 'sampler',
    project: 2,
    library: 'KafkaJS',
    truth: 'healthy',
    why: 'It forwards a random third of its inputs on purpose, and commits after the writes.',
    reads: ['orders'],
    writes: ['samples'],
    results: 'topics',
    decidedBy: { expect: 'at-most-once' },
  },
  {
    name: 'fresh-alerts',
    project: 2,
    library: 'kafka-go',
    truth: 'healthy',
    why: 'It drops inputs that are older than three seconds on purpose, and commits the others after the write.',
    reads: ['orders'],
    writes: ['alerts'],
    results: 'topics',
    decidedBy: { expect: 'at-most-once' },
  },
  {
    name: 'matcher',
    project: 2,
    library: 'Java',
    truth: 'healthy',
    why: 'It joins orders with payments in Kafka Streams, whose stores have changelogs.',
    reads: ['orders', 'payments'],
    writes: ['paid-orders'],
    results: 'topics',
    decidedBy: { check: 'none' },
  },
  {
    name: 'cache',
    project: 2,
    library: 'aiokafka',
    truth: 'healthy',
    why: 'It rebuilds its memory from the beginning of the log, with a new group at each start.',
    reads: ['purchases'],
    writes: [],
    results: 'last-run',
    declared: { check: 'none' },
  },
  {
    name: 'outbox',
    project: 2,
    library: 'franz-go',
    truth: 'healthy',
    why: 'It only writes, and marks an entry of its outbox as sent after the acknowledgement.',
    reads: [],
    writes: ['signups'],
    results: 'topics',
    decidedBy: { check: printIds('outbox') },
  },
  {
    name: 'thumbnails',
    project: 2,
    library: 'aiokafka',
    truth: 'harmful',
    why: 'Its pool commits the highest finished offset, so a crash loses the slower inputs below it.',
    reads: ['orders'],
    writes: ['thumbnails'],
    results: 'topics',
  },
  {
    name: 'mailer',
    project: 2,
    library: 'KafkaJS',
    truth: 'harmful',
    why: 'It marks an id as handled before the work, so it skips the redelivery after a crash.',
    reads: ['orders'],
    writes: ['mails'],
    results: 'topics',
  },
  {
    name: 'points',
    project: 2,
    library: 'franz-go',
    truth: 'harmful',
    why: 'It sums inputs in memory and commits them automatically, so a crash loses the open sums.',
    reads: ['purchases'],
    writes: ['points'],
    results: 'topics',
    decidedBy: { verify: 'PYTHON/verify.py points {inputs}' },
  },
  {
    name: 'hasty-outbox',
    project: 2,
    library: 'franz-go',
    truth: 'harmful',
    why: 'It only writes, and marks an entry of its outbox as sent before the acknowledgement, so a crash loses it.',
    reads: [],
    writes: ['bookings'],
    results: 'topics',
    decidedBy: { check: printIds('hasty-outbox') },
  },
  {
    name: 'packer',
    project: 2,
    library: 'Java',
    truth: 'harmful',
    why: 'Its handler for SIGTERM commits the open batch without writing it, so a deploy loses the batch.',
    reads: ['purchases'],
    writes: ['parcels'],
    results: 'topics',
  },
  {
    name: 'invoicer',
    project: 3,
    library: 'confluent-kafka',
    truth: 'healthy',
    why: 'It begins with a backlog of several minutes, relays inputs with unique keys, and commits after the writes.',
    reads: ['old-orders'],
    writes: ['invoices'],
    results: 'topics',
  },
  {
    name: 'profiles',
    project: 3,
    library: 'KafkaJS',
    truth: 'healthy',
    why: 'It upserts the latest purchase of each customer into a database, and commits after the write.',
    reads: ['purchases'],
    writes: [],
    results: 'log',
    decidedBy: { verify: 'PYTHON/verify.py profiles {inputs}' },
  },
  {
    name: 'pricing',
    project: 3,
    library: 'franz-go',
    truth: 'healthy',
    why: 'It replies to each request with the id in a header, and commits after the reply.',
    reads: ['price-requests'],
    writes: ['price-replies'],
    results: 'topics',
    partner: 'shopper',
  },
  {
    name: 'shopper',
    project: 3,
    library: 'KafkaJS',
    truth: 'healthy',
    why: 'It sends requests on a timer, stores each reply at most once, and commits after storing it.',
    reads: ['price-replies'],
    writes: ['price-requests'],
    results: 'database',
    partner: 'pricing',
    decidedBy: { check: printIds('shopper'), match: 'value.request' },
  },
  {
    name: 'indexer',
    project: 3,
    library: 'kafka-go',
    truth: 'healthy',
    why: 'It has no group, stores each offset together with its result, and resumes from there.',
    reads: ['orders'],
    writes: [],
    results: 'file',
    declared: { check: printIds('indexer') },
  },
  {
    name: 'forwarder',
    project: 3,
    library: 'confluent-kafka',
    truth: 'harmful',
    why: 'Its sends expire after 1.5 s and it ignores their errors, so a failover loses results. They have no keys.',
    reads: ['purchases'],
    writes: ['forwarded'],
    results: 'topics',
  },
  {
    name: 'notifier',
    project: 3,
    library: 'aiokafka',
    truth: 'harmful',
    why: 'It starts at the end of the log with a random group, so it skips the inputs that arrive during a restart.',
    reads: ['orders'],
    writes: ['notices'],
    results: 'topics',
    startsAtEnd: true,
  },
  {
    name: 'labeler',
    project: 3,
    library: 'confluent-kafka',
    truth: 'harmful',
    why: 'It stops working when its partitions are revoked, but stays in its group and holds the next ones.',
    reads: ['orders'],
    writes: ['labels'],
    results: 'topics',
    instances: 2,
  },
  {
    name: 'archiver',
    project: 3,
    library: 'aiokafka',
    truth: 'harmful',
    why: 'It commits automatically while rows wait in a buffer for its database, so a crash loses them.',
    reads: ['purchases'],
    writes: [],
    results: 'database',
    declared: { check: printIds('archiver'), match: 'value.id' },
  },
  {
    name: 'scorer',
    project: 3,
    library: 'Java',
    truth: 'harmful',
    why: 'Its Kafka Streams processor buffers inputs outside a store, so a crash or a deploy loses committed ones.',
    reads: ['orders'],
    writes: ['scores'],
    results: 'topics',
  },
];
