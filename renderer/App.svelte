<!-- The root component. It holds the state that survives a switch between workspaces. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { AppState } from './state/context.ts';
  import WorkspaceShell from './WorkspaceShell.svelte';

  const { owners }: { owners: AppState } = $props();
  const { preferences, router, workspaces } = untrack(() => owners);
  preferences.apply();
  onMount(() => router.follow());
  onMount(() => workspaces.follow());
  const workspace = $derived(router.route.workspace);
</script>

{#key `${workspace ?? ''} ${workspaces.restartsOf(workspace)}`}
  <WorkspaceShell {owners} {workspace} />
{/key}
