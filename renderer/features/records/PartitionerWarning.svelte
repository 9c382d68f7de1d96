<!--
  Selects the partitioner that a topic's keys prove. If they prove none, it warns when they, or the keys of the source of
  a copy, contradict the partitioner, and offers the matching one.
-->
<script lang="ts">
  import type { EngineTransport, OutputOf } from '../../../main/contract/contract.ts';
  import { capitalize } from '../../../main/core/text/format.ts';
  import {
    describeDetectedPartitioner,
    findPartitionerConflict,
    type KeyPlacement,
    type Partitioner,
    partitionerLabels,
  } from '../../../main/serde/records/key-placement.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import FormWarning from '../../ui/FormWarning.svelte';

  type Props = {
    topic: string;
    partitioner: Partitioner;
    /** True while the keys are sampled. `partitioner` is only Java's default until then. */
    isChecking?: boolean;
    source?: KeyPlacement | null;
    /** The connection to the topic's cluster, if that is not the displayed cluster. */
    other?: Pick<EngineTransport, 'request'> | null;
  };
  let {
    topic,
    partitioner = $bindable(),
    isChecking = $bindable(false),
    source = null,
    other = null,
  }: Props = $props();
  const { cluster } = getPage();
  const placement = new RequestState<OutputOf<'messages.keyPlacement'>>();
  const name = $derived(topic);
  $effect(() => {
    void placement.load((other ?? cluster.bridge).request('messages.keyPlacement', { topic: name }), { forget: true });
  });
  const detected = $derived(placement.value?.detected);
  $effect(() => {
    if (!placement.loading) partitioner = detected ?? 'murmur2';
  });
  $effect(() => {
    isChecking = placement.loading;
    return () => (isChecking = false);
  });
  const conflict = $derived(placement.value && findPartitionerConflict(partitioner, placement.value, source));
</script>

{#snippet choice(offered: Partitioner)}
  <Button size="small" onclick={() => (partitioner = offered)}>Use {offered}</Button>
{/snippet}

{#if conflict}
  <FormWarning>{conflict.text}. {#if conflict.matching !== null}{@render choice(conflict.matching)}{/if}</FormWarning>
{:else if partitioner !== 'murmur2' && partitioner === detected}
  <p class="note wide">{capitalize(describeDetectedPartitioner(topic, partitioner))}. {@render choice('murmur2')}</p>
{:else if partitioner !== 'murmur2'}
  <p class="note wide">Keys are hashed with {partitionerLabels[partitioner]}. {@render choice('murmur2')}</p>
{:else if placement.refusal}
  <p class="note wide">The partitioner could not be compared with the stored keys: {placement.refusal.message}</p>
{/if}
