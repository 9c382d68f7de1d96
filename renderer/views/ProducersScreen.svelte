<!-- The Producers screen: the clients that write, predefined producer configurations, and the state of transactions. -->
<script lang="ts">
  import type { ClientView } from '../../main/contract/request-views.ts';
  import ActiveProducers from '../features/producers/ActiveProducers.svelte';
  import Presets from '../features/producers/Presets.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import ScreenHead from '../features/shell/ScreenHead.svelte';
  import TransactionsView from '../features/transactions/TransactionsView.svelte';
  import { getPage } from '../state/context.ts';
  import Button from '../ui/Button.svelte';
  import PageHead from '../ui/PageHead.svelte';

  const { router, screen } = getPage();
  /** A link to one client shows that client above the presets. */
  const isOneClient = $derived(router.route.path[0] === 'client');
  let isMeasuring = $state(false);
  let clients = $state.raw<readonly ClientView[]>([]);
</script>

{#snippet actions()}
  <Button size="small" onclick={() => (screen.connectClientOpen = true)}>Client snippets</Button>
{/snippet}
{#snippet producers()}<ActiveProducers {isMeasuring} bind:monitored={clients} />{/snippet}

<main>
  {#if router.query('tab') === 'transactions'}
    <ScreenHead title="Transactions" {actions} />

    <PageBody>
      <TransactionsView />
    </PageBody>
  {:else}
    <PageHead title="Presets" {actions} />

    <PageBody>
      <div class="scroll">
        {#if isOneClient}{@render producers()}{/if}
        <Presets {clients} onmeasuring={(isRunning) => (isMeasuring = isRunning)} />
        {#if !isOneClient}{@render producers()}{/if}
      </div>
    </PageBody>
  {/if}
</main>

<style>
  .scroll {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    background: var(--surface-1);
  }
</style>
