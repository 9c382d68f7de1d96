<!-- The table of a topic's partitions, with their leaders, replicas and offsets. -->
<script lang="ts">
  import type { GroupView, PartitionMove, PartitionView } from '../../../main/contract/views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { isUnderReplicated } from '../../../main/contract/partition-health.ts';
  import { isLeaderless, hasNoLeaderInMetadata, preferredLeader } from '../../state/replica-rows.ts';
  import { computeReassignmentProgress } from './partition-moves.ts';
  import {
    formatBytes,
    formatCount,
    formatPercent,
    formatRate,
    formatList,
    unknownValueText,
  } from '../../text/format.ts';
  import { incomingReplicaStyle, deadLeaderStyle, replicaStatusStyles } from '../../state/status-styles.ts';
  import DataTable, { type Column, type TableSortOrder } from '../../ui/DataTable.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import EpochMark from '../../ui/EpochMark.svelte';
  import PartitionStrip from './PartitionStrip.svelte';
  import { sizeLabelAndTooltip } from './size-label.ts';
  import { leaderLogSizeBytes } from './topic-rows.ts';
  import RackName from './RackName.svelte';

  type Props = { topic: string; partitions: readonly PartitionView[]; groups: readonly GroupView[] };
  const { topic, partitions, groups }: Props = $props();
  const { actions, router } = getPage();
  const model = getModel();
  let sort = $state<TableSortOrder | null>({ column: 'partition', descending: false });

  const positionsOf = (partition: PartitionView) =>
    groups.flatMap((group) =>
      group.partitions.flatMap((one) =>
        one.topic === topic && one.partition === partition.partition && one.committedOffset !== null
          ? [{ groupId: group.groupId, offset: one.committedOffset }]
          : [],
      ),
    );

  const moveTip = ({ adding, removing }: PartitionMove): string =>
    [
      'Moves',
      ...(removing.length === 0 ? [] : [`from broker ${formatList(removing)}`]),
      ...(adding.length === 0 ? [] : [`to broker ${formatList(adding)}`]),
    ].join(' ');

  const columns: readonly Column<PartitionView>[] = [
    { id: 'partition', label: 'Partition', width: 96, cell: numberCell, sortBy: (row) => row.partition },
    { id: 'leader', label: 'Leader', width: 132, cell: leaderCell, sortBy: (row) => row.leader },
    {
      id: 'epoch',
      label: 'Epoch',
      width: 60,
      cell: epochCell,
      sortBy: (row) => row.leaderEpoch,
      tip: 'Leader epoch: increases by one with each new leader (exact)',
    },
    {
      id: 'replicas',
      label: 'Replicas',
      width: model.current.brokers.some(({ rack }) => rack !== null) ? 230 : 140,
      cell: replicasCell,
      tip: 'In the order of the assignment: the first is the preferred leader',
    },
    {
      id: 'log',
      label: 'Log',
      width: 116,
      grow: true,
      cell: stripCell,
      tip: 'Log start, high watermark, log end; ▲ groups',
    },
    {
      id: 'start',
      label: 'Log start',
      width: 88,
      align: 'end',
      quiet: true,
      text: (row) => formatCount(row.logStartOffset),
      sortBy: (row) => row.logStartOffset,
    },
    {
      id: 'high-watermark',
      label: 'High watermark',
      width: 110,
      align: 'end',
      text: (row) => formatCount(row.highWatermark),
      sortBy: (row) => row.highWatermark,
      tip: 'Consumers can read up to this offset (sampled from the leader)',
    },
    {
      id: 'end',
      label: 'Log end',
      width: 92,
      align: 'end',
      text: (row) => formatCount(row.logEndOffset),
      sortBy: (row) => row.logEndOffset,
    },
    {
      id: 'size',
      ...sizeLabelAndTooltip(model.current.facts, "The size of the leader's log (sampled)"),
      width: 96,
      align: 'end',
      quiet: true,
      text: (row) => {
        const bytes = leaderLogSizeBytes(row);
        return bytes === null ? unknownValueText : formatBytes(bytes);
      },
      sortBy: leaderLogSizeBytes,
    },
    {
      id: 'rate',
      label: 'Rate',
      width: 70,
      align: 'end',
      text: (row) => formatRate(row.messagesInPerSecond),
      sortBy: (row) => row.messagesInPerSecond,
    },
  ];
</script>

{#snippet numberCell(row: PartitionView)}
  <a href={router.href('topics', [topic, row.partition])} tabindex="-1">{row.partition}</a>
{/snippet}
{#snippet leaderCell(row: PartitionView)}
  {#if hasNoLeaderInMetadata(row)}
    <StateGlyph shape="ring" tone="lost" /><span class="lost">no leader</span>
  {:else if isLeaderless(row)}
    <StateGlyph shape={deadLeaderStyle.shape} tone="lost" /><span class="lost" data-tip={deadLeaderStyle.meaning}>
      broker {row.leader}, down
    </span>
  {:else}
    <StateGlyph shape="diamond" tone="accent" />broker {row.leader}{#if row.leader !== preferredLeader(row)}
      <span class="note" data-tip="Broker {preferredLeader(row)} is the preferred leader">≠ pref</span>
    {/if}
  {/if}
{/snippet}
{#snippet epochCell(row: PartitionView)}<EpochMark epoch={row.leaderEpoch} />{/snippet}
{#snippet replicasCell(row: PartitionView)}
  {#each row.replicas as replica (replica.brokerId)}
    {const isCopied = $derived(replica.state === 'lagging' && row.move?.adding.includes(replica.brokerId))}
    {const statusStyle = $derived(isCopied ? incomingReplicaStyle : replicaStatusStyles[replica.state])}
    <span class="replica" data-tip="Broker {replica.brokerId}: {statusStyle.word}. {statusStyle.meaning}">
      <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} size={10} />{replica.brokerId}<RackName
        brokerId={replica.brokerId}
      />
    </span>
  {/each}
  {#if row.move !== undefined}
    {const { share, obstacle } = $derived(computeReassignmentProgress([row]))}
    <span class="note" data-tip={obstacle ?? moveTip(row.move)}>
      {obstacle ? 'move blocked' : share === null ? 'moving' : formatPercent(share)}
    </span>
  {/if}
  {#if isUnderReplicated(row)}
    <span class="degraded">{row.inSyncReplicas.length}/{row.replicas.length - (row.move?.adding.length ?? 0)}</span>
  {/if}
{/snippet}
{#snippet stripCell(row: PartitionView)}<PartitionStrip partition={row} groups={positionsOf(row)} />{/snippet}

<DataTable
  rows={partitions}
  {columns}
  bind:sort
  keyOf={(row) => row.partition}
  label="Partitions of {topic}"
  tone={(row) => (isLeaderless(row) ? 'lost' : isUnderReplicated(row) ? 'degraded' : null)}
  menu={(row) => [
    {
      kind: 'action',
      label: 'Browse records',
      run: () => router.go('messages', [topic], { partition: `${row.partition}` }),
    },
    {
      kind: 'action',
      label: 'Elect preferred leader',
      blocked: row.leader === preferredLeader(row) ? 'already the leader' : null,
      run: () => void actions.electPreferred(topic, row.partition),
    },
  ]}
  onopen={(row) => router.go('topics', [topic, row.partition])}
/>

<style>
  .lost {
    color: var(--lost-text);
    font-weight: 550;
  }
  .degraded {
    color: var(--degraded-text);
    font-weight: 550;
  }
  .note {
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .replica {
    display: inline-flex;
    align-items: center;
    gap: 3px;
    margin-right: 4px;
  }
</style>
