<!-- The Labs screen: interactive experiments with Kafka's behavior. -->
<script lang="ts">
  import DeliveryLab from '../features/learn/labs/DeliveryLab.svelte';
  import KeySkewPage from '../features/learn/labs/KeySkewPage.svelte';
  import RebalanceLab from '../features/learn/labs/RebalanceLab.svelte';
  import StorageLabPage from '../features/learn/labs/StorageLabPage.svelte';
  import LabFrame from '../features/learn/labs/LabFrame.svelte';
  import NeedsLocal from '../features/navigation/NeedsLocal.svelte';
  import { getModel, getPage } from '../state/context.ts';

  const { router } = getPage();
  const model = getModel();
  const lab = $derived(router.route.path[0]);
  const isExternal = $derived(model.current.facts.external !== null);
</script>

<main>
  {#if isExternal && (lab === 'delivery' || lab === 'rebalances' || lab === 'log')}
    <LabFrame current={lab} about="needs a local cluster">
      <NeedsLocal title="This lab needs a local cluster">
        {lab === 'log'
          ? 'It reads the brokers’ files, which Kafka does not show to clients.'
          : 'It writes thousands of records and breaks brokers. That is possible on local clusters only.'}
      </NeedsLocal>
    </LabFrame>
  {:else if lab === 'delivery'}
    <DeliveryLab />
  {:else if lab === 'rebalances'}
    <RebalanceLab />
  {:else if lab === 'log'}
    <StorageLabPage />
  {:else}
    <KeySkewPage />
  {/if}
</main>
