// Drills and Learn stay usable while their cluster is stopped, so their controls must know whether they can run anything.

import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import type { AppState } from './context.ts';
import type { Route } from './route.ts';

/** Returns the displayed workspace if it is not running, and otherwise null. */
export function findStoppedWorkspace({
  workspaces,
  router,
}: Pick<AppState, 'workspaces' | 'router'>): WorkspaceView | null {
  const workspace = workspaces.find(router.route.workspace);
  return workspace?.figures === null ? workspace : null;
}

/** Incidents, probes and live runs need the engine of a running cluster. */
export const opensWhileStopped = ({ screen, path }: Route): boolean =>
  (screen === 'drills' && !['run', 'on-call', 'probe'].includes(path[0] ?? '')) ||
  (screen === 'learn' && path[0] !== 'drill');
