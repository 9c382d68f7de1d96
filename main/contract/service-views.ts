// Types for the services of a local cluster. A service is a program with its clients.

/** A program whose process is known. A client without a process has no entry, and appears by its client id. */
export type ServiceView = {
  /** It is unique in the cluster, and differs from the id of every client that is known to have no process. */
  readonly name: string;
  /** The script, jar, module, main class or executable, without its directory. Null if it cannot be named. */
  readonly program: string | null;
  /** The processes that are running. */
  readonly processIds: readonly number[];
  /** The monotonic time at which the last process was found to be gone, or null while one is running. */
  readonly exitedMs: number | null;
  /** The clients of the running processes, or else of the last one. */
  readonly clients: readonly ServiceClient[];
  readonly groupIds: readonly string[];
  readonly writtenTopics: readonly string[];
  readonly readTopics: readonly string[];
  /** Set for a short script or a tool such as kcat that has exited. Screens leave it out unless a failure harmed it. */
  readonly isFinishedCommand?: true;
  /** Set if the project declares the service. Its name then never changes, and it has one process for each instance. */
  readonly isDeclared?: true;
};

/** A service of the project file, which is listed even while it is stopped. Its lists are kept across relaunches. */
export type DeclaredServiceView = Pick<
  ServiceView,
  'name' | 'processIds' | 'groupIds' | 'writtenTopics' | 'readTopics'
> & {
  /** The address of its first instance. On Apache Kafka, it is the cluster's usual address. */
  readonly bootstrap: string;
  /** Whether an instance has sent a request since it was last started. */
  readonly hasConnected: boolean;
};

/** The process behind a member of a group. Both fields are absent if it is unknown. */
export type MemberService = {
  /** Also absent if the service's name is the client id. */
  readonly service?: string | undefined;
  /** The monotonic time at which the process was found to be gone. It remains a member until its session expires. */
  readonly exitedMs?: number;
};

export type ServiceClient = {
  readonly clientId: string;
  /** The name and the version of the library, or null if the client reported none. */
  readonly software: { readonly name: string; readonly version: string } | null;
};

/** Identifies the origin of writes. `service` is absent if the process is unknown, or if its name is the client id. */
export type WriterName = { readonly clientId: string; readonly service?: string | undefined };

/** Returns the name under which screens and results show a writer. */
export const nameWriter = ({ clientId, service }: WriterName): string => service ?? clientId;

/** Returns the writes of each service to each topic, including those of the clients without a process. */
export function listServiceWrites<Row extends WriterName>(facts: {
  readonly producers?: readonly Row[];
  readonly serviceWrites?: readonly Row[];
}): readonly Row[] {
  return facts.serviceWrites ?? facts.producers ?? [];
}

/** A script that runs every few seconds must not disappear between its runs. */
export const commandShownMs = 10_000;

/** Whether a one-off command has been finished for long enough to be left out, unless a failure harmed it. */
export const isCommandOver = (service: ServiceView | undefined, nowMs: number): boolean =>
  service?.isFinishedCommand === true && nowMs - (service.exitedMs ?? nowMs) >= commandShownMs;

/** Returns the services that read with a group. An exited service counts only if none is running. */
export function listGroupServices(groupId: string, services: readonly ServiceView[] = []): readonly ServiceView[] {
  const all = services.filter(({ groupIds }) => groupIds.includes(groupId));
  const running = all.filter(({ exitedMs }) => exitedMs === null);
  return running.length > 0 ? running : all;
}
