<!--
  Summarizes the result of a drill (a scripted failure scenario): its status, what happened, any failed checks, and
  what it teaches.
-->
<script lang="ts">
  import type { DrillVerdict } from '../../../main/contract/drill-views.ts';
  import type { StatusColor } from '../../../main/results/timeline/lane-types.ts';
  import { buildDrillResultHeadline, type ResultLead } from '../../../main/wording/verdict-headline.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';

  const { verdict, lead = null }: { verdict: DrillVerdict; lead?: ResultLead | null } = $props();

  const unbreakablePhrase = /(\d[\d.,]* (?:ms|s|min)\b|broker \d+)/;
  const toneShapes = { ok: 'disc', degraded: 'half', lost: 'cross' } as const;
  const headline = $derived(buildDrillResultHeadline(verdict, lead));
  const { status, sentence, tone, cause, others, unmet, notes, output } = $derived(headline);
  const showsStatus = $derived(!verdict.passed || (lead === null && status !== 'Finished'));
  /** The lesson that the drill teaches, shown only if the drill passed and was not an incident. */
  const lesson = $derived(verdict.passed && !verdict.incident ? verdict.teaches : undefined);
</script>

{#snippet glyph(color: StatusColor, size: number)}
  {#if color === 'ok' || color === 'degraded' || color === 'lost'}
    <StateGlyph shape={toneShapes[color]} tone={color} {size} />
  {/if}
{/snippet}

<section aria-label="Verdict">
  {#if showsStatus}
    <strong
      class:failed={!verdict.passed}
      data-tip={verdict.passed && !verdict.incident
        ? 'Every expectation of the drill held. Some drills expect records to be lost.'
        : undefined}>{status}</strong
    >
  {/if}
  <div>
    <p class="sentence">
      {@render glyph(tone, 14)}
      {#each sentence.split(unbreakablePhrase) as piece, index (index)}<span class:unbroken={index % 2 === 1}
          >{piece}</span
        >{/each}
    </p>
    {#if cause}<p>{cause}</p>{/if}
    {#if output}
      <!-- A scrollable region must be focusable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre tabindex="0" aria-label="Output">{output}</pre>
    {/if}
    {#each unmet as text}<p class="failed">{text}</p>{/each}
    {#if others.length > 0}
      <ul aria-label="Other effects">
        {#each others as other, index (index)}
          <li data-tip={other.cause}>{@render glyph(other.tone, 10)} {other.sentence}</li>
        {/each}
      </ul>
    {/if}
    {#if lesson !== undefined || notes.length > 0}<p class="notes">{lesson} {notes.join(' ')}</p>{/if}
  </div>
</section>

<style>
  section {
    display: flex;
    align-items: flex-start;
    gap: 12px;
    padding: 8px 16px;
    border-bottom: 1px solid var(--line);
  }
  strong {
    flex: none;
    padding: 0 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    line-height: 20px;
    font-weight: 600;
  }
  .failed {
    border-color: var(--lost);
    color: var(--lost-text);
  }
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    flex: 1;
    gap: 4px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .sentence {
    font-size: var(--size-heading);
    line-height: 22px;
    font-weight: 550;
  }
  .sentence :global(svg) {
    display: inline;
    margin-right: 4px;
    vertical-align: -2px;
  }
  pre {
    max-height: 220px;
    margin: 6px 0 0;
    padding: 8px;
    overflow: auto;
    border-radius: var(--radius-control);
    background: var(--surface-2);
    font-size: var(--size-table);
    white-space: pre-wrap;
  }
  .unbroken {
    white-space: nowrap;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(340px, 1fr));
    column-gap: 16px;
    max-width: 1000px;
  }
  li :global(svg) {
    display: inline;
    margin-right: 2px;
  }
  ul,
  .notes {
    font-size: var(--size-table);
    line-height: 17px;
  }
  .notes {
    color: var(--text-2);
  }
</style>
