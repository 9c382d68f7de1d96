// Reopens the last route when the page is loaded without a URL hash, and remembers the route as the user navigates.

import { untrack } from 'svelte';
import { lastRoutePreferenceName, lastRouteSchema, routeToRemember, routeToReopen } from './last-route.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';
import type { Route } from './route.ts';
import type { Router } from './router.svelte.ts';
import type { WorkspacesState } from './workspaces.svelte.ts';

/** Call this during component initialization, because it creates an effect. */
export function rememberRoute(router: Router, store: PreferenceStore, workspaces: WorkspacesState): void {
  // The effect below depends on this flag instead of the workspace list, which changes every second.
  const isReady = $derived(store.isLoaded && workspaces.list !== null);
  let isFirstRun = true;
  $effect(() => {
    void router.route;
    if (!isReady) return;
    untrack(() => {
      const all = workspaces.list?.workspaces ?? [];
      // Reopen the last route only if the URL has no hash, that is, if the user has neither followed a link nor
      // navigated yet.
      if (isFirstRun && location.hash === '') {
        const last = routeToReopen(store.get(lastRoutePreferenceName, lastRouteSchema, null), all);
        if (last !== null) router.reopen(last);
      }
      isFirstRun = false;
      store.set(lastRoutePreferenceName, routeToRemember(router.route, all));
    });
  });
  openProjectsOnServices(router, workspaces, () => isReady);
}

/**
 * Shows Services in place of the Overview when a project with services is opened. A stopped cluster does not report its
 * services, so this waits for its start, unless the user has chosen a screen by then.
 */
function openProjectsOnServices(router: Router, workspaces: WorkspacesState, isReady: () => boolean): void {
  const workspace = $derived(router.route.workspace);
  const hasServices = $derived(isReady() && workspaces.find(workspace)?.project?.hasServices === true);
  let arrival: { readonly workspace: string | null; readonly destination: Route | null; isDone: boolean } | undefined;
  $effect(() => {
    const [entered, isProject] = [workspace, hasServices];
    untrack(() => {
      if (arrival?.workspace !== entered)
        arrival = { workspace: entered, destination: router.destination, isDone: false };
      if (!isProject || arrival.isDone) return;
      arrival.isDone = true;
      const { screen, path, query } = router.route;
      const isOverview = screen === 'cluster' && path.length + Object.keys(query).length === 0;
      if (isOverview && router.destination === arrival.destination) router.replace('services', []);
    });
  });
}
