<!-- The buttons that zoom a run's timeline around the playhead. -->
<script lang="ts">
  import Maximize from '@lucide/svelte/icons/maximize-2';
  import ZoomIn from '@lucide/svelte/icons/zoom-in';
  import ZoomOut from '@lucide/svelte/icons/zoom-out';
  import IconButton from '../../../ui/IconButton.svelte';
  import type { RunZoom } from './run-zoom.ts';

  const { zoom, atMs }: { zoom: RunZoom; atMs: number } = $props();
</script>

{#if !zoom.showsWholeRun}
  <IconButton label="Zoom to fit" tip="Zoom to fit (0)" onclick={() => zoom.scale(Infinity, atMs)}>
    <Maximize size={14} />
  </IconButton>
  <IconButton repeats label="Zoom out" tip="Zoom out (-)" onclick={() => zoom.scale(2, atMs)}>
    <ZoomOut size={16} />
  </IconButton>
{/if}
<IconButton repeats label="Zoom in" tip="Zoom in (+)" onclick={() => zoom.scale(0.5, atMs)}>
  <ZoomIn size={16} />
</IconButton>
