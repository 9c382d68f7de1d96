// The connections, clients and processes that the directory of services knows. The directory updates these objects in
// place, so a receipt that refers to its connection gets its service even if the process is found much later.

import type { ServiceClient, WriterName } from '../../contract/service-views.ts';
import type { OwningProcess } from '../../runtime/socket-owners.ts';

/** The groups that a connection or a client has joined, and the transactional ids and topics that it has used. */
export type Usage = {
  readonly groupIds: Set<string>;
  readonly transactionalIds: Set<string>;
  readonly writtenTopics: Set<string>;
  readonly readTopics: Set<string>;
  /** The values of `acks` in its Produce requests. */
  readonly acks: Set<number>;
};

export type KnownProcess = OwningProcess & {
  readonly firstSeenMs: number;
  /** The declared service to which all its clients belong. */
  declaredName?: string;
  /** Set if Highwater started it. It then includes its descendants, and its exit is reported rather than looked up. */
  readonly isLaunch?: true;
  /** The time at which the process was found to be gone, or null while it is running. */
  exitedMs: number | null;
  openConnections: number;
  /** Ordered by the latest connection. */
  readonly clients: Map<string, ProcessClient>;
};

/** The connections of one process that have the same client id. */
export type ProcessClient = Usage & {
  /** Unique within the directory. */
  readonly number: number;
  readonly process: KnownProcess;
  readonly clientId: string;
  software: ServiceClient['software'];
  openConnections: number;
  /** The session timeout with which it last joined a classic group. */
  sessionTimeoutMs?: number;
  /** The name of its service, which can change as more of the process's work is observed. */
  service: string;
};

/**
 * The origin of a request:
 * - `pending`: the operating system has not responded yet
 * - `unresolved`: the lookup failed or the connection had closed, so this may be any service with the client id
 * - `hidden`: the client has no process that can be seen, so it is none of the services
 */
export type Sender = {
  readonly clientId: string;
  readonly origin: ProcessClient | 'pending' | 'unresolved' | 'hidden';
  /** Set if the system no longer listed the connection at its lookup. */
  readonly wasMissing?: boolean;
};

export type KnownConnection = Usage & {
  readonly clientId: string;
  origin: Sender['origin'];
  wasMissing?: boolean;
  software: ServiceClient['software'];
  isOpen: boolean;
  socket?: { readonly brokerId: number; readonly serverPort: number; readonly clientPort: number };
  sessionTimeoutMs?: number;
};

export const findProcessClient = ({ origin }: Sender): ProcessClient | null =>
  typeof origin === 'string' ? null : origin;

export const isInDoubt = ({ origin }: Sender): boolean => origin === 'pending' || origin === 'unresolved';

/** A command such as `kcat -P` can write and exit within milliseconds. */
export const hasClosedUnidentified = ({ origin, wasMissing }: Sender): boolean =>
  origin === 'unresolved' && wasMissing === true;

/** Returns the field that names a client's service, which is left out if the client id already is that name. */
export function serviceField(client: ProcessClient | null | undefined): Pick<WriterName, 'service'> {
  return !client || client.service === client.clientId ? {} : { service: client.service };
}
