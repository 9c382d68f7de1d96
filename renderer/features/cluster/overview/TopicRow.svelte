<!--
  A topic's header row in the partition table. It summarizes the health of the topic's partitions, and collapses or
  expands them when clicked.
-->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Trash from '@lucide/svelte/icons/trash';
  import type { PartitionView, TopicView } from '../../../../main/contract/views.ts';
  import { getPage } from '../../../state/context.ts';
  import { summarizePartitions } from '../../../state/replica-rows.ts';
  import { formatRateSum } from '../../../state/rate-sum.ts';
  import { plural } from '../../../text/format.ts';
  import Menu from '../../../ui/Menu.svelte';

  type Props = {
    topic: TopicView;
    partitions: readonly PartitionView[];
    folded: boolean;
    rowIndex: number;
    top: number;
    active: boolean;
    cellId: string;
    columnCount: number;
  };
  const { topic, partitions, folded, rowIndex, top, active, cellId, columnCount }: Props = $props();
  const { screen } = getPage();
  const summary = $derived(summarizePartitions(partitions));
</script>

<div role="row" aria-rowindex={rowIndex} class="row" style:top="{top}px" data-topic={topic.topic}>
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
  <div
    id={cellId}
    role="rowheader"
    aria-colindex={1}
    aria-colspan={columnCount}
    aria-expanded={!folded}
    class={['head', { active }]}
    onclick={() => screen.toggleFold(topic.topic)}
  >
    <span class={['chevron', { open: !folded }]}><ChevronRight size={14} /></span>
    <span class="name truncate">{topic.topic}</span>
    <span class="caption facts">
      {plural(topic.partitionCount, 'partition')} · RF {topic.replicationFactor}{topic.internal ? ' · internal' : ''}
    </span>
    {#if summary.offline > 0}<span class="badge lost">{summary.offline} without leader</span>{/if}
    {#if summary.refusing > 0}
      <span
        class="badge lost"
        data-tip="Writes with acks=all are rejected: fewer replicas are in sync than min.insync.replicas"
      >
        {summary.refusing} rejecting writes
      </span>
    {/if}
    {#if summary.underReplicated > 0}<span class="badge degraded">{summary.underReplicated} under-replicated</span>{/if}
    <span class="space"></span>
    <span class="caption rate" data-tip="Records written per second, all partitions (sampled)">
      {formatRateSum(summary.messagesIn)} records/s
    </span>
    {#if !topic.internal}
      <!-- svelte-ignore a11y_no_static_element_interactions -->
      <span class="menu-place" onclick={(event) => event.stopPropagation()}>
        <Menu
          heading={topic.topic}
          items={[
            {
              kind: 'action',
              label: 'Delete topic…',
              icon: Trash,
              danger: true,
              run: () => (screen.topicsToDelete = [topic.topic]),
            },
          ]}
        >
          {#snippet trigger({ props })}
            <button type="button" {...props} class="more" tabindex={-1} aria-label="Actions for topic {topic.topic}">
              <Ellipsis size={14} />
            </button>
          {/snippet}
        </Menu>
      </span>
    {/if}
  </div>
</div>

<style>
  .row {
    position: absolute;
    inset: 0 0 auto 0;
    height: var(--row-height);
    border-bottom: 1px solid var(--line);
    background: var(--surface-2);
    contain: strict;
  }
  :global(.matrix.wide) .head {
    position: sticky;
    left: 0;
  }
  .head {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 100%;
    padding: 0 8px;
    max-width: var(--matrix-view-width);
  }
  .head:hover {
    background: var(--surface-3);
  }
  .head.active {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .chevron {
    display: grid;
    color: var(--text-3);
    transition: rotate 120ms var(--ease);
  }
  .chevron.open {
    rotate: 90deg;
  }
  .name {
    font-weight: 600;
    font-size: var(--size-table);
  }
  .facts,
  .rate {
    white-space: nowrap;
  }
  .badge {
    padding: 0 6px;
    border-radius: 999px;
    font-size: var(--size-caption);
    line-height: 16px;
    font-weight: 550;
    white-space: nowrap;
  }
  .badge.lost {
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  .badge.degraded {
    background: var(--degraded-soft);
    color: var(--degraded-text);
  }
  .space {
    flex: 1;
  }
  .more {
    display: grid;
    place-items: center;
    width: 22px;
    height: 20px;
    border-radius: var(--radius-control);
    color: var(--text-3);
  }
  .more:hover {
    background: var(--line-strong);
    color: var(--text-1);
  }
</style>
