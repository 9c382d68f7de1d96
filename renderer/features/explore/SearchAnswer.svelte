<!-- The result of a search: the verdict, the fix, and then the evidence. Only what a better design prevents is a warning. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { unavoidableHeading } from '../../../main/explore/report.ts';
  import { formatMeasureLabel } from '../../../main/wording/measure-words.ts';
  import CopyButton from '../../ui/CopyButton.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import type { SearchResult } from './search-result.ts';
  import SearchTable from './SearchTable.svelte';
  import StatementText from './StatementText.svelte';

  type Props = {
    result: SearchResult;
    kind: 'topic' | 'design';
    isRunning: boolean;
    /** An outdated result has no colors, because they would seem to describe the topic as it is now. */
    isOutdated?: boolean;
    apply?: Snippet;
  };
  const { result, kind, isRunning, isOutdated = false, apply }: Props = $props();

  const verdictStyles = {
    unsafe: { label: 'Unsafe', shape: 'triangle', tone: 'lost' },
    weak: { label: 'Weak', shape: 'half', tone: 'degraded' },
    sound: { label: 'Sound', shape: 'disc', tone: 'ok' },
    undecided: { label: 'Undecided', shape: 'ring', tone: 'muted' },
    pending: { label: 'Simulating', shape: 'clock', tone: 'muted' },
    outdated: { label: 'Earlier result', shape: 'square', tone: 'muted' },
  } as const;
  const marks = {
    clean: { sign: '✓', tone: 'ok' },
    kept: { sign: '✓', tone: 'ok' },
    avoidable: { sign: '✗', tone: 'lost' },
    broken: { sign: '✗', tone: 'lost' },
    unavoidable: { sign: '–', tone: 'muted' },
    unknown: { sign: '?', tone: 'muted' },
    undecided: { sign: '?', tone: 'muted' },
    pending: { sign: '…', tone: 'muted' },
  } as const;

  const isPending = $derived(isRunning && result.verdict.state === 'undecided');
  const verdictStyle = $derived.by(() => {
    if (isPending) return verdictStyles.pending;
    return verdictStyles[isOutdated ? 'outdated' : result.verdict.state];
  });
  const hasFix = $derived(result.changes.length > 0);
</script>

{#snippet mark(state: keyof typeof marks)}
  <span class="mark {isOutdated ? 'muted' : marks[state].tone}" aria-hidden="true">{marks[state].sign}</span>
{/snippet}
{#snippet cell({ state, text }: SearchResult['comparison'][number]['now'])}
  {#if isRunning && state === 'unknown'}<td class="muted">{@render mark('pending')}Simulating</td>
  {:else}<td class:lost={state === 'avoidable' && !isOutdated}>{@render mark(state)}{text}</td>{/if}
{/snippet}

<div class="block" role="group" aria-label="Verdict">
  <h2 aria-live="polite">
    <StateGlyph shape={verdictStyle.shape} tone={verdictStyle.tone} size={14} />
    <b class={verdictStyle.tone}>{verdictStyle.label}</b>
    {isPending ? 'Trying failures, alone and in pairs…' : result.verdict.sentence}
  </h2>
  {#each result.warnings as statement, index (index)}<p><StatementText {statement} /></p>{/each}
  {#if result.caveats.length > 0}<p class="quiet">{result.caveats.join(' ')}</p>{/if}
</div>
{#if hasFix}
  <div class="fix" role="group" aria-label="Fix">
    <h3>Fix</h3>
    <ul>
      {#each result.changes as { sentence, snippet }, index (index)}
        <li>
          {sentence}{#if snippet}<CopyButton text={snippet} label="Copy the settings" />{/if}
        </li>
      {/each}
    </ul>
    {@render apply?.()}
  </div>
{/if}
<div class="block">
  <table class="plain-table" aria-label="Summary">
    <thead>
      <tr>
        <th scope="col">Situation</th>
        <th scope="col">{isOutdated ? 'At that time' : 'Now'}</th>
        {#if hasFix}<th scope="col">With the fix</th>{/if}
      </tr>
    </thead>
    <tbody>
      {#each result.comparison as { label, now, fixed }, index (index)}
        <tr>
          <th scope="row">{label}</th>
          {@render cell(now)}
          {#if fixed}{@render cell(fixed)}{/if}
        </tr>
      {/each}
    </tbody>
  </table>
  {#if result.costs.length > 0}<p><b>Cost of the fix:</b> {result.costs.join(' ')}</p>{/if}
  {#if hasFix && !isOutdated}<p class="quiet">The fix is only simulated. Your {kind} is unchanged.</p>{/if}
</div>
{#if result.expectations.length > 0}
  <div class="block" role="group" aria-label="Expectations">
    <h3>Expectations</h3>
    {#each result.expectations as statement, index (index)}
      <!-- A later sequence can still break an expectation that has held so far. -->
      {#if isRunning && statement.state !== 'broken'}
        <p class="muted">{@render mark('pending')}{formatMeasureLabel(statement.measure)}: still being checked.</p>
      {:else}<p>{@render mark(statement.state)}<StatementText {statement} /></p>{/if}
    {/each}
  </div>
{/if}
{#if result.unavoidable.length > 0}
  <div class="block quiet" role="group" aria-label={unavoidableHeading}>
    <h3>{unavoidableHeading}</h3>
    {#each result.unavoidable as statement, index (index)}<p><StatementText {statement} /></p>{/each}
  </div>
{/if}
<details>
  <summary>All results{isRunning ? ' so far' : `: ${result.progress}`}</summary>
  <SearchTable table={result.table} />
</details>
<details>
  <summary>Assumptions</summary>
  <ul class="notes quiet">
    {#each result.notes as note, index (index)}<li>{note}</li>{/each}
  </ul>
</details>

<style>
  .block {
    display: grid;
    gap: 4px;
  }
  h2 {
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 550;
  }
  h2 :global(svg) {
    display: inline;
    vertical-align: -1px;
  }
  h2 b {
    margin-right: 6px;
  }
  b,
  h3 {
    font-size: inherit;
    font-weight: 600;
  }
  .fix {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    padding: 8px 12px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    background: var(--surface-2);
  }
  .fix ul {
    flex: 1 1 300px;
  }
  .fix li {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  table {
    width: 100%;
    table-layout: fixed;
  }
  th:first-child {
    width: 230px;
    padding-left: 0;
  }
  td {
    padding-left: 26px;
  }
  td .mark {
    margin-left: -16px;
  }
  .mark {
    display: inline-block;
    width: 16px;
  }
  .ok {
    color: var(--ok-text);
  }
  .degraded {
    color: var(--degraded-text);
  }
  .lost {
    color: var(--lost-text);
  }
  .muted,
  .quiet,
  summary {
    color: var(--text-2);
  }
  .quiet {
    font-size: var(--size-table);
  }
  summary {
    cursor: pointer;
  }
  .notes {
    padding: 4px 0 0 32px;
    list-style: disc;
  }
</style>
