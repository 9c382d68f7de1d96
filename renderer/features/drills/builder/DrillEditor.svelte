<!-- The builder's lists and, on request, the drill's YAML in place of the stage. Both of them edit the same text. -->
<script lang="ts" module>
  /** Shared by all drills, so that the choice survives a visit to another screen. */
  let isYamlShown = $state(false);
</script>

<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import type { DrillSummary } from '../../../../main/contract/drill-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import type { EditorDiagnostic } from '../../../ui/code-editor.ts';
  import CodeEditor from '../../../ui/CodeEditor.svelte';
  import type { EditorCompletions } from '../../../ui/editor-completions.ts';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import PlannedStage from '../../stage/PlannedStage.svelte';
  import { formatFileProblem, type FileProblem } from '../../../../main/core/text/file-problems.ts';
  import { completeDrill } from './complete-drill.ts';
  import DrillBuilder from './DrillBuilder.svelte';
  import DrillReference from './DrillReference.svelte';

  type Props = {
    source: string;
    summary: DrillSummary | undefined;
    problems: readonly FileProblem[];
    check: (text: string) => Promise<readonly EditorDiagnostic[]>;
    onchange: (text: string) => void;
    actions: Snippet;
  };
  const { source, summary, problems, check, onchange, actions }: Props = $props();
  const { cluster } = getPage();
  const grammar = new RequestState(cluster.responses.last('drill.grammar', {}));
  const presets = new RequestState(cluster.responses.last('producers.presets', {}));
  let isReferenceOpen = $state(false);
  onMount(() => void grammar.load(cluster.responses.request('drill.grammar', {})));
  onMount(() => void presets.load(cluster.responses.request('producers.presets', {})));
  // A file that has never been valid may have problems that only the YAML can fix.
  $effect(() => {
    if (summary === undefined && problems.length > 0) isYamlShown = true;
  });

  const complete = (text: string, offset: number): EditorCompletions | null =>
    grammar.value && completeDrill(grammar.value, text, offset);

  /** Validates a change from the builder immediately. The editor waits for a pause in typing. */
  function applyEdit(text: string): void {
    onchange(text);
    void check(text);
  }
</script>

{#snippet stage(onbroker?: (nodeId: number, anchor: HTMLElement) => void)}
  {#if isYamlShown}
    <div class="yaml">
      <CodeEditor
        bind:text={() => source, onchange}
        language="yaml"
        label="Drill file"
        height="fill"
        numbered
        {check}
        {complete}
      />
    </div>
  {:else}
    <PlannedStage source={summary?.source ?? ''} {onbroker} />
  {/if}
{/snippet}

{#if grammar.value}
  <DrillBuilder
    grammar={grammar.value}
    presets={presets.value ?? []}
    {source}
    {summary}
    {problems}
    {stage}
    onchange={applyEdit}
  />
{:else}
  <div class="fallback">
    {#if grammar.refusal}<RefusalBox refusal={grammar.refusal} />{@render stage()}{/if}
  </div>
{/if}
{#if problems.length > 0}
  <div class="problems" role="alert">
    <ul>
      {#each problems as problem, index (index)}<li>{formatFileProblem(problem)}</li>{/each}
    </ul>
  </div>
{/if}
<p>
  {@render actions()}
  <span>{isYamlShown ? 'Ctrl Space completes names in the YAML.' : ''}</span>
  <Button size="small" onclick={() => (isReferenceOpen = true)}>Open the reference</Button>
  <Button size="small" aria-expanded={isYamlShown} onclick={() => (isYamlShown = !isYamlShown)}>
    {isYamlShown ? 'Hide' : 'Show'} YAML
  </Button>
</p>
<DrillReference bind:open={isReferenceOpen} />

<style>
  .fallback,
  .yaml {
    display: flex;
    flex: 1;
    flex-direction: column;
  }
  .yaml {
    contain: size;
    padding: 8px;
  }
  .problems {
    margin-top: 8px;
    color: var(--lost-text);
    font-size: var(--size-table);
  }
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    margin-top: 12px;
  }
  span {
    margin-left: auto;
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>
