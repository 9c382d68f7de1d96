<!-- Previews where dead letters came from, and copies them back there. Mount it only while it is open. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import {
    type RecordEndpointOutputs,
    type RecordView,
    type PartitionOffset,
  } from '../../../../main/contract/endpoints/records.ts';
  import { type SendBackRisk, sendBackRisks } from '../../../../main/contract/planned-return.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { formatCount, formatList, plural } from '../../../text/format.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import FormWarning from '../../../ui/FormWarning.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import { cellText } from '../record-parts.ts';
  import ProductionConsent from '../ProductionConsent.svelte';
  import { identifyRecords } from '../../../../main/records/common/selection.ts';
  import { describeDestination, describeRisk, describeStatus } from './send-back-text.ts';
  import { PreviewedTopics } from '../../../state/previewed-topics.svelte.ts';
  import JobStatus from '../jobs/JobStatus.svelte';
  import { DialogJob } from '../jobs/dialog-job.svelte.ts';
  import type { PlanOf } from '../../../../main/contract/record-job-views.ts';

  type Props = { topic: string; messages: readonly RecordView[]; onclose: () => void };
  const props: Props = $props();
  const { cluster } = getPage();
  const model = getModel();
  const previewRowsMax = 100;

  // The plan is fixed when the dialog opens, so that exactly the previewed messages are sent.
  const topic = untrack(() => props.topic);
  const messages = untrack(() => props.messages);
  const placeName = ({ partition, offset }: PartitionOffset): string => `${partition} @ ${formatCount(offset)}`;
  const keys = new Map(messages.map((message) => [placeName(message), message.decoded.key]));
  let plan = $state.raw<RecordEndpointOutputs['messages.previewSendBack'] | null>(null);
  let refusal = $state.raw<ErrorResponse | null>(null);
  cluster.bridge
    .request('messages.previewSendBack', {
      topic,
      places: messages.map(({ partition, offset }) => ({ partition, offset })),
    })
    .then((response) => (plan = response))
    .catch((error: unknown) => (refusal = toDisplayableError(error)));

  let acceptedRisks = $state.raw<SendBackRisk[]>([]);
  const planned = $derived(plan?.returns ?? []);
  const returns = $derived(planned.filter(({ risks }) => risks.every((risk) => acceptedRisks.includes(risk))));
  const preview = new PreviewedTopics(() => [topic, ...new Set(planned.map(({ target }) => target))]);
  const mergedCount = $derived(planned.reduce((sum, { letterCount }) => sum + letterCount - 1, 0));
  const targets = $derived(formatList([...new Set(returns.map(({ target }) => target))]));
  const isReadOnly = $derived(model.current.facts.external?.isReadOnly === true);
  let removesHeaders = $state(false);
  const job = new DialogJob(getPage());
  const { record } = $derived(job);

  async function send(): Promise<void> {
    if (record !== null) return job.continue({ jobId: record.id });
    const confirmed: PlanOf<'send-back'> = {
      action: 'send-back',
      topic,
      previewed: { topics: preview.topics, records: identifyRecords(topic, messages) },
      selection: returns.map(({ partition, offset, sizeBytes }) => [partition, offset, sizeBytes]),
      targets: [...new Set(returns.map(({ target }) => target))],
      removesHeaders,
      acceptedRisks,
    };
    await job.start({ plan: confirmed, total: confirmed.selection.length });
  }

  const close = (): void => props.onclose();
</script>

<Dialog
  changesCluster
  bind:open={() => true, close}
  title={returns.length === 0 ? 'Send back' : `Send ${plural(returns.length, 'record')} back to ${targets}`}
  description="Each copy has the same key and value, byte for byte, and the current time. Every group that reads its topic receives it. The dead letters stay in {topic}."
  width={880}
>
  <!-- After a finished send, the form cannot be submitted again, because that would write duplicates. -->
  <DialogForm
    bind:refusal
    onsubmit={send}
    onclose={close}
    submit={record?.state === 'stopped' ? 'Continue' : 'Send back'}
    close="Close"
    disabled={returns.length === 0 || record?.state === 'done' || isReadOnly}
  >
    {#if plan === null && refusal === null}<p class="note">Checking the dead letters…</p>{/if}
    {#if planned.length > 0}
      <!-- A region that scrolls must be reachable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="preview" role="region" aria-label="Preview" tabindex="0">
        <table class="plain-table">
          <thead>
            <tr>
              <th>Partition @ offset</th>
              <th>Key</th>
              <th>Origin</th>
              <th>Failed in group</th>
              <th>Error</th>
              <th>Status</th>
            </tr>
          </thead>
          <tbody>
            {#each planned.slice(0, previewRowsMax) as each (each)}
              {const key = $derived(keys.get(placeName(each)) ?? null)}
              {const groups = $derived(each.groups.join(', '))}
              <tr>
                <td>{placeName(each)}</td>
                <td class="mono">{key === null ? 'null' : cellText(key)}</td>
                <td data-tip={describeDestination(each)}>{describeDestination(each)}</td>
                <td data-tip={groups || null}>{groups || '—'}</td>
                <td data-tip={each.error}>{each.error ?? '—'}</td>
                <td data-tip={describeStatus(each) || null}>{describeStatus(each) || '—'}</td>
              </tr>
            {/each}
          </tbody>
        </table>
      </div>
      {#if planned.length > previewRowsMax}<p class="note">The first {previewRowsMax} records are listed.</p>{/if}
      {#if mergedCount > 0}
        <p class="note">
          {plural(planned.length + mergedCount, 'dead letter')} stem from {plural(planned.length, 'record')}. Each
          record is sent only once.
        </p>
      {/if}
      {#each sendBackRisks as risk (risk)}
        {const count = $derived(planned.filter(({ risks }) => risks.includes(risk)).length)}
        {#if count > 0 && record === null}
          {const { warning, consent } = $derived(describeRisk(risk, count))}
          <FormWarning><p>{warning}</p></FormWarning>
          <Switch
            label={consent}
            checked={acceptedRisks.includes(risk)}
            onchange={(on) =>
              (acceptedRisks = on ? [...acceptedRisks, risk] : acceptedRisks.filter((each) => each !== risk))
            }
          />
        {/if}
      {/each}
      {#if record === null}
        <Switch
          label="Remove the dead-letter headers"
          tip="All headers are kept by default. With its count of attempts, a record may get no further retries in Spring."
          checked={removesHeaders}
          onchange={(on) => (removesHeaders = on)}
        />
      {/if}
      <ProductionConsent />
    {/if}
    {#each Map.groupBy(plan?.skipped ?? [], ({ reason }) => reason) as [reason, { length }] (reason)}
      <FormWarning><p>{plural(length, 'record')} will not be sent: {reason}.</p></FormWarning>
    {/each}
    {#snippet before()}
      {#if record !== null}<JobStatus {record} label="Records sent" />{/if}
    {/snippet}
  </DialogForm>
</Dialog>

<style>
  .preview {
    max-height: 260px;
    overflow-y: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
  }
  table {
    width: 100%;
    table-layout: fixed;
  }
  th:nth-child(-n + 2) {
    width: 120px;
  }
  th:nth-child(3) {
    width: 200px;
  }
  th:last-child {
    width: 160px;
  }
  th,
  td {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
