// Cumulative counters per broker and per topic, named after Kafka's BrokerTopicMetrics. The code that reads the
// counters computes the rates.

/**
 * The traffic counters of one topic. As in Kafka, the produce and fetch request counters count each partition of a
 * request separately.
 */
export type TopicCounters = {
  bytesIn: number;
  messagesIn: number;
  bytesOut: number;
  /** Bytes rejected with MESSAGE_TOO_LARGE. */
  bytesRejected: number;
  produceRequests: number;
  /**
   * The number of failed produce requests, excluding errors that Kafka does not count, such as a wrong leader or an
   * oversized batch.
   */
  failedProduceRequests: number;
  fetchRequests: number;
  failedFetchRequests: number;
};

export type ReplicationCounters = {
  bytesIn: number;
  messagesIn: number;
  bytesOut: number;
  replicationBytesIn: number;
  replicationBytesOut: number;
};

/** The outcomes of proposed ISR changes. */
export type IsrCounters = { expands: number; shrinks: number; failedUpdates: number };

export function newTopicCounters(): TopicCounters {
  return {
    bytesIn: 0,
    messagesIn: 0,
    bytesOut: 0,
    bytesRejected: 0,
    produceRequests: 0,
    failedProduceRequests: 0,
    fetchRequests: 0,
    failedFetchRequests: 0,
  };
}

export function addTopicCounters(sum: TopicCounters, one: TopicCounters): void {
  sum.bytesIn += one.bytesIn;
  sum.messagesIn += one.messagesIn;
  sum.bytesOut += one.bytesOut;
  sum.bytesRejected += one.bytesRejected;
  sum.produceRequests += one.produceRequests;
  sum.failedProduceRequests += one.failedProduceRequests;
  sum.fetchRequests += one.fetchRequests;
  sum.failedFetchRequests += one.failedFetchRequests;
}
