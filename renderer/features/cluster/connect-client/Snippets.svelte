<!-- Shows producer or consumer code for this cluster, for a selected library, preset and topic. -->
<script lang="ts">
  import { defaultClientSecurity } from '../../../../main/cluster/common/client-security.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { generateProducerSnippet, snippetLanguages } from './client-snippets.ts';
  import { generateConsumerSnippet } from './consumer-snippets.ts';
  import { buildRegistrySnippetOptions } from './registry-snippets.ts';
  import ColoredText from '../../../ui/ColoredText.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import Field from '../../../ui/Field.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';

  type Props = {
    /** Returns the current value of a choice, such as `language`, or an empty string for its default. */
    chosen: (name: string) => string;
    onchoose: (changes: Readonly<Record<string, string>>) => void;
  };
  const { chosen, onchoose }: Props = $props();
  const { cluster } = getPage();
  const model = getModel();
  const presets = new RequestState(cluster.responses.last('producers.presets', {}));
  $effect(() => void presets.load(cluster.responses.request('producers.presets', {})));

  const language = $derived(snippetLanguages.find(({ id }) => id === chosen('language')) ?? snippetLanguages[0]);
  const preset = $derived(presets.value?.find(({ name }) => name === chosen('preset')) ?? presets.value?.[0]);
  const topics = $derived(model.listed.topics.filter((topic) => !topic.internal).map(({ topic }) => topic));
  const topic = $derived(topics.find((each) => each === chosen('topic')) ?? topics[0] ?? 'orders');
  const facts = $derived(model.current.facts);
  /** True if there is only one listener to connect to: the cluster is external, or its plaintext port is closed. */
  const hasSingleListener = $derived(facts.external !== null || facts.secured?.isOnlyWay === true);
  const secured = $derived(hasSingleListener || chosen('listener') === 'secured' ? facts.secured : null);
  const role = $derived(chosen('role') === 'consumer' ? 'consumer' : 'producer');
  const code = $derived.by(() => {
    if (language === undefined) return '';
    const options = {
      bootstrap: secured?.bootstrap ?? facts.bootstrap,
      topic,
      security: secured === null ? null : defaultClientSecurity(secured),
      registry: buildRegistrySnippetOptions(facts, secured),
    };
    if (role === 'consumer') return generateConsumerSnippet(language.id, options);
    return preset ? generateProducerSnippet(language.id, { ...options, preset }) : '';
  });
</script>

<div class="controls">
  <Segmented
    label="Role"
    value={role}
    choices={[
      { value: 'producer', label: 'Producer' },
      { value: 'consumer', label: 'Consumer' },
    ]}
    onchange={(next) => onchoose({ role: next === 'consumer' ? next : '' })}
  />
  <Segmented
    label="Client"
    value={language?.id ?? 'java'}
    choices={snippetLanguages.map(({ id, label }) => ({ value: id, label }))}
    onchange={(id) => onchoose({ language: id })}
  />
  {#if facts.secured !== null && !hasSingleListener}
    <Segmented
      label="Listener"
      value={secured === null ? 'plaintext' : 'secured'}
      choices={[
        { value: 'plaintext', label: 'PLAINTEXT' },
        { value: 'secured', label: facts.secured.protocol },
      ]}
      onchange={(listener) => onchoose({ listener: listener === 'secured' ? listener : '' })}
    />
  {/if}
  {#if role === 'producer'}
    <Field label="Preset" inline>
      {#snippet control(props)}
        <select
          {...props}
          value={preset?.name ?? ''}
          onchange={(event) => onchoose({ preset: event.currentTarget.value })}
        >
          {#each presets.value ?? [] as each (each.name)}
            <option value={each.name}>{each.title}{each.isSafe ? '' : ' (unsafe)'}</option>
          {/each}
        </select>
      {/snippet}
    </Field>
  {/if}
  <Field label="Topic" inline>
    {#snippet control(props)}
      <select {...props} value={topic} onchange={(event) => onchoose({ topic: event.currentTarget.value })}>
        {#each topics as each (each)}
          <option value={each}>{each}</option>
        {:else}
          <option value="orders">orders</option>
        {/each}
      </select>
    {/snippet}
  </Field>
</div>
{#if secured?.tls?.clientAuth === 'required' && secured.tls.files === null}
  <p class="caption">This connection uses a client certificate. Add your certificate and key to the code below.</p>
{/if}
{#if role === 'producer' && preset?.isSafe === false}<p class="caption">{preset.summary}</p>{/if}
{#if presets.refusal}<RefusalBox refusal={presets.refusal} />{/if}
<div class="code">
  <header>
    <span class="caption">{language?.library ?? ''}</span><CopyButton text={code} label="Copy the code" />
  </header>
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <pre tabindex="0" aria-label="Code for {language?.label ?? ''}"><ColoredText
      text={code}
      isCode
      countMax={1000}
    /></pre>
</div>

<style>
  .controls {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
    margin-bottom: 12px;
  }
  .code {
    border: 1px solid var(--line);
    border-radius: var(--radius-panel);
    background: var(--surface-1);
    overflow: hidden;
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    height: 32px;
    padding: 0 4px 0 12px;
    border-bottom: 1px solid var(--line);
  }
  pre {
    margin: 0;
    padding: 12px;
    max-height: var(--code-height, 440px);
    overflow: auto;
    font: 400 var(--size-table) / 18px var(--font-mono);
    font-feature-settings: normal;
    tab-size: 4;
  }
  pre:focus-visible {
    outline-offset: -2px;
  }
</style>
