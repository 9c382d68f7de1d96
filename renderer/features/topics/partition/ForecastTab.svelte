<!--
  Forecasts a partition's retention and compaction: which segments will be deleted, when the active segment rolls, and
  which records the cleaner would keep. If retention or compaction runs between two refreshes, the tab also shows the
  log's size before and after.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type {
    CompactionPreviewRecord,
    SegmentEndpointOutputs,
  } from '../../../../main/contract/endpoints/segments.ts';
  import type { TopicEndpointOutputs } from '../../../../main/contract/endpoints/topics.ts';
  import type { PartitionView } from '../../../../main/contract/views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatDateTime, formatTimestamp } from '../../../text/date-time.ts';
  import { formatBytes, formatCount, formatDuration, plural, unknownValueText } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import Tiles, { type MetricTile } from '../../../ui/Tiles.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import {
    computeDirtyRatio,
    forecastDeletions,
    forecastSegmentRoll,
    countOffsetsInSegment,
    type SegmentRetentionForecast,
    forecastRetention,
  } from './retention-forecast.ts';
  import { parseRetentionConfigs } from '../../../../main/contract/retention-configs.ts';

  const { view }: { view: PartitionView } = $props();
  const { cluster } = getPage();
  const hourMs = 3_600_000;
  const horizons = [
    { value: '1', label: 'in 1 h' },
    { value: '24', label: 'in 24 h' },
    { value: '168', label: 'in 7 d' },
  ] as const;

  let horizon = $state<(typeof horizons)[number]['value']>('24');
  const segmentsResponse = new RequestState<SegmentEndpointOutputs['partition.segments']>();
  const preview = new RequestState<SegmentEndpointOutputs['partition.compaction']>();
  const configsResponse = new RequestState<TopicEndpointOutputs['topic.configs']>();
  const brokerId = $derived(view.leader >= 0 ? view.leader : (view.replicas[0]?.brokerId ?? 0));
  let loadedAtMs = $state(Date.now());
  type LogState = {
    readonly atMs: number;
    readonly bytes: number;
    readonly segments: number;
    readonly records: number;
    readonly cleanedTo: number | null;
    /** Base offset of the oldest segment. */
    readonly beginsAt: number;
  };
  type Change = { readonly before: LogState; readonly after: LogState };
  /**
   * The log's state at the last refresh. Comparing it with the next state shows whether compaction or retention has run
   * in between.
   */
  let previousState: LogState | null = null;
  let lastCompaction = $state.raw<Change | null>(null);
  let lastDeletion = $state.raw<Change | null>(null);

  async function load(): Promise<void> {
    const replica = { topic: view.topic, partition: view.partition, brokerId };
    loadedAtMs = Date.now();
    await Promise.all([
      segmentsResponse.load(cluster.bridge.request('partition.segments', replica)),
      preview.load(cluster.bridge.request('partition.compaction', replica)),
    ]);
    if (segmentsResponse.loading || preview.loading || !compaction || segments.length === 0) return;
    const { records, cleanedTo } = compaction;
    const beginsAt = segments[0]?.baseOffset ?? 0;
    const after = { atMs: loadedAtMs, bytes, segments: segments.length, records, cleanedTo, beginsAt };
    if (previousState !== null && previousState.cleanedTo !== cleanedTo && cleanedTo !== null)
      lastCompaction = { before: previousState, after };
    if (previousState !== null && previousState.beginsAt < beginsAt) lastDeletion = { before: previousState, after };
    previousState = after;
  }
  function refresh(): void {
    void configsResponse.load(cluster.bridge.request('topic.configs', { topic: view.topic }));
    void load();
  }
  const replica = $derived(`${view.topic}-${view.partition} ${brokerId}`);
  $effect(() => {
    void replica;
    [previousState, lastCompaction, lastDeletion] = [null, null, null];
    // Do not track `view`. It is replaced whenever the partition's offsets or rates change, and each refresh scans the
    // broker's log again.
    untrack(refresh);
  });

  const configs = $derived(parseRetentionConfigs(configsResponse.value?.configs ?? []));
  const threshold = $derived(
    Number(configsResponse.value?.configs.find((one) => one.name === 'min.cleanable.dirty.ratio')?.value ?? 0.5),
  );
  const segments = $derived(segmentsResponse.value?.segments ?? []);
  const bytes = $derived(segments.reduce((sum, segment) => sum + segment.logBytes, 0));
  const forecasts = $derived(forecastRetention(segments, configs));
  const endOffset = $derived(view.logEndOffset ?? 0);
  const deletions = $derived(forecastDeletions(forecasts, loadedAtMs + Number(horizon) * hourMs, endOffset));
  const activeSegment = $derived(segments.at(-1));
  const recordSize = $derived(
    endOffset > 0 && bytes > 0 ? bytes / Math.max(1, endOffset - (view.logStartOffset ?? 0)) : 0,
  );
  const roll = $derived(
    forecastSegmentRoll(activeSegment, configs, loadedAtMs, recordSize * (view.messagesInPerSecond ?? 0)),
  );
  const ratio = $derived(computeDirtyRatio(segments, preview.value?.cleanedTo ?? null));
  const compaction = $derived(preview.value);
  const formatTimeUntil = (atMs: number): string =>
    atMs <= loadedAtMs ? 'at the next check' : `in ${formatDuration(atMs - loadedAtMs)}`;
  const refusal = $derived(segmentsResponse.refusal ?? configsResponse.refusal ?? preview.refusal);
  const isKnown = $derived(configsResponse.value !== null && segmentsResponse.value !== null);
  /**
   * False once the configs show that the topic is not compacted. The compaction figures are then labeled as
   * hypothetical.
   */
  const isCompacted = $derived(configsResponse.value === null || configs.compacts);
  const rollReasonLabels = {
    time: 'by segment.ms',
    'compaction lag': 'by max.compaction.lag.ms',
    size: '≈, by segment.bytes',
  };
  const formatRollTime = (atMs: number): string => (atMs <= loadedAtMs ? 'on the next write' : formatTimeUntil(atMs));
  const retentionTiles = $derived<readonly MetricTile[]>([
    {
      label: `Will be deleted ${horizons.find((one) => one.value === horizon)?.label ?? ''}`,
      value: !isKnown ? unknownValueText : configs.deletes ? plural(deletions.segments, 'segment') : 'nothing',
      note: !isKnown
        ? undefined
        : configs.deletes
          ? `${formatBytes(deletions.bytes)}, ${plural(deletions.records, 'offset')}`
          : 'cleanup.policy lacks delete',
      tip: 'By retention.ms and retention.bytes, if nothing more is written. The active segment may be deleted later than shown',
    },
    {
      label: 'Active segment rolls',
      value: !isKnown ? unknownValueText : roll === null ? 'unknown' : formatRollTime(roll.atMs),
      note: roll === null ? undefined : rollReasonLabels[roll.reason],
      tip: 'The segment rolls with the first record after segment.ms has passed, or when it reaches segment.bytes.\nA compacted topic rolls after max.compaction.lag.ms if that is shorter.\nOnly closed segments are compacted. Retention closes the active one before it deletes it',
    },
  ]);
  const compactionTiles = $derived<readonly MetricTile[]>([
    {
      label: 'Dirty ratio',
      value: !isCompacted
        ? 'not compacted'
        : segmentsResponse.value === null || !compaction
          ? unknownValueText
          : ratio === null
            ? 'nothing to clean'
            : ratio.toFixed(2),
      note: !isCompacted ? 'cleanup.policy' : configsResponse.value === null ? undefined : `threshold ${threshold}`,
      tone: configs.compacts && ratio !== null && ratio >= threshold ? 'degraded' : undefined,
      tip: 'Share of closed segments that is not compacted yet; min.cleanable.dirty.ratio is the threshold',
    },
    {
      label: 'Cleaned up to',
      value: !compaction
        ? unknownValueText
        : compaction.cleanedTo === null
          ? 'never'
          : formatCount(compaction.cleanedTo),
      tip: 'cleaner-offset-checkpoint of this broker',
    },
    {
      label: isCompacted ? 'Compacting now would leave' : 'Compaction would leave',
      value: compaction ? plural(compaction.stay, 'record') : unknownValueText,
      note: compaction
        ? `of ${formatCount(compaction.records)} in closed segments${compaction.scannedAll ? '' : ', partial scan'}`
        : undefined,
      tip: 'The last record of each key in the closed segments (counted)',
    },
  ]);
  const tiles = $derived([...retentionTiles, ...compactionTiles]);

  const compactionOutcomeLabels: Readonly<Record<CompactionPreviewRecord['fate'], string>> = {
    stays: 'stays',
    superseded: 'removed',
    tombstone: 'tombstone, kept for now',
    'no key': 'removed: it has no key',
    aborted: 'removed: aborted',
  };
  const segmentColumns: readonly Column<SegmentRetentionForecast>[] = [
    { id: 'base', label: 'Segment', width: 84, mono: true, text: ({ segment }) => `${segment.baseOffset}` },
    { id: 'bytes', label: 'Size', width: 78, align: 'end', text: ({ segment }) => formatBytes(segment.logBytes) },
    {
      id: 'records',
      label: 'Offsets',
      width: 78,
      align: 'end',
      text: ({ segment }) => formatCount(countOffsetsInSegment(segment, endOffset)),
    },
    {
      id: 'newest',
      label: 'Newest record',
      tip: 'From the time index. The active segment may have newer records that are not indexed yet',
      width: 192,
      quiet: true,
      text: ({ segment }) => formatDateTime(segment.largestTimestamp ?? segment.modifiedMs),
    },
    { id: 'fate', label: 'Retention', width: 124, grow: true, text: describeRetention },
  ];
  function describeRetention({ segment, expiresAtMs, isOverSize }: SegmentRetentionForecast): string {
    if (isOverSize) return `at the next check, ${segment.isActive ? 'closed first' : 'by size'}`;
    if (configsResponse.value === null) return unknownValueText;
    if (expiresAtMs === null) return configs.deletes ? 'no limit' : 'only compaction';
    return `${formatTimeUntil(expiresAtMs)}${segment.isActive ? ', closed first' : ''}`;
  }
  const recordColumns = $derived<readonly Column<CompactionPreviewRecord>[]>([
    { id: 'offset', label: 'Offset', width: 76, align: 'end', text: (row) => formatCount(row.offset) },
    { id: 'key', label: 'Key', width: 100, grow: true, mono: true, text: (row) => row.key ?? 'null' },
    {
      id: 'value',
      label: 'Value',
      width: 84,
      align: 'end',
      quiet: true,
      text: (row) => (row.valueBytes === null ? 'null' : formatBytes(row.valueBytes)),
    },
    {
      id: 'fate',
      label: isCompacted ? 'If compacted now' : 'With compaction',
      width: 178,
      text: (row) =>
        `${compactionOutcomeLabels[row.fate]}${row.by === null ? '' : `: ${formatCount(row.by)} is newer`}`,
    },
    {
      id: 'horizon',
      label: 'Tombstone until',
      width: 118,
      quiet: true,
      text: (row) => (row.deleteHorizonMs === null ? '' : formatTimestamp(row.deleteHorizonMs)),
    },
  ]);
