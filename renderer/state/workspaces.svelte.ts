// The list of workspaces (local clusters and saved connections). It is loaded whenever the page connects to the
// backend, which then pushes later changes.

import type { ErrorResponse } from '../../main/contract/contract.ts';
import type { WorkspaceList, WorkspaceView } from '../../main/contract/workspace-views.ts';
import { type EngineLink, toDisplayableError } from '../engine/engine-link.ts';

/** Receives a workspace's earlier and new row after each update of the list. */
type RowListener = (before: WorkspaceView, after: WorkspaceView) => void;

export class WorkspacesState {
  /** Null until the list has been loaded. */
  list = $state.raw<WorkspaceList | null>(null);
  refusal = $state.raw<ErrorResponse | null>(null);
  /** Number of restarts seen per workspace. A workspace's page is recreated when its count changes. */
  #restarts = $state.raw<ReadonlyMap<string, number>>(new Map());
  readonly #link: EngineLink;
  readonly #onReport: (workspace: WorkspaceView) => void;
  readonly #onRow: RowListener | undefined;

  /** `onReport` is called once for each start of a local cluster that has a report. */
  constructor(link: EngineLink, onReport: (workspace: WorkspaceView) => void, onRow?: RowListener) {
    this.#onRow = onRow;
    this.#onReport = onReport;
    this.#link = link;
  }

  /** Subscribes to the engine's updates. Returns an unsubscribe function. */
  follow(): () => void {
    const endPushes = this.#link.bridge.subscribe('workspaces.changed', (list) => this.#update(list));
    const endConnection = this.#link.watch(({ phase }) => {
      if (phase === 'connected') void this.#load();
    });
    return () => {
      endPushes();
      endConnection();
    };
  }

  /** Finds a workspace by id. A null id means the workspace that the app was started with. */
  find(id: string | null): WorkspaceView | null {
    return this.list?.workspaces.find((each) => (id === null ? each.isHome : each.id === id)) ?? null;
  }

  /** Returns the same key for both ids of the workspace that the app was started with: its own, and null. */
  keyOf(id: string | null): string {
    return id === null || this.find(id)?.isHome === true ? '' : id;
  }

  restartsOf(id: string | null): number {
    return this.#restarts.get(this.find(id)?.id ?? '') ?? 0;
  }

  async #load(): Promise<void> {
    try {
      this.#update(await this.#link.bridge.request('workspaces.list', {}));
    } catch (error) {
      this.refusal = toDisplayableError(error);
    }
  }

  #update(list: WorkspaceList): void {
    const restarts = new Map(this.#restarts);
    for (const { id, run } of list.workspaces) {
      const before = this.list?.workspaces.find((each) => each.id === id)?.run ?? run;
      if (before !== run && before !== 0) restarts.set(id, (restarts.get(id) ?? 0) + 1);
    }
    for (const workspace of list.workspaces) {
      const before = this.find(workspace.id);
      if (before) this.#onRow?.(before, workspace);
      const isKnown = before?.run === workspace.run && before.report !== undefined;
      // A page that opens later repeats only the warnings.
      const isOldNews = this.list === null && workspace.report?.warnings.length === 0;
      if (workspace.report !== undefined && !isKnown && !isOldNews) this.#onReport(workspace);
    }
    this.#restarts = restarts;
    this.refusal = null;
    this.list = list;
  }
}
