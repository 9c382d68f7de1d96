<!-- The debrief of an on-call exercise: what the learner did and left behind, the cause, and the signs of it. -->
<script lang="ts">
  import type { IncidentReport } from '../../../../main/contract/incident-views.ts';
  import {
    formatIncidentFeedback,
    listLearnerActions,
  } from '../../../../main/drills/common/on-call/incident-lesson.ts';
  import {
    buildIncidentSummaryStatistics,
    timeSinceFailureText,
  } from '../../../../main/results/words/verdict-figures.ts';
  import Tiles from '../../../ui/Tiles.svelte';

  type Props = { report: IncidentReport; onseek: (atMs: number) => void };
  const { report, onseek }: Props = $props();
  const actions = $derived(listLearnerActions(report));
  const lesson = $derived(formatIncidentFeedback(report));
</script>

{#snippet time(atMs: number | null, otherwise: string)}
  {#if atMs === null}
    <span>{otherwise}</span>
  {:else}
    <button type="button" onclick={() => onseek(atMs)}>
      {atMs < (report.brokeAtMs ?? Infinity) ? 'beforehand' : `after ${timeSinceFailureText(report, atMs)}`}
    </button>
  {/if}
{/snippet}

<section class="panel-surface" aria-label="Incident summary">
  <div class="columns">
    {#if report.onCall !== null}
      <div>
        <h2>Your actions since the failure</h2>
        {#if actions.length === 0}
          <p>No diagnosis, repair or change was recorded.</p>
        {:else}
          <ul aria-label="Your actions">
            {#each actions as { atMs, text }, index (index)}
              <li>{@render time(atMs, 'by the end')}<b>{text}</b></li>
            {/each}
          </ul>
        {/if}
        {#if lesson !== null}<p class="lesson">{lesson}</p>{/if}
      </div>
    {/if}
    <div>
      <h2>Cause</h2>
      <p>{report.why}</p>
      <h2>Fix</h2>
      <p>{report.cure}</p>
    </div>
    <div class="symptoms">
      <h2>Symptoms</h2>
      <ul aria-label="Symptoms">
        {#each report.signals as signal (signal.sees)}
          <li>
            {@render time(signal.atMs, 'not observed')}
            <div>
              <b>{signal.sees}</b>
              <span>{signal.screen}</span>
              {#if signal.command}
                <span><i>Command line</i> {signal.command}</span>
              {/if}
              {#if signal.metric}
                <span><i>Metrics</i> {signal.metric}</span>
              {/if}
            </div>
          </li>
        {/each}
      </ul>
    </div>
  </div>
  <Tiles label="Time since the failure" tiles={buildIncidentSummaryStatistics(report)} />
</section>

<style>
  section {
    overflow: clip;
  }
  .columns {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0 32px;
    padding: 2px 16px 14px;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  h2 {
    margin: 12px 0 4px;
    font-size: var(--size-heading);
    font-weight: 600;
  }
  p,
  li span {
    color: var(--text-2);
  }
  .symptoms:nth-child(3) {
    grid-column: 1 / -1;
  }
  .lesson {
    margin-top: 10px;
  }
  li {
    display: grid;
    grid-template-columns: 88px minmax(0, 1fr);
    align-items: baseline;
    gap: 8px;
  }
  li span,
  button {
    display: block;
    font-size: var(--size-table);
  }
  li i {
    font-style: normal;
    color: var(--text-3);
  }
  li b {
    font-weight: 500;
  }
  button {
    justify-self: start;
    min-height: 24px;
    color: var(--accent-text);
  }
</style>
