<!-- The page of one group: lag, members, rebalances, and actions on its offsets. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { findServiceOfMember } from '../../../main/cluster/common/group-services.ts';
  import { warnAboutUnseenOffsets } from '../../../main/contract/coverage.ts';
  import { findReader, warnAboutReaders } from '../../../main/cluster/common/reader-words.ts';
  import type { GroupMetricsSample } from '../../../main/contract/sample-views.ts';
  import type { GroupView, JournalEvent } from '../../../main/contract/views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { mergeOlderEvents } from '../../state/older-events.ts';
  import { formatCount, plural, unknownValueText } from '../../text/format.ts';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Menu from '../../ui/Menu.svelte';
  import PageBody from '../../ui/PageBody.svelte';
  import TabList from '../../ui/TabList.svelte';
  import TabPanel from '../../ui/TabPanel.svelte';
  import PageHead from '../../ui/PageHead.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import GroupDiagnosis from './GroupDiagnosis.svelte';
  import { chooseGroupStyle } from './group-headline.ts';
  import GroupIncident from './GroupIncident.svelte';
  import GroupReset from './GroupReset.svelte';
  import GroupLag from './GroupLag.svelte';
  import GroupMemberChanges from './GroupMemberChanges.svelte';
  import GroupMembers from './GroupMembers.svelte';
  import GroupRebalances from './GroupRebalances.svelte';
  import { findExitStyle, formatTimeToDrain, groupTypeBadge, groupStatusStyle, lagText } from './group-rows.ts';
  import { buildGroupHistory } from '../../../main/results/timeline/rebalances.ts';
  import ResetOffsetsDialog from './ResetOffsetsDialog.svelte';
  import GroupReaders from './GroupReaders.svelte';
  import UndoOffsets from './UndoOffsets.svelte';
  import WatchGroup from './WatchGroup.svelte';
  import { parseSkip } from '../../state/skip-record.ts';
  import { PreviewedTopics } from '../../state/previewed-topics.svelte.ts';

  const { group }: { group: GroupView } = $props();
  const { actions, cluster, router } = getPage();
  const model = getModel();
  const statusStyle = $derived(groupStatusStyle(group, model.current.brokers));
  const lagStyle = $derived(findExitStyle(group, model.current.facts.services) ?? chooseGroupStyle(group));
  const typeBadge = $derived(groupTypeBadge(group.protocolType));
  const isShareGroup = $derived(group.protocolType === 'share');
  const isPolled = $derived(model.current.facts.external !== null);
  const uid = $props.id();
  const tab = $derived(router.query('tab') || 'lag');
  const topics = $derived([...new Set(group.partitions.map((each) => each.topic))]);
  const activeMembersText = $derived(
    group.members.length > 0
      ? `${plural(group.members.length, 'member')} active`
      : group.areMembersHidden === true
        ? 'members active'
        : null,
  );
  const groupId = $derived(group.groupId);
  const reader = $derived(findReader(model.current.facts, groupId));
  const readerWarning = $derived(warnAboutReaders(group, model.current.facts));
  /**
   * A change in this string makes the Undo button check again whether an undo is possible. For an empty group, the
   * string is the committed offsets. For an active group, which commits constantly, it is the member count.
   */
  const offsetsVersion = $derived(
    activeMembersText ?? group.partitions.map(({ committedOffset }) => committedOffset).join(),
  );
  const olderEvents = new RequestState<readonly JournalEvent[]>();
  $effect(() => void olderEvents.load(cluster.bridge.request('groups.events', { groupId })));
  let cachedEvents: readonly JournalEvent[] = [];
  /**
   * This group's events. The same array is returned until they change, so that the history is not rebuilt on every
   * cluster update.
   */
  const events = $derived.by(() => {
    const all = mergeOlderEvents(olderEvents.value, model.current.events);
    const groupEvents = all.filter(({ entry }) => 'groupId' in entry && entry.groupId === groupId);
    if (
      groupEvents.length !== cachedEvents.length ||
      groupEvents[0]?.id !== cachedEvents[0]?.id ||
      groupEvents.at(-1)?.id !== cachedEvents.at(-1)?.id
    )
      cachedEvents = groupEvents;
    return cachedEvents;
  });
  let sample = $state.raw<GroupMetricsSample>();
  $effect(() => cluster.bridge.subscribe('cluster.sample', ({ groups }) => (sample = groups[groupId])));
  const drainText = $derived.by(() => {
    const mayBeRead = group.members.length > 0 || reader !== undefined || group.areMembersHidden === true;
    if (mayBeRead && group.members.length === 0 && !sample?.consumedPerSecond) return unknownValueText;
    if (group.judgment?.coverage === 'old') return unknownValueText;
    return formatTimeToDrain(sample, group.members.length, 'time to drain ');
  });
  const services = $derived(model.current.facts.services);
  const protocolType = $derived(group.protocolType);
  /** The history is not rebuilt for a commit, which replaces `group` but leaves this string as it is. */
  const memberServices = $derived(JSON.stringify(group.members.map(({ memberId, service }) => [memberId, service])));
  const history = $derived.by(() => {
    void memberServices;
    const present = untrack(() => group);
    return buildGroupHistory(groupId, protocolType, events, undefined, (member) =>
      findServiceOfMember(present, member, services),
    );
  });

  // The dialog's state is in the URL, so that the command palette can open it.
  const resetOpen = $derived(router.query('reset') === 'open');
  const openReset = (isOpen: boolean): void => router.setQuery({ reset: isOpen ? 'open' : null, skip: null });
  type Deletion = { readonly topic: string | null };
  let deletion = $state.raw<Deletion | null>(null);
  let deletionOpen = $state(false);

  const items = $derived([
    ...topics.map((topic) => ({
      kind: 'action' as const,
      label: `Delete offsets of ${topic}`,
      danger: true,
      blocked: activeMembersText,
      run: () => confirmDeletion({ topic }),
    })),
    { kind: 'separator' as const },
    {
      kind: 'action' as const,
      label: 'Delete group',
      danger: true,
      blocked: activeMembersText,
      run: () => confirmDeletion({ topic: null }),
    },
  ]);

  /**
   * The effect of the offset deletion that is being confirmed. A null count is unknown.
   * - `partitions` is the number of committed offsets that it removes.
   * - `again` is the number of offsets that would be reread with `auto.offset.reset=earliest`.
   * - `skipped` is the number of offsets that would be skipped with `auto.offset.reset=latest`.
   */
  const deletionImpact = $derived.by(() => {
    const sum: { partitions: number; again: number | null; skipped: number | null } = {
      partitions: 0,
      again: 0,
      skipped: 0,
    };
    const add = (to: number | null, amount: number | null): number | null =>
      to === null || amount === null ? null : to + amount;
    for (const { topic, partition, committedOffset, lag } of group.partitions) {
      if (committedOffset === null || (deletion?.topic ?? topic) !== topic) continue;
      const log = model.current.partitions.get(topic)?.find((each) => each.partition === partition);
      sum.partitions += 1;
      const start = log?.logStartOffset ?? null;
      sum.again = add(sum.again, start === null ? null : Math.max(0, committedOffset - start));
      sum.skipped = add(sum.skipped, lag);
    }
    return sum;
  });

  const preview = new PreviewedTopics(() => (deletionOpen && deletion?.topic ? [deletion.topic] : []));

  function confirmDeletion(details: Deletion): void {
    deletion = details;
    deletionOpen = true;
  }

  async function remove(): Promise<void> {
    const { groupId } = group;
    const topic = deletion?.topic ?? null;
    if (topic === null) {
      await cluster.bridge.request('groups.delete', { groupId });
      router.go('groups');
    } else {
      const input = { groupId, topic, previewed: { topics: preview.topics } };
      await preview.renewIfOutdated(cluster.bridge.request('groups.deleteOffsets', input));
    }
    deletionOpen = false;
    const details =
      topic === null ? `Group ${groupId} was deleted.` : `Offsets of ${groupId} for ${topic} were deleted.`;
    await actions.offsetsChanged(groupId, details);
  }
