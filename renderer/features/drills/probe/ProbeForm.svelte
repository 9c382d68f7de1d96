<!--
  The form that starts a probe, which runs the user's program and injects faults at its Kafka requests. The main inputs
  are the command, the topics and the delivery guarantee to test.
-->
<script lang="ts">
  import * as v from 'valibot';
  import Play from '@lucide/svelte/icons/play';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import { deliveryGuarantees, type DeliveryGuarantee } from '../../../../main/contract/probe-views.ts';
  import { recordIdKinds, type RecordIdKind } from '../../../../main/contract/program-settings.ts';
  import { splitCommand, takeLeadingVariables } from './command-line.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { rememberForm } from '../../../state/form-memory.svelte.ts';
  import { guaranteeLabels, parseEnvironmentVariables } from './probe-words.ts';
  import { actOnce } from '../../../ui/act-once.ts';
  import Button from '../../../ui/Button.svelte';
  import ChoiceField from '../../../ui/ChoiceField.svelte';
  import Field from '../../../ui/Field.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import { getProbeDraft } from './probe-draft.svelte.ts';

  const { cluster, clusterPreferences, router, workspaces } = getPage();
  const draft = getProbeDraft(workspaces.keyOf(router.route.workspace));

  const idLabels: Readonly<Record<RecordIdKind, string>> = {
    text: 'Text',
    uuid: 'UUID',
    integer: 'Integer',
    sequential: 'Sequential',
  };
  const textSchema = v.object({
    command: v.string(),
    from: v.string(),
    to: v.string(),
    directory: v.string(),
    match: v.string(),
    check: v.string(),
    verify: v.string(),
    record: v.string(),
    key: v.string(),
    schema: v.string(),
    message: v.string(),
    file: v.string(),
    reset: v.string(),
    send: v.string(),
    ready: v.string(),
  });
  type TextSetting = keyof v.InferOutput<typeof textSchema>;

  let texts = $state<Record<TextSetting, string>>({
    ...draft.commands,
    from: '',
    to: '',
    directory: '',
    match: '',
    record: '',
    key: '',
    schema: '',
    message: '',
    file: '',
    ready: '',
  });
  let ids = $state<RecordIdKind>('text');
  let port = $state<number | null>(null);
  let registryPort = $state<number | null>(null);
  let guarantee = $state<DeliveryGuarantee>('at-least-once');
  let minutes = $state<number | null>(5);
  let partitions = $state<number | null>(2);
  let wasSubmitted = $state(false);
  let sending = $state(false);
  let refusal = $state.raw<ErrorResponse | null>(null);

  const commandSettings = ['command', 'check', 'verify', 'reset', 'send'] as const;
  $effect(() => {
    for (const name of commandSettings) draft.commands[name] = texts[name];
  });
  rememberForm(clusterPreferences, 'probe', {
    schema: v.object({
      ...v.omit(textSchema, commandSettings).entries,
      ids: v.picklist(recordIdKinds),
      port: v.nullable(v.number()),
      registryPort: v.nullable(v.number()),
      promise: v.picklist(deliveryGuarantees),
      minutes: v.nullable(v.number()),
      partitions: v.nullable(v.number()),
    }),
    read: () => ({
      ...v.parse(v.omit(textSchema, commandSettings), texts),
      ids,
      port,
      registryPort,
      promise: guarantee,
      minutes,
      partitions,
    }),
    write: (saved) => {
      ({ ids, port, registryPort, promise: guarantee, minutes, partitions } = saved);
      texts = v.parse(textSchema, { ...texts, ...saved });
    },
  });

  const env = $derived(parseEnvironmentVariables(draft.environment));
  const headers = $derived(parseEnvironmentVariables(draft.headers));
  const requiredError = (...names: TextSetting[]): string | null =>
    wasSubmitted && names.every((name) => texts[name].trim() === '') ? 'needed' : null;
  const quoteError = (name: TextSetting): string | null =>
    splitCommand(texts[name]) === null ? 'a quote is not closed' : null;
  const errors: Partial<Record<TextSetting, string | null>> = $derived({
    command: quoteError('command') ?? requiredError('command'),
    from: requiredError('from', 'send'),
    to: requiredError('to', 'check', 'verify'),
    verify: quoteError('verify'),
    check: quoteError('check'),
    reset: quoteError('reset'),
    send: quoteError('send'),
  });

  const textOf = (name: TextSetting): string | undefined => texts[name].trim() || undefined;
  const topicsOf = (name: TextSetting): string[] => texts[name].split(/[\s,]+/).filter((topic) => topic !== '');
  const wordsOf = (name: TextSetting): string[] | undefined =>
    textOf(name) === undefined ? undefined : [...(splitCommand(texts[name]) ?? [])];

  async function start(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    wasSubmitted = true;
    refusal = null;
    if (Object.values(errors).some(Boolean) || env === null || headers === null) return;
    if (minutes === null || partitions === null) return;
    sending = true;
    try {
      const { variables, command } = takeLeadingVariables(wordsOf('command') ?? []);
      const request = {
        command,
        from: topicsOf('from'),
        to: topicsOf('to'),
        directory: textOf('directory'),
        match: textOf('match'),
        check: wordsOf('check'),
        verify: wordsOf('verify'),
        reset: wordsOf('reset'),
        send: wordsOf('send'),
        record: textOf('record'),
        key: textOf('key'),
        schema: textOf('schema'),
        message: textOf('message'),
        file: textOf('file'),
        ready: textOf('ready'),
        port: port ?? undefined,
        registryPort: registryPort ?? undefined,
        ids,
        headers,
        env: { ...env, ...variables },
        promise: guarantee,
        partitions,
        forMs: minutes * 60_000,
      };
      draft.requests.set((await cluster.bridge.request('probe.start', request)).probeId, request);
    } catch (error) {
      refusal = toDisplayableError(error);
    } finally {
      sending = false;
    }
  }
