<!-- The table of all brokers, with their status, load and resource usage. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import { coverageOf, visibleTopicsPhrase } from '../../../../main/contract/coverage.ts';
  import type { BrokerView } from '../../../../main/contract/views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import {
    diskUsageByBroker,
    findPreferredLeaderElectionCandidates,
    brokerStatus,
  } from '../../../state/replica-rows.ts';
  import {
    formatBytes,
    formatByteRate,
    formatCount,
    formatPercent,
    formatRate,
    plural,
    unknownValueText,
  } from '../../../text/format.ts';
  import { brokerStatusStyles } from '../../../state/status-styles.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import ScreenHead from '../../navigation/ScreenHead.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { buildBrokerMenu } from './broker-menu.ts';
  import FleetProgress from './FleetProgress.svelte';
  import { formatSplitCount, hiddenTopicsTip } from '../../../state/hidden-topics.ts';

  const { actions: clusterActions, router, screen } = getPage();
  const model = getModel();
  const rows = $derived(model.current.brokers);
  const activeCount = $derived(rows.filter((broker) => brokerStatus(broker) === 'active').length);
  const leaders = $derived(rows.map((broker) => broker.leaderCount));
  /** Leader skew: the fraction by which the highest leader count exceeds the average. */
  const skew = $derived.by(() => {
    const sum = leaders.reduce((total, count) => total + count, 0);
    return sum === 0 ? 0 : (Math.max(...leaders) * leaders.length) / sum - 1;
  });
  /** The partitions that are not led by their preferred leader, although that replica is in sync. */
  const electionCandidates = $derived(findPreferredLeaderElectionCandidates(model.current.partitions));
  /** A broker without a process shows its CPU and memory as unknown, not as zero. */
  const hasNoProcess = ({ pid }: BrokerView): boolean => pid === null;
  let sort = $state<TableSortOrder | null>(null);
  const disk = $derived(diskUsageByBroker(model.current.partitions));
  const external = $derived(model.current.facts.external !== null);
  /** Columns hidden for external clusters, because Kafka does not report these values to clients. */
  const localOnlyColumns = new Set(['in', 'out', 'cpu', 'memory', 'pid']);

  const columns: readonly Column<BrokerView>[] = [
    { id: 'name', label: 'Broker', width: 154, grow: true, cell: nameCell, sortBy: (broker) => broker.id },
    { id: 'state', label: 'State', width: 100, cell: stateCell, sortBy: (broker) => brokerStatus(broker) },
    {
      id: 'address',
      label: 'Address',
      width: 140,
      mono: true,
      text: (broker) => `${broker.host}:${broker.port}`,
    },
    { id: 'rack', label: 'Rack', width: 70, quiet: true, text: (broker) => broker.rack ?? unknownValueText },
    {
      id: 'leaders',
      label: 'Leaders',
      width: 124,
      tip: hiddenTopicsTip,
      align: 'end',
      text: (broker) => formatSplitCount(model.replicaCountsOf(broker.id).leaders),
      sortBy: (broker) => broker.leaderCount,
    },
    {
      id: 'replicas',
      label: 'Replicas',
      width: 132,
      tip: hiddenTopicsTip,
      align: 'end',
      text: (broker) => formatSplitCount(model.replicaCountsOf(broker.id).replicas),
      sortBy: (broker) => broker.replicaCount,
    },
    {
      id: 'disk',
      label: 'Disk use',
      width: 90,
      align: 'end',
      text: (broker) => formatBytes(disk.get(broker.id) ?? null),
      sortBy: (broker) => disk.get(broker.id) ?? null,
      tip: 'The logs of its replicas, hidden ones included, without other files; sampled',
    },
    {
      id: 'messages',
      label: 'Records in /s',
      width: 100,
      align: 'end',
      tip: 'Written to the partitions that it leads, internal topics included; sampled over 2 s',
      text: (broker) => formatRate(broker.messagesInPerSecond),
      sortBy: (broker) => broker.messagesInPerSecond,
    },
    {
      id: 'in',
      label: 'In',
      hideable: true,
      width: 90,
      align: 'end',
      text: (broker) => formatByteRate(broker.bytesInPerSecond),
      sortBy: (broker) => broker.bytesInPerSecond,
    },
    {
      id: 'out',
      label: 'Out',
      hideable: true,
      width: 90,
      align: 'end',
      text: (broker) => formatByteRate(broker.bytesOutPerSecond),
      sortBy: (broker) => broker.bytesOutPerSecond,
    },
    {
      id: 'cpu',
      label: 'CPU',
      width: 70,
      align: 'end',
      tip: 'Share of one core; sampled',
      text: (broker) => (hasNoProcess(broker) ? unknownValueText : formatPercent(broker.cpuShare)),
      sortBy: (broker) => broker.cpuShare,
    },
    {
      id: 'memory',
      hideable: true,
      label: 'Memory',
      width: 84,
      align: 'end',
      tip: 'Resident set of the process; sampled',
      text: (broker) => (hasNoProcess(broker) ? unknownValueText : formatBytes(broker.residentBytes)),
      sortBy: (broker) => broker.residentBytes,
    },
    {
      id: 'pid',
      hideable: true,
      label: 'pid',
      width: 76,
      align: 'end',
      quiet: true,
      text: (broker) => (broker.pid === null ? unknownValueText : String(broker.pid)),
    },
  ];
