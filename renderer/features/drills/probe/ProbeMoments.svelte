<!-- Lists the results of the injected faults, grouped by Kafka API. Each result links to a replay of that test run. -->
<script lang="ts">
  import type { ApiUsageSummary, ProbeFaultResult } from '../../../../main/contract/probe-views.ts';
  import {
    describeFaultImpact,
    describeInjectedFault,
    describeRequestPurpose,
    faultStatus,
    formatInjectedFaultLabel,
  } from '../../../../main/results/words/probe-words.ts';
  import { getPage } from '../../../state/context.ts';
  import { plural } from '../../../text/format.ts';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { faultOutcomeGlyphs } from './outcome-styles.ts';

  type Props = { probeId: string; conversation: readonly ApiUsageSummary[]; moments: readonly ProbeFaultResult[] };
  const { probeId, conversation, moments }: Props = $props();
  const { router } = getPage();

  type ResultRow = { readonly index: number; readonly result: ProbeFaultResult };
  const rows = $derived(moments.map((result, index): ResultRow => ({ index, result })));
  const phases = $derived(
    (['start', 'work'] as const).map((phase) => ({
      phase,
      title: phase === 'start' ? 'During startup' : 'During processing',
      steps: conversation
        .filter((step) => step.phase === phase && moments.some(({ moment }) => moment.api === step.api))
        .map((step) => ({ ...step, tried: rows.filter(({ result }) => result.moment.api === step.api) })),
    })),
  );
</script>

{#snippet mark({ index, result }: ResultRow)}
  {const look = $derived(faultOutcomeGlyphs[faultStatus(result)])}
  <a
    class="mark {look.tone}"
    href={router.href('drills', ['runs', `probe.${probeId}.${index}`])}
    data-tip="{describeInjectedFault(result.moment)}: {describeFaultImpact(result)}. Opens the replay."
  >
    <StateGlyph shape={look.shape} tone={look.tone} size={10} />{formatInjectedFaultLabel(result.moment)}{#if
      result.outcome === 'broken' || result.warnings
    }
      : {describeFaultImpact({ ...result, slowestMs: null })}
    {:else if result.outcome === 'undecided'}
      : undecided
    {:else if result.note}
      : {result.note}
    {:else if result.longestPauseMs !== undefined}
      : {describeFaultImpact({ ...result, slowestMs: null })}
    {/if}
  </a>
{/snippet}

<table class="plain-table">
  <caption class="visually-hidden">
    The program’s requests, and the outcome of the faults injected at each
  </caption>
  <thead>
    <tr>
      <th scope="col">Program</th>
      <th scope="col" class="end">Cluster</th>
      <th scope="col">Injected faults</th>
    </tr>
  </thead>
  {#each phases as { phase, title, steps } (phase)}
    {#if steps.length > 0}
      <tbody>
        <tr class="phase">
          <th scope="rowgroup">{title}</th>
          <td class="wire"></td>
          <td></td>
        </tr>
        {#each steps as step (step.api)}
          <tr>
            <th scope="row">
              {describeRequestPurpose(step.api)}<span>{step.api}, {plural(step.count, 'request')}</span>
            </th>
            <td class="wire">
              <svg viewBox="0 0 150 48" preserveAspectRatio="none" aria-hidden="true">
                <path d="M0 14H142" />
                <path class="head" d="M150 14l-9-4v8z" />
                <path stroke-dasharray="4 3" d="M8 34H150" />
                <path class="head" d="M0 34l9-4v8z" />
              </svg>
            </td>
            <td class="marks">
              {#each ['before', 'after'] as const as when (when)}
                <div>
                  {#each step.tried.filter(({ result }) => result.moment.when === when) as each (each.index)}
                    {@render mark(each)}
                  {/each}
                </div>
              {/each}
            </td>
          </tr>
        {/each}
      </tbody>
    {/if}
  {/each}
</table>

<style>
  table {
    width: 100%;
  }
  th,
  td {
    vertical-align: top;
  }
  tbody th[scope='row'] {
    width: 220px;
    font-weight: 500;
  }
  th span {
    display: block;
    font-weight: 400;
    color: var(--text-3);
  }
  .phase th {
    padding-top: 16px;
    color: var(--text-2);
    font-weight: 600;
  }
  .wire {
    width: 150px;
    padding: 0;
    border: solid var(--accent);
    border-width: 0 2px;
  }
  svg {
    display: block;
    width: 100%;
    height: 48px;
  }
  path {
    stroke: var(--text-2);
    fill: none;
  }
  .head {
    fill: var(--text-2);
    stroke: none;
  }
  .marks div {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
    min-height: 20px;
    margin-bottom: 2px;
  }
  .mark {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    padding: 1px 7px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    color: var(--text-2);
    text-decoration: none;
  }
  .mark:hover {
    background: var(--surface-3);
  }
  .mark.lost {
    border-color: var(--lost);
    color: var(--lost-text);
    font-weight: 550;
  }
  .mark.degraded {
    border-color: var(--degraded);
    color: var(--degraded-text);
    font-weight: 550;
  }
</style>
