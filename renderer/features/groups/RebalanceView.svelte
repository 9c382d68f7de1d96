<!--
  Details of the selected rebalance: its protocol, its timeline and the partitions that were reassigned or left
  unassigned.
-->
<script lang="ts">
  import { formatDuration, plural, unknownValueText } from '../../text/format.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import PanelHead from '../../ui/PanelHead.svelte';
  import RebalanceLanes from './RebalanceLanes.svelte';
  import { rebalanceProtocolDescriptions } from '../../../main/results/timeline/rebalance-kinds.ts';
  import { layOutRebalanceDiagram } from '../../../main/results/timeline/rebalance-diagram.ts';
  import {
    longestPartitionUnassignedMs,
    type MemberAssignmentHistory,
    movedPartitionCount,
    type PartitionMove,
    type Rebalance,
  } from '../../../main/results/timeline/rebalances.ts';

  type Props = { rebalance: Rebalance; lanes: readonly MemberAssignmentHistory[] };
  const { rebalance, lanes }: Props = $props();
  const { router } = getPage();
  const model = getModel();
  const diagram = $derived(layOutRebalanceDiagram(rebalance, lanes, model.current.facts.wallMs));
  const names = $derived(new Map(lanes.map((lane) => [lane.memberId, lane.name])));
  const protocolDescription = $derived(rebalance.kind === null ? null : rebalanceProtocolDescriptions[rebalance.kind]);
  const longestUnassignedMs = $derived(longestPartitionUnassignedMs(rebalance));
  const nameOf = (memberId: string | null): string =>
    memberId === null ? 'unassigned' : (names.get(memberId) ?? memberId);
  /** Rows are keyed by index, because a partition can change owner more than once in a rebalance. */
  const rows = $derived(rebalance.moves.map((move, index) => ({ ...move, index })));
  let sort = $state<TableSortOrder | null>({ column: 'partition', descending: false });
  const gapOf = ({ lostMs, gainedMs }: PartitionMove): number | null =>
    lostMs === null || gainedMs === null ? null : gainedMs - lostMs;
  function gapText(move: PartitionMove): string {
    const gap = gapOf(move);
    if (gap !== null) return formatDuration(gap);
    return move.to === null ? 'still unassigned' : unknownValueText;
  }
</script>

<section aria-label="Rebalance into generation {rebalance.generation}">
  <PanelHead title="Generation {rebalance.generation}">
    {#snippet facts()}
      {#if protocolDescription !== null}<Badge tip={protocolDescription.meaning}>{protocolDescription.word}</Badge>{/if}
      <p class="truncate" data-tip={rebalance.reason}>
        {plural(movedPartitionCount(rebalance), 'partition')} moved{#if rebalance.released > 0}
          , {rebalance.released} revoked for the next round
        {/if}{#if longestUnassignedMs !== null}
          ; unassigned for up to
          <b>
            {formatDuration(longestUnassignedMs)}
          </b>
        {/if}.
        {protocolDescription?.sentence ?? ''}
      </p>
    {/snippet}
    {#snippet actions()}
      <Button size="small" look="quiet" onclick={() => router.go('events', [], { event: rebalance.id })}>
        In the journal
      </Button>
    {/snippet}
  </PanelHead>
  <div class="scroll">
    <RebalanceLanes picture={diagram} {rebalance} />
  </div>
  <DataTable
    label="Moved partitions"
    {rows}
    bind:sort
    keyOf={(move) => move.index}
    tone={(move) => (move.to === null ? 'lost' : null)}
    columns={
      [
        {
          id: 'partition',
          label: 'Partition',
          width: 200,
          grow: true,
          keepsEnd: true,
          text: (move) => move.partition,
          sortBy: (move) => move.partition,
        },
        {
          id: 'from',
          label: 'From',
          width: 180,
          text: (move) => nameOf(move.from),
          sortBy: (move) => nameOf(move.from),
        },
        {
          id: 'to',
          label: 'To',
          width: 180,
          text: (move) => (move.to === move.from && move.to !== null ? 'same member' : nameOf(move.to)),
          sortBy: (move) => nameOf(move.to),
        },
        {
          id: 'gap',
          label: 'Unassigned for',
          width: 120,
          align: 'end',
          tip: 'Time from revocation to assignment to the new owner; exact, the coordinator’s clock',
          text: gapText,
          sortBy: gapOf,
        },
      ] satisfies Column<PartitionMove>[]
    }
  >
    {#snippet empty()}
      <EmptyState title="No partition moved">
        {rebalance.kind === 'share'
          ? 'Members of a share group share partitions. The timeline shows their assignments.'
          : 'Every member kept its partitions.'}
      </EmptyState>
    {/snippet}
  </DataTable>
</section>

<style>
  section {
    --head-inset: 16px;
    display: flex;
    flex-direction: column;
    height: 100%;
    min-height: 0;
    background: var(--surface-1);
  }
  /* When space is short, shrink this description before the title. */
  p {
    flex: 0 1000 auto;
    min-width: 0;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
  .scroll {
    flex: none;
    max-height: 55%;
    overflow: auto;
    border-bottom: 1px solid var(--line);
  }
</style>
