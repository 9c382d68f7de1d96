// Judges what a leader's failure does to a producer's records, from its requests and its topic together.

import type { CheckedProducer, ProducerVerdict, SeenProducer } from '../contract/observed-producers.ts';

/** Null means unknown. */
export type TopicDurability = {
  readonly replicas: number | null;
  readonly minInSyncReplicas: number | null;
  readonly allowsUncleanElection: boolean | null;
};

const labels: Readonly<Record<ProducerVerdict['outcome'], string>> = {
  loses: 'Can lose records',
  unknown: 'Unknown',
  duplicates: 'Can duplicate records',
  keeps: 'Keeps acknowledged records',
};

/** KafkaJS reuses the sequence numbers of a failed request, so a broker can take a new batch for a retry and drop it. */
const kafkaJsCondition =
  'This producer reports no library, so it may be KafkaJS, whose concurrent sends can lose and reorder records. Brokers cannot see that, so the verdict assumes one send at a time.';

/** Returns the way in which a producer loses records on any topic, or null. */
export function findProducerWeakness({ acks }: Pick<CheckedProducer, 'acks'>): string | null {
  if (acks === 0) return 'With acks=0, the producer does not learn that a write has failed.';
  return acks === 1 ? 'With acks=1, the leader acknowledges a record before any follower has it.' : null;
}

function findTopicWeakness({ replicas, minInSyncReplicas, allowsUncleanElection }: TopicDurability): string | null {
  if (replicas === 1) return 'The topic has a partition with one replica, whose records are lost with its disk.';
  if (minInSyncReplicas === 1)
    return 'The topic’s minimum ISR is 1, so a leader whose followers have left the ISR acknowledges records alone.';
  return allowsUncleanElection === true ? 'The topic allows a replica that lacks records to become its leader.' : null;
}

export function judgeProducer(
  producer: Pick<SeenProducer, 'acks' | 'isIdempotent' | 'software'>,
  topic: TopicDurability,
): ProducerVerdict {
  const [own, ofTopic] = [findProducerWeakness(producer), findTopicWeakness(topic)];
  const conclude = (outcome: ProducerVerdict['outcome'], reason: string): ProducerVerdict => ({
    outcome,
    label: labels[outcome],
    reason,
    condition: producer.isIdempotent && !producer.software ? kafkaJsCondition : null,
    needsProducerFix: own !== null || !producer.isIdempotent,
    needsTopicFix: ofTopic !== null,
  });
  if (own !== null || ofTopic !== null) return conclude('loses', [own ?? [], ofTopic ?? []].flat().join(' '));
  if (Object.values(topic).includes(null)) return conclude('unknown', 'The topic’s settings could not be read.');
  const kept = 'At least two replicas have each acknowledged record';
  return producer.isIdempotent
    ? conclude('keeps', `${kept}, and the brokers recognize a batch that is sent again.`)
    : conclude('duplicates', `${kept}. Without idempotence, a retry can duplicate or reorder records.`);
}
