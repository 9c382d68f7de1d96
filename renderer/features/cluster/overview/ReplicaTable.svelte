<!--
  The partition table, with a row for each partition and a column for each broker. Rows are virtualized, and the arrow
  keys move the active cell.
-->
<script lang="ts">
  import ArrowUpRight from '@lucide/svelte/icons/arrow-up-right';
  import { untrack } from 'svelte';
  import { getModel, getPage } from '../../../state/context.ts';
  import {
    parseHealthFilter,
    buildReplicaTableRows,
    type ReplicaTableRow,
    topicLayoutCacheKey,
    preferredLeader,
  } from '../../../state/replica-rows.ts';
  import { formatCount } from '../../../text/format.ts';
  import { describeQuorum } from '../../../text/quorum-words.ts';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';
  import { overscanRows, computeScrollTopForRow, visibleRowWindow } from '../../../ui/window-of-rows.ts';
  import BrokerCard from '../brokers/BrokerCard.svelte';
  import { buildBrokerMenu, formatBrokerLossImpact } from '../brokers/broker-menu.ts';
  import QuorumCell from '../quorum/QuorumCell.svelte';
  import ReplicaTableEmpty from './ReplicaTableEmpty.svelte';
  import PartitionRow from './PartitionRow.svelte';
  import TopicRow from './TopicRow.svelte';
  import { deferRendering } from '../../../ui/defer-rendering.ts';
  import { observeSize } from '../../../ui/observe-size.ts';

  const { screen, preferences, actions, router } = getPage();
  const model = getModel();
  const filter = $derived(router.query('filter').trim());
  const condition = $derived(parseHealthFilter(router.query('show')));

  const brokers = $derived(model.current.brokers);
  const quorum = $derived(model.current.facts.quorum);
  const quorumText = $derived(describeQuorum(model.current.facts));
  const columnCount = $derived(brokers.length + 5);
  const layoutKey = $derived(topicLayoutCacheKey(model.current.topics, model.current.partitions));
  const filtered = $derived(condition !== 'all');
  const rows = $derived.by(() => {
    // Depend on `layoutKey` instead of the whole cluster model, to avoid rebuilding thousands of rows on every cluster
    // update. The key changes when the topics, their partition counts or their replication factors change. While a
    // health filter is active, the rows do depend on the whole model.
    void layoutKey;
    const source = filtered ? model.current : untrack(() => model.current);
    return buildReplicaTableRows(filtered ? source.topics : model.listed.topics, source.partitions, {
      filter,
      condition,
      showInternal: preferences.showInternal,
      folded: screen.folded,
    });
  });

  /**
   * The minimum width of a broker column in pixels. It fits a status label, a six-digit offset and the replica's lag.
   */
  const brokerWidth = 160;
  const cardsHeight = 106;
  const headHeight = cardsHeight + 26;
  const rowHeight = $derived(preferences.density === 'compact' ? 26 : 34);
  let scroller = $state<HTMLElement>();
  let grid = $state<HTMLElement>();
  let scrollTop = $state(0);
  // The height of the viewport. It starts as a low estimate, so that the first render builds few rows. The measured
  // height replaces it before the first paint.
  let viewHeight = $state(innerHeight * 0.5);
  let renderedOverscanRows = $state(0);
  $effect(() => deferRendering(() => (renderedOverscanRows = overscanRows)));
  let viewWidth = $state(innerWidth);
  const visible = $derived(
    visibleRowWindow(scrollTop, viewHeight - headHeight, rowHeight, rows.length, renderedOverscanRows),
  );

  const columns = $derived(
    `minmax(100px, 0.6fr) 48px repeat(${brokers.length}, minmax(${brokerWidth}px, 1fr)) 62px 74px 48px`,
  );
  /** Sum of the minimum column widths. In a narrower view, the header and rows scroll horizontally together. */
  const gridWidthMin = $derived(100 + 48 + brokers.length * brokerWidth + 62 + 74 + 48);

  let activeRow = $state(0);
  let activeColumn = $state(0);
  // Move the active cell to the first row when the filter changes.
  $effect.pre(() => {
    void [filter, condition];
    activeRow = 0;
  });
  let focused = $state(false);
  const activeRowIndex = $derived(Math.min(activeRow, rows.length - 1));
  const cellId = (row: number, column: number): string => `cell-${row}-${column}`;

  let menuAnchor = $state<HTMLElement | null>(null);
  let menuOpen = $state(false);
  let menuTarget = $state.raw<{ topic: string; partition: number; brokerId: number } | null>(null);

  function handleKeydown(event: KeyboardEvent): void {
    if (event.target !== event.currentTarget) return;
    const page = Math.max(1, Math.floor((viewHeight - headHeight) / rowHeight) - 1);
    const to: Record<string, () => void> = {
      ArrowDown: () => (activeRow = activeRowIndex + 1),
      ArrowUp: () => (activeRow = activeRowIndex - 1),
      PageDown: () => (activeRow = activeRowIndex + page),
      PageUp: () => (activeRow = activeRowIndex - page),
      Home: () => (activeRow = 0),
      End: () => (activeRow = rows.length - 1),
      ArrowRight: () => expandOrElse(() => (activeColumn = Math.min(columnCount - 1, activeColumn + 1))),
      ArrowLeft: () => (activeColumn = Math.max(0, activeColumn - 1)),
      Enter: activateCell,
    };
    const act = to[event.key];
    if (!act || rows.length === 0) return;
    event.preventDefault();
    act();
    activeRow = Math.max(0, Math.min(rows.length - 1, activeRow));
    const top = computeScrollTopForRow(activeRow, scrollTop, viewHeight, rowHeight, headHeight);
    if (top !== null) scroller?.scrollTo({ top });
  }

  function expandOrElse(otherwise: () => void): void {
    const row = rows[activeRowIndex];
    if (row?.kind === 'topic' && row.folded) screen.toggleFold(row.topic.topic);
    else otherwise();
  }

  function activateCell(): void {
    const row = rows[activeRowIndex];
    if (row?.kind === 'topic') screen.toggleFold(row.topic.topic);
    const broker = brokers[activeColumn - 2];
    const element = document.getElementById(cellId(activeRowIndex, activeColumn));
    if (row?.kind === 'partition' && broker && element) openMenu(row, broker.id, element);
  }

  function openMenu(
    row: Extract<ReplicaTableRow, { kind: 'partition' }>,
    brokerId: number,
    element: HTMLElement,
  ): void {
    menuTarget = { topic: row.topic, partition: row.partition, brokerId };
    menuAnchor = element;
    menuOpen = true;
  }

  const menuNotes = (): readonly string[] =>
    menuTarget ? formatBrokerLossImpact(model.current, menuTarget.brokerId, model.hidden) : [];
  const menuItems = $derived.by((): readonly MenuItem[] => {
    if (!menuTarget) return [];
    const { topic, partition: number, brokerId } = menuTarget;
    const broker = brokers.find((other) => other.id === brokerId);
    const partition = model.current.partitions.get(topic)?.find((other) => other.partition === number);
    if (!broker || !partition) return [];
    const preferred = preferredLeader(partition);
    return [
      ...buildBrokerMenu(broker, actions, screen, `broker ${brokerId}`),
      { kind: 'separator' },
      {
        kind: 'action',
        label: 'Elect preferred leader',
        hint: `broker ${preferred}`,
        icon: ArrowUpRight,
        blocked: partition.leader === preferred ? `broker ${preferred} leads` : null,
        run: () => void actions.electPreferred(topic, number),
      },
    ];
  });
