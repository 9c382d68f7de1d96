<!--
  Shows sample records before and after masking. It also lists the paths that match no field, the fields that stay
  readable, those of them that may hold personal data, and the masked fields that look safe to keep.
-->
<script lang="ts">
  import type { MaskPreview, PreviewedRecord } from '../../../../main/contract/endpoints/copy.ts';
  import { copiedRecordsMax, type PartitionOffset } from '../../../../main/contract/endpoints/records.ts';
  import { formatPaths } from '../../../../main/records/common/masking-survey.ts';
  import { indentJson, isJson } from '../../../../main/serde/json/exact-json.ts';
  import type { MaskRules } from '../../../../main/serde/masking/mask-rules.ts';
  import { linkForWorkspace } from '../../../engine/scoped-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatCount, plural } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import Field from '../../../ui/Field.svelte';
  import FormWarning from '../../../ui/FormWarning.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';

  type Props = {
    workspace: string | null;
    topics: readonly string[];
    places: readonly PartitionOffset[] | null;
    /** Null while there are no valid masking rules. */
    rules: MaskRules | null;
    mode: MaskRules['mode'];
    /** Called to add a suggested field to the paths of the masking rules. */
    onsuggestion: (path: string) => void;
  };
  const { workspace, topics, places, rules, mode, onsuggestion }: Props = $props();
  const { cluster, link } = getPage();
  const debounceMs = 250;
  const readablePathsMax = 20;

  let chosenTopic = $state('');
  const topic = $derived(topics.includes(chosenTopic) ? chosenTopic : (topics[0] ?? null));
  const sample = $derived(places?.slice(0, copiedRecordsMax) ?? null);
  const preview = new RequestState<MaskPreview>();
  function load(): void {
    if (topic === null) return;
    const { bridge } = workspace === null ? cluster : linkForWorkspace(link, workspace);
    void preview.load(bridge.request('copy.previewMask', { topic, places: sample, rules }));
  }
  /** The preview's inputs as JSON, so that new props with equal content cause no new request. */
  const inputsKey = $derived(JSON.stringify([workspace, topic, sample, rules]));
  $effect(() => {
    void inputsKey;
    const timer = setTimeout(load, debounceMs);
    return () => clearTimeout(timer);
  });

  let index = $state(0);
  const records = $derived(preview.value?.records ?? []);
  const record = $derived(records[index % Math.max(1, records.length)] ?? null);

  function linesOf({ key, value, headers }: PreviewedRecord): readonly string[] {
    const indented = (text: string | null): string => (text !== null && isJson(text) ? indentJson(text) : `${text}`);
    const parts = [`key: ${indented(key)}`, ...headers.map((one) => `header ${one.key}: ${one.value}`)];
    return [...parts, `value: ${indented(value)}`].join('\n').split('\n');
  }
</script>

{#snippet lines(shown: readonly string[], others: readonly string[])}
  {const unchanged = $derived(new Set(others))}
  <div class="mono text">
    {#each shown as line, at (at)}<div class={{ changed: !unchanged.has(line) }}>{line}</div>{/each}
  </div>
{/snippet}

{#if topics.length > 1}
  <Field label="Preview of" inline>
    {#snippet control(props)}
      <select {...props} value={topic} onchange={(event) => (chosenTopic = event.currentTarget.value)}>
        {#each topics as one (one)}<option value={one}>{one}</option>{/each}
      </select>
    {/snippet}
  </Field>
{/if}
{#if preview.refusal !== null}
  <RefusalBox refusal={preview.refusal} onretry={load} />
{:else if preview.value === null}
  {#if topic !== null}<p class="quiet" role="status">Reading a sample…</p>{/if}
{:else if record === null}
  <p class="quiet">{topic} has no records to preview.</p>
{:else}
  {const { sampled, skipped, suggestions, unmatchedPaths, readable, safeToKeep, notes } = $derived(preview.value)}
  {const stays = $derived([
    ...(readable.length > 0 ? [formatPaths(readable, readablePathsMax)] : []),
    ...(mode === 'only' ? ['field and header names'] : []),
  ])}
  {const before = $derived(linesOf(record.before))}
  {const after = $derived(typeof record.after === 'string' ? before : linesOf(record.after))}
  {#if suggestions.length > 0}
    <div class="suggestions" role="group" aria-label="Fields that look personal">
      <span class="quiet">Unmasked fields that look personal:</span>
      {#each suggestions as { path, reason } (path)}
        {#if mode === 'allExcept'}
          <span class="mono" data-tip="It {reason}">{path}</span>
        {:else}
          <Button size="small" tip="It {reason}" aria-label="Mask {path}" onclick={() => onsuggestion(path)}>
            + {path}
          </Button>
        {/if}
      {/each}
    </div>
  {/if}
  {#if mode === 'allExcept' && safeToKeep.length > 0}
    <div class="suggestions" role="group" aria-label="Fields that look safe to keep">
      <span class="quiet">Masked fields that look safe to keep:</span>
      {#each safeToKeep.slice(0, readablePathsMax) as path (path)}
        <Button size="small" aria-label="Keep {path}" onclick={() => onsuggestion(path)}>+ {path}</Button>
      {/each}
    </div>
  {/if}
  {#if unmatchedPaths.length > 0}
    <FormWarning>
      No field in {plural(sampled, 'sampled record')} of {topic} matches {unmatchedPaths.join(', ')}. Check the
      spelling.
    </FormWarning>
  {/if}
  {#each notes as note (note)}<FormWarning>{note}</FormWarning>{/each}
  {#if stays.length > 0}<p class="quiet readable">Stays readable: {stays.join('; ')}.</p>{/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="sides" role="region" aria-label="Mask preview" tabindex="0">
    <strong>Before</strong>
    <strong>After</strong>
    {@render lines(before, after)}
    {#if typeof record.after === 'string'}
      <p class="text skipped">Skipped, because {record.after}.</p>
    {:else}
      {@render lines(after, before)}
    {/if}
  </div>
  <div class="foot">
    <span class="quiet">
      Partition {record.partition}, offset {formatCount(record.offset)}. The copy’s masks will differ from these.
      {#if skipped > 0}
        <span class="skipped">{skipped} of {plural(sampled, 'sampled record')} would be skipped.</span>
      {/if}
    </span>
    {#if records.length > 1}<Button size="small" repeats onclick={() => (index += 1)}>Next record</Button>{/if}
  </div>
{/if}

<style>
  .suggestions,
  .foot {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  .suggestions {
    flex-wrap: wrap;
  }
  .foot {
    justify-content: space-between;
  }
  .sides {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-content: start;
    max-height: 190px;
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    font-size: var(--size-table);
  }
  .sides > strong {
    position: sticky;
    top: 0;
    padding: 4px 8px;
    background: var(--surface-2);
    font-weight: 500;
  }
  .text {
    padding: 4px 8px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .changed {
    background: var(--accent-soft);
  }
  .quiet {
    color: var(--text-3);
    font-size: var(--size-table);
  }
  .readable {
    overflow-wrap: anywhere;
  }
  .skipped {
    color: var(--degraded-text);
  }
</style>
