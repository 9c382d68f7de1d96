// The JSON form of the faults that can be injected into a running broker. fault-kinds.ts defines the options and
// descriptions of these faults. link-conditions.ts and main/cluster/faults/ convert the faults into instructions for
// each broker.

/**
 * The peers that a broker's network fault affects: one other broker, all other brokers, clients, or both brokers and
 * clients.
 */
export type FaultPeer = number | 'brokers' | 'clients' | 'everyone';

/** Relative to the faulty broker: `out` is the traffic it sends, and `in` the traffic it receives. */
export type FaultDirection = 'both' | 'in' | 'out';

export type FaultTarget = {
  readonly brokerId: number;
  readonly peer: FaultPeer;
  readonly direction: FaultDirection;
};

/** Whether a fault applies to a request or to its response. The value 'answer' means the response. */
export type MessagePart = 'request' | 'answer';

/**
 * A fault that holds back the next matching request to the broker, or the response to that request. Later messages on
 * the same connection queue behind the held one. The message is released when the fault is cleared, or after `forMs` at
 * the latest.
 */
export type MessageHold = {
  readonly kind: 'hold';
  readonly brokerId: number;
  /** The sender of the request. */
  readonly peer: FaultPeer;
  /** The sender's client id, or null to match any. */
  readonly clientId: string | null;
  /** The Kafka API name, such as `Fetch`. */
  readonly api: string;
  readonly message: MessagePart;
  readonly forMs: number;
  /** Limits the fault to the connections of one service. Only a drill of the services sets it. */
  readonly sockets?: readonly SocketPattern[];
};

/** Without a client's port, it matches every connection to the broker's port. */
export type SocketPattern = { readonly serverPort: number; readonly clientPort?: number };

/** A fault that makes a broker return an error code for client requests to one Kafka API. */
export type ErrorResponseFault = {
  readonly kind: 'error';
  readonly brokerId: number;
  /** The Kafka API name, such as `Produce`. */
  readonly api: string;
  /** Kafka's name for the error, such as `NOT_ENOUGH_REPLICAS`. */
  readonly code: string;
  /** Fails only this topic's part of a request. By default, the whole request fails. */
  readonly topic?: string | null;
  /** Fails only the requests with this client id. */
  readonly clientId?: string | null;
  /** The number of requests to fail, after which the fault is removed. By default, it lasts until it is cleared. */
  readonly count?: number | null;
  /**
   * When the failure happens. With 'request', the default, the broker does not execute the request. With 'response',
   * the broker executes the request and then returns the error.
   */
  readonly fail?: 'request' | 'response';
};

export type DiskOperation = 'read' | 'write' | 'sync';

export type Fault =
  /**
   * Cuts the link silently: traffic stalls without a reset, and new connections time out. Traffic resumes when the
   * fault is cleared.
   */
  | ({ readonly kind: 'cut' } & FaultTarget)
  /** Resets the link's connections, and makes new ones fail at once. Either direction affects the whole link. */
  | ({ readonly kind: 'refuse' } & FaultTarget)
  /** Repeatedly cuts and restores the link, switching every `everyMs`. The link is cut first. */
  | ({ readonly kind: 'flap'; readonly everyMs: number } & FaultTarget)
  /** Delays all traffic without reordering it. The delay varies uniformly by ±`jitterMs`. */
  | ({ readonly kind: 'delay'; readonly delayMs: number; readonly jitterMs: number } & FaultTarget)
  /**
   * Drops the fraction `share` (0 to 0.99) of TCP segments. They are retransmitted, so applications see delays but no
   * missing data.
   */
  | ({ readonly kind: 'loss'; readonly share: number } & FaultTarget)
  | ({ readonly kind: 'bandwidth'; readonly bytesPerSecond: number } & FaultTarget)
  | MessageHold
  | ErrorResponseFault
  /** Simulates a full disk: files stop growing after another `freeBytes` have been written. */
  | { readonly kind: 'disk-full'; readonly brokerId: number; readonly freeBytes: number }
  /** Adds latency to each sync and each write. */
  | { readonly kind: 'slow-disk'; readonly brokerId: number; readonly syncMs: number; readonly writeMs: number }
  /** The chosen disk operations fail with an I/O error, on all files or only on those whose path contains `path`. */
  | {
      readonly kind: 'disk-error';
      readonly brokerId: number;
      readonly operations: readonly DiskOperation[];
      readonly path: string | null;
    }
  /** The broker's wall clock is shifted by `offsetMs` and runs `rate` times as fast from now on. */
  | { readonly kind: 'clock-skew'; readonly brokerId: number; readonly offsetMs: number; readonly rate: number };

export type FaultKind = Fault['kind'];

type RequiredFaultField = 'kind' | 'brokerId' | 'everyMs' | 'delayMs' | 'share' | 'bytesPerSecond' | 'api' | 'code';
type WithDefaults<F> = F extends Fault ? Pick<F, RequiredFaultField & keyof F> & Partial<F> : never;
/** A fault whose omitted fields get the same defaults as on the command line. */
export type FaultOptions = WithDefaults<Fault>;

/** The request or response that an injected `hold` fault is delaying. */
export type HeldMessage = {
  readonly sinceWallMs: number;
  readonly sinceMonotonicMs: number;
  /** The sender of the request: a broker id, or 'clients'. */
  readonly from: number | 'clients';
  readonly clientId: string | null;
  readonly apiVersion: number;
  readonly bytes: number;
  /**
   * A summary of the resources that the message names, such as its partitions, group or transactional id, or '' if
   * unknown.
   */
  readonly subject: string;
  /** How long the sender waited before closing the connection, or null if it is still waiting. */
  readonly givenUpAfterMs: number | null;
};

export type ActiveFault = {
  /** An id like `fault-3`, unique within one run of the cluster. */
  readonly id: string;
  readonly fault: Fault;
  readonly sinceWallMs: number;
  /** The time at which the fault was added, on the machine's monotonic clock, which all brokers share. */
  readonly sinceMonotonicMs: number;
  /** For a `hold` fault, the request or response that it is delaying. Absent until a matching message arrives. */
  readonly held?: HeldMessage;
  /**
   * For an `error` fault, the number of requests that have received the injected error. Absent until the first request
   * fails.
   */
  readonly failedRequests?: number;
};

/** How a power loss treats unsynced data. */
export type PowerLossOptions = {
  /** If true, a random part of the unsynced pages is lost. If false, all unsynced pages are lost. */
  readonly torn: boolean;
};

export type FaultOf<K extends FaultKind> = Extract<Fault, { kind: K }>;
