<!--
  Copies the selected messages to another topic, optionally with origin headers, for example to replay a dead-letter
  queue.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import {
    copiedRecordsMax,
    type MessageView,
    type ProducedRecord,
  } from '../../../main/contract/endpoints/messages.ts';
  import { bytesOfBase64 } from '../../../main/core/bytes.ts';
  import {
    findSchemaHeader,
    type RecordPart,
    schemaReferenceOf,
  } from '../../../main/serde/decoders/schema-reference.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { formatCount, plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import Switch from '../../ui/Switch.svelte';
  import { inLogOrder } from './log-order.ts';
  import RetentionWarning from './RetentionWarning.svelte';
  import SchemaConsent from './SchemaConsent.svelte';

  type Props = { open: boolean; topic: string; messages: readonly MessageView[] };
  let { open = $bindable(), topic, messages }: Props = $props();
  const { cluster, notices, router } = getPage();
  const portionBytesMax = 4 * 1024 * 1024;
  const model = getModel();

  const targets = $derived(model.current.topics.filter((one) => !one.internal));
  /** Empty until the user picks a topic, so that nothing is sent to a default by accident. */
  let target = $state('');
  let samePartition = $state(false);
  let keepTime = $state(true);
  let keepPlace = $state(true);
  let running = $state.raw<AbortController | null>(null);
  let results = $state.raw<readonly ProducedRecord[]>([]);
  /** The topic that `results` refer to. */
  let sentTo = $state('');
  $effect(() => {
    // Keep the results of a send that is still running when the dialog reopens.
    if (open && untrack(() => running) === null) results = [];
  });
  const writtenOf = (some: readonly ProducedRecord[]): number => some.filter((result) => 'offset' in result).length;
  const written = $derived(writtenOf(results));
  const refused = $derived(results.find((result) => 'code' in result) ?? null);
  const sendable = $derived(inLogOrder(messages.filter((message) => message.control === null)));
  const oldestTimestamp = $derived.by(() => {
    const timestamps = sendable.map(({ timestamp }) => Number(timestamp)).filter((timestamp) => timestamp >= 0);
    return timestamps.length === 0 ? null : Math.min(...timestamps);
  });

  const unframed = $derived({ key: hasUnframed('key'), value: hasUnframed('value') });
  let isCheckingSchema = $state(false);

  function hasUnframed(part: RecordPart): boolean {
    return sendable.some((message) => {
      const [bytes, header] = [message[part], findSchemaHeader(part, message.headers)];
      if (bytes === null) return false;
      return schemaReferenceOf(bytesOfBase64(bytes), header === null ? null : bytesOfBase64(header)) === null;
    });
  }

  async function send(): Promise<void> {
    const controller = new AbortController();
    const how = { topic, target, samePartition, sameTimestamp: keepTime, origin: keepPlace };
    // Take a snapshot, because the selection and topic can change while the send is in flight.
    const all = sendable;
    running = controller;
    results = [];
    sentTo = target;
    try {
      for (let from = 0; from < all.length && !controller.signal.aborted;) {
        const portion = portionFrom(all, from);
        const answer = await cluster.bridge.request('messages.copy', {
          places: portion.map(({ partition, offset }) => ({ partition, offset })),
          ...how,
        });
        results = [...results, ...answer.results];
        from += portion.length;
      }
      if (!open)
        notices.done(`${formatCount(writtenOf(results))} of ${plural(all.length, 'message')} written to ${sentTo}.`, {
          label: 'Show them',
          run: () => router.go('messages', [sentTo]),
        });
    } finally {
      running = null;
    }
  }

  /** Returns a batch that is small enough for progress updates and timely cancellation. */
  function portionFrom(all: readonly MessageView[], from: number): readonly MessageView[] {
    let bytes = 0;
    let end = from;
    while (end < all.length && end - from < copiedRecordsMax && bytes < portionBytesMax) {
      bytes += (all[end]?.keyBytes ?? 0) + (all[end]?.valueBytes ?? 0);
      end += 1;
    }
    return all.slice(from, end);
  }
</script>

<Dialog bind:open title="Send {plural(sendable.length, 'message')} to another topic" width={480}>
  <DialogForm
    onsubmit={send}
    onclose={() => (open = false)}
    submit="Send"
    close="Close"
    disabled={sendable.length === 0 || target === '' || isCheckingSchema}
  >
    <fieldset disabled={running !== null}>
      <Field label="Topic">
        {#snippet control(props)}
          <select {...props} bind:value={target}>
            <option value="" disabled>Choose a topic</option>
            {#each targets as one (one.topic)}<option value={one.topic}>{one.topic}</option>{/each}
          </select>
        {/snippet}
      </Field>
      <Switch
        label="Original topic, partition, offset and time as headers"
        checked={keepPlace}
        onchange={(on) => (keepPlace = on)}
      />
      <Switch label="Keep the timestamps" checked={keepTime} onchange={(on) => (keepTime = on)} />
      <Switch label="Keep the partition numbers" checked={samePartition} onchange={(on) => (samePartition = on)} />
    </fieldset>
    {#if target !== ''}<SchemaConsent
        topic={target}
        {unframed}
        source={target}
        bind:isChecking={isCheckingSchema}
      />{/if}
    {#if keepTime && target !== ''}<RetentionWarning topic={target} {oldestTimestamp} />{/if}
    {#if messages.length > sendable.length}
      <p class="note">
        Control records are transaction markers and are not sent: {messages.length - sendable.length} skipped.
      </p>
    {/if}
    {#if refused && 'code' in refused}<p class="lost" role="alert">{refused.code}: {refused.message}</p>{/if}
    {#snippet before()}
      {#if running}
        <ProgressBar
          label="Messages sent"
          done={results.length}
          of={sendable.length}
          text="{formatCount(results.length)} of {formatCount(sendable.length)}"
          oncancel={() => running?.abort()}
        />
      {:else if results.length > 0}
        <span class="ok" role="status">{plural(written, 'message')} written to {sentTo}</span>
        <Button
          size="small"
          onclick={() => {
            open = false;
            router.go('messages', [sentTo]);
          }}>Show them</Button
        >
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
  .ok {
    color: var(--ok-text);
    font-size: var(--size-table);
  }
  .lost {
    color: var(--lost-text);
    font-size: var(--size-table);
    overflow-wrap: anywhere;
  }
</style>
