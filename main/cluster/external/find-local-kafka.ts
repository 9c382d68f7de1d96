// Looks for Kafka clusters on this machine's loopback address. It sends only ApiVersions and Metadata requests.

import type { FoundCluster } from '../../contract/connection-views.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { NodeConnections } from '../../wire/net/node-connections.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import { isLoopback } from './advertised.ts';

const host = '127.0.0.1';
const timeoutMs = 2000;

/** Returns one entry per cluster. A port that needs TLS or a login looks like another kind of server. */
export async function findLocalKafka(runtime: Runtime, ports: readonly number[]): Promise<FoundCluster[]> {
  const connections = new NodeConnections({
    ...runtime,
    clientId: 'highwater',
    negotiate: true,
    connectTimeoutMs: timeoutMs,
    requestTimeoutMs: timeoutMs,
    endpointOf: (port) => ({ host, port }),
  });
  const responses = await Promise.allSettled(
    ports.map((port) => connections.send(port, metadataApi, { topics: [], allowAutoTopicCreation: false })),
  );
  connections.closeAll();
  const found = responses.flatMap((response, index) => {
    if (response.status === 'rejected') return [];
    const { clusterId, brokers } = response.value;
    return [{ port: ports[index], clusterId, brokers }];
  });
  return found
    .toSorted((left, right) => rateListener(right) - rateListener(left))
    .filter(
      ({ clusterId }, index, all) => !clusterId || all.findIndex((each) => each.clusterId === clusterId) === index,
    )
    .map(({ port, clusterId, brokers }) => ({ bootstrap: `${host}:${port}`, clusterId, brokerCount: brokers.length }));
}

type Listener = {
  readonly port: number | undefined;
  readonly brokers: readonly { readonly host: string; readonly port: number }[];
};

/**
 * Rates how likely a listener's advertised addresses are to work from this machine. A container often publishes its
 * internal listener too, which advertises a name such as `kafka`, or a port that Docker maps to another number.
 */
function rateListener({ port, brokers }: Listener): number {
  const local = brokers.filter((broker) => isLoopback(broker.host));
  if (local.length === 0) return 0;
  return local.some((broker) => broker.port === port) ? 2 : 1;
}
