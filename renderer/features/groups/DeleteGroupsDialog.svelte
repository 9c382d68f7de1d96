<!-- Confirms the deletion of the groups that were selected in the list, and lists its consequences. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { warnAboutUnseenOffsets } from '../../../main/contract/coverage.ts';
  import { getGroupPosition } from '../../../main/contract/lag-views.ts';
  import type { GroupView } from '../../../main/contract/views.ts';
  import { findReader, warnAboutReaders } from '../../../main/cluster/common/reader-words.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { plural } from '../../text/format.ts';
  import { formatShortList } from '../../text/short-list.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';

  type Props = { groups: readonly GroupView[]; onclose: () => void; ondeleted: (groupIds: readonly string[]) => void };
  const { groups, onclose, ondeleted }: Props = $props();
  const { actions } = getPage();
  // The preview is computed once. A group that it lists as kept must not be deleted because its consumer restarts.
  const { facts } = getModel().current;
  const selected = untrack(() => groups);
  const hasConsumer = ({ groupId, members }: GroupView): boolean =>
    members.length > 0 || findReader(facts, groupId) !== undefined;
  const kept = selected.filter(hasConsumer);
  const deleted = selected.filter((group) => !hasConsumer(group));
  const offsets = deleted.flatMap(({ partitions }) => partitions).filter((each) => getGroupPosition(each) !== null);
  const topics = [...new Set(offsets.map(({ topic }) => topic))];
  const unreadCount = deleted.filter(({ judgment }) => judgment?.cause === 'old-offsets').length;
  const mayBeRead = deleted.filter((group) => warnAboutReaders(group, facts) !== null);
  const hasShareGroup = deleted.some(({ protocolType }) => protocolType === 'share');
  const unseenOffsets = warnAboutUnseenOffsets(facts);
  const isSingle = deleted.length === 1;
  const namesMax = 5;
  const idsOf = (list: readonly GroupView[]): readonly string[] => list.map(({ groupId }) => groupId);
  const nameAll = (list: readonly GroupView[]): string => formatShortList(idsOf(list), namesMax);

  async function remove(): Promise<void> {
    ondeleted(await actions.deleteGroups(idsOf(deleted)));
    onclose();
  }
</script>

<Dialog
  changesCluster
  bind:open={
    () => true,
    (open) => {
      if (!open) onclose();
    }
  }
  title={
    deleted.length === 0
      ? 'No selected group can be deleted'
      : `Delete ${isSingle ? `group ${nameAll(deleted)}` : plural(deleted.length, 'group')}?`
  }
  width={460}
>
  <DialogForm
    onsubmit={remove}
    {onclose}
    submit={isSingle ? 'Delete group' : 'Delete groups'}
    submitting="Deleting…"
    close={isSingle ? 'Keep it' : 'Keep them'}
    danger
    disabled={deleted.length === 0}
  >
    <ul class="consequences">
      {#if deleted.length > 1}<li>{nameAll(deleted)}.</li>{/if}
      {#if kept.length > 0}
        <li>{plural(kept.length, 'group')} with a running consumer will be kept: {nameAll(kept)}.</li>
      {/if}
      {#if deleted.length > 0}
        <li>
          {plural(offsets.length, 'committed offset')} will be deleted{topics.length === 0
            ? ''
            : `, in ${formatShortList(topics, namesMax)}`}.
          {#if unreadCount > 0}
            The offsets of {plural(unreadCount, 'group')} could not be read, so there may be more.
          {/if}
          {unseenOffsets}
        </li>
        {#if mayBeRead.length > 0}
          <li>
            A consumer that reads without membership, as Flink does, may still use {nameAll(mayBeRead)}. Kafka does not
            report such consumers.
          </li>
        {/if}
        <li>
          A consumer that rejoins starts according to its offset reset policy, so it reads records again or skips them.
          {#if hasShareGroup}
            A share group loses its acknowledgements, and follows <span class="mono">share.auto.offset.reset</span>.
          {/if}
        </li>
        <li>
          {isSingle && !hasShareGroup
            ? '“Undo” restores the offsets as long as no consumer has joined.'
            : 'This can’t be undone.'}
        </li>
      {/if}
    </ul>
  </DialogForm>
</Dialog>