</script>

<div
  class={['matrix', { wide: gridWidthMin > viewWidth }]}
  bind:this={scroller}
  {@attach observeSize((view) => ([viewWidth, viewHeight] = [view.width, view.height]))}
  onscroll={(event) => (scrollTop = event.currentTarget.scrollTop)}
  style:--matrix-columns={columns}
  style:--matrix-view-width="{viewWidth}px"
  style:--matrix-least-width="{gridWidthMin}px"
  style:--matrix-cards-height="{cardsHeight}px"
>
  <div
    class="grid"
    role="grid"
    aria-label="Partitions by broker"
    aria-rowcount={rows.length + 2}
    aria-colcount={columnCount}
    aria-activedescendant={
      focused && rows.length > 0
        ? cellId(activeRowIndex, rows[activeRowIndex]?.kind === 'topic' ? 0 : activeColumn)
        : undefined
    }
    tabindex="0"
    bind:this={grid}
    onkeydown={handleKeydown}
    onfocus={(event) => (focused = event.currentTarget.matches(':focus-visible'))}
    onblur={() => (focused = false)}
  >
    <div class="head" role="rowgroup" style:height="{headHeight}px">
      <div class="cards" role="row" aria-rowindex={1}>
        <div role="columnheader" class="corner" aria-colindex={1}><span>Partition</span></div>
        <div role="columnheader" class="column" aria-colindex={2} data-tip="Leader epoch">Epoch</div>
        {#each brokers as broker, index (broker.id)}
          <div role="columnheader" aria-colindex={index + 3} class="card">
            <BrokerCard
              {broker}
              controller={quorum.leaderId === broker.id ? `Active controller${quorumText.epoch}` : null}
            />
          </div>
        {/each}
        <div role="columnheader" class="column left" aria-colindex={brokers.length + 3} data-tip="In-sync replicas">
          ISR
        </div>
        <div
          role="columnheader"
          class="column"
          aria-colindex={brokers.length + 4}
          data-tip="Consumers can read up to this offset, which all in-sync replicas have reached"
        >
          High watermark
        </div>
        <div
          role="columnheader"
          class="column"
          aria-colindex={brokers.length + 5}
          data-tip="Records written per second"
        >
          Rate
        </div>
      </div>
      <div class="quorum" role="row" aria-rowindex={2} aria-label="Metadata quorum">
        <div
          role="rowheader"
          aria-colindex={1}
          aria-colspan={2}
          class="quorum-title"
          data-tip="Metadata quorum: {quorumText.leader}{quorumText.epoch}{quorumText.isLeaderless
            ? '&#10;Metadata cannot change'
            : ''}&#10;Committed up to {formatCount(quorum.highWatermark)}"
        >
          Quorum
          {#if quorum.leaderId === null}
            <span class={{ 'no-leader': quorumText.isLeaderless }}>
              {quorumText.leader}
            </span>
          {/if}
        </div>
        {#each brokers as broker, index (broker.id)}
          {const node = $derived(quorum.nodes.find((other) => other.id === broker.id))}
          <div role="gridcell" aria-colindex={index + 3} class="node">
            <span class="visually-hidden">Broker {broker.id}</span>
            {#if node}<QuorumCell {node} />{:else}<span class="silent">no report</span>{/if}
          </div>
        {/each}
        <div
          role="gridcell"
          aria-colindex={brokers.length + 3}
          aria-colspan={3}
          class="committed"
          data-tip="High watermark of the metadata log __cluster_metadata (exact)"
        >
          committed {formatCount(quorum.highWatermark)}
        </div>
      </div>
    </div>
    <div class="rows" role="rowgroup" style:height="{rows.length * rowHeight}px">
      {#each rows.slice(visible.first, visible.end) as row, offset (row.key)}
        {const index = $derived(visible.first + offset)}
        {#if row.kind === 'topic'}
          <TopicRow
            topic={row.topic}
            partitions={model.current.partitions.get(row.topic.topic) ?? []}
            folded={row.folded}
            rowIndex={index + 3}
            top={index * rowHeight}
            active={focused && activeRowIndex === index}
            cellId={cellId(index, 0)}
            {columnCount}
          />
        {:else}
          {const partition = $derived(model.current.partitions.get(row.topic)?.[row.partition])}
          {#if partition}
            <PartitionRow
              {partition}
              {brokers}
              rowIndex={index + 3}
              top={index * rowHeight}
              activeColumn={focused && activeRowIndex === index ? activeColumn : null}
              cellId={(column) => cellId(index, column)}
              onopen={(brokerId, element) => {
                activeRow = index;
                openMenu(row, brokerId, element);
              }}
            />
          {/if}
        {/if}
      {/each}
    </div>
  </div>
  {#if rows.length === 0}<ReplicaTableEmpty />{/if}
</div>
<Menu
  items={menuItems}
  heading={menuTarget ? `${menuTarget.topic}-${menuTarget.partition} on broker ${menuTarget.brokerId}` : undefined}
  notes={menuTarget ? menuNotes : undefined}
  anchor={menuAnchor}
  bind:open={menuOpen}
  align="start"
  onclosed={() => grid?.focus({ preventScroll: true })}
/>

<style>
  .matrix {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: auto;
    background: var(--surface-1);
    overflow-anchor: none;
  }
  /* The focus ring is drawn on the active cell, or around the visible grid if no cell is active. */
  .grid:focus-visible {
    outline: none;
  }
  .matrix:has(> .grid:focus-visible:not([aria-activedescendant])) {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  .head {
    position: sticky;
    top: 0;
    z-index: 3;
    min-width: var(--matrix-least-width);
    background: var(--surface-1);
  }
  .cards {
    display: grid;
    grid-template-columns: var(--matrix-columns);
    height: var(--matrix-cards-height);
  }
  .quorum {
    display: grid;
    grid-template-columns: var(--matrix-columns);
    height: 26px;
    background: var(--surface-2);
    border-top: 1px solid var(--line);
    border-bottom: 1px solid var(--line-strong);
  }
  .corner,
  .column {
    display: flex;
    align-items: flex-end;
    padding: 0 8px 6px;
    font-size: var(--size-caption);
    line-height: 14px;
    font-weight: 500;
    color: var(--text-3);
  }
  .column {
    justify-content: flex-end;
    text-align: right;
  }
  .column.left {
    justify-content: flex-start;
    border-left: 1px solid var(--line);
  }
  .corner,
  .quorum-title {
    position: sticky;
    left: 0;
    z-index: 1;
    background: inherit;
  }
  .quorum-title {
    grid-column: span 2;
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 0 8px;
    font-size: var(--size-caption);
    font-weight: 600;
    color: var(--text-2);
    background: var(--surface-2);
  }
  .no-leader {
    color: var(--lost-text);
  }
  .node {
    position: relative;
    border-left: 1px solid var(--line);
    min-width: 0;
  }
  .silent {
    padding: 0 10px;
    font-size: var(--size-caption);
    line-height: 26px;
    color: var(--text-3);
  }
  .committed {
    grid-column: span 3;
    display: flex;
    align-items: center;
    justify-content: flex-end;
    padding: 0 8px;
    border-left: 1px solid var(--line);
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .card {
    min-width: 0;
  }
  .rows {
    position: relative;
    min-width: var(--matrix-least-width);
  }
</style>
