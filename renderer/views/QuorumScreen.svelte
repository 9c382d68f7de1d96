<!-- The KRaft quorum: its nodes, their election messages and the metadata log. -->
<script lang="ts">
  import Elections from '../features/cluster/quorum/Elections.svelte';
  import MetadataLog from '../features/cluster/quorum/MetadataLog.svelte';
  import QuorumNodes from '../features/cluster/quorum/QuorumNodes.svelte';
  import NeedsLocal from '../features/navigation/NeedsLocal.svelte';
  import ScreenHead from '../features/navigation/ScreenHead.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import { formatCount } from '../text/format.ts';
  import { describeQuorum } from '../text/quorum-words.ts';
  import PageBody from '../ui/PageBody.svelte';
  import TabList from '../ui/TabList.svelte';
  import TabPanel from '../ui/TabPanel.svelte';

  const { router } = getPage();
  const model = getModel();
  const quorum = $derived(model.current.facts.quorum);
  const quorumText = $derived(describeQuorum(model.current.facts));
  const external = $derived(model.current.facts.external !== null);
  const unavailableReason = $derived(
    model.current.facts.external?.gaps.find(({ part }) => part === 'quorum')?.reason ??
      'Without KRaft, ZooKeeper stores the metadata and one of the brokers is the controller.',
  );
  const uid = $props.id();
  const tab = $derived(router.query('tab') || 'elections');
</script>

<main>
  <ScreenHead title="KRaft quorum">
    {#snippet facts()}
      <span>{quorumText.leader}{quorumText.epoch}</span>
      {#if !external || quorum.nodes.length > 0}
        <span>metadata log committed up to {formatCount(quorum.highWatermark)}</span>
      {/if}
    {/snippet}
  </ScreenHead>

  <PageBody>
    {#if external && quorum.nodes.length === 0}
      <NeedsLocal title="KRaft quorum unavailable">{unavailableReason}</NeedsLocal>
    {:else}
      <QuorumNodes />
      <div class="tabs">
        <TabList
          id={uid}
          label="Quorum views"
          current={tab}
          onchange={(id) => router.setQuery({ tab: id === 'elections' ? null : id, q: null, offset: null })}
          tabs={[
            { id: 'elections', label: 'Elections' },
            { id: 'log', label: 'Metadata log' },
          ]}
        />
      </div>
      <TabPanel id={uid} current={tab}>
        {#if external && tab === 'log'}
          <NeedsLocal title="The metadata log is not readable">
            It is read from the controller listener, which clients of external clusters can’t reach.
          </NeedsLocal>
        {:else if external}
          <NeedsLocal title="Votes come from the controllers’ journals">
            For external clusters you see the leader and the log end of each node. A new leader appears as an event.
          </NeedsLocal>
        {:else if tab === 'log'}
          <MetadataLog />
        {:else}
          <Elections />
        {/if}
      </TabPanel>
    {/if}
  </PageBody>
</main>

<style>
  .tabs {
    flex: none;
    padding: 6px 12px;
    border-bottom: 1px solid var(--line);
  }
</style>
