// The checks of log contents. They detect hanging transactions, too many producer ids, wrong timestamps, and
// compaction problems in topics that store state, such as `__consumer_offsets`.

import type { HangingTransaction } from '../contract/endpoints/transactions.ts';
import type { CheckFinding } from '../contract/findings.ts';
import { partitionName } from '../core/ids.ts';
import { findConnectTopics } from '../core/partitions/connect-topics.ts';
import { schemasTopic, offsetsTopic, transactionsTopic } from '../core/partitions/internal-topics.ts';
import { formatBytes, formatCount, formatDuration, plural } from '../core/text/format.ts';
import { defineCheck, type Evidence, type FindingHelpers, type TopicWith } from './define-check.ts';
import { producersPerPartitionMax, retentionOf } from './evidence.ts';
import {
  formatCountWithPlural,
  buildFindingsFromDraft,
  buildFix,
  kafkaCommand,
  formatPartitionLines,
  buildTopicSettingsFixAction,
  topicsOf,
} from './finding.ts';

const offsetsPartitionBytesMax = 1e9;
/** By default, Kafka 4 rejects records whose timestamp is further in the future than this. */
const futureTimestampMsMax = 3_600_000;
/**
 * A timestamp below this limit is probably in seconds instead of milliseconds. As milliseconds, the limit is a date in
 * 1973. As seconds, it is a date after the year 5000.
 */
const secondsTimestampMax = 1e11;

const transactionData = ['topics', 'offsets', 'transactions', 'broker-settings'] as const;
const stateTopicData = ['topics', 'topic-settings', 'log-dirs'] as const;
const producerData = ['topics', 'offsets', 'producers', 'producer-sample', 'progress'] as const;
const timestampData = ['topics', 'topic-settings', 'offsets', 'timestamps'] as const;

export const hangingTransactionCheck = defineCheck({
  needs: transactionData,
  worstLevel: 'critical',
  run: checkTransactions,
});
export const stateTopicCheck = defineCheck({ needs: stateTopicData, worstLevel: 'critical', run: checkStateTopics });
export const producerIdCheck = defineCheck({ needs: producerData, worstLevel: 'warning', run: checkProducerIds });
export const timestampCheck = defineCheck({ needs: timestampData, worstLevel: 'critical', run: checkTimestamps });

type NamedPartition<Topic extends TopicWith<never>> = {
  readonly topic: Topic;
  readonly partition: Topic['partitions'][number];
  readonly name: string;
};

function listPartitions<Topic extends TopicWith<never>>(topics: readonly Topic[]): NamedPartition<Topic>[] {
  return topics.flatMap((topic) =>
    topic.partitions.map((partition) => ({ topic, partition, name: partitionName(topic.name, partition.partition) })),
  );
}

function checkTransactions(
  { shape, hangingTransactions }: Evidence<(typeof transactionData)[number]>,
  helpers: FindingHelpers,
): CheckFinding[] {
  const all = listPartitions(shape.topics);
  const nameOf = ({ topic, partition }: HangingTransaction): string => partitionName(topic, partition);
  const fields = (transactions: readonly HangingTransaction[]) => {
    const names = new Set(transactions.map(nameOf));
    const blocked = all.filter(({ name }) => names.has(name));
    return {
      consequence:
        'The last stable offset cannot pass an open transaction. Consumers that read only committed records stop ' +
        'there, and so does compaction.',
      affected: helpers.affectedBy(blocked),
      details: transactions.map(
        (each) =>
          `${nameOf(each)}: producer ${each.producerId}, open from offset ${each.firstOffset}, last written ` +
          `${formatDuration(shape.readWallMs - each.lastWallMs)} ago${each.doubt === null ? '' : `; ${each.doubt}`}`,
      ),
    };
  };
  const hanging = hangingTransactions.filter(({ doubt }) => doubt === null);
  const unconfirmed = hangingTransactions.filter(({ doubt }) => doubt !== null);
  return [
    ...buildFindingsFromDraft('hanging-transaction', {
      level: 'critical',
      title: `${formatCountWithPlural(hanging.length, 'transaction is', 'transactions are')} hanging`,
      ...fields(hanging),
      fix: {
        text: 'No coordinator will ever end these transactions. Abort them, which discards their records.',
        commands: hanging.map(({ topic, partition, firstOffset }) =>
          kafkaCommand(
            'transactions',
            'abort',
            '--topic',
            topic,
            '--partition',
            partition,
            '--start-offset',
            firstOffset,
          ),
        ),
        actions: hanging.map(({ topic, partition, producerId, producerEpoch, coordinatorEpoch }) => {
          return { kind: 'abort-transaction', topic, partition, producerId, producerEpoch, coordinatorEpoch };
        }),
      },
    }),
    ...buildFindingsFromDraft('hanging-transaction:unconfirmed', {
      level: 'warning',
      title: `${plural(unconfirmed.length, 'transaction')} may be hanging`,
      ...fields(unconfirmed),
      fix: 'Check again when every coordinator can be queried. Do not abort a transaction that may still be committed.',
    }),
  ];
}

