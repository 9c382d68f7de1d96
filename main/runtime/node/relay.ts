// Relays the admitted connections of a port to a port on 127.0.0.1, which is chosen for each connection.

import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import type { AdmissionRule } from '../admission.ts';
import { checkAdmission, type ProjectRule } from './connection-gate.ts';
import { systemErrorCode } from './disk-errors.ts';
import { isHeldOnAllAddresses, requireNoPortConflict } from './shared-ports.ts';

export type RelayOptions = {
  readonly host: string;
  readonly port: number;
  /** Returns the rules that must all admit a connection before any of its bytes are read. */
  readonly listRules: () => readonly (AdmissionRule | ProjectRule)[];
  /** Resolves with the ports to try, in order. An empty list or a rejection closes the connection. */
  readonly choosePorts: (peerAddress: string) => Promise<readonly number[]>;
};

const connectionsMax = 1024;
const bindIntervalMs = 100;

export class Relay {
  readonly #options: RelayOptions;
  readonly #server = createServer({ pauseOnConnect: true, noDelay: true, allowHalfOpen: true });
  readonly #sockets = new Set<Socket>();
  #bindTimer: NodeJS.Timeout | undefined;
  #isClosed = false;
  #isTaken = false;

  constructor(options: RelayOptions) {
    this.#options = options;
    this.#server.maxConnections = connectionsMax;
    // `#bind` handles the errors of binding. A later error concerns only one incoming connection.
    this.#server.on('error', () => undefined);
    this.#server.on('connection', (socket) => void this.#relay(socket).catch(() => socket.destroy()));
  }

  /**
   * Rejects if the port cannot be used. An address that this machine does not have yet is bound once it appears, because
   * Podman creates a bridge only together with its first container.
   */
  async open(): Promise<void> {
    await requireNoPortConflict(this.#options.host, this.#options.port);
    await this.#bind().catch(async (error: unknown) => {
      if (systemErrorCode(error) !== 'EADDRNOTAVAIL') throw error;
      // Such a program would receive the connections to the new address.
      if (await isHeldOnAllAddresses(this.#options.port)) throw new Error('another program listens on it');
      this.#bindLater();
    });
  }

  /** A port is `taken` if another program had it when the address appeared. */
  get state(): 'open' | 'waiting' | 'taken' {
    if (this.#server.listening) return 'open';
    return this.#isTaken ? 'taken' : 'waiting';
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#bindTimer);
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #bind(): Promise<void> {
    const { host, port } = this.#options;
    await once(this.#server.listen({ host, port, exclusive: true }), 'listening');
    if (this.#isClosed) this.#server.close();
  }

  #bindLater(): void {
    if (this.#isClosed) return;
    const retry = (error: unknown): void => {
      this.#isTaken = systemErrorCode(error) !== 'EADDRNOTAVAIL';
      this.#bindLater();
    };
    this.#bindTimer = setTimeout(() => void this.#bind().catch(retry), bindIntervalMs).unref();
  }

  #track(socket: Socket): Socket {
    this.#sockets.add(socket);
    // An error is followed by `close`, which ends the other side too.
    return socket.on('error', () => undefined).on('close', () => this.#sockets.delete(socket));
  }

  async #relay(client: Socket): Promise<void> {
    this.#track(client);
    const { listRules, choosePorts } = this.#options;
    if ((await checkAdmission(listRules(), client)) !== null) return void client.destroy();
    for (const port of await choosePorts(client.remoteAddress ?? '')) {
      if (client.destroyed) return;
      const server = this.#track(connect({ host: '127.0.0.1', port, noDelay: true, allowHalfOpen: true }));
      const isConnected = await once(server, 'connect').then(
        () => true,
        () => false,
      );
      if (!isConnected) continue;
      if (client.destroyed) return void server.destroy();
      client.on('close', () => server.destroySoon()).pipe(server);
      server.on('close', () => client.destroySoon()).pipe(client);
      return;
    }
    client.destroy();
  }
}
