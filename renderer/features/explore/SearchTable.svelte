<!-- The result of a search. A harmful cell links to its shortest case. -->
<script lang="ts">
  import { writeCaseDrill } from '../../../main/explore/case-drill.ts';
  import { columns } from '../../../main/explore/schedules.ts';
  import type { Search } from '../../../main/explore/search.ts';
  import { harmKinds } from '../../../main/explore/subject.ts';
  import { columnLabels, harmLabels, listCells, needsFewerSentence } from '../../../main/explore/table.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';

  type Props = { search: Search; before: Search | null; onopen: (source: string) => void };
  const { search, before, onopen }: Props = $props();
  const cells = $derived(listCells(search));
  const earlierCells = $derived(before === null ? [] : listCells(before));
</script>

<table class="plain-table" aria-label="What breaks it">
  <thead>
    <tr>
      <th scope="col">Harm</th>
      {#each columns as column (column)}<th scope="col">{columnLabels[column]}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each harmKinds as harm (harm)}
      {@const tone = harm === 'lost' ? 'lost' : 'degraded'}
      <tr>
        <th scope="row">{harmLabels[harm]}</th>
        {#each cells.filter((cell) => cell.harm === harm) as cell (cell.column)}
          {@const [shortest] = cell.cases}
          {@const earlier = earlierCells[cells.indexOf(cell)]}
          <td
            class={shortest && tone}
            class:gained={earlier?.harmful && cell.harmful + cell.failed + cell.pending === 0}
          >
            <p>
              {#if cell.harmful > 0}<StateGlyph shape="triangle" {tone} />{/if}
              {cell.summary}
            </p>
            {#if shortest}
              <button onclick={() => onopen(writeCaseDrill(search.subject, shortest.schedule, shortest.measure))}>
                {shortest.sentence} <span>Open</span>
              </button>
            {:else if cell.needsFewer}<p>{needsFewerSentence}</p>{/if}
            {#if earlier && earlier.harmful !== cell.harmful && cell.pending === 0}<p>
                Before the fix: {earlier.summary}
              </p>{/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    table-layout: fixed;
  }
  thead th:first-child {
    width: 104px;
  }
  tbody :is(th, td) {
    height: 72px;
    padding-block: 8px;
    vertical-align: top;
    overflow-wrap: anywhere;
  }
  td {
    border-left: 1px solid var(--line);
    color: var(--text-2);
  }
  td > :not(:first-child) {
    margin-top: 4px;
  }
  .gained {
    background: color-mix(in srgb, var(--accent) 9%, transparent);
    color: var(--text-1);
  }
  .lost {
    background: color-mix(in srgb, var(--lost) 9%, transparent);
  }
  .degraded {
    background: color-mix(in srgb, var(--degraded) 7%, transparent);
  }
  p :global(svg) {
    display: inline;
  }
  button {
    color: var(--text-1);
    text-align: left;
    cursor: pointer;
  }
  span {
    color: var(--accent-text);
    text-decoration: underline;
  }
</style>
