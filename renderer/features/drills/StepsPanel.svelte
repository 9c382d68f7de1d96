<!-- The heading and the scrolling area of the steps beside a drill's stage. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { actions, children }: { actions?: Snippet | undefined; children: Snippet } = $props();
</script>

<header>
  <h2>Steps</h2>
  {@render actions?.()}
</header>
<!-- A scrollable region must be focusable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div role="group" aria-label="Course of the drill" tabindex="0">{@render children()}</div>

<style>
  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    height: 44px;
    padding: 4px 12px 0 16px;
  }
  h2 {
    flex: 1;
    font-size: var(--size-heading);
    font-weight: 600;
  }
  div {
    position: relative;
    flex: 1 1 auto;
    min-height: 72px;
    padding: 0 8px 8px;
    overflow: auto;
    outline-offset: -2px;
  }
  /* In a short window, the what-ifs follow the steps directly, because the panel's end is out of view. */
  @media (max-height: 799px) {
    div {
      flex-grow: 0;
    }
  }
</style>
