<!-- For a drill that was saved from a failure on the Cluster screen, shows that failure's result beside the drill's. -->
<script lang="ts">
  import type { DrillVerdict } from '../../../../main/contract/drill-views.ts';
  import { compareWithOriginal } from '../../../../main/results/words/original-result.ts';

  const { verdict }: { verdict: DrillVerdict } = $props();
  const rows = $derived(compareWithOriginal(verdict));
</script>

{#if verdict.original}
  <section aria-label="Live failure">
    <p>
      <b>Live failure</b>{verdict.original.summary}
      {verdict.original.leftOut?.join(' ')}
      {#if !verdict.original.harms && Object.values(verdict.original.producers).some(({ lost = 0 }) => lost > 0)}
        The number of lost records depends on how many partitions the failed broker led, which can differ in this drill.
      {/if}
    </p>
    {#if rows.length > 0}
      <table>
        <thead>
          <tr>
            <th scope="col">Measure</th>
            <th scope="col">Live</th>
            <th scope="col">
              {verdict.isSimulated ? 'Simulated' : 'This drill'}
            </th>
          </tr>
        </thead>
        <tbody>
          {#each rows as { label, original, drill } (label)}
            <tr>
              <th scope="row">{label}</th>
              <td>{original}</td>
              <td>{drill}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: 6px 24px;
    padding: 8px 16px;
    border-top: 1px solid var(--line);
  }
  p {
    flex: 1 1 280px;
    overflow-wrap: anywhere;
  }
  b {
    display: block;
    font-weight: 600;
  }
  table {
    border-collapse: collapse;
    font-size: var(--size-table);
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: 0 0 0 16px;
    text-align: right;
    font-weight: 400;
  }
  th:first-child {
    padding-left: 0;
    text-align: left;
  }
  thead {
    color: var(--text-2);
  }
</style>
