<!--
  The details of a drill's verdict: record counts, episodes, the user's predictions, and the phases of the longest write outage
  or election.
-->
<script lang="ts">
  import type { DrillVerdict } from '../../../../main/contract/drill-views.ts';
  import {
    findLongestElectionOutage,
    layOutElectionPhases,
  } from '../../../../main/results/timeline/election-phases.ts';
  import { describeEpisodes } from '../../../../main/results/episodes/episode-words.ts';
  import { listGeneralNotes, listLessons } from '../../../../main/results/words/measure-words.ts';
  import { buildDrillSummaryStatistics } from '../../../../main/results/words/verdict-figures.ts';
  import { formatDuration } from '../../../text/format.ts';
  import Tiles from '../../../ui/Tiles.svelte';
  import Predictions from './Predictions.svelte';

  const { verdict }: { verdict: DrillVerdict } = $props();

  const episodes = $derived(describeEpisodes(verdict.episodes, verdict));
  const outage = $derived(findLongestElectionOutage(verdict));
  const notes = $derived([...listLessons(verdict), ...listGeneralNotes(verdict)].join(' '));
  const hasPredicted = $derived(verdict.questions.some(({ predicted }) => predicted !== null));
</script>

<section aria-label="Results">
  {#if verdict.userImpact !== undefined}
    <p class="timeouts">These figures cover only the drill’s own topics and clients. {verdict.userImpact.summary}</p>
  {/if}
  <Tiles label="Client results compared with the logs" tiles={buildDrillSummaryStatistics(verdict)} />
  {#if episodes.length > 0}
    <ol aria-label="Episodes">
      {#each episodes as { startMs, period, cluster, clients } (startMs)}
        <li class="episode">
          <p><span class="because">{period}:</span> {cluster.join(' ')}</p>
          {#each clients as { text } (text)}<p>{text}</p>{/each}
        </li>
      {/each}
    </ol>
  {/if}
  {#if verdict.questions.length > 0 && !hasPredicted}
    <div class="why">
      <Predictions questions={verdict.questions} />
    </div>
  {/if}
  {#if outage !== null}
    <div class="why">
      <figure>
        <figcaption>{outage.title}: {formatDuration(outage.ms)}</figcaption>
        <ul>
          {#each layOutElectionPhases(outage) as phase, index (index)}
            <li data-tip={phase.meaning}>
              <b>{phase.name}</b>
              <span class="track" aria-hidden="true">
                <i class={phase.tone} style:left="{phase.left}%" style:width="{phase.width}%"></i>
              </span>
              <span class="duration">{formatDuration(phase.ms)}</span>
              <span class="mono because">{phase.setting}</span>
            </li>
          {/each}
        </ul>
      </figure>
    </div>
  {/if}
  {#if notes !== ''}<p class="timeouts because">{notes}</p>{/if}
</section>

<style>
  section {
    border-top: 1px solid var(--line);
  }
  ol {
    display: grid;
    gap: 6px;
    margin: 0;
    list-style: none;
  }
  .episode {
    display: block;
    overflow-wrap: anywhere;
  }
  ol,
  .timeouts {
    padding: 8px 16px;
    font-size: var(--size-table);
    line-height: 18px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  .why {
    display: flex;
    flex-wrap: wrap;
    gap: 12px 32px;
    padding: 10px 16px;
    font-size: var(--size-table);
    line-height: 16px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  b {
    font-weight: 600;
  }
  .because {
    color: var(--text-2);
  }
  figure {
    flex: 1 1 380px;
    min-width: 0;
    margin: 0;
  }
  figcaption {
    margin-bottom: 4px;
    color: var(--text-2);
  }
  ul {
    display: grid;
    grid-template-columns: auto minmax(80px, 1fr) auto auto;
    align-items: center;
    gap: 2px 10px;
  }
  li {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    align-items: center;
  }
  .duration {
    text-align: right;
  }
  .track {
    position: relative;
    height: 10px;
    background: var(--surface-2);
  }
  /* The minimum width is only 1 px, so that short phases do not look longer than they were. */
  i {
    position: absolute;
    inset-block: 0;
    min-width: 1px;
  }
  .lost {
    background: var(--lost);
  }
  .degraded {
    background: var(--degraded);
  }
</style>
