<!--
  Draws a partition's log as a line, with marks for the high watermark, each follower's log end offset and each group's
  committed offset. The tooltip has the numbers.
-->
<script lang="ts">
  import type { PartitionView } from '../../../main/contract/views.ts';
  import { formatCount } from '../../text/format.ts';

  type Position = { readonly groupId: string; readonly offset: number };
  const { partition, groups = [] }: { partition: PartitionView; groups?: readonly Position[] } = $props();

  const start = $derived(partition.logStartOffset ?? 0);
  const end = $derived(Math.max(start + 1, partition.logEndOffset ?? start + 1));
  const percentOf = (offset: number): number => Math.max(0, Math.min(1, (offset - start) / (end - start))) * 100;
  const tip = $derived(
    [
      `Log start ${formatCount(partition.logStartOffset)}`,
      `High watermark ${formatCount(partition.highWatermark)}`,
      `Log end ${formatCount(partition.logEndOffset)}`,
      ...partition.replicas.map((replica) => `Broker ${replica.brokerId} ends at ${formatCount(replica.logEndOffset)}`),
      ...groups.map((group) => `Group ${group.groupId} at ${formatCount(group.offset)}`),
    ].join('\n'),
  );
</script>

<div class="strip" data-tip={tip}>
  <div class={['line', { bare: partition.logEndOffset === null }]}></div>
  {#if partition.highWatermark !== null}
    <div class="committed" style:width="{percentOf(partition.highWatermark)}%"></div>
  {/if}
  {#each partition.replicas as replica (replica.brokerId)}
    {#if replica.logEndOffset !== null && replica.brokerId !== partition.leader}
      <i class="replica {replica.state}" style:left="{percentOf(replica.logEndOffset)}%"></i>
    {/if}
  {/each}
  {#each groups as group (group.groupId)}<i class="group" style:left="{percentOf(group.offset)}%"></i>{/each}
</div>

<style>
  .strip {
    position: relative;
    flex: 1;
    height: 18px;
    min-width: 60px;
    margin-right: 4px;
  }
  .line {
    position: absolute;
    inset: 7px 0 7px 0;
    border-radius: 2px;
    background: var(--surface-3);
  }
  .line.bare {
    background: none;
    border: 1px dashed var(--line-strong);
  }
  .committed {
    position: absolute;
    inset: 7px auto 7px 0;
    border-radius: 2px;
    background: color-mix(in srgb, var(--accent) 55%, var(--surface-3));
  }
  i {
    position: absolute;
    width: 2px;
    margin-left: -1px;
  }
  .replica {
    top: 3px;
    bottom: 3px;
    background: var(--ok);
  }
  .replica.lagging {
    background: var(--degraded);
  }
  .replica.offline {
    background: var(--lost);
  }
  .group {
    bottom: 0;
    width: 0;
    margin-left: -3px;
    border: 3px solid transparent;
    border-bottom: 4px solid var(--text-2);
  }
</style>
