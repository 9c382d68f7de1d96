<!-- The Requests screen: connected clients and a live list of requests, like a browser's network panel. -->
<script lang="ts">
  import Columns from '@lucide/svelte/icons/columns-2';
  import Download from '@lucide/svelte/icons/download';
  import Eraser from '@lucide/svelte/icons/eraser';
  import Hand from '@lucide/svelte/icons/hand';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import Repeat from '@lucide/svelte/icons/repeat-2';
  import { untrack } from 'svelte';
  import type { RequestView } from '../../main/contract/request-views.ts';
  import ClientComparison from '../features/activity/requests/ClientComparison.svelte';
  import ClientTable from '../features/activity/requests/ClientTable.svelte';
  import HeldMessages from '../features/activity/requests/HeldMessages.svelte';
  import HoldDialog from '../features/activity/requests/HoldDialog.svelte';
  import {
    anyErrorFilter,
    findRetryChain,
    filterRequests,
    isFailed,
  } from '../features/activity/requests/request-filter.ts';
  import RequestBar from '../features/activity/requests/RequestBar.svelte';
  import RequestDetails from '../features/activity/requests/RequestDetails.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import { RequestFeed } from '../features/activity/requests/request-feed.svelte.ts';
  import {
    formatBytes,
    formatTimeOfDayWithMillis,
    formatCount,
    formatDuration,
    plural,
    unknownValueText,
  } from '../text/format.ts';
  import { describeRequestOutcome, requestDurationMs } from '../features/activity/requests/request-words.ts';
  import Button from '../ui/Button.svelte';
  import DataTable, { type Column } from '../ui/DataTable.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import ScreenHead from '../features/navigation/ScreenHead.svelte';
  import { saveFile } from '../ui/save-file.ts';
  import SearchBox from '../ui/SearchBox.svelte';
  import SplitPane from '../ui/SplitPane.svelte';
  import Switch from '../ui/Switch.svelte';
  import Toolbar from '../ui/Toolbar.svelte';

  const { cluster, router } = getPage();
  const model = getModel();
  const feed = new RequestFeed(cluster.bridge);

  const withBrokers = $derived(router.query('brokers') === 'shown');
  const withHighwater = $derived(router.query('app') === 'shown');
  const filter = $derived({
    client: router.query('client'),
    api: router.query('api'),
    broker: router.query('broker'),
    outcome: router.query('outcome'),
    text: router.query('q'),
    withBrokers,
    withHighwater,
  });
  // Unsubscribe while paused, so that brokers stop reporting requests. Listed requests that have completed can still be
  // opened.
  $effect(() => (cluster.paused ? undefined : feed.follow()));
  $effect(() => (cluster.paused || !withBrokers ? undefined : feed.followBrokers()));

  const isListed = (kind: RequestView['kind']): boolean => kind !== 'highwater' || withHighwater;
  const clients = $derived(feed.clients.filter(({ kind }) => isListed(kind)));
  const matchingRequests = $derived(filterRequests(feed.requests, filter));
  /**
   * Requests with an id above this value are hidden, so that rows do not move while the user hovers over the list or
   * has scrolled down. Null shows all requests.
   */
  let frozenAtId = $state<number | null>(null);
  let isHovered = $state(false);
  let isScrolledDown = $state(false);
  function updateHold(pointed: boolean, scrolledDown: boolean): void {
    isHovered = pointed;
    isScrolledDown = scrolledDown;
    const newest = (): number | null => feed.requests.reduce((last, { id }) => Math.max(last, id), 0) || null;
    frozenAtId = pointed || scrolledDown ? (frozenAtId ?? newest()) : null;
  }
  const listed = $derived(
    frozenAtId === null ? matchingRequests : matchingRequests.filter(({ id }) => id <= (frozenAtId ?? id)),
  );
  const rows = $derived(listed.toReversed());
  /**
   * Collect the filter options in a single pass, because this runs over thousands of requests several times per second.
   */
  const [apis, errorNames] = $derived.by(() => {
    const [names, errors] = [new Set<string>(), new Set<string>()];
    for (const request of feed.requests) {
      names.add(request.api);
      for (const { name } of request.errors) errors.add(name);
    }
    return [[...names].sort(), [...errors].sort()];
  });
  const unlisted = $derived(clients.reduce((sum, client) => sum + client.unlisted, 0));
  const chosenId = $derived(Number(router.query('request')));
  const selected = $derived(feed.requests.find(({ id }) => id === chosenId) ?? null);
  const attempts = $derived(selected === null ? [] : findRetryChain(selected, feed.requests));
  const isFiltered = $derived(Object.values(filter).some((value) => typeof value === 'string' && value !== ''));
  /** Key of the second client in a comparison, or an empty string. */
  const comparedWith = $derived(router.query('with'));
  function compare(): void {
    const one = filter.client || (clients[0]?.key ?? '');
    router.setQuery({ client: one, with: clients.find(({ key }) => key !== one)?.key ?? null });
  }
  const clearFilters = { q: null, api: null, broker: null, outcome: null, client: null };

  let requestsHeight = $state(Math.round(innerHeight * 0.66));
  let detailsWidth = $state(Math.max(400, Math.round(innerWidth * 0.34)));
  /**
   * Minimum interval between rescalings of the Waterfall column while the list is scrolled down. Each rescaling redraws
   * every bar.
   */
  const rescaleIntervalMs = 400;
  let inView = $state.raw<readonly RequestView[]>([]);
  let latestVisible: readonly RequestView[] = [];
  let rescaleTimer: ReturnType<typeof setTimeout> | undefined;
  function onVisibleRowsChange(visible: readonly RequestView[]): void {
    latestVisible = visible;
    const scrolledDown = visible.length > 0 && visible[0]?.id !== untrack(() => rows[0]?.id);
    if (scrolledDown !== untrack(() => isScrolledDown)) untrack(() => updateHold(isHovered, scrolledDown));
    if (!scrolledDown) inView = visible;
    else
      rescaleTimer ??= setTimeout(() => {
        rescaleTimer = undefined;
        inView = latestVisible;
      }, rescaleIntervalMs);
  }
  const fromMs = $derived(Math.min(...inView.map(({ wallMs }) => wallMs)));
  const toMs = $derived(Math.max(...inView.map((request) => request.wallMs + requestDurationMs(request))));

  const clientColumn: Column<RequestView> = {
    id: 'client',
    label: 'Client',
    width: 130,
    text: (row) => row.clientId ?? unknownValueText,
    quiet: true,
    hideable: true,
  };
  const columns = $derived<readonly Column<RequestView>[]>([
    { id: 'time', label: 'Time', width: 116, text: (row) => formatTimeOfDayWithMillis(row.wallMs) },
    ...(filter.client === '' ? [clientColumn] : []),
    { id: 'broker', label: 'Broker', width: 56, align: 'end', text: (row) => `${row.brokerId}` },
    { id: 'api', label: 'Request', width: 150, cell: apiCell },
    { id: 'subject', label: 'Subject', width: 100, grow: true, text: (row) => row.subject, quiet: true },
    { id: 'outcome', label: 'Outcome', width: selected === null ? 170 : 110, cell: outcomeCell },
    {
      id: 'in',
      label: 'Sent',
      width: 66,
      align: 'end',
      quiet: true,
      hideable: true,
      text: (row) => formatBytes(row.bytesIn),
    },
    {
      id: 'out',
      label: 'Received',
      width: 70,
      align: 'end',
      quiet: true,
      hideable: true,
      text: (row) => formatBytes(row.bytesOut),
    },
    {
      id: 'took',
      label: 'Duration',
      width: 74,
      align: 'end',
      text: (row) => (row.state === 'under way' ? '…' : formatDuration(requestDurationMs(row))),
      tip: 'From the complete request to the response leaving the broker; exact',
    },
    {
      id: 'waterfall',
      label: 'Waterfall',
      width: selected === null ? 150 : 120,
      cell: barCell,
      tip: 'Filled: being processed. Outlined: waiting for replicas, records or members. Grey: behind earlier requests.',
    },
  ]);
  /**
   * Selects a request. If it is filtered out, this also clears the search text and the client, API, broker and outcome
   * filters.
   */
  function jump(id: number): void {
    const isShown = matchingRequests.some((request) => request.id === id);
    if (frozenAtId !== null && id > frozenAtId) frozenAtId = null;
    router.setQuery({ ...(isShown ? {} : clearFilters), request: `${id}` });
  }
