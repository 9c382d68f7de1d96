// The options with which a ClusterClient waits for brokers, and chooses among them, as Kafka's Java clients do.

import type { ClusterClientOptions } from './cluster-client.ts';

/** The default of socket.connection.setup.timeout.ms. */
const connectionSetupTimeoutMs = 10_000;
/** The limit that Java's consumer has in place of max.in.flight.requests.per.connection. */
const consumerInFlightMax = 100;

/**
 * Every request gets the same timeout. A shorter one for Metadata would expire behind writes that are waiting for
 * replication, and close their connection, so that the producer would retry records that the leader already has.
 */
export function javaClientOptions(requestTimeoutMs: number, inFlightMax = consumerInFlightMax) {
  return {
    requestTimeoutMs,
    anyNodeTimeoutMs: requestTimeoutMs,
    // This limit also covers the ApiVersions request, which must not outlast a shortened request timeout.
    connectTimeoutMs: Math.min(connectionSetupTimeoutMs, requestTimeoutMs),
    leastLoaded: { inFlightMax },
  } satisfies Partial<ClusterClientOptions>;
}
