<!-- Leads from the observed producers to a preset, its code and a comparison. The choices are stored with the cluster. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import * as v from 'valibot';
  import type { ObservedProducer } from '../../../main/contract/observed-producers.ts';
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { getPage } from '../../state/context.ts';
  import type { PolledRequestState } from '../../state/polled.svelte.ts';
  import type { MenuItem } from '../../ui/Menu.svelte';
  import { formatAcks, formatClientId } from '../producers/producer-writes.ts';
  import AllPresets from './AllPresets.svelte';
  import { toObservedSide, type Sides } from './compared-sides.ts';
  import ObservedProducers from './ObservedProducers.svelte';
  import PresetCards from './PresetCards.svelte';
  import PresetCode from './PresetCode.svelte';
  import PresetComparison from './PresetComparison.svelte';
  import type { SpeedMeasurement } from './speed-measurement.svelte.ts';

  type Props = {
    presets: readonly ProducerPresetView[];
    /** Null if the brokers do not report their producers. */
    observed: PolledRequestState<readonly ObservedProducer[]> | null;
    speed: SpeedMeasurement;
    ondeleted: () => void;
  };
  const { presets, observed, speed, ondeleted }: Props = $props();
  const { clusterPreferences, router } = getPage();

  const menuProducersMax = 10;
  const choiceSchema = v.object({
    preset: v.optional(v.string()),
    /** The preset in the second column. Without one, that column shows the producer. */
    beside: v.optional(v.string()),
    producer: v.optional(v.object({ key: v.string(), clientId: v.string(), topic: v.string() })),
  });
  type Choice = v.InferOutput<typeof choiceSchema>;
  const choice = $derived(clusterPreferences.get<Choice>('presetComparison', choiceSchema, {}));
  const choose = (change: Choice): void =>
    clusterPreferences.update<Choice>('presetComparison', choiceSchema, {}, (old) => ({ ...old, ...change }));

  const findPreset = (name: string | undefined) => presets.find((each) => each.name === name);
  const producers = $derived(observed?.value ?? []);
  // A producer that restarts with other settings gets another key.
  const producer = $derived(
    producers.find(({ key }) => key === choice.producer?.key) ??
      producers.find(
        ({ clientId, topic }) => clientId === choice.producer?.clientId && topic === choice.producer.topic,
      ) ??
      producers[0],
  );
  const selected = $derived(findPreset(router.query('preset')) ?? findPreset(choice.preset) ?? presets[0]);
  const other = $derived.by(() => {
    const beside = findPreset(choice.beside);
    if (beside && beside !== selected) return beside;
    return producer ? toObservedSide(producer) : presets.find(({ isSafe }) => isSafe !== selected?.isSafe);
  });
  const isLoaded = $derived(
    clusterPreferences.isLoaded && (observed === null || observed.value !== null || observed.refusal !== null),
  );
  const sides = $derived<Sides | null>(isLoaded && selected && other ? [selected, other] : null);

  function selectPreset(preset: string): void {
    choose({ preset });
    router.setQuery({ preset });
  }

  function compareWith({ key, clientId, topic }: ObservedProducer): void {
    choose({ producer: { key, clientId, topic }, beside: undefined });
    router.setQuery({ producer: null });
  }

  function showFix(chosen: ObservedProducer): void {
    compareWith(chosen);
    if (!selected?.isSafe) selectPreset('durable');
  }

  // A link names a producer by its key or its client id. That becomes the stored choice once the producer is listed.
  $effect(() => {
    const linked = router.query('producer');
    const found = producers.find(({ key, clientId }) => key === linked || clientId === linked);
    if (linked !== '' && found) untrack(() => compareWith(found));
  });

  const alternatives = $derived<MenuItem[]>([
    ...producers.slice(0, menuProducersMax).map((each): MenuItem => ({
      kind: 'action',
      label: formatClientId(each.clientId),
      hint: `${each.topic}, acks=${formatAcks(each.acks)}`,
      run: () => compareWith(each),
    })),
    ...(producers.length > 0 ? [{ kind: 'separator' } as const] : []),
    ...presets
      .filter((each) => each !== selected)
      .map(({ name, title }): MenuItem => ({ kind: 'action', label: title, run: () => choose({ beside: name }) })),
  ]);
</script>

<div class="presets">
  <ObservedProducers {observed} selected={producer} onselect={showFix} />
  {#if selected}<PresetCards {presets} {selected} onselect={selectPreset} />{/if}
  {#if sides}
    <div class="panels">
      <PresetCode {sides} {producer} {ondeleted} />
      <PresetComparison {sides} {alternatives} {presets} {speed} />
    </div>
    <AllPresets {presets} {speed} />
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
  .panels {
    display: grid;
    flex-grow: 1;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 430px), 1fr));
    gap: var(--panel-gap);
  }
</style>
