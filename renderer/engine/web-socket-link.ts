// Connects the UI to the app's backend over a WebSocket. Requests time out, subscriptions survive a reconnect, and
// reconnect attempts use back-off with jitter.

import { EngineApiClient } from '../../main/contract/client.ts';
import {
  messageToEngineBytesMax,
  type EngineTransport,
  type MessageToEngine,
  type Endpoint,
  type MessageFromEngine,
  type InputOf,
  type OutputOf,
} from '../../main/contract/contract.ts';
import { type ConnectionState, type EngineLink, RequestRefused } from './engine-link.ts';

const requestTimeoutMs = 30_000;
/** These requests wait for a cluster to start, which may first have to download Apache Kafka or copy its data. */
const clusterStartEndpoints: ReadonlySet<Endpoint> = new Set([
  'drill.run',
  'incident.start',
  'labs.runKeys',
  'checkpoints.save',
  'project.apply',
  'checkpoints.restore',
  'cluster.clean',
  'broker.grow',
  // These wait for a service to stop, or for its image.
  'serviceDrill.start',
  'services.start',
  'services.stop',
  'services.restart',
  'workspaces.stop',
]);
const clusterStartTimeoutMs = 900_000;
const pendingRequestsMax = 64;
const backOffFirstMs = 250;
const backOffMaxMs = 5_000;
/**
 * WebSocket close codes that count as a rejection of this page: 1008 (policy violation), and the application-defined
 * codes 4401 and 4403.
 */
const rejectionCodes = new Set([1008, 4401, 4403]);

type Socket = Pick<WebSocket, 'send' | 'close' | 'addEventListener'>;

/** Browser APIs, injected so that the back-off can be tested without waiting. */
export type WebSocketEnvironment = {
  connect(): Socket;
  nowMs(): number;
  random(): number;
  after(delayMs: number, run: () => void): () => void;
  /**
   * Resolves to whether an HTTP request to the host succeeds. The link uses this to distinguish a host that is down
   * from one that refuses the page's WebSocket.
   */
  isHostUp(): Promise<boolean>;
};

type BrowserLink = EngineLink & {
  /** Reports whether the page's tab is in the foreground, which the server cannot see. It is visible at first. */
  setVisible(isVisible: boolean): void;
  close(): void;
};

export function createWebSocketLink(environment: WebSocketEnvironment): BrowserLink {
  const link = new WebSocketLink(environment);
  link.open();
  return {
    bridge: {
      request: (endpoint, input, workspace) => link.request(endpoint, input, workspace),
      subscribe: link.client.subscribe,
    } satisfies EngineTransport,
    watch: (receive) => link.watch(receive),
    retry: () => link.retry(),
    setVisible: (isVisible) => link.setVisible(isVisible),
    close: () => link.close(),
  };
}

class WebSocketLink {
  readonly #environment: WebSocketEnvironment;
  readonly client = new EngineApiClient(
    (message) => this.#send(message),
    (refusal) => new RequestRefused(refusal),
    { isPaced: true },
  );
  readonly #watchers = new Set<(connection: ConnectionState) => void>();
  #socket: Socket | null = null;
  #connection: ConnectionState = { phase: 'connecting' };
  #pendingCount = 0;
  #attempt = 0;
  #lostAtMs = 0;
  /** Whether the host responded to the previous HTTP check. It is reset when a WebSocket connection succeeds. */
  #wasHostUp = false;
  #cancelRetry: (() => void) | null = null;
  #isVisible = true;
  #closed = false;

  constructor(environment: WebSocketEnvironment) {
    this.#environment = environment;
  }

