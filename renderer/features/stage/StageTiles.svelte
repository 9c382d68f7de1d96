<!-- A tile for each partition of the topic, colored by its state. Choosing a tile draws that partition large. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { formatCount, formatRate } from '../../text/format.ts';
  import { isLongName } from '../../text/long-names.ts';
  import type { StagePartition, StageState } from './stage-state.ts';
  import { countByHealth, healthLabels } from './stage-text.ts';

  type Props = {
    stage: StageState;
    onchoose: (partition: number | null) => void;
    /** Renders the summary of the partitions within the screen's own controls, instead of in a row of its own. */
    toolbar?: Snippet<[Snippet]> | undefined;
  };
  const { stage, onchoose, toolbar }: Props = $props();
  const uid = $props.id();

  /** Up to this many tiles show their partition, leader and load as well as their state. */
  const labeledMax = 14;
  /** In a topic with more partitions, healthy partitions are the first to go without a tile. */
  const tilesMax = 1000;
  const followLabel = 'Follow the affected partition';
  const hasTiles = $derived(stage.partitions.length > 1);
  const isLabeled = $derived(stage.partitions.length <= labeledMax);
  const tiles = $derived.by(() => {
    if (stage.partitions.length <= tilesMax) return stage.partitions;
    const rank = (each: StagePartition): number =>
      each === stage.focus ? -1 : Object.keys(healthLabels).indexOf(each.health);
    const worst = stage.partitions.toSorted((one, other) => rank(one) - rank(other)).slice(0, tilesMax);
    return worst.sort((one, other) => one.partition - other.partition);
  });
  // An even load fills half of each bar.
  const fullRate = $derived.by(() => {
    const rates = isLabeled ? tiles.map(({ perSecond }) => perSecond ?? 0) : [];
    return Math.max(1, ...rates, (2 * rates.reduce((sum, rate) => sum + rate, 0)) / tiles.length);
  });
  const describe = ({ partition, health, leader }: StagePartition): string =>
    `${stage.topic}-${partition}: ${healthLabels[health]}, ${leader < 0 ? 'no leader' : `led by broker ${leader}`}`;
</script>

