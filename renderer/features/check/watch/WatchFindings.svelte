<!-- The findings of a watch in time order, with each episode beside its prediction. -->
<script lang="ts">
  import type { WatchFindings } from '../../../../main/contract/watch-views.ts';
  import { unknownValueText } from '../../../../main/core/text/format.ts';
  import { listWatchEntries } from '../../../../main/results/words/watch-words.ts';

  const { findings, onseek }: { findings: WatchFindings; onseek?: (atMs: number) => void } = $props();

  const entries = $derived(listWatchEntries(findings));
</script>

{#if entries.length === 0}
  <p class="none">No episode has been observed.</p>
{:else}
  <table class="plain-table" aria-label="Findings">
    <thead>
      <tr>
        <th class="time">Time</th>
        <th>Event</th>
        <th>Predicted</th>
        <th>Observed</th>
      </tr>
    </thead>
    <tbody>
      {#each entries as { atMs, period, text, tone, predicted, observed }}
        <tr>
          <td class="time">
            {#if onseek}
              <button data-tip="Show in the replay" onclick={() => onseek(atMs)}>{period}</button>
            {:else}
              {period}
            {/if}
          </td>
          {#if observed.length === 0}
            <td colspan="3" class={tone}>{text}</td>
          {:else}
            <td>{text}</td>
            <td>
              {#each predicted as sentence}<p>{sentence}</p>{:else}{unknownValueText}{/each}
            </td>
            <td>
              {#each observed as sentence}<p class={sentence.tone}>{sentence.text}</p>{/each}
            </td>
          {/if}
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  .none {
    padding: 6px 16px;
    font-size: var(--size-table);
  }
  tr > :first-child {
    padding-left: 16px;
  }
  table {
    width: 100%;
    table-layout: fixed;
  }
  td {
    vertical-align: top;
    overflow-wrap: break-word;
  }
  .time,
  .none {
    color: var(--text-2);
    font-weight: 400;
  }
  .time {
    width: 136px;
    padding-right: 0;
    font-variant-numeric: tabular-nums;
  }
  button {
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    text-decoration: underline;
    cursor: pointer;
  }
  .ok {
    color: var(--ok-text);
  }
  .degraded {
    color: var(--degraded-text);
  }
  .lost {
    color: var(--lost-text);
  }
</style>
