<!-- The strip above a lesson's replay, with a cell for each partition, voter or countdown. -->
<script lang="ts">
  import type { Details } from './replay-details.ts';

  const { subject, description, cells }: Details = $props();
</script>

<figure>
  <figcaption><b>{subject}</b> {description}</figcaption>
  <ul>
    {#each cells as { label, value, note, isDegraded, shareLeft }, index (index)}
      <li class={{ degraded: isDegraded }}>
        <span>
          {#each label.split(/(?<=\/)/) as part, position (position)}{part}<wbr />{/each}
        </span>
        <div><b>{value}</b> <span class="note">{note}</span></div>
        {#if shareLeft !== undefined}<i style:width="{shareLeft * 100}%"></i>{/if}
      </li>
    {/each}
  </ul>
</figure>

<style>
  figure {
    flex: none;
    margin: 0;
    padding: 10px 16px;
    border-bottom: 1px solid var(--line);
  }
  figcaption,
  span {
    color: var(--text-2);
  }
  ul {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    gap: 3px;
    margin-top: 6px;
  }
  li {
    display: grid;
    padding: 4px 5px;
    border-radius: var(--radius-control);
    background: var(--accent-soft);
    font-variant-numeric: tabular-nums;
  }
  .note {
    white-space: nowrap;
  }
  i {
    height: 6px;
    border-radius: var(--radius-control);
    background: var(--accent);
  }
  .degraded {
    background: var(--degraded-soft);
  }
  span {
    font-size: var(--size-caption);
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
</style>
