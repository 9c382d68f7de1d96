// Actions on workspaces (local clusters and saved connections). This module also tracks which workspace dialog is open.

import type { EngineTransport, Endpoint, InputOf, OutputOf } from '../../main/contract/contract.ts';
import type { ProjectChanges } from '../../main/contract/project-link.ts';
import type { ProjectUpload } from '../../main/contract/project-source.ts';
import { losesDataOnStop, type WorkspaceView } from '../../main/contract/workspace-views.ts';
import { toDisplayableError } from '../engine/engine-link.ts';
import { saveFile } from '../ui/save-file.ts';
import { withErrorNotices, type Notices } from './notices.svelte.ts';
import { announceApply, announceClean } from './project-notices.ts';

/** A project file that the user opened or dropped on the page, and any other files dropped with it. */
export type DroppedProjectFiles = {
  readonly fileName: string;
  readonly text: string;
  readonly others: readonly File[];
};

export type WorkspaceDialog =
  | { readonly kind: 'project'; readonly project: DroppedProjectFiles }
  | { readonly kind: 'clone-progress'; readonly id: string; readonly name: string }
  | { readonly kind: 'restarting'; readonly title: string }
  /** A null name undoes the last restore. */
  | { readonly kind: 'restore'; readonly workspace: WorkspaceView; readonly name: string | null }
  | { readonly kind: 'checkpoints' | 'interrupt' | 'end-exercise' | 'allow-changes'; readonly workspace: WorkspaceView }
  | { readonly kind: 'create' | 'connect' | 'import' }
  | {
      readonly kind: 'edit' | 'duplicate' | 'stop' | 'reset' | 'delete' | 'kafka-connect' | 'clone' | 'compare';
      readonly workspace: WorkspaceView;
    };

export class WorkspaceActions {
  dialog = $state.raw<WorkspaceDialog | null>(null);
  readonly #bridge: EngineTransport;
  readonly #notices: Notices;
  readonly #requestOrNotify: ReturnType<typeof withErrorNotices>;

  constructor(bridge: EngineTransport, notices: Notices) {
    this.#bridge = bridge;
    this.#notices = notices;
    this.#requestOrNotify = withErrorNotices(bridge, notices);
  }

  open(dialog: WorkspaceDialog): void {
    this.dialog = dialog;
  }

  close(): void {
    this.dialog = null;
  }

  async start({ id, name, settings }: WorkspaceView, confirmed?: string): Promise<void> {
    return settings.kind === 'external' ? this.startById(id, name, confirmed) : this.startLocal(id, name, confirmed);
  }

  /** Starts a local cluster by id, because a newly created one may not be in the workspace list yet. */
  async startLocal(id: string, name: string, confirmed?: string): Promise<void> {
    await this.#requestOrNotify('workspaces.start', { id, confirmed }, `${name} could not be started`);
  }

  /**
   * Connects to a cluster that another process runs, through a saved connection to its address. Returns the
   * connection's id, or null if it could not be created or needs a login from the user.
   */
  async connectToOtherProcess(
    { name, runningAt }: WorkspaceView,
    all: readonly WorkspaceView[],
  ): Promise<string | null> {
    if (runningAt === undefined) {
      this.open({ kind: 'connect' });
      return null;
    }
    const settings = {
      kind: 'external',
      bootstrap: runningAt,
      protocol: 'PLAINTEXT',
      mechanism: 'PLAIN',
      user: '',
      authority: null,
      certificate: null,
      environment: 'local',
      readOnly: false,
    } as const;
    const input = { name: `${name.slice(0, 35)} at ${runningAt.split(',')[0]}`, settings };
    const connection =
      all.find(
        (each) =>
          each.settings.kind === 'external' && (each.settings.bootstrap === runningAt || each.name === input.name),
      ) ?? (await this.#requestOrNotify('workspaces.create', input, `No connection to ${name}`));
    if (connection === undefined) return null;
    await this.startById(connection.id, name);
    return connection.id;
  }

  async declineStart({ id, name }: WorkspaceView): Promise<void> {
    await this.#requestOrNotify('workspaces.stop', { id }, `The start of ${name} could not be cancelled`);
  }

  /**
   * Connects to an external cluster. Takes an id instead of a `WorkspaceView`, because a connection that was just saved
   * may not have one yet.
   */
  async startById(id: string, name: string, confirmed?: string): Promise<void> {
    await this.#requestOrNotify('workspaces.start', { id, confirmed }, `No connection to ${name}`);
  }

  /** Stops a local cluster or disconnects from an external one. Asks first if that would end an on-call exercise. */
  async stop(workspace: WorkspaceView): Promise<void> {
    // A cluster that refuses the request is not running a drill.
    const runs =
      workspace.settings.kind === 'local' ? await this.request('drill.runs', {}, workspace.id).catch(() => null) : null;
    if (runs?.current?.onCall?.isClosed === false) this.open({ kind: 'end-exercise', workspace });
    else await this.stopUnlessDataIsAtRisk(workspace);
  }

  /** Opens a confirmation dialog if the cluster is ephemeral and stopping would delete its data, or if a job or a move is running. */
  async stopUnlessDataIsAtRisk(workspace: WorkspaceView): Promise<void> {
    if (losesDataOnStop(workspace)) return this.open({ kind: 'stop', workspace });
    const isBusy =
      workspace.figures?.throttledTopics !== undefined || workspace.openJobs?.some(({ isRunning }) => isRunning);
    if (isBusy) return this.open({ kind: 'interrupt', workspace });
    await this.stopNow(workspace);
  }

  /** Stops and starts a local cluster. If the stop needs a confirmation, the start is left to the user. */
  async restart(workspace: WorkspaceView): Promise<void> {
    const { id, name, openJobs, figures, drilling } = workspace;
    if (drilling || openJobs?.some(({ isRunning }) => isRunning) || figures?.throttledTopics)
      return this.stop(workspace);
    const stopped = await this.#requestOrNotify('workspaces.stop', { id }, `${name} could not be stopped`);
    if (stopped !== undefined) await this.start(workspace);
  }

  /** Applies the upload, or else the cluster's linked project file. Throws on failure. */
  async applyProject(id: string, fileName: string, { token }: ProjectChanges, upload?: ProjectUpload): Promise<void> {
    announceApply(this.#notices, id, fileName, await this.request('project.apply', { token, upload }, id));
  }

  async makeReadOnly({ id, name }: WorkspaceView): Promise<void> {
    const input = { id, readOnly: true };
    const saved = await this.#requestOrNotify('workspaces.setReadOnly', input, `${name} could not be made read-only`);
    if (saved !== undefined) this.#notices.done(`${name} is now read-only.`);
  }

  async stopNow(workspace: WorkspaceView): Promise<void> {
    const { id, name } = workspace;
    const stopped = await this.#requestOrNotify('workspaces.stop', { id }, `${name} could not be stopped`);
    if (stopped === undefined) return;
    const retry = () => void this.start(workspace);
    if (workspace.settings.kind === 'external') {
      const remains = workspace.figures?.throttledTopics
        ? 'its throttle remains'
        : 'the cluster itself is not affected';
      const effect = workspace.openJobs ? 'its jobs stay unfinished' : remains;
      this.#notices.done(`Disconnected from ${name}; ${effect}.`, {
        label: 'Reconnect',
        run: retry,
      });
    } else this.#notices.done(`${name} has stopped.`, { label: 'Start it', run: retry }, `start of ${id}`);
  }

