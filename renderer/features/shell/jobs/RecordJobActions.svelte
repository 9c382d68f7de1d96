<!-- Continues a stopped import, copy or export. It asks for the file or the masking secret if the engine no longer has it. -->
<script lang="ts">
  import { encodeHex } from '../../../../main/core/encoding/bytes.ts';
  import { maskingSecretLengthMin } from '../../../../main/serde/masking/mask-rules.ts';
  import { summarizeRecordJob } from '../../../../main/records/common/record-job-words.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import FormConsent from '../../../ui/FormConsent.svelte';
  import { startDownload } from '../../../ui/save-file.ts';
  import { supplyFile } from '../../records/jobs/supply-file.ts';
  import type { OutputOf } from '../../../../main/contract/contract.ts';
  import type { JobOf } from '../../../../main/contract/job-views.ts';
  import { schemaConsentCode } from '../../../../main/contract/record-job-views.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import NumberField from '../../../ui/NumberField.svelte';

  const { job }: { job: JobOf<'records'> } = $props();
  const { cluster } = getPage();
  const summary = $derived(summarizeRecordJob(job));
  let open = $state(false);
  const needs = new RequestState<OutputOf<'recordJobs.previewContinue'>>();
  /** True if the job's file was moved or edited, so that the user can choose another copy of it. */
  let hasFileFailed = $state(false);
  let chosen = $state.raw<Blob | undefined>();
  let typedSecret = $state('');
  const savedRate = $derived((job.plan.action === 'import' && job.plan.rate) || null);
  let rate = $derived(savedRate);
  const needsSource = $derived(needs.value?.needsFile === true);

  function ask(): void {
    [chosen, hasFileFailed, open] = [undefined, false, true];
    void needs.load(cluster.bridge.request('recordJobs.previewContinue', { jobId: job.id }), { forget: true });
  }

  async function resume(): Promise<void> {
    // This component is removed as soon as the job runs, so its state is read only here.
    const input = {
      jobId: job.id,
      rate: rate ?? 0,
      secret: typedSecret || encodeHex(crypto.getRandomValues(new Uint8Array(18))),
      acceptsAddedPartitions: Boolean(needs.value?.partitionWarning),
    };
    const fileId = chosen && (await supplyFile(cluster.bridge, chosen));
    try {
      const started = await cluster.bridge.request('recordJobs.continue', { ...input, fileId });
      if (started?.downloadPath) startDownload(started.downloadPath);
      open = false;
    } catch (error) {
      hasFileFailed ||= ['FILE_FAILED', 'SOURCE_CHANGED'].includes(toDisplayableError(error).code);
      throw error;
    }
  }
</script>

<Button size="small" onclick={ask}>Continue…</Button>
<Dialog changesCluster={job.plan.action !== 'export'} bind:open title={summary.title} width={480}>
  <DialogForm
    onsubmit={resume}
    onclose={() => (open = false)}
    submit="Continue"
    disabled={needs.value === null || (needsSource && chosen === undefined)}
  >
    <p>{summary.account.join(' ')}</p>
    {#if job.plan.action === 'export'}
      <p class="note">The rest is saved as a file of its own.</p>
    {:else if job.plan.action === 'import' && (needsSource || hasFileFailed)}
      {const { fileName } = $derived(job.plan)}
      <Field label={fileName === null ? 'Paste the same text again' : `Choose ${fileName} again`}>
        {#snippet control(props)}
          {#if fileName === null}
            <textarea
              {...props}
              rows="4"
              class="mono"
              oninput={(event) => (chosen = new Blob([event.currentTarget.value]))}
            ></textarea>
          {:else}
            <input {...props} type="file" onchange={(event) => (chosen = event.currentTarget.files?.[0])} />
          {/if}
        {/snippet}
      </Field>
    {:else if needs.value?.needsSecret}
      <Field label="Secret" hint="at least {maskingSecretLengthMin} characters">
        {#snippet control(props)}
          <input
            {...props}
            type="password"
            autocomplete="off"
            placeholder="random"
            minlength={maskingSecretLengthMin}
            bind:value={typedSecret}
          />
        {/snippet}
      </Field>
      <p class="note">The masking secret was not saved. With another secret, the rest gets different masks.</p>
    {/if}
    {#if job.plan.action === 'import'}
      <NumberField label="Records/s" min={1} max={100_000} placeholder="no limit" bind:value={rate} />
    {/if}
    {#if needs.refusal !== null}<RefusalBox refusal={needs.refusal} onretry={ask} />{/if}
    {#if needs.value?.partitionWarning}
      <FormConsent warning={needs.value.partitionWarning} label="Write to the new partitions too" />
    {/if}
    {#if job.problem?.code === schemaConsentCode}
      <FormConsent warning={job.problem.message} label="Write the bytes unchanged" />
    {/if}
  </DialogForm>
</Dialog>
