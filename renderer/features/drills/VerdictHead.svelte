<!--
  Summarizes the result of a drill (a scripted failure scenario): its status, what happened, any failed checks, and
  what it teaches.
-->
<script lang="ts">
  import type { DrillVerdict } from '../../../main/contract/drill-views.ts';
  import { buildDrillClientLanes } from '../../../main/wording/client-lanes.ts';
  import {
    buildDrillResultHeadline,
    describeLeadingCause,
    findHeadlineTone,
  } from '../../../main/wording/verdict-headline.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import ClientTimeline from './ClientTimeline.svelte';
  import { listHarms } from '../../../main/wording/harms.ts';

  type Props = {
    verdict: DrillVerdict;
    /** The statement that the run was opened to demonstrate, and its measure. It replaces the headline. */
    lead?: { readonly sentence: string; readonly measure: string } | null;
  };
  const { verdict, lead: requestedLead = null }: Props = $props();
  /** A run that did not finish demonstrates nothing. */
  const lead = $derived(verdict.failure === null ? requestedLead : null);
  const leadHarm = $derived(
    lead && listHarms(verdict).find(({ name, measure }) => [name, measure].includes(lead.measure)),
  );

  const unbreakablePhrase = /(\d[\d.,]* (?:ms|s|min)\b|broker \d+)/;
  const toneShapes = { ok: 'disc', degraded: 'half', lost: 'cross' } as const;
  const headline = $derived(buildDrillResultHeadline(verdict));
  const { status, parts, unmet, output } = $derived(headline);
  const tone = $derived(leadHarm?.tone ?? findHeadlineTone(headline));
  const ownSentence = $derived(parts.map(({ text }) => text).join(''));
  const sentence = $derived(lead?.sentence ?? ownSentence);
  const cause = $derived(lead ? leadHarm?.cause : describeLeadingCause(verdict, headline));
  /** The lesson that the drill teaches, shown only if the drill passed and was not an incident. */
  const lesson = $derived(verdict.passed && !verdict.incident ? verdict.teaches : undefined);
</script>

<section aria-label="Verdict">
  {#if lead === null || !verdict.passed}
    <strong
      class:failed={!verdict.passed}
      data-tip={verdict.passed && !verdict.incident
        ? 'Every expectation of the drill held. Some drills expect records to be lost.'
        : undefined}>{status}</strong
    >
  {/if}
  <div>
    <p class="sentence">
      {#if tone === 'ok' || tone === 'degraded' || tone === 'lost'}
        <StateGlyph shape={toneShapes[tone]} {tone} size={14} />
      {/if}
      {#each sentence.split(unbreakablePhrase) as piece, index (index)}<span class:unbroken={index % 2 === 1}
          >{piece}</span
        >{/each}
    </p>
    {#if output}
      <!-- A scrollable region must be focusable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre tabindex="0" aria-label="Output">{output}</pre>
    {/if}
    {#if lead && !verdict.passed}<p>{ownSentence}</p>{/if}
    {#each unmet as text}<p>{text}</p>{/each}
    {#if cause}<p>{cause}</p>{/if}
    <div class="below">
      <ClientTimeline timeline={buildDrillClientLanes(verdict)} />
      {#if lesson !== undefined}<p class="lesson">{lesson}</p>{/if}
    </div>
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
    flex: 1;
    gap: 4px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .sentence {
    font-size: var(--size-headline);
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
  .below {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 24px;
  }
  .below > :global(div) {
    flex: 0 1 600px;
  }
  .lesson {
    flex: 1 1 260px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>
