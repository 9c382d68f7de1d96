<!-- The page of one partition: its segments, replicas, producers and retention forecast. -->
<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import type { SegmentEndpointOutputs } from '../../../../main/contract/endpoints/segments.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { isUnderReplicated } from '../../../../main/contract/partition-health.ts';
  import { preferredLeader } from '../../../state/replica-rows.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatCount, formatRate, isrText } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import TabList from '../../../ui/TabList.svelte';
  import TabPanel from '../../../ui/TabPanel.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import NeedsLocal from '../../navigation/NeedsLocal.svelte';
  import EpochMark from '../../../ui/EpochMark.svelte';
  import DeleteRecordsDialog from '../DeleteRecordsDialog.svelte';
  import UncleanElectionDialog from '../UncleanElectionDialog.svelte';
  import ForecastTab from './ForecastTab.svelte';
  import ProducersTab from './ProducersTab.svelte';
  import ReplicasTab from './ReplicasTab.svelte';
  import SegmentsTab from './SegmentsTab.svelte';

  const { topic, partition }: { topic: string; partition: number } = $props();
  const { cluster, router, actions } = getPage();
  const model = getModel();

  const view = $derived(model.current.partitions.get(topic)?.find((one) => one.partition === partition) ?? null);
  const response = new RequestState<SegmentEndpointOutputs['partition.replicas']>();
  const external = $derived(model.current.facts.external !== null);
  const firstTab = $derived(external ? 'producers' : 'segments');
  const uid = $props.id();
  const tab = $derived(router.query('tab') || firstTab);
  const load = (): Promise<void> => response.load(cluster.bridge.request('partition.replicas', { topic, partition }));
  // Reload the replica data when the leader, epoch, ISR or a replica's state changes, but not when only the offsets
  // advance.
  const replicationStateKey = $derived(
    view === null
      ? ''
      : `${view.leader} ${view.leaderEpoch} ${view.inSyncReplicas.join()} ${view.replicas.map(({ state }) => state).join()}`,
  );
  $effect(() => {
    void replicationStateKey;
    void load();
  });

  let truncateOpen = $state(false);
  let uncleanOpen = $state(false);
  const menu = $derived<readonly MenuItem[]>([
    {
      kind: 'action',
      label: 'Elect preferred leader',
      hint: view ? `broker ${preferredLeader(view)}` : undefined,
      blocked: view && view.leader === preferredLeader(view) ? 'already the leader' : null,
      run: () => void actions.electPreferred(topic, partition),
    },
    {
      kind: 'action',
      label: 'Elect a leader uncleanly…',
      hint: 'may lose records',
      danger: true,
      blocked: view && view.leader >= 0 ? `broker ${view.leader} leads` : null,
      run: () => (uncleanOpen = true),
    },
    { kind: 'separator' },
    { kind: 'action', label: 'Delete records…', danger: true, run: () => (truncateOpen = true) },
  ]);
</script>

<PageHead
  title="Partition {partition}"
  crumbs={[
    { label: 'Topics', href: router.href('topics') },
    { label: topic, href: router.href('topics', [topic], { tab: 'partitions' }) },
  ]}
>
  {#snippet tabs()}
    {#if view}
      <TabList
        id={uid}
        label="About {topic}-{partition}"
        current={tab}
        tabs={[
          { id: 'segments', label: 'Segments' },
          { id: 'replicas', label: 'Replicas', count: view.replicas.length },
          { id: 'producers', label: 'Producers', count: response.value?.producers.length },
          { id: 'forecast', label: 'Retention and compaction' },
        ]}
        onchange={(id) => router.setQuery({ tab: id === firstTab ? null : id })}
      />
    {/if}
  {/snippet}

  {#snippet actions()}
    {#if view}
      <Button size="small" onclick={() => router.go('messages', [topic], { partition: `${partition}` })}>
        Browse records
      </Button>
      <Menu items={menu} heading="{topic}-{partition}">
        {#snippet trigger({ props })}
          <IconButton {...props} label="Actions for {topic}-{partition}"><Ellipsis size={16} /></IconButton>
        {/snippet}
      </Menu>
    {/if}
  {/snippet}
</PageHead>
<PageBody>
  {#snippet facts()}
    {#if view}
      {#if view.leader < 0}
        <span class="fact lost"><StateGlyph shape="ring" tone="lost" />no leader</span>
      {:else}
        <span class="fact"><StateGlyph shape="diamond" tone="accent" />broker {view.leader} leads</span>
      {/if}
      <span class="fact">epoch <EpochMark epoch={view.leaderEpoch} /></span>
      <span class={['fact', { degraded: isUnderReplicated(view) }]}>
        ISR {isrText(view.inSyncReplicas.toSorted((a, b) => a - b))}
      </span>
      <span class="fact" data-tip="High watermark of the leader (sampled)">
        high watermark <b>{formatCount(view.highWatermark)}</b>
      </span>
      <span class="fact" data-tip="Log end of the leader (sampled)">
        log end <b>{formatCount(view.logEndOffset)}</b>
      </span>
      <span class="fact">{formatRate(view.messagesInPerSecond)} records/s</span>
    {/if}
  {/snippet}
  {#if view}
    <TabPanel id={uid} current={tab}>
      {#if external && tab !== 'producers'}
        <NeedsLocal title="Files are on other machines">
          Segments, indexes and epochs are read from the brokers’ directories. Kafka does not send them to clients.
        </NeedsLocal>
      {:else if tab === 'replicas'}
        <ReplicasTab {view} answer={response.value} refusal={response.refusal} onreload={() => void load()} />
      {:else if tab === 'producers'}
        <ProducersTab {view} answer={response.value} onreload={() => void load()} />
      {:else if tab === 'forecast'}
        <ForecastTab {view} />
      {:else}
        <SegmentsTab {view} />
      {/if}
    </TabPanel>
    <DeleteRecordsDialog bind:open={truncateOpen} {topic} partitions={[view]} only={partition} />
    <UncleanElectionDialog bind:open={uncleanOpen} {topic} only={partition} />
  {:else}
    <EmptyState title="There is no partition {partition} of {topic}">
      The topic was deleted, or it has fewer partitions.
      {#snippet actions()}
        <Button look="primary" onclick={() => router.go('topics', [topic], { tab: 'partitions' })}>Show {topic}</Button>
      {/snippet}
    </EmptyState>
  {/if}
</PageBody>

<style>
  .fact {
    display: inline-flex;
    align-items: center;
    gap: 5px;
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
  .degraded {
    color: var(--degraded-text);
    font-weight: 550;
  }
  .lost {
    color: var(--lost-text);
    font-weight: 550;
  }
</style>
