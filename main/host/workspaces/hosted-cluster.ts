// The interface that local and external clusters offer to the app.

import type { ClusterApi } from '../../contract/host.ts';
import type { ProjectLinkView } from '../../contract/project-link.ts';
import type { JobRunner } from '../../cluster/operations/job-runner.ts';
import type { SavedJobs } from '../../cluster/operations/saved-jobs.ts';
import type { StartReport, WorkspaceMetrics } from '../../contract/workspace-views.ts';

export type LocalOrExternalCluster = {
  readonly jobs: JobRunner;
  readonly savedJobs?: SavedJobs;
  /** Resolves when the cluster is ready for use. */
  start(): Promise<{ readyMs: number }>;
  /** Stops or disconnects from the cluster, and releases its resources. */
  stop(): Promise<void>;
  /** Set by the stop of a local cluster if acknowledged records may be missing after its next start. */
  readonly stopWarning?: string | null;
  readonly report?: StartReport | undefined;
  readonly cleanCount?: number;
  /** Set if `start` would shorten the retention of existing records. It lists the topics, one per line. */
  readonly retentionQuestion?: string | null;
  /** Restores the earlier settings of a local cluster that will not be started. */
  discardChanges?(): void;
  /** The link to the project file of a running local cluster, once `followProject` has read it. */
  readonly projectLink?: ProjectLinkView | undefined;
  /** Follows a local cluster's project file and `cleanCount` until the cluster stops. */
  followProject?(onChange: () => void): void;
  /** Makes an open connection follow a change of its saved read-only setting. */
  applySavedPermission?(): void;
  api(): ClusterApi;
  figures(): WorkspaceMetrics;
  /** Records the URL of the web UI in the cluster's running.json. Does nothing for an external cluster. */
  setUiUrl(url: string): void;
  /** Lets a local cluster restart itself, which it does to save or restore a checkpoint. */
  allowRestarts?(restarter: ClusterRestarter<LocalOrExternalCluster>): void;
};

/**
 * Performs a restart for a cluster's owner. It calls `replace`, which stops the cluster and returns a successor with the
 * same addresses. The owner then starts the successor and uses it from then on. If `replace` rejects, the owner must
 * still stop the old cluster. `activity` is a text for the user, such as "Saving the checkpoint".
 */
export type ClusterRestarter<Cluster> = (activity: string, replace: () => Promise<Cluster>) => Promise<void>;
