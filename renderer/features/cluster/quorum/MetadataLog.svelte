<!-- Lists the metadata log's recent records as readable changes, newest first, and shows which nodes are behind. -->
<script lang="ts">
  import { listClusterNodes } from '../../../state/cluster-model.ts';
  import type { MetadataLogEntry } from '../../../../main/contract/quorum-views.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { formatTimestamp } from '../../../text/date-time.ts';
  import { formatCount, plural } from '../../../text/format.ts';
  import { describeMetadataLogEntry } from './metadata-sentences.ts';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import CloseButton from '../../../ui/CloseButton.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import SplitPane from '../../../ui/SplitPane.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import EpochMark from '../../../ui/EpochMark.svelte';
  import { nameNode } from './name-node.ts';

  const { cluster, router } = getPage();
  const model = getModel();
  const refreshMs = 1000;
  const entriesMax = 4000;

  let entries = $state.raw<readonly MetadataLogEntry[]>([]);
  let logInfo = $state.raw<{ logStartOffset: number; highWatermark: number; noOpCount: number } | null>(null);
  let refusal = $state.raw<ErrorResponse | null>(null);
  let size = $state(340);

  $effect(() => {
    let ended = false;
    let after: number | null = null;
    const read = async (): Promise<void> => {
      if (cluster.paused || document.hidden) return;
      try {
        const page = await cluster.bridge.request('quorum.log', { after });
        if (ended) return;
        const { entries: fresh, ...rest } = page;
        logInfo = rest;
        refusal = null;
        if (fresh.length === 0) return;
        // Skip entries that are already listed. After a slow request, two responses can contain the same entries.
        const newest: number = after ?? -1;
        entries = [...entries, ...fresh.filter((entry) => entry.offset > newest)].slice(-entriesMax);
        after = entries.at(-1)?.offset ?? null;
      } catch (error) {
        if (!ended) refusal = toDisplayableError(error);
      }
    };
    void read();
    const timer = setInterval(() => void read(), refreshMs);
    return () => {
      ended = true;
      clearInterval(timer);
    };
  });

  type Row = MetadataLogEntry & { readonly sentence: string };
  const allRows = $derived(entries.map((entry): Row => ({ ...entry, sentence: describeMetadataLogEntry(entry) })));
  const words = $derived(router.query('q').toLowerCase().split(/\s+/).filter(Boolean));
  const rows = $derived(
    allRows
      .filter((row) => {
        const text = `${row.sentence} ${row.type} ${row.offset}`.toLowerCase();
        return words.every((word) => text.includes(word));
      })
      .toReversed(),
  );
  const chosenOffset = $derived(Number(router.query('offset') || NaN));
  const selected = $derived(allRows.find((row) => row.offset === chosenOffset));
  /** A text that lists the nodes that are behind in the metadata log or are not running. */
  const progress = $derived.by(() => {
    const { quorum } = model.current.facts;
    const parts = listClusterNodes(model.current).flatMap(({ id, process }) => {
      const node = quorum.nodes.find((each) => each.id === id);
      if (process !== 'running' || node === undefined)
        return `${nameNode(model.current, id).toLowerCase()} is not responding`;
      const missing = (logInfo?.highWatermark ?? 0) - node.logEndOffset;
      return missing > 0 ? `${nameNode(model.current, id).toLowerCase()} is ${formatCount(missing)} behind` : [];
    });
    return parts.length === 0 ? 'all nodes are up to date' : parts.join(', ');
  });
</script>

{#snippet epochCell(row: Row)}<EpochMark epoch={row.epoch} />{/snippet}
{#snippet detail()}
  {#if selected}
    <aside aria-label="Selected record">
      <header>
        <h2 class="truncate">{selected.type}</h2>
        <span class="space"></span>
        <CopyButton text={JSON.stringify(selected.fields, null, 2)} label="Copy the fields as JSON" />
        <CloseButton label="Close details" onclick={() => router.setQuery({ offset: null })} />
      </header>
      <p>{selected.sentence}</p>
      <!-- A scrollable region must be focusable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre tabindex="0" aria-label="Fields of the record">{JSON.stringify(selected.fields, null, 2)}</pre>
    </aside>
  {/if}
{/snippet}

<Toolbar label="Filter the metadata log">
  <SearchBox
    value={router.query('q')}
    label="orders-3, leader, Config…"
    width={260}
    oninput={(value) => router.setQuery({ q: value })}
  />
  {#if logInfo}
    <span class="caption">
      offsets {formatCount(logInfo.logStartOffset)} to {formatCount(logInfo.highWatermark)} ·
      {formatCount(rows.length)} changes shown, without {plural(logInfo.noOpCount, 'no-op record')} · {progress}
    </span>
  {/if}
</Toolbar>
{#if refusal}<RefusalBox {refusal} />{/if}
<SplitPane label="Record panel width" bind:size least={260} second={selected ? detail : undefined}>
  {#snippet first()}
    <DataTable
      label="Metadata log, newest first"
      {rows}
      keyOf={(row) => row.offset}
      selectedKey={Number.isNaN(chosenOffset) ? null : chosenOffset}
      onselect={(row) => router.setQuery({ offset: String(row.offset) })}
      columns={
        [
          { id: 'offset', label: 'Offset', width: 90, align: 'end', text: (row) => formatCount(row.offset) },
          {
            id: 'epoch',
            label: 'Epoch',
            width: 64,
            cell: epochCell,
            tip: 'Epoch of the quorum leader that wrote the record',
          },
          { id: 'time', label: 'Time', width: 110, quiet: true, text: (row) => formatTimestamp(row.timestampMs) },
          { id: 'sentence', label: 'Change', width: 320, grow: true, text: (row) => row.sentence },
          { id: 'type', label: 'Record', width: 210, quiet: true, text: (row) => row.type },
        ] satisfies Column<Row>[]
      }
    >
      {#snippet empty()}
        {#if entries.length > 0}
          <EmptyState title="No change matches" />
        {:else if !refusal}
          <EmptyState title="Reading the metadata log…" />
        {/if}
      {/snippet}
    </DataTable>
  {/snippet}
</SplitPane>

<style>
  aside {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    background: var(--surface-1);
  }
  header {
    display: flex;
    align-items: center;
    height: 36px;
    flex: none;
    padding: 0 8px 0 12px;
    border-bottom: 1px solid var(--line);
  }
  h2 {
    font-size: var(--size-table);
    font-weight: 600;
  }
  .space {
    flex: 1;
  }
  p {
    padding: 12px 12px 0;
    font-weight: 500;
  }
  pre {
    flex: 1;
    min-height: 0;
    overflow: auto;
    margin: 0;
    padding: 12px;
    font: 400 var(--size-table) / 18px var(--font-mono);
    font-feature-settings: normal;
    color: var(--text-2);
  }
  pre:focus-visible {
    outline-offset: -2px;
  }
</style>
