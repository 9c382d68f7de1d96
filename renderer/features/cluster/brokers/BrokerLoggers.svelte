<!-- Shows and changes the levels of a running broker's loggers (KIP-412). Changes last until the broker restarts. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { LoggerView } from '../../../../main/contract/endpoints/brokers.ts';
  import { type LogLevel, logLevels } from '../../../../main/core/settings/loggers.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PollNotice from '../../../ui/PollNotice.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';

  const { brokerId }: { brokerId: number } = $props();
  const { cluster, router, notices } = getPage();
  const loggersRequest = pollWhileVisible(() => cluster.responses.request('broker.loggers', { brokerId }), {
    known: untrack(() => cluster.responses.last('broker.loggers', { brokerId })),
  });
  const { reload } = loggersRequest;
  const text = $derived(router.query('q').toLowerCase());
  const rows = $derived((loggersRequest.value ?? []).filter(({ name }) => name.toLowerCase().includes(text)));
  const isRoot = ({ name }: LoggerView): boolean => name.toLowerCase() === 'root';
  let sort = $state<TableSortOrder | null>(null);

  /** Sets a logger's level. A null level makes it inherit the level of its nearest configured ancestor. */
  async function setLevel(logger: LoggerView, level: LogLevel | null): Promise<void> {
    try {
      await cluster.bridge.request('broker.setLogLevel', { brokerId, logger: logger.name, level });
      notices.done(`${logger.name} of broker ${brokerId} now logs at ${level ?? 'its parent logger’s level'}.`);
    } catch (error) {
      notices.refused(`The level of ${logger.name} could not be changed`, toDisplayableError(error));
    }
    await reload();
  }
</script>

{#snippet levelCell(logger: LoggerView)}
  <select
    aria-label="Level of {logger.name}"
    value={logger.level}
    onchange={(event) => void setLevel(logger, event.currentTarget.value as LogLevel)}
  >
    {#if !logLevels.some((level) => level === logger.level)}<option value={logger.level}>{logger.level}</option>{/if}
    {#each logLevels as level (level)}<option value={level}>{level}</option>{/each}
  </select>
{/snippet}
{#snippet resetCell(logger: LoggerView)}
  {#if !isRoot(logger)}
    <Button
      size="small"
      look="quiet"
      aria-label="Reset {logger.name}"
      tip="Reset to the parent logger’s level"
      onclick={() => void setLevel(logger, null)}
    >
      Reset
    </Button>
  {/if}
{/snippet}

<Toolbar label="Loggers">
  <SearchBox value={router.query('q')} label="Filter loggers" oninput={(q) => router.setQuery({ q })} />
  <span class="words">Changes apply immediately and last until the broker restarts.</span>
</Toolbar>
<PollNotice polled={loggersRequest} />
<DataTable
  label="Loggers of broker {brokerId}"
  {rows}
  bind:sort
  keyOf={(logger) => logger.name}
  columns={
    [
      {
        id: 'name',
        label: 'Logger',
        width: 380,
        grow: true,
        mono: true,
        text: ({ name }) => name,
        sortBy: ({ name }) => name,
      },
      { id: 'level', label: 'Level', width: 110, cell: levelCell, sortBy: ({ level }) => level },
      { id: 'reset', label: 'Actions', hidesLabel: true, width: 80, cell: resetCell },
    ] satisfies Column<LoggerView>[]
  }
>
  {#snippet empty()}
    {#if loggersRequest.value}
      <EmptyState title="No logger matches">
        {#snippet actions()}<Button onclick={() => router.setQuery({ q: null })}>Clear filter</Button>{/snippet}
      </EmptyState>
    {/if}
  {/snippet}
</DataTable>

<style>
  select {
    min-height: 22px;
    padding-block: 0;
  }
  .words {
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>
