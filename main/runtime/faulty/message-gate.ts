// Applies `hold` faults across all connections that a broker has accepted. Each fault intercepts one message, and holds
// it until the fault is removed or the message is dropped.

import type { MessagePart, SocketPattern } from '../../core/faults/faults.ts';
import { matchesFaultPeer, type LinkEnd } from '../../core/faults/link-conditions.ts';
import type { BrokerMessageHoldFault } from './broker-faults.ts';
import type { RequestHeaderFields } from './frame-boundaries.ts';

export type InterceptedMessage = {
  readonly holdId: string;
  readonly from: LinkEnd;
  /** The request's header. If a response was intercepted, this is the header of the request that it responds to. */
  readonly request: RequestHeaderFields;
  readonly message: MessagePart;
  /** The part of the frame received so far, without its length prefix. */
  readonly frame: Buffer;
  readonly frameBytes: number;
};

export type MessageInterceptorOptions = {
  /**
   * Identifies the sender of a request: a broker id, `'clients'` for an ordinary client, or null for one of Highwater's
   * management clients. A `hold` fault matches a management client only if the fault specifies that client's id.
   */
  readonly senderOf: (clientId: string | null) => LinkEnd | null;
  readonly onIntercepted: (message: InterceptedMessage) => void;
  /**
   * Called when the peer closes a connection that has a held message. `holdId` identifies the fault that is holding the
   * message.
   */
  readonly onSenderClosed: (holdId: string) => void;
};

export type SocketPorts = Required<SocketPattern>;

const matchesSocket = ({ serverPort, clientPort }: SocketPattern, socket: SocketPorts): boolean =>
  serverPort === socket.serverPort && (clientPort ?? socket.clientPort) === socket.clientPort;

/** Releases or drops a message that a connection is holding. */
export type HeldMessageControls = { release(): void; drop(): void };

export class MessageInterceptor {
  readonly #options: MessageInterceptorOptions;
  #holdFaults: readonly BrokerMessageHoldFault[] = [];
  readonly #holders = new Map<string, HeldMessageControls>();
  #isWaiting = false;

  constructor(options: MessageInterceptorOptions) {
    this.#options = options;
  }

  /** True if at least one `hold` fault has not intercepted a message yet. */
  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  /** Replaces the set of active `hold` faults, and releases the messages that the removed faults had intercepted. */
  apply(wanted: readonly BrokerMessageHoldFault[]): void {
    const released = [...this.#holders].filter(([id]) => !wanted.some(({ holdId }) => holdId === id));
    for (const [id] of released) this.#holders.delete(id);
    this.#change(wanted);
    for (const [, holder] of released) holder.release();
  }

  /** Drops the message that the given `hold` fault has intercepted, and breaks that message's connection. */
  drop(holdId: string): void {
    const holder = this.#holders.get(holdId);
    if (holder === undefined) return;
    this.#holders.delete(holdId);
    this.#change(this.#holdFaults.filter((each) => each.holdId !== holdId));
    holder.drop();
  }

  /**
   * Whether an active fault would intercept the message. `message` selects either the request itself or its response.
   */
  shouldIntercept(request: RequestHeaderFields, message: MessagePart, socket: SocketPorts): boolean {
    return this.#holdFor(request, message, socket) !== null;
  }

  /**
   * Intercepts the message if it matches a fault that has not intercepted one yet. Returns that fault's id, or null if
   * none matches.
   */
  intercept(
    request: RequestHeaderFields,
    message: MessagePart,
    socket: SocketPorts,
    {
      frame,
      frameBytes,
      holder,
    }: Pick<InterceptedMessage, 'frame' | 'frameBytes'> & { readonly holder: HeldMessageControls },
  ): string | null {
    const hold = this.#holdFor(request, message, socket);
    if (hold === null) return null;
    const { holdId } = hold;
    this.#holders.set(holdId, holder);
    this.#change(this.#holdFaults);
    const from = this.#options.senderOf(request.clientId) ?? 'clients';
    this.#options.onIntercepted({ holdId, from, request, message, frame, frameBytes });
    return holdId;
  }

  notifySenderClosed(holdId: string): void {
    this.#options.onSenderClosed(holdId);
  }

  #holdFor(request: RequestHeaderFields, message: MessagePart, socket: SocketPorts): BrokerMessageHoldFault | null {
    if (!this.#isWaiting) return null;
    const { apiKey, clientId } = request;
    const from = this.#options.senderOf(clientId);
    // Apache Kafka numbers a broker's fetcher threads, and one hold must fit both engines.
    const names = [clientId, clientId?.replace(/^(broker-\d+-fetcher)-\d+$/, '$1')];
    const found = this.#holdFaults.find(
      (each) =>
        each.apiKey === apiKey &&
        each.message === message &&
        (each.clientId === null ? from !== null : names.includes(each.clientId)) &&
        (from === null || matchesFaultPeer(each.peer, from)) &&
        (each.sockets?.some((pattern) => matchesSocket(pattern, socket)) ?? true) &&
        !this.#holders.has(each.holdId),
    );
    return found ?? null;
  }

  #change(wanted: readonly BrokerMessageHoldFault[]): void {
    this.#holdFaults = wanted;
    this.#isWaiting = wanted.some(({ holdId }) => !this.#holders.has(holdId));
  }
}
