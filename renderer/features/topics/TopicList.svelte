<!-- The searchable, sortable table of all topics. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import { noTopicsTitle } from '../../text/external-words.ts';
  import { topicsPerDeleteRequestMax } from '../../../main/contract/endpoints/cluster.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { nameSortKey } from '../../state/cluster-model.ts';
  import { type HealthFilter, parseHealthFilter, emptyListTitle, isLeaderless } from '../../state/replica-rows.ts';
  import { withItemToggled } from '../../state/toggled.ts';
  import { describeReassignmentProgress } from './partition-moves.ts';
  import { formatRateSum } from '../../state/rate-sum.ts';
  import { type TopicRow, TopicRowCache } from './topic-rows.ts';
  import { formatCount, formatPercent, formatCompactNumber, plural } from '../../text/format.ts';
  import { measureNameColumn } from '../../text/long-names.ts';
  import { formatTopicRecordsOrSize } from './topic-sums.ts';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import PageBody from '../../ui/PageBody.svelte';
  import PageHead from '../../ui/PageHead.svelte';
  import RowCheckbox from '../../ui/RowCheckbox.svelte';
  import SelectionToolbar from '../../ui/SelectionToolbar.svelte';
  import SearchBox from '../../ui/SearchBox.svelte';
  import Segmented, { type SegmentedControlOption } from '../../ui/Segmented.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import Switch from '../../ui/Switch.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import StartDemo from '../stage/demo/StartDemo.svelte';
  import { sizeLabelAndTooltip } from './size-label.ts';
  import { formatSplitCount, hiddenTopicsTip, splitCount } from '../../state/hidden-topics.ts';
  import { isExperimentTopic } from '../../../main/contract/ownership.ts';
  import {
    activityTopicsMax,
    bytesPerDay,
    dayMs,
    describeGrowth,
    formatGrowth,
    formatGrowthPeriod,
    formatKeptRecords,
    formatLastWrite,
    type TopicActivity,
  } from '../../../main/contract/topic-activity.ts';
  import { describeUnseenGroups } from '../../../main/contract/coverage.ts';
  import { pollWhileVisible } from '../../state/polled.svelte.ts';
  import { formatShortList } from '../../text/short-list.ts';
  import { summarizeGroupsByTopic } from './topic-groups.ts';
  import { explainLastWrite } from './write-words.ts';

  const { cluster, screen, preferences, router } = getPage();
  const model = getModel();

  const rowCache = new TopicRowCache();
  const rows = $derived(rowCache.of(model.current.topics, model.current.partitions));
  const filter = $derived(router.query('filter'));
  const idleTitles = {
    empty: 'No topic is known to be empty',
    quiet: 'No topic is known to have had no write for 30 days',
  };
  type Condition = HealthFilter | keyof typeof idleTitles;
  const condition = $derived.by((): Condition => {
    const name = router.query('show');
    return name === 'empty' || name === 'quiet' ? name : parseHealthFilter(name);
  });
  const words = $derived(filter.toLowerCase().split(/\s+/).filter(Boolean));
  const matching = $derived(rows.filter((row) => words.every((word) => row.topic.toLowerCase().includes(word))));
  const unhidden = $derived(
    new Set(model.current.topics.flatMap(({ topic }) => (model.hidden.hasTopic(topic) ? [] : topic))),
  );
  const listedRows = $derived(
    // A search includes internal topics even if the "Internal" switch is off.
    matching.filter((row) => words.length > 0 || unhidden.has(row.topic)),
  );
  // The "Under-replicated" and "No leader" filters include internal topics even if the "Internal" switch is off.
  const underReplicated = $derived(matching.filter((row) => row.underReplicated > 0));
  const offline = $derived(matching.filter((row) => row.offline > 0));

  /** Retention is requested only for the rendered rows. */
  let renderedTopics: readonly string[] = [];
  const polled = pollWhileVisible(() =>
    cluster.bridge.request('topic.activity', {
      topics: renderedTopics.slice(0, activityTopicsMax),
      includesOthers: true,
    }),
  );
  const activities = $derived(new Map((polled.value ?? []).map((each) => [each.topic, each])));
  const nowMs = $derived(polled.readWallMs ?? 0);
  const scrollPauseMs = 250;
  let scrollTimer: ReturnType<typeof setTimeout> | undefined;
  $effect(() => () => clearTimeout(scrollTimer));
  function onview(rendered: readonly TopicRow[]): void {
    const known = new Set(renderedTopics);
    renderedTopics = rendered.map(({ topic }) => topic);
    if (renderedTopics.every((topic) => known.has(topic))) return;
    clearTimeout(scrollTimer);
    scrollTimer = setTimeout(() => void polled.reload(), scrollPauseMs);
  }

  function lastWriteWallMs({ topic }: TopicRow): number | null {
    const lastWrite = activities.get(topic)?.lastWrite;
    return lastWrite !== undefined && 'wallMs' in lastWrite ? lastWrite.wallMs : null;
  }
  /** Whole minutes, so that topics which are written all the time keep their order. */
  function minutesSinceWrite(row: TopicRow): number | null {
    const wallMs = lastWriteWallMs(row);
    return wallMs === null ? null : Math.max(0, Math.floor((nowMs - wallMs) / 60_000));
  }
  const dailyBytes = (activity: TopicActivity | undefined): number | null =>
    activity?.growth ? bytesPerDay(activity.growth) : null;
  const dailyBytesMax = $derived(
    listedRows.reduce((most, { topic }) => Math.max(most, dailyBytes(activities.get(topic)) ?? 0), 0),
  );
  const growthPeriodMs = $derived(
    (polled.value ?? []).reduce((longest, { growth }) => Math.max(longest, growth?.periodMs ?? 0), 0),
  );
  const hasTimestamps = $derived(listedRows.some(({ topic }) => activities.get(topic)?.lastWrite.kind === 'timestamp'));
  const isLastWritePartial = $derived(
    listedRows.some(({ topic }) => (activities.get(topic)?.lastWrite.kind ?? 'unknown') === 'unknown'),
  );
  const groupsByTopic = $derived.by(() => {
    const { groups, facts, partitions } = model.current;
    const offlineTopics = new Set(rows.flatMap((row) => (row.offline > 0 ? row.topic : [])));
    const isOffline = (topic: string, number: number): boolean =>
      offlineTopics.has(topic) &&
      (partitions.get(topic) ?? []).some((each) => each.partition === number && isLeaderless(each));
    return summarizeGroupsByTopic(groups, facts, isOffline);
  });
  const unseenGroups = $derived(describeUnseenGroups(model.current.facts));

  const rowsByCondition = $derived<Readonly<Record<Condition, readonly TopicRow[]>>>({
    all: listedRows,
    offline,
    'under-replicated': underReplicated,
    empty: listedRows.filter((row) => row.records === 0 && !row.partial.has('records')),
    quiet: listedRows.filter((row) => nowMs - (lastWriteWallMs(row) ?? nowMs) >= 30 * dayMs),
  });
  /** Until the user sorts, topics in trouble come first, and the others keep the order of their names. */
  const troubleOf = (row: TopicRow): number =>
    row.offline > 0 ? 3 : row.underReplicated > 0 ? 2 : Number(groupsByTopic.get(row.topic)?.isInTrouble ?? false);
  const shown = $derived(rowsByCondition[condition].toSorted((a, b) => troubleOf(b) - troubleOf(a)));
  const hiddenInternalCount = $derived(rows.length - unhidden.size);
  const total = $derived(rows.length - hiddenInternalCount);
  const partitionCount = $derived(shown.reduce((sum, row) => sum + row.partitionCount, 0));

  let sort = $state<TableSortOrder | null>(null);
  const showsAllColumns = $derived(router.query('columns') === 'all');

  function formatTopicCount(counted: readonly TopicRow[]): string {
    const names = counted.map(({ topic }) => topic);
    return formatSplitCount(splitCount(names, (topic) => words.length === 0 && !unhidden.has(topic)));
  }

  const choices = $derived<readonly SegmentedControlOption<Condition>[]>([
    { value: 'all', label: 'All', count: formatCount(listedRows.length) },
    {
      value: 'under-replicated',
      label: 'Under-replicated',
      count: formatTopicCount(underReplicated),
      alarm: underReplicated.length > 0 ? 'degraded' : null,
    },
    {
      value: 'offline',
      label: 'No leader',
      count: formatTopicCount(offline),
      alarm: offline.length > 0 ? 'lost' : null,
    },
    { value: 'empty', label: 'Empty', count: formatCount(rowsByCondition.empty.length) },
    {
      value: 'quiet',
      label: 'No write for 30 days',
      count:
        isLastWritePartial && rowsByCondition.quiet.length === 0
          ? undefined
          : `${isLastWritePartial ? '≥ ' : ''}${formatCount(rowsByCondition.quiet.length)}`,
      tip: 'Judged by the newest record’s timestamp. Such a topic may still be read.',
    },
  ]);

  /** Topics selected for a bulk action. */
  let marked = $state.raw<ReadonlySet<string>>(new Set());
  const markedTopics = $derived(rows.filter((row) => marked.has(row.topic)).map((row) => row.topic));
  const deletable = $derived(rows.filter((row) => marked.has(row.topic) && !row.internal).map((row) => row.topic));
  function toggleMark({ topic }: TopicRow): void {
    marked = withItemToggled(marked, topic);
  }

  /** The other columns then fit into a window of 1,440 pixels. */
  const nameWidthMax = 350;
  const nameWidth = $derived(
    measureNameColumn(
      shown.map(({ topic }) => topic),
      220,
    ),
  );
  const allColumns: readonly Column<TopicRow>[] = $derived([
    {
      id: 'mark',
      label: 'Select',
      hidesLabel: true,
      width: 36,
      cell: markCell,
      tip: 'x selects the topic, so that several can be moved or deleted together',
    },
    {
      id: 'topic',
      label: 'Topic',
      width: Math.min(nameWidth, nameWidthMax),
      grow: true,
      cell: nameCell,
      sortBy: (row) => nameSortKey(row.topic, isExperimentTopic(model.current.facts, row.topic)),
    },
    {
      id: 'health',
      label: 'Replicas',
      width: 140,
      cell: healthCell,
      sortBy: (row) => row.offline * 1e6 + row.underReplicated,
      tip: 'Partitions with every replica in sync, and with a leader (exact, from the metadata log)',
    },
    {
      id: 'partitions',
      label: 'Partitions',
      width: 80,
      align: 'end',
      text: (row) => formatCount(row.partitionCount),
      sortBy: (row) => row.partitionCount,
    },
    {
      id: 'rf',
      label: 'RF',
      width: 52,
      align: 'end',
      text: (row) => `${row.replicationFactor}`,
      sortBy: (row) => row.replicationFactor,
      tip: 'Replication factor: copies of each partition',
    },
    {
      id: 'write',
      label: 'Last write',
      width: 92,
      align: 'end',
      cell: lastWriteCell,
      sortBy: minutesSinceWrite,
      tip: 'When Highwater last saw the log grow, or else the newest record’s timestamp (*)',
    },
    {
      id: 'groups',
      label: 'Groups',
      width: 200,
      grow: true,
      cell: groupsCell,
      sortBy: (row) => groupsByTopic.get(row.topic)?.groupIds.length ?? 0,
      tip: 'The groups with offsets or assignments in the topic. A consumer can also read without a group.',
    },
    {
      id: 'records',
      label: 'Records',
      width: 110,
      align: 'end',
      text: (row) => formatTopicRecordsOrSize(row, 'records'),
      sortBy: (row) => row.records,
      tip: 'Log end − log start of all partitions. An estimate: compaction and transaction markers leave gaps.',
    },
    {
      id: 'size',
      ...sizeLabelAndTooltip(model.current.facts, 'Size of the leader replicas only (sampled)'),
      width: 96,
      align: 'end',
      text: (row) => formatTopicRecordsOrSize(row, 'leaderBytes'),
      sortBy: (row) => row.leaderBytes,
    },
    {
      id: 'bytes',
      label: 'Total size',
      width: 92,
      align: 'end',
      quiet: true,
      text: (row) => formatTopicRecordsOrSize(row, 'bytes'),
      sortBy: (row) => row.bytes,
      tip: 'Size of all replicas (sampled)',
    },
    {
      id: 'rate',
      label: 'Records/s',
      width: 84,
      align: 'end',
      text: (row) => formatRateSum(row.messagesIn),
      sortBy: (row) => row.messagesIn.perSecond,
      tip: 'Records appended per second (sampled)',
    },
    {
      id: 'growth',
      label: 'Growth',
      width: 156,
      align: 'end',
      cell: growthCell,
      sortBy: (row) => dailyBytes(activities.get(row.topic)),
      tip: 'Bytes added to the leader replicas, without subtracting what retention or compaction removes',
    },
    {
      id: 'keeps',
      label: 'Keeps',
      width: 88,
      align: 'end',
      cell: keepsCell,
      tip: 'The retention and the cleanup policy',
    },
  ]);
  const extraColumnIds = ['rf', 'records', 'bytes', 'rate'];
  const columns = $derived(allColumns.filter(({ id }) => showsAllColumns || !extraColumnIds.includes(id)));
  const isReadOnly = $derived(model.current.facts.external?.isReadOnly === true);
