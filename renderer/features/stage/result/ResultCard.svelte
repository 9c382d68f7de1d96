<!-- The result card: a headline, one cause, and a row of figures for each client. It uses no page context. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { listFoldedRows, type ResultCard } from '../../../../main/results/words/result-card.ts';
  import { plural } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import Sentence from '../../../ui/Sentence.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import AnswerFigures from './AnswerFigures.svelte';
  import MethodTable from './MethodTable.svelte';
  import type { RecordList } from './RecordCount.svelte';
  import ResultTable from './ResultTable.svelte';

  type Props = {
    card: ResultCard;
    /** Makes the counts of records open their lists. */
    recordList?: RecordList;
    /** The name of the region. Null for one of several cards in a list. */
    label?: string | null;
    /** Omits the panel, for a card inside another one. */
    isBare?: boolean;
    actions?: Snippet;
    children?: Snippet | undefined;
  };
  const { card, recordList, label = 'Verdict', isBare = false, actions, children }: Props = $props();
  const {
    answer,
    headline,
    tone,
    cause,
    status,
    output,
    unmet = [],
    remarks = [],
    caveats = [],
    method,
  } = $derived(card);
  const tables = $derived(answer ? [] : card.tables);

  const toneShapes = { ok: 'disc', degraded: 'half', lost: 'cross' } as const;
  const folded = $derived(listFoldedRows(tables));
  const columnCount = $derived(Math.max(1, ...tables.map(({ columns }) => columns.length)));
  let isUnfolded = $state(false);
  /** Identifies the figure whose cause is open. Another result starts with none. */
  let openId = $derived.by((): string | null => {
    void headline;
    return null;
  });

  const toggleFigure = (id: string): void => void (openId = openId === id ? null : id);

  const prominent = $derived(caveats.filter(({ isProminent }) => isProminent));
  const methods = $derived(caveats.filter(({ isProminent }) => !isProminent));
  let showsMethod = $state(false);
</script>

{#snippet sentence()}
  <p class="headline" aria-live="polite">
    {#if tone !== 'muted'}<StateGlyph shape={toneShapes[tone]} {tone} size={16} />{/if}
    <Sentence text={headline} />
  </p>
{/snippet}

<section class={{ 'panel-surface': !isBare }} aria-label={label}>
  <header>
    {#if answer}<p class="question">{answer.question}</p>{:else}{@render sentence()}{/if}
    <div class="actions">
      {#if status?.hasFailed}
        <Chip tone="lost">{status.text}</Chip>
      {:else if status}
        <span class="status">
          {status.text}
        </span>
      {/if}
      {#each prominent as caveat (caveat.label)}<Chip tip={caveat.text}>{caveat.label}</Chip>{/each}
      {@render actions?.()}
      {#if methods.length > 0 || method}
        <Button look="link" size="small" aria-expanded={showsMethod} onclick={() => (showsMethod = !showsMethod)}>
          How this was measured
        </Button>
      {/if}
    </div>
  </header>
  {#if answer}
    <div class="answer">
      <div>
        {@render sentence()}
        {#if cause}
          <p class="cause"><Sentence text={cause} /></p>
        {/if}
      </div>
      <AnswerFigures figures={answer.figures} />
    </div>
  {:else if cause}
    <p class="cause"><Sentence text={cause} /></p>
  {/if}
  {#if output}
    <!-- A scrollable region must be focusable by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre tabindex="0" aria-label="Output">{output}</pre>
  {/if}
  {#each unmet as text, index (index)}
    <p class="unmet"><b>Expectation not met.</b> {text}</p>
  {/each}
  {#if tables.length > 0}
    <div class="tables" style:--columns={columnCount}>
      {#each tables as table (table.title)}
        {const rows = $derived(table.rows.filter((row) => isUnfolded || !folded.includes(row)))}
        {#if rows.length > 0}
          <ResultTable table={{ ...table, rows }} {openId} ontoggle={toggleFigure} {recordList} />
        {/if}
      {/each}
    </div>
  {/if}
  {#if folded.length > 0}
    <p class="fold">
      <Button look="link" size="small" aria-expanded={isUnfolded} onclick={() => (isUnfolded = !isUnfolded)}>
        {isUnfolded ? 'Hide' : 'Show'}
        {plural(folded.length, 'unaffected client')}
      </Button>
    </p>
  {/if}
  {#each remarks as { sentence, tone }, index (index)}
    <p class="cause">
      {#if tone !== 'muted'}<StateGlyph shape={toneShapes[tone]} {tone} />{/if}
      {sentence}
    </p>
  {/each}
  {@render children?.()}
  {#if showsMethod}
    <div class="method">
      {#if method}<MethodTable table={method} />{/if}
      {#each methods as { text }, index (index)}<p>{text}</p>{/each}
    </div>
  {/if}
</section>

<style>
  section {
    container-type: inline-size;
    display: flex;
    flex: none;
    flex-direction: column;
    gap: 3px;
    padding: 14px var(--panel-padding) 12px;
  }
  header,
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
  }
  header {
    align-items: flex-start;
  }
  p {
    overflow-wrap: anywhere;
  }
  p > :global(svg) {
    display: inline;
    margin-right: 2px;
    vertical-align: -1px;
  }
  .headline {
    flex: 1 1 420px;
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
    letter-spacing: -0.01em;
  }
  .question {
    flex: 1 1 300px;
    line-height: 24px;
    color: var(--text-2);
  }
  .answer {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 32px;
  }
  .answer > div {
    display: grid;
    flex: 1 1 360px;
    align-content: start;
    gap: 3px;
  }
  .status {
    font-size: var(--size-table);
    line-height: 24px;
    color: var(--text-3);
  }
  .cause {
    color: var(--text-2);
  }
  .unmet,
  pre {
    margin: 4px 0 0;
    padding: 6px 10px;
    border-radius: var(--radius-control);
  }
  .method {
    display: grid;
    gap: 6px;
    margin-top: 6px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
    color: var(--text-2);
  }
  .unmet {
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  b {
    font-weight: 600;
  }
  pre {
    max-height: 220px;
    overflow: auto;
    background: var(--surface-2);
    font-size: var(--size-table);
    white-space: pre-wrap;
  }
  /* The tables share their columns, so that the figures of all kinds of clients line up. */
  .tables {
    display: grid;
    grid-template-columns: fit-content(26%) minmax(min-content, 3fr) repeat(var(--columns), minmax(min-content, 1fr));
    column-gap: 16px;
  }
  .fold {
    margin-left: -4px;
  }
  @container (max-width: 700px) {
    .headline {
      font-size: var(--size-heading);
      line-height: 20px;
    }
    .tables {
      --size-figure: 16px;
      column-gap: 8px;
    }
  }
</style>
