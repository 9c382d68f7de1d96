// The way through a WebSocket: requests with ids and a deadline, channels that survive a reconnect, and a
// back-off with jitter. It carries messages; what they mean is `snapshot-sync.ts`'s business.

import { ContractClient } from '../../main/contract/client.ts';
import {
  clientMessageBytesMax,
  type Bridge,
  type ClientMessage,
  type Endpoint,
  type HostMessage,
  type InputOf,
  type OutputOf,
} from '../../main/contract/contract.ts';
import { type Connection, type EngineLink, RequestRefused } from './engine-link.ts';

const requestTimeoutMs = 30_000;
const pendingRequestsMax = 64;
const backOffFirstMs = 250;
const backOffMaxMs = 5_000;
/** Close codes by which a host says "not you": policy violation, and ours for a bad token. */
const rejectionCodes = new Set([1008, 4401, 4403]);

type Socket = Pick<WebSocket, 'send' | 'close' | 'addEventListener'>;

/** The browser's own things, injected so that the back-off can be tested without waiting. */
export type WebSocketSurroundings = {
  connect(): Socket;
  nowMs(): number;
  random(): number;
  after(delayMs: number, run: () => void): () => void;
  /** Whether the host serves files: then a refused WebSocket means that it does not want us. */
  isHostUp(): Promise<boolean>;
};

export function createWebSocketLink(around: WebSocketSurroundings): EngineLink & { close(): void } {
  const link = new WebSocketLink(around);
  link.open();
  return {
    bridge: {
      request: (endpoint, input, workspace) => link.request(endpoint, input, workspace),
      subscribe: link.client.subscribe,
    } satisfies Bridge,
    watch: (receive) => link.watch(receive),
    retry: () => link.retry(),
    close: () => link.close(),
  };
}

class WebSocketLink {
  readonly #around: WebSocketSurroundings;
  readonly client = new ContractClient(
    (message) => this.#send(message),
    (refusal) => new RequestRefused(refusal),
  );
  readonly #watchers = new Set<(connection: Connection) => void>();
  #socket: Socket | null = null;
  #connection: Connection = { phase: 'connecting' };
  #pendingCount = 0;
  #attempt = 0;
  #lostAtMs = 0;
  /** When the last attempt began, as far as we know. */
  #wasHostUp = false;
  #cancelRetry: (() => void) | null = null;
  #closed = false;

  constructor(around: WebSocketSurroundings) {
    this.#around = around;
  }

  open(): void {
    this.#cancelRetry?.();
    this.#cancelRetry = null;
    const socket = this.#around.connect();
    this.#socket = socket;
    let opened = false;
    socket.addEventListener('open', () => {
      if (this.#socket !== socket) return;
      opened = true;
      this.#attempt = 0;
      this.#wasHostUp = false;
      // Subscribe before the watchers request their snapshots, or they would miss the changes in between.
      this.#connection = { phase: 'connected' };
      this.client.resubscribe();
      this.#become(this.#connection);
    });
    socket.addEventListener('message', (event) => {
      if (this.#socket === socket) this.client.receive(JSON.parse(String((event as MessageEvent).data)) as HostMessage);
    });
    socket.addEventListener('close', (event) => {
      if (this.#socket === socket) this.#lost(opened, event as CloseEvent);
    });
  }

  close(): void {
    this.#closed = true;
    this.#cancelRetry?.();
    this.#socket?.close();
  }

  retry(): void {
    if (this.#connection.phase === 'reconnecting') this.open();
  }

  watch(receive: (connection: Connection) => void): () => void {
    this.#watchers.add(receive);
    receive(this.#connection);
    return () => this.#watchers.delete(receive);
  }

  request<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>, workspace?: string): Promise<OutputOf<Name>> {
    if (this.#connection.phase !== 'connected') {
      return Promise.reject(
        refused(
          'DISCONNECTED',
          'The engine is not reachable right now.',
          'Wait until the page has reconnected, then try again.',
        ),
      );
    }
    if (this.#pendingCount >= pendingRequestsMax) {
      return Promise.reject(
        refused('BUSY', `${pendingRequestsMax} requests are already waiting for the engine.`, 'Try again in a moment.'),
      );
    }
    this.#pendingCount += 1;
    return new Promise<OutputOf<Name>>((resolve, reject) => {
      const cancelTimeout = this.#around.after(requestTimeoutMs, () => {
        reject(
          refused(
            'TIMED_OUT',
            `The engine did not answer ${endpoint} within ${requestTimeoutMs / 1000} s.`,
            'The action can still succeed. Check the events.',
          ),
        );
      });
      void this.client.request(endpoint, input, workspace).finally(cancelTimeout).then(resolve, reject);
    }).finally(() => (this.#pendingCount -= 1));
  }

  #lost(opened: boolean, event: CloseEvent): void {
    this.#socket = null;
    this.client.rejectPending(
      refused(
        'DISCONNECTED',
        'The connection to the engine was lost before it answered.',
        'The action may have succeeded. Check before you repeat it.',
      ),
    );
    if (this.#closed) return;
    if (rejectionCodes.has(event.code)) {
      this.#become({ phase: 'rejected', reason: event.reason });
      return;
    }
    if (opened || this.#attempt === 0) this.#lostAtMs = this.#around.nowMs();
    this.#attempt += 1;
    const ceiling = Math.min(backOffMaxMs, backOffFirstMs * 2 ** (this.#attempt - 1));
    const delayMs = Math.round(ceiling * (0.75 + 0.25 * this.#around.random()));
    this.#become({
      phase: 'reconnecting',
      attempt: this.#attempt,
      retryAtMs: this.#around.nowMs() + delayMs,
      lostAtMs: this.#lostAtMs,
    });
    this.#cancelRetry = this.#around.after(delayMs, () => this.open());
    if (!opened) void this.#askWhetherRejected();
  }

  /**
   * A browser does not tell a page that its WebSocket was answered 403; a host that is up but won't have us did so. One
   * that is up only now may have come back since we tried: it is asked once more, at once.
   */
  async #askWhetherRejected(): Promise<void> {
    const attempt = this.#attempt;
    const isUp = await this.#around.isHostUp();
    if (this.#connection.phase !== 'reconnecting' || this.#attempt !== attempt || this.#socket !== null) return;
    const wasUp = this.#wasHostUp;
    this.#wasHostUp = isUp;
    if (!isUp) return;
    if (!wasUp) return this.open();
    this.#cancelRetry?.();
    this.#become({ phase: 'rejected', reason: '' });
  }

  #send(message: ClientMessage): void {
    const text = JSON.stringify(message);
    if (text.length > clientMessageBytesMax) {
      throw refused(
        'TOO_LARGE',
        `This takes ${Math.ceil(text.length / 2 ** 20)} MB; the page can send ${clientMessageBytesMax / 2 ** 20} MB.`,
        'Use a Kafka client for records as large as this.',
      );
    }
    if (this.#connection.phase === 'connected') this.#socket?.send(text);
  }

  #become(connection: Connection): void {
    this.#connection = connection;
    for (const receive of this.#watchers) receive(connection);
  }
}

function refused(code: string, message: string, advice: string): RequestRefused {
  return new RequestRefused({ code, message, advice });
}
