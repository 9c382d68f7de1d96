<!--
  A group's lag summary, charts of its lag and rates, and a table of each partition's offsets, lag and time behind.
-->
<script lang="ts">
  import { getDisplayedLogEnd, getGroupPosition } from '../../../main/contract/lag-views.ts';
  import {
    maxRetainedMetricsSamples,
    sampleIntervalMs,
    type GroupMetricsSample,
  } from '../../../main/contract/sample-views.ts';
  import type { GroupView } from '../../../main/contract/views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { notableLagStyle } from '../../state/status-styles.ts';
  import { MetricSamples } from '../../state/samples.svelte.ts';
  import { formatCount, formatDuration, formatRate, formatCompactNumber, unknownValueText } from '../../text/format.ts';
  import CutText from '../../ui/CutText.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../ui/DataTable.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import LiveConsumers from '../stage/consumers/LiveConsumers.svelte';
  import StageFocus from '../stage/StageFocus.svelte';
  import Sparkline from '../../ui/Sparkline.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import TimeChart from '../../ui/TimeChart.svelte';
  import { buildGroupPartitionRows, formatLogEnd, type GroupPartitionRow } from './group-rows.ts';
  import GroupLagHistory from './GroupLagHistory.svelte';
  import GroupLagSummary from './GroupLagSummary.svelte';
  import { formatTimeUntilRecordDeletion, timeUntilDeletionTip, formatTimeBehind, timeLagTooltip } from './lag-text.ts';
  import { queryForStall } from '../../state/skip-record.ts';
  import { queryForFirstUnread } from './lag-explanation.ts';
  import { TimeLagPoller } from './lag-times.svelte.ts';
  import { reconcileLagTimes } from './reconcile-lag-times.ts';

  const { group }: { group: GroupView } = $props();
  const { cluster, router } = getPage();
  const model = getModel();
  const samples = new MetricSamples<GroupMetricsSample>();
  const groupId = $derived(group.groupId);
  const isConnected = $derived(cluster.connected);
  // Reload the history after a reconnect, to get the samples that the page missed while it was disconnected.
  $effect(() =>
    isConnected
      ? samples.follow(
          cluster.bridge,
          cluster.bridge.request('samples.group', { groupId }),
          (each) => each.groups[groupId],
        )
      : undefined,
  );

  const feed = new TimeLagPoller();
  const lagTimesIntervalMs = $derived(model.current.facts.external === null ? 2000 : 5000);
  $effect(() => (isConnected ? feed.follow(cluster.bridge, () => [groupId], lagTimesIntervalMs) : undefined));
  const lagTimes = $derived(reconcileLagTimes(group, feed.byGroup.get(groupId)));
  const timesByKey = $derived(new Map(lagTimes?.partitions.map((each) => [`${each.topic}-${each.partition}`, each])));
  const isShareGroup = $derived(group.protocolType === 'share');

  const spanMs = maxRetainedMetricsSamples * sampleIntervalMs;
  /** The expected interval between samples. An external cluster is sampled once per poll. */
  const intervalMs = $derived(Math.max(sampleIntervalMs, model.current.facts.external?.everyMs ?? 0));
  const samplingText = $derived(
    `${formatDuration(maxRetainedMetricsSamples * intervalMs)}, sampled every ${formatDuration(intervalMs)}`,
  );
  const times = $derived(samples.list.map((sample) => sample.wallMs));
  const rows = $derived(buildGroupPartitionRows(group));
  const highestLag = $derived(Math.max(1, ...rows.map((row) => row.lag ?? 0)));
  let sort = $state<TableSortOrder | null>(null);
  /** Each partition's maximum lag in the retained samples. */
  const peaks = $derived.by(() => {
    const peak = new Map<string, number>();
    for (const { partitionLags } of samples.list)
      for (const [key, lag] of Object.entries(partitionLags))
        if (lag !== null) peak.set(key, Math.max(peak.get(key) ?? 0, lag));
    return peak;
  });
  /** A sparkline has room for at least this many samples. If there are fewer, they are aligned to the right. */
  const sparklineSamplesMin = 60;
  const highestPeak = $derived(Math.max(1, ...peaks.values()));
  /** Include the current lag, because it may be newer than the last sample. */
  const peakOf = (row: GroupPartitionRow): number | null =>
    row.lag === null ? (peaks.get(row.key) ?? null) : Math.max(peaks.get(row.key) ?? 0, row.lag);
  const unreadQuery = (row: GroupPartitionRow) => ({
    ...queryForFirstUnread(row, timesByKey.get(row.key)),
    ...queryForStall(group, row),
  });
  const ownerText = (row: GroupPartitionRow): string =>
    row.owner ?? (group.areMembersHidden === true ? unknownValueText : 'No member');
  /** The first row of each member. While the rows are grouped, only that row shows the member's name. */
  const leadingKeys = $derived(
    new Set(rows.filter((row, index) => row.memberId !== rows[index - 1]?.memberId).map(({ key }) => key)),
  );
  const statusStyle = $derived(notableLagStyle(group.status));

  const view = $derived(router.query('view') === 'table' || rows.length === 0 ? 'table' : 'picture');
  const topics = $derived([...new Set(rows.map((row) => row.topic))].sort());
  /** The picture opens on the topic that decides the group's status. */
  const topic = $derived.by(() => {
    const deciding = statusStyle && rows.find(({ key }) => key === group.judgment?.subject?.partitions[0]);
    return topics.find((name) => name === router.query('topic')) ?? deciding?.topic ?? topics[0] ?? '';
  });
  function unreadHref(name: string, partition: number): string {
    const row = rows.find(({ key }) => key === `${name}-${partition}`);
    return router.href('messages', [name], row && unreadQuery(row));
  }
