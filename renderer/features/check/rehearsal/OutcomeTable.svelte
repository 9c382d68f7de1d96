<!--
  Compares the predicted effects of an outage with those observed on a clone of the cluster, and highlights the
  differences.
-->
<script lang="ts">
  import type { OutageRehearsalResult } from '../../../../main/contract/rehearsal-result.ts';
  import {
    buildOutageComparisonRows,
    describeRehearsalCaveats,
    describeCloneDifferences,
    describeRehearsalCoverage,
  } from '../../../../main/results/words/rehearsal-words.ts';

  const { result }: { result: OutageRehearsalResult } = $props();
  const notes = $derived(describeCloneDifferences(result));
</script>

<section aria-label="Prediction and observation">
  <table class="plain-table">
    <thead>
      <tr>
        <td></td>
        <th scope="col">Predicted</th>
        <th scope="col">Observed on the clone</th>
      </tr>
    </thead>
    <tbody>
      {#each buildOutageComparisonRows(result) as row (row.label)}
        <tr>
          <th scope="row">{row.label}</th>
          <td>{row.predicted}</td>
          <td>
            {row.observed}
            {#if row.responses !== ''}<p class="soft">{row.responses}</p>{/if}
            {#each row.differences as difference (difference)}<p class="differs">{difference}</p>{/each}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="soft">{describeRehearsalCoverage(result)} {describeRehearsalCaveats(result)}</p>
  {#each result.appliedFixes as fix (fix)}
    <p><strong>Applied to the clone:</strong> {fix}</p>
  {/each}
  {#if notes.length > 0}
    <details open={result.differences.length > 0 || result.isIncomplete === true}>
      <summary>Differences from the source ({notes.length})</summary>
      <ul>
        {#each notes as note}<li>{note}</li>{/each}
      </ul>
    </details>
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: 8px;
    padding: 8px 16px 12px;
    border-bottom: 1px solid var(--line);
    font-size: var(--size-table);
    line-height: 16px;
  }
  table {
    width: 100%;
    table-layout: fixed;
  }
  th,
  td {
    vertical-align: top;
    overflow-wrap: anywhere;
  }
  thead td {
    width: 140px;
  }
  .soft {
    color: var(--text-2);
  }
  .differs {
    font-weight: 600;
    color: var(--lost-text);
  }
  summary {
    cursor: pointer;
  }
  ul {
    margin: 4px 0 0;
    padding-left: 20px;
  }
</style>
