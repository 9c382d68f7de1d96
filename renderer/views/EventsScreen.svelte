<!--
  The Events screen: a table of the cluster's events that can be filtered by kind, source and text, with a details
  panel for the selected event.
-->
<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import ListFilter from '@lucide/svelte/icons/list-filter';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import { eventsMaxOf } from '../../main/contract/event-retention.ts';
  import type { JournalEvent } from '../../main/contract/views.ts';
  import { schemasTopic } from '../../main/core/partitions/internal-topics.ts';
  import { describeEventBurst, listNotableEvents } from '../features/activity/events/burst-sentences.ts';
  import EventInspector from '../features/activity/events/EventInspector.svelte';
  import {
    formatEventsAsCsv,
    formatEventsAsJson,
    filterEvents,
    isInternalTopicEvent,
  } from '../features/activity/events/event-filter.ts';
  import { eventToneStyles } from '../features/activity/events/tone-styles.ts';
  import { BrokerFaultTracker, type EventBurst, groupEventsIntoBursts, msSinceFault } from '../state/bursts.ts';
  import { getModel, getPage } from '../state/context.ts';
  import { withItemToggled } from '../state/toggled.ts';
  import { formatTimestamp } from '../text/date-time.ts';
  import { formatCount, formatDuration, plural } from '../text/format.ts';
  import {
    eventFamilies,
    type EventFamily,
    eventFamilyNames,
    eventStyleOf,
  } from '../../main/results/timeline/journal-sentences.ts';
  import Button from '../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../ui/DataTable.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import Menu from '../ui/Menu.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import ScreenHead from '../features/navigation/ScreenHead.svelte';
  import { saveFile } from '../ui/save-file.ts';
  import SearchBox from '../ui/SearchBox.svelte';
  import SplitPane from '../ui/SplitPane.svelte';
  import StateGlyph from '../ui/StateGlyph.svelte';
  import Switch from '../ui/Switch.svelte';
  import Toolbar from '../ui/Toolbar.svelte';

  const { cluster, preferences, router } = getPage();
  const model = getModel();

  type Row = { readonly event: JournalEvent; readonly burst: EventBurst; readonly sinceMs: number | null };

  const text = $derived(router.query('q'));
  const source = $derived(router.query('source'));
  const hiddenFamilies = $derived(new Set(router.query('without').split(',').filter(Boolean)));
  const selectedId = $derived(router.query('event'));
  const shownFamilies = $derived(new Set(eventFamilies.filter((family) => !hiddenFamilies.has(family))));
  // Also show internal topics when the search text looks like the name of one.
  const withInternal = $derived(preferences.showInternal || text.includes('__') || text.includes(schemasTopic));
  const events = $derived(model.current.events);
  const sources = $derived([...new Set(events.map((event) => event.source))].sort());
  const matchingEvents = $derived(filterEvents(events, { text, families: shownFamilies, source, withInternal }));
  const rows = $derived.by((): readonly Row[] => {
    const faults = new BrokerFaultTracker();
    const since = new Map<string, number | null>();
    for (const event of events) since.set(event.id, msSinceFault(faults.before(event), event));
    return groupEventsIntoBursts(matchingEvents, shownFamilies)
      .map((burst) => ({ event: burst.events[0], burst, sinceMs: since.get(burst.key) ?? null }))
      .toReversed();
  });
  const selected = $derived(events.find((event) => event.id === selectedId) ?? null);
  const selectedBurst = $derived(selected && rows.find(({ burst }) => burst.events.includes(selected))?.burst);
  let sort = $state<TableSortOrder | null>(null);
  let size = $state(380);

  const toggle = (family: EventFamily): void => {
    router.setQuery({ without: [...withItemToggled(hiddenFamilies, family)].join(',') });
  };
  const filterItems = $derived([
    ...eventFamilies.map((family) => ({
      kind: 'check' as const,
      label: eventFamilyNames[family],
      checked: !hiddenFamilies.has(family),
      toggle: () => toggle(family),
    })),
    { kind: 'separator' as const },
    { kind: 'action' as const, label: 'Show all', run: () => router.setQuery({ without: null }) },
  ]);
  const exportItems = $derived([
    {
      kind: 'action' as const,
      label: 'JSON lines',
      hint: 'complete',
      run: () => saveFile('highwater-events.jsonl', 'application/x-ndjson', formatEventsAsJson(matchingEvents)),
    },
    {
      kind: 'action' as const,
      label: 'CSV',
      hint: 'for a spreadsheet',
      run: () => saveFile('highwater-events.csv', 'text/csv', formatEventsAsCsv(matchingEvents)),
    },
  ]);

  /** Selects an event, clearing the filters if they hide it. */
  function jump(id: string): void {
    const event = events.find((each) => each.id === id);
    if (event === undefined) return;
    const isShown = matchingEvents.includes(event);
    if (!isShown && isInternalTopicEvent(event)) preferences.showInternal = true;
    router.setQuery(isShown ? { event: id } : { event: id, q: null, source: null, without: null });
  }
</script>

