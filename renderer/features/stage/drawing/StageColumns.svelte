<!-- The headings above the brokers: the topics with their partitions, and the partition whose log is drawn. -->
<script lang="ts">
  import { formatCount, plural } from '../../../text/format.ts';
  import { shortenName } from '../../../text/long-names.ts';
  import { foldWidth, letterWidth } from './column-layout.ts';
  import { describeColumn } from '../model/replica-marks.ts';
  import type { BrokerInterior } from './stage-layout.ts';
  import type { StageState, StageTarget } from '../model/stage-state.ts';
  import StageFocus from '../StageFocus.svelte';

  type Props = {
    stage: StageState;
    interior: BrokerInterior;
    /** The left edge and the width of the brokers' cards. */
    left: number;
    width: number;
    onchoose: (target: StageTarget) => void;
  };
  const { stage, interior, left, width, onchoose }: Props = $props();
  const uid = $props.id();

  const { marks, marksLeft, logLeft } = $derived(interior);
  const neighbors = $derived(marks.sections.flatMap(({ topics }) => (topics.length === 1 ? topics : [])));
  const isPaged = $derived(marks.sections.some(({ columns, folded }) => columns.length > 0 && folded.length > 0));
  const lacksController = $derived(stage.controllerId === null && !stage.isExternal && stage.controllers.length === 0);
</script>

{#snippet name(topic: string, nameWidth: number)}
  {const label = $derived(shortenName(topic, neighbors, Math.floor(nameWidth / letterWidth)))}
  <b class="truncate keep-end" data-tip={label === topic ? undefined : topic}><bdi dir="ltr">{label}</bdi></b>
{/snippet}

<div class="headings" style:left="{left}px" style:width="{width}px">
  {#each marks.sections as { topics, x, width: sectionWidth, pitch, columns, folded }, index (index)}
    {const topic = $derived(topics[0] ?? '')}
    <div class="section" style:left="{marksLeft + x}px" style:width="{sectionWidth}px">
      {#if topics.length > 1}
        <span aria-hidden="true">{formatCount(topics.length)} more ▾</span>
        <small class="truncate" aria-hidden="true">topics</small>
        <div class="cover">
          {#key stage.topic}
            <StageFocus {topics} topic="" onchange={(name) => onchoose({ topic: name, partition: null })} />
          {/key}
        </div>
      {:else if columns.length === 0}
        <button type="button" data-tip={topic} onclick={() => onchoose({ topic, partition: null })}>
          {@render name(topic, sectionWidth)}
          <small class="truncate">{plural(folded.length, 'partition')}</small>
        </button>
      {:else}
        {@render name(topic, sectionWidth)}
        <div class="numbers">
          <div role="radiogroup" aria-label="Partitions of {topic}">
            {#each columns as column (column.partition)}
              {const isFramed = $derived(topic === stage.topic && column.partition === stage.focus?.partition)}
              <label class={{ framed: isFramed }} style:width="{pitch}px">
                <input
                  type="radio"
                  name={uid}
                  aria-label={describeColumn(column)}
                  checked={isFramed}
                  onclick={() => onchoose({ topic, partition: column.partition })}
                />{column.partition}
              </label>
            {/each}
          </div>
          {#if folded.length > 0}
            {const next = $derived(((columns.at(-1)?.partition ?? 0) + 1) % stage.partitionCount)}
            <button
              type="button"
              style:width="{foldWidth}px"
              data-tip="Show the next partitions"
              onclick={() => onchoose({ topic, partition: next })}
            >
              <small>{formatCount(folded.length)} more ▸</small>
            </button>
          {/if}
        </div>
      {/if}
    </div>
  {/each}
  {#if stage.focus && interior.hasLog}
    <div class="section" style:left="{logLeft}px" style:right="0">
      <div class="log">
        <b class="truncate keep-end"><bdi>{stage.topic}-{isPaged ? '' : stage.focus.partition}</bdi></b>
        {#if isPaged}
          <input
            type="number"
            aria-label="Partition on the stage"
            min="0"
            max={stage.partitionCount - 1}
            value={stage.focus.partition}
            onchange={({ currentTarget: input }) =>
              input.value !== '' &&
              input.reportValidity() &&
              onchoose({ topic: stage.topic, partition: input.valueAsNumber })
            }
          />
        {/if}
      </div>
      {#if !lacksController}<small class="truncate">its newest records</small>{/if}
    </div>
  {/if}
  {#if lacksController}<span class="no-controller" style:left="{logLeft}px">No active controller</span>{/if}
</div>

<style>
  .headings,
  .section,
  .no-controller {
    position: absolute;
  }
  .headings {
    top: 4px;
    font-size: var(--size-table);
    line-height: 18px;
    white-space: nowrap;
  }
  .section,
  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    text-align: left;
  }
  b {
    justify-self: start;
    max-width: 100%;
    font-weight: 600;
    font-variant-numeric: normal;
  }
  span,
  small,
  label {
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .numbers,
  [role='radiogroup'],
  .log {
    display: flex;
  }
  .numbers {
    justify-content: space-between;
  }
  label {
    position: relative;
    text-align: center;
  }
  .framed {
    font-weight: 650;
    color: var(--text-1);
  }
  [type='radio'],
  .cover,
  .cover :global(select) {
    position: absolute;
    inset: 0;
    width: 100%;
    min-width: 0;
    height: 100%;
    margin: 0;
    border-radius: 4px;
    appearance: none;
    cursor: pointer;
  }
  .cover :global(select) {
    opacity: 0;
  }
  .cover:has(:global(:focus-visible)) {
    outline: 2px solid var(--accent);
  }
  button {
    border-radius: 4px;
    cursor: pointer;
  }
  button:hover,
  label:hover,
  .section:has(.cover:hover) {
    background: var(--surface-3);
  }
  [type='number'] {
    flex: none;
    width: 62px;
    min-height: 0;
    height: 18px;
    padding: 0 0 0 4px;
  }
  .no-controller {
    top: 19px;
    padding: 0 8px;
    border-radius: 999px;
    background: var(--lost-soft);
    color: var(--lost-text);
    font-weight: 650;
    line-height: 16px;
  }
</style>
