// The interface that local and external clusters offer to the app.

import type { ClusterApi } from '../../contract/host.ts';
import type { WorkspaceMetrics } from '../../contract/workspace-views.ts';

export type LocalOrExternalCluster = {
  /** Resolves when the cluster is ready for use. */
  start(): Promise<{ readyMs: number }>;
  /** Stops or disconnects from the cluster, and releases its resources. */
  stop(): Promise<void>;
  api(): ClusterApi;
  figures(): WorkspaceMetrics;
  /** Records the URL of the web UI in the cluster's running.json. Does nothing for an external cluster. */
  setUiUrl(url: string): void;
};
