<!--
  Replays a finished drill (a scripted failure scenario) inside an exported HTML report. The report has no router, so
  the playback position is kept in local state.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { DrillReplayData } from '../../../main/contract/drill-views.ts';
  import Replay from './Replay.svelte';
  import type { ReplayOpening } from '../../../main/results/timeline/replay-opening.ts';

  const { run, opening }: { run: DrillReplayData; opening: ReplayOpening } = $props();
  let atMs = $state(untrack(() => opening.effectMs));
</script>

<div><Replay {run} {atMs} {opening} onseek={(toMs) => (atMs = toMs)} /></div>

<style>
  div {
    overflow: clip;
    border: 1px solid var(--line);
    border-radius: var(--radius-panel);
    background: var(--surface-1);
    color: var(--text-1);
    font: 400 var(--size-body) / 18px var(--font-text);
  }
</style>
