// The interface between the network layer and the request handlers.

/** The two kinds of listener a node has: `client` is Kafka's broker listener, `controller` its controller listener. */
export type ListenerKind = 'client' | 'controller';

export type ClientSoftware = { readonly name: string; readonly version: string };

/** The principal of a client that has not authenticated, such as any client on a PLAINTEXT listener. */
export const anonymousPrincipal = 'User:ANONYMOUS';

/** The identity and address of a client, as used by access control. */
export type Requester = {
  /** Principal type and name, such as `User:alice`. In a forwarded request, this is the original client's principal. */
  readonly principal: string;
  /** True if the client authenticated with a delegation token. Such a client may not create further tokens. */
  readonly isByToken?: boolean;
  /** The IP address as Java prints it: no zone and no abbreviated zeros. */
  readonly clientAddress: string;
};

/** A further port of a listener, on which the responses advertise other endpoints. */
export type ListenerAlias = {
  readonly port: number;
  /** Set if the port is for containers. It is then bound to `host` instead of the listener's own address. */
  readonly containers?: { readonly host: string; readonly listGateways: () => readonly string[] } | undefined;
  rewrite(apiKey: number, response: object): object;
};

export type RequestContext = Requester & {
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  readonly listener: ListenerKind;
  /** The listener's name in `listeners`. Clients receive the endpoints of the listener that they connected to. */
  readonly listenerName: string;
  /** Absent if the client connected to the listener's own port. */
  readonly alias?: ListenerAlias | undefined;
  readonly connectionId: string;
  /** The software name and version that the client sent in ApiVersions (version 3 and later). */
  readonly clientSoftware: ClientSoftware | null;
  /** Monotonic time at which the complete frame had arrived. */
  readonly receivedMs: number;
  /** The raw request including its header but not the length prefix, for forwarding in an Envelope. */
  readonly requestFrame: Buffer;
  /**
   * Returns the injected error code for a topic, or NONE. Only ShareFetch and ShareAcknowledge use this. Their handlers
   * apply injected errors themselves, because skipping the handler would leave the share session epoch unchanged.
   */
  readonly injectedTopicError?: (topic: string) => number;
};

/**
 * Serves one API. It returns the response, a promise for it, or null to send no response (Produce with acks=0). A
 * handler must report failures as Kafka error codes in the response, because any exception closes the connection.
 */
export type Handler<Request, Response> = (
  context: RequestContext,
  request: Request,
) => Response | null | Promise<Response | null>;
