<!-- The Producers screen with its pages for a pasted configuration and the producers' traffic, and the transactions. -->
<script lang="ts">
  import StuckClients from '../features/groups/StuckClients.svelte';
  import PausePath from '../features/producers/fix/PausePath.svelte';
  import OwnConfig from '../features/producers/OwnConfig.svelte';
  import Presets from '../features/producers/Presets.svelte';
  import { SpeedMeasurement } from '../features/producers/speed-measurement.svelte.ts';
  import ActiveProducers from '../features/topics/active-producers/ActiveProducers.svelte';
  import ScreenHead from '../features/navigation/ScreenHead.svelte';
  import TransactionsView from '../features/activity/transactions/TransactionsView.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import { RequestState } from '../state/loaded.svelte.ts';
  import { pollWhileVisible } from '../state/polled.svelte.ts';
  import PageBody from '../ui/PageBody.svelte';
  import PageHead from '../ui/PageHead.svelte';

  const { cluster, router } = getPage();
  const model = getModel();
  const part = $derived(router.query('tab') === 'transactions' ? 'transactions' : router.route.path[0]);
  const crumbs = $derived([{ label: 'Producers', href: router.href('producers') }]);

  const presets = new RequestState(cluster.responses.last('producers.presets', {}));
  const loadPresets = (): void => void presets.load(cluster.responses.request('producers.presets', {}));
  $effect(loadPresets);
  const canObserve = $derived(model.current.facts.producers !== undefined);
  const observed = pollWhileVisible(() => cluster.bridge.request('producers.observed', {}), {
    isActive: () => canObserve && part !== 'transactions',
  });
  const speed = new SpeedMeasurement(cluster.bridge);
</script>

<main>
  {#if part === 'transactions'}
    <ScreenHead title="Transactions" />
    <PageBody><TransactionsView /></PageBody>
  {:else if part === 'check'}
    <PageHead title="Producer configuration" {crumbs} />
    <PageBody>
      <OwnConfig presets={presets.value ?? []} producers={observed.value ?? []} onsaved={loadPresets} />
    </PageBody>
  {:else if part === 'pause'}
    <PageHead title="Shorten a pause" {crumbs} />
    <PageBody isBare>
      {#key router.query('run')}<PausePath runId={router.query('run')} />{/key}
    </PageBody>
  {:else if part === 'active' || part === 'client'}
    <PageHead title="Producer traffic" {crumbs} />
    <PageBody><StuckClients /><ActiveProducers isMeasuring={speed.isRunning} /></PageBody>
  {:else}
    <Presets {presets} observed={canObserve ? observed : null} {speed} onchanged={loadPresets} />
  {/if}
</main>
