<!--
  The page of one workspace (a local cluster or a connection to an external one). It provides the frame around the
  screens, and the global shortcuts. It is recreated when the workspace changes or the cluster restarts, so that data
  from different clusters or runs never mix.
-->
<script lang="ts">
  import { IsUsingKeyboard } from 'bits-ui';
  import { onMount, untrack } from 'svelte';
  import DrillDrop from './features/drills/drafts/DrillDrop.svelte';
  import GenerateDialog from './features/records/generate/GenerateDialog.svelte';
  import GroupAlerts from './features/groups/GroupAlerts.svelte';
  import OnCallBar from './features/drills/on-call/OnCallBar.svelte';
  import ConfirmMoveDialog from './features/shell/jobs/ConfirmMoveDialog.svelte';
  import UnfinishedJobs from './features/shell/jobs/UnfinishedJobs.svelte';
  import { termExplainer } from './features/learn/terms-on-page.ts';
  import TermsDialog from './features/learn/TermsDialog.svelte';
  import DataLossDialog from './features/shell/DataLossDialog.svelte';
  import ConfirmSendDialog from './features/records/saved/ConfirmSendDialog.svelte';
  import Palette from './features/shell/palette/Palette.svelte';
  import ConnectClientDialog from './features/cluster/connect-client/ConnectClientDialog.svelte';
  import ClusterHeader from './features/shell/ClusterHeader.svelte';
  import KeysDialog from './features/shell/KeysDialog.svelte';
  import ConnectionBar from './features/shell/ConnectionBar.svelte';
  import NoticeList from './features/shell/NoticeList.svelte';
  import ProductionDialog from './features/shell/ProductionDialog.svelte';
  import ProjectBar from './features/shell/project/ProjectBar.svelte';
  import Rail from './features/shell/Rail.svelte';
  import ScreenFrame from './views/ScreenFrame.svelte';
  import ServiceDrillBar from './features/shell/ServiceDrillBar.svelte';
  import StatusBar from './features/shell/StatusBar.svelte';
  import type { ClusterModel } from './state/cluster-model.ts';
  import { linkForWorkspace, linkForCluster, linkForIncident } from './engine/scoped-link.ts';
  import StoppedHeader from './views/StoppedHeader.svelte';
  import { opensWhileStopped } from './state/stopped-workspace.ts';
  import StoppedScreen from './views/StoppedScreen.svelte';
  import { controllerIdsOf } from '../main/core/nodes.ts';
  import { ClusterActions } from './state/actions.ts';
  import { ClusterNotices } from './state/notices.svelte.ts';
  import { ClusterState } from './state/cluster-state.svelte.ts';
  import { type AppState, type ClusterPageState, setModel, setPage } from './state/context.ts';
  import { DrillProgressTracker } from './state/drill-feed.svelte.ts';
  import { JobTracker } from './state/job-feed.svelte.ts';
  import { PreferenceStore } from './state/preference-store.svelte.ts';
  import { ProbeProgressTracker } from './state/probe-feed.svelte.ts';
  import { chooseScreenPath } from './state/sidebar.ts';
  import { ProductionClusterGuard } from './state/production-cluster-guard.svelte.ts';
  import { promptForDiskLoss } from './state/data-loss-prompts.ts';
  import { ClusterUiState } from './state/screen.svelte.ts';
  import { ServiceDrillGuard } from './state/service-drill-guard.svelte.ts';
  import { ServiceFeed } from './state/service-feed.svelte.ts';
  import { TourFeed } from './state/tour-feed.svelte.ts';
  import AddBrokerDialog from './features/cluster/brokers/AddBrokerDialog.svelte';
  import ErrorFaultDialog from './features/cluster/faults/ErrorFaultDialog.svelte';
  import RemoveBrokerDialog from './features/cluster/brokers/RemoveBrokerDialog.svelte';
  import CreateTopicDialog from './features/topics/CreateTopicDialog.svelte';
  import DeleteTopicsDialog from './features/topics/DeleteTopicsDialog.svelte';
  import MoveDialog from './features/topics/MoveDialog.svelte';
  import WorkspaceDialogs from './features/shell/cluster-list/WorkspaceDialogs.svelte';
  import { focusNextList } from './ui/focus-next-list.ts';
  import { isTyping } from './ui/is-typing.ts';
  import { setFallbackErrorReporter } from './ui/late-refusal.ts';
  import { setConnectionPermission } from './ui/read-only.ts';
  import { setExtraRowHeight } from './ui/extra-row-height.ts';
  import TooltipLayer from './ui/TooltipLayer.svelte';
  import { openNearestMenu } from './ui/context-menu.ts';
  import { screens } from './features/navigation/screens.ts';
  import WaitingScreen from './views/WaitingScreen.svelte';
  import { ownerOf } from '../main/contract/ownership.ts';
  import { buildWorkspaceMenu } from './features/shell/cluster-list/workspace-menu.ts';
  import { countBrokerReplicas, findHiddenResources } from './state/hidden-topics.ts';
  import { restrictSelectAll } from './ui/select-content.ts';

  type Props = {
    owners: AppState;
    workspace: string | null;
    /** The run id of the incident whose temporary cluster is shown in place of the workspace's, or null. */
    incident: string | null;
  };
  const { owners, workspace, incident }: Props = $props();
  // The props never change during this component's lifetime, so they are read untracked.
  const notices = untrack(() => {
    const { notices: all, workspaces: clusters } = owners;
    const thisWorkspace = workspace;
    return new ClusterNotices(all, () => clusters.find(thisWorkspace)?.name ?? 'The last cluster');
  });
  const page: ClusterPageState = untrack(() => {
    const { workspaces: all } = owners;
    const production = new ProductionClusterGuard(() => {
      const shown = all.find(workspace);
      if (shown?.settings.kind !== 'external') return null;
      // If this returns the cluster's name, `ProductionClusterGuard` asks the user to confirm destructive requests. A
      // read-only connection needs no confirmation, because it rejects those requests anyway.
      return shown.settings.environment === 'production' && !shown.settings.readOnly ? shown.name : null;
    });
    const shownClusterId = (): string | undefined => untrack(() => ownCluster.model?.facts.clusterId) || undefined;
    const scoped = (incident === null ? linkForWorkspace : linkForIncident)(owners.link, workspace);
    const serviceDrill = new ServiceDrillGuard((prompt) => ownScreen.confirmDataLoss(prompt));
    const link = linkForCluster(serviceDrill.guard(production.guard(scoped)), shownClusterId);
    const ownCluster = new ClusterState(link);
    const ownScreen = new ClusterUiState();
    const ownActions = new ClusterActions(
      ownCluster.bridge,
      notices,
      () => owners.router.route.screen === 'cluster',
      () => controllerIdsOf(ownCluster.model?.facts ?? {}),
      (loss, ids) =>
        ownScreen.confirmDataLoss(ownCluster.model && promptForDiskLoss(loss, ids, ownCluster.model, hidden)),
      () => ownCluster.model?.topics ?? [],
    );
    const drills = new DrillProgressTracker(link, owners.userDrills);
    const probes = new ProbeProgressTracker(link);
    const thisWorkspace = {
      cluster: ownCluster,
      drills,
      probes,
      jobs: new JobTracker(link, notices),
      services: new ServiceFeed(link, notices),
      tour: new TourFeed(link, notices),
      screen: ownScreen,
      actions: ownActions,
    };
    const clusterPreferences = new PreferenceStore({
      link: owners.link,
      scope: { workspace },
      onRefused: (failureText, refusal) => notices.refused(failureText, refusal),
    });
    return {
      ...owners,
      ...thisWorkspace,
      clusterPreferences,
      production,
      serviceDrill,
      notices,
      showsIncidentCluster: incident !== null,
    };
  });
  setPage(page);
  setFallbackErrorReporter((failureText, refusal) => page.notices.refused(failureText, refusal));
  setExtraRowHeight(() => (page.preferences.density === 'comfortable' ? 8 : 0));
  const { cluster, preferences, screen, router, workspaces } = page;
  // Track from startup whether the last input was from the keyboard or the mouse. A menu opened by keyboard highlights
  // its first item, but the menu is created too late to see that key press.
  new IsUsingKeyboard();
  onMount(() => page.clusterPreferences.follow());
  onMount(() => cluster.follow());
  onMount(() => page.drills.follow());
  onMount(() => page.probes.follow());
  onMount(() => page.tour.follow());
  onMount(() => () => notices.leave());
  const thisWorkspace = $derived(workspaces.find(workspace));
  setConnectionPermission({
    get isReadOnly() {
      return cluster.model?.facts.external?.isReadOnly === true;
    },
    askToAllowChanges() {
      if (thisWorkspace) page.workspaceActions.open({ kind: 'allow-changes', workspace: thisWorkspace });
    },
  });
  /** Whether the screen that lists all clusters is shown. That screen does not need a running cluster. */
  const showsClusterList = $derived(router.route.screen === 'workspaces');
  const isLocal = $derived(thisWorkspace?.settings.kind === 'local' || cluster.model?.facts.external === null);
  const isStopped = $derived(thisWorkspace !== null && thisWorkspace.figures === null);
  const hasCluster = $derived(cluster.model !== null && !isStopped);
  const showsStoppedDrills = $derived(isStopped && isLocal && opensWhileStopped(router.route));
  /** A run's page names the cluster that it ran on. The open cluster's status above it would be taken for the run's. */
  const showsRun = $derived.by(() => {
    const { screen: name, path } = router.route;
    if (name !== 'drills') return false;
    if (path[0] === 'run') return page.drills.run?.isOnOwnCluster === true && incident === null;
    return path[0] === 'what-if' || (isLocal && path[0] === 'runs' && path.length > 1);
  });
  const canBeDrilled = $derived(hasCluster && isLocal && cluster.connection.phase === 'connected');
  $effect(() => (canBeDrilled ? untrack(() => page.serviceDrill.follow(cluster)) : undefined));
  $effect(() => (hasCluster ? untrack(() => page.jobs.follow()) : undefined));
  const hasServices = $derived(hasCluster && (cluster.model?.facts.declaredServices ?? []).length > 0);
  $effect(() => (hasServices ? untrack(() => page.services.follow()) : undefined));

  const allTopics = $derived(cluster.model?.topics ?? []);
  const allGroups = $derived(cluster.model?.groups ?? []);
  const hidesDrills = $derived(
    cluster.model?.facts.external === null && !page.drills.isRunning && !preferences.showInternal,
  );
  const owned = $derived(cluster.model?.facts.owned);
  const hidden = $derived(
    findHiddenResources(allTopics, { hidesInternal: !preferences.showInternal, hidesDrills }, { owned }),
  );
  const hasHiddenDrills = $derived(hidesDrills && (owned ?? []).some(({ owner }) => owner === 'drill'));
  // The topics are derived separately, so that a group's commit leaves their list unchanged.
  const listedTopics = $derived(
    hasHiddenDrills ? allTopics.filter(({ topic }) => ownerOf({ owned }, 'topic', topic) !== 'drill') : allTopics,
  );
  const listed = $derived({
    topics: listedTopics,
    groups: hasHiddenDrills ? allGroups.filter(({ groupId }) => !hidden.hasGroup(groupId)) : allGroups,
  });
  const replicaCountsOf = $derived(countBrokerReplicas(cluster.model?.partitions ?? new Map(), hidden));

  setModel({
    get hidden() {
      return hidden;
    },
    replicaCountsOf: (brokerId) => replicaCountsOf(brokerId),
    get listed() {
      return listed;
    },
    get current(): ClusterModel {
      if (cluster.model === null)
        throw new Error('a component that needs the model was shown before the first snapshot');
      return cluster.model;
    },
  });

  function onkeydown(event: KeyboardEvent): void {
    if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k') {
      event.preventDefault();
      screen.paletteOpen = !screen.paletteOpen;
      return;
    }
    restrictSelectAll(event);
    if (
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      isTyping(event) ||
      document.querySelector('[role="dialog"], [role="menu"]')
    )
      return;
    const goToKey = performance.now() - goPressedAtMs < goShortcutTimeoutMs ? event.key.toLowerCase() : null;
    goPressedAtMs = event.key === 'g' ? performance.now() : -Infinity;
    const target = goToKey === null ? undefined : screens.find((entry) => entry.key === goToKey);
    if (target) {
      goPressedAtMs = -Infinity;
      event.preventDefault();
      router.go(target.name, chooseScreenPath(target.name, cluster.model?.facts.services));
      return;
    }
    // When no control has focus, ArrowDown moves focus into the screen's list.
    const isOnPage = event.target instanceof Element && event.target.matches('body, main');
    if (event.key === 'ArrowDown' && isOnPage && focusNextList(null)) {
      event.preventDefault();
      return;
    }
    const act = keys[event.key.toLowerCase()];
    if (act) {
      // Do not treat Space as a global shortcut while a button, link or switch has focus.
      if (event.key === ' ' && event.target instanceof Element && event.target.closest('button, a, [role="switch"]'))
        return;
      event.preventDefault();
      act();
    } else if (/^[1-9]$/.test(event.key)) {
      const button = document.getElementById(`broker-menu-${event.key}`);
      button?.focus();
      button?.click();
    }
  }

  /** Time allowed between `g` and the screen's letter in a "go to" shortcut. */
  const goShortcutTimeoutMs = 1_000;
  let goPressedAtMs = -Infinity;

  const keys: Readonly<Record<string, () => void>> = {
    // A screen's main search box has the `data-search` attribute.
    '/': () => document.querySelector<HTMLInputElement>('[data-search]')?.focus(),
    // `c` opens the Create topic dialog. It does nothing on the list of all clusters, where the target cluster would be
    // ambiguous.
    c: () => (screen.createTopicOpen = cluster.model !== null && !showsClusterList),
    i: () => (preferences.showInternal = !preferences.showInternal),
    t: () => preferences.nextTheme(),
    escape: () => [...document.querySelectorAll<HTMLElement>('[data-closes]')].at(-1)?.click(),
    '?': () => (screen.keysOpen = true),
    ' ': () => cluster.togglePause(),
  };
