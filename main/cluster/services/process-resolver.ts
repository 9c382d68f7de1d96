// Asks the operating system for the processes behind new client connections, and notices when those processes exit.
// It does nothing while no connection opens or closes.

import type { OpenedClientConnection } from '../../broker/contract.ts';
import { isOwnToolClientId } from '../../core/clients/own-clients.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import type { ClientSocket, OwningProcess, SocketOwner, SocketOwners } from '../../runtime/socket-owners.ts';
import type { DeclaredInstance, DeclaredServices } from './declared-services.ts';
import { LookupPacer } from './lookup-pacer.ts';
import type { KnownConnection, KnownProcess } from './senders.ts';
import type { ServiceDirectory } from './service-directory.ts';

type ResolverOptions = {
  readonly clock: Clock;
  readonly owners: SocketOwners;
  readonly directory: ServiceDirectory;
  readonly declared?: Pick<DeclaredServices, 'findByPort' | 'isContainerPort' | 'listRunningLaunches'>;
  /** Called after the directory has learned something outside a broker's report. */
  readonly onChange: () => void;
};

type Lookup = {
  readonly connection: KnownConnection;
  readonly socket: ClientSocket;
  readonly attempt: number;
  /** The stopped instance on whose address the connection arrived. */
  readonly instance: DeclaredInstance | undefined;
};

/** Further connections stay unresolved, so that a flood of them cannot exhaust the memory. */
const queuedMax = 5000;
const attemptsMax = 3;
const retryDelayMs = 1000;
/** A connection's evidence waits for its lookup, so an attempt that takes longer than this counts as a final failure. */
const lookupMsMax = 45_000;
/** A process closes its sockets just before it is gone, so it is checked repeatedly for a while after each close. */
const exitCheck = { intervalMs: 250, forMs: 2000, disconnectedIntervalMs: 2000 };
const advertisedListener = 'EXTERNAL';
const loopbackAddress = /^(?:127\.|(?:0:){7}1$|::1$|::ffff:127\.)/;

export class ProcessResolver {
  readonly #options: ResolverOptions;
  #queue: Lookup[] = [];
  #isLookingUp = false;
  readonly #pacer = new LookupPacer();
  /** The processes that may have exited, each with the time at which its last connection closed. */
  readonly #suspects = new Map<KnownProcess, number>();
  #exitTimer: { readonly timer: Timer; readonly dueMs: number } | null = null;
  readonly #timers = new Set<Timer>();
  #isClosed = false;

  constructor(options: ResolverOptions) {
    this.#options = options;
    options.directory.onDisconnect = (process) => {
      if (process.isLaunch) return;
      this.#suspects.set(process, options.clock.monotonicMs());
      this.#scheduleExitCheck(0);
    };
  }

