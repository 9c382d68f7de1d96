// The cluster and screen that were open last, which the app reopens when it is started without an address. Pure, and
// shared with the desktop shell.

import * as v from 'valibot';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import { readRoute, type Route, writeRoute } from './route.ts';

export const lastRouteEntry = 'lastRoute';
/**
 * The stored last route. `home` identifies the cluster that the app was started with, because a hash without a
 * workspace id refers to that cluster.
 */
export const lastRouteSchema = v.object({ hash: v.string(), home: v.nullable(v.string()) });

type LastRoute = v.InferOutput<typeof lastRouteSchema>;
type Workspaces = readonly Pick<WorkspaceView, 'id' | 'isHome' | 'dataDir'>[];

/**
 * URL parameters that are not remembered, because they open a dialog or carry a file's text instead of identifying a
 * view.
 */
const transientParameters: ReadonlySet<string> = new Set(['reset', 'hold', 'source', 'projectFile']);
const hashLengthMax = 2_048;

export function routeToRemember(route: Route, workspaces: Workspaces): LastRoute {
  const bare = writeRoute({ ...route, path: [], query: {} });
  const query = Object.fromEntries(Object.entries(route.query).filter(([name]) => !transientParameters.has(name)));
  const full = writeRoute({ ...route, query });
  // For the Messages screen, remember only the screen. It restores its own topic and query, because only that screen
  // knows whether the user confirmed the filter expression.
  const hash = route.screen === 'messages' || full.length > hashLengthMax ? bare : full;
  return { hash, home: homeOf(workspaces) };
}

/** Returns null if nothing is remembered, or if the route belongs to a cluster that this app does not have. */
export function routeToReopen(last: LastRoute | null, workspaces: Workspaces): Route | null {
  if (last === null) return null;
  const route = readRoute(last.hash);
  const exists =
    route.workspace === null ? last.home === homeOf(workspaces) : workspaces.some(({ id }) => id === route.workspace);
  return exists ? route : null;
}

function homeOf(workspaces: Workspaces): string | null {
  return workspaces.find(({ isHome }) => isHome)?.dataDir ?? null;
}
