<!--
  Copies the selected messages to another topic, for example to replay a dead-letter queue. The topic may be in another
  cluster. The user can mask fields, and add headers that record where each message came from.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ErrorResponse, OutputOf } from '../../../main/contract/contract.ts';
  import type { RecordView } from '../../../main/contract/endpoints/records.ts';
  import type { WorkspaceView } from '../../../main/contract/workspace-views.ts';
  import { decodeBase64 } from '../../../main/core/encoding/bytes.ts';
  import {
    findSchemaHeader,
    type RecordPart,
    findSchemaIdOrGuid,
  } from '../../../main/serde/decoders/schema-reference.ts';
  import type { MaskingSettings } from '../../../main/serde/masking/mask-rules.ts';
  import { linkForWorkspace } from '../../engine/scoped-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import FormConsent from '../../ui/FormConsent.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import Switch from '../../ui/Switch.svelte';
  import { mergeRecordsInLogOrder } from '../../../main/records/common/log-order.ts';
  import MaskEditor from './masking/MaskEditor.svelte';
  import TombstoneWarning from './TombstoneWarning.svelte';
  import RetentionWarning from './RetentionWarning.svelte';
  import SchemaConsent from './SchemaConsent.svelte';
  import { isPreviewOutdated, PreviewedTopics } from '../../state/previewed-topics.svelte.ts';
  import { identifyTopics, type Previewed } from '../../../main/contract/previewed.ts';
  import JobStatus from './jobs/JobStatus.svelte';
  import { DialogJob } from './jobs/dialog-job.svelte.ts';
  import PartitionerWarning from './PartitionerWarning.svelte';
  import type { PlanOf } from '../../../main/contract/record-job-views.ts';
  import { measureKeyPlacement, type Partitioner } from '../../../main/serde/records/key-placement.ts';
  import { isUncommitted } from '../../../main/serde/records/record-text.ts';
  import { identifyRecords, toSelection } from '../../../main/records/common/selection.ts';

  type Props = { open: boolean; topic: string; messages: readonly RecordView[] };
  let { open = $bindable(), topic, messages }: Props = $props();
  const { link, router, workspaces } = getPage();
  const model = getModel();
  // The messages were read before the dialog opened, so they belong to the topic for which the list was mounted.
  const preview = new PreviewedTopics(() => [topic]);

  const currentWorkspaceId = $derived(workspaces.find(router.route.workspace)?.id);
  const otherWorkspaces = $derived(
    (workspaces.list?.workspaces ?? []).filter(({ id, state }) => id !== currentWorkspaceId && state === 'running'),
  );
  /** The workspace id of the target cluster, or '' for the displayed cluster. */
  let clusterId = $state('');
  const otherWorkspace = $derived(clusterId === '' ? null : workspaces.find(clusterId));
  const isProduction = $derived(
    otherWorkspace?.settings.kind === 'external' && otherWorkspace.settings.environment === 'production',
  );
  const snapshot = new RequestState<OutputOf<'cluster.snapshot'>>();
  const otherCluster = $derived.by(() => {
    if (clusterId === '') return null;
    const { request } = linkForWorkspace(link, clusterId).bridge;
    return { request, hasRegistry: Boolean(snapshot.value?.view.schemaRegistryUrl) };
  });
  const hasClusterChoice = $derived(otherWorkspaces.length > 0 || otherCluster !== null);
  let registersSchemas = $state(false);
  let masking = $state.raw<MaskingSettings | null>(null);
  let isMaskingValid = $state(true);

  const allTargets = $derived(otherCluster === null ? model.current.topics : (snapshot.value?.view.topics ?? []));
  const targets = $derived(allTargets.filter((one) => !one.internal));
  /** The target topic. It has no default, so that nothing is sent to the wrong topic by accident. */
  let target = $state('');
  let refusal = $state.raw<ErrorResponse | null>(null);
  /** The target as it was when the user chose it, or when a send was last refused as outdated. */
  let previewedTarget: Previewed = {};
  function bindToTarget(): void {
    previewedTarget = {
      clusterId: otherCluster === null ? model.current.facts.clusterId : snapshot.value?.view.clusterId,
      topics: identifyTopics({ topics: targets }, [target]),
    };
  }
  $effect(() => {
    if (open && target !== '') untrack(bindToTarget);
  });
  let samePartition = $state(false);
  let keepTime = $state(true);
  let isCheckingKeys = $state(false);
  let needsTimestampChoice = $state(false);
  let addsOriginHeaders = $state(true);
  let includesUncommitted = $state(false);
  let partitioner = $state<Partitioner>('murmur2');
  /** The job that was started since the dialog opened. An earlier one appears with the other jobs of the cluster. */
  const job = new DialogJob(getPage());
  const { record } = $derived(job);
  let isSending = $state(false);
  const stopped = $derived(record?.state === 'stopped' ? record : null);
  const isLocked = $derived(isSending || stopped !== null);
  $effect(() => {
    if (!open || untrack(() => isSending)) return;
    includesUncommitted = false;
    job.clear();
  });
  const dataRecords = $derived(messages.filter((message) => message.control === null));
  const uncommittedCount = $derived(dataRecords.filter(isUncommitted).length);
  const sendable = $derived(
    mergeRecordsInLogOrder(dataRecords.filter((message) => includesUncommitted || !isUncommitted(message))),
  );
  const sourceKeys = $derived.by(() => {
    const keys = sendable.flatMap(({ key, keyBytes, partition }) => {
      const bytes = key === null ? null : decodeBase64(key);
      return bytes?.length === keyBytes ? [{ key: bytes, partition }] : [];
    });
    return measureKeyPlacement(
      keys,
      untrack(() => model.current.topics.find((one) => one.topic === topic)?.partitionCount ?? null),
    );
  });
  const oldestTimestamp = $derived.by(() => {
    const timestamps = sendable.map(({ timestamp }) => Number(timestamp)).filter((timestamp) => timestamp >= 0);
    return timestamps.length === 0 ? null : Math.min(...timestamps);
  });

  const unframed = $derived({ key: hasPart('key', false), value: hasPart('value', false) });
  const hasSchemaIds = $derived(hasPart('key', true) || hasPart('value', true));
  let isCheckingSchema = $state(false);

  function hasPart(part: RecordPart, isFramed: boolean): boolean {
    return sendable.some((message) => {
      const [bytes, header] = [message[part], findSchemaHeader(part, message.headers)];
      if (bytes === null) return false;
      const reference = findSchemaIdOrGuid(decodeBase64(bytes), header === null ? null : decodeBase64(header));
      return (reference !== null) === isFramed;
    });
  }

  function planSend(): PlanOf<'send-to'> {
    return {
      action: 'send-to',
      topic,
      previewed: { topics: preview.topics, records: identifyRecords(topic, sendable) },
      selection: toSelection(sendable),
      target,
      workspace: clusterId === '' ? null : { id: clusterId, name: otherWorkspace?.name ?? clusterId },
      previewedTarget,
      partitioner,
      samePartition,
      sameTimestamp: keepTime,
      origin: addsOriginHeaders,
      includesUncommitted,
      registersSchemas,
      masking: masking && { rules: masking.rules, shown: masking.shown },
    };
  }

  async function send(): Promise<void> {
    isSending = true;
    try {
      if (stopped !== null) await job.continue({ jobId: stopped.id });
      else await job.start({ plan: planSend(), total: sendable.length, secret: masking?.secret });
    } catch (error) {
      if (isPreviewOutdated(error)) {
        if (otherCluster !== null) await loadOtherCluster();
        bindToTarget();
      }
      throw error;
    } finally {
      isSending = false;
    }
  }

  function showSent(): void {
    if (record?.plan.action !== 'send-to') return;
    const sentTo = record.plan;
    open = false;
    if (sentTo.workspace === null) return router.go('messages', [sentTo.target]);
    router.enter(sentTo.workspace.id, 'messages');
    router.replace('messages', [sentTo.target]);
  }

  function chooseCluster(id: string): void {
    [clusterId, target, refusal] = [id, '', null];
    if (id !== '') void loadOtherCluster({ forget: true });
  }

  function loadOtherCluster(options = {}): Promise<void> {
    return snapshot.load(link.bridge.request('cluster.snapshot', {}, clusterId), options);
  }

  function clusterLabel({ name, settings }: WorkspaceView): string {
    if (settings.kind === 'local') return name;
    return `${name} (${settings.readOnly ? 'read-only' : settings.environment})`;
  }
