// Reopens the last route when the page is loaded without a URL hash, and remembers the route as the user navigates.

import { untrack } from 'svelte';
import { lastRoutePreferenceName, lastRouteSchema, routeToRemember, routeToReopen } from './last-route.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';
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
}
