// Tracks whether the open workspace has an incident on a temporary cluster. The screens then show that cluster, because
// the user diagnoses the incident with them.

import type { DrillProgress } from '../../main/contract/drill-views.ts';
import type { EngineLink } from '../engine/engine-link.ts';
import { linkForWorkspace } from '../engine/scoped-link.ts';
import type { Router } from './router.svelte.ts';

export class IncidentCluster {
  #shown = $state.raw<{ readonly workspace: string | null; readonly runId: string } | null>(null);

  /** Returns null unless the workspace's screens must show the cluster of an incident. */
  runIdOf(workspace: string | null): string | null {
    return this.#shown?.workspace === workspace ? this.#shown.runId : null;
  }

  /** Returns an unsubscribe function. */
  follow(link: EngineLink, workspace: string | null, router: Router): () => void {
    const { bridge } = linkForWorkspace(link, workspace);
    let isFollowing = true;
    const update = (run: DrillProgress | null): void => {
      const runId = run?.onCall && run.isOnOwnCluster === true && !run.isOver ? run.runId : null;
      if (!isFollowing || runId === this.runIdOf(workspace)) return;
      this.#shown = runId === null ? null : { workspace, runId };
      // Open the report, because any other screen would silently change to the user's own cluster.
      if (run?.isOver && router.route.screen !== 'workspaces') router.go('drills', ['runs', run.runId]);
    };
    const endPushes = bridge.subscribe('drill.progress', update);
    const endConnection = link.watch(({ phase }) => {
      if (phase !== 'connected') return;
      // A cluster that is stopped or external refuses the request, and has no incident.
      void bridge.request('drill.runs', {}).then(
        ({ current }) => update(current),
        () => update(null),
      );
    });
    return () => {
      isFollowing = false;
      this.#shown = null;
      endPushes();
      endConnection();
    };
  }
}
