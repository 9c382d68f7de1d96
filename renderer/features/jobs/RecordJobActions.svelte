<!-- Continues a stopped import, copy or export. It asks for the file or the masking secret if the page no longer has it. -->
<script lang="ts">
  import { encodeHex } from '../../../main/core/bytes.ts';
  import type { ImportSource } from '../../../main/serde/import/read-file.ts';
  import { maskingSecretLengthMin } from '../../../main/serde/masking/mask-rules.ts';
  import { summarizeRecordJob } from '../../../main/wording/record-job-words.ts';
  import { linkForWorkspace } from '../../engine/scoped-link.ts';
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import FormConsent from '../../ui/FormConsent.svelte';
  import { saveBlob } from '../../ui/save-file.ts';
  import { withBatchReader } from '../messages/import/batch-reader.ts';
  import { findKeptInput, keepInput } from '../messages/jobs/kept-inputs.ts';
  import type { RecordJobView } from '../messages/jobs/record-job.ts';
  import { runExport } from '../messages/jobs/run-export.ts';
  import { runImport, schemaConsentCode } from '../messages/jobs/run-import.ts';
  import { runSendBack } from '../messages/jobs/run-send-back.ts';
  import { sendMessages } from '../messages/send-messages.ts';
  import NumberField from '../../ui/NumberField.svelte';

  const { job }: { job: RecordJobView } = $props();
  const { cluster, link } = getPage();
  const summary = $derived(summarizeRecordJob(job));
  let open = $state(false);
  let kept = $state.raw<ReturnType<typeof findKeptInput>>({});
  let chosen = $state.raw<Blob | undefined>();
  let typedSecret = $state('');
  const savedRate = $derived((job.plan.action === 'import' && job.plan.rate) || null);
  let rate = $derived(savedRate);
  const needsSource = $derived(job.plan.action === 'import' && kept.source === undefined);

  async function resume(): Promise<void> {
    // This component is removed as soon as the job runs, so its state is read only here.
    const { id, plan, total, problem } = job;
    const fileName = plan.action === 'import' ? plan.fileName : null;
    const source: ImportSource | undefined = kept.source ?? (chosen && { blob: chosen, fileName });
    const secret = kept.secret ?? (typedSecret || encodeHex(crypto.getRandomValues(new Uint8Array(18))));
    const context = {
      request: cluster.bridge.request,
      onChange: (record: RecordJobView) => keepInput(record, { source, secret }),
    };
    if (plan.action === 'export') await runExport(context, { id, plan, total }, { save: saveBlob });
    else if (plan.action === 'send-back') await runSendBack(context, { id, plan, total });
    else if (plan.action === 'send-to') {
      const otherCluster = plan.workspace && linkForWorkspace(link, plan.workspace.id).bridge.request;
      await sendMessages(context, { id, plan, total }, { otherCluster, secret });
    } else if (source !== undefined) {
      const start = { id, plan: { ...plan, rate: rate ?? 0 }, total };
      const options = { availablePartitions: [], checksSchemas: problem?.code !== schemaConsentCode };
      await withBatchReader({ source, choices: plan.choices, view: null }, (reader) =>
        runImport(context, start, { ...reader, ...options }),
      ).catch((error: unknown) => {
        // The kept file may have been moved, so the user can choose it again.
        kept = {};
        throw error;
      });
    }
    open = false;
  }
</script>

<Button size="small" onclick={() => ([kept, chosen, open] = [findKeptInput(job.id), undefined, true])}>Continue…</Button
>
<Dialog bind:open title={summary.title} width={480}>
  <DialogForm
    onsubmit={resume}
    onclose={() => (open = false)}
    submit="Continue"
    disabled={needsSource && chosen === undefined}
  >
    <p>{summary.account.join(' ')}</p>
    {#if job.plan.action === 'export'}
      <p class="note">The rest is saved as a file of its own.</p>
    {:else if job.plan.action === 'import' && needsSource}
      {@const { fileName } = job.plan}
      <Field label={fileName === null ? 'Paste the same text again' : `Choose ${fileName} again`}>
        {#snippet control(props)}
          {#if fileName === null}
            <textarea
              {...props}
              rows="4"
              class="mono"
              oninput={(event) => (chosen = new Blob([event.currentTarget.value]))}></textarea>
          {:else}
            <input {...props} type="file" onchange={(event) => (chosen = event.currentTarget.files?.[0])} />
          {/if}
        {/snippet}
      </Field>
    {:else if job.plan.action === 'send-to' && job.plan.masking !== null && kept.secret === undefined}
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
    {#if job.plan.action === 'import'}<NumberField
        label="Records/s"
        min={1}
        max={100_000}
        placeholder="no limit"
        bind:value={rate}
      />{/if}
    {#if job.problem?.code === schemaConsentCode}
      <FormConsent warning={job.problem.message} label="Write the bytes unchanged" />
    {/if}
  </DialogForm>
</Dialog>