</script>

{#snippet nameCell(broker: BrokerView)}
  <a href={router.href('brokers', [broker.id])}>Broker {broker.id}</a>{#if broker.isController}
    <span class="controller" data-tip="Leads the metadata quorum">controller</span>
  {/if}
{/snippet}
{#snippet stateCell(broker: BrokerView)}
  {const statusStyle = $derived(brokerStatusStyles[brokerStatus(broker)])}
  <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} size={10} /><span data-tip={statusStyle.meaning}>
    {statusStyle.word}
  </span>
{/snippet}

<ScreenHead title="Brokers">
  {#snippet facts()}
    <span>{formatCount(activeCount)} of {plural(rows.length, 'broker')} active</span>
    <span data-tip="How far the highest leader count exceeds an even share, hidden partitions included; exact">
      leader skew {formatPercent(skew)}
    </span>
    {#if coverageOf(model.current.facts, 'topics') === 'partial'}<span>figures cover {visibleTopicsPhrase}</span>{/if}
  {/snippet}
  {#snippet actions()}
    <Button
      size="small"
      disabled={electionCandidates.size === 0}
      tip={
        electionCandidates.size === 0
          ? 'Every in-sync preferred replica is already the leader'
          : 'Moves leadership to the preferred replicas, so that every broker leads its share'
      }
      onclick={() => void clusterActions.electAllPreferred(electionCandidates)}
    >
      Elect preferred leaders
    </Button>
    {#if !external}
      <Button size="small" onclick={() => (screen.addBrokerOpen = true)}><Plus size={14} /> Add broker</Button>
    {/if}
  {/snippet}
</ScreenHead>
<PageBody>
  <FleetProgress />
  <DataTable
    label="Brokers"
    {rows}
    bind:sort
    keyOf={(broker) => broker.id}
    menu={(broker) => buildBrokerMenu(broker, clusterActions, screen)}
    onopen={(broker) => router.go('brokers', [broker.id])}
    tone={(broker) => (['killed', 'crashed', 'absent', 'unreachable'].includes(broker.process) ? 'lost' : null)}
    columns={columns.filter(({ id }) => !external || !localOnlyColumns.has(id))}
  >
    {#snippet empty()}<EmptyState title="No brokers" />{/snippet}
  </DataTable>
</PageBody>

<style>
  .controller {
    padding: 0 6px;
    border-radius: 999px;
    background: var(--accent-soft);
    color: var(--accent-text);
    font-size: var(--size-caption);
    line-height: 16px;
  }
</style>
