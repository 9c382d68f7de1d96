<!-- Lists the groups that have offsets in a topic or are assigned any of its partitions. -->
<script lang="ts">
  import { describeUnseenGroups } from '../../../main/contract/coverage.ts';
  import { hasUnknownLag, getGroupPosition, sumKnownLag } from '../../../main/contract/lag-views.ts';
  import type { GroupView } from '../../../main/contract/views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { lagStatusStyles } from '../../state/status-styles.ts';
  import { formatCount, unknownValueText } from '../../text/format.ts';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import { findExitStyle, groupStatusStyle, lagText } from '../groups/group-rows.ts';
  import { lagStatusSortRank } from '../groups/lag-text.ts';

  const { topic, groups }: { topic: string; groups: readonly GroupView[] } = $props();
  const { router } = getPage();
  const model = getModel();

  const topicPartitionsOf = (group: GroupView) => group.partitions.filter((partition) => partition.topic === topic);
  const lagOf = (group: GroupView): number | null => sumKnownLag({ partitions: topicPartitionsOf(group) });
  const omitsPartitions = (group: GroupView): boolean =>
    (group.uncommittedPartitions ?? 0) > 0 &&
    topicPartitionsOf(group).length < (model.current.partitions.get(topic)?.length ?? 0);
  const lagTextOf = (group: GroupView): string =>
    lagText({
      partitions: topicPartitionsOf(group),
      totalLag: topicPartitionsOf(group).some(hasUnknownLag) || omitsPartitions(group) ? null : lagOf(group),
    });

  const columns: readonly Column<GroupView>[] = [
    {
      id: 'group',
      label: 'Group',
      width: 240,
      grow: true,
      text: (group) => group.groupId,
      sortBy: (group) => group.groupId,
    },
    {
      id: 'status',
      label: 'Progress',
      width: 128,
      text: (group) =>
        findExitStyle(group, model.current.facts.services)?.word ??
        (group.status ? lagStatusStyles[group.status].word : unknownValueText),
      sortBy: ({ status }) => lagStatusSortRank(status),
    },
    {
      id: 'state',
      label: 'Membership',
      width: 150,
      text: (group) => groupStatusStyle(group, model.current.brokers).word,
      sortBy: (group) => group.state,
    },
    {
      id: 'members',
      label: 'Members',
      width: 90,
      align: 'end',
      text: (group) => formatCount(group.areMembersHidden === true ? null : group.members.length),
      sortBy: (group) => group.members.length,
    },
    {
      id: 'partitions',
      label: 'Partitions read',
      width: 120,
      align: 'end',
      text: (group) =>
        formatCount(topicPartitionsOf(group).filter((partition) => getGroupPosition(partition) !== null).length),
    },
    {
      id: 'lag',
      label: 'Lag in this topic',
      width: 130,
      align: 'end',
      text: (group) => lagTextOf(group),
      sortBy: lagOf,
      tip: 'Log end − committed offset, all partitions of this topic (sampled)',
    },
  ];
</script>

<DataTable
  rows={groups}
  {columns}
  keyOf={(group) => group.groupId}
  label="Groups that read {topic}"
  onopen={(group) => router.go('groups', [group.groupId])}
>
  {#snippet empty()}
    {const unseenGroups = $derived(describeUnseenGroups(model.current.facts))}
    <EmptyState title="No {unseenGroups === null ? '' : 'visible '}group has offsets in this topic">
      A consumer group appears here once it is assigned a partition of this topic or commits an offset. {unseenGroups}
    </EmptyState>
  {/snippet}
</DataTable>
