<!-- The table of a drill, with a row for each service and a column for each kind of failure. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import { isRestartKind, type ComparedDrill } from '../../../../main/contract/service-drill.ts';
  import { buildDrillTable } from '../../../../main/service-drill/common/result-table.ts';
  import { getPage } from '../../../state/context.ts';
  import Badge from '../../../ui/Badge.svelte';
  import { toListKey } from './record-lists.ts';

  type Props = {
    compared: ComparedDrill;
    /** Names the list of records that is open. */
    listKey: string;
    ontoggle: (listKey: string) => void;
  };
  const { compared, listKey, ontoggle }: Props = $props();
  const { router } = getPage();
  const { columns, rows } = $derived(buildDrillTable(compared));
  const groups = $derived(
    Map.groupBy(columns, ({ kind }) => (isRestartKind(kind) ? 'The service restarts' : 'A broker fails')),
  );
  const keepUnits = (text: string): string => text.replaceAll(/(?<=\d) (?=s\b)/g, '\u00a0');
  const verdictTones = { failed: 'lost', undecided: 'plain', passed: 'ok', notTested: 'plain' } as const;
</script>

<div class="panel-surface frame">
  <table aria-label="Services and failures" style:min-width="{230 + columns.length * 120}px">
    <thead>
      <!-- A running drill needs the room for its stage. -->
      {#if compared.drill.phase === 'over'}
        <tr>
          <td class="corner"></td>
          <td class="verdicts"></td>
          {#each groups as [title, own] (title)}
            <th class="group" scope="colgroup" colspan={own.length}>{title}</th>
          {/each}
        </tr>
      {/if}
      <tr>
        <td class="corner"></td>
        <td class="verdicts"></td>
        {#each columns as { kind, title, detail } (kind)}
          <th scope="col">{title} <small>{detail}</small></th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { service, detail, note, verdict, label, cells } (service.id)}
        <tr>
          <th scope="row">
            {service.name} <small>{detail}</small>{#if note}<small>{note}</small>{/if}
          </th>
          <td class="verdict">
            {#if label}<Badge tone={verdictTones[verdict]}>{label}</Badge>{/if}
          </td>
          {#each cells as cell, index (index)}
            {const column = $derived(columns[index])}
            <td class={cell.tone}>
              {#if cell.runId !== null}
                <a
                  href={router.href('drills', ['runs', cell.runId])}
                  aria-label="Open the run: {service.name}, {column?.title}"
                ></a>
              {/if}
              {#if cell.records}
                {const key = $derived(toListKey(service.id, cell.records, column?.kind))}
                <button
                  type="button"
                  class="text"
                  aria-expanded={key === listKey}
                  data-tip="Lists these records"
                  onclick={() => ontoggle(key)}
                >
                  {cell.text}
                </button>
              {:else}
                <span class="text">
                  {#if cell.tone === 'unharmed'}<Check size={13} role="img" aria-label="Unharmed" />{/if}{keepUnits(
                    cell.text,
                  )}
                </span>
              {/if}
              {#if cell.detail}<small>{keepUnits(cell.detail)}</small>{/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .frame {
    flex: none;
    padding: 4px 10px 10px;
    overflow-x: auto;
  }
  table {
    width: 100%;
    border-collapse: separate;
    border-spacing: 6px;
    table-layout: fixed;
  }
  .corner {
    width: 17%;
  }
  .verdicts {
    width: 92px;
  }
  thead .group {
    padding-top: 6px;
    border-bottom: 1px solid var(--line-strong);
    font-size: var(--size-table);
    font-weight: 500;
  }
  th {
    font-weight: 600;
    text-align: left;
    overflow-wrap: anywhere;
  }
  tbody :is(th, .text) {
    font-size: var(--size-heading);
  }
  thead th {
    padding: 2px 10px 4px;
    font-weight: 550;
    color: var(--text-2);
    vertical-align: top;
  }
  small {
    display: block;
    font-size: var(--size-table);
    font-weight: 400;
    color: var(--text-2);
  }
  tbody td {
    position: relative;
    height: 56px;
    padding: 4px 10px;
    border-radius: var(--radius-control);
    background: var(--surface-2);
  }
  tbody .verdict {
    padding: 0;
    background: none;
  }
  /* The link covers its cell, and lies below the button that lists the records. */
  a {
    position: absolute;
    inset: 0;
    border-radius: inherit;
  }
  a:hover {
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  button {
    position: relative;
    min-height: 24px;
    padding: 0;
    text-align: left;
    cursor: pointer;
  }
  button::after {
    content: '▸' / '';
    margin-left: 4px;
  }
  button[aria-expanded='true']::after {
    content: '▾' / '';
  }
  button:hover {
    text-decoration: underline;
  }
  .text > :global(svg) {
    display: inline;
    margin-right: 4px;
    color: var(--ok-text);
    vertical-align: -1px;
  }
  :is(.unharmed, .unchecked, .muted) .text {
    color: var(--text-2);
  }
  :is(.lost, .undecided, .degraded, .improved) .text {
    font-weight: 600;
  }
  .improved .text {
    color: var(--ok-text);
  }
  tbody .lost {
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  tbody .degraded {
    background: var(--degraded-soft);
    color: var(--degraded-text);
  }
  tbody .running {
    background: var(--accent-soft);
    color: var(--accent-text);
  }
  tbody .undecided {
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  tbody :is(.pending, .unchecked) {
    border: 1px dashed var(--line-strong);
    background: none;
  }
</style>
