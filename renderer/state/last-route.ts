// Decides which route is remembered, and whether it is reopened when the app starts without a URL. The desktop shell
// also uses this module.

import * as v from 'valibot';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import { parseRouteHash, type Route, formatRouteHash } from './route.ts';

export const lastRoutePreferenceName = 'lastRoute';
/**
 * The stored form of the last route. A URL without a cluster id refers to the default cluster. `home` records that
 * cluster's data directory, so that a later change of the default cluster can be detected.
 */
export const lastRouteSchema = v.object({ hash: v.string(), home: v.nullable(v.string()) });

type LastRoute = v.InferOutput<typeof lastRouteSchema>;
type Workspaces = readonly Pick<WorkspaceView, 'id' | 'isHome' | 'dataDir'>[];

/**
 * URL parameters that are not remembered, because they open a dialog or carry a file's text instead of identifying a
 * view.
 */
const transientParameters: ReadonlySet<string> = new Set(['reset', 'hold', 'source']);
const hashLengthMax = 2_048;

export function routeToRemember(route: Route, workspaces: Workspaces): LastRoute {
  const bare = formatRouteHash({ ...route, path: [], query: {} });
  // Remember the `source` URL parameter only on the Events screen, where it is a filter. On other screens it holds the
  // contents of a drill file, which must not be reopened.
  const isRemembered = (name: string): boolean =>
    !transientParameters.has(name) || (route.screen === 'events' && name === 'source');
  const query = Object.fromEntries(Object.entries(route.query).filter(([name]) => isRemembered(name)));
  const full = formatRouteHash({ ...route, query });
  // Drop the path and query from overlong URLs. Also drop them for the Messages screen, which restores its own topic
  // and query.
  const hash = route.screen === 'messages' || full.length > hashLengthMax ? bare : full;
  return { hash, home: homeOf(workspaces) };
}

/** Returns the remembered route, or null if there is none or its cluster is not available under that URL anymore. */
export function routeToReopen(last: LastRoute | null, workspaces: Workspaces): Route | null {
  if (last === null) return null;
  const route = parseRouteHash(last.hash);
  const exists =
    route.workspace === null ? last.home === homeOf(workspaces) : workspaces.some(({ id }) => id === route.workspace);
  return exists ? route : null;
}

function homeOf(workspaces: Workspaces): string | null {
  return workspaces.find(({ isHome }) => isHome)?.dataDir ?? null;
}
