<!-- A short label with an optional status color. The color must never be the only indicator of a status. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = {
    children: Snippet;
    tone?: 'plain' | 'accent' | 'ok' | 'degraded' | 'lost' | 'frozen';
    tip?: string | undefined;
  };
  const { children, tone = 'plain', tip }: Props = $props();
</script>

<span class="badge {tone}" data-tip={tip}>{@render children()}</span>

<style>
  .badge {
    display: inline-flex;
    align-items: center;
    gap: 4px;
    height: 18px;
    padding: 0 6px;
    border-radius: 999px;
    background: var(--surface-3);
    font-size: var(--size-caption);
    line-height: 14px;
    font-weight: 500;
    color: var(--text-2);
    white-space: nowrap;
    flex: none;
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
  .frozen {
    background: var(--frozen-soft);
    color: var(--frozen-text);
  }
</style>
