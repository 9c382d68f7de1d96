<!-- A row of key metrics. Each tile shows a label above a value. -->
<script lang="ts" module>
  export type MetricTile = {
    readonly label: string;
    readonly value: string;
    readonly tip?: string | undefined;
    readonly tone?: 'degraded' | 'lost' | undefined;
    readonly note?: string | undefined;
  };
</script>

<script lang="ts">
  import Figure from './Figure.svelte';

  const { tiles, label }: { tiles: readonly MetricTile[]; label: string } = $props();
</script>

<dl class="tiles" aria-label={label}>
  {#each tiles as tile, index (index)}
    <div class="tile {tile.tone ?? ''}" data-tip={tile.tip}>
      <dt>{tile.label}</dt>
      <dd>
        <span class="value"><Figure value={tile.value} tone={tile.tone} /></span>{#if tile.note}
          <span class="note">
            {tile.note}
          </span>
        {/if}
      </dd>
    </div>
  {/each}
</dl>

<style>
  .tiles {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 8px 20px;
    margin: 0;
    padding: 10px var(--panel-padding);
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
    overflow: hidden;
  }
  .tile {
    flex: 1 1 0;
    white-space: nowrap;
  }
  dt {
    font-size: var(--size-caption);
    line-height: 14px;
    color: var(--text-3);
  }
  /* Show the note beside the value, and wrap it below when there is no room. */
  dd {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: 6px;
  }
  .value,
  .note {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .note {
    line-height: 16px;
    font-size: var(--size-caption);
    font-weight: 400;
    color: var(--text-3);
  }
</style>
