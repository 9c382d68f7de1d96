<!--
  The journal as a list of sentences, newest first. A burst of related events takes one row, and selecting it shows its
  details.
-->
<script lang="ts">
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import ListFilter from '@lucide/svelte/icons/list-filter';
  import { tick, untrack } from 'svelte';
  import { journalEventsKeptMax } from '../../../main/contract/views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { type EventBurst, groupIntoBursts } from '../../state/bursts.ts';
  import { describeEventBurst } from './burst-sentences.ts';
  import { formatTimestamp } from '../../text/date-time.ts';
  import { formatCount, formatDuration } from '../../text/format.ts';
  import {
    eventFamilies,
    eventFamilyNames,
    eventStyleOf,
    type EventTone,
  } from '../../../main/rehearsal/timeline/journal-sentences.ts';
  import Menu from '../../ui/Menu.svelte';
  import Panel from '../../ui/Panel.svelte';
  import type { GlyphShape, GlyphTone } from '../../ui/StateGlyph.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import { overscanRows, visibleRowWindow } from '../../ui/window-of-rows.ts';
  import EventDetails from './EventDetails.svelte';
  import { deferRendering } from '../../ui/defer-rendering.ts';
  import { observeSize } from '../../ui/observe-size.ts';
  import { eventSubjectText } from './event-subject.ts';

  const { screen } = getPage();
  const model = getModel();
  const rowHeight = 44;
  const toneLooks: Readonly<Record<EventTone, { shape: GlyphShape; tone: GlyphTone }>> = {
    bad: { shape: 'cross', tone: 'lost' },
    warn: { shape: 'half', tone: 'degraded' },
    good: { shape: 'disc', tone: 'ok' },
    plain: { shape: 'disc', tone: 'muted' },
  };

  const bursts = $derived(groupIntoBursts(model.current.events, screen.families).toReversed());
  const selectedIndex = $derived(
    screen.selectedEvent === null
      ? -1
      : bursts.findIndex((burst) => burst.events.some((event) => event.id === screen.selectedEvent)),
  );
  const selected = $derived(bursts[selectedIndex] ?? null);

  let scroller = $state<HTMLElement>();
  let scrollTop = $state(0);
  let viewHeight = $state(innerHeight * 0.25);
  let beyond = $state(0);
  $effect(() => deferRendering(() => (beyond = overscanRows)));
  let unseen = $state(0);
  const visible = $derived(visibleRowWindow(scrollTop, viewHeight, rowHeight, bursts.length, beyond));

  // New rows are prepended. If the user has scrolled down, keep the same rows in view and count the new rows. The
  // scroll position is tracked from scroll events, because reading it from the DOM here would force a layout in the
  // middle of an update.
  let newestKey: string | null = null;
  $effect.pre(() => {
    const list = bursts;
    untrack(() => {
      const added = newestKey === null ? 0 : list.findIndex((burst) => burst.key === newestKey);
      newestKey = list[0]?.key ?? null;
      if (added <= 0 || !scroller || scrollTop <= 1) return;
      const to = scrollTop + added * rowHeight;
      unseen += added;
      void tick().then(() => scroller?.scrollTo({ top: to }));
    });
  });

  $effect(() => {
    if (selectedIndex < 0 || !scroller) return;
    const key = selected?.key;
    if (key === untrack(() => shownKey)) return;
    shownKey = key;
    const top = selectedIndex * rowHeight;
    const at = untrack(() => scrollTop);
    if (top < at || top + rowHeight > at + viewHeight - rowHeight)
      scroller.scrollTo({ top: Math.max(0, top - rowHeight) });
  });
  let shownKey = $state<string | undefined>();

  function onscroll(event: Event): void {
    scrollTop = (event.currentTarget as HTMLElement).scrollTop;
    if (scrollTop <= 1) unseen = 0;
  }

  function select(burst: EventBurst | undefined): void {
    if (burst) screen.selectedEvent = burst.events[0].id;
  }

  function move(event: KeyboardEvent): void {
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
    { kind: 'action' as const, label: 'Show all', run: () => screen.showAllFamilies() },
  ]);
  const allShown = $derived(screen.families.size === eventFamilies.length);
