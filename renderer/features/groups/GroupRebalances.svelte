<!--
  A table of a group's rebalances, built from the cluster's recorded events, with a timeline of the selected rebalance.
-->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import { formatTimestamp } from '../../text/date-time.ts';
  import { formatCount, formatDuration, unknownValueText } from '../../text/format.ts';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import SplitPane from '../../ui/SplitPane.svelte';
  import {
    type GroupHistory,
    longestPartitionUnassignedMs,
    movedPartitionCount,
    type Rebalance,
  } from '../../../main/results/timeline/rebalances.ts';
  import RebalanceView from './RebalanceView.svelte';

  const { history }: { history: GroupHistory } = $props();
  const { router } = getPage();
  let diagramHeight = $state(420);
  const rows = $derived(history.rebalances);
  const chosenRebalance = $derived(rows.find((row) => row.id === router.query('rebalance')) ?? rows[0] ?? null);

  function changeText({ joined, removed }: Rebalance): string {
    const joinedText = joined.length === 0 ? '' : `+${joined.length}`;
    return [joinedText, removed.length === 0 ? '' : `−${removed.length}`].filter(Boolean).join(' ') || unknownValueText;
  }
  function gapText(row: Rebalance): string {
    const longest = longestPartitionUnassignedMs(row);
    return longest === null ? unknownValueText : formatDuration(longest);
  }
</script>

{#snippet picture()}
  {#if chosenRebalance !== null}<RebalanceView rebalance={chosenRebalance} lanes={history.lanes} />{/if}
{/snippet}

<SplitPane
  direction="below"
  label="Timeline height"
  bind:size={diagramHeight}
  least={220}
  leastFirst={120}
  second={chosenRebalance === null ? undefined : picture}
>
  {#snippet first()}
    <DataTable
      label="Rebalances, newest first"
      {rows}
      keyOf={(row) => row.id}
      selectedKey={chosenRebalance?.id ?? null}
      onselect={(row) => router.setQuery({ rebalance: row.id })}
      onopen={(row) => router.go('events', [], { event: row.id })}
      tone={(row) => (row.tookMs === null && row.members === null ? 'degraded' : null)}
      columns={
        [
          { id: 'time', label: 'Started', width: 118, text: (row) => formatTimestamp(row.wallMs) },
          {
            id: 'took',
            label: 'Duration',
            width: 80,
            align: 'end',
            tip: 'From the first trigger until stable; exact, from the coordinator',
            text: (row) =>
              row.tookMs === null
                ? row.members === null
                  ? 'in progress'
                  : unknownValueText
                : formatDuration(row.tookMs),
          },
          {
            id: 'kind',
            label: 'Type',
            width: 92,
            tip: 'Eager or cooperative, judged by whether members kept partitions when they joined again',
            text: (row) => row.kind ?? unknownValueText,
          },
          {
            id: 'generation',
            label: 'Generation',
            width: 84,
            align: 'end',
            text: (row) => formatCount(row.generation),
          },
          {
            id: 'members',
            label: 'Members',
            width: 72,
            align: 'end',
            hideable: true,
            tip: 'Members after the rebalance',
            text: (row) => formatCount(row.members),
          },
          {
            id: 'change',
            label: 'Joined, left',
            width: 84,
            align: 'end',
            text: changeText,
          },
          {
            id: 'moved',
            label: 'Moved',
            width: 64,
            align: 'end',
            tip: 'Partitions with a new owner; exact, from the coordinator',
            text: (row) => formatCount(movedPartitionCount(row)),
          },
          {
            id: 'gap',
            label: 'Unassigned',
            width: 92,
            align: 'end',
            tip: 'The longest time that a partition was unassigned; exact, the coordinator’s clock',
            text: gapText,
          },
          {
            id: 'assignor',
            label: 'Assignor',
            width: 150,
            quiet: true,
            text: (row) => row.assignor ?? unknownValueText,
          },
          { id: 'reason', label: 'Reason', width: 160, grow: true, text: (row) => row.reason || unknownValueText },
        ] satisfies Column<Rebalance>[]
      }
    >
      {#snippet empty()}
        <EmptyState title="No rebalances in the journal">Start or stop a member of the group to see one.</EmptyState>
      {/snippet}
    </DataTable>
  {/snippet}
</SplitPane>
