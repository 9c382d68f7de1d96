<!-- The offsets of one partition around its skipped or repeated records, and below them the output of a copier. -->
<script lang="ts" module>
  export const closeUpPitch = 18;
  /** The width of everything in a card except its cells. */
  export const closeUpMargin = 270;
</script>

<script lang="ts">
  import { plural } from '../../../text/format.ts';
  import CellStrip from './CellStrip.svelte';
  import type { CloseUp } from './close-up.ts';
  import type { ConsumerPicture } from './consumer-picture.ts';

  const { picture, closeUp }: { picture: ConsumerPicture; closeUp: CloseUp } = $props();
  const { figure, caveat, input, inputMark, output, fault, committedAt } = $derived(closeUp);

  const modes = {
    'at-most-once': { title: 'At most once', order: 'commits, then writes' },
    'at-least-once': { title: 'At least once', order: 'writes, then commits' },
    'exactly-once': { title: 'Exactly once', order: 'both in one transaction' },
  };
  const mode = $derived(picture.mode && modes[picture.mode]);
  const failed = $derived(picture.members.find(({ status }) => status.tone === 'lost' || status.tone === 'frozen'));
  const x = (cell: number): number => cell * closeUpPitch;
</script>

<!-- The spacer shrinks if the label would otherwise pass the end of the row. -->
{#snippet label(mark: CloseUp['inputMark'])}
  <p class="label">
    {#if mark}
      <span style:width="{x(mark.from)}px"></span
      ><span class="text" data-tone={mark.tone}>
        {mark.text}
      </span>
    {/if}
  </p>
{/snippet}

<div class="card">
  <div class="about">
    {#if mode}
      <span class="truncate"><b>{mode.title}</b> · {picture.name}</span>
      {#if failed}
        <span class="truncate" data-tone={failed.status.tone}>
          {failed.name}
          {failed.status.text}
        </span>
      {:else}
        <span>{mode.order}</span>
      {/if}
    {/if}
    <strong data-tone={figure.tone}>{figure.text}</strong>
    {#if caveat}<span>{caveat}</span>{/if}
  </div>
  <div class="strips">
    <div class="label above">
      {#if fault}<span class="fault" data-tone="lost" style:left="{x(fault.at) - 5}px">✕ {fault.kind}</span>{/if}
      {#if output && inputMark}
        <span
          class="outcome"
          data-tone={inputMark.tone}
          style:width="{x(Math.min(inputMark.to, fault?.at ?? Infinity)) - (fault ? 12 : 0)}px"
        >
          {inputMark.text}
        </span>
      {/if}
      <span class="scale">1 cell = {plural(closeUp.cellSize, 'record')}</span>
    </div>
    <span class="name">{output ? 'input ' : ''}P{closeUp.partition}</span>
    <div class="input">
      <CellStrip cells={input} height={20} pitch={closeUpPitch} />
      {#if committedAt !== null}<i data-tip="Committed offset" style:left="{x(committedAt) - 1}px"></i>{/if}
    </div>
    {#if output}
      <svg class="link" width="1" height="12" aria-hidden="true">
        {#if inputMark && output.mark}
          {const { from, to, tone } = $derived(output.mark)}
          <path
            data-tone={tone}
            d="M{x(inputMark.from)} 1L{x(from)} 11{from === to ? 'v24v-24' : ''}H{x(to)}L{x(inputMark.to)} 1"
          />
        {/if}
      </svg>
      <span class="name">its copies</span>
      <CellStrip cells={output.cells} height={20} pitch={closeUpPitch} />
    {/if}
    {@render label(output ? output.mark : inputMark)}
  </div>
</div>

<style>
  .card {
    isolation: isolate;
    display: grid;
    grid-template-columns: 176px minmax(0, 1fr);
    align-items: center;
    flex: 1;
    padding: 2px 12px;
    border: 1px solid var(--line);
    border-radius: 8px;
    color: var(--text-2);
  }
  .about {
    display: flex;
    flex-direction: column;
  }
  b {
    font-size: var(--size-body);
    font-weight: 600;
    color: var(--text-1);
  }
  strong {
    font-size: var(--size-headline);
    line-height: 26px;
    font-weight: 600;
  }
  [data-tone] {
    color: var(--ink);
  }
  .strips {
    display: grid;
    grid-template-columns: 68px minmax(0, 1fr);
    line-height: 20px;
    white-space: nowrap;
  }
  .name {
    grid-column: 1;
    padding-right: 8px;
    text-align: right;
  }
  .label,
  .link {
    grid-column: 2;
  }
  .label,
  .input {
    position: relative;
    display: flex;
    height: 20px;
  }
  .text {
    flex: none;
  }
  .fault,
  .outcome {
    position: absolute;
    background: var(--surface-1);
  }
  .outcome {
    display: flex;
    justify-content: flex-end;
  }
  .scale {
    margin-left: auto;
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  i {
    position: absolute;
    inset-block: -3px;
    border-left: 2px solid var(--text-1);
  }
  .link {
    z-index: 1;
    overflow: visible;
  }
  path {
    fill: var(--soft);
    stroke: var(--tone);
    stroke-width: 1.5;
    stroke-linejoin: round;
  }
</style>
