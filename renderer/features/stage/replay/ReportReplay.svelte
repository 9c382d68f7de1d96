<!--
  Shows a run inside an exported HTML report, with the components of its page in the app. The report has no router, so
  the playback position is kept in local state.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ReportReplayData } from '../../../../main/results/runs/report-data.ts';
  import Replay from './Replay.svelte';
  import ResultCard from '../result/ResultCard.svelte';

  const { card, run, opening, timeline }: ReportReplayData = $props();
  let atMs = $state(untrack(() => opening.effectMs));
</script>

{#if card}
  <div class="card"><ResultCard {card} /></div>
{/if}
<div class="replay"><Replay {run} {atMs} {opening} {timeline} onseek={(toMs) => (atMs = toMs)} /></div>

<style>
  div {
    color: var(--text-1);
    font: 400 var(--size-body) / 18px var(--font-text);
  }
  .card {
    margin: 16px 0 12px;
  }
  .replay {
    overflow: clip;
    border: 1px solid var(--line);
    border-radius: var(--radius-panel);
    background: var(--surface-1);
  }
</style>
