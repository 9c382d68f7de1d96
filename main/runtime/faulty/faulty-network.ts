// Wraps a broker's network to inject faults, without root privileges or a proxy process.
//
// Only one end of a connection applies link faults, and it does so in both directions. Between two brokers, the broker
// that opened the connection applies them. Between a client and a broker, the broker does.

import { faultFreeLink, type LinkEnd } from '../../core/faults/link-conditions.ts';
import type { Clock, Connection, SocketConnectOptions, Listener, ListenOptions, Network, Random } from '../runtime.ts';
import { NetworkError } from '../runtime.ts';
import type { ClientTlsSettings, ClientTlsContext, ServerTlsSettings, TlsContext } from '../tls.ts';
import type { LinkFaults, PeerBrokerPorts } from './broker-faults.ts';
import { FaultyConnection, isRefused, type DuplexLink } from './faulty-connection.ts';
import { InterceptingConnection } from './gated-connection.ts';
import { OneWayLink } from './one-way-link.ts';
import type { MessageInterceptor } from './message-gate.ts';

/** Determines from the first bytes of an accepted connection whether another broker opened it. */
export type BrokerConnectionDetector = (firstBytes: Buffer) => boolean;

export type FaultyNetworkOptions = {
  readonly base: Network;
  readonly clock: Clock;
  readonly random: Random;
  readonly neighbours: PeerBrokerPorts;
  readonly isFromBroker: BrokerConnectionDetector;
  /**
   * Intercepts individual requests and responses on accepted connections, so that the user can hold one back and later
   * release or drop it. A network that only opens connections needs none.
   */
  readonly gate?: MessageInterceptor;
  /** The port of the controller listener, which never closes, because the node itself connects to it. */
  readonly controllerPort?: number | undefined;
};

export class FaultyNetwork implements Network {
  readonly #options: FaultyNetworkOptions;
  readonly #clients: DuplexLink;
  readonly #peers = new Map<number, DuplexLink>();
  readonly #byPort = new Map<number, DuplexLink>();
  readonly #listenerUpdates = new Set<() => void>();

  constructor(options: FaultyNetworkOptions) {
    this.#options = options;
    this.#clients = this.#newLink();
    this.setPeerPorts(options.neighbours);
  }

  /**
   * Replaces the port-to-peer mapping. Known brokers keep the state of their links, even if their ports have changed.
   */
  setPeerPorts(neighbours: PeerBrokerPorts): void {
    this.#byPort.clear();
    for (const { brokerId, ports } of neighbours) {
      const duplexLink = this.#peers.get(brokerId) ?? this.#newLink();
      this.#peers.set(brokerId, duplexLink);
      for (const port of ports) this.#byPort.set(port, duplexLink);
    }
  }

  apply(links: readonly LinkFaults[]): void {
    for (const [peer, duplexLink] of [...this.#peers, ['clients', this.#clients] as const]) {
      const link = links.find((each) => each.peer === peer);
      duplexLink.out.change(link?.out ?? faultFreeLink);
      duplexLink.in.change(link?.in ?? faultFreeLink);
    }
    for (const update of this.#listenerUpdates) update();
  }

  /**
   * `peerOf` selects the link whose faults apply to an accepted connection, or returns null for none. By default, only
   * client connections have faults here, because a broker applies them to the connections that it opens.
   */
  listen(
    options: ListenOptions,
    onConnection: (connection: Connection) => void,
    peerOf = (firstBytes: Buffer): LinkEnd | null => (this.#options.isFromBroker(firstBytes) ? null : 'clients'),
  ): Promise<Listener> {
    const { base, clock, gate, controllerPort } = this.#options;
    const selectLink = (firstBytes: Buffer): DuplexLink | null => {
      const peer = peerOf(firstBytes);
      if (peer === null) return null;
      return peer === 'clients' ? this.#clients : (this.#peers.get(peer) ?? null);
    };
    const accept = (connection: Connection): void => {
      const faulty = new FaultyConnection(clock, connection, selectLink);
      onConnection(gate === undefined ? faulty : new InterceptingConnection(faulty, gate, options.port));
    };
    return options.port === controllerPort ? base.listen(options, accept) : this.#listenUnlessRefused(options, accept);
  }

  /**
   * Closes the socket while every peer is refused, so that clients get ECONNREFUSED. If another program takes the port
   * in the meantime, the rejection ends the process, just as it would end a start.
   */
  async #listenUnlessRefused(options: ListenOptions, accept: (connection: Connection) => void): Promise<Listener> {
    const { base } = this.#options;
    let socket: Listener | null = await base.listen(options, accept);
    const current = { ...options, port: socket.port };
    let queue = Promise.resolve();
    const reconcile = async (): Promise<void> => {
      const isOpen = this.#listenerUpdates.has(update) && ![this.#clients, ...this.#peers.values()].every(isRefused);
      if (!isOpen) await socket?.close();
      socket = isOpen ? (socket ?? (await base.listen(current, accept))) : null;
    };
    const update = (): void => void (queue = queue.then(reconcile));
    this.#listenerUpdates.add(update);
    update();
    return {
      port: current.port,
      changeTls: (tls) => {
        current.tls = tls;
        socket?.changeTls?.(tls);
      },
      close: () => {
        this.#listenerUpdates.delete(update);
        return (queue = queue.then(reconcile));
      },
    };
  }

  tlsContext(tls: ServerTlsSettings): TlsContext {
    return this.#options.base.tlsContext(tls);
  }

  clientTlsContext(tls: ClientTlsSettings): ClientTlsContext {
    return this.#options.base.clientTlsContext(tls);
  }

  async connect(options: SocketConnectOptions): Promise<Connection> {
    const { base, clock } = this.#options;
    const duplexLink = this.#byPort.get(options.port);
    if (duplexLink === undefined) return base.connect(options);
    const deadlineMs = clock.monotonicMs() + options.timeoutMs;
    await this.#handshake(duplexLink, deadlineMs, options);
    const timeoutMs = Math.max(1, deadlineMs - clock.monotonicMs());
    return new FaultyConnection(clock, await base.connect({ ...options, timeoutMs }), duplexLink);
  }

  /** Simulates the TCP handshake. It needs both directions, so cutting either one prevents the connection. */
  async #handshake(
    { out, in: incoming }: DuplexLink,
    deadlineMs: number,
    { host, port, timeoutMs }: SocketConnectOptions,
  ) {
    const { clock } = this.#options;
    while (!out.isClear || !incoming.isClear) {
      if (out.isRefused || incoming.isRefused)
        throw new NetworkError('refused', `${host}:${port} refused the connection`);
      const arrivalMs = clock.monotonicMs() + OneWayLink.roundTripMs(out, incoming);
      const isConnected = await new Promise<boolean>((resolve) => {
        const timer = clock.at(Math.min(arrivalMs, deadlineMs), () => end(arrivalMs <= deadlineMs));
        const end = (isDone: boolean): void => {
          timer.cancel();
          endOut();
          endIn();
          resolve(isDone);
        };
        // Restart the simulated TCP handshake whenever the link's faults change. This has the effect of a retransmitted
        // SYN.
        const endOut = out.watch(() => end(false));
        const endIn = incoming.watch(() => end(false));
      });
      if (isConnected) return;
      if (clock.monotonicMs() >= deadlineMs) {
        throw new NetworkError('timeout', `${host}:${port} did not respond within ${timeoutMs} ms`);
      }
    }
  }

  #newLink(): DuplexLink {
    const { clock, random } = this.#options;
    return { out: new OneWayLink(clock, random), in: new OneWayLink(clock, random) };
  }
}
