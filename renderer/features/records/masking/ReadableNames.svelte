<!-- Lists the names that an allow-list leaves readable in all the topics. The copy masks every name that is not listed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { copiedRecordsMax, type PartitionOffset } from '../../../../main/contract/endpoints/records.ts';
  import type { MaskRules, ShownNames } from '../../../../main/serde/masking/mask-rules.ts';
  import { mergeShownNames } from '../../../../main/serde/masking/shown-names.ts';
  import { linkForWorkspace } from '../../../engine/scoped-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import RefusalBox from '../../../ui/RefusalBox.svelte';

  type Props = {
    workspace: string | null;
    topics: readonly string[];
    places: readonly PartitionOffset[] | null;
    rules: MaskRules;
    /** Called with the listed names, or with null while they are outdated or unknown. */
    onchange: (shown: ShownNames | null) => void;
  };
  const { workspace, topics, places, rules, onchange }: Props = $props();
  const { cluster, link } = getPage();
  const debounceMs = 250;

  const sample = $derived(places?.slice(0, copiedRecordsMax) ?? null);
  const inputsKey = $derived(JSON.stringify([workspace, topics, sample, rules]));
  const listed = new RequestState<{ readonly key: string; readonly shown: ShownNames }>();

  async function collect(key: string) {
    const { bridge } = workspace === null ? cluster : linkForWorkspace(link, workspace);
    const all: ShownNames[] = [];
    for (const topic of topics) {
      if (key !== inputsKey) return { key: '', shown: mergeShownNames([]) };
      all.push((await bridge.request('copy.previewMask', { topic, places: sample, rules })).shown);
    }
    return { key, shown: mergeShownNames(all) };
  }
  const load = (): void => void listed.load(collect(inputsKey));
  $effect(() => {
    void inputsKey;
    const timer = setTimeout(load, debounceMs);
    return () => clearTimeout(timer);
  });
  const shown = $derived(listed.value?.key === inputsKey ? listed.value.shown : null);
  $effect(() => {
    const current = shown;
    untrack(() => onchange(current));
  });
</script>

{#if listed.refusal !== null}
  <RefusalBox refusal={listed.refusal} onretry={load} />
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <p role="region" aria-label="Names that stay readable" tabindex="0">
    {#if shown === null}
      Listing the names that stay readable…
    {:else if shown.names.length === 0}
      Only names from a registered schema stay readable.
    {:else}
      Only these names, and those from a registered schema, stay readable: {shown.names.join(', ')}.
    {/if}
  </p>
{/if}

<style>
  p {
    max-height: 72px;
    overflow: auto;
    overflow-wrap: anywhere;
    color: var(--text-3);
    font-size: var(--size-table);
  }
</style>
