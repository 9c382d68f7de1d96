<!-- The Groups screen: the list of groups, or the details of one group. -->
<script lang="ts">
  import { stoppedGroupsReason } from '../../main/contract/coverage.ts';
  import { findReader } from '../../main/cluster/common/reader-words.ts';
  import GroupDetailView from '../features/groups/GroupDetailView.svelte';
  import GroupDiagnosis from '../features/groups/GroupDiagnosis.svelte';
  import GroupList from '../features/groups/GroupList.svelte';
  import GroupReaders from '../features/groups/GroupReaders.svelte';
  import UndoOffsets from '../features/groups/UndoOffsets.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import PageHead from '../ui/PageHead.svelte';

  const { router } = getPage();
  const model = getModel();
  const groupId = $derived(router.route.screen === 'groups' ? router.route.path[0] : undefined);
  const group = $derived(model.current.groups.find((each) => each.groupId === groupId));
  const omitsStopped = $derived(model.current.facts.external?.omitsStoppedGroups === true);
  const absent = $derived(model.current.facts.absentGroups?.find((each) => each.groupId === groupId));
  /**
   * The reason why some of an external cluster's groups could not be read, if any. In that case, a group that is not
   * listed may still exist.
   */
  const gap = $derived(model.current.facts.external?.gaps.find(({ groups }) => groups && 'coordinator' in groups));
</script>

<main>
  {#if groupId === undefined}
    <GroupList />
  {:else if group}
    {#key groupId}<GroupDetailView {group} />{/key}
  {:else if absent || findReader(model.current.facts, groupId)}
    <PageHead title={groupId} crumbs={[{ label: 'Consumer groups', href: router.href('groups') }]} />

    <PageBody>
      <GroupReaders {groupId} />
      {#if absent}<GroupDiagnosis diagnosis={absent.diagnosis} />{/if}
      <EmptyState title="No consumer has joined {groupId}">
        A client looked for this group, but Kafka creates a group only when a consumer joins or commits.
      </EmptyState>
    </PageBody>
  {:else}
    <PageHead title={groupId} crumbs={[{ label: 'Consumer groups', href: router.href('groups') }]} />

    <PageBody>
      <EmptyState title={gap || omitsStopped ? `Group ${groupId} could not be loaded` : `There is no group ${groupId}`}>
        {#if gap}
          The cluster did not list the {gap.what}: {gap.reason}.
        {:else if omitsStopped}
          It may exist, but {stoppedGroupsReason}. Its offsets are shown by
          <span class="mono">highwater group describe</span>.
        {:else if model.current.facts.external === null}
          It was deleted, or its coordinator is moving.
        {:else}
          It was deleted, its coordinator is moving, or this user may not describe it.
        {/if}
        {#snippet actions()}
          <UndoOffsets {groupId} />
          <Button onclick={() => router.go('groups')}>All groups</Button>
        {/snippet}
      </EmptyState>
    </PageBody>
  {/if}
</main>
