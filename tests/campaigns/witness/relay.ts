// A TCP relay that delays or holds bytes. It shares no code with Highwater's own network faults.

import { connect, createServer, type Server, type Socket } from 'node:net';
import { pipeline } from 'node:stream';

type Direction = 'requests' | 'responses';

const clientIdAt = 14;

/** Passes each connection on to the port that belongs to the client id of its first request. */
export function dispatchByClientId(port: number, portOf: (clientId: string) => number): Server {
  return createServer({ noDelay: true }, (client) => {
    client.on('error', () => client.destroy());
    client.once('data', (request: Buffer) => {
      const clientId = request.toString('utf8', clientIdAt, clientIdAt + request.readInt16BE(clientIdAt - 2));
      const target = connect({ port: portOf(clientId), host: '127.0.0.1', noDelay: true });
      target.write(request);
      pipeline(client, target, client, () => target.destroy());
    });
  }).listen(port, '127.0.0.1');
}

export class Relay {
  delayMs = 0;
  readonly #server: Server;
  readonly #sources = new Map<Socket, Direction>();
  #held: readonly Direction[] = [];

  constructor(port: number, targetPort: number) {
    this.#server = createServer({ noDelay: true }, (client) => {
      const target = connect({ port: targetPort, host: '127.0.0.1', noDelay: true });
      this.#forward(client, target, 'requests');
      this.#forward(target, client, 'responses');
    }).listen(port, '127.0.0.1');
  }

  /** Holds the bytes that travel in these directions, and releases all others. */
  hold(...directions: Direction[]): void {
    this.#held = directions;
    for (const [source, direction] of this.#sources) {
      if (directions.includes(direction)) source.pause();
      else source.resume();
    }
  }

  close(): void {
    this.#server.close();
    for (const source of this.#sources.keys()) source.destroy();
  }

  #forward(source: Socket, target: Socket, direction: Direction): void {
    const deliver = (action: () => void) => (this.delayMs === 0 ? action() : setTimeout(action, this.delayMs));
    this.#sources.set(source, direction);
    source.on('data', (bytes: Buffer) => deliver(() => target.write(bytes)));
    // Every error is followed by a close, which is passed on.
    source.on('error', () => undefined);
    source.on('close', () => {
      this.#sources.delete(source);
      deliver(() => target.end());
    });
    // A TCP handshake needs both directions.
    if (this.#held.length > 0) source.pause();
  }
}
