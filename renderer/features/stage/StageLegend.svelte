<!-- The legend for the cells that have no label of their own, and a switch between the diagram and its text version. -->
<script lang="ts">
  import Crown from '@lucide/svelte/icons/crown';
  import { plural } from '../../text/format.ts';

  type Props = { isExternal: boolean; recordsPerCell: number | null; isText: boolean };
  let { isExternal, recordsPerCell, isText = $bindable() }: Props = $props();
</script>

<div class="legend">
  <span><i class="committed"></i><i class="committed follower"></i>committed</span>
  <span><Crown size={12} />active controller</span>
  {#if recordsPerCell !== null}<span class="scale">1 cell ≈ {plural(recordsPerCell, 'record')}</span>{/if}
  {#if isExternal}<p class="scale truncate">Producers’ names, sessions and votes are not visible from outside.</p>{/if}
  <button type="button" aria-pressed={isText} onclick={() => (isText = !isText)}>Show as text</button>
</div>

<style>
  .legend {
    display: flex;
    flex: none;
    align-items: center;
    gap: 0 12px;
    min-height: 26px;
    padding: 0 8px 0 16px;
    font-size: var(--size-caption);
    line-height: 14px;
    color: var(--text-2);
  }
  span {
    display: flex;
    align-items: center;
    gap: 5px;
    white-space: nowrap;
  }
  i {
    width: 8px;
    height: 12px;
  }
  .committed {
    background: var(--accent);
  }
  .follower {
    margin-left: -3px;
    background: var(--ok);
  }
  .scale {
    min-width: 0;
    overflow: hidden;
    color: var(--text-3);
  }
  span.scale {
    flex: none;
  }
  button {
    flex: none;
    height: 24px;
    margin-left: auto;
    padding: 0 8px;
    border-radius: var(--radius-control);
    color: var(--accent-text);
  }
  button:hover,
  button[aria-pressed='true'] {
    background: var(--surface-3);
  }
</style>
