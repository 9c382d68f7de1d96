<!-- Confirms the permanent removal of a broker, and shows how many replicas must move first. -->
<script lang="ts">
  import { getModel, getPage } from '../../../state/context.ts';
  import { totalBytesText } from '../../topics/deletion-sums.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import ChangeWarnings from '../../topics/ChangeWarnings.svelte';
  import { describeSplitCount } from '../../../state/hidden-topics.ts';

  const { screen, actions } = getPage();
  const model = getModel();
  const brokerId = $derived(screen.brokerToRemove);
  const broker = $derived(model.current.brokers.find(({ id }) => id === brokerId));
  const brokerReplicas = $derived(
    [...model.current.partitions.values()]
      .flat()
      .flatMap(({ replicas }) => replicas.filter((replica) => replica.brokerId === brokerId)),
  );

  async function remove(): Promise<void> {
    if (brokerId !== null) await actions.removeBroker(brokerId);
    screen.brokerToRemove = null;
  }
</script>

<Dialog
  changesCluster
  bind:open={
    () => brokerId !== null,
    (open) => {
      if (!open) screen.brokerToRemove = null;
    }
  }
  title="Remove broker {brokerId ?? ''}?"
  width={420}
>
  <DialogForm
    onsubmit={remove}
    onclose={() => (screen.brokerToRemove = null)}
    submit="Remove broker"
    submitting="Removing…"
    close="Keep it"
    danger
  >
    <ul class="consequences">
      <li>
        {describeSplitCount(model.replicaCountsOf(brokerId ?? -1).replicas, 'replica')} ({totalBytesText(
          brokerReplicas,
        )}) {broker?.replicaCount === 1 ? 'moves' : 'move'} to the other brokers first. Clients can pause briefly when a
        leader moves.
      </li>
      <li>Then the broker is stopped and its files are deleted.</li>
    </ul>
    {#if brokerId !== null}<ChangeWarnings change={{ removedBroker: brokerId }} />{/if}
  </DialogForm>
</Dialog>
