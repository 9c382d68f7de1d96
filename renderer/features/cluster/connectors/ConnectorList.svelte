<!-- Lists the connectors with their state, lag and dead letters. -->
<script lang="ts">
  import { shortClassName, type ConnectorView } from '../../../../main/contract/connect-views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { formatCount, formatEstimate, plural } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import { hasConnectorFailure, connectorsReadOnlyReason } from './connector-actions.ts';
  import { summarizeDeadLetterTopic, findSinkConsumerGroup, findKafkaClusterOfWorkers } from './connector-figures.ts';
  import {
    markConnectorStateOutdated,
    connectorStateStyles,
    runningTasksText,
    connectorStateSortRank,
  } from './connector-styles.ts';
  import ConnectorEditor from './ConnectorEditor.svelte';
  import ConnectorStateLabel from './ConnectorStateLabel.svelte';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import WorkerNotices from './WorkerNotices.svelte';

  const { onsettings }: { onsettings: () => void } = $props();
  const page = getPage();
  const { cluster, router } = page;
  const clusterModel = getModel();
  const list = pollWhileVisible(() => cluster.bridge.request('connect.list', {}));

  const model = $derived(findKafkaClusterOfWorkers(clusterModel.current, list.value));
  const connectors = $derived(
    (list.value?.connectors ?? []).map((each) => (list.refusal ? markConnectorStateOutdated(each) : each)),
  );
  const failures = $derived(connectors.filter(hasConnectorFailure).length);
  const filter = $derived(router.query('q').toLowerCase());
  const rows = $derived(
    connectors.filter(({ name, className, type, state, topics }) =>
      [name, shortClassName(className ?? ''), type, connectorStateStyles[state].word, ...topics].some((text) =>
        text.toLowerCase().includes(filter),
      ),
    ),
  );
  const readOnlyReason = $derived(connectorsReadOnlyReason(page));
  let sort = $state<TableSortOrder | null>(null);
  let isCreating = $state(false);
</script>

{#snippet nameCell({ name }: ConnectorView)}
  <a class="truncate" href={router.href('connectors', [name])}>{name}</a>
{/snippet}
{#snippet stateCell(row: ConnectorView)}<ConnectorStateLabel state={row.state} />{/snippet}
{#snippet lagCell(row: ConnectorView)}
  {const group = $derived(findSinkConsumerGroup(model, row))}
  {#if group}
    <a href={router.href('groups', [group.groupId])} aria-label="Lag of {row.name}: {formatCount(group.lag)}">
      {formatCount(group.lag)}
    </a>
  {:else if row.type === 'sink'}
    {formatCount(null)}
  {/if}
{/snippet}
{#snippet deadLettersCell(row: ConnectorView)}
  {const letters = $derived(summarizeDeadLetterTopic(model, row))}
  {#if letters}
    <a
      class="letters"
      href={router.href('messages', [letters.topic])}
      aria-label="Dead letters of {row.name}: {formatEstimate(letters.records)}"
      data-tip={letters.isGrowing ? `Records are arriving in ${letters.topic}` : letters.topic}
    >
      {#if letters.isGrowing}<StateGlyph shape="triangle" tone="degraded" />{/if}{formatEstimate(letters.records)}
    </a>
  {:else if row.deadLetterTopic !== null}
    {formatCount(null)}
  {/if}
{/snippet}
{#snippet createButton(look: 'plain' | 'primary', size: 'normal' | 'small')}
  <Button
    {look}
    {size}
    disabled={readOnlyReason !== null}
    tip={readOnlyReason ?? undefined}
    onclick={() => (isCreating = true)}
  >
    Create connector…
  </Button>
{/snippet}

<PageHead title="Connectors">
  {#snippet facts()}
    {#if list.value}
      <span>{plural(connectors.length, 'connector')}{failures > 0 ? `, ${failures} with failures` : ''}</span>
      {#if list.value.version !== null}<span>Kafka Connect {list.value.version}</span>{/if}
    {/if}
  {/snippet}
  {#snippet actions()}<Button size="small" look="quiet" onclick={onsettings}>Connect settings…</Button>{/snippet}
</PageHead>
<PageBody>
  <Toolbar label="Connectors">
    <SearchBox value={router.query('q')} label="Filter connectors" oninput={(value) => router.setQuery({ q: value })} />
    <span class="space"></span>
    {@render createButton('plain', 'small')}
  </Toolbar>
  <WorkerNotices connect={list.value} polled={list} />
  <DataTable
    label="Connectors"
    {rows}
    bind:sort
    keyOf={(row) => row.name}
    onopen={(row) => router.go('connectors', [row.name])}
    tone={(row) => (hasConnectorFailure(row) ? 'lost' : null)}
    columns={[
      { id: 'name', label: 'Connector', width: 170, cell: nameCell, sortBy: (row) => row.name },
      { id: 'state', label: 'State', width: 110, cell: stateCell, sortBy: (row) => connectorStateSortRank(row.state) },
      { id: 'reason', label: 'Cause', width: 260, grow: true, text: (row) => row.reason ?? '' },
      { id: 'tasks', label: 'Tasks', width: 70, align: 'end', tip: 'Running tasks', text: runningTasksText },
      {
        id: 'lag',
        label: 'Lag',
        width: 80,
        align: 'end',
        tip: 'The lag of a sink’s consumer group',
        cell: lagCell,
        sortBy: (row) => findSinkConsumerGroup(model, row)?.lag ?? null,
      },
      {
        id: 'dead',
        label: 'Dead letters',
        width: 100,
        align: 'end',
        tip: 'Records in the dead letter topic, estimated from its offsets',
        cell: deadLettersCell,
        sortBy: (row) => summarizeDeadLetterTopic(model, row)?.records ?? null,
      },
      {
        id: 'type',
        label: 'Type',
        width: 70,
        quiet: true,
        hideable: true,
        text: (row) => row.type,
        sortBy: (row) => row.type,
      },
      {
        id: 'plugin',
        label: 'Plugin',
        width: 200,
        quiet: true,
        hideable: true,
        text: (row) => shortClassName(row.className ?? ''),
        sortBy: (row) => shortClassName(row.className ?? ''),
      },
    ]}
  >
    {#snippet empty()}
      {#if list.refusal}
        <!--
        Show nothing here, because the error message above already explains why the connector list could not be loaded.
      -->
      {:else if list.value === null}
        <EmptyState title="Waiting for the workers…" low />
      {:else if connectors.length === 0}
        <EmptyState title="No connectors">
          A source connector writes records to Kafka, and a sink connector reads them.
          {#snippet actions()}{@render createButton('primary', 'normal')}{/snippet}
        </EmptyState>
      {:else}
        <EmptyState title="No connector matches “{router.query('q')}”" low>
          {#snippet actions()}
            <Button onclick={() => router.setQuery({ q: null })}>Show all connectors</Button>
          {/snippet}
        </EmptyState>
      {/if}
    {/snippet}
  </DataTable>
</PageBody>
{#if isCreating}
  <ConnectorEditor
    existing={null}
    onclose={() => (isCreating = false)}
    onsaved={(name) => router.go('connectors', [name])}
  />
{/if}

<style>
  .space {
    flex: 1;
  }
  .letters {
    display: inline-flex;
    align-items: center;
    gap: 6px;
  }
</style>
