// Returns a client that calls a cluster's API within this process. Its requests are validated in the same way as those
// from the UI.

import { errorResponseToClusterError } from '../../main/cluster/cluster-error.ts';
import { EngineApiClient } from '../../main/contract/client.ts';
import type { EngineTransport } from '../../main/contract/contract.ts';
import { openSession, wrapClusterAsAppApi, type ClusterApi } from '../../main/contract/host.ts';

export function connectInProcess(api: ClusterApi): EngineTransport {
  const client = new EngineApiClient((message) => session.receive(message), errorResponseToClusterError);
  const session = openSession(wrapClusterAsAppApi(api), (message) => client.receive(message));
  return client;
}
