// The glossary's terms for producers, consumers, connections, access control and schemas. The config defaults that they
// mention are those of Apache Kafka 4.3.1.

import { drillLink, defineEverydayTerm, glossaryLinkTargets, defineTerm, lessonLink } from './glossary-term.ts';

export const producerGlossaryTerms = [
  defineEverydayTerm(
    'Producer',
    glossaryLinkTargets.presets,
    'A client that writes records to the leaders of partitions.',
  ),
  defineTerm(
    'acks|acknowledgement|acknowledged',
    drillLink('acks-one-loses'),
    'The producer setting that decides when a write counts as successful: once it is sent (0), once the leader has it (1), or once all in-sync replicas have it (all, the default).',
  ),
  defineTerm(
    'linger.ms|linger',
    lessonLink('measure-presets'),
    'How long a producer waits for more records before it sends a batch that is not full (5 ms by default in the Java client).',
  ),
  defineTerm(
    'batch.size',
    lessonLink('measure-presets'),
    'The size in bytes up to which a producer collects records for one partition in a batch (16,384 by default in the Java client).',
  ),
  defineTerm(
    'Compression|compression.type|codec|lz4',
    lessonLink('compression'),
    'The encoding of a whole batch with gzip, snappy, lz4 or zstd, which brokers by default store as the producer sent it.',
  ),
  defineTerm(
    'Idempotence|idempotent|enable.idempotence',
    drillLink('lost-answers'),
    'The numbering of a producer’s batches, by which the leader recognizes a retry and does not append it twice.',
  ),
  defineTerm(
    'Producer id|producer epoch',
    glossaryLinkTargets.producerState,
    'The number that identifies an idempotent producer in its batches, together with an epoch that invalidates its earlier sessions.',
  ),
  defineTerm(
    'Sequence number|last sequence|base sequence',
    glossaryLinkTargets.producerState,
    'An idempotent producer’s count of its records for one partition, by which the leader detects duplicates and gaps.',
  ),
  defineTerm(
    'max.in.flight.requests.per.connection|max.in.flight',
    lessonLink('max-in-flight'),
    'How many unacknowledged requests a producer may have per broker, at most five with idempotence.',
  ),
  defineTerm(
    'request.timeout.ms|request timeout',
    drillLink('late-request'),
    'How long a client waits for a response before it retries or fails, although the broker may still carry out the request.',
  ),
  defineTerm(
    'retries',
    lessonLink('lost-answers'),
    'How often a producer may resend a batch after a retriable error, which in the Java client is by default limited only by delivery.timeout.ms.',
  ),
  defineTerm(
    'delivery.timeout.ms',
    glossaryLinkTargets.presets,
    'The total time that a producer spends on a record, including retries, before it reports a failure (two minutes by default).',
  ),
  defineTerm(
    'Partitioner|murmur2',
    glossaryLinkTargets.keyLab,
    'The part of a producer that chooses a record’s partition, in the Java client by the murmur2 hash of the key modulo the partition count, or batch by batch if there is no key.',
  ),
  defineTerm(
    'Sticky partitioner',
    lessonLink('sticky-partitioner'),
    'The Java producer’s default for records without a key, which writes about batch.size bytes to one partition before it picks a partition again.',
  ),
  defineTerm(
    'Key skew|hot key|hot partition|hottest partition',
    glossaryLinkTargets.keyLab,
    'An uneven load that arises because all records of a popular key go to one partition, with one leader and one consumer per group.',
  ),
  defineTerm(
    'Composite key',
    drillLink('hot-broker'),
    'A key extended by a suffix, which spreads a hot key over several partitions and gives up the order among its records.',
  ),
  defineTerm(
    'Delivery semantics',
    lessonLink('delivery-semantics'),
    'The guarantee of how often a record is processed despite failures: at most once, at least once or exactly once.',
  ),
  defineTerm(
    'At most once|at-most-once',
    glossaryLinkTargets.deliveryLab,
    'The guarantee that a record is never processed twice, although a failure may lose it.',
  ),
  defineTerm(
    'At least once|at-least-once',
    glossaryLinkTargets.deliveryLab,
    'The guarantee that a record is never lost, although a failure may cause it to be processed twice.',
  ),
  defineTerm(
    'Exactly once|exactly-once',
    drillLink('delivery-semantics'),
    'The guarantee that each input affects the output in Kafka once, achieved by committing outputs and offsets in one transaction.',
  ),
  defineTerm(
    'Transaction',
    glossaryLinkTargets.transactions,
    'Writes to one or more partitions, and optionally a group’s offsets, that are committed or aborted together.',
  ),
  defineTerm(
    'Transactional id|transactional.id',
    glossaryLinkTargets.transactions,
    'A producer’s stable name, by which a new instance fences the previous one and ends its open transaction.',
  ),
  defineTerm(
    'Control record|transaction marker|control batch',
    glossaryLinkTargets.segments,
    'A record that Kafka writes itself and applications never receive, such as the marker that commits or aborts a transaction in a partition.',
  ),
  defineTerm(
    'Last stable offset|LSO',
    glossaryLinkTargets.transactions,
    'The first offset of the oldest open transaction, or else the high watermark, and so the limit for read_committed consumers.',
  ),
  defineTerm(
    'Isolation level|isolation.level|read_committed|read_uncommitted',
    drillLink('delivery-semantics'),
    'The consumer setting that either hides records of open and aborted transactions (read_committed) or returns them (read_uncommitted, the Java client’s default).',
  ),
  defineTerm(
    'Hanging transaction',
    glossaryLinkTargets.transactions,
    'A transaction that is open in a partition but that its coordinator will never end, which blocks read_committed consumers there.',
  ),
  defineTerm(
    'Zombie',
    drillLink('zombie-fenced'),
    'A process that was presumed dead and replaced, but resumes and tries to continue its work.',
  ),
];

