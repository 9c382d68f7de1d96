<!-- The empty state of the partition table and the cluster diagram. It explains why no partitions are shown. -->
<script lang="ts">
  import { noTopicsTitle } from '../../../text/external-words.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { describeTableSearch, parseHealthFilter, emptyListTitle } from '../../../state/replica-rows.ts';
  import { plural } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import StartDemo from '../../stage/demo/StartDemo.svelte';

  const { isOnStage = false }: { isOnStage?: boolean } = $props();
  const { screen, preferences, router } = getPage();
  const model = getModel();
  const filter = $derived(router.query('filter').trim());
  const condition = $derived(parseHealthFilter(router.query('show')));
  const starting = $derived(model.current.facts.state === 'starting');
  const hiddenCount = $derived(model.current.topics.filter(({ topic }) => model.hidden.hasTopic(topic)).length);
  const isFiltered = $derived(filter !== '' || condition !== 'all');
</script>

<div class={['empty', { 'on-stage': isOnStage }]}>
  {#if isFiltered && !isOnStage && model.current.topics.length > 0}
    <h2>{emptyListTitle('partition', filter, condition)}</h2>
    <p>{describeTableSearch(model.current.topics, { filter, condition, showInternal: preferences.showInternal })}</p>
    <div class="buttons">
      <Button onclick={() => router.setQuery({ filter: null, show: null })}>Show all partitions</Button>
    </div>
  {:else if model.current.facts.state === 'failed'}
    <h2>The cluster is not running</h2>
    <p>{model.current.facts.problem ?? 'Its brokers could not start. See the events for the reason.'}</p>
  {:else if starting}
    <h2>The cluster is starting</h2>
    <p>Brokers register with the controller, then topics appear here.</p>
  {:else}
    <h2>{noTopicsTitle(model.current.facts)}</h2>
    <p>
      {#if isOnStage}
        A topic's replicas appear inside the brokers, with its producers and consumers beside them.
      {:else}
        Each partition is a row, and each replica is a cell: leader or follower, in sync or not, and its log end.
      {/if}
    </p>
    <div class="buttons">
      <Button look="primary" onclick={() => (screen.createTopicOpen = true)}>Create a topic</Button>
      <StartDemo />
    </div>
    {#if hiddenCount > 0}
      <p class="caption">
        {plural(hiddenCount, 'hidden topic')}
      </p>
    {/if}
  {/if}
</div>

<style>
  .empty {
    position: sticky;
    left: 0;
    display: grid;
    justify-items: center;
    gap: 8px;
    max-width: min(440px, var(--matrix-view-width));
    margin: 72px auto 0;
    padding: 0 24px;
    text-align: center;
    color: var(--text-2);
    text-wrap: balance;
  }
  .on-stage {
    max-width: 640px;
    margin: 16px auto 8px;
  }
  h2 {
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
    color: var(--text-1);
  }
  .buttons {
    display: flex;
    gap: 8px;
    margin-top: 8px;
  }
</style>
