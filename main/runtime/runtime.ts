// A broker's interface to the machine. A broker gets its time, randomness, disk and network from a Runtime, so the same
// code runs as a real process (runtime/node) or as one of many nodes under a virtual clock (runtime/simulated).
//
// Disk reads and writes are synchronous. A write to the page cache takes only 16 µs, whereas asynchronous writes cost
// twice the CPU and can be reordered.

import type { ClientTlsSettings, ClientTlsContext, ServerTlsSettings, TlsContext, TlsPeer } from './tls.ts';

export type Timer = { cancel(): void };

export type Clock = {
  /** Milliseconds since the Unix epoch. It may jump, so prefer `monotonicMs` for deadlines and durations. */
  wallMs(): number;
  /** Fractional milliseconds that never decrease. Use it for deadlines and durations. */
  monotonicMs(): number;
  /**
   * Runs `action` once `monotonicMs() >= deadlineMs`. The action never runs synchronously, even if the deadline has
   * passed.
   */
  at(deadlineMs: number, action: () => void): Timer;
  /** Runs `action` after the current event and its microtasks (setImmediate). */
  soon(action: () => void): Timer;
  /** A clock that stops while the process is suspended or the computer sleeps. A simulation needs none. */
  readonly awake?: Clock;
  /**
   * Keeps its deadlines while the system delays timers, as macOS does for a background app. It polls on every event-loop
   * iteration, so use it only for a few milliseconds. A simulation needs none.
   */
  readonly punctual?: Pick<Clock, 'monotonicMs' | 'at'>;
};

export type ProcessUsage = {
  readonly residentBytes: number;
  readonly cpuMs: number;
  /** The longest event-loop iteration in the last 30 to 60 seconds. */
  readonly longestTurnMs: number;
};

export type Random = {
  /** Returns a uniformly distributed number in [0, 1). */
  next(): number;
  /** Returns a uniformly distributed integer in [0, limit). */
  below(limit: number): number;
  bytes(count: number): Uint8Array;
};

/**
 * The kinds of disk error that callers can distinguish. A DiskError keeps the platform's original error, if any, in
 * `cause`.
 */
export type DiskErrorCode =
  | 'not-found'
  | 'exists'
  | 'no-space'
  | 'denied'
  | 'io'
  | 'busy'
  /**
   * The process or machine is out of file descriptors (EMFILE, ENFILE). The disk is healthy, and open files keep
   * working.
   */
  | 'exhausted';

export class DiskError extends Error {
  override readonly name = 'DiskError';
  readonly code: DiskErrorCode;
  readonly path: string;
  constructor(code: DiskErrorCode, path: string, message: string, cause?: unknown) {
    super(message, { cause });
    this.code = code;
    this.path = path;
  }
}

export class LockHeldError extends DiskError {
  readonly holderPid: number;
  constructor(path: string, holderPid: number) {
    super('busy', path, `${path}: locked by process ${holderPid}, which is running`);
    this.holderPid = holderPid;
  }
}

/**
 * An open file. Writes are visible to reads immediately, but are guaranteed to survive a power loss only after a sync.
 */
export type File = {
  readonly path: string;
  size(): number;
  /**
   * Reads up to `length` bytes into `target` at `targetStart`. Returns the count, which is smaller only at the end of
   * the file.
   */
  read(target: Uint8Array, targetStart: number, length: number, position: number): number;
  /** Writes all of `source` at `position`. */
  write(source: Uint8Array, position: number): void;
  /** Writes the chunks consecutively from `position`, with a single system call where possible. */
  writeAll(sources: readonly Uint8Array[], position: number): void;
  truncate(length: number): void;
  /** Blocks until the bytes are on the device (fdatasync). */
  syncNow(): void;
  /** Like `syncNow`, but without blocking the process. */
  sync(): Promise<void>;
  close(): void;
};

export type OpenMode =
  | 'read' // Read only. The file must exist.
  | 'write' // Read and write. The file must exist.
  | 'create'; // Read and write. A missing file is created, and an existing one is not truncated.