</script>

{#snippet memberCell(row: GroupPartitionRow)}
  {#if sort === null && !leadingKeys.has(row.key)}
    <span class="same-member" role="img" aria-label={ownerText(row)}></span>
  {:else}
    {#if statusStyle !== null && row.memberId === group.judgment?.subject?.memberId}
      <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} size={10} />
    {/if}
    <CutText text={ownerText(row)} />
  {/if}
{/snippet}
{#snippet partitionCell(row: GroupPartitionRow)}
  <a class="partition" href={router.href('messages', [row.topic], unreadQuery(row))}><CutText text={row.key} /></a>
{/snippet}
{#snippet lagCell(row: GroupPartitionRow)}
  {#if row.isBeyondEnd === true}
    <StateGlyph shape="triangle" tone="degraded" size={10} /><span>beyond the end</span>
  {:else if row.deletedUnread !== undefined}
    <StateGlyph shape="triangle" tone="degraded" size={10} /><span class="deleted truncate">
      {formatCount(row.deletedUnread)} deleted
    </span>
  {:else if row.lag !== null && row.lag > 0}
    <span class="bar" aria-hidden="true">
      <i style:width="{(row.lag / highestLag) * 100}%"></i>
    </span>
  {/if}
  {#if row.isBeyondEnd !== true}<span>{formatCount(row.lag)}</span>{/if}
{/snippet}
{#snippet sparklineCell(row: GroupPartitionRow)}
  <Sparkline
    values={samples.list.map(({ partitionLags }) => partitionLags[row.key] ?? null)}
    steps={Math.max(sparklineSamplesMin, samples.list.length)}
    most={highestPeak}
  />
{/snippet}

<GroupLagSummary {group} rates={samples.list.at(-1)} times={lagTimes} failure={feed.refusal?.message ?? null} />
{#if rows.length > 0}
  <div class="views">
    <Segmented
      label="View of the lag"
      choices={[
        { value: 'picture', label: 'Picture' },
        { value: 'table', label: 'Table' },
      ]}
      value={view}
      onchange={(next) => router.setQuery({ view: next === 'picture' ? null : next })}
    />
    {#if view === 'picture'}
      <StageFocus label="Topic in the picture" {topics} {topic} onchange={(name) => router.setQuery({ topic: name })} />
    {/if}
  </div>
{/if}
{#if view === 'picture'}
  <LiveConsumers {group} {topic} hrefOf={unreadHref} />
{:else}
  <div class="charts">
    <TimeChart
      label="Lag over the last five minutes"
      {times}
      {spanMs}
      everyMs={intervalMs}
      syncKey="group"
      whole
      format={(value) => formatCompactNumber(Math.round(value))}
      series={[{ label: 'Lag', colour: 'accent', fill: true, values: samples.list.map((sample) => sample.lag) }]}
    />
    <TimeChart
      label="Records per second, last five minutes"
      {times}
      {spanMs}
      everyMs={intervalMs}
      syncKey="group"
      format={(value) => formatRate(value)}
      series={[
        { label: 'Consumed /s', colour: 'accent', values: samples.list.map((sample) => sample.consumedPerSecond) },
        {
          label: 'Produced /s',
          colour: 'epoch-1',
          dashed: true,
          values: samples.list.map((sample) => sample.producedPerSecond),
        },
      ]}
    />
    <GroupLagHistory {groupId} samples={samples.list} />
  </div>
  <DataTable
    label="Partitions of the group"
    {rows}
    bind:sort
    keyOf={(row) => row.key}
    onopen={(row) => router.go('messages', [row.topic], unreadQuery(row))}
    columns={
      [
        { id: 'owner', label: 'Member', width: 190, text: ownerText, cell: memberCell, sortBy: (row) => row.owner },
        {
          id: 'partition',
          label: 'Partition',
          width: 160,
          grow: true,
          tip: 'Each row opens the partition’s first unread record',
          text: (row) => row.key,
          cell: partitionCell,
          sortBy: (row) => row.key,
        },
        {
          id: 'committed',
          label: isShareGroup ? 'Start offset' : 'Committed',
          width: 100,
          align: 'end',
          tip: 'From the group’s coordinator; exact',
          text: (row) => formatCount(getGroupPosition(row)),
          sortBy: getGroupPosition,
        },
        {
          id: 'end',
          label: 'Log end',
          width: 100,
          align: 'end',
          tip: 'From the partition’s leader; exact. ≥ means that the leader’s last report is outdated',
          text: formatLogEnd,
          sortBy: (row) => getDisplayedLogEnd(row).offset,
        },
        {
          id: 'trail',
          label: 'Lag over time',
          width: 130,
          cell: sparklineCell,
          hideable: true,
          tip: `The last ${samplingText}; one scale for all partitions`,
        },
        { id: 'lag', label: 'Lag', width: 160, align: 'end', cell: lagCell, sortBy: (row) => row.lag },
        {
          id: 'behind',
          label: 'Time behind',
          width: 104,
          align: 'end',
          tip: timeLagTooltip,
          text: (row) => formatTimeBehind(timesByKey.get(row.key)),
          sortBy: (row) => timesByKey.get(row.key)?.timeBehindMs ?? null,
        },
        {
          id: 'expiry',
          label: 'Until deletion',
          width: 116,
          align: 'end',
          tip: timeUntilDeletionTip,
          text: (row) => formatTimeUntilRecordDeletion(timesByKey.get(row.key)),
        },
        {
          id: 'peak',
          hideable: true,
          label: 'Peak',
          width: 90,
          align: 'end',
          tip: `Maximum of the last ${samplingText}`,
          text: (row) => formatCount(peakOf(row)),
          sortBy: peakOf,
        },
      ] satisfies Column<GroupPartitionRow>[]
    }
  />
{/if}

<style>
  .views {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    padding: 8px 16px 4px;
    background: var(--surface-1);
  }
  .charts {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 16px;
    flex: none;
    padding: 12px 16px 8px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  .same-member {
    align-self: stretch;
    margin-left: 4px;
    border-left: 2px solid var(--line);
  }
  .partition {
    display: flex;
    min-width: 0;
  }
  .deleted {
    flex: 1;
    text-align: left;
    color: var(--degraded-text);
  }
  .bar {
    flex: 1;
    height: 6px;
    min-width: 0;
    border-radius: 3px;
    background: var(--surface-3);
  }
  .bar i {
    display: block;
    height: 100%;
    min-width: 2px;
    border-radius: 3px;
    background: var(--accent);
  }
</style>