</script>

{#snippet textField(name: TextSetting, label: string, hint = '', placeholder = '', wide = false)}
  <Field {label} {hint} {wide} error={errors[name] ?? null}>
    {#snippet control(props)}
      <input {...props} class="mono" spellcheck="false" autocomplete="off" {placeholder} bind:value={texts[name]} />
    {/snippet}
  </Field>
{/snippet}

<form onsubmit={actOnce(() => start)} novalidate aria-label="Probe a program">
  {@render textField(
    'command',
    'Command',
    '{bootstrap}, {registry}, {port} and {instance} are filled in',
    'node service.js {bootstrap}',
    true,
  )}
  {@render textField('from', 'Reads topics', 'separated by commas', 'orders')}
  {@render textField('to', 'Writes topics', 'separated by commas', 'invoices')}
  <div class="wide">
    <ChoiceField
      label="Required guarantee"
      choices={deliveryGuarantees.map((value) => ({ value, label: guaranteeLabels[value].label }))}
      value={guarantee}
      onchange={(next: DeliveryGuarantee) => (guarantee = next)}
      meaning={guaranteeLabels[guarantee].meaning}
    />
  </div>
  <details class="wide">
    <summary>More settings</summary>
    <div class="more">
      <h3>Program</h3>
      {@render textField('directory', 'Folder', 'where the commands run', 'where Highwater was started')}
      {@render textField('ready', 'Ready text', 'printed when the program has started')}
      <Field label="Environment" hint="NAME=value, one per line" error={env === null ? 'a line has no "="' : null} wide>
        {#snippet control(props)}
          <textarea {...props} class="mono" rows="2" spellcheck="false" bind:value={draft.environment}></textarea>
        {/snippet}
      </Field>
      <h3>Input records</h3>
      {@render textField('record', 'Value', '{id} and {number} are filled in', '{"id":"{id}","number":{number}}')}
      {@render textField('key', 'Key', '', '{id}')}
      {@render textField('schema', 'Schema file', 'Avro, Protobuf or JSON Schema')}
      {@render textField('message', 'Protobuf message type', '', 'the first in the file')}
      <Field label="Headers" hint="name=value, one per line" error={headers === null ? 'a line has no "="' : null}>
        {#snippet control(props)}
          <textarea {...props} class="mono" rows="2" spellcheck="false" bind:value={draft.headers}></textarea>
        {/snippet}
      </Field>
      <ChoiceField
        label="Ids"
        choices={recordIdKinds.map((value) => ({ value, label: idLabels[value] }))}
        value={ids}
        onchange={(next: RecordIdKind) => (ids = next)}
      />
      {@render textField('send', 'Send command', 'passes {record} to a program that only produces', '', true)}
      <h3>Results</h3>
      {@render textField('match', 'Id of the record in a result', 'an expression', 'key', true)}
      {@render textField('check', 'Check command', 'prints the ids of results outside Kafka')}
      {@render textField('reset', 'Reset command', 'runs first, to clear a database')}
      {@render textField('verify', 'Verify command', 'exits with 0 if the results match the file {inputs}', '', true)}
      <h3>Cluster</h3>
      {@render textField('file', 'Project file', 'other topics, schemas and seed data', 'highwater.yaml', true)}
      <NumberField label="Broker port" hint="empty for a free port" min={1} max={65_535} bind:value={port} />
      <NumberField
        label="Schema registry port"
        hint="empty for a free port"
        min={1}
        max={65_535}
        bind:value={registryPort}
      />
      <NumberField label="Partitions per topic" min={1} max={12} required bind:value={partitions} />
      <NumberField label="At most" hint="minutes" min={1} max={60} required bind:value={minutes} />
    </div>
  </details>
  {#if refusal}
    <div class="wide"><RefusalBox {refusal} /></div>
  {/if}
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
  .wide {
    grid-column: 1 / -1;
  }
  .more {
    padding-top: 12px;
  }
  h3 {
    grid-column: 1 / -1;
    padding-bottom: 4px;
    border-bottom: 1px solid var(--line);
    font-size: var(--size-body);
    font-weight: 600;
  }
  h3:not(:first-child) {
    margin-top: 8px;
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
