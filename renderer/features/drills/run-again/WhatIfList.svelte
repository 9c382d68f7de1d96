<!-- The what-ifs of a result: two changes that suit it, and a dialog for any other setting. -->
<script lang="ts" module>
  export type WhatIfOffer = {
    /** The changes that suit the original run, and the one of them that is shown. */
    readonly suggestions: readonly SuggestedChange[];
    readonly chosen?: SuggestedChange | undefined;
    /** The engines on which a change can run. The suggestions use the first. */
    readonly engines: readonly ChangeEngine[];
    readonly isBusy: boolean;
    readonly presets: readonly PresetChoice[];
    /** The error with which the presets failed to load. */
    readonly refusal?: ErrorResponse | null;
    onsuggestion(suggestion: SuggestedChange): void;
    onchange(change: WhatIfChange, engine: ChangeEngine): Promise<void> | void;
  };
</script>

<script lang="ts">
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import type { WhatIfChange, PresetChoice, SuggestedChange } from '../../../../main/drills/common/what-if/what-ifs.ts';
  import { listDrillSettings } from '../../../../main/drills/common/what-if/drill-variants.ts';
  import ChangeSetting, { type ChangeEngine } from './ChangeSetting.svelte';

  const { source, offer }: { source: string; offer: WhatIfOffer } = $props();

  const settings = $derived(listDrillSettings(source).filter(({ kind }) => kind !== 'remedy'));
  let isChanging = $state(false);
</script>

<section aria-label="What if">
  <h2>What if… <small>{offer.engines[0] === 'simulation' ? 'simulated' : 'on real brokers'}</small></h2>
  {#each offer.suggestions as suggestion (suggestion.label)}
    <button
      type="button"
      aria-pressed={suggestion === offer.chosen}
      aria-disabled={offer.isBusy}
      onclick={() => offer.isBusy || offer.onsuggestion(suggestion)}
    >
      {suggestion.label}
    </button>
  {/each}
  {#if settings.length > 0}
    <button type="button" onclick={() => (isChanging = true)}>something else changed…</button>
  {/if}
</section>
{#if isChanging}<ChangeSetting {...offer} {settings} onclose={() => (isChanging = false)} />{/if}

<style>
  section {
    display: grid;
    flex: none;
    gap: 6px;
    padding: 8px 16px 12px;
  }
  @media (min-height: 800px) {
    section {
      position: sticky;
      bottom: 0;
      background: var(--surface-1);
    }
  }
  h2 {
    margin-bottom: 2px;
    font-size: var(--size-heading);
    font-weight: 600;
  }
  small {
    font-size: var(--size-table);
    font-weight: 400;
    color: var(--text-3);
  }
  button {
    padding: 6px 12px;
    border-radius: var(--radius-control);
    color: var(--text-2);
    font-weight: 550;
    text-align: left;
    overflow-wrap: anywhere;
  }
  [aria-pressed] {
    background: var(--fill);
    color: var(--text-1);
  }
  button:hover {
    background: var(--fill-hover);
  }
  button[aria-pressed='true'] {
    background: var(--accent-soft);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  [aria-disabled='true'] {
    color: var(--text-2);
    cursor: progress;
  }
</style>
