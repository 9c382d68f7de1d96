<!-- Confirms a drill of the user's services. It names the services, the duration, and the producers that can lose records. -->
<script lang="ts">
  import { describeExternalVariables } from '../../../../main/contract/declared-services.ts';
  import { canLoseRecords, isRestartKind } from '../../../../main/contract/service-drill.ts';
  import { describeCopies, describePlan } from '../../../../main/service-drill/common/headline.ts';
  import { getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import FormWarning from '../../../ui/FormWarning.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';

  type Props = {
    /** The id of the drill whose red and undecided cells are repeated. */
    repeats: string | undefined;
    onstarted: () => void;
    onclose: () => void;
  };
  const { repeats, onstarted, onclose }: Props = $props();
  const scope = $derived(repeats === undefined ? {} : { repeats });
  const { cluster, services } = getPage();
  const request = pollWhileVisible(() => cluster.bridge.request('serviceDrill.plan', scope));
  const plan = $derived(request.value);

  let allowsCopies = $state(false);

  async function start(): Promise<void> {
    const confirmed = plan?.drill.services.filter(canLoseRecords).map(({ name }) => name) ?? [];
    const external = plan?.external && { allowsExternal: true };
    const copies = allowsCopies && { copiesFor: [...(plan?.readers ?? [])] };
    try {
      await cluster.bridge.request('serviceDrill.start', { ...scope, confirmed, ...external, ...copies });
    } catch (error) {
      // The plan may have changed since it was shown.
      void request.reload();
      throw error;
    }
    onstarted();
  }

  const unaccepted = $derived(plan?.obstacles.length === 0 ? (plan.stopped?.unaccepted ?? []) : []);
  const hasNothingToDrill = $derived(
    unaccepted.length > 0 &&
      plan?.drill.services.every(({ name, isStopped }) => isStopped === true && unaccepted.includes(name)) === true,
  );

  /** Asks for the user's consent. It also covers the traffic, which only the drill starts. */
  async function startServices(): Promise<void> {
    await services.act('start');
    await request.reload();
  }

  let isGrowing = $state(false);
  const offersGrowth = $derived(isGrowing || plan?.canGrow === true);

  async function grow(): Promise<void> {
    isGrowing = true;
    try {
      await cluster.bridge.request('broker.grow', {});
    } finally {
      await request.reload();
      isGrowing = false;
    }
  }
</script>

<Dialog bind:open={() => true, onclose} title={repeats ? 'Repeat what failed?' : 'Drill your services?'} width={540}>
  <DialogForm
    onsubmit={offersGrowth ? grow : hasNothingToDrill ? startServices : start}
    {onclose}
    submit={offersGrowth ? 'Grow to three brokers' : hasNothingToDrill ? 'Start all services…' : 'Start the drill'}
    submitting={isGrowing ? 'Growing…' : 'Starting…'}
    close={isGrowing ? 'Close' : 'Cancel'}
    disabled={plan === null || (plan.obstacles.length > 0 && !offersGrowth)}
  >
    {#if request.refusal}<RefusalBox refusal={request.refusal} onretry={request.reload} />{/if}
    {#if plan === null}
      {#if request.refusal === null}<p>Looking for your services…</p>{/if}
    {:else if offersGrowth}
      <p>A drill takes one broker away at a time, so it needs three, with a replica of every partition on each.</p>
      <ul class="consequences">
        <li>The cluster gets three brokers, and keeps its records.</li>
        <li>Every topic and the defaults get three replicas and a minimum ISR of 2, even where you have set less.</li>
        <li>The brokers restart one at a time, and the new ones become voters. That cannot be undone.</li>
      </ul>
      {#if isGrowing}<p class="note" role="status">The cluster continues to grow if you close this dialog.</p>{/if}
    {:else if plan.obstacles.length > 0}
      {#each plan.obstacles as obstacle, index (index)}<FormWarning>{obstacle}</FormWarning>{/each}
    {:else if hasNothingToDrill}
      <p>
        Your services are not running, and you have not accepted their commands yet. Start them first, and then confirm
        the drill here.
      </p>
    {:else}
      {const { summary, risk } = $derived(describePlan(plan))}
      <p>{summary}</p>
      {#if unaccepted.length > 0}
        <p><Button onclick={startServices}>Start all services…</Button></p>
      {/if}
      {#if plan.external}<FormWarning>{describeExternalVariables(plan.external)}</FormWarning>{/if}
      {#if risk}<FormWarning>{risk}</FormWarning>{/if}
      {#if plan.readers?.length}
        <label class="copies">
          <input type="checkbox" bind:checked={allowsCopies} />{describeCopies(plan.readers)}
        </label>
      {/if}
      {#if !plan.drill.kinds.every(isRestartKind)}
        <p class="note">The brokers of this cluster really fail. Each is repaired before the next, or when you stop.</p>
      {/if}
    {/if}
  </DialogForm>
</Dialog>

<style>
  .copies {
    display: flex;
    gap: 8px;
    align-items: baseline;
  }
</style>
