// Notifies a cluster while a visible window shows it, so that its demo workload can slow down at other times.

import type { AppApi } from '../main/contract/host.ts';

export type WindowPresence = {
  /** The API for the window's session. */
  readonly api: AppApi;
  setVisible(isVisible: boolean): void;
};

/**
 * Wraps `app` for one window, which is visible at first. A page follows `cluster.delta` only for the cluster that it
 * shows, so each such subscription is accompanied by one to `window.visible` while the window is visible.
 */
export function trackWindowPresence(app: AppApi): WindowPresence {
  type ShownCluster = { readonly workspace: string | null; leave: (() => void) | null };
  const shownClusters = new Set<ShownCluster>();
  let isWindowVisible = true;
  const update = (shown: ShownCluster): void => {
    if (isWindowVisible && shownClusters.has(shown)) {
      shown.leave ??= app.subscribe('window.visible', shown.workspace, () => undefined);
    } else {
      shown.leave?.();
      shown.leave = null;
    }
  };
  return {
    api: {
      get handlers() {
        return app.handlers;
      },
      cluster: (workspace) => app.cluster(workspace),
      stoppedHandlers: (workspace) => app.stoppedHandlers(workspace),
      subscribe(channel, workspace, receive) {
        const unsubscribe = app.subscribe(channel, workspace, receive);
        if (channel !== 'cluster.delta') return unsubscribe;
        const shown: ShownCluster = { workspace, leave: null };
        shownClusters.add(shown);
        update(shown);
        return () => {
          unsubscribe();
          shownClusters.delete(shown);
          update(shown);
        };
      },
    },
    setVisible(isVisible) {
      isWindowVisible = isVisible;
      for (const shown of shownClusters) update(shown);
    },
  };
}
