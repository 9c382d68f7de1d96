// Judges what a leader's failure does to a producer's records, from its requests and its topic together.

import { findAdvisedVersion } from '../contract/library-faults.ts';
import type { CheckedProducer, ProducerVerdict } from '../contract/observed-producers.ts';
import { plural } from '../core/text/format.ts';
import { fixProducer } from './common/fix-producer.ts';
import { recognizeLibrary } from './common/library-table.ts';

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

/** Returns the way in which a producer loses records on any topic, or null. */
export function findProducerWeakness({
  acks,
  discardedRecords,
}: Pick<CheckedProducer, 'acks' | 'discardedRecords'>): string | null {
  if (discardedRecords !== undefined)
    return `The brokers acknowledged and discarded ${plural(discardedRecords, 'record')}, because the producer reused the sequence numbers of other records.`;
  if (acks === 0) return 'With acks=0, the producer does not learn that a write has failed.';
  return acks === 1 ? 'With acks=1, the leader acknowledges a record before any follower has it.' : null;
}

function findTopicWeakness({ replicas, minInSyncReplicas, allowsUncleanElection }: TopicDurability): string | null {
  if (replicas === 1) return 'The topic has a partition with one replica, whose records are lost with its disk.';
  if (minInSyncReplicas === 1)
    return 'The topic’s minimum ISR is 1, so a leader whose followers have left the ISR acknowledges records alone.';
  return allowsUncleanElection === true ? 'The topic allows a replica that lacks records to become its leader.' : null;
}

export function judgeProducer(producer: Omit<CheckedProducer, 'topic'>, topic: TopicDurability): ProducerVerdict {
  const [own, ofTopic] = [findProducerWeakness(producer), findTopicWeakness(topic)];
  const library = recognizeLibrary(producer);
  const conclude = (outcome: ProducerVerdict['outcome'], reason: string): ProducerVerdict => ({
    outcome,
    label: labels[outcome],
    reason,
    condition: own === null ? (library.caveat ?? null) : null,
    needsProducerFix: fixProducer(library, producer) !== null,
    needsTopicFix: ofTopic !== null,
    ...(library.fault && { upgrade: `${library.fault.library} ${findAdvisedVersion(library.fault)}` }),
  });
  // No setting of the producer protects a single replica, so that weakness comes first.
  const weaknesses = (topic.replicas === 1 ? [ofTopic, own] : [own, ofTopic]).filter((each) => each !== null);
  if (weaknesses.length > 0) return conclude('loses', weaknesses.join(' '));
  if (Object.values(topic).includes(null)) return conclude('unknown', 'The topic’s settings could not be read.');
  const kept = 'At least two replicas have each record that the brokers acknowledge';
  const limit = library.idempotenceLimit === undefined ? '' : ` ${library.idempotenceLimit}`;
  if (!producer.isIdempotent && library.dependsOnSending) {
    const reason = `The brokers saw acks=all without idempotence, so a retry can duplicate or reorder records.${limit}`;
    return { ...conclude('duplicates', reason), label: 'Depends on how it sends' };
  }
  if (!producer.isIdempotent)
    return conclude('duplicates', `${kept}. Without idempotence, a retry can duplicate or reorder records.${limit}`);
  const doubt = library.versionDoubt === undefined ? '' : ` ${library.versionDoubt}`;
  if (library.hasPassed)
    return conclude('keeps', `${kept}, and the brokers recognize a batch that is sent again.${doubt}`);
  return {
    ...conclude('unknown', `The brokers saw acks=all and idempotence.${limit}`),
    label: library.fault === undefined ? 'Depends on the library' : 'Depends on the version',
  };
}
