<!-- The parts of a fix. Each row has the place, the change, its cost and the way to make it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import CopyButton from '../../ui/CopyButton.svelte';
  import type { SearchResult } from './search-result.ts';

  type Props = {
    changes: SearchResult['changes'];
    isOutdated: boolean;
    onshowcode: (() => void) | undefined;
    /** Applies all changes of topics together. */
    apply: Snippet<[isPrimary: boolean]> | undefined;
  };
  const { changes, isOutdated, onshowcode, apply }: Props = $props();

  const lastOfTopics = $derived(changes.findLast(({ scope }) => scope === 'topic'));
  const changesClient = $derived(changes.some(({ scope }) => scope === 'client'));
  const lead = $derived.by(() => {
    if (changes.length === 1) return 'The fix is one change.';
    return `The fix needs ${changes.length === 2 ? 'both' : `all ${changes.length}`} parts.`;
  });

  function namePlace({ scope, topic, producer }: Props['changes'][number]): string {
    if (scope === 'client') return `In ${producer ?? 'the client'}`;
    return scope === 'topic' ? `On ${topic ?? 'the topic'}` : 'In the cluster';
  }
</script>

<div role="group" aria-label="Fix">
  <p>{lead} {isOutdated ? '' : 'It has not been applied yet.'}</p>
  <ul>
    {#each changes as change, index (index)}
      <li>
        <b>{namePlace(change)}</b>
        <span class={['change', { mono: change.settings, wide: !change.cost }]}>
          {change.settings ?? change.sentence}
        </span>
        {#if change.cost}<span class="cost">{change.cost}</span>{/if}
        {#if change.snippet}
          <CopyButton text={change.snippet} label="Copy the settings" />
          {#if onshowcode}<Button look="primary" onclick={onshowcode}>Show the code</Button>{/if}
        {/if}
        {#if change === lastOfTopics}{@render apply?.(!changesClient)}{/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  p {
    padding: 4px 0;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  li {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    padding: 7px 0;
    border-top: 1px solid var(--line);
  }
  li:last-child {
    padding-bottom: 0;
  }
  b {
    flex: 0 0 156px;
    font-weight: 600;
  }
  .change {
    flex: 0 0 max(250px, 32%);
    white-space: pre-line;
  }
  .mono {
    font-size: var(--size-table);
  }
  .wide,
  .cost {
    flex: 1 1 150px;
  }
  .cost {
    color: var(--text-2);
  }
</style>
