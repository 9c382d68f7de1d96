// Reopens the last route when the page was loaded without an address, and keeps the remembered route current.

import { untrack } from 'svelte';
import { lastRouteEntry, lastRouteSchema, routeToRemember, routeToReopen } from './last-route.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';
import type { Router } from './router.svelte.ts';
import type { WorkspacesState } from './workspaces.svelte.ts';

/** Reopens the last route and keeps it stored. Call it during component initialization. */
export function rememberRoute(router: Router, store: PreferenceStore, workspaces: WorkspacesState): void {
  // The workspace list changes every second, so make the effect depend only on whether it has loaded.
  const isReady = $derived(store.isLoaded && workspaces.list !== null);
  let isFirstRun = true;
  $effect(() => {
    void router.route;
    if (!isReady) return;
    untrack(() => {
      const all = workspaces.list?.workspaces ?? [];
      // The hash is empty only if the page was opened without an address and the user has not navigated since.
      if (isFirstRun && location.hash === '') {
        const last = routeToReopen(store.get(lastRouteEntry, lastRouteSchema, null), all);
        if (last !== null) router.reopen(last);
      }
      isFirstRun = false;
      store.set(lastRouteEntry, routeToRemember(router.route, all));
    });
  });
}