</script>

<Panel
  title="Events"
  meta={model.current.events.length >= journalEventsKeptMax
    ? `the last ${formatCount(journalEventsKeptMax)}`
    : formatCount(model.current.events.length)}
>
  {#snippet actions()}
    <Menu items={filterItems}>
      {#snippet trigger({ props })}
        <button
          type="button"
          {...props}
          class="filter"
          class:narrowed={!allShown}
          aria-label="Filter events: {screen.families.size} of {eventFamilies.length} kinds shown"
        >
          <ListFilter size={14} />
          {allShown ? 'All kinds' : `${screen.families.size} of ${eventFamilies.length} kinds`}
        </button>
      {/snippet}
    </Menu>
  {/snippet}
  <div class="body">
    {#if unseen > 0}
      <button type="button" class="unseen" onclick={() => scroller?.scrollTo({ top: 0 })}
        >{formatCount(unseen)} new <ArrowUp size={12} /></button
      >
    {/if}
    <div
      class="list"
      role="listbox"
      aria-label="Events, newest first"
      tabindex="0"
      aria-activedescendant={selected && selectedIndex >= visible.first && selectedIndex < visible.end
        ? `event-${selected.key}`
        : undefined}
      bind:this={scroller}
      {@attach observeSize((view) => (viewHeight = view.height))}
      {onscroll}
      onkeydown={move}
    >
      <div role="presentation" class="space" style:height="{bursts.length * rowHeight}px">
        {#each bursts.slice(visible.first, visible.end) as burst, offset (burst.key)}
          {@const index = visible.first + offset}
          {@const event = burst.events[0]}
          {@const reading = eventStyleOf(event.entry)}
          {@const look = toneLooks[reading.tone]}
          <!-- svelte-ignore a11y_click_events_have_key_events -->
          <div
            role="option"
            tabindex="-1"
            id="event-{burst.key}"
            aria-selected={index === selectedIndex}
            aria-setsize={bursts.length}
            aria-posinset={index + 1}
            class="event"
            style:transform="translateY({index * rowHeight}px)"
            onclick={() => (screen.selectedEvent = index === selectedIndex ? null : event.id)}
          >
            <div class="meta">
              <StateGlyph shape={look.shape} tone={look.tone} size={10} />
              <span class="label {reading.tone}">{reading.label}</span>
              {#if burst.events.length > 1}<span class="times">×{burst.events.length}</span>{/if}
              <span class="source">{eventSubjectText(burst.events)}</span>
              <span class="gap"></span>
              {#if burst.sinceFaultMs !== null}<span class="since" data-tip="Since the fault before it (exact)"
                  >+{formatDuration(burst.sinceFaultMs)}</span
                >{/if}
              <time datetime={new Date(event.wallMs).toISOString()}>{formatTimestamp(event.wallMs)}</time>
            </div>
            <div class="sentence truncate">{describeEventBurst(burst)}</div>
          </div>
        {/each}
      </div>
    </div>
    {#if bursts.length === 0}
      <p class="empty">{allShown ? 'Nothing has happened yet.' : 'No event of the chosen kinds.'}</p>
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
    overflow-anchor: none;
  }
  .list:focus-visible {
    outline-offset: -2px;
  }
  .space {
    position: relative;
  }
  .event {
    position: absolute;
    inset: 0 0 auto 0;
    height: 44px;
    padding: 5px 12px 0;
    border-bottom: 1px solid var(--line);
    contain: strict;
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
    gap: 6px;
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
  .source {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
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
    padding-left: 16px;
    font-size: var(--size-table);
    line-height: 18px;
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
