<!-- Takes a producer's configuration, and shows whether it is safe, how to fix it, and the proof. -->
<script lang="ts">
  import type { OutputOf } from '../../../main/contract/contract.ts';
  import { nameWriter } from '../../../main/contract/service-views.ts';
  import { producerLibraries, type ProducerConfigInput } from '../../../main/contract/producer-config-views.ts';
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import type { ObservedProducer } from '../../../main/contract/observed-producers.ts';
  import { decodeTextFile } from '../../../main/serde/file-text.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Field from '../../ui/Field.svelte';
  import Menu, { type MenuItem } from '../../ui/Menu.svelte';
  import PanelHead from '../../ui/PanelHead.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { formatAcks } from '../topics/active-producers/producer-totals.ts';
  import { formatPresetProperties } from './comparison.ts';
  import { getConfigDraft } from './config-draft.svelte.ts';
  import ConfigVerdict from './ConfigVerdict.svelte';
  import Proof from './Proof.svelte';
  import SavePreset from './SavePreset.svelte';

  type Props = { presets: readonly ProducerPresetView[]; producers: readonly ObservedProducer[]; onsaved: () => void };
  const { presets, producers, onsaved }: Props = $props();
  const { cluster, notices } = getPage();
  const model = getModel();
  const draft = getConfigDraft(cluster);
  const check = new RequestState<OutputOf<'producers.checkConfig'>>();
  let picker = $state<HTMLInputElement>();
  let isSaving = $state(false);

  const topics = $derived(model.listed.topics.filter(({ internal }) => !internal));
  // The view of a connected cluster has no topic settings, so those of the chosen topic are requested.
  const topicConfigs = new RequestState<OutputOf<'topic.configs'>>();
  const reportedMinimum = $derived(model.current.partitions.get(draft.topic)?.[0]?.inSyncMin);
  const lacksMinimum = $derived(draft.topic !== '' && reportedMinimum === undefined);
  $effect(() => {
    if (lacksMinimum)
      void topicConfigs.load(cluster.bridge.request('topic.configs', { topic: draft.topic }), { forget: true });
  });
  const chosenTopic = $derived.by(() => {
    const replicas = topics.find(({ topic }) => topic === draft.topic)?.replicationFactor;
    const configured = topicConfigs.value?.configs.find(({ name }) => name === 'min.insync.replicas')?.value;
    const minInSyncReplicas = reportedMinimum ?? (configured ? Number(configured) : undefined);
    if (replicas === undefined || minInSyncReplicas === undefined) return undefined;
    return { name: draft.topic, replicas, minInSyncReplicas };
  });
  // The cluster view changes many times per second. A string changes only when the input does.
  const serializedInput = $derived.by(() => {
    const { text, fileName, library, profile } = draft;
    return JSON.stringify({ text, fileName, library, profile, topic: chosenTopic } satisfies ProducerConfigInput);
  });
  const input = $derived(JSON.parse(serializedInput) as ProducerConfigInput);
  const isEmpty = $derived(draft.text.trim() === '');
  const result = $derived(isEmpty || check.refusal ? null : check.value);
  $effect(() => {
    if (isEmpty) check.value = null;
    else void check.load(cluster.bridge.request('producers.checkConfig', input));
  });

  const reportFailure = (error: unknown): void =>
    notices.refused('The configuration was not read', toDisplayableError(error));

  async function openFile(file: File | undefined): Promise<void> {
    if (file) draft.replace(decodeTextFile(new Uint8Array(await file.arrayBuffer())), { fileName: file.name });
    if (picker) picker.value = '';
  }

  async function startFromClient({ topic, acks, isIdempotent, timeoutMs, library }: ObservedProducer): Promise<void> {
    const delivery = isIdempotent ? 'idempotent' : 'plain';
    const text = await cluster.bridge.request('producers.observedConfig', { acks, delivery, timeoutMs });
    const note =
      'Retries, requests in flight, batching and the delivery timeout cannot be observed, so the defaults are assumed.';
    // The text has Java's setting names, which only librdkafka shares.
    draft.replace(text, { library: library === 'java' || library === 'librdkafka' ? library : undefined, note });
    draft.topic = topic;
  }

  const startingPoints = $derived.by((): MenuItem[] => {
    return [
      ...producers.slice(0, 10).map((producer): MenuItem => ({
        kind: 'action',
        label: `${nameWriter(producer) || 'The client without an id'} → ${producer.topic}`,
        hint: `acks=${formatAcks(producer.acks)}`,
        run: () => void startFromClient(producer).catch(reportFailure),
      })),
      ...(producers.length > 0 ? [{ kind: 'separator' } as const] : []),
      ...presets.map((preset): MenuItem => ({
        kind: 'action',
        label: preset.title,
        run: () => draft.replace(formatPresetProperties(preset), { library: 'java' }),
      })),
    ];
  });
