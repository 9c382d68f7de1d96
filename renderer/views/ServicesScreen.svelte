<!-- The Services screen: a live map of the services that write and read each topic. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { noTopicsTitle } from '../text/external-words.ts';
  import Headline from '../features/activity/events/Headline.svelte';
  import { followClusterNews } from '../features/activity/events/shown-result.svelte.ts';
  import { selectShown } from '../features/cluster/services/map-filter.ts';
  import { ServiceGraphBuilder } from '../features/cluster/services/service-graph.ts';
  import type { MapClient } from '../features/cluster/services/map-nodes.ts';
  import ServiceBar from '../features/cluster/services/ServiceBar.svelte';
  import ServiceConsentDialog from '../features/cluster/services/ServiceConsentDialog.svelte';
  import ServiceControls from '../features/cluster/services/ServiceControls.svelte';
  import ServiceMap from '../features/cluster/services/ServiceMap.svelte';
  import { ProducerFeed } from '../features/topics/active-producers/producer-feed.svelte.ts';
  import PageBody from '../ui/PageBody.svelte';
  import ScreenHead from '../features/navigation/ScreenHead.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import { isCrashing } from '../state/declared-troubles.ts';
  import { measureUnattendedLag } from '../state/unattended-lag.svelte.ts';
  import { formatCount, plural } from '../text/format.ts';
  import { formatShortList } from '../text/short-list.ts';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import RefusalBox from '../ui/RefusalBox.svelte';
  import SearchBox from '../ui/SearchBox.svelte';
  import Segmented from '../ui/Segmented.svelte';
  import Switch from '../ui/Switch.svelte';
  import Toolbar from '../ui/Toolbar.svelte';

  const { cluster, router, preferences, screen, serviceDrill, services } = getPage();
  const model = getModel();
  const news = followClusterNews();
  $effect(() => cluster.rest.allow(window));
  measureUnattendedLag();
  const feed = new ProducerFeed(cluster.bridge, model);
  const builder = new ServiceGraphBuilder();

  const graph = $derived(builder.at(model.current, feed.serviceWrites, services.list));
  const filter = $derived({
    text: router.query('q'),
    topic: router.query('topic'),
    isAffectedOnly: router.query('show') === 'affected',
    showsInternal: preferences.showInternal,
  });
  const busyTopics = $derived(new Set(model.current.facts.busyTopics));
  const shown = $derived(selectShown(graph, filter, busyTopics));
  const search = $derived(filter.topic || filter.text);
  const affectedNames = $derived([...new Set(shown.affected.map(({ name }) => name))]);
  const isCut = $derived(shown.topics.length < shown.matching.topics || shown.clients.length < shown.matching.clients);
  const formatShare = (shown: number, total: number, noun: string): string =>
    `${shown < total ? `${formatCount(shown)} of ` : ''}${plural(total, noun)}`;
  const producersNote = $derived(
    feed.isAvailable
      ? `No producer is shown. The map covers ${feed.scopeText}.`
      : `Producers cannot be seen. ${feed.unavailableReason} A topic’s rate is the growth of its log.`,
  );

  /** The address names a service. A client without a process needs its id, because a group can have its name. */
  const keyOf = ({ service, id }: MapClient): string => service?.name ?? id;
  const selected = $derived(graph.clients.find((client) => keyOf(client) === router.query('service')));
  const toggle = (client: MapClient): void =>
    router.setQuery({ service: client.id === selected?.id ? null : keyOf(client) });
  // A service that fails shows its output unasked, unless the user is already looking at another.
  const failingName = $derived(
    services.list.find((each) => each.problem !== null || isCrashing(each, model.current.facts.wallMs))?.name,
  );
  $effect(() => {
    const service = failingName;
    untrack(() => service !== undefined && router.query('service') === '' && router.setQuery({ service }));
  });
  const clearFilter = (): void => router.setQuery({ q: null, topic: null, show: null });
</script>