</script>

{#snippet apiCell(row: RequestView)}
  <span class="api truncate">{row.api}</span><span class="version">v{row.apiVersion}</span>
  {#if row.retryOf !== null}
    <span class="retry" role="img" aria-label="retried" data-tip="Retry of a failed request">
      <Repeat size={12} />
    </span>
  {/if}
{/snippet}
{#snippet outcomeCell(row: RequestView)}
  <span class={['truncate', { lost: isFailed(row) }]}>
    {describeRequestOutcome(row)}
  </span>
{/snippet}
{#snippet barCell(row: RequestView)}<RequestBar request={row} {fromMs} {toMs} />{/snippet}

{#snippet details()}
  {#if selected}
    {const client = $derived(feed.clients.find(({ key }) => key === selected.client))}
    <RequestDetails
      request={selected}
      software={client?.software ?? null}
      {attempts}
      onjump={jump}
      onclose={() => router.setQuery({ request: null })}
    />
  {/if}
{/snippet}

{#snippet list()}
  <Toolbar label="Filter requests">
    <SearchBox
      value={filter.text}
      label="Search requests"
      width={180}
      minWidth={160}
      oninput={(q) => router.setQuery({ q })}
    />
    <label>
      <span class="visually-hidden">API</span>
      <select value={filter.api} onchange={(event) => router.setQuery({ api: event.currentTarget.value })}>
        <option value="">All APIs</option>
        {#each apis as api (api)}<option value={api}>{api}</option>{/each}
      </select>
    </label>
    <label>
      <span class="visually-hidden">Broker</span>
      <select value={filter.broker} onchange={(event) => router.setQuery({ broker: event.currentTarget.value })}>
        <option value="">All brokers</option>
        {#each model.current.brokers as { id } (id)}<option value={`${id}`}>Broker {id}</option>{/each}
      </select>
    </label>
    <label>
      <span class="visually-hidden">Outcome</span>
      <select value={filter.outcome} onchange={(event) => router.setQuery({ outcome: event.currentTarget.value })}>
        <option value="">Any outcome</option>
        <option value={anyErrorFilter}>Failed</option>
        {#each errorNames as name (name)}<option value={name}>{name}</option>{/each}
      </select>
    </label>
    <Switch
      label="Between brokers"
      checked={withBrokers}
      tip="Requests between brokers: replication, votes, heartbeats"
      onchange={(on) => router.setQuery({ brokers: on ? 'shown' : null })}
    />
    <Switch
      label="This app"
      checked={withHighwater}
      tip="Requests sent by Highwater’s own screens"
      onchange={(on) => router.setQuery({ app: on ? 'shown' : null })}
    />
    {#if isFiltered}
      <Button size="small" look="quiet" onclick={() => router.setQuery(clearFilters)}>Clear filters</Button>
    {/if}
  </Toolbar>
  <SplitPane label="Request panel width" bind:size={detailsWidth} least={320} second={selected ? details : undefined}>
    {#snippet first()}
      <div
        class="list"
        role="presentation"
        onpointerenter={() => updateHold(true, isScrolledDown)}
        onpointerleave={() => updateHold(false, isScrolledDown)}
      >
        <DataTable
          label="Requests, newest first"
          {rows}
          {columns}
          rowHeight={26}
          keepPlace
          keyOf={(row) => row.id}
          selectedKey={chosenId || null}
          onselect={(row) => router.setQuery({ request: `${row.id}` })}
          onview={onVisibleRowsChange}
          tone={(row) => (isFailed(row) ? 'lost' : row.throttleMs > 0 ? 'degraded' : null)}
        >
          {#snippet empty()}
            {#if isFiltered}
              <EmptyState title="No request matches">
                {#snippet actions()}
                  <Button onclick={() => router.setQuery(clearFilters)}>Clear filters</Button>
                {/snippet}
              </EmptyState>
            {:else}
              <EmptyState title="No requests yet">
                Requests of all clients appear here while this screen is open.
              </EmptyState>
            {/if}
          {/snippet}
        </DataTable>
      </div>
    {/snippet}
  </SplitPane>
{/snippet}

<main>
  <ScreenHead title="Requests">
    {#snippet actions()}
      <Button
        size="small"
        tip="Hold one message and see what its sender does"
        onclick={() => router.setQuery({ hold: 'new' })}
      >
        <Hand size={14} /> Hold a message
      </Button>
      <Button
        size="small"
        tip="Compare two clients during the same fault"
        disabled={clients.length < 2}
        onclick={compare}
      >
        <Columns size={14} /> Compare clients
      </Button>
      <Button size="small" tip="Space" onclick={() => cluster.togglePause()}>
        {#if cluster.paused}<Play size={14} /> Resume{:else}<Pause size={14} /> Pause{/if}
      </Button>
      <Button size="small" onclick={() => feed.clear()}><Eraser size={14} /> Clear</Button>
      <Button
        size="small"
        onclick={() =>
          saveFile('highwater-requests.json', 'application/json', JSON.stringify(matchingRequests, null, 2))
        }
      >
        <Download size={14} /> Export {formatCount(matchingRequests.length)}
      </Button>
    {/snippet}
  </ScreenHead>

  <PageBody>
    {#snippet facts()}
      <span>
        {matchingRequests.length === feed.requests.length
          ? plural(matchingRequests.length, 'request')
          : `${formatCount(matchingRequests.length)} of ${plural(feed.requests.length, 'request')}`}
      </span>
      {#if feed.dropped > 0}<span>{formatCount(feed.dropped)} older ones dropped</span>{/if}
      {#if unlisted > 0}
        <span class="paused" data-tip="Counted in the table of clients. Those with errors are listed first.">
          {formatCount(unlisted)} not listed: too many at once, or undecodable
        </span>
      {/if}
      {#if matchingRequests.length > listed.length}
        <span role="status">
          {formatCount(matchingRequests.length - listed.length)} newer
          {isHovered ? 'pending while you hover over the list' : 'at the top of the list'}
        </span>
      {/if}
      {#if cluster.paused}<span class="paused">Paused: nothing is recorded</span>{/if}
    {/snippet}
    <HeldMessages requests={feed.requests} />
    {#if router.query('hold') !== ''}
      <HoldDialog
        clients={feed.clients}
        requests={feed.requests}
        link={router.query('hold')}
        onclose={() => router.setQuery({ hold: null })}
      />
    {/if}
    <SplitPane direction="below" label="Request list height" bind:size={requestsHeight} least={200} leastFirst={90}>
      {#snippet first()}
        <ClientTable
          {clients}
          chosen={filter.client}
          bootstrap={model.current.facts.bootstrap}
          onchoose={(key) => router.setQuery({ client: key })}
        />
        {#if feed.clientCount > feed.clients.length}
          <p class="caption capped">
            The {formatCount(feed.clients.length)} busiest clients of {formatCount(feed.clientCount)}.
          </p>
        {/if}
      {/snippet}
      {#snippet second()}
        {#if comparedWith === ''}
          {@render list()}
        {:else}
          <ClientComparison
            {clients}
            requests={feed.continuousRequests}
            chosen={[filter.client, comparedWith]}
            onchoose={([client, other]) => router.setQuery({ client, with: other })}
            onclose={() => router.setQuery({ with: null })}
          />
        {/if}
      {/snippet}
    </SplitPane>
  </PageBody>
</main>

<style>
  .list {
    display: flex;
    flex: 1;
    min-height: 0;
    min-width: 0;
  }
  .api {
    font-weight: 550;
  }
  .version {
    flex: none;
    color: var(--text-3);
  }
  .retry {
    display: grid;
    flex: none;
    color: var(--degraded-text);
  }
  .lost {
    color: var(--lost-text);
    font-weight: 550;
  }
  .paused {
    color: var(--degraded-text);
    font-weight: 550;
  }
  .capped {
    padding: 2px 16px;
    background: var(--surface-1);
  }
  select {
    max-width: 150px;
  }
</style>