</script>

{#snippet markCell(row: TopicRow)}
  <RowCheckbox name={row.topic} checked={marked.has(row.topic)} onchange={() => toggleMark(row)} />
{/snippet}

{#snippet nameCell(row: TopicRow)}
  <a class="truncate keep-end" href={router.href('topics', [row.topic])} tabindex="-1"><bdi>{row.topic}</bdi></a>
  {#if row.internal}<Badge tip="Kafka or the schema registry keeps its state here">internal</Badge>{/if}
{/snippet}

{#snippet healthCell(row: TopicRow)}
  {#if row.offline > 0}
    <StateGlyph shape="ring" tone="lost" /><span class="lost">{formatCount(row.offline)} without leader</span>
  {:else if row.moves.obstacle}
    <StateGlyph shape="half" tone="degraded" /><span class="degraded" data-tip={row.moves.obstacle}>move blocked</span>
  {:else if row.underReplicated > 0}
    <StateGlyph shape="half" tone="degraded" /><span class="degraded">
      {formatCount(row.underReplicated)} under-replicated
    </span>
  {:else if row.moves.partitions > 0}
    <StateGlyph shape="disc" tone="accent" /><span data-tip={describeReassignmentProgress(row.moves)}>
      {row.moves.partitions} moving{row.moves.share === null ? '' : `, ${formatPercent(row.moves.share)}`}
    </span>
  {:else}
    <StateGlyph shape="disc" tone="ok" /><span class="quiet">all in sync</span>
  {/if}
{/snippet}

{#snippet lastWriteCell({ topic }: TopicRow)}
  {const lastWrite = $derived(activities.get(topic)?.lastWrite)}
  {#if lastWrite !== undefined}
    <span class={{ quiet: !('wallMs' in lastWrite) }} data-tip={explainLastWrite(lastWrite, nowMs)}>
      {formatLastWrite(lastWrite, nowMs)}{lastWrite.kind === 'timestamp' ? '*' : ''}
    </span>
  {/if}
{/snippet}

{#snippet groupsCell({ topic }: TopicRow)}
  {const groups = $derived(groupsByTopic.get(topic))}
  {#if groups === undefined}
    <span class="quiet" data-tip={unseenGroups}>{unseenGroups === null ? 'none' : 'none visible'}</span>
  {:else}
    <span class={['groups', { degraded: groups.isInTrouble }]} data-tip={formatShortList(groups.groupIds)}>
      <span class="truncate keep-end"><bdi>{groups.subject}</bdi></span>
      {#if groups.state !== ''}<span>{groups.state}</span>{/if}
      {#if groups.note !== ''}<span class="quiet">{groups.note}</span>{/if}
    </span>
  {/if}
{/snippet}

{#snippet growthCell({ topic }: TopicRow)}
  {const activity = $derived(activities.get(topic))}
  {#if activity !== undefined}
    {const bytes = $derived(dailyBytes(activity) ?? 0)}
    <span
      class={{ quiet: bytes === 0 }}
      data-tip={
        activity.growth === null
          ? 'The size of every partition must be observed for at least 15 s'
          : `It ${describeGrowth(activity.growth)}`
      }
    >
      {formatGrowth(activity.growth)}
    </span>
    <span class="bar">
      {#if bytes > 0}<span style:width="{(bytes / dailyBytesMax) * 100}%"></span>{/if}
    </span>
  {/if}
{/snippet}

{#snippet keepsCell({ topic }: TopicRow)}
  {const keeps = $derived(activities.get(topic)?.keeps)}
  {#if keeps?.kind === 'known'}
    <span class="truncate" data-tip={formatKeptRecords(keeps)}>{formatKeptRecords(keeps)}</span>
  {:else if keeps !== undefined}
    <span class="quiet" data-tip={keeps.reason}>unknown</span>
  {/if}
{/snippet}

<PageHead title="Topics">
  {#snippet facts()}
    <span>
      {shown.length < total ? `${formatCount(shown.length)} of ` : ''}{plural(Math.max(total, shown.length), 'topic')},
      {formatCompactNumber(partitionCount)}
      {partitionCount === 1 ? 'partition' : 'partitions'}
    </span>
    {#if hiddenInternalCount > 0 && condition === 'all' && words.length === 0}
      <span class="caption" data-tip={hiddenTopicsTip}>
        {plural(hiddenInternalCount, 'hidden topic')}
      </span>
    {/if}
  {/snippet}
  {#snippet actions()}
    <Button
      size="small"
      look="primary"
      disabled={isReadOnly}
      tip={isReadOnly ? 'This connection is read-only' : 'Create a topic (C)'}
      onclick={() => (screen.createTopicOpen = true)}
    >
      <Plus size={14} /> Create topic
    </Button>
  {/snippet}
</PageHead>
<PageBody>
  <SelectionToolbar
    count={markedTopics.length}
    noun="topic"
    onall={() => (marked = new Set(shown.map((row) => row.topic)))}
    onnone={() => (marked = new Set())}
  >
    <Button size="small" onclick={() => (screen.move = { topics: markedTopics })}>Move replicas…</Button>
    <Button
      size="small"
      look="danger"
      disabled={deletable.length === 0 || deletable.length > topicsPerDeleteRequestMax}
      tip={
        deletable.length > topicsPerDeleteRequestMax
          ? `At most ${formatCount(topicsPerDeleteRequestMax)} at once`
          : undefined
      }
      onclick={() => (screen.topicsToDelete = deletable)}
    >
      Delete…
    </Button>
  </SelectionToolbar>
  <Toolbar label="Topic filters">
    <SearchBox label="Filter topics" value={filter} oninput={(value) => router.setQuery({ filter: value })} />
    <Segmented
      {choices}
      value={condition}
      label="Topics shown"
      onchange={(value) => router.setQuery({ show: value === 'all' ? null : value })}
    />
    <Switch
      label="Internal"
      checked={preferences.showInternal}
      tip="Show __consumer_offsets and other internal topics (I)"
      onchange={(checked) => (preferences.showInternal = checked)}
    />
    <Switch
      label="All columns"
      checked={showsAllColumns}
      tip="Also show the replication factor, the records, the total size and the records per second"
      onchange={(checked) => router.setQuery({ columns: checked ? 'all' : null })}
    />
  </Toolbar>
  <DataTable
    rows={shown}
    {columns}
    bind:sort
    {onview}
    holdsOrder
    keyOf={(row) => row.topic}
    label="Topics"
    onmark={toggleMark}
    menu={({ topic, internal }) => [
      { kind: 'action', label: 'Show partitions', run: () => router.go('topics', [topic], { tab: 'partitions' }) },
      { kind: 'action', label: 'Edit configs', run: () => router.go('topics', [topic], { tab: 'configs' }) },
      { kind: 'action', label: 'Generate records…', run: () => (screen.generateInto = topic) },
      { kind: 'action', label: 'Move replicas…', run: () => (screen.move = { topics: [topic] }) },
      {
        kind: 'action',
        label: 'Delete topic…',
        danger: true,
        blocked: internal ? 'internal' : null,
        run: () => (screen.topicsToDelete = [topic]),
      },
    ]}
    tone={(row) => (row.offline > 0 ? 'lost' : row.underReplicated > 0 ? 'degraded' : null)}
    onopen={(row) => router.go('topics', [row.topic])}
  >
    {#snippet empty()}
      {#if total > 0}
        <EmptyState
          title={
            condition === 'empty' || condition === 'quiet'
              ? idleTitles[condition]
              : emptyListTitle('topic', filter, condition)
          }
        >
          Searched {plural(rows.length, 'topic')}.
          {#snippet actions()}
            <Button onclick={() => router.setQuery({ filter: null, show: null })}>Show all topics</Button>
          {/snippet}
        </EmptyState>
      {:else}
        <EmptyState title={noTopicsTitle(model.current.facts)}>
          A topic is a log split into partitions. Each partition has a leader and followers on other brokers.
          {#snippet actions()}
            <Button look="primary" onclick={() => (screen.createTopicOpen = true)}>Create a topic</Button>
            <StartDemo />
          {/snippet}
        </EmptyState>
      {/if}
    {/snippet}
  </DataTable>
  {#if total > 0}
    <p class="caption foot">
      {#if polled.refusal !== null}
        The last write, the growth and the retention could not be read: {polled.refusal.message}.
      {:else if polled.isOutdated}
        The last write, the growth and the retention are out of date.
      {:else if growthPeriodMs === 0}
        Growth is unknown until the sizes have been observed for a while.
      {:else}
        Growth is from the last {formatGrowthPeriod(growthPeriodMs)}.
      {/if}
      {#if hasTimestamps}* This time is a record’s timestamp, which its producer can choose.{/if}
    </p>
  {/if}
</PageBody>

<style>
  .groups {
    display: flex;
    gap: 4px;
    min-width: 0;
    white-space: nowrap;
  }
  .groups .keep-end {
    min-width: 7ch;
  }
  .bar {
    display: flex;
    flex: none;
    width: 36px;
    height: 8px;
    border-radius: 2px;
    overflow: hidden;
    background: var(--surface-2);
  }
  .bar > span {
    min-width: 2px;
    background: var(--accent);
  }
  .foot {
    flex: none;
    padding: 8px 16px;
    border-top: 1px solid var(--line);
  }
  .quiet {
    color: var(--text-3);
  }
  .degraded {
    color: var(--degraded-text);
  }
  .lost {
    color: var(--lost-text);
  }
</style>
