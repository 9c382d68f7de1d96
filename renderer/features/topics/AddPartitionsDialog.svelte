<!--
  Adds partitions to a topic. The broker validates the count as the user types, and the dialog explains the effect on
  keys.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { warnAboutInternalPartitions } from '../../../main/core/partitions/internal-topics.ts';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import { repartitionedKeyFraction } from '../../../main/learn/common/models/key-load.ts';
  import { getPage } from '../../state/context.ts';
  import { sendDebouncedRequest } from '../../state/debounced-request.ts';
  import { formatPercent, plural } from '../../text/format.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import { PreviewedTopics } from '../../state/previewed-topics.svelte.ts';

  type Props = { open: boolean; topic: string; count: number };
  let { open = $bindable(), topic, count }: Props = $props();
  const { cluster, notices, screen } = getPage();
  const preview = new PreviewedTopics(() => (open ? [topic] : []));
  let newCount = $state(0);
  let refusal = $state.raw<ErrorResponse | null>(null);
  $effect(() => {
    if (!open) return;
    // Do not track `count`. The topic object that it is read from is replaced after every leader change, which would
    // reset the open form.
    newCount = untrack(() => count) + 1;
    refusal = null;
  });
  $effect(() => {
    const requestedCount = newCount;
    if (!open || !Number.isInteger(requestedCount)) return;
    // The refusal of an earlier count would block Enter until this one has been validated.
    refusal = null;
    return sendDebouncedRequest(
      200,
      () => cluster.bridge.request('topic.addPartitions', { topic, count: requestedCount, validateOnly: true }),
      () => (refusal = null),
      (error) => (refusal = error),
    );
  });

  async function add(): Promise<void> {
    const input = { topic, count: newCount, validateOnly: false, previewed: { topics: preview.topics } };
    const warning = warnAboutInternalPartitions(topic);
    if (warning !== null) {
      const consequences = [warning, 'Partitions can’t be removed again.'];
      if (!(await screen.confirmDataLoss({ title: 'This is an internal topic', consequences, submit: 'Add anyway' })))
        return;
    }
    await preview.renewIfOutdated(cluster.bridge.request('topic.addPartitions', input));
    notices.done(`Topic ${topic} has ${plural(newCount, 'partition')}.`);
    open = false;
  }
</script>

<Dialog changesCluster bind:open title="Add partitions to {topic}" width={440}>
  <DialogForm
    onsubmit={add}
    onclose={() => (open = false)}
    submit="Add {plural(Math.max(0, (newCount || 0) - count), 'partition')}"
    disabled={refusal?.code === 'INVALID_PARTITIONS' || newCount <= count}
    shownByFields={['INVALID_PARTITIONS']}
    bind:refusal
  >
    <NumberField
      label="Total partitions"
      hint="{count} now"
      error={refusal?.code === 'INVALID_PARTITIONS' ? `${refusal.code}: ${refusal.message}` : null}
      min={count + 1}
      required
      bind:value={newCount}
    />
    <ul class="consequences">
      <li>
        About {formatPercent(repartitionedKeyFraction(count, Math.max(count, newCount || 0)))} of all keys will map to a
        different partition. Consumers can read new records of such a key before its old ones.
      </li>
      <li>Existing records stay in their partitions. Partitions can't be removed again.</li>
    </ul>
  </DialogForm>
</Dialog>
