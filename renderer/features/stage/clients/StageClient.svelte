<!-- A producer's or a group's card, with its one state. A click frames the client's worst partition. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { fitDetail, splitName } from './name-lines.ts';
  import type { Box } from '../drawing/stage-layout.ts';
  import type { StageCard, StageTarget } from '../model/stage-state.ts';

  type Props = {
    card: StageCard;
    /** The names of all clients in the same column. */
    names: readonly string[];
    box: Box;
    /** Whether the client uses the framed partition's topic. */
    isFramed: boolean;
    /** The address of the client's page, to which its name then leads. */
    href: string | undefined;
    controls: Snippet | undefined;
    onchoose: (target: StageTarget) => void;
  };
  const { card, names, box, isFramed, href, controls, onchoose }: Props = $props();

  const fourLinesHeightMin = 72;
  const isLow = $derived(box.height < fourLinesHeightMin);
  const stateCharacterWidth = 6.1;
  /** In a narrow card, a long state takes the line of the detail. */
  const wrapsState = $derived(controls === undefined && card.state.text.length * stateCharacterWidth > box.width - 18);
  const { title: name, detail, state, target } = $derived(card);
  /** The button's accessible name must contain its visible text. The tooltip has the whole detail. */
  const shownDetail = $derived(fitDetail(card, box.width));
  const lines = $derived(splitName(name, box.width, isLow ? 1 : 2, names));
</script>

{#snippet nameLines()}
  {#each lines as line, index (index)}
    <span class="truncate keep-end"><bdi>{line}</bdi></span>
  {/each}
{/snippet}

<div
  class={['client', state.tone, { framed: isFramed, low: isLow }]}
  style:left="{box.x}px"
  style:top="{box.y}px"
  style:width="{box.width}px"
  style:height="{box.height}px"
>
  {#if href}
    <a class="name" {href} aria-label={name} data-tip={lines.length > 1 ? name : undefined}>{@render nameLines()}</a>
  {:else}
    <div class="name">{@render nameLines()}</div>
  {/if}
  <button
    type="button"
    aria-label="Show the partition of {name}: {[shownDetail, state.text].filter(Boolean).join(', ')}"
    data-tip={[card.name !== name && `group ${card.name}`, detail, state.text, state.tip]
      .filter((line, index, all) => line && all.indexOf(line) === index)
      .join('\n')}
    disabled={target === null}
    onclick={() => target && onchoose(target)}
  >
    {#if !(controls && isLow) && !wrapsState}
      <span class="detail truncate keep-end">
        <bdi dir="ltr">{shownDetail}</bdi>
      </span>
    {/if}
    <span class={['state', { wraps: wrapsState }]}>{state.text}</span>
  </button>
  {#if controls}<div class="controls">{@render controls()}</div>{/if}
</div>

<style>
  .client {
    position: absolute;
    display: flex;
    flex-direction: column;
    padding: 5px 8px 5px 10px;
    border-radius: 8px;
    background: var(--surface-1);
    outline: 1px solid var(--line-strong);
    outline-offset: -1px;
    font-size: var(--size-caption);
    line-height: 16px;
    white-space: nowrap;
  }
  .low {
    padding-block: 3px;
  }
  .low .controls {
    margin-block: -3px;
  }
  .framed {
    background: var(--surface-2);
    outline-color: var(--text-3);
  }
  .name {
    z-index: 1;
    display: grid;
    align-self: start;
    max-width: 100%;
    font-size: var(--size-body);
    font-weight: 600;
    font-variant-numeric: normal;
    color: var(--text-1);
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
  button {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: stretch;
    justify-content: space-between;
    text-align: left;
  }
  /* The button covers the card, except for the name and the controls. */
  button:enabled::after {
    content: '';
    position: absolute;
    inset: 0;
    cursor: pointer;
  }
  .client:has(button:enabled:hover) {
    outline-color: var(--accent);
  }
  .detail {
    align-self: start;
    max-width: 100%;
    color: var(--text-2);
  }
  .state {
    overflow: hidden;
    text-overflow: ellipsis;
    font-size: var(--size-table);
    color: var(--text-1);
  }
  .wraps {
    margin-top: auto;
    line-height: 15px;
    white-space: normal;
  }
  .controls {
    z-index: 1;
    margin-top: 2px;
  }
  .degraded {
    background: var(--degraded-soft);
    outline-color: var(--degraded);
  }
  .degraded .state {
    color: var(--degraded-text);
  }
  .lost {
    background: var(--lost-soft);
    outline-color: var(--lost);
  }
  .lost .state {
    font-weight: 650;
    color: var(--lost-text);
  }
</style>