</script>

<Dialog
  changesCluster={clusterId === ''}
  bind:open
  title="Send {plural(sendable.length, 'record')} to another topic"
  width={masking === null ? 480 : 760}
>
  <DialogForm
    bind:refusal
    onsubmit={send}
    onclose={() => (open = false)}
    submit={stopped === null ? 'Send' : 'Continue'}
    close="Close"
    disabled={
      isSending ||
      sendable.length === 0 ||
      target === '' ||
      isCheckingSchema ||
      isCheckingKeys ||
      needsTimestampChoice ||
      !isMaskingValid
    }
  >
    <fieldset class={{ two: masking !== null }} disabled={isLocked}>
      {#if hasClusterChoice}
        <Field label="Cluster">
          {#snippet control(props)}
            <select {...props} value={clusterId} onchange={(event) => chooseCluster(event.currentTarget.value)}>
              <option value="">This cluster</option>
              {#each otherWorkspaces as one (one.id)}
                {const isReadOnly = $derived(one.settings.kind === 'external' && one.settings.readOnly)}
                <option value={one.id} disabled={isReadOnly}>{clusterLabel(one)}</option>
              {/each}
            </select>
          {/snippet}
        </Field>
      {/if}
      {#if otherCluster !== null && snapshot.refusal !== null}
        <RefusalBox refusal={snapshot.refusal} onretry={loadOtherCluster} />
      {/if}
      <Field label="Topic" wide={!hasClusterChoice}>
        {#snippet control(props)}
          <select {...props} bind:value={target} onchange={() => (refusal = null)}>
            <option value="" disabled>Choose a topic</option>
            {#each targets as one (one.topic)}<option value={one.topic}>{one.topic}</option>{/each}
          </select>
        {/snippet}
      </Field>
      <Switch
        label="Original topic, partition, offset and time as headers"
        checked={addsOriginHeaders}
        onchange={(on) => (addsOriginHeaders = on)}
      />
      <Switch label="Keep the timestamps" checked={keepTime} onchange={(on) => (keepTime = on)} />
      <Switch label="Keep the partition numbers" checked={samePartition} onchange={(on) => (samePartition = on)} />
      {#if otherCluster?.hasRegistry === true && hasSchemaIds}
        <Switch
          label="Register schemas that the target lacks"
          tip="Schema ids are changed to those of the target’s registry. A record whose schema is missing there is skipped."
          checked={registersSchemas}
          onchange={(on) => (registersSchemas = on)}
        />
      {/if}
      {#if uncommittedCount > 0}
        <Switch
          label="Include {plural(uncommittedCount, 'aborted or uncommitted record')}"
          tip="Their copies would be committed, so every consumer would read them."
          checked={includesUncommitted}
          onchange={(on) => (includesUncommitted = on)}
        />
      {/if}
      <MaskEditor
        topics={[topic]}
        places={sendable.map(({ partition, offset }) => ({ partition, offset }))}
        onchange={(chosen, isValid) => ([masking, isMaskingValid] = [chosen, isValid])}
      />
    </fieldset>
    {#if !samePartition && !isLocked && target !== '' && sourceKeys.sampled > 0}
      <PartitionerWarning
        topic={target}
        source={sourceKeys}
        other={otherCluster}
        bind:partitioner
        bind:isChecking={isCheckingKeys}
      />
    {/if}
    {#if
      !samePartition && partitioner === 'murmur2' && sendable.some(({ key, value }) => key !== null && value === null)
    }
      <TombstoneWarning
        partitionCount={targets.find((one) => one.topic === target)?.partitionCount ?? 0}
        advice="If both topics are partitioned alike, keep the partition numbers."
      />
    {/if}
    {#if otherCluster !== null && target !== ''}
      {#key clusterId}
        {#if isProduction}
          <FormConsent warning="{otherWorkspace?.name} is a production cluster." label="Write to production" />
        {/if}
        {#if hasSchemaIds && !otherCluster.hasRegistry}
          <FormConsent
            warning="No schema registry is known for {otherWorkspace?.name}, so the schema ids can’t be translated. A consumer that uses another registry could read wrong data."
            label="Keep the schema ids"
          />
        {/if}
      {/key}
    {/if}
    {#if target !== ''}
      <SchemaConsent
        topic={target}
        {unframed}
        source={target}
        other={otherCluster}
        bind:isChecking={isCheckingSchema}
      />
    {/if}
    {#if keepTime && target !== ''}
      <RetentionWarning
        topic={target}
        {oldestTimestamp}
        other={otherCluster}
        isStarted={isLocked}
        onreplace={() => (keepTime = false)}
        bind:needsChoice={needsTimestampChoice}
      />
    {/if}
    {#if messages.length > dataRecords.length}
      <p class="note">
        Control records are transaction markers and are not sent: {messages.length - dataRecords.length} skipped.
      </p>
    {/if}
    {#each job.details.maskingNotes ?? [] as note (note)}<p class="note">{note}</p>{/each}
    {#snippet before()}
      {#if record !== null}<JobStatus {record} label="Records sent" />{/if}
      {#if record !== null && !isSending}
        <Button size="small" onclick={showSent}>Show them</Button>
      {/if}
    {/snippet}
  </DialogForm>
</Dialog>

<style>
  fieldset {
    display: grid;
    gap: 12px;
    margin: 0;
    padding: 0;
    border: 0;
    min-width: 0;
  }
  fieldset.two {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 8px 12px;
  }
</style>
