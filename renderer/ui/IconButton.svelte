<!-- An icon-only button. `label` is its accessible name and its default tooltip. A double click acts once. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import { actOnce } from './act-once.ts';

  type Props = {
    children: Snippet;
    label: string;
    tip?: string;
    size?: 24 | 28;
    /** Acts on every click of a rapid series, as a button that steps or zooms should. */
    repeats?: boolean;
  } & HTMLButtonAttributes;
  const { children, label, tip, size = 24, repeats = false, onclick, ...rest }: Props = $props();
  const clickOnce = actOnce(() => onclick);
</script>

<button
  type="button"
  {...rest}
  class={['icon-button', { large: size === 28 }]}
  aria-label={label}
  data-tip={tip ?? label}
  onclick={repeats ? onclick : clickOnce}
>
  {@render children()}
</button>

<style>
  .icon-button {
    display: inline-grid;
    place-items: center;
    width: 24px;
    height: 24px;
    flex: none;
    border-radius: var(--radius-control);
    color: var(--text-2);
    transition: background 120ms var(--ease);
  }
  .large {
    width: 28px;
    height: 28px;
  }
  .icon-button:hover,
  .icon-button[data-state='open'] {
    background: var(--fill);
    color: var(--text-1);
  }
</style>
