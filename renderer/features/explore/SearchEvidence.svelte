<!-- The details of a search's result: its expectations, the remaining risks, the full table and the assumptions. -->
<script lang="ts">
  import { unavoidableHeading } from '../../../main/drills/common/explore/report.ts';
  import { formatMeasureLabel } from '../../../main/results/words/measure-words.ts';
  import Card from '../../ui/Card.svelte';
  import ResultMark from './ResultMark.svelte';
  import type { SearchResult } from './search-result.ts';
  import SearchTable from './SearchTable.svelte';
  import StatementText from './StatementText.svelte';

  const { result, isRunning }: { result: SearchResult; isRunning: boolean } = $props();
</script>

{#if result.expectations.length > 0}
  <Card title="Expectations">
    {#each result.expectations as statement, index (index)}
      <!-- A later sequence can still break an expectation that has held so far. -->
      {#if isRunning && statement.state !== 'broken'}
        <p class="quiet">
          <ResultMark state="pending" />
          {formatMeasureLabel(statement.measure)}: still being checked.
        </p>
      {:else}
        <p><ResultMark state={statement.state} /> <StatementText {statement} /></p>
      {/if}
    {/each}
  </Card>
{/if}
{#if result.unavoidable.length > 0}
  <Card title={result.unavoidableHeading ?? unavoidableHeading}>
    {#each result.unavoidable as statement, index (index)}
      <p class="quiet"><StatementText {statement} /></p>
    {/each}
  </Card>
{/if}
<details>
  <summary>All results{isRunning ? ' so far' : `: ${result.progress}`}</summary>
  <Card>
    {#each result.warnings as statement, index (index)}
      <p><StatementText {statement} /></p>
    {/each}
    {#if result.costs.length > 0}<p class="quiet">Cost of the fix: {result.costs.join(' ')}</p>{/if}
    <SearchTable table={result.table} />
  </Card>
</details>
<details>
  <summary>Assumptions</summary>
  <Card>
    <ul class="quiet">
      {#each result.notes as note, index (index)}<li>{note}</li>{/each}
    </ul>
  </Card>
</details>

<style>
  .quiet,
  summary {
    color: var(--text-2);
  }
  summary {
    padding: 2px;
    outline-offset: -2px;
    cursor: pointer;
  }
  [open] > summary {
    margin-bottom: 6px;
  }
  ul {
    padding-left: 16px;
    list-style: disc;
  }
</style>
