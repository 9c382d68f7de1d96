// The server side of one connection. It splits the stream into frames, starts requests in the order they arrived, and
// sends responses in request order. It applies backpressure by pausing reads, for example when too many requests are
// queued or the client is not reading its responses.

import { errorMessage } from '../../core/error-message.ts';
import { formatAddressLikeJava } from '../../core/text/ip-address.ts';
import { FrameSplitter } from '../protocol/framing.ts';
import { ProtocolError } from '../protocol/protocol-error.ts';
import type { EncodedChunks } from '../protocol/schema.ts';
import { NetworkError, type Clock, type Connection, type Timer } from '../../runtime/runtime.ts';
import type { ListenerAuthentication, AuthenticatorDecision, Authenticator } from './authentication.ts';
import { anonymousPrincipal, type ClientSoftware, type ListenerAlias } from './handler.ts';
import {
  CloseConnectionSignal,
  isDecodedRequest,
  RequestRefused,
  type DecodedRequest,
  type RequestSource,
  type Router,
} from './router.ts';
import type { ResponseMemoryLimiter } from './response-memory.ts';
import type { RequestMemoryLimiter } from './request-memory.ts';
import type { RequestTap, RequestProgressCallbacks } from './request-tap.ts';
import type { ResponseCallback, ResponseObserver, ResponsePath } from './response-observer.ts';
import type { ServerCounters } from './server-counters.ts';
import type { ListenerTls } from './tls/listener-tls.ts';

export type ConnectionLimits = {
  /** The maximum size of a request (`socket.request.max.bytes`). */
  readonly requestBytesMax: number;
  /** Reading pauses when this many requests of one connection are queued or running. */
  readonly connectionInFlightMax: number;
  /**
   * Reading from a connection pauses when its queued requests total this many bytes. This does not limit the size of a
   * single request.
   */
  readonly connectionWaitingBytesMax: number;
};

export type ConnectionProblem = {
  readonly kind: 'request-refused' | 'handler-failed' | 'bad-frame' | 'authentication-failed' | 'answers-untaken';
  readonly connectionId: string;
  readonly clientAddress: string;
  readonly message: string;
  readonly error: unknown;
};

export type ServerConnectionDependencies = {
  readonly clock: Clock;
  readonly router: Router;
  readonly limits: ConnectionLimits;
  readonly counters: ServerCounters;
  /** Limits the memory held by requests. It is shared by all connections of the listener. */
  readonly memory: RequestMemoryLimiter;
  /**
   * Limits the memory held by responses that clients have not read yet. All client listeners of a node share one
   * limiter, and the controller listener has its own.
   */
  readonly responseMemory: ResponseMemoryLimiter;
  /** The listener's SASL authentication, or null if it does not use SASL. */
  readonly authentication: ListenerAuthentication | null;
  /** The listener's TLS configuration, or null if it does not use TLS. */
  readonly tls: ListenerTls | null;
  /** The current request observer, if any. */
  tap: RequestTap | null;
  readonly responseObserver: ResponseObserver | null;
  /**
   * Returns the monotonic time at which a connection's quota throttling ends, or 0 if the connection is not throttled.
   */
  mutedUntilMs(connectionId: string): number;
  /** Reports the problem for which a connection is being closed, so that it can be logged. */
  onProblem(problem: ConnectionProblem): void;
  onClosed(connection: ServerConnection): void;
};

/** A request that has been passed to its handler and whose response has not been sent yet. */
type InFlightRequest = {
  readonly opened: DecodedRequest;
  readonly trace: RequestProgressCallbacks | null;
  readonly onWritten: ResponseCallback | null;
  response: unknown;
  encoded: EncodedChunks | null;
  isDone: boolean;
};

type QueuedFrame = { readonly frame: Buffer; readonly receivedMs: number };

const lengthPrefixBytes = 4;
/**
 * Responses are collected so that they can be sent in one write. When a burst of requests has produced this many bytes,
 * they are written without waiting for the rest.
 */
const writeBytesMax = 1024 * 1024;