export type Disk = {
  /** True if extending a file takes disk space even where nothing is written, as on NTFS. */
  readonly lacksSparseFiles?: boolean | undefined;
  /** True on macOS, where `volume` reports some space on a full disk, and omits the space that the system can purge. */
  readonly hasInexactFreeSpace?: boolean;
  /** Returns the space that a file or a directory's own entry takes, in whole blocks and without holes. */
  allocatedBytes?(path: string): number;
  /** Gives a file a second name, which can work on a disk that has no room for another file. */
  link?(from: string, to: string): void;
  open(path: string, mode: OpenMode): File;
  exists(path: string): boolean;
  isDirectory(path: string): boolean;
  /** Whether two paths lead to the same directory, as through a symbolic link. Absent if the disk has no links. */
  isSameDirectory?(first: string, second: string): boolean;
  /** Returns the sorted names (not paths) of a directory's entries. */
  list(path: string): string[];
  /**
   * Creates a directory and its parents with mode 0700. Returns the outermost directory that was created, or null if
   * all existed.
   */
  makeDirectory(path: string): string | null;
  /** Removes a file or an empty directory. Does nothing if it does not exist. */
  remove(path: string): void;
  /** Removes a directory recursively. Does nothing if it does not exist. */
  removeTree(path: string): void;
  /** Removes a file or a directory tree without blocking the process, since large ones take a long time. */
  discard(path: string): Promise<void>;
  /**
   * Renames within one file system, atomically replacing any existing file. On Windows, it blocks for up to a second
   * while another program has the file open, unless `mode` is given.
   */
  rename(from: string, to: string, mode?: 'no-wait'): void;
  /** Makes the creations, renames and removals in a directory survive a power loss. Does nothing on Windows. */
  syncDirectory(path: string): void;
  /** Like `syncDirectory`, but without blocking the process. */
  syncDirectoryAsync(path: string): Promise<void>;
  /** The real disk refuses a file of more than `bytesMax` bytes without reading it. */
  readFile(path: string, bytesMax?: number): Uint8Array;
  /** Replaces a file atomically: writes a temporary file, syncs it, renames it over `path` and syncs the directory. */
  writeFileAtomic(path: string, bytes: Uint8Array): void;
  modifiedMs(path: string): number;
  setModifiedMs(path: string, ms: number): void;
  /**
   * Writes a small marker file at `path`. Call `hasKeptPower(path)` later to check that the machine has not rebooted or
   * lost power since.
   */
  markPower(path: string): void;
  /**
   * True if the machine has stayed up since `markPower(path)` was called, so even unsynced writes to that disk are
   * intact. False if that cannot be determined. On Linux, it is also false if the kernel reports that the disk was
   * reattached.
   */
  hasKeptPower(path: string): boolean;
  /** Total and usable bytes of the volume that holds `path`. */
  volume(path: string): { totalBytes: number; usableBytes: number };
  /**
   * Acquires the exclusive lock file `path`, taking it over if its holder is dead. If the holder is alive, throws a
   * 'busy' DiskError, which is a LockHeldError if the holder is known. Locking needs no free space.
   */
  lock(path: string): { release(): void };
};

export type ConnectionCallbacks = {
  onData(chunk: Buffer): void;
  /**
   * Lets the receiver supply its own buffer for the next read, which saves a copy. Return null to use the default
   * buffer. A connection may ignore this callback, as TLS connections do.
   */
  nextReadBuffer?(): Buffer | null;
  onClose(reason: Error | null): void;
  onDrain(): void;
};

