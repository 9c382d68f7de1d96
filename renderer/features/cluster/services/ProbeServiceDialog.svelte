<!-- Confirms the probe of a declared service, whose settings come from the project file and from the cluster. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { describeExternalVariables } from '../../../../main/contract/declared-services.ts';
  import type { ServiceProbePlan } from '../../../../main/contract/endpoints/probes.ts';
  import { formatList } from '../../../../main/core/text/format.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import FormWarning from '../../../ui/FormWarning.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';

  const { name, onclose }: { name: string; onclose: () => void } = $props();
  const { cluster, router } = getPage();
  const plan = new RequestState<ServiceProbePlan>();
  const load = () => plan.load(cluster.bridge.request('probe.planService', { name }));
  untrack(() => void load());

  async function start(): Promise<void> {
    if (plan.value === null) return;
    await cluster.bridge.request('probe.start', plan.value.request);
    router.go('drills', ['probe']);
  }
</script>

<Dialog bind:open={() => true, onclose} title="Probe {name}?" width={580}>
  <DialogForm
    onsubmit={start}
    {onclose}
    submit="Probe it"
    submitting="Starting…"
    disabled={plan.value?.obstacle !== null}
  >
    {#if plan.refusal}
      <RefusalBox refusal={plan.refusal} onretry={load} />
    {:else if plan.value === null}
      <p>Reading its records…</p>
    {:else if plan.value.obstacle}
      <FormWarning>{plan.value.obstacle.text}</FormWarning>
    {:else}
      {const { from, to, record, key, match, check } = $derived(plan.value.request)}
      <p>
        The probe crashes and disturbs {name} at each of its requests, and finds out whether it loses a record. That
        takes up to five minutes.
      </p>
      <dl data-no-terms>
        <dt>Input</dt>
        <dd>{formatList(from)}, with the key <code>{key}</code></dd>
        <dt>Record</dt>
        <dd><code>{record}</code></dd>
        <dt>Results</dt>
        <dd>
          {#if check}
            The ids that its check prints
          {:else}
            {formatList(to)}, with the id in <code>{match ?? 'key'}</code>
          {/if}
        </dd>
      </dl>
      <p class="note">
        It runs further copies of {name} on a temporary cluster. They use the same files and databases, which get the
        results of these test records.
      </p>
      {#if plan.value.external}
        <FormWarning>{describeExternalVariables(plan.value.external, 'probe')}</FormWarning>
      {/if}
    {/if}
    {#snippet before()}
      <Button look="link" onclick={() => router.go('drills', ['probe'])}>Set it up by hand</Button>
    {/snippet}
  </DialogForm>
</Dialog>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 6px 16px;
  }
  dt {
    color: var(--text-2);
  }
  dd {
    max-height: 120px;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
</style>
