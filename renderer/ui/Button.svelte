<!-- The standard text button. Use `primary` at most once per region. A double click acts once. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import { actOnce } from './act-once.ts';

  type Props = {
    children: Snippet;
    look?: 'plain' | 'primary' | 'quiet' | 'link' | 'danger';
    size?: 'normal' | 'small';
    tip?: string | undefined;
    /** Acts on every click of a rapid series, as a button that steps or zooms should. */
    repeats?: boolean;
  } & HTMLButtonAttributes;
  const { children, look = 'plain', size = 'normal', tip, repeats = false, onclick, ...rest }: Props = $props();
  const clickOnce = actOnce(() => onclick);
</script>

<button type="button" {...rest} class="button {look} {size}" data-tip={tip} onclick={repeats ? onclick : clickOnce}>
  {@render children()}
</button>

<style>
  .button {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 6px;
    height: 28px;
    padding: 0 10px;
    border-radius: var(--radius-control);
    /* The border becomes visible with forced colors, which remove the fill. */
    border: 1px solid transparent;
    background: var(--fill);
    color: var(--text-1);
    font-weight: 550;
    white-space: nowrap;
    transition: background 120ms var(--ease);
  }
  .button.small {
    height: 24px;
    padding: 0 8px;
    font-size: var(--size-table);
  }
  .button:hover:not(:disabled) {
    background: var(--fill-hover);
  }
  .primary {
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 600;
  }
  .primary:hover:not(:disabled) {
    background: color-mix(in srgb, var(--accent) 86%, var(--text-1));
  }
  .quiet {
    background: transparent;
    color: var(--text-2);
  }
  .link {
    background: transparent;
    color: var(--accent-text);
  }
  .danger {
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  .danger:hover:not(:disabled) {
    border-color: var(--lost);
    background: var(--lost-soft);
  }
  .button:disabled {
    color: var(--text-3);
    background: color-mix(in srgb, var(--fill) 55%, transparent);
  }
  .button:is(.quiet, .link):disabled {
    background: transparent;
  }
</style>
