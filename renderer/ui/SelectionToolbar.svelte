<!-- The actions on the selected rows of a table. It appears once a row is selected. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { plural } from '../text/format.ts';
  import Button from './Button.svelte';
  import Toolbar from './Toolbar.svelte';

  type Props = { count: number; noun: string; onall: () => void; onnone: () => void; children: Snippet };
  const { count, noun, onall, onnone, children }: Props = $props();
</script>

{#if count > 0}
  <Toolbar label="Selected {noun}s">
    <span class="selected" role="status">{plural(count, noun)} selected</span>
    {@render children()}
    <Button size="small" onclick={onall}>Select all shown</Button>
    <Button size="small" look="quiet" onclick={onnone}>Select none</Button>
  </Toolbar>
{/if}

<style>
  .selected {
    padding: 0 8px;
    font-size: var(--size-table);
    font-weight: 550;
  }
</style>