{#snippet kindCell(row: Row)}
  {const reading = $derived(eventStyleOf(row.event.entry))}
  <StateGlyph shape={eventToneStyles[reading.tone].shape} tone={eventToneStyles[reading.tone].tone} size={10} />
  <span class="truncate kind {reading.tone}">{reading.label}</span>
  {const count = $derived(listNotableEvents(row.burst, model.hidden.hasTopic).length)}
  {#if count > 1}<span class="caption">×{formatCount(count)}</span>{/if}
{/snippet}
{#snippet sinceCell(row: Row)}
  {#if row.sinceMs !== null}<span class="since">+{formatDuration(row.sinceMs)}</span>{/if}
{/snippet}

{#snippet inspector()}
  {#if selected}
    <EventInspector
      event={selected}
      {events}
      grouped={selectedBurst?.events ?? []}
      onjump={jump}
      onclose={() => router.setQuery({ event: null })}
    />
  {/if}
{/snippet}

<main>
  <ScreenHead title="Events">
    {#snippet facts()}
      <span>
        {matchingEvents.length === events.length
          ? plural(events.length, 'event')
          : `${formatCount(matchingEvents.length)} of ${plural(events.length, 'event')}`}
      </span>
      {#if events.length >= eventsMaxOf(model.current.facts)}
        <span>{formatCount(events.length)} are kept, elections and failures longest</span>
      {/if}
      {#if selectedId !== '' && selected === null}<span>the linked event is no longer in the journal</span>{/if}
      {#if cluster.paused}<span class="paused">Paused, {plural(cluster.heldBack, 'update')} pending</span>{/if}
    {/snippet}
    {#snippet actions()}
      <Button size="small" tip="Space" onclick={() => cluster.togglePause()}>
        {#if cluster.paused}<Play size={14} /> Resume{:else}<Pause size={14} /> Pause{/if}
      </Button>
      <Menu items={exportItems}>
        {#snippet trigger({ props })}
          <Button {...props} size="small"><Download size={14} /> Export {formatCount(matchingEvents.length)}</Button>
        {/snippet}
      </Menu>
    {/snippet}
  </ScreenHead>

  <PageBody>
    <Toolbar label="Filter events">
      <SearchBox
        value={text}
        label="Search by text, partition, kind or id"
        width={280}
        oninput={(value) => router.setQuery({ q: value })}
      />
      <Menu items={filterItems} align="start">
        {#snippet trigger({ props })}
          <Button {...props} size="small">
            <ListFilter size={14} />
            {hiddenFamilies.size === 0 ? 'All kinds' : `${shownFamilies.size} of ${eventFamilies.length} kinds`}
          </Button>
        {/snippet}
      </Menu>
      <label class="source">
        <span class="visually-hidden">Source</span>
        <select value={source} onchange={(event) => router.setQuery({ source: event.currentTarget.value })}>
          <option value="">All sources</option>
          {#each sources as each (each)}<option value={each}>{each}</option>{/each}
        </select>
      </label>
      <Switch
        label="Internal"
        checked={preferences.showInternal}
        tip="Include events of __consumer_offsets and other internal topics (I)"
        onchange={(on) => (preferences.showInternal = on)}
      />
    </Toolbar>
    <SplitPane label="Event panel width" bind:size least={300} second={selected ? inspector : undefined}>
      {#snippet first()}
        <DataTable
          label="Events, newest first"
          {rows}
          bind:sort
          keyOf={(row) => row.event.id}
          selectedKey={selectedBurst?.key ?? null}
          onselect={(row) => router.setQuery({ event: row.event.id })}
          columns={
            [
              { id: 'time', label: 'Time', width: 118, text: (row) => formatTimestamp(row.event.wallMs) },
              {
                id: 'since',
                label: 'After fault',
                width: 84,
                align: 'end',
                cell: sinceCell,
                tip: 'Time since the previous kill, freeze or stop; exact',
              },
              { id: 'kind', label: 'Kind', width: 180, cell: kindCell },
              {
                id: 'sentence',
                label: 'Description',
                width: 320,
                grow: true,
                text: (row) => describeEventBurst(row.burst, model.hidden.hasTopic),
              },
              {
                id: 'source',
                label: 'Recorded by',
                width: 100,
                quiet: true,
                hideable: true,
                text: (row) => row.event.source,
              },
              {
                id: 'cause',
                label: 'Cause',
                width: 128,
                quiet: true,
                hideable: true,
                text: (row) => row.event.cause ?? '',
              },
            ] satisfies Column<Row>[]
          }
        >
          {#snippet empty()}
            {#if events.length === 0}
              <EmptyState title="Nothing has happened yet">Every change to the cluster appears here.</EmptyState>
            {:else if text === '' && source === '' && hiddenFamilies.size === 0}
              <EmptyState title="Only internal topics have events">
                {#snippet actions()}
                  <Button onclick={() => (preferences.showInternal = true)}>Show them</Button>
                {/snippet}
              </EmptyState>
            {:else}
              <EmptyState title="No event matches">
                {#snippet actions()}
                  <Button onclick={() => router.setQuery({ q: null, source: null, without: null })}>
                    Clear filters
                  </Button>
                {/snippet}
              </EmptyState>
            {/if}
          {/snippet}
        </DataTable>
      {/snippet}
    </SplitPane>
  </PageBody>
</main>

<style>
  .kind {
    font-weight: 550;
  }
  .kind.bad {
    color: var(--lost-text);
  }
  .kind.warn {
    color: var(--degraded-text);
  }
  .kind.good {
    color: var(--ok-text);
  }
  .since {
    font-weight: 550;
    color: var(--text-2);
  }
  .paused {
    color: var(--degraded-text);
    font-weight: 550;
  }
</style>
