<!-- Placeholder for an empty region that explains why it is empty and what to do. Use at most one primary action. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = {
    title: string;
    /** Uses a compact layout, for regions that may be only a few lines high. */
    low?: boolean;
    children?: Snippet;
    actions?: Snippet;
  };
  const { title, low = false, children, actions }: Props = $props();
</script>

<div class="region">
  <div class={['empty', { low }]}>
    <h2>{title}</h2>
    {#if children}<div class="text">{@render children()}</div>{/if}
    {#if actions}<div class="actions">{@render actions()}</div>{/if}
  </div>
</div>

<style>
  .region {
    flex: 1;
    background: var(--surface-1);
  }
  .empty {
    display: grid;
    justify-items: center;
    gap: 8px;
    max-width: 460px;
    margin: 64px auto;
    padding: 0 24px;
    text-align: center;
    text-wrap: balance;
    color: var(--text-2);
  }
  .low {
    gap: 2px;
    margin-block: 8px;
  }
  h2 {
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
    color: var(--text-1);
  }
  .actions {
    display: flex;
    gap: 8px;
    margin-top: 8px;
  }
</style>
