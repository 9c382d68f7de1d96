<!-- The clients that send Produce requests, as the brokers see them. Each row opens the client's requests. -->
<script lang="ts">
  import type { ClientView } from '../../../../main/contract/request-views.ts';
  import { isHighwaterClientId } from '../../../../main/core/clients/own-clients.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { formatAge, formatCount, formatRate, unknownValueText } from '../../../text/format.ts';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import { ProducerFeed } from './producer-feed.svelte.ts';
  import { buildProducerRows, type ProducerRow } from './producer-rows.ts';
  import { formatAcks } from './producer-totals.ts';

  const { isMeasuring }: { isMeasuring: boolean } = $props();
  let monitored = $state.raw<readonly ClientView[]>([]);
  const { cluster, router } = getPage();
  const model = getModel();
  const isExternal = $derived(model.current.facts.external !== null);

  type Row = ProducerRow;
  let sort = $state<TableSortOrder | null>({ column: 'name', descending: false });
  // Reporting requests slows the brokers down, which would distort a measurement of the presets.
  $effect(() => {
    if (isExternal || isMeasuring || cluster.paused) return;
    return cluster.bridge.subscribe('requests.clients', ({ clients }) => {
      if (clients !== null) monitored = clients;
    });
  });
  const feed = new ProducerFeed(cluster.bridge, model);
  const allRows = $derived(buildProducerRows(monitored, feed.writes, model.current.facts));
  /** The Overview, Services and a topic's page link to one client id. A client without an id has an empty one. */
  const chosenId = $derived(router.route.path[0] === 'client' ? router.query('id') : null);
  const rows = $derived(allRows.filter(({ clientId }) => chosenId === null || (clientId ?? '') === chosenId));

  const query = (row: Row) => ({
    ...(row.isMonitored ? { client: row.key } : { q: row.clientId ?? '' }),
    api: 'Produce',
    ...(isHighwaterClientId(row.clientId) && { app: 'shown' }),
  });
  /** The brokers count requests by client id, so a row can cover several services. */
  const nameServices = ({ clientId, topics }: Row): string =>
    (model.current.facts.services ?? [])
      .filter(({ clients }) => clients.some((each) => each.clientId === (clientId ?? '')))
      .flatMap(({ name, writtenTopics }) => (writtenTopics.some((topic) => topics.includes(topic)) ? name : []))
      .join(', ') || unknownValueText;
  const acksText = ({ acks }: Row): string => acks.map(formatAcks).join(', ');
  const deliveryLabels = { plain: 'not idempotent', idempotent: 'idempotent', transactional: 'transactional' };
  const columns: readonly Column<Row>[] = [
    { id: 'name', label: 'Client id', width: 150, grow: true, cell: nameCell, sortBy: (row) => row.clientId },
    { id: 'services', label: 'Services', width: 110, grow: true, text: nameServices, sortBy: nameServices },
    { id: 'topics', label: 'Topics', width: 90, grow: true, text: (row) => row.topics.toSorted().join(', ') },
    { id: 'acks', label: 'acks', width: 60, text: (row) => acksText(row) || unknownValueText, sortBy: acksText },
    {
      id: 'delivery',
      label: 'Delivery',
      width: 110,
      text: (row) => (row.delivery === null ? unknownValueText : deliveryLabels[row.delivery]),
    },
    {
      id: 'rate',
      label: 'Records /s',
      width: 96,
      align: 'end',
      tip: 'Sent in the last 2 s, including retries. ≥ means that there were too many requests to inspect them all',
      text: (row) => `${row.isRateLowerBound ? '≥ ' : ''}${formatRate(row.recordsPerSecond)}`,
      sortBy: (row) => row.recordsPerSecond,
    },
    { id: 'last', label: 'Last sent', width: 84, align: 'end', cell: ageCell, sortBy: (row) => row.lastSentWallMs },
    {
      id: 'failed',
      label: 'Failed requests',
      width: 110,
      align: 'end',
      cell: failedCell,
      sortBy: (row) => row.failedRequests,
    },
    {
      id: 'rejected',
      label: 'Rejected records',
      width: 120,
      align: 'end',
      tip: 'Rejected by a broker and not accepted since. Records that expire in the producer before they are sent are not counted',
      text: (row) =>
        row.rejectedRecords === null
          ? unknownValueText
          : `${row.isRejectedMaximum ? '≤ ' : ''}${formatCount(row.rejectedRecords)}`,
      sortBy: (row) => row.rejectedRecords,
    },
    { id: 'error', label: 'Last error', width: 110, grow: true, text: (row) => row.lastError ?? '' },
    {
      id: 'software',
      label: 'Software',
      width: 130,
      quiet: true,
      hideable: true,
      text: (row) => row.software ?? unknownValueText,
    },
  ];
</script>

{#snippet nameCell(row: Row)}
  <a class="truncate" href={router.href('requests', [], query(row))}>{row.clientId || 'no client id'}</a>
{/snippet}
{#snippet ageCell(row: Row)}
  {const ageMs = $derived(cluster.engineNowMs - row.lastSentWallMs)}
  <!-- The list is updated once per second, so a producer that never pauses can seem up to two seconds old. -->
  {formatAge(ageMs < 2000 ? 0 : ageMs)}
{/snippet}
{#snippet failedCell(row: Row)}
  <span class={{ lost: row.failedRequests > 0 }}>{formatCount(row.failedRequests)}</span>
{/snippet}

<section
  aria-label="Active producers"
  style:height={isExternal ? null : `${66 + 28 * Math.min(18, Math.max(3, rows.length))}px`}
>
  <PanelHead
    title="Active producers"
    edge={chosenId === null}
    meta={
      isExternal
        ? 'Kafka does not report them to clients. A partition’s page lists the ids of its idempotent producers.'
        : isMeasuring
          ? 'Your producers keep running. This list returns after the measurement.'
          : feed.isAvailable
            ? feed.scopeText
            : 'clients that have written since this screen was opened'
    }
  />
  {#if !isExternal}
    <DataTable
      label="Producers"
      rows={isMeasuring ? [] : rows}
      {columns}
      bind:sort
      keyOf={(row) => row.key}
      onopen={(row) => router.go('requests', [], query(row))}
      tone={(row) => (row.isIdle ? 'muted' : null)}
    >
      {#snippet empty()}
        {#if feed.refusal}
          <RefusalBox refusal={feed.refusal} />
        {:else if !isMeasuring}
          <EmptyState title={chosenId === null ? 'No client has written yet' : 'This client has not written yet'} low>
            Connect a producer to <span class="mono">{model.current.facts.bootstrap}</span>.
          </EmptyState>
        {/if}
      {/snippet}
    </DataTable>
  {/if}
</section>
{#if chosenId !== null}
  <p class="chosen">
    Only {chosenId || 'the client without an id'} is shown.
    <a href={router.href('producers', ['active'])}>Show all producers</a>
  </p>
{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    border-bottom: 1px solid var(--line-strong);
  }
  .chosen {
    padding: 6px 12px;
    border-bottom: 1px solid var(--line-strong);
    color: var(--text-2);
  }
  .lost {
    color: var(--lost-text);
    font-weight: 550;
  }
</style>
