// Returns a client that calls a cluster's API within this process. Its requests are validated in the same way as those
// from the UI.

import { errorResponseToClusterError } from '../../main/cluster/cluster-error.ts';
import { ContractClient } from '../../main/contract/client.ts';
import type { Bridge } from '../../main/contract/contract.ts';
import { openSession, singleClusterAppApi, type EngineApi } from '../../main/contract/host.ts';

export function connectInProcess(api: EngineApi): Bridge {
  const client = new ContractClient((message) => session.receive(message), errorResponseToClusterError);
  const session = openSession(singleClusterAppApi(api), (message) => client.receive(message));
  return client;
}
