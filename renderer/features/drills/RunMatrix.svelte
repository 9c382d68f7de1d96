<!-- The drill's partitions by broker at one point in time: leaders, in-sync replicas and log end offsets. -->
<script lang="ts">
  import Crown from '@lucide/svelte/icons/crown';
  import type { PartitionView } from '../../../main/contract/views.ts';
  import type { ClusterModel } from '../../state/cluster-model.ts';
  import { formatCount } from '../../text/format.ts';
  import StateGlyph, { type GlyphShape, type GlyphTone } from '../../ui/StateGlyph.svelte';

  const { model, topics }: { model: ClusterModel; topics: readonly string[] } = $props();

  const partitions = $derived(topics.flatMap((topic) => model.partitions.get(topic) ?? []));
  const looks: Readonly<Record<string, { shape: GlyphShape; tone: GlyphTone; word: string }>> = {
    leader: { shape: 'diamond', tone: 'accent', word: 'leader' },
    'in-sync': { shape: 'disc', tone: 'ok', word: 'in sync' },
    lagging: { shape: 'half', tone: 'degraded', word: 'lagging' },
    offline: { shape: 'ring', tone: 'lost', word: 'offline' },
    frozen: { shape: 'snow', tone: 'frozen', word: 'frozen' },
  };
  const processWords: Readonly<Record<string, string>> = { paused: 'frozen', running: '' };

  function lookOf(partition: PartitionView, brokerId: number) {
    const replica = partition.replicas.find((each) => each.brokerId === brokerId);
    if (replica === undefined) return null;
    const isFrozen = model.brokers.find((broker) => broker.id === brokerId)?.process === 'paused';
    const look = looks[isFrozen && replica.state !== 'offline' ? 'frozen' : replica.state];
    return look === undefined ? null : { ...look, end: replica.logEndOffset };
  }
</script>

<div class="matrix">
  <table>
    <caption class="visually-hidden">Partitions of the drill by broker</caption>
    <thead>
      <tr>
        <th scope="col">Partition</th>
        {#each model.brokers as broker (broker.id)}
          <th scope="col">
            Broker {broker.id}
            {#if broker.isController}<span class="crown"><Crown size={12} /></span><span class="visually-hidden"
                >active controller</span
              >{/if}
            <span class="process">{processWords[broker.process] ?? broker.process}</span>
          </th>
        {/each}
        <th scope="col" class="end">Epoch</th>
        <th scope="col" class="end">High watermark</th>
        <th scope="col" class="end">ISR</th>
      </tr>
    </thead>
    <tbody>
      {#each partitions as partition (`${partition.topic}-${partition.partition}`)}
        <tr>
          <th scope="row">{partition.topic}-{partition.partition}</th>
          {#each model.brokers as broker (broker.id)}
            {@const look = lookOf(partition, broker.id)}
            <td>
              {#if look}
                <span class="replica">
                  <StateGlyph shape={look.shape} tone={look.tone} />{look.word}<b>{formatCount(look.end)}</b>
                </span>
              {/if}
            </td>
          {/each}
          <td class="end">{partition.leaderEpoch}</td>
          <td class="end">{formatCount(partition.highWatermark)}</td>
          <td class="end">{partition.inSyncReplicas.length} of {partition.replicas.length}</td>
        </tr>
      {:else}
        <tr><td class="none" colspan={model.brokers.length + 4}>The drill’s topics are not there yet.</td></tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .crown {
    display: inline-block;
    vertical-align: -2px;
    color: var(--accent-text);
  }
  .matrix {
    max-height: 232px;
    overflow: auto;
    padding: 0 16px;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--size-table);
    line-height: 16px;
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: 4px 10px 4px 0;
    text-align: left;
    white-space: nowrap;
    border-bottom: 1px solid var(--line);
  }
  thead th {
    font-size: var(--size-caption);
    font-weight: 500;
    color: var(--text-2);
  }
  tbody th {
    font-weight: 500;
  }
  .end {
    text-align: right;
  }
  .process {
    color: var(--lost-text);
  }
  .replica {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    color: var(--text-2);
  }
  b {
    font-weight: 450;
    color: var(--text-1);
  }
  .none {
    color: var(--text-3);
  }
</style>
