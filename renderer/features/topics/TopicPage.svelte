<!-- The page of one topic: its messages, partitions, configs, producers and consumer groups. -->
<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Send from '@lucide/svelte/icons/send';
  import { tick, untrack, type Snippet } from 'svelte';
  import { getModel, getPage } from '../../state/context.ts';
  import { hasNoLeaderInMetadata } from '../../state/replica-rows.ts';
  import { formatRateSum } from '../../state/rate-sum.ts';
  import { buildTopicRow } from './topic-rows.ts';
  import { missingTopicText } from '../../text/external-words.ts';
  import { formatCount, formatPercent, plural } from '../../text/format.ts';
  import { formatTopicRecordsOrSize } from './topic-sums.ts';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import CopyButton from '../../ui/CopyButton.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import Menu, { type MenuItem } from '../../ui/Menu.svelte';
  import PageBody from '../../ui/PageBody.svelte';
  import TabList from '../../ui/TabList.svelte';
  import TabPanel from '../../ui/TabPanel.svelte';
  import PageHead from '../../ui/PageHead.svelte';
  import PanelHead from '../../ui/PanelHead.svelte';
  import Tiles, { type MetricTile } from '../../ui/Tiles.svelte';
  import { BrowsingPreferences } from '../records/browsing/browser-memory.ts';
  import TopicFields from '../records/browsing/TopicFields.svelte';
  import RecordBrowser from '../records/RecordBrowser.svelte';
  import AddPartitionsDialog from './AddPartitionsDialog.svelte';
  import ConfigsTab from './ConfigsTab.svelte';
  import DeleteRecordsDialog from './DeleteRecordsDialog.svelte';
  import PartitionsTab from './PartitionsTab.svelte';
  import TopicGroupsTab from './TopicGroupsTab.svelte';
  import TopicProducersTab from './TopicProducersTab.svelte';
  import UncleanElectionDialog from './UncleanElectionDialog.svelte';
  import { schemasTopic } from '../../../main/core/partitions/internal-topics.ts';
  import { sizeLabelAndTooltip } from './size-label.ts';
  import type { ConfigEdit } from './topic-configs.ts';
  import FormWarning from '../../ui/FormWarning.svelte';
  import { getTopicUiState } from '../records/unfinished-work.ts';
  import { keyOfTopic, runningSearch, searchTabId } from '../../state/topic-search.svelte.ts';

  /** `search` renders the tab "Find what breaks it" for a topic id. */
  const { topic, search }: { topic: string; search: Snippet<[string]> } = $props();
  const page = getPage();
  const { clusterPreferences, router, screen, actions } = page;
  const model = getModel();
  const isReadOnly = $derived(model.current.facts.external?.isReadOnly === true);

  const view = $derived(model.current.topics.find((one) => one.topic === topic));
  const partitions = $derived(model.current.partitions.get(topic) ?? []);
  const row = $derived(view ? buildTopicRow(view, partitions) : null);
  const groups = $derived(
    model.current.groups.filter((group) => group.partitions.some((partition) => partition.topic === topic)),
  );
  const uid = $props.id();
  const tab = $derived.by(() => {
    const named = router.route.screen === 'topics' ? router.query('tab') : '';
    // Producers and groups used to have a tab each, and links still name them.
    if (['clients', 'producers', 'groups'].includes(named)) return 'clients';
    if (named === searchTabId && !view?.internal) return named;
    return named === '' ? 'messages' : named === 'configs' ? named : 'partitions';
  });
  const isSearching = $derived(view !== undefined && runningSearch.topicKey === keyOfTopic(page, view));
  // The messages have one address, under which their query is remembered.
  $effect(() => {
    if (tab === 'messages' && router.route.screen === 'topics' && router.route.path[0] === topic)
      router.replace('messages', [topic]);
  });
  function showTab(id: string): void {
    if (id === tab) return;
    isNewTopic = false;
    wasRecreated = false;
    const query = id === 'messages' ? new BrowsingPreferences(clusterPreferences).visitOf(topic).query : { tab: id };
    router.reopen({ ...router.route, screen: id === 'messages' ? id : 'topics', query: {} });
    router.setQuery(query);
  }
  let browser = $state<ReturnType<typeof RecordBrowser>>();
  /** Opens the Produce dialog over the records, where the new record will appear. */
  async function produce(): Promise<void> {
    showTab('messages');
    await tick();
    browser?.produceNew();
  }
  $effect(() => {
    screen.menuActions = [
      ...(browser?.menuActions ?? []),
      { label: 'Generate records…', run: () => (screen.generateInto = topic) },
      { label: 'Show its services', run: () => router.go('services', [], { topic }) },
    ];
    return () => (screen.menuActions = []);
  });
  let addOpen = $state(false);
  let truncateOpen = $state(false);
  let uncleanOpen = $state(false);
  // A link can open the dialog. The parameter is removed at once, so that a reload does not open it again.
  $effect(() => {
    if (router.query('delete') !== 'records') return;
    truncateOpen = view !== undefined;
    router.setQuery({ delete: null });
  });

  // The tabs and dialogs belong to the topic's id, because a recreated topic shares only its name with the old one.
  // Typed input is kept outside of them.
  const topicId = $derived(view?.topicId);
  let configEdit = $state.raw<ConfigEdit | null>(null);
  /** Whether the topic was created after the user opened the current tab. */
  let isNewTopic = $state(false);
  /** Whether the new topic has replaced one that this page showed. */
  let wasRecreated = $state(false);
  let shownTopicId = untrack(() => topicId);
  let lastKnownTopicId = shownTopicId;
  $effect.pre(() => {
    if (topicId === shownTopicId) return;
    untrack(() => {
      if (shownTopicId !== undefined) closeOldTopic();
      shownTopicId = topicId;
      if (topicId === undefined || topicId === lastKnownTopicId) return;
      isNewTopic = true;
      wasRecreated = lastKnownTopicId !== undefined;
      lastKnownTopicId = topicId;
    });
  });
  function closeOldTopic(): void {
    addOpen = false;
    truncateOpen = false;
    uncleanOpen = false;
    if (router.query('message') !== '') router.setQuery({ message: null });
  }

  const tiles = $derived.by((): readonly MetricTile[] => {
    if (!row) return [];
    return [
      {
        label: 'Records',
        value: formatTopicRecordsOrSize(row, 'records'),
        tip: 'Log end − log start of all partitions: an estimate, since compaction and transaction markers leave gaps',
      },
      {
        ...sizeLabelAndTooltip(model.current.facts, 'Size of the leader replicas, and of all replicas (sampled)'),
        value: formatTopicRecordsOrSize(row, 'leaderBytes'),
        note: row.bytes === null ? undefined : `${formatTopicRecordsOrSize(row, 'bytes')} in total`,
      },
      {
        label: 'In',
        value: `${formatRateSum(row.messagesIn)} records/s`,
        tip: 'Records appended per second (sampled)',
      },
      {
        label: 'Under-replicated',
        value: `${row.underReplicated} of ${row.partitionCount}`,
        tone: row.underReplicated > 0 ? 'degraded' : undefined,
        tip: 'Partitions whose ISR lacks a replica (exact, from the metadata log)',
      },
      ...(row.moves.partitions === 0
        ? []
        : [
            {
              label: 'Moving',
              value: `${row.moves.partitions} of ${row.partitionCount}`,
              note: row.moves.obstacle
                ? 'blocked'
                : row.moves.share === null
                  ? undefined
                  : `${formatPercent(row.moves.share)} copied`,
              tip: row.moves.obstacle ?? 'Partitions with a reassignment in progress (KIP-455)',
            },
          ]),
      {
        label: 'Without leader',
        value: formatCount(row.offline),
        tone: row.offline > 0 ? 'lost' : undefined,
        tip: 'These can’t be read or written (exact)',
      },
      {
        label: 'Not on preferred leader',
        value: formatCount(row.misplaced),
        tip: 'Partitions whose leader is not the preferred replica',
      },
    ];
  });

  const menu = $derived<readonly MenuItem[]>([
    ...screen.menuActions.map((action) => ({ kind: 'action' as const, ...action })),
    { kind: 'separator' },
    {
      kind: 'action',
      label: 'Elect preferred leaders',
      blocked: row?.misplaced === 0 ? 'all leaders are preferred' : null,
      run: () => void actions.electLeaders(topic, null, false),
    },
    {
      kind: 'action',
      label: 'Elect leaders uncleanly…',
      hint: 'may lose records',
      danger: true,
      blocked: partitions.some(hasNoLeaderInMetadata) ? null : 'every partition has a leader',
      run: () => (uncleanOpen = true),
    },
    { kind: 'separator' },
    {
      kind: 'action',
      label: 'Show write access',
      run: () => router.go('access', [], { tab: 'acls', on: 'topic', name: topic, may: 'Write' }),
    },
    { kind: 'action', label: 'Move replicas…', run: () => (screen.move = { topics: [topic] }) },
    { kind: 'action', label: 'Add partitions…', run: () => (addOpen = true) },
    { kind: 'action', label: 'Delete records…', danger: true, run: () => (truncateOpen = true) },
    {
      kind: 'action',
      label: 'Delete topic…',
      danger: true,
      // Unlike other internal topics, the schema registry's topic may be deleted, so that the user can reset the
      // registry or recreate the topic with one partition.
      blocked: view?.internal && topic !== schemasTopic ? 'internal' : null,
      run: () => (screen.topicsToDelete = [topic]),
    },
  ]);
