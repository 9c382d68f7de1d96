// A cluster's schema registry server: Confluent's REST API, backed by the `_schemas` topic. It runs in one process and
// must be the topic's only writer.

import type { ServerOptions } from 'node:https';
import { ClusterClient } from '../../client/cluster-client.ts';
import type { NodeEndpoint } from '../../../wire/net/node-connections.ts';
import { isContainerHostName } from '../../../runtime/admission.ts';
import type { Runtime } from '../../../runtime/runtime.ts';
import { LogBackedRegistry } from './log-backed-registry.ts';
import { createLocalSchemaHandlers } from './schema-screens.ts';
import type { SchemaHandlers } from '../schema-handlers.ts';
import { BrokerBackedAuthenticator, type BrokerBackedAuthenticatorOptions } from './http/cluster-logins.ts';
import { startHttpServer, type HttpServer } from './http/http-server.ts';
import type { RouteResponse } from './http/route.ts';
import { dispatchRequest, createRegistryRoutes, type RegistryRequest } from './http/routes.ts';

export type SchemaRegistryOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'network'>;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly host: string;
  /** The name under which the cluster is advertised. With a name for containers, the registry admits those too. */
  readonly advertisedHost?: string | undefined;
  /** The plain HTTP port. 0 selects a free port. If null, only the `secured` listener is opened. */
  readonly port: number | null;
  /** If true, the plain port refuses other accounts. */
  readonly isOwnerOnly?: boolean;
  /** The client id used to read and write the `_schemas` topic. Defaults to `schema-registry`. */
  readonly clientId?: string | undefined;
  /** The highest id of each context that was issued before a restore. The `_schemas` topic may no longer show it. */
  readonly issuedIds?: Readonly<Record<string, number>>;
  /** An additional listener with authentication, TLS or both. */
  readonly secured?: SecuredRegistryListener | null;
};

export type SecuredRegistryListener = {
  readonly port: number;
  readonly tls: ServerOptions | null;
  /** The brokers that verify credentials, or null for no authentication. */
  readonly logins: Pick<BrokerBackedAuthenticatorOptions, 'brokers' | 'tls'> | null;
};

export class SchemaRegistry {
  readonly handlers: SchemaHandlers;
  readonly #options: SchemaRegistryOptions;
  readonly #client: ClusterClient;
  readonly #logBackedRegistry: LogBackedRegistry;
  readonly #servers: HttpServer[] = [];

  constructor(options: SchemaRegistryOptions) {
    const { runtime, bootstrap, clientId = 'schema-registry' } = options;
    this.#options = options;
    this.#client = new ClusterClient({ runtime, bootstrap, clientId });
    this.#logBackedRegistry = new LogBackedRegistry(this.#client, runtime.clock, options.issuedIds);
    this.handlers = createLocalSchemaHandlers(this.#logBackedRegistry);
  }

  /** Resolves once the server is listening. Throws ClusterError if its topic cannot be created or used. */
  async start(): Promise<void> {
    await this.#logBackedRegistry.open();
    const routes = createRegistryRoutes(
      this.#logBackedRegistry.registry,
      (decide) => this.#logBackedRegistry.write(decide),
      () => this.#client.clusterId ?? '',
    );
    const { runtime, host, advertisedHost, port, isOwnerOnly, secured = null } = this.#options;
    const handleRequest = (request: RegistryRequest): Promise<RouteResponse> => dispatchRequest(routes, request);
    // Like the brokers' advertised listener, the port for containers has the cluster's logins and TLS.
    const admitsContainers = isContainerHostName(advertisedHost ?? '');
    if (port !== null) {
      const plain = { host, advertisedHost, port, isOwnerOnly, admitsContainers: admitsContainers && secured === null };
      this.#servers.push(await startHttpServer(plain, handleRequest));
    }
    if (secured === null) return;
    const logins = secured.logins && new BrokerBackedAuthenticator({ runtime, ...secured.logins });
    const requireLogin = logins && ((header: string | undefined) => logins.authenticate(header));
    this.#servers.push(
      await startHttpServer(
        { host, advertisedHost, port: secured.port, tls: secured.tls, requireLogin, admitsContainers },
        handleRequest,
      ),
    );
  }

  /** Stops the registry. A `start` call that is still waiting for the `_schemas` topic rejects. */
  async close(): Promise<void> {
    const closed = this.#logBackedRegistry.close();
    await Promise.all(this.#servers.map((server) => server.close()));
    this.#client.close();
    await closed;
  }
}
