// The producers that the brokers of a local cluster have seen, each with its verdict.

import * as v from 'valibot';
import type { ProducerLibrary } from './producer-config-views.ts';
import type { ProducerFix, ProducerOutcome } from './producer-fix.ts';
import type { ProducerPresetView } from './producer-views.ts';

/** A producer without a connection stays listed for this long after its last request. */
export const disconnectedProducerListedMs = 15 * 60_000;

export type ProducerVerdict = {
  readonly outcome: ProducerOutcome;
  readonly label: string;
  /** Complete sentences. */
  readonly reason: string;
  /** A risk that brokers cannot see and that simulations leave out. It must be visible beside every verdict. */
  readonly condition: string | null;
  /** Whether the producer's settings and the topic's must change. A preset fixes only the former. */
  readonly needsProducerFix: boolean;
  readonly needsTopicFix: boolean;
  /** The release to upgrade to, such as "sarama 1.61.1". It is absent unless the producer may run a faulty one. */
  readonly upgrade?: string;
};

/** The facts about a producer that the check needs. An `acks` of −1 means all. */
export const checkedProducerSchema = v.object({
  clientId: v.string(),
  /** The name of the producer's service. Absent if its process is unknown, or if that name is the client id. */
  service: v.optional(v.string()),
  topic: v.string(),
  acks: v.number(),
  isIdempotent: v.boolean(),
  software: v.optional(v.nullable(v.string())),
  /** The version in ApiVersions. Absent if there is none, or if the producer's processes report different ones. */
  softwareVersion: v.optional(v.string()),
  /** The records that brokers acknowledged and discarded, because they reused sequence numbers. Absent if none did. */
  discardedRecords: v.optional(v.number()),
});
export type CheckedProducer = v.InferOutput<typeof checkedProducerSchema>;

/** Producers that share a client id and a topic are distinguished by their library, `acks` and idempotence. */
export type SeenProducer = CheckedProducer & {
  readonly key: string;
  /** The library's name in ApiVersions, such as `confluent-kafka-python`. KafkaJS sends none. */
  readonly software: string | null;
  readonly timeoutMs: number;
  readonly isConnected: boolean;
  /** Set if the process that wrote last has exited. */
  readonly hasExited?: true;
  /** The wall-clock time of the first request with these settings. */
  readonly firstSeenMs: number;
  /** The number of short processes that ran one after another with these settings, or 1 if it is unknown. */
  readonly runCount: number;
  /** Set if it has not written since a producer with its library and default client id began, which may be the same program. */
  readonly isSuperseded?: boolean;
};

export const toProducerKey = (
  { clientId, service, topic, acks, isIdempotent }: CheckedProducer,
  software = '',
): string => [clientId, topic, acks, isIdempotent, software, ...(service === undefined ? [] : [service])].join(' ');

/**
 * Whether a key has this client id, service and topic. A restart with other settings changes only the rest of the key. A key
 * without a service, as in the page addresses of earlier versions, matches every service with the client id.
 */
export function isKeyOfClient(
  key: string,
  { clientId, service, topic }: Pick<CheckedProducer, 'clientId' | 'service' | 'topic'>,
): boolean {
  const [, client, keyService] = /^(.*) -?\d+ (?:true|false) \S*(?: (.*))?$/s.exec(key) ?? [];
  return client === `${clientId} ${topic}` && (keyService === undefined || keyService === service);
}

export type ObservedProducer = SeenProducer & {
  readonly library: ProducerLibrary | null;
  readonly libraryTitle: string | null;
  /** Null if no setting of the producer improves the verdict. */
  readonly fix: ProducerFix | null;
  /** The values for the topic's weakest partition, or null if they are unknown. */
  readonly replicas: number | null;
  readonly minInSyncReplicas: number | null;
  readonly verdict: ProducerVerdict;
  /** The settings for a simulation. All but `observedSettingNames` are assumed: the library's retries, and otherwise Java's defaults. */
  readonly preset: ProducerPresetView;
};

export const observedSettingNames: readonly string[] = ['acks', 'enable.idempotence'];
