<!-- Looks for Kafka on this machine when the user asks, and offers the clusters that respond. -->
<script lang="ts">
  import { type FoundCluster, usualKafkaPorts } from '../../../../main/contract/connection-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatList, plural } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';

  const { onchoose }: { onchoose: (bootstrap: string) => void } = $props();
  const { workspaceActions, workspaces } = getPage();
  const search = new RequestState<readonly FoundCluster[]>();
  let isSearching = $state(false);
  const ports = `ports ${formatList(usualKafkaPorts)} of 127.0.0.1`;
  const found = $derived(
    search.value?.map((each) => ({
      ...each,
      known: workspaces.list?.workspaces.find(({ figures }) => figures?.clusterId === each.clusterId)?.name,
    })),
  );

  async function find(): Promise<void> {
    isSearching = true;
    await search.load(workspaceActions.request('workspaces.findLocal', {}), { forget: true });
    isSearching = false;
  }
</script>

<div class="wide" role="group" aria-label="Kafka on this machine">
  <Button size="small" tip="Tries {ports}" disabled={isSearching} onclick={() => void find()}>
    Look for Kafka on this machine
  </Button>
  {#each found ?? [] as { bootstrap, brokerCount, known } (bootstrap)}
    {#if known === undefined}
      <Button size="small" onclick={() => onchoose(bootstrap)}>
        Use {bootstrap} ({plural(brokerCount, 'broker')})
      </Button>
    {:else}
      <span>{bootstrap} is already listed as “{known}”.</span>
    {/if}
  {/each}
  <span role="status">{found?.length === 0 ? `No Kafka without TLS or a login responded on ${ports}.` : ''}</span>
  {#if search.refusal}<RefusalBox refusal={search.refusal} />{/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>
