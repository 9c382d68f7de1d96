<!-- The state of the quorum and the drill's consumer groups at one point in a run. -->
<script lang="ts">
  import { formatCount, plural } from '../../text/format.ts';
  import type { ClusterModel } from '../../state/cluster-model.ts';

  const { model, topics }: { model: ClusterModel; topics: readonly string[] } = $props();

  const quorum = $derived(model.facts.quorum);
  const isUp = (id: number): boolean => model.brokers.find((broker) => broker.id === id)?.process === 'running';
  const nodes = $derived(quorum.nodes.toSorted((one, other) => one.id - other.id));
  const groups = $derived(
    model.groups.filter(({ partitions }) => partitions.some(({ topic }) => topics.includes(topic))),
  );
</script>

<dl>
  <div>
    <dt>Quorum</dt>
    <dd>
      epoch {quorum.epoch}:
      {#each nodes as node, index (node.id)}{index > 0 ? ', ' : ''}node {node.id}
        {isUp(node.id) ? node.role : 'out of reach'}{/each}
    </dd>
  </div>
  {#each groups as group (group.groupId)}
    <div>
      <dt>{group.groupId}</dt>
      <dd>
        {group.state}, {plural(group.members.length, 'member')}{group.totalLag === null
          ? ''
          : `, ${formatCount(group.totalLag)} not committed`}
      </dd>
    </div>
  {/each}
</dl>

<style>
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 24px;
    margin: 0;
    padding: 6px 16px 4px;
    font-size: var(--size-table);
    line-height: 16px;
    font-variant-numeric: tabular-nums;
  }
  div {
    display: flex;
    gap: 8px;
  }
  dt {
    color: var(--text-2);
  }
  dd {
    margin: 0;
  }
</style>