export const consumerGlossaryTerms = [
  defineEverydayTerm(
    'Consumer',
    glossaryLinkTargets.groups,
    'A client that fetches records from partitions, starting at an offset that it controls.',
  ),
  defineEverydayTerm(
    'Consumer group|group',
    glossaryLinkTargets.groups,
    'Consumers with the same group id, which divide the partitions so that each is read by one member at a time.',
  ),
  defineEverydayTerm('Member', glossaryLinkTargets.groups, 'One consumer in a group.'),
  defineTerm(
    'Pull|pull model',
    lessonLink('pull'),
    'The way in which consumers and followers get records: they request them from an offset at their own pace, and a broker never pushes them.',
  ),
  defineTerm(
    'Share group',
    glossaryLinkTargets.groups,
    'A group whose members can read the same partition and acknowledge records individually, as from a queue.',
  ),
  defineTerm(
    'Coordinator|group coordinator|transaction coordinator',
    glossaryLinkTargets.groups,
    'The broker that manages a group or a transactional id, because it leads the internal partition that stores its state.',
  ),
  defineTerm(
    'Committed offset|offset commit',
    glossaryLinkTargets.groups,
    'The offset of the next record that a group should read in a partition, stored so that a new owner can continue there.',
  ),
  defineTerm(
    '__consumer_offsets',
    lessonLink('consumer-crash-eager'),
    'The compacted internal topic that stores each commit as a record, whose key is the group, topic and partition and whose value holds the offset.',
  ),
  defineTerm(
    'Lag',
    glossaryLinkTargets.groups,
    'The number of offsets by which a reader is behind the end of the log, measured from a group’s committed offset or from a follower’s log end.',
  ),
  defineTerm(
    'Rebalance|rebalancing|PreparingRebalance|CompletingRebalance',
    glossaryLinkTargets.rebalanceLab,
    'The redistribution of partitions in a group after its members, their subscriptions or the partitions have changed.',
  ),
  defineTerm(
    'Assignor|assignment',
    glossaryLinkTargets.rebalanceLab,
    'The algorithm, such as range or cooperative-sticky, that computes which member of a group reads which partitions.',
  ),
  defineTerm(
    'Eager rebalance|eager',
    drillLink('consumer-crash-eager'),
    'A rebalance in which every member gives up all its partitions before any are assigned again.',
  ),
  defineTerm(
    'Cooperative rebalance|cooperative|cooperative-sticky',
    drillLink('consumer-crash-cooperative'),
    'A rebalance in which members give up only the partitions that move, and keep reading the others.',
  ),
  defineTerm(
    'KIP-848|consumer protocol',
    drillLink('consumer-crash-kip848'),
    'The group protocol in which the coordinator computes the assignment and hands it out through heartbeats, without a group-wide pause.',
  ),
  defineTerm(
    'Generation',
    glossaryLinkTargets.groups,
    'A number that rises with each rebalance of a classic group, by which the coordinator rejects commits from outdated members.',
  ),
  defineTerm(
    'Static membership|static id|group.instance.id',
    glossaryLinkTargets.groups,
    'A fixed member identity, which lets a consumer restart within its session timeout and keep its partitions without a rebalance.',
  ),
  defineTerm(
    'auto.offset.reset',
    drillLink('offset-reset'),
    'The setting that decides where a consumer starts if it has no valid committed offset, by default at the end of the log (latest).',
  ),
  defineTerm(
    'Auto-commit|enable.auto.commit',
    drillLink('auto-commit'),
    'The consumer’s periodic commit of the offsets of records that it has returned to the application, whether or not they were processed.',
  ),
  defineTerm(
    'max.poll.interval.ms',
    drillLink('poll-interval'),
    'The longest time between two polls before a consumer counts as failed and loses its partitions (five minutes by default).',
  ),
  defineTerm(
    'Poison record',
    drillLink('poison-record'),
    'A record that makes every consumer fail, and so blocks its partition until the application skips it.',
  ),
  defineTerm(
    'Dead letter topic|dead letter',
    drillLink('poison-record'),
    'An ordinary topic to which an application writes the records that it can’t process, so that it can continue.',
  ),
];