/** A bidirectional byte stream. Data arrives in chunks with arbitrary boundaries. */
export type Connection = {
  readonly remoteAddress: string;
  readonly remotePort: number;
  /**
   * The client's TLS identity. Only an accepted TLS connection has one, and it is set before the first bytes are
   * delivered.
   */
  readonly tlsPeer?: TlsPeer | null;
  /**
   * Sets the callbacks that receive the connection's events. Call this method once, in the same event-loop callback
   * that provided the connection. `onClose` is called exactly once. A chunk is valid only during `onData`, because its
   * memory is reused, so copy anything that must be kept.
   */
  handle(receivers: ConnectionCallbacks): void;
  /**
   * Queues bytes in order. Returns false if the peer is reading too slowly, in which case the caller should stop
   * writing until `onDrain` is called. Also returns false if the connection is closed.
   */
  write(chunks: readonly Uint8Array[]): boolean;
  /** Bytes that `write` has accepted but the operating system has not yet taken. */
  readonly bufferedBytes: number;
  /** True while an injected fault holds back incoming data, and with it the peer's close. */
  readonly isInputHeld?: boolean;
  /** The monotonic time at which a network fault last let delayed output leave. */
  readonly releasedMs?: number | undefined;
  pause(): void;
  resume(): void;
  /** Flushes what was written, then closes. */
  end(): void;
  /** Closes immediately, discarding unsent data. */
  destroy(): void;
  /** Like `destroy`, but sends a TCP reset if the socket allows it. */
  reset?(): void;
};

export type ListenOptions = {
  readonly host: string;
  readonly port: number;
  /**
   * The TLS context, or undefined for plaintext. A TLS connection is passed to `onConnection` as soon as it is
   * accepted. The handshake starts once `handle` has been called and the connection is not paused. A failed handshake
   * closes the connection with a 'handshake' NetworkError.
   */
  readonly tls?: TlsContext | undefined;
  /** The port whose admission rule also applies to this one. */
  readonly aliasOf?: number;
  /** If set, the port admits only this machine, and the containers on the local bridges that have these addresses. */
  readonly listGateways?: (() => readonly string[]) | undefined;
};

export type Listener = {
  readonly port: number;
  /** Replaces the context of a TLS listener for all later handshakes. */
  changeTls?(tls: TlsContext): void;
  close(): Promise<void>;
};

export type SocketConnectOptions = {
  readonly host: string;
  readonly port: number;
  /** The time limit for establishing the connection, including any TLS handshake. */
  readonly timeoutMs: number;
  /**
   * The TLS context, or null or undefined for plaintext. With TLS, `connect` resolves only after the handshake. A
   * failed handshake rejects with a 'handshake' NetworkError.
   */
  readonly tls?: ClientTlsContext | null;
};

export class NetworkError extends Error {
  override readonly name = 'NetworkError';
  readonly code:
    | 'refused'
    | 'timeout'
    | 'closed'
    | 'address-in-use'
    | 'denied'
    | 'unreachable'
    | 'overloaded'
    | 'handshake'
    /**
     * The received data is malformed, or the ApiVersions response has an error. The peer may still have carried out the
     * request.
     */
    | 'damaged';
  constructor(code: NetworkError['code'], message: string, cause?: unknown) {
    super(message, { cause });
    this.code = code;
  }
}

export type Network = {
  /**
   * Starts listening for connections. Port 0 selects any free port. If the address is taken, rejects with an
   * 'address-in-use' NetworkError that names it.
   */
  listen(options: ListenOptions, onConnection: (connection: Connection) => void): Promise<Listener>;
  connect(options: SocketConnectOptions): Promise<Connection>;
  /** Validates the key, certificates and ciphers, and builds a context for `listen`. Throws TlsError. */
  tlsContext(tls: ServerTlsSettings): TlsContext;
  /** Like `tlsContext`, but for outgoing connections. */
  clientTlsContext(tls: ClientTlsSettings): ClientTlsContext;
};

export type Runtime = {
  readonly clock: Clock;
  readonly random: Random;
  readonly disk: Disk;
  readonly network: Network;
  /** Terminates this process or simulated node after a fatal error, and never returns. */
  fatal(error: unknown): never;
  /** The resource usage of this process, for telemetry. All values are zero in the simulation. */
  usage(): ProcessUsage;
  /** The heap size limit, beyond which the process runs out of memory. */
  readonly heapBytesMax: number;
};
