<!-- Shows client code for this cluster, for a selected library, preset and topic. -->
<script lang="ts">
  import { defaultClientSecurity } from '../../../main/contract/client-security.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { generateClientSnippet, snippetLanguages } from './client-snippets.ts';
  import { registrySnippetOptions } from './registry-snippets.ts';
  import CopyButton from '../../ui/CopyButton.svelte';
  import Field from '../../ui/Field.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import Segmented from '../../ui/Segmented.svelte';

  const { cluster, router } = getPage();
  const model = getModel();
  const presets = new RequestState(cluster.responses.last('producers.presets', {}));
  $effect(() => void presets.load(cluster.responses.request('producers.presets', {})));

  const language = $derived(snippetLanguages.find(({ id }) => id === router.query('language')) ?? snippetLanguages[0]);
  const preset = $derived(presets.value?.find(({ name }) => name === router.query('preset')) ?? presets.value?.[0]);
  const topics = $derived(model.current.topics.filter((topic) => !topic.internal).map(({ topic }) => topic));
  const topic = $derived(topics.find((each) => each === router.query('topic')) ?? topics[0] ?? 'orders');
  const facts = $derived(model.current.facts);
  /** Offer no listener choice for an external cluster, or for a local one whose plaintext port is closed. */
  const isOnly = $derived(facts.external !== null || facts.secured?.isOnlyWay === true);
  const secured = $derived(isOnly || router.query('listener') === 'secured' ? facts.secured : null);
  const code = $derived(
    preset && language
      ? generateClientSnippet(language.id, {
          bootstrap: secured?.bootstrap ?? facts.bootstrap,
          topic,
          preset,
          security: secured === null ? null : defaultClientSecurity(secured),
          registry: registrySnippetOptions(facts, secured),
        })
      : '',
  );
</script>

<div class="controls">
  <Segmented
    label="Client"
    value={language?.id ?? 'java'}
    choices={snippetLanguages.map(({ id, label }) => ({ value: id, label }))}
    onchange={(id) => router.setQuery({ language: id })}
  />
  {#if facts.secured !== null && !isOnly}
    <Segmented
      label="Listener"
      value={secured === null ? 'plaintext' : 'secured'}
      choices={[
        { value: 'plaintext', label: 'PLAINTEXT' },
        { value: 'secured', label: facts.secured.protocol },
      ]}
      onchange={(listener) => router.setQuery({ listener: listener === 'secured' ? listener : '' })}
    />
  {/if}
  <Field label="Preset" inline>
    {#snippet control(props)}
      <select
        {...props}
        value={preset?.name ?? ''}
        onchange={(event) => router.setQuery({ preset: event.currentTarget.value })}
      >
        {#each presets.value ?? [] as each (each.name)}
          <option value={each.name}>{each.title}{each.isSafe ? '' : ' (unsafe)'}</option>
        {/each}
      </select>
    {/snippet}
  </Field>
  <Field label="Topic" inline>
    {#snippet control(props)}
      <select {...props} value={topic} onchange={(event) => router.setQuery({ topic: event.currentTarget.value })}>
        {#each topics as each (each)}<option value={each}>{each}</option>{:else}<option value="orders">orders</option
          >{/each}
      </select>
    {/snippet}
  </Field>
</div>
{#if presets.refusal}<RefusalBox refusal={presets.refusal} />{/if}
<div class="code">
  <header>
    <span class="caption">{language?.library ?? ''}</span><CopyButton text={code} label="Copy the code" />
  </header>
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <pre tabindex="0" aria-label="Code for {language?.label ?? ''}">{code}</pre>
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
    max-height: 440px;
    overflow: auto;
    font: 400 var(--size-table) / 18px var(--font-mono);
    font-feature-settings: normal;
    tab-size: 4;
  }
  pre:focus-visible {
    outline-offset: -2px;
  }
</style>
