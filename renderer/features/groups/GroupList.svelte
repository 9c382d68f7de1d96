<!-- The table of all groups, with their topics, status, members, lag, time behind and time to drain. -->
<script lang="ts">
  import { coverageOf, describeUnseenGroups } from '../../../main/contract/coverage.ts';
  import { groupsPerDeleteRequestMax } from '../../../main/contract/group-views.ts';
  import { describeMissedRecords, explainGroupStatus } from '../../../main/cluster/common/group-status-words.ts';
  import {
    maxGroupsPerLagRequest,
    listGroupTopics,
    listLagWarnings,
    sumKnownLag,
  } from '../../../main/contract/lag-views.ts';
  import { nameGroupServices } from '../../../main/cluster/common/group-services.ts';
  import { findReader } from '../../../main/cluster/common/reader-words.ts';
  import type { GroupMetricsSample } from '../../../main/contract/sample-views.ts';
  import type { GroupView } from '../../../main/contract/views.ts';
  import { quickRejoinDescription } from '../../../main/core/settings/quick-rejoin.ts';
  import { isGroupInUse } from '../../../main/contract/ranking.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { lagStatusStyles } from '../../state/status-styles.ts';
  import { withItemToggled } from '../../state/toggled.ts';
  import { measureUnattendedLag } from '../../state/unattended-lag.svelte.ts';
  import { formatCount, formatRate, plural, unknownValueText } from '../../text/format.ts';
  import { measureNameColumn } from '../../text/long-names.ts';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import PageBody from '../../ui/PageBody.svelte';
  import PageHead from '../../ui/PageHead.svelte';
  import RowCheckbox from '../../ui/RowCheckbox.svelte';
  import SelectionToolbar from '../../ui/SelectionToolbar.svelte';
  import SearchBox from '../../ui/SearchBox.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import Switch from '../../ui/Switch.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import DeleteGroupsDialog from './DeleteGroupsDialog.svelte';
  import GroupProblems from './GroupProblems.svelte';
  import StuckClients from './StuckClients.svelte';
  import GroupReaders from './GroupReaders.svelte';
  import { createGroupRanker } from './group-ranking.ts';
  import { findExitStyle, formatTimeToDrain, groupTypeBadge, groupStatusStyle, lagText } from './group-rows.ts';
  import { lagStatusSortRank, formatTimeBehind, timeLagTooltip, unknownLagStatusTooltip } from './lag-text.ts';
  import { TimeLagPoller } from './lag-times.svelte.ts';
  import { reconcileLagTimes } from './reconcile-lag-times.ts';
  import StartDemo from '../stage/demo/StartDemo.svelte';

  const { actions: clusterActions, cluster, router } = getPage();
  const model = getModel();
  let samples = $state.raw<Readonly<Record<string, GroupMetricsSample>>>({});
  $effect(() => cluster.bridge.subscribe('cluster.sample', (sample) => (samples = sample.groups)));

  const text = $derived(router.query('q').toLowerCase());
  measureUnattendedLag();
  const services = $derived(model.current.facts.services);
  const servicesOf = ({ groupId }: GroupView): string => nameGroupServices(groupId, services).join(', ');
  const rankRows = createGroupRanker();
  const ranked = $derived(
    rankRows(
      (text === '' ? model.listed : model.current).groups.filter(
        (group) => text === '' || [group.groupId, servicesOf(group)].some((name) => name.toLowerCase().includes(text)),
      ),
      model.current,
    ),
  );
  const idleCount = $derived(text === '' ? ranked.foldedCount : 0);
  const showsIdle = $derived(router.query('idle') === 'shown');
  const rows = $derived(showsIdle || idleCount === 0 ? ranked.groups : ranked.groups.slice(0, -idleCount));
  const nameWidth = $derived(
    measureNameColumn(
      rows.map((group) => `${group.groupId} ${servicesOf(group)}`.trim()),
      170,
    ),
  );
  const hiddenCount = $derived(model.current.groups.length - model.listed.groups.length);
  const mayHideTopics = $derived(coverageOf(model.current.facts, 'topics') === 'partial');
  const isPartial = $derived(mayHideTopics || coverageOf(model.current.facts, 'groups') === 'partial');
  const omission = $derived(
    model.current.facts.external?.omitsStoppedGroups ? describeUnseenGroups(model.current.facts) : null,
  );
  const quickRejoin = $derived(model.current.facts.quickRejoin);
  let sort = $state<TableSortOrder | null>(null);
  /** The rates come from commits, which are too rare in a group that is read without membership. */
  const sampleOf = ({ groupId }: GroupView): GroupMetricsSample | undefined =>
    findReader(model.current.facts, groupId) ? undefined : samples[groupId];
  const perSecond = (value: number | null | undefined): string =>
    typeof value === 'number' ? formatRate(value) : unknownValueText;

  let marked = $state.raw<ReadonlySet<string>>(new Set());
  const markedGroups = $derived(
    marked.size === 0 ? [] : model.current.groups.filter(({ groupId }) => marked.has(groupId)),
  );
  const toggleMark = ({ groupId }: GroupView): void => void (marked = withItemToggled(marked, groupId));
  let groupsToDelete = $state.raw<readonly GroupView[] | null>(null);

  /** A consumer may create a deleted group again, and that group must not be selected. */
  function unmark(groupIds: readonly string[]): void {
    const deleted = new Set(groupIds);
    marked = new Set([...marked].filter((groupId) => !deleted.has(groupId)));
  }

  const feed = new TimeLagPoller();
  const lagTimesOf = (group: GroupView) => reconcileLagTimes(group, feed.byGroup.get(group.groupId));
  const lagTimesIntervalMs = $derived(model.current.facts.external === null ? 3000 : 15_000);
  /**
   * Returns the ids of the listed groups that have the most lag, with those in use first. "Time behind" is measured
   * only for these groups, because it requires fetching records from every lagging partition.
   */
  const measuredIds = (): readonly string[] =>
    rows
      .map((group) => ({ groupId: group.groupId, lag: sumKnownLag(group) ?? 0, isInUse: isGroupInUse(group) }))
      .filter(({ lag }) => lag > 0)
      .sort((a, b) => Number(b.isInUse) - Number(a.isInUse) || b.lag - a.lag)
      .slice(0, maxGroupsPerLagRequest)
      .map(({ groupId }) => groupId);
  $effect(() => {
    void text;
    return cluster.connected ? feed.follow(cluster.bridge, measuredIds, lagTimesIntervalMs) : undefined;
  });

  function timeBehindText(group: GroupView): string {
    const { totalLag, judgment } = group;
    if (judgment?.cause === 'old-offsets') return unknownValueText;
    return totalLag === 0 ? '0 s' : formatTimeBehind(lagTimesOf(group));
  }
