<!-- The presets for a new producer, with the code and the comparison of the selected one. The choices are stored with the cluster. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import * as v from 'valibot';
  import { isKeyOfClient, type ObservedProducer } from '../../../main/contract/observed-producers.ts';
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { getPage } from '../../state/context.ts';
  import type { MenuItem } from '../../ui/Menu.svelte';
  import { formatAcks, formatWriter } from '../topics/active-producers/producer-totals.ts';
  import AllPresets from './AllPresets.svelte';
  import { toObservedSide, type Sides } from './compared-sides.ts';
  import PresetBatches from './PresetBatches.svelte';
  import PresetCards from './PresetCards.svelte';
  import PresetCode from './PresetCode.svelte';
  import PresetComparison from './PresetComparison.svelte';
  import type { SpeedMeasurement } from './speed-measurement.svelte.ts';

  type Props = {
    presets: readonly ProducerPresetView[];
    producers: readonly ObservedProducer[];
    speed: SpeedMeasurement;
    onchanged: () => void;
  };
  const { presets, producers, speed, onchanged }: Props = $props();
  const { clusterPreferences, router } = getPage();

  const menuProducersMax = 10;
  const choiceSchema = v.object({
    preset: v.optional(v.string()),
    /** The preset in the second column. Without one, that column shows the producer. */
    beside: v.optional(v.string()),
  });
  type Choice = v.InferOutput<typeof choiceSchema>;
  const choice = $derived(clusterPreferences.get<Choice>('presetComparison', choiceSchema, {}));
  const choose = (change: Choice): void =>
    clusterPreferences.update<Choice>('presetComparison', choiceSchema, {}, (old) => ({ ...old, ...change }));

  const findPreset = (name: string | undefined) => presets.find((each) => each.name === name);
  const producerKey = $derived(clusterPreferences.get('selectedProducer', v.string(), ''));
  // A producer that restarts with other settings gets another key.
  const producer = $derived(
    producers.find(({ key }) => key === producerKey) ??
      producers.find((each) => isKeyOfClient(producerKey, each)) ??
      producers[0],
  );
  const selected = $derived(findPreset(router.query('preset')) ?? findPreset(choice.preset) ?? presets[0]);
  const other = $derived.by(() => {
    const beside = findPreset(choice.beside);
    if (beside && beside !== selected) return beside;
    return producer ? toObservedSide(producer) : presets.find(({ isSafe }) => isSafe !== selected?.isSafe);
  });
  const sides = $derived<Sides | null>(selected && other ? [selected, other] : null);

  // A preset in the address becomes the stored choice.
  $effect(() => {
    const preset = findPreset(router.query('preset'))?.name;
    if (preset !== undefined) untrack(() => choose({ preset }));
  });

  function compareWith({ key }: ObservedProducer): void {
    clusterPreferences.set('selectedProducer', key);
    choose({ beside: undefined });
  }

  const alternatives = $derived<MenuItem[]>([
    ...producers.slice(0, menuProducersMax).map((each): MenuItem => ({
      kind: 'action',
      label: formatWriter(each),
      hint: `${each.topic}, acks=${formatAcks(each.acks)}`,
      run: () => compareWith(each),
    })),
    ...(producers.length > 0 ? [{ kind: 'separator' } as const] : []),
    ...presets
      .filter((each) => each !== selected)
      .map(({ name, title }): MenuItem => ({ kind: 'action', label: title, run: () => choose({ beside: name }) })),
  ]);
</script>

{#if selected}<PresetCards {presets} {selected} onselect={(preset) => router.setQuery({ preset })} />{/if}
{#if sides}
  <div class="panels">
    <PresetCode {sides} {producer} {onchanged} />
    <PresetComparison {sides} {alternatives} {presets} {speed} />
  </div>
  <PresetBatches {sides} isHeld={speed.isRunning} />
  <AllPresets {presets} {speed} />
{/if}

<style>
  .panels {
    display: grid;
    flex-grow: 1;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 430px), 1fr));
    gap: var(--panel-gap);
  }
</style>
