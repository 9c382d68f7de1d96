// Serves the `health.*` endpoints of a local or external cluster.

import type { HealthOutputs } from '../../contract/endpoints/health.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { readCluster } from '../../cluster/shape/read-shape.ts';
import type { Clock } from '../../runtime/runtime.ts';

export class HealthHandlers {
  readonly #clock: Clock;
  readonly #connect: () => ClusterClient;
  readonly #clients = new Set<ClusterClient>();

  /** Each request gets its own client from `connect`, so that its large responses do not delay other screens. */
  constructor(clock: Clock, connect: () => ClusterClient) {
    this.#clock = clock;
    this.#connect = connect;
  }

  handlers(): Pick<EndpointHandlers, keyof HealthOutputs> {
    return {
      'health.shape': () => this.#withClient(async (client) => (await readCluster(client, this.#clock)).shape),
    };
  }

  close(): void {
    for (const client of this.#clients) client.close();
  }

  async #withClient<Result>(use: (client: ClusterClient) => Promise<Result>): Promise<Result> {
    const client = this.#connect();
    this.#clients.add(client);
    try {
      return await use(client);
    } finally {
      this.#clients.delete(client);
      client.close();
    }
  }
}
