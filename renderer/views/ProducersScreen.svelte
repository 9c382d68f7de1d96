<!-- The Producers screen: a comparison of predefined producer configurations, and the state of transactions. -->
<script lang="ts">
  import PresetsTab from '../features/producers/PresetsTab.svelte';
  import TransactionsView from '../features/transactions/TransactionsView.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import Button from '../ui/Button.svelte';
  import PageHead from '../ui/PageHead.svelte';
  import Tabs from '../ui/Tabs.svelte';

  const { router } = getPage();
  const model = getModel();
  const tab = $derived(router.query('tab') || 'presets');
</script>

<main>
  <PageHead title="Producers">
    {#snippet facts()}
      <span
        >{tab === 'presets'
          ? model.current.facts.external
            ? 'guarantees and risks of each preset'
            : 'costs and risks of each preset, measured on temporary topics in this cluster'
          : 'as reported by the transaction coordinators'}</span
      >
    {/snippet}
    {#snippet actions()}
      <Button size="small" onclick={() => router.go('settings', [], { section: 'snippets' })}>Client snippets</Button>
    {/snippet}
  </PageHead>
  <Tabs
    label="Producer views"
    current={tab}
    onchange={(id) => router.setQuery({ tab: id === 'presets' ? null : id, q: null, show: null, id: null })}
    tabs={[
      { id: 'presets', label: 'Presets' },
      { id: 'transactions', label: 'Transactions' },
    ]}
  >
    {#if tab === 'transactions'}<TransactionsView />{:else}<PresetsTab />{/if}
  </Tabs>
</main>
