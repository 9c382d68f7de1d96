<!-- The rows of one kind of client in the result card. A figure that has a cause opens it below its row. -->
<script lang="ts">
  import type { CardFigure, CardTable } from '../../../../main/results/words/result-card.ts';
  import RecordCount, { type RecordList } from './RecordCount.svelte';

  type Props = {
    table: CardTable;
    openId: string | null;
    ontoggle: (id: string) => void;
    recordList?: RecordList | undefined;
  };
  const { table, openId, ontoggle, recordList }: Props = $props();
  const { title, barTitle, columns, rows } = $derived(table);

  const idOf = (client: string, column: number): string => `${title} ${client} ${column}`;
</script>

{#snippet value({ before, bound, text, tone }: CardFigure)}
  {#if bound !== undefined}<small>{bound}</small>{/if}
  <span class={['value', tone, { wordy: tone === 'muted' && text.length > 1 }]}>
    {text}
  </span>{#if before !== undefined}<small class="before">, was {before}</small>{/if}
{/snippet}

<table aria-label="{title} results">
  <thead>
    <tr>
      <th scope="col">{title}</th>
      {#if barTitle !== ''}<th scope="col">{barTitle}</th>{/if}
      {#each columns as { label, tip } (label)}<th scope="col" class="figure" data-tip={tip}>{label}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as { client, detail, bar, figures }, index (index)}
      {const open = $derived(figures.find((_, column) => idOf(client, column) === openId))}
      <tr>
        <th scope="row"><b>{client}</b> <small>{detail}</small></th>
        {#if barTitle !== ''}
          <td class="total">
            <span class="bar" data-tip={bar?.parts.map(({ text }) => text).join(', ')}>
              {#each bar?.parts ?? [] as { count, tone } (tone)}<i class={tone} style:flex-grow={count}></i>{/each}
            </span>
            <small>{bar?.total ?? 'unknown'}</small>
          </td>
        {/if}
        {#each figures as figure, column (column)}
          <td class={['figure', { 'changed-loss': figure.before !== undefined && columns[column]?.isLoss }]}>
            {#if recordList && figure.listKey}
              <RecordCount {figure} list={recordList}>{@render value(figure)}</RecordCount>
            {:else if figure.cause === undefined}
              {@render value(figure)}
            {:else}
              <button type="button" aria-expanded={figure === open} onclick={() => ontoggle(idOf(client, column))}>
                {@render value(figure)}
              </button>
            {/if}
          </td>
        {/each}
      </tr>
      {#if open?.cause}
        <tr>
          <td class="cause" colspan={columns.length + 2}>{open.cause}</td>
        </tr>
      {/if}
    {/each}
  </tbody>
</table>

<style>
  table,
  thead,
  tbody,
  tr {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    align-items: center;
  }
  th,
  td {
    padding: 0;
    font-weight: 400;
    text-align: left;
  }
  thead th {
    align-self: end;
    padding: 7px 0 1px;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-3);
  }
  tbody tr {
    min-height: 34px;
  }
  tbody th {
    min-width: min(130px, 16cqw);
    overflow-wrap: anywhere;
  }
  th:first-child:has(+ .figure) {
    grid-column: span 2;
  }
  b {
    font-weight: 600;
  }
  small {
    font-size: var(--size-table);
    color: var(--text-3);
  }
  .total,
  .bar {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .total small {
    min-width: 40px;
    color: var(--text-2);
  }
  .bar {
    flex: 1;
    gap: 2px;
    overflow: hidden;
    border-radius: 3px;
  }
  /* The minimum width keeps a single lost record among thousands visible. */
  i {
    min-width: 4px;
    height: 10px;
    background: var(--tone, var(--line-strong));
  }
  .figure {
    text-align: right;
  }
  .figure:last-child {
    grid-column: -2;
  }
  .value,
  .before {
    white-space: nowrap;
  }
  @container (min-width: 900px) {
    td.figure {
      padding-left: 16px;
    }
    .figure {
      white-space: nowrap;
    }
  }
  .value {
    font-size: var(--size-figure);
    line-height: 28px;
    font-weight: 600;
    letter-spacing: -0.01em;
  }
  .ok {
    --tone: var(--ok);
    color: var(--ok-text);
  }
  .degraded {
    --tone: var(--degraded);
    color: var(--degraded-text);
  }
  .lost {
    --tone: var(--lost);
    color: var(--lost-text);
  }
  .muted {
    font-weight: 400;
    color: var(--text-3);
  }
  /* A change in lost records is the outcome of a comparison, so it outweighs the other changes. */
  .changed-loss .before {
    font-size: var(--size-body);
    color: var(--text-1);
  }
  table:has(.changed-loss) td:not(.changed-loss) .value:not(.wordy, .lost, .degraded) {
    font-size: var(--size-heading);
  }
  .wordy {
    font-size: var(--size-body);
  }
  button {
    margin: 0 -6px;
    padding: 0 6px;
    border-radius: var(--radius-control);
    text-align: inherit;
    cursor: pointer;
  }
  button .value {
    text-decoration: underline dotted var(--line-strong) 1px;
    text-underline-offset: 5px;
  }
  button:hover,
  button[aria-expanded='true'],
  .cause {
    background: var(--surface-2);
  }
  .cause {
    grid-column: 1 / -1;
    padding: 6px 10px;
    border-radius: var(--radius-control);
  }
  @media (max-height: 760px) {
    tbody tr {
      min-height: 28px;
    }
  }
</style>
