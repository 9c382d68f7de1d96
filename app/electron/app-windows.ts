// Manages the app's windows. Each window shows one workspace, which is a saved cluster or connection. The workspace is
// always read from the page's URL, because the user can switch workspaces inside a window.

import { parseRouteHash, type Route, formatRouteHash } from '../../renderer/state/route.ts';
import { AppWindow } from './app-window.ts';
import type { DesktopSettings } from './shell-settings.ts';

export type AppWindowsOptions = {
  readonly settings: DesktopSettings;
  readonly preload: string;
  /**
   * The workspace ID of the app's default cluster. A window shows this cluster when its URL contains no workspace ID.
   */
  readonly homeId: string;
  /** Returns the route that was open last, or null if there is none or its URL no longer leads to the same cluster. */
  lastRoute(): Route | null;
  /** Called when Windows shuts down or the user logs out. */
  onSessionEnd(): void;
};

export class AppWindows {
  readonly #options: AppWindowsOptions;
  readonly #windows = new Set<AppWindow>();

  constructor(options: AppWindowsOptions) {
    this.#options = options;
  }

  /** The workspace of the focused window, or null if none of the app's windows has the focus. */
  get focusedId(): string | null {
    const focused = this.#focused;
    return focused === null ? null : this.#workspaceOf(focused);
  }

  /** The workspace of the focused window. Falls back to that of the first window, and then to the default cluster. */
  get currentId(): string {
    const [first] = this.#windows;
    const window = this.#focused ?? first;
    return window === undefined ? this.#options.homeId : this.#workspaceOf(window);
  }

  /** Brings a workspace's window to the front, opening it if necessary. Navigates to `hash` unless it is null. */
  show(workspaceId: string, hash: string | null = null): void {
    const windows = [...this.#windows].filter((each) => this.#workspaceOf(each) === workspaceId);
    const window = windows.find(({ isFocused }) => isFocused) ?? windows[0];
    const address = hash === null ? null : this.#addressOf(workspaceId, hash);
    if (window !== undefined) return window.show(address);
    this.#open(workspaceId, address ?? this.#addressOf(workspaceId, '#/cluster'));
  }

  /**
   * Brings the focused window, or else the first one, to the front, and navigates to `hash` if given. If no window is
   * open, opens one at `hash` or, failing that, at the screen that the user last viewed.
   */
  showCurrent(hash: string | null = null): void {
    const last = hash === null && this.#windows.size === 0 ? this.#options.lastRoute() : null;
    if (last === null) this.show(this.currentId, hash);
    else this.show(last.workspace ?? this.#options.homeId, formatRouteHash(last));
  }

  /** Brings a workspace's window to the front. If it has none, the current window switches to it. */
  showInCurrent(workspaceId: string): void {
    const windows = [...this.#windows];
    const current = this.#focused ?? windows[0];
    if (current === undefined || windows.some((each) => this.#workspaceOf(each) === workspaceId))
      this.show(workspaceId);
    else current.show(this.#addressOf(workspaceId, '#/cluster'));
  }

  closeAll(): void {
    for (const window of this.#windows) window.close();
  }

  /** Sets each window's title to the text that `titleOf` returns for its workspace. */
  setTitles(titleOf: (workspaceId: string) => string): void {
    for (const window of this.#windows) window.setTitle(titleOf(this.#workspaceOf(window)));
  }

  get #focused(): AppWindow | null {
    return [...this.#windows].find(({ isFocused }) => isFocused) ?? null;
  }

  #open(workspaceId: string, address: string): void {
    const { settings, preload, onSessionEnd } = this.#options;
    const window = new AppWindow({
      preload,
      address,
      placement: settings.placementOf(workspaceId),
      onClose: (each) => settings.rememberPlacement(this.#workspaceOf(window), each),
      onClosed: () => this.#windows.delete(window),
      onSessionEnd,
    });
    this.#windows.add(window);
  }

  #workspaceOf({ hash }: AppWindow): string {
    return parseRouteHash(hash).workspace ?? this.#options.homeId;
  }

  /**
   * Returns the URL hash for the same screen in the given workspace. For example, `#/topics` becomes
   * `#/@orders-dev/topics`.
   */
  #addressOf(workspaceId: string, hash: string): string {
    const workspace = workspaceId === this.#options.homeId ? null : workspaceId;
    return formatRouteHash({ ...parseRouteHash(hash), workspace });
  }
}