<main>
  <ScreenHead title="Services">
    {#snippet actions()}
      <ServiceControls />
      {#if model.current.facts.external === null && serviceDrill.drillId === null}
        <Button onclick={() => router.go('drills', ['services'], { start: 'yes' })}>Drill my services…</Button>
      {/if}
    {/snippet}
  </ScreenHead>

  <Headline {news} />
  <PageBody>
    <Toolbar label="Map options">
      <SearchBox
        value={search}
        label="Filter services and topics"
        oninput={(q) => router.setQuery({ q, topic: null })}
      />
      <Switch
        label="Internal topics"
        checked={preferences.showInternal}
        onchange={(checked) => (preferences.showInternal = checked)}
      />
      <Segmented
        label="Clients to show"
        value={filter.isAffectedOnly ? 'affected' : 'all'}
        choices={[
          { value: 'all', label: 'All' },
          {
            value: 'affected',
            label: 'Affected',
            count: formatCount(affectedNames.length),
            alarm: shown.affected.length > 0 ? 'degraded' : null,
            tip: 'Services with a current or recent problem',
          },
        ]}
        onchange={(show) => router.setQuery({ show: show === 'all' ? null : show })}
      />
      <span class="affected truncate">{affectedNames.length > 0 ? formatShortList(affectedNames) : ''}</span>
    </Toolbar>
    {#if services.refusal}<RefusalBox refusal={services.refusal} />{/if}
    {#if feed.refusal}<RefusalBox refusal={feed.refusal} />{/if}
    {#if shown.topics.length + shown.clients.length > 0}
      <!-- The first layout waits for the producers, which would otherwise move the cards a moment later. -->
      {#if feed.isLoaded || feed.refusal || !feed.isAvailable}
        {#key JSON.stringify(filter)}
          <ServiceMap
            {shown}
            {producersNote}
            selectedId={selected?.id}
            onselect={toggle}
            isStill={cluster.freshness !== 'live' || cluster.rest.isResting}
          />
        {/key}
        {#if isCut}
          <footer>
            {formatShare(shown.topics.length, shown.matching.topics, 'topic')},
            {formatShare(shown.clients.length, shown.matching.clients, 'client')}. Filter by name to see the others.
          </footer>
        {/if}
      {/if}
    {:else if search !== '' || filter.isAffectedOnly}
      <EmptyState title={filter.isAffectedOnly ? 'No affected client was found' : `Nothing matches “${search}”`}>
        {filter.isAffectedOnly
          ? 'Clients are listed here while they are paused, get errors or fall behind.'
          : 'The filter searches the names of services and topics, client ids and group ids.'}
        {#if !feed.isAvailable}{feed.unavailableReason}{/if}
        {#snippet actions()}<Button look="primary" onclick={clearFilter}>Show everything</Button>{/snippet}
      </EmptyState>
    {:else}
      <EmptyState title={noTopicsTitle(model.current.facts)}>
        Your services and their topics appear here as soon as they use the cluster.
        {#snippet actions()}
          <Button look="primary" onclick={() => (screen.connectClientOpen = true)}>Connect a client</Button>
        {/snippet}
      </EmptyState>
    {/if}
  </PageBody>
  {#if selected}
    {#key selected.id}<ServiceBar client={selected} onclose={() => toggle(selected)} />{/key}
  {/if}
</main>
<ServiceConsentDialog />

<style>
  /* In a narrow window, the result of a failure needs three lines. Reserve them, so that the map does not move. */
  @media (width < 1200px) {
    main > :global(section.headline.headline) {
      min-height: 77px;
    }
  }
  .affected {
    flex: 1 1 0;
    font-size: var(--size-table);
    font-weight: 550;
    color: var(--degraded-text);
  }
  footer {
    flex: none;
    padding: 5px 20px;
    border-top: 1px solid var(--line);
    background: var(--surface-1);
    font-size: var(--size-caption);
    font-weight: 600;
  }
</style>
