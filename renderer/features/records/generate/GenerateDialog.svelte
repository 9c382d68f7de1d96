<!-- Starts generating messages into a topic from a schema or a template, with a chosen rate and key distribution. -->
<script lang="ts">
  import * as v from 'valibot';
  import { untrack } from 'svelte';
  import type { RecordGenerationPlan } from '../../../../main/serde/generator/record-generator.ts';
  import { type KeySkew, keyDistributions } from '../../../../main/serde/generator/key-skews.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { rememberForm } from '../../../state/form-memory.svelte.ts';
  import ChoiceField from '../../../ui/ChoiceField.svelte';
  import CodeEditor from '../../../ui/CodeEditor.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import FormConsent from '../../../ui/FormConsent.svelte';
  import FormWarning from '../../../ui/FormWarning.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import InternalTopicConsent from '../InternalTopicConsent.svelte';
  import { keySkewChoices, keySkewDescriptions } from './generate-words.ts';
  import PartitionerWarning from '../PartitionerWarning.svelte';
  import type { Partitioner } from '../../../../main/serde/records/key-placement.ts';
  import { RecordGeneratorForm } from './record-generator-form.svelte.ts';
  import { identifyTopics } from '../../../../main/contract/previewed.ts';

  const { topic, workspace }: { topic: string; workspace: string | null } = $props();
  const { cluster, screen, workspaces, clusterPreferences } = getPage();
  const model = getModel();
  const form = new RecordGeneratorForm(cluster.bridge);
  // Load the schemas only once. `topic` never changes, because the dialog is recreated for each topic.
  untrack(() => void form.load(topic, Boolean(model.current.facts.schemaRegistryUrl)));

  const currentWorkspace = $derived(workspaces.find(workspace));
  const externalWorkspace = $derived(currentWorkspace?.settings.kind === 'external' ? currentWorkspace : null);

  let keyCount = $state<number | null>(1000);
  let skew = $state<KeySkew>('even');
  let perSecond = $state<number | null>(100);
  let seconds = $state<number | null>(null);
  let seed = $state('1');

  // Keep the form's values even after it is submitted, because users often generate the same load again.
  const savedForm = rememberForm(
    clusterPreferences,
    untrack(() => `generate:${topic}`),
    {
      schema: v.object({
        keyCount: v.nullable(v.number()),
        skew: v.picklist(keyDistributions),
        perSecond: v.nullable(v.number()),
        seconds: v.nullable(v.number()),
        seed: v.string(),
        template: v.string(),
      }),
      read: () => ({ keyCount, skew, perSecond, seconds, seed, template: form.template }),
      write: (saved) => ({ keyCount, skew, perSecond, seconds, seed, template: form.template } = saved),
    },
  );

  const close = (): void => void (screen.generateInto = null);

  let partitioner = $state<Partitioner>('murmur2');
  let isCheckingKeys = $state(false);

  async function start(): Promise<void> {
    const parts = form.plan;
    if (parts === null || perSecond === null) return;
    const plan: RecordGenerationPlan = { ...parts, keyCount: keyCount ?? 1, skew, seed };
    const previewed = {
      clusterId: model.current.facts.clusterId,
      topics: identifyTopics(model.current, [topic]),
      schemas: [],
    };
    const options = { topic, plan, previewed, perSecond, forMs: seconds === null ? null : seconds * 1000 };
    await cluster.bridge.request('recordJobs.generate', {
      options: isCheckingKeys ? options : { ...options, partitioner },
    });
    close();
  }
</script>

