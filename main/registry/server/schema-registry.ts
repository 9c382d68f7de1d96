// A schema registry for a cluster: Confluent's REST API over the topic `_schemas`. One process, the only writer of its topic.

import type { ServerOptions } from 'node:https';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { LoggedRegistry } from './logged-registry.ts';
import { schemaHandlers } from './schema-screens.ts';
import type { SchemaHandlers } from '../schema-handlers.ts';
import { ClusterLogins, type ClusterLoginsOptions } from './http/cluster-logins.ts';
import { serveHttp, type HttpServer } from './http/http-server.ts';
import type { Answer } from './http/route.ts';
import { answerTo, registryRoutes, type RegistryRequest } from './http/routes.ts';

export type SchemaRegistryOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'network'>;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly host: string;
  /** 0 picks a free one; null: everybody comes to the secured address. */
  readonly port: number | null;
  /** A second address, for clients that log in, come over TLS, or both. */
  readonly secured?: SecuredAddress | null;
};

export type SecuredAddress = {
  readonly port: number;
  readonly tls: ServerOptions | null;
  /** Brokers that know who may log in; null: nobody has to. */
  readonly logins: Pick<ClusterLoginsOptions, 'brokers' | 'tls'> | null;
};

export class SchemaRegistry {
  /** What screens ask. */
  readonly handlers: SchemaHandlers;
  readonly #options: SchemaRegistryOptions;
  readonly #client: ClusterClient;
  readonly #logged: LoggedRegistry;
  readonly #servers: HttpServer[] = [];

  constructor(options: SchemaRegistryOptions) {
    const { runtime, bootstrap } = options;
    this.#options = options;
    this.#client = new ClusterClient({ runtime, bootstrap, clientId: 'schema-registry' });
    this.#logged = new LoggedRegistry(this.#client, runtime.clock);
    this.handlers = schemaHandlers(this.#logged);
  }

  /** Resolves when it answers. Throws ClusterError when the cluster can't hold its topic. */
  async start(): Promise<void> {
    await this.#logged.open();
    const routes = registryRoutes(
      this.#logged.registry,
      (decide) => this.#logged.write(decide),
      () => this.#client.clusterId ?? '',
    );
    const { runtime, host, port, secured = null } = this.#options;
    const answer = (request: RegistryRequest): Promise<Answer> => answerTo(routes, request);
    if (port !== null) this.#servers.push(await serveHttp({ host, port }, answer));
    if (secured === null) return;
    const logins = secured.logins && new ClusterLogins({ runtime, ...secured.logins });
    const requireLogin = logins && ((header: string | undefined) => logins.require(header));
    this.#servers.push(await serveHttp({ host, port: secured.port, tls: secured.tls, requireLogin }, answer));
  }

  /** Also while it starts, which then ends with an error. */
  async close(): Promise<void> {
    const closed = this.#logged.close();
    await Promise.all(this.#servers.map((server) => server.close()));
    this.#client.close();
    await closed;
  }
}
