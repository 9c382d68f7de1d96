<!--
  A filterable table of affected resources, such as partitions and groups. It is shown for check findings and
  for predicted outages.
-->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import { formatCount } from '../../text/format.ts';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import SearchBox from '../../ui/SearchBox.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import { routeForAffectedItem, type AffectedItem, type AffectedItemList } from './subjects.ts';

  const { lists }: { lists: readonly AffectedItemList[] } = $props();
  const { router } = getPage();

  type Row = AffectedItem & { readonly index: number };
  const list = $derived(lists.find(({ id }) => id === router.query('list')) ?? lists[0]);
  const filter = $derived(router.query('q').toLowerCase());
  const allRows = $derived((list?.rows ?? []).map((row, index): Row => ({ ...row, index })));
  const rows = $derived(allRows.filter(({ name, note = '' }) => `${name} ${note}`.toLowerCase().includes(filter)));
  const columns = $derived<readonly Column<Row>[]>([
    { id: 'name', label: list?.label ?? '', width: 200, grow: allRows[0]?.note === undefined, cell: nameCell },
    ...(allRows[0]?.note === undefined
      ? []
      : [{ id: 'note', label: 'Effect', width: 200, grow: true, text: (row: Row) => row.note ?? '' }]),
  ]);

  function open(row: Row): void {
    const route = routeForAffectedItem(row);
    if (route !== null) router.go(...route);
  }
</script>

{#snippet nameCell(row: Row)}
  {const route = $derived(routeForAffectedItem(row))}
  {#if route === null}
    <span class="truncate">{row.name}</span>
  {:else}
    <a class="truncate" tabindex="-1" href={router.href(...route)} onclick={(event) => event.stopPropagation()}>
      {row.name}
    </a>
  {/if}
{/snippet}

{#if list !== undefined}
  <div class="subjects">
    <Toolbar label="Affected">
      <Segmented
        label="List"
        value={list.id}
        choices={lists.map(({ id, label, rows }) => ({ value: id, label, count: formatCount(rows.length) }))}
        onchange={(id) => router.setQuery({ list: id })}
      />
      <SearchBox
        value={router.query('q')}
        label="Filter the list"
        width={160}
        oninput={(q) => router.setQuery({ q })}
      />
    </Toolbar>
    <DataTable {rows} {columns} keyOf={(row) => row.index} label="Affected" onopen={open}>
      {#snippet empty()}<EmptyState low title="No row matches “{router.query('q')}”" />{/snippet}
    </DataTable>
  </div>
{/if}

<style>
  .subjects {
    display: flex;
    flex: 1 0 240px;
    flex-direction: column;
    min-height: 0;
    border-top: 1px solid var(--line);
  }
  a {
    color: inherit;
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
</style>
