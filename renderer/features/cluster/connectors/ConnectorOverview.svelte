<!--
  The Overview tab of a connector. It lists the connector's tasks, links to its topics and consumer group, and shows
  the cause of any problem.
-->
<script lang="ts">
  import type { ConnectorDetails, ConnectorOrTaskView } from '../../../../main/contract/connect-views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { formatCount, formatEstimatedCount, unknownValueText } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import DataTable from '../../../ui/DataTable.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import { hasConnectorFailure } from './connector-actions.ts';
  import { summarizeDeadLetterTopic, findSinkConsumerGroup, findKafkaClusterOfWorkers } from './connector-figures.ts';
  import { connectorStateStyles } from './connector-styles.ts';

  type Props = { details: ConnectorDetails; blocked: string | null; onrestart: (task: number) => void };
  const { details, blocked, onrestart }: Props = $props();
  const { router } = getPage();
  const clusterModel = getModel();

  const { connector, config, traces, usedTopics } = $derived(details);
  const model = $derived(findKafkaClusterOfWorkers(clusterModel.current, details));
  const topics = $derived([...new Set([...connector.topics, ...(usedTopics ?? [])])]);
  const group = $derived(findSinkConsumerGroup(model, connector));
  const deadLetterSummary = $derived(summarizeDeadLetterTopic(model, connector));
  const skipsRecords = $derived(config?.['errors.tolerance']?.trim().toLowerCase() === 'all');
  const instances = $derived(connector.instance === null ? [] : [connector.instance, ...connector.tasks]);

  const labelOf = (task: number | null): string => (task === null ? 'Connector' : `Task ${task}`);
  let selected = $state<string | null>(null);
  const shownTrace = $derived(traces.find(({ task }) => labelOf(task) === selected) ?? traces[0]);
</script>

{#snippet restartCell({ task }: ConnectorOrTaskView)}
  {#if task !== null}
    <Button
      size="small"
      look="quiet"
      aria-label="Restart task {task}"
      disabled={blocked !== null}
      tip={blocked ?? undefined}
      onclick={() => onrestart(task)}
    >
      Restart
    </Button>
  {/if}
{/snippet}

<dl>
  {#if connector.reason !== null}
    <dt>{hasConnectorFailure(connector) ? 'Root cause' : 'Cause'}</dt>
    <dd class={{ lost: hasConnectorFailure(connector) }}>
      {connector.reason}
      {#if connector.state === 'unassigned'}{connectorStateStyles.unassigned.meaning}{/if}
    </dd>
  {/if}
  <dt>Topics</dt>
  <dd class="topics">
    {#each topics as topic (topic)}
      {#if model?.partitions.has(topic)}
        <a href={router.href('topics', [topic])}>{topic}</a>
      {:else}
        <span data-tip="Not found in this cluster">{topic}</span>
      {/if}
    {:else}
      {usedTopics === null ? 'Not reported' : 'None used yet'}
    {/each}
  </dd>
  {#if connector.groupId !== null}
    <dt>Lag</dt>
    <dd>
      {#if group}
        {group.lag === null ? 'Unknown' : formatCount(group.lag)} in group
        <a href={router.href('groups', [group.groupId])}>{group.groupId}</a>
      {:else}
        Unknown: group {connector.groupId} was not found in this cluster
      {/if}
    </dd>
  {/if}
  {#if connector.deadLetterTopic !== null || skipsRecords}
    <dt>Dead letters</dt>
    <dd>
      {#if deadLetterSummary}
        {formatEstimatedCount(deadLetterSummary.records, 'record')} in
        <a href={router.href('messages', [deadLetterSummary.topic])}>{deadLetterSummary.topic}</a>
        {#if deadLetterSummary.isGrowing}<span class="degraded">and more are arriving</span>{/if}
      {:else if connector.deadLetterTopic !== null}
        Unknown: topic {connector.deadLetterTopic} was not found in this cluster
      {:else}
        <span class="degraded">None are kept: with errors.tolerance=all, records that fail are skipped</span>
      {/if}
    </dd>
  {/if}
</dl>
<DataTable
  label="Tasks"
  rows={instances}
  keyOf={({ task }) => labelOf(task)}
  selectedKey={shownTrace === undefined ? null : labelOf(shownTrace.task)}
  onselect={({ task }) => (selected = labelOf(task))}
  tone={({ state, isStale }) => (state === 'FAILED' ? 'lost' : isStale ? 'muted' : null)}
  columns={[
    { id: 'task', label: 'Instance', width: 100, text: ({ task }) => labelOf(task) },
    {
      id: 'state',
      label: 'Reported state',
      width: 190,
      text: ({ state, isStale }) => (isStale ? `${state} (may be outdated)` : state),
    },
    { id: 'worker', label: 'Worker', width: 170, mono: true, text: ({ worker }) => worker ?? unknownValueText },
    { id: 'cause', label: 'Root cause', width: 260, grow: true, text: ({ rootCause }) => rootCause ?? '' },
    { id: 'restart', label: 'Actions', hidesLabel: true, width: 90, align: 'end', cell: restartCell },
  ]}
/>
{#if shownTrace}
  {const title = $derived(`Stack trace of ${shownTrace.task === null ? 'the connector' : `task ${shownTrace.task}`}`)}
  <section aria-label={title}>
    <PanelHead {title}>
      {#snippet actions()}<CopyButton text={shownTrace.trace} label="Copy the stack trace" />{/snippet}
    </PanelHead>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre class="mono" tabindex="0">{shownTrace.trace}</pre>
  </section>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: 92px minmax(0, 1fr);
    gap: 6px 12px;
    flex: none;
    padding: 12px 16px;
    border-bottom: 1px solid var(--line);
  }
  dt {
    color: var(--text-2);
  }
  dd {
    overflow-wrap: anywhere;
  }
  a {
    color: var(--accent-text);
  }
  .topics {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    max-height: 72px;
    overflow: auto;
  }
  .lost {
    color: var(--lost-text);
  }
  .degraded {
    color: var(--degraded-text);
  }
  section {
    display: flex;
    flex: 1.4;
    flex-direction: column;
    min-height: 0;
    border-top: 1px solid var(--line);
    background: var(--surface-1);
  }
  pre {
    margin: 0;
    padding: 8px 16px;
    overflow: auto;
    font-size: var(--size-table);
    line-height: 18px;
    tab-size: 4;
  }
</style>