  async export({ id, name }: WorkspaceView, withSecrets = false): Promise<void> {
    const file = await this.#requestOrNotify('workspaces.export', { id, withSecrets }, `${name} could not be exported`);
    if (file === undefined) return;
    saveFile(file.fileName, 'application/json', file.text);
    this.#reportOmissions(file.omitted);
  }

  /** Imports a cluster, warns of its omissions, and returns its id. */
  async import(input: InputOf<'workspaces.import'>): Promise<string> {
    const { id, omitted } = await this.request('workspaces.import', input);
    this.#reportOmissions(omitted);
    return id;
  }

  #reportOmissions(omitted: readonly string[]): void {
    if (omitted.length > 0)
      this.#notices.warn(
        'The file is not a full copy of the cluster',
        `It leaves out ${omitted.join('; ')}.`,
        null,
        'export',
      );
  }

  async saveCheckpoint({ id }: WorkspaceView, name: string, replace: boolean): Promise<void> {
    const saving = this.request('checkpoints.save', { name, replace }, id);
    if (!(await this.#awaitRestart(`Saving “${name}”`, saving))) return;
    const { warning } = await saving;
    if (warning === undefined) this.#notices.done(`Saved the checkpoint “${name}”.`);
    else this.#notices.warn(`Saved the checkpoint “${name}”, but records are at risk`, warning, null, 'checkpoint');
  }

  /** Restores a checkpoint, or undoes the last restore if `name` is null. */
  async restoreCheckpoint(workspace: WorkspaceView, name: string | null): Promise<void> {
    const restoring = this.request('checkpoints.restore', { name }, workspace.id);
    if (!(await this.#awaitRestart(name === null ? 'Undoing the restore' : `Restoring “${name}”`, restoring))) return;
    if (name === null) return this.#notices.done('The restore was undone.');
    const undo = { label: 'Undo…', run: () => this.open({ kind: 'restore', workspace, name: null }) };
    this.#notices.done(`Restored the checkpoint “${name}”.`, undo);
  }

  /** A restart recreates the page with all its dialogs, so the progress and the outcome are tracked here. */
  async #awaitRestart(title: string, request: Promise<unknown>): Promise<boolean> {
    const progress = { kind: 'restarting', title } as const;
    this.open(progress);
    try {
      await request;
      return true;
    } catch (error) {
      this.#notices.refused(`${title} failed`, toDisplayableError(error));
      return false;
    } finally {
      if (this.dialog === progress) this.close();
    }
  }

  // Sends a request to the backend. Throws on failure instead of showing a notice, so that the calling dialog can
  // display the error.

  request<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>, workspace?: string): Promise<OutputOf<Name>> {
    return this.#bridge.request(endpoint, input, workspace);
  }

  /** Stops a cluster that loses its data when it stops (see `losesDataOnStop`). */
  async stopAndDeleteData({ id, name }: WorkspaceView): Promise<void> {
    await this.#bridge.request('workspaces.stop', { id });
    this.#notices.done(`${name} has stopped; its data was removed.`);
  }

  async startClean(workspace: WorkspaceView, input: InputOf<'cluster.clean'>): Promise<void> {
    announceClean(this.#notices, workspace, await this.request('cluster.clean', input, workspace.id));
  }

  /** Removes all data of a local cluster. A running one is stopped first, and started again. */
  async wipe(workspace: WorkspaceView): Promise<void> {
    const { id, name, state } = workspace;
    const wasRunning = state === 'running' || state === 'starting';
    if (wasRunning) await this.#bridge.request('workspaces.stop', { id });
    if (!losesDataOnStop(workspace)) await this.#bridge.request('workspaces.reset', { id });
    if (wasRunning) await this.start(workspace);
    this.#notices.done(`All data of ${name} was removed.`);
  }

  async delete({ id, name }: WorkspaceView): Promise<void> {
    await this.#bridge.request('workspaces.delete', { id });
    this.#notices.done(`${name} was deleted.`);
  }

  notify(text: string): void {
    this.#notices.done(text);
  }
}
