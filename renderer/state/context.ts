// Svelte contexts through which components access the page's shared state.

import { createContext } from 'svelte';
import type { EngineLink } from '../engine/engine-link.ts';
import type { ClusterActions } from './actions.ts';
import type { ClusterModel } from './cluster-model.ts';
import type { ClusterState } from './cluster-state.svelte.ts';
import type { UnsavedInput } from './unsaved-input.svelte.ts';
import type { Notices, Notifier } from './notices.svelte.ts';
import type { DrillProgressTracker } from './drill-feed.svelte.ts';
import type { JobTracker } from './job-feed.svelte.ts';
import type { ProbeProgressTracker } from './probe-feed.svelte.ts';
import type { ProductionClusterGuard } from './production-cluster-guard.svelte.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';
import type { Preferences } from './preferences.svelte.ts';
import type { Router } from './router.svelte.ts';
import type { SavedSchemas } from './schemas.svelte.ts';
import type { ServiceDrillGuard } from './service-drill-guard.svelte.ts';
import type { ClusterUiState } from './screen.svelte.ts';
import type { ServiceFeed } from './service-feed.svelte.ts';
import type { TourFeed } from './tour-feed.svelte.ts';
import type { UserDrills } from './user-drills.svelte.ts';
import type { WorkspaceActions } from './workspace-actions.svelte.ts';
import type { WorkspacesState } from './workspaces.svelte.ts';
import type { BrokerReplicaCounts, HiddenResources } from './hidden-topics.ts';

/** State that survives a switch between workspaces. */
export type AppState = {
  readonly link: EngineLink;
  readonly kept: UnsavedInput;
  readonly userDrills: UserDrills;
  readonly appPreferences: PreferenceStore;
  readonly preferences: Preferences;
  readonly notices: Notices;
  readonly router: Router;
  readonly schemas: SavedSchemas;
  readonly workspaces: WorkspacesState;
  readonly workspaceActions: WorkspaceActions;
};

/** The app-wide state plus the state of the displayed cluster. */
export type ClusterPageState = Omit<AppState, 'notices'> & {
  readonly notices: Notifier;
  readonly cluster: ClusterState;
  readonly clusterPreferences: PreferenceStore;
  readonly drills: DrillProgressTracker;
  /** Whether `cluster` is the temporary cluster of an incident, and not the workspace's own. */
  readonly showsIncidentCluster: boolean;
  readonly jobs: JobTracker;
  readonly probes: ProbeProgressTracker;
  readonly services: ServiceFeed;
  readonly tour: TourFeed;
  readonly screen: ClusterUiState;
  readonly actions: ClusterActions;
  readonly production: ProductionClusterGuard;
  readonly serviceDrill: ServiceDrillGuard;
};

export const [getPage, setPage] = createContext<ClusterPageState>();

/** The current cluster model. Use it only in components that are rendered after the first snapshot has arrived. */
export const [getModel, setModel] = createContext<{
  readonly current: ClusterModel;
  /** The topics and groups for lists. They include finished drills only if internal topics are shown. */
  readonly listed: Pick<ClusterModel, 'topics' | 'groups'>;
  readonly hidden: HiddenResources;
  readonly replicaCountsOf: (brokerId: number) => BrokerReplicaCounts;
}>();
