<!-- The form that starts a probe: the program's command, its topics and the delivery guarantee to test. -->
<script lang="ts">
  import * as v from 'valibot';
  import Play from '@lucide/svelte/icons/play';
  import type { Refusal } from '../../../main/contract/contract.ts';
  import { deliveryGuarantees, type DeliveryGuarantee } from '../../../main/contract/probe-views.ts';
  import { splitCommand } from './command-line.ts';
  import { toRefusal } from '../../engine/engine-link.ts';
  import { getPage } from '../../state/context.ts';
  import { rememberForm } from '../../state/form-memory.svelte.ts';
  import { guaranteeLabels, parseEnvironmentVariables } from './probe-words.ts';
  import Button from '../../ui/Button.svelte';
  import ChoiceField from '../../ui/ChoiceField.svelte';
  import Field from '../../ui/Field.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';

  const { cluster, clusterPreferences } = getPage();

  let command = $state('');
  let from = $state('');
  let to = $state('');
  let directory = $state('');
  let match = $state('');
  let check = $state('');
  let record = $state('');
  let environment = $state('');
  let promise = $state<DeliveryGuarantee>('at-least-once');
  let minutes = $state<number | null>(5);
  let partitions = $state<number | null>(2);
  let wasSent = $state(false);
  let sending = $state(false);
  let refusal = $state.raw<Refusal | null>(null);

  // The environment is not remembered, because it commonly holds credentials.
  rememberForm(clusterPreferences, 'probe', {
    schema: v.object({
      command: v.string(),
      from: v.string(),
      to: v.string(),
      directory: v.string(),
      match: v.string(),
      check: v.string(),
      record: v.string(),
      promise: v.picklist(deliveryGuarantees),
      minutes: v.nullable(v.number()),
      partitions: v.nullable(v.number()),
    }),
    read: () => ({ command, from, to, directory, match, check, record, promise, minutes, partitions }),
    write: (saved) => ({ command, from, to, directory, match, check, record, promise, minutes, partitions } = saved),
  });

  const words = $derived(splitCommand(command));
  const checkWords = $derived(splitCommand(check));
  const env = $derived(parseEnvironmentVariables(environment));
  const needed = (text: string): string | null => (wasSent && text.trim() === '' ? 'needed' : null);
  const commandError = $derived(words === null ? 'a quote is not closed' : needed(command));
  const toError = $derived(to.trim() === '' && check.trim() === '' ? needed(to) : null);

  async function start(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    wasSent = true;
    refusal = null;
    const isWhole =
      from.trim() !== '' && (to.trim() !== '' || check.trim() !== '') && minutes !== null && partitions !== null;
    if (words === null || words.length === 0 || checkWords === null || env === null || !isWhole) return;
    const given = (name: string, text: string) => (text.trim() === '' ? {} : { [name]: text.trim() });
    sending = true;
    try {
      await cluster.bridge.request('probe.start', {
        command: [...words],
        from: from.trim(),
        ...given('to', to),
        ...given('directory', directory),
        ...given('match', match),
        ...given('record', record),
        ...(checkWords.length === 0 ? {} : { check: [...checkWords] }),
        env,
        promise,
        partitions: partitions ?? 2,
        forMs: (minutes ?? 5) * 60_000,
      });
    } catch (error) {
      refusal = toRefusal(error);
    } finally {
      sending = false;
    }
  }
</script>

<form onsubmit={start} novalidate aria-label="Probe a program">
  <Field
    label="Command"
    hint={'{bootstrap} is the cluster’s address, also in HIGHWATER_BOOTSTRAP'}
    wide
    error={commandError}
  >
    {#snippet control(props)}<input
        {...props}
        class="mono"
        spellcheck="false"
        autocomplete="off"
        placeholder={'node service.js {bootstrap}'}
        bind:value={command}
      />{/snippet}
  </Field>
  <Field label="Reads topic" error={needed(from)}>
    {#snippet control(props)}<input {...props} spellcheck="false" placeholder="orders" bind:value={from} />{/snippet}
  </Field>
  <Field label="Writes topic" error={toError}>
    {#snippet control(props)}<input {...props} spellcheck="false" placeholder="invoices" bind:value={to} />{/snippet}
  </Field>
  <div class="wide">
    <ChoiceField
      label="It must handle each record"
      choices={deliveryGuarantees.map((value) => ({ value, label: guaranteeLabels[value].label }))}
      value={promise}
      onchange={(next: DeliveryGuarantee) => (promise = next)}
      meaning={guaranteeLabels[promise].meaning}
    />
  </div>
  <details class="wide">
    <summary>More settings</summary>
    <div class="more">
      <Field label="Folder" hint="where the command runs">
        {#snippet control(props)}<input
            {...props}
            class="mono"
            spellcheck="false"
            placeholder="where Highwater was started"
            bind:value={directory}
          />{/snippet}
      </Field>
      <Field label="Id of the record in a result" hint="an expression">
        {#snippet control(props)}<input
            {...props}
            class="mono"
            spellcheck="false"
            placeholder="key"
            bind:value={match}
          />{/snippet}
      </Field>
      <Field label="Value of the records" hint={'{id} and {number} are filled in'}>
        {#snippet control(props)}<input
            {...props}
            class="mono"
            spellcheck="false"
            placeholder={'{"id":"{id}","number":{number}}'}
            bind:value={record}
          />{/snippet}
      </Field>
      <Field
        label="Command that prints the ids of all results"
        hint="for results outside Kafka"
        error={checkWords === null ? 'a quote is not closed' : null}
      >
        {#snippet control(props)}<input {...props} class="mono" spellcheck="false" bind:value={check} />{/snippet}
      </Field>
      <Field label="Environment" hint="NAME=value, one per line" error={env === null ? 'a line has no "="' : null} wide>
        {#snippet control(props)}<textarea {...props} class="mono" rows="2" spellcheck="false" bind:value={environment}
          ></textarea>{/snippet}
      </Field>
      <NumberField label="Partitions of both topics" min={1} max={12} required bind:value={partitions} />
      <NumberField label="At most" hint="minutes" min={1} max={60} required bind:value={minutes} />
    </div>
  </details>
  {#if refusal}<div class="wide"><RefusalBox {refusal} /></div>{/if}
  <p class="wide last">
    <Button look="primary" type="submit" disabled={sending}><Play size={14} /> Probe it</Button>
    <span>The program runs on this computer, against a new cluster that is removed afterwards.</span>
  </p>
</form>

<style>
  form,
  .more {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 12px 16px;
  }
  form {
    max-width: 720px;
  }
  .wide {
    grid-column: 1 / -1;
  }
  .more {
    padding-top: 12px;
  }
  summary {
    cursor: pointer;
    font-weight: 500;
  }
  .mono {
    font-family: var(--font-mono);
    font-size: var(--size-table);
  }
  .last {
    display: flex;
    align-items: center;
    gap: 12px;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
</style>