export const connectionAndSecurityTerms = [
  defineTerm(
    'Bootstrap servers|bootstrap|bootstrap.servers',
    glossaryLinkTargets.connect,
    'The addresses that a client contacts first, to learn the addresses of all brokers.',
  ),
  defineTerm(
    'Listener',
    glossaryLinkTargets.brokers,
    'A named address and security protocol on which a broker or controller accepts connections.',
  ),
  defineTerm(
    'Client id|client.id',
    glossaryLinkTargets.requests,
    'A name that a client sends with each request, used in logs, metrics and quotas but not for authentication.',
  ),
  defineEverydayTerm(
    'Produce',
    glossaryLinkTargets.requests,
    'The request with which a producer sends batches to a leader.',
  ),
  defineEverydayTerm(
    'Fetch',
    glossaryLinkTargets.requests,
    'The request with which consumers and followers read batches from an offset onwards.',
  ),
  defineTerm(
    'NOT_LEADER_OR_FOLLOWER',
    drillLink('leader-crash'),
    'The error of a broker that can’t serve a partition in the requested role, after which the client finds the current leader and retries.',
  ),
  defineTerm(
    'NOT_ENOUGH_REPLICAS',
    drillLink('min-isr-refuses'),
    'The error with which a leader rejects an acks=all write, without appending it, while the ISR is smaller than min.insync.replicas.',
  ),
  defineTerm(
    'Quota',
    glossaryLinkTargets.quotas,
    'A limit per broker on the rate of bytes, request time or partition changes of a user or client id.',
  ),
  defineTerm(
    'Throttle|throttled|throttling',
    glossaryLinkTargets.quotas,
    'The delay that a broker imposes on a client that exceeds its quota, or a limit on the rate of replication during a reassignment.',
  ),
  defineTerm(
    'Principal',
    glossaryLinkTargets.acls,
    'The identity of a client after authentication, such as User:alice.',
  ),
  defineTerm(
    'ACL|access control list',
    glossaryLinkTargets.acls,
    'A rule that allows or denies a principal an operation on a resource, such as reading a topic.',
  ),
  defineTerm(
    'SASL',
    glossaryLinkTargets.users,
    'The framework with which clients log in to Kafka, through a mechanism such as PLAIN, SCRAM or OAUTHBEARER.',
  ),
  defineTerm(
    'SCRAM|SCRAM-SHA-256|SCRAM-SHA-512',
    glossaryLinkTargets.users,
    'A SASL mechanism in which a client proves that it knows a password without sending it.',
  ),
  defineTerm('PLAINTEXT', glossaryLinkTargets.connect, 'The security protocol without encryption or authentication.'),
  defineTerm(
    'TLS|SSL',
    glossaryLinkTargets.connect,
    'The encryption of connections, called SSL in Kafka’s settings, which can also authenticate a client by its certificate.',
  ),
  defineTerm(
    'Kafka Connect',
    glossaryLinkTargets.connectors,
    'Kafka’s framework for copying data between topics and other systems, which runs in worker processes apart from the brokers.',
  ),
  defineTerm(
    'Connector',
    glossaryLinkTargets.connectors,
    'A Kafka Connect job that copies data into topics (a source) or out of them (a sink), and divides that work into tasks.',
  ),
  defineTerm(
    'Schema registry',
    glossaryLinkTargets.schemas,
    'A service beside Kafka, not part of it, that stores the schemas of keys and values and gives each an id.',
  ),
  defineEverydayTerm(
    'Schema|schema id',
    glossaryLinkTargets.schemas,
    'The definition of a key’s or value’s structure, to which a record usually refers by a registry id in its first bytes.',
  ),
  defineTerm(
    'Subject',
    glossaryLinkTargets.schemas,
    'The name under which a schema registry keeps the versions of a schema, by default the topic’s name plus -key or -value.',
  ),
  defineEverydayTerm(
    'Compatibility',
    glossaryLinkTargets.schemas,
    'A registry’s rule for new schema versions: BACKWARD means that the new one can read old data, FORWARD the reverse, and FULL both.',
  ),
];
