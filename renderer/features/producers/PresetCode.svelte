<!-- The selected preset's code for a new producer. The lines that differ from the other side are marked. -->
<script lang="ts">
  import * as v from 'valibot';
  import type { ObservedProducer } from '../../../main/contract/observed-producers.ts';
  import { formatYamlValue } from '../../../main/serde/yaml/edit-yaml.ts';
  import { defaultClientSecurity } from '../../../main/cluster/common/client-security.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { withErrorNotices } from '../../state/notices.svelte.ts';
  import { searchTabId } from '../../state/topic-search.svelte.ts';
  import { formatList } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import Card from '../../ui/Card.svelte';
  import ColoredText from '../../ui/ColoredText.svelte';
  import CopyButton from '../../ui/CopyButton.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import {
    generateProducerSnippet,
    snippetLanguages,
    type SnippetLanguage,
  } from '../cluster/connect-client/client-snippets.ts';
  import type { Sides } from './compared-sides.ts';
  import { describeSideEffects, findLanguage, markCode } from './marked-code.ts';

  type Props = { sides: Sides; producer: ObservedProducer | undefined; onchanged: () => void };
  const { sides, producer, onchanged }: Props = $props();
  const { appPreferences, cluster, notices, router } = getPage();
  const model = getModel();
  const [preset, other] = $derived(sides);

  const languageSchema = v.picklist(snippetLanguages.map(({ id }) => id));
  const ownLanguage = $derived(producer ? findLanguage(producer) : null);
  /** A choice overrides the producer's language until a producer with another language is selected. */
  let chosenLanguage = $derived(ownLanguage);
  const language = $derived(chosenLanguage ?? appPreferences.get('presetLanguage', languageSchema, 'java'));
  const client = $derived(snippetLanguages.find(({ id }) => id === language));
  const facts = $derived(model.current.facts);
  const secured = $derived(facts.external !== null || facts.secured?.isOnlyWay ? facts.secured : null);
  const code = $derived(
    generateProducerSnippet(language, {
      bootstrap: secured?.bootstrap ?? facts.bootstrap,
      topic: producer?.topic ?? model.listed.topics.find(({ internal }) => !internal)?.topic ?? 'orders',
      preset,
      security: secured && defaultClientSecurity(secured),
      registry: null,
    }),
  );
  const { lines, unmarked } = $derived(markCode(code, sides));
  const firstMarked = $derived(lines.findIndex(({ differences }) => differences.length > 0));

  const linesAboveMark = 3;
  function revealMark(view: HTMLElement): void {
    void code;
    const top = view.children[firstMarked - linesAboveMark];
    view.scrollTop = top instanceof HTMLElement ? top.offsetTop : 0;
  }

  function chooseLanguage(id: SnippetLanguage): void {
    chosenLanguage = id;
    appPreferences.set('presetLanguage', id);
  }

  const request = withErrorNotices(cluster.bridge, notices);
  async function deletePreset(): Promise<void> {
    // The props must not be read after this component is gone, and the notice can outlive it.
    const reload = onchanged;
    const deleted = await request('producers.deletePreset', { name: preset.name }, 'The preset was not deleted');
    if (deleted === undefined) return;
    reload();
    const restore = async (): Promise<void> => {
      if ((await request('producers.restorePreset', deleted, 'The preset was not restored')) === undefined) return;
      reload();
      router.go('producers', [], { preset: deleted.name });
    };
    notices.done(`The preset ${deleted.name} was deleted.`, { label: 'Undo', run: () => void restore() });
  }
</script>

<Card label="Code">
  <header>
    <h2>Use {preset.title}</h2>
    <CopyButton look="primary" label="Copy code" text={code} />
  </header>
  <p class="warning">{describeSideEffects(code)}</p>
  <div class="row">
    <Segmented
      label="Language"
      value={language}
      choices={snippetLanguages.map(({ id, label }) => ({ value: id, label }))}
      onchange={chooseLanguage}
    />
    <span class="caption">{client?.library}</span>
  </div>
  {#if !preset.isSafe}<p class="warning">{preset.summary}</p>{/if}
  {#if preset.library !== undefined && preset.library !== 'Java'}
    <p>The verdict is for {preset.library}. Drills and simulations run these settings as Java’s producer would.</p>
  {/if}
  {#if producer?.verdict.needsTopicFix}
    <p class="warning">
      The topic {producer.topic} can lose records with any preset.
      <a href={router.href('topics', [producer.topic], { tab: searchTabId, producer: producer.key })}>Find its fix</a>
    </p>
  {/if}
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="code" role="group" tabindex="0" aria-label="{preset.title} in {client?.label}" {@attach revealMark}>
    {#each lines as { text, differences }, index (index)}
      <svelte:element this={differences.length > 0 ? 'mark' : 'div'} class="line">
        <code><ColoredText text={text || '\n'} isCode /></code>
        {#if differences.length > 0}
          <small>{other.title}: {differences.map(({ value }) => value).join(', ')}</small>
        {/if}
      </svelte:element>
    {/each}
  </div>
  {#if unmarked.length > 0}
    <p>
      {other.title} has {formatList(unmarked.map(({ name, value }) => `${name}=${value}`))}, which this code leaves out.
      {#if language === 'go' && unmarked.some(({ name, value }) => name === 'enable.idempotence' && value === 'false')}
        Remove <span class="mono">kgo.DisableIdempotentWrite()</span> if your code has it.
      {/if}
    </p>
  {/if}
  {#if secured?.tls?.clientAuth === 'required' && secured.tls.files === null}
    <p>This connection uses a client certificate. Add your certificate and key to the code.</p>
  {/if}
  {#if preset.origin === 'saved'}
    <div class="row">
      <p class="row">
        For highwater.yaml or a drill file
        <CopyButton
          label="Copy as YAML"
          text={`presets:\n  ${formatYamlValue(preset.name)}: ${formatYamlValue(preset.definition)}\n`}
        />
      </p>
      <Button size="small" look="quiet" onclick={deletePreset}>Delete preset</Button>
    </div>
  {/if}
</Card>

<style>
  header,
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 4px 8px;
  }
  h2 {
    flex: 1;
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  p {
    font-size: var(--size-table);
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
  .warning {
    color: var(--degraded-text);
  }
  /* The code takes the height that the comparison leaves, however many lines it has. */
  .code {
    position: relative;
    flex: 1 0 240px;
    contain: size;
    padding: 10px 0;
    border-radius: var(--radius-control);
    background: var(--surface-0);
    overflow-y: auto;
    outline-offset: -2px;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    padding: 0 12px;
    overflow-wrap: anywhere;
  }
  mark.line {
    background: color-mix(in srgb, var(--accent-soft) 70%, transparent);
    box-shadow: inset 2px 0 var(--accent);
    color: inherit;
  }
  code {
    font: 400 var(--size-table) / 20px var(--font-mono);
    font-feature-settings: normal;
    white-space: pre-wrap;
    tab-size: 4;
  }
  small {
    margin-left: auto;
    font-size: var(--size-table);
    line-height: 20px;
    color: var(--text-2);
    user-select: none;
  }
</style>
