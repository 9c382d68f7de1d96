// The Chromium instance behind the double. It has one profile and one page per window. Every request is either served
// by the app's scheme handler or blocked, so none reaches the network.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  chromium,
  type BrowserContext,
  type Frame,
  type Page,
  type Request as PageRequest,
  type Route,
} from '@playwright/test';
import { buildChromiumArguments, findChromiumPath } from '../chromium.ts';
import type { ElectronProtocolDouble, ElectronSessionDouble } from './session.ts';

/** The callbacks through which a window controls and observes its page. */
export type WindowPageCallbacks = {
  /** The `webContents` object that is passed to Electron's permission handlers. */
  readonly contents: unknown;
  /** Whether the page may navigate to `url`. */
  mayNavigate(url: string, isMainFrame: boolean): boolean;
  onNavigation(url: string, isMainFrame: boolean): void;
  onWindowOpen(url: string): void;
};

/** Maps Electron's permission names to Chromium's. */
const permissions: readonly (readonly [electron: string, chromium: string])[] = [
  ['notifications', 'notifications'],
  ['geolocation', 'geolocation'],
  ['media', 'camera'],
  ['media', 'microphone'],
  ['midi', 'midi'],
  ['clipboard-read', 'clipboard-read'],
  ['clipboard-sanitized-write', 'clipboard-write'],
];

export class ChromiumHost {
  readonly protocol: ElectronProtocolDouble;
  readonly #session: ElectronSessionDouble;
  readonly #userDataDir: string;
  readonly #owners = new Map<Page, WindowPageCallbacks>();
  #context: BrowserContext | null = null;
  #ownPagesExpected = 0;
  /**
   * Playwright reports a pop-up and its blocked first request separately, in either order. These queues hold whichever
   * of the two arrives first.
   */
  readonly #refused: string[] = [];
  readonly #popUps: ((url: string) => void)[] = [];

  constructor(options: { protocol: ElectronProtocolDouble; session: ElectronSessionDouble; userDataDir: string }) {
    this.protocol = options.protocol;
    this.#session = options.session;
    this.#userDataDir = join(options.userDataDir, 'chromium');
  }

  /** Launches Chromium and resolves with the debugging port through which the spec connects to the same pages. */
  async open(): Promise<number> {
    const executablePath = findChromiumPath();
    const context = await chromium.launchPersistentContext(this.#userDataDir, {
      ...(executablePath === undefined ? {} : { executablePath }),
      args: [...buildChromiumArguments(), '--remote-debugging-port=0'],
      viewport: { width: 1280, height: 800 },
    });
    this.#context = context;
    await context.route('**/*', (route) => this.#answer(route));
    context.on('page', (page) => this.#onPage(page));
    return Number(readFileSync(join(this.#userDataDir, 'DevToolsActivePort'), 'utf8').split('\n')[0]);
  }

  async close(): Promise<void> {
    await this.#context?.close();
  }

  /** Opens a blank page for a window. The profile's initial page is left unused, to keep the browser alive. */
  async openPage(owner: WindowPageCallbacks, origin: string): Promise<Page> {
    const context = this.#context;
    if (context === null) throw new Error('a window can be opened only once the app is ready');
    const granted = permissions.filter(([name]) => this.#session.isGranted(owner.contents, name));
    await context.grantPermissions(
      granted.map(([, name]) => name),
      { origin },
    );
    this.#ownPagesExpected += 1;
    const page = await context.newPage();
    this.#owners.set(page, owner);
    return page;
  }

  #onPage(page: Page): void {
    if (this.#ownPagesExpected > 0) {
      this.#ownPagesExpected -= 1;
      return;
    }
    // This page is a pop-up. Electron calls the window-open handler before it opens a pop-up, but the double can call
    // the handler only afterwards. The pop-up's first request is always blocked.
    void Promise.all([page.opener(), this.#wantedUrl()])
      .then(([opener, url]) => (opener === null ? undefined : this.#owners.get(opener)?.onWindowOpen(url)))
      .finally(() => page.close());
  }

  #wantedUrl(): Promise<string> {
    const url = this.#refused.shift();
    return url === undefined ? new Promise((resolve) => this.#popUps.push(resolve)) : Promise.resolve(url);
  }

  #refuse(url: string): void {
    const popUp = this.#popUps.shift();
    if (popUp === undefined) this.#refused.push(url);
    else popUp(url);
  }

  async #answer(route: Route): Promise<void> {
    const request = route.request();
    const url = this.protocol.fromBrowser(request.url());
    const frame = frameOf(request);
    const owner = frame === null ? undefined : this.#owners.get(frame.page());
    if (frame === null || owner === undefined) {
      this.#refuse(url);
      return route.abort('blockedbyclient');
    }
    if (request.isNavigationRequest()) {
      const isMainFrame = isMain(frame);
      if (!owner.mayNavigate(url, isMainFrame)) return route.abort('aborted');
      owner.onNavigation(url, isMainFrame);
    }
    const handler = this.protocol.handlerOf(url);
    if (this.#session.isCancelled(url) || handler === undefined) return route.abort('blockedbyclient');
    const response = await handler(new Request(url, { method: request.method() }));
    await route.fulfill({
      status: response.status,
      headers: Object.fromEntries(response.headers),
      body: Buffer.from(await response.arrayBuffer()),
    });
  }
}

/** Returns null for a pop-up's first request, which is made before its page exists. */
function frameOf(request: PageRequest): Frame | null {
  try {
    return request.frame();
  } catch {
    return null;
  }
}

function isMain(frame: Frame): boolean {
  return frame.parentFrame() === null;
}
