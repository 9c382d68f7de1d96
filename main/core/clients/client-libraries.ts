// Describes the behavior of client libraries, by the name that they report in ApiVersions.

// The brokers test these for every batch, and a literal inside a function would be allocated on each call.
const stampingLibraries = /^(apache-kafka-java|kgo)$|rdkafka|confluent-kafka/;
const copyingClientIds = /-StreamThread-|connector-producer-/;

/**
 * Whether a producer stamps each record when the application sends it, and keeps that timestamp in every retry. KafkaJS
 * and Sarama stamp each attempt again, and Kafka Streams copies the timestamps of its input.
 */
export const keepsTimestamps = (software: string | undefined, clientId: string): boolean =>
  stampingLibraries.test(software ?? '') && !copiesInputTimestamps(clientId);

/** Whether a client id belongs to Kafka Streams or a Connect source, whose records can have the timestamps of their input. */
const copiesInputTimestamps = (clientId: string): boolean => copyingClientIds.test(clientId);

/**
 * Returns the shortest time after which a send can expire inside a producer. Java's delivery timeout is at least the
 * timeout in its requests. The other libraries have an unrelated setting, which is assumed to be at least two seconds.
 */
export const findExpiryMsMin = (software: string | undefined, requestTimeoutMs: number): number =>
  software === 'apache-kafka-java' && requestTimeoutMs < Infinity ? requestTimeoutMs : Math.min(requestTimeoutMs, 2000);

/** Whether a producer keeps trying for a minute by default. That is Java's `max.block.ms`, and the other limits are longer. */
export const isPatientByDefault = (software: string | undefined): boolean => stampingLibraries.test(software ?? '');

/** Whether a producer splits a batch that was too large, and sends its records again. */
export const splitsLargeBatches = (software: string | undefined): boolean => software === 'apache-kafka-java';

/** Whether a producer closes the connection when it gives up on a request. Java and KafkaJS can keep it open. */
export const disconnectsOnTimeout = (software: string | undefined): boolean =>
  /rdkafka|confluent-kafka/.test(software ?? '');

/** Whether a producer closes a connection whose request has timed out. An open connection then shows that it waits. */
export const closesTimedOutConnections = (software: string | undefined): boolean =>
  software === 'apache-kafka-java' || disconnectsOnTimeout(software);

/** Whether a record is known to keep its partition in a retry. KafkaJS chooses one for each attempt. */
export const retriesInSamePartition = (software: string | undefined): boolean =>
  /^(apache-kafka-java|kgo|sarama)$|rdkafka|confluent-kafka/.test(software ?? '');

/** Whether a library uses this client id if the application sets none, so that unrelated programs share it. */
export const isDefaultClientId = (clientId: string): boolean =>
  /^(|rdkafka|kafkajs|kgo|sarama|console-producer|(kafka-python-|aiokafka-)?producer-\d+)$/.test(clientId);

/** Whether a library may report its name only on its first connection, because it requests the API versions once. */
export const namesOnlyFirstConnection = (software: string): boolean =>
  /^(platformatic-kafka|kafka-python)$/.test(software);
