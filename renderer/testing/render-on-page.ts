// Renders a component with the page's real state objects, which are connected to a fake engine.

import { render } from '@testing-library/svelte';
import { userEvent } from '@testing-library/user-event';
import type { Component } from 'svelte';
import { expect, onTestFinished } from 'vitest';
import type { ClusterView } from '../../main/contract/views.ts';
import { controllerIdsOf } from '../../main/core/nodes.ts';
import type { EngineLink } from '../engine/engine-link.ts';
import { ClusterActions } from '../state/actions.ts';
import { buildClusterModel } from '../state/cluster-model.ts';
import { ClusterState } from '../state/cluster-state.svelte.ts';
import type { ClusterPageState } from '../state/context.ts';
import { DrillProgressTracker } from '../state/drill-feed.svelte.ts';
import { buildTestClusterView } from '../state/fixtures.test-data.ts';
import { JobTracker } from '../state/job-feed.svelte.ts';
import { Notices } from '../state/notices.svelte.ts';
import { PreferenceStore } from '../state/preference-store.svelte.ts';
import { Preferences } from '../state/preferences.svelte.ts';
import { TourFeed } from '../state/tour-feed.svelte.ts';
import { ProbeProgressTracker } from '../state/probe-feed.svelte.ts';
import { ServiceDrillGuard } from '../state/service-drill-guard.svelte.ts';
import { ProductionClusterGuard } from '../state/production-cluster-guard.svelte.ts';
import { Router } from '../state/router.svelte.ts';
import { SavedSchemas } from '../state/schemas.svelte.ts';
import { ClusterUiState } from '../state/screen.svelte.ts';
import { ServiceFeed } from '../state/service-feed.svelte.ts';
import { UnsavedInput } from '../state/unsaved-input.svelte.ts';
import { UserDrills } from '../state/user-drills.svelte.ts';
import { WorkspaceActions } from '../state/workspace-actions.svelte.ts';
import { WorkspacesState } from '../state/workspaces.svelte.ts';
import { FakeEngine, type FakeHandlers } from './fake-engine.ts';
import PageContext from './PageContext.svelte';

type Options = {
  /** The engine's responses. A request to any other endpoint fails the test. */
  readonly handlers?: FakeHandlers;
  /** The differences from the cluster of `buildTestClusterView`. */
  readonly cluster?: Partial<ClusterView>;
  /** The page's address, such as `#/topics/orders`. */
  readonly hash?: string;
  /** Changes the page's state before the component is created, for example to store a preference. */
  readonly prepare?: (page: ClusterPageState) => void;
};

const preferenceHandlers: FakeHandlers = {
  'preferences.read': () => ({ entries: [], isPersistent: true }),
  'preferences.write': () => null,
};

/**
 * Creates the state of a page that has received its first snapshot. Except for the preferences, no state object follows
 * the engine or a clock until the test calls its `follow`. The data thus never becomes stale, however slow the test is.
 */
function createPageState(link: EngineLink, view: ClusterView) {
  const notices = new Notices();
  const onRefused = notices.refused.bind(notices);
  const appPreferences = new PreferenceStore({ link, scope: 'app', onRefused });
  const clusterPreferences = new PreferenceStore({ link, scope: { workspace: null }, onRefused });
  for (const store of [appPreferences, clusterPreferences]) {
    store.isLoaded = true;
    onTestFinished(store.follow());
  }
  const cluster = new ClusterState(link);
  cluster.connection = { phase: 'connected' };
  cluster.model = buildClusterModel(view);
  const userDrills = new UserDrills(link, notices);
  const router = new Router();
  return {
    link,
    kept: new UnsavedInput(),
    userDrills,
    notices,
    router,
    cluster,
    appPreferences,
    clusterPreferences,
    preferences: new Preferences(appPreferences),
    schemas: new SavedSchemas(appPreferences),
    workspaces: new WorkspacesState(link, () => undefined),
    workspaceActions: new WorkspaceActions(link.bridge, notices),
    drills: new DrillProgressTracker(link, userDrills),
    jobs: new JobTracker(link, notices),
    probes: new ProbeProgressTracker(link),
    services: new ServiceFeed(link, notices),
    tour: new TourFeed(link, notices),
    screen: new ClusterUiState(),
    production: new ProductionClusterGuard(() => null),
    serviceDrill: new ServiceDrillGuard(() => Promise.resolve(true)),
    showsIncidentCluster: false,
    actions: new ClusterActions(
      link.bridge,
      notices,
      () => router.route.screen === 'cluster',
      () => controllerIdsOf(cluster.model?.facts ?? {}),
      () => Promise.resolve(true),
      () => cluster.model?.topics ?? [],
    ),
  } satisfies ClusterPageState;
}

/** Renders `component` until the test ends. Find its elements with Testing Library's `screen`. */
export function renderOnPage<Props extends Record<string, unknown>>(
  component: Component<Props>,
  props: NoInfer<Props>,
  { handlers = {}, cluster = {}, hash = '', prepare }: Options = {},
) {
  location.hash = hash;
  const engine = new FakeEngine({ ...preferenceHandlers, ...handlers });
  const page = createPageState(engine, buildTestClusterView(cluster));
  prepare?.(page);
  const { rerender } = render(
    component as Component<Record<string, unknown>>,
    { props },
    { wrapper: PageContext, wrapperProps: { page } },
  );
  onTestFinished(() => expect(engine.unexpectedRequests).toEqual([]));
  return { engine, page, user: userEvent.setup(), rerender: (changes: Partial<Props>) => rerender(changes) };
}