export class ServerConnection implements RequestSource, ResponsePath {
  readonly ports: NonNullable<ResponsePath['ports']>;
  readonly alias: ListenerAlias | undefined;
  readonly connectionId: string;
  readonly clientAddress: string;
  principal: string = anonymousPrincipal;
  isByToken = false;
  clientSoftware: ClientSoftware | null = null;
  /** The client id of the latest request that was passed to a handler, or null before the first such request. */
  clientId: string | null = null;
  lastActiveMs: number;
  writtenBytes = 0;
  /** True if the client disconnected while the server was still serving it. */
  isClosedByClient = false;
  /**
   * On a TLS listener without SASL, this is false until the principal has been derived from the client's certificate.
   * On other listeners it is always true.
   */
  #isIdentified: boolean;
  readonly #connection: Connection;
  readonly #environment: ServerConnectionDependencies;
  readonly #splitter: FrameSplitter;
  readonly #authenticator: Authenticator | null;
  readonly #waiting: QueuedFrame[] = [];
  #waitingBytes = 0;
  readonly #inFlight: InFlightRequest[] = [];
  /** Encoded responses that are collected here so that they can be sent in one write. */
  #outgoing: Buffer[] = [];
  #outgoingBytes = 0;
  /** The observed requests whose responses are in `#outgoing`. */
  readonly #observed: InFlightRequest[] = [];
  /** False once the connection has stopped serving requests. The socket may still be sending the last responses. */
  #isOpen = true;
  #isFullyClosed = false;
  /** True once the client has disconnected. Requests that it had already sent are still served. */
  #isPeerClosed = false;
  /**
   * The error caused by an invalid frame length, or null if all lengths were valid. After this error, incoming data is
   * discarded. As in Kafka, the connection is closed once the earlier requests have been served.
   */
  #frameError: ProtocolError | null = null;
  #isPaused = false;
  /** False while the socket's write buffer is full. No request starts until it drains or the client disconnects. */
  #isDrained = true;
  #isStarting = false;
  /** The timer that ends the current throttle period, or null if the connection is not throttled. */
  #unmute: Timer | null = null;
  /** The bytes charged to the shared RequestMemoryLimiter for this connection. */
  #heldBytes = 0;
  /** The timer that delays the rejection of a client that failed to authenticate. */
  #refusal: Timer | null = null;
  readonly #resume = (): void => {
    if (this.#isOpen) this.#processQueues();
  };

