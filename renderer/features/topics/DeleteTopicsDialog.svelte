<!-- Confirms the deletion of topics, which cannot be undone, and lists its consequences. -->
<script lang="ts">
  import { describeUnseenGroups } from '../../../main/contract/coverage.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { totalBytesText, totalRecordsText } from './deletion-sums.ts';
  import { plural } from '../../text/format.ts';
  import { formatShortList } from '../../text/short-list.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import FormWarning from '../../ui/FormWarning.svelte';
  import TopicActivityNote from './TopicActivityNote.svelte';
  import { PreviewedTopics } from '../../state/previewed-topics.svelte.ts';

  const { screen, actions } = getPage();
  const model = getModel();
  const topics = $derived(screen.topicsToDelete);
  const preview = new PreviewedTopics(() => topics);
  const partitions = $derived(topics.flatMap((topic) => model.current.partitions.get(topic) ?? []));
  const replicas = $derived(partitions.flatMap((partition) => partition.replicas));
  const groups = $derived.by(() => {
    const topicsToDelete = new Set(topics);
    return model.current.groups
      .filter((group) => group.partitions.some((partition) => topicsToDelete.has(partition.topic)))
      .map((group) => group.groupId);
  });
  const unseenGroups = $derived(describeUnseenGroups(model.current.facts));
  const close = (): void => void (screen.topicsToDelete = []);
</script>

<Dialog
  changesCluster
  bind:open={
    () => topics.length > 0,
    (open) => {
      if (!open) close();
    }
  }
  title="Delete {topics.length === 1 ? `topic ${topics[0]}` : plural(topics.length, 'topic')}?"
  width={420}
>
  <DialogForm
    onsubmit={() => {
      void actions.deleteTopics(topics, { topics: preview.topics });
      close();
    }}
    onclose={close}
    submit={topics.length === 1 ? 'Delete topic' : 'Delete topics'}
    close={topics.length === 1 ? 'Keep it' : 'Keep them'}
    danger
    disabled={preview.outdatedNames.length > 0}
  >
    {#if preview.outdatedNames.length > 0}
      <FormWarning>
        Another client deleted or recreated {formatShortList(preview.outdatedNames)}. Close this dialog, and review the
        topics.
      </FormWarning>
    {:else}
      <ul class="consequences">
        {#if topics.length > 1}<li>{formatShortList(topics)}.</li>{/if}
        {#if topics.length > 0}
          {#key topics}<TopicActivityNote {topics} />{/key}
        {/if}
        <li>
          {plural(partitions.length, 'partition')} on
          {plural(new Set(replicas.map(({ brokerId }) => brokerId)).size, 'broker')}, {totalRecordsText(partitions)},
          {totalBytesText(replicas)} on the brokers’ disks with all replicas, when last sampled.
        </li>
        <li>
          {groups.length === 0
            ? `No ${unseenGroups === null ? '' : 'visible '}group has offsets or assignments in ${topics.length === 1 ? 'it' : 'them'}, but a consumer can read without a group.`
            : `Groups with offsets or assignments in ${topics.length === 1 ? 'it' : 'them'}: ${formatShortList(groups)}.`}
          {unseenGroups}
        </li>
        <li>This can’t be undone.</li>
      </ul>
    {/if}
  </DialogForm>
</Dialog>
