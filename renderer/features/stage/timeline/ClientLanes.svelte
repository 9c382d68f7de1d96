<!--
  The lanes of the services, or of one kind of a drill's clients, with their figures at the end.
  A figure that has a cause opens it below its row.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ScrubberLane } from '../../../../main/results/timeline/scrubber-lanes.ts';
  import type { CardFigure, CardTable } from '../../../../main/results/words/result-card.ts';
  import { shortenName } from '../../../text/long-names.ts';
  import RecordCount, { type RecordList } from '../result/RecordCount.svelte';

  type Props = {
    table: CardTable;
    label: string;
    lanes: readonly ScrubberLane[];
    track: Snippet<[lane: ScrubberLane, isThin: boolean]>;
    /** Called with the key of the measure whose cause the user opened, or with null when it is closed. */
    onfigure: ((key: string | null) => void) | undefined;
    /** Makes the counts of records open their lists. */
    recordList?: RecordList | undefined;
  };
  const { table, label, lanes, track, onfigure, recordList }: Props = $props();
  const { title, columns, rows } = $derived(table);

  /** A longer name leaves no room for its detail, and is shortened. */
  const shortNameLengthMax = 24;
  const names = $derived(rows.map(({ client }) => client));

  const nameTrack = ({ activity, run }: ScrubberLane): string => [activity, run].filter(Boolean).join(' ');

  let open = $state<{ readonly row: number; readonly column: number } | null>(null);
  function toggle(row: number, column: number, { key }: CardFigure): void {
    open = open?.row === row && open.column === column ? null : { row, column };
    onfigure?.(open === null ? null : (key ?? null));
  }
</script>

{#snippet value({ before, bound, text, tone }: CardFigure)}
  {#if bound !== undefined}<small>{bound}</small>{/if}
  <span class={['value', tone]}>{text}</span>{#if before !== undefined}<small>, was {before}</small>{/if}
{/snippet}

<table aria-label={label}>
  <thead>
    <tr>
      <th scope="col">{title}</th>
      <th scope="col"><span class="visually-hidden">Lane</span></th>
      {#each columns as column (column.label)}
        <th scope="col" class="figure" data-tip={column.tip}>
          {column.label}
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as { client, detail, bar, figures }, row (row)}
      {const own = $derived(lanes.filter((each) => each.kind === title && each.label === client))}
      {const cause = $derived(open?.row === row ? figures[open.column]?.cause : undefined)}
      {const total = $derived(bar === null ? '' : `${table.barTitle}: ${bar.total}`)}
      {const isLong = $derived(client.length > shortNameLengthMax)}
      <tr>
        <th scope="row" data-tip={[client, detail, total].filter(Boolean).join(' · ')}>
          <span class={isLong ? 'truncate keep-end' : 'whole-words'}>
            {#if isLong}
              <bdi dir="ltr" aria-hidden="true">{shortenName(client, names, shortNameLengthMax)}</bdi>
              <span class="visually-hidden">{client}</span>
            {:else}
              <bdi class="name truncate">{client}</bdi>
            {/if}
            <small class={{ 'visually-hidden': isLong }}>{detail}</small>
          </span>
          <span class="activities" aria-hidden="true">
            {#each own as lane (lane.id)}<span>{nameTrack(lane)}</span>{/each}
          </span>
        </th>
        <td class="tracks">
          {#each own as lane (lane.id)}
            {#if nameTrack(lane)}<span class="visually-hidden">{nameTrack(lane)}:</span>{/if}
            {@render track(lane, own.length > 1)}
          {/each}
        </td>
        {#each figures as figure, column (column)}
          <td class="figure">
            {#if recordList && figure.listKey}
              <RecordCount {figure} list={recordList}>{@render value(figure)}</RecordCount>
            {:else if figure.cause === undefined}
              {@render value(figure)}
            {:else}
              <button
                type="button"
                aria-expanded={open?.row === row && open.column === column}
                onclick={() => toggle(row, column, figure)}
              >
                {@render value(figure)}
              </button>
            {/if}
          </td>
        {/each}
      </tr>
      {#if cause}
        <tr>
          <td class="cause" colspan={columns.length + 2}>{cause}</td>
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
    min-width: 0;
    padding: 0;
    font-weight: 400;
    text-align: left;
  }
  thead th {
    align-self: end;
    padding-top: 3px;
    line-height: 13px;
    color: var(--text-3);
    white-space: normal;
  }
  tbody tr {
    min-height: var(--lane-height);
  }
  .tracks {
    display: grid;
    gap: 1px;
    padding-block: 1px;
  }
  .activities {
    display: grid;
    flex: none;
    font-size: var(--size-caption);
    line-height: 15px;
    color: var(--text-3);
    text-align: right;
  }
  tbody th {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 6px;
    padding-right: 8px;
    font-size: var(--size-table);
  }
  .name {
    display: inline-block;
    max-width: 100%;
    vertical-align: top;
  }
  /* A detail that does not fit is left to the tooltip. */
  small {
    white-space: nowrap;
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .figure {
    padding-left: 14px;
    text-align: right;
  }
  /* The pause is the last figure of every kind of client. */
  .figure:last-child {
    grid-column: -2;
  }
  .value {
    font-size: var(--size-body);
    font-weight: 600;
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
  .muted {
    font-weight: 400;
    color: var(--text-3);
  }
  button {
    min-width: 24px;
    min-height: var(--lane-height);
    margin: 0 -4px;
    padding: 0 4px;
    border-radius: var(--radius-control);
    text-align: inherit;
    cursor: pointer;
  }
  button .value {
    text-decoration: underline dotted var(--line-strong) 1px;
    text-underline-offset: 4px;
  }
  button:hover,
  button[aria-expanded='true'],
  .cause {
    background: var(--surface-2);
  }
  .cause {
    z-index: 1;
    grid-column: 1 / -1;
    contain: inline-size;
    margin: 2px 0;
    padding: 6px 10px;
    border-radius: var(--radius-control);
    font-size: var(--size-body);
    white-space: normal;
  }
</style>