</script>

<svelte:window
  {onkeydown}
  onpagehide={() => void page.clusterPreferences.flush()}
  oncontextmenu={(event) => openNearestMenu(event.target) && event.preventDefault()}
/>

<div class="app">
  <Rail />
  <div class="page">
    <ConnectionBar />
    {#if showsClusterList || showsStoppedDrills || hasCluster}
      {#if showsStoppedDrills}
        {#if thisWorkspace && !showsRun}<StoppedHeader workspace={thisWorkspace} />{/if}
      {:else if !showsClusterList}
        {#if !showsRun}
          <ClusterHeader menu={thisWorkspace ? buildWorkspaceMenu(thisWorkspace, page.workspaceActions) : []} />
        {/if}
        {#if thisWorkspace?.project && !showsRun && incident === null}
          <ProjectBar workspace={thisWorkspace} link={thisWorkspace.project} />
        {/if}
        <OnCallBar />
        <UnfinishedJobs />
      {/if}
      <ServiceDrillBar />
      <!--
        The list of all clusters and the screens of one cluster share this ScreenFrame, so that it keeps its cache of
        loaded screens when the user switches between them.
      -->
      <ScreenFrame />
      {#if !showsClusterList && hasCluster}<StatusBar />{/if}
    {:else if isStopped && thisWorkspace}
      <StoppedScreen workspace={thisWorkspace} />
    {:else}
      <WaitingScreen />
    {/if}
  </div>
</div>
<Palette />
<KeysDialog />
<TermsDialog />
<WorkspaceDialogs />
{#if cluster.model}
  <CreateTopicDialog />
  <ConnectClientDialog />
  {#if screen.generateInto !== null}
    {#key screen.generateInto}<GenerateDialog topic={screen.generateInto} {workspace} />{/key}
  {/if}
  {#if screen.recordToSend !== null}<ConfirmSendDialog />{/if}
  <DeleteTopicsDialog />
  <MoveDialog />
  {#if screen.moveRequest !== null}<ConfirmMoveDialog request={screen.moveRequest} />{/if}
  <AddBrokerDialog />
  <RemoveBrokerDialog />
  <DataLossDialog />
  {#if screen.brokerToFail !== null}
    <ErrorFaultDialog brokerId={screen.brokerToFail} onclose={() => (screen.brokerToFail = null)} />
  {/if}
{/if}
<ProductionDialog />
<NoticeList notices={owners.notices} />
<GroupAlerts />
<DrillDrop />
<!-- Portal target for menus, so that they render on top and inside an ARIA landmark. -->
<section id="menus" aria-label="Open menu"></section>
<TooltipLayer explainer={termExplainer} />

<style>
  .app {
    display: grid;
    grid-template: 'rail page' minmax(0, 1fr) / var(--rail-width) minmax(0, 1fr);
    height: 100%;
  }
  .page {
    grid-area: page;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
</style>
