<!--
  A virtualized tree of a protocol message's fields. It passes the field under the pointer or keyboard cursor to
  `onpoint`, so that the parent can highlight its bytes.
-->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { MessageField } from '../../../../main/contract/request-views.ts';
  import { withItemToggled } from '../../../state/toggled.ts';
  import { computeScrollTopForRow, visibleRowWindow } from '../../../ui/window-of-rows.ts';
  import { buildFieldRows, type FieldRow } from './message-rows.ts';
  import { observeSize } from '../../../ui/observe-size.ts';

  type Props = {
    fields: readonly MessageField[];
    label: string;
    onpoint: (field: MessageField | null) => void;
  };
  const { fields, label, onpoint }: Props = $props();

  const rowHeight = 22;
  const uid = $props.id();
  let toggledPaths = $state.raw<ReadonlySet<string>>(new Set());
  let activeIndex = $state(0);
  let focused = $state(false);
  let scroller = $state<HTMLElement>();
  let scrollTop = $state(0);
  let viewHeight = $state(300);
  const rows = $derived(buildFieldRows(fields, toggledPaths));
  const visible = $derived(visibleRowWindow(scrollTop, viewHeight, rowHeight, rows.length));

  function toggleRow({ path, isOpen }: FieldRow): void {
    if (isOpen === null) return;
    toggledPaths = withItemToggled(toggledPaths, path);
  }

  function goTo(index: number): void {
    activeIndex = Math.max(0, Math.min(rows.length - 1, index));
    onpoint(rows[activeIndex]?.field ?? null);
    const top = computeScrollTopForRow(activeIndex, scrollTop, viewHeight, rowHeight, 0);
    if (top !== null) scroller?.scrollTo({ top });
  }

  function onkeydown(event: KeyboardEvent): void {
    const row = rows[activeIndex];
    if (row === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    const act: Readonly<Record<string, () => void>> = {
      ArrowDown: () => goTo(activeIndex + 1),
      ArrowUp: () => goTo(activeIndex - 1),
      Home: () => goTo(0),
      End: () => goTo(rows.length - 1),
      ArrowRight: () => (row.isOpen === false ? toggleRow(row) : goTo(activeIndex + 1)),
      ArrowLeft: () =>
        row.isOpen === true
          ? toggleRow(row)
          : goTo(rows.findLastIndex((each, at) => at < activeIndex && each.depth < row.depth)),
      Enter: () => toggleRow(row),
    };
    const chosen = act[event.key];
    if (chosen === undefined) return;
    event.preventDefault();
    chosen();
  }
</script>

<div
  class="tree"
  role="tree"
  aria-label={label}
  tabindex="0"
  aria-activedescendant={
    focused && activeIndex >= visible.first && activeIndex < visible.end ? `${uid}-${activeIndex}` : undefined
  }
  bind:this={scroller}
  {@attach observeSize((view) => (viewHeight = view.height))}
  onscroll={(event) => (scrollTop = event.currentTarget.scrollTop)}
  {onkeydown}
  onfocus={(event) => (focused = event.currentTarget.matches(':focus-visible'))}
  onblur={() => (focused = false)}
  onpointerleave={() => onpoint(null)}
>
  <div role="presentation" class="space" style:height="{rows.length * rowHeight}px">
    {#each rows.slice(visible.first, visible.end) as row, offset (row.path)}
      {const index = $derived(visible.first + offset)}
      {const { name, value, meaning } = $derived(row.field)}
      <!-- The tree handles the keyboard for all rows, so a row only needs pointer handlers. -->
      <!-- svelte-ignore a11y_click_events_have_key_events -->
      <div
        role="treeitem"
        tabindex="-1"
        id="{uid}-{index}"
        aria-level={row.depth + 1}
        aria-expanded={row.isOpen ?? undefined}
        aria-selected={index === activeIndex}
        class={['row', { active: focused && index === activeIndex }]}
        style:transform="translateY({index * rowHeight}px)"
        style:padding-left="{8 + row.depth * 14}px"
        onpointerenter={() => onpoint(row.field)}
        onclick={() => {
          activeIndex = index;
          toggleRow(row);
        }}
      >
        <span class={['turn', { open: row.isOpen }]}>
          {#if row.isOpen !== null}<ChevronRight size={12} />{/if}
        </span>
        <span class="name">{name}</span>
        <span class="value mono truncate">{value}</span>
        {#if meaning}
          <span class={['meaning truncate', { bad: name.endsWith('rrorCode') && value !== '0' }]}>
            {meaning}
          </span>
        {/if}
      </div>
    {/each}
  </div>
</div>

<style>
  .tree {
    flex: 1;
    min-height: 0;
    min-width: 0;
    overflow: auto;
    background: var(--surface-1);
    font-size: var(--size-table);
  }
  .tree:focus-visible {
    outline-offset: -2px;
  }
  .space {
    position: relative;
  }
  .row {
    position: absolute;
    inset: 0 0 auto 0;
    display: flex;
    align-items: center;
    gap: 6px;
    height: 22px;
    padding-right: 12px;
    line-height: 16px;
    white-space: nowrap;
    contain: layout style;
  }
  .row:hover {
    background: var(--surface-2);
  }
  .active {
    background: var(--surface-3);
  }
  .turn {
    display: grid;
    width: 12px;
    flex: none;
    color: var(--text-3);
  }
  .turn.open {
    rotate: 90deg;
  }
  .name {
    flex: none;
    color: var(--text-2);
  }
  .value {
    flex: 0 1 auto;
    min-width: 24px;
    font-weight: 500;
  }
  .meaning {
    flex: 0 1 auto;
    min-width: 0;
    color: var(--text-3);
  }
  .bad {
    color: var(--lost-text);
    font-weight: 550;
  }
</style>