</script>

{#snippet markCell(group: GroupView)}
  <RowCheckbox name={group.groupId} checked={marked.has(group.groupId)} onchange={() => toggleMark(group)} />
{/snippet}
{#snippet statusCell(group: GroupView)}
  {const exit = $derived(findExitStyle(group, services))}
  {#if exit}
    <StateGlyph shape={exit.shape} tone={exit.tone} size={10} /><span data-tip={exit.meaning}>{exit.word}</span>
  {:else if group.trouble?.kind === 'missedRecords' && group.missedRecords}
    <StateGlyph shape="triangle" tone="degraded" size={10} />
    <span class="truncate" data-tip={describeMissedRecords(group.missedRecords)}>Missed records</span>
  {:else if group.status}
    {const style = $derived(lagStatusStyles[group.status])}
    <StateGlyph shape={style.shape} tone={style.tone} size={10} /><span
      data-tip={explainGroupStatus(group) ?? style.meaning}
    >
      {style.word}
    </span>
  {:else if group.judgment?.cause === 'caught-up-where-visible'}
    <span class="truncate" data-tip={explainGroupStatus(group)}>Caught up (visible topics)</span>
  {:else}
    <span data-tip={explainGroupStatus(group) ?? unknownLagStatusTooltip}>{unknownValueText}</span>
  {/if}
{/snippet}
{#snippet lagCell(group: GroupView)}
  {const warning = $derived(listLagWarnings(group).join(' '))}
  {#if warning !== ''}
    <span role="img" aria-label={warning} data-tip={warning}>
      <StateGlyph shape="triangle" tone="degraded" size={10} />
    </span>
  {/if}
  <span>{lagText(group)}</span>
{/snippet}

{#snippet topicsCell(group: GroupView)}
  {const topics = $derived(listGroupTopics(group).join(', '))}
  <span class="truncate keep-end" data-tip={topics}><bdi>{topics || unknownValueText}</bdi></span>
{/snippet}
{#snippet stateCell(group: GroupView)}
  {const stateStyle = $derived(groupStatusStyle(group, model.current.brokers))}
  <StateGlyph shape={stateStyle.shape} tone={stateStyle.tone} size={10} /><span data-tip={stateStyle.meaning}>
    {stateStyle.word}
  </span>
{/snippet}
{#snippet nameCell(group: GroupView)}
  <a class="truncate keep-end" href={router.href('groups', [group.groupId])}><bdi>{group.groupId}</bdi></a>
  {const readers = $derived(servicesOf(group))}
  {#if readers !== '' && readers !== group.groupId}
    <span class="truncate caption" data-tip="Read by {readers}"><bdi>{readers}</bdi></span>
  {/if}
  {const kind = $derived(groupTypeBadge(group.protocolType))}
  {#if kind !== null}<Badge tip={kind.meaning}>{kind.word}</Badge>{/if}
  {#if group.isWatched === true}<Badge tip="Raises a notification when it stalls or stops">watched</Badge>{/if}
{/snippet}

<PageHead title="Consumer groups">
  {#snippet facts()}
    <span>{plural(model.listed.groups.length, 'group')}</span>{#if hiddenCount > 0 && text === ''}
      <a
        class="caption"
        href={router.href('groups', [], { q: 'drill-' })}
        data-tip="Show the groups of finished drills"
      >
        {plural(hiddenCount, 'hidden group')}
      </a>
    {/if}{#if omission}
      <span>{omission}</span>
    {:else if isPartial}
      <span>the list covers the groups and topics that this login can see</span>
    {/if}
  {/snippet}
  {#snippet actions()}
    {#if quickRejoin !== undefined}
      <Switch
        label="Quick rejoin: restarted consumers do not wait{quickRejoin.isOn && quickRejoin.isSuspended
          ? ' (suspended)'
          : ''}"
        checked={quickRejoin.isOn}
        tip={quickRejoinDescription}
        onchange={(isOn) => clusterActions.setQuickRejoin(isOn)}
      />
    {:else if model.current.facts.external === null}
      <span class="caption" data-tip={quickRejoinDescription}>Apache Kafka has no quick rejoin</span>
    {/if}
  {/snippet}
</PageHead>
<PageBody>
  <SelectionToolbar
    count={markedGroups.length}
    noun="group"
    onall={() => (marked = new Set(rows.map(({ groupId }) => groupId)))}
    onnone={() => (marked = new Set())}
  >
    {const isTooMany = $derived(markedGroups.length > groupsPerDeleteRequestMax)}
    <Button
      size="small"
      look="danger"
      disabled={isTooMany}
      tip={isTooMany ? `At most ${formatCount(groupsPerDeleteRequestMax)} at once` : undefined}
      onclick={() => (groupsToDelete = markedGroups)}
    >
      Delete…
    </Button>
  </SelectionToolbar>
  <Toolbar label="Filter groups">
    <SearchBox value={router.query('q')} label="Filter groups" oninput={(value) => router.setQuery({ q: value })} />
    {#if idleCount > 0}
      <Switch
        label="Show {plural(idleCount, 'idle group')}"
        checked={showsIdle}
        tip="Groups without members whose lag is not growing, or that are more than a day behind"
        onchange={(isOn) => router.setQuery({ idle: isOn ? 'shown' : null })}
      />
    {/if}
  </Toolbar>
  <GroupProblems filter={text} />
  <StuckClients />
  <GroupReaders filter={text} />
  <DataTable
    label="Consumer groups"
    {rows}
    holdsOrder
    bind:sort
    keyOf={(group) => group.groupId}
    onmark={toggleMark}
    menu={(group) => [
      { kind: 'action', label: 'Reset offsets…', run: () => router.go('groups', [group.groupId], { reset: 'open' }) },
      {
        kind: 'action',
        label: 'Delete group…',
        danger: true,
        blocked: group.members.length > 0 ? 'has members' : null,
        run: () => (groupsToDelete = [group]),
      },
    ]}
    onopen={(group) => router.go('groups', [group.groupId])}
    columns={
      [
        {
          id: 'mark',
          label: 'Select',
          hidesLabel: true,
          width: 36,
          cell: markCell,
          tip: 'x selects the group, so that several can be deleted together',
        },
        { id: 'name', label: 'Group', width: nameWidth, grow: true, cell: nameCell, sortBy: (group) => group.groupId },
        {
          id: 'topics',
          hideable: true,
          label: 'Topics',
          width: 130,
          grow: true,
          cell: topicsCell,
          sortBy: (group) => listGroupTopics(group).join(),
        },
        {
          id: 'status',
          label: 'Progress',
          width: mayHideTopics ? 184 : 128,
          cell: statusCell,
          sortBy: (group) => lagStatusSortRank(group.status),
        },
        {
          id: 'state',
          hideable: true,
          label: 'Membership',
          width: 112,
          cell: stateCell,
          sortBy: (group) => group.state,
        },
        {
          id: 'members',
          hideable: true,
          label: 'Members',
          width: 84,
          align: 'end',
          text: (group) => formatCount(group.areMembersHidden === true ? null : group.members.length),
          sortBy: (group) => group.members.length,
        },
        {
          id: 'partitions',
          label: 'Partitions',
          width: 90,
          align: 'end',
          hideable: true,
          text: (group) => formatCount(group.areMembersHidden === true ? null : group.partitions.length),
          sortBy: (group) => group.partitions.length,
        },
        {
          id: 'lag',
          label: 'Lag',
          width: 100,
          align: 'end',
          tip: 'Records between the committed offsets and the log ends; exact, from coordinator and leaders',
          cell: lagCell,
          sortBy: sumKnownLag,
        },
        {
          id: 'behind',
          label: 'Time behind',
          width: 104,
          align: 'end',
          tip: `${timeLagTooltip}; measured for the ${maxGroupsPerLagRequest} listed groups with the most lag, and first for those with a consumer`,
          text: timeBehindText,
          sortBy: (group) => (group.totalLag === 0 ? 0 : (lagTimesOf(group)?.timeBehindMs ?? null)),
        },
        {
          id: 'consumed',
          label: 'Consumed /s',
          hideable: true,
          width: 100,
          align: 'end',
          tip: 'Rate at which the committed offsets advance; sampled',
          text: (group) => perSecond(sampleOf(group)?.consumedPerSecond),
          sortBy: (group) => sampleOf(group)?.consumedPerSecond ?? null,
        },
        {
          id: 'produced',
          label: 'Produced /s',
          hideable: true,
          width: 100,
          align: 'end',
          tip: 'Write rate of the partitions that the group reads, over 5 s; sampled',
          text: (group) => perSecond(sampleOf(group)?.producedPerSecond),
          sortBy: (group) => sampleOf(group)?.producedPerSecond ?? null,
        },
        {
          id: 'drain',
          label: 'Time to drain',
          width: 120,
          align: 'end',
          tip: 'Lag right after a commit, divided by (consume rate − produce rate); estimated',
          text: (group) =>
            group.areMembersHidden === true || group.judgment?.coverage === 'old'
              ? unknownValueText
              : formatTimeToDrain(sampleOf(group), group.members.length),
          sortBy: (group) => sampleOf(group)?.timeToDrainMs ?? null,
        },
        {
          id: 'generation',
          label: 'Generation',
          width: 90,
          align: 'end',
          hideable: true,
          text: (group) => formatCount(group.generation),
          sortBy: (group) => group.generation,
        },
        {
          id: 'coordinator',
          label: 'Coordinator',
          width: 100,
          quiet: true,
          hideable: true,
          text: (group) => `broker ${group.coordinator}`,
        },
      ] satisfies Column<GroupView>[]
    }
  >
    {#snippet empty()}
      {#if model.listed.groups.length === 0 && text === '' && omission}
        <EmptyState title="No group has a member">{omission}</EmptyState>
      {:else if model.listed.groups.length === 0 && text === ''}
        <EmptyState title="No consumer groups yet">
          Groups appear when a consumer with a <span class="mono">group.id</span> joins or commits{model.current.facts
            .external === null
            ? ''
            : ', unless this user may not describe them'}.
          {#snippet actions()}
            <StartDemo look="primary" />
          {/snippet}
        </EmptyState>
      {:else}
        <EmptyState title="No group matches “{router.query('q')}”">
          {#snippet actions()}<Button onclick={() => router.setQuery({ q: null })}>Clear filter</Button>{/snippet}
        </EmptyState>
      {/if}
    {/snippet}
  </DataTable>
</PageBody>
{#if groupsToDelete !== null}
  <DeleteGroupsDialog groups={groupsToDelete} onclose={() => (groupsToDelete = null)} ondeleted={unmark} />
{/if}