<Dialog changesCluster bind:open={() => true, close} title="Generate records into {topic}" width={760}>
  <DialogForm
    onsubmit={start}
    onclose={() => {
      savedForm.discard();
      close();
    }}
    submit="Start"
    submitting="Starting…"
    disabled={form.plan === null}
    columns={2}
  >
    {#if externalWorkspace !== null}
      <FormWarning>
        This writes to the external cluster <b>{externalWorkspace.name}</b> at
        <span class="mono">{model.current.facts.bootstrap}</span>.
      </FormWarning>
    {/if}
    <InternalTopicConsent {topic} />
    <PartitionerWarning {topic} bind:partitioner bind:isChecking={isCheckingKeys} />
    <Field label="Values from">
      {#snippet control(props)}
        <select
          {...props}
          value={form.subject ?? ''}
          onchange={({ currentTarget }) => {
            const { value } = currentTarget;
            // Keep showing the old subject until the new one's schema has loaded, because loading may fail.
            currentTarget.value = form.subject ?? '';
            void form.chooseSubject(value || null);
          }}
        >
          <option value="">Template</option>
          {#each form.subjects as subject (subject)}<option value={subject}>{subject}</option>{/each}
        </select>
      {/snippet}
    </Field>
    {#if form.messages.length > 1}
      <Field label="Message">
        {#snippet control(props)}
          <select
            {...props}
            value={form.message ?? form.messages[0]}
            onchange={({ currentTarget }) => form.chooseRecord(currentTarget.value)}
          >
            {#each form.messages as name (name)}<option>{name}</option>{/each}
          </select>
        {/snippet}
      </Field>
    {:else}
      <span></span>
    {/if}
    {#if form.subject === null}
      <div class="part">
        <span class="label">Template</span>
        <CodeEditor bind:text={form.template} language="text" label="Template" height={170} />
        <span class="quiet">
          A name in braces is replaced with a matching sample value: {'{{email}}'}, {'{{city}}'}. Also {'{{1..100}}'},
          {'{{red|green}}'}, and {'{{key}}'} for the record’s key.
        </span>
      </div>
    {/if}
    <div class={['part', { wide: form.subject !== null }]}>
      <span class="label">Example</span>
      <pre class="mono" aria-label="Example">{form.example}</pre>
    </div>
    {#if form.problem !== null}<RefusalBox {...form.problem} />{/if}
    {#if form.lacksSchema}
      <FormConsent
        warning="A schema is unavailable, so plain text would be written. Consumers that need a schema can’t read it."
        label="Send without a schema"
      />
    {/if}
    <Field label="Key">
      {#snippet control(props)}
        <select {...props} bind:value={form.key}>
          {#if form.keySubject !== null}<option value="schema">By {form.keySubject}</option>{/if}
          {#if form.fields.length > 0}
            <optgroup label="A field of the value">
              {#each form.fields as field (field)}<option value="field:{field}">{field}</option>{/each}
            </optgroup>
          {/if}
          <option value="number">key-1, key-2, …</option>
          <option value="none">None</option>
        </select>
      {/snippet}
    </Field>
    <NumberField
      label="Distinct keys"
      min={1}
      max={1_000_000}
      required
      disabled={form.key === 'none'}
      bind:value={keyCount}
    />
    <div class="wide">
      <ChoiceField
        label="Key distribution"
        choices={keySkewChoices}
        value={skew}
        onchange={(value) => (skew = value)}
        meaning={keySkewDescriptions[skew]}
      />
    </div>
    <NumberField label="Records per second" min={1} max={20_000} required bind:value={perSecond} />
    <NumberField label="Duration in seconds" min={1} max={86_400} placeholder="until stopped" bind:value={seconds} />
    <Field label="Seed" hint="the same seed generates the same records">
      {#snippet control(props)}<input {...props} type="text" maxlength="100" bind:value={seed} />{/snippet}
    </Field>
    {#snippet before()}<span class="quiet">Continues if you close this page.</span>{/snippet}
  </DialogForm>
</Dialog>

<style>
  .part {
    display: grid;
    align-content: start;
    gap: 4px;
    min-width: 0;
  }
  .label {
    font-weight: 500;
  }
  pre {
    margin: 0;
    max-height: 170px;
    overflow: auto;
    padding: 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--surface-2);
    font-size: var(--size-table);
    line-height: 16px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .quiet {
    font-size: var(--size-table);
    color: var(--text-3);
  }
</style>
