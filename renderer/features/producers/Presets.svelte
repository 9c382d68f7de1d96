<!-- The Producers screen. It opens on the user's producers if there are any, and otherwise on the presets. -->
<script lang="ts">
  import StuckClients from '../groups/StuckClients.svelte';
  import type { ObservedProducer } from '../../../main/contract/observed-producers.ts';
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import type { RequestState } from '../../state/loaded.svelte.ts';
  import { pollWhileVisible, type PolledRequestState } from '../../state/polled.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Card from '../../ui/Card.svelte';
  import PageHead from '../../ui/PageHead.svelte';
  import PollNotice from '../../ui/PollNotice.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import TabList from '../../ui/TabList.svelte';
  import { listCases } from './fix/producer-cases.ts';
  import YourProducers from './fix/YourProducers.svelte';
  import PresetCatalog from './PresetCatalog.svelte';
  import type { SpeedMeasurement } from './speed-measurement.svelte.ts';

  type Props = {
    presets: RequestState<readonly ProducerPresetView[]>;
    /** Null if the brokers do not report their producers. */
    observed: PolledRequestState<readonly ObservedProducer[]> | null;
    speed: SpeedMeasurement;
    onchanged: () => void;
  };
  const { presets, observed, speed, onchanged }: Props = $props();
  const { cluster, clusterPreferences, router } = getPage();
  const model = getModel();
  const id = $props.id();

  const losses = pollWhileVisible(() => cluster.bridge.request('producers.losses', {}), {
    isActive: () => observed !== null,
  });
  const cases = $derived(listCases(observed?.value ?? [], losses.value ?? []));
  const isLoaded = $derived(
    clusterPreferences.isLoaded &&
      (observed === null || [observed, losses].every(({ value, refusal }) => value !== null || refusal !== null)),
  );
  const wantsPresets = $derived(
    router.query('tab') === 'presets' || (router.query('preset') !== '' && router.query('producer') === ''),
  );
  const wantsProducers = $derived(router.query('tab') === 'producers' || !isLoaded || cases.length > 0);
  const tab = $derived(wantsProducers && !wantsPresets ? 'producers' : 'presets');
  const openTab = (next: string): void => router.go('producers', [], { tab: next });
</script>

{#snippet paste()}<a href={router.href('producers', ['check'])}>paste its configuration</a>{/snippet}

<PageHead title="Producers">
  {#snippet tabs()}
    <TabList
      {id}
      label="Producer views"
      current={tab}
      onchange={openTab}
      tabs={[
        { id: 'producers', label: 'Your producers', ...(cases.length > 0 && { count: cases.length }) },
        { id: 'presets', label: 'Presets' },
      ]}
    />
  {/snippet}
  {#snippet actions()}
    {#if model.current.facts.external === null}
      <Button look="quiet" onclick={() => router.go('producers', ['active'])}>Show traffic</Button>
    {/if}
    <Button onclick={() => router.go('producers', ['check'])}>Check a configuration…</Button>
  {/snippet}
</PageHead>
<StuckClients />
{#if presets.refusal}<RefusalBox refusal={presets.refusal} />{/if}
<div class="presets" id="{id}-panel" role="tabpanel" aria-labelledby="{id}-{tab}">
  {#if observed?.refusal || observed?.isOutdated}
    <PollNotice polled={observed} />
  {:else if observed}
    <PollNotice polled={losses} />
  {/if}
  {#if !isLoaded}
    <p role="status">Loading your producers…</p>
  {:else if tab === 'producers'}
    {#if cases.length > 0}
      <YourProducers
        {cases}
        isOutdated={observed?.isOutdated === true}
        isMeasuring={speed.isRunning}
        onchange={losses.refresh}
      />
    {:else if !observed?.refusal}
      <Card label="Your producers">
        {#if observed === null}
          <p>
            {model.current.facts.external
              ? 'A connected cluster does not report its'
              : 'These brokers do not report their'}
            producers. To get a verdict on your producer, {@render paste()}.
          </p>
        {:else}
          <p>
            Your producer appears here with a verdict when it writes to this cluster. You can also {@render paste()}.
          </p>
        {/if}
      </Card>
    {/if}
  {:else}
    <PresetCatalog presets={presets.value ?? []} producers={observed?.value ?? []} {speed} {onchanged} />
  {/if}
</div>

<style>
  .presets {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--panel-gap);
    min-height: 0;
    overflow-y: auto;
  }
  .presets > :global(*) {
    flex-shrink: 0;
  }
  .presets :global(a) {
    color: var(--accent-text);
  }
  p {
    color: var(--text-2);
  }
</style>
