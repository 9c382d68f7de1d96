<!-- Switches the Cluster screen between the animated diagram and the partition table, and remembers the choice. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { getPage } from '../../state/context.ts';
  import type { ClusterScreenLayout } from '../../state/preferences.svelte.ts';
  import Segmented from '../../ui/Segmented.svelte';

  const { view }: { view: ClusterScreenLayout } = $props();
  const { router, preferences } = getPage();

  const choices = [
    { value: 'stage', label: 'Stage' },
    { value: 'table', label: 'Table' },
  ] as const;

  async function choose(chosen: ClusterScreenLayout): Promise<void> {
    preferences.clusterView = chosen;
    router.setQuery({ view: chosen });
    // Switching views replaces the toolbar, including the focused button. Wait for the new button and focus it.
    await tick();
    document.querySelector<HTMLElement>('#cluster-view [aria-pressed="true"]')?.focus();
  }
</script>

<div id="cluster-view">
  <Segmented {choices} value={view} label="View" onchange={(chosen) => void choose(chosen)} />
</div>