  open(): void {
    this.#cancelRetry?.();
    this.#cancelRetry = null;
    const socket = this.#environment.connect();
    this.#socket = socket;
    let opened = false;
    socket.addEventListener('open', () => {
      if (this.#socket !== socket) return;
      opened = true;
      this.#attempt = 0;
      this.#wasHostUp = false;
      // Resubscribe before notifying the connection watchers. The watchers request snapshots, and a subscription made
      // after a snapshot would miss the changes in between.
      this.#connection = { phase: 'connected' };
      if (!this.#isVisible) this.setVisible(false);
      this.client.resubscribe();
      this.#setConnection(this.#connection);
    });
    socket.addEventListener('message', (event) => {
      if (this.#socket === socket)
        this.client.receive(JSON.parse(String((event as MessageEvent).data)) as MessageFromEngine);
    });
    socket.addEventListener('close', (event) => {
      if (this.#socket === socket) this.#handleClose(opened, event as CloseEvent);
    });
  }

  close(): void {
    this.#closed = true;
    this.#cancelRetry?.();
    this.#socket?.close();
  }

  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (this.#connection.phase === 'connected') this.#socket?.send(JSON.stringify({ type: 'visibility', isVisible }));
  }

  retry(): void {
    if (this.#connection.phase === 'reconnecting') this.open();
  }

  watch(receive: (connection: ConnectionState) => void): () => void {
    this.#watchers.add(receive);
    receive(this.#connection);
    return () => this.#watchers.delete(receive);
  }

  request<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>, workspace?: string): Promise<OutputOf<Name>> {
    if (this.#connection.phase !== 'connected') {
      return Promise.reject(
        requestError(
          'DISCONNECTED',
          'The engine is not reachable right now.',
          'Wait until the page has reconnected, then try again.',
        ),
      );
    }
    if (this.#pendingCount >= pendingRequestsMax) {
      return Promise.reject(
        requestError(
          'BUSY',
          `${pendingRequestsMax} requests are already waiting for the engine.`,
          'Try again in a moment.',
        ),
      );
    }
    this.#pendingCount += 1;
    return new Promise<OutputOf<Name>>((resolve, reject) => {
      const timeoutMs = clusterStartEndpoints.has(endpoint) ? clusterStartTimeoutMs : requestTimeoutMs;
      const cancelTimeout = this.#environment.after(timeoutMs, () => {
        reject(
          requestError(
            'TIMED_OUT',
            `The engine did not respond to ${endpoint} within ${timeoutMs / 1000} s.`,
            'The action can still succeed. Check the events.',
          ),
        );
      });
      void this.client.request(endpoint, input, workspace).finally(cancelTimeout).then(resolve, reject);
    }).finally(() => (this.#pendingCount -= 1));
  }

  #handleClose(opened: boolean, event: CloseEvent): void {
    this.#socket = null;
    this.client.rejectPending(
      requestError(
        'DISCONNECTED',
        'The connection to the engine was lost before it responded.',
        'The action may have succeeded. Check before you repeat it.',
      ),
    );
    if (this.#closed) return;
    if (rejectionCodes.has(event.code)) {
      this.#setConnection({ phase: 'rejected', reason: event.reason });
      return;
    }
    if (opened || this.#attempt === 0) this.#lostAtMs = this.#environment.nowMs();
    this.#attempt += 1;
    const ceiling = Math.min(backOffMaxMs, backOffFirstMs * 2 ** (this.#attempt - 1));
    const delayMs = Math.round(ceiling * (0.75 + 0.25 * this.#environment.random()));
    this.#setConnection({
      phase: 'reconnecting',
      attempt: this.#attempt,
      retryAtMs: this.#environment.nowMs() + delayMs,
      lostAtMs: this.#lostAtMs,
    });
    this.#cancelRetry = this.#environment.after(delayMs, () => this.open());
    if (!opened) void this.#checkForRejection();
  }

  /**
   * Detects that the server has rejected this page's token. Browsers hide the 403 status of a failed WebSocket, so
   * probe the server over HTTP instead. If the server is up, retry once in case it has only just started, and treat a
   * second failure as a rejection.
   */
  async #checkForRejection(): Promise<void> {
    const attempt = this.#attempt;
    const isUp = await this.#environment.isHostUp();
    if (this.#connection.phase !== 'reconnecting' || this.#attempt !== attempt || this.#socket !== null) return;
    const wasUp = this.#wasHostUp;
    this.#wasHostUp = isUp;
    if (!isUp) return;
    if (!wasUp) return this.open();
    this.#cancelRetry?.();
    this.#setConnection({ phase: 'rejected', reason: '' });
  }

  #send(message: MessageToEngine): void {
    const text = JSON.stringify(message);
    if (text.length > messageToEngineBytesMax) {
      throw requestError(
        'TOO_LARGE',
        `The request is ${Math.ceil(text.length / 2 ** 20)} MB; the page can send at most ${messageToEngineBytesMax / 2 ** 20} MB.`,
        'Use a Kafka client for records of this size.',
      );
    }
    if (this.#connection.phase === 'connected') this.#socket?.send(text);
  }

  #setConnection(connection: ConnectionState): void {
    this.#connection = connection;
    for (const receive of this.#watchers) receive(connection);
  }
}

function requestError(code: string, message: string, advice: string): RequestRefused {
  return new RequestRefused({ code, message, advice });
}