function checkStateTopics(
  { shape }: Evidence<(typeof stateTopicData)[number]>,
  helpers: FindingHelpers,
): CheckFinding[] {
  const connectTopics = findConnectTopics(shape.topics.map(({ name }) => name));
  const stateTopics = new Set([schemasTopic, offsetsTopic, transactionsTopic, ...connectTopics]);
  const deletingStateTopics = shape.topics.filter(
    (topic) => stateTopics.has(topic.name) && retentionOf(topic)?.deletes === true,
  );
  const large = listPartitions(shape.topics).filter(
    ({ topic, partition }) => topic.name === offsetsTopic && (partition.sizeBytes ?? 0) > offsetsPartitionBytesMax,
  );
  return [
    ...buildFindingsFromDraft('state-topic-cleanup:policy', {
      level: 'critical',
      title: `Retention can delete the state in ${plural(deletingStateTopics.length, 'topic')}`,
      consequence:
        'These topics are the only store of schemas, connector state or offsets. The loss shows only at the next ' +
        'restart, when the state is loaded from what remains.',
      affected: { topics: deletingStateTopics.map(({ name }) => name) },
      details: deletingStateTopics.map(
        (topic) => `${topic.name}: cleanup.policy=${topic.effectiveSettings?.['cleanup.policy']}`,
      ),
      fix: buildFix(
        'Set cleanup.policy=compact, which keeps only the latest record of each key.',
        deletingStateTopics.map(({ name }) => buildTopicSettingsFixAction(name, { 'cleanup.policy': 'compact' })),
      ),
    }),
    ...buildFindingsFromDraft('state-topic-cleanup:cleaner', {
      level: 'warning',
      title: `${plural(large.length, 'partition')} of ${offsetsTopic} exceeded ${formatBytes(offsetsPartitionBytesMax)}`,
      consequence:
        'The log cleaner has probably stopped. After a failover, the groups are unavailable until the new ' +
        'coordinator has read the whole partition.',
      affected: {
        ...helpers.affectedBy(large),
        brokers: helpers.brokersHolding(large),
      },
      details: large.map(({ name, partition }) => `${name}: ${formatBytes(partition.sizeBytes)}`),
      fix: 'Look for errors in the brokers’ log-cleaner.log, and for a hanging transaction. A restart starts the cleaner again.',
    }),
  ];
}

