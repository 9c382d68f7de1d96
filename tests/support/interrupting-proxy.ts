// A proxy in front of each broker of a plaintext test cluster, with which a test can interrupt any single request.
// Responses advertise the proxy's ports, so a client that starts at `bootstrap` never bypasses it.

import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { encodeResponse, readRequestHeader } from '../../main/wire/protocol/headers.ts';
import type { Api, Encodable } from '../../main/wire/protocol/schema.ts';
import { WireReader } from '../../main/wire/protocol/wire-reader.ts';

export type ProxiedRequest = {
  /** The API's name, such as `Produce`. */
  readonly apiName: string;
  readonly brokerId: number;
  readonly clientId: string | null;
  /** Encodes a response to this request. `api` must be the request's API. */
  respond<Q, P>(api: Api<Q, P>, build: (request: Q) => Encodable<P>): Buffer;
};

/**
 * `drop` closes the connection before the broker receives the request, and `lose-response` after it has responded. A
 * buffer from `respond` is sent to the client, and the broker does not receive the request.
 */
type Treatment = 'pass' | 'drop' | 'lose-response' | Buffer;
type Broker = { readonly id: number; readonly host: string; readonly port: number };

const apisWithAddresses = new Set(['Metadata', 'FindCoordinator', 'DescribeCluster', 'Produce']);

export class InterruptingProxy {
  /** Decides the treatment of each request. The request waits for the result, so a test can restart a broker first. */
  intercept: (request: ProxiedRequest) => Treatment | Promise<Treatment> = () => 'pass';
  readonly #listeners: { readonly broker: Broker; readonly server: Server; readonly port: number }[] = [];
  readonly #sockets = new Set<Socket>();

  static async start(brokers: readonly Broker[]): Promise<InterruptingProxy> {
    const proxy = new InterruptingProxy();
    for (const broker of brokers) {
      const server = createServer({ noDelay: true }, (client) => void proxy.#serve(client, broker));
      await once(server.listen(0, '127.0.0.1'), 'listening');
      proxy.#listeners.push({ broker, server, port: (server.address() as AddressInfo).port });
    }
    return proxy;
  }

  get bootstrap(): string {
    return this.#listeners.map(({ port }) => `127.0.0.1:${port}`).join();
  }

  close(): void {
    for (const { server } of this.#listeners) server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Relays one request at a time, as a broker handles them. Produce with acks=0 is therefore not supported. */
  async #serve(client: Socket, broker: Broker): Promise<void> {
    const upstream = connect({ host: broker.host, port: broker.port, noDelay: true });
    const close = (): void => {
      for (const socket of [client, upstream]) this.#sockets.delete(socket.destroy());
    };
    for (const socket of [client, upstream]) this.#sockets.add(socket.on('error', close).on('close', close));
    const responses = readFrames(upstream);
    for await (const frame of readFrames(client)) {
      const reader = new WireReader(frame.subarray(4));
      const { api, apiVersion, correlationId, clientId } = readRequestHeader(reader);
      const treatment = await this.intercept({
        apiName: api.name,
        brokerId: broker.id,
        clientId,
        respond(typedApi, build) {
          const body = build(typedApi.request.decode(reader, apiVersion));
          return Buffer.concat(encodeResponse(typedApi, apiVersion, correlationId, body).chunks);
        },
      });
      if (treatment === 'drop') break;
      if (typeof treatment !== 'string') {
        client.write(treatment);
        continue;
      }
      upstream.write(frame);
      const response = await responses.next();
      if (response.done === true || treatment === 'lose-response') break;
      if (apisWithAddresses.has(api.name)) this.#replacePorts(response.value);
      client.write(response.value);
    }
    close();
  }

  /** In every version of these responses, a broker's port directly follows its host name. */
  #replacePorts(response: Buffer): void {
    for (const { broker, port } of this.#listeners) {
      const address = Buffer.concat([Buffer.from(broker.host), Buffer.alloc(4)]);
      address.writeInt32BE(broker.port, broker.host.length);
      for (let at = response.indexOf(address); at >= 0; at = response.indexOf(address, at + 1))
        response.writeInt32BE(port, at + broker.host.length);
    }
  }
}

/** Yields each frame with its length prefix, until the connection ends. */
async function* readFrames(socket: Socket): AsyncGenerator<Buffer, void> {
  let pending = Buffer.alloc(0);
  try {
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      pending = Buffer.concat([pending, chunk]);
      while (pending.length >= 4 && pending.length >= 4 + pending.readInt32BE(0)) {
        const frame = pending.subarray(0, 4 + pending.readInt32BE(0));
        pending = pending.subarray(frame.length);
        yield frame;
      }
    }
  } catch (error) {
    // A reset connection is an ordinary end here, because tests kill both brokers and clients.
    if (!socket.destroyed) throw error;
  }
}
