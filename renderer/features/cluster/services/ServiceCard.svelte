<!-- A service, or a client without a known process. The card grows rather than cut off its state. -->
<script lang="ts">
  import { findClientTone, type MapClient } from './map-nodes.ts';
  import WrappedName from './WrappedName.svelte';

  type Props = { client: MapClient; isSelected: boolean; onselect: () => void };
  const { client, isSelected, onselect }: Props = $props();
  const { name, state, detail } = $derived(client);
  /** A second problem takes the place of the last line, unless the state already reports one as serious. */
  const note = $derived(findClientTone(client) === state.tone ? null : client.problem);
</script>

<button type="button" class={findClientTone(client)} aria-pressed={isSelected} onclick={onselect}>
  <span class="name"><WrappedName {name} /></span>
  <span class={['state', state.tone]} data-tip={state.tip}>{state.text}</span>
  {#if note}
    <span class={note.tone}>{note.text}</span>
  {:else if detail}
    <span class="detail truncate" data-no-terms>{detail}</span>
  {/if}
</button>

<style>
  button {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: stretch;
    justify-content: center;
    gap: 4px;
    min-width: 0;
    padding: 8px min(14px, 7%);
    border: 1px solid var(--line-strong);
    border-radius: 10px;
    background: var(--surface-2);
    font-size: var(--size-table);
    line-height: 15px;
    color: var(--text-1);
    text-align: start;
    cursor: pointer;
  }
  button:hover {
    border-color: var(--accent);
  }
  button.degraded {
    border-color: var(--degraded);
    background: var(--degraded-soft);
  }
  button.lost {
    border-color: var(--lost);
    background: var(--lost-soft);
  }
  button[aria-pressed='true'] {
    box-shadow:
      0 0 0 2px var(--surface-1),
      0 0 0 4px var(--accent);
  }
  .name {
    font-size: var(--size-heading);
  }
  .detail {
    color: var(--text-2);
  }
  span.degraded {
    color: var(--degraded-text);
  }
  span.lost {
    color: var(--lost-text);
  }
</style>