function checkProducerIds(
  { shape, producerCounts }: Evidence<(typeof producerData)[number]>,
  helpers: FindingHelpers,
): CheckFinding[] {
  const crowded = listPartitions(shape.topics).flatMap((each) => {
    const { first = 0, now = null } = producerCounts.get(each.name) ?? {};
    const count = now ?? first;
    return count >= producersPerPartitionMax ? [{ ...each, count, added: count - first }] : [];
  });
  const isGrowing = crowded.some(({ added }) => added > 0);
  return buildFindingsFromDraft('producer-ids', {
    level: isGrowing ? 'warning' : 'info',
    title: `Producer ids ${isGrowing ? 'are accumulating' : 'have accumulated'} in ${plural(crowded.length, 'topic')}`,
    consequence:
      'Brokers keep every producer id in memory for producer.id.expiration.ms, a day by default. An application that ' +
      'creates a producer for each request can exhaust their heap.',
    affected: {
      topics: crowded.map(({ topic }) => topic.name),
      partitions: crowded.map(({ name }) => name),
      brokers: helpers.brokersHolding(crowded),
    },
    details: crowded.map(
      ({ name, count, added }) =>
        `${name}: ${formatCount(count)} producer ids${added > 0 ? `, ${formatCount(added)} added during the check` : ''}`,
    ),
    fix: 'Make the application reuse one producer. Until then, a lower producer.id.expiration.ms frees the ids sooner. Keep it above every producer’s delivery timeout, or a retry can be stored twice.',
  });
}

function checkTimestamps({ shape, maxTimestamps }: Evidence<(typeof timestampData)[number]>): CheckFinding[] {
  const timed = listPartitions(shape.topics).flatMap((each) => {
    const [retention, timestamp] = [retentionOf(each.topic), maxTimestamps.get(each.name)];
    return retention?.deletes === true && retention.retentionMs >= 0 && timestamp !== undefined
      ? [{ ...each, timestamp }]
      : [];
  });
  const future = timed.filter(({ timestamp }) => timestamp > shape.readWallMs + futureTimestampMsMax);
  const inSeconds = timed.filter(({ timestamp }) => timestamp >= 0 && timestamp < secondsTimestampMax);
  const limitFix = (
    advice: string,
    affectedPartitions: typeof timed,
    setting: string,
    limitMs: (each: TopicWith<'topic-settings'>) => number,
  ) =>
    buildFix(
      `${advice} After that, ${setting} (Kafka 3.6 and later) makes the brokers reject such records.`,
      topicsOf(affectedPartitions)
        .filter((topic) => Number(topic.effectiveSettings?.[setting]) > limitMs(topic))
        .map((topic) => buildTopicSettingsFixAction(topic.name, { [setting]: String(limitMs(topic)) })),
    );
  const affected = (affectedPartitions: typeof timed) => ({
    topics: affectedPartitions.map(({ topic }) => topic.name),
    partitions: affectedPartitions.map(({ name }) => name),
  });
  return [
    ...buildFindingsFromDraft('timestamps-defeat-retention:future', {
      level: 'warning',
      title: `${formatCountWithPlural(topicsOf(future).length, 'topic has', 'topics have')} timestamps in the future`,
      consequence:
        'Retention uses the largest timestamp of a segment. That segment and all later ones are kept until this ' +
        'time has passed, so the partition keeps growing.',
      affected: affected(future),
      details: formatPartitionLines(future, ({ timestamp }) => `${formatDuration(timestamp - shape.readWallMs)} ahead`),
      fix: limitFix(
        'Correct the producer’s clock or time unit. Only retention.bytes or deleting records removes the existing segments, together with their valid records.',
        future,
        'message.timestamp.after.max.ms',
        () => futureTimestampMsMax,
      ),
    }),
    ...buildFindingsFromDraft('timestamps-defeat-retention:past', {
      level: 'critical',
      title: `${formatCountWithPlural(topicsOf(inSeconds).length, 'topic has', 'topics have')} timestamps that look like seconds`,
      consequence:
        'Kafka reads timestamps as milliseconds, so the next retention check deletes these records as decades old.',
      affected: affected(inSeconds),
      details: formatPartitionLines(
        inSeconds,
        ({ timestamp }) => `the largest timestamp is ${timestamp === 0 ? '0' : 'before 1974'}`,
      ),
      fix: limitFix(
        'Make the producer send milliseconds.',
        inSeconds,
        'message.timestamp.before.max.ms',
        (topic) => retentionOf(topic)?.retentionMs ?? 0,
      ),
    }),
  ];
}
