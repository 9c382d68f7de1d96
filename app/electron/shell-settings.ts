// The desktop settings that persist across restarts: each workspace's window bounds, what to do with the brokers on
// quitting, and whether to show notifications and check for updates. If the file cannot be read, the defaults apply,
// because none of these settings is worth failing the start for.

import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseWindowPlacement, type WindowPlacement } from './window-bounds.ts';
import { retryWhileInUse } from '../../main/runtime/node/files-in-use.ts';

type StoredSettings = {
  window?: unknown;
  windows?: Record<string, unknown>;
  quit?: unknown;
  notifies?: unknown;
  updates?: unknown;
};
/** The maximum number of windows whose bounds are saved, not counting the default cluster's window. */
const placementsMax = 100;

export type QuitChoice = 'ask' | 'stop' | 'keep';

export class DesktopSettings {
  readonly #path: string;
  readonly #homeId: string;
  readonly #placements = new Map<string, WindowPlacement>();
  #quit: QuitChoice = 'ask';
  #notifies = true;
  #updates = true;

  /**
   * `homeId` identifies the default cluster. The file stores the default cluster's window bounds under `window`, and
   * those of all other clusters under `windows`.
   */
  constructor(path: string, homeId: string) {
    this.#path = path;
    this.#homeId = homeId;
    try {
      const stored = JSON.parse(readFileSync(path, 'utf8')) as StoredSettings | null;
      this.#remember(homeId, stored?.window);
      for (const [id, placement] of Object.entries(stored?.windows ?? {}).slice(-placementsMax))
        this.#remember(id, placement);
      if (stored?.quit === 'stop' || stored?.quit === 'keep') this.#quit = stored.quit;
      this.#notifies = stored?.notifies !== false;
      this.#updates = stored?.updates !== false;
    } catch {
      // The file is missing, unreadable or corrupted. Keep the defaults.
    }
  }

  placementOf(workspaceId: string): WindowPlacement | null {
    return this.#placements.get(workspaceId) ?? null;
  }

  get quit(): QuitChoice {
    return this.#quit;
  }

  /** Whether to show a desktop notification for alerts about a cluster whose window is not focused. */
  get notifies(): boolean {
    return this.#notifies;
  }

  /** Whether to check for a new version at every start. */
  get updates(): boolean {
    return this.#updates;
  }

  rememberPlacement(workspaceId: string, placement: WindowPlacement): void {
    // Move the entry to the end of the map, because the oldest entries are dropped first.
    this.#placements.delete(workspaceId);
    this.#placements.set(workspaceId, placement);
    this.#write();
  }

  rememberQuit(quit: QuitChoice): void {
    this.#quit = quit;
    this.#write();
  }

  rememberNotifies(notifies: boolean): void {
    this.#notifies = notifies;
    this.#write();
  }

  rememberUpdates(updates: boolean): void {
    this.#updates = updates;
    this.#write();
  }

  #remember(workspaceId: string, stored: unknown): void {
    const placement = parseWindowPlacement(stored);
    if (placement !== null) this.#placements.set(workspaceId, placement);
  }

  #write(): void {
    const next = `${this.#path}.new`;
    const others = [...this.#placements].filter(([id]) => id !== this.#homeId).slice(-placementsMax);
    const stored = {
      window: this.placementOf(this.#homeId),
      windows: Object.fromEntries(others),
      quit: this.#quit,
      notifies: this.#notifies,
      updates: this.#updates,
    };
    try {
      mkdirSync(dirname(this.#path), { recursive: true });
      writeFileSync(next, `${JSON.stringify(stored, null, 2)}\n`);
      retryWhileInUse(() => renameSync(next, this.#path));
    } catch (error) {
      console.error(`could not save the desktop settings to ${this.#path}:`, error);
    }
  }
}
