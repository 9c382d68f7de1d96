<!-- The Producers screen: the costs and risks of producer presets, and the state of transactions. -->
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
            ? 'what each preset promises and risks'
            : 'what each preset costs and risks, measured here on topics of its own that are deleted afterwards'
          : 'as reported by the transaction coordinators'}</span
      >
    {/snippet}
    {#snippet actions()}
      <Button size="small" onclick={() => router.go('settings', [], { section: 'snippets' })}>Client snippets</Button>
    {/snippet}
  </PageHead>
  <Tabs
    label="Views of producers"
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