</script>

<section aria-label="Your configuration">
  <PanelHead title="Your configuration" meta="addresses and secrets are never stored">
    {#snippet actions()}
      <input
        bind:this={picker}
        type="file"
        hidden
        onchange={(event) => void openFile(event.currentTarget.files?.[0]).catch(reportFailure)}
      />
      <Button size="small" look="quiet" onclick={() => picker?.click()}>Open a file…</Button>
      <Menu items={startingPoints}>
        {#snippet trigger({ props })}<Button size="small" look="quiet" {...props}>Start from…</Button>{/snippet}
      </Menu>
      {#if result?.canRun}<Button size="small" onclick={() => (isSaving = true)}>Save as preset…</Button>{/if}
    {/snippet}
  </PanelHead>
  <div class={['panes', { isEmpty }]}>
    <div class="source">
      <textarea
        class="mono"
        aria-label="Producer configuration"
        placeholder="Is your producer safe? Paste its configuration: properties, Spring or Quarkus settings, environment variables, or its options in code."
        spellcheck="false"
        autocomplete="off"
        wrap={isEmpty ? 'soft' : 'off'}
        bind:value={draft.text}
        onbeforeinput={({ currentTarget: { selectionStart, selectionEnd, value } }) => {
          // A library or a profile that was chosen for the old text does not apply to its replacement.
          if (selectionEnd - selectionStart === value.length) draft.replace(value);
        }}
      ></textarea>
      {#if result}
        <div class="choices">
          <Field label="Library" inline>
            {#snippet control(props)}
              <select
                {...props}
                bind:value={() => draft.library ?? result.library?.name, (name) => (draft.library = name)}
              >
                {#if result.library === null}<option value={undefined}>Choose one</option>{/if}
                {#each producerLibraries as name (name)}<option>{name}</option>{/each}
              </select>
            {/snippet}
          </Field>
          <Field label="Topic" inline>
            {#snippet control(props)}
              <select {...props} bind:value={draft.topic}>
                <option value="">Any with min.insync.replicas=2</option>
                {#each topics as { topic: name } (name)}<option>{name}</option>{/each}
              </select>
            {/snippet}
          </Field>
          {#if result.profiles.length > 0}
            <Field label="Profile" inline wide>
              {#snippet control(props)}
                <select {...props} bind:value={() => result.profile ?? undefined, (name) => (draft.profile = name)}>
                  {#if result.profile === null}<option value={undefined}>Choose one</option>{/if}
                  {#each result.profiles as name (name)}<option>{name}</option>{/each}
                </select>
              {/snippet}
            </Field>
          {/if}
        </div>
      {/if}
    </div>
    {#if !isEmpty}
      <div class="result">
        {#if check.refusal}<RefusalBox refusal={check.refusal} />{/if}
        {#if lacksMinimum && topicConfigs.refusal}<RefusalBox refusal={topicConfigs.refusal} />{/if}
        {#if result}
          <ConfigVerdict check={result} {draft}>
            <Proof {draft} {input} canRun={result.canRun} hasFix={result.fix !== null} />
          </ConfigVerdict>
        {/if}
      </div>
    {/if}
  </div>
</section>
{#if isSaving}<SavePreset config={input} {presets} {onsaved} onclose={() => (isSaving = false)} />{/if}

<style>
  .panes {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    font-size: var(--size-table);
    line-height: 18px;
  }
  .isEmpty {
    grid-template-columns: 1fr;
  }
  .source {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding: 12px;
  }
  textarea {
    height: 280px;
    min-height: 56px;
    padding: 8px;
    font-size: var(--size-table);
    resize: vertical;
  }
  .choices {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    gap: 8px 12px;
  }
  .result {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 10px;
    max-width: 760px;
    padding: 12px 16px 12px 4px;
  }
</style>