{#snippet summary()}
  {#if hasTiles}<div class={['summary', { inline: toolbar }]}>
      {#if !toolbar}<span class="title">{isLabeled ? 'Partitions and their leaders' : 'Partitions'}</span>{/if}
      <span class="counts">
        {#each countByHealth(stage.partitions) as { health, text } (health)}
          <span class="count"><i class="tile {health}"></i>{text}</span>
        {/each}
        {#if tiles.length < stage.partitions.length}<span>{formatCount(tiles.length)} shown</span>{/if}
      </span>
      {const isBrief = $derived(toolbar !== undefined && isLongName(stage.topic))}
      <label class="follow" data-tip={isBrief ? followLabel : undefined}>
        <input
          type="checkbox"
          aria-label={followLabel}
          checked={!stage.isFocusChosen}
          onchange={(event) => onchoose(event.currentTarget.checked ? null : (stage.focus?.partition ?? null))}
        />{isBrief ? 'Follow' : followLabel}
      </label>
      {#if !isLabeled}
        <input
          type="number"
          aria-label="Partition on the stage"
          min="0"
          max={stage.partitions.length - 1}
          value={stage.focus?.partition}
          onchange={({ currentTarget: input }) =>
            input.value !== '' && input.reportValidity() && onchoose(input.valueAsNumber)}
        />
      {/if}
    </div>{/if}
{/snippet}

{@render toolbar?.(summary)}
{#if hasTiles}<div class="partitions">
    {#if !toolbar}{@render summary()}{/if}
    <div class={['tiles', { labeled: isLabeled, tiny: tiles.length > 150 }]} role="radiogroup" aria-label="Partitions">
      {#each tiles as tile (tile.partition)}
        <label
          class="tile {tile.health}"
          data-tip="{describe(tile)}{isLabeled ? `, ${formatRate(tile.perSecond)} records/s` : ''}"
        >
          <input
            type="radio"
            name={uid}
            aria-label={describe(tile)}
            checked={tile.partition === stage.focus?.partition}
            onclick={() => onchoose(tile.partition)}
          />
          {#if isLabeled}
            <b>P{tile.partition}</b><span>
              {tile.leader < 0 || tile.health === 'offline' ? 'offline' : `broker ${tile.leader}`}
            </span>
            <u style:scale="{(tile.perSecond ?? 0) / fullRate} 1"></u>
          {/if}
        </label>
      {/each}
    </div>
  </div>{/if}

<style>
  .partitions {
    flex: none;
    padding: 0 12px 6px;
  }
  .partitions,
  .summary {
    font-size: var(--size-caption);
    line-height: 16px;
    color: var(--text-2);
  }
  .summary,
  .count,
  .follow {
    display: flex;
    align-items: center;
    gap: 5px;
    min-height: 26px;
    white-space: nowrap;
  }
  .summary {
    flex-wrap: wrap;
    gap: 0 14px;
  }
  .counts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 14px;
  }
  .inline {
    flex: 1000 1 0;
    flex-wrap: nowrap;
    margin-left: 6px;
  }
  /* Counts that do not fit wrap out of view, so that a failure does not move the stage. The worst state is first. */
  .inline .counts {
    flex: 1;
    width: 130px;
    height: 26px;
    overflow: hidden;
  }
  .title {
    font-weight: 500;
    color: var(--text-3);
  }
  .follow {
    margin-left: auto;
  }
  [type='number'] {
    width: 68px;
    height: 24px;
  }
  .tiles {
    --size: 16px;
    display: flex;
    flex-wrap: wrap;
    gap: 3px;
    margin-top: 4px;
  }
  .tiny {
    --size: 8px;
    gap: 2px;
  }
  .labeled {
    gap: 6px;
  }
  .tile {
    --tone: var(--ok);
    position: relative;
    width: var(--size, 9px);
    height: var(--size, 9px);
    border-radius: 2px;
    background: color-mix(in srgb, var(--tone) 45%, var(--surface-1));
  }
  /* The states also differ in shape: plain, half filled, hollow and round. */
  .under-replicated {
    --tone: var(--degraded);
    background: linear-gradient(135deg, var(--tone) 50%, var(--degraded-soft) 50%);
  }
  .below-minimum {
    --tone: var(--lost);
    background: var(--lost-soft);
    box-shadow: inset 0 0 0 2px var(--tone);
  }
  .offline {
    --tone: var(--lost);
    border-radius: 50%;
    background: var(--tone);
  }
  .labeled .tile {
    display: flex;
    justify-content: space-between;
    width: 88px;
    height: 30px;
    padding: 5px 7px;
    border-radius: var(--radius-control);
    background: color-mix(in srgb, var(--tone) 13%, var(--surface-1));
  }
  .labeled .under-replicated {
    background: repeating-linear-gradient(135deg, var(--hatch) 0 4px, transparent 4px 8px), var(--degraded-soft);
  }
  .labeled .offline {
    border: 1px dashed var(--tone);
    padding: 4px 6px;
    color: var(--lost-text);
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
  u {
    position: absolute;
    inset: auto 7px 4px;
    height: 2px;
    background: var(--tone);
    transform-origin: left;
  }
  [type='radio'] {
    position: absolute;
    inset: 0;
    z-index: 1;
    width: 100%;
    height: 100%;
    margin: 0;
    border-radius: inherit;
    appearance: none;
    cursor: pointer;
  }
  [type='radio']:hover {
    box-shadow: 0 0 0 1px var(--text-2);
  }
  [type='radio']:checked {
    box-shadow:
      0 0 0 1px var(--surface-1),
      0 0 0 3px var(--accent);
  }
  @media (max-height: 760px) {
    .partitions {
      padding-block: 0 3px;
    }
    .tiles {
      margin-top: 0;
    }
    .labeled .tile {
      height: 24px;
      padding-block: 2px;
    }
    u {
      bottom: 3px;
    }
  }
</style>