  constructor(
    connection: Connection,
    connectionId: string,
    serverPort: number,
    environment: ServerConnectionDependencies,
    alias?: ListenerAlias,
  ) {
    this.alias = alias;
    this.ports = { clientPort: connection.remotePort, serverPort };
    this.#connection = connection;
    this.#environment = environment;
    this.connectionId = connectionId;
    this.clientAddress = formatAddressLikeJava(connection.remoteAddress);
    const { authentication, limits } = environment;
    this.#authenticator = authentication?.begin() ?? null;
    // With SASL, the principal comes from the login and not from the certificate.
    this.#isIdentified = environment.tls === null || authentication !== null;
    this.#splitter = new FrameSplitter({
      frameBytesMax: Math.min(limits.requestBytesMax, authentication?.tokenBytesMax ?? Infinity),
    });
    this.lastActiveMs = environment.clock.monotonicMs();
    connection.handle({
      onData: (chunk) => this.#onData(chunk),
      nextReadBuffer: () => this.#splitter.directReadBuffer,
      onDrain: () => this.#onDrain(),
      onClose: (reason) => {
        if (reason instanceof NetworkError && reason.code === 'handshake') this.#onAuthenticationFailed(reason.message);
        this.#onPeerClosed();
      },
    });
  }

  /** The number of requests that are queued or in flight. */
  get pendingRequestCount(): number {
    return this.#waiting.length + this.#inFlight.length;
  }

  get isOpen(): boolean {
    return this.#isOpen && !this.#isPeerClosed;
  }

  get isReading(): boolean {
    return !this.#isPaused && this.#connection.isInputHeld !== true;
  }

  get releasedMs(): number | undefined {
    return this.#connection.releasedMs;
  }

  get unsentBytes(): number {
    return this.#connection.bufferedBytes;
  }

  destroy(): void {
    if (this.#isFullyClosed) return;
    this.#connection.destroy();
    this.#onClose();
  }

  #onData(chunk: Buffer): void {
    if (!this.#isOpen || this.#frameError !== null) return;
    const { clock, counters } = this.#environment;
    const nowMs = clock.monotonicMs();
    this.lastActiveMs = nowMs;
    counters.bytesIn += chunk.length;
    if (!this.#isIdentified && !this.#resolvePrincipal()) return;
    try {
      this.#splitter.push(chunk, (frame) => {
        this.#waiting.push({ frame, receivedMs: nowMs });
        this.#waitingBytes += frame.length;
      });
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#frameError = error;
    }
    this.#processQueues();
  }

  /**
   * Derives the principal from the client's certificate. If that fails, closes the connection, as Kafka does, and
   * returns false.
   */
  #resolvePrincipal(): boolean {
    try {
      this.principal = this.#environment.tls?.principalOf(this.#connection.tlsPeer ?? null) ?? anonymousPrincipal;
      this.#isIdentified = true;
    } catch (error) {
      this.#onAuthenticationFailed(errorMessage(error));
      this.destroy();
    }
    return this.#isIdentified;
  }

  #onAuthenticationFailed(message: string): void {
    const { counters, onProblem } = this.#environment;
    counters.authenticationsFailed++;
    const { connectionId, clientAddress } = this;
    onProblem({ kind: 'authentication-failed', connectionId, clientAddress, message, error: null });
  }

  /** Starts queued requests, sends ready responses, and pauses or resumes reading. */
  #processQueues(): void {
    this.#startRequests();
    this.#flush();
    const isFinished = this.#waiting.length === 0 && (this.#isPeerClosed || this.#inFlight.length === 0);
    if (isFinished && this.#isOpen && this.#frameError !== null) return this.#close('bad-frame', this.#frameError);
    if (isFinished && this.#isPeerClosed) this.#onClose();
    this.#updateFlowControl();
  }

  #startRequests(): void {
    if (this.#isStarting) return;
    this.#isStarting = true;
    while (this.#isOpen && (this.#isDrained || this.#isPeerClosed) && !this.#isMuted()) {
      const next = this.#waiting[0];
      if (next === undefined || !this.#mayStart(next.frame)) break;
      this.#waiting.shift();
      this.#waitingBytes -= next.frame.length;
      this.#start(next);
      if (this.#outgoingBytes >= writeBytesMax) this.#flush();
    }
    this.#isStarting = false;
  }

  /**
   * Whether the connection is throttled. A throttled connection still sends responses, but does not read or start
   * requests.
   */
  #isMuted(): boolean {
    if (this.#unmute !== null) return true;
    const { clock, mutedUntilMs } = this.#environment;
    const untilMs = mutedUntilMs(this.connectionId);
    if (untilMs === 0) return false;
    this.#unmute = clock.at(untilMs, () => {
      this.#unmute = null;
      this.lastActiveMs = clock.monotonicMs();
      if (this.#isOpen) this.#processQueues();
    });
    return true;
  }

  #mayStart(frame: Buffer): boolean {
    if (this.#inFlight.length === 0) return true;
    return this.#environment.router.isPipelined(frame) && this.#inFlight.every((each) => each.opened.route.isPipelined);
  }

  #start({ frame, receivedMs }: QueuedFrame): void {
    const { router, counters, tap, responseObserver } = this.#environment;
    try {
      if (this.#authenticator !== null && !this.#authenticate(this.#authenticator, frame)) return;
      const opened = router.decodeRequest(frame, this, receivedMs);
      if (!isDecodedRequest(opened)) {
        this.#outgoing.push(...opened.chunks);
        return;
      }
      counters.countRequest(opened.context.apiKey, opened.context.apiVersion, frame.length + lengthPrefixBytes);
      this.clientId = opened.context.clientId;
      const trace = tap === null ? null : tap.begin(opened);
      const onWritten = responseObserver?.begin(opened, this) ?? null;
      const response = opened.route.handler(opened.context, opened.body);
      if (response instanceof Promise) return this.#trackPendingResponse(opened, trace, onWritten, response);
      trace?.onResponseReady(response);
      const encoded = response === null ? null : router.encode(opened, response);
      this.#respond({ opened, trace, onWritten, response, encoded, isDone: true });
    } catch (error) {
      if (error instanceof RequestRefused) tap?.onRequestRefused(frame, this);
      this.#fail(error);
    }
  }

  /**
   * Passes a frame to the authenticator. Returns true if the frame is an ordinary request to be served, or false if the
   * authenticator has handled it.
   */
  #authenticate(authenticator: Authenticator, frame: Buffer): boolean {
    const step = authenticator.handleFrame(frame, this);
    if (authenticator.isAuthenticated) this.#splitter.frameBytesMax = this.#environment.limits.requestBytesMax;
    if (step.kind === 'respond') this.#outgoing.push(...step.response.chunks);
    else if (step.kind === 'refuse') this.#refuse(step);
    return step.kind === 'serve';
  }

  /**
   * Rejects a client that failed to authenticate. Reading stops immediately. If `isDelayed` is set, the error response
   * and the close are delayed to slow down password guessing.
   */
  #refuse({ response, isDelayed, message }: AuthenticatorDecision & { kind: 'refuse' }): void {
    const { clock, authentication } = this.#environment;
    this.#flush();
    this.#connection.pause();
    this.#stop();
    this.#onAuthenticationFailed(message);
    const finish = (): void => {
      if (response !== null) this.#connection.write(response.chunks);
      this.#connection.end();
    };
    const delayMs = isDelayed ? (authentication?.failureDelayMs ?? 0) : 0;
    if (delayMs > 0) this.#refusal = clock.at(clock.monotonicMs() + delayMs, finish);
    else finish();
  }

  #trackPendingResponse(
    opened: DecodedRequest,
    trace: RequestProgressCallbacks | null,
    onWritten: ResponseCallback | null,
    response: Promise<unknown>,
  ): void {
    const entry: InFlightRequest = { opened, trace, onWritten, response: null, encoded: null, isDone: false };
    trace?.onResponseDelayed();
    this.#inFlight.push(entry);
    response.then(
      (value) => {
        if (!this.#isOpen) return;
        trace?.onResponseReady(value);
        try {
          entry.encoded = value === null ? null : this.#environment.router.encode(opened, value);
        } catch (error) {
          return this.#fail(error);
        }
        entry.response = value;
        entry.isDone = true;
        this.#sendCompleted();
        this.#processQueues();
      },
      (error: unknown) => this.#fail(error),
    );
  }

  /**
   * Sends the response of a handler that finished immediately. If earlier responses are still pending, it is queued
   * behind them to keep request order.
   */
  #respond(entry: InFlightRequest): void {
    if (this.#inFlight.length > 0) this.#inFlight.push(entry);
    else this.#send(entry);
  }

  #sendCompleted(): void {
    for (let first = this.#inFlight[0]; first?.isDone === true; first = this.#inFlight[0]) {
      this.#inFlight.shift();
      this.#send(first);
    }
  }

  #send(entry: InFlightRequest): void {
    const { opened, trace, encoded, onWritten } = entry;
    const { clock, counters } = this.#environment;
    const latencyMs = clock.monotonicMs() - opened.context.receivedMs;
    counters.countResponse(opened.context.apiKey, encoded?.size ?? 0, latencyMs);
    trace?.onResponseQueued(encoded);
    if (encoded === null) return onWritten?.(null);
    if (onWritten !== null) this.#observed.push(entry);
    for (const chunk of encoded.chunks) this.#outgoing.push(chunk);
    this.#outgoingBytes += encoded.size;
  }

  #flush(): void {
    const chunks = this.#outgoing;
    if (chunks.length === 0 || !this.#isOpen) return;
    const observed = this.#observed.splice(0);
    this.#outgoing = [];
    this.#outgoingBytes = 0;
    if (this.#isPeerClosed) return;
    const bytes = chunks.reduce((sum, { length }) => sum + length, 0);
    this.#environment.counters.bytesOut += bytes;
    this.writtenBytes += bytes;
    this.#isDrained = this.#connection.write(chunks);
    for (const { onWritten, response } of observed) onWritten?.(response);
    if (!this.#isDrained) this.#environment.responseMemory.setUnreadBytes(this, this.#connection.bufferedBytes);
    this.lastActiveMs = this.#environment.clock.monotonicMs();
  }

  /** Closes the connection because its unread responses hold memory that the node needs. */
  evict(): void {
    const { connectionId, clientAddress } = this;
    const message = 'the client is not reading its responses, and unread responses exceed the memory limit';
    this.#environment.onProblem({ kind: 'answers-untaken', connectionId, clientAddress, message, error: null });
    this.destroy();
  }

  #onDrain(): void {
    this.#isDrained = true;
    this.#environment.responseMemory.setUnreadBytes(this, 0);
    this.lastActiveMs = this.#environment.clock.monotonicMs();
    this.#processQueues();
  }

  #updateFlowControl(): void {
    if (!this.#isOpen) return;
    const { connectionInFlightMax, connectionWaitingBytesMax } = this.#environment.limits;
    this.#updateRequestMemory();
    const isFull =
      this.#mustWaitForMemory() ||
      !this.#isDrained ||
      this.#unmute !== null ||
      this.pendingRequestCount >= connectionInFlightMax ||
      (this.#waiting.length > 0 && this.#waitingBytes >= connectionWaitingBytesMax);
    if (isFull === this.#isPaused) return;
    this.#isPaused = isFull;
    if (isFull) this.#connection.pause();
    else this.#connection.resume();
  }

  /**
   * Updates the memory that this connection counts against `queued.max.request.bytes`: its queued requests, its running
   * `isPipelined` requests (Produce and Fetch), and the full size of a partly received request.
   */
  #updateRequestMemory(): void {
    let usedBytes = this.#waitingBytes + this.#splitter.announcedBytes;
    for (const { opened } of this.#inFlight)
      if (opened.route.isPipelined) usedBytes += opened.context.requestFrame.length;
    const before = this.#heldBytes;
    this.#heldBytes = usedBytes;
    if (usedBytes !== before) this.#environment.memory.updateUsage(before, usedBytes);
  }

  /**
   * Whether reading must pause because request memory is full. The connection may still finish reading a partly
   * received request, because that request's full size is already counted.
   */
  #mustWaitForMemory(): boolean {
    const { memory } = this.#environment;
    if (!memory.isFull || this.#splitter.announcedBytes > 0) return false;
    memory.onCapacity(this.#resume);
    return true;
  }

  #fail(error: unknown): void {
    if (!this.#isOpen) return;
    if (error instanceof CloseConnectionSignal) {
      this.#flush();
      this.destroy();
    } else if (error instanceof RequestRefused) {
      // Before closing the connection, write out any buffered responses to earlier requests.
      this.#flush();
      this.#close('request-refused', error);
    } else {
      this.#environment.counters.handlersFailed++;
      this.#close('handler-failed', error);
    }
  }

  #close(kind: ConnectionProblem['kind'], error: unknown): void {
    const { connectionId, clientAddress } = this;
    const message = errorMessage(error);
    // Close gracefully instead of resetting, so that responses already written to the socket still arrive.
    this.#connection.end();
    this.#stop();
    // If the client has already disconnected, run the close handler now, because the socket's close event will not fire
    // again.
    if (this.#isPeerClosed) this.#onClose();
    this.#environment.onProblem({ kind, connectionId, clientAddress, message, error });
  }

  /**
   * Handles a client's disconnect. As in Kafka, requests that were received in full are still served, because a
   * producer with acks=0 may disconnect right after sending.
   */
  #onPeerClosed(): void {
    this.#isPeerClosed = true;
    this.isClosedByClient ||= this.#isOpen;
    if (this.#isOpen) this.#processQueues();
    else this.#onClose();
  }

  #onClose(): void {
    if (this.#isFullyClosed) return;
    this.#isFullyClosed = true;
    this.#refusal?.cancel();
    this.#environment.responseMemory.setUnreadBytes(this, 0);
    this.#stop();
    this.#environment.onClosed(this);
  }

  #stop(): void {
    this.#isOpen = false;
    this.#waiting.length = 0;
    this.#waitingBytes = 0;
    this.#inFlight.length = 0;
    this.#outgoing = [];
    this.#unmute?.cancel();
    const { memory } = this.#environment;
    memory.removeWaiter(this.#resume);
    const releasedBytes = this.#heldBytes;
    this.#heldBytes = 0;
    memory.updateUsage(releasedBytes, 0);
  }
}
