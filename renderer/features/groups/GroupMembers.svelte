<!--
  A table of a group's members and their assignments. It is reloaded from the coordinator when the group's membership
  or state changes.
-->
<script lang="ts">
  import type { GroupMemberDetail } from '../../../main/contract/group-views.ts';
  import type { GroupView } from '../../../main/contract/views.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { formatCount, unknownValueText } from '../../text/format.ts';
  import { formatPartitionRanges } from '../../../main/results/timeline/partitions-text.ts';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import type { GroupDetail } from '../../../main/contract/group-views.ts';

  const { group }: { group: GroupView } = $props();
  const { cluster } = getPage();
  const detail = new RequestState<GroupDetail>();
  /** The members are reloaded when this string changes. It leaves out the offsets, which change constantly. */
  const version = $derived(
    JSON.stringify([
      group.groupId,
      group.generation,
      group.state,
      group.members,
      group.partitions.map(({ memberId }) => memberId),
    ]),
  );
  const groupId = $derived(group.groupId);
  $effect(() => {
    void version;
    void detail.load(cluster.bridge.request('groups.describe', { groupId }));
  });
  const protocolNames: Readonly<Record<GroupDetail['type'], string>> = {
    classic: 'classic',
    consumer: 'consumer (KIP-848)',
    share: 'share (KIP-932)',
    streams: 'streams (KIP-1071)',
  };
  const assignmentText = (member: GroupMemberDetail): string =>
    member.assignment.map((each) => `${each.topic}: ${formatPartitionRanges(each.partitions)}`).join(' · ') ||
    'nothing';
  const serviceColumn: Column<GroupMemberDetail> = {
    id: 'service',
    label: 'Service',
    width: 200,
    text: ({ memberId, clientId }) => {
      const { service = clientId, exitedMs } = group.members.find((each) => each.memberId === memberId) ?? {};
      return exitedMs === undefined ? service : `${service} (exited)`;
    },
  };
  const countOf = (member: GroupMemberDetail): number =>
    member.assignment.reduce((sum, each) => sum + each.partitions.length, 0);
</script>

{#if detail.refusal}<RefusalBox refusal={detail.refusal} />{/if}
{#if detail.value}
  <p class="facts">
    Protocol <b>{protocolNames[detail.value.type]}</b> · assignor <b>{detail.value.protocol || unknownValueText}</b> ·
    coordinator <b>broker {detail.value.coordinator}</b>
  </p>
{/if}
<DataTable
  label="Members"
  rows={detail.value?.members ?? []}
  keyOf={(member) => member.memberId}
  columns={
    [
      ...(group.members.some(({ service, exitedMs }) => service ?? exitedMs) ? [serviceColumn] : []),
      { id: 'client', label: 'Client', width: 160, text: (member) => member.clientId },
      { id: 'member', label: 'Member', width: 320, mono: true, quiet: true, text: (member) => member.memberId },
      { id: 'instance', label: 'Static id', width: 110, text: (member) => member.instanceId ?? unknownValueText },
      { id: 'host', label: 'Host', width: 100, quiet: true, text: (member) => member.host.replace(/^\//, '') },
      { id: 'count', label: 'Partitions', width: 84, align: 'end', text: (member) => formatCount(countOf(member)) },
      { id: 'assignment', label: 'Assignment', width: 220, grow: true, text: assignmentText },
    ] satisfies Column<GroupMemberDetail>[]
  }
>
  {#snippet empty()}
    {#if detail.value?.areMembersHidden === true}
      <EmptyState title="Members hidden from this login">
        Kafka describes them only to a login that can see all of the group’s topics.
      </EmptyState>
    {:else if detail.value}
      <EmptyState title="No members">
        The group keeps its offsets until they expire or are deleted; a consumer that joins continues from them.
      </EmptyState>
    {/if}
  {/snippet}
</DataTable>

<style>
  .facts {
    flex: none;
    padding: 8px 16px;
    font-size: var(--size-table);
    color: var(--text-2);
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
</style>
