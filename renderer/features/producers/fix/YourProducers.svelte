<!-- The user's producers, and the path of the selected one. The selection is stored with the cluster. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { nameWriter } from '../../../../main/contract/service-views.ts';
  import * as v from 'valibot';
  import { getPage } from '../../../state/context.ts';
  import FixPath from './FixPath.svelte';
  import ObservedProducers from './ObservedProducers.svelte';
  import { findCase, type ProducerCase } from './producer-cases.ts';

  type Props = { cases: readonly ProducerCase[]; isOutdated: boolean; isMeasuring: boolean; onchange: () => void };
  const { cases, isOutdated, isMeasuring, onchange }: Props = $props();
  const { clusterPreferences, router } = getPage();

  const isLinked = $derived(router.query('producer') !== '' || router.query('topic') !== '');
  const linked = $derived(isLinked ? findCase(cases, router.query('producer'), router.query('topic')) : undefined);
  const hasLaterLoss = $derived((linked?.loss?.cost.startWallMs ?? 0) > Number(router.query('failure') || Infinity));
  /** A link from a drill of the services counts the failures whose losses the drill has added up. */
  const drillLossCount = $derived(linked?.loss ? Number(router.query('losses')) : 0);
  const storedKey = $derived(clusterPreferences.get('selectedProducer', v.string(), ''));
  const selected = $derived(linked ?? (storedKey === '' ? undefined : findCase(cases, storedKey)) ?? cases[0]);
  const select = (key: string): void => clusterPreferences.set('selectedProducer', key);

  // The selection is stored at once, so that it stays when the list is sorted again.
  $effect(() => {
    const key = selected?.producer.key;
    if (key !== undefined && key !== storedKey) untrack(() => select(key));
  });

  function choose(key: string): void {
    select(key);
    router.setQuery({ producer: null, topic: null, failure: null, losses: null });
  }
</script>

<ObservedProducers {cases} {selected} {isOutdated} onselect={({ producer }) => choose(producer.key)} />
{#if isLinked && linked === undefined}
  <p role="status">The linked producer has not been observed recently, so another one is shown.</p>
{/if}
{#if hasLaterLoss}
  <p role="status">
    This producer has lost records again since the failure that you came from. Its latest loss is shown.
  </p>
{/if}
{#if drillLossCount > 1}
  <p role="status">
    The drill adds up the losses of {drillLossCount} failures. This page shows only the latest loss in this topic.
  </p>
{/if}
{#if selected}
  {#key `${selected.producer.topic} ${nameWriter(selected.producer)}`}
    <FixPath shown={selected} {isMeasuring} {onchange} />
  {/key}
{/if}
