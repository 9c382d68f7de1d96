<!--
  The live view of a probe (a fault injection test of the user's program): its progress, the results so far and the
  program's output.
-->
<script lang="ts">
  import Square from '@lucide/svelte/icons/square';
  import type { ProbeView } from '../../../../main/contract/probe-views.ts';
  import {
    describeFaultImpact,
    describeInjectedFault,
    faultStatus,
  } from '../../../../main/results/words/probe-words.ts';
  import { plural } from '../../../../main/core/text/format.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import ProgressBar from '../../../ui/ProgressBar.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { faultOutcomeGlyphs } from './outcome-styles.ts';

  const { probe }: { probe: ProbeView } = $props();
  const { cluster } = getPage();
  let stopping = $state(false);
  const progress = $derived(probe.progress);
  const brokenCount = $derived(probe.moments.filter(({ outcome }) => outcome === 'broken').length);
  const warningCount = $derived(probe.moments.filter(({ warnings }) => warnings !== undefined).length);

  function stop(): void {
    stopping = true;
    void cluster.bridge.request('probe.stop', {}).finally(() => (stopping = false));
  }
</script>

<section aria-label="Running probe">
  <header>
    <div>
      <h2 class="truncate">{probe.service ?? probe.command.join(' ')}</h2>
      <p role="status">
        {progress === null ? 'Starting a cluster' : progress.planned === 0 ? progress.text : `Now: ${progress.text}`}
      </p>
    </div>
    <Button disabled={stopping} onclick={stop}><Square size={12} /> {stopping ? 'Stopping' : 'Stop'}</Button>
  </header>
  {#if progress !== null && progress.planned > 0}
    <ProgressBar
      label="Faults injected"
      done={progress.tried}
      of={progress.planned}
      text="{progress.tried} of {progress.planned} faults injected"
    />
  {/if}
  {#if progress?.warning !== undefined}<p class="found" role="status">{progress.warning}</p>{/if}
  {#if progress?.estimate !== undefined}<p class="found">{progress.estimate}</p>{/if}
  <p class="found">
    {brokenCount === 0 ? 'No failures so far.' : `${plural(brokenCount, 'fault')} caused a failure so far.`}
    {#if warningCount > 0}{plural(warningCount, 'fault')} caused a warning.{/if}
  </p>
  <ol>
    {#each probe.moments.toReversed() as result, index (probe.moments.length - index)}
      <li>
        <StateGlyph {...faultOutcomeGlyphs[faultStatus(result)]} />
        <span>{describeInjectedFault(result.moment)}</span><span class="cost">{describeFaultImpact(result)}</span>
      </li>
    {/each}
  </ol>
  {#if probe.output.length > 0}
    <h3>Program output</h3>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre tabindex="0">{probe.output.join('\n')}</pre>
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: 12px;
    max-width: 820px;
  }
  header {
    display: flex;
    align-items: flex-start;
    gap: 12px;
  }
  header div {
    flex: 1;
    min-width: 0;
  }
  h2 {
    font-family: var(--font-mono);
    font-size: var(--size-body);
    line-height: 20px;
  }
  h3 {
    font-size: var(--size-table);
    font-weight: 600;
  }
  .found {
    font-weight: 550;
  }
  li {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 3px 0;
    font-size: var(--size-table);
    line-height: 16px;
  }
  .cost {
    color: var(--text-2);
  }
  pre {
    margin: 0;
    max-height: 180px;
    overflow: auto;
    padding: 8px;
    font: 12px/16px var(--font-mono);
    background: var(--surface-2);
    border-radius: var(--radius-control);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
