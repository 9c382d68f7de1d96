<!--
  The root component. It receives the app-wide state from main.ts and shows the current workspace (a local cluster or a
  connection).
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { AppState } from './state/context.ts';
  import { rememberRoute } from './state/reopen-route.svelte.ts';
  import { followRenamedDrill } from './features/drills/drafts/open-drill.ts';
  import WorkspaceShell from './WorkspaceShell.svelte';
  import ErrorBoundary from './ui/ErrorBoundary.svelte';
  import { IncidentCluster } from './state/incident-cluster.svelte.ts';

  const { owners }: { owners: AppState } = $props();
  const { appPreferences, kept, preferences, router, userDrills, workspaces } = untrack(() => owners);
  preferences.apply();
  kept.remember(appPreferences);
  rememberRoute(router, appPreferences, workspaces);
  userDrills.onRenamed = (from, to) => followRenamedDrill({ appPreferences, router }, from, to);
  onMount(() => userDrills.follow());
  onMount(() => router.follow());
  onMount(() => workspaces.follow());
  const workspace = $derived(router.route.workspace);
  const incidentCluster = new IncidentCluster();
  const incident = $derived(incidentCluster.runIdOf(workspace));
  $effect(() => {
    const followed = workspace;
    return untrack(() => incidentCluster.follow(owners.link, followed, router));
  });
  // Open the list of clusters when the displayed one is deleted, in this window or another. A cluster that has never
  // been listed is not treated as deleted, because a new one can be opened before the list includes it.
  let listedWorkspace: string | null = null;
  $effect(() => {
    if (workspaces.find(workspace) !== null) listedWorkspace = workspace;
    else if (workspace !== null && workspace === listedWorkspace) {
      listedWorkspace = null;
      router.reopen({ workspace: null, screen: 'workspaces', path: [], query: {} });
    }
  });
</script>

<svelte:window onfocus={() => void userDrills.reload()} onpagehide={() => userDrills.saveBeforeClosing()} />

{#key `${workspace ?? ''} ${workspaces.restartsOf(workspace)} ${incident ?? ''}`}
  <ErrorBoundary resetKey={router.route}><WorkspaceShell {owners} {workspace} {incident} /></ErrorBoundary>
{/key}
