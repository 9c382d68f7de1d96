<!-- A short label that replaces a caveat. With a `tip`, it explains itself on hover and focus, and to screen readers. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = { children: Snippet; tip?: string | undefined; tone?: 'plain' | 'accent' | 'ok' | 'degraded' | 'lost' };
  const { children, tip, tone = 'plain' }: Props = $props();
  const explanation = $derived(tip ? { role: 'note', tabindex: 0, 'aria-description': tip, 'data-tip': tip } : {});
</script>

<span class="chip {tone}" {...explanation}>{@render children()}</span>

<style>
  .chip {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 5px;
    height: 22px;
    padding: 0 9px;
    border-radius: 999px;
    background: var(--fill);
    font-size: var(--size-table);
    line-height: 16px;
    font-weight: 400;
    color: var(--text-2);
    white-space: nowrap;
    outline-offset: -2px;
  }
  [data-tip] {
    cursor: help;
  }
  .accent {
    background: var(--accent-soft);
    color: var(--accent-text);
  }
  .ok {
    background: var(--ok-soft);
    color: var(--ok-text);
  }
  .degraded {
    background: var(--degraded-soft);
    color: var(--degraded-text);
  }
  .lost {
    background: var(--lost-soft);
    color: var(--lost-text);
  }
</style>
