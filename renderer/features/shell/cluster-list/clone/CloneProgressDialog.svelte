<!-- Shows the progress of cloning a cluster, and then the final report. Cloning continues if the dialog is closed. -->
<script lang="ts">
  import { describeCloneContents } from '../../../../../main/project/common/clone-text.ts';
  import type { CloneJobView } from '../../../../../main/contract/clone-views.ts';
  import { getPage } from '../../../../state/context.ts';
  import { RequestState } from '../../../../state/loaded.svelte.ts';
  import { formatCount, plural } from '../../../../text/format.ts';
  import Dialog from '../../../../ui/Dialog.svelte';
  import DialogForm from '../../../../ui/DialogForm.svelte';
  import Field from '../../../../ui/Field.svelte';
  import FormWarning from '../../../../ui/FormWarning.svelte';
  import ProgressBar from '../../../../ui/ProgressBar.svelte';
  import RefusalBox from '../../../../ui/RefusalBox.svelte';
  import CloneNotes from './CloneNotes.svelte';

  const { id, name }: { id: string; name: string } = $props();
  const { router, workspaceActions } = getPage();
  const pollIntervalMs = 300;

  let secret = $state('');
  let expression = $state('');
  const request = new RequestState<CloneJobView>();
  const job = $derived(request.value);
  const load = () => request.load(workspaceActions.request('clone.progress', { id }));
  $effect(() => {
    if (request.loading || request.refusal !== null || (job !== null && job.state !== 'running')) return;
    const timer = setTimeout(load, job === null ? 0 : pollIntervalMs);
    return () => clearTimeout(timer);
  });

  const action = $derived.by(() => {
    if (job?.state === 'complete') return { submit: 'Start cluster', onsubmit: startCluster };
    return job?.state === 'stopped' && job.canResume ? { submit: 'Resume', onsubmit: resume } : {};
  });

  async function startCluster(): Promise<void> {
    await workspaceActions.request('workspaces.start', { id });
    router.go('workspaces', [], { selected: id });
    workspaceActions.close();
  }

  async function resume(): Promise<void> {
    await workspaceActions.request('clone.resume', { id, secret, expression });
    await load();
  }

  const cancel = () => request.load(workspaceActions.request('clone.cancel', { id }));
</script>

<Dialog
  bind:open={() => true, () => workspaceActions.close()}
  title={job?.state === 'complete' ? `${name} is complete` : `Cloning to ${name}`}
  width={600}
>
  <DialogForm {...action} onclose={() => workspaceActions.close()} close="Close">
    {#if request.refusal !== null}
      <RefusalBox refusal={request.refusal} onretry={load} />
    {:else if job?.state === 'running'}
      {const { text, done, total } = $derived(job.progress)}
      <ProgressBar label="Clone progress" {done} of={total} {text} oncancel={cancel} />
      <p class="note">The clone continues if you close this dialog.</p>
    {:else if job?.state === 'stopped'}
      <p role="alert">{job.problem}</p>
      {#if job.canResume && job.needs?.secret}
        <Field label="Secret" hint="the same as at the start">
          {#snippet control(props)}
            <input {...props} type="password" autocomplete="off" required bind:value={secret} />
          {/snippet}
        </Field>
        <p class="note">The masking secret was not saved. If it was a random one, delete this clone and clone again.</p>
      {/if}
      {#if job.canResume && job.needs?.expression}
        <Field label="Filter" hint="the same as at the start">
          {#snippet control(props)}
            <input {...props} class="mono" spellcheck="false" required bind:value={expression} />
          {/snippet}
        </Field>
      {/if}
    {:else if job?.state === 'complete'}
      {const { records, notes } = $derived(job.report)}
      <p role="status">
        {describeCloneContents(job.report)}.
        {#if records !== null}{plural(records.copied, 'record')} copied, {formatCount(records.skipped)} skipped.{/if}
      </p>
      {#each records?.warnings ?? [] as warning}<FormWarning>{warning}</FormWarning>{/each}
      <CloneNotes {notes} />
    {/if}
  </DialogForm>
</Dialog>
