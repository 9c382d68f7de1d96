<!-- The members that joined or left a group of a connected cluster. Kafka reports no rebalances to its clients. -->
<script lang="ts">
  import type { JournalEvent } from '../../../main/contract/views.ts';
  import { formatTimestamp } from '../../text/date-time.ts';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';

  type Row = { readonly id: string; readonly wallMs: number; readonly change: string; readonly memberId: string };
  const { events }: { events: readonly JournalEvent[] } = $props();
  const rows = $derived(
    events.toReversed().flatMap(({ id, wallMs, entry }): Row | [] => {
      if (entry.kind !== 'group.memberJoined' && entry.kind !== 'group.memberRemoved') return [];
      return { id, wallMs, change: entry.kind === 'group.memberJoined' ? 'Joined' : 'Left', memberId: entry.memberId };
    }),
  );
</script>

<p class="caption">
  Kafka does not report rebalances to clients. These members joined or left between two polls, and the group may have
  rebalanced more often.
</p>
<DataTable
  label="Changes of members, newest first"
  {rows}
  keyOf={(row) => row.id}
  columns={
    [
      { id: 'time', label: 'Observed', width: 118, text: (row) => formatTimestamp(row.wallMs) },
      { id: 'change', label: 'Change', width: 84, text: (row) => row.change },
      { id: 'member', label: 'Member', width: 240, grow: true, text: (row) => row.memberId },
    ] satisfies Column<Row>[]
  }
>
  {#snippet empty()}
    <EmptyState title="No change of members was observed">Polls begin when Highwater connects.</EmptyState>
  {/snippet}
</DataTable>

<style>
  p {
    flex: none;
    padding: 6px 16px;
    border-bottom: 1px solid var(--line);
  }
</style>
