// The operating system's account of the processes behind the client connections of a local cluster.

/** A connection on the loopback interface, as its server sees it. */
export type ClientSocket = {
  readonly clientAddress: string;
  readonly clientPort: number;
  readonly serverPort: number;
};

/** The program that a process runs. No field contains a path, an argument or a value from the environment. */
export type Program = {
  /** The name that the program's author would recognize, such as `checkout`. */
  readonly name: string;
  /** The script, jar, module, main class or executable, without its directory, such as `checkout.py`. */
  readonly file: string;
  /** A digest that is equal for two processes only if they run the same program. It survives a restart. */
  readonly identity: string;
  /** The nearest folder with a specific name, which distinguishes programs whose files have the same name. */
  readonly folder?: string;
  /** Set if other programs can have the same identity, such as a `main.py` whose folder is unknown. */
  readonly isAmbiguous?: true;
};

export type OwningProcess = {
  readonly pid: number;
  /** Distinguishes processes that had the same pid one after another. It is empty if the system does not report it. */
  readonly startTime: string;
  /** Null if the command line names nothing that can be shown safely. */
  readonly program: Program | null;
};

/**
 * - `hidden`: the connection is open, but no program can be named for it. It belongs to another account, to Highwater's
 *   own process, or to a forwarder such as Docker's proxy, ssh or Toxiproxy, which hides many programs behind one process.
 * - `missing`: the system did not list the connection. It has closed, or this account may not see it.
 */
export type SocketOwner = ({ readonly kind: 'process' } & OwningProcess) | { readonly kind: 'hidden' | 'missing' };

export type SocketOwners = {
  /**
   * Returns one owner for each socket, in order. The owner of a process that is already known does not wait for the
   * description of a new one. Each promise rejects if the system could not be queried. It never blocks.
   */
  find(sockets: readonly ClientSocket[]): Promise<readonly Promise<SocketOwner>[]>;
  /** Returns the pids of a process's parent, of that one's parent and so on. Absent if processes have no parents. */
  listAncestors?(process: OwningProcess): Promise<readonly number[]>;
  /** Whether a process is still running. It is cheap enough to be polled. */
  isRunning(process: OwningProcess): boolean;
};
