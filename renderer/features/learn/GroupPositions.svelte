<!-- A group's position in each partition: either the offset of its next Fetch, or its record in __consumer_offsets. -->
<script lang="ts">
  import type { GroupReading } from '../../../main/contract/reading-views.ts';
  import { formatCount, unknownValueText } from '../../text/format.ts';

  const { detail, group, reading }: { detail: 'fetches' | 'commits'; group: string; reading: GroupReading } = $props();
  const formatOffset = (offset: number | null): string => (offset === null ? unknownValueText : formatCount(offset));
  const isReading = (owner: string | null): boolean =>
    reading.members.some(({ name, state }) => name === owner && (state === 'running' || state === 'finished'));
</script>

<figure>
  <figcaption>
    {#if detail === 'fetches'}<b>Pull:</b> the next Fetch that each member sends to a partition’s leader
    {:else}<b class="mono">__consumer_offsets</b> has this latest record for each key{/if}
  </figcaption>
  <ul>
    {#each reading.partitions as { partition, owner, fetched, committed } (partition)}
      <li class:stopped={!isReading(owner)}>
        {#if detail === 'fetches'}
          <span>{owner ?? 'no owner'} → P{partition}</span>
          <b>{isReading(owner) ? `from ${formatOffset(fetched)}` : 'no Fetch'}</b>
        {:else}
          <span>{group}/<wbr />{reading.topic}/{partition}</span>
          <b>offset {formatOffset(committed)}</b>
        {/if}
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
  .stopped {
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
