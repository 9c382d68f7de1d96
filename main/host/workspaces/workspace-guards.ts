// Rejects actions on a workspace that is running, being copied or incomplete.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { CloneJobManager } from './clone-job-manager.ts';
import type { WorkspaceLifecycle } from './workspace-lifecycle.ts';
import type { WorkspaceStore, StoredWorkspace } from './workspace-store.ts';

export class WorkspaceGuards {
  readonly #store: WorkspaceStore;
  readonly #clones: CloneJobManager;
  readonly #lifecycles: ReadonlyMap<string, WorkspaceLifecycle>;

  constructor(store: WorkspaceStore, clones: CloneJobManager, lifecycles: ReadonlyMap<string, WorkspaceLifecycle>) {
    this.#store = store;
    this.#clones = clones;
    this.#lifecycles = lifecycles;
  }

  requireIdle(id: string, action: string): void {
    this.requireStopped(id, action);
    const workspace = this.#store.get(id);
    this.requireNotBeingCopied(workspace);
    // The source cluster must not be changed while it is being cloned, or the rest of the clone could come from a
    // different cluster. Starting the source is allowed, because cloning reads it over the Kafka protocol.
    if (!this.#clones.isSourceOfRunningJob(id)) return;
    const advice = `wait until the clone is complete, or cancel it, before you ${action}`;
    throw new ClusterError('WORKSPACE_BUSY', `${workspace.name} is being cloned`, advice);
  }

  /**
   * Throws if the workspace is being copied, because starting or changing it could corrupt the copy. This covers the
   * source and the target of a duplication with data, and a clone that is still being built.
   */
  requireNotBeingCopied({ id, name }: StoredWorkspace): void {
    if (!this.#store.isBeingCopied(id) && this.#clones.stateOf(id) !== 'building') return;
    throw new ClusterError('WORKSPACE_BUSY', `${name} is being copied`, 'wait until the copy is complete');
  }

  requireFinishedClone(id: string): void {
    const { name } = this.#store.get(id);
    if (this.#clones.stateOf(id) === undefined) return;
    throw new ClusterError('CLONE_INCOMPLETE', `${name} is an incomplete clone`, 'finish the clone, or delete it');
  }

  requireStopped(id: string, action: string): void {
    const workspace = this.#store.get(id);
    if (workspace.runBy !== null) throw runningElsewhereError(workspace, workspace.runBy);
    const hosted = this.#lifecycles.get(id);
    if (!hosted?.cluster && hosted?.state !== 'starting') return;
    throw new ClusterError('WORKSPACE_RUNS', `${workspace.name} is running`, `stop it before you ${action}`);
  }
}

export function runningElsewhereError({ name }: StoredWorkspace, pid: number): ClusterError {
  return new ClusterError(
    'DIRECTORY_IN_USE',
    `${name} is in use by highwater with pid ${pid}`,
    'stop that process first',
  );
}
