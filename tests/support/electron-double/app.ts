// A test double of Electron's `app`, covering the life cycle, paths and the single-instance lock.

import { EventEmitter } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, watch, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isProcessRunning } from '../../../main/runtime/node/process-table.ts';
import { PreventableEvent } from './events.ts';

type Closable = { close(): boolean; destroy(): void };

export class ElectronAppDouble extends EventEmitter {
  readonly isPackaged: boolean;
  readonly #userData: string;
  #sessionData: string | null = null;
  readonly #ready: Promise<void>;
  #markReady: () => void = () => undefined;
  #isReady = false;
  #name = 'highwater';
  #hasLock = false;
  #windows: () => readonly Closable[] = () => [];
  #closeBrowser: () => Promise<void> = () => Promise.resolve();
  /** The next three fields record what the app has configured, so that tests can inspect it. */
  readonly protocolClients: string[] = [];
  isSandboxEnabled = false;
  userModelId: string | null = null;
  /** True while the app quits, so that closing the last window does not emit window-all-closed. */
  isQuitting = false;

  constructor(isPackaged: boolean) {
    super();
    this.isPackaged = isPackaged;
    const given = process.argv.find((each) => each.startsWith('--user-data-dir='));
    if (given === undefined)
      throw new Error('the double needs --user-data-dir: it must not use the user’s real profile');
    this.#userData = given.slice('--user-data-dir='.length);
    mkdirSync(this.#userData, { recursive: true });
    this.#ready = new Promise((resolve) => (this.#markReady = resolve));
  }

  connect(parts: { windows: () => readonly Closable[]; closeBrowser: () => Promise<void> }): void {
    this.#windows = parts.windows;
    this.#closeBrowser = parts.closeBrowser;
  }

  becomeReady(): void {
    this.#isReady = true;
    this.#markReady();
    this.emit('ready');
  }

  whenReady(): Promise<void> {
    return this.#ready;
  }

  isReady(): boolean {
    return this.#isReady;
  }

  setName(name: string): void {
    this.#name = name;
  }

  getName(): string {
    return this.#name;
  }

  getLoginItemSettings() {
    return { openAtLogin: false, wasOpenedAtLogin: false };
  }

  getVersion(): string {
    return '0.1.0';
  }

  enableSandbox(): void {
    if (this.#isReady) throw new Error('app.enableSandbox() must be called before the app is ready');
    this.isSandboxEnabled = true;
  }

  getPath(name: string): string {
    if (name === 'userData' || name === 'downloads') return this.#userData;
    if (name === 'sessionData') return this.#sessionData ?? this.#userData;
    throw new Error(`the double has no path ${name}`);
  }

  setPath(name: string, path: string): void {
    if (name !== 'sessionData') throw new Error(`the double can't change the path ${name}`);
    if (this.#isReady) throw new Error('sessionData can only be changed before the app is ready');
    if (!existsSync(path)) throw new Error(`${path} does not exist`);
    this.#sessionData = path;
  }

  setAppUserModelId(id: string): void {
    this.userModelId = id;
  }

  setAsDefaultProtocolClient(scheme: string): boolean {
    this.protocolClients.push(scheme);
    return true;
  }

  /**
   * Implements the lock as a file that contains the holder's pid. A second instance writes its command line to a
   * directory that the first instance watches.
   */
  requestSingleInstanceLock(): boolean {
    const lock = join(this.#userData, 'double.lock');
    const mailbox = join(this.#userData, 'double-second-instances');
    mkdirSync(mailbox, { recursive: true });
    try {
      if (!isProcessRunning(Number(readFileSync(lock, 'utf8')))) rmSync(lock);
    } catch {
      // Reading fails if there is no lock file, which is the usual case. There is then no stale lock to remove.
    }
    try {
      writeFileSync(lock, String(process.pid), { flag: 'wx' });
    } catch {
      writeFileSync(join(mailbox, `${process.pid}.json`), JSON.stringify(process.argv));
      return false;
    }
    this.#hasLock = true;
    watch(mailbox, () => this.#readMail(mailbox));
    return true;
  }

  quit(): void {
    const event = new PreventableEvent();
    this.emit('before-quit', event);
    if (event.defaultPrevented) return;
    this.isQuitting = true;
    for (const window of this.#windows()) {
      if (window.close()) continue;
      this.isQuitting = false;
      return;
    }
    const last = new PreventableEvent();
    this.emit('will-quit', last);
    if (!last.defaultPrevented) this.exit(0);
  }

  exit(code = 0): void {
    this.isQuitting = true;
    for (const window of this.#windows()) window.destroy();
    this.emit('quit', new PreventableEvent(), code);
    if (this.#hasLock) rmSync(join(this.#userData, 'double.lock'), { force: true });
    void this.#closeBrowser().finally(() => process.exit(code));
  }

  #readMail(mailbox: string): void {
    for (const name of readdirSync(mailbox)) {
      const path = join(mailbox, name);
      try {
        const argv = JSON.parse(readFileSync(path, 'utf8')) as string[];
        rmSync(path);
        this.emit('second-instance', new PreventableEvent(), argv, process.cwd());
      } catch {
        // The file may be only partly written. The watcher fires again when the write completes.
      }
    }
  }
}