</script>

<Toolbar label="Forecast">
  <Segmented label="Forecast period" value={horizon} choices={[...horizons]} onchange={(value) => (horizon = value)} />
  <span class="words truncate">Based on broker {brokerId}’s files and the topic’s configs.</span>
  <span class="space"></span>
  <Button size="small" onclick={refresh}>Refresh</Button>
</Toolbar>
<Tiles {tiles} label="Retention and compaction" />
{#if refusal}<RefusalBox {refusal} />{/if}
{#if lastCompaction}
  {const { before, after } = $derived(lastCompaction)}
  <p class="since" role="status">
    The cleaner has run since {formatTimestamp(before.atMs)}: {formatBytes(before.bytes)} → {formatBytes(after.bytes)},
    {formatCount(before.records)} → {plural(after.records, 'record')} in closed segments, cleaned up to
    {formatCount(after.cleanedTo)}.
  </p>
{/if}
{#if lastDeletion}
  {const { before, after } = $derived(lastDeletion)}
  <p class="since" role="status">
    Old segments were deleted since {formatTimestamp(before.atMs)}: {formatBytes(before.bytes)} →
    {formatBytes(after.bytes)}. The log begins at offset {formatCount(after.beginsAt)} now.
  </p>
{/if}
<div class="lists">
  <section aria-label="Segment deletion times">
    <DataTable
      rows={forecasts}
      columns={segmentColumns}
      rowHeight={26}
      keyOf={(row) => row.segment.baseOffset}
      label="Segments and retention"
    >
      {#snippet empty()}<EmptyState title="No segments yet">Nothing was written.</EmptyState>{/snippet}
    </DataTable>
  </section>
  <section aria-label="Records and compaction">
    <DataTable
      rows={compaction?.sample ?? []}
      columns={recordColumns}
      rowHeight={26}
      keyOf={(row) => row.offset}
      label="Records and compaction"
      tone={(row) => (row.fate === 'stays' ? null : 'muted')}
    >
      {#snippet empty()}
        {#if configsResponse.value}
          <EmptyState title={configs.compacts ? 'No closed segments yet' : 'This topic is not compacted'}>
            {configs.compacts
              ? 'Compaction works on closed segments; the active one waits for segment.bytes, segment.ms or max.compaction.lag.ms.'
              : 'With cleanup.policy=compact the last record of each key would stay. Once a segment is closed, the list shows which.'}
          </EmptyState>
        {/if}
      {/snippet}
    </DataTable>
    {#if compaction && compaction.records > compaction.sample.length}
      <p class="cap">
        The first {formatCount(compaction.sample.length)} of {formatCount(compaction.records)} records in closed
        segments.
      </p>
    {/if}
  </section>
</div>

<style>
  .words {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .space {
    flex: 1;
  }
  .since {
    flex: none;
    padding: 6px 16px;
    background: var(--ok-soft);
    color: var(--ok-text);
    font-size: var(--size-table);
  }
  .lists {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    flex: 1;
    min-height: 0;
  }
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    border-right: 1px solid var(--line);
  }
  .cap {
    flex: none;
    padding: 4px 16px;
    border-top: 1px solid var(--line);
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  @media (max-width: 1180px) {
    .lists {
      grid-auto-flow: row;
      grid-auto-rows: minmax(0, 1fr);
    }
    section {
      border-right: 0;
    }
  }
</style>
