// A route through the system's `ssh`, so that the user's config, agent, jump hosts and known hosts apply.
//
// Each connection is an `ssh -W` process, whose standard streams carry the data. No port is opened, which other
// accounts could use. The processes share the login of a master process, through a socket in a private directory.
// If the user already has a master open, as for a bastion that asks for a second factor, its login is used instead.
// Windows' OpenSSH cannot share a login, so each connection logs in there.
//
// No process outlives Highwater, even if it is killed: each ends when its standard input closes.

import { existsSync, mkdtempSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import { setTimeout as pause } from 'node:timers/promises';
import { NetworkError } from '../runtime.ts';
import { RouteError, type RouteDestination, type SocketRoute, RouteDownError } from './socket-route.ts';
import {
  endProcess,
  isSshRejection,
  parseForwardingFailure,
  spawnSsh,
  SshStream,
  type SshProcess,
} from './ssh-process.ts';

export type SshTunnelOptions = {
  /** `[user@]host`, which must have been validated. */
  readonly destination: string;
  readonly port: number | null;
  /** Names the tunnel in messages. */
  readonly description: string;
  readonly onProblemChange: () => void;
  /** Whether `ssh` supports ControlMaster. The default is true, except on Windows. */
  readonly canShareLogin?: boolean;
};

/** Batch mode makes `ssh` fail instead of asking for a password or about an unknown host key. */
const commonOptions = [
  'BatchMode=yes',
  'ClearAllForwardings=yes',
  'ForwardAgent=no',
  'ForwardX11=no',
  'ConnectTimeout=10',
  'ServerAliveInterval=2',
  'ServerAliveCountMax=3',
  'ControlPersist=no',
];
/**
 * `ssh -N` ignores its standard input, so a shell watches that and ends `ssh` when it closes. The shell then removes the
 * socket's directory, which is `$0`.
 */
const masterScript =
  'exec 3<&0; "$@" </dev/null & pid=$!; (read -r _ <&3; kill $pid) >/dev/null 2>&1 & wait $pid 2>/dev/null; code=$?; rm -f "$0/s"; rmdir "$0"; exit $code';
const loginTimeoutMs = 25_000;
const pollIntervalMs = 20;
/** The pause after a failure, which doubles each time, because bastions block clients that fail often. */
const retryMs = 1000;
const retryMsMax = 30_000;
/** By default, sshd drops connections while ten others have not logged in yet (`MaxStartups`). */
const concurrentLoginsMax = 8;
/** The time that a new connection gets for its first requests before `isLoggingIn` turns false. */
const loginSettleMs = 1000;
const refusalsMax = 256;
/** A socket's path is limited to about 100 characters, and macOS's temporary directory takes half of them. */
const directoryCharactersMax = 60;
const forwardingFailurePattern = /open failed|forwarding (request )?failed/i;
const loginTimeoutMessage = `the login did not finish within ${loginTimeoutMs / 1000} s`;

/** A working login: a master that Highwater started, the user's own master, or one login for each connection. */
type Login = { readonly kind: 'own' | 'borrowed'; readonly controlPath: string } | { readonly kind: 'separate' };
type RefusedAddress = { readonly error: NetworkError; readonly count: number; readonly retryAtMs: number };

const backoffMs = (failureCount: number): number => Math.min(retryMs * 2 ** (failureCount - 1), retryMsMax);

export class SshTunnel implements SocketRoute {
  problem: string | null = null;
  readonly #options: SshTunnelOptions;
  readonly #canShareLogin: boolean;
  readonly #processes = new Set<SshProcess>();
  readonly #pendingLogins = new Set<Promise<unknown>>();
  /** The reasons that the master has logged for refused connections. The `ssh` of a connection does not learn them. */
  readonly #refusalReasons: { readonly reason: string; readonly atMs: number }[] = [];
  /** Without a shared login, each attempt to reach a dead broker costs a login, so such addresses have a backoff. */
  readonly #refusedAddresses = new Map<string, RefusedAddress>();
  #login: Login | null = null;
  #connecting: Promise<Login> | null = null;
  #failureCount = 0;
  #retryAtMs = 0;
  #loggedInAtMs = -Infinity;
  /** A rejected login is never repeated, because sshd would then lock the user out. */
  #isRejected = false;
  /** Whether the user's config sends `ssh` to the background, where Highwater could neither watch nor end it. */
  #isConfiguredToFork = false;
  #isClosed = false;

  constructor(options: SshTunnelOptions) {
    this.#options = options;
    this.#canShareLogin = options.canShareLogin ?? process.platform !== 'win32';
  }

  get isLoggingIn(): boolean {
    return this.#pendingLogins.size > 0 || performance.now() - this.#loggedInAtMs < loginSettleMs;
  }

  isDirect(): boolean {
    return false;
  }

  async connect(): Promise<void> {
    await this.#requireLogin();
  }

  async open({ host, port }: RouteDestination): Promise<Socket> {
    // The host comes from a broker's response, and `ssh` may pass it to the user's ProxyCommand.
    if (!/^[\w:][\w.:-]*$/.test(host)) throw new NetworkError('unreachable', `"${host}" is not a host name`);
    const address = host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
    const refused = this.#refusedAddresses.get(address);
    if (refused !== undefined && performance.now() < refused.retryAtMs) throw refused.error;
    const login = await this.#requireLogin();
    while (this.#pendingLogins.size >= concurrentLoginsMax) await Promise.race(this.#pendingLogins);
    if (this.#isClosed || this.#login !== login) throw this.#brokenError();
    const startedMs = performance.now();
    // If the master is gone, `ssh` falls back to a login of its own. The failing ProxyCommand prevents that.
    const sharing =
      login.kind === 'separate' ? [] : ['-o', 'ControlMaster=no', '-o', 'ProxyCommand=false', '-S', login.controlPath];
    const ssh = this.#spawn(['ssh', ...sharing, '-W', address, ...this.#commonArguments]);
    // Waiting here keeps the time of the login out of the caller's timeouts.
    const failure = login.kind === 'separate' ? await this.#waitForLogin(ssh) : null;
    if (failure !== null) throw this.#onConnectionFailure(login, address, failure, startedMs);
    const stream = new SshStream(ssh.child);
    ssh.child.stdout.once('data', () => this.#refusedAddresses.delete(address));
    void ssh.ended.then(({ code, message }) => {
      if (code === 0 || stream.destroyed) return stream.push(null);
      return stream.destroy(this.#onConnectionFailure(login, address, message, startedMs));
    });
    // The stream has the methods of a socket that Node's TLS and HTTP clients and `NodeConnection` use.
    return stream as Duplex as Socket;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { child } of this.#processes) endProcess(child);
    await Promise.all([...this.#processes].map(({ ended }) => ended));
  }

  get #commonArguments(): string[] {
    const { port, destination } = this.#options;
    // The user's `LogLevel QUIET` would hide why a login failed.
    const logLevel = this.#canShareLogin ? 'LogLevel=INFO' : 'LogLevel=VERBOSE';
    // OpenSSH before 8.7 rejects this option, so it is passed only where the user's config sets it.
    const foreground = this.#isConfiguredToFork ? ['ForkAfterAuthentication=no'] : [];
    const options = [...commonOptions, ...foreground, logLevel].flatMap((option) => ['-o', option]);
    return [...options, ...(port === null ? [] : ['-p', String(port)]), '--', destination];
  }

  /** Concurrent callers share one attempt, so that a wrong key fails only once. */
  async #requireLogin(): Promise<Login> {
    if (this.#isClosed) throw new NetworkError('closed', `${this.#options.description} was closed`);
    if (this.#login !== null) return this.#login;
    if (this.#connecting === null && performance.now() < this.#retryAtMs) throw this.#brokenError();
    return (this.#connecting ??= this.#logIn().finally(() => (this.#connecting = null)));
  }

  async #logIn(): Promise<Login> {
    const config = this.#canShareLogin ? ((await this.#query(['-G', '-N'])) ?? '') : '';
    this.#isConfiguredToFork ||= /^forkafterauthentication yes$/m.test(config);
    // The user's master needs no login, so it can also restore a tunnel whose own login was rejected.
    const borrowed = this.#canShareLogin ? await this.#findUserMaster(config) : null;
    if (this.#isClosed || (borrowed === null && this.#isRejected)) {
      this.#retryAtMs = performance.now() + backoffMs(++this.#failureCount);
      throw this.#brokenError();
    }
    const result = borrowed ?? (await (this.#canShareLogin ? this.#startMaster() : this.#testLogin()));
    if (typeof result === 'string') {
      this.#onBroken(result);
      throw this.#brokenError();
    }
    this.#login = result;
    this.#failureCount = 0;
    this.#loggedInAtMs = performance.now();
    this.#setProblem(null);
    return result;
  }

  /** Returns the master at the user's `ControlPath`, or null if none is open. It does not contact the host. */
  async #findUserMaster(config: string): Promise<Login | null> {
    const controlPath = /^controlpath (.+)$/m.exec(config)?.[1];
    if (controlPath === undefined || controlPath === 'none') return null;
    return (await this.#query(['-O', 'check', '-S', controlPath])) === null ? null : { kind: 'borrowed', controlPath };
  }

  /** Returns the output of a short `ssh` command, or null if it fails. */
  async #query(args: readonly string[]): Promise<string | null> {
    if (this.#isClosed) return null;
    const { child, ended } = this.#spawn(['ssh', ...args, ...this.#commonArguments]);
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
    const timer = setTimeout(() => endProcess(child), loginTimeoutMs);
    const { code } = await ended;
    clearTimeout(timer);
    return code === 0 ? output : null;
  }

  /** Returns the login, or the reason why it failed. */
  async #startMaster(): Promise<Login | string> {
    const directory = mkdtempSync(join(tmpdir().length > directoryCharactersMax ? '/tmp' : tmpdir(), 'highwater-ssh-'));
    const login = { kind: 'own', controlPath: join(directory, 's') } as const;
    const command = ['ssh', '-N', '-M', '-S', login.controlPath, ...this.#commonArguments];
    const { child, ended } = this.#spawn(['/bin/sh', '-c', masterScript, directory, ...command]);
    child.stdout.resume();
    createInterface({ input: child.stderr }).on('line', (line) => {
      const reason = parseForwardingFailure(line);
      if (reason !== null) this.#refusalReasons.push({ reason, atMs: performance.now() });
      if (this.#refusalReasons.length > refusalsMax) this.#refusalReasons.shift();
    });
    const exit: { message: string | null } = { message: null };
    void ended.then(({ message }) => {
      exit.message = message;
      if (this.#login === login) this.#onBroken(message);
    });
    const deadlineMs = performance.now() + loginTimeoutMs;
    while (exit.message === null && !existsSync(login.controlPath)) {
      if (performance.now() > deadlineMs) {
        endProcess(child);
        return loginTimeoutMessage;
      }
      await pause(pollIntervalMs);
    }
    return exit.message ?? login;
  }

  /** Logs in once and disconnects. Returns the login, or the reason why it failed. */
  async #testLogin(): Promise<Login | string> {
    const ssh = this.#spawn(['ssh', '-N', ...this.#commonArguments]);
    const failure = await this.#waitForLogin(ssh);
    endProcess(ssh.child);
    return failure ?? { kind: 'separate' };
  }

  /** Resolves with null once the process has logged in, or with the reason why it has not. */
  #waitForLogin({ child, ended, loggedIn }: SshProcess): Promise<string | null> {
    const pending: Promise<string | null> = new Promise<string | null>((resolve) => {
      const timer = setTimeout(() => {
        resolve(loginTimeoutMessage);
        endProcess(child);
      }, loginTimeoutMs);
      const succeeded = loggedIn.then(() => {
        this.#loggedInAtMs = performance.now();
        return null;
      });
      void Promise.race([succeeded, ended.then(({ message }) => message)])
        .then(resolve)
        .finally(() => clearTimeout(timer));
    }).finally(() => this.#pendingLogins.delete(pending));
    this.#pendingLogins.add(pending);
    return pending;
  }

  #spawn(command: readonly string[]): SshProcess {
    const ssh = spawnSsh(command);
    this.#processes.add(ssh);
    void ssh.ended.then(() => this.#processes.delete(ssh));
    return ssh;
  }

  /** Handles the failure of one connection's `ssh`, and returns the error for its caller. */
  #onConnectionFailure(login: Login, address: string, message: string, startedMs: number): NetworkError {
    const { destination, description } = this.#options;
    if (!forwardingFailurePattern.test(message)) {
      const reason = login.kind === 'borrowed' ? 'the shared login (ControlMaster) has ended' : message;
      // Highwater's own master reports its exit itself, with a better reason.
      if (login.kind !== 'own' && this.#login === login) this.#onBroken(reason);
      return new RouteDownError('closed', `${description} is down: ${reason}`);
    }
    // The master does not log the address, so connections that fail together cannot be distinguished.
    const logged = new Set(this.#refusalReasons.filter(({ atMs }) => atMs >= startedMs).map(({ reason }) => reason));
    const reason = parseForwardingFailure(message) ?? ([...logged].join(', or ') || message);
    const error = new RouteError('unreachable', `${destination} could not connect to ${address}: ${reason}`);
    if (login.kind === 'separate') {
      const count = (this.#refusedAddresses.get(address)?.count ?? 0) + 1;
      if (this.#refusedAddresses.size >= refusalsMax) this.#refusedAddresses.clear();
      this.#refusedAddresses.set(address, { error, count, retryAtMs: performance.now() + backoffMs(count) });
    }
    return error;
  }

  #onBroken(message: string): void {
    this.#login = null;
    if (this.#isClosed) return;
    this.#isRejected ||= isSshRejection(message);
    this.#retryAtMs = performance.now() + backoffMs(++this.#failureCount);
    const hasWorked = this.#loggedInAtMs > -Infinity;
    const note = this.#isRejected && hasWorked ? '; the login is not retried until you connect again' : '';
    this.#setProblem(`${this.#options.description} is down: ${message}${note}`);
  }

  #brokenError(): NetworkError {
    return new RouteDownError('unreachable', this.problem ?? `${this.#options.description} was closed`);
  }

  #setProblem(problem: string | null): void {
    if (problem === this.problem) return;
    this.problem = problem;
    this.#options.onProblemChange();
  }
}
