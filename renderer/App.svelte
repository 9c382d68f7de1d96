<!--
  The root component. It receives the app-wide state from main.ts and shows the current workspace (a local cluster or a
  connection).
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { AppState } from './state/context.ts';
  import { rememberRoute } from './state/reopen-route.svelte.ts';
  import WorkspaceShell from './WorkspaceShell.svelte';

  const { owners }: { owners: AppState } = $props();
  const { appPreferences, kept, preferences, router, workspaces } = untrack(() => owners);
  preferences.apply();
  kept.remember(appPreferences);
  rememberRoute(router, appPreferences, workspaces);
  onMount(() => router.follow());
  onMount(() => workspaces.follow());
  const workspace = $derived(router.route.workspace);
</script>

{#key `${workspace ?? ''} ${workspaces.restartsOf(workspace)}`}
  <WorkspaceShell {owners} {workspace} />
{/key}