</script>

<PageHead title={group.groupId} crumbs={[{ label: 'Consumer groups', href: router.href('groups') }]}>
  {#snippet tabs()}
    <TabList
      id={uid}
      label="Group views"
      current={tab}
      onchange={(id) => router.setQuery({ tab: id === 'lag' ? null : id })}
      tabs={[
        { id: 'lag', label: 'Lag' },
        { id: 'members', label: 'Members', count: group.areMembersHidden === true ? undefined : group.members.length },
        { id: 'rebalances', label: 'Rebalances', count: isPolled ? undefined : history.rebalances.length },
      ]}
    />
  {/snippet}

  {#snippet actions()}
    <WatchGroup {group} />
    <UndoOffsets {groupId} version={offsetsVersion} size="small" />
    <Button
      size="small"
      disabled={isShareGroup}
      tip={isShareGroup ? 'Use kafka-share-groups.sh --reset-offsets for share groups' : undefined}
      onclick={() => openReset(true)}
    >
      Reset offsets…
    </Button>
    <Menu {items}>
      {#snippet trigger({ props })}<Button {...props} size="small">Delete…</Button>{/snippet}
    </Menu>
  {/snippet}
</PageHead>
<PageBody>
  {#snippet facts()}
    {#if lagStyle !== null && tab !== 'lag'}
      <span class="state" data-tip={lagStyle.meaning}>
        <StateGlyph shape={lagStyle.shape} tone={lagStyle.tone} size={10} />{lagStyle.word}
      </span>
    {/if}
    {#if typeBadge !== null}<Badge tip={typeBadge.meaning}>{typeBadge.word}</Badge>{/if}
    <span>
      {group.areMembersHidden === true ? 'members hidden from this login' : plural(group.members.length, 'member')}
    </span>
    {#if tab !== 'lag'}<span>lag {lagText(group)}</span>{/if}
    {#if drainText !== unknownValueText}
      <span data-tip="Lag divided by (consume rate − produce rate); estimated">
        {drainText}
      </span>
    {/if}
    <span data-tip={statusStyle.meaning}>membership <span>{statusStyle.word}</span></span>
    <span>generation {formatCount(group.generation)}</span>
    <span>coordinator broker {group.coordinator}</span>
  {/snippet}
  <GroupReaders {groupId} />
  {#if group.diagnosis && tab !== 'lag'}
    <div class="diagnosis"><GroupDiagnosis diagnosis={group.diagnosis} awaitedMembers={group.awaitedMembers} /></div>
  {/if}
  {#if group.lastIncident}<GroupIncident incident={group.lastIncident} />{/if}
  <GroupReset {groupId} version={offsetsVersion} />
  <TabPanel id={uid} current={tab}>
    {#if tab === 'members'}
      <GroupMembers {group} />
    {:else if tab === 'rebalances' && isPolled}
      <GroupMemberChanges {events} />
    {:else if tab === 'rebalances'}
      <GroupRebalances {history} />
    {:else}
      <GroupLag {group} />
    {/if}
  </TabPanel>
</PageBody>

{#if resetOpen}
  <ResetOffsetsDialog bind:open={() => resetOpen, openReset} {group} skip={parseSkip(router.query('skip'))} />
{/if}
<Dialog
  changesCluster
  bind:open={deletionOpen}
  title={deletion?.topic ? `Delete offsets of ${deletion.topic}?` : `Delete group ${group.groupId}?`}
>
  <DialogForm
    onsubmit={remove}
    onclose={() => (deletionOpen = false)}
    submit={deletion?.topic ? 'Delete offsets' : 'Delete group'}
    close="Keep it"
    danger
  >
    <ul class="consequences">
      {#if readerWarning !== null}<li>{readerWarning}</li>{/if}
      {#if isShareGroup}
        <li>The acknowledgements of its members are deleted. This can’t be undone.</li>
        <li>A member that rejoins starts according to <span class="mono">share.auto.offset.reset</span>.</li>
      {:else}
        <li>
          {plural(deletionImpact.partitions, 'committed offset')}
          will be deleted{deletion?.topic ? `; offsets for other topics are kept` : ''}. “Undo” restores
          {deletionImpact.partitions === 1 ? 'it' : 'them'} as long as no consumer has joined.
        </li>
        {const unseenOffsets = $derived(deletion?.topic ? null : warnAboutUnseenOffsets(model.current.facts))}
        {#if unseenOffsets !== null}<li>{unseenOffsets}</li>{/if}
        <li>
          A consumer that rejoins starts according to its offset reset policy: earliest reads
          {deletionImpact.again === null ? 'the whole log' : plural(deletionImpact.again, 'offset')} again, latest skips
          {deletionImpact.skipped === null ? 'the backlog' : formatCount(deletionImpact.skipped)}.
        </li>
      {/if}
    </ul>
  </DialogForm>
</Dialog>

<style>
  .diagnosis {
    flex: none;
    padding: 8px 16px;
    border-bottom: 1px solid var(--line);
    background: var(--degraded-soft);
  }
  .state {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-weight: 550;
    color: var(--text-1);
  }
</style>
