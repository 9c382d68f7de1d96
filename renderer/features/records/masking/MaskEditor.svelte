<!-- Lets the user choose the fields to mask when records are copied, and previews the result. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { PartitionOffset } from '../../../../main/contract/endpoints/records.ts';
  import { encodeHex } from '../../../../main/core/encoding/bytes.ts';
  import {
    findMaskRulesProblem,
    maskingSecretLengthMin,
    type MaskingSettings,
    type MaskRules,
    type ShownNames,
  } from '../../../../main/serde/masking/mask-rules.ts';
  import Field from '../../../ui/Field.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import MaskPreview from './MaskPreview.svelte';
  import ReadableNames from './ReadableNames.svelte';

  type Props = {
    /** The id of the cluster (workspace) that has the topics. It defaults to the displayed cluster. */
    workspace?: string | null;
    /** The topics that can be previewed. */
    topics: readonly string[];
    /** The partitions and offsets of the records to preview. By default, the topic's newest records are previewed. */
    places?: readonly PartitionOffset[] | null;
    /** Whether the editor starts with everything masked. */
    isMaskedAtFirst?: boolean;
    /**
     * Called with the masking settings, or with null for no masking. The form must not be submitted while `isValid` is
     * false.
     */
    onchange: (masking: MaskingSettings | null, isValid: boolean) => void;
  };
  const { workspace = null, topics, places = null, isMaskedAtFirst = false, onchange }: Props = $props();

  const modes = [
    { value: 'allExcept', label: 'Mask all except' },
    { value: 'only', label: 'Mask these fields' },
    { value: 'none', label: 'No masking' },
  ] as const;
  let mode = $state<(typeof modes)[number]['value']>(untrack(() => isMaskedAtFirst) ? 'allExcept' : 'none');
  /**
   * The field paths typed for each mode. Each mode has its own list. With a shared list, switching to "Mask all except"
   * would expose exactly the fields that the user wanted masked.
   */
  const texts = $state({ only: '', allExcept: '', exempt: '', maps: '' });
  let typedSecret = $state('');
  const randomSecret = encodeHex(crypto.getRandomValues(new Uint8Array(18)));

  const pathsOf = (text: string): string[] => [...new Set(text.split('\n').flatMap((line) => line.trim() || []))];
  const rules = $derived.by((): MaskRules | null => {
    if (mode === 'none') return null;
    const extra = mode === 'only' ? { exempt: pathsOf(texts.exempt) } : { maps: pathsOf(texts.maps) };
    return { mode, paths: pathsOf(texts[mode]), ...extra };
  });
  const rulesProblem = $derived(rules && findMaskRulesProblem(rules));
  const isSecretShort = $derived(typedSecret !== '' && typedSecret.length < maskingSecretLengthMin);
  let shownNames = $state.raw<ShownNames | null>(null);
  $effect(() => {
    const shown = mode === 'allExcept' ? shownNames : undefined;
    const masking = rules && { rules, secret: typedSecret || randomSecret, shown: shown ?? undefined };
    onchange(masking, rules === null || (rulesProblem === null && !isSecretShort && shown !== null));
  });

  function addPath(list: MaskRules['mode'], path: string): void {
    texts[list] = `${texts[list].trim()}\n${path}`.trim();
  }
</script>

<div class="editor" role="group" aria-label="Masking">
  <div class="modes">
    <Segmented label="Masking mode" choices={modes} value={mode} onchange={(one) => (mode = one)} />
  </div>
  {#if mode !== 'none'}
    {const shown = $derived(mode)}
    <p class="quiet">
      {#if shown === 'only'}
        Other fields are searched for copies, but that is best effort. “Mask all except” is safer.
      {:else}
        Every value outside the fields that you keep is masked. Do not keep free text. Registered schemas stay readable,
        with their descriptions and defaults.
      {/if}
    </p>
    <div class="fields">
      <Field
        label={shown === 'only' ? 'Fields to mask' : 'Fields to keep'}
        hint="one path per line"
        error={shown === 'only' && rules?.paths.length === 0 ? null : rulesProblem}
      >
        {#snippet control(props)}
          <textarea
            {...props}
            rows="3"
            class="mono"
            spellcheck="false"
            placeholder={shown === 'only' ? 'value.customer.email\nheaders.token\nkey' : 'value.status\nkey'}
            bind:value={texts[shown]}
          ></textarea>
        {/snippet}
      </Field>
      <Field label={shown === 'only' ? 'Exempt from the search' : 'Maps with personal keys'} hint="optional">
        {#snippet control(props)}
          <textarea
            {...props}
            rows="3"
            class="mono"
            spellcheck="false"
            placeholder={shown === 'only' ? 'value.color' : 'value.scores'}
            bind:value={texts[shown === 'only' ? 'exempt' : 'maps']}
          ></textarea>
        {/snippet}
      </Field>
      <Field
        label="Secret"
        hint="never saved"
        error={isSecretShort ? `Use at least ${maskingSecretLengthMin} characters.` : null}
      >
        {#snippet control(props)}
          <input {...props} type="password" autocomplete="off" placeholder="random" bind:value={typedSecret} />
          <p class="quiet">Reuse a secret to get the same masks again.</p>
        {/snippet}
      </Field>
    </div>
    <MaskPreview
      {workspace}
      {topics}
      {places}
      rules={rulesProblem === null ? rules : null}
      mode={shown}
      onsuggestion={(path) => addPath(shown, path)}
    />
    {#if rules?.mode === 'allExcept' && rulesProblem === null}
      <ReadableNames {workspace} {topics} {places} {rules} onchange={(names) => (shownNames = names)} />
    {/if}
  {/if}
</div>

<style>
  .editor {
    grid-column: 1 / -1;
    display: grid;
    gap: 10px;
    min-width: 0;
  }
  .modes {
    justify-self: start;
  }
  .fields {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 12px;
  }
  .quiet {
    color: var(--text-3);
    font-size: var(--size-table);
  }
</style>
