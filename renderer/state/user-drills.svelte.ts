// The page's copy of the user's drills, which the engine keeps as files. An edit applies immediately and is saved in the
// background. An edit that could not be saved stays in the page, and its save is retried.

import { untrack } from 'svelte';
import type { ErrorResponse } from '../../main/contract/contract.ts';
import { findFreeDrillFileName } from '../../main/contract/drill-source.ts';
import type { DrillSummary } from '../../main/contract/drill-views.ts';
import type { FileProblem } from '../../main/core/text/file-problems.ts';
import { type EngineLink, toDisplayableError } from '../engine/engine-link.ts';
import type { Notifier } from './notices.svelte.ts';

export type DrillDraft = {
  readonly source: string;
  /** The summary of the last `source` that passed validation since the page read the file, or null if none has. */
  readonly summary: DrillSummary | null;
  readonly problems: readonly FileProblem[];
};

const retryIntervalMs = 3_000;
const unchecked = (source: string): DrillDraft => ({ source, summary: null, problems: [] });

export class UserDrills {
  /** The drills by file name. The user's version of a bundled drill has that drill's name. */
  all = $state.raw<ReadonlyMap<string, DrillDraft>>(new Map());
  /** The folder of the files. It is null if they are deleted when the app quits, and undefined until they are read. */
  directory = $state<string | null | undefined>(undefined);
  /** The reason for each drill whose latest save has failed. */
  failures = $state.raw<ReadonlyMap<string, ErrorResponse>>(new Map());
  /** The reason for each file that is missing from `all`. */
  problems = $state.raw<readonly string[]>([]);
  /** Increases whenever texts that have not been validated arrive from the engine. */
  loadCount = $state(0);
  /** Called when a drill continues under another name, because its file holds another version. */
  onRenamed = (_from: string, _to: string): void => undefined;
  readonly #link: EngineLink;
  readonly #notices: Notifier;
  /** The text that each file had when this page last read or wrote it. */
  readonly #saved = new Map<string, string>();
  #inFlight: { readonly name: string; readonly source: string | null } | null = null;
  /** Requests are sent one at a time, so that a list never predates a save that has already been confirmed. */
  #queue = Promise.resolve();
  #retryTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(link: EngineLink, notices: Notifier) {
    this.#link = link;
    this.#notices = notices;
  }

  /** Reads the files after every connect. Returns a function that stops doing so. */
  follow(): () => void {
    const stop = this.#link.watch(({ phase }) => {
      if (phase === 'connected') void this.reload();
    });
    return () => {
      clearTimeout(this.#retryTimer);
      stop();
    };
  }

  /** Saves the pending edits, and then reads the changes of other windows and editors. */
  reload(): Promise<void> {
    void this.#saveAll();
    return (this.#queue = this.#queue.then(() => this.#load()));
  }

  /** Adds a drill without replacing one, and returns its name. A file that is opened again unchanged is not copied. */
  add(wantedName: string, source: string): string {
    const name = findFreeDrillFileName(wantedName, (each) => (this.all.get(each)?.source ?? source) !== source);
    this.edit(name, source);
    return name;
  }

  edit(name: string, source: string): void {
    const before = this.all.get(name);
    if (before?.source === source) return;
    this.#set(name, { ...(before ?? unchecked(source)), source });
    void this.#saveAll();
  }

  delete(name: string): void {
    this.#set(name, undefined);
    void this.#saveAll();
  }

  /** Stores the result of a validation, unless the drill's text has changed since. */
  setChecked(name: string, { source, summary, problems }: DrillDraft): void {
    const current = this.all.get(name);
    if (current?.source === source) this.#set(name, { source, problems, summary: summary ?? current.summary });
  }

  /** Sends the pending edits without waiting for the request in flight, because the page is about to close. */
  saveBeforeClosing(): void {
    for (const name of this.#listUnsaved()) {
      const source = this.all.get(name)?.source ?? null;
      const previous = this.#inFlight?.name === name ? this.#inFlight.source : (this.#saved.get(name) ?? null);
      if (source === previous) continue;
      this.#link.bridge.request('userDrills.write', { name, source, previous }).catch(() => undefined);
    }
  }

  #set(name: string, draft: DrillDraft | undefined): void {
    const all = new Map(untrack(() => this.all));
    if (draft === undefined) all.delete(name);
    else all.set(name, draft);
    this.all = all;
  }

  #listUnsaved(): string[] {
    const names = new Set([...this.all.keys(), ...this.#saved.keys()]);
    return [...names].filter((name) => this.all.get(name)?.source !== this.#saved.get(name));
  }

  #saveAll(): Promise<void> {
    return (this.#queue = this.#queue.then(async () => {
      clearTimeout(this.#retryTimer);
      const failures = new Map<string, ErrorResponse>();
      for (const name of this.#listUnsaved()) {
        await this.#save(name).catch((error: unknown) => failures.set(name, toDisplayableError(error)));
      }
      for (const [name, failure] of failures) {
        // The connection bar already reports a lost connection, and a lasting problem is reported only once.
        if (failure.code === 'DISCONNECTED' || failure.code === this.failures.get(name)?.code) continue;
        this.#notices.refused(`${name} was not ${this.all.has(name) ? 'saved' : 'deleted'}`, failure, `drill ${name}`);
      }
      for (const [name, { code }] of this.failures) {
        if (code !== 'DISCONNECTED' && code !== 'DRILL_CHANGED' && !failures.has(name) && this.all.has(name))
          this.#notices.done(`${name} has now been saved.`, null, `drill ${name}`);
      }
      this.failures = failures;
      if (failures.size > 0) this.#retryTimer = setTimeout(() => void this.reload(), retryIntervalMs);
    }));
  }

  async #save(name: string): Promise<void> {
    const source = this.all.get(name)?.source ?? null;
    const previous = this.#saved.get(name) ?? null;
    if (source === previous) return;
    this.#inFlight = { name, source };
    try {
      const saved = await this.#link.bridge.request('userDrills.write', { name, source, previous });
      this.#saved.delete(name);
      if (source !== null) this.#saved.set(saved.name, source);
      if (saved.name !== name) this.#rename(name, saved.name, previous === null);
    } catch (error) {
      // Give up a deletion that was refused because the file has changed. The next read then shows the file again.
      if (toDisplayableError(error).code === 'DRILL_CHANGED') {
        this.#saved.delete(name);
        void this.reload();
      }
      throw error;
    } finally {
      this.#inFlight = null;
    }
  }

  #rename(from: string, to: string, wasNew: boolean): void {
    // A drill of this page that has not been saved yet may have the new name.
    const displaced = this.all.get(to);
    this.#set(to, this.all.get(from));
    this.#set(from, undefined);
    if (displaced !== undefined) this.add(to, displaced.source);
    const reason = wasNew ? `Another drill has the name ${from}.` : `${from} was changed elsewhere in the meantime.`;
    this.#notices.warn(`Saved as ${to}`, `${reason} Both versions are in the library.`, null, `drill ${from}`);
    this.onRenamed(from, to);
    void this.reload();
  }

  async #load(): Promise<void> {
    try {
      const { drills, problems, directory } = await this.#link.bridge.request('userDrills.list', {});
      const unsaved = this.#listUnsaved();
      const sources = new Map(drills.map(({ name, source }) => [name, source]));
      for (const name of new Set([...this.#saved.keys(), ...sources.keys()])) {
        const source = sources.get(name);
        if (unsaved.includes(name) || source === this.#saved.get(name)) continue;
        if (source === undefined) this.#saved.delete(name);
        else this.#saved.set(name, source);
        this.#set(name, source === undefined ? undefined : unchecked(source));
        this.loadCount++;
      }
      [this.problems, this.directory] = [problems, directory];
    } catch (error) {
      const { code, message } = toDisplayableError(error);
      if (code !== 'DISCONNECTED') this.problems = [message];
    }
  }
}
