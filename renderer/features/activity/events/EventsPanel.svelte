<!--
  The Events panel, which lists the cluster's events as sentences, newest first. Related events share one row (a
  burst), and selecting a row shows its details. Routine events are hidden unless the filter includes them.
-->
<script lang="ts">
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import ListFilter from '@lucide/svelte/icons/list-filter';
  import { untrack } from 'svelte';
  import { eventsMaxOf } from '../../../../main/contract/event-retention.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { type EventBurst, groupEventsIntoBursts } from '../../../state/bursts.ts';
  import { describeEventBurst, isInternalRoutine, listNotableEvents } from './burst-sentences.ts';
  import { formatTime } from '../../../text/date-time.ts';
  import { formatCount, formatDuration } from '../../../text/format.ts';
  import { eventFamilies, eventFamilyNames } from '../../../../main/results/timeline/journal-sentences.ts';
  import Menu from '../../../ui/Menu.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import EventDetails from './EventDetails.svelte';
  import { formatAffectedBroker } from './event-subject.ts';
  import { createStartupEventTest, findNotableBursts, findRowStyle, isBusyMachineNoise } from './routine-events.ts';
  import { eventToneStyles } from './tone-styles.ts';

  const { screen, preferences } = getPage();
  const model = getModel();

  const allBursts = $derived(
    groupEventsIntoBursts(model.current.events, screen.families)
      .filter(
        (burst) =>
          preferences.showInternal ||
          !isInternalRoutine(burst) ||
          burst.events.some(({ id }) => id === screen.selectedEvent),
      )
      .toReversed(),
  );
  let showsRoutine = $state(false);
  const notable = $derived(
    findNotableBursts(allBursts, createStartupEventTest(model.current.events), model.current.facts.results),
  );
  const bursts = $derived(
    allBursts.filter(
      (burst) =>
        (showsRoutine && !isBusyMachineNoise(burst)) ||
        notable.has(burst) ||
        burst.events.some(({ id }) => id === screen.selectedEvent),
    ),
  );
  const selectedIndex = $derived(
    screen.selectedEvent === null
      ? -1
      : bursts.findIndex((burst) => burst.events.some((event) => event.id === screen.selectedEvent)),
  );
  const selected = $derived(bursts[selectedIndex] ?? null);

  // Rows wrap, so their heights differ and the list cannot be virtualized. It renders the newest rows, and more as the
  // user scrolls. The browser's scroll anchoring keeps the visible rows in place when new ones are prepended.
  const rowsPerPage = 30;
  const loadsMoreWithinPx = 400;
  let rowsWanted = $state(rowsPerPage);
  const shownRows = $derived(bursts.slice(0, Math.max(rowsWanted, selectedIndex + rowsPerPage / 2)));
  let scroller = $state<HTMLElement>();
  let isScrolled = false;
  let unseenCount = $state(0);

  let newestKey: string | null = null;
  $effect.pre(() => {
    const list = bursts;
    untrack(() => {
      const added = newestKey === null ? 0 : list.findIndex((burst) => burst.key === newestKey);
      newestKey = list[0]?.key ?? null;
      if (added <= 0 || !isScrolled) return;
      unseenCount += added;
      rowsWanted += added;
    });
  });

  const selectedKey = $derived(selected?.key);
  $effect(() => {
    if (selectedKey !== undefined)
      document.getElementById(`event-${selectedKey}`)?.scrollIntoView({ block: 'nearest' });
  });

  function onscroll({ currentTarget: list }: { currentTarget: HTMLElement }): void {
    isScrolled = list.scrollTop > 1;
    if (!isScrolled) [unseenCount, rowsWanted] = [0, rowsPerPage];
    else if (list.scrollHeight - list.scrollTop - list.clientHeight < loadsMoreWithinPx) {
      rowsWanted = shownRows.length + rowsPerPage;
    }
  }

  function select(burst: EventBurst | undefined): void {
    if (burst) screen.selectedEvent = burst.events[0].id;
  }

  function moveSelection(event: KeyboardEvent): void {
    if (event.key === 'Escape' && screen.selectedEvent !== null) screen.selectedEvent = null;
    else if (event.key === 'ArrowDown') select(bursts[selectedIndex + 1]);
    else if (event.key === 'ArrowUp') select(bursts[Math.max(0, selectedIndex - 1)]);
    else if (event.key === 'Home') select(bursts[0]);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  const filterItems = $derived([
    ...eventFamilies.map((family) => ({
      kind: 'check' as const,
      label: eventFamilyNames[family],
      checked: screen.families.has(family),
      toggle: () => screen.toggleFamily(family),
    })),
    { kind: 'separator' as const },
    {
      kind: 'check' as const,
      label: 'Routine events',
      checked: showsRoutine,
      toggle: () => void (showsRoutine = !showsRoutine),
    },
    { kind: 'action' as const, label: 'Show all kinds', run: () => screen.showAllFamilies() },
  ]);
  const allShown = $derived(screen.families.size === eventFamilies.length);
</script>

<Panel
  title="Events"
  meta={model.current.events.length >= eventsMaxOf(model.current.facts) ? 'older ones dropped' : ''}
>
  {#snippet actions()}
    <Menu items={filterItems}>
      {#snippet trigger({ props })}
        <button
          type="button"
          {...props}
          class={['filter', { narrowed: !allShown }]}
          aria-label="Filter events: {screen.families.size} of {eventFamilies.length} kinds shown"
        >
          <ListFilter size={14} />
          {allShown ? 'Filter' : `${screen.families.size} of ${eventFamilies.length} kinds`}
        </button>
      {/snippet}
    </Menu>
  {/snippet}
  <div class="body">
    {#if unseenCount > 0}
      <button type="button" class="unseen" onclick={() => scroller?.scrollTo({ top: 0 })}>
        {formatCount(unseenCount)} new <ArrowUp size={12} />
      </button>
    {/if}
    <div
      class="list"
      role="listbox"
      aria-label="Events, newest first"
      tabindex="0"
      aria-activedescendant={selected ? `event-${selected.key}` : undefined}
      bind:this={scroller}
      {onscroll}
      onkeydown={moveSelection}
    >
      {#each shownRows as burst (burst.key)}
        {const event = $derived(burst.events[0])}
        {const count = $derived(listNotableEvents(burst, model.hidden.hasTopic).length)}
        {const reading = $derived(findRowStyle(event, notable.get(burst)))}
        {const eventStyle = $derived(eventToneStyles[reading.tone])}
        <!-- svelte-ignore a11y_click_events_have_key_events -->
        <div
          role="option"
          tabindex="-1"
          id="event-{burst.key}"
          aria-selected={burst === selected}
          class="event"
          onclick={() => (screen.selectedEvent = burst === selected ? null : event.id)}
        >
          <div class="meta">
            <StateGlyph shape={eventStyle.shape} tone={eventStyle.tone} size={10} />
            <span class="label {reading.tone}">{reading.label}</span>
            {#if count > 1}<span class="times">×{count}</span>{/if}
            <span class="truncate">{formatAffectedBroker(burst.events)}</span>
            <span class="gap"></span>
            {#if burst.sinceFaultMs !== null}
              <span class="since" data-tip="Time since the previous fault (exact)">
                +{formatDuration(burst.sinceFaultMs)}
              </span>
            {/if}
            <time datetime={new Date(event.wallMs).toISOString()}>{formatTime(event.wallMs)}</time>
          </div>
          <div class={['sentence', { storm: notable.get(burst) }]}>
            {notable.get(burst) ?? describeEventBurst(burst, model.hidden.hasTopic)}
          </div>
        </div>
      {/each}
    </div>
    {#if bursts.length === 0}
      <p class="empty">
        {allShown && allBursts.length === 0 ? 'Nothing has happened yet.' : 'No events match the filter.'}
      </p>
    {/if}
  </div>
  {#if selected}<EventDetails burst={selected} />{/if}
</Panel>

<style>
  .filter {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 24px;
    padding: 0 8px;
    border-radius: var(--radius-control);
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .filter:hover,
  .filter:global([data-state='open']) {
    background: var(--surface-3);
  }
  .filter.narrowed {
    color: var(--accent-text);
    font-weight: 550;
  }
  .body {
    position: relative;
    flex: 1;
    min-height: 80px;
    border-top: 1px solid var(--line);
  }
  .list {
    position: absolute;
    inset: 0;
    overflow-y: auto;
  }
  .list:focus-visible {
    outline-offset: -2px;
  }
  .event {
    padding: 5px 12px 6px;
    border-bottom: 1px solid var(--line);
    contain: content;
  }
  .storm {
    color: var(--degraded-text);
  }
  .event:hover {
    background: var(--surface-2);
  }
  .event[aria-selected='true'] {
    background: var(--surface-3);
    box-shadow: inset 2px 0 0 var(--accent);
  }
  .meta {
    display: flex;
    align-items: center;
    gap: 0 6px;
    font-size: var(--size-caption);
    line-height: 15px;
    color: var(--text-3);
    white-space: nowrap;
  }
  .label {
    font-weight: 600;
    color: var(--text-2);
  }
  .label.bad {
    color: var(--lost-text);
  }
  .label.warn {
    color: var(--degraded-text);
  }
  .label.good {
    color: var(--ok-text);
  }
  .times {
    font-weight: 600;
    color: var(--text-2);
  }
  .since {
    font-weight: 600;
    color: var(--text-2);
  }
  .gap {
    flex: 1;
  }
  .sentence {
    padding: 1px 0 0 16px;
    font-size: var(--size-table);
    line-height: 16px;
    overflow-wrap: anywhere;
  }
  .unseen {
    position: absolute;
    z-index: 2;
    top: 8px;
    left: 50%;
    translate: -50% 0;
    display: flex;
    align-items: center;
    gap: 4px;
    height: 22px;
    padding: 0 10px;
    border-radius: 999px;
    background: var(--accent);
    color: var(--on-accent);
    font-size: var(--size-caption);
    font-weight: 600;
  }
  .empty {
    padding: 12px;
    color: var(--text-3);
    font-size: var(--size-table);
  }
</style>