  add(brokerId: number, report: OpenedClientConnection): void {
    const { clock, directory, declared, onChange } = this.#options;
    const { socketId, clientId, listenerName, clientAddress, clientPort, serverPort } = report;
    const connection = directory.open(brokerId, socketId, clientId, clock.monotonicMs());
    connection.socket = { brokerId, serverPort, clientPort };
    const instance = declared?.findByPort(brokerId, serverPort);
    if (instance?.launch?.exitedMs === null) {
      directory.setLaunch(connection, instance.launch);
      return onChange();
    }
    const lookup = { connection, socket: { clientAddress, clientPort, serverPort }, attempt: 1, instance };
    // These ports serve containers and other machines, whose connections can arrive through a local relay.
    const mayBeRelayed =
      listenerName === advertisedListener || declared?.isContainerPort(brokerId, serverPort) === true;
    if (mayBeRelayed || !loopbackAddress.test(clientAddress) || isOwnToolClientId(clientId))
      return this.#setOwner(lookup, { kind: 'hidden' });
    if (this.#isClosed || this.#queue.length >= queuedMax) return this.#setOwner(lookup, null);
    this.#enqueue(lookup);
  }

  close(): void {
    this.#isClosed = true;
    this.#exitTimer?.timer.cancel();
    for (const timer of this.#timers) timer.cancel();
  }

  #enqueue(lookup: Lookup): void {
    this.#queue.push(lookup);
    if (!this.#isLookingUp) this.#scheduleLookup();
  }

  #scheduleLookup(): void {
    this.#isLookingUp = true;
    this.#at(this.#pacer.nextMs, () => void this.#lookUp());
  }

  /** The next batch waits only for the table of sockets, and not for the descriptions of new processes. */
  async #lookUp(): Promise<void> {
    const { clock, owners, directory, declared, onChange } = this.#options;
    const batch = this.#queue;
    this.#queue = [];
    const startMs = clock.monotonicMs();
    let deadline: Timer | undefined;
    const timeout = new Promise<null>((resolve) => (deadline = this.#at(startMs + lookupMsMax, () => resolve(null))));
    const limit = <Result>(query: Promise<Result>) => Promise.race([query.catch(() => null), timeout]);
    const found = await limit(owners.find(batch.map(({ socket }) => socket)));
    if (this.#isClosed) return;
    this.#pacer.record(startMs, clock.monotonicMs());
    this.#isLookingUp = false;
    if (this.#queue.length > 0) this.#scheduleLookup();
    const answers = batch.map(async (lookup, index) => {
      const owner = found?.[index] === undefined ? null : await limit(found[index]);
      const launches = lookup.instance === undefined ? (declared?.listRunningLaunches() ?? []) : [];
      const mayBeLaunched = owner?.kind === 'process' && launches.length > 0;
      const launch = mayBeLaunched ? await limit(this.#findLaunch(owner, launches)) : undefined;
      if (this.#isClosed) return;
      if (launch) directory.setLaunch(lookup.connection, launch);
      // If the ancestors could not be read, the process may be a declared service, and must not get another name.
      else this.#takeAnswer(lookup, launch === null ? null : owner, clock.monotonicMs() - startMs < lookupMsMax);
      onChange();
    });
    await Promise.all(answers);
    if (deadline !== undefined && this.#timers.delete(deadline)) deadline.cancel();
  }

  async #findLaunch(process: OwningProcess, launches: readonly KnownProcess[]): Promise<KnownProcess | undefined> {
    const findAmong = (pids: readonly number[]) => launches.find(({ pid }) => pids.includes(pid));
    return findAmong([process.pid]) ?? findAmong((await this.#options.owners.listAncestors?.(process)) ?? []);
  }

  /**
   * A connection on the address of a stopped instance still belongs to its service. Either the user has started the
   * program, as in a debugger, or the broker's report has arrived after the exit.
   */
  #setOwner({ connection, instance }: Lookup, owner: SocketOwner | null): void {
    const { clock, directory } = this.#options;
    const nowMs = clock.monotonicMs();
    if (instance === undefined) return directory.setOwner(connection, owner, nowMs);
    if (owner?.kind === 'process') return directory.setDeclaredOwner(connection, owner, instance.name, nowMs);
    if (instance.launch === null) {
      instance.launch = directory.addLaunch(instance.name, 0, nowMs);
      directory.markExited(instance.launch, nowMs);
    }
    directory.setLaunch(connection, instance.launch);
  }

  /** A failure costs only the name: the connection appears by its client id, and the figures become bounds. */
  #takeAnswer(lookup: Lookup, owner: SocketOwner | null, mayRetry: boolean): void {
    const { clock } = this.#options;
    const { connection, attempt } = lookup;
    if (owner !== null || !mayRetry || attempt >= attemptsMax) return this.#setOwner(lookup, owner);
    this.#at(clock.monotonicMs() + retryDelayMs, () => {
      // Another process may have taken the port of a closed connection.
      if (connection.isOpen) this.#enqueue({ ...lookup, attempt: attempt + 1 });
      else this.#takeAnswer(lookup, null, false);
    });
  }

  #at(dueMs: number, action: () => void): Timer {
    const { clock } = this.#options;
    const timer = clock.at(Math.max(dueMs, clock.monotonicMs()), () => {
      this.#timers.delete(timer);
      action();
    });
    this.#timers.add(timer);
    return timer;
  }

  #scheduleExitCheck(delayMs: number): void {
    const { clock } = this.#options;
    const dueMs = clock.monotonicMs() + delayMs;
    if (this.#isClosed || (this.#exitTimer !== null && this.#exitTimer.dueMs <= dueMs)) return;
    this.#exitTimer?.timer.cancel();
    this.#exitTimer = { dueMs, timer: clock.at(dueMs, () => this.#checkExits()) };
  }

  #checkExits(): void {
    const { clock, owners, directory, onChange } = this.#options;
    const nowMs = clock.monotonicMs();
    this.#exitTimer = null;
    let hasExit = false;
    for (const [process, closedMs] of this.#suspects) {
      if (process.exitedMs === null && !owners.isRunning(process)) {
        directory.markExited(process, nowMs);
        hasExit = true;
      }
      const isRecent = nowMs - closedMs < exitCheck.forMs;
      if (process.exitedMs !== null || (!isRecent && process.openConnections > 0)) this.#suspects.delete(process);
      else this.#scheduleExitCheck(isRecent ? exitCheck.intervalMs : exitCheck.disconnectedIntervalMs);
    }
    if (hasExit) onChange();
  }
}