</script>

<PageHead title={topic} crumbs={[{ label: 'Topics', href: router.href('topics') }]}>
  {#snippet titleButtons()}
    {#if view}<TopicFields {topic} /><CopyButton text={topic} label="Copy the topic's name" />{/if}
  {/snippet}
  {#snippet tabs()}
    {#if view}
      <TabList
        id={uid}
        label="About {topic}"
        current={tab}
        tabs={[
          { id: 'messages', label: 'Records' },
          { id: 'partitions', label: 'Partitions', count: view.partitionCount },
          { id: 'configs', label: 'Configs' },
          { id: 'clients', label: 'Groups and producers' },
          ...(view.internal
            ? []
            : [{ id: searchTabId, label: 'Find what breaks it', count: isSearching ? 'running' : undefined }]),
        ]}
        onchange={showTab}
      />
    {/if}
  {/snippet}

  {#snippet actions()}
    {#if view}
      <Button
        size="small"
        look={tab === searchTabId ? 'quiet' : 'primary'}
        disabled={isReadOnly}
        tip={isReadOnly ? 'This connection is read-only' : undefined}
        onclick={() => void produce()}
      >
        <Send size={13} /> Produce
      </Button>
      <Menu items={menu} heading={topic}>
        {#snippet trigger({ props })}
          <IconButton {...props} label="Actions for topic {topic}" size={24}><Ellipsis size={16} /></IconButton>
        {/snippet}
      </Menu>
    {/if}
  {/snippet}
</PageHead>
<PageBody isBare={view !== undefined && tab === searchTabId}>
  {#snippet facts()}
    {#if view}
      <span>{plural(view.partitionCount, 'partition')}</span>
      <span>RF {view.replicationFactor}</span>
      {#if row}<span data-tip={tiles[0]?.tip}>Records: {formatTopicRecordsOrSize(row, 'records')}</span>{/if}
      {#if view.internal}<Badge>internal</Badge>{/if}
      {#if tab === 'partitions'}<span class="id mono" data-tip="Topic id">{view.topicId}</span>{/if}
    {/if}
  {/snippet}
  {#if view}
    {#key topicId}
      {#if wasRecreated}
        <FormWarning>
          This topic has a new id, so it was deleted and created again. The page shows the new topic.
          {#if getTopicUiState(screen, topic).draft !== null}Produce still has your unsent record.{/if}
          {#if getTopicUiState(screen, topic).importText !== ''}Import records still has your text.{/if}
        </FormWarning>
      {/if}
      <TabPanel id={uid} current={tab}>
        {#if tab === 'messages'}
          <RecordBrowser bind:this={browser} {topic} {isNewTopic} />
        {:else if tab === 'configs'}
          <ConfigsTab {topic} bind:edit={configEdit} />
        {:else if tab === searchTabId}
          {@render search(view.topicId)}
        {:else if tab === 'clients'}
          <PanelHead title="Groups" />
          <TopicGroupsTab {topic} {groups} />
          <PanelHead title="Producers" edge />
          <TopicProducersTab {topic} />
        {:else}
          <Tiles {tiles} label="Statistics for {topic}" />
          <PartitionsTab {topic} {partitions} {groups} />
        {/if}
      </TabPanel>
      <AddPartitionsDialog bind:open={addOpen} {topic} count={view.partitionCount} />
      <DeleteRecordsDialog bind:open={truncateOpen} {topic} {partitions} />
      <UncleanElectionDialog bind:open={uncleanOpen} {topic} />
    {/key}
  {:else}
    <EmptyState title="There is no topic {topic}">
      {missingTopicText(model.current.facts)}
      {#snippet actions()}<Button look="primary" onclick={() => router.go('topics')}>Show all topics</Button>{/snippet}
    </EmptyState>
  {/if}
</PageBody>

<style>
  .id {
    font-size: var(--size-caption);
    color: var(--text-3);
  }
</style>
